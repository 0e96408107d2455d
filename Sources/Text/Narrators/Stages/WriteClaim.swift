import RaftSim

/// What a headline asserts at a stage of the user's write before its commit.
package struct WriteClaim: Sendable {
    package let request: UserRequest
    package let entry: Position
    /// The leader or, for a copy, the follower.
    package let node: NodeID
    package let stage: UncommittedEntries.Stage
    /// What the entry waits for; nil if its leader no longer waits for it.
    package let backlog: UncommittedEntries?

    /// - Returns: nil for any other event.
    init?(_ event: Event, in world: Simulation, _ access: SimulatorAccess) {
        guard let record = world.requests.record(event.request),
            let appended = world.entry(of: record)
        else { return nil }
        switch event.milestone {
        case .proposed: stage = .appended
        case .persisted, .copied: stage = .persisted
        // A leader that waits for replies may have sent only earlier entries.
        case .entrySent where world.wasSent(appended): stage = .sent
        default: return nil
        }
        request = UserRequest(record, in: world)
        entry = appended.position
        node = event.node
        guard world.leads(appended.leader, in: entry.term), !world.fate(of: entry).isCommitted
        else {
            backlog = nil
            return
        }
        let raft: Raft = world.nodes[appended.leader.arrayIndex].peer(access).raft
        backlog = UncommittedEntries(only: entry, of: raft, in: world)
    }
}
