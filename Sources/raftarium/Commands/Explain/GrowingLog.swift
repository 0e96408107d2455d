import Localization
import LogChecker
import LogReports
import Narrators
import RaftSim
import Visualizer

/// A log that is still being written while the user watches it.
final class GrowingLog {
    private var tailer: LogTailer
    private var lines: LogLineSplitter
    private var reader: LogReader
    /// The run read so far, prepared for display.
    private(set) var window: RunWindow?
    private var lastLine = 0
    /// How many steps the lines read so far take up on the screen.
    private var steps = 0
    private var hasCause = false
    /// Whether the log has been quiet so long that no new line can explain a doubtful finding.
    private var isSettled = false
    /// Whether the file was overwritten, and its new run is not on the screen yet.
    private var isNewRun = false
    private let path: String
    private let patterns: [UserLinePattern]

    /// - Returns: nil if the file is no longer being written.
    /// - Throws: `ExitCode(2)` if the file cannot be read.
    init?(_ path: String, patterns: [UserLinePattern] = [], systemLogs: IncidentLogs? = nil) throws
    {
        (self.path, self.patterns) = (path, patterns)
        reader = LogReader(keepsRun: true, wordings: patterns)
        reader.lineFilter = systemLogs?.parseLine
        let file = try LogFile(path)
        guard file.isGrowing else { return nil }
        tailer = LogTailer(file)
        lines = LogLineSplitter(read: tailer.read)
        // Wait until there is something to show.
        var hasAnnounced = false
        while true {
            tailer.waitBudget = LogTailer.waitBudget
            readAvailable()
            if file.problem != nil { try file.reportProblem() }
            guard !tailer.isAtEnd, window?.canBeShown != true, systemLogs?.hasRead != true else {
                break
            }
            if !hasAnnounced { printError(say("explain.waits", "file" => file.name)) }
            hasAnnounced = true
        }
        tailer.waitBudget = 0
        tailer.isShown = true
    }

    /// Continues this log as `FollowedLogs`, once it turns out to come from a real system.
    func followed(_ systemLogs: IncidentLogs) -> FollowedLogs {
        FollowedLogs(
            [FollowedLogs.Log(path: path, tailer: tailer, lines: lines)], systemLogs: systemLogs,
            reader: reader)
    }

    /// Whether more lines may arrive.
    var isOpen: Bool { !tailer.isAtEnd }

    private func readAvailable() {
        if reader.follow(&lines) {
            isSettled = false
        } else if isSettled || !tailer.isQuiet {
            return
        } else {
            isSettled = true
        }
        window = reader.currentWindow(after: window, isSettled: isSettled) ?? window
    }

    /// Finishes reading once the log has ended, and returns the reader.
    func finished() -> LogReader {
        reader.finish()
        return reader
    }

    /// The walkthrough to show first.
    func begin() throws(Walkthrough.Failure) -> Walkthrough? {
        guard let window else { return nil }
        return try makeWalkthrough(window)
    }

    /// Builds a walkthrough of the run from its first line.
    private func makeWalkthrough(
        _ window: RunWindow, limits: HistoryLimits? = .ofText
    ) throws(Walkthrough.Failure) -> Walkthrough {
        lastLine = window.lines.last?.number ?? 0
        hasCause = window.report.cause != nil
        let walkthrough = try window.presenter.walkthrough(hasCaption: false, limits: limits)
        steps = walkthrough.runner.history?.stepCount ?? 0
        return walkthrough
    }

    /// Reopens the file and reads it from the start, because a new run has replaced the old one.
    private func restart() {
        guard let file = try? LogFile(path) else { return }
        tailer = LogTailer(file, isShown: true)
        lines = LogLineSplitter(read: tailer.read)
        reader = LogReader(keepsRun: true, wordings: patterns)
        window = nil
        isNewRun = true
    }

    /// What was written since the last call; nil once nothing more can arrive.
    func poll() -> WatchedLogUpdate? {
        if tailer.isReplaced { restart() }
        if isNewRun {
            readAvailable()
            guard let window, window.canBeShown,
                let walkthrough = try? makeWalkthrough(window, limits: nil)
            else { return .lines([]) }
            isNewRun = false
            return .otherRun(walkthrough)
        }
        guard isOpen, let shown = window else { return nil }
        readAvailable()
        // Doubtful findings are decided when the log ends.
        if tailer.isAtEnd, let settled = finished().window,
            settled.report.name == window?.report.name
        {
            window = settled
        }
        guard let window,
            window.lines.last?.number ?? 0 > lastLine || !hasCause && window.report.cause != nil
        else { return .lines([]) }
        let isSameRun =
            window.report.name == shown.report.name
            && Set(window.servers).isSuperset(of: shown.servers)
        if isSameRun, window.servers.count == shown.servers.count { return lines(of: window) }
        guard window.canBeShown else { return .tooManyServers }
        guard let walkthrough = try? makeWalkthrough(window, limits: nil) else { return nil }
        return isSameRun ? .run(walkthrough) : .otherRun(walkthrough)
    }

    /// The lines that follow the last one shown.
    private func lines(of window: RunWindow) -> WatchedLogUpdate {
        var news = window.lines.drop { $0.number <= lastLine }.map(\.observed)
        lastLine = window.lines.last?.number ?? lastLine
        defer { steps += news.count }
        guard !hasCause, let cause = window.report.cause, let last = window.lines.last else {
            return .lines(news)
        }
        hasCause = true
        news.append(window.presenter.line(reporting: cause, at: Int(last.observed.time)))
        return .lines(news, mark: window.presenter.mark(atStep: steps + news.count))
    }
}
