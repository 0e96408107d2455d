import TerminalUI

/// Writes inline Markdown in which nothing that a user wrote has a meaning by accident.
///
/// GitHub, Jekyll, MkDocs and pandoc agree on only a few backslash escapes. Any other character
/// is written as an entity, and only where it needs one, because authors edit the result.
struct MarkdownText {
    /// The delimiters of strikethrough and math, if the text has enough of them for a pair.
    private let paired: [Unicode.Scalar]

    private init(for text: String) {
        paired = Array("~$".unicodeScalars).filter { sign in
            text.unicodeScalars.count { $0 == sign } > 1
        }
    }

    /// A caption as one paragraph.
    static func paragraph(_ caption: String) -> String {
        let text: Substring = Self(for: caption).inline(CaptionMarkup(caption).parts).drop {
            $0 == " "
        }
        // At the start of a line, these begin a list or a definition, or underline a heading.
        let digits: Substring = text.prefix { $0.isASCII && $0.isNumber }
        let rest = text[digits.endIndex...].unicodeScalars
        guard let sign = rest.first, (digits.isEmpty ? "-+=:^" : ".)").unicodeScalars.contains(sign)
        else { return String(text) }
        let escape: String = "=:^".unicodeScalars.contains(sign) ? entity(sign) : "\\\(sign)"
        return digits + escape + String(rest.dropFirst())
    }

    /// Text without any markup.
    static func plain(_ text: String) -> String {
        Self(for: text).escaped(CaptionMarkup.oneLine(text))
    }

    /// A caption inside an HTML element, where only some tools read Markdown. It means the same
    /// either way.
    static func html(_ caption: String) -> String {
        CaptionMarkup(caption).html(escaping: withEntities)
    }

    /// A relative path as the target of a link.
    static func target(_ path: String) -> String {
        path.utf8.map { byte -> String in
            let character = Character(Unicode.Scalar(byte))
            let isSafe: Bool =
                character.isLetter || character.isNumber || "-._/".contains(character)
            if character.isASCII, isSafe { return String(character) }
            return (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
        }.joined()
    }

    /// Keeps two pieces of markup apart, and shows nothing.
    private static let separator = "<!-- -->"

    private func inline(_ parts: [CaptionMarkup.Part]) -> String {
        var result = ""
        for (index, part) in parts.enumerated() {
            switch part {
            case .text(let text): result += escaped(text)
            case .code(let code):
                // Two fences that touch would be read as one.
                result += (result.hasSuffix("`") ? " " : "") + Self.span(of: code)
            case .bold(let inside):
                // Asterisks don't work between punctuation and a letter, as often in Chinese.
                let text: String = inline(inside)
                let opens: Bool = Self.isInWord(text.first) || result.last?.isWhitespace != false
                var closes = true
                if case .text(let next)? = parts.dropFirst(index + 1).first {
                    closes = Self.isInWord(text.last) || next.hasPrefix(" ")
                }
                result += opens && !result.hasSuffix("*") ? "" : Self.separator
                result += "**\(text)**" + (closes ? "" : Self.separator)
            case .link(let label, let url):
                // After an exclamation mark, the link would be an image.
                if result.hasSuffix("!") { result = result.dropLast() + "\\!" }
                let target: String = url.replacing("{", with: "%7B").replacing("|", with: "%7C")
                result +=
                    label == [.text(target)] ? "<\(target)>" : "[\(inline(label))](<\(target)>)"
            }
        }
        return result
    }

    private static func isInWord(_ character: Character?) -> Bool {
        character?.isLetter == true || character?.isNumber == true
    }

    private static func span(of code: String) -> String {
        // Jekyll runs its templates before it reads Markdown, so backticks don't protect these.
        if code.containsSubstring("{{") || code.containsSubstring("{%") {
            return "<code>\(withEntities(code))</code>"
        }
        let longest: Int = code.unicodeScalars.split { $0 != "`" }.map(\.count).max() ?? 0
        let fence = String(repeating: "`", count: longest + 1)
        let padding: String = longest > 0 ? " " : ""
        return fence + padding + code + padding + fence
    }

    private func escaped(_ text: String) -> String {
        let scalars = Array(text.unicodeScalars)
        var result = ""
        for (index, scalar) in scalars.enumerated() {
            let rest: ArraySlice<Unicode.Scalar> = scalars[(index + 1)...]
            switch scalar {
            case "<": result += "&lt;"
            case ">": result += "&gt;"
            case "&": result += "&amp;"
            case "\\", "`", "*", "_", "[", "]", "#": result += "\\\(scalar)"
            case "{", "|": result += Self.entity(scalar)
            case _ where paired.contains(scalar): result += Self.entity(scalar)
            // Jekyll would make a dash of an option's hyphens.
            case "-" where result.hasSuffix("-"): result += "\\-"
            // GitHub would make links of other addresses too.
            case ":" where Self.isMarkup(afterColon: rest): result += Self.entity(scalar)
            case "." where result.hasSuffix("www"): result += "\\."
            case "@" where rest.first ?? " " != " " && result.last?.isWhitespace == false:
                result += "@" + Self.separator
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    /// Whether a colon is part of an address, or may begin an emoji, as in `raft.go:100:2`.
    private static func isMarkup(afterColon rest: ArraySlice<Unicode.Scalar>) -> Bool {
        rest.first == "/" || rest.first { $0 == " " || $0 == ":" } == ":"
    }

    private static func withEntities(_ text: String) -> String {
        let scalars = Array(text.unicodeScalars)
        return scalars.enumerated().map { index, scalar in
            let hasMeaning: Bool =
                "<>&\"\\`*_[]{|~$".unicodeScalars.contains(scalar)
                || scalar == ":" && isMarkup(afterColon: scalars[(index + 1)...])
            return hasMeaning ? entity(scalar) : String(scalar)
        }.joined()
    }

    private static func entity(_ scalar: Unicode.Scalar) -> String { "&#\(scalar.value);" }
}
