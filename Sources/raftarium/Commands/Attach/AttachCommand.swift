import ArgumentParser
import AttachCore
import AttachGo
import AttachReports
import AttachUI
import Platform
import RaftCore

/// `raftarium attach`: runs the user's own Raft code as the nodes, on the screen or under a fuzzer.
struct AttachCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(
        commandName: "attach", abstract: say("cli.attach.abstract"),
        discussion: say("cli.attach.discussion"))

    enum Faults: String, CaseIterable, ExpressibleByArgument { case lab, all }

    @Argument(help: .say("cli.attach.folder"), completion: .directory)
    var folder: String?

    @Option(help: ArgumentHelp(say("cli.attach.command"), valueName: "program"))
    var command: String?

    @Option(help: .say("cli.attach.nodes"))
    var nodes: Int?

    @Option(help: .say("cli.attach.seed"))
    var seed: Int?

    @Flag(help: .say("cli.attach.fuzz"))
    var fuzz = false

    @Option(help: .say("cli.attach.seconds"))
    var seconds: Int?

    @Option(help: .say("cli.attach.runs"))
    var runs: Int?

    @Flag(help: .say("cli.attach.keepGoing"))
    var keepGoing = false

    @Option(help: .say("cli.attach.jobs"))
    var jobs: Int?

    @Option(help: .say("cli.attach.faults"))
    var faults: Faults?

    @Option(help: ArgumentHelp(say("cli.attach.ignore"), valueName: "rule"))
    var ignore: [String] = []

    @Option(help: ArgumentHelp(say("cli.attach.field"), valueName: "name=field"))
    var field: [String] = []

    @Option(help: ArgumentHelp(say("cli.attach.replay"), valueName: "file"), completion: .file())
    var replay: String?

    @Option(help: ArgumentHelp(say("cli.attach.test"), valueName: "file"), completion: .file())
    var test: String?

    @Option(help: ArgumentHelp(say("cli.attach.save"), valueName: "file"), completion: .file())
    var save: String?

    @Flag(help: .say("cli.attach.source"))
    var source = false

    @Flag(help: .say("cli.attach.json"))
    var json = false

    @OptionGroup var appearance: AppearanceOptions

    private var ignoredRules: Set<String> {
        Set(ignore.flatMap { $0.split(separator: ",") }.map(String.init))
    }

    /// The seconds for fuzzing; nil if they are not limited.
    private var timeLimit: Int? {
        seconds ?? (fuzz && runs == nil ? AttachRun.defaultSeconds : nil)
    }

    private var fields: [String: String] {
        let pairs = field.map { $0.split(separator: "=").map(String.init) }.filter { $0.count == 2 }
        return Dictionary(pairs.map { ($0[0], $0[1]) }) { $1 }
    }

    func validateOptions() throws {
        guard (folder == nil) != (command == nil) else {
            throw ValidationError(say("cli.attach.oneTarget"))
        }
        try validateModes()
        let ranges: [(name: String, value: Int?, range: ClosedRange<Int>)] = [
            ("--nodes", nodes, AttachSetup.nodeCounts), ("--seed", seed, 0...1_000_000_000),
            ("--seconds", seconds, 1...1_000_000), ("--runs", runs, 1...1_000_000_000),
            ("--jobs", jobs, 1...256),
        ]
        for (name, value, range) in ranges where !range.contains(value ?? 1) {
            throw ValidationError(
                say(
                    "explore.range",
                    ["name": name, "low": range.lowerBound, "high": range.upperBound]))
        }
        if let rule = ignoredRules.subtracting(AttachFinding.ruleNames).min() {
            let question = NameSuggestion.question(for: rule, among: AttachFinding.ruleNames)
            throw ValidationError(
                say("cli.attach.noRule", ["rule": rule]) + (question.map { " " + $0 } ?? ""))
        }
        if let wrong = field.first(where: { $0.split(separator: "=").count != 2 }) {
            throw ValidationError(say("cli.attach.badField", ["text": wrong]))
        }
        if test?.hasSuffix("_test.go") == false { throw ValidationError(say("cli.attach.badTest")) }
    }

    /// Rejects options that would have no effect.
    private func validateModes() throws {
        if fuzz, replay != nil { throw ValidationError(say("cli.attach.fuzzOrReplay")) }
        let forFuzzing = [
            ("--seconds", seconds != nil), ("--runs", runs != nil), ("--faults", faults != nil),
            ("--keep-going", keepGoing), ("--jobs", jobs != nil),
        ]
        let forReports = [("--json", json), ("--test", test != nil), ("--save", save != nil)]
        let unused = fuzz ? [] : replay == nil ? forFuzzing + forReports : forFuzzing
        if let (name, _) = unused.first(where: \.1) {
            throw ValidationError(say("cli.attach.needsFuzz", ["option": name]))
        }
        if nodes != nil, fuzz || replay != nil { throw ValidationError(say("cli.attach.ownNodes")) }
        if seed != nil, replay != nil { throw ValidationError(say("cli.attach.ownSeed")) }
        if command != nil, !field.isEmpty { throw ValidationError(say("cli.attach.noFields")) }
        if source, save == nil { throw ValidationError(say("cli.attach.needsSave")) }
        if test != nil, test == save { throw ValidationError(say("cli.attach.sameFile")) }
    }

    func run() throws {
        try checkOutputFiles()
        let script = try replay.map(AttachScript.init)
        let isReporting = fuzz || script != nil
        if !isReporting { try appearance.checkTerminal() }
        let target = try reportingFailure { () throws(AttachTargetError) in
            try AttachTarget(folder: folder, command: command, fields: fields)
        }
        if test != nil, target.testWriter == nil { throw reportError(say("cli.attach.noTest")) }
        showProgress(say("cli.attach.building", ["name": target.name]))
        let attachment = try reportingFailure { () throws(AttachTargetError) in
            try target.launch(seconds: timeLimit)
        }
        showProgress(nil)
        guard isReporting else {
            var setup = attachment.setup.timed(like: attachment.adapter.greeting)
            (setup.nodeCount, setup.seed) = (nodes ?? setup.nodeCount, seed ?? setup.seed)
            return try AttachScreen(target, attachment, appearance).show(
                Schedule(setup), ignoring: ignoredRules)
        }
        try report(on: attachment, of: target, replaying: script)
    }

    private func report(
        on attachment: Attachment, of target: AttachTarget, replaying script: AttachScript?
    ) throws {
        let rules = ignoredRules.union(script?.recording?.ignoredRules ?? [])
        var run = AttachRun(attachment, ignoring: rules)
        if !json { printOut(formatter(run).introduction + "\n") }
        flushOutput()
        if let script {
            try run.replay(script)
            run.addEvidence()
            try printReport(of: run, on: attachment)
        } else {
            try Interruption.catching {
                let search = AttachRun.Search(
                    seconds: timeLimit, runs: runs,
                    firstSeed: seed ?? 1, usesAllFaults: faults == .all, keepsGoing: keepGoing,
                    jobs: jobs)
                try reportingFailure { () throws(AttachTargetError) in try run.fuzz(search) }
                run.addEvidence()
                try printReport(of: run, on: attachment)
                // A search that was cut short must not look like one that found nothing.
                if run.report.failures.isEmpty { Interruption.exitIfRequested() }
            }
        }
        if let file = test,
            let failure = (run.report.failures.first ?? run.report.warnings.first)?.failing,
            let writer = target.testWriter
        {
            let narrator = AttachNarrator(l10n)
            let summary = [narrator.sentence(failure.finding), narrator.rule(of: failure.finding)]
            let text = writer.text(
                for: failure, on: attachment.adapter, path: file,
                summary: summary.compactMap(\.self))
            try saveFile(text, to: file, note: say("cli.attach.wroteTest", ["file": file]))
        }
        if let schedule = run.schedule {
            if let file = save {
                let traced = source ? TracedRun(on: attachment.tracer.adapter) : nil
                let text = AttachRecording.text(
                    of: schedule, on: attachment.adapter, ignoring: rules, source: traced, l10n)
                if let traced, traced.trace(0) == nil { printError(say("source.notSaved")) }
                guard let text else { throw reportError(say("cli.attach.tooLongToSave")) }
                try saveFile(text, to: file, note: say("cli.attach.saved", ["file": file]))
            }
            if !json, ObservedScreen.canOffer(appearance), ObservedScreen.isWanted() {
                try AttachScreen(target, attachment, appearance).show(schedule, ignoring: rules)
            }
        }
        if run.report.verdict != .none { throw ExitCode(run.report.verdict == .broken ? 1 : 2) }
    }

    private func printReport(of run: AttachRun, on attachment: Attachment) throws {
        try reportingFailure(attachment.checkAdapter)
        if let fault = run.adapterFault { throw reportError(AttachNarrator(l10n).message(fault)) }
        json ? printJSON(formatter(run).json) : printOut(formatter(run).text)
    }

    /// Fails before the search if its result could not be saved.
    private func checkOutputFiles() throws {
        for file in [test, save].compactMap(\.self) {
            if FileManager.default.fileExists(atPath: file) {
                throw reportError(say("cli.attach.exists", ["file": file]))
            }
            guard access(URL(fileURLWithPath: file).deletingLastPathComponent().path, W_OK) == 0
            else {
                let reason = SystemError(code: errno)
                throw reportError(say("cli.file.unwritable", ["file": file, "reason": reason]))
            }
        }
    }

    private func formatter(_ run: AttachRun) -> AttachReportFormatter {
        AttachReportFormatter(run.report, l10n: l10n, columns: TerminalSize.textColumns)
    }

    private func saveFile(_ text: String, to file: String, note: String) throws {
        try TextFile.replace(file, with: text)
        if !json { printOut("\n" + note) }
    }

    private func reportingFailure<Value>(_ body: () throws(AttachTargetError) -> Value) throws
        -> Value
    {
        do { return try body() } catch {
            showProgress(nil)
            throw reportError(error.message.replacing("\t", with: "    "))
        }
    }
}
