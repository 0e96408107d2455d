import RaftSim
import TerminalUI

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Records a walkthrough with random keys, and remembers the screen at each caption.
struct RandomAuthor {
    private(set) var model: Model
    private(set) var screens: [String: Model] = [:]

    private static let phrases: [String] = [
        ".", "...", ".......", ",", "s", "ssss", "S", "p\n", "p\nss", "2x", "3i", "X", "u", "u",
        "u↻",
        "1", "3", "⎋", ":run 70ms\n", "=-u⎋", ";!\nu", ":look disk\n", ":focus n1 commit\n", "⇞",
    ]

    init(seed: Int, captions: Int) {
        var runner = SessionRunner(
            history: History(setup: ClusterSetup(nodeCount: 3, seed: UInt64(seed))))
        runner.beginRecord()
        model = Model(runner: runner, otherwise: ClusterSetup())
        var random = Random(seed: UInt64(seed))
        for number in 1...captions {
            for _ in 0..<random.next(below: 6) { pressPhrase(&random) }
            press(":say Caption #\(number).\n")
            screens["Caption #\(number)."] = model
            if number == 1 { press(":run until leader\n") }
        }
        press("..")
        model.runner.noteProgress(now: true)
        lines += model.takeRecord()
    }

    private var lines: [String] = []

    var recording: String { lines.joined(separator: "\n") + "\n" }

    private mutating func pressPhrase(_ random: inout Random) {
        guard random.next(below: 6) > 0 else {
            for _ in 0...random.next(below: 6) { model.trigger(.nextView) }
            return
        }
        let phrase: String = Self.phrases[random.next(below: Self.phrases.count)]
        // A `look` in the past would change the pages after it, as it is meant to.
        let lasts: Bool = phrase.hasPrefix(":look") || phrase.hasPrefix(":focus")
        if lasts, model.history.exactPlace != model.history.exactTip { return }
        press(phrase)
        while model.state.isSearching { model.advanceSearch() }
        while model.modes.prompt != nil || model.modes.overlay != nil
            || model.selection.focus == .history
        { press("⎋") }
    }

    private mutating func press(_ keys: String) {
        let special: [Character: Key] = [
            "\n": .enter, "⎋": .escape, "↻": .control("r"), "⇞": .pageUp,
        ]
        for key in keys {
            model.handle(special[key] ?? .character(key))
            lines += model.takeRecord()
            // On an action, this would start a what-if, after which captions are no longer checked.
            if key == "=", model.selection.entry?.narrated == nil { return }
            if key == ";" || key == "p" && keys.first == "p", model.modes.prompt == nil { return }
        }
    }
}
