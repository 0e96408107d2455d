import Debugger
import RaftSim

/// Where the user is in a session. Together with the recording, it restores the session.
///
/// Links and browsers store its text, `MOVES,TIME,PAGE,PICTURE,BRANCH`, so that format must stay.
package struct SessionMoment: Sendable, CustomStringConvertible {
    /// The page that is open.
    fileprivate enum Page {
        /// Counted from 1; 0 is before the first page.
        case presented(Int)
        /// The same with the answer to its question, and written after an `a`.
        case answered(Int)
        /// Counted from 0, and written after a `t`.
        case tour(Int)
    }

    fileprivate var moves: Int
    fileprivate var time: VirtualTime
    fileprivate var page: Page?
    fileprivate var picture: PictureKind?
    /// Empty for the branch on which the script ends.
    fileprivate var branch: String

    package var description: String {
        let number: String =
            switch page {
            case .presented(let number): "\(number)"
            case .answered(let number): "a\(number)"
            case .tour(let index): "t\(index)"
            case nil: ""
            }
        return "\(moves),\(time.microseconds),\(number),\(picture?.rawValue ?? ""),\(branch)"
    }
}

extension SessionMoment {
    /// About 30 years, in microseconds. Scaling a later time to the screen would overflow.
    private static let latestTime: Microseconds = 1_000_000_000_000_000

    package init?(_ text: String) {
        let fields = text.split(separator: ",", maxSplits: 4, omittingEmptySubsequences: false)
        guard fields.count == 5, let moves = Int(fields[0]), moves >= 0,
            let time = Microseconds(fields[1]), (0...Self.latestTime).contains(time)
        else { return nil }
        let page: Page? =
            switch fields[2].first {
            case "a": Int(fields[2].dropFirst()).map { .answered($0) }
            case "t": Int(fields[2].dropFirst()).map { .tour($0) }
            default: Int(fields[2]).map { .presented($0) }
            }
        self.init(
            moves: moves, time: VirtualTime(microseconds: time), page: page,
            picture: PictureKind(rawValue: String(fields[3])), branch: String(fields[4]))
    }
}

extension Model {
    package var moment: SessionMoment {
        let number: Int = lessonState.pageNumber ?? 0
        let presented: SessionMoment.Page? = lessonState.presentation.map {
            $0.isAnswered ? .answered(number) : .presented(number)
        }
        return SessionMoment(
            moves: history.moves, time: world.now,
            page: lessonState.tour.map { .tour($0.stepIndex) } ?? presented,
            picture: selection.picture, branch: history.branch.name)
    }

    /// Goes to a moment. One that lies beyond the end of its branch is reached by simulating on.
    /// - Returns: false if the session has no such moment within the limits.
    package mutating func restore(_ moment: SessionMoment, within limits: HistoryLimits) -> Bool {
        guard let place = extendHistory(to: moment, within: limits) else { return false }
        lessonState.presentation = nil
        if case .presented(let number) = moment.page { present(page: number) }
        if case .answered(let number) = moment.page {
            present(page: number)
            if hasOpenQuestion { goToNextStop() }
        }
        if history.place != place || world.now != moment.time {
            travel(to: place, clock: moment.time)
        }
        if case .tour(let index) = moment.page { resumeTour(at: index) }
        synchronize()
        if let picture = moment.picture, picture != selection.picture {
            selection.picture = picture
        }
        return true
    }

    private mutating func present(page number: Int) {
        guard lessonState.script?.hasPages == true else { return }
        startPresentation()
        if number > 0 { _ = begin(at: "\(number)") }
    }

    private mutating func extendHistory(to moment: SessionMoment, within limits: HistoryLimits)
        -> Place?
    {
        let named: Branch? =
            moment.branch.isEmpty ? history.branch : history.branch(named: moment.branch)
        guard let branch = named else { return nil }
        let place = Place(branch: branch.id, moves: moment.moves)
        guard moment.moves >= branch.tip.moves else { return place }
        runner.history?.switchBranch(to: branch.id)
        runner.history?.limits = limits
        while history.moves < moment.moves, runner.history?.stepForward() == true {}
        runner.liftLimits()
        runner.history?.moveClock(to: moment.time)
        return history.moves == moment.moves ? place : nil
    }
}
