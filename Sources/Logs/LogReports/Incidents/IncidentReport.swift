import HelpSearch
import Incidents
import Localization
import LogChecker
import Narrators
import RaftSim

/// The full report on a real system's logs, as blocks that are rendered as text or a web page.
package struct IncidentReport: Localizing {
    package enum Block {
        case answer(String)
        case heading(String)
        case paragraph(String)
        /// Labeled rows.
        case rows([IncidentNarrator.LabeledRow])
        case bands(IncidentNarrator)
        /// Lines that are laid out already.
        case lines(String)
    }

    /// One incident for each cluster or Raft group, the worst first; never empty.
    package let incidents: [Incident]
    let messages: [(entry: HelpEntry, met: IncidentLogParser.Occurrences)]
    package let checked: RunReport?
    /// The verdict on each cluster, if the logs hold several (a restore from a backup starts a new
    /// one). `checked` is the worst.
    package let clusterReports: [RunReport]
    let isAnonymous: Bool
    /// How other settings would have changed the first incident, once that has been simulated.
    package var forecast: ForecastReport?
    package let l10n: Localizer
    /// The width at which the log checker's report is wrapped.
    private let columns: Int

    package init(
        incidents: [Incident], messages: [(entry: HelpEntry, met: IncidentLogParser.Occurrences)],
        checked: RunReport?, lives: [RunReport], isAnonymous: Bool, l10n: Localizer, columns: Int
    ) {
        (self.incidents, self.messages, self.checked) = (incidents, messages, checked)
        (self.clusterReports, self.isAnonymous) = (lives, isAnonymous)
        (self.l10n, self.columns) = (l10n, columns)
    }

    package func narrator(of incident: Incident) -> IncidentNarrator {
        IncidentNarrator(incident, l10n: l10n)
    }

    private func formatter(of report: RunReport) -> RunReportFormatter {
        RunReportFormatter(report, l10n: l10n, columns: columns)
    }

    /// The incidents to report. Of many Raft groups, only those in trouble are included.
    package var reportedIncidents: [Incident] {
        let troubled = incidents.filter { $0.hasProblems || $0.settings.system == .etcd }
        return troubled.isEmpty ? [incidents[0]] : troubled
    }

    var lostEntries: Incident.Event? {
        incidents.flatMap(\.problems).first { $0.kind == .lostEntries }
    }
    package var isBroken: Bool { lostEntries != nil || checked?.verdict == .broken }
    /// Whether the Raft library itself violated a rule, in a run that can be shown as a whole.
    package var isLibraryAtFault: Bool {
        checked?.cause != nil && lostEntries == nil && clusterReports.isEmpty
    }

    /// Whether a part of the logs was not checked against Raft's rules.
    package var isUnfinished: Bool { checked?.exceededLimit != nil }

    /// The report without the forecast. A violation matters more than any outage, so it is first.
    /// - Parameter isWhole: whether long lists are shown in full.
    package func blocks(isWhole: Bool) -> [Block] {
        let verdict = verdict(isWhole: isWhole)
        let story = story(isWhole: isWhole)
        return isBroken ? verdict + story : story + verdict
    }

    /// What happened, without the verdict on Raft's rules.
    package func story(isWhole: Bool) -> [Block] {
        let reported = reportedIncidents
        var blocks: [Block] = []
        for incident in reported.prefix(isWhole ? .max : 3) {
            let narrator = narrator(of: incident)
            blocks += answer(narrator) + timeline(narrator, limit: isWhole ? .max : 40)
        }
        if incidents.count > 1, incidents[0].settings.system != .etcd {
            let names = reported.prefix(isWhole ? .max : 50).compactMap(\.group).joined(
                separator: ", ")
            let (all, number) = (incidents.count, reported.count)
            let summary =
                reported[0].hasProblems
                ? say("incident.groups", "all" => all, "number" => number, "names" => names)
                : say("incident.groupsAreWell", "all" => all)
            blocks.append(.paragraph(summary))
        }
        if !isWhole, reported.count > 3 {
            blocks.append(.paragraph(say("incident.more", count: reported.count - 3)))
        }
        return blocks + messageExplanations
    }

    private func answer(_ narrator: IncidentNarrator) -> [Block] {
        let worst = narrator.worst
        let cause = worst?.cause ?? narrator.notableEvent
        let location = (cause ?? narrator.incident.events.first { $0.kind == .leads })?.location
        var answer = narrator.answer(worst) + (location.map { " (\($0.text))." } ?? ".")
        if worst?.gap?.occurrences == 1, narrator.incident.gaps.count > 1 {
            answer += " " + say("incident.longest", "number" => narrator.incident.gaps.count)
        }
        var blocks: [Block] = [.answer(answer)]
        if let cause {
            let advice =
                worst != nil || cause.kind == .waitedForDisk ? narrator.advice(on: cause) : nil
            blocks.append(.rows(narrator.reasons(for: cause) + [advice].compactMap(\.self)))
        }
        for founding in narrator.incident.events where founding.kind == .refounded {
            blocks.append(
                .paragraph(say("incident.lives", "time" => narrator.timeOfDay(founding.time))))
        }
        for trouble in narrator.incident.problems.dropFirst(worst?.gap == nil ? 1 : 0)
        where worst?.gap == nil || trouble.kind != cause?.kind {
            let text = say(
                "incident.also",
                "reason" => narrator.reason(trouble), "place" => trouble.location?.text ?? "")
            blocks.append(.paragraph(text + " " + (narrator.advice(on: trouble)?.text ?? "")))
        }
        return blocks
    }

    private func timeline(_ narrator: IncidentNarrator, limit: Int) -> [Block] {
        let incident = narrator.incident
        let totals = [narrator.overview, narrator.total, narrator.totalWithoutWrites].compactMap(
            \.self)
        var blocks: [Block] = [.paragraph(totals.joined(separator: " "))]
        /// Adds rows for the items. If there are too many, keeps those around the worst moment.
        func add<Item>(
            _ items: [Item], limit: Int, time: (Item) -> Double,
            row: (Item) -> IncidentNarrator.LabeledRow
        ) {
            let worst = narrator.worst?.time ?? incident.start
            let middle = items.firstIndex { time($0) >= worst } ?? 0
            let shown = items.dropFirst(max(0, min(middle - limit / 3, items.count - limit)))
                .prefix(limit)
            blocks.append(.rows(shown.map(row)))
            if items.count > limit {
                blocks.append(.paragraph(say("incident.more", count: items.count - limit)))
            }
        }
        if incident.gaps.count > (narrator.worst?.gap == nil ? 0 : 1) {
            add(incident.gaps, limit: limit / 5, time: \.lastWrite, row: narrator.row)
        }
        if incident.end > incident.start + 0.5, !incident.shownStates.isEmpty {
            blocks.append(.bands(narrator))
        }
        if !incident.events.isEmpty {
            blocks.append(.heading(say("incident.happened")))
            add(incident.events, limit: limit, time: \.time, row: narrator.row)
        }
        if incident.events.contains(where: \.isEstimated) {
            blocks.append(.paragraph(say("incident.estimated")))
        }
        let missing = incident.members.filter { !$0.hasLog }.map(\.name)
        if !missing.isEmpty {
            let text = say("incident.missingLogs", count: missing.count, "who" => list(missing))
            blocks.append(.paragraph(text))
        }
        return blocks
    }

    /// Explanations of the known messages found in the logs, taken from the help.
    package var messageExplanations: [Block] {
        guard !messages.isEmpty else { return [] }
        let rows = messages.map { entry, met in
            let title = say(
                "incident.message", count: met.count,
                "title" => entry.title, "place" => met.location.text)
            return IncidentNarrator.LabeledRow(label: "-", text: "\(title): \(entry.meaning)")
        }
        return [
            .heading(say("incident.messages")), .rows(rows), .paragraph(say("incident.moreHelp")),
        ]
    }

    // MARK: The verdict

    /// The verdict on Raft's rules.
    /// - Parameter isWhole: whether all groups with a violation are named.
    package func verdict(isWhole: Bool) -> [Block] {
        var blocks: [Block] = []
        if let brokenPromise { blocks.append(.answer(brokenPromise)) }
        // Lost entries explain what the log checker finds in the same cluster.
        let mayBeElsewhere = incidents.count > 1 && checked?.verdict == .broken
        if lostEntries == nil || mayBeElsewhere { blocks.append(checkerVerdict) }
        guard brokenGroups.count > 1 else { return blocks }
        let names = brokenGroups.prefix(isWhole ? .max : 50).joined(separator: ", ")
        let text = say("incident.brokenGroups", "number" => brokenGroups.count, "names" => names)
        return blocks + [.paragraph(text)]
    }

    /// The sentence about a member that came back without its entries; nil if there is none.
    package var brokenPromise: String? {
        guard let lost = lostEntries else { return nil }
        let place = lost.location?.text ?? ""
        let what = say("incident.promise", "who" => lost.who[0], "place" => place)
        return say("incident.broken", "what" => what)
    }

    private var checkerVerdict: Block {
        guard let checked, checked.cause != nil, !isAnonymous else { return .answer(outcome) }
        return .lines(formatter(of: checked).text)
    }

    /// The log checker's verdict, without quoting the logs.
    private var outcome: String {
        guard let checked, checked.cause != nil else {
            guard let limitText else { return say("incident.nothingForbidden") }
            return limitText + " " + say("explain.noneInRest")
        }
        var text = formatter(of: checked).outcome
        if checked.verdict == .broken { text = say("incident.broken", "what" => text) }
        if let limitText { text += " " + limitText }
        return text
    }

    private var exceededLimit: ExceededLimit? {
        var limit = checked?.exceededLimit
        if isAnonymous { limit?.file = nil }
        return limit
    }

    private var limitText: String? { exceededLimit?.sentence(l10n) }

    /// Such as `region 7`, in the order of their numbers.
    private var brokenGroups: [String] {
        guard incidents[0].group != nil, let names = checked?.brokenRuns else { return [] }
        return names.sorted { ($0.count, $0) < ($1.count, $1) }
    }

    // MARK: JSON

    /// The verdict on the rules, with the incidents in one more field.
    package var json: String {
        var report = checked ?? RunReport()
        if isAnonymous {
            report = RunReport()
            report.verdict = checked?.verdict ?? .none
            report.note(exceededLimit)
        }
        if isBroken { report.verdict = .broken }
        let summary = report.cause == nil ? brokenPromise ?? outcome : nil
        return formatter(of: report).json(summary: summary) { json in
            if !brokenGroups.isEmpty {
                json.array("brokenGroups", of: brokenGroups) { $0.value($1) }
            }
            json.objects("incidents", of: reportedIncidents) { narrator(of: $1).write(to: &$0) }
            if let forecast { json.field("forecast", raw: forecast.json) }
        }
    }
}

extension IncidentNarrator {
    fileprivate func write(to json: inout JSONText) {
        func add(_ event: Event, _ sentence: String, to json: inout JSONText) {
            json.field("kind", event.kind.rawValue)
            json.field("time", raw: event.time.fixed(3))
            json.field("estimated", event.isEstimated)
            json.array("who", of: event.who) { $0.value($1) }
            json.field("says", sentence)
            json.field("file", event.location?.file ?? "")
            json.field("line", ifKnown: event.location?.line)
        }
        json.field("system", system)
        if let group = incident.group { json.field("group", group) }
        json.field("answer", answer(worst))
        json.objects("gaps", of: incident.gaps) { json, gap in
            json.field("lastWrite", raw: gap.lastWrite.fixed(3))
            json.field("start", raw: gap.start.fixed(3))
            json.field("end", raw: gap.end?.fixed(3) ?? "null")
            if gap.isLowerBound { json.field("atLeast", true) }
            json.object("cause") { add(gap.cause, reason(gap.cause), to: &$0) }
        }
        json.objects("story", of: incident.events) { add($1, sentence($1), to: &$0) }
    }
}
