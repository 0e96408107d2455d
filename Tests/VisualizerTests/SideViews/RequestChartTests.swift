import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

@Suite("The chart of a request follows its entry")
struct RequestChartTests {
    /// The chart of a request, in a cluster that n1 leads at first and in which nobody times out.
    private func chart(_ commands: String, request: Int = 1) throws -> StageChart {
        let model: Model = try StoreScene.model(
            commands.replacing("; ", with: "\n"), showing: .request, cluster: "nodes=3")
        let record = try #require(model.world.requests.record(request))
        return RequestChart(record, in: model.world, model.l10n).chart
    }

    /// Each stage as a symbol and the number of its node.
    private func outline(_ chart: StageChart) -> String {
        let symbols: [StageChart.Progress: String] = [
            .passed: "✓", .here: ">", .blocked: "x", .ahead: ".", .skipped: "-",
        ]
        return chart.stages.map { "\(symbols[$0.progress] ?? "")\($0.node.rawValue)" }
            .joined(separator: " ")
    }

    private static let copied = "propose n1 put x 2; run until n2.last == 2"
    private static let takeover = "isolate n1; campaign n2; run 100ms"
    private static let reunion = "heal; beat n2; run 100ms"

    @Test(
        "through a change of leader",
        arguments: [
            ("\(copied); \(takeover)", "✓1 ✓1 ✓1 ✓2 ✓2 x1"),
            ("\(copied); \(takeover); \(reunion)", "✓1 ✓1 ✓1 ✓2 ✓2 ✓1"),
            ("propose n1 put x 2; \(takeover)", "✓1 ✓1 ✓1 x1 -1 .1"),
            ("propose n1 put x 2; \(takeover); \(reunion)", "✓1 ✓1 ✓1 x1 -1 ✓1"),
            ("propose n1 put x 2; crash n1", "✓1 -1 -1 x1 -1 -1"),
            ("\(copied); crash n1", "✓1 ✓1 ✓1 x1 .1 -1"),
            ("\(copied); crash n1; campaign n2; run until leader", "✓1 ✓1 ✓1 >2 .2 -1"),
            ("\(copied); crash n1; campaign n2; run 100ms", "✓1 ✓1 ✓1 ✓2 ✓2 -1"),
        ])
    func newLeader(commands: String, expected: String) throws {
        #expect(outline(try chart(commands)) == expected)
    }

    @Test("a leader that commits and steps down in one step is still the one that has committed")
    func lastCommit() throws {
        let busy = "disk n1 latency=15ms; propose n1 put y 3; run 3ms"
        let chart = try chart("\(Self.copied); \(busy); campaign n2; run 200ms")
        #expect(outline(chart) == "✓1 ✓1 ✓1 ✓1 ✓1 ✓1")
    }

    @Test(
        "after a follower has forwarded it",
        arguments: [
            ("run 1ms", ">1 .1 .1 .1 .1 ✓3"),
            ("freeze n1; run 50ms", "x1 .1 .1 .1 .1 ✓3"),
            ("cut n1 n3; run 50ms", "-3 -3 -3 -3 -3 ✓3"),
            ("run until n1.last == 2", "✓1 >1 .1 .1 .1 ✓3"),
            ("run 100ms; compact n1 2; run 10ms", "✓1 ✓1 ✓1 ✓1 ✓1 ✓3"),
            ("run until n2.last == 2; \(takeover)", "✓1 ✓1 ✓1 ✓2 ✓2 ✓3"),
            ("run until n1.last == 2; \(takeover); \(reunion)", "✓1 ✓1 ✓1 x1 -1 ✓3"),
        ])
    func forwarded(commands: String, expected: String) throws {
        #expect(outline(try chart("propose n3 put x 2; " + commands)) == expected)
    }

    @Test("after a former leader has forwarded it again")
    func forwardedTwice() throws {
        let slowProposal = "set latency=80ms; propose n3 put x 2; run 1ms; set latency=5ms"
        let chart: StageChart = try chart("\(slowProposal); campaign n2; run 200ms")
        #expect(outline(chart) == "✓2 ✓2 ✓2 ✓2 ✓2 ✓3")
    }

    @Test("equal commands keep their own entries and times", arguments: ["0", "1ms"])
    func equalCommands(disk: String) throws {
        let commands =
            "set disk=\(disk); propose n2 put x 2; propose n3 put x 2; propose n1 put x 2; run 50ms"
        for (request, index) in [(1, 3), (2, 4), (3, 2)] {
            let chart: StageChart = try chart(commands, request: request)
            #expect(chart.stages[0].details.last == "entry \(index)")
            #expect(chart.stages.allSatisfy { $0.progress == .passed && $0.span != nil })
        }
    }

    @Test("a reply that comes too early doesn't complete the other stages")
    func earlyReply() throws {
        let chart: StageChart = try chart("break acknowledge-at-propose; propose n1 put x 2")
        #expect(outline(chart) == "✓1 >1 .1 .1 .1 ✓1")
    }
}
