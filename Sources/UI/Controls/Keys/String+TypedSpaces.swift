import Localization

extension String {
    /// The commands that take the rest of their line as text.
    private static let textCommands: [Substring] = ["say", "ask", "mark", "title", "unsay", "move"]
    private static let quotes: [Character: String] = [
        "\"": "\"", "'": "'", "“": "”“\"", "„": "“”\"", "«": "»", "＂": "＂\"",
    ]

    /// Typed lines in which each space from a web page is a plain one, except in free text: between
    /// quotes, and after a command such as `say`.
    package var withPlainSpacesBetweenWords: String {
        split(omittingEmptySubsequences: false) { $0 == "\n" }.map(Self.plainLine)
            .joined(separator: "\n")
    }

    /// The first word of a typed line.
    package var commandWord: Substring {
        drop { $0 == ":" || $0.isWhitespace }.prefix { !$0.isWhitespace }
    }

    private static func plainLine(_ typed: Substring) -> String {
        let line = String(typed)
        let word: Substring = line.commandWord
        if textCommands.contains(word) {
            let text: Substring = line[word.endIndex...].drop { $0.isWhitespace }
            return String(line[..<text.startIndex]).withPlainSpaces + String(text)
        }
        var plain = ""
        var rest: Substring = line[...]
        while !rest.isEmpty {
            let quoted: Substring = rest.prefix(quoteLength(of: rest) ?? 0)
            let unquoted: Substring = rest.dropFirst(quoted.count).prefix { !$0.isWhitespace }
            let spaces: Substring = rest[unquoted.endIndex...].prefix { $0.isWhitespace }
            plain += String(quoted) + String(unquoted) + String(spaces).withPlainSpaces
            rest = rest[spaces.endIndex...]
        }
        return plain
    }

    /// The length of the quoted text at the start, with its quotes; nil if there is none.
    private static func quoteLength(of text: Substring) -> Int? {
        guard let closing = text.first.flatMap({ quotes[$0] }) else { return nil }
        var isEscaped = false
        for (place, character) in text.enumerated().dropFirst() {
            if closing.contains(character), !isEscaped { return place + 1 }
            isEscaped = character == "\\" && !isEscaped
        }
        return nil
    }
}
