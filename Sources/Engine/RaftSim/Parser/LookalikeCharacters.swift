/// Corrects what people type or paste in place of the language's own symbols: the full-width
/// characters of Chinese and Japanese keyboards, the screen's arrow, a shell prompt before a line.
///
/// Only a line that fails to parse is corrected, so a valid script keeps its meaning.
package enum LookalikeCharacters {
    /// The corrected line; nil if there is nothing to correct.
    package static func plain(_ line: some Collection<UInt8>) -> [UInt8]? {
        guard let text = String(validating: line, as: UTF8.self) else { return nil }
        var words = pieces(of: withoutPrompt(text))
        if let last = words.indices.last(where: { words[$0].isWord }) {
            words[last].text = withoutPeriod(words[last].text)
        }
        let plain = words.map { $0.isWord ? self.plain(word: $0.text) : $0.text }.joined()
        return plain == text ? nil : Array(plain.utf8)
    }

    /// Whether the line is a Markdown code fence: ``` or ~~~, perhaps with a language's name.
    package static func isFence(_ line: some Collection<UInt8>) -> Bool {
        let text = String(decoding: line, as: UTF8.self).unicodeScalars.drop(while: isSpace)
        guard let marker = text.first, marker == "`" || marker == "~",
            text.prefix(3).elementsEqual([marker, marker, marker])
        else { return false }
        return text.drop { $0 == marker }.allSatisfy { scalar in
            scalar.isASCII && scalar.properties.isAlphabetic || scalar == "-" || isSpace(scalar)
        }
    }

    /// The first lookalike character in a word, and what to type instead.
    static func firstLookalike(in word: String) -> (sign: Unicode.Scalar, plain: String)? {
        // In a non-Latin word, such characters are that writing system's own punctuation.
        let isPlain = word.unicodeScalars.allSatisfy { $0.isASCII || plain($0) != nil }
        guard isPlain, !word.hasPrefix("\"") else { return nil }
        for scalar in word.unicodeScalars {
            if let plain = plain(scalar) { return (scalar, plain) }
        }
        return nil
    }

    // MARK: Symbols

    private static let replacements: [Unicode.Scalar: String] = [
        "→": "->", "⟶": "->", "➔": "->", "➜": "->", "⇒": "->", "≠": "!=", "≤": "<=", "≥": ">=",
        "–": "-", "—": "-", "−": "-", "、": ",", "。": ".", "…": "..",
    ]

    private static func plain(_ scalar: Unicode.Scalar) -> String? {
        if (0xFF01...0xFF5E).contains(scalar.value) {
            return Unicode.Scalar(scalar.value - 0xFEE0).map { String($0) }
        }
        return replacements[scalar]
    }

    /// Replaces lookalikes in a word. Separators are always replaced, the others only if the whole
    /// word becomes ASCII: `你好，世界` is data.
    private static func plain(word: String) -> String {
        var plain = ""
        for scalar in word.unicodeScalars {
            let replacement = self.plain(scalar)
            let isSeparator =
                replacement.map { ["|", ";", "(", ")", "->"].contains($0) } ?? false
            plain += isSeparator ? replacement ?? "" : String(scalar)
        }
        let all = plain.unicodeScalars.map { self.plain($0) ?? String($0) }.joined()
        let known = all.utf8.allSatisfy { $0 < 0x80 } ? all : plain
        return isNodesWithComma(known) ? String(known.dropLast()) : known
    }

    /// Whether the word is a list of nodes with a trailing comma, like `n1,` in `n1, n2`.
    private static func isNodesWithComma(_ word: String) -> Bool {
        guard word.hasSuffix(","), word.count > 1 else { return false }
        let first = word.dropLast().prefix { $0 != "," && $0 != "." }
        return TokenReader.nodeID(first) != nil
            || ["all", "leader", "followers", "majority", "minority"].contains(first)
    }

    // MARK: Prompts and punctuation

    private static let prompts = ["$ ", "> ", "% ", "❯ ", "raftarium> ", ":"]

    private static func withoutPrompt(_ text: String) -> String {
        var rest = text.drop { $0.isWhitespace }
        func isNext(_ prompt: String) -> Bool {
            rest.starts(with: prompt) { $0 == $1 || $0.isWhitespace && $1 == " " }
        }
        while let prompt = prompts.first(where: isNext) {
            rest = rest.dropFirst(prompt.count).drop { $0.isWhitespace }
        }
        if rest.count > 2, rest.first == "`", rest.last == "`" {
            rest = rest.dropFirst().dropLast()
        }
        return String(rest)
    }

    /// The word without a sentence's final period.
    private static func withoutPeriod(_ word: String) -> String {
        guard let last = word.last, ".。．".contains(last), !word.hasSuffix("..") else { return word }
        return String(word.dropLast())
    }

    // MARK: Words

    private struct Piece {
        var text: String
        /// False for quoted text, whitespace and the comment.
        let isWord: Bool
    }

    private static func pieces(of text: String) -> [Piece] {
        var pieces: [Piece] = []
        var rest = text.unicodeScalars[...]
        while let first = rest.first {
            let piece: Substring.UnicodeScalarView
            if first == "#" {
                piece = rest
            } else if first == "\"" {
                piece = rest.prefix(quoteLength(rest))
            } else if isSpace(first) {
                piece = rest.prefix(while: isSpace)
            } else {
                piece = rest.prefix { !isSpace($0) && $0 != "\"" }
            }
            let isWord = first != "#" && first != "\"" && !isSpace(first)
            pieces.append(Piece(text: String(piece), isWord: isWord))
            rest = rest.dropFirst(piece.count)
        }
        return pieces
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
        [" ", "\t", "\r"].contains(scalar) || CharacterClasses.isCopiedSpace(scalar)
    }

    /// The length of a quoted text in scalars, including both quotes.
    private static func quoteLength(_ text: Substring.UnicodeScalarView) -> Int {
        var isEscaped = false
        var length = 1
        for scalar in text.dropFirst() {
            length += 1
            if scalar == "\"", !isEscaped { break }
            isEscaped = scalar == "\\" && !isEscaped
        }
        return length
    }
}
