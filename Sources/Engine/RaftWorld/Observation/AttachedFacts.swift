import RaftCore

/// Finds the decisions in one step of an attached node, so that they are narrated like those of a
/// simulated node.
///
/// The code may be wrong, so a fact is stated only if the reported states and messages show both
/// the outcome and the paper's reason for it. Otherwise the plain `ObservedNews` has to do.
struct AttachedFacts {
    private(set) var facts: [Fact] = []
    private let old: NodeState
    private let new: NodeState
    /// The node's only reply to the message that it received.
    private let reply: MessageFields?

    /// - Parameters:
    ///   - old: the node before the step; `world` has it after the step.
    ///   - sent: the messages that it sends in this step.
    init(
        from old: NodeState, _ indexes: [FollowerIndexes], in world: Simulation,
        receiving flight: Flight?, timesOut: Bool, sending sent: [AttachedMessage]
    ) {
        (self.old, new) = (old, world.state(of: old.id))
        reply = flight.flatMap { sent.onlyReply(to: $0.message) }?.fields
        guard old.isUp, new.isUp else { return }
        if timesOut, new.role == .preCandidate || new.role == .candidate && new.term != old.term {
            changeRole(.electionTimeout)
        }
        if let flight, let fields = flight.fields, fields.name == nil {
            adoptTerm(of: flight.message, fields)
            receive(flight.message, fields, world)
            noteIndexes(for: flight.message, before: indexes, world)
        }
        if old.role == .leader, new.role == .leader { advanceCommit(world) }
        for message in sent { noteSnapshot(message, before: indexes) }
    }

    private mutating func changeRole(_ reason: RoleReason, by message: Message? = nil) {
        guard let from = old.role, let to = new.role, let was = old.term, let term = new.term
        else { return }
        let cause = message?.from ?? new.id
        let change = RoleChange(
            from: from, to: to, oldTerm: was, term: term,
            leader: message?.kind.isFromLeader == true ? cause : .none, reason: reason, cause: cause
        )
        facts.append(.election(.roleChanged(change)))
    }

    private mutating func adoptTerm(of message: Message, _ fields: MessageFields) {
        guard new.role == .follower, fields.term == new.term else { return }
        if old.term != new.term {
            if message.term > old.term ?? .max { changeRole(.higherTerm, by: message) }
        } else if old.role != .follower, old.role != .leader, message.kind.isFromLeader {
            changeRole(.leaderInTerm, by: message)
        }
    }

    private mutating func receive(_ message: Message, _ fields: MessageFields, _ world: Simulation)
    {
        guard let term = fields.term, let own = old.term else { return }
        switch message.kind {
        case .vote, .preVote: answerVote(message, fields, isStale: term < own)
        case .voteResponse, .preVoteResponse: countVote(message, fields, world)
        case .append where term < own, .heartbeat where term < own, .snapshot where term < own:
            guard reply?.term == own, reply?.isSuccess != true, new.last == old.last else { return }
            facts.append(
                .messageIgnored(
                    kind: message.kind, from: message.from, term: term, ownTerm: own,
                    reason: .staleLeaderTold))
        case .append:
            append(message, fields)
            learnCommit(message, fields, lastNew: fields.count.map { message.index + $0 })
        case .heartbeat: learnCommit(message, fields, lastNew: new.lastIndex)
        case .snapshot:
            guard let snapshot = fields.position, let log = old.log, !log.matches(snapshot),
                old.last != nil,
                new.last == snapshot
            else { return }
            facts.append(
                .snapshot(
                    .snapshotRestored(leader: message.from, snapshot: snapshot, last: log.last)))
        default: break
        }
    }

    // MARK: Elections

    private mutating func answerVote(_ message: Message, _ fields: MessageFields, isStale: Bool) {
        guard let isGranted = reply?.isSuccess, let theirs = fields.position, let ours = old.last
        else { return }
        let (candidate, term, isPreVote) = (message.from, message.term, message.kind == .preVote)
        if isGranted {
            let fact = ElectionFact.voteGranted(
                theirs: theirs, ours: ours, term: term, candidate: candidate, isPreVote: isPreVote)
            return facts.append(.election(fact))
        }
        let vote = (term == old.term ? old.vote : nil) ?? .none
        let hasVoted = vote != .none && vote != candidate
        guard isStale || hasVoted || !theirs.isUpToDate(with: ours) else { return }
        let fact = ElectionFact.voteRefused(
            theirs: theirs, ours: ours, term: term, candidate: candidate, votedFor: vote,
            reason: isStale ? .staleTerm : hasVoted ? .alreadyVoted : .logBehind,
            isPreVote: isPreVote)
        facts.append(.election(fact))
    }

    private mutating func countVote(_ reply: Message, _ fields: MessageFields, _ world: Simulation)
    {
        guard old.awaits(reply, fields), let own = old.term, let isGranted = fields.isSuccess,
            let votes = world.votes(for: new.id)
        else { return }
        let isPreVote = reply.kind == .preVoteResponse
        let fact = ElectionFact.voteCounted(
            voter: reply.from, granted: isGranted, term: isPreVote && isGranted ? own + 1 : own,
            grants: votes.granted, refusals: votes.denied, isPreVote: isPreVote)
        facts.insert(.election(fact), at: 0)
        guard world.quorum.isReached(by: votes.granted) else { return }
        if new.role == .leader, !isPreVote { changeRole(.voteWon) }
        if new.role == .candidate, isPreVote { changeRole(.preVoteWon) }
    }

    // MARK: Replication

    private mutating func append(_ message: Message, _ fields: MessageFields) {
        guard let previous = fields.position, let count = fields.count, let before = old.log,
            let after = new.log, previous.index >= max(before.base.index, after.base.index),
            previous.index == 0 || before.term(at: previous.index) != 0,
            let isAccepted = reply?.isSuccess
        else { return }
        let (leader, isMatch) = (message.from, before.matches(previous))
        if !isAccepted, !isMatch {
            let ours = Position(index: before.lastIndex, term: before.term(at: previous.index) ?? 0)
            let fact = FollowerFact.appendRejected(
                previous: previous, ours: ours, hint: Position.noHint.index, leader: leader)
            return facts.append(.follower(fact))
        }
        // The log must now have the entries that the sender's log had.
        guard isAccepted, count == message.entries.count,
            message.entries.allSatisfy({ after.matches($0.position) })
        else { return }
        let added = message.entries.drop { before.matches($0.position) }
        if let first = added.first, let term = before.term(at: first.index) {
            let fact = FollowerFact.conflictTruncated(
                leader: leader, from: Position(index: first.index, term: term),
                through: before.lastIndex, newTerm: first.term)
            facts.append(.follower(fact))
        }
        // A log that changes without a new entry has not simply matched.
        guard !added.isEmpty || isMatch && after.last == before.last else { return }
        let fact = FollowerFact.appendAccepted(
            previous: previous, last: message.entries.last?.position ?? previous,
            appended: added.count, leader: leader, isMatch: isMatch)
        facts.append(.follower(fact))
    }

    private mutating func learnCommit(_ message: Message, _ fields: MessageFields, lastNew: Int?) {
        guard let from = old.commit, let to = new.commit, to > from, let lastNew,
            fields.commit != nil, to == min(message.commit, lastNew), reply?.isSuccess != false
        else { return }
        let fact = FollowerFact.commitLearned(
            from: from, to: to, leaderCommit: message.commit, lastNew: lastNew,
            leader: message.from, by: message.kind)
        facts.append(.follower(fact))
    }

    private mutating func noteIndexes(
        for reply: Message, before: [FollowerIndexes], _ world: Simulation
    ) {
        let peer = reply.from
        guard reply.kind == .appendResponse, let was = before.dropFirst(peer.arrayIndex).first,
            let now = world.indexes(of: peer, at: new.id)
        else { return }
        if !reply.reject, now.match > was.match, now.match == reply.index {
            facts.append(.leader(.acknowledged(peer: peer, from: was.match, to: now.match)))
        } else if reply.reject, now.next == reply.index, now.next == was.next - 1 {
            facts.append(
                .leader(
                    .rejectionTaken(peer: peer, rejected: now.next, hint: .noHint, next: now.next)))
        }
    }

    private mutating func advanceCommit(_ world: Simulation) {
        guard let from = old.commit, let to = new.commit, to > from, let term = new.term,
            let entry = new.log?.term(at: to).map({ Position(index: to, term: $0) }), entry.term > 0
        else { return }
        let stored = NodeSet(world.states.filter { $0.log?.matches(entry) == true }.map { $0.id })
        let holders = stored.intersection(world.acknowledgers(of: to, at: new.id) ?? stored)
        guard world.quorum.isReached(by: holders) else { return }
        facts.append(.leader(.commitAdvanced(from: from, to: entry, term: term, holders: holders)))
    }

    private mutating func noteSnapshot(_ sent: AttachedMessage, before: [FollowerIndexes]) {
        let peer = sent.outline.to
        guard sent.outline.kind == .snapshot, let snapshot = sent.fields.position,
            let next = before.dropFirst(peer.arrayIndex).first?.next,
            let compacted = new.log?.base.index, next <= compacted
        else { return }
        facts.append(
            .snapshot(
                .snapshotChosen(peer: peer, snapshot: snapshot, next: next, truncated: compacted)))
    }
}

extension NodeState {
    /// Whether this reply answers a request of the election that the node is holding.
    func awaits(_ reply: Message, _ fields: MessageFields) -> Bool {
        guard let term, role == reply.kind.awaitedAs, role != .leader, role != nil
        else { return false }
        guard role == .preCandidate else { return fields.requestTerm ?? fields.term == term }
        return fields.requestTerm == term + 1
    }
}
