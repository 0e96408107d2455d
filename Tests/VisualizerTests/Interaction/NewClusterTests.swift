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

@Suite("A new cluster on a terminal")
struct NewClusterTests {
    private func model(_ keys: String = "") -> Model {
        var model = Model(setup: ClusterSetup(options: .ofTerminalSession))
        model.preferences.newClusterOptions = .ofTerminalSession
        model.state.pin(.rows)
        press(" " + keys, on: &model)
        return model
    }

    /// Plays for at most a minute, and returns the real seconds that it took.
    private func play(_ model: inout Model, until isDone: (Simulation) -> Bool) -> Double {
        model.player.play()
        var tenths = 0
        while tenths < 600, !isDone(model.world) {
            model.elapse(microseconds: 100_000)
            tenths += 1
        }
        return Double(tenths) / 10
    }

    @Test(
        "it opens with the name and the user's keys, until the first event",
        arguments: [60, 80, 200])
    func opening(width: Int) {
        var model = model()
        model.handle(.resize(Size(width: width, height: 24)))
        model.preferences.keyMap = KeyMap([.playOrPause: [.key(.character("K"))]])
        let text = screen(of: model).text
        #expect(text.contains(/K +play/) && text.contains("must agree"))
        if width < 80 { #expect(text.contains("Raftarium")) }
        #expect(text.ranges(of: "No leader").count == 1)
        press("s", on: &model)
        #expect(!screen(of: model).text.contains("must agree"))
    }

    @Test(
        "crash, a batch and restart send a snapshot within half a minute",
        arguments: ["default", "tinykv", "paper"], ["1x", "x"])
    func snapshot(rules: String, crash: String) {
        var model = model(":rules \(rules)\n:run 400ms\n" + crash)
        let election = play(&model) { $0.currentLeader != nil }
        // Without a no-op, ten entries only reach the limit.
        press(rules == "paper" ? "p\nP" : "P", on: &model)
        let batch = play(&model) { $0.requests.successCount >= 10 }
        let compaction = play(&model) {
            $0.latestCompaction?.deletedAt != nil && $0.network.isEmpty
        }
        press("X", on: &model)
        let restart = play(&model) {
            $0.network.flying[.chunk] + $0.network.flying[.message(.snapshot)] > 0
        }
        #expect(batch <= 10)
        #expect(election + batch + compaction + restart <= 40)
    }

    @Test("a typed cluster keeps the options that it names")
    func typed() {
        let options = model(":cluster nodes=3 gc-limit=32\n").world.options
        #expect(options.gcLimit == 32 && options.chunk == 1_024)
    }

    @Test("a typed cluster waits if the last one was paused")
    func paused() {
        #expect(!model("s:cluster nodes=3\n").playback.isPlaying)
    }

    @Test("playback doesn't capitalize a node's name")
    func names() throws {
        var viewer = try Viewer("cluster nodes=3 seed=7 names=ada,bob,cy")
        viewer.watch(for: 5)
        #expect(viewer.sentences.contains("bob starts an election for term 1"))
    }

    @Test("one batch makes a crashed follower need a snapshot", arguments: RuleSet.allCases)
    func batchFillsTheLog(rules: RuleSet) {
        let options = Options.ofTerminalSession.ofNewCluster(under: rules)
        var model = Model(setup: ClusterSetup(nodeCount: 3, options: options))
        press(":campaign n1\n:run 60ms\n:crash n3\n1P:run 500ms\n", on: &model)
        #expect(!model.world.needingSnapshot(among: [NodeID(3)]).isEmpty)
    }
}
