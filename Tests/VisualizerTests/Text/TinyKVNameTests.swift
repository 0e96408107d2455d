import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("TinyKV's own names")
struct TinyKVNameTests {
    private static let script = """
        set detail=phases gc-limit=2
        campaign n1
        run until leader
        run 60ms
        propose n1 put x 1
        """

    private static func model(words: String) -> Model {
        modelAfter("set words=\(words)\n" + script)
    }

    private static func rows(of model: Model) -> [String] {
        model.state.latest.rows.map { model.state.viewModel(of: $0).sentence }
    }

    @Test("the local messages name their steps, and change nothing else")
    func localMessages() {
        let (lab, paper) = (Self.model(words: "tinykv"), Self.model(words: "paper"))
        let named = Self.rows(of: lab).filter { $0.contains(", via Msg") }
        #expect(
            named == [
                "n1 starts an election early and becomes a candidate in term 1, via MsgHup",
                "n1 sends heartbeats in term 1, via MsgBeat",
                "a client asks n1 to set x to 1, via MsgPropose",
            ])
        #expect(!Self.rows(of: paper).contains { $0.contains("Msg") })
        var story = lab
        (story.playback.detail, story.size) = (.story, Size(width: 100, height: 40))
        story.state.pin(.rows)
        #expect(screen(of: story).text.contains("set x to 1\n"))
        #expect(lab.world.digest == paper.world.digest)
        #expect(Self.rows(of: lab).count == Self.rows(of: paper).count)
    }

    @Test(
        "the ready loop uses the lab's names",
        arguments: [(80, 24), (120, 40), (200, 60)])
    func readyLoop(width: Int, height: Int) {
        var model = Self.model(words: "tinykv")
        model.handle(.resize(Size(width: width, height: height)))
        press(":look loop\n", on: &model)
        var app = LinearApp(model: model)
        let names = [
            "raftCh", "RaftLog", "stabled", "HandleRaftReady", "HardState", "CommittedEntries",
            "SaveReadyState", "raftdb", "Send", "Advance",
        ]
        for text in [screen(of: model).text, app.answer("loop").joined()] {
            #expect(names.filter { !text.contains($0) } == [])
        }
    }

    @Test("only the round that applies a CompactLog is in processAdminRequest")
    func adminRequest() throws {
        var model = Self.model(words: "tinykv")
        model.perform("propose n1 put x 2")
        var names: [String] = []
        while model.world.nodes[0].peer.raft.log.entries.base.index == 0, model.world.steps < 999 {
            let loop = try #require(
                LoopViewModel(model.world.nodes[0], in: model.world, model.l10n))
            if loop.phase == .apply { names.append(loop.name(of: .apply)) }
            model.perform("step")
        }
        #expect(names.first == "apply" && names.last == "processAdminRequest")
    }
}
