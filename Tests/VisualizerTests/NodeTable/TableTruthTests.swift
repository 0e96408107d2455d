import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The table says nothing that belongs to another node, time or election")
struct TableTruthTests {
    private func model(_ script: String, width: Int = 80, height: Int = 24) -> Model {
        modelAfter(
            script.replacing("; ", with: "\n"), size: Size(width: width, height: height),
            layout: .rows)
    }

    @Test("entries of one index and term keep their own commands")
    func brokenLogMatching() throws {
        var model = model(
            "cluster nodes=4; break half-quorum; partition n1 n2; campaign n1; campaign n3",
            width: 120, height: 30)
        for command in ["run 60ms", "continue", "run 60ms", "continue", "run 60ms"] {
            model.acceptCommand(command)
        }
        for command in ["propose n1 put x 1", "propose n3 put y 2"] { model.acceptCommand(command) }
        let terms = [1, 3].map { model.world.state(of: NodeID($0)).term(at: 2) }
        #expect(terms == [1, 1])
        #expect(try model.band(of: 1).contains("x=1"))
        #expect(try !model.band(of: 3).contains("x=1"))
    }

    @Test(
        "a late answer names its own election",
        arguments: [
            ("cluster nodes=5 seed=7 prevote=on; run until sent MsgVote", ": yes"),
            (
                "cluster nodes=3 latency=5ms election=100; link n3 -> n1 latency=60ms; "
                    + "link n2 -> n1 latency=60ms; campaign n1; run 20ms; campaign n1; run 3ms",
                "term 1: yes"
            ),
        ])
    func lateAnswer(script: String, label: String) throws {
        var model: Model = model(script, width: 200, height: 36)
        let late = model.world.network.flightsInOrder.first { $0.message.kind.isResponse }
        model.selection.focus = .messages
        model.selection.message = try #require(late).number
        let text: String = screen(of: model).text(in: try #require(model.state.layout?.table))
        #expect(text.contains(label), "\(text)")
    }

    @Test("a ballot compares two logs as the voter saw them")
    func comparison() throws {
        var model = model(
            "cluster nodes=3 rules=paper election=1000; campaign n1; run 50ms; cut n1 -> n3; "
                + "propose n1 put x 1; run 30ms; crash n1; campaign n3; run 30ms",
            width: 120, height: 36)
        #expect(try model.band(of: 2).contains("no"))
        model.setUp("campaign n2\nrun until leader == n2")
        #expect(try model.band(of: 3).contains("< n2's"))
    }

    @Test("in Figure 8, an old ballot doesn't compare logs that have grown since")
    func staleComparison() throws {
        var model = model(
            """
            cluster nodes=5 rules=paper seed=1 election=1000 latency=5ms disk=1ms
            campaign n2; run 50ms; propose n2 put x 1
            run 200ms; campaign n1; run until leader == n1 within 50ms
            cut n1 -> n3; cut n1 -> n4; cut n1 -> n5
            propose n1 put x 2; run until n2.last == 2 within 50ms; run 2ms
            crash n1; heal; campaign n5
            run until leader == n5 within 50ms; isolate n5; propose n5 put x 3
            run 5ms; crash n5; heal
            restart n1; cut n1 -> n4; cut n1 -> n5
            campaign n1; run 30ms; campaign n1
            run until leader == n1 within 50ms; run until n3.last == 2 within 50ms; run 40ms
            cut n1 -> n2; cut n1 -> n3; propose n1 put x 4
            run 5ms; crash n1; restart n5
            heal; campaign n5; run 30ms
            """, width: 200, height: 50)
        let old = model.world.campaigns.all.last { $0.candidate == NodeID(1) && $0.outcome == .won }
        model.selection.select(campaign: try #require(old).id)
        #expect(try model.ballot(of: 3, for: 1).contains("yes"))
        #expect(try !model.band(of: 3).contains("< n1's"))
    }

    @Test("the loss of a vote request doesn't label the winner's messages")
    func lostRequest() throws {
        var model = model("cluster nodes=3 election=1000; campaign n1; run until sent MsgVote")
        let request = model.world.network.flightsInOrder.first { $0.message.to == NodeID(3) }
        model.setUp("drop m\(try #require(request).number)")
        #expect(try model.band(of: 3).contains("dropped"))
        model.setUp("run until sent MsgApp")
        #expect(try !model.wire(of: 3).contains(/dropped|lost/))
    }

    @Test("a shared lane is whole as far as a live wire uses it")
    func sharedLane() throws {
        var model = model("cluster nodes=5; campaign n1; run 60ms; partition n4 n5; run 30ms")
        model.glyphs = .ascii
        model.setUp("crash n3")
        #expect(try model.wire(of: 2).split(separator: "\n").map(\.first) == ["|", "+", ":"])
    }

    @Test("below a partition, every campaign that has a column has a title")
    func belowWall() throws {
        let model = model(
            "cluster nodes=5 seed=7; campaign n1; run 100ms; partition n4 n5; run 500ms")
        #expect(try model.table.campaigns.count == 1)
    }

    @Test("the full legend leaves the status line on the screen", arguments: 19...25)
    func fullLegend(height: Int) {
        var model = model("cluster nodes=7 rules=paper; campaign n1; run 60ms", height: height)
        press("K", on: &model)
        #expect(screen(of: model).text.contains("paper rules"))
    }

    @Test("a wider window never shows fewer commands", arguments: ["default", "tinykv"])
    func commands(rules: String) throws {
        let writes: String = "abcdefgh".map { "propose n1 put \($0) 1; " }.joined()
        var model = model(
            "cluster nodes=3 rules=\(rules); campaign n1; run 60ms; \(writes)run 200ms")
        let counts: [Int] = try stride(from: 80, through: 200, by: 2).map { width in
            model.size = Size(width: width, height: 24)
            return try model.band(of: 2).ranges(of: /[a-h]=1 *▉/).count
        }
        #expect(counts == counts.sorted() && counts.last == 8, "\(counts)")
    }

    @Test("a narrow cell has its key and no cut word, also with a term of two digits")
    func twoDigits() throws {
        let terms = String(repeating: "campaign n1; run 30ms; campaign n2; run 30ms; ", count: 6)
        let writes: String = "abcd".map { "propose n2 put \($0) 100; " }.joined()
        let band: String = try model(
            "cluster nodes=3 gc-limit=99; \(terms)\(writes)run 99ms", width: 140
        )
        .band(of: 1)
        #expect(
            band.contains("t12") && band.contains(/\ba\W+b\b/) && !band.contains("no…"), "\(band)")
    }

    @Test("at 80x24, a conflict has its key beside a longer log")
    func conflictBesideLongerLog() throws {
        let model = model(
            "cluster nodes=5 election=1000; campaign n3; run 50ms; propose n3 put a 1; "
                + "propose n3 put b 1; run 100ms; partition n1 n3; propose n3 put c 1; "
                + "campaign n2; run 50ms; propose n2 put d 1; run 60ms")
        let band: String = try model.band(of: 1)
        #expect(band.contains("c!"), "\(band)")
    }

    @Test("a one-way cut and a command that was forwarded over it each have their whole label")
    func cutAndForward() throws {
        let model = model(
            "cluster nodes=3; campaign n2; run 50ms; cut n1 -> n2; propose n1 put x 1; run 30ms",
            width: 100, height: 30)
        #expect(try model.note(of: 1) == "nothing to n2 x=1 forwarded")
    }

    @Test("a rejection in flight is drawn at a former leader that had a client's request")
    func rejectionAfterRequest() throws {
        var model = model(
            "cluster nodes=3 rules=paper ordered=on election=1000; campaign n2; run 50ms; "
                + "propose n2 put x 1; run 100ms; isolate n2; propose n2 put x 2; campaign n1; "
                + "run 50ms; propose n1 put y 4; propose n1 put y 5; run 100ms; crash n1; heal; "
                + "campaign n3; run until leader == n3")
        func isRejecting() -> Bool {
            model.world.network.flights.contains { $0.message.reject }
        }
        for _ in 0..<10 where !isRejecting() { press("s", on: &model) }
        try #require(isRejecting())
        #expect(try model.wire(of: 2).contains("◄ no"))
    }

    @Test("a conflict keeps its command in a row of one line")
    func conflictInOneLine() throws {
        let model = model(
            "cluster nodes=5 rules=paper election=1000; campaign n1; run 50ms; isolate n1; "
                + "propose n1 put x 1; campaign n2; run 50ms; propose n2 put x 2; run 50ms",
            height: 18)
        #expect(try model.band(of: 1).contains(/t1 x=1 *!/))
    }

    @Test("three rivals have their columns beside a leader")
    func rivalsOfLeader() throws {
        let model = model(
            "cluster nodes=5; campaign n4; run 99ms; campaign n1; campaign n3; campaign n5",
            width: 120, height: 40)
        let rivals: [NodeID] = try model.table.campaigns.map(\.candidate)
        #expect(rivals == [1, 3, 5].map { NodeID($0) })
        #expect(try model.card(of: 4).contains("LEADER"))
    }
}
