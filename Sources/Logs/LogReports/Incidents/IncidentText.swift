import Incidents
import Narrators
import TerminalUI

/// The report of an incident as plain text.
package enum IncidentText {
    package static func text(of blocks: [IncidentReport.Block], columns: Int) -> String {
        var lines: [String] = []
        for block in blocks {
            switch block {
            // The answer is not wrapped, so that it can be picked out as one line.
            case .answer(let text), .lines(let text): lines += ["", text]
            case .heading(let text): lines += ["", text + ":"]
            case .paragraph(let text): lines += [""] + TextMetrics.wrap(text, columns: columns)
            case .bands(let narrator): lines += [""] + bands(of: narrator, columns: columns)
            case .rows(let rows):
                let width = rows.map { TextMetrics.width($0.label) }.max() ?? 0
                for row in rows {
                    let wrapped = TextMetrics.wrap(row.text, columns: max(24, columns - width - 4))
                    for (index, line) in wrapped.enumerated() {
                        let label = TextMetrics.pad(index == 0 ? row.label : "", columns: width)
                        lines.append("  \(label)  \(line)")
                    }
                }
            }
        }
        return lines.drop(while: \.isEmpty).joined(separator: "\n")
    }

    private static func bands(of narrator: IncidentNarrator, columns: Int) -> [String] {
        let incident = narrator.incident
        let names = incident.members.map(\.name) + [narrator.say("incident.nobody")]
        let margin = min(24, names.map { TextMetrics.width($0) }.max() ?? 0)
        let bands = IncidentBands(
            start: incident.start, end: incident.end, width: max(12, columns - margin - 8))
        var rows = incident.members.map { bands.states(of: $0).map { $0.symbol(.ascii) } }
        rows.append([Character](repeating: " ", count: bands.width))
        for gap in incident.gaps {
            for column in bands.columns(from: gap.start, to: gap.end ?? incident.end) ?? 0...0 {
                rows[rows.count - 1][column] = "x"
            }
        }
        let legend = incident.shownStates.map {
            "\($0.symbol(.ascii)) \(narrator.label(of: $0).lowercased())"
        }
        let (from, to) = (
            narrator.timeOfDay(incident.start, tenths: false),
            narrator.timeOfDay(incident.end, tenths: false)
        )
        let axis =
            TextMetrics.pad("", columns: margin + 4)
            + TextMetrics.pad(from, columns: max(from.count + 1, bands.width - to.count)) + to
        let lines: [String] = zip(names, rows).compactMap { name, symbols in
            guard let last = symbols.lastIndex(where: { $0 != " " }) else { return nil }
            return "  \(TextMetrics.pad(name, columns: margin))  \(String(symbols[...last]))"
        }
        let legendLine: String = "  " + legend.joined(separator: "  ")
        return [axis] + lines + [legendLine]
    }
}
