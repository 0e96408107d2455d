import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("Figure 2 on the screen")
struct Figure2Tests {
    private static let variables = [
        "Persistent state", "currentTerm", "votedFor", "log[]", "Volatile state:", "commitIndex",
        "lastApplied", "Volatile state on leaders", "nextIndex[", "matchIndex[",
    ]
    private static let elected = "campaign n1\nrun until leader == n1\nrun 100ms"

    private func model(_ script: String, nodes: Int = 5) -> Model {
        var model = modelAfter(
            "cluster nodes=\(nodes) latency=10ms\n\(script)", size: Size(width: 80, height: 24))
        model.state.pin(.rows)
        return model
    }

    private func missing(_ names: [String], in model: Model) -> [String] {
        let text = screen(of: model).text
        return names.filter { !text.contains($0) }
    }

    private func inspected(_ model: Model) -> Int? {
        if let page = model.modes.overlay?.unwrapped(as: MessageOverlay.self)?.page {
            page.number
        } else {
            nil
        }
    }

    @Test("the card of a leader, a follower and a crashed node names every state variable")
    func card() {
        var model = model(Self.elected + "\ncrash n3")
        for (key, expected) in [
            ("1", ["nextIndex[] 2 (all); matchIndex[] 1 (all)"]),
            ("2", ["currentTerm 1, votedFor n1", "n1 has nextIndex[n2] 2", "persistent here"]),
            ("3", ["but also on its disk"]),
        ] {
            press(":look n\(key)\n", on: &model)
            #expect(missing(Self.variables + expected, in: model) == [])
        }
    }

    @Test("a node's state can be opened on the first screen, and linear mode uses the same names")
    func firstScreen() {
        var model = model("")
        #expect(Action.inspect.disabledReason(in: model.state) == nil)
        var linear = LinearApp(model: model)
        let text = linear.answer("node n1").joined(separator: "\n")
        #expect(Self.variables.filter { !text.contains($0) } == [])
        press("\n", on: &model)
        #expect(missing(Self.variables, in: model) == [])
    }

    @Test("a leader's page groups the 62 peers of a large cluster by value")
    func largeCluster() {
        var model = model(Self.elected + "\ncrash n63\npropose n1 put x 1\nrun 100ms", nodes: 63)
        press("\n", on: &model)
        #expect(missing(Self.variables + ["(n2..n62)", "(n63)"], in: model) == [])
    }

    @Test("the inspector's key visits every message in flight, and wraps around")
    func key() {
        var model = model(Self.elected + "\npropose n1 put x 1\nrun 5ms")
        press("I", on: &model)
        let first = inspected(model)
        let numbers = model.world.network.numbersInFlight
        var visited: [Int] = []
        for _ in numbers {
            press("I", on: &model)
            visited.append(inspected(model) ?? 0)
        }
        #expect(visited.sorted() == numbers && visited.last == first)
        #expect(missing(["I next message in flight"], in: model) == [])
    }

    @Test("a click on a wire's message pauses, and a second one opens it")
    func click() throws {
        var model = model(Self.elected + "\npropose n1 put x 1\nrun 5ms")
        press(" ", on: &model)
        let points = (0..<24).flatMap { y in (0..<80).map { Point(x: $0, y: y) } }
        let hit = points.first {
            if case .cluster(.message)? = RootView(model).target(at: $0) { true } else { false }
        }
        let point = try #require(hit)
        let target = RootView(model).target(at: point)
        model.handle(.mouse(MouseEvent(.click, at: point)))
        #expect(!model.playback.isPlaying)
        model.mouse(.doubleClick, at: point)
        #expect(inspected(model).map { PointerTarget.cluster(.message($0)) } == target)
    }

    @Test("the inspector names every argument and result of Figures 2 and 13")
    func fields() throws {
        let model = modelAfter(
            "cluster nodes=3 seed=3 gc-limit=4 gc-tick=20ms\ncampaign n1\nrun until leader == n1\n"
                + "isolate n3\nworkload clients=3 puts=100%\nrun 900ms\nworkload off\nheal\n"
                + "run until transfers == 1 within 900ms")
        var names: Set<String> = []
        let last = model.world.network.sentCount
        for number in Array(1...12) + Array(last - 5...last) {
            let history = try MessageHistory(of: number, in: model.history)
            names.formUnion(MessageInspection(history, model.l10n).rows.map(\.name))
        }
        let paper = [
            "term", "leaderId", "prevLogIndex", "prevLogTerm", "entries[]", "leaderCommit",
            "success", "candidateId", "lastLogIndex", "lastLogTerm", "voteGranted",
            "lastIncludedIndex", "lastIncludedTerm", "offset", "data[]", "done",
        ]
        #expect(paper.filter { !names.contains($0) } == [])
    }
}
