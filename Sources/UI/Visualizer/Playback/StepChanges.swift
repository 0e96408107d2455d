import RaftSim

/// What the last step changed: the state of the nodes before it, to compare with their state now.
package struct StepChanges: Sendable {
    private let before: [NodeState]
    private let wasFrozen: [Bool]
    /// Messages with higher numbers are new.
    private let lastMessage: Int

    /// Records the simulation as it is before a step.
    init(before world: Simulation) {
        before = world.states
        wasFrozen = world.nodes.map(\.isFrozen)
        lastMessage = world.network.sentCount
    }

    /// A node's state before the step; nil if the node did not exist.
    func before(_ node: NodeID) -> NodeState? {
        before.indices.contains(node.arrayIndex) ? before[node.arrayIndex] : nil
    }

    func didChange<Value: Equatable>(_ field: (NodeState) -> Value, of now: NodeState) -> Bool {
        before(now.id).map { field($0) != field(now) } ?? false
    }

    /// Whether a node changed its role, or was frozen or thawed.
    func didChangeRole(of now: NodeState, isFrozen: Bool) -> Bool {
        didChange(\.role, of: now)
            || wasFrozen.indices.contains(now.id.arrayIndex)
                && wasFrozen[now.id.arrayIndex] != isFrozen
    }

    func isNew(message number: Int) -> Bool { number > lastMessage }
}
