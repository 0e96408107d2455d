import RaftSim

// The parts that headlines, `why not` answers and stories build their claims from.

/// The Raft state that a crashed node had in memory, but not on its disk.
package struct CrashLoss: Hashable, Sendable {
    package private(set) var entries: ClosedRange<LogIndex>?
    package private(set) var term: Term?
    package private(set) var vote: NodeID?

    /// - Parameter node: a node that is down. Its `Raft` value still shows what was in its memory.
    package init(of node: Node, _ access: SimulatorAccess) {
        let raft = node.peer(access).raft
        let stored = node.peer(access).disk.raft.durable.local.hardState
        let storedLog = node.peer(access).disk.log
        let log = raft.log.entries
        var lastStored = log.lastIndex
        while lastStored > max(log.base.index, storedLog.base.index),
            storedLog.term(at: lastStored) != log.term(at: lastStored)
        {
            lastStored -= 1
        }
        if lastStored < log.lastIndex { entries = lastStored + 1...log.lastIndex }
        if raft.term > stored.term { term = raft.term }
        if raft.vote != .none, term != nil || raft.vote != stored.vote { vote = raft.vote }
    }

    /// How many entries, terms and votes are lost.
    package var count: Int { (entries?.count ?? 0) + (term == nil ? 0 : 1) + (vote == nil ? 0 : 1) }

    func includes(_ entry: Position, of raft: Raft) -> Bool {
        entries?.contains(entry.index) == true && raft.log.entries.matches(entry)
    }
}

/// The progress of a candidate or a pre-candidate.
package struct CampaignProgress: Sendable {
    /// The state of the votes that it does not have.
    package enum Rest: Sendable {
        case ownVote, isolated, noMajority, silence
        /// The request to each of these, or its reply, was lost.
        case lost(NodeSet)
        case inFlight(NodeSet)
        case refused(NodeSet)
    }

    package let node: NodeID
    /// The term that it wants to lead.
    package let term: Term
    package let isPreVote: Bool
    package let grants: NodeSet
    package let quorum: Quorum
    package private(set) var rest = Rest.silence

    /// - Returns: nil unless the node campaigns, and its votes are known.
    init?(of id: NodeID, in world: Simulation) {
        guard let campaign = world.campaigns.latest(of: id), campaign.outcome == .running,
            campaign.isComplete, campaign[id].answer == .yes
        else { return nil }
        let votes = campaign.votes
        (node, isPreVote) = (id, campaign.isPreVote)
        (term, grants, quorum) = (campaign.term, votes.granted, campaign.quorum)
        let open = quorum.voters.subtracting(grants.union(votes.denied))
        let coming = NodeSet(
            open.filter { campaign[$0].answer == .yes && campaign[$0].stage == .reply(.inFlight) })
        let lost = NodeSet(open.filter { campaign[$0].isLost })
        if open.contains(node) {
            rest = .ownVote
        } else if !coming.isEmpty {
            rest = .inFlight(coming)
        } else if !votes.denied.isEmpty {
            rest = .refused(votes.denied)
        } else if quorum.voters.subtracting([node]).allSatisfy({ world.network[node, $0].isCut }) {
            rest = .isolated
        } else if world.nodes[id.arrayIndex].isRunning, !world.reachesMajority(id) {
            rest = .noMajority
        } else if !lost.isEmpty {
            rest = .lost(lost)
        }
    }

    static func all(_ role: Role, in world: Simulation) -> [CampaignProgress] {
        NodeSet(first: world.nodes.count).compactMap { CampaignProgress(of: $0, in: world) }
            .filter { $0.isPreVote == (role == .preCandidate) }
    }
}

extension Ballot {
    var isLost: Bool {
        switch stage {
        case .request(.lost), .reply(.lost): true
        default: false
        }
    }
}

/// The entries after a leader's commitIndex, and what the first uncommitted one waits for.
package struct UncommittedEntries: Sendable {
    package enum Wait: Sendable {
        case superseded(by: CommittedRival)
        /// It is from an earlier term, so an entry of the leader's term must commit it (§5.4.2).
        case ownTerm
        case acknowledgments(NodeSet, Quorum, Next)
    }

    /// Where the next acknowledgment will come from.
    package enum Next: Sendable {
        case ownWrite, nothing, noMajority
        case replies(from: NodeSet)
        /// The same at the manual pace, where they may never arrive.
        case waitingReplies(from: NodeSet)
        case writes(at: NodeSet)
        case appends(to: NodeSet)
    }

    /// How far an entry has come that no follower has stored.
    package enum Stage: Sendable { case appended, persisted, sent }

    package let leader: NodeID
    package let term: Term
    /// Whether the leader is deposed.
    package let isStale: Bool
    /// The entries that are committed, although the leader does not know that.
    package private(set) var committed: ClosedRange<LogIndex>?
    package private(set) var open: (entries: ClosedRange<LogIndex>, first: Entry, wait: Wait)?
    /// Set if the only open entry is the user's request, which is just setting out.
    private(set) var newRequest: (UserRequest, Stage)?
    /// Whether the only open entry is a compaction command.
    private(set) var isCompactionCommand = false

    init(of raft: Raft, in world: Simulation) {
        self.init(
            raft.id, raft.term, raft.log.entries, commit: raft.settledCommit,
            in: world)
    }

    /// Looks at one uncommitted entry in the leader's log, and leaves out the others.
    init(only entry: Position, of raft: Raft, in world: Simulation) {
        leader = raft.id
        term = raft.term
        isStale = world.isDeposed(raft.id)
        open = (entry.index...entry.index, raft.log.entries[entry.index], wait(for: entry, world))
    }

    /// - Returns: nil unless the leader's log, commitIndex and matchIndex are known.
    init?(of leader: NodeState, in world: Simulation) {
        guard let term = leader.term, let log = leader.log, let commit = leader.commit,
            world.acknowledgers(of: commit, at: leader.id) != nil
        else { return nil }
        self.init(
            leader.id, term, log, commit: max(commit, log.base.index), in: world)
    }

    private init(
        _ id: NodeID, _ own: Term, _ log: EntryLog, commit: LogIndex, in world: Simulation
    ) {
        leader = id
        term = own
        isStale = world.isDeposed(id)
        var first = commit + 1
        while first <= log.lastIndex, world.fate(of: log[first].position).isCommitted { first += 1 }
        if first > commit + 1 { committed = commit + 1...first - 1 }
        guard first <= log.lastIndex else { return }
        let entry = log[first]
        open = (first...log.lastIndex, entry, wait(for: entry.position, world))
        guard first == log.lastIndex else { return }
        isCompactionCommand = world.latestCompaction?.entry == entry.position
        if let record = world.latestUserRequest, record.position == entry.position {
            newRequest = stage(of: record).map { (UserRequest(record, in: world), $0) }
        }
    }

    private func stage(of record: RequestRecord) -> Stage? {
        guard record.firstHeldAt == nil, record.isOpen,
            case .acknowledgments(_, _, let next) = open?.wait
        else { return nil }
        guard record.entrySentAt != nil else {
            return record.persistedAt == nil ? .appended : .persisted
        }
        return switch next {
        case .ownWrite, .appends, .writes: .sent
        case .nothing, .noMajority, .replies, .waitingReplies: nil
        }
    }

    private func wait(for entry: Position, _ world: Simulation) -> Wait {
        if case .superseded(let other) = world.fate(of: entry) { return .superseded(by: other) }
        guard entry.term == term else { return .ownTerm }
        let known = world.acknowledgers(of: entry.index, at: leader) ?? []
        return .acknowledgments(known, world.quorum(of: leader), next(for: entry, known, world))
    }

    /// - Parameter known: the voters whose acknowledgments the leader has.
    private func next(for entry: Position, _ known: NodeSet, _ world: Simulation) -> Next {
        let copies = world.copies(of: entry)
        if known.isEmpty, copies.onlyInMemory.contains(leader) { return .ownWrite }
        let quorum = world.quorum(of: leader)
        let missing = quorum.voters.subtracting(known)
        let replies = world.senders(of: .appendResponse, term, to: leader, from: entry.index)
            .intersection(missing)
        let obtainable = known.union(replies).union(world.reachable(from: leader)).union([leader])
        guard quorum.isReached(by: obtainable) else { return .noMajority }
        if !replies.isEmpty {
            return world.pace == .manual ? .waitingReplies(from: replies) : .replies(from: replies)
        }
        // A later leader may send the same entry, but the reply to that goes to the later leader.
        let own = world.network.flights.map { $0.message }.filter {
            $0.term == term && $0.carries(entry)
        }
        // A leader may send an entry again after it has arrived.
        let awaiting = missing.subtracting(copies.holders).filter {
            world.node($0)?.hasQueued(entry) != true
        }
        let appends = NodeSet(own.map { $0.to }).intersection(NodeSet(awaiting))
        if !appends.isEmpty { return .appends(to: appends) }
        let writers = missing.intersection(copies.onlyInMemory).compactMap(world.node).filter {
            $0.id != leader && $0.isRunning && !$0.isDiskFull
        }
        return writers.isEmpty ? .nothing : .writes(at: NodeSet(writers.map { $0.id }))
    }
}

/// The most notable way in which the other members' logs differ from the current leader's.
package struct FollowerLag: Sendable {
    package enum Kind: Sendable { case conflicting, late, down, ahead, alone, equal, membersEqual }

    package let leader: NodeID
    package let kind: Kind
    /// The members whose logs differ in that way.
    package let nodes: NodeSet
    package let reachesMajority: Bool

    /// - Parameter preferred: these members are named if any of them differs.
    init(behind leader: NodeID, in world: Simulation, preferring preferred: NodeSet = []) {
        let statuses = world.states
        let standings = world.standings
        let own = statuses[leader.arrayIndex]
        let others = statuses.filter {
            $0.id != leader && own.configuration.members.contains($0.id)
        }
        let differences: [(Kind, [NodeState])] = [
            (
                .conflicting,
                others.filter { $0.isUp && standings[$0.id.arrayIndex]?.conflict != nil }
            ),
            (.late, others.filter { $0.isUp && standings[$0.id.arrayIndex]?.missing != nil }),
            (.down, others.filter { !$0.isUp }),
            (.ahead, others.filter { $0.last != own.last }),
        ]
        let narrowed = differences.map { ($0.0, $0.1.filter { preferred.contains($0.id) }) }
        let found = (narrowed + differences).first { !$0.1.isEmpty }
        let same: Kind = others.count + 1 == statuses.count ? .equal : .membersEqual
        (self.leader, reachesMajority) = (leader, world.reachesMajority(leader))
        kind = others.isEmpty ? .alone : found?.0 ?? same
        nodes = NodeSet(found?.1.map { $0.id } ?? [])
    }
}

/// Why a leader that has applied its whole log is still in a joint configuration.
package struct JointWait: Sendable {
    package let leader: NodeID
    /// Whether it leaves joint consensus automatically. It tries that only after applying an entry,
    /// and it drops the proposal during a leadership transfer.
    package let needsEntry: Bool

    init?(at raft: Raft) {
        guard raft.role == .leader, raft.configuration.isJoint,
            raft.log.applied == raft.log.entries.lastIndex
        else { return nil }
        (leader, needsEntry) = (raft.id, raft.configuration.leavesItself)
    }
}
