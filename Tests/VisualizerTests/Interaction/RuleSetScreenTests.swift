import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import LinearUI
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("Rule sets on the screen")
struct RuleSetScreenTests {
    @Test(
        "the status line names unusual rules at 80x24, at the timeline's end",
        arguments: RuleSet.allCases)
    func statusLine(rules: RuleSet) throws {
        var model = modelAfter("run until leader")
        model.handle(.resize(Size(width: 80, height: 24)))
        model.state.pin(.rows)
        press(":rules \(rules.rawValue)\n:run until leader\n", on: &model)
        let line: String = screen(of: model).text(
            in: try #require(model.state.layout?.rect(of: .time)))
        #expect(line.contains("\(rules.rawValue) rules") == (rules != .default))
    }

    @Test(":rules NAME starts a cluster of the same size, and records both sessions")
    func newCluster() throws {
        var model = Model(setup: ClusterSetup(nodeCount: 3, seed: 7))
        model.runner.beginRecord()
        press(":crash n2\n:rules paper\n", on: &model)
        #expect(model.input.notice?.text.hasSuffix("3 nodes under the paper rules") == true)
        #expect(model.world.options.rules == .paper && model.world.options.ordered)
        let lines = model.takeRecord()
        let crash = try #require(lines.firstIndex { $0.contains("crash n2") })
        let start = "cluster nodes=3 seed=7 pace=auto rules=paper"
        #expect(lines[crash...].contains { $0.hasPrefix(start) })
    }

    @Test("a typed cluster line keeps the chosen rules unless it names others")
    func laterClusters() {
        var model = Model()
        press(":rules paper\n:cluster nodes=3 noop=on\n", on: &model)
        #expect(model.world.options.rules == .paper && model.world.options.noop)
        press(":cluster nodes=3 destroy=on\n", on: &model)
        #expect(model.input.hasError && !model.world.options.destroy)
        press(":cluster nodes=3 rules=default\n", on: &model)
        #expect(model.world.options.rules == .default)
    }

    @Test("an unknown rule set changes nothing, and the error lists the names")
    func unknownName() {
        var model = modelAfter("run until leader")
        press(":rules papr\n", on: &model)
        #expect(model.input.notice?.text.contains("default | paper | tinykv | etcd") == true)
        #expect(model.world.leader != nil)
        #expect(Query.completions(of: "rules t") == ["tinykv"])
    }

    @Test("under the paper's rules, a restart loses commitIndex and a follower redirects")
    func paper() {
        var model = modelAfter(
            "cluster nodes=3 rules=paper\ncampaign n1\nrun until leader\npropose n1 put x 1\n"
                + "run until applied 1 on all\nrun 100ms\nrun until sent MsgApp")
        model.state.pin(.rows)
        #expect(screen(of: model).text.contains(/heartbeat\)? +n1 LEADER/))
        press("2\n", on: &model)
        #expect(screen(of: model).text.contains("lastApplied 1"))
        #expect(!screen(of: model).text.contains("also on its disk"))
        press("⎋2p\n", on: &model)
        #expect(screen(of: model).text.contains("not leader, try n1"))
        press("x\n", on: &model)
        #expect(screen(of: model).text.contains("it would restart with commitIndex 0"))
        press("⎋X", on: &model)
        #expect(screen(of: model).text.contains("but not its commitIndex (now 0)"))
    }

    @Test("linear mode names the running rules, lists the others, and switches")
    func linear() {
        var app = LinearApp(model: modelAfter("run until leader"))
        #expect(app.answer("status").joined().contains("Rules: default."))
        #expect(app.answer("rules tinykv").joined().contains("under the tinykv rules"))
        #expect(app.answer("run until leader").joined().contains("becomes leader in term 6"))
        let page = app.answer("rules").joined(separator: " ")
        let order = /runs: tinykv: .* choose: default: .* paper: .* etcd:/
        #expect(page.contains(order))
        var other = LinearApp(model: app.model)
        #expect(other.open().contains { $0.contains("The rule set is tinykv") })
    }
}
