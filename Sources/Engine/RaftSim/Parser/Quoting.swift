import RaftCore

/// Formats bytes as words of the script language that parse back to the same bytes.
public enum Quoting {
    /// Words that structure a line, so that they need quotes to be data.
    static let keywords = ["within", "and", "or", "not", "on"]

    /// Returns `bytes` as a bare word if that is unambiguous (`x`, `城市`), and quoted otherwise.
    public static func word(_ bytes: [UInt8]) -> String {
        isBare(bytes) ? String(decoding: bytes, as: UTF8.self) : quoted(bytes)
    }

    /// `bytes` in quotes, with escapes for quotes, backslashes, control characters, invisible
    /// characters, and bytes that are not UTF-8.
    public static func quoted(_ bytes: [UInt8]) -> String {
        var text = "\""
        var at = 0
        while at < bytes.count {
            guard
                let (scalar, length) = CharacterClasses.scalar(in: bytes, at: at, end: bytes.count)
            else {
                text += "\\x" + bytes[at].zeroPadded(to: 2, radix: 16, uppercase: true)
                at += 1
                continue
            }
            switch scalar {
            case "\"": text += "\\\""
            case "\\": text += "\\\\"
            case "\n": text += "\\n"
            case "\t": text += "\\t"
            case _ where CharacterClasses.isHidden(scalar):
                text += "\\u{" + String(scalar.value, radix: 16, uppercase: true) + "}"
            default: text.unicodeScalars.append(scalar)
            }
            at += length
        }
        return text + "\""
    }

    private static func isBare(_ bytes: [UInt8]) -> Bool {
        guard let text = String(validating: bytes, as: UTF8.self),
            let first = text.unicodeScalars.first, !Lexer.isQuote(first)
        else { return false }
        return !keywords.contains(text) && text.unicodeScalars.allSatisfy(isPlain)
    }

    /// Letters, digits and the symbols that never begin an operator, a comment or a size.
    private static func isPlain(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar {
        case "a"..."z", "A"..."Z", "0"..."9", "_", ".", "-", "/", ":", "+", ",", "*", "?", "%": true
        default: !scalar.isASCII && !CharacterClasses.isHidden(scalar)
        }
    }
}
