/// Runs random schedules on an attached implementation, and shrinks those that fail.
package struct AttachFuzzer: Sendable {
    /// What came of one seed.
    package struct Run: Sendable {
        package var steps = 0
        /// Whether it ended without a verdict.
        package var isCutShort = false
        /// The first failure, and then those that show once the earlier rules are ignored.
        package var failures: [FailingSchedule] = []
        var warnings: [FailingSchedule] = []
        /// For a run that was cut short, a request of the exchange that was going on.
        var lastRequest: MessageInFlight?
    }

    private let stage: Stage
    private let usesAllFaults: Bool
    private let ignoredRules: Set<String>

    /// The most steps in one run, which is about a hundred times what correct code needs.
    package static let runBudget = 100_000
    /// How many failures of one run are looked at.
    private static let failuresPerRun = 3

    package init(stage: Stage, usesAllFaults: Bool, ignoring rules: Set<String> = []) {
        (self.stage, self.usesAllFaults, ignoredRules) = (stage, usesAllFaults, rules)
    }

    /// - Parameter keepsGoing: whether to look for failures that the first one hides.
    package func run(seed: Int, on tree: AnswerTree, keepsGoing: Bool = false) -> Run {
        var (run, rules) = (Run(), ignoredRules)
        let before = tree.requestCount
        repeat {
            var generator = ScheduleGenerator(
                seed: seed, greeting: tree.adapter.greeting, stage: stage,
                usesAllFaults: usesAllFaults)
            var schedule = Schedule(generator.setup)
            var cluster = AttachedCluster(generator.setup, on: tree, ignoring: rules)
            cluster.budget = AttachFuzzer.runBudget
            while cluster.isRunning, let command = generator.next(for: cluster) {
                schedule.commands.append(command)
                cluster.run(command)
            }
            if run.failures.isEmpty {
                run.warnings = cluster.warnings.map { FailingSchedule(schedule, $0, in: cluster) }
                run.isCutShort = cluster.isCutShort
                run.lastRequest = cluster.isCutShort ? cluster.lastRequest : nil
            }
            guard let failure = cluster.failure else { break }
            // A process that ends takes the answers to the other announced ticks with it.
            let exact = failure.problem.flatMap { _ in
                FailingSchedule(running: schedule, on: tree.adapter, ignoring: rules)
            }
            run.failures.append(exact ?? FailingSchedule(schedule, failure, in: cluster))
            // Nothing comes after a node has failed, or after the final check of progress.
            guard failure.problem == nil, failure.stall == nil else { break }
            rules.insert(failure.ruleName)
        } while keepsGoing && run.failures.count < AttachFuzzer.failuresPerRun
        run.steps = tree.requestCount - before
        return run
    }

    /// Shrinks a failure. If it stays long, later seeds with the same bug often shrink further.
    package func shortestRun(
        like found: FailingSchedule, on adapter: any Adapter, shouldStop: @escaping () -> Bool
    ) -> ShrunkFailure {
        adapter.stop()
        var failure = found
        // A run that stalls is slow to shrink, and often needs nothing but its check of progress.
        if found.finding.stall != nil, let check = found.schedule.commands.last,
            let bare = FailingSchedule(
                running: Schedule(found.schedule.setup, commands: [check]), on: adapter,
                ignoring: found.ignoredRules),
            bare.finding.stall != nil
        {
            failure = bare
        }
        let isMinor = failure.finding.isWarning || failure.ignoredRules != ignoredRules
        let budget = ScheduleShrinker.budget / (isMinor ? 6 : 1)
        var best = ScheduleShrinker.shrink(
            failure, on: AnswerTree(adapter, shouldStop: shouldStop), budget: budget)
        if best.failing.ignoredRules != ignoredRules, best.isRepeatable,
            let alone = FailingSchedule(
                running: best.failing.schedule, on: adapter, ignoring: ignoredRules),
            alone.finding.isLike(failure.finding)
        {
            best = ShrunkFailure(alone, isRepeatable: true)
        }
        // A loop or a deadlock takes seconds each time.
        guard !isMinor, failure.finding.problem?.kind ?? .panic == .panic else { return best }
        var (seed, spare) = (failure.schedule.setup.seed, budget / 4)
        while best.failing.schedule.commands.count > 5 || !best.isRepeatable, spare > 0,
            !shouldStop()
        {
            seed &+= 1
            let search = AnswerTree(adapter, reusesAnswers: false, shouldStop: shouldStop)
            let other = run(seed: seed, on: search).failures.first
            spare -= max(search.cost, 100)
            guard let other, other.finding.isLike(failure.finding) else { continue }
            let tree = AnswerTree(adapter, shouldStop: shouldStop)
            let shrunk = ScheduleShrinker.shrink(other, on: tree, budget: spare)
            spare -= tree.cost
            let isShorter =
                shrunk.failing.schedule.commands.count < best.failing.schedule.commands.count
                && shrunk.failing.harshFaults.isSubset(of: best.failing.harshFaults)
            if shrunk.isRepeatable, isShorter || !best.isRepeatable { best = shrunk }
        }
        return best
    }
}
