import Narrators
import RaftSim
import Scenes
import TerminalUI
import TestSupport
import Testing

@testable import Controls
@testable import NodeRing
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

@Suite("A label has one reading, and is true")
struct LabelTests {
    private func model(_ script: String, width: Int = 80, height: Int = 24) -> Model {
        var model = modelAfter(
            script.replacing("; ", with: "\n"), size: Size(width: width, height: height),
            layout: .rows)
        model.preferences.hasTints = true
        model.state.clearNotice()
        return model
    }

    private func status(of model: Model) throws -> String {
        screen(of: model).text(in: try #require(model.state.layout).status)
    }

    @Test("a refusal of an old term names the term, and not the log")
    func oldTerm() throws {
        var model = model(
            "cluster nodes=3 rules=paper latency=5ms election=1000; campaign n1; run 60ms; "
                + "isolate n1; campaign n2; run 60ms; heal; propose n1 put x 1", width: 120,
            height: 36)
        model.state.selectedNode = NodeID(1)
        var seen = ""
        for _ in 0..<14 {
            model.setUp("run 1ms")
            seen += try model.wire(of: 3)
        }
        #expect(seen.contains("no, term is 2") && !seen.contains("no match"), "\(seen)")
    }

    @Test("a candidate's tally says why it lacks its own vote")
    func ownVote() throws {
        let model = model("cluster nodes=3 disk=20ms; campaign n2")
        #expect(try model.ballot(of: 2, for: 2).contains(/○○│○ .*vote → disk/))
    }

    @Test("beside its disc, a crashed leader says that it has crashed")
    func crashedLeader() throws {
        var model = model("cluster nodes=5; campaign n1; run 60ms; propose n1 put x 1; crash n1")
        model.selection.picture = .ring
        let text: String = screen(of: model).text(in: try model.ring.seating.area)
        #expect(text.contains("crashed"), "\(text)")
        #expect(!text.contains("outcome unknown") || text.contains("x=1"), "\(text)")
    }

    @Test("a stale leader that has one line beside its disc says that it can't commit")
    func staleLeader() throws {
        var model = model(
            "cluster nodes=5 election=1000; campaign n2; run 60ms; partition n1 n2; "
                + "propose n2 put x 1; campaign n4; run 100ms")
        model.selection.picture = .ring
        let text: String = screen(of: model).text(in: try model.ring.seating.area)
        #expect(text.contains("can't commit"), "\(text)")
    }

    @Test("a leader doesn't wait for nodes that are in a later term")
    func followersInLaterTerm() throws {
        let start = "cluster nodes=3 election=1000 latency=5ms disk=1ms; campaign n1; run 60ms; "
        let calm = model(start + "propose n1 put x 1; run 3ms")
        #expect(screen(of: calm).text.contains("needs 1 more"))
        let deposed = model(
            start + "isolate n1; campaign n2; run 10ms; heal; propose n1 put x 1")
        #expect(deposed.world.states.map(\.term) == [1, 2, 2])
        #expect(screen(of: deposed).text.contains("can't commit"), "\(screen(of: deposed).text)")
    }

    private static let tinyKV =
        "cluster nodes=5 seed=63 gc-limit=10 ordered=on engine=11 rules=tinykv; "
        + "run until leader; run 80ms; propose leader put name ada; run 80ms; "

    @Test("the bracket of an entry in memory is named, also at the end of the grid")
    func memory() throws {
        let model = model(Self.tinyKV + "propose leader put city rome; run 7ms")
        #expect(try model.band(of: 2).contains("memory"), "\(screen(of: model).text)")
    }

    @Test("the vote table leaves the logs the room to do without a gap for one entry")
    func gapBesideVotes() {
        let model = model(
            Self.tinyKV + "crash leader; timers align; run until sent MsgVoteResp; run 3ms",
            width: 100, height: 30)
        let text: String = screen(of: model).text
        #expect(text.contains("for n5") && !text.contains("…"), "\(text)")
    }

    @Test("a received snapshot keeps its name when entries follow it")
    func receivedSnapshot() throws {
        let writes: String = (1...12).map { "propose n1 put x \($0); run 30ms; " }.joined()
        let model = model(
            "cluster nodes=3 gc-limit=10; campaign n1; run 60ms; crash n3; \(writes)run 300ms; "
                + "restart n3; run 300ms; propose n1 put y 1; run 200ms", width: 120, height: 36)
        #expect(try model.band(of: 3).contains("snapshot"), "\(screen(of: model).text)")
        #expect(try model.band(of: 2).contains("compacted"), "\(screen(of: model).text)")
    }

    @Test("a leader's tally is about the headline's entry", .slow, arguments: sample(2, of: 1...12))
    func tallyOfHeadline(seed: Int) throws {
        var model = model("cluster nodes=5 seed=\(seed); run 400ms")
        var tallies = 0
        for keys in ["P"] + Array(repeating: "s", count: 6) + ["P"]
            + Array(repeating: ":run 2ms\n", count: 12)
        {
            press(keys, on: &model)
            let scene: Scene = try model.table.scene
            guard let entry = scene.headlineEntry, let leader = scene.leaders.first,
                let tally = scene.tally(ofLeader: leader),
                entry.index > scene[leader].status.commit ?? 0
            else { continue }
            #expect(tally.subject == .entry(entry.index))
            #expect(try model.note(of: Int(leader.rawValue)).contains(/(entry |#)\d+/))
            tallies += 1
        }
        #expect(tallies > 0)
    }

    @Test("the writes that wait include those of a workload's client")
    func waitingWrites() throws {
        let model = model(
            "cluster nodes=3; campaign n1; run 60ms; client c1 put x 1; run 30ms; isolate n1; "
                + "client c1 put x 2; run 10ms; propose n1 put y 1; propose n1 put z 1; run 10ms")
        let leader: NodeState = model.world.state(of: NodeID(1))
        let open: Int = try #require(leader.lastIndex) - #require(leader.commit)
        #expect(try model.note(of: 1).contains("\(open) writes wait") && open == 3)
    }

    @Test("a write with a generated key leaves its command to the inspector")
    func generatedKeys() throws {
        let model = model(
            "cluster nodes=3; campaign n1; run 60ms; workload clients=1 puts=100%; run 40ms",
            width: 200, height: 50)
        try #require(model.world.longestLog > 1)
        #expect(try !model.band(of: 2).contains(/▉ *c1\//))
    }

    @Test("the votes of a won election don't return after a crash", arguments: ["n1", "n2"])
    func endedElection(node: String) throws {
        let model = model(
            "cluster nodes=3 rules=paper; campaign n1; run 20ms; crash \(node); run 1ms")
        try #require(model.world.campaigns.latest(of: NodeID(1))?.outcome == .won)
        #expect(try model.table.campaigns.isEmpty)
    }

    @Test("lost messages get only the rows that messages in flight leave")
    func waitingBeforeLost() throws {
        var model = model(
            "cluster nodes=7 latency=20ms election=1000; campaign n1; run 100ms; partition n1 n2; "
                + "propose n1 put x 1; run 60ms; campaign n5; campaign n3; run 3ms",
            width: 120, height: 36)
        press("r", on: &model)
        let text: String = screen(of: model).text
        try #require(model.world.network.numbersInFlight.count > 8)
        #expect(text.contains("RequestVote") && !text.contains(/m\d+ .* lost/), "\(text)")
    }

    @Test(
        "the status line says what is unusual",
        arguments: [
            ("workload clients=1 puts=100% rate=20/s", "steady traffic"),
            ("disk n1 latency=5s", "stalled disk on n1"),
            ("disk n2 latency=30ms", "slow disk on n2"),
            ("disk n3 full", "full disk on n3"),
        ])
    func unusual(command: String, words: String) throws {
        let start = "cluster nodes=3; campaign n1; run 60ms"
        #expect(try status(of: model("\(start); \(command)", width: 120)).contains(words))
        let usual: String = try status(of: model(start, width: 120))
        #expect(!usual.contains(/traffic|disk|rules|recording|limit/), "\(usual)")
    }
}
