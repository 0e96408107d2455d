import Incidents
import Localization
import Narrators
import TerminalUI

/// The report of an incident as one web page, which loads nothing and runs no script.
package enum IncidentPage {
    /// - Parameter tableWidth: how many columns the forecast's table may fill.
    package static func html(of report: IncidentReport, tableWidth: Int) -> String {
        let head = [
            "<!DOCTYPE html>",
            "<html lang=\"\(report.l10n.catalog.code.escapingMarkup(quotes: true))\">",
            "<meta charset=\"utf-8\">",
            "<meta name=\"viewport\" content=\"width=device-width\">",
            tag("title", report.say("incident.title")),
            "<style>\(style)</style>", tag("h1", report.say("incident.title")),
        ]
        let forecast = report.forecast?.blocks(width: tableWidth) ?? []
        let body = (report.blocks(isWhole: true) + forecast).map(html)
        return (head + body + ["</html>\n"]).joined(separator: "\n")
    }

    private static func html(of block: IncidentReport.Block) -> String {
        switch block {
        case .answer(let text): tag("h2", text)
        case .heading(let text): tag("h3", text)
        case .paragraph(let text): tag("p", text)
        case .lines(let text): tag("pre", text)
        case .rows(let rows): table(rows.map { tag("th", $0.label) + tag("td", $0.text) })
        case .bands(let narrator): bands(of: narrator)
        }
    }

    private static func bands(of narrator: IncidentNarrator) -> String {
        let incident = narrator.incident
        let unit = 100 / (incident.end - incident.start)
        func bar(_ style: String, _ start: Double, _ end: Double, _ title: String) -> String {
            let (left, width) = ((start - incident.start) * unit, (end - start) * unit)
            let title = PlainText.lines("\(narrator.timeOfDay(start)) \(title)")
                .escapingMarkup(quotes: true)
            return "<i class=\"\(style)\" title=\"\(title)\" "
                + "style=\"left:\(left.fixed(2))%;width:\(width.fixed(2))%\"></i>"
        }
        func row(_ name: String, _ bars: [String]) -> String {
            tag("th", name) + "<td class=\"band\">\(bars.joined())</td>"
        }
        let axis = [
            narrator.timeOfDay(incident.start), tag("span", narrator.timeOfDay(incident.end)),
        ]
        var rows = [row("", axis)]
        for member in incident.members {
            let bars = member.spans.map {
                bar("\($0.state)", $0.start, $0.end, narrator.label(of: $0.state))
            }
            rows.append(row(member.name, bars))
        }
        let gaps = incident.gaps.map {
            bar("gap", $0.start, $0.end ?? incident.end, narrator.sentence($0))
        }
        rows.append(row(narrator.say("incident.nobody"), gaps))
        let legend = incident.shownStates.map {
            "<b class=\"\($0)\"></b>" + tag("span", narrator.label(of: $0).lowercased())
        }
        return table(rows) + "<p>\(legend.joined(separator: " "))</p>"
    }

    private static func table(_ rows: [String]) -> String {
        "<table>\n" + rows.map { "<tr>\($0)</tr>\n" }.joined() + "</table>"
    }

    private static func tag(_ name: String, _ text: String) -> String {
        "<\(name)>\(PlainText.lines(text).escapingMarkup(quotes: true))</\(name)>"
    }

    private static let style = """
        :root{color-scheme:light dark}
        body{font:16px/1.5 system-ui,sans-serif;max-width:60em;margin:2em auto;padding:0 1em}
        h1{font-size:1em;opacity:.7}h2{font-size:1.25em}pre{overflow:auto}
        table{width:100%;margin:1em 0}td{width:100%;overflow-wrap:anywhere}
        th{font:.9em/1.7 monospace;white-space:pre;text-align:left;vertical-align:top}
        th{padding-right:1em}.band{position:relative}.band>span{float:right}
        i{position:absolute;top:15%;height:70%;min-width:2px}
        b{display:inline-block;width:1.6em;height:.8em;margin:0 .3em 0 .8em}
        i,b{print-color-adjust:exact}.gap{background:#d1242f}
        .follows{background:#8885}.leads{background:#e3b000}.asks{background:#8250df}
        .away{background:repeating-linear-gradient(45deg,#d1242f 0 2px,#0000 0 6px)}
        .standsStill{background:repeating-linear-gradient(90deg,#218bff 0 2px,#0000 0 4px)}
        .cutOff{background:repeating-linear-gradient(-45deg,#e16f24 0 4px,#0000 0 7px)}
        .unreachable{background:repeating-linear-gradient(#e16f24 0 2px,#0000 0 4px)}
        """
}
