import ArgumentParser
import Localization
import Narrators
import RaftSim
import RaftTrials

extension FuzzCommand {
    /// Runs a scenario, then replays it with a power failure at each write of each node.
    func sweep(_ file: String) throws {
        let source = try ScriptSource.load(file)
        var runner = SessionRunner()
        for line in source.session.lines {
            guard let failure = runner.run(line).failure else { continue }
            throw reportFailure(failure, in: file, line: line.number)
        }
        try source.checkSimulated(runner, status: 2)
        guard let history = runner.history else { return }
        let sweep = CrashSweep(
            setup: history.world.setup, journal: history.journal, end: history.world.now,
            bugs: bug)
        guard !sweep.points.isEmpty else {
            throw reportError(say("cli.fuzz.noWrites", "file" => file))
        }
        let outcomes = ParallelExecutor.threads().mapUntilInterrupted(jobs: sweep.points.count) {
            sweep.run(sweep.points[$0])
        }
        report(sweep, outcomes)
        guard let failed = outcomes.first(where: \.hasFailed) else { return }
        printCounterexample(of: sweep.shrinker(for: failed.point))
        throw ExitCode(1)
    }

    private func report(_ sweep: CrashSweep, _ outcomes: [CrashSweep.Outcome]) {
        let failures = outcomes.filter(\.hasFailed)
        let acknowledged = outcomes.map(\.acknowledged)
        let range = say(
            "cli.fuzz.aRun",
            "least" => acknowledged.min() ?? 0, "most" => acknowledged.max() ?? 0)
        let nodes = Set(outcomes.map(\.point.node)).sorted()
        var rows: [(String, any CustomStringConvertible)] = [
            (say("cli.fuzz.rowOperations"), sweep.operations),
            (say("cli.fuzz.rowPoints"), outcomes.count),
            ("  " + say("cli.fuzz.rowTorn"), outcomes.count(where: \.point.isTorn)),
        ]
        for node in nodes {
            let count = outcomes.count { $0.point.node == node }
            rows.append(("  " + say("cli.fuzz.rowAtNode", "node" => node), count))
        }
        rows.append((say("cli.fuzz.rowAcknowledged"), range))
        rows.append((say("cli.fuzz.rowFailures"), failures.count))
        printTable(rows)
        for failure in failures.prefix(20) {
            let point = failure.point
            let torn = point.isTorn ? say("cli.fuzz.torn") : ""
            let reason = failure.failure.map { sentence($0) } ?? ""
            printOut(
                "  @\(point.step) crash \(point.node) keep=\(point.keep)\(torn) "
                    + "(\(point.phase), \(point.time)): \(reason)")
        }
    }
}
