import Localization
import Narrators
import Visualizer

/// "Try it yourself", the folded section at the end of an article.
extension Handout {
    static func title(_ l10n: Localizer) -> String { l10n.say("handout.title") }

    private func introduction(_ l10n: Localizer) -> String {
        l10n.say("handout.start", "line" => "`\(start)`")
    }

    private func columns(_ l10n: Localizer) -> [String] {
        [l10n.say("handout.way"), l10n.say("handout.keys"), l10n.say("handout.headline")]
    }

    func markdown(_ l10n: Localizer) -> String {
        func line(_ cells: [String]) -> String { "| " + cells.joined(separator: " | ") + " |" }
        let body: [String] = rows.map { row in
            // In a table, a bar ends the cell even inside a code span.
            let inputs: [String] = [row.way, row.keys].map { $0.replacing("|", with: "\\|") }
            return line(inputs + [MarkdownText.plain(row.headline)])
        }
        let table: [String] = [line(columns(l10n)), "|---|---|---|"] + body
        let parts: [String] = [
            "<details>\n<summary>\(SVGWriter.escaped(Self.title(l10n)))</summary>",
            introduction(l10n), table.joined(separator: "\n"), "</details>",
        ]
        return parts.joined(separator: "\n\n")
    }

    func write(to html: inout SVGWriter, _ l10n: Localizer) {
        html.element("details", ["class": "handout"]) { html in
            html.element("summary", words: Self.title(l10n))
            html.element("p", caption: introduction(l10n))
            html.element("table") { html in
                html.element("tr") { html in
                    for title in columns(l10n) { html.element("th", words: title) }
                }
                for row in rows {
                    html.element("tr") { html in
                        html.element("td", caption: row.way)
                        html.element("td", caption: row.keys)
                        html.element("td", words: row.headline)
                    }
                }
            }
        }
    }
}
