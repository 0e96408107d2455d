import RaftSim

/// One line of the answer to "why is this not committed?", or to "what is still waiting?".
package enum CommitClaim: Sendable {
    case noEntry(LogIndex, longestLog: LogIndex)
    /// The nodes that have any entry at this index.
    case holders(LogIndex, NodeSet)
    case noLeader
    case notAtLeader(LogIndex, leader: NodeID, last: Position)
    /// The entry is committed, but this node's commitIndex is lower.
    case committed(Position, unaware: NodeID)
    case superseded(Position, by: Position)
    case conflict(Position, holders: NodeSet, leader: NodeID, rival: Position)
    case replaceable(Position, leader: NodeID, rival: Position)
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
    case voter(NodeID, leader: NodeID, Position, Blocker)

    // What waits besides the current leader's entries.
    case staleEntry(Entry, leader: NodeID, by: Position)
    /// These members are in a later term, and will never tell this leader.
    case neverTold(leader: NodeID, by: NodeSet)
    case joint(JointWait)
    /// The oldest read at a leader, and the voters that have acknowledged its leadership since.
    case readNeedsQuorum(leader: NodeID, acknowledged: NodeSet, Quorum)
    /// Why the leader has no such acknowledgment from this voter.
    case readVoter(NodeID, leader: NodeID, Blocker)
    case readNeedsCommit(leader: NodeID, Term)
    case readNeedsApply(NodeID, LogIndex)
    /// The latest read has no answer, and nothing else waits.
    case readUnanswered(NodeID)

    package enum Blocker: Sendable {
        case down, frozen, partitioned, silent
        /// Its ready loop waits for room on its disk, so it replies to nothing.
        case stalled
        case laterTerm(Term, leaderTerm: Term)
        case writing(isDiskFull: Bool)
        /// It has the entry on disk, but the link to the leader is cut.
        case replyCut
        /// It has the entry on disk; this is its acknowledgment, if that is in flight.
        case unacknowledged(Flight?)
        /// It has the entry, and attached code may have received its acknowledgment already.
        case uncounted
        /// `own` is its entry at that index or, if it has none, its last one.
        case lacks(own: Position, Route)
    }

    /// How an entry is getting to a voter that lacks it.
    package enum Route: Sendable {
        case cut, queued, paused, idle
        /// The leader has made the message, but its ready loop has not sent it yet.
        case unsent
        case snapshot(Position)
        case inFlight(Flight)
    }
}

extension CommitClaim {
    /// Why an entry is not committed.
    /// - Parameter id: the node whose entry is meant; the leader's is meant if it has none.
    package static func whyNot(_ index: LogIndex, on id: NodeID?, in world: Simulation) -> [Self] {
        guard let statuses = world.statuses(knowing: [.log, .commit]) else { return [] }
        let longest = statuses.map { $0.log.lastIndex }.max() ?? 0
        guard index <= longest else { return [.noEntry(index, longestLog: longest)] }
        func entry(at node: NodeID?) -> Position? {
            statuses.first { $0.id == node }?.log.term(at: index)
                .map { Position(index: index, term: $0) }
        }
        let leading = entry(at: world.leader)
        if let own = entry(at: id) ?? leading {
            if let leader = world.leader, let leading, leading != own,
                !world.fate(of: own).isCommitted
            {
                return conflict(own, with: leading, at: leader, world)
            }
            switch world.fate(of: own) {
            case .superseded(let other):
                guard let leader = statuses.first(where: { $0.id == world.leader }), leading == own,
                    leader.term < other.term, index > leader.log.base.index
                else { return [.superseded(own, by: other)] }
                return [.staleEntry(leader.log[index], leader: leader.id, by: other)]
            case .committed:
                let unaware = [id, world.leader].compactMap(\.self).first {
                    entry(at: $0) == own && statuses[$0.arrayIndex].commit < index
                }
                return [.committed(own, unaware: unaware ?? .none)]
            case .undecided: break
            }
        }
        let holders = Self.holders(
            index, NodeSet(statuses.filter { $0.log.lastIndex >= index }.map(\.id)))
        guard let leader = world.leader.flatMap(world.node) else { return [holders, .noLeader] }
        guard let leading else {
            let last = statuses[leader.id.arrayIndex].log.last
            return [holders, .notAtLeader(index, leader: leader.id, last: last)]
        }
        return count(leading, at: leader, world) ?? [holders]
    }

    private static func conflict(
        _ own: Position, with rival: Position, at leader: NodeID, _ world: Simulation
    ) -> [Self] {
        let holders = NodeSet(world.states.filter { $0.log?.matches(own) == true }.map(\.id))
        var claims: [Self] = [.conflict(own, holders: holders, leader: leader, rival: rival)]
        if case .superseded(let other) = world.fate(of: own) {
            claims.append(.superseded(own, by: other))
        } else {
            claims.append(.replaceable(own, leader: leader, rival: rival))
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
    private static func count(_ entry: Position, at leader: Node, _ world: Simulation) -> [Self]? {
        let (id, state, quorum) = (leader.id, NodeState(leader), world.quorum(of: leader.id))
        // Wrong code may have compacted an entry that is not committed.
        guard world.isExplainable, let log = state.log, let term = state.term,
            entry.index > log.base.index
        else { return nil }
        func holders(_ entry: Position) -> NodeSet {
            // Ask the disks: a node does not count a write that ends after its term has changed.
            let stored = quorum.voters.compactMap(world.node).filter {
                $0.simulatedPeer?.disk.raft.durable.entries.matches(entry) ?? true
            }
            return NodeSet(stored.map(\.id).filter { !world.lacks(entry, at: $0) })
        }
        func known(_ index: LogIndex) -> NodeSet {
            // Without matchIndex, only the copies themselves can be counted.
            leader.simulatedPeer?.raft.voters(matching: index)
                ?? holders(Position(index: index, term: log.term(at: index) ?? term)).intersection(
                    world.acknowledgers(of: index, at: id) ?? quorum.voters)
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
                .voter($0.id, leader: id, target, blocker(of: target, at: $0, leader, world))
            }
    }

    private static func blocker(
        of entry: Position, at node: Node, _ leader: Node, _ world: Simulation
    ) -> Blocker {
        guard let statuses = world.statuses(knowing: [.log, .term]) else { return .silent }
        let term = statuses[leader.id.arrayIndex].term
        func flight(from: NodeID, to: NodeID, _ matches: (Message) -> Bool) -> Flight? {
            world.network.flights.first {
                $0.message.from == from && $0.message.to == to && $0.message.term == term
                    && matches($0.message)
            }
        }
        let status = statuses[node.id.arrayIndex]
        let reply = flight(from: node.id, to: leader.id) {
            $0.kind == .appendResponse && !$0.reject && $0.index >= entry.index
        }
        if reply != nil, status.holds(entry) { return .unacknowledged(reply) }
        if let blocker = blocker(at: node, term: term) { return blocker }
        if status.holds(entry) {
            if world.network[node.id, leader.id].isCut { return .replyCut }
            return node.lacksRoom
                ? .stalled : status.knows(.inside) ? .unacknowledged(nil) : .uncounted
        }
        if status.log.matches(entry) { return .writing(isDiskFull: node.lacksRoom) }
        if node.lacksRoom { return .stalled }
        let own = status.log.term(at: entry.index).map { Position(index: entry.index, term: $0) }
        var route = Route.idle
        if let peer = leader.simulatedPeer {
            let progress = peer.raft.progress(of: node.id)
            if progress?.isFlowPaused == true { route = .paused }
            let transfer = peer.outgoing.first { $0.to == node.id }
            if let transfer, progress?.state == .snapshot { route = .snapshot(transfer.position) }
        } else if let whole = flight(from: leader.id, to: node.id, { $0.kind == .snapshot }) {
            route = .snapshot(whole.message.position)
        }
        if leader.unsentMessages.contains(where: {
            $0.to == node.id && $0.term == term && $0.carries(entry)
        }) {
            route = .unsent
        }
        if let append = flight(from: leader.id, to: node.id, { $0.carries(entry) }) {
            route = .inFlight(append)
        }
        if world.network[leader.id, node.id].isCut { route = .cut }
        if node.hasQueued(entry) { route = .queued }
        return .lacks(own: own ?? status.log.last, route)
    }

    /// What keeps a node from answering a leader of `term` at all.
    private static func blocker(at node: Node, term: Term) -> Blocker? {
        guard node.isUp else { return .down }
        if let own = NodeState(node).term, own > term { return .laterTerm(own, leaderTerm: term) }
        return node.isFrozen ? .frozen : nil
    }

    /// What waits although it is not an uncommitted entry of the current leader.
    package static func waiting(in world: Simulation) -> [Self] {
        guard let access = world.access else { return [] }
        var claims: [Self] = []
        for node in world.nodes where node.isUp && node.peer(access).raft.role == .leader {
            let raft = node.peer(access).raft
            let backlog = UncommittedEntries(of: raft, in: world)
            if backlog.open == nil, let known = backlog.committed {
                let entry = raft.log.entries[known.upperBound].position
                claims.append(.committed(entry, unaware: node.id))
            }
            if node.id != world.leader, let open = backlog.open,
                case .superseded(let other) = open.wait
            {
                claims.append(.staleEntry(open.first, leader: node.id, by: other))
            }
            let silent = world.silentPeers(of: node.id)
            if !silent.isEmpty { claims.append(.neverTold(leader: node.id, by: silent)) }
            if node.id == world.leader, let wait = JointWait(at: raft) {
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
            + voters.map { node in
                let isCut =
                    world.network[raft.id, node.id].isCut || world.network[node.id, raft.id].isCut
                let silence: Blocker = isCut ? .partitioned : node.lacksRoom ? .stalled : .silent
                let blocker = blocker(at: node, term: raft.term) ?? silence
                return .readVoter(node.id, leader: raft.id, blocker)
            }
    }
}

extension Message {
    /// Whether it carries an entry, by itself or within a snapshot.
    func covers(_ entry: Position) -> Bool {
        snapshot.map { $0.position.index >= entry.index } ?? carries(entry)
    }
}
