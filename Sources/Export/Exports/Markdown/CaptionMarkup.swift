import TerminalUI
import Visualizer

/// A caption with its code spans, bold text and links. Everything else in it is text.
struct CaptionMarkup {
    enum Part: Equatable {
        case text(String)
        case code(String)
        case bold([Part])
        case link([Part], url: String)
    }

    let parts: [Part]

    /// The search for a closing sign is quadratic, so a longer caption stays text.
    private static let longest = 4_000

    init(_ caption: String) {
        let text: String = CaptionMarkup.oneLine(caption)
        parts = text.count > Self.longest ? [.text(text)] : Self.parse(text[...], hasLinks: true)
    }

    /// The text without line breaks, and with control characters spelled out.
    static func oneLine(_ text: String) -> String {
        TextMetrics.escaped(text.unwrapped.split(separator: "\t").joined(separator: " "))
    }

    private static func parse(_ text: Substring, hasLinks: Bool) -> [Part] {
        var (parts, plain, rest): ([Part], String, Substring) = ([], "", text)
        while let first = rest.first {
            let found: Part? =
                code(&rest) ?? bold(&rest, hasLinks) ?? (hasLinks ? link(&rest) : nil)
            guard let found else {
                // Backticks that open no span can't open a shorter one either.
                let skipped: Substring = first == "`" ? rest.prefix { $0 == "`" } : rest.prefix(1)
                plain += skipped
                rest = rest[skipped.endIndex...]
                continue
            }
            parts += plain.isEmpty ? [found] : [.text(plain), found]
            plain = ""
        }
        return plain.isEmpty ? parts : parts + [.text(plain)]
    }

    // Each of these takes its part from the start of `rest`, or else leaves `rest` as it is.

    private static func code(_ rest: inout Substring) -> Part? {
        let fence: Substring = rest.prefix { $0 == "`" }
        let inside: Substring = rest[fence.endIndex...]
        guard !fence.isEmpty, let end = inside.firstRange(of: fence) else { return nil }
        rest = inside[end.upperBound...]
        return .code(String(inside[..<end.lowerBound]))
    }

    private static func bold(_ rest: inout Substring, _ hasLinks: Bool) -> Part? {
        guard rest.hasPrefix("**") else { return nil }
        var end: Substring = rest.dropFirst(2)
        while !end.isEmpty, !end.hasPrefix("**") {
            if code(&end) == nil { end = end.dropFirst() }
        }
        let inside: Substring = rest[..<end.startIndex].dropFirst(2)
        guard !end.isEmpty, inside.first?.isWhitespace == false, inside.last?.isWhitespace == false
        else { return nil }
        rest = end.dropFirst(2)
        return .bold(parse(inside, hasLinks: hasLinks))
    }

    private static func link(_ rest: inout Substring) -> Part? {
        if var url = address(at: rest, isBare: true) {
            while let last = url.last, ".,;:!?*'".contains(last) { url = url.dropLast() }
            rest = rest[url.endIndex...]
            return .link([.text(String(url))], url: String(url))
        }
        guard rest.first == "[" else { return nil }
        let label: Substring = rest.dropFirst().prefix { $0 != "]" && $0 != "[" }
        let after: Substring = rest[label.endIndex...]
        guard !label.isEmpty, after.hasPrefix("]("),
            let url = address(at: after.dropFirst(2), isBare: false),
            after[url.endIndex...].first == ")"
        else { return nil }
        rest = after[url.endIndex...].dropFirst()
        return .link(parse(label, hasLinks: false), url: String(url))
    }

    /// - Parameter isBare: whether no parenthesis ends it, so that Chinese may follow directly.
    private static func address(at text: Substring, isBare: Bool) -> Substring? {
        guard let scheme = ["https://", "http://"].first(where: text.hasPrefix) else { return nil }
        var depth = 0
        let url: Substring = text.prefix { character in
            depth += character == "(" ? 1 : character == ")" ? -1 : 0
            let isSign: Bool = character.unicodeScalars.contains {
                " <>\"`\\".unicodeScalars.contains($0)
            }
            return depth >= 0 && !isSign && (character.isASCII || !isBare)
        }
        return url.count > scheme.count ? url : nil
    }
}

extension CaptionMarkup {
    /// The words alone, for animations and subtitles.
    var plain: String { CaptionMarkup.plain(parts) }

    private static func plain(_ parts: [Part]) -> String {
        parts.map { part -> String in
            switch part {
            case .text(let text), .code(let text): text
            case .bold(let inside), .link(let inside, _): plain(inside)
            }
        }.joined()
    }

    var html: String { html { $0.escapingMarkup(quotes: true) } }

    func html(escaping escape: (String) -> String) -> String { CaptionMarkup.html(parts, escape) }

    private static func html(_ parts: [Part], _ escape: (String) -> String) -> String {
        parts.map { part -> String in
            switch part {
            case .text(let text): escape(text)
            case .code(let code): "<code>\(escape(code))</code>"
            case .bold(let inside): "<strong>\(html(inside, escape))</strong>"
            case .link(let label, let url): "<a href=\"\(escape(url))\">\(html(label, escape))</a>"
            }
        }.joined()
    }
}
