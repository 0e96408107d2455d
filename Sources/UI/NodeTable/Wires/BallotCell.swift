import Narrators
import RaftSim
import Scenes
import TerminalUI

/// One node's answer in a campaign. It travels on the wire, and then rests at the candidate's end.
/// Only a vote that the candidate has counted has a box.
struct BallotCell {
    private let voter: NodeID
    private let campaign: Campaign
    private let isCurrent: Bool
    private let format: BallotFormatter
    private let ballots: SceneBallots
    /// Whether the two logs still end where they did when the node compared them.
    private let areLogsUnchanged: Bool
    /// The request or the reply that the candidate is waiting for, if it is in flight.
    private let awaited: Int?

    private var ballot: Ballot { campaign[voter] }
    private var isCounted: Bool { campaign.votes.granted.contains(voter) }
    var isInFlight: Bool { awaited != nil }

    init?(of voter: NodeID, in shown: SceneCampaign, _ scene: Scene) {
        guard let ballots = scene.ballots else { return nil }
        self.voter = voter
        campaign = shown.campaign
        isCurrent = shown.isCurrent
        format = ballots.formatter(of: campaign)
        self.ballots = ballots
        let (own, theirs) = (scene[voter].status.last, scene[campaign.candidate].status.last)
        areLogsUnchanged =
            campaign[voter].differingLogs.map { $0 == own ?? .zero && $1 == theirs ?? .zero }
            ?? true
        awaited = ballots.awaitedMessage(of: voter, in: campaign)?.flight.number
    }

    /// Gives the awaited message the ballot's words, which know more than the message does.
    func describing(_ token: Token) -> Token {
        guard token.messages.contains(where: { $0.flight.number == awaited }) else {
            return namingElection(of: token)
        }
        var token: Token = token
        let labels: [String] = format.label(of: voter)
        guard !token.packet.isOutbound else {
            token.packet.names += format.forms("wire.asks", ["node": campaign.candidate])
            return token
        }
        if ballot.answer == .yes {
            let addressed: String =
                campaign.isPreVote
                ? format.say("wire.wouldVoteFor", ["node": campaign.candidate])
                : format.say("wire.yesTo", ["yes": labels[0], "node": campaign.candidate])
            token.packet.contents = [addressed] + labels
        } else {
            token.packet.contents = labels
            token.needsWholeLabel = true
        }
        if token.packet.state == .flying { token.packet.style = ink.style }
        return token
    }

    /// A late answer from an earlier election would otherwise be read as a vote in this one.
    private func namingElection(of token: Token) -> Token {
        guard !token.packet.isOutbound, let answer = token.packet.contents.last else {
            return token
        }
        let terms: [String] = ballots.otherElection(of: token.messages[0].flight, than: campaign)
        guard !terms.isEmpty else { return token }
        var token: Token = token
        token.packet.contents = terms.suffix(1).map { "\($0): \(answer)" }
        token.packet.style = .textDim
        return token
    }

    /// The forms of the answer at rest.
    func labels(_ glyphs: Glyphs) -> [String] {
        let labels: [String] = format.label(of: voter)
        if isCounted { return labels.map { "\(glyphs.boxFull) \($0)" } + ["\(glyphs.boxFull)"] }
        if isLost { return labels.map { "\(glyphs.times) \($0)" } + ["\(glyphs.times)"] }
        let isUnsent: Bool =
            ballot.stage == .decided && campaign.isComplete && ballot.answer == .yes
        return isUnsent ? labels.map { "\($0)\(glyphs.ellipsis)" } : labels
    }

    var isLost: Bool {
        switch (ballot.answer, ballot.stage) {
        case (.no, _): false
        case (_, .request(.lost)), (_, .reply(.lost)), (.interrupted, _): true
        default: false
        }
    }

    var ink: Ink {
        guard isCurrent else { return .dim }
        if isCounted { return Ink(.messageReplyOK, .bold) }
        if isLost { return .gray }
        return switch ballot.answer {
        case .no, .ignored: Ink(.messageReplyNo)
        case .yes: Ink(.messageReplyOK)
        default: .dim
        }
    }

    /// The forms of why the node has refused; nil if it hasn't, or a label says so already.
    func reason(unlessIn labels: [String]) -> [String]? {
        let forms: [String] = format.reason(of: voter)
        let isTold: Bool = forms.contains { form in labels.contains { $0.containsSubstring(form) } }
        return isCounted || forms.isEmpty || isTold ? nil : forms
    }

    /// The forms of how the logs compare, or else of what holds up the answer.
    var details: [String] {
        guard isCurrent else { return [] }
        // An arrow says by itself that its message is in flight.
        let isPlain: Bool =
            isCounted || isInFlight || ballot.stage == .reply(.delivered)
            || ballot.stage == .request(.lost(.receiverDown))
        let comparison: [String] = areLogsUnchanged ? format.comparison(at: voter) : []
        return comparison + (isPlain ? [] : format.progress(of: voter))
    }

    /// Draws it in a column without wires.
    func draw(in columns: Range<Int>, _ band: Band, on canvas: inout Canvas) {
        let label: String = canvas.fitting(labels(canvas.glyphs), columns.count - 1)
        canvas.putFirst([label], in: columns, band.wire, ink)
        if isCounted { canvas.marks.symbols.insert(.counted) }
        guard let y = band.rowsBesideWire.first else { return }
        canvas.putFirst(reason(unlessIn: [label]) ?? details, in: columns, y, .dim)
    }
}
