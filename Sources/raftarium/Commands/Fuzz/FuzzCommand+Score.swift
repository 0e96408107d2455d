import ArgumentParser
import Dispatch
import Localization
import Narrators
import RaftSim
import RaftTrials
import Synchronization

extension FuzzCommand {
    /// Injects each bug on its own and prints which invariant detects it first. The same run must
    /// be clean without the bug, and with the bug the cluster must be able to keep running after
    /// the violation.
    func scoreBugs() throws {
        let bugs = bug.isEmpty ? Bug.allCases.filter(Options(rules: rules).allows) : bug
        let found = Mutex<[Bug: FuzzOutcome]>([:])
        let falseAlarms = Mutex<[FuzzOutcome]>([])
        let done = Atomic(0)
        DispatchQueue.concurrentPerform(iterations: bugs.count) { index in
            let outcome = firstFailure(with: bugs[index])
            found.withLock { $0[bugs[index]] = outcome }
            if let seed = outcome?.seed {
                _ = FuzzCase(seed: seed, bugs: [bugs[index]], nodes: nodeCount, rules: rules)
                    .overruled()
                let clean = FuzzCase(seed: seed, nodes: nodeCount, rules: rules).run()
                if clean.hasFailed { falseAlarms.withLock { $0.append(clean) } }
            }
            let count = done.add(1, ordering: .relaxed).newValue
            showProgress(say("cli.fuzz.scored", count: count, "all" => bugs.count))
        }
        showProgress(nil)
        let outcomes = found.withLock { $0 }
        // After an interruption, "not found" would be wrong for a bug whose search was cut short.
        let listed = bugs.filter { !Interruption.isRequested || outcomes[$0] != nil }
        let headers = [
            say("cli.fuzz.columnBug"), say("cli.fuzz.columnCheck"), say("cli.fuzz.columnSeed"),
            say("cli.fuzz.columnSteps"),
        ]
        printColumns([headers] + listed.map { row($0, outcomes[$0]) })
        let alarms = falseAlarms.withLock { $0 }
        for alarm in alarms {
            guard let failure = alarm.failure else { continue }
            let reason = sentence(failure)
            printError(say("cli.fuzz.seedFailed", "seed" => alarm.seed, "reason" => reason))
        }
        if outcomes.count < bugs.count || !alarms.isEmpty { throw ExitCode(1) }
    }

    private func firstFailure(with bug: Bug) -> FuzzOutcome? {
        // Some bugs are hard to hit, so try up to 10,000 seeds unless others were given.
        let last = seeds.isDefault ? 10_000 : seeds.last
        for seed in seeds.first...last {
            if Interruption.isRequested { break }
            let outcome = FuzzCase(seed: seed, bugs: [bug], nodes: nodeCount, rules: rules).run()
            if outcome.hasFailed { return outcome }
        }
        return nil
    }

    private func row(_ bug: Bug, _ outcome: FuzzOutcome?) -> [String] {
        guard let outcome else { return [bug.name, say("cli.fuzz.notFound"), "", ""] }
        let check =
            outcome.violation.map { l10n.name($0.invariant) }
            ?? say("cli.fuzz.neverAtRest")
        return [bug.name, check, "\(outcome.seed)", "\(outcome.steps)"]
    }
}
