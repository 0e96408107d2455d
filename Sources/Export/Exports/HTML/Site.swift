import Localization
import Narrators
import RaftSim
import TerminalUI

/// Web pages that link to each other, with an index and one engine for all of them.
package struct Site {
    package struct Page {
        /// The heading that it has above it in the index; nil for none.
        let section: String?
        let name, summary: String
        let script: ExportSource
        let isPlayground: Bool

        package init(
            _ script: ExportSource, name: String, summary: String, section: String?,
            isPlayground: Bool
        ) {
            (self.script, self.name, self.summary) = (script, name, summary)
            (self.section, self.isPlayground) = (section, isPlayground)
        }

        var title: String { script.title ?? name }
    }

    package static let indexName = "index.html"

    private let pages: [Page]
    private let title: String
    private let fileNames: [String]
    private let engine: PageEngineFile?
    private let engineAddress: String?
    private let catalog: MessageCatalog
    private let theme: Theme?
    private let dark, light: Theme

    /// - Parameters:
    ///   - title: nil for the catalog's.
    ///   - engine: nil for pages that can only be read.
    ///   - theme: nil for `dark` or `light`, as each reader prefers.
    package init(
        _ pages: [Page], title: String? = nil, engine: PageEngineFile?, catalog: MessageCatalog,
        dark: Theme, light: Theme, theme: Theme?
    ) {
        self.title = title ?? catalog.say("site.title")
        (self.dark, self.light) = (dark, light)
        (self.pages, self.engine, self.catalog, self.theme) = (pages, engine, catalog, theme)
        engineAddress = engine?.address(catalog)
        fileNames = pages.reduce(into: []) {
            $0.append(Site.fileName(for: $1.isPlayground ? "playground" : $1.name, besides: $0))
        }
    }

    /// A name that needs no escaping in a link, and is unique even where case doesn't count.
    private static func fileName(for name: String, besides taken: [String]) -> String {
        let words: [Substring] = name.lowercased().split { !$0.isLetter && !$0.isNumber }
        let stem: String = words.isEmpty ? "page" : words.joined(separator: "-")
        var (candidate, number) = (stem + ".html", 1)
        while candidate == indexName || taken.contains(candidate) {
            number += 1
            candidate = "\(stem)-\(number).html"
        }
        return candidate
    }

    package var files: [(name: String, text: String)] {
        var files: [(String, String)] = pages.indices.map { (fileNames[$0], html(ofPage: $0)) }
        if let engine { files.append((PageEngineFile.name, engine.script(catalog))) }
        return files + [(Site.indexName, index)]
    }

    private func html(ofPage number: Int) -> String {
        let page = pages[number]
        // A cluster from a log or from attached code can only be watched.
        let live: LivePage? = engine.flatMap {
            page.script.history.world.isObserved
                ? nil
                : LivePage(
                    engine: $0, isPlayground: page.isPlayground, engineAddress: engineAddress)
        }
        let html: String = HTMLPage.html(
            page.script, span: page.script.whole, name: page.name, dark: dark, light: light,
            chosen: theme, live: live, navigation: navigation(from: number))
        // A takeaway may end by naming the page to go on with.
        guard let word = page.script.takeaway?.split(separator: " ").last?.dropLast(),
            word.contains("-"), let other = pages.firstIndex(where: { $0.name == word })
        else { return html }
        return html.replacing(
            " \(word).</p>", with: " <a href=\"\(fileNames[other])\">\(word)</a>.</p>")
    }

    private func navigation(from number: Int) -> String {
        var html = SVGWriter()
        html.element("nav", ["class": "site"]) { html in
            html.element("a", ["href": Site.indexName], words: catalog.say("site.index"))
            guard pages.indices.contains(number + 1) else { return }
            let label = catalog.say("site.next", ["title": pages[number + 1].title])
            html.element("a", ["href": fileNames[number + 1], "rel": "next"], words: label)
        }
        return html.text
    }

    private var index: String {
        var html = SVGWriter()
        var rest: Range<Int> = pages.indices
        while let first = rest.first {
            let section: Range<Int> = rest.prefix { pages[$0].section == pages[first].section }
            html.element("section") { list(section, in: &$0) }
            rest = rest.dropFirst(section.count)
        }
        let parts: [(name: String, content: String)] = [
            ("language", SVGWriter.escaped(catalog.code.replacing("_", with: "-"))),
            ("title", SVGWriter.escaped(title)),
            ("colors", PageStyle.colors(dark: dark, light: light, chosen: theme)),
            ("introduction", introduction), ("contents", html.text),
            ("diagramStyle", HTMLPage.file("diagram.css")), ("script", HTMLPage.diagramScript),
            ("data", HTMLPage.inScript(picture)),
        ]
        return HTMLPage.fill(HTMLPage.file("index.html"), parts, catalog)
    }

    private var introduction: String {
        var html = SVGWriter()
        html.element(
            "p", words: engine == nil ? catalog.say("site.forReading") : catalog.say("site.live"))
        guard let first = pages.first else { return html.text }
        let label: String = catalog.say("site.start", ["title": first.title])
        html.element("a", ["id": "start", "href": fileNames[0]], words: label)
        return html.text
    }

    /// The middle of the first lesson, where most is going on, as JSON.
    private var picture: String {
        guard let script = pages.first?.script, !script.pages.isEmpty else { return "null" }
        let page: ScriptPage = script.pages[script.pages.count / 2]
        var history: History = script.history
        history.go(to: page.moment)
        let l10n = Localizer(of: history.world, catalog: catalog)
        var scenes = PageScenes(history, l10n)
        _ = scenes.add(history.world, page: page, stop: 0)
        return JSONText.object { json in
            json.field("scene", raw: scenes.json[0])
            json.object("legend") { DiagramWriter.writeLegend(l10n, to: &$0) }
        }
    }

    private func list(_ section: Range<Int>, in html: inout SVGWriter) {
        if let heading = pages[section.lowerBound].section { html.element("h2", words: heading) }
        let withSideViews: Int = pages[section].count {
            $0.script.pages.contains { $0.focus?.view != nil }
        }
        if 2 * withSideViews > section.count {
            html.element("p", words: catalog.say("site.needsWidth"))
        }
        html.element(section.count > 1 ? "ol" : "ul") { html in
            for number in section {
                html.element("li") { html in
                    html.element("a", ["href": fileNames[number]], words: pages[number].title)
                    html.element("small", words: pages[number].summary)
                }
            }
        }
    }
}
