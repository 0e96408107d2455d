import ArgumentParser
import AttachCore
import AttachReports
import AttachUI
import RaftSim

/// Fuzzes an attached implementation or replays a script on it, and fills in the report.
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
    }

    var report: AttachReport
    /// The run that is worth saving or opening: the failure, the replayed script, or a warning.
    private(set) var schedule: Schedule?

    let attachment: Attachment
    private let ignoredRules: Set<String>

    static let defaultSeconds = 20

    init(_ attachment: Attachment, ignoring rules: Set<String>) {
        (self.attachment, ignoredRules) = (attachment, rules)
        report = AttachReport(
            greeting: attachment.adapter.greeting, probe: attachment.probe, notes: attachment.notes,
            ignoring: rules, hasOwnAdapter: attachment.hasOwnAdapter)
    }

    /// How the user's own adapter has violated the protocol in a run that failed.
    var adapterFault: AdapterFault? {
        attachment.hasOwnAdapter
            ? report.failures.lazy.compactMap(\.failing.adapterFault).first : nil
    }

    /// Runs random schedules until one fails, a limit is reached, or the user interrupts.
    mutating func fuzz(_ search: Search) throws(AttachTargetError) {
        let fuzzer = AttachFuzzer(
            stage: attachment.probe.stage, usesAllFaults: search.usesAllFaults,
            ignoring: ignoredRules)
        let pool = try AdapterPool(attachment.adapter, jobs: search.jobs)
        let start = pool.cpuSeconds
        let tally = try pool.fuzz(with: fuzzer, search)
        report.effort = AttachReport.Effort(
            tally, cpuSeconds: pool.cpuSeconds - start, usesAllFaults: search.usesAllFaults,
            keepsGoing: search.keepsGoing, wasInterrupted: Interruption.isRequested)
        showProgress(say("cli.attach.shrinking"))
        defer { showProgress(nil) }
        var failures = tally.failures
        if failures.isEmpty || search.keepsGoing, let trial = attachment.probe.obstacle,
            !ignoredRules.contains(trial.finding.ruleName)
        {
            // The trial itself has checked none of Raft's rules.
            var failure =
                FailingSchedule(
                    running: trial.schedule, on: attachment.adapter, ignoring: ignoredRules)
                ?? trial
            failure.ignoredRules = ignoredRules
            if !failures.contains(where: { $0.finding.isLike(failure.finding) }) {
                failures.append(failure)
            }
        }
        // A failure's report should come at once, but a warning may explain a lack of progress.
        let showsWarnings = search.keepsGoing || failures.allSatisfy { $0.finding.stall != nil }
        let cases = pool.map(failures + (showsWarnings ? tally.warnings : [])) { failure, adapter in
            AttachReport.Case(
                fuzzer.shortestRun(like: failure, on: adapter) { Interruption.isRequested },
                on: adapter)
        }
        try pool.check()
        // Two stalls may have shrunk to the same one.
        var found: [AttachReport.Case] = []
        for item in cases.prefix(failures.count)
        where !found.contains(where: { $0.failing.finding.isLike(item.failing.finding) }) {
            found.append(item)
        }
        report.failures =
            found.filter { $0.failing.ignoredRules == ignoredRules }
            + found.filter { $0.failing.ignoredRules != ignoredRules }
        report.warnings = Array(cases.dropFirst(failures.count))
        schedule = (report.failures.first ?? report.warnings.first)?.failing.schedule
    }

    /// Adds the lines of the user's code to each failure that needs no other before it.
    mutating func addEvidence() {
        for (index, item) in report.failures.enumerated()
        where item.failing.ignoredRules == ignoredRules && !Interruption.isRequested {
            showProgress(say("source.tracing"))
            report.failures[index].addEvidence(from: attachment.tracer, l10n)
        }
        showProgress(nil)
    }

    /// Runs a script's commands up to the first failure.
    mutating func replay(_ script: AttachScript) throws {
        let adapter = attachment.adapter
        var result = try script.schedule(
            on: adapter, defaultSetup: attachment.setup, ignoring: ignoredRules)
        var cluster = AttachedCluster(
            result.schedule.setup, on: AnswerTree(adapter), ignoring: ignoredRules)
        result.schedule.commands = Array(
            result.schedule.commands.prefix(cluster.run(result.schedule.commands)))
        let schedule = result.schedule
        report.idleCommands = result.notes
        report.departure = script.recording?.departure(on: adapter, ignoring: ignoredRules)
        report.hadRecordedFailure = script.recording?.hasFailure(ignoring: ignoredRules) == true
        func describe(_ finding: AttachFinding) -> AttachReport.Case {
            let failing = FailingSchedule(schedule, finding, in: cluster)
            return AttachReport.Case(ShrunkFailure(failing, isRepeatable: true), on: adapter)
        }
        report.failures = cluster.failure.map { [describe($0)] } ?? []
        report.warnings = cluster.warnings.map(describe)
        self.schedule = schedule
    }
}

/// The file that `--replay` names: a list of commands, or the recording of an attached session.
struct AttachScript {
    private let name: String
    private let text: String
    /// Nil if the file is a list of commands.
    private(set) var recording: AttachRecording?
    /// Whether its `cluster` line asks for the raftstore.
    private(set) var hasStore = false

    /// - Throws: `ExitCode(2)` after printing the error.
    init(_ path: String) throws {
        let path = ScriptSource.path(of: path)
        name = ScriptFile.name(of: path)
        let bytes = try ScriptFile.bytes(of: path)
        text = String(String(decoding: bytes, as: UTF8.self).drop { $0 == "\u{FEFF}" })
        let first = text.split(whereSeparator: \.isNewline).first { !$0.hasPrefix("#") }
        if first?.hasPrefix("raftarium ") == true { recording = try read(bytes) }
        // Report mistakes before the build, which takes a while.
        hasStore = try (recording?.schedule.setup ?? commands(defaultSetup: AttachSetup()).setup)
            .hasStore
    }

    private func read(_ bytes: [UInt8]) throws -> AttachRecording {
        // Exit code 1 would mean that the user's code has failed.
        guard let walkthrough = try? ScriptSource(name: name, text: bytes).run() else {
            throw ExitCode(2)
        }
        do { return try AttachRecording(walkthrough.runner.history) } catch {
            switch error {
            case .notAttached: throw reportError(say("cli.attach.notAttached", ["file": name]))
            case .invalidCommand(let step):
                throw reportError(say("cli.attach.badRecording", ["file": name, "step": step]))
            }
        }
    }

    /// - Throws: `ExitCode(2)` after printing the error.
    func schedule(
        on adapter: any Adapter, defaultSetup setup: AttachSetup, ignoring rules: Set<String>
    )
        throws -> CommandFile.Result
    {
        try (recording.map { CommandFile($0.schedule) } ?? commands(defaultSetup: setup))
            .resolve(on: adapter, ignoring: rules, l10n)
    }

    private func commands(defaultSetup setup: AttachSetup) throws -> CommandFile {
        do {
            return try CommandFile(text, defaultSetup: setup)
        } catch {
            throw reportError("\(name):\(error.line): " + AttachNarrator(l10n).message(error))
        }
    }
}
