import Incidents
import Localization
import LogReports
import Narrators

/// Prints the story as it unfolds while a pipe stays open, such as one from `tail -f`.
final class LiveIncidentPrinter {
    private let systemLogs: IncidentLogs
    /// Microseconds of an empty pipe before the next update. A pipe that is merely slow ends first.
    private var remainingDelay = 2_000_000
    private var lineCount = 0
    /// The rows already printed. New rows wait one more update: later lines may reinterpret them.
    private var printed: Set<String>?
    private var waiting: Set<String> = []

    init(_ systemLogs: IncidentLogs) { self.systemLogs = systemLogs }

    func update(afterWaiting microseconds: Int) {
        guard systemLogs.hasRead else { return }
        remainingDelay -= microseconds
        guard remainingDelay <= 0, systemLogs.lineCount > lineCount || !waiting.isEmpty else {
            return
        }
        remainingDelay = 700_000
        lineCount = systemLogs.lineCount
        let report = systemLogs.report(checked: nil)
        let rows = report.reportedIncidents.flatMap(newRows)
        showProgress(nil)
        defer { flushOutput() }
        guard printed != nil else {
            printed = Set(rows.map(\.key))
            // The rules are judged when the log ends.
            let blocks = report.story(isWhole: false)
            let note = IncidentReport.Block.paragraph(say("incident.following"))
            return printOut(
                IncidentText.text(of: blocks + [note], columns: TerminalSize.textColumns))
        }
        for (key, row) in rows where waiting.contains(key) {
            printOut("  \(row.label)  \(row.text)")
            printed?.insert(key)
        }
        waiting = Set(rows.map(\.key)).subtracting(waiting)
    }

    private func newRows(of incident: Incident) -> [(key: String, row: IncidentNarrator.LabeledRow)]
    {
        let narrator = IncidentNarrator(incident, l10n: l10n)
        var rows: [(key: String, row: IncidentNarrator.LabeledRow)] = []
        func add(
            _ event: Incident.Event, _ prefix: String, _ row: () -> IncidentNarrator.LabeledRow
        ) {
            let key = "\(prefix) \(event.kind.rawValue) \(event.who) \(event.location?.line ?? 0)"
            guard printed?.contains(key) != true else { return }
            var row = row()
            if let group = incident.group {
                row.text = say("incident.group", "group" => group, "answer" => row.text)
            }
            rows.append((key, row))
        }
        for event in incident.events { add(event, "") { narrator.row(event) } }
        for gap in incident.gaps {
            add(gap.cause, gap.end == nil ? "open" : "over") { narrator.row(gap) }
        }
        return rows
    }
}
