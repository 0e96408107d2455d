import RaftSim

/// Why a leader has no acknowledgment from a voter.
package enum AcknowledgmentBlocker: Sendable {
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

    /// How an entry is getting to a voter that lacks it.
    package enum Route: Sendable {
        case cut, queued, paused, idle
        /// The leader has made the message, but its ready loop has not sent it yet.
        case unsent
        case snapshot(Position)
        case inFlight(Flight)
    }

    /// Why a voter has not acknowledged an entry.
    init(of entry: Position, at voter: Node, leader: Node, _ world: Simulation) {
        guard let term = NodeState(leader).term else {
            self = .silent
            return
        }
        self =
            Replication(entry: entry, voter: voter, leader: leader, term: term, world: world)
            .blocker
    }

    /// Why a voter has not confirmed a leader's leadership for a read.
    init(ofReadAt voter: Node, leader: Raft, _ world: Simulation) {
        if let blocker = Self(unresponsive: voter, toLeaderOf: leader.term) {
            self = blocker
        } else if world.network[leader.id, voter.id].isCut
            || world.network[voter.id, leader.id].isCut
        {
            self = .partitioned
        } else {
            self = voter.lacksRoom ? .stalled : .silent
        }
    }

    /// What keeps a node from answering a leader at all; nil if nothing does. A later term comes
    /// before a freeze, because thawing the node wouldn't help.
    fileprivate init?(unresponsive node: Node, toLeaderOf term: Term) {
        if !node.isUp {
            self = .down
        } else if let own = NodeState(node).term, own > term {
            self = .laterTerm(own, leaderTerm: term)
        } else if node.isFrozen {
            self = .frozen
        } else {
            return nil
        }
    }
}

/// The way of one entry from a leader to a voter, and of its acknowledgment back.
private struct Replication {
    let entry: Position
    let voter: Node
    let leader: Node
    /// The leader's term. Messages of other terms don't help it.
    let term: Term
    let world: Simulation

    var blocker: AcknowledgmentBlocker {
        let copy = world.copy(of: entry, at: voter.id)
        // A reply in flight counts, whatever has happened to its sender since.
        if copy == .stored, let reply = acknowledgment { return .unacknowledged(reply) }
        if let blocker = AcknowledgmentBlocker(unresponsive: voter, toLeaderOf: term) {
            return blocker
        }
        switch copy {
        case .stored: return blockerOfReply
        case .inMemory: return .writing(isDiskFull: voter.lacksRoom)
        case .absent: return voter.lacksRoom ? .stalled : .lacks(own: votersEntry, route)
        case .unknown: return .silent
        }
    }

    /// Why a voter that has stored the entry has no acknowledgment in flight.
    private var blockerOfReply: AcknowledgmentBlocker {
        if world.network[voter.id, leader.id].isCut { return .replyCut }
        if voter.lacksRoom { return .stalled }
        return NodeState(voter).isSimulated ? .unacknowledged(nil) : .uncounted
    }

    /// The furthest point that the entry has reached, so the places are tried from the voter back
    /// to the leader. Nothing before a cut link gets any further.
    private var route: AcknowledgmentBlocker.Route {
        if voter.hasQueued(entry) { return .queued }
        if world.network[leader.id, voter.id].isCut { return .cut }
        if let append = flight(from: leader, to: voter, where: { $0.carries(entry) }) {
            return .inFlight(append)
        }
        let isUnsent = leader.unsentMessages.contains {
            $0.to == voter.id && $0.term == term && $0.carries(entry)
        }
        if isUnsent { return .unsent }
        if let snapshot = precedingSnapshot { return .snapshot(snapshot) }
        return progress?.isFlowPaused == true ? .paused : .idle
    }

    /// The snapshot that the leader sends before any more entries.
    private var precedingSnapshot: Position? {
        if let progress, progress.state != .snapshot { return nil }
        let sent: [SnapshotAttempt] = world.snapshotAttempts.map { $0.attempt }.filter {
            $0.sender == leader.id && $0.receiver == voter.id && $0.term == term && $0.isSent
        }
        return sent.last {
            $0.stage == .sending && !$0.isOver || $0.position?.index == progress?.pendingSnapshot
        }?.position
    }

    /// Nil for attached code.
    private var progress: Progress? { leader.simulatedPeer?.raft.progress(of: voter.id) }

    private var acknowledgment: Flight? {
        flight(from: voter, to: leader) {
            $0.kind == .appendResponse && !$0.reject && $0.index >= entry.index
        }
    }

    /// The voter's entry at the same index or, if it has none, its last one.
    private var votersEntry: Position {
        let state = NodeState(voter)
        let sameIndex = state.term(at: entry.index).map { Position(index: entry.index, term: $0) }
        return sameIndex ?? state.last ?? .zero
    }

    private func flight(from: Node, to: Node, where isWanted: (Message) -> Bool) -> Flight? {
        world.network.flights.first {
            $0.message.from == from.id && $0.message.to == to.id && $0.message.term == term
                && isWanted($0.message)
        }
    }
}
