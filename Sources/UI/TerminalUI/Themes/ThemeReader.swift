import Localization

extension Theme {
    /// Builds a theme from a theme file, and lists the parts of the file that could not be used.
    ///
    /// - Parameter bases: the themes that it inherits from, nearest first. Their problems are
    ///   reported only when they are resolved themselves.
    package static func resolve(
        _ source: TOMLTable, inheriting bases: [TOMLTable] = []
    ) -> (theme: Theme, problems: [ThemeProblem]) {
        var reader = ThemeReader()
        for base in bases.reversed() { reader.read(base) }
        let inherited = reader.problems
        reader.problems = []
        reader.read(source)
        let theme = Theme(
            name: source["name"]?.text ?? "unnamed", kind: reader.kind,
            accessibility: reader.accessibility,
            paper: reader.paper, styles: ColorDepth.allCases.map(reader.styles),
            chosenFills: reader.chosenFills)
        return (theme, reader.problems.filter { !inherited.contains($0) }.joiningUnknownKeys)
    }
}

/// The settings read so far from a chain of theme files; a later file overrides an earlier one.
struct ThemeReader {
    var problems: [ThemeProblem] = []
    private var palette = ThemePalette()
    /// The style that the files give each role; nil if they give none.
    private var specs: [StyleSpec?] = Array(repeating: nil, count: StyleRole.allCases.count)
    private var monoModifiers: [Modifiers?] = Array(repeating: nil, count: StyleRole.allCases.count)
    private(set) var kind = Theme.Kind.dark
    /// Comes from the last file only; it is not inherited.
    private(set) var accessibility = Theme.Accessibility()

    /// A style whose colors are still strings, because the palette may come later in the file.
    struct StyleSpec: Equatable {
        var foreground: String?
        var background: String?
        var modifiers: Modifiers = []
        var path: String
    }

    private enum Contrast: String, CaseIterable { case normal, high }

    private static let topKeys = [
        "name", "kind", "inherits", "contrast", "cvd", "ui", "raft", "palette", "modifiers",
    ]

    mutating func read(_ source: TOMLTable) {
        accessibility = Theme.Accessibility()
        for entry in source.sorted {
            switch entry.key {
            case "kind": kind = choice(text(entry.value, at: "kind"), at: "kind") ?? kind
            case "contrast":
                let contrast: Contrast? = choice(text(entry.value, at: "contrast"), at: "contrast")
                accessibility.isHighContrast = contrast == .high
            case "name", "inherits":
                _ = text(entry.value, at: entry.key)
            case "cvd":

                let names = texts(entry.value, at: "cvd")
                accessibility.colorVisions = names.compactMap { choice($0, at: "cvd") }
            case "palette":
                palette.read(entry.value, problems: &problems)
            case "modifiers", "ui", "raft":
                break
            default:
                report(entry.key, unknown: entry.key, among: Self.topKeys)
            }
        }
        if let value = source["ui"] { readScopes(value, path: "ui", prefix: "") }
        if let value = source["raft"] { readScopes(value, path: "raft", prefix: "") }
        if let value = source["modifiers"] { readModifiers(value) }
        for case let spec? in specs { check(spec) }
    }

    var chosenFills: ChosenFills { palette.fills }

    /// The table of styles for one depth.
    func styles(depth: ColorDepth) -> [Style] {
        let hasColors: Bool = specs.contains { $0?.foreground != nil || $0?.background != nil }
        return StyleRole.allCases.map { role in
            let style = inherited(role, specs).map { self.style($0, depth: depth) } ?? Style()
            if hasColors, depth != .mono { return style }
            let given = inherited(role, monoModifiers)
            // A theme without colors has only modifiers to show, whatever the terminal can do.
            guard depth == .mono else { return style.patched(with: Style(modifiers: given ?? [])) }
            // Without colors, a role's own background can only be shown as reverse video.
            let derived =
                style.background == nil || role == .background
                ? style.modifiers : style.modifiers.union(.reversed)
            return Style(modifiers: given ?? derived)
        }
    }

    /// A page's text and background colors: the theme's own if it has them, else (for the
    /// background) the palette's `ink`, the color of text on colored cells, else black and white.
    var paper: Theme.Paper {
        let table = styles(depth: .trueColor)
        let background = table[Int(StyleRole.background.rawValue)].background
        let text = table[Int(StyleRole.text.rawValue)].foreground
        let ink = palette.color("ink", depth: .trueColor)
        let (dark, light) = (Color.rgb(0, 0, 0), Color.rgb(255, 255, 255))
        return Theme.Paper(
            text: text.flatMap { $0.trueColor } ?? (kind == .light ? dark : light),
            background: background.flatMap { $0.trueColor } ?? ink.flatMap { $0.trueColor }
                ?? (kind == .light ? light : dark))
    }

    /// The value for the role or its nearest ancestor. The root role `text` is skipped as an
    /// ancestor, because its style lies under every other style anyway.
    private func inherited<Value>(_ role: StyleRole, _ table: [Value?]) -> Value? {
        var next: StyleRole? = role
        while let current = next {
            if current == .text, role != .text { return nil }
            if let value = table[Int(current.rawValue)] { return value }
            next = current.parent
        }
        return nil
    }

    private func style(_ spec: StyleSpec, depth: ColorDepth) -> Style {
        let style = Style(
            foreground: spec.foreground.flatMap { palette.color($0, depth: depth) },
            background: spec.background.flatMap { palette.color($0, depth: depth) },
            modifiers: spec.modifiers)
        return depth == .colors8 ? style.quantizedTo8 : style
    }
}

extension ThemeReader {
    private mutating func readScopes(_ value: TOMLValue, path: String, prefix: String) {
        guard let entries = value.table?.sorted else {
            return problems.report(.wrongKind(expected: .table), at: path)
        }
        for entry in entries {
            readScope(entry, name: prefix + entry.key, path: path + "." + entry.key)
        }
    }

    private mutating func readScope(_ entry: TOMLTable.Entry, name: String, path: String) {
        if name == "log.term" { return readTerms(entry.value, path: path) }
        // Unquoted dotted keys make nested tables: `[raft.role]` or `role.down = …`.
        if let parts = entry.value.table?.sorted,
            !parts.contains(where: { Self.styleKeys.contains($0.key) })
        {
            return readScopes(entry.value, path: path, prefix: name + ".")
        }
        guard let role = StyleRole(name: name) else {
            return report(path, unknown: name, among: StyleRole.allCases.map { $0.name })
        }
        var spec = spec(entry.value, path: path)
        if role == .background, let color = entry.value.text {
            spec = StyleSpec(background: color, path: path)
        }
        specs[Int(role.rawValue)] = spec
    }

    /// A list of styles for the terms, repeated until every term role has one.
    private mutating func readTerms(_ value: TOMLValue, path: String) {
        guard let values = value.list, !values.isEmpty else {
            return problems.report(.wrongKind(expected: .list), at: path)
        }
        let styles = values.enumerated().map { spec($1, path: "\(path).\($0)") }
        for (index, role) in StyleRole.logTerms.enumerated() {
            specs[Int(role.rawValue)] = styles[index % styles.count]
        }
    }

    private static let styleKeys = ["fg", "bg", "modifiers"]

    private mutating func spec(_ value: TOMLValue, path: String) -> StyleSpec? {
        switch value.content {
        case .text(let color):
            return StyleSpec(foreground: color, path: path)
        case .table(let table):
            var spec = StyleSpec(path: path)
            for entry in table.sorted {
                let path = path + "." + entry.key
                switch entry.key {
                case "fg": spec.foreground = text(entry.value, at: path)
                case "bg": spec.background = text(entry.value, at: path)
                case "modifiers": spec.modifiers = modifiers(entry.value, path: path)
                default: report(path, unknown: entry.key, among: Self.styleKeys)
                }
            }
            return spec
        case .list, .number, .truth:
            problems.report(.wrongKind(expected: .colorOrTable), at: path)
            return nil
        }
    }

    private mutating func readModifiers(_ value: TOMLValue) {
        guard let depths = value.table?.sorted else {
            return problems.report(.wrongKind(expected: .table), at: "modifiers")
        }
        for depth in depths {
            guard depth.key == "mono", let entries = depth.value.table?.sorted else {
                report("modifiers.\(depth.key)", unknown: depth.key, among: ["mono"])
                continue
            }
            for entry in entries {
                let path = "modifiers.mono." + entry.key
                let found = modifiers(entry.value, path: path)
                if entry.key == "log.term" {
                    for role in StyleRole.logTerms { monoModifiers[Int(role.rawValue)] = found }
                } else if let role = StyleRole(name: entry.key) {
                    monoModifiers[Int(role.rawValue)] = found
                } else {
                    report(path, unknown: entry.key, among: StyleRole.allCases.map { $0.name })
                }
            }
        }
    }

    private mutating func modifiers(_ value: TOMLValue, path: String) -> Modifiers {
        var result: Modifiers = []
        for name in texts(value, at: path) {
            if let found = Modifiers.named.first(where: { $0.name == name }) {
                result.insert(found.modifier)
            } else {
                let nearest = SpellingSuggester.nearest(
                    to: name, among: Modifiers.named.map { $0.name })
                problems.report(.unknownModifier(name, nearest: nearest), at: path)
            }
        }
        return result
    }

    private mutating func check(_ spec: StyleSpec) {
        let sides = [("fg", spec.foreground), ("bg", spec.background)]
        for case (let side, let name?) in sides where palette.color(name, depth: .trueColor) == nil
        {
            let nearest = SpellingSuggester.nearest(to: name, among: palette.names)
            let problem = ThemeProblem(
                path: "\(spec.path).\(side)", kind: .unknownColor(name, nearest: nearest))
            if !problems.contains(problem) { problems.append(problem) }
        }
    }

    /// Reads a value that must be one of `words`; otherwise reports a problem and returns nil.
    private mutating func choice<Choice: CaseIterable & RawRepresentable<String>>(
        _ text: String?, at path: String
    ) -> Choice? {
        guard let text else { return nil }
        if let choice = Choice(rawValue: text) { return choice }
        let words = Choice.allCases.map { $0.rawValue }
        let nearest = SpellingSuggester.nearest(to: text, among: words)
        problems.report(.unknownWord(text, among: words, nearest: nearest), at: path)
        return nil
    }

    private mutating func text(_ value: TOMLValue, at path: String) -> String? {
        if let text = value.text { return text }
        problems.report(.wrongKind(expected: .text), at: path)
        return nil
    }

    private mutating func texts(_ value: TOMLValue, at path: String) -> [String] {
        if let values = value.list {
            return values.compactMap { text($0, at: path) }
        }
        problems.report(.wrongKind(expected: .listOfTexts), at: path)
        return []
    }

    private mutating func report(_ path: String, unknown key: String, among names: [String]) {
        problems.report(.unknownKey(key, among: names), at: path)
    }
}
