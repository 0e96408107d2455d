import AttachCore
import AttachReports
import AttachTrials
import AttachUI

/// Fuzzes an attached implementation or replays a script on it, and fills in the report. It prints
/// each part of that as soon as it is known.
struct AttachRun {
    /// How to fuzz.
    struct Search {
        var microseconds: Int?
        var runs: Int?
        var firstSeed: Int
        var usesAllFaults: Bool
        var keepsGoing: Bool
        /// Nil for one per core, if the adapter allows several.
        var jobs: Int?
        var raftPackage: AttachFuzzer.RaftPackage?
    }

    var report: AttachReport
    /// The run that is worth saving or opening: the failure, the replayed script, or a warning.
    private(set) var schedule: Schedule?
    /// The title, marks and captions of that run, if it was replayed.
    private(set) var narration: [ScheduledNarration] = []
    /// How many captions of a replayed recording are only on other branches than that run.
    private(set) var otherCaptionCount = 0

    let attachment: Attachment
    private let ignoredRules: Set<String>
    /// Whether nothing is printed, because the report will be JSON.
    private let isQuiet: Bool

    static let defaultSeconds = 20

    init(_ attachment: Attachment, ignoring rules: Set<String>, isQuiet: Bool) {
        (self.attachment, ignoredRules, self.isQuiet) = (attachment, rules, isQuiet)
        report = AttachReport(
            greeting: attachment.adapter.greeting, probe: attachment.probe, notes: attachment.notes,
            ignoring: rules, hasOwnAdapter: attachment.hasOwnAdapter)
    }

    var formatter: AttachReportFormatter {
        AttachReportFormatter(report, l10n: l10n, columns: TerminalSize.textColumns)
    }

    /// Prints a paragraph at once, even into a pipe.
    func show(_ paragraph: String?) {
        showProgress(nil)
        guard !isQuiet, let paragraph else { return }
        printOut(paragraph + "\n")
        flushOutput()
    }

    /// Runs random schedules until one fails, a limit is reached, or the user interrupts.
    mutating func fuzz(_ search: Search) throws(AttachTargetError) {
        show(formatter.introduction)
        var fuzzer = AttachFuzzer(
            stage: attachment.probe.stage, base: attachment.setup.base,
            usesAllFaults: search.usesAllFaults, ignoring: ignoredRules)
        fuzzer.raftPackage = search.raftPackage
        fuzzer.firstSeed = search.firstSeed
        let pool = try AdapterPool(attachment.adapter, jobs: search.jobs)
        let start = pool.cpuSeconds
        let tally = try pool.fuzz(with: fuzzer, search)
        report.effort = AttachReport.Effort(
            tally, cpuSeconds: pool.cpuSeconds - start, usesAllFaults: search.usesAllFaults,
            keepsGoing: search.keepsGoing, wasInterrupted: Interruption.isRequested)
        var failures = tally.failures
        if failures.isEmpty || search.keepsGoing, let failure = failureInTrial,
            !fuzzer.excuses(failure)
        {
            failures.append(failure)
        }
        // The raft package has passed by itself, so this is the only report of its bug.
        if failures.isEmpty, case .passed = search.raftPackage,
            let failure = tally.firstAbandoned ?? failureInTrial
        {
            (failures, fuzzer.raftPackage) = ([failure], nil)
        }
        let own = failures.filter { $0.ignoredRules == ignoredRules }
        for failure in own + failures.filter({ $0.ignoredRules != ignoredRules })
        where isNew(failure) {
            let item = try shrink(failure, with: fuzzer)
            // Two stalls may have shrunk to the same one.
            if isNew(item.failing) { try add(item) }
        }
        show(formatter.conclusion)
        // A warning would only delay the end, unless it may explain a lack of progress.
        if search.keepsGoing || failures.allSatisfy({ $0.finding.stall != nil }) {
            for warning in tally.warnings { add(warning: try shrink(warning, with: fuzzer)) }
        }
        schedule = (report.failures.first ?? report.warnings.first)?.failing.schedule
    }

    private var failureInTrial: FailingSchedule? {
        guard var trial = attachment.probe.obstacle, !ignoredRules.contains(trial.finding.ruleName)
        else { return nil }
        // The trial itself has checked none of Raft's rules.
        (trial.ignoredRules, trial.skippedRules) = (ignoredRules, [])
        attachment.adapter.stop()
        return FailingSchedule(
            running: trial.schedule, on: attachment.adapter, ignoring: ignoredRules) ?? trial
    }

    private func isNew(_ failure: FailingSchedule) -> Bool {
        !report.failures.contains { $0.failing.finding.isLike(failure.finding) }
    }

    private func shrink(_ failure: FailingSchedule, with fuzzer: AttachFuzzer)
        throws(AttachTargetError) -> AttachReport.Case
    {
        showProgress(say("cli.attach.shrinking"))
        let shrunk = fuzzer.shortestRun(like: failure, on: attachment.adapter) {
            Interruption.isRequested
        }
        let item = AttachReport.Case(
            shrunk, at: report.probe.stage, on: AnswerTree(attachment.adapter))
        try attachment.checkAdapter()
        return item
    }

    /// Reports a failure, and then the lines of the user's code, unless it needs another before it.
    private mutating func add(_ failure: AttachReport.Case) throws(AttachTargetError) {
        if attachment.hasOwnAdapter, let fault = failure.failing.adapterFault {
            throw AttachTargetError(fault)
        }
        let isOwn = report.rules(before: failure).isEmpty
        let position = report.failures.count { !isOwn || report.rules(before: $0).isEmpty }
        report.failures.insert(failure, at: position)
        show(formatter.story(of: failure, number: position + 1))
        guard isOwn else { return }
        report.failures[position] = withEvidence(failure)
        for paragraph in formatter.evidence(of: report.failures[position]) { show(paragraph) }
    }

    private mutating func add(warning: AttachReport.Case) {
        // A warning about the code itself already names its line.
        let item = warning.failing.finding.locations.isEmpty ? withEvidence(warning) : warning
        report.warnings.append(item)
        show(formatter.warning(item))
    }

    private func withEvidence(_ item: AttachReport.Case) -> AttachReport.Case {
        guard !Interruption.isRequested else { return item }
        showProgress(say("source.tracing"))
        var traced = item
        traced.addEvidence(from: attachment.tracer, l10n)
        attachment.tracer.adapter?.stop()
        return traced
    }

    /// Runs a list of commands, or every branch of a recording, each up to its first failure.
    mutating func replay(_ script: AttachScript) throws {
        show(formatter.introduction)
        var findings: [AttachReport.Case] = []
        if script.branches.isEmpty {
            findings = try replay(script.commands(defaultSetup: attachment.setup), of: nil)
        }
        for branch in script.branches { findings += try replay(CommandFile(branch), of: branch) }
        // Branches that share their past also share its findings.
        for item in findings where !item.failing.finding.isWarning && isNew(item.failing) {
            try add(item)
        }
        show(formatter.conclusion)
        for item in findings where item.failing.finding.isWarning {
            let isKnown = report.warnings.contains {
                $0.failing.finding.isLike(item.failing.finding)
            }
            if !isKnown { add(warning: item) }
        }
    }

    /// Runs commands on new nodes. It keeps the first run that fails, or else the first run.
    /// - Returns: the failure, if there is one, and the warnings.
    private mutating func replay(_ file: CommandFile, of recording: AttachRecording?) throws
        -> [AttachReport.Case]
    {
        let (adapter, tree) = (attachment.adapter, AnswerTree(attachment.adapter))
        let result = file.resolve(on: adapter, ignoring: ignoredRules, l10n)
        var replay = AttachReport.Replay(branch: recording?.branchName)
        replay.idleCommands = result.notes
        replay.unfinishedCommand = result.unfinishedCommand
        replay.departure = recording?.departure(on: adapter, ignoring: ignoredRules)
        replay.hadRecordedFailure = recording?.hasFailure(ignoring: ignoredRules) == true
        // The runs so far must not affect the verdict.
        adapter.stop()
        var run = result.schedule
        var cluster = AttachedCluster(
            run.setup, on: tree, ignoring: ignoredRules, recordsEvents: true)
        run.commands = Array(run.commands.prefix(cluster.run(run.commands)))
        try attachment.checkAdapter()
        replay.hasFailed = cluster.failure != nil
        let isFirstFailure = replay.hasFailed && !report.replays.contains(where: \.hasFailed)
        if report.replays.isEmpty || isFirstFailure {
            schedule = run
            narration = result.narration
            otherCaptionCount = recording?.otherCaptionCount ?? 0
        }
        report.replays.append(replay)
        let findings: [AttachFinding] = [cluster.failure].compactMap(\.self) + cluster.warnings
        return findings.map { [stage = report.probe.stage] finding in
            let failing = FailingSchedule(run, finding, in: cluster)
            var item = AttachReport.Case(failing, at: stage, on: tree)
            item.branch = recording?.branchName
            return item
        }
    }
}
