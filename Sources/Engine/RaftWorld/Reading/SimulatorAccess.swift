import RaftStore

/// The capability to read what only a simulation has: each node's Raft module, ready loop and disk.
/// Attached and logged clusters refuse it, because those are blank there.
///
/// A cluster never changes its source, so one value serves every step and branch of its history.
@usableFromInline package struct SimulatorAccess: Sendable {
    package struct Refusal: Error {}

    package init(to world: borrowing Simulation) throws(Refusal) {
        if world.isObserved { throw Refusal() }
    }
}

extension Simulation {
    /// For code that has something else to do if access is refused.
    package var access: SimulatorAccess? { try? SimulatorAccess(to: self) }
}

extension Node {
    @inlinable package func peer(_: SimulatorAccess) -> Peer { peer }
}
