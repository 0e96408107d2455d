import Localization
import Narrators
import RaftSim
import TerminalUI

/// One cell of the vote table: a node's part in a campaign. Every list of forms starts with the
/// longest.
package struct SceneBallot {
    package enum State: Equatable {
        /// The candidate has counted its yes.
        case counted
        /// It has said yes, which the candidate doesn't know yet.
        case granted
        case refused, ignored
        /// The request is in flight, or waits at the node.
        case asked
        /// The request or a yes was lost, or the node crashed before it replied.
        case lost
        /// It isn't asked, or its answer is unknown.
        case silent
    }

    /// The words of a cell with two lines.
    package struct Wording {
        package let answer: [String]
        package let detail: [String]
    }

    package let state: State
    /// The best first. If none fits, the cell has the summary.
    package private(set) var wordings: [Wording] = []
    /// The words of a cell with one line. The last form fits in four columns.
    package private(set) var summary: [String] = []

    /// - Parameter comparesLogs: whether both logs still end where the voter saw them end.
    init(
        of voter: NodeID, in campaign: Campaign, _ format: BallotFormatter, comparesLogs: Bool,
        _ glyphs: Glyphs
    ) {
        let ballot: Ballot = campaign[voter]
        state = Self.state(of: ballot, isCounted: campaign.votes.granted.contains(voter))
        let labels: [String] = format.label(of: voter)
        let progress: [String] = format.progress(of: voter)
        let comparison: [String] = comparesLogs ? format.comparison(at: voter) : []
        switch state {
        case .counted:
            let marked: [String] = labels.map { "\(glyphs.voteCounted) \($0)" }
            summary = marked + ["\(glyphs.voteCounted)"]
            wordings = [Wording(answer: marked, detail: comparison + progress)]
        case .granted: describeYes(ballot, in: campaign, labels, progress, format)
        case .refused, .ignored:
            describeNo(ballot, labels, format.reason(of: voter), comparison, format)
        case .asked:
            summary = format.forms("ballot.isAsked")
        case .lost: describeLoss(ballot, labels, progress, format)
        case .silent: summary = labels + ["\(glyphs.dash)"]
        }
    }

    private static func state(of ballot: Ballot, isCounted: Bool) -> State {
        if isCounted { return .counted }
        switch (ballot.answer, ballot.stage) {
        case (.no, _): return .refused
        case (.ignored, _): return .ignored
        case (.interrupted, _), (.yes, .reply(.lost)), (nil, .request(.lost)): return .lost
        case (.yes, _): return .granted
        case (nil, .request(.inFlight)), (nil, .request(.delivered)): return .asked
        case (.unknown, _), (nil, _): return .silent
        }
    }

    private mutating func describeLoss(
        _ ballot: Ballot, _ labels: [String], _ progress: [String], _ format: BallotFormatter
    ) {
        let isDown: Bool =
            ballot.answer == .interrupted || ballot.stage == .request(.lost(.receiverDown))
        let briefest: [String] = format.forms(isDown ? "ballot.down" : "ballot.lost")
        summary = (ballot.answer == nil ? Array(labels.prefix(1)) : labels) + briefest
        // A crash and a cut link are in the picture anyway.
        let isPictured: Bool = isDown || ballot.stage == .request(.lost(.linkCut))
        if !isPictured { wordings = [Wording(answer: summary, detail: progress)] }
    }

    private mutating func describeYes(
        _ ballot: Ballot, in campaign: Campaign, _ labels: [String], _ progress: [String],
        _ format: BallotFormatter
    ) {
        let yes: String = format.say("rows.yes")
        summary = labels + [yes]
        var detail: [String] = progress
        switch ballot.stage {
        case .reply(.inFlight):
            detail = format.forms("ballot.traveling")
            summary =
                detail.map {
                    format.say("ballot.answerAndState", "answer" => labels[0], "state" => $0)
                } + summary
        case .reply(.delivered):
            let isLate: Bool = campaign.outcome != .running
            detail = format.forms(isLate ? "ballot.tooLate" : "ballot.notCountedYet")
        case .decided where campaign.isComplete: detail = format.forms("ballot.notSent")
        default: break
        }
        let answer: [String] = campaign.isPreVote ? format.forms("ballot.would") + [yes] : [yes]
        wordings = [Wording(answer: answer, detail: detail)]
    }

    /// Nil unless the candidate lacks the refusal for a reason that the picture doesn't show.
    private static func fateOfRefusal(at stage: Ballot.Stage, _ format: BallotFormatter)
        -> [String]?
    {
        switch stage {
        case .reply(.inFlight): format.forms("ballot.traveling")
        case .reply(.lost(.linkCut)), .reply(.lost(.receiverDown)): nil
        case .reply(.lost): format.forms("ballot.replyLost") + format.forms("ballot.lost")
        default: nil
        }
    }

    private mutating func describeNo(
        _ ballot: Ballot, _ labels: [String], _ reasons: [String], _ comparison: [String],
        _ format: BallotFormatter
    ) {
        let bare: [String] = format.forms(state == .ignored ? "ballot.isIgnored" : "rows.no")
        summary = labels + bare
        if let fate = Self.fateOfRefusal(at: ballot.stage, format) {
            func withFate(_ answer: String) -> [String] {
                fate.map { format.say("ballot.answerAndState", "answer" => answer, "state" => $0) }
            }
            // Without parentheses, "no" above "sent" would read as "not sent".
            let asides: [String] = withFate("").map { text in String(text.drop { $0 == " " }) }
            wordings = [
                Wording(answer: labels.dropLast(), detail: fate),
                Wording(answer: withFate(bare[0]), detail: reasons),
                Wording(answer: bare, detail: asides),
            ]
            summary = withFate(labels[0]) + summary
        } else if !comparison.isEmpty {
            wordings.append(Wording(answer: labels.dropLast(), detail: comparison))
        }
        var brief: [String] = []
        if case .no(.votedFor(let other)) = ballot.answer {
            brief = format.forms("ballot.votedBriefly", "node" => other)
        }
        wordings.append(Wording(answer: bare, detail: reasons + brief))
    }
}
