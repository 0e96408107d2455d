import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Narrators
@testable import NodeTable
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Time travel")
struct TimeTravelTests {
    /// A leader, two values, paused at the end.
    private func lived() -> Model {
        modelAfter(
            "run until leader\npropose leader put x 1\nrun 100ms\n"
                + "propose leader put y 2\nrun 100ms")
    }

    @Test("comma goes back to the previous tick, even if only the clock advanced")
    func tickBack() {
        var model = lived()
        model.perform("run 3ms")
        let tick = model.world.options.tick.microseconds
        for _ in 0..<40 {
            let before = model.world.now.microseconds
            press(",", on: &model)
            #expect(model.world.now.microseconds == (before - 1) / tick * tick)
        }
        let now = model.world.now
        press(".", on: &model)
        press(",", on: &model)
        #expect(model.world.now == now)
    }

    @Test("jumps reach a step, a time, the start and the end; u and ctrl-r undo and redo them")
    func jumps() {
        var model = lived()
        let tip = model.history.moves
        press(":20\n", on: &model)
        #expect(model.history.stepCount == 20)
        press(":t 250ms\n", on: &model)
        #expect(model.world.now.microseconds == 250_000)
        let there = model.history.moves
        press("gg", on: &model)
        #expect(model.history.moves == 0)
        press("G", on: &model)
        #expect(model.history.moves == tip)
        press("uu", on: &model)
        #expect(model.history.moves == there)
        press("u", on: &model)
        #expect(model.history.stepCount == 20)
        press("u", on: &model)
        #expect(model.history.moves == tip)
        press("u", on: &model)
        #expect(model.history.journal.count == 1, "before the jumps, there was a proposal to undo")
        model.handle(.control("r"))
        #expect(model.history.moves == tip)
        model.handle(.control("r"))
        #expect(model.history.stepCount == 20)
        model.handle(.control("r"))
        #expect(model.history.moves == there)
        // A new jump clears the redo list.
        press(":5\n", on: &model)
        model.handle(.control("r"))
        #expect(model.input.notice?.isError == true && model.history.stepCount == 5)
    }

    @Test("marks are set by name, shown in their row, and reached with [, ] and '")
    func marks() {
        var model = lived()
        press(":20\nmfirst look\n", on: &model)
        let first = model.history.moves
        press("Gmend\n", on: &model)
        let end = model.history.moves
        #expect(screen(of: model).text.contains("◆ end"))
        press("[", on: &model)
        #expect(model.history.moves == first)
        #expect(model.input.notice?.text.hasPrefix("first look: step 20") == true)
        #expect(screen(of: model).text.contains("◆ first look"))
        press("[", on: &model)
        #expect(model.input.notice?.text.contains("there is no earlier mark") == true)
        press("]", on: &model)
        #expect(model.history.moves == end)
        press("'fi\n", on: &model)
        #expect(model.history.moves == first)
        press(":goto \"end\"\n", on: &model)
        #expect(model.history.moves == end)
        press(":goto emd\n", on: &model)
        #expect(model.input.notice?.text == "there is no mark named \"emd\": did you mean \"end\"?")
        #expect(screen(of: model, glyphs: .ascii).text.contains("* end"))
    }

    @Test("goto finds the stages of messages and entries, or reports why it cannot")
    func landmarks() {
        var model = lived()
        press(":goto m7 sent\n", on: &model)
        #expect(model.world.network.flight(7) != nil)
        press("S:goto m7 arrived\n", on: &model)
        #expect(model.world.network.flight(7) == nil)
        #expect(model.input.notice?.text.hasPrefix("m7 arrived: step") == true)
        press(":goto 2 committed\n", on: &model)
        #expect(model.world.states.compactMap(\.commit).max() == 2)
        let committed = model.history.moves
        press(":goto 2 proposed\n", on: &model)
        #expect(model.history.moves < committed)
        #expect(model.world.nodes.map { NodeState($0).knownLog.lastIndex }.max() == 2)
        press(":goto 2 applied n5\n", on: &model)
        #expect(model.world.nodes.last.map(NodeState.init)?.applied == 2)
        #expect(model.history.moves > committed)
        for (line, problem) in [
            ("goto 99 committed", "entry 99 was committed: not on this branch"),
            ("goto m9999 sent", "no message m9999 was sent on this branch"),
            ("goto 2 applied n9", "goto 2 applied n9: expected goto"),
            ("goto", "goto: expected goto"), ("t soon", "t soon: expected t TIME"),
            ("back 0", "back 0: expected back"),
        ] {
            let place = model.history.place
            press(":\(line)\n", on: &model)
            #expect(model.input.notice?.text.hasPrefix(problem) == true, "\(line)")
            #expect(model.input.notice?.isError == true && model.history.place == place)
        }
    }

    @Test("C goes back to where the stop condition became true; :back until takes any condition")
    func conditions() {
        var model = lived()
        let tip = model.history.moves
        press(":stop when leader\nC", on: &model)
        #expect(model.world.leader != nil)
        let elected = model.history.moves
        #expect(elected < tip)
        press(":back 1\n", on: &model)
        #expect(model.history.moves == elected - 1 && model.world.leader == nil)
        press("c", on: &model)
        #expect(model.history.moves == elected)
        #expect(model.input.notice?.text == "stopped: leader (leader changed from none to n3)")
        press("G:back until committed 2\n", on: &model)
        let condition = Condition.committed(2)
        #expect(model.runner.holds(condition, since: SentCounts()))
        press(":back 1\n", on: &model)
        #expect(!model.runner.holds(condition, since: SentCounts()))
        press(":back until leder\n", on: &model)
        #expect(model.input.notice?.text.contains("leader") == true)
    }

    @Test("a commit index is bold only if the last step changed it")
    func changes() throws {
        var model = lived()
        press("gg", on: &model)
        var changed = 0
        for _ in 0..<12 {
            press("s", on: &model)
            let changes = try #require(model.playback.changes)
            let table = try #require(model.state.layout.flatMap { NodeTableView(model.state, $0) })
            let (screen, columns) = (screen(of: model), table.slots.card.text)
            for node in model.world.nodes {
                let y = try #require(table.point(of: node.id)).y
                let digit = try #require(columns.last { !screen[$0, y].isBlank })
                let isChanged = changes.didChange(\.commit, of: NodeState(node))
                #expect(screen[digit, y].modifiers.contains(.bold) == isChanged, "\(node.id)")
                changed += isChanged ? 1 : 0
            }
        }
        #expect(changed > 0)
    }

    @Test("entries that a step deleted are named in their node's row")
    func removed() throws {
        var model = Model(size: Size(width: 120, height: 40))
        press(" ", on: &model)
        model.setUp(ScreenFixture.overwritten)
        var isSeen = false
        for _ in 0..<30 where !isSeen {
            press("s", on: &model)
            isSeen =
                model.playback.changes?.removed(from: NodeState(model.world.nodes[0])) != nil
            #expect(try isSeen == model.note(of: 1).contains("deleted old #2–4"))
        }
        #expect(isSeen)
    }

    @Test("the forecast is shown, matches what happens next, and is hidden by v")
    func forecast() throws {
        var model = lived()
        press("gg", on: &model)
        for _ in 0..<6 {
            let forecast = try #require(model.playback.forecast)
            let next = try #require(forecast.rows.first)
            let sentence = EventNarrator(model.l10n).sentence(of: next, in: forecast.events)
            let forms = (0..<4).map { brevity in
                var l10n = model.l10n
                l10n.brevity = brevity
                return EventNarrator(l10n).sentence(of: next, in: forecast.events)
            }
            let shown = screen(of: model).text
            #expect(forms.contains { shown.contains($0) })
            press("s", on: &model)
            let row = try #require(model.state.story.lastRow(at: .story))
            #expect(model.state.headline(of: model.state.story.rows[row]) == sentence)
        }
        #expect(screen(of: model).text.contains("next: "))
        press("v", on: &model)
        #expect(!screen(of: model).text.contains("next: "))
    }

    @Test("the current row stays in place when playback starts")
    func stillNow() {
        for size in [Size(width: 80, height: 24), Size(width: 120, height: 40)] {
            var model = lived()
            model.handle(.resize(size))
            press("S", on: &model)
            let paused: Int? = currentHistoryRow(of: model)?.y
            press(" ", on: &model)
            #expect(paused != nil)
            #expect(currentHistoryRow(of: model)?.y == paused)
        }
    }
}

@Suite("Branches in the UI")
struct BranchScreenTests {
    private func forked() -> Model {
        var model = Model(size: Size(width: 120, height: 40))
        press(" :run until leader\n:run 100ms\n:20\n2x:run 300ms\n", on: &model)
        return model
    }

    @Test("b names a new branch, and the status line shows the current branch")
    func name() {
        var model = Model(size: Size(width: 120, height: 40))
        press("b", on: &model)
        #expect(
            model.modes.prompt == nil && model.input.notice?.text.contains("one branch") == true)
        #expect(!screen(of: model).text.contains("on main"))
        model = forked()
        #expect(screen(of: model).text.contains("on what-if-1"))
        press("b", on: &model)
        model.handle(.control("u"))
        press("two down\n", on: &model)
        #expect(model.history.branch.name == "two down")
        #expect(screen(of: model).text.contains("on two down"))
        model.perform("run 1ms")
        press("b\n", on: &model)
        #expect(model.history.branch.name == "two down")
    }

    @Test("pruning a branch that has a caption of its own takes a second key")
    func pruneCaptioned() {
        var model = forked()
        press(":say Mine\nBk\nBjx", on: &model)
        #expect(model.history.branches.count == 2 && model.input.notice?.isError == true)
        press("x", on: &model)
        #expect(model.history.branches.count == 1)
    }

    @Test("the branch tree switches, renames, compares and prunes branches")
    func tree() throws {
        var model = forked()
        press("B", on: &model)
        let tree = screen(of: model).text
        #expect(tree.contains("└─ ◆ what-if-1 (here)") && tree.contains("crash n2"))
        press("k\n", on: &model)
        #expect(model.modes.overlay == nil && model.history.branch.name == "main")
        #expect(model.history.isAtTip)
        press("u", on: &model)
        #expect(model.history.branch.name == "what-if-1")
        press("Bk=", on: &model)
        let page = screen(of: model).text
        #expect(page.contains("─ what-if-1 ─") && page.contains("─ main ─"))
        #expect(page.contains("n2's final state is") && page.contains("n2 crashed"))
        press("⎋r!\n", on: &model)
        #expect(model.history.branch(0)?.name != "main" || model.history.branch.name.hasSuffix("!"))
        // The current branch and the first branch cannot be deleted.
        press("x", on: &model)
        #expect(model.input.notice?.isError == true && model.history.branches.count == 2)
        press("k\nBjx", on: &model)
        #expect(model.history.branches.count == 1)
        press("⎋u", on: &model)
        #expect(model.history.branches.count == 1)
    }

    @Test("the branch tree shows branches under their parent, also in ASCII")
    func family() {
        var model = forked()
        press(":15\n3x:25\n4x", on: &model)
        press("B", on: &model)
        model.glyphs = .ascii
        let text = screen(of: model, glyphs: .ascii).text
        #expect(text.contains("`- what-if-1"))
        // It forked before the first one did, so both have the same parent.
        #expect(text.contains("|- * what-if-2"))
        #expect(text.unicodeScalars.allSatisfy { $0.isASCII })
        press("jjj\n", on: &model)
        #expect(model.modes.overlay == nil)
    }
}
