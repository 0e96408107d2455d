import RaftCore
import RaftStore

/// Queries that a search makes at every step.
extension Simulation {
    /// Whether a ready loop has something to do that takes no time.
    package var hasPhaseDue: Bool {
        nodes.indices.contains {
            nodes[$0].peer.phase != .idle && nodes[$0].isRunning && !nodes[$0].isStalled
                && nodes[$0].phaseEndsAt <= now
        }
    }

    /// Whether two nodes could ever lead the same term. `leader` then depends on their numbers.
    package var mayHaveTiedLeaders: Bool {
        !overruled.isEmpty || !namedNodes.isEmpty || nodes.contains { !$0.bugs.isEmpty }
    }

    /// Whether any election timer would run out by `time` if it had drawn the shortest timeout.
    package func mayTimeOut(by time: VirtualTime) -> Bool {
        guard pace == .auto, options.timeouts == .auto else { return false }
        for server in nodes.indices where nodes[server].isRunning {
            let passed = (time - nodes[server].tickAnchor).microseconds / tickLength(of: server)
            if nodes[server].peer.raft.electionElapsed + Int(clamping: passed)
                >= options.raft.electionTicks,
                nodes[server].peer.raft.role != .leader, nodes[server].peer.raft.isPromotable
            {
                return true
            }
        }
        return false
    }
}
