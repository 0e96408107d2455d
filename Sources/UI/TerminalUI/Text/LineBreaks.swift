/// Finds where a line of text may end: at blanks and, as Chinese has none, beside wide characters.
enum LineBreaks {
    /// Punctuation that must not begin a line, and that must not end one.
    private static let closing = "，。、；：？！）】》」』”’…,.;:?!)]".unicodeScalars
    private static let opening = "（【《「『“‘([".unicodeScalars

    /// The parts of a paragraph that stay together, without the blanks between them.
    static func pieces(of paragraph: String) -> [(text: String, followsBlank: Bool)] {
        var pieces: [(text: String, followsBlank: Bool)] = []
        for bytes in paragraph.utf8.split(separator: UInt8(ascii: " ")) {
            let word = String(Substring(bytes))
            guard bytes.contains(where: { $0 > 0x7F }) else {
                pieces.append((word, true))
                continue
            }
            pieces.append(("", true))
            var previous: Unicode.Scalar?
            for scalar in word.unicodeScalars {
                if let previous, mayBreak(between: previous, scalar) { pieces.append(("", false)) }
                pieces[pieces.count - 1].text.unicodeScalars.append(scalar)
                previous = scalar
            }
        }
        return pieces
    }

    private static func mayBreak(between first: Unicode.Scalar, _ second: Unicode.Scalar) -> Bool {
        let (before, after) = (ScalarRendering(first), ScalarRendering(second))
        let isBesideWide: Bool =
            after == .wide && before != .escaped || before == .wide && after == .narrow
        return isBesideWide && !opening.contains(first) && !closing.contains(second)
    }
}
