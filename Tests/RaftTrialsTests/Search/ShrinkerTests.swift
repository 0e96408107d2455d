import ContentLibrary
import Debugger
import Narrators
import RaftSim
import RaftTrials
import TestSupport
import Testing
import Visualizer

@Suite("Shrinking to minimal counterexamples")
struct ShrinkerTests {
    private func story(of shortener: Shrinker?, rounds: Int) throws -> Counterexample {
        var shortener = try #require(shortener)
        for _ in 0..<rounds { shortener.advance(with: .serial) }
        return shortener.counterexample
    }

    private func broken(in text: String) throws -> Invariant? {
        try Walkthrough(script: text).runner.history?.world.violation?.invariant
    }

    @Test(
        "a saved story violates the fuzzer's invariant with any seed, and only with its bug",
        arguments: sample(6, of: RaftCore.Bug.allCases))
    func kept(bug: RaftCore.Bug) throws {
        let text = ScenarioLibrary.story(of: bug.name).text
        for seed in 1...5 {
            let seeded = text.replacing("\ncluster ", with: "\ncluster seed=\(seed) ")
            #expect(try broken(in: seeded) == bug.firstFailingSeed.invariant)
        }
        #expect(throws: Walkthrough.Failure.self) {
            try Walkthrough(script: text.replacing("\nbreak ", with: "\nmend "))
        }
        // The saved story must match what the narrator generates now.
        let again = try story(
            of: Walkthrough(script: text).runner.history.flatMap { Shrinker($0) }, rounds: 0)
        #expect(
            CounterexampleNarrator(Localizer()).script(of: again) == text,
            ".ci/tools/find-bug-stories PROGRAM --retell writes it anew")
        #expect(!text.contains("{") && !text.contains("\"tale."))
    }

    @Test(
        "a fuzz run shrinks to a few deterministic commands", .extended,
        arguments: [RaftCore.Bug.doubleVote, .anyLogWins, .gcWorkerNeverRuns])
    func fuzz(bug: RaftCore.Bug) throws {
        let shortener = FuzzCase(seed: bug.firstFailingSeed.seed, bugs: [bug]).run().shrinker()
        let short = try story(of: shortener, rounds: 15)
        #expect(short.commands.count <= 12 && short.cluster.nodes <= 3 && short.isDeterministic)
        #expect(
            try broken(in: CounterexampleNarrator(Localizer()).script(of: short))
                == bug.firstFailingSeed.invariant)
    }

    @Test(
        "the shrinker prefers a longer, more readable story that puts a command at stake", .extended
    )
    func plain() throws {
        let trick = """
            raftarium 1
            cluster nodes=3 latency=5ms disk=0
            break any-log-wins
            campaign n2
            step 5
            campaign n3
            run until violation
            expect violation
            """
        let shortener = try Walkthrough(script: trick).runner.history.flatMap { Shrinker($0) }
        let before = try story(of: shortener, rounds: 0)
        let after = try story(of: shortener, rounds: 40)
        #expect(after.cost < before.cost && after.commands.count > before.commands.count)
        #expect(
            CounterexampleNarrator(Localizer()).script(of: after).contains(
                "is missing committed entry 2 ('put x 1')"))
    }

    @Test(
        "an interrupted shrink still yields a script that violates the same invariant",
        arguments: sample(1, of: 0...2))
    func interrupted(rounds: Int) throws {
        for bug in [RaftCore.Bug.figure8, .newHalfDecides, .snapshotNotAwaited] {
            let shortener = FuzzCase(seed: bug.firstFailingSeed.seed, bugs: [bug]).run().shrinker()
            let text = CounterexampleNarrator(Localizer()).script(
                of: try story(of: shortener, rounds: rounds))
            #expect(try broken(in: text) == bug.firstFailingSeed.invariant)
        }
    }

    @Test("a violation without an injected bug keeps its cause when shrunk", .slow)
    func ownCause() throws {
        var runner = try runCommands(
            "cluster nodes=3;run until leader;propose leader put a b;run 1s")
        #expect(runner.history.flatMap { Shrinker($0) } == nil)
        for line in [
            "crash n1", "crash n2", "wipe n1", "wipe n2", "restart n1", "restart n2",
            "campaign n1", "run 1s",
        ] {
            _ = runner.run(try #require(try SessionParser().parseLine(line)))
        }
        let short = try story(of: runner.history.flatMap { Shrinker($0) }, rounds: 8)
        #expect(short.commands.contains { $0.name == "wipe" } && short.commands.count < 10)
        #expect(
            try broken(in: CounterexampleNarrator(Localizer()).script(of: short))
                == runner.history?.world.violation?.invariant)
    }

    @Test("a failure of the crash sweep can be shrunk too")
    func sweep() throws {
        let lines = "cluster nodes=3;run until leader;propose leader put a b;run 100ms"
        let history = try #require(try runCommands(lines).history)
        let sweep = CrashSweep(
            setup: history.world.setup, journal: history.journal, end: history.world.now,
            bugs: [.dataAndAppliedIndexInTwoBatches])
        let point = try #require(sweep.points.first { sweep.run($0).hasFailed })
        let short = try story(of: sweep.shrinker(for: point), rounds: 5)
        #expect(
            try broken(in: CounterexampleNarrator(Localizer()).script(of: short))
                == .appliedWithData)
    }
}
