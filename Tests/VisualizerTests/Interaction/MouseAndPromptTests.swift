import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("Mouse, cursor and prompt")
struct MouseAndPromptTests {
    /// A leader with a few entries, paused.
    private func model(_ size: Size = Size(width: 120, height: 40)) -> Model {
        modelAfter("run until leader\npropose leader put x 1\nrun 60ms", size: size)
    }

    private func screen(_ model: Model) -> ScreenBuffer {
        var buffer = ScreenBuffer(size: model.size)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer
    }

    /// The position of the first occurrence of `text` on the screen.
    private func place(of text: String, in model: Model) throws -> Point {
        let rows = screen(model).text.split(separator: "\n", omittingEmptySubsequences: false)
        for (y, row) in rows.enumerated() {
            guard let found = row.firstRange(of: text) else { continue }
            return Point(x: TextMetrics.width(String(row[..<found.lowerBound])), y: y)
        }
        throw Missing(text: text)
    }

    private struct Missing: Error { let text: String }

    private func click(_ text: String, on model: inout Model, dx: Int = 0) throws {
        let point = try place(of: text, in: model)
        model.handle(.mouse(MouseEvent(.click, at: Point(x: point.x + dx, y: point.y))))
    }

    private func type(_ text: String, into model: inout Model) {
        for character in text {
            model.handle(character == "\n" ? .enter : .character(character))
        }
    }

    @Test("a click selects a node, a second click keeps it selected, and esc deselects")
    func node() throws {
        var model = model()
        try click("n4 follower", on: &model)
        #expect(model.state.selectedNode == NodeID(4))
        #expect(model.selection.focus == .nodes)
        try click("n4 follower", on: &model)
        #expect(model.state.selectedNode == NodeID(4))
        press("⎋", on: &model)
        #expect(model.state.selectedNode == nil)
    }

    @Test("a click in the log moves the cursor there and shows the entry's lifecycle")
    func entry() throws {
        var model = model()
        try click("x=1 ▉", on: &model)
        #expect(model.selection.focus == .log && model.selection.logCursor == 2)
        #expect(screen(model).text.contains("put x 1"))
        #expect(RootView(model).cursor(in: Rect(model.size)) != nil)
        model.handle(.enter)
        guard let page = model.modes.page else {
            Issue.record("enter opened no page")
            return
        }
        #expect(page.lines.contains { $0.contains("x") })
    }

    @Test("a click in the history selects that row and moves the terminal cursor to it")
    func row() throws {
        var model = model()
        let point = try place(of: "n3 commits entry 1", in: model)
        try click("n3 commits entry 1", on: &model)
        let selected = try #require(model.state.selectedRow)
        #expect(
            model.state.headline(of: model.state.story.rows[selected]).contains(
                "n3 commits entry 1"))
        #expect(RootView(model).cursor(in: Rect(model.size))?.y == point.y)
    }

    @Test("clicking a hint runs its action, and clicking a title focuses its pane")
    func hint() throws {
        var model = model()
        model.perform("propose leader put x 1")
        model.state.clearNotice()
        let steps = model.history.stepCount
        try click("s step", on: &model)
        #expect(model.history.stepCount > steps)
        model.state.clearNotice()
        try click("Why ", on: &model)
        #expect(model.selection.focus == .why)
    }

    @Test("a click dismisses a notice without triggering the hint under it")
    func notice() {
        var model = model()
        model.handle(.character("F"))
        #expect(model.input.notice != nil)
        let steps = model.history.stepCount
        for x in 0..<120 {
            model.state.showNotice("a notice")
            model.handle(.mouse(MouseEvent(.click, at: Point(x: x, y: 39))))
            #expect(model.input.notice == nil && model.modes.overlay == nil && !model.hasQuit)
        }
        #expect(model.history.stepCount == steps && model.world.nodes.allSatisfy(\.isUp))
    }

    @Test("a click in a scrolled menu picks the item under the pointer")
    func scrolledMenu() throws {
        var model = model(Size(width: 40, height: 12))
        model.handle(.character("2"))
        model.handle(.character("a"))
        for _ in 0..<16 { model.handle(.down) }
        let point = try place(of: "set faults on a link", in: model)
        model.handle(.mouse(MouseEvent(.click, at: point)))
        #expect(model.modes.prompt?.field.text == "link n2 ")
    }

    @Test("the focus never stays on a hidden pane")
    func focusInSight() {
        var model = model(Size(width: 100, height: 30))
        for _ in 0..<20 {
            model.handle(.character("z"))
            model.handle(.tab)
            model.handle(.character("z"))
            let focus = model.selection.focus
            #expect(model.state.layout?.rect(of: focus == .log ? .nodes : focus) != nil)
        }
    }

    @Test("in the rows layout, a click selects the node in that row", arguments: [24, 40])
    func rows(height: Int) throws {
        var model = model(Size(width: 90, height: height))
        model.perform("client c1 put y 1")
        model.state.pin(.rows)
        for number in 1...5 {
            let role = model.world.leader == NodeID(number) ? "LEADER" : "follower"
            let point = try place(of: "n\(number) \(role)", in: model)
            model.handle(.mouse(MouseEvent(.click, at: point)))
            #expect(model.state.selectedNode == NodeID(number))
        }
    }

    @Test("acknowledgments from learners do not fill a quorum box")
    func counts() throws {
        var model = Model(size: Size(width: 200, height: 60))
        for line in [
            "cluster nodes=5 learners=n4,n5 seed=3", "campaign n1", "run until leader == n1",
            "run 60ms", "isolate n2", "isolate n3", "propose n1 put x 1", "run 60ms",
        ] {
            model.setUp(line)
        }
        model.state.pause()
        #expect(model.world.nodes[3...].allSatisfy { $0.peer.raft.log.entries.lastIndex == 2 })
        #expect(try model.note(of: 1).contains(/^●○│○ .*can't commit/))
    }

    @Test("the wheel scrolls the pane under the pointer without moving the focus")
    func wheel() throws {
        var model = model()
        let point = try place(of: "n3 commits entry 1", in: model)
        model.handle(.mouse(MouseEvent(.wheelUp, at: point)))
        #expect(model.state.selectedRow != nil && model.selection.focus == .nodes)
        let log = try place(of: "noop", in: model)
        model.handle(.mouse(MouseEvent(.wheelUp, at: log)))
        #expect(model.selection.logOffset == 1)
        model.handle(.mouse(MouseEvent(.wheelDown, at: log)))
        #expect(model.selection.logOffset == 0)
    }

    @Test("in the one-pane layout, clicking a tab shows its pane")
    func tabs() throws {
        var model = model(Size(width: 45, height: 14))
        try click("Log", on: &model, dx: 1)
        #expect(model.selection.focus == .log)
        #expect(screen(model).text.contains("[Log]"))
    }

    @Test("the menu runs actions by click or number, and explains disabled ones")
    func menu() throws {
        var model = model()
        type("2a", into: &model)
        let text = screen(model).text
        #expect(text.contains("crash n2") && text.contains("n2 is not frozen"))
        try click("freeze n2", on: &model)
        #expect(model.world.nodes[1].isFrozen)
        type("a1", into: &model)
        #expect(!model.world.nodes[1].isUp)
    }

    @Test("a filter shows only matching rows, is displayed, and is cleared by esc")
    func filter() {
        var model = model()
        let all = model.state.visibleRows.count
        type("&n4 votes\n", into: &model)
        #expect(!model.state.visibleRows.isEmpty && model.state.visibleRows.count < all)
        for row in model.state.visibleRows {
            #expect(
                model.state.filter.shows(
                    model.state.story.rows[row], of: model.history.events, model.l10n))
        }
        #expect(screen(model).text.contains("n4 votes"))
        model.handle(.escape)
        #expect(model.state.filter.isEmpty && model.state.visibleRows.count == all)
    }

    @Test("a word appended to the filter narrows it")
    func secondWord() {
        var model = ActionFixture.model(ActionFixture.proposed, nodes: 5)
        for key in ActionFixture.keys("&votes\n&n3\n") { model.handle(key) }
        #expect(model.state.filter.kinds == [.votes])
        #expect(model.state.filter.nodes == [NodeID(3)])
    }

    @Test("a filter parses nodes, event kinds and free text")
    func filterWords() {
        let filter = HistoryFilter("n2 n9 faults is Lost", among: (1...5).map { NodeID($0) })
        #expect(filter.nodes == [NodeID(2)] && filter.kinds == [.faults])
        #expect(filter.text == "n9 is lost")
        #expect(filter.description == "n2 faults n9 is lost")
    }

    @Test("the prompt shows completions and usage, and tab completes")
    func completion() {
        var model = model()
        type(":lay", into: &model)
        #expect(screen(model).text.contains("layout "))
        model.handle(.tab)
        #expect(model.modes.prompt?.field.text == "layout ")
        #expect(screen(model).text.contains("layout auto"))
        type("hall\n", into: &model)
        #expect(model.state.layout?.arrangement == .hall)
        type(":layout auto\n", into: &model)
        #expect(model.state.layout?.arrangement == .rows)
        type(":layout panes\n", into: &model)
        #expect(model.state.layout?.arrangement == .medium)
    }

    @Test("g lists the keys that can follow it; gl selects the leader")
    func pairs() {
        var model = model()
        type("g", into: &model)
        #expect(screen(model).text.contains("Select the leader."))
        type("l", into: &model)
        #expect(model.state.selectedNode == model.world.leader)
        type("g", into: &model)
        model.handle(.escape)
        #expect(model.modes.all.isEmpty)
    }

    @Test("y copies the focused pane to the terminal's clipboard once")
    func copy() {
        var app = App(
            model: model(),
            terminal: InMemoryTerminal(
                size: Size(width: 120, height: 40), keys: [.character("y"), nil]),
            clock: { 0 })
        app.run()
        #expect(app.terminal.clipboard?.contains("n3") == true)
        #expect(app.model.input.clipboard == nil)
    }

    @Test("help lists the focused pane's keys before the other groups")
    func help() throws {
        var model = model()
        while model.selection.focus != .history { model.handle(.tab) }
        model.handle(.resize(Size(width: 120, height: 70)))
        type("?", into: &model)
        let rows = screen(model).text.split(separator: "\n").map(String.init)
        let here = try #require(rows.firstIndex { $0.contains("Here (History)") })
        let others = try #require(rows.lastIndex { $0.contains(" Time") })
        #expect(here < others)
        #expect(rows.contains { $0.contains("&") && $0.contains("event kind") })
    }

    @Test("typing replaces a suggestion, but not what was edited or opened for editing")
    func suggestions() {
        #expect(modelAfter(keys: "pput y 2").modes.prompt?.field.text == "put y 2")
        #expect(modelAfter(keys: "a4get x").modes.prompt?.field.text == "propose n1 get x")
        #expect(modelAfter(keys: ":say one\n;!").modes.prompt?.field.text == "one!")
        var edited: Model = modelAfter(keys: "p")
        edited.handle(.backspace)
        press("7", on: &edited)
        #expect(edited.modes.prompt?.field.text == "put x 7")
    }

    @Test("ctrl-u clears the search in help")
    func clearingASearch() {
        var searching: Model = modelAfter(keys: "?vote")
        searching.handle(.control("u"))
        #expect(
            VisualizerTests.screen(of: searching).text
                == VisualizerTests.screen(of: modelAfter(keys: "?")).text)
    }

    @Test("guessed commands work, and are undone as one")
    func guesses() {
        #expect(
            modelAfter(keys: ":crash all\n:restart n2..n3\n").world.nodes.map(\.isUp) == [
                false, true, true, false, false,
            ])
        #expect(modelAfter(keys: ":crash n1..n5\nu").world.nodes.count(where: \.isUp) == 5)
        #expect(modelAfter(keys: ":set prevote on\n").world.options.prevote)
    }

    @Test("a node's letter works without its parentheses")
    func bareName() {
        var model = modelAfter("cluster nodes=3 names=n1,a,b")
        press(":campaign b\n", on: &model)
        #expect(model.world.states[2].role == .candidate)
    }
}
