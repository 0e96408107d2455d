import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing
import Visualizer

@testable import UIState

@Suite("The app's basic interactions")
struct AppTests {
    /// Runs the app on `keys`, a tenth of a second apart.
    private func run(_ keys: [Key?], nodes: Int = 5, size: Size = Size(width: 80, height: 24))
        -> App<InMemoryTerminal>
    {
        var time: Microseconds = 0
        var app = App(
            model: Model(setup: ClusterSetup(nodeCount: nodes), size: size),
            terminal: InMemoryTerminal(size: size, keys: keys),
            clock: {
                time += 100_000
                return time
            })
        app.run()
        return app
    }

    private func keys(_ text: String) -> [Key?] {
        text.map { $0 == "\n" ? .enter : .character($0) }
    }

    @Test("without input, an election is shown and explained within seven seconds")
    func firstSeconds() {
        let app = run(Array(repeating: nil, count: 70))
        #expect(app.model.world.leader != nil)
        #expect(app.terminal.screen?.text.contains("LEADER") == true)
        #expect(app.terminal.screen?.text.contains("leads term 1") == true)
    }

    @Test("the theme follows the terminal's background until the user chooses one")
    func background() {
        var look = Preferences(
            themes: ThemeChoices(
                ["default-dark", "default-light", "mono"].map { .init(name: $0, theme: .plain) }))
        func chosen(_ keys: [Key?]) -> String {
            var model = Model(setup: ClusterSetup(), size: Size(width: 80, height: 24))
            model.preferences = look
            var app = App(
                model: model,
                terminal: InMemoryTerminal(size: Size(width: 80, height: 24), keys: keys),
                clock: { 0 })
            app.run()
            return app.model.preferences.themes.entry.name
        }
        #expect(chosen([.background(.light)]) == "default-dark")
        look.followsBackground = true
        #expect(chosen([.background(.light)]) == "default-light")
        #expect(chosen([.background(.light), .background(.dark)]) == "default-dark")
        #expect(chosen(keys(":theme mono\n") + [.background(.light)]) == "mono")
    }

    @Test("the clock goes on while an action's key repeats")
    func heldKey() {
        let start: [Key?] = keys(":run until leader\n:set speed=1x\n ")
        let before = run(start).model.world.now
        let after = run(start + keys(String(repeating: "e", count: 20))).model.world.now
        #expect(after - before >= .seconds(1))
    }

    @Test("ctrl-l is no unknown key")
    func repaint() {
        #expect(run([.repaint]).model.input.notice == nil)
    }

    @Test("M toggles mouse capture")
    func mouse() {
        #expect(run([]).terminal.usesMouse == nil)
        #expect(run(keys("M")).terminal.usesMouse == false)
        #expect(run(keys("MM")).terminal.usesMouse == true)
    }

    @Test("without a clipboard, y reports that and copies nothing")
    func clipboard() {
        func copied(_ hasClipboard: Bool) -> InMemoryTerminal {
            var terminal = InMemoryTerminal(size: Size(width: 80, height: 24), keys: keys("y"))
            terminal.hasClipboard = hasClipboard
            var app = App(
                model: Model(setup: ClusterSetup(), size: terminal.size), terminal: terminal,
                clock: { 0 })
            app.run()
            return app.terminal
        }
        #expect(copied(true).clipboard != nil)
        #expect(copied(false).clipboard == nil)
        #expect(copied(false).screen?.text.contains("the clipboard is not available") == true)
    }

    @Test("p proposes at the leader, and every node applies the entry", .slow)
    func propose() {
        let app = run(
            Array(repeating: nil, count: 80) + keys("p\n") + Array(repeating: nil, count: 60))
        #expect(app.terminal.screen?.text.contains(/x=1 *▉/) == true)
        #expect(app.model.world.nodes.allSatisfy { $0.peer.raft.log.applied >= 2 })
    }

    @Test("stepping back undoes exactly the previous step")
    func stepBack() {
        var model = Model(size: Size(width: 80, height: 24))
        // Keep the cluster busy, because stepping does nothing when only heartbeats are due.
        model.perform("workload clients=1")
        for detail in [Detail.story, .messages, .phases] {
            while model.playback.detail != detail { model.handle(.character("d")) }
            for _ in 0..<8 {
                model.handle(.character("s"))
                let before = "\(model.world.digest) \(model.history.moves)"
                model.handle(.character("s"))
                model.handle(.character("S"))
                #expect("\(model.world.digest) \(model.history.moves)" == before)
            }
        }
    }

    @Test("x crashes and X restarts the selected node; a disabled key says why")
    func crash() {
        var model = Model(size: Size(width: 80, height: 24))
        for key in "2x" { model.handle(.character(key)) }
        #expect(model.world.nodes[1].isUp == false)
        model.handle(.character("x"))
        #expect(model.input.notice?.text == "crash: n2 is down")
        model.handle(.character("X"))
        #expect(model.world.nodes[1].isUp)
    }

    @Test("i isolates and reconnects a node, | partitions, and H heals")
    func links() {
        var model = Model(size: Size(width: 80, height: 24))
        for key in "3i" { model.handle(.character(key)) }
        #expect(model.world.network[NodeID(3), NodeID(1)].isCut)
        model.handle(.character("i"))
        #expect(!model.world.network[NodeID(3), NodeID(1)].isCut)
        for key in keys("|12\n") { key.map { model.handle($0) } }
        #expect(model.world.network[NodeID(1), NodeID(4)].isCut)
        #expect(!model.world.network[NodeID(1), NodeID(2)].isCut)
        model.handle(.character("H"))
        #expect(!model.world.network[NodeID(1), NodeID(4)].isCut)
    }

    @Test("the prompt runs script commands and suggests a fix for a typo")
    func prompt() {
        var model = Model(size: Size(width: 80, height: 24))
        for key in keys(":run until leader\n") { key.map { model.handle($0) } }
        #expect(model.world.leader != nil)
        for key in keys(":crsh n1\n") { key.map { model.handle($0) } }
        #expect(model.input.notice?.isError == true)
        #expect(model.input.notice?.text.contains("crash") == true)
    }

    @Test("input in the past starts a new branch, announces it, and keeps the old one")
    func past() {
        var model = Model(size: Size(width: 80, height: 24))
        for key in "sssSS2x" { model.handle(.character(key)) }
        #expect(
            model.input.notice?.text
                == "crash n2: started branch what-if-1; main is unchanged")
        #expect(model.history.isAtTip)
        #expect(model.history.branches.map(\.name) == ["main", "what-if-1"])
    }

    @Test("the stop condition pauses playback")
    func stop() {
        var model = Model(size: Size(width: 80, height: 24))
        model.perform("stop when leader")
        for _ in 0..<200 { model.elapse(microseconds: 100_000) }
        #expect(!model.playback.isPlaying)
        #expect(model.input.notice?.text == "stopped: leader (leader changed from none to n3)")
    }

    @Test(
        "random keys neither crash the app nor violate an invariant",
        arguments: sample(1, of: 1...2))
    func robot(seed: Int) {
        var random = Random(seed: UInt64(seed))
        var all: [Key] = Action.table.flatMap(\.keys).filter {
            $0 != .character("q") && $0 != .control("c")
        }
        all += [.enter, .backspace, .character("x"), .character("ä"), .character("\u{202E}")]
        let sizes = [
            Size(width: 80, height: 24), Size(width: 120, height: 40), Size(width: 1, height: 1),
            Size(width: 61, height: 17), Size(width: 200, height: 60),
        ]
        var pressed: [Key?] = []
        let count = tiered(fast: 60, extended: 600)
        for _ in 0..<count {
            switch random.next(below: 40) {
            case 0: pressed.append(.resize(sizes[random.next(below: sizes.count)]))
            case 1...8: pressed.append(nil)
            default: pressed.append(all[random.next(below: all.count)])
            }
        }
        let app = run(pressed, nodes: [1, 3, 5, 9][seed % 4], size: sizes[0])
        #expect(app.terminal.frames > count * 5 / 6)
        #expect(app.model.world.violation == nil)
    }

    @Test("every action has a key and a help sentence, and no key is bound twice")
    func table() {
        var seen: Set<Key> = []
        var seenPresenting: Set<Key> = []
        for action in Action.allCases {
            let row = action.row
            #expect(
                !row.keyNames.isEmpty
                    && ActionFormatter(Localizer()).help(row.action).hasSuffix("."))
            for key in row.keys {
                let isFree =
                    row.isForPresenting
                    ? seenPresenting.insert(key).inserted : seen.insert(key).inserted
                #expect(isFree, "\(key.name) twice")
            }
        }
    }
}
