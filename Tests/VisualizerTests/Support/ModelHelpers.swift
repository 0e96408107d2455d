import ContentLibrary
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

// Apple's SDKs have types of these names, too.
typealias Size = TerminalUI.Size
typealias Rect = TerminalUI.Rect

/// The user's screen at 80x24, after n1 was elected and a script has run.
func modelWithLeader(_ script: String = "") -> Model {
    var model = modelAfter(
        "campaign n1\nrun 100ms\n" + script, size: Size(width: 80, height: 24), layout: .rows)
    model.state.clearNotice()
    return model
}

/// A recorded session at 80x24, after some keys.
func modelAfter(keys: String, start: String = ":campaign n1\n:run 50ms\n") -> Model {
    var model = modelAfter(
        "", seed: 1, size: Size(width: 80, height: 24), layout: .rows, isRecorded: true)
    press(start + keys, on: &model)
    return model
}

func modelPresenting(
    _ text: String = sampleLesson, size: Size = Size(width: 80, height: 24), presents: Bool = true
) throws -> Model {
    let session = try Session(script: text)
    return Model(
        walkthrough: try Walkthrough(session), size: size, startsPresentation: presents)
}

func modelPresenting(lesson name: String) throws -> Model {
    try modelPresenting(try #require(ScenarioLibrary.named(name)).text)
}

let sampleLesson = """
    raftarium 1
    title "A crash"
    cluster nodes=3 seed=7
    run until leader
    run 20ms
    mark "calm"
    look nodes
    say "One leader."
    wait
    propose leader put x 1
    run 5ms
    look log
    run 30ms
    say "It is committed."
    wait
    mark "the crash"
    say "Power fails."
    ask "Who wins?" answer "the longer log"
    wait
    crash leader
    run until leader within 5s
    look leader
    say "A new leader."
    wait
    run 50ms
    say "The end."
    """

/// Presses one key per character; `\n` is enter and `⎋` is escape.
func press(_ keys: String, on model: inout Model) {
    for key in keys {
        switch key {
        case "\n": model.handle(.enter)
        case "⎋": model.handle(.escape)
        case "⇞": model.handle(.pageUp)
        case "⇟": model.handle(.pageDown)
        default: model.handle(.character(key))
        }
    }
}

/// The model's rendered screen.
func screen(of model: Model, glyphs: Glyphs = .unicode) -> ScreenBuffer {
    var buffer = ScreenBuffer(size: model.size, glyphs: glyphs)
    RootView(model).render(in: buffer.bounds, on: &buffer)
    return buffer
}

/// The sentence of each event so far.
func eventSentences(of model: Model) -> [String] {
    model.history.events.map(EventNarrator(model.l10n).sentence)
}

/// The row of History that is in bold because it has the current event, as it is drawn.
func currentHistoryRow(of model: Model) -> (y: Int, text: String)? {
    guard let history = model.state.inside(of: .history) else { return nil }
    let buffer: ScreenBuffer = screen(of: model)
    let rows: [Rect] = (0..<history.height).map(history.row)
    let bold: Rect? = rows.last { row in
        (row.x..<row.maxX).contains { buffer[$0, row.y].modifiers.contains(.bold) }
    }
    return bold.map { ($0.y, buffer.text(in: $0)) }
}

/// Where a text is in the lowest row that has it.
func point(of text: String, in model: Model) -> Point? {
    let rows = screen(of: model).text.split(separator: "\n", omittingEmptySubsequences: false)
    for (y, row) in rows.enumerated().reversed() {
        guard let range = row.firstRange(of: text) else { continue }
        return Point(x: row.distance(from: row.startIndex, to: range.lowerBound), y: y)
    }
    return nil
}
