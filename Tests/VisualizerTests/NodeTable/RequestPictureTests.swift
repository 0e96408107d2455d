import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import Debugger
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The picture of a request")
struct RequestPictureTests {
    /// Runs commands in a quiet cluster whose leader is n3.
    private func model(_ commands: String, options: String = "nodes=5", width: Int = 80) -> Model {
        let script = "cluster seed=30 ordered=on \(options); campaign n3; run 60ms; " + commands
        return modelAfter(script.replacing("; ", with: "\n"), size: Size(width: width, height: 24))
    }

    private let stages: [String] = [
        "n3 has written x=1 to its disk", "n3 has sent x=1 for replication",
        "n5 has written x=1 to its disk", "n3 commits entry 2",
        "n3 replies \"OK\" to the client that sent x=1", "n2 learns that x=1 is committed",
        "n1, n2, n4 and n5 have applied x=1 too",
    ]

    @Test("each stage of a write is a step with its own headline")
    func steps() {
        var model: Model = model("propose n3 put x 1")
        #expect(model.headline.text == "n3 appends x=1 to its log as entry 2")
        for stage in stages {
            press("s", on: &model)
            #expect(model.headline.text == stage)
        }
    }

    @Test("a burst has the stages of one write, and a workload has none")
    func manyWrites() {
        let burst: String = (1...10).map { "propose n3 put x \($0); " }.joined()
        #expect(model(burst + "run 50ms").history.events.count { $0.milestone == .replied } == 1)
        let workload: Model = model("workload clients=2; run 100ms")
        #expect(workload.world.requests.successCount > 0)
        let election: [Milestone] = [.voteGranted, .voteGranted, .voteCounted, .leaderAnnounced]
        #expect(workload.history.events.compactMap(\.milestone) == election)
    }

    @Test(
        "the client waits at its node, and gets an ending",
        arguments: [
            ("propose n3 put x 1", 3, "client waits: x=1"),
            ("propose n3 put x 1; propose n3 put y 1", 3, "2 writes wait"),
            ("propose n3 put x 1; run 30ms", 3, "OK → client"),
            ("propose n3 put x 7; run 30ms; propose n3 get x; run 30ms", 3, "value 7"),
            ("propose n3 put x 7; run 30ms; read n3 x; run 30ms", 3, "value 7"),
            ("propose n3 put x 1; run 3ms; crash n3", 3, "outcome unknown"),
            ("isolate n3; read n3 x; run 600ms; heal; run 80ms", 3, "outcome unknown"),
            ("propose n1 put x 1", 1, "forwarded to n3"),
            ("set words=tinykv; client c1 put x 1; run 7ms", 1, "ErrNotLeader"),
        ])
    func ending(commands: String, node: Int, label: String) throws {
        #expect(try model(commands, width: 200).band(of: node).contains(label))
    }

    @Test("beside an entry that is not committed, an OK names the write that it is for")
    func earlierReply() throws {
        let model: Model = model(
            "propose n3 put x 1; run 20ms; partition n2 n3; propose n2 put x 2; run 20ms")
        let band: String = try model.band(of: 3)
        #expect(band.contains("entry ") && band.contains("x=1: OK"), "\(band)")
    }

    @Test(
        "the key that differs is shown, also in rows of one line",
        arguments: [(5, "isolate n5"), (15, "link n3 n5 latency=1s")])
    func differingKey(nodes: Int, fault: String) throws {
        let writes: String = ["a", "z", "b"].map { "propose n3 put \($0) 1; " }.joined()
        var model: Model = model(
            writes + "run 50ms; \(fault); propose n3 put z 2; run 80ms",
            options: "nodes=\(nodes)")
        model.size = Size(width: 120, height: 24)
        #expect(try model.note(of: 5).contains("z=1"))
        #expect(try model.note(of: 1).contains("z=2"))
    }

    @Test("a request without a reply has no reply in its chart")
    func unknownOutcome() throws {
        let model: Model = model("propose n3 put x 1; run 3ms; crash n3")
        let chart = RequestChart(
            try #require(model.state.followedRequest), in: model.world, model.l10n
        )
        .chart
        #expect(
            chart.stages.map(\.progress) == [
                .passed, .passed, .passed, .blocked, .ahead, .skipped,
            ])
        #expect(chart.needsStatus && chart.status?.contains("doesn't know the outcome") == true)
    }

    @Test("no event quotes OK as a read's reply", arguments: ["propose n1", "client c1"])
    func readReply(sender: String) throws {
        let model: Model = try StoreScene.model(
            "\(sender) get x\nrun 50ms", showing: .disk, cluster: "nodes=3")
        #expect(model.world.requests.successCount == 1)
        #expect(eventSentences(of: model).filter { $0.contains("OK") } == [])
    }
}
