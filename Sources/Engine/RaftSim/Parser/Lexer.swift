/// One token of a line, with the column where it begins.
struct Token: Hashable, Sendable {
    enum Kind: Hashable, Sendable {
        /// A word of the language or bare data.
        case word
        /// Data with its escapes resolved.
        case quoted([UInt8])
        case symbol(PunctuationToken)
    }

    var kind: Kind
    /// The token as written. A quoted word is normalized to the standard quoting.
    var text: String
    /// Counted from 1, in characters.
    var column: Int
}

/// The symbols that form tokens of their own outside quotes.
enum PunctuationToken: String, Hashable, Sendable, CaseIterable {
    case bar = "|"
    case semicolon = ";"
    case arrow = "->"
    case open = "("
    case close = ")"
    case equal = "=="
    case notEqual = "!="
    case less = "<"
    case lessOrEqual = "<="
    case greater = ">"
    case greaterOrEqual = ">="
}

/// Splits one line of bytes into tokens. Any input gives tokens or an error, never a crash.
struct Lexer {
    /// The longest line in bytes.
    static let lineLimit = SessionLimits.lineBytes

    let bytes: [UInt8]
    let end: Int
    var at: Int
    var column = 1
    /// Whether the line comes from a recording. If so, a single word in typographic quotes keeps
    /// its quotes as data, as it did in recordings made before such quotes were supported.
    var isRecorded = false
    /// Where the comment begins; set by `tokens()`.
    private(set) var commentStart: Int?

    /// - Parameter range: The line within `bytes`, without its line feed.
    init(_ bytes: [UInt8], range: Range<Int>) {
        self.bytes = bytes
        at = range.lowerBound
        let hasReturn = !range.isEmpty && bytes[range.upperBound - 1] == UInt8(ascii: "\r")
        end = hasReturn ? range.upperBound - 1 : range.upperBound
    }

    /// Parses the tokens up to the end of the line or a comment. Leaves `column` at the end.
    mutating func tokens() throws(ParseError) -> [Token] {
        // A recording adds quotes, escapes, the moment and the time to what was typed.
        let limit = isRecorded ? 2 * Lexer.lineLimit : Lexer.lineLimit
        guard end - at <= limit else {
            throw ParseError(column: 1, .lineTooLong(bytes: limit), expected: .a(.shorterLine))
        }
        var tokens: [Token] = []
        while true {
            while at < end, isAtSpace { _ = try nextScalar() }
            guard at < end else { return tokens }
            if bytes[at] == UInt8(ascii: "#") {
                commentStart = at
                // A comment must be valid UTF-8 too.
                while at < end { _ = try nextScalar() }
                return tokens
            }
            tokens.append(try token())
        }
    }

    private mutating func token() throws(ParseError) -> Token {
        let start = column
        if let data = try bytes[at] == UInt8(ascii: "\"") ? quotedData() : typographicData() {
            return Token(kind: .quoted(data), text: Quoting.quoted(data), column: start)
        }
        if let symbol = currentSymbol {
            for _ in 0..<symbol.rawValue.utf8.count { advance() }
            return Token(kind: .symbol(symbol), text: symbol.rawValue, column: start)
        }
        let first = at
        while !isAtWordEnd {
            if bytes[at] == UInt8(ascii: "\"") {
                throw ParseError(
                    column: column, word: "\"", .quoteInWord, expected: .a(.spaceBeforeQuote))
            }
            let scalar = try nextScalar()
            if CharacterClasses.isHidden(scalar) {
                throw ParseError(
                    column: column - 1, word: String(Character(scalar)),
                    .hidden(scalar), expected: .a(.plainSpaces))
            }
        }
        return Token(
            kind: .word, text: String(decoding: bytes[first..<at], as: UTF8.self), column: start)
    }

    private var isAtSpace: Bool {
        let byte: UInt8 = bytes[at]
        if byte < 0x80 { return byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") }
        guard let (scalar, _) = CharacterClasses.scalar(in: bytes, at: at, end: end) else {
            return false
        }
        return CharacterClasses.isCopiedSpace(scalar)
    }

    private var isAtWordEnd: Bool { at >= end || isAtSpace || currentSymbol != nil }

    /// The symbol that begins at `at`, the longest that fits.
    var currentSymbol: PunctuationToken? {
        let next = at + 1 < end ? bytes[at + 1] : 0
        let isBeforeEqual = next == UInt8(ascii: "=")
        switch bytes[at] {
        case UInt8(ascii: "|"): return .bar
        case UInt8(ascii: ";"): return .semicolon
        case UInt8(ascii: "("): return .open
        case UInt8(ascii: ")"): return .close
        case UInt8(ascii: "<"): return isBeforeEqual ? .lessOrEqual : .less
        case UInt8(ascii: ">"): return isBeforeEqual ? .greaterOrEqual : .greater
        case UInt8(ascii: "="): return isBeforeEqual ? .equal : nil
        case UInt8(ascii: "!"): return isBeforeEqual ? .notEqual : nil
        case UInt8(ascii: "-"): return next == UInt8(ascii: ">") ? .arrow : nil
        default: return nil
        }
    }

    /// Consumes one ASCII character.
    mutating func advance() {
        at += 1
        column += 1
    }

    /// Consumes one Unicode scalar.
    mutating func nextScalar() throws(ParseError) -> Unicode.Scalar {
        guard let (scalar, length) = CharacterClasses.scalar(in: bytes, at: at, end: end) else {
            throw ParseError(column: column, .notUTF8(bytes[at]), expected: .escapedByte(bytes[at]))
        }
        at += length
        column += 1
        return scalar
    }
}

extension Lexer {
    /// Parses a quoted word and returns its data with the escapes resolved. Starts at the opening
    /// quote and stops just after the closing one.
    mutating func quotedData() throws(ParseError) -> [UInt8] {
        let start = column
        var data: [UInt8] = []
        advance()
        while at < end {
            switch bytes[at] {
            case UInt8(ascii: "\""):
                advance()
                if isAtWordEnd { return data }
                throw ParseError(column: column, .textBehindQuote, expected: .a(.spaceBehindQuote))
            case UInt8(ascii: "\\"):
                try readEscape(into: &data)
            default:
                let first = at
                let scalar = try nextScalar()
                if CharacterClasses.isControl(scalar), scalar != "\t" {
                    throw ParseError(
                        column: column - 1, word: String(Character(scalar)),
                        .control, expected: .escape(scalar))
                }
                data += bytes[first..<at]
            }
        }
        try checkTypographicEnd(of: data, from: start)
        throw ParseError(column: start, word: "\"", .quoteNeverClosed, expected: .a(.closingQuote))
    }

    mutating func readEscape(into data: inout [UInt8]) throws(ParseError) {
        let start = column
        advance()
        let letter = at < end ? bytes[at] : 0
        advance()
        switch letter {
        case UInt8(ascii: "\""), UInt8(ascii: "\\"): data.append(letter)
        case UInt8(ascii: "n"): data.append(UInt8(ascii: "\n"))
        case UInt8(ascii: "t"): data.append(UInt8(ascii: "\t"))
        case UInt8(ascii: "x"): data.append(try byteEscape(start: start))
        case UInt8(ascii: "u"): data += String(try scalarEscape(start: start)).utf8
        default:
            throw ParseError(column: start, word: "\\", .noEscape, expected: .a(.escape))
        }
    }

    /// `HH` of `\xHH`.
    private mutating func byteEscape(start: Int) throws(ParseError) -> UInt8 {
        guard end - at >= 2, let high = CharacterClasses.hexValue(bytes[at]),
            let low = CharacterClasses.hexValue(bytes[at + 1])
        else {
            throw ParseError(column: start, word: "\\x", .digitsMissing, expected: .a(.byteEscape))
        }
        advance()
        advance()
        return UInt8(high << 4 | low)
    }

    /// `{…}` of `\u{…}`: one to eight hexadecimal digits that name a character.
    private mutating func scalarEscape(start: Int) throws(ParseError) -> Unicode.Scalar {
        var value: UInt32 = 0
        var digits = 0
        let isOpen = at < end && bytes[at] == UInt8(ascii: "{")
        if isOpen { advance() }
        while isOpen, at < end, digits < 8, let digit = CharacterClasses.hexValue(bytes[at]) {
            value = value << 4 | digit
            digits += 1
            advance()
        }
        guard isOpen, digits > 0, at < end, bytes[at] == UInt8(ascii: "}"),
            let scalar = Unicode.Scalar(value)
        else {
            throw ParseError(
                column: start, word: "\\u", .namesNoCharacter, expected: .a(.characterEscape))
        }
        advance()
        return scalar
    }
}

/// Typographic quotes, which word processors, phones and web pages put in place of straight ones.
extension Lexer {
    /// For each opening quote, the quotes that may close it.
    private static let quotes: [Unicode.Scalar: [Unicode.Scalar]] = [
        "“": ["”", "“", "\""], "„": ["“", "”", "\""], "”": ["”", "\""], "‟": ["”", "\""],
        "«": ["»"], "»": ["«", "»"], "＂": ["＂", "\""],
    ]
    /// Single quotes could also be apostrophes, so what they enclose is ambiguous.
    private static let singleQuotes: Set<Unicode.Scalar> = ["‘", "‚", "‛", "‹", "›"]

    /// Whether a character is a typographic quote. Data that begins with one must itself be quoted.
    static func isQuote(_ scalar: Unicode.Scalar) -> Bool {
        quotes[scalar] != nil || singleQuotes.contains(scalar)
    }

    /// Parses the data between typographic quotes, and moves past the closing one.
    /// - Returns: nil if no such quote begins here.
    mutating func typographicData() throws(ParseError) -> [UInt8]? {
        guard bytes[at] >= 0x80,
            let (quote, _) = CharacterClasses.scalar(in: bytes, at: at, end: end)
        else { return nil }
        let error = ParseError(
            column: column, word: String(quote), .lookalike(plain: "\""), expected: nil)
        guard let closing = Lexer.quotes[quote] else {
            guard Lexer.singleQuotes.contains(quote), !isRecorded else { return nil }
            throw error
        }
        let start = self
        _ = try nextScalar()
        var data: [UInt8] = []
        var hasSpace = false
        while at < end {
            let first = at
            if bytes[at] == UInt8(ascii: "\\") {
                try readEscape(into: &data)
                continue
            }
            let scalar = try nextScalar()
            if closing.contains(scalar), isAtWordEnd {
                guard isRecorded, !hasSpace else { return data }
                break
            }
            if scalar == " " || CharacterClasses.isCopiedSpace(scalar) { hasSpace = true }
            data += bytes[first..<at]
        }
        guard isRecorded else { throw error }
        self = start
        return nil
    }

    /// - Throws: If a straight quote was closed by a typographic one.
    func checkTypographicEnd(of data: [UInt8], from start: Int) throws(ParseError) {
        let text = String(decoding: data, as: UTF8.self).unicodeScalars
        let last = text.last { $0 != " " }
        guard let last, last != "\"", Lexer.quotes[last] != nil else { return }
        let offset = text.lastIndex(of: last).map { text[..<$0].count } ?? 0
        throw ParseError(
            column: start + 1 + offset, word: String(last), .lookalike(plain: "\""), expected: nil)
    }
}
