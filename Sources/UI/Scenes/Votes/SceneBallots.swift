import Localization
import Narrators
import RaftSim
import TerminalUI

/// The elections that a scene shows.
package struct SceneBallots: Localizing {
    package let l10n: Localizer
    /// In the order in which the cursor visits them.
    package let campaigns: [SceneCampaign]
    /// The ID of the campaign that the last step was about, or else of the selected node's latest.
    package let subject: Int?
    private let cluster: ClusterOverview

    /// The colors of rival candidates.
    package static let colors: [StyleRole] = [
        .roleCandidate, .messageVote, .notice, .logTerm2, .logTerm6,
    ]

    /// - Returns: nil if there is no election, or the viewpoint hides it.
    init?(_ cluster: ClusterOverview, _ viewpoint: Viewpoint, _ l10n: Localizer) {
        let all = viewpoint.campaigns(in: cluster.world)
        guard !all.isEmpty else { return nil }
        self.cluster = cluster
        self.l10n = l10n
        let world = cluster.world
        let current = world.currentCampaigns.map { $0.id }
        let hasPast = viewpoint.page == nil || viewpoint.cursor.ballot != nil
        let selected: Campaign? = world.currentCampaigns.last {
            $0.candidate == viewpoint.cursor.node
        }
        subject = viewpoint.subject?.campaign ?? selected?.id
        campaigns = all.filter { hasPast || current.contains($0.id) }.map {
            SceneCampaign(campaign: $0, isCurrent: current.contains($0.id))
        }
    }

    package func formatter(of campaign: Campaign) -> BallotFormatter {
        BallotFormatter(campaign, in: cluster.world, l10n)
    }

    /// Whether a message is shown in a ballot.
    package func includes(_ flight: Flight) -> Bool {
        guard flight.message.kind.isAboutVotes,
            let id = cluster.world.campaigns.campaign(of: flight)?.id
        else { return false }
        return campaigns.contains { $0.campaign.id == id }
    }

    /// The request or the reply that a ballot is waiting for, if it is in flight.
    package func awaitedMessage(of voter: NodeID, in campaign: Campaign) -> SceneMessage? {
        let ballot = campaign[voter]
        guard !campaign.votes.granted.contains(voter),
            let awaited = ballot.answer == nil ? ballot.request : ballot.reply,
            awaited.fate == .inFlight, let flight = cluster.world.network.flight(awaited.number)
        else { return nil }
        return SceneMessage(flight, at: cluster.world.now)
    }

    /// The forms of the result of a campaign's term; empty until that is certain.
    package func result(of campaign: Campaign) -> [String] {
        guard !campaign.isPreVote, campaign.rounds == 1 else { return [] }
        let world = cluster.world
        let rivals = world.campaigns.all.filter(campaign.competes)
        let winners = NodeSet(rivals.filter { $0.outcome == .won }.map { $0.candidate })
        guard winners.isEmpty else {
            return forms("ballot.winner", count: winners.count, "nodes" => l10n.names(winners))
        }
        if rivals.count == 1 {
            return world.cannotWin(campaign)
                ? forms("ballot.cannotWin", "node" => campaign.candidate) : []
        }
        guard world.nobodyCanWin(campaign.term) else { return [] }
        return forms(
            rivals.contains { $0.outcome == .running } ? "ballot.nobodyCanWin" : "ballot.noWinner")
    }
}

package struct SceneCampaign {
    package let campaign: Campaign
    package let isCurrent: Bool
}

extension Campaign {
    /// A candidate keeps its color from term to term, until a leader is established.
    package var style: StyleRole {
        isPreVote ? .rolePreCandidate : SceneBallots.colors[seat % SceneBallots.colors.count]
    }
}

extension CampaignRecord {
    /// The campaigns from left to right.
    package var inOrder: [Campaign] {
        all.sorted { ($0.rank, $0.candidate, $0.id) < ($1.rank, $1.candidate, $1.id) }
    }
}
