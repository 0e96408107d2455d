import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import UIState
@testable import Visualizer

/// Returning from jumps, the timeline's past and future, and the keys that navigate them.
@Suite("Jump history and timeline")
struct JumpHistoryTests {
    /// An election, a write, a leader crash and a second election; paused at the end.
    private func lived(_ size: Size = Size(width: 120, height: 40)) -> Model {
        modelAfter(
            "run until leader\npropose leader put x 1\nrun 100ms\ncrash leader\n"
                + "run until leader within 2s\nrun 50ms", size: size)
    }

    // MARK: Answers

    @Test("esc after a why question restores the step, focus, zoom and selected row")
    func answer() throws {
        var model = lived(Size(width: 80, height: 24))
        model.selection.focus = .history
        press("kk", on: &model)
        let (place, row, zoom) = (
            model.history.place, model.state.selectedRow, model.selection.isZoomed
        )
        let step = model.history.stepCount
        press(":why commit 1\n", on: &model)
        #expect(model.history.place != place && model.selection.focus == .why)
        #expect(model.input.notice?.text.contains("esc returns to step \(step)") == true)
        press("v", on: &model)
        #expect(screen(of: model).text.contains("esc back to step \(step)"))
        press("⎋", on: &model)
        #expect(model.history.place == place && model.selection.focus == .history)
        #expect(model.state.selectedRow == row && model.selection.isZoomed == zoom)
        #expect(!screen(of: model).text.contains("back to step"))
    }

    @Test("esc retraces causes first, then returns to where the first question was asked")
    func answerAndCause() {
        var model = lived()
        let place = model.history.place
        press(":why commit 1\nw", on: &model)
        let cause = model.state.selectedRow
        press("⎋", on: &model)
        #expect(model.state.selectedRow != cause && model.history.place != place)
        press(":why vote n1\n⎋", on: &model)
        #expect(model.history.place == place)
    }

    @Test("after stepping away from an answer, esc no longer jumps back")
    func leaving() {
        var model = lived()
        press(":why commit 1\ns", on: &model)
        let here = model.history.place
        #expect(model.state.stepBeforeAnswer == nil)
        press("⎋⎋⎋", on: &model)
        #expect(model.history.place == here)
    }

    @Test("a selected cause is shown despite the filter, and esc restores the filtered view")
    func filtered() throws {
        var model = lived()
        press("&commits\n", on: &model)
        model.selection.focus = .history
        press("k", on: &model)
        let shown = try #require(model.state.selectedRow)
        press("ww", on: &model)
        let cause = try #require(model.state.selectedRow)
        #expect(cause != shown && model.state.visibleRows.contains(cause))
        press("⎋", on: &model)
        #expect(model.state.filter.description == "commits" && model.state.selectedRow == shown)
    }

    // MARK: Keys

    @Test("messages name the user's remapped keys")
    func keys() {
        var model = lived()
        model.preferences.keyMap = KeyMap([
            .help: [.key(.character("K"))], .back: [.key(.character("Q"))],
            .left: [.key(.character("M"))], .campaign: [],
        ])
        press("?", on: &model)
        #expect(model.input.notice?.text == "? does nothing here; press K to list the keys")
        press("&nothing of the kind\n", on: &model)
        #expect(screen(of: model).text.contains("Q to clear it"))
        press("Q", on: &model)
        #expect(HelpTopic.keys.lines(.unicode, model.l10n).contains { $0.hasPrefix("K: ") })
        #expect(model.l10n.key(.campaign) == "(no key: campaign)")
        press(":why commit 1\n", on: &model)
        #expect(model.input.notice?.text.contains("; Q returns to") == true)
    }

    @Test("the first cursor move in a long log brings the cursor into view")
    func logCursor() throws {
        var model = Model(size: Size(width: 80, height: 24))
        press(" ", on: &model)
        model.perform("run until leader")
        for number in 1...30 { model.perform("propose leader put x \(number)") }
        model.perform("run 200ms")
        press("0", on: &model)
        model.selection.focus = .log
        press("l", on: &model)
        #expect(RootView(model).cursor(in: Rect(model.size)) != nil)
        #expect(model.selection.logCursor == model.world.longestLog)
    }

    @Test("repeating a notice restarts its display time")
    func noticeAge() {
        // One frame every tenth of a second; a notice lasts four seconds.
        let wait = [Key?](repeating: nil, count: 30)
        var time: Microseconds = 0
        var app = App(
            model: lived(),
            terminal: InMemoryTerminal(
                size: Size(width: 120, height: 40),
                keys: [.character("§")] + wait + [.character("§")] + wait),
            clock: {
                time += 50_000
                return time
            })
        app.run()
        #expect(app.model.input.notice?.text.contains("to list the keys") == true)
    }

    @Test("side lists scroll independently and stop at their end")
    func scrolling() {
        var model = Model(
            setup: ClusterSetup(nodeCount: 5, seed: 1), size: Size(width: 200, height: 60))
        press(" ", on: &model)
        for number in 1...30 { model.perform("client c\(number) put x 1") }
        model.selection.side = .clients
        model.selection.focus = .messages
        for _ in 0..<200 { press("j", on: &model) }
        let last = model.selection.sideOffset
        press("k", on: &model)
        #expect(model.selection.sideOffset == max(0, last - 1) && last < 200)
        let side = model.selection.sideOffset
        model.selection.focus = .snapshots
        press("jjj", on: &model)
        #expect(model.selection.sideOffset == side && model.selection.snapshotsOffset == 0)
    }

    @Test("an automatic change of speed is not announced", .slow)
    func speed() {
        var model = Model(size: Size(width: 120, height: 40))
        var told: [String] = []
        press("1", on: &model)
        for _ in 0..<400 {
            model.elapse(microseconds: 100_000)
            if let notice = model.input.notice { told.append(notice.text) }
            press("x", on: &model)
            press("X", on: &model)
            model.state.clearNotice()
        }
        #expect(!told.contains { $0.contains("slower") })
        #expect(!screen(of: model).text.contains("slower"))
    }

    // MARK: The timeline

    @Test("going back keeps future events on the timeline")
    func ahead() throws {
        var model = lived(Size(width: 120, height: 50))
        let all = model.state.timeline.turningPoints.map(\.event)
        #expect(all.count { $0.kind.style == .roleLeader } == 2)
        press("gg", on: &model)
        #expect(model.state.timeline.turningPoints.map(\.event) == all)
        #expect(lanes(model).contains("term 2") && lanes(model).contains("crashed"))
        press("v", on: &model)
        #expect(!lanes(model).contains("term"))
    }

    @Test("a new branch drops the old future from the timeline, and switching back restores it")
    func branches() {
        var model = lived(Size(width: 120, height: 50))
        let all = model.state.timeline.turningPoints.map(\.event)
        press("gg", on: &model)
        model.perform("run 10ms")
        model.perform("crash n1")
        #expect(
            model.state.timeline.turningPoints.allSatisfy {
                $0.event.step <= model.history.stepCount
            })
        #expect(model.state.timeline.turningPoints.contains { $0.event.node == NodeID(1) })
        let main = model.history.branches[0]
        model.jump(to: Place(branch: main.id, moves: main.tip.moves))
        model.synchronize()
        while model.state.timeline.isBehind { model.state.scanBranch() }
        #expect(model.state.timeline.turningPoints.map(\.event) == all)
    }

    @Test("the timeline keeps the start of a long run, even a loaded one")
    func longRun() throws {
        var runner = SessionRunner(history: History(setup: ClusterSetup(nodeCount: 3, seed: 1)))
        for line in ["run until leader", "run 60s"] {
            let parsed = try SessionParser().parseLine(line)
            _ = runner.run(try #require(parsed))
        }
        var model = Model(runner: runner, otherwise: ClusterSetup())
        #expect(model.history.events.startIndex > 0 || model.history.moves > 4_000)
        // Scan incrementally, as the app does between keys.
        #expect(model.state.timeline.isBehind)
        while model.state.timeline.isBehind { model.state.scanBranch() }
        let first = try #require(
            model.state.timeline.turningPoints.first { $0.event.kind.style == .roleLeader })
        #expect(first.event.step < 100)
        let whole = model.state.timeline.turningPoints.map(\.event)
        model.perform("run 60s")
        #expect(Array(model.state.timeline.turningPoints.map(\.event).prefix(whole.count)) == whole)
    }

    private func lanes(_ model: Model) -> String {
        model.state.layout?.rect(of: .time).map(screen(of: model).text) ?? ""
    }

    // MARK: Two branches, two candidates

    @Test("comparing a branch with itself reports that it was named twice")
    func comparisonWithItself() {
        var model = lived()
        press("SSSS", on: &model)
        model.perform("crash n1")
        press(":compare main main\n", on: &model)
        #expect(screen(of: model).text.contains("main is given twice"))
    }

    @Test("branches of different lengths are stepped to the end of the longer one")
    func comparison() throws {
        var model = lived()
        let end = model.world.now
        press("SSSS", on: &model)
        model.perform("crash n1")
        let short = model.world.now
        press(":compare main\n", on: &model)
        guard let sides = model.modes.overlay?.unwrapped(as: ComparisonOverlay.self)?.sides else {
            return #expect(Bool(false))
        }
        #expect(sides.time >= end && sides.one.world.now == sides.time)
        #expect(model.history.branch.tip.time == short)
    }

    @Test("the possible winners are computed from the votes already granted")
    func winners() {
        var model = Model(setup: ClusterSetup(nodeCount: 4, seed: 7))
        press(" ", on: &model)
        for line in [
            "link n1 n2 latency=2ms", "link n4 n3 latency=2ms", "link n1 n3 latency=12ms",
            "link n4 n2 latency=12ms", "campaign n1", "campaign n4",
        ] {
            model.setUp(line)
        }
        #expect(model.world.expectedWinners == [NodeID(1), NodeID(4)])
        model.perform("run until n2.vote == n1 and n3.vote == n4 within 100ms")
        #expect(model.world.node(NodeID(3))?.peer.raft.vote == NodeID(4))
        #expect(model.world.expectedWinners.isEmpty)
    }

    @Test("aligned timers cause a split vote, and W explains it")
    func aligned() {
        var model = Model(setup: ClusterSetup(nodeCount: 5, seed: 1))
        press(" A", on: &model)
        model.perform("run until n5.role == candidate within 400ms")
        model.perform("run 1us")
        #expect(model.world.nodes.allSatisfy { $0.peer.raft.role == .candidate })
        #expect(model.world.expectedWinners.isEmpty)
        press("W", on: &model)
        guard let page = model.modes.page else { return #expect(Bool(false)) }
        #expect(page.lines.contains { $0.contains("none of them can still get 3 votes") })
    }

    @Test(
        "u undoes an action for good, and ctrl-r brings it back",
        arguments: ["x", "P", "p\n", "iss"])
    func undo(keys: String) {
        var model = modelWithLeader()
        let inputs = model.history.journal.count
        press(keys, on: &model)
        let after = model.history.place
        press("u", on: &model)
        #expect(model.history.journal.count == inputs && model.history.isAtTip)
        model.handle(.control("r"))
        #expect(model.history.place == after)
    }

    @Test("the footer offers u after a what-if, which leads back to the original run")
    func whatIf() {
        var model = modelWithLeader("crash n1\nrun 400ms")
        let original = model.history.place
        press("=j-", on: &model)
        while model.state.isSearching { model.advanceSearch() }
        press("⎋", on: &model)
        #expect(
            model.history.current != original.branch && screen(of: model).text.contains("u undo"))
        press("u", on: &model)
        #expect(model.history.place == original)
    }
}
