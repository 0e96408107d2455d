import Localization
import LogChecker
import Narrators
import RaftSim

/// The log checker's report on one run, as text for people and as JSON for programs.
package struct RunReportFormatter: Localizing {
    private let report: RunReport
    package let l10n: Localizer
    /// The width at which paragraphs are wrapped.
    private let columns: Int
    /// How many later violations the text lists.
    private static let listedConsequences = 5

    package init(_ report: RunReport, l10n: Localizer, columns: Int) {
        (self.report, self.l10n, self.columns) = (report, l10n, columns)
    }

    private var narrator: FindingNarrator { FindingNarrator(report: report, l10n: l10n) }

    package func rule(of finding: LogFinding) -> String { narrator.rule(of: finding) }

    /// The verdict in a few words, for a list of many runs.
    package var outcome: String {
        guard let cause = report.cause else {
            if report.exceededLimit != nil { return say("explain.partlyChecked") }
            if report.isMisread { return say("explain.notUnderstood") }
            return report.hasFailed ? say("explain.failedOtherwise") : say("explain.noneBroken")
        }
        let rule = rule(of: cause)
        return report.verdict == .suspicious ? say("explain.perhaps", "rule" => rule) : rule
    }

    // MARK: Text

    package var text: String {
        var lines: [String] = []
        if let failure = report.failure {
            let run = report.name ?? say("explain.run")
            lines.append(say("explain.failed", "run" => run, "reason" => failure))
        } else if report.hasFailed, let name = report.name {
            lines.append(say("explain.failedSilently", "run" => name))
        } else if let name = report.name {
            lines.append(name)
        }
        if let file = report.cause?.file { lines.insert(file, at: 0) }
        guard let cause = report.cause else {
            lines.append("\(overview) \(nothingFound)".wrapped(columns: columns))
            return lines.joined(separator: "\n")
        }
        let verdict = say(
            report.verdict == .broken ? "explain.firstBroken" : "explain.firstSuspicious",
            "line" => location(of: cause))
        lines += [overview + " " + verdict, "", indented(narrator.sentence(cause))]
        if let text = cause.text { lines.append("  > " + text) }
        lines += [indented(rule(of: cause)), ""] + hints(on: cause).map { "  " + $0 }
        if report.verdict == .suspicious {
            let caveat = cause.guess.map(interpretation) ?? gapText ?? say("explain.beSure")
            lines.append(indented(caveat))
        }
        if !report.consequences.isEmpty { lines += ["", say("explain.later")] }
        for finding in report.consequences.prefix(Self.listedConsequences) {
            let text = say(
                "explain.inLine",
                "says" => narrator.sentence(finding), "line" => location(of: finding))
            lines.append(text.wrapped(columns: columns, indent: "    ", first: "  "))
        }
        let unlisted: Int = report.consequences.count - Self.listedConsequences
        if unlisted > 0 { lines.append(indented(say("explain.moreLater", count: unlisted))) }
        if let limitText { lines += ["", limitText.wrapped(columns: columns)] }
        return lines.joined(separator: "\n")
    }

    private func indented(_ text: String) -> String {
        text.wrapped(columns: columns, indent: "  ", first: "  ")
    }

    /// Quotes a line whose meaning was guessed, and says how it was read.
    private func interpretation(of guess: GuessedLine) -> String {
        let server = report.name(of: guess.server)
        let meaning =
            switch guess.meaning {
            case .role(let role, let term):
                say(
                    role == .leader
                        ? "explain.guess.leader"
                        : role == .follower ? "explain.guess.follower" : "explain.guess.candidate",
                    "server" => server, "term" => term)
            case .vote(let candidate, let term):
                say(
                    "explain.guess.vote",
                    "server" => server, "candidate" => report.name(of: candidate), "term" => term)
            case .logEnd(let index):
                say("explain.guess.logEnd", "server" => server, "index" => index)
            case .commit(let index):
                say("explain.guess.commit", "server" => server, "index" => index)
            case .applied(let index):
                say("explain.guess.applied", "server" => server, "index" => index)
            case .term(let term): say("explain.guess.term", "server" => server, "term" => term)
            }
        return say(
            "explain.guess.reading", "line" => guess.line, "text" => guess.text,
            "meaning" => meaning)
    }

    /// The line number of a finding, with its file name if there are several files.
    private func location(of finding: LogFinding) -> String {
        guard let origin = report.origins[finding.line] else { return "\(finding.line)" }
        return say("explain.lineOf", "line" => origin.line, "file" => origin.file)
    }

    private func hints(on cause: LogFinding) -> [String] {
        let rule = cause.violation.rule
        let story = rule.bugWithStory.map { [say("explain.story", "bug" => $0.name)] }
        return RuleFormatter(l10n).hints(on: rule) + (story ?? [])
    }

    private var overview: String {
        guard report.eventCount > 0 else { return say("explain.noTrace") }
        let servers = say("explain.servers", count: report.serverCount)
        let terms = say("explain.terms", count: report.highestTerm)
        let events = say("explain.events", count: report.eventCount)
        return "\(servers), \(terms), \(events)."
    }

    /// The text for a run without violations: says how much could be checked.
    private var nothingFound: String {
        guard report.eventCount > 0 else { return limitText ?? say("explain.howToLog") }
        guard !report.isMisread else { return say("explain.misread") }
        var parts = [report.hasFailed ? say("explain.failedUnseen") : say("explain.noRuleBroken")]
        if let limitText { parts = [limitText, say("explain.noneInRest")] }
        if let strangePart = report.unknownField, let advice = advice(on: strangePart) {
            parts.append(advice)
        }
        if let gapText { parts.append(gapText) }
        parts += report.unlogged.prefix(3).map { say(.member($0.rawValue, of: "explain.unlogged")) }
        if !report.isServerLog, report.unlogged.contains(.states) || report.unlogged.contains(.logs)
        {
            parts.append(say("explain.logAll"))
        }
        if report.lateLines > 0 { parts.append(say("explain.lateLines", count: report.lateLines)) }
        return parts.joined(separator: " ")
    }

    private var limitText: String? { report.exceededLimit?.sentence(l10n) }

    /// Says where the log has a gap, and what that means.
    private var gapText: String? {
        guard let gap = report.gap else { return nil }
        let line = report.origins[gap.line]?.line ?? gap.line
        if let count = gap.count {
            return say("explain.gap.missing", count: count, "line" => line)
        }
        return say(.member(gap.kind.rawValue, of: "explain.gap"), "line" => line)
    }

    /// Suggests what an unknown field in a logged state may be a typo for. People add their own
    /// fields, so there is no advice unless a usual field is missing.
    private func advice(on part: UnknownStateField) -> String? {
        let name = part.name.lowercased()
        let nearest =
            part.missing.first { name.hasPrefix($0) }
            ?? SpellingSuggester.nearest(to: name, among: part.missing)
        guard let expected = nearest ?? (part.missing.contains("term") ? "term" : nil) else {
            return nil
        }
        return say(
            "explain.strangePart", "line" => part.line, "part" => part.name, "right" => expected)
    }

    // MARK: JSON

    /// The verdict as one object; unknown values are null.
    package var json: String { json(adding: { _ in }) }

    /// The verdict on the worst of `runs`. If there are several, it counts them.
    package func json(among runs: [RunReport]) -> String {
        json(adding: { json in
            guard runs.count > 1 else { return }
            json.field("runs", runs.count)
            json.field("brokenRuns", runs.count(where: { $0.verdict == .broken }))
        })
    }

    func json(summary: String? = nil, adding more: (inout JSONText) -> Void) -> String {
        JSONText.object { json in
            json.field("verdict", report.verdict.rawValue)
            let cause = report.cause
            json.text("rule", cause.map(rule(of:)))
            json.text("server", cause.map(server(of:)))
            json.field("line", ifKnown: cause.map { report.origins[$0.line]?.line ?? $0.line })
            json.text(
                "says", summary ?? cause.map(narrator.sentence) ?? "\(overview) \(nothingFound)")
            json.text("looksLike", cause?.violation.rule.row.bug?.name)
            json.text("lesson", cause?.violation.rule.row.lesson)
            if let file = cause.flatMap({ report.origins[$0.line]?.file ?? $0.file }) {
                json.field("file", file)
            }
            if let guess = cause?.guess { json.field("guess", interpretation(of: guess)) }
            if let limitText { json.field("unfinished", limitText) }
            // A summary describes a system's own log, which need not have any Raft events.
            let hasReadNothing: Bool = report.eventCount == 0 && summary == nil
            if report.isMisread || hasReadNothing { json.field("understood", false) }
            more(&json)
        }
    }

    /// One consequence of the first violation, as a JSON object.
    package func json(_ finding: LogFinding) -> String {
        JSONText.object { json in
            json.field("rule", rule(of: finding))
            json.field("server", server(of: finding))
            json.field("line", report.origins[finding.line]?.line ?? finding.line)
            json.field("says", narrator.sentence(finding))
            if let file = report.origins[finding.line]?.file ?? finding.file {
                json.field("file", file)
            }
        }
    }

    private func server(of finding: LogFinding) -> String {
        finding.server.map(report.name(of:)) ?? "all"
    }
}
