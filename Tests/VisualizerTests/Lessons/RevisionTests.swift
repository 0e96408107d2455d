import Debugger
import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A revised walkthrough is checked as a reader would see it: by parsing the recording again.
@Suite("Revising a walkthrough")
struct RevisionTests {
    private var model: Model

    init() {
        model = modelAfter(
            "run until leader\nrun 60ms\nsay Idle", nodes: 3, seed: 7, isRecorded: true)
    }

    private mutating func type(_ lines: String...) {
        for line in lines { press(":\(line)\n", on: &model) }
    }

    /// Steps until the headline has some words, and adds them as a caption.
    private mutating func caption(at words: String) {
        for _ in 0..<30 where !model.state.headline(model.l10n).text.contains(words) {
            press("s", on: &model)
        }
        type("say \(words)")
    }

    private mutating func edit(_ line: String, inserting action: String? = nil) throws {
        let entry = try #require(
            model.state.pastEntries().first { model.state.text(of: $0).hasPrefix(line) })
        model.select(entry)
        model.change(action == nil ? entry : nil, to: action)
        while model.state.isSearching { model.advanceSearch() }
    }

    private mutating func recording() throws -> Walkthrough {
        model.runner.noteProgress(now: true)
        return try Walkthrough(script: model.takeRecord().map { $0 + "\n" }.joined())
    }

    /// What a reader sees at the last caption.
    private mutating func lastPage() throws -> (caption: Narrated, reader: Model) {
        let walkthrough: Walkthrough = try recording()
        let caption = try #require(walkthrough.presentedItems.last { $0.narration.isCaption })
        var reader = Model(walkthrough: walkthrough)
        reader.state.travel(to: caption.exactPlace)
        reader.synchronize()
        return (caption, reader)
    }

    @Test(
        "a caption follows the commit of its own write",
        arguments: [
            ("Idle", "propose leader put y 2", 3), ("Idle", "propose leader put x 1", 3),
            ("propose", "propose leader put y 2", 3), ("Idle", "link n2 -> n1 latency=30ms", 2),
            ("Idle", "set latency=40ms", 2), ("Idle", "set latency=1ms", 2),
        ])
    mutating func inserted(after line: String, action: String, index: Int) throws {
        type("run 100ms", "propose leader put x 1")
        caption(at: "commits")
        try edit(line, inserting: action)
        let reader: Model = try lastPage().reader
        let headline: String = reader.state.headline(reader.l10n).text
        #expect(headline.contains("commits") && headline.hasSuffix("\(index)"), "\(headline)")
    }

    @Test(
        "a caption between two stops stays in order with those that follow their events",
        arguments: ["set latency=40ms", "set latency=1ms"])
    mutating func order(action: String) throws {
        type("run 100ms", "propose leader put x 1")
        caption(at: "has sent")
        type("step", "say Before")
        caption(at: "commits")
        type("run 1ms", "say After")
        try edit("Idle", inserting: action)
        let captions: [String] = try recording().presentedItems.compactMap(
            \.narration.removableText)
        #expect(captions == ["Idle", "has sent", "Before", "commits", "After"])
    }

    @Test("after a removal, a caption follows its write, with its mark")
    mutating func removed() throws {
        type("propose leader put y 2", "run 100ms", "propose leader put x 1")
        caption(at: "commits")
        type("mark Committed")
        try edit("propose leader put y")
        let (caption, reader) = try lastPage()
        #expect(
            reader.state.headline(reader.l10n).text == "n2 commits entry 2" && !caption.isUnchecked)
        #expect(reader.state.marksHere.map(\.place.moves) == [caption.place.moves])
    }

    @Test("a caption whose event is gone keeps its time, although a like event remains")
    mutating func gone() throws {
        type("propose leader put x 1", "run 100ms", "propose n2 put x 1")
        caption(at: "commits")
        type("mark Committed", "say A second caption")
        let time: VirtualTime = model.world.now
        try edit("propose n2")
        let (caption, reader) = try lastPage()
        #expect(reader.world.now == time && caption.isUnchecked)
    }

    @Test("a caption between two stops keeps its delay")
    mutating func betweenStops() throws {
        type("run 100ms", "propose leader put x 1", "run 3ms", "say Sending")
        let delay: Duration = model.world.now - model.world.lastStepAt
        try edit("Idle", inserting: "set latency=40ms")
        let reader: Model = try lastPage().reader
        #expect(reader.world.committedIndex == 1 && reader.world.network.inFlightCount > 0)
        #expect(reader.world.now - reader.world.lastStepAt == delay)
    }

    @Test("the next action waits for the caption's event, and the one after it for rest")
    mutating func waiting() throws {
        type("run 10ms", "propose leader put x 1")
        caption(at: "commits")
        type("crash n2", "run 20ms", "restart n2")
        try edit("Idle", inserting: "set latency=30ms")
        type("compare")
        #expect(model.modes.overlay?.unwrapped(as: ComparisonOverlay.self)?.sides.notes == [])
        let reader: Model = try lastPage().reader
        #expect(reader.state.headline(reader.l10n).text == "n2 commits entry 2")
        let times: [VirtualTime] = reader.history.journal.suffix(2).map(\.time)
        #expect(times[0] == reader.world.now && times[1] > times[0] + .milliseconds(20))
    }

    @Test("a caption stays before the next action, and is labeled if its event now follows that")
    mutating func overtaken() throws {
        type("run 10ms", "crash n3", "propose leader put x 1")
        caption(at: "commits")
        type("run 20ms", "restart n3", "run 10ms")
        try edit("Idle", inserting: "crash n1")
        let (caption, reader) = try lastPage()
        #expect(caption.isUnchecked && !reader.world.nodes[2].isUp)
    }

    @Test("a notice counts the unchecked captions, and only a reader gets a comparison")
    mutating func notice() throws {
        type("run 10ms", "propose leader put x 1")
        caption(at: "commits entry 2")
        try edit("Idle", inserting: "propose leader put y 2")
        #expect(model.modes.overlay == nil)
        #expect(model.input.notice?.text.hasPrefix("1 caption is unchecked") == true)
        let walkthrough: Walkthrough = try recording()
        let presenter = Model(walkthrough: walkthrough, startsPresentation: true)
        #expect(!screen(of: presenter).text.contains("what-if"))
        model = Model(walkthrough: walkthrough)
        try edit("propose leader put y")
        #expect(model.modes.overlay?.unwrapped(as: ComparisonOverlay.self) != nil)
    }

    @Test("moving a caption under another heading says so")
    mutating func movedUnderHeading() {
        type("run 10ms", "mark Later", "run 10ms", "move Idle")
        #expect(model.input.notice?.text.contains("under the heading \"Later\"") == true)
    }

    @Test("looking ahead adds no page to a presentation")
    mutating func lookingAhead() throws {
        press("sss", on: &model)
        type("run 50ms")
        #expect(PresentedScript(try recording()).stops.count == 1)
    }

    @Test(
        "a pasted paragraph gets spaces only where its language has them",
        arguments: [
            ("直接发\n送快照。", "直接发送快照。"), ("快照，\n  n3 载入", "快照，n3 载入"),
            ("发送\nsnapshot", "发送 snapshot"), ("sends a \nsnapshot", "sends a snapshot"),
            ("스냅샷을\n보낸다", "스냅샷을 보낸다"),
        ])
    mutating func pasting(text: String, caption: String) {
        press(":say ", on: &model)
        model.handle(.paste(text))
        press("\n", on: &model)
        #expect(model.runner.narration.last?.narration == .say(caption))
    }
}
