import Localization
import Narrators
import RaftSim
import TerminalUI
import Visualizer

/// A walkthrough as a Markdown article, with a figure for each picture. `FigurePlan` decides which
/// files the figures go to.
package struct MarkdownArticle {
    package struct Options {
        package var theme: Theme
        /// The width of a page's figure; nil for the usual one.
        package var columns: Int?
        /// The levels of detail to try for each section's ladder diagram, until one is short
        /// enough; empty for no diagrams.
        package var ladders: [Detail] = []
        /// Whether the ladder diagrams repeat the captions.
        package var hasLadderCaptions = true

        package init(theme: Theme) { self.theme = theme }
    }

    struct Figure {
        /// Its name in a new article.
        let name: FigureName
        let svg: String
        let description: String
        /// Its alt text. The description is in the SVG, where it doesn't dwarf the caption.
        let gist: String
        let picture: FigureStamp.Picture
        var pages: [Page]
    }

    /// A caption that a figure belongs to.
    struct Page {
        /// What a `FigureStamp` records of it.
        let key: String
        let number: Int
        let caption: String
    }

    enum Block {
        case heading(String)
        /// - Parameter page: the key of its page, if it has one.
        case text(String, page: String?)
        /// An index into `figures`.
        case figure(Int)
        /// "Try it yourself", with that title.
        case handout(String, title: String)
    }

    let story: String
    let hasTitle: Bool
    let hasReviewedCaptions: Bool
    private(set) var figures: [Figure] = []
    private(set) var blocks: [Block] = []
    /// The lines of the captions whose inspector is about something that doesn't exist.
    package private(set) var linesWithoutInspector: [Int] = []
    private let options: Options
    private let l10n: Localizer
    /// The captions of each page of the script.
    private let captions: [ScriptPage: [Page]]

    package init(
        _ script: ExportSource, span: ExportSource.Span, settings: ScreenAnimation.Settings,
        options: Options
    ) {
        self.options = options
        story = FigureStamp.story(of: script)
        hasTitle = script.title?.allSatisfy(\.isWhitespace) == false
        hasReviewedCaptions = script.hasReviewedCaptions
        l10n = Localizer(of: script.history.world, catalog: script.catalog)
        captions = Self.captions(of: script.pages)
        if let title = script.title { add("# " + MarkdownText.paragraph(title)) }
        var camera = PageCamera(script, span, settings: settings)
        let sections = Self.sections(of: span)
        let sectionKeys: [String] = FigureStamp.keys(for: sections.map { [$0.heading ?? ""] })
        for (index, section) in sections.enumerated() {
            if let heading = section.heading {
                blocks.append(.heading("## " + MarkdownText.paragraph(heading)))
            }
            for leg in section.span.legs {
                if let item = leg.item { camera.note(item) }
                if let item = leg.item, let task = ExportedGoal(item, of: script)?.request(l10n) {
                    add("> " + MarkdownText.plain(task))
                }
                guard let page = leg.page else { continue }
                camera.show(page)
                add(page, of: script, camera.picture)
            }
            addLadders(of: section.span, in: (index, sectionKeys[index]), script)
        }
        if let point = script.takeaway { add("> " + MarkdownText.paragraph(point)) }
        if let handout = script.handout {
            blocks.append(.handout(handout.markdown(l10n), title: Handout.title(l10n)))
        }
    }

    private static func captions(of pages: [ScriptPage]) -> [ScriptPage: [Page]] {
        var all: [(index: Int, text: String, previous: String)] = []
        for (index, page) in pages.enumerated() {
            let texts: [String] = page.captions.compactMap(\.narration.removableText)
            // A page without a caption is known by the caption before it.
            if texts.isEmpty { all.append((index, "", all.last?.text ?? "")) }
            for text in texts { all.append((index, text, "")) }
        }
        let keys: [String] = FigureStamp.keys(for: all.map { [$0.text, $0.previous] })
        return zip(all, keys).reduce(into: [:]) { result, pair in
            let (caption, key) = pair
            result[pages[caption.index], default: []].append(
                Page(key: key, number: caption.index + 1, caption: caption.text))
        }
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

    private mutating func add(_ text: String, on page: Page? = nil) {
        blocks.append(.text(text, page: page?.key))
    }

    private mutating func add(_ figure: Figure) {
        blocks.append(.figure(figures.count))
        figures.append(figure)
    }

    private mutating func add(_ page: ScriptPage, of script: ExportSource, _ screen: Model) {
        guard let own = captions[page], let first = own.first else { return }
        if let headline = page.focus?.headline {
            add("### " + MarkdownText.paragraph(headline), on: first)
        }
        let texts: [String] =
            page.captions.isEmpty
            ? script.sentences(of: page, l10n)
            : page.captions.compactMap { l10n.catalog.shown($0).removableText }
        for (text, caption) in zip(texts, own) { add(MarkdownText.paragraph(text), on: caption) }
        if page.view?.inspected != nil, !screen.isInspectorOfPageOpen {
            linesWithoutInspector += page.captions.suffix(1).map(\.line)
        }

        let figure = PageFigure(of: screen, columns: options.columns)
        let svg = ScreenSVG(theme: options.theme, title: figure.description).svg(figure.picture)
        if let last = figures.lastIndex(where: { $0.name.kind == .page }), figures[last].svg == svg
        {
            figures[last].pages += own
        } else {
            let name = FigureName(.page, first.number)
            let picture = FigureStamp.Picture(
                scene: String(screen.sceneDigest, radix: 16),
                view: (page.view ?? page.focus?.view)?.pane.rawValue ?? "nodes")
            add(
                Figure(
                    name: name, svg: svg, description: figure.description, gist: figure.gist,
                    picture: picture, pages: own))
        }

        guard let question = page.question else { return }
        let summary: String = SVGWriter.escaped(l10n.say("page.showAnswer"))
        let answer: String = MarkdownText.html(
            l10n.catalog.quoting("page.answer", "answer" => question.answer))
        add("<details>\n<summary>\(summary)</summary>\n\n\(answer)\n\n</details>", on: own.last)
    }

    /// This many pixels fit on a printed page.
    private static let tallestLadder = 1_100

    /// Adds a section's ladder. One that is too tall even with the least detail is cut at a page.
    private mutating func addLadders(
        of span: ExportSource.Span, in section: (number: Int, key: String), _ script: ExportSource
    ) {
        for detail in options.ladders {
            var diagram = LadderSVG(
                theme: options.theme, detail: detail, hasCaptions: options.hasLadderCaptions)
            diagram.isFigure = true
            let layout: LadderLayout = diagram.layout(script, span: span)
            guard let first = layout.slots.first, let last = layout.slots.last else { return }
            if LadderGeometry(layout, isFigure: true).height > Self.tallestLadder {
                guard detail == options.ladders.last else { continue }
                if let halves = span.halves {
                    for half in halves { addLadders(of: half, in: section, script) }
                    return
                }
            }
            let description: String = l10n.say(
                "export.ladderFigure", "start" => first.time, "end" => last.time)
            let keys: [String] = span.legs.compactMap(\.page).flatMap { captions[$0] ?? [] }.map(
                \.key)
            let pages: [Page] = (keys.isEmpty ? [""] : keys).map {
                Page(
                    key: FigureStamp.digest([section.key, $0]), number: section.number,
                    caption: description)
            }
            let previous: Int = figures.last { $0.name.kind == .ladder }?.name.number ?? -1
            let name = FigureName(.ladder, max(section.number, previous + 1))
            let svg: String = diagram.svg(script, layout)
            let picture = FigureStamp.Picture(
                scene: FigureStamp.digest(["\(first.time)", "\(last.time)"]), view: "ladder")
            return add(
                Figure(
                    name: name, svg: svg, description: description, gist: description,
                    picture: picture, pages: pages))
        }
    }
}
