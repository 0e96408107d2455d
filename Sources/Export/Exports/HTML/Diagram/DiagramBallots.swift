import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The ballot grid of a web page: a column for each campaign that still matters.
struct DiagramBallots {
    let campaigns: [Campaign]
    let ballots: SceneBallots
    private let evidence: FindingEvidence?
    private let nodes: NodeSet

    /// Enough for a split vote among all nodes of the usual cluster.
    private static let maxCampaigns = 5

    /// - Returns: nil if the scene has no ballots.
    init?(_ scene: Scene) {
        guard let ballots = scene.ballots else { return nil }
        self.ballots = ballots
        evidence = scene.evidence
        nodes = NodeSet(first: scene.nodes.count)
        let current: [Campaign] = ballots.campaigns
            .filter { $0.isCurrent || $0.campaign.id == ballots.subject }.map(\.campaign)
        func weight(_ campaign: Campaign) -> Int {
            campaign.id == ballots.subject ? .max : campaign.supporters.count
        }
        let strongest: [Int] =
            current.sorted { weight($0) > weight($1) }
            .prefix(Self.maxCampaigns).map(\.id)
        campaigns = current.filter { strongest.contains($0.id) }
    }

    func write(to json: inout JSONText) {
        json.objects("campaigns", of: campaigns) { json, campaign in
            let format: BallotFormatter = ballots.formatter(of: campaign)
            let title: [String] =
                [format.term(.unicode)[0]] + ballots.result(of: campaign).prefix(1)
            json.node("candidate", campaign.candidate)
            json.color(campaign.style)
            json.label("title", title.joined(separator: ": "))
            json.label("question", format.question[0])
            json.label("tally", format.tally)
            json.objects("ballots", of: nodes) {
                write(ballotOf: $1, in: campaign, format, to: &$0)
            }
        }
    }

    private func write(
        ballotOf voter: NodeID, in campaign: Campaign, _ format: BallotFormatter,
        to json: inout JSONText
    ) {
        let isCounted: Bool = campaign.votes.granted.contains(voter)
        let isSettled: Bool = isCounted || campaign[voter].stage == .reply(.delivered)
        let details: [String] =
            format.comparison(at: voter) + (isSettled ? [] : format.progress(of: voter))
        json.label("text", format.label(of: voter)[0])
        json.label("detail", details.first)
        json.flag("isCounted", isCounted)
        var style: StyleRole =
            isCounted ? .messageReplyOK : campaign[voter].style(asked: campaign.style)
        if evidence?.includes(voter, in: campaign) == true { style = .logConflict }
        json.color(style)
        guard let message = ballots.awaitedMessage(of: voter, in: campaign) else { return }
        json.object("wire") { json in
            DiagramWires.write(message, to: &json)
            json.color(style)
        }
    }
}

extension Ballot {
    /// - Parameter asked: the style while the request is in flight.
    fileprivate func style(asked: StyleRole) -> StyleRole {
        switch (answer, stage) {
        case (_, .request(.lost)), (_, .reply(.lost)), (.interrupted, _), (.no, _), (.ignored, _):
            .messageReplyNo
        case (.yes, _): .messageReplyOK
        case (_, .request(.inFlight)): asked
        default: .textDim
        }
    }
}
