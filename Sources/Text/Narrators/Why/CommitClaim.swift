import RaftSim

/// One line of the answer to "why is this not committed?", or to "what is still waiting?".
package enum CommitClaim: Sendable {
    case noEntry(LogIndex, longestLog: LogIndex)
    /// The nodes that have any entry at this index.
    case holders(LogIndex, NodeSet)
    case noLeader
    /// The leader that counts the entry is deposed, so only replies from its own term can help.
    case deposed(NodeID, Term, by: ElectionWin)
    case notAtLeader(LogIndex, leader: NodeID, last: Position)
    /// The entry is committed, but this node's commitIndex is lower.
    case committed(Position, unaware: NodeID)
    case superseded(Position, by: CommittedRival)
    case conflict(Position, holders: NodeSet, leader: NodeID, rival: Position)
    /// These holders could still be elected and keep the entry.
    case heirs(Position, NodeSet)
    case replacement(Flight, rival: Position)
    /// The voters that have the entry on disk.
    case copies(Entry, holders: NodeSet, Quorum)
    case acknowledged(Position, leader: NodeID, by: NodeSet)
    case frozenLeader(NodeID)
    /// Counting copies cannot commit an entry of an earlier term (§5.4.2).
    case olderTerm(Position, CurrentTermEntry)
    case needsOwnEntry(leader: NodeID, Term)
    case needsMajority(Position, CurrentTermEntry, Quorum)
    /// Attached code could commit this entry of its own term. `isAcknowledged` is false if the
    /// copies were counted, because matchIndex is unknown.
    case notAdvanced(Position, leader: NodeID, isAcknowledged: Bool)
    /// Why the leader has no acknowledgment of the entry from this voter.
    case voter(NodeID, leader: NodeID, Position, AcknowledgmentBlocker)

    // What waits besides the current leader's entries.
    case staleEntry(Entry, leader: NodeID, by: CommittedRival)
    /// These members are in a later term, and will never tell this leader.
    case neverTold(leader: NodeID, by: NodeSet)
    case joint(JointWait)
    /// The oldest read at a leader, and the voters that have acknowledged its leadership since.
    case readNeedsQuorum(leader: NodeID, acknowledged: NodeSet, Quorum)
    /// Why the leader has no such acknowledgment from this voter.
    case readVoter(NodeID, leader: NodeID, AcknowledgmentBlocker)
    case readNeedsCommit(leader: NodeID, Term)
    case readNeedsApply(NodeID, LogIndex)
    /// The latest read has no answer, and nothing else waits.
    case readUnanswered(NodeID)
}

extension CommitClaim {
    /// Why an entry is not committed.
    /// - Parameter id: the node whose entry is meant; if it has none, the committed one or a
    ///   leader's is meant.
    package static func whyNot(_ index: LogIndex, on id: NodeID?, in world: Simulation) -> [Self] {
        guard let states = world.states(knowing: [.log, .commit]) else { return [] }
        let longest = states.compactMap { $0.lastIndex }.max() ?? 0
        guard index <= longest else { return [.noEntry(index, longestLog: longest)] }
        func entry(at node: NodeID?) -> Position? {
            states.first { $0.id == node }?.knownLog.term(at: index)
                .map { Position(index: index, term: $0) }
        }
        let atLeaders = world.leaders.compactMap { entry(at: $0.id) }
        let holders = Self.holders(
            index, NodeSet(states.filter { $0.knownLog.lastIndex >= index }.map { $0.id }))
        if let meant = entry(at: id) ?? world.committedEntry(at: index) ?? atLeaders.first {
            if let claims = verdict(on: meant, at: id, world) { return claims }
            if let leader = world.leader(counting: meant, preferring: id) {
                return deposition(of: leader) + (count(meant, at: leader.id, world) ?? [holders])
            }
        }
        guard let leader = world.currentLeader else { return [holders, .noLeader] }
        return [
            holders,
            .notAtLeader(index, leader: leader, last: states[leader.arrayIndex].knownLog.last),
        ]
    }

    /// - Returns: nil unless the entry is committed, or conflicts with another one.
    private static func verdict(on entry: Position, at id: NodeID?, _ world: Simulation) -> [Self]?
    {
        let fate = world.fate(of: entry)
        if fate.isCommitted {
            let unaware = world.copies(of: entry).holders.subtracting(
                world.nodesAware(ofCommitAt: entry.index))
            let named = [id, world.currentLeader].compactMap { $0 }.first(where: unaware.contains)
            return [.committed(entry, unaware: named ?? .none)]
        }
        if let rival = world.leadersRival(to: entry) {
            return conflict(entry, with: rival.entry, at: rival.leader, world)
        }
        guard case .superseded(let rival) = fate else { return nil }
        guard let leader = world.leader(counting: entry, preferring: id), leader.isDeposed,
            let log = world.state(of: leader.id).log, entry.index > log.base.index
        else { return [.superseded(entry, by: rival)] }
        return [.staleEntry(log[entry.index], leader: leader.id, by: rival)]
    }

    private static func deposition(of leader: Leader) -> [Self] {
        guard let term = leader.term, let successor = leader.successor else { return [] }
        return [.deposed(leader.id, term, by: successor)]
    }

    private static func conflict(
        _ own: Position, with rival: Position, at leader: NodeID, _ world: Simulation
    ) -> [Self] {
        let holders = world.copies(of: own).holders
        var claims: [Self] = [.conflict(own, holders: holders, leader: leader, rival: rival)]
        if case .superseded(let other) = world.fate(of: own) {
            claims.append(.superseded(own, by: other))
        } else {
            let heirs = world.electableHolders(of: own)
            if !heirs.isEmpty { claims.append(.heirs(own, heirs)) }
        }
        let flights = world.network.flights.filter {
            $0.message.from == leader && holders.contains($0.message.to)
                && $0.message.covers(rival)
        }
        return claims + flights.map { .replacement($0, rival: rival) }
    }

    /// Counts the copies of an entry in the leader's log. For attached code, it names a fault only
    /// if that would stop correct code too, so that it never hides a bug.
    private static func count(_ entry: Position, at id: NodeID, _ world: Simulation) -> [Self]? {
        let leader = world.nodes[id.arrayIndex]
        let state = NodeState(leader)
        let quorum = world.quorum(of: id)
        // Wrong code may have compacted an entry that is not committed.
        guard world.isExplainable, let log = state.log, let term = state.term,
            entry.index > log.base.index
        else { return nil }
        func holders(_ entry: Position) -> NodeSet {
            world.copies(of: entry).stored.intersection(quorum.voters)
        }
        func known(_ index: LogIndex) -> NodeSet {
            let acknowledged = world.acknowledgers(of: index, at: id) ?? quorum.voters
            if state.isSimulated { return acknowledged }
            // Attached code may report no matchIndex, or a wrong one, so only real copies count.
            return acknowledged.intersection(
                holders(Position(index: index, term: log.term(at: index) ?? term)))
        }
        let hasIndexes = world.acknowledgers(of: entry.index, at: id) != nil
        var claims: [Self] = [.copies(log[entry.index], holders: holders(entry), quorum)]
        if hasIndexes { claims.append(.acknowledged(entry, leader: id, by: known(entry.index))) }
        if leader.isFrozen { claims.append(.frozenLeader(id)) }
        var target = entry
        if entry.term < term, !leader.bugs.contains(.figure8) {
            let companion = CurrentTermEntry(id, term, log) { known($0) }
            claims.append(.olderTerm(entry, companion))
            guard let own = companion.position else {
                return claims + [.needsOwnEntry(leader: id, term)]
            }
            if state.isSimulated { claims.append(.needsMajority(own, companion, quorum)) }
            target = own
        }
        let counted = known(target.index)
        if !state.isSimulated, quorum.isReached(by: counted) {
            return claims + [.notAdvanced(target, leader: id, isAcknowledged: hasIndexes)]
        }
        let reachable = world.reachable(from: id)
        let omitsFaults = !state.isSimulated && quorum.isReached(by: counted.union(reachable))
        let missing = (omitsFaults ? reachable : quorum.voters).subtracting(counted).compactMap(
            world.node)
        return claims
            + missing.map {
                .voter(
                    $0.id, leader: id, target,
                    AcknowledgmentBlocker(of: target, at: $0, leader: leader, world))
            }
    }

    /// What waits although it is not an uncommitted entry of the current leader.
    package static func waiting(in world: Simulation) -> [Self] {
        guard let access = world.access else { return [] }
        var claims: [Self] = []
        for leader in world.leaders {
            let node = world.nodes[leader.id.arrayIndex]
            let raft = node.peer(access).raft
            let backlog = UncommittedEntries(of: raft, in: world)
            if backlog.open == nil, let known = backlog.committed {
                let entry = raft.log.entries[known.upperBound].position
                claims.append(.committed(entry, unaware: node.id))
            }
            if leader.isDeposed, let open = backlog.open,
                case .superseded(let other) = open.wait
            {
                claims.append(.staleEntry(open.first, leader: node.id, by: other))
            }
            let silent = world.silentPeers(of: node.id)
            if !silent.isEmpty { claims.append(.neverTold(leader: node.id, by: silent)) }
            if !leader.isDeposed, let wait = JointWait(at: raft) {
                claims.append(.joint(wait))
            }
            claims += reads(at: raft, in: world)
        }
        if let read = world.reads.last, let node = world.node(read.node), node.isUp,
            let index = read.index, node.peer(access).machine.position.index < index
        {
            claims.append(.readNeedsApply(node.id, index))
        }
        guard claims.isEmpty, let read = world.reads.last, read.index == nil else { return claims }
        return [.readUnanswered(read.node)]
    }

    private static func reads(at raft: Raft, in world: Simulation) -> [Self] {
        guard let heard = raft.reads.waiting.first?.followers else {
            return raft.postponedReads.isEmpty ? [] : [.readNeedsCommit(leader: raft.id, raft.term)]
        }
        let voters = raft.configuration.electors.subtracting(heard).compactMap(world.node)
        return [.readNeedsQuorum(leader: raft.id, acknowledged: heard, raft.quorum)]
            + voters.map {
                .readVoter(
                    $0.id, leader: raft.id, AcknowledgmentBlocker(ofReadAt: $0, leader: raft, world)
                )
            }
    }
}

extension Message {
    /// Whether it carries an entry, by itself or within a snapshot.
    func covers(_ entry: Position) -> Bool {
        snapshot.map { $0.position.index >= entry.index } ?? carries(entry)
    }
}
