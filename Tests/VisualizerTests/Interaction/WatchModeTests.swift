import Foundation
import Localization
import LogEvents
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

/// A run of the user's own cluster, shown in the usual UI.
@Suite("Watching an external cluster")
struct WatchModeTests {
    /// S2 votes for a candidate with a less up-to-date log, and never logs its applied index.
    static let text = """
        raftarium 1
        title "TestRejoin"
        cluster nodes=3 pace=observed names=S0,S1,S2
        observe 1 "0 BOOT S0"
        observe 2 "0 BOOT S1"
        observe 3 "0 BOOT S2"
        observe 4 "310 STAT S1 role=C term=1 vote=S1 log=..0 commit=0 applied=0"
        observe 5 "310 SEND S1>S2 RV id=1 term=1 last=0/0"
        observe 6 "311 RECV S1>S2 RV id=1 term=1 last=0/0"
        observe 7 "311 STAT S2 role=F term=1 vote=S1 log=..0 commit=0"
        observe 8 "312 STAT S1 role=L term=1 vote=S1 log=..0 commit=0 applied=0"
        observe 9 "340 START S1 index=1 term=1 cmd=x=1"
        observe 10 "340 STAT S1 role=L term=1 vote=S1 log=1:1..1 commit=0 applied=0"
        observe 11 "350 SEND S1>S0 AE id=2 term=1 prev=0/0 n=1 commit=0"
        observe 12 "700 STAT S0 role=L term=2 vote=S0 log=1:2..1 commit=0 applied=0"
        observe 13 "710 STAT S2 role=F term=2 vote=S0 log=1:2..1 commit=1"
        observe 14 "1100 STAT S1 role=C term=3 vote=S1 log=1:1..1 commit=0 applied=0"
        observe 15 "1110 SEND S1>S2 RV id=3 term=3 last=1/1"
        observe 16 "1111 RECV S1>S2 RV id=3 term=3 last=1/1"
        observe 17 "1111 STAT S2 role=F term=3 vote=S1 log=1:2..1 commit=1"
        observe 17 "1111 BREACH S2 logUpToDate S2 voted for S1, whose log is older than its own."
        observe 18 "1112 STAT S1 role=L term=3 vote=S1 log=1:1..1 commit=0 applied=0"
        observe 19 "1120 SEND S1>S2 AE id=4 term=3 prev=0/0 n=1 commit=0"
        observe 20 "1121 the lab's own words"
        observe 21 "1130 KILL S0"
        step 21
        @18 mark "first broken rule"

        """

    static func model(width: Int = 80, height: Int = 24) throws -> Model {
        let session = try Session(script: text)
        var model = Model(
            walkthrough: try Walkthrough(session), size: Size(width: width, height: height))
        model.begin(watching: "first broken rule")
        return model
    }

    @Test("incoming lines advance the view only if it is at the end")
    func arrivals() throws {
        var model = try Self.model()
        let place = model.history.stepCount
        var reader = TraceLineReader(servers: ["S0", "S1", "S2"])
        let line = reader.read("1200 STAT S2 role=C term=4 vote=S2", number: 22)
        _ = model.receive(.lines([line]))
        #expect(model.history.stepCount == place)
        for _ in place..<23 { model.runner.history?.stepForward() }
        #expect(NodeState(model.world.nodes[2]).term == 4)
        let mark = SessionLine(moment: .step(24), .narration(.mark("S2 leads")))
        let news = reader.read("1300 STAT S2 role=L term=4 vote=S2", number: 23)
        _ = model.receive(.lines([news], mark: mark))
        #expect(model.world.leader == NodeID(3))
        #expect(model.runner.marks.map(\.step) == [18, 24])
    }

    @Test("a joining server preserves the current time and selection")
    func joining() throws {
        let more = Self.text.replacing("nodes=3", with: "nodes=4")
            .replacing("S0,S1,S2", with: "S0,S1,S10,S2")
            .replacing("step 21", with: "observe 22 \"1200 BOOT S10\"\nstep 22")
        let session = try Session(script: more)
        let joined = try Walkthrough(session)
        var model = try Self.model()
        model.state.selectedNode = NodeID(3)
        let moment = model.world.now
        _ = model.receive(.run(joined))
        #expect(model.world.now == moment)
        #expect(model.world.nodes.count == 4)
        #expect(model.state.selectedNode == NodeID(4))
        #expect(Self.drawn(model).contains("S10"))
        // A violation stays on the screen even if another run follows.
        let isOver = !model.receive(.otherRun(joined))
        #expect(isOver && model.input.notice?.text.contains("another run") == true)
    }

    private static func drawn(_ model: Model) -> String {
        var buffer = ScreenBuffer(size: model.size)
        RootView(model).render(in: buffer.bounds, on: &buffer)
        return buffer.snapshotText
    }

    @Test("it opens at the first violation", arguments: [(80, 24), (120, 40)])
    func screens(width: Int, height: Int) throws {
        let model = try Self.model(width: width, height: height)
        let steps = model.history.stepCount
        #expect(steps == 18)
        try expectSnapshot(
            Self.drawn(model),
            at: "Tests/VisualizerTests/Snapshots/Screens/watched-\(width)x\(height).txt")
    }

    @Test("linear mode matches its snapshot")
    func linear() throws {
        var app = LinearApp(model: try Self.model())
        var lines = app.open()
        let typed = [
            "why", "nodes", "log", "messages", "node S2", "crash S1", "why vote S2", "why leader",
            "why commit 1", "network", "entry 1", "back", "step", "filter S1", "time", "menu",
        ]
        for line in typed { lines += ["> \(line)"] + app.answer(line) }
        try expectSnapshot(
            lines.joined(separator: "\n") + "\n",
            at: "Tests/VisualizerTests/Snapshots/Linear/watched.txt")
    }

    @Test("keys that would change the cluster are refused with a reason", arguments: "pxXefi|HAT")
    func refusals(key: Character) throws {
        var model = try Self.model()
        model.handle(.character(key))
        let notice = model.input.notice?.text ?? ""
        #expect(notice.contains("view it but not change it"))
        let (branches, steps) = (model.history.branches.count, model.history.stepCount)
        #expect(branches == 1)
        #expect(steps == 18)
    }

    @Test("a typed command is refused for the same reason, whatever its server's state")
    func refusedCommands() throws {
        var model = try Self.model()
        for command in ["restart n1", "crash n1", "propose n1 put x 1"] {
            model.perform(command)
            #expect(model.input.notice?.text.contains("view it but not change it") == true)
        }
    }

    @Test("panes and pages render at various steps and sizes")
    func everyPane() throws {
        for (width, height) in sample(1, of: [(80, 24), (40, 12), (120, 40), (200, 60)]) {
            var model = try Self.model(width: width, height: height)
            for step in sample(2, of: [0, 6, 18, 21]) {
                model.perform("go \(step)")
                for key in [
                    "r", "r", "r", "\t", "\t", "z", "h", "z", "\n", "\u{1B}", "v", "v",
                ] as [Character] {
                    switch key {
                    case "\n": model.handle(.enter)
                    case "\t": model.handle(.tab)
                    case "\u{1B}": model.handle(.escape)
                    default: model.handle(.character(key))
                    }
                    let (isDrawn, isOver) = (!Self.drawn(model).isEmpty, model.hasQuit)
                    #expect(isDrawn && !isOver)
                }
            }
        }
    }
}
