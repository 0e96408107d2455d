import ArgumentParser
import AttachCore
import AttachGo
import AttachReports
import AttachTrials
import AttachUI
import Localization
import Narrators
import Platform

/// `attach --fuzz` and `attach --replay`: tests one layer after the other, prints the reports, and
/// saves or opens what was found.
struct AttachReporter {
    private typealias Layer = (target: AttachTarget, run: AttachRun)

    private let options: AttachCommand
    private let script: AttachScript?
    private let rules: Set<String>
    private let first: Layer
    /// The raftstore, if the search goes on to it.
    private let next: AttachTarget?

    init(
        _ options: AttachCommand, _ target: AttachTarget, _ attachment: Attachment,
        _ script: AttachScript?
    ) {
        (self.options, self.script) = (options, script)
        rules = options.ignoredRules.union(script?.branches.first?.ignoredRules ?? [])
        next = script == nil && options.layer == nil ? target.store : nil
        if next != nil { attachment.storeNote = say("cli.attach.store.next") }
        if attachment.adapter.greeting.hasStore, !attachment.hasOwnAdapter {
            attachment.storeNote = say("cli.attach.store.raftFirst")
        }
        var run = AttachRun(attachment, ignoring: rules, isQuiet: options.json)
        run.report.storeNote = next == nil ? target.storeNote : nil
        first = (target, run)
    }

    /// - Parameter start: when the command began, in real microseconds.
    func run(since start: Int) throws {
        var layers = [first]
        if let script {
            try layers[0].run.replay(script)
            finish(&layers, since: start)
        } else {
            try Interruption.catching {
                try layers[0].run.fuzz(search)
                if let store = try goOn(after: &layers[0].run) { layers.append(store) }
                finish(&layers, since: start)
                // A search that was cut short must not look like one that found nothing.
                if layers[0].run.report.overallVerdict != .broken {
                    Interruption.exitIfRequested()
                }
            }
        }
        let broken = layers.firstIndex { $0.run.report.verdict == .broken }
        try writeTest(for: layers[0], isStoreBroken: broken == 1)
        let kept = layers[broken ?? layers.lastIndex { $0.run.schedule != nil } ?? 0]
        try saveRun(of: kept)
        if !options.json {
            for paragraph in layers[0].run.formatter.ending { printOut("\n" + paragraph) }
            if ObservedScreen.canOffer(options.appearance) {
                try offerRun(of: layers, otherwise: kept)
            }
        }
        let verdict = layers[0].run.report.overallVerdict
        if verdict != .none { throw ExitCode(verdict == .broken ? 1 : 2) }
    }

    // MARK: Testing

    private var search: AttachRun.Search {
        AttachRun.Search(
            microseconds: options.timeLimit.map { $0 * 1_000_000 / (next == nil ? 1 : 2) },
            runs: options.runs, firstSeed: options.seed ?? 1, usesAllFaults: options.faults == .all,
            keepsGoing: options.keepGoing, jobs: options.jobs)
    }

    /// Tests the raftstore, whatever has come of the raft package.
    private func goOn(after raft: inout AttachRun) throws(AttachTargetError) -> Layer? {
        guard let next, !Interruption.isRequested else { return nil }
        var hasStarted = false
        do {
            var store = AttachRun(try options.launch(next), ignoring: rules, isQuiet: options.json)
            hasStarted = true
            var search = search
            let hasPassed = raft.report.verdict == .none
            let outdoesStore = hasPassed || raft.report.probe.outdoes(store.report.probe)
            // It may have passed only because a rule is ignored.
            search.raftPackage =
                hasPassed && rules.isEmpty ? .passed : .failed(outdoesStore: outdoesStore)
            try store.fuzz(search)
            raft.report.store = .tested(store.report)
            return (next, store)
        } catch {
            if hasStarted, raft.report.verdict != .broken { throw error }
            let reason = error.message.replacing("\t", with: "    ")
            raft.report.store = .notBuilt(reason: reason)
            raft.show(say("cli.attach.store.notBuilt", "reason" => reason))
            return nil
        }
    }

    /// Prints how long everything took, or the whole report as JSON.
    private func finish(_ layers: inout [Layer], since start: Int) {
        // Only the CPU time of a process that has ended counts.
        for layer in layers { layer.run.attachment.adapter.stop() }
        layers[0].run.report.duration = (
            Double(realMicroseconds() - start) / 1e6, cpuSecondsWithChildren()
        )
        let formatter = layers[0].run.formatter
        if options.json { printJSON(formatter.json) } else { printOut(formatter.duration ?? "") }
        flushOutput()
    }

    // MARK: Keeping the result

    private func writeTest(for layer: Layer, isStoreBroken: Bool) throws {
        guard let file = options.test, let writer = layer.target.testWriter else { return }
        if isStoreBroken { printError(say("cli.attach.store.noTest")) }
        let report = layer.run.report
        guard let failure = (report.failures.first ?? report.warnings.first)?.failing else {
            return
        }
        let narrator = AttachNarrator(l10n)
        let summary = [narrator.sentence(failure.finding), narrator.rule(of: failure.finding)]
        let adapter: any Adapter = layer.run.attachment.adapter
        let exact: FailingSchedule? = ScheduleShrinker.withExplicitTimeouts(failure, on: adapter)
        let tested: FailingSchedule = exact ?? failure
        let text = writer.text(
            for: tested.finding, in: tested.schedule, isExact: exact != nil,
            tick: adapter.greeting.tick, path: file,
            summary: summary.compactMap(\.self))
        try save(text, to: file, note: say("cli.attach.wroteTest", "file" => file))
    }

    private func saveRun(of layer: Layer) throws {
        guard let schedule = layer.run.schedule, let file = options.save else { return }
        let attachment = layer.run.attachment
        let traced = options.source ? SourceRecorder(on: attachment.tracer.adapter) : nil
        let text = AttachRecording.text(
            of: schedule, on: attachment.adapter, ignoring: rules, narration: layer.run.narration,
            source: traced, l10n)
        for note in traced.map({ $0.notes(l10n) + attachment.tracer.omissions(l10n) }) ?? [] {
            printError(note)
        }
        guard let text else { throw reportError(say("cli.attach.tooLongToSave")) }
        try save(text, to: file, note: say("cli.attach.saved", "file" => file))
        if options.source { printError(say("cli.attach.hasSource")) }
        if layer.run.otherCaptionCount > 0 {
            printError(say("cli.attach.otherBranches", count: layer.run.otherCaptionCount))
        }
    }

    /// Lets the user choose among several failures, or else offers the run that is worth keeping.
    private func offerRun(of layers: [Layer], otherwise kept: Layer) throws {
        let failures = layers[0].run.report.ownFailures
        if failures.count > 1 {
            guard let number = chooseFailure(among: failures.count) else { return }
            let (layer, item) = failures[number - 1]
            try open(item.failing.schedule, of: layers[layer])
        } else if let schedule = kept.run.schedule, ObservedScreen.isWanted() {
            try open(schedule, of: kept)
        }
    }

    /// - Returns: the failure's number, from 1; nil to quit.
    private func chooseFailure(among count: Int) -> Int? {
        while true {
            printOut("\n" + say("cli.attach.choose", "last" => count))
            guard let line = ControllingTerminal()?.readLine(),
                let number = line.isEmpty ? 1 : Int(line)
            else { return nil }
            if (1...count).contains(number) { return number }
        }
    }

    private func open(_ schedule: Schedule, of layer: Layer) throws {
        try AttachScreen(layer.target, layer.run.attachment, options.appearance).show(
            schedule, ignoring: rules)
    }

    private func save(_ text: String, to file: String, note: String) throws {
        try OutputFile.create(file, with: text)
        if !options.json { printOut("\n" + note) }
    }
}
