import ArgumentParser
import EmbeddedFiles
import Forecasts
import Localization
import LogChecker
import LogReports
import Narrators
import Platform
import TerminalUI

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
            throw ValidationError(say("explain.ownLog", "file" => html))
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
                try ObservedScreen(log.window, appearance).show(log)
                let worst = RunReport.worst(of: log.finished().reports)
                return try ExplainStatus(worst).exitUnlessClean()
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
        let worst = try logs.worst(of: reader.reports)
        if systemLogs.hasRead {
            try rejectUnreadable(systemLogs)
            let report = systemLogs.report(checked: worst)
            if summary {
                try printSummary(of: report, runs: reader.reports, in: logs)
            } else {
                try explain(report, of: systemLogs, checkedBy: reader, mayOpen: mayOpen)
            }
            return try ExplainStatus(report).exitUnlessClean()
        }
        try rejectOptionsOfIncidents()
        try explain(worst, readBy: reader, of: logs, patterns: patterns, mayOpen: mayOpen)
        try ExplainStatus(worst).exitUnlessClean()
    }

    private func rejectOptionsOfIncidents() throws {
        guard !anonymous, !asksForForecast else {
            throw reportError(say(anonymous ? "incident.onlySystems" : "forecast.onlySystems"))
        }
    }

    /// - Parameter worst: the verdict on all runs; nil if there is none.
    private func explain(
        _ worst: RunReport?, readBy reader: LogReader, of logs: LogFiles,
        patterns: [UserLinePattern], mayOpen: Bool
    ) throws {
        var (reader, logs) = (reader, logs)
        let reports = reader.reports
        if let html { try ObservedScreen(reader.window, appearance).write(to: html) }
        if html == "-" { return }
        if open { return try ObservedScreen(reader.window, appearance).show() }
        if summary, !reports.isEmpty { return printSummary(of: try logs.located(reports)) }
        guard let report = worst else {
            if json { return printJSON(RunReport().formatted.json) }
            printOut(say("explain.nothing"))
            if let advice = UserLinePatterns.advice(on: reader.shapes) { printOut("\n" + advice) }
            return
        }
        if json {
            printJSON(report.formatted.json(among: reports))
            for finding in report.consequences { printJSON(report.formatted.json(finding)) }
            return
        }
        printOut(report.formatted.text)
        if report.cause == nil, let advice = UserLinePatterns.advice(on: reader.shapes) {
            printOut("\n" + advice)
        }
        if let cluster = RunReport.worst(among: reports).flatMap(logs.cluster(of:)) {
            printOut("\n" + say("explain.together", count: cluster.count))
        }
        if reports.count > 1 { printOut("\n" + overview(of: reports)) }
        guard mayOpen, report.eventCount > 0, ObservedScreen.isWanted() else { return }
        if reader.window == nil, logs.canBeReadAgain {
            reader = LogReader(keepsRun: true, wordings: patterns)
            logs = LogFiles(files)
            try logs.read(into: &reader)
        }
        try ObservedScreen(reader.window, appearance).show()
    }

    /// Says how many runs there are, because only the worst one is reported.
    private func overview(of runs: [RunReport]) -> String {
        let brokenCount: Int = runs.count(where: { $0.verdict == .broken })
        guard brokenCount > 0 else { return say("explain.moreRuns", count: runs.count) }
        return say("explain.brokenRuns", count: brokenCount, "runs" => runs.count)
    }

    /// Prints the summary of a real system's clusters or groups, with what belongs to no run.
    private func printSummary(of report: IncidentReport, runs: [RunReport], in logs: LogFiles)
        throws
    {
        try rejectOptionsOfIncidents()
        var runs = try report.clusterReports.isEmpty ? logs.located(runs) : report.clusterReports
        if runs.isEmpty { runs = [RunReport()] }
        if runs.allSatisfy({ $0.exceededLimit == nil }) {
            runs[0].note(report.checked?.exceededLimit)
        }
        guard let violation = report.brokenPromise else { return printSummary(of: runs) }
        printOut(violation)
        // The run in which the entries were lost must not be listed as clean.
        printSummary(of: runs.filter { $0.verdict != .none })
    }

    /// Prints the runs grouped by the first rule that they violate: violations before other
    /// outcomes, and among those the most frequent first.
    private func printSummary(of reports: [RunReport]) {
        var groups: [String: [RunReport]] = [:]
        for report in reports { groups[report.formatted.outcome, default: []].append(report) }
        let byFrequency = groups.sorted { one, other in
            (other.value.count, one.key) < (one.value.count, other.key)
        }
        let sorted =
            byFrequency.filter { $0.value[0].verdict == .broken }
            + byFrequency.filter { $0.value[0].verdict != .broken }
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
            printOut(indent + say("explain.firstIn", "run" => run, "line" => line))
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
