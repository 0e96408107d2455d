import ArgumentParser
import Forecasts
import IncidentUI
import Localization
import LogChecker
import LogReports
import Narrators

/// `raftarium explain` on the logs of a real system.
extension ExplainCommand {
    func explain(
        _ whole: IncidentReport, of systemLogs: IncidentLogs, checkedBy reader: LogReader,
        mayOpen: Bool
    ) throws {
        var report = whole
        if anonymous {
            let names = report.incidents[0].realNames.sorted(by: <).map { "\($0) = \($1)" }
            printError(say("incident.replaced", "list" => names.joined(separator: ", ")))
        }
        // Plain text and the screen show the answer first and simulate afterwards.
        if json || html != nil || asksForForecast { report.forecast = try forecast(for: report) }
        if let forecast = report.forecast { try forecasting.saveLesson(of: forecast) }
        if forecasting.lesson == "-" { return }
        // If the Raft library itself violated a rule, the user wants to see the votes.
        let showsRun = report.isLibraryAtFault && !anonymous && reader.window != nil
        if let html {
            if showsRun {
                try ObservedScreen(reader.window, appearance).write(to: html)
            } else {
                try save(report, to: html)
            }
            if html == "-" { return }
        }
        if json {
            printJSON(report.json)
            if let checked = report.checked, !anonymous {
                for finding in checked.consequences { printJSON(checked.formatted.json(finding)) }
            }
            return
        }
        if open, showsRun { return try ObservedScreen(reader.window, appearance).show() }
        if !open || appearance.linear.isOn {
            var blocks = report.blocks(isWhole: text)
            // A screen reader would spell the bands out.
            blocks.removeAll { if case .bands = $0 { appearance.linear.isOn } else { false } }
            let columns = TerminalSize.textColumns
            printOut(IncidentText.text(of: blocks, columns: columns))
            flushOutput()
            if let forecast = try report.forecast ?? forecast(for: report) {
                let table = forecast.blocks(width: TerminalSize.tableColumns)
                printOut("\n" + IncidentText.text(of: table, columns: columns))
            }
            if open, let model = IncidentScreen(report).clusterModel {
                return try appearance.show(model)
            }
            guard mayOpen, html == nil else { return }
            printOut("\n" + say("incident.offer"))
            guard ControllingTerminal()?.readsEnter() == true else { return }
        }
        try IncidentSession(systemLogs, appearance: appearance).show(
            IncidentScreen(report), settings: settingsPane)
    }

    func rejectUnreadable(_ systemLogs: IncidentLogs) throws {
        let files = systemLogs.parser.reversedFiles
        for file in files { printError(say("incident.reversed", "file" => file)) }
        let lines = systemLogs.parser.multiRecordLines
        for line in lines { printError(say("incident.crowded", "place" => line.text)) }
        if !files.isEmpty || !lines.isEmpty { throw ExitCode(2) }
    }

    func follow(_ logs: FollowedLogs) throws {
        try rejectUnreadable(logs.systemLogs)
        let screen = IncidentScreen(logs.report, isLive: logs.isBeingWritten)
        try IncidentSession(logs.systemLogs, following: logs, appearance: appearance).show(
            screen, settings: settingsPane)
        try ExplainStatus(logs.report).exitUnlessClean()
    }

    private func save(_ report: IncidentReport, to file: String) throws {
        let page = IncidentPage.html(of: report, tableWidth: TerminalSize.tableColumns)
        if file == "-" { return try OutputFile.write(page, to: file) }
        // `--html s1.log s2.log s3.log` must not overwrite the first log.
        if !file.hasSuffix(".html"), LogFiles([file]).canBeReadAgain,
            let first = try LogFile(file).read().first, first != UInt8(ascii: "<")
        {
            throw reportError(say("incident.noPage", "file" => file))
        }
        try OutputFile.write(page, to: file)
    }

    // MARK: Forecast

    var asksForForecast: Bool {
        !tried.isEmpty || forecasting.cluster != nil || forecasting.lesson != nil
    }

    private var settingsPane: SettingsPane {
        SettingsPane(known: forecasting.cluster ?? [], custom: tried, l10n: l10n)
    }

    /// Nil if the cluster never lacked a leader and no forecast was requested.
    func forecast(for report: IncidentReport) throws -> ForecastReport? {
        let incident = report.reportedIncidents[0]
        guard asksForForecast || !incident.gaps.isEmpty else { return nil }
        var forecast = Forecast()
        do {
            return try ForecastReport(
                IncidentModel(incident, known: forecasting.cluster ?? []),
                report.narrator(of: incident), trying: tried, in: &forecast)
        } catch {
            throw reportError(ForecastFormatter(l10n: l10n).text(of: error))
        }
    }
}
