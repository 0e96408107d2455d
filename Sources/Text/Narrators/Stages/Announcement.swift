import RaftSim

/// What a headline asserts about a leader that has sent its first message.
package struct Announcement: Sendable {
    package let leader: NodeID
    package let term: Term
    package let message: MessageKind
    /// Empty if they are unknown.
    package let voters: NodeSet
    /// The members that it reaches, once all of them know that it leads. Until then, empty.
    package let followers: NodeSet

    /// - Returns: nil if the node no longer leads.
    init?(_ event: Event, in world: Simulation) {
        guard case .network(.sent(_, let kind, _)) = event.kind, world.currentLeader == event.node,
            let term = world.currentTerm
        else { return nil }
        leader = event.node
        self.term = term
        message = kind
        voters = world.votes(for: leader)?.granted ?? []
        let reached = world.reachable(from: leader).subtracting([leader])
            .intersection(world.clusterConfiguration.members)
        let isKnown = reached.allSatisfy {
            let state = world.state(of: $0)
            return state.leader == event.node && state.term == term
        }
        followers = isKnown ? reached : []
    }
}
