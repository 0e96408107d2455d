import TestSupport
import Testing

@testable import RaftSim

@Suite("Engine 11")
struct EleventhEngineTests {
    private func run(_ options: String, _ lines: String) throws -> Walkthrough {
        try Walkthrough(
            script: "raftarium 1;cluster nodes=3 seed=1 \(options);\(lines)".replacing(
                ";", with: "\n"))
    }

    private func world(_ options: String, _ lines: String) throws -> Simulation {
        try #require(try run(options, lines).runner.history?.world)
    }

    /// Ends when n3 has accepted a snapshot through index 8.
    private let snapshot =
        "campaign n1;run 50ms;isolate n3;propose n1 put x 1;propose n1 put y 2;run 50ms;"
        + "compact n1 7;heal;run until n3.commit == 8"

    @Test("an old script under TinyKV's rules gets it only by name, and keeps it when it is tidied")
    func choice() throws {
        for (options, engine) in [
            ("rules=tinykv", Engine.tenth), ("rules=tinykv engine=11", .eleventh),
            ("rules=paper", .newest),
        ] {
            let script = try run(options, "step 1")
            #expect(script.runner.history?.world.setup.engine == engine)
            #expect(script.tidied()?.engine == engine)
        }
    }

    @Test(
        "other rule sets and asynchronous storage keep their course",
        arguments: ["start=5/5", "rules=tinykv async=on", "rules=tinykv writes=2"])
    func sameCourse(_ options: String) throws {
        let events = try [10, 11].map { engine in
            let script = try run("\(options) engine=\(engine)", snapshot + ";run 50ms")
            return try #require(script.runner.history).events.map { "\($0.time) \($0.kind)" }
        }
        #expect(events[0] == events[1])
    }

    @Test("a crash between a snapshot's two writes is repaired")
    func crashAfterLoad() throws {
        let lines = snapshot + ";crash n3 keep=1;restart n3"
        let repaired = try world("rules=tinykv engine=11", lines + ";expect value y == 2 on n3")
        #expect(repaired.nodes[2].peer.disk.raft.durable.local.hardState.commit == 8)
        #expect(repaired.incomingSnapshots[NodeID(3)]?.attempt.isOver == true)
        let broken = try world(
            "rules=tinykv engine=11", "break snapshot-crash-not-repaired;\(lines);expect violation")
        #expect(broken.violation?.invariant == .recoverable)
    }

    @Test("an unanswered read doesn't hide a stale one with the same name")
    func reusedName() throws {
        let options = "ordered=on checkquorum=on reads=lease"
        let lines =
            "read n1 x;campaign n1;run 100ms;isolate n1;freeze n1;run until leaders == 2;"
            + "run 50ms;thaw n1;read n1 x"
        #expect(
            try world(options, lines + ";expect violation").violation?.invariant
                == .readIndexIsFresh)
        #expect(try world(options + " engine=10", lines).violation == nil)
    }

    @Test("a late reply is not taken for that of a newer read with the same name")
    func lateReply() throws {
        let lines =
            "campaign n1;run 50ms;link n1 -> n2 latency=80ms;read n2 x;run 30ms;"
            + "propose n1 put x 1;run 30ms;read n2 x;run 200ms"
        #expect(try world("latency=5ms", lines).reads.map(\.index) == [1, 2])
    }
}
