import Narrators
import RaftSim
import TerminalUI
import Visualizer

/// A walkthrough as a Markdown article, with a figure for each page.
package struct MarkdownArticle {
    package private(set) var figures: [(name: String, svg: String)] = []
    private var blocks: [String] = []
    private let folder: String
    private let l10n: Localizer

    package var text: String { blocks.joined(separator: "\n\n") + "\n\n" }

    /// - Parameters:
    ///   - folder: the name of the folder for the figures, which is beside the article.
    ///   - ladders: the levels of detail to try for each section's ladder diagram, until one is
    ///     short enough; empty for no diagrams.
    package init(
        _ script: ExportSource, span: ExportSource.Span, settings: ScreenAnimation.Settings,
        theme: Theme, folder: String, ladders: [Detail] = []
    ) {
        self.folder = folder
        l10n = Localizer(of: script.history.world, catalog: script.catalog)
        if let title = script.title { blocks.append("# " + MarkdownText.paragraph(title)) }
        var camera = PageCamera(script, span, settings: settings)
        var pageNumber: Int = script.legs[..<span.firstLeg].count { $0.page != nil }
        let hasCaptions: Bool = span.legs.contains { $0.page?.captions.isEmpty == false }
        for (index, section) in MarkdownArticle.sections(of: span).enumerated() {
            if let heading = section.heading {
                blocks.append("## " + MarkdownText.paragraph(heading))
            }
            for leg in section.span.legs {
                if let item = leg.item { camera.note(item) }
                if let item = leg.item, let task = ExportedGoal(item, of: script)?.request(l10n) {
                    blocks.append("> " + MarkdownText.plain(task))
                }
                guard let page = leg.page else { continue }
                pageNumber += 1
                camera.show(page)
                if page.captions.isEmpty, hasCaptions { continue }
                add(page, number: pageNumber, PageFigure(of: camera.model), theme)
            }
            addLadder(of: section.span, number: index, script, ladders, theme)
        }
        if let point = script.takeaway { blocks.append("> " + MarkdownText.paragraph(point)) }
    }

    /// What comes before the first mark, and then the part after each mark.
    private static func sections(of span: ExportSource.Span) -> [(
        heading: String?, span: ExportSource.Span
    )] {
        var sections: [(heading: String?, span: ExportSource.Span)] = [(nil, span)]
        sections[0].span.legs = []
        let closingMark: Narrated? = span.closingMark
        for leg in span.legs {
            if let name = leg.mark, let item = leg.item {
                guard item != closingMark else { continue }
                sections.append(
                    (name, ExportSource.Span(start: item.place, legs: [], later: item.later)))
            } else {
                sections[sections.count - 1].span.legs.append(leg)
            }
        }
        return sections
    }

    private mutating func add(_ page: ScriptPage, number: Int, _ figure: PageFigure, _ theme: Theme)
    {
        if let headline = page.focus?.headline {
            blocks.append("### " + MarkdownText.paragraph(headline))
        }
        blocks += page.captions.compactMap(\.narration.removableText).map(MarkdownText.paragraph)
        addFigure(
            "page-\(number.zeroPadded(to: 2))",
            ScreenSVG(theme: theme, title: figure.description).svg(figure.picture),
            description: figure.description)
        guard let question = page.question else { return }
        blocks += [
            "<details>\n<summary>\(SVGWriter.escaped(l10n.say("page.showAnswer")))</summary>",
            MarkdownText.paragraph(question.answer), "</details>",
        ]
    }

    /// This many rows fill a tall screen.
    private static let longestLadder = 36

    private mutating func addLadder(
        of span: ExportSource.Span, number: Int, _ script: ExportSource, _ details: [Detail],
        _ theme: Theme
    ) {
        for detail in details {
            var diagram = LadderSVG(theme: theme, detail: detail)
            diagram.isFigure = true
            let layout: LadderLayout = diagram.layout(script, span: span)
            guard let first = layout.slots.first, let last = layout.slots.last else { return }
            if layout.slots.count > MarkdownArticle.longestLadder, detail != details.last {
                continue
            }
            return addFigure(
                "ladder-\(number.zeroPadded(to: 2))", diagram.svg(script, layout),
                description: l10n.say(
                    "export.ladderFigure", ["start": first.time, "end": last.time]))
        }
    }

    private mutating func addFigure(_ name: String, _ svg: String, description: String) {
        figures.append((name + ".svg", svg))
        let target: String = MarkdownText.target("\(folder)/\(name).svg")
        blocks.append("![\(MarkdownText.plain(description))](\(target))")
    }
}
