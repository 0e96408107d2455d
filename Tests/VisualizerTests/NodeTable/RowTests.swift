import RaftSim
import Scenes
import TerminalUI
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("The rows stay the debugger")
struct RowTests {
    private func model(_ script: String, width: Int = 80, height: Int = 24) -> Model {
        var model = modelAfter(
            script.replacing("; ", with: "\n"), size: Size(width: width, height: height),
            layout: .rows)
        model.preferences.hasTints = true
        return model
    }

    private func writes(_ count: Int, at node: String = "n1") -> String {
        (1...count).map { "propose \(node) put k \($0); " }.joined()
    }

    private func cardCell(of node: Int, in model: Model) throws -> Cell {
        let name: Point = try #require(model.table.point(of: NodeID(node)))
        return screen(of: model)[name.x, name.y]
    }

    @Test("at 80x24, nine entries have a cell each beside a tally")
    func nineEntries() throws {
        let model = model("cluster nodes=5; campaign n1; run 60ms; \(writes(8))run 2ms")
        #expect(try model.table.axis?.isWhole == true)
        #expect(try model.note(of: 1).hasPrefix("●○○│○○ entry 2 needs 2 more"))
    }

    @Test("logs that end at different places each keep a cell for their last entry")
    func logEnds() throws {
        let model = model(
            "cluster nodes=5 gc-limit=999; campaign n1; run 60ms; \(writes(11))run 99ms; crash n5; "
                + "\(writes(9))run 99ms; crash n4; \(writes(30))run 200ms")
        let ruler: [Substring] = try model.heading.split(separator: " ")
        #expect(["12", "21", "51"].allSatisfy(ruler.contains), "\(ruler)")
    }

    @Test("a card of one line has room for a long term")
    func longTerm() throws {
        let model = model(
            "cluster nodes=3 seed=3 tick=1ms; crash n2; crash n3; run 25s", height: 12)
        #expect(try model.card(of: 1).contains(/t1\d{3}\b/))
    }

    @Test("the ruler marks indexes that no log holds")
    func gap() throws {
        let model = model(
            "cluster nodes=3 gc-limit=10; campaign n1; run 60ms; crash n3; \(writes(30))run 500ms")
        #expect(try model.heading.contains(/\ 1 +… +\d\d/))
    }

    @Test("a narrow cell says that it is a change of members or a compaction")
    func specialEntries() throws {
        let demoted = model(
            "cluster nodes=3; campaign n1; run 60ms; \(writes(7))run 99ms; change n1 l3; run 99ms",
            width: 120)
        #expect(try demoted.band(of: 1).contains(" C"))
        let compacting = model(
            "cluster nodes=3 rules=tinykv gc-limit=10; campaign n1; run 60ms; \(writes(10))"
                + "run until n1.last == 17", width: 120)
        #expect(try compacting.band(of: 1).contains("gc"))
    }

    @Test("a frozen node keeps its role")
    func frozen() throws {
        let model = model("cluster nodes=3; campaign n1; run 60ms; freeze n1; run 600ms")
        #expect(try model.card(of: 1).contains(/stale.*frozen/))
    }

    @Test("a node that has violated an invariant is red, and no other is")
    func violation() throws {
        var model = model("cluster nodes=3; break double-vote; campaign n1; campaign n2")
        model.acceptCommand("run until violation")
        let culprit: NodeID = try #require(model.world.violation).node
        for node in 1...3 {
            let isRed: Bool = try cardCell(of: node, in: model).style == .logConflict
            #expect(isRed == (NodeID(node) == culprit))
            #expect(try model.card(of: node).hasPrefix("!") == isRed)
        }
    }

    @Test("five candidates have five colors, and each keeps its color in the next term")
    func colors() throws {
        let campaigns: String = [4, 1, 5, 2, 3].map { "campaign n\($0); " }.joined()
        var model = model("cluster nodes=5 rules=paper election=1000; \(campaigns)run 50ms")
        func colors() throws -> [StyleRole] {
            try (1...5).map { try cardCell(of: $0, in: model).style }
        }
        let before: [StyleRole] = try colors()
        #expect(Set(before).count == 5)
        for node in [2, 3, 1, 5, 4] { model.setUp("campaign n\(node)") }
        #expect(try colors() == before)
    }

    @Test("a candidate that is cut off has a tally, while the leader's side keeps its notes")
    func cutOffCandidate() throws {
        let model = model(
            "cluster nodes=5; campaign n1; run 60ms; partition n4 n5; campaign n4; run 40ms; "
                + "propose n1 put x 1; run 2ms")
        #expect(try model.ballot(of: 4, for: 4).hasPrefix("●●○│○○"))
        #expect(try model.note(of: 1).contains("entry 2"))
        #expect(try model.table.rowEnds.voters == [NodeID(4), NodeID(5)])
    }

    @Test("a failed campaign leaves the table once there is a leader")
    func endedCampaign() throws {
        let model = model(
            "cluster nodes=3 latency=5ms; link n1 n3 latency=1ms; campaign n1; campaign n2; "
                + "run until n2.role == follower")
        #expect(model.world.campaigns.all.contains { $0.outcome == .ended })
        #expect(try !model.table.campaigns.contains { $0.outcome == .ended })
    }

    @Test("a new leader's votes give way to its tally once a follower has its entry")
    func newLeader() throws {
        var model = model("cluster nodes=3 disk=20ms; campaign n1; run until leader")
        #expect(try model.ballot(of: 1, for: 1).hasSuffix("elected"))
        model.setUp("run until n2.last == 1\nrun 1ms")
        #expect(try model.table.campaigns == [] && model.note(of: 1).contains("entry 1"))
    }

    @Test("no timer has digits while a refusal is about to reset one")
    func countdowns() throws {
        var model = model("cluster nodes=3 seed=7; timers align", width: 120, height: 36)
        press("ss", on: &model)
        #expect(model.world.isCandidateAboutToGiveUp)
        for node in 1...3 { #expect(try !model.card(of: node).contains(" ms")) }
    }

    @Test("a repair has the probe and nextIndex below their cells, and both indexes in words")
    func repair() throws {
        let model = model(
            "cluster nodes=3 election=1000; campaign n1; run 60ms; isolate n1; \(writes(2))"
                + "campaign n2; run 60ms; \(writes(2, at: "n2"))run 60ms; heal; campaign n3; "
                + "run until n1.term == 3; run until sent MsgApp from n3 to n1; run 1ms")
        #expect(try model.band(of: 1).contains(/t\d\?.*↑/))
        #expect(try model.note(of: 1).contains(/match(Index)? 0,? next(Index)? \d/))
    }

    @Test("a snapshot's bar is empty at first, and its note leaves some time after it is loaded")
    func snapshot() throws {
        var model = model(
            "cluster nodes=3 gc-limit=10 chunk=16B bandwidth=20KiB; campaign n1; run 60ms; "
                + "crash n3; \(writes(12))run 900ms; restart n3; run until transfers == 1")
        #expect(try model.band(of: 3).contains("□□") && !model.band(of: 3).contains("■"))
        model.setUp("run until n3.applied >= 12\nrun 30ms")
        #expect(try model.note(of: 3).contains(/load|install/))
        model.setUp("run 1s")
        #expect(try !model.note(of: 3).contains(/snapshot|load/))
        #expect(
            try model.band(of: 3).contains("snapshot") && model.band(of: 1).contains("compacted"))
    }
}
