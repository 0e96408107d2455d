import Narrators
import RaftSim
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import LinearUI
@testable import NodeTable
@testable import Panes
@testable import UIState
@testable import Visualizer

@Suite("The ballot grid")
struct BallotGridTests {
    private static let split =
        "cluster nodes=4 rules=paper latency=12ms; link n1 n2 latency=2ms; link n4 n3 latency=2ms;"
        + "campaign n1; campaign n4; run 40ms"

    private func model(_ script: String, width: Int = 120, height: Int = 40) -> Model {
        var model = modelAfter(
            script.replacing(";", with: "\n"), size: Size(width: width, height: height))
        model.state.pause()
        model.state.pin(.rows)
        return model
    }

    private func text(_ script: String) -> String { screen(of: model(script)).text }

    @Test("a split vote stays until the next leader is established, and going back restores it")
    func splitVote() throws {
        var model = model(Self.split, width: 80, height: 24)
        #expect(try model.ballot(of: 2, for: 1) == "● yes counted")
        #expect(try model.ballot(of: 2, for: 4) == "no voted n1")
        #expect(try model.ballot(of: 4, for: 4) == "●●○│○ can't win")
        model.perform("run until leader")
        let (moves, campaigns) = (model.history.moves, model.world.campaigns.all)
        #expect(try model.table.campaigns.contains { $0.outcome == .won })
        model.perform("run 20s")
        #expect(try model.table.campaigns == [])
        model.jump(toMove: moves)
        #expect(model.world.campaigns.all == campaigns)
    }

    @Test(
        "the grid and W take a lost request as final only without resends",
        arguments: ["on", "off"])
    func lostRequests(resend: String) throws {
        var model = model(
            "cluster nodes=3 rules=paper resend=\(resend); isolate n1; campaign n1; run 20ms")
        #expect(try model.ballot(of: 1, for: 1).hasSuffix("can't win") == (resend == "off"))
        press("W", on: &model)
        #expect(screen(of: model).text.contains("can no longer win") == (resend == "off"))
    }

    @Test("History does not give up a term that a resent request can still win")
    func resentAfterRestart() {
        var model = model(
            "cluster nodes=3 rules=paper resend=on; crash n3; campaign n1; campaign n2; run 40ms")
        #expect(!eventSentences(of: model).contains { $0.contains("nobody can win") })
        model.perform("restart n3")
        model.perform("run until leader")
        #expect(model.world.states.allSatisfy { $0.term == 1 })
    }

    @Test("identical campaigns share a column, also after a long jump")
    func repeated() {
        var model = model("campaign n1; run 60ms; isolate n5; run until n5.term == 40 within 20s")
        model.update(.goStart)
        model.update(.goTip)
        press("5lh", on: &model)
        #expect(screen(of: model).text.contains(/t(erm )?2–39/))
    }

    @Test("joint consensus has two tallies, and a learner is not asked")
    func joint() {
        let text = text(
            "cluster nodes=5 learners=n4,n5; campaign n1; run 60ms;"
                + "change n1 v4 r3 transition=explicit; run 100ms; campaign n4; run 4ms")
        #expect(text.contains(/○○│○\+●○│○ *\n.*lacks 2 old, 1 new/), "\(text)")
        #expect(text.contains(/n5 learner.*not a voter/))
    }

    @Test("enter opens a cell's request and reply, w explains the vote, and esc returns")
    func cursor() {
        var model = model(Self.split)
        press("3lh\n", on: &model)
        #expect(screen(of: model).text.contains(/RequestVote.*n1.*n3, and its reply m\d+/))
        press("⎋w", on: &model)
        #expect(
            model.state.explainedRow.map(model.state.headline)?.contains(
                "n3 refuses to vote for n1") == true)
        press("⎋", on: &model)
        #expect(model.history.isAtTip && model.state.selectedCampaign?.candidate == NodeID(1))
        #expect(LinearNodePresenter(model.state).nodes().last?.contains("n2, no: voted n1") == true)
    }

    @Test("a candidate without a column has its tally as its note, and gets one when selected")
    func tooManyCandidates() throws {
        let campaigns = (1...12).map { "campaign n\($0);" }.joined()
        var model = model("cluster nodes=63;" + campaigns + "run 3ms", width: 80, height: 24)
        #expect(try !model.table.campaigns.contains { $0.candidate == NodeID(12) })
        #expect(try model.note(of: 12).hasPrefix("1/63"))
        model.state.selectedNode = NodeID(12)
        #expect(try model.ballot(of: 12, for: 12) == "1/63")
    }

    @Test("a log gets what its lines support")
    func log() throws {
        let lines = [
            "STAT S1 role=candidate term=1 vote=S1", "SEND S1>S2 RV term=1 last=0/0",
            "STAT S2 role=follower term=1 vote=S3", "SEND S2>S1 RVR term=1 ok=0",
        ]
        let script =
            "raftarium 1\ncluster nodes=3 pace=observed names=S1,S2,S3\n"
            + lines.enumerated().map { "observe \($0 + 1) \"\($0) \($1)\"\n" }.joined() + "step 4\n"
        let walkthrough = try Walkthrough(SessionParser().parse(Array(script.utf8)))
        let text = screen(of: Model(walkthrough: walkthrough, size: Size(width: 120, height: 40)))
            .text
        #expect(text.contains(/S2 .* no .*\n.*applied \? +voted S3/))
        #expect(text.contains(/S3 .*answer unknown/) && text.contains("has at least 1"))
    }

    @Test(
        "the drawn cells and tallies match the record", arguments: [(80, 24), (100, 30), (120, 40)])
    func drawing(width: Int, height: Int) throws {
        var checked = 0
        for seed in sample(1, of: Array(1...6)) {
            var model = model(
                "cluster nodes=\(3 + seed) seed=\(seed) loss=15% latency=2ms..20ms; run 400ms;"
                    + "campaign n1; campaign n2; campaign n3", width: width, height: height)
            for _ in 0..<8 {
                model.perform("run 3ms")
                let (table, buffer) = (try model.table, screen(of: model))
                for column in table.right.votes.columns {
                    try check(column, table, buffer)
                    checked += 1
                }
            }
        }
        #expect(checked > 4)
    }

    private func check(_ column: VoteTable.Column, _ table: NodeTableView, _ buffer: ScreenBuffer)
        throws
    {
        let campaign: Campaign = column.campaign
        let votes: NodeSet = campaign.votes.granted
        for (node, _) in table.layout.nodes where table.rowEnds.voters.contains(node) {
            let cell: String = try table.words(of: node, in: column.columns, on: buffer)
            #expect(!cell.isEmpty, "\(buffer.text)")
            guard node != campaign.candidate else {
                let fraction: Int? = cell.firstMatch(of: /(\d)\/\d/).flatMap { Int($0.1) }
                #expect(fraction ?? cell.count { $0 == "●" } == votes.count, "\(buffer.text)")
                continue
            }
            #expect(cell.contains("●") == votes.contains(node), "\(buffer.text)")
            if case .no = campaign[node].answer { #expect(cell.hasPrefix("no"), "\(buffer.text)") }
        }
    }

    @Test("seven candidates at 80x24 have a tally each")
    func sevenCandidates() throws {
        let campaigns: String = (1...7).map { "campaign n\($0);" }.joined()
        let model = model("cluster nodes=7;" + campaigns + "run 3ms", width: 80, height: 24)
        for node in 1...7 { #expect(try model.ballot(of: node, for: node).hasPrefix("1/7")) }
    }

    @Test("in a narrow column, a refusal in flight does not read as not sent")
    func refusalInFlight() throws {
        let model = model(
            "cluster nodes=5 latency=10ms; campaign n1; run 99ms; crash n1;"
                + "campaign n2; campaign n3; campaign n4; campaign n5; run 15ms",
            width: 80, height: 24)
        #expect(try model.ballot(of: 3, for: 2) == "no (sent)")
    }

    @Test("three rivals at 80x24 have a column each, and each refusal has its reason")
    func threeRivals() throws {
        var model = model(
            "cluster nodes=5 latency=10ms; campaign n5; run 99ms; propose n5 put x 1; run 99ms;"
                + "crash n5; campaign n1; campaign n2; campaign n3", width: 80, height: 24)
        var (refusals, traveling) = (0, 0)
        for _ in 0..<8 {
            model.perform("run 3ms")
            let (table, buffer) = (try model.table, screen(of: model))
            #expect(table.campaigns.count == 3)
            for column in table.right.votes.columns {
                for (node, _) in table.layout.nodes {
                    let ballot: Ballot = column.campaign[node]
                    guard case .no(.votedFor(let rival))? = ballot.answer else { continue }
                    let cell: String = try table.words(of: node, in: column.columns, on: buffer)
                    let isTraveling: Bool = ballot.stage == .reply(.inFlight)
                    #expect(cell.contains("voted \(rival)"), "\(buffer.text)")
                    #expect(cell.contains(/sent|in flight/) == isTraveling, "\(buffer.text)")
                    refusals += 1
                    traveling += isTraveling ? 1 : 0
                }
            }
        }
        #expect(refusals > 8 && traveling > 0)
    }

    @Test("in the ballot grid, D and + act on the message, and x on the node")
    func ballots() throws {
        let start = "1e:run 2ms\n4l"
        let before: Model = modelAfter(keys: "", start: start)
        let message: Int = try #require(before.state.messageInFocus)
        #expect(screen(of: before).text.contains("a drop or delay m\(message)"))
        for keys in ["D", "aD", "a-"] {
            #expect(modelAfter(keys: keys, start: start).world.network.flight(message) == nil)
        }
        #expect(
            modelAfter(keys: "+", start: start).world.network.inFlightCount == before.world.network
                .inFlightCount + 1)
        #expect(!modelAfter(keys: "x", start: start).world.nodes[3].isUp)
    }
}
