import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("Each mark of the table has one meaning")
struct TableMarkTests {
    private func model(_ script: String, nodes: Int = 5) -> Model {
        var model = modelAfter(script, nodes: nodes)
        model.state.pin(.rows)
        return model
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

    @Test("the cursor changes neither the fill nor the color of a cell")
    func cursor() throws {
        var model = model("campaign n1\nrun 100ms\nisolate n1\npropose n1 put x 1\nrun 10ms")
        let before = screen(of: model)
        model.look(at: .log(2))
        let table = try model.table
        let column = try #require(table.axis?.column(of: 2))
        let band = try #require(table.layout.band(of: NodeID(1)))
        let after = screen(of: model)
        for x in column.x..<column.end - 1 { #expect(after[x, band.wire] == before[x, band.wire]) }
        #expect(after[column.end - 1, band.wire].scalar == "◄")
        let name = try #require(table.point(of: NodeID(1)))
        #expect(after[name.x, name.y].modifiers.contains(.underlined))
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
        #expect(try model.band(of: 1).contains("!"))
        #expect(try model.note(of: 1).contains("will be overwritten"))
    }

    @Test("the heading says what is committed when the only node that knew it crashes")
    func forgottenCommit() throws {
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
        #expect(try model.heading.contains("entry 2 is committed"))
    }

    @Test("with three groups, a wall gives the size of each")
    func walls() {
        let text = screen(of: model("partition n1 | n2 n3 | n4 n5")).text
        #expect(text.contains("▲ 1 voter: no majority  ▼ 2 voters: no majority"))
        #expect(text.contains("▲ 2 voters: no majority  ▼ 2 voters: no majority"))
    }

    @Test("K shows the full legend, then hides it with the key hints, and then brings both back")
    func legend() throws {
        var model = modelWithLeader()
        model.handle(.resize(Size(width: 120, height: 36)))
        let rows = try model.table.layout.nodes.map(\.band.rows)
        func text() -> String {
            model.state.clearNotice()
            return screen(of: model).text
        }
        #expect(text().contains("t1  committed") && !text().contains("entry's term"))
        press("K", on: &model)
        #expect(text().contains("t1  committed") && text().contains("entry's term"))
        #expect(try model.table.layout.nodes.map(\.band.rows) == rows)
        press("K", on: &model)
        #expect(!text().contains("t1  committed") && !text().contains("space play"))
        press("K", on: &model)
        #expect(text().contains("t1  committed") && text().contains("space play"))
    }

    @Test("what a focus does not name turns gray but keeps its fill, until the cursor moves")
    func focus() throws {
        var model = modelWithLeader("propose n1 put x 1\nrun 100ms\nfocus n2 log 2")
        let table = try #require(model.state.layout.flatMap { NodeTableView(model.state, $0) })
        let (axis, buffer) = (try #require(table.axis), screen(of: model))
        for (node, index) in [(2, 2), (2, 1), (3, 2)] {
            let cell = buffer[axis.middle(of: index), try #require(table.point(of: NodeID(node))).y]
            let isNamed: Bool = node == 2 && index == 2
            #expect(cell.modifiers.fill == .deep)
            #expect((cell.style == .term(1)) == isNamed)
        }
        press("x", on: &model)
        #expect(model.state.focusedPage == nil)
    }

    private func cluster(writing keys: String, options: String = "") -> Model {
        let writes = keys.map { "propose n1 put \($0) 1\n" }.joined()
        return modelAfter(
            "cluster nodes=5 ordered=on \(options)\ncampaign n1\nrun 60ms\n\(writes)run 3ms",
            size: Size(width: 80, height: 24))
    }

    @Test("narrow cells have their keys, and the data is sorted")
    func commands() throws {
        var model = cluster(writing: "badce")
        model.perform("run 200ms")
        #expect(
            try model.band(of: 2).contains(#/ b. a. d. c. e/#), "\(screen(of: model).text)")
        model = cluster(writing: "ba")
        model.perform("run 200ms")
        model.size = Size(width: 120, height: 36)
        #expect(try model.note(of: 2) == "data: a=1 b=1")
    }

    @Test("the data line names the same keys after the leader has crashed")
    func dataWithoutLeader() throws {
        // n1 misses the writes, so its log can't say which keys are the newest.
        let writes = "abcdefghijklmnopqrstuvwxyz".map { "propose n2 put \($0) 1\n" }.joined()
        var model = model("campaign n2\nrun 50ms\ncrash n1\n\(writes)run 300ms")
        model.handle(.resize(Size(width: 200, height: 50)))
        press("3", on: &model)
        func dataLine() throws -> Substring {
            try #require(model.note(of: 3).firstMatch(of: /(\w=1 ?)+/)).0
        }
        let before = try dataLine()
        #expect(before.contains("z=1"))
        model.setUp("crash n2")
        #expect(model.world.leader == nil)
        #expect(try dataLine() == before)
    }

    @Test("while a batch is replicated, no cell moves")
    func batch() throws {
        var model = cluster(writing: "abcdefgh")
        var plans: Set<[LogAxis.Column]> = []
        for _ in 0..<20 {
            model.perform("run 2ms")
            plans.insert(try #require(try model.table.axis).columns)
        }
        #expect(plans.count == 1)
    }

    @Test("an empty MsgAppend has its own name")
    func messageName() throws {
        var model = cluster(writing: "a", options: "rules=tinykv heartbeat=90 election=100")
        model.perform("run until n1.commit == 7")
        model.perform("run 3ms")
        model.size = Size(width: 60, height: 24)
        let text = screen(of: model).text
        #expect(text.contains("MsgAppend") && !text.contains("MsgHeartbeat"), "\(text)")
    }

    @Test("a one-way cut shows its direction")
    func oneWayCut() throws {
        var model = cluster(writing: "abcde")
        for line in ["cut n1 -> n2", "cut n3 -> n1", "run 50ms"] { model.setUp(line) }
        #expect(try model.band(of: 2).contains("nothing from n1"))
        #expect(try model.band(of: 3).contains("nothing to n1"))
    }
}
