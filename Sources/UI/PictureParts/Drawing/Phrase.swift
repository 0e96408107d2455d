import TerminalUI

/// Words in one or more inks that are read as one label.
package struct Phrase {
    package private(set) var parts: [(text: String, ink: Ink)] = []

    package init() {}

    package init(_ text: String, _ ink: Ink) { append(text, ink) }

    package var isEmpty: Bool { parts.isEmpty }

    package func width(_ glyphs: Glyphs) -> Int {
        parts.reduce(0) { $0 + TextMetrics.width($1.text, glyphs: glyphs) }
    }

    package mutating func append(_ text: String, _ ink: Ink) {
        guard !text.isEmpty else { return }
        if parts.last?.ink == ink {
            parts[parts.count - 1].text += text
        } else {
            parts.append((text, ink))
        }
    }

    package static func += (phrase: inout Phrase, other: Phrase) {
        for (text, ink) in other.parts { phrase.append(text, ink) }
    }

    package static func + (first: Phrase, second: Phrase) -> Phrase {
        var phrase: Phrase = first
        phrase += second
        return phrase
    }
}

extension [Phrase] {
    /// The first form that is at most `columns` wide.
    package func fitting(_ columns: Int, _ glyphs: Glyphs) -> Phrase? {
        first { $0.width(glyphs) <= columns }
    }
}

extension [String] {
    /// The first form that is at most `columns` wide.
    package func fitting(_ columns: Int, _ glyphs: Glyphs) -> String? {
        first { TextMetrics.width($0, glyphs: glyphs) <= columns }
    }

    package func phrases(_ ink: Ink) -> [Phrase] { map { Phrase($0, ink) } }
}
