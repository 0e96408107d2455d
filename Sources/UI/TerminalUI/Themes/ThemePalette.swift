import Localization

/// The named colors of a theme, and their substitutes on terminals with only 16 colors.
struct ThemePalette {
    private var colors: [(name: String, color: Color)] = []
    private var colorsOf16: [(name: String, color: Color)] = []

    /// Every name that a color may have, for suggestions.
    var names: [String] { colors.map(\.name) + Self.standard.map(\.name) + ["default"] }

    mutating func read(_ value: TOMLValue, problems: inout [ThemeProblem]) {
        guard let entries = value.table?.sorted else {
            return problems.report(.wrongKind(expected: .table), at: "palette")
        }
        for entry in entries {
            let path = "palette." + entry.key
            if entry.key == "16", let named = entry.value.table?.sorted {
                for entry in named {
                    Self.read(entry, path: path + "." + entry.key, into: &colorsOf16, &problems)
                }
            } else {
                Self.read(entry, path: path, into: &colors, &problems)
            }
        }
    }

    /// The color for a palette name or a literal at a depth; nil if the text is neither.
    func color(_ text: String, depth: ColorDepth) -> Color? {
        guard let color = Self.find(text, in: colors) ?? Self.parse(text) else { return nil }
        switch depth {
        // Mono still gets the color, but only uses it to see whether there is a background.
        case .trueColor, .mono: return color
        case .colors256: return color.quantizedTo256
        case .colors16, .colors8: return Self.find(text, in: colorsOf16) ?? color.quantizedTo16
        }
    }

    private static func read(
        _ entry: TOMLTable.Entry, path: String,
        into table: inout [(name: String, color: Color)], _ problems: inout [ThemeProblem]
    ) {
        guard let text = entry.value.text else {
            return problems.report(.wrongKind(expected: .color), at: path)
        }
        guard let color = parse(text) else {
            let nearest = SpellingSuggester.nearest(to: text, among: standard.map(\.name))
            return problems.report(.unknownColor(text, nearest: nearest), at: path)
        }
        table.removeAll { $0.name == entry.key }
        table.append((entry.key, color))
    }

    private static func find(_ name: String, in table: [(name: String, color: Color)]) -> Color? {
        table.first { $0.name == name }?.color
    }

    /// `#rgb`, `#rrggbb`, the name of one of the 16 colors, or `default`.
    static func parse(_ text: String) -> Color? {
        if text == "default" { return .default }
        if let color = find(text, in: standard) { return color }
        let digits = text.dropFirst().compactMap(\.hexDigitValue).map { UInt8($0) }
        guard text.first == "#", digits.count == text.count - 1 else { return nil }
        switch digits.count {
        case 3: return .rgb(digits[0] * 17, digits[1] * 17, digits[2] * 17)
        case 6:
            return .rgb(
                digits[0] * 16 + digits[1], digits[2] * 16 + digits[3], digits[4] * 16 + digits[5])
        default: return nil
        }
    }

    private static let standard: [(name: String, color: Color)] = {
        let hues = ["black", "red", "green", "yellow", "blue", "magenta", "cyan", "white"]
        let dark = hues.enumerated().map { ($1, Color.indexed(UInt8($0))) }
        let light = hues.enumerated().map { ("light-" + $1, Color.indexed(UInt8($0 + 8))) }
        return dark + light + [("gray", .indexed(8)), ("grey", .indexed(8))]
    }()
}
