import EmbeddedFiles
import Localization
import TerminalUI

/// Exports a script as one HTML page: the author's article beside a picture of the cluster, and a
/// player that steps through everything. The page needs no network and no other file.
package enum HTMLPage {
    /// - Parameters:
    ///   - name: the page's title if the script has none.
    ///   - dark: the theme for readers who prefer dark mode; the others get `light`.
    ///   - chosen: a theme that everybody sees instead; printouts stay light.
    ///   - live: if given, the reader can take control of the cluster.
    ///   - navigation: the HTML of its links to the other pages of a site.
    package static func html(
        _ script: ExportSource, span: ExportSource.Span, name: String, dark: Theme, light: Theme,
        chosen: Theme? = nil, live: LivePage? = nil, navigation: String = ""
    ) -> String {
        // A catalog's code may be written like a locale, with `_`; HTML needs `-`.
        let language = script.catalog.code.replacing("_", with: "-")
        let sideViews = PageSideViews(
            script, span, dark: chosen ?? dark,
            light: chosen?.kind == .light ? chosen ?? light : light)
        let (data, article) = PageData.make(
            script, span: span, name: name, live: live, sideViews: sideViews)
        let (shown, hidden) = ("all", "not all")
        let parts: [(name: String, content: String)] = [
            ("language", SVGWriter.escaped(language)),
            ("authorLanguage", SVGWriter.escaped(authorLanguage(of: script) ?? language)),
            ("engineAllowed", live.map(scriptSources) ?? ""), ("navigation", navigation),
            ("title", SVGWriter.escaped(script.title ?? name)),
            ("colors", PageStyle.colors(dark: dark, light: light, chosen: chosen)),
            ("articleStyle", file("diagram.css") + file("article.css")),
            ("articleMedia", article == nil ? hidden : shown),
            ("playerStyle", file("player.css")),
            ("playerMedia", article == nil ? shown : hidden),
            ("article", article ?? ""),
            ("data", inScript(data)),
            ("script", self.script),
        ]
        return fill(file("page.html"), parts, script.catalog)
    }

    /// What the page's policy must allow for the engine. On disk, no file counts as `self`.
    private static func scriptSources(for live: LivePage) -> String {
        " 'wasm-unsafe-eval'" + (live.sharesEngine ? " 'self' file:" : "")
    }

    /// The language of the captions, if their script tells it. Browsers choose fonts by it.
    private static func authorLanguage(of script: ExportSource) -> String? {
        let text: String = script.legs.compactMap { $0.item?.narration.removableText }.joined()
        let scripts: KeyValuePairs<String, ClosedRange<UInt32>> = [
            "ja": 0x3040...0x30FF, "ko": 0xAC00...0xD7AF, "zh": 0x4E00...0x9FFF,
        ]
        // Identifiers take many letters, so a tenth of the characters is enough.
        return scripts.first { _, range in
            10 * text.unicodeScalars.count { range.contains($0.value) } > text.unicodeScalars.count
        }?.key
    }

    /// The scripts that draw a scene. They need no others, and `.ci/lint` checks their types.
    static var diagramScript: String {
        ["scene.js", "shapes.js", "logs.js", "wires.js", "ballots.js", "layout.js", "diagram.js"]
            .map { file("Diagram/\($0)") }.joined(separator: "\n")
    }

    private static var script: String {
        let others: [String] = [
            "state.js", "tables.js", "ladder.js", "player.js", "transition.js", "engine.js",
            "live.js", "minute.js", "sessions.js", "inspector.js", "touch.js", "stage.js",
            "article.js",
        ]
        return ([diagramScript] + others.map(file)).joined(separator: "\n")
    }

    static func file(_ name: String) -> String {
        String(cString: embeddedText("Export/Page/\(name)"))
    }

    /// Replaces each `{{name}}` in the template with the part of that name, or else with the
    /// catalog's phrase. Inserted parts are never searched for placeholders.
    static func fill(
        _ template: String, _ parts: [(name: String, content: String)], _ catalog: MessageCatalog
    ) -> String {
        var result = ""
        var rest = Substring(template)
        while let start = rest.firstRange(of: "{{"), let end = rest.firstRange(of: "}}") {
            result += rest[..<start.lowerBound]
            let name = String(rest[start.upperBound..<end.lowerBound])
            result +=
                parts.first { $0.name == name }?.content
                ?? SVGWriter.escaped(catalog.say(.member(name, of: "page")))
            rest = rest[end.upperBound...]
        }
        return result + rest
    }

    /// Escapes `<` in JSON, so that it cannot close the script element that holds it.
    static func inScript(_ json: String) -> String {
        json.utf8.split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
            .map(Substring.init).joined(separator: "\\u003c")
    }
}
