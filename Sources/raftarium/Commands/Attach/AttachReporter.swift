import ArgumentParser
import AttachCore
import AttachGo
import AttachReports
import AttachUI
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
        rules = options.ignoredRules.union(script?.recording?.ignoredRules ?? [])
        next = script == nil && options.layer == nil ? target.store : nil
        if next != nil { attachment.storeNote = say("cli.attach.store.next") }
        if attachment.adapter.greeting.hasStore, !attachment.hasOwnAdapter {
            attachment.storeNote = say("cli.attach.store.raftFirst")
        }
        first = (target, AttachRun(attachment, ignoring: rules))
    }

    func run() throws {
        var layers = [first]
        if let script {
            introduce(first.run)
            try layers[0].run.replay(script)
            try conclude(&layers[0].run)
            printAsJSON(layers[0].run)
        } else {
            try Interruption.catching {
                try fuzz(&layers[0].run)
                if let store = try goOn(after: &layers[0].run) { layers.append(store) }
                printAsJSON(layers[0].run)
                // A search that was cut short must not look like one that found nothing.
                if layers.last?.run.report.failures.isEmpty == true {
                    Interruption.exitIfRequested()
                }
            }
        }
        let last = layers[layers.count - 1]
        try writeTest(
            for: layers[0], isStoreBroken: layers.count > 1 && last.run.report.verdict == .broken)
        try keep(last.run.schedule == nil ? layers[0] : last)
        let verdict = last.run.report.verdict
        if verdict != .none { throw ExitCode(verdict == .broken ? 1 : 2) }
    }

    // MARK: Testing

    private func fuzz(_ run: inout AttachRun) throws {
        introduce(run)
        let search = AttachRun.Search(
            microseconds: options.timeLimit.map { $0 * 1_000_000 / (next == nil ? 1 : 2) },
            runs: options.runs, firstSeed: options.seed ?? 1, usesAllFaults: options.faults == .all,
            keepsGoing: options.keepGoing, jobs: options.jobs)
        try options.reportingFailure { () throws(AttachTargetError) in try run.fuzz(search) }
        try conclude(&run)
    }

    /// Tests the raftstore, unless the raft package has left a doubt or the build fails.
    private func goOn(after raft: inout AttachRun) throws -> Layer? {
        guard let next, raft.report.verdict == .none, !Interruption.isRequested else { return nil }
        if !options.json { printOut("") }
        var run: AttachRun
        do { run = AttachRun(try options.launch(next), ignoring: rules) } catch {
            let reason = error.message.replacing("\t", with: "    ")
            raft.report.store = .notBuilt(reason: reason)
            if !options.json { printOut(say("cli.attach.store.notBuilt", ["reason": reason])) }
            return nil
        }
        try fuzz(&run)
        raft.report.store = .tested(run.report)
        return (next, run)
    }

    // MARK: Reporting

    private func formatter(_ run: AttachRun) -> AttachReportFormatter {
        AttachReportFormatter(run.report, l10n: l10n, columns: TerminalSize.textColumns)
    }

    private func introduce(_ run: AttachRun) {
        if !options.json { printOut(formatter(run).introduction + "\n") }
        flushOutput()
    }

    private func conclude(_ run: inout AttachRun) throws {
        run.addEvidence()
        try options.reportingFailure(run.attachment.checkAdapter)
        if let fault = run.adapterFault { throw reportError(AttachNarrator(l10n).message(fault)) }
        if !options.json { printOut(formatter(run).text) }
        flushOutput()
    }

    private func printAsJSON(_ run: AttachRun) {
        if options.json { printJSON(formatter(run).json) }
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
        let text = writer.text(
            for: failure, on: layer.run.attachment.adapter, path: file,
            summary: summary.compactMap(\.self))
        try save(text, to: file, note: say("cli.attach.wroteTest", ["file": file]))
    }

    /// Saves the run that is worth keeping, and offers to open it.
    private func keep(_ layer: Layer) throws {
        guard let schedule = layer.run.schedule else { return }
        let attachment = layer.run.attachment
        if let file = options.save {
            let traced = options.source ? TracedRun(on: attachment.tracer.adapter) : nil
            let text = AttachRecording.text(
                of: schedule, on: attachment.adapter, ignoring: rules, source: traced, l10n)
            if let traced, traced.trace(0) == nil { printError(say("source.notSaved")) }
            guard let text else { throw reportError(say("cli.attach.tooLongToSave")) }
            try save(text, to: file, note: say("cli.attach.saved", ["file": file]))
        }
        if !options.json, ObservedScreen.canOffer(options.appearance), ObservedScreen.isWanted() {
            try AttachScreen(layer.target, attachment, options.appearance).show(
                schedule, ignoring: rules)
        }
    }

    private func save(_ text: String, to file: String, note: String) throws {
        try TextFile.replace(file, with: text)
        if !options.json { printOut("\n" + note) }
    }
}
