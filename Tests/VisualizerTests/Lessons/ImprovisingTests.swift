import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import NodeTable
@testable import Visualizer

@Suite("Skipping idle time, undo, and focus")
struct ImprovisingTests {
    private func led(_ rest: String = "") -> Model {
        var model = modelAfter("campaign n1\nrun 100ms\n" + rest, size: Size(width: 80, height: 24))
        model.pin(.rows)
        model.clearNotice()
        return model
    }

    @Test(
        "at any speed, a long timeout takes less than three seconds",
        arguments: ["auto", "1/1000", "1x"])
    func skipping(speed: String) {
        var model = modelAfter("cluster nodes=3 election=1000 speed=\(speed)")
        model.player.play()
        var frames = 0
        while frames < 30, model.world.states.allSatisfy({ $0.term == 0 }) {
            model.elapse(microseconds: 100_000)
            frames += 1
        }
        #expect((20..<30).contains(frames))
    }

    @Test("a cluster in which only heartbeats follow keeps its speed")
    func healthy() {
        var model = led("set speed=1/100")
        let start = model.world.now
        press(" ", on: &model)
        for _ in 0..<50 { model.elapse(microseconds: 100_000) }
        #expect(model.world.now == start + .milliseconds(50))
    }

    @Test(
        "u undoes an action for good, and ctrl-r brings it back",
        arguments: ["x", "P", "p\n", "iss"])
    func undo(keys: String) {
        var model = led()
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
        var model = led("crash n1\nrun 400ms")
        let original = model.history.place
        press("=j-", on: &model)
        while model.isSearching { model.advanceSearch() }
        press("⎋", on: &model)
        #expect(
            model.history.current != original.branch && screen(of: model).text.contains("u undo"))
        press("u", on: &model)
        #expect(model.history.place == original)
    }

    @Test("what a focus does not name turns gray but keeps its fill, until the cursor moves")
    func focus() throws {
        var model = led("propose n1 put x 1\nrun 100ms\nfocus n2 log 2")
        let table = try #require(model.layout.flatMap { NodeTableView(model, $0) })
        let (axis, buffer) = (try #require(table.axis), screen(of: model))
        for (node, index) in [(2, 2), (2, 1), (3, 2)] {
            let cell = buffer[axis.middle(of: index), try #require(table.point(of: NodeID(node))).y]
            #expect(cell.modifiers.contains(.solid))
            #expect((cell.style == .term(1)) == (node == 2 && index == 2))
        }
        press("x", on: &model)
        #expect(model.focusedPage == nil)
    }

    @Test("a short Why pane keeps the comparison that decided", arguments: 2...6)
    func why(rows: Int) throws {
        let model = led(
            "isolate n2\npropose n1 put x 1\nrun 50ms\ncrash n1\nheal\n"
                + "campaign n2\nrun until n3.term == 2"
        )
        let view = WhyView(model: model)
        let logs = try #require(view.viewModel?.steps.last { !$0.operands.isEmpty })
        var buffer = ScreenBuffer(size: Size(width: 80, height: rows))
        view.render(in: buffer.bounds, on: &buffer)
        #expect(logs.operands.contains("<") && buffer.text.contains(logs.operands))
    }

    @Test(
        "the screen names a fault's effect and the key that repairs it",
        arguments: [
            ("isolate n1\npropose n1 put x 3\nrun 20ms", "client waits: x=3"),
            ("isolate n1", "H heal"), ("crash n2", "X restart n2"),
            ("disk n2 full", "n2's disk runs out of space"),
            ("disk n2 latency=9ms", "n2's disk now writes at a different speed"),
        ])
    func fault(script: String, words: String) {
        #expect(screen(of: led(script)).text.contains(words))
        #expect(!screen(of: led()).text.contains(words))
    }

    @Test("at 80x24, help opens on the main keys")
    func help() {
        var model = led()
        press("?", on: &model)
        let text = screen(of: model).text
        for words in [
            "Play", "one tick", "or back", "Propose", "Partition", "Crash", "restart", "Why",
        ] {
            #expect(text.contains(words))
        }
    }

    @Test("the title of W names the term if another entry is committed at that index")
    func rivalEntry() {
        var model = led("isolate n1\npropose n1 put x 1\nrun 600ms")
        press("1W", on: &model)
        #expect(screen(of: model).text.contains("Why entry 2 from term 1 is not committed"))
    }

    @Test("the headline is about the last of several actions")
    func lastAction() {
        let model = led("crash n3\nrestart n3\ncampaign n2")
        #expect(screen(of: model).text.hasPrefix(" n2 starts an election"))
    }

    @Test("W is about the election if the leader is frozen")
    func frozenLeader() {
        var model = led("freeze n1\ncampaign n2")
        press("W", on: &model)
        #expect(screen(of: model).text.contains("What n2 needs"))
    }

    @Test("a node's letter works without its parentheses")
    func bareName() {
        var model = modelAfter("cluster nodes=3 names=n1,a,b")
        press(":campaign b\n", on: &model)
        #expect(model.world.states[2].role == .candidate)
    }

    @Test("the rejection that starts a snapshot is not called stale")
    func rejectionBeforeSnapshot() {
        let writes = String(repeating: "propose n1 put x 1\n", count: 4)
        var model = modelAfter(
            "cluster nodes=3 rules=paper gc-limit=2\ncampaign n1\nrun 50ms\ncrash n3\n\(writes)"
                + "run 400ms\nrestart n3\nrun until transfers == 1")
        model.pause()
        let sentences = model.history.events.map {
            EventNarrator(model.l10n).sentence($0.kind, at: $0.node)
        }
        #expect(sentences.contains { $0.hasPrefix("n1 keeps its nextIndex after n3 rejects") })
    }
}
