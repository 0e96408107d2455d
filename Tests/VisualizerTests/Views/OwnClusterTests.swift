import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import NodeTable
@testable import Visualizer

@Suite("The cells and the legend of the user's own cluster")
struct OwnClusterTests {
    @Test("one batch makes a crashed follower need a snapshot", arguments: RuleSet.allCases)
    func batchFillsTheLog(rules: RuleSet) {
        let options = Options.ofTerminalSession.ofNewCluster(under: rules)
        var model = Model(setup: ClusterSetup(nodeCount: 3, options: options))
        press(":campaign n1\n:run 60ms\n:crash n3\n1P:run 500ms\n", on: &model)
        #expect(!model.world.needingSnapshot(among: [NodeID(3)]).isEmpty)
    }

    private func cluster(writing keys: String, options: String = "") -> Model {
        let writes = keys.map { "propose n1 put \($0) 1\n" }.joined()
        return modelAfter(
            "cluster nodes=5 ordered=on \(options)\ncampaign n1\nrun 60ms\n\(writes)run 3ms",
            size: Size(width: 80, height: 24))
    }

    @Test("the newest entries have commands, and the data is labeled and sorted")
    func commands() {
        var model = cluster(writing: "badce")
        model.perform("run 200ms")
        let text = screen(of: model).text
        #expect(text.contains("t1 t1 t1 a=1 t1 d=1 t1 c=1 t1 e=1"), "\(text)")
        #expect(text.contains("data: a=1 b=1 c=1 d=1 e=1"))
    }

    @Test("while a batch is replicated, no cell moves and the legend has the marks")
    func batch() throws {
        var model = cluster(writing: "abcdefgh")
        var plans: Set<[LogAxis.Column]> = []
        var explained: Set<String> = []
        for _ in 0..<20 {
            model.perform("run 2ms")
            model.playback.isPlaying = true
            let layout = try #require(model.layout)
            plans.insert(try #require(NodeTableView(model, layout)?.axis).columns)
            let (buffer, table) = (screen(of: model), try #require(layout.table))
            for mark in ["▒", "✓", "□"] where buffer.text(in: table).contains(mark) {
                #expect(buffer.text(in: layout.legend).contains(mark), "\(buffer.text)")
                explained.insert(mark)
            }
        }
        #expect(plans.count == 1 && explained.count == 3)
    }

    @Test("the legend gives an empty MsgAppend its own name")
    func messageName() throws {
        var model = cluster(writing: "a", options: "rules=tinykv heartbeat=90 election=100")
        model.perform("run until n1.commit == 7")
        model.perform("run 3ms")
        model.size = Size(width: 60, height: 24)
        let legend = screen(of: model).text(in: try #require(model.layout).legend)
        #expect(legend.contains("◄• MsgAppend") && !legend.contains("MsgHeartbeat"))
    }

    @Test("a one-way cut shows its direction")
    func oneWayCut() {
        var model = cluster(writing: "abcde")
        for line in ["cut n1 -> n2", "cut n3 -> n1", "run 50ms"] { model.perform(line) }
        let text = screen(of: model).text
        #expect(text.contains("n1→n2 cut") && text.contains("n3→n1 cut"), "\(text)")
    }
}
