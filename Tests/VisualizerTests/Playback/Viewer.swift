import Debugger
import Narrators
import RaftSim

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A user who lets a cluster play on a simulated clock, and notes how long each headline stays.
struct Viewer {
    struct Shown {
        let headline: Headline
        /// The number of the main event that it tells.
        var event: Int?
        /// Whether it describes a cluster in which nothing is under way.
        var isState = false
        var seconds: Double = 0
        var wasCutShort = false
    }

    static let frame = 0.05

    var model: Model
    private(set) var shown: [Shown] = []

    var sentences: [String] { shown.filter { !$0.isState }.map(\.headline.text) }

    /// Opens a script at its end, and presses some keys and then the one that plays.
    init(_ script: String, keys: String = "") throws {
        model = try Stepper(script).model
        press(keys + " ", on: &model)
    }

    mutating func act(_ line: String) {
        look()
        press(":\(line)\n", on: &model)
        shown[shown.count - 1].wasCutShort = true
    }

    private mutating func look() {
        let headline: Headline = model.state.shownHeadline(model.l10n)
        // A forwarded command gets its entry later, which changes no word.
        let last: Headline? = shown.last?.headline
        guard headline.text != last?.text || headline.more != last?.more else { return }
        var next = Shown(headline: headline)
        if case .state? = model.playback.commentary { next.isState = true }
        if case .event(let told)? = model.playback.commentary { next.event = told.event.number }
        // An action is told at once. If another node does the same in that instant, the next frame
        // adds it to the sentence, which the user then reads in its longer form.
        let followsAction = shown.dropLast().last?.wasCutShort == true
        if followsAction, let last = shown.last, last.seconds <= Self.frame,
            last.event != nil, last.event == next.event
        {
            shown.removeLast()
        }
        shown.append(next)
    }

    /// - Returns: the seconds that it has played.
    @discardableResult
    mutating func watch(for seconds: Double, until isDone: (Model) -> Bool = { _ in false })
        -> Double
    {
        var played: Double = 0
        while played < seconds, !isDone(model) {
            look()
            shown[shown.count - 1].seconds += Self.frame
            model.elapse(microseconds: Int(Self.frame * 1_000_000))
            played += Self.frame
        }
        return played
    }
}
