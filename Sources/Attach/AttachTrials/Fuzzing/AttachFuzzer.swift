import AttachCore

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
        /// The failure for which the run was abandoned, because it may not be the store's.
        var excused: FailingSchedule?
        /// The failure that ended the run, if no new process has shown it.
        var unconfirmed: AttachFinding?
    }

    /// What is known about the Raft package inside a store, whose bugs are not the store's.
    package enum RaftPackage: Sendable {
        case passed
        /// - Parameter outdoesStore: whether it gets further than the store in a calm run, so
        ///   that a lack of progress is the store's fault.
        case failed(outdoesStore: Bool)
    }

    /// Nil if every failure counts.
    package var raftPackage: RaftPackage?
    /// The seed of a search's first run, from which the plans take their turns.
    package var firstSeed = 1
    private let stage: Stage
    private let base: Int
    private let usesAllFaults: Bool
    private var usesPauses = true
    private let ignoredRules: Set<String>

    /// The most steps in one run, which is about a hundred times what correct code needs.
    package static let runBudget = 100_000
    /// How many failures of one run are looked at.
    private static let failuresPerRun = 3
    /// How many new processes get to confirm a failure, which may depend on chance.
    private static let confirmations = 3

    /// - Parameter base: the snapshot from which the code has to start at any stage.
    package init(stage: Stage, base: Int = 0, usesAllFaults: Bool, ignoring rules: Set<String> = [])
    {
        (self.stage, self.base, self.usesAllFaults, ignoredRules) = (
            stage, base, usesAllFaults, rules
        )
    }

    /// Whether a failure of a store may be the fault of its Raft package.
    package func excuses(_ failure: FailingSchedule) -> Bool {
        switch raftPackage {
        case nil: false
        case .passed: failure.finding.isInRaftPackage
        case .failed(let outdoesStore):
            failure.finding.isInRaftPackage || failure.followsRaftViolation
                || failure.finding.stall != nil && !outdoesStore
        }
    }

    /// - Parameter keepsGoing: whether to look for failures that the first one hides.
    package func run(seed: Int, on tree: AnswerTree, keepsGoing: Bool = false) -> Run {
        var (run, rules) = (Run(), ignoredRules)
        let before = tree.requestCount
        var greeting = tree.adapter.greeting
        if !usesPauses { greeting.points = [] }
        var setup = AttachSetup(for: greeting, at: stage)
        (setup.seed, setup.base, setup.usesAllFaults) = (seed, max(base, setup.base), usesAllFaults)
        repeat {
            let generator = ScheduleGenerator(
                setup, greeting: greeting, stage: stage, run: seed - firstSeed + 1)
            let (schedule, cluster, followUps) = play(generator, on: tree, ignoring: rules)
            if run.failures.isEmpty {
                run.warnings = cluster.warnings.map { FailingSchedule(schedule, $0, in: cluster) }
                    .filter { !excuses($0) }
                run.isCutShort = cluster.isCutShort
                run.lastRequest = cluster.isCutShort ? cluster.lastRequest : nil
            }
            // After a failure, further warnings may be its consequences.
            var warnings: [FailingSchedule] = run.warnings
            let found: FailingSchedule? =
                cluster.isRunning
                ? follow(followUps, on: tree.adapter, warnings: &warnings)
                : cluster.failure.map { FailingSchedule(schedule, $0, in: cluster) }
            if run.failures.isEmpty { run.warnings = warnings }
            guard let seen = found else { break }
            let failure: AttachFinding = seen.finding
            guard let failing = confirm(seen, on: tree.adapter) else {
                if run.failures.isEmpty { (run.unconfirmed, run.warnings) = (failure, []) }
                break
            }
            guard !excuses(failing) else {
                if run.failures.isEmpty { (run.excused, run.warnings) = (failing, []) }
                break
            }
            run.failures.append(failing)
            // Nothing comes after a node has failed, or after the final check of progress.
            guard failure.problem == nil, failure.stall == nil else { break }
            rules.insert(failure.ruleName)
        } while keepsGoing && run.failures.count < AttachFuzzer.failuresPerRun
        run.steps = tree.requestCount - before
        return run
    }

    private func play(_ start: ScheduleGenerator, on tree: AnswerTree, ignoring rules: Set<String>)
        -> (Schedule, AttachedCluster, FollowUps)
    {
        var generator: ScheduleGenerator = start
        var schedule = Schedule(generator.setup)
        var cluster = AttachedCluster(generator.setup, on: tree, ignoring: rules)
        cluster.budget = AttachFuzzer.runBudget
        var followUps = FollowUps(at: stage)
        // A store's promises are compared with its disk after each Ready.
        let followsUp: Bool = generator.style.hasFaults && !cluster.setup.hasStore
        while cluster.isRunning, let command = generator.next(for: cluster) {
            schedule.append(command, extendingLast: generator.isStillWaiting)
            cluster.run(command)
            if followsUp { followUps.watch(cluster, after: schedule) }
        }
        return (schedule, cluster, followUps)
    }

    /// Going back repeats a node's requests, and code that isn't repeatable may then be in another
    /// state than the checks believe. So a finding counts only if a fresh run reproduces it.
    private func follow(
        _ followUps: FollowUps, on adapter: any Adapter, warnings: inout [FailingSchedule]
    )
        -> FailingSchedule?
    {
        let attempts: [FollowUps.Attempt] = followUps.attempts()
        guard let last = attempts.last(where: { $0.cluster.failure != nil }) else {
            for attempt in attempts {
                for warning in attempt.cluster.warnings
                where !warnings.contains(where: { $0.finding.isLike(warning) }) {
                    let seen = FailingSchedule(attempt.schedule, warning, in: attempt.cluster)
                    warnings += [seen.trying(seen.schedule, on: AnswerTree(adapter))].compactMap(
                        \.self)
                }
            }
            return nil
        }
        // `confirm` gives a panic more than one try.
        if let failure = last.cluster.failure, failure.problem != nil {
            return FailingSchedule(last.schedule, failure, in: last.cluster)
        }
        return FailingSchedule(
            running: last.schedule, on: adapter, ignoring: last.cluster.ignoredRules)
    }

    /// A node may fail or stall because of memory or a global lock that earlier runs still hold, so
    /// that counts only in a new process. This also finds the right one of the announced ticks.
    private func confirm(_ seen: FailingSchedule, on adapter: any Adapter) -> FailingSchedule? {
        guard seen.finding.problem != nil || seen.finding.stall != nil && !excuses(seen) else {
            return seen
        }
        for _ in 0..<AttachFuzzer.confirmations {
            adapter.stop()
            let again = FailingSchedule(
                running: seen.schedule, on: adapter, ignoring: seen.ignoredRules)
            if let again { return again }
        }
        adapter.stop()
        return nil
    }

    /// Shrinks a failure. If it stays long, later seeds with the same bug often shrink further.
    package func shortestRun(
        like found: FailingSchedule, on adapter: any Adapter, shouldStop: @escaping () -> Bool
    ) -> FailingSchedule {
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
        // A step with a long log costs several times as much, and such a run has few commands.
        let isLong = failure.schedule.commands.contains {
            if case .burst = $0 { true } else { false }
        }
        let budget = ScheduleShrinker.budget / (isMinor || isLong ? 6 : 1)
        var best = ScheduleShrinker.shrink(
            failure, on: AnswerTree(adapter, shouldStop: shouldStop), budget: budget)
        if best.ignoredRules != ignoredRules, best.isRepeatable,
            let alone = FailingSchedule(
                running: best.schedule, on: adapter, ignoring: ignoredRules),
            alone.finding.isLike(failure.finding)
        {
            best = alone
        }
        best.wasInterrupted = shouldStop()
        // A loop, a deadlock or a long log takes seconds each time.
        guard !isMinor, failure.finding.problem?.kind ?? .panic == .panic, !isLong
        else { return best }
        var (seed, spare) = (max(failure.schedule.setup.seed, firstSeed), budget / 4)
        // Whether a bug needs its pause shows in runs that have none.
        var plain = self
        plain.usesPauses = false
        // Each run that stalls has to wait for its deadline.
        let shortEnough = failure.finding.stall == nil ? 6 : 10
        while best.schedule.commands.count > shortEnough || !best.isRepeatable
            || best.schedule.hasPause, spare > 0, !shouldStop()
        {
            seed &+= 1
            let search = AnswerTree(adapter, reusesAnswers: false, shouldStop: shouldStop)
            let other = plain.run(seed: seed, on: search).failures.first
            spare -= max(search.cost, 100)
            guard let other, other.finding.isLike(failure.finding) else { continue }
            let tree = AnswerTree(adapter, shouldStop: shouldStop)
            var shrunk = ScheduleShrinker.shrink(other, on: tree, budget: spare)
            shrunk.wasInterrupted = shouldStop()
            spare -= tree.cost
            let isShorter = shrunk.schedule.commands.count < best.schedule.commands.count
            let isMild = shrunk.harshFaults.isSubset(of: best.harshFaults)
            let isSimpler = (isShorter || best.schedule.hasPause) && isMild
            if shrunk.isRepeatable, isSimpler || !best.isRepeatable { best = shrunk }
        }
        return best
    }
}
