import RaftSim

/// What nodes that can reach each other again have to settle. The most important comes first, and
/// each matters more than a follower that is merely behind.
package enum Disagreement: Equatable, Sendable {
    case staleLeader(NodeID, Term)
    /// These nodes have entries that conflict with the current leader's.
    case conflict(NodeSet)
    case higherTerm(NodeSet, leader: NodeID)

    /// - Returns: nil if there is none among the nodes that the current leader reaches.
    package init?(in world: Simulation) {
        let leader: NodeID? = world.currentLeader
        let reached: NodeSet = leader.map(world.reachable) ?? world.runningNodes
        if let stale = world.leaders.first(where: { $0.isDeposed && reached.contains($0.id) }),
            let term = stale.term
        {
            self = .staleLeader(stale.id, term)
            return
        }
        guard let leader else { return nil }
        let members: NodeSet = reached.intersection(world.state(of: leader).configuration.members)
        let conflicting = NodeSet(members.filter { world.standing(of: $0)?.conflict != nil })
        let ahead: NodeSet = members.intersection(world.members(beyondTermOf: leader))
        guard !conflicting.isEmpty || !ahead.isEmpty else { return nil }
        self = conflicting.isEmpty ? .higherTerm(ahead, leader: leader) : .conflict(conflicting)
    }

    func sentence(_ l10n: Localizer) -> String {
        switch self {
        case .staleLeader(let node, let term):
            l10n.say("headline.isStale", ["node": node, "term": term])
        case .conflict(let nodes):
            l10n.say(
                "headline.lag.conflicting", count: nodes.count,
                ["nodes": l10n.names(nodes, most: Deed.mostNames)])
        case .higherTerm(let nodes, let leader):
            l10n.say(
                "headline.inHigherTerm", count: nodes.count,
                ["nodes": l10n.names(nodes, most: 2), "leader": leader])
        }
    }
}

extension HeadlineTopic {
    var isReconnection: Bool { self == .rejoined || self == .healed || self == .linkMended }
}
