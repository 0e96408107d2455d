import RaftCore
import RaftStore

/// One `name=value` pair whose value is valid for that option.
public struct OptionSetting: Hashable, Sendable {
    public let name: String
    public let value: OptionValue

    /// - Precondition: An option with this name exists and accepts this kind of value.
    package init(named name: String, _ value: OptionValue) {
        self.name = name
        self.value = value
    }

    var row: OptionRow {
        guard let row = OptionRow.tableWithPace.first(where: { $0.name == name }) else {
            preconditionFailure("no option is called \(name)")
        }
        return row
    }

    /// Parses the value of a known option. An error points at the value or at the name.
    init(name: SourceWord, value: SourceWord, alsoKnown: [String]) throws(ParseError) {
        let rows: [OptionRow] = OptionRow.tableWithPace
        guard let row = rows.first(where: { $0.name == name.text }) else {
            throw name.fail(.isNo(.option), among: rows.map({ $0.name }) + alsoKnown)
        }
        self.init(named: row.name, try row.kind.parse(value))
    }
}

extension OptionSetting: CustomStringConvertible {
    public var description: String { "\(name)=\(value)" }
}

/// Parsing an option's value, and describing the expected value in errors.
extension OptionKind {
    /// The expected value, as error messages and help describe it.
    var expected: ParseError.Expectation {
        switch self {
        case .duration(let low, let high): .duration(from: low, to: high)
        case .range: .a(.range)
        case .number(let range): .number(.number, in: range)
        case .size(let range): .size(range)
        case .keys: .a(.keys)
        case .share: .a(.share)
        case .start: .a(.start)
        case .speed: .a(.speed)
        case .flag, .reads, .machine, .engine, .detail, .words, .timeouts, .pace: .either(words)
        }
    }

    func parse(_ word: SourceWord) throws(ParseError) -> OptionValue {
        if let value = value(of: word.text) { return value }
        if case .engine = self, let number = Quantity.integer(word.text),
            number > Engine.newest.rawValue
        {
            throw word.fail(.newerEngine)
        }
        throw word.fail(.isNo(.optionValue), expected: expected, among: words)
    }

    private func value(of text: Substring) -> OptionValue? {
        switch self {
        case .duration(let low, let high):
            Duration(text).flatMap { (low...high).contains($0) ? .duration($0) : nil }
        case .range: DurationRange(text).map { .range($0) }
        case .number(let range):
            Quantity.integer(text).flatMap { range.contains($0) ? .number($0) : nil }
        case .size(let range):
            Quantity.size.wideValue(of: text).flatMap { range.contains($0) ? .size($0) : nil }
        case .machine: Machine(rawValue: String(text)).map { .machine($0) }
        case .keys: OptionKind.keys(text).map { .keys($0) }
        case .share:
            Quantity.share.value(of: text).flatMap { $0 <= 1_000_000 ? .share($0) : nil }
        case .reads: ReadMode.allCases.first { $0.word == text }.map { .reads($0) }
        case .flag: text == "on" ? .flag(true) : text == "off" ? .flag(false) : nil
        case .start: OptionKind.position(text).map { .start($0) }
        case .engine:
            text == "auto"
                ? .engine(nil)
                : Quantity.integer(text).flatMap(Engine.init).map { .engine($0) }
        case .speed: Speed(text).map { .speed($0) }
        case .detail: Detail(rawValue: String(text)).map { .detail($0) }
        case .words: Wording(rawValue: String(text)).map { .words($0) }
        case .timeouts: TimeoutMode(rawValue: String(text)).map { .timeouts($0) }
        case .pace: [Pace.auto, .manual].first { $0.rawValue == text }.map { .pace($0) }
        }
    }

    /// Parses a key range such as `a..m`. The keys contain no dots; the end sorts after the start.
    private static func keys(_ text: Substring) -> KeyRange? {
        let ends = Quantity.rangeEnds(of: text)
        guard let high = ends.high, !ends.low.contains("."), !high.contains(".") else { return nil }
        let range = KeyRange(start: Array(ends.low.utf8), end: Array(high.utf8))
        return range.end.isEmpty || range.start.lexicographicallyPrecedes(range.end) ? range : nil
    }

    /// Parses an index and a term such as `5/5`. Both are 0, or both are positive.
    private static func position(_ text: Substring) -> Position? {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let index = Quantity.integer(parts[0]),
            let term = Quantity.integer(parts[1]), (index == 0) == (term == 0),
            max(index, term) <= NumberLimit.stored
        else { return nil }
        return Position(index: index, term: term)
    }
}

extension OptionRow {
    /// The accepted values, such as `on or off`.
    public var expected: ParseError.Expectation { kind.expected }
}

extension Options {
    /// Returns these options with `settings` applied. Throws if the result is inconsistent.
    public func applying(_ settings: [OptionSetting]) throws(OptionConflict) -> Options {
        var changed = self
        for setting in settings { setting.row.write(&changed, setting.value) }
        guard changed.heartbeat < changed.election else {
            throw .timeouts(heartbeat: changed.heartbeat, election: changed.election)
        }
        if changed.destroy, changed.machine != .durable { throw .destroyNeedsDisk }
        return changed
    }
}

extension Speed {
    /// Parses `auto`, `25x` or `1/25`. Returns nil for anything else.
    public init?(_ text: Substring) {
        if text == "auto" {
            self = .auto
        } else if text.last == "x", let factor = Quantity.integer(text.dropLast()),
            (1...1_000).contains(factor)
        {
            self = .times(factor)
        } else if text.hasPrefix("1/"), let divisor = Quantity.integer(text.dropFirst(2)),
            (1...100_000).contains(divisor)
        {
            self = divisor == 1 ? .times(1) : .fraction(divisor)
        } else {
            return nil
        }
    }
}

/// A named group of options, such as `preset=lecture`.
public struct Preset: Sendable {
    public let name: String
    public let settings: [OptionSetting]

    /// The name of the option that selects a preset.
    public static let optionName = "preset"

    public static let table = [
        Preset(
            name: "lecture",
            settings: [
                OptionSetting(named: "gc-limit", .number(8)),
                OptionSetting(named: "chunk", .size(64 << 10)),
                OptionSetting(named: "bandwidth", .size(8 << 20)),
            ])
    ]

    static func named(_ word: SourceWord) throws(ParseError) -> Preset {
        if let preset = table.first(where: { $0.name == word.text }) { return preset }
        let names = table.map({ $0.name })
        throw word.fail(.isNo(.preset), expected: .either(names), among: names)
    }
}
