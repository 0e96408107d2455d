import RaftSim
import RaftTrials
import TestSupport
import Testing

@Suite("Fuzzing with random faults, checking every invariant after every step")
struct FuzzTests {
    @Test(
        "the correct protocol satisfies every invariant and converges",
        arguments: sample(2, of: 1...6))
    func correct(_ seed: UInt64) {
        let outcome = FuzzCase(seed: seed).run()
        #expect(outcome.failure == nil)
        #expect(outcome.steps > 100, "too little happened")
    }

    @Test(
        "every rule set satisfies every invariant, converges, and keeps its preset",
        arguments: [RuleSet.paper, .tinykv, .etcd], sample(2, of: [4, 21, 52, 165, 210, 357]))
    func ruleSets(_ rules: RuleSet, _ seed: UInt64) {
        let outcome = FuzzCase(seed: seed, nodes: nil, members: true, rules: rules).run()
        #expect(outcome.failure == nil)
        #expect(outcome.script.contains(" rules=\(rules.rawValue) "))
        #expect(rules != .paper || !outcome.script.contains(/noop=|forward=|machine=|stepdown=/))
        #expect(rules != .tinykv || !outcome.script.contains(" entries="))
    }

    @Test(
        "the invariants hold under membership changes, leadership transfers and wiped disks",
        arguments: sample(3, of: 1...20))
    func members(_ seed: UInt64) {
        let outcome = FuzzCase(seed: seed, nodes: 7, members: true).run()
        #expect(outcome.failure == nil)
        #expect(outcome.steps > 100, "too little happened")
    }

    @Test(
        "with manual timeouts, the invariants hold and no timer starts an election",
        arguments: RuleSet.allCases, sample(1, of: 1...12))
    func manualTimeouts(_ rules: RuleSet, _ seed: UInt64) {
        let outcome = FuzzCase(seed: seed, members: true, rules: rules, timeouts: .manual).run()
        #expect(outcome.failure == nil)
        var world = Simulation(outcome.setup)
        var timeouts = 0
        for entry in outcome.plan {
            var events: [Event] = []
            while world.steps < entry.step, world.step(into: &events) {}
            if world.options.timeouts == .manual {
                timeouts += events.count {
                    if case .timer(.electionTimedOut) = $0.kind { true } else { false }
                }
            }
            _ = world.apply(entry.input, into: &events)
        }
        #expect(timeouts == 0)
        #expect(outcome.script.contains("timeouts=manual") && outcome.script.contains("campaign"))
    }

    @Test("staying leaderless is not a failure when nodes disagree about the configuration")
    func leaderless() {
        let outcome = FuzzCase(seed: 1_957, members: true).run()
        #expect(outcome.isLeaderless)
        #expect(outcome.failure == nil)
    }

    @Test(
        "the fuzzer wipes a disk only when that is safe",
        arguments: sample(
            2,
            of: [
                (1_079, 3), (695, 5), (953, 5), (1_192, 5), (1_448, 5), (2_843, 5), (52_598, 3),
            ]))
    func replacedDisk(seed: UInt64, nodes: Int) {
        #expect(FuzzCase(seed: seed, nodes: nodes, members: true).run().failure == nil)
    }

    @Test(
        "an electable node eventually wins, although others campaign in later terms",
        arguments: [828, 2_142, 2_193, 3_311, 3_348])
    func unelectableCandidates(seed: UInt64) {
        #expect(FuzzCase(seed: seed, members: true).run().hasConverged)
    }

    @Test(
        "wiping a node that was once the only voter is unsafe, because it would elect itself",
        arguments: [("r1 r2", false), ("r1", true)])
    func onlyVoter(change: String, isSafe: Bool) throws {
        let text = """
            raftarium 1
            cluster nodes=3 seed=1 election=1000 heartbeat=5 latency=5ms disk=1ms
            campaign n3
            run until leader == n3 within 50ms
            change n3 \(change)
            run until voters < 3 and agree within 1s
            run 100ms
            change n3 v1 v2
            run until voters == 3 and agree within 1s
            transfer n3 n1
            run until leader == n1 within 1s
            change n1 r3
            run until voters == 2 within 1s
            run 100ms
            crash n3
            wipe n3
            """
        var runner = SessionRunner()
        for line in try Session(script: text).lines {
            #expect(runner.run(line).failure == nil, "\(line)")
        }
        #expect(runner.history?.world.preservesCommitted == isSafe)
    }

    @Test("the cluster converges when a member returns with a later term")
    func laterTerm() {
        let outcome = FuzzCase(seed: 1_435, nodes: 7, members: true).run()
        #expect(outcome.hasConverged)
    }

    @Test("the same seed gives the same run, whether or not events are recorded")
    func deterministic() {
        let one = FuzzCase(seed: 5).run()
        let other = FuzzCase(seed: 5).run(recordsEvents: true)
        #expect(one.steps == other.steps)
        #expect(one.script == other.script)
        #expect(one.script != FuzzCase(seed: 6).run().script)
    }

    @Test("the script of a failed run reproduces the violation")
    func replays() throws {
        let outcome = FuzzCase(seed: 1, bugs: [.doubleVote]).run()
        let session = try SessionParser(file: "fuzz").parse(Array(outcome.script.utf8))
        var runner = SessionRunner()
        for line in session.lines { _ = runner.run(line) }
        _ = runner.finish()
        #expect(runner.history?.world.violation == outcome.violation)
        #expect(outcome.violation?.invariant == .voteOnce)
    }
}
