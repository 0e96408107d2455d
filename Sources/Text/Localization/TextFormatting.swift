extension Double {
    /// Formats the number with `digits` decimal places, from 0 to 9.
    package func fixed(_ digits: Int) -> String {
        var scale = 1
        for _ in 0..<digits { scale *= 10 }
        let scaled = Int((magnitude * Double(scale)).rounded())
        let sign = self < 0 && scaled > 0 ? "-" : ""
        guard digits > 0 else { return "\(sign)\(scaled)" }
        let fraction = String(scaled % scale)
        let zeros = String(repeating: "0", count: digits - fraction.count)
        return "\(sign)\(scaled / scale).\(zeros)\(fraction)"
    }
}

extension Unicode.Scalar {
    var isSpaceSeparator: Bool { properties.generalCategory == .spaceSeparator }
}

extension String {
    /// The text with plain spaces in place of no-break, thin, ideographic and other ones.
    package var withPlainSpaces: String {
        String(UnicodeScalarView(unicodeScalars.map { $0.isSpaceSeparator ? " " : $0 }))
    }

    /// Wraps the text at spaces. Unlike on the screen, a long word is never broken, so that paths
    /// and commands can be copied.
    /// - Parameters:
    ///   - indent: the prefix of every line after the first.
    ///   - first: the prefix of the first line.
    package func wrapped(columns: Int, indent: String = "", first: String = "") -> String {
        var lines: [String] = []
        var line = first
        var width = first.count
        var isEmpty = true
        for word in split(separator: " ") {
            if !isEmpty, width + word.count + 1 > columns {
                lines.append(line)
                (line, width) = (indent, indent.count)
                isEmpty = true
            }
            line += (isEmpty ? "" : " ") + word
            width += (isEmpty ? 0 : 1) + word.count
            isEmpty = false
        }
        return (lines + [line]).joined(separator: "\n")
    }
}
