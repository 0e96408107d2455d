import RaftSim

@testable import Controls
@testable import Narrators
@testable import Panes
@testable import UIState
@testable import Visualizer

/// What each page of a `why` chain says, checked against the contents of the messages. That does
/// not depend on the cause numbers that `why` follows.
extension GroundTruth {
    /// Follows the causes of a row as repeated presses of `w` do.
    /// - Returns: how many pages were checked, and the first false one.
    func followCauses(ofRow row: Int, in start: Model) -> (pages: Int, fault: String?) {
        var model = start
        model.select(row: row)
        model.selection.focus = .why
        var named: Event?
        for page in 1...Self.chainLength {
            guard let index = model.state.explainedRowNumber else { return (page - 1, nil) }
            let why = WhyViewModel(index, in: model.state)
            guard confirms(why, named: named) else {
                return (page, "\(why.subject): \(why.sentence) / \(why.causeSentence)")
            }
            model.followCause()
            guard let cause = why.cause.event,
                model.state.why.path.leads(to: model.state.selectedRow),
                model.state.selectedRow != index
            else { return (page, nil) }
            named = cause
        }
        return (Self.chainLength, nil)
    }

    private static let chainLength = 4

    /// - Parameter named: the event that the previous page gave as its cause.
    private func confirms(_ why: WhyViewModel, named: Event?) -> Bool {
        if let named, named.kind.isFact, why.subject != named { return false }
        guard case .message(let number, let kind, let from) = why.cause.kind,
            case .fact(let fact) = why.subject.kind, let message = messages[number]
        else { return why.cause.event?.number ?? 0 < why.subject.number }
        return message.kind == kind && message.from == from && message.to == why.subject.node
            && Self.fits(fact, message)
    }

    /// Whether a message can have led to a decision.
    private static func fits(_ fact: Fact, _ message: Message) -> Bool {
        switch fact {
        case .follower(.appendAccepted(let previous, let last, _, _, _)):
            message.position == previous && message.index + message.entries.count == last.index
        case .follower(.appendRejected(let previous, _, _, _)),
            .follower(.appendBelowCommit(_, let previous, _)):
            message.kind == .append && message.position == previous
        case .follower(.commitLearned(_, _, let commit, _, _, let kind)):
            message.kind == kind && message.commit == commit
        case .follower(.conflictTruncated(_, let from, _, let term)):
            message.entries.contains { $0.position == Position(index: from.index, term: term) }
        case .leader(.acknowledged(let peer, _, let index)):
            message.from == peer && message.index == index && !message.reject
        case .leader(.rejectionTaken(let peer, let index, _, _)):
            message.from == peer && message.index == index && message.reject
        case .election(.voteGranted(let last, _, let term, let candidate, _)),
            .election(.voteRefused(let last, _, let term, let candidate, _, _, _)):
            message.from == candidate && message.term == term && message.position == last
        case .election(.voteCounted(let voter, let granted, _, _, _, _)):
            voter == message.to || message.from == voter && message.reject != granted
        case .election(.roleChanged(let change)) where change.reason == .higherTerm:
            message.from == change.cause && message.term == change.term
        case .messageIgnored(let kind, let from, _, _, _):
            message.kind == kind && message.from == from
        default: true
        }
    }
}
