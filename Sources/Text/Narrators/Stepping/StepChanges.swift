import RaftSim

/// What the last step changed: the state of the nodes before it, to compare with their state now.
package struct StepChanges: Sendable {
    private let before: [NodeState]
    private let wasFrozen: [Bool]
    /// Messages with higher numbers are new.
    private let lastMessage: Int

    /// Records the simulation as it is before a step.
    package init(before world: Simulation) {
        before = world.states
        wasFrozen = world.nodes.map { $0.isFrozen }
        lastMessage = world.network.sentCount
    }

    /// A node's state before the step; nil if the node did not exist.
    package func before(_ node: NodeID) -> NodeState? {
        before.indices.contains(node.arrayIndex) ? before[node.arrayIndex] : nil
    }

    func didChange<Value: Equatable>(_ field: (NodeState) -> Value, of now: NodeState) -> Bool {
        before(now.id).map { field($0) != field(now) } ?? false
    }

    /// Whether a node changed its role, or was frozen or thawed.
    package func didChangeRole(of now: NodeState, isFrozen: Bool) -> Bool {
        didChange({ $0.role }, of: now)
            || wasFrozen.indices.contains(now.id.arrayIndex)
                && wasFrozen[now.id.arrayIndex] != isFrozen
    }

    package func isNew(message number: Int) -> Bool { number > lastMessage }
}

extension StepChanges {
    /// The entries that the last step removed from a node's log; nil if it removed none.
    package func removed(from now: NodeState) -> ClosedRange<LogIndex>? {
        guard let old = before(now.id)?.log, let new = now.log else { return nil }
        let first = max(old.base.index, new.base.index) + 1
        let last = old.lastIndex
        // If the digests match at the last index, all earlier entries match too.
        guard first <= last, old.digest(at: last) != new.digest(at: last) else {
            return nil
        }
        // A snapshot that the log does not match replaces all of it.
        if new.base.index > old.base.index, !old.matches(new.base) { return old.firstIndex...last }
        let index = (first..<last).partitioningIndex {
            old.digest(at: $0) != new.digest(at: $0)
        }
        return index...last
    }
}
