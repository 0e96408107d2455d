import Localization
import RaftSim

/// What nodes that can reach each other again have to settle. The most important comes first, and
/// each matters more than a follower that is merely behind.
package enum Disagreement: Equatable, Sendable {
    case staleLeader(NodeID, Term)
    case staleLeaders(NodeSet)
    /// These nodes have entries that conflict with the current leader's.
    case conflict(NodeSet)
    case higherTerm(NodeSet, leader: NodeID)

    /// - Returns: nil if there is none. Nodes that can't reach each other have nothing to settle.
    package init?(in world: Simulation) {
        // One direction of a link is enough for a leader to hear of a later term.
        let stale: [Leader] = world.leaders.filter { leader in
            let later = world.members(beyondTermOf: leader.id).intersection(world.runningNodes)
            return leader.isDeposed && later.contains { !world.network[$0, leader.id].isCut }
        }
        if let first = stale.first, let term = first.term {
            let nodes = NodeSet(stale.map { $0.id })
            self = nodes.count == 1 ? .staleLeader(first.id, term) : .staleLeaders(nodes)
            return
        }
        guard let leader = world.currentLeader else { return nil }
        let members: NodeSet = world.reachable(from: leader)
            .intersection(world.state(of: leader).configuration.members)
        let conflicting = NodeSet(members.filter { world.standing(of: $0)?.conflict != nil })
        let ahead: NodeSet = members.intersection(world.members(beyondTermOf: leader))
        guard !conflicting.isEmpty || !ahead.isEmpty else { return nil }
        self = conflicting.isEmpty ? .higherTerm(ahead, leader: leader) : .conflict(conflicting)
    }

    func sentence(_ l10n: Localizer) -> String {
        switch self {
        case .staleLeader(let node, let term):
            l10n.say("headline.isStale", "node" => node, "term" => term)
        case .staleLeaders(let nodes):
            l10n.say("headline.areStale", "nodes" => l10n.names(nodes, most: Deed.mostNames))
        case .conflict(let nodes):
            l10n.say(
                "headline.lag.conflicting", count: nodes.count,
                "nodes" => l10n.names(nodes, most: Deed.mostNames))
        case .higherTerm(let nodes, let leader):
            l10n.say(
                "headline.inHigherTerm", count: nodes.count,
                "nodes" => l10n.names(nodes, most: 2), "leader" => leader)
        }
    }
}

extension HeadlineTopic {
    var isReconnection: Bool { self == .rejoined || self == .healed || self == .linkMended }
}
