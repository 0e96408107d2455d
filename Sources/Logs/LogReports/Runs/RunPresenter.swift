import Localization
import LogChecker
import Narrators
import RaftSim

/// Turns a logged run into a walkthrough, which is shown and exported like a simulated one.
package struct RunPresenter: Localizing {
    private let window: RunWindow
    package let l10n: Localizer

    package init(_ window: RunWindow, l10n: Localizer) {
        (self.window, self.l10n) = (window, l10n)
    }

    private var report: RunReport { window.report }
    private var narrator: FindingNarrator { FindingNarrator(report: report, l10n: l10n) }

    /// The name of the mark at the first violation.
    package var markName: String {
        say(report.verdict == .suspicious ? "explain.doubtfulMark" : "explain.mark")
    }

    /// Builds a walkthrough of the whole run, with an extra line after each finding.
    /// - Parameter hasCaption: whether to add a caption that says what was wrong, for readers of
    ///   an export, who have no interactive screen.
    package func walkthrough(
        hasCaption: Bool, limits: HistoryLimits? = .ofText
    ) throws(Walkthrough.Failure) -> Walkthrough {
        var plan = ClusterPlan(nodes: window.servers.count, seed: 1, pace: .observed)
        plan.names = shortNames
        (plan.isStrict, plan.options.engine) = (true, .newest)
        let findings = [report.cause].compactMap(\.self) + report.consequences
        let found = findings.compactMap { finding in
            window.index(of: finding).map { (index: $0, finding: finding) }
        }
        var log: [ObservedLine] = []
        var mark: Int?
        for (index, line) in window.lines.enumerated() {
            log.append(line.observed)
            for item in found where item.index == index {
                log.append(self.line(reporting: item.finding, at: Int(line.observed.time)))
                // The first finding in `found` is the cause, so it gets the mark.
                if item.finding == found.first?.finding { mark = log.count }
            }
        }
        var session = Session(
            lines: [
                .narration(.title(report.name ?? say("explain.title"))), .cluster(plan),
                .step(count: max(1, log.count), .event),
            ].map { SessionLine($0) })
        var sentences: [String] = []
        if let mark, let cause = report.cause {
            session.lines.append(self.mark(atStep: mark))
            sentences = [narrator.sentence(cause), narrator.rule(of: cause)]
        }
        sentences += omissions
        if hasCaption, !sentences.isEmpty {
            let caption = Narration.say(sentences.joined(separator: " "))
            session.lines.append(SessionLine(moment: .step(mark ?? 0), .narration(caption)))
        }
        var walkthrough = try Walkthrough(session, limits: limits) { $0.addObserved(log) }
        walkthrough.runner.liftLimits()
        return walkthrough
    }

    /// The script line that marks the first violation.
    package func mark(atStep step: Int) -> SessionLine {
        SessionLine(moment: .step(step), .narration(.mark(markName)))
    }

    /// A line that reports a finding, to be inserted after the log line that shows it.
    package func line(reporting finding: LogFinding, at time: Int) -> ObservedLine {
        let name = finding.server.map(report.name(of:))
        let server = name.flatMap(window.servers.firstIndex)
        let breach = ObservedLine.Breach(
            server: server, rule: finding.violation.rule, isDoubtful: finding.isDoubtful,
            message: narrator.sentence(finding))
        let keyword = finding.isDoubtful ? "DOUBT" : "BREACH"
        let traceName = server.map { window.traceNames[$0] } ?? "-"
        return ObservedLine(
            number: finding.line, time: Int64(time),
            text: "\(keyword) \(traceName) \(breach.rule.name) \(breach.message)",
            meaning: .breach(breach))
    }

    // MARK: Names

    /// The server names, shortened to fit the screen but still distinct.
    private var shortNames: [String] { RunWindow.shortNames(window.servers) ?? window.traceNames }

    /// Says that only part of the log is checked or shown.
    private var omissions: [String] {
        var parts: [String] = []
        if let limit = report.exceededLimit { parts.append(limit.sentence(l10n)) }
        if window.omitsStart || window.omitsEnd, let first = window.lines.first,
            let last = window.lines.last
        {
            parts.append(say("explain.part", "first" => first.number, "last" => last.number))
        }
        return parts
    }

    /// A notice of the omissions, and that names were shortened.
    package var notice: String? {
        var parts: [String] = omissions
        let names = zip(shortNames, window.servers).filter { $0 != $1 }
        if !names.isEmpty {
            let list = names.map { "\($0) = \($1)" }.joined(separator: ", ")
            parts.append(say("explain.names", "list" => list))
        }
        return parts.isEmpty ? nil : parts.joined(separator: " ")
    }
}

extension RunWindow {
    /// The largest number of servers that the screen can show.
    private static let maxServers = 63

    /// Whether the run can be shown: the log names at least one server, and not too many.
    package var canBeShown: Bool { (1...RunWindow.maxServers).contains(servers.count) }

    /// The maximum width of a name, in columns.
    private static let nameWidth = 3

    /// Cuts long names to their first or last three letters; nil if neither keeps them distinct.
    package static func shortNames(_ servers: [String]) -> [String]? {
        guard servers.contains(where: { $0.count > RunWindow.nameWidth }) else { return servers }
        for cut in [servers.map { $0.prefix(3) }, servers.map { $0.suffix(3) }]
        where Set(cut).count == servers.count {
            return cut.map(String.init)
        }
        return nil
    }
}
