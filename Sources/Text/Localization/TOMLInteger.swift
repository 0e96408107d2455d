/// An unquoted word that may be a TOML integer.
struct TOMLInteger {
    private let text: String
    /// The text without its sign, and without underscores between digits.
    private let digits: String
    private let isNegative: Bool

    init(_ text: String) {
        self.text = text
        isNegative = text.first == "-"
        let bare = text.first == "-" || text.first == "+" ? text.dropFirst() : text[...]
        digits = Self.isBetweenDigits("_", in: bare) ? bare.filter { $0 != "_" } : ""
    }

    private static func isBetweenDigits(_ separator: Character, in text: Substring) -> Bool {
        let parts = text.split(separator: separator, omittingEmptySubsequences: false)
        return zip(parts, parts.dropFirst()).allSatisfy { before, after in
            before.last?.isHexDigit == true && after.first?.isHexDigit == true
        }
    }

    private static func isDigit(_ character: Character) -> Bool { ("0"..."9").contains(character) }

    /// Whether the word starts like a decimal number: with a digit, and no leading zero.
    private var isDecimal: Bool {
        guard let first = digits.first, Self.isDigit(first) else { return false }
        return first != "0" || digits.dropFirst().first.map(Self.isDigit) != true
    }

    var number: Int? {
        if isDecimal, let number = Int((isNegative ? "-" : "") + digits) { return number }
        let bases = ["0x": 16, "0o": 8, "0b": 2]
        guard text.first == "0", let base = bases[String(digits.prefix(2))],
            digits.dropFirst(2).allSatisfy({ $0.isHexDigit })
        else { return nil }
        return Int(digits.dropFirst(2), radix: base)
    }
}
