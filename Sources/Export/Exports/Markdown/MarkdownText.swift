/// Writes inline Markdown in which nothing that a user wrote has a meaning by accident.
enum MarkdownText {
    /// A caption as one paragraph.
    static func paragraph(_ caption: String) -> String {
        let text: Substring = inline(CaptionMarkup(caption).parts).drop { $0 == " " }
        // At the start of a line, these begin a list or underline a heading.
        let digits: Substring = text.prefix { $0.isASCII && $0.isNumber }
        let rest: Substring = text[digits.endIndex...]
        let beginsBlock: Bool = rest.first.map((digits.isEmpty ? "-+=" : ".)").contains) == true
        return digits + (beginsBlock ? "\\" : "") + rest
    }

    /// Text without any markup.
    static func plain(_ text: String) -> String { escaped(CaptionMarkup.oneLine(text)) }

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

    private static func inline(_ parts: [CaptionMarkup.Part]) -> String {
        var result = ""
        for part in parts {
            switch part {
            case .text(let text): result += escaped(text)
            case .code(let code):
                let longest: Int = code.unicodeScalars.split { $0 != "`" }.map(\.count).max() ?? 0
                let fence = String(repeating: "`", count: longest + 1)
                let padding: String = longest > 0 ? " " : ""
                // Two fences that touch would be read as one.
                result +=
                    (result.hasSuffix("`") ? " " : "") + fence + padding + code + padding + fence
            case .bold(let inside):
                // Asterisks don't work between punctuation and a letter, as often in Chinese.
                let text: String = inline(inside)
                let isWord: Bool = [text.first, text.last].allSatisfy {
                    $0?.isLetter == true || $0?.isNumber == true
                }
                result +=
                    isWord && !result.hasSuffix("*") ? "**\(text)**" : "<strong>\(text)</strong>"
            case .link(let label, let url):
                // After an exclamation mark, the link would be an image.
                if result.hasSuffix("!") { result = result.dropLast() + "\\!" }
                result += label == [.text(url)] ? "<\(url)>" : "[\(inline(label))](<\(url)>)"
            }
        }
        return result
    }

    private static func escaped(_ text: String) -> String {
        let scalars = Array(text.unicodeScalars)
        var result = ""
        for (index, scalar) in scalars.enumerated() {
            let isInWord: Bool = index + 1 < scalars.count && scalars[index + 1] != " "
            switch scalar {
            case "<": result += "&lt;"
            case ">": result += "&gt;"
            case "&": result += "&amp;"
            case "\\", "`", "*", "_", "[", "]", "#", "|", "~", "$", "{", "}":
                result += "\\\(scalar)"
            // GitHub would make links of other addresses too.
            case ":" where isInWord, "." where result.hasSuffix("www"): result += "\\\(scalar)"
            case "@" where isInWord && result.last?.isWhitespace == false: result += "@<!-- -->"
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }
}
