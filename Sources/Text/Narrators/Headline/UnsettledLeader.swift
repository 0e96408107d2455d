import Localization
import RaftSim

/// The current leader of a cluster that keeps electing new ones.
package struct UnsettledLeader: Sendable {
    package let leader: NodeID
    /// How many terms have had a leader in `span`.
    package let count: Int
    package let span: Duration
    /// The running voters that get no heartbeats, because their link from the leader is cut.
    package let unreached: NodeSet

    package init?(in world: Simulation) {
        guard let churn = world.leaderChurn, let leader = world.currentLeader else { return nil }
        self.leader = leader
        count = churn.count
        span = world.now - churn.since
        let voters: NodeSet = world.runningNodes.intersection(world.quorum(of: leader).voters)
        unreached = NodeSet(voters.filter { world.network[leader, $0].isCut })
    }

    package func headline(_ l10n: Localizer) -> Headline {
        let time: String = l10n.time(.start + span)
        var headline = Headline(
            text: l10n.say(
                "headline.unsettled", "leader" => leader, "count" => count, "span" => time))
        guard !unreached.isEmpty else { return headline }
        headline.more = l10n.say(
            "headline.unsettledMore", "leader" => leader, "nodes" => l10n.names(unreached))
        return headline
    }
}
