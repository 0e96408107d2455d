import RaftSim
import TestSupport
import Testing

@testable import RaftWorld

@Suite("Every recording can be reopened")
struct RecordingReloadTests {
    private static func runner(nodes: Int = 3) -> SessionRunner {
        var runner = SessionRunner(history: History(setup: ClusterSetup(nodeCount: nodes)))
        runner.beginRecord()
        return runner
    }

    /// Runs a line as if typed at the prompt.
    @discardableResult
    private static func type(_ text: String, in runner: inout SessionRunner) throws
        -> SessionRunner.Outcome
    {
        runner.run(try #require(try SessionParser().parseLine(text)))
    }

    private static func session(of runner: inout SessionRunner) throws -> Session {
        runner.noteProgress(now: true)
        let text = runner.takeRecord().joined(separator: "\n") + "\n"
        return try SessionParser(file: "recording").parse(Array(text.utf8))
    }

    @Test("a recording lists every cluster option, including defaults")
    func everyOption() {
        var runner = Self.runner()
        let line = runner.takeRecord()[1]
        for row in OptionRow.table { #expect(line.contains(" \(row.name)="), "\(row.name)") }
        #expect(line.contains(" pace=auto"))
    }

    @Test("formatting keeps explicit defaults and adds no others")
    func onPurpose() throws {
        let line = "cluster nodes=3 seed=1 latency=2ms..8ms prevote=off"
        let text = "raftarium 1\n\(line)\n"
        #expect(SessionParser().formatted(Array(text.utf8)) == text)
        #expect(try Session(script: text).description == text)
        #expect(try SessionParser().parseLine("cluster nodes=3")?.written == "cluster nodes=3")
    }

    @Test("options that the earliest recordings omit have fixed values")
    func firstDefaults() {
        let said = OptionRow.table.filter { $0.name != "engine" && $0.name != "sessions" }
            .map { "\($0.name)=\($0.text(in: .firstRecordingDefaults))" }
        #expect(
            said == [
                "tick=10ms", "heartbeat=5", "election=15", "timeouts=auto",
                "latency=2ms..8ms", "loss=0%",
                "duplicate=0%", "bandwidth=0", "corrupt=0%", "ordered=off", "disk=1ms..2ms",
                "async=off", "writes=1", "prevote=off", "checkquorum=off", "sticky=off",
                "resend=off", "noop=on", "forward=on",
                "reads=quorum", "stepdown=off", "destroy=off", "remember=10000", "entries=64",
                "inflight=256", "gc-limit=32",
                "gc-tick=100ms", "chunk=4KiB",
                "machine=durable", "region=..", "start=0/0", "speed=auto", "detail=story",
                "words=paper",
            ])
    }

    @Test("1,100 branches from one step are recorded and reopen", .extended)
    func manyBranches() throws {
        var runner = Self.runner()
        try Self.type("run until leader", in: &runner)
        let start = try #require(runner.history?.moves)
        try Self.type("run 100ms", in: &runner)
        for number in 0..<1_100 {
            runner.history?.go(toMove: start)
            let outcome = try Self.type("propose leader put a \(number)", in: &runner)
            #expect(outcome.failure == nil)
        }
        let again = try Walkthrough(try Self.session(of: &runner), limits: .ofRecording)
        #expect(again.runner.history?.branches.count == 1_101)
    }

    @Test(
        "an input that would exceed the branch limit is refused and changes nothing",
        .extended)
    func tooManyBranches() throws {
        var runner = Self.runner()
        try Self.type("run until leader", in: &runner)
        for number in 1..<SessionLimits.branches {
            try Self.type("branch \"b\(number)\" from \"main\" at 5", in: &runner)
        }
        runner.history?.go(toMove: 3)
        let digest = runner.history?.world.digest
        #expect(try Self.type("crash n1", in: &runner).failure == .branch(.tooMany))
        #expect(runner.history?.world.digest == digest)
    }

    @Test("a full recording stops the simulation and reports why")
    func full() throws {
        var runner = Self.runner()
        try Self.type("run until leader", in: &runner)
        runner.history?.remainingMoves = 100
        #expect(try Self.type("run 10s", in: &runner).failure == .recordingFull(.steps))
        let steps = runner.history?.tipStepCount
        #expect(try Self.type("crash n1", in: &runner).failure == .recordingFull(.steps))
        #expect(runner.history?.tipStepCount == steps)
        // The history can still be browsed.
        runner.history?.go(toMove: 10)
        #expect(runner.history?.stepForward() == true)
    }

    @Test("the filler limit of scripts also applies at the prompt", .extended)
    func filler() throws {
        var runner = Self.runner(nodes: 4)
        for _ in 0..<4 { try Self.type("expect not value x == @64MiB", in: &runner) }
        #expect(try Self.type("goal value x == @64MiB", in: &runner).failure != nil)
    }

    @Test("a hundred values of 100 KiB are counted once, not once per checkpoint", .extended)
    func sharedValues() throws {
        let lines = (1...100).map { "propose leader put x\($0) @100KiB\nrun 20ms\n" }.joined()
        let text = "raftarium 1\ncluster nodes=5 seed=42\nrun until leader\n" + lines
        let walkthrough = try Walkthrough(script: text)
        #expect(walkthrough.runner.history?.world.nodes[0].peer.machine.data.count ?? 0 > 90)
    }

    @Test("checkpoints stay within their memory limit in a long run")
    func copies() throws {
        var history = History(setup: ClusterSetup(nodeCount: 3))
        history.checkpointByteLimit = 1 << 20
        history.advance(to: VirtualTime(microseconds: 400_000_000))
        #expect(history.checkpointBytes <= 1 << 20)
        #expect(history.checkpointSpacing > 1)
        let digest = history.world.digest
        let tip = history.tipMoves
        history.go(toMove: tip / 3)
        history.go(toMove: tip)
        #expect(history.world.digest == digest)
    }

    @Test("@when at the prompt fires once its condition holds, and is recorded with its step")
    func awaited() throws {
        var runner = Self.runner()
        try Self.type("@when (committed 1) mark \"first\"", in: &runner)
        try Self.type("@when (committed 1) say \"It is there.\"", in: &runner)
        #expect(runner.findAwaited() == nil && runner.marks.isEmpty)
        try Self.type("run until leader", in: &runner)
        try Self.type("run 1s", in: &runner)
        #expect(runner.findAwaited() == nil)
        let mark = try #require(runner.marks.first)
        #expect(runner.narration.map(\.step) == [mark.step, mark.step])
        let again = try Walkthrough(try Self.session(of: &runner))
        #expect(again.runner.marks.map(\.step) == [mark.step])
    }
}
