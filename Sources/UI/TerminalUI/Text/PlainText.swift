/// Text that leaves the program as lines: to a terminal, a pipe or a file.
///
/// Scripts, file names and values are untrusted. Control characters and invisible characters are
/// escaped here, once, right before the text is written.
package enum PlainText {
    /// The most combining marks on a character. More could cover other lines, so they are escaped.
    static let markLimit = 8

    /// The text with control and invisible characters escaped; line feeds are kept.
    package static func lines(_ text: String) -> String {
        escaped(text, ScalarRendering.escape)
    }

    /// An equivalent line of JSON, with `\u` escapes for control and invisible characters.
    package static func json(_ line: String) -> String {
        escaped(line) { scalar in
            UTF16.encode(scalar).map { units in
                units.map { unit in
                    let digits = String(unit, radix: 16)
                    return "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
                }.joined()
            } ?? ""
        }
    }

    private static func escaped(_ text: String, _ escape: (Unicode.Scalar) -> String) -> String {
        if isPlainASCII(text) { return text }
        var result = String.UnicodeScalarView()
        var marks = 0
        let scalars = text.unicodeScalars
        for index in scalars.indices {
            let scalar = scalars[index]
            switch ScalarRendering(scalar) {
            case .narrow, .wide:
                marks = 0
                result.append(scalar)
            case .mark where marks < markLimit:
                marks += 1
                result.append(scalar)
            case .escaped where scalars.shapes(at: index): result.append(scalar)
            case .escaped where scalar == "\n":
                marks = 0
                result.append(scalar)
            case .mark, .escaped:
                // `append(contentsOf:)` would copy the whole result so far.
                for part in escape(scalar).unicodeScalars { result.append(part) }
            }
        }
        return String(result)
    }

    /// Most lines are plain; they pass as they are.
    private static func isPlainASCII(_ text: String) -> Bool {
        text.utf8.allSatisfy { (0x20...0x7E).contains($0) || $0 == 0x0A }
    }
}

extension String.UnicodeScalarView {
    /// Whether the scalar at an index shapes the letters around it.
    func shapes(at position: Index) -> Bool {
        let after = index(after: position)
        let last = position > startIndex ? self[index(before: position)] : nil
        let next = after < endIndex ? self[after] : nil
        return ScalarRendering.shapes(self[position], after: last, before: next)
    }
}

extension String {
    /// Replaces `&`, `<`, `>` and, if asked, double quotes with their entities.
    package func escapingMarkup(quotes: Bool) -> String {
        let hasMarkup = utf8.contains { byte in
            switch Unicode.Scalar(byte) {
            case "&", "<", ">", "\"": true
            default: false
            }
        }
        guard hasMarkup else { return self }
        var result = ""
        for scalar in unicodeScalars {
            switch scalar {
            case "&": result += "&amp;"
            case "<": result += "&lt;"
            case ">": result += "&gt;"
            case "\"" where quotes: result += "&quot;"
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }
}
