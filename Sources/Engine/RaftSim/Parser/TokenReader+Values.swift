import RaftStore

/// Numbers, durations and data.
extension TokenReader {
    mutating func number(_ counted: ParseError.Counted) throws(ParseError) -> Int {
        try number(counted, in: 0...numberLimit)
    }

    mutating func number(_ counted: ParseError.Counted, in range: ClosedRange<Int>)
        throws(ParseError) -> Int
    {
        try TokenReader.number(word(.number(counted, in: range)), counted, in: range)
    }

    static func number(
        _ word: SourceWord, _ counted: ParseError.Counted = .number, in range: ClosedRange<Int>
    ) throws(ParseError) -> Int {
        guard let value = Quantity.integer(word.text) else {
            throw word.fail(.isNo(.number), expected: .number(counted, in: range))
        }
        guard range.contains(value) else {
            throw word.fail(.outOfRange, expected: .number(counted, in: range))
        }
        return value
    }

    /// Whether the next word looks like a plain number.
    var isAtNumber: Bool {
        guard let first = bareWord?.utf8.first else { return false }
        return (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(first)
    }

    mutating func duration() throws(ParseError) -> Duration {
        try parseWord(.duration, expected: .duration) { Duration($0) }
    }

    /// The number of a message such as `m7`.
    mutating func message() throws(ParseError) -> MessageNumber {
        try parseWord(.message, expected: .message) { [numberLimit] in
            $0.number(after: "m", upTo: numberLimit)
        }
    }

    /// The bytes of a quoted word, or of a bare word that is not a keyword.
    mutating func data(_ expected: ParseError.Thing) throws(ParseError) -> [UInt8] {
        guard let token else { throw fail(.lineEnds, expected: .a(expected)) }
        if case .quoted(let bytes) = token.kind {
            skip()
            return bytes
        }
        guard let text = bareWord, !Quoting.keywords.contains(text), !text.hasPrefix("@") else {
            throw fail(.needsQuotes, expected: .a(expected))
        }
        skip()
        return Array(text.utf8)
    }

    /// Data, or `@64KiB`: filler of that size.
    mutating func value() throws(ParseError) -> ProposedValue {
        guard let text = bareWord, text.hasPrefix("@") else {
            return .bytes(try data(.value))
        }
        guard let size = Quantity.size.value(of: text.dropFirst()),
            (1...ProposedValue.fillerLimit).contains(size)
        else {
            throw fail(.isNo(.size), expected: .a(.size))
        }
        skip()
        return .filler(size: size)
    }

    /// Data that must be UTF-8, because people will read it.
    mutating func text(_ expected: ParseError.Thing) throws(ParseError) -> String {
        let start = column
        guard let text = String(validating: try data(expected), as: UTF8.self) else {
            throw ParseError(column: start, .textNotUTF8, expected: .a(expected))
        }
        return text
    }

    /// Parses `name=value` into its two parts; neither may be empty.
    mutating func assignment(
        _ expected: @autoclosure () -> ParseError.Expectation
    ) throws(ParseError) -> (name: SourceWord, value: SourceWord) {
        let word = try word(expected())
        guard let (name, value) = word.split(at: "=") else {
            throw word.fail(.hasNoValue, expected: expected())
        }
        guard !name.text.isEmpty else { throw word.fail(.hasNoName, expected: expected()) }
        guard !value.text.isEmpty else {
            throw word.fail(.hasNoValue, expected: .a(.optionValue))
        }
        return (name, value)
    }

    /// Parses `key=value`, where no other name is allowed, and returns the value.
    mutating func setting(_ key: String, expected: ParseError.Thing) throws(ParseError)
        -> SourceWord
    {
        let (name, value) = try assignment(.a(expected))
        guard name.text == key else {
            throw name.fail(.misplaced, expected: .a(expected), among: [key])
        }
        return value
    }
}

extension Substring {
    /// The number in a name such as `n3` or `m7`; nil unless it is between 1 and `limit`.
    func number(after letter: Character, upTo limit: Int) -> Int? {
        guard first == letter, let number = Quantity.integer(dropFirst()) else { return nil }
        return (1...limit).contains(number) ? number : nil
    }
}

/// The header of a request, which describes the region it is meant for.
extension TokenReader {
    /// Parses `region=1 epoch=1/1 term=6`; each part is optional.
    mutating func requestHeader() throws(ParseError) -> RequestHeader {
        var header = RequestHeader()
        var seen: [Substring] = []
        while let text = bareWord, text.contains("="), !text.hasPrefix("@") {
            let (name, value) = try assignment(
                .either(["region=N", "epoch=CONF/VERSION", "term=T"]))
            try name.checkUnique(in: &seen, expected: .eachOnce)
            switch name.text {
            case "region":
                header.region = try TokenReader.number(
                    value, .region, in: 1...numberLimit)
            case "epoch": header.epoch = try epoch(value)
            case "term":
                header.term = try TokenReader.number(value, .term, in: 1...numberLimit)
            default:
                // The user may have typed `x=5`, as a log shows it, meaning `put x 5`.
                throw name.fail(
                    .isNo(.requestPart), expected: .written("put \(name.text) \(value.text)"),
                    among: ["region", "epoch", "term"])
            }
        }
        return header
    }

    /// Parses `epoch=3/1` if it comes next.
    mutating func epochIfAny() throws(ParseError) -> RegionEpoch? {
        guard bareWord?.hasPrefix("epoch=") == true else { return nil }
        return try epoch(try assignment(.a(.epoch)).value)
    }

    private func epoch(_ word: SourceWord) throws(ParseError) -> RegionEpoch {
        let parts = word.text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let conf = Quantity.integer(parts[0]),
            let version = Quantity.integer(parts[1]), max(conf, version) <= numberLimit
        else {
            throw word.fail(.isNo(.epoch), expected: .a(.epoch))
        }
        return RegionEpoch(conf: conf, version: version)
    }
}
