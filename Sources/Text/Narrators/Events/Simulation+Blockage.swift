import RaftSim

/// Attached nodes whose goroutines wait for a lock that isn't released.
extension Simulation {
    /// Whether an attached cluster has stopped at a deadlock, or at a stall that a lock explains.
    package var isStoppedByBlockage: Bool {
        guard let finding = stoppingFinding, finding.node != .none else { return false }
        // Any other lack of progress names no node.
        return ["deadlock", "progress", "deadline"].contains(finding.name)
    }

    /// Whether a node is deadlocked. A recording has such a node down, although it hasn't crashed.
    package func isDeadlocked(_ node: NodeID) -> Bool {
        missteps.contains { $0.node == node && $0.name == "deadlock" }
    }

    /// Whether a lock keeps a node from running and from reporting its state.
    package func isBlocked(_ node: NodeID) -> Bool {
        guard isStoppedByBlockage else { return isDeadlocked(node) }
        return stoppingFinding?.node == node || isStale(node) || isDeadlocked(node)
    }
}
