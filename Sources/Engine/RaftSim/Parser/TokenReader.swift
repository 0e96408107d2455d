import RaftCore

/// A piece of text with its column: a whole word, or a part of one such as an option's value.
struct SourceWord: Hashable, Sendable {
    var text: Substring
    var column: Int

    func fail(
        _ problem: ParseError.Problem, expected: ParseError.Expectation? = nil,
        among words: [String] = []
    ) -> ParseError {
        ParseError(column: column, word: String(text), problem, expected: expected, among: words)
    }

    /// Adds this name to `seen`, or throws if the line has already used it.
    func checkUnique(in seen: inout [Substring], expected: ParseError.Thing) throws(ParseError) {
        guard !seen.contains(text) else { throw fail(.givenTwice, expected: .a(expected)) }
        seen.append(text)
    }

    /// The case that this word names.
    func choice<Choice: CaseIterable & RawRepresentable<String>>(_ noun: ParseError.Noun)
        throws(ParseError) -> Choice
    {
        if let choice = Choice(rawValue: String(text)) { return choice }
        let names = Choice.allCases.map({ $0.rawValue })
        throw fail(.isNo(noun), expected: .either(names), among: names)
    }

    /// The pieces before and after the first `separator`; nil when there is none.
    func split(at separator: Character) -> (SourceWord, SourceWord)? {
        guard let index = text.firstIndex(of: separator) else { return nil }
        let rest = text.index(after: index)
        let offset = text.unicodeScalars[..<rest].count
        return (
            SourceWord(text: text[..<index], column: column),
            SourceWord(text: text[rest...], column: column + offset)
        )
    }
}

/// A cursor over the tokens of one line. Each command's parse function reads from it.
struct TokenReader {
    /// Whether a `run until` has had `within`. Once parsed, the default looks like `within 60s`.
    var hasReadTimeLimit = false
    let tokens: [Token]
    /// The column just past the end of the line.
    let endColumn: Int
    /// The largest index, term or message number that it accepts.
    let numberLimit: Int
    private(set) var next = 0
    /// The highest-numbered node named so far, with the word that named it.
    private(set) var highestNode: LocatedNode?

    init(_ tokens: [Token], endColumn: Int, numberLimit: Int) {
        self.numberLimit = numberLimit
        self.tokens = tokens
        self.endColumn = endColumn
    }

    var isAtEnd: Bool { next == tokens.count }
    var token: Token? { next < tokens.count ? tokens[next] : nil }

    /// The next token's text if it is a bare word.
    var bareWord: String? {
        guard let token, token.kind == .word else { return nil }
        return token.text
    }

    /// The column of the next token, or of the end of the line.
    var column: Int { token?.column ?? endColumn }

    mutating func skip() { next += 1 }

    /// Remembers the highest node named, so that the parser can check later that it exists.
    mutating func recordNode(_ node: NodeID?, _ word: SourceWord) {
        guard let node, node.rawValue > highestNode?.node.rawValue ?? 0 else { return }
        highestNode = (node, word)
    }

    typealias LocatedNode = (node: NodeID, word: SourceWord)

    /// Takes the next token if it is this bare word.
    mutating func take(_ word: String) -> Bool {
        guard bareWord == word else { return false }
        next += 1
        return true
    }

    /// Takes the next token if it is this symbol.
    mutating func take(_ symbol: PunctuationToken) -> Bool {
        guard let token, token.kind == .symbol(symbol) else { return false }
        next += 1
        return true
    }

    /// The next token, which must be a bare word.
    mutating func word(
        _ expected: @autoclosure () -> ParseError.Expectation
    ) throws(ParseError) -> SourceWord {
        guard let text = bareWord else {
            let isQuoted = if case .quoted = token?.kind { true } else { false }
            throw fail(isQuoted ? .isQuoted : .misplaced, expected: expected())
        }
        defer { next += 1 }
        return SourceWord(text: text[...], column: column)
    }

    /// Parses the next word with `convert`, which returns nil if the word is not a `noun`.
    mutating func parseWord<Value>(
        _ noun: ParseError.Noun, expected: ParseError.Thing,
        among words: @autoclosure () -> [String] = [], _ convert: (Substring) -> Value?
    ) throws(ParseError) -> Value {
        let word = try word(.a(expected))
        if let value = convert(word.text) { return value }
        throw word.fail(.isNo(noun), expected: .a(expected), among: words())
    }

    /// Takes a keyword that must come next.
    mutating func require(_ word: String, expected: ParseError.Thing) throws(ParseError) {
        guard take(word) else { throw fail(.misplaced, expected: .a(expected)) }
    }

    /// One word out of a fixed list: the cases of an enum.
    mutating func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ kind: Choice.Type
    ) throws(ParseError) -> Choice {
        let word = try word(.oneOf(kind.allCases.map({ $0.rawValue })))
        guard let choice = Choice(rawValue: String(word.text)) else {
            let words = kind.allCases.map({ $0.rawValue })
            throw word.fail(.misplaced, expected: .oneOf(words), among: words)
        }
        return choice
    }

    /// Checks that the line has ended; throws an error at the first extra word.
    func finish() throws(ParseError) {
        guard isAtEnd else { throw fail(.oneTooMany, expected: .a(.endOfLine)) }
    }

    /// An error at the next token, or at the end of the line.
    func fail(_ problem: ParseError.Problem, expected: ParseError.Expectation? = nil) -> ParseError
    {
        guard let token else {
            return ParseError(column: endColumn, .lineEnds, expected: expected)
        }
        return ParseError(column: token.column, word: token.text, problem, expected: expected)
    }
}
