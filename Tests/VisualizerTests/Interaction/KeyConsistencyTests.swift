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

@Suite("Keys behave the same everywhere")
struct KeyConsistencyTests {
    /// A paused cluster in which n3 leads.
    private func led(_ more: String = "", _ width: Int = 80, _ height: Int = 24) -> Model {
        var model = modelAfter("run 300ms\n" + more, size: Size(width: width, height: height))
        model.state.pin(.rows)
        model.state.clearNotice()
        return model
    }

    private func row(_ fromBottom: Int, of model: Model) -> String {
        screen(of: model).text(in: Rect(model.size).row(model.size.height - fromBottom))
    }

    // MARK: Prompts and overlays

    @Test(
        "every prompt has a solid bar that shows how to leave, even with long input",
        arguments: ["p", ":", "/", "&", "m", "|", "E"], [40, 80])
    func promptBar(key: String, width: Int) throws {
        var model = led("", width, 24)
        press(key, on: &model)
        model.handle(.paste(String(repeating: "long ", count: 30)))
        #expect(row(2, of: model).contains("esc"))
        let buffer = screen(of: model)
        let buttons: Int = try #require(
            point(of: " enter ", in: model) ?? point(of: " esc ", in: model)
        ).x
        #expect(
            buttons > 0 && (0..<buttons).allSatisfy { buffer[$0, 22].modifiers.contains(.reversed) }
        )
    }

    @Test(
        "a key that a prompt or overlay cannot use is reported and changes nothing",
        arguments: ["p", "|", "E", "a", "?", "L", "\n", ":inspect m1\n", "B", "t"])
    func unusedKey(opening: String) {
        var model = led()
        model.offer(lessons: [LessonGroup(name: "group", summary: "", lessons: [])])
        press(opening, on: &model)
        let before = screen(of: model)
        #expect(!model.modes.all.isEmpty)
        model.handle(.function(9))
        #expect(screen(of: model).text.contains("f9"))
        model.state.clearNotice()
        #expect(screen(of: model) == before)
    }

    @Test(
        "x on a node's page crashes that node",
        arguments: [("\n", 3), ("2\n", 2), ("4:inspect n1\n", 1)])
    func crashFromPage(opening: String, node: Int) {
        var model = led()
        press(opening, on: &model)
        #expect(model.modes.overlay != nil)
        press("x", on: &model)
        #expect(model.world.nodes.filter { !$0.isUp }.map(\.id) == [NodeID(node)])
        #expect(model.modes.overlay == nil)
    }

    @Test("x on a message's page drops that message, or says why not, and crashes no node")
    func dropFromPage() throws {
        var model = led("propose n3 put x 1\nrun until sent MsgApp")
        let number = try #require(model.world.network.flights.last).number
        press(":inspect m\(number)\nx", on: &model)
        #expect(model.world.network.flight(number) == nil && model.modes.overlay == nil)
        press(":inspect m1\nx", on: &model)
        #expect(model.input.notice?.isError == true && model.modes.overlay != nil)
        #expect(model.world.nodes.allSatisfy { $0.isUp })
    }

    // MARK: The menu

    @Test("a menu key has the same meaning in every state")
    func menuKeys() throws {
        let changes = ["", "change leader l1", "change leader r1", "change leader l1 r2"]
        var models = changes.map { led($0 + "\nrun 16ms") }
        var sending = led("propose n3 put x 1\nrun until sent MsgApp")
        sending.selection.focus = .messages
        sending.selection.message = sending.world.network.flights.last?.number
        models.append(sending)
        var meanings: [Character: Set<String>] = [:]
        for var model in models {
            model.state.selectedNode = NodeID(1)
            #expect(Set(model.state.menu.map(\.key)).count == model.state.menu.count)
            for item in model.state.menu { meanings[item.key, default: []].insert(item.title) }
        }
        #expect(meanings.filter { $0.value.count > 1 } == [:])
        #expect(["v", "6", "7", "m", "x"].allSatisfy { meanings[$0] != nil })
    }

    private func isShown(_ item: MenuItem, in text: String) -> Bool {
        let words: String = text.split(separator: " ").joined(separator: " ")
        let key: String = item.directKey == item.key ? "\(item.key)" : "(\(item.key))"
        return words.contains("\(key) \(item.title.prefix(20))")
    }

    @Test("the menu shows all its items at 80x24", arguments: 1...5)
    func menuFits(node: Int) {
        var model = led()
        press("\(node)a", on: &model)
        let text = screen(of: model).text
        #expect(model.state.menu.filter { !isShown($0, in: text) } == [])
    }

    @Test("a menu that does not fit counts what is hidden above and below")
    func menuScrolls() {
        var model = led("", 60, 16)
        press("a", on: &model)
        func hidden() -> Int {
            let text = screen(of: model).text
            return model.state.menu.count { !isShown($0, in: text) }
        }
        #expect(screen(of: model).text.contains("↓ \(hidden()) more"))
        model.handle(.up)
        #expect(screen(of: model).text.contains("↑ \(hidden()) more"))
    }

    @Test("x in the menu crashes its node")
    func crashFromMenu() {
        var model = led()
        press("2ax", on: &model)
        #expect(!model.world.nodes[1].isUp && model.modes.overlay == nil)
    }

    // MARK: Time

    @Test("c does not run ahead to an event that the history omits as a repetition")
    func repetition() {
        var model = led("add n6\nchange leader l6")
        press("cccccccccc", on: &model)
        #expect(model.world.now < VirtualTime(microseconds: 500_000))
        #expect(model.world.configuration.learners == [NodeID(6)] && model.input.notice != nil)
    }

    @Test(
        "a long step reports the time it skipped, and a short one does not", arguments: ["c", "s"])
    func farStep(key: String) {
        var model = led("run 3s\ncrash n1\nrun 1ms")
        press("gg" + key, on: &model)
        #expect(model.input.notice == nil)
        press(":goto 300ms\n" + key, on: &model)
        #expect(model.input.notice?.text.contains("skipped 3.0") == true)
        press(key.uppercased(), on: &model)
        #expect(model.input.notice?.text.contains("went back 3.0") == true)
    }

    @Test(
        "a script opens as a lesson only if it has pages",
        arguments: [("", false), ("mark \"a\"", false), ("say \"a\"", true), ("wait", true)])
    func script(line: String, isLesson: Bool) throws {
        let text = "raftarium 1\ncluster nodes=3\n\(line)\nrun 1s\ncrash n1"
        let walkthrough = try Walkthrough(script: text)
        var model = Model(walkthrough: walkthrough, startsPresentation: true)
        #expect(model.state.isPresenting == isLesson && model.lessonState.hasCaptions == isLesson)
        #expect(model.history.moves == 0 && !model.playback.isPlaying)
        press("G", on: &model)
        #expect(!model.world.nodes[0].isUp)
    }

    @Test(
        "the screen says what keys act on, and how to get back",
        arguments: [
            ("3", "n1 commits"), ("3", "esc clear"), ("3", "? help"),
            ("r", "esc close"),
            (":stop when leader == n2\n3", "stops when leader == n2"),
            (":set gc-limit=20\nP", "compaction limit 20"),
            ("py=2\n", "appends y=2"), ("pset y 2\n", "\"put\"?"),
            ("rrrrrrr", "Request Clients"), ("rrrrrrrr", "n1 commits"),
            (":cut n2 -> n3\n", "the cut is one-way"), (":cut n2 n3\n", "in both directions"),
            (":propose n1 put \"c3 00000001\" \"x 3 24 y\"\n", "c3/1=c3#24"),
            ("?", "start an election"), ("?", "split vote"), ("?", "< >"), ("?", "Quit."),
            ("l", "s and S step"), ("3xu", "new branch, take-2"),
            ("3xp\n:run 50ms\nW", "lets n3 vote for n3"), (":record\n", ":export"),
            (":break\n", ":stop when"), (":undo\n", "press u"),
            (":caption Hi there\n3", "Hi there"),
        ])
    func guidance(keys: String, words: String) {
        #expect(screen(of: modelAfter(keys: keys)).text.contains(words))
    }

    @Test(
        "the screen names a fault's effect and the key that repairs it",
        arguments: [
            ("isolate n1\npropose n1 put x 3\nrun 20ms", "x=3 waits"),
            ("isolate n1", "H heal"), ("crash n2", "X restart"),
            ("disk n2 full", "n2's disk runs out of space"),
            ("disk n2 latency=9ms", "the speed of n2's disk is set"),
        ])
    func fault(script: String, words: String) {
        #expect(screen(of: modelWithLeader(script)).text.contains(words))
        #expect(!screen(of: modelWithLeader()).text.contains(words))
    }

    @Test("at 80x24, help opens on the main keys")
    func help() {
        var model = modelWithLeader()
        press("?", on: &model)
        let text = screen(of: model).text
        for words in [
            "Play", "one tick", "or back", "Propose", "Partition", "Crash", "restart", "Why",
        ] {
            #expect(text.contains(words))
        }
    }
}
