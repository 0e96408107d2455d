import TestSupport
import Testing

@testable import RaftSim

@Suite("An observed cluster")
struct ObservationTests {
    /// A leader that shortens its log, among three servers that log different amounts of state.
    static let text = """
        raftarium 1
        cluster nodes=3 pace=observed names=S0,S1,S2
        observe 3 "397 STAT S1 role=C term=1 vote=S1 log=..0 commit=0 applied=0"
        observe 4 "397 SEND S1>S2 RV id=2 term=1 last=0/0"
        observe 5 "398 RECV S1>S2 RV id=2 term=1 last=0/0"
        observe 6 "398 STAT S2 role=F term=1 vote=S1"
        observe 7 "399 START S1 index=2 term=1 cmd=8a3f"
        observe 8 "400 STAT S1 role=L term=1 vote=S1 log=1:1..2 commit=1 applied=0"
        observe 9 "401 STAT S1 role=L term=1 vote=S1 log=1:1..1 commit=4"
        observe 9 "401 BREACH S1 leaderAppendsOnly S1 shortened its log."
        observe 10 "402 a word of the lab"
        observe 11 "403 KILL S1"

        """

    private static func walk(_ text: String, isRecorded: Bool = false) throws -> Walkthrough {
        try Walkthrough(try Session(script: text), isRecorded: isRecorded)
    }

    private static func world(after steps: Int) throws -> Simulation {
        let walkthrough = try walk(text + "step \(steps)\n")
        return try #require(walkthrough.runner.history).world
    }

    @Test("each log line is one step, and updates the state that it reports")
    func states() throws {
        let world = try Self.world(after: 6)
        #expect(world.steps == 6)
        #expect(world.now == VirtualTime(microseconds: 400_000))
        let leader = NodeState(world.nodes[1])
        #expect(world.leader == NodeID(2))
        #expect((leader.term, leader.vote, leader.commit) == (1, NodeID(2), 1))
        #expect(leader.knownLog.last == Position(index: 2, term: 1))
        #expect(leader.knownLog[2].payload == Array("8a3f".utf8))
        #expect(world.logLine(ofStep: 6)?.number == 8)
    }

    @Test("fields that the log omits are unknown")
    func unknown() throws {
        let world = try Self.world(after: 6)
        #expect(NodeState(world.nodes[0]).known == [])
        #expect(NodeState(world.nodes[2]).known == [.role, .term, .vote])
        #expect(NodeState(world.nodes[1]).known == KnownFields.all.subtracting(.inside))
    }

    @Test("unknown fields are null in JSON")
    func reports() throws {
        let line = WorldReport.line(
            command: "step", error: nil, world: try Self.world(after: 6), events: Window()[...])
        let silent =
            #"{"id":1,"alive":true,"role":null,"term":null,"vote":null,"lead":null,"#
            + #""commit":null,"applied":null,"firstIndex":null,"lastIndex":null,"#
            + #""snapIndex":null,"snapTerm":null,"#
        #expect(line.contains(silent))
        #expect(line.contains(#""role":"follower","term":1,"vote":2,"lead":null,"commit":null,"#))
        #expect(line.contains(#""transferee":0,"log":null,"progress":[],"reads":[]}"#))
        let sent = WorldReport.line(
            command: "step", error: nil, world: try Self.world(after: 2), events: Window()[...])
        #expect(sent.contains(#""type":"MsgVote","from":2,"to":3,"term":1,"logTerm":0,"#))
        #expect(sent.contains(#""snapshot":null,"logged":"SEND S1>S2 RV id=2 term=1 last=0/0"}"#))
    }

    @Test("a message is in flight until its arrival is logged")
    func messages() throws {
        #expect(try Self.world(after: 2).network.inFlightCount == 1)
        #expect(try Self.world(after: 3).network.inFlightCount == 0)
    }

    @Test("a violation is recorded and does not halt the simulation")
    func violations() throws {
        let world = try Self.world(after: 10)
        #expect(world.steps == 10)
        #expect(world.missteps.map(\.violatedRule) == [.leaderAppendOnly])
        #expect(world.missteps.first?.node == NodeID(2))
        #expect(world.violation == nil)
        #expect(NodeState(world.nodes[1]).commit == 4)
        #expect(!world.nodes[1].isUp)
    }

    @Test("time travel restores earlier and later steps")
    func travel() throws {
        var history = try #require(try Self.walk(Self.text + "step 10\n").runner.history)
        for step in [3, 9, 1, 6] {
            history.go(toStep: step)
            #expect(history.world.digest == (try Self.world(after: step).digest))
        }
    }

    @Test(
        "commands that modify the cluster are refused and have no effect",
        arguments: ["crash n1", "propose n2 put x 1", "cut n1 n2", "set loss=5%", "continue"])
    func refusals(line: String) throws {
        let walkthrough = try Self.walk(Self.text + "step 4\n\(line)\n")
        #expect(walkthrough.refusals.map(\.reason) == [.onlyWatched])
        let world = try #require(walkthrough.runner.history).world
        #expect(world.digest == (try Self.world(after: 4).digest))
    }

    @Test("display options can be changed")
    func displayOptions() throws {
        #expect(try Self.walk(Self.text + "set words=etcd\n").refusals.isEmpty)
    }

    @Test("its recording replays")
    func recording() throws {
        var runner = try Self.walk(Self.text + "step 10\n", isRecorded: true).runner
        runner.noteProgress(now: true)
        let text = runner.takeRecord().map { $0 + "\n" }.joined()
        let again = try #require(try Self.walk(text).runner.history)
        #expect(again.world.digest == runner.history?.world.digest)
        #expect(again.world.setup.names == ["S0", "S1", "S2"])
    }

    @Test("new log lines can arrive during viewing")
    func arrivals() throws {
        var runner = try Self.walk(Self.text + "step 10\n").runner
        #expect(runner.history?.stepForward() == false)
        let line = SessionLine(.observe(line: 12, "500 BOOT S1"))
        #expect(runner.run(line).refusal == nil)
        #expect(runner.history?.stepForward() == true)
        #expect(runner.history?.world.nodes[1].isUp == true)
        // Earlier steps are still available.
        runner.history?.go(toStep: 9)
        #expect(runner.history?.world.nodes[1].isUp == true)
        runner.history?.go(toStep: 10)
        #expect(runner.history?.world.nodes[1].isUp == false)
    }

    @Test("implausible logs are accepted without a trap")
    func claims() throws {
        let logs = [
            "log=1:1..999999999999", "log=5:2..4", "log=..7 snap=7/3", "log=9:3..9 snap=8/3",
            "log=1:1..3", "log=2:1,3:9..3", "last=4/2", "log=1:1..2 commit=99 applied=100",
        ]
        let lines = (logs + logs.reversed() + logs).enumerated().map { place, log in
            "observe \(place) \"\(place) STAT S1 role=L term=\(place % 3) \(log)\"\n"
        }
        let text = "raftarium 1\ncluster nodes=2 pace=observed names=S1,S2\n" + lines.joined()
        let history = try Self.walk(text + "step 100\n").runner.history
        #expect(history?.stepCount == lines.count)
    }
}
