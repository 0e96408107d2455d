import RaftSim
import RaftTrials
import TestSupport
import Testing

@Suite("Lessons run as scripts")
struct ScenarioTests {
    @Test(
        "the cluster refuses exactly the commands that a script marks as refused", .slow,
        arguments: ScriptFixture.lessons + [.crashSweep, .severalWrites])
    func refusals(_ file: ScriptFixture) throws {
        var runner = SessionRunner()
        let refused = try file.linesToBeRefused()
        for line in try file.session().lines {
            let outcome = runner.run(line)
            let isRejected = refused.contains(line.number)
            #expect((outcome.refusal != nil) == isRejected, "\(file.name):\(line.number)")
            // A lesson may inject a bug and run until an invariant is violated.
            guard let failure = outcome.failure else { continue }
            if case .invariantBroken = failure, file.name.hasSuffix("-broken") { return }
            Issue.record("\(file.name):\(line.number): \(failure)")
            return
        }
    }

    /// `raftarium fuzz --cluster-test all` runs all of them at full size.
    @Test(
        "TinyKV's recovery tests pass as scaled-down random runs",
        arguments: sample(
            1, of: ClusterTest.table.filter { $0.name.contains("Recover") && !$0.changesMembers }))
    func scaledDown(_ test: ClusterTest) {
        let outcome = test.run(seed: 1, at: .small)
        #expect(outcome.failure == nil)
        #expect(outcome.answered >= 10 * test.clients)
    }

    @Test(
        "an injected bug violates the expected invariant in its lesson",
        arguments: [
            (RaftCore.Bug.localReadWithoutLog, "tinykv-2b-one-partition", Invariant.readIsFresh),
            (.acknowledgeAtPropose, "tinykv-2b-one-partition", .acknowledgedIsCommitted),
            (.snapshotApplyNotSent, "tinykv-2c-one-snapshot", .appliedWithData),
            (.hardStateNotPersisted, "tinykv-2b-persist-one-client", .electedByMajority),
        ])
    func injectedBug(bug: RaftCore.Bug, name: String, invariant: Invariant) throws {
        var runner = SessionRunner()
        let order = try #require(try SessionParser().parseLine("break \(bug.name)"))
        for line in try ScriptFixture.lesson(name).session().lines {
            // Expectations may fail before the invariant does.
            _ = runner.run(line)
            if case .cluster = line.command { _ = runner.run(order) }
        }
        #expect(runner.history?.world.violation?.invariant == invariant)
    }

    @Test("no crash loses an acknowledged write (checks every fortieth crash point)")
    func crashSweep() throws {
        var runner = SessionRunner()
        for line in try ScriptFixture.crashSweep.session().lines { _ = runner.run(line) }
        let history = try #require(runner.history)
        let sweep = CrashSweep(
            setup: history.world.setup, journal: history.journal, end: history.world.now)
        #expect(sweep.operations > 300)
        #expect(sweep.points.count > 1_000)
        #expect(sweep.points.count(where: \.isTorn) > 300)
        for number in stride(from: 0, to: sweep.points.count, by: 40) {
            let outcome = sweep.run(sweep.points[number])
            #expect(!outcome.hasFailed, "point \(number): \(String(describing: outcome.failure))")
        }
    }
}
