import ArgumentParser
import TerminalUI
import EmbeddedFiles
import Forecasts
import LogChecker
import LogReports
import Platform

/// `raftarium explain`: reads a student's own log and reports the first violation.
struct ExplainCommand: ParsableCommand, ValidatedCommand {
    static let configuration = CommandConfiguration(
        commandName: "explain", abstract: say("explain.abstract"),
        discussion: say("explain.discussion"))

    @Flag(help: .say("explain.json"))
    var json = false

    @Flag(help: .say("explain.summary"))
    var summary = false

    @Option(help: .say("explain.snippet"))
    var snippet: LoggingSnippet?

    @Option(help: ArgumentHelp(say("explain.read"), valueName: "wording|file"))
    var read: [String] = []

    @Option(help: ArgumentHelp(say("explain.score"), valueName: "file"))
    var score: String?

    @Flag(help: .say("explain.open"))
    var open = false

    @Option(help: ArgumentHelp(say("explain.html"), valueName: "file"))
    var html: String?

    @Flag(help: .say("explain.text"))
    var text = false

    @Flag(help: .say("explain.anonymous"))
    var anonymous = false

    @Option(
        name: .customLong("try"), parsing: .unconditionalSingleValue,
        help: ArgumentHelp(say("cli.try.own"), valueName: "settings"),
        transform: ForecastOptions.settings)
    var tried: [[TuningChange]] = []

    @OptionGroup var forecasting: ForecastOptions
    @OptionGroup var appearance: AppearanceOptions

    @Argument(help: .say("explain.files"), completion: .file())
    var files: [String] = []

    func validateOptions() throws {
        if let html, TextFile.isSame(html, asAnyOf: files) {
            throw ValidationError(say("explain.ownLog", ["file": html]))
        }
        try reject(say("explain.noFile"), if: files.isEmpty && snippet == nil && score == nil)
        try reject(say("explain.oneOfTwo"), if: json && summary)
        try reject(say("explain.textAlone"), if: text && (json || summary || open))
        try reject(say("explain.anonymousSummary"), if: anonymous && summary)
        try reject(say("explain.openAlone"), if: open && (json || summary))
    }

    func run() throws {
        if let snippet { return printExport(snippet.text) }
        if let score { return try ExplainScore.printResults(of: score) }
        let mayOpen = !json && !summary && !text && ObservedScreen.canOffer(appearance)
        if open { try appearance.checkTerminal() }
        let patterns = try UserLinePatterns(read).patterns
        // Server logs together describe one cluster; each test log describes its own.
        var logs = LogFiles(files)
        // Files can be read again if the user wants to see the run, so it need not be kept.
        let keepsRun = open || html != nil || mayOpen && !logs.canBeReadAgain
        var reader = LogReader(keepsRun: keepsRun, wordings: patterns)
        let systemLogs = IncidentLogs(files, isAnonymous: anonymous)
        reader.lineFilter = systemLogs.parseLine
        let mayFollow = open && !appearance.linear.isOn && html == nil && forecasting.lesson == nil
        if mayFollow, files.count == 1,
            let log = try GrowingLog(files[0], patterns: patterns, systemLogs: systemLogs)
        {
            if log.isOpen, systemLogs.hasRead { return try follow(log.followed(systemLogs)) }
            if log.isOpen, !anonymous {
                return try ObservedScreen(log.window, appearance).show(log)
            }
            reader = log.finished()
        } else if mayFollow, files.count > 1,
            let logs = try FollowedLogs(files, isAnonymous: anonymous)
        {
            return try follow(logs)
        } else {
            if files.count == 1, !json, !summary, !text, html == nil {
                logs.whileWaiting = LiveIncidentPrinter(systemLogs).update
            }
            try logs.read(into: &reader)
            systemLogs.parser.rotatedParts = logs.rotatedParts
        }
        if systemLogs.hasRead, !summary {
            return try explain(systemLogs, checkedBy: reader, mayOpen: mayOpen)
        }
        guard !anonymous, !asksForForecast else {
            throw reportError(say(anonymous ? "incident.onlySystems" : "forecast.onlySystems"))
        }
        if systemLogs.hasRead {
            try rejectUnreadable(systemLogs)
            let lives = systemLogs.report(checked: nil).clusterReports
            if !lives.isEmpty { return printSummary(of: lives) }
        }
        try explain(reader, of: logs, patterns: patterns, mayOpen: mayOpen)
    }

    private func explain(
        _ reader: LogReader, of logs: LogFiles, patterns: [UserLinePattern], mayOpen: Bool
    ) throws {
        var (reader, logs) = (reader, logs)
        let reports = reader.reports
        if let html { try ObservedScreen(reader.window, appearance).write(to: html) }
        if html == "-" { return }
        if open { return try ObservedScreen(reader.window, appearance).show() }
        if summary, !reports.isEmpty {
            return printSummary(of: try reports.indices.map { try located(reports, $0, in: logs) })
        }
        guard let worst = RunReport.worst(among: reports) else {
            if json { return printJSON(RunReport().formatted.json) }
            printOut(say("explain.nothing"))
            if let advice = UserLinePatterns.advice(on: reader.shapes) { printOut("\n" + advice) }
            return
        }
        let report = try located(reports, worst, in: logs)
        if json {
            printJSON(report.formatted.json)
            for finding in report.consequences { printJSON(report.formatted.json(finding)) }
            return
        }
        printOut(report.formatted.text)
        if report.cause == nil, let advice = UserLinePatterns.advice(on: reader.shapes) {
            printOut("\n" + advice)
        }
        if let cluster = logs.cluster(of: worst) {
            printOut("\n" + say("explain.together", count: cluster.count))
        }
        if reports.count > 1 { printOut("\n" + say("explain.moreRuns", count: reports.count)) }
        guard mayOpen, report.eventCount > 0, ObservedScreen.isWanted() else { return }
        if reader.window == nil, logs.canBeReadAgain {
            reader = LogReader(keepsRun: true, wordings: patterns)
            logs = LogFiles(files)
            try logs.read(into: &reader)
        }
        try ObservedScreen(reader.window, appearance).show()
    }

    /// The report at `index`, with each line traced to its file if there are several.
    private func located(
        _ reports: [RunReport], _ index: Int, in logs: LogFiles
    ) throws -> RunReport {
        var report = reports[index]
        report.origins = try logs.origins(of: report, at: index)
        return report
    }

    /// Prints the runs grouped by the first rule that they violate, the most frequent first.
    private func printSummary(of reports: [RunReport]) {
        var groups: [String: [RunReport]] = [:]
        for report in reports { groups[report.formatted.outcome, default: []].append(report) }
        let sorted = groups.sorted { one, other in
            (other.value.count, one.key) < (one.value.count, other.key)
        }
        let width = String(reports.count).count
        for (outcome, runs) in sorted {
            printOut(
                TextMetrics.pad("\(runs.count)", columns: width, alignment: .right) + "  " + outcome
            )
            guard let first = runs.first(where: { $0.cause != nil }), let cause = first.cause
            else { continue }
            let indent = String(repeating: " ", count: width + 2)
            let origin = first.origins[cause.line]
            let run = origin?.file ?? cause.file ?? first.name ?? say("explain.run")
            let line = origin?.line ?? cause.line
            printOut(indent + say("explain.firstIn", ["run": run, "line": line]))
        }
    }
}
extension RunReport {
    var formatted: RunReportFormatter {
        RunReportFormatter(self, l10n: l10n, columns: TerminalSize.textColumns)
    }
}

extension RunWindow {
    var presenter: RunPresenter { RunPresenter(self, l10n: l10n) }
}

/// A logging function that makes a Raft lab print its states, in each language that labs use.
enum LoggingSnippet: String, Sendable, CaseIterable, ExpressibleByArgument {
    case go
    case tinykv
    case rust
    case java
    case python

    var text: String { String(cString: embeddedText("Snippets/\(file)")) }

    private var file: String {
        switch self {
        case .go: "lab.go"
        case .tinykv: "tinykv.go"
        case .rust: "stat.rs"
        case .java: "Stat.java"
        case .python: "stat.py"
        }
    }
}
