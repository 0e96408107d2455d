import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import NodeTable
@testable import Visualizer

@Suite("Each mark of the table has one meaning")
struct TableMarkTests {
    private func model(_ script: String, nodes: Int = 5) -> Model {
        var model = modelAfter(script, nodes: nodes)
        model.pin(.rows)
        return model
    }

    private func line(of node: Int, _ line: Int = 0, in model: Model) throws -> String {
        let table = try #require(model.layout.flatMap { NodeTableView(model, $0) })
        let y = try #require(table.point(of: NodeID(node))).y + line
        return screen(of: model).text(in: Rect(x: 0, y: y, width: model.size.width, height: 1))
    }

    @Test("the crash key is echoed without its option", arguments: [("x", "n1"), ("2x", "n2")])
    func crashEcho(keys: String, node: String) {
        var model = model("campaign n1\nrun 100ms")
        press(keys, on: &model)
        #expect(model.input.notice?.text == "crash \(node)")
    }

    @Test("a card that is too small ends with a whole sentence, and without a part of its list")
    func card() {
        let text = ["Entry 2", "It is committed. Every later leader has it.", "Nodes:", "n1", "n2"]
        func lines(_ height: Int) -> [String] {
            CardView.fitting(text, in: Size(width: 30, height: height), .unicode)
        }
        #expect(lines(2) == ["Entry 2", "It is committed."])
        #expect(lines(5) == lines(3) && lines(3).last == "leader has it.")
        #expect(lines(6).last == "n2")
    }

    @Test("a leader that has stepped down has no double wire")
    func formerLeader() throws {
        let script = "campaign n1\nrun 100ms\ncampaign n2\nrun until n1.role == follower"
        let model = model(script)
        for line in 0...1 { #expect(try !self.line(of: 1, line, in: model).contains("═")) }
    }

    @Test("the cursor changes neither the fill nor the color of a cell or a name")
    func cursor() throws {
        var model = model("campaign n1\nrun 100ms\nisolate n1\npropose n1 put x 1\nrun 10ms")
        let before = screen(of: model)
        model.look(at: .log(2))
        let table = try #require(model.layout.flatMap { NodeTableView(model, $0) })
        let (axis, name) = (try #require(table.axis), try #require(table.point(of: NodeID(1))))
        let after = screen(of: model)
        for x in axis.left(of: 2)..<axis.right(of: 2) {
            #expect(after[x, name.y] == before[x, name.y])
        }
        #expect(after[axis.left(of: 2) - 1, name.y].scalar == "►")
        #expect(after[name.x, name.y].style == .cursor)
    }

    @Test("without a leader, entries that differ from committed ones are marked")
    func staleSuffix() throws {
        let model = model(
            """
            campaign n1
            run 100ms
            isolate n1
            propose n1 put x 1
            run 10ms
            crash n1
            campaign n2
            run 100ms
            crash n2
            """)
        #expect(model.world.leader == nil)
        #expect(try line(of: 1, in: model).contains("!"))
        #expect(screen(of: model).text.contains("conflicts with committed entries"))
    }

    @Test("entries stay under the committed bracket when the only node that knew it crashes")
    func forgottenCommit() {
        let model = model(
            """
            cluster nodes=3 rules=paper seed=1 latency=5ms disk=1ms
            campaign n1
            run until leader
            propose n1 put x 1
            propose n1 put y 1
            run until n1.commit == 2
            crash n1
            """)
        #expect(model.world.states.allSatisfy { $0.commit == 0 })
        #expect(screen(of: model).text.contains(/committed ─{8}┤/))
    }

    @Test("with three groups, a wall gives the size of each")
    func walls() {
        let text = screen(of: model("partition n1 | n2 n3 | n4 n5")).text
        #expect(text.contains("groups of 1, 2 and 2 voters"))
    }

    @Test("a node has one timer bar, setup is not history, and K hides the legend and the hints")
    func calm() throws {
        var model = model("link n1 n2 latency=3ms")
        #expect(
            try !line(of: 1, in: model).contains("■") && line(of: 1, 1, in: model).contains("■"))
        model.clearNotice()
        let shown = screen(of: model).text
        #expect(shown.contains("nothing has happened yet"))
        #expect(model.layout?.legend.isEmpty == false && shown.contains("space play"))
        press("K1", on: &model)
        let hidden = screen(of: model).text
        #expect(model.layout?.legend.isEmpty == true && !hidden.contains("space play"))
    }

    @Test("what a focus does not name turns gray but keeps its fill, until the cursor moves")
    func focus() throws {
        var model = modelWithLeader("propose n1 put x 1\nrun 100ms\nfocus n2 log 2")
        let table = try #require(model.layout.flatMap { NodeTableView(model, $0) })
        let (axis, buffer) = (try #require(table.axis), screen(of: model))
        for (node, index) in [(2, 2), (2, 1), (3, 2)] {
            let cell = buffer[axis.middle(of: index), try #require(table.point(of: NodeID(node))).y]
            #expect(cell.modifiers.contains(.solid))
            #expect((cell.style == .term(1)) == (node == 2 && index == 2))
        }
        press("x", on: &model)
        #expect(model.focusedPage == nil)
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

    @Test("the data line names the same keys after the leader has crashed")
    func dataWithoutLeader() throws {
        // n1 misses the writes, so its log can't say which keys are the newest.
        let writes = "abcdefghijklmnopqrstuvwxyz".map { "propose n2 put \($0) 1\n" }.joined()
        var model = model("campaign n2\nrun 50ms\ncrash n1\n\(writes)run 300ms")
        func dataLine() throws -> Substring {
            try #require(model.band(of: 3).firstMatch(of: /data:( \w=1)+/)).0
        }
        let before = try dataLine()
        #expect(before.contains("z=1"))
        model.setUp("crash n2")
        #expect(model.world.leader == nil)
        #expect(try dataLine() == before)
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
        for line in ["cut n1 -> n2", "cut n3 -> n1", "run 50ms"] { model.setUp(line) }
        let text = screen(of: model).text
        #expect(text.contains("n1→n2 cut") && text.contains("n3→n1 cut"), "\(text)")
    }
}
