import Localization
import Narrators
import RaftSim
import TerminalUI
import Visualizer

/// One setting: its name, the values it accepts, and the comment that `--print-config` gives it.
struct ConfigRow {
    let name: String
    /// The default, as TOML.
    var defaultValue = "\"auto\""
    /// The accepted values, as an error message describes them.
    let acceptedValues: String
    /// The help text, of one line or several.
    let help: String
    /// Stores the value in the configuration; returns false if the value is not accepted.
    let read: @Sendable (inout Config, TOMLValue) -> Bool

    static let table: [ConfigRow] = appearanceRows + behaviorRows

    private static let appearanceRows = [
        ConfigRow(
            name: "theme", acceptedValues: say("cli.config.take.theme"),
            help: say("cli.config.help.theme"),
            read: { config, value in
                guard let name = value.text else { return false }
                config.theme = name == "auto" ? nil : name
                return true
            }),
        ConfigRow(
            name: "color", acceptedValues: autoOr(ColorDepth.names),
            help: say("cli.config.help.color"),
            read: { config, value in
                let name = value.text ?? value.number.map(String.init)
                guard name != "auto" else { return true }
                config.color = name.flatMap(ColorDepth.init(name:))
                return config.color != nil
            }),
        ConfigRow(
            name: "glyphs", acceptedValues: autoOr(["unicode", "ascii"]),
            help: say("cli.config.help.glyphs"),
            read: { config, value in
                guard value.text != "auto" else { return true }
                config.glyphs = ["unicode": .unicode, "ascii": .ascii][value.text]
                return config.glyphs != nil
            }),
        ConfigRow(
            name: "layout", acceptedValues: autoOr(Arrangement.spellings),
            help: say("cli.config.help.layout", ["layouts": list(Arrangement.spellings)]),
            read: { config, value in parse(value, into: &config.layout) }),
        ConfigRow(
            name: "words", acceptedValues: autoOr(Wording.spellings),
            help: say("cli.config.help.words"),
            read: { config, value in parse(value, into: &config.words) }),
        ConfigRow(
            name: "detail", acceptedValues: autoOr(Detail.spellings),
            help: say("cli.config.help.detail"),
            read: { config, value in parse(value, into: &config.detail) }),
    ]

    private static let behaviorRows = [
        ConfigRow(
            name: "rules", defaultValue: "\"default\"", acceptedValues: list(RuleSet.spellings),
            help: say("cli.config.help.rules", ["names": list(RuleSet.spellings)]),
            read: { config, value in
                guard value.text != RuleSet.default.rawValue else { return true }
                return parse(value, into: &config.rules)
            }),
        ConfigRow(
            name: "speed", acceptedValues: say("cli.config.take.speed"),
            help: say("cli.config.help.speed"),
            read: { config, value in
                config.speed = value.text.flatMap { Speed($0[...]) }
                return config.speed != nil
            }),
        boolean("mouse", help: say("cli.config.help.mouse")) { $0.usesMouse = $1 },
        boolean("hints", help: say("cli.config.help.hints")) { $0.showsHints = $1 },
        boolean("motion", help: say("cli.config.help.motion")) { $0.hasMotion = $1 },
        ConfigRow(
            name: "frames-per-second", acceptedValues: say("cli.config.take.rate"),
            help: say("cli.config.help.framesPerSecond"),
            read: { config, value in
                if value.text == "auto" { return true }
                guard let rate = value.number, (1...60).contains(rate) else { return false }
                config.framesPerSecond = rate
                return true
            }),
        ConfigRow(
            name: "synchronized-output", acceptedValues: say("cli.config.take.autoOrTruth"),
            help: say("cli.config.help.synchronizedOutput"),
            read: { config, value in
                if value.text == "auto" { return true }
                config.isSynchronized = value.truth
                return value.truth != nil
            }),
        boolean("ask-terminal", help: say("cli.config.help.askTerminal")) { $0.asksTerminal = $1 },
    ]

    /// A Boolean setting that defaults to true.
    private static func boolean(
        _ name: String, help: String, set: @escaping @Sendable (inout Config, Bool) -> Void
    ) -> ConfigRow {
        ConfigRow(
            name: name, defaultValue: "true", acceptedValues: say("cli.config.take.truth"),
            help: help,
            read: { config, value in
                guard let boolean = value.truth else { return false }
                set(&config, boolean)
                return true
            })
    }

    private static func parse<Word: RawRepresentable<String>>(
        _ value: TOMLValue, into word: inout Word?
    ) -> Bool {
        guard value.text != "auto" else { return true }
        word = value.text.flatMap(Word.init)
        return word != nil
    }

    private static func autoOr(_ words: [String]) -> String { list(["auto"] + words) }

    /// `"one", "two" or "three"`.
    private static func list(_ words: [String]) -> String {
        let quoted = words.map { "\"\($0)\"" }
        return say(
            "cli.config.oneOf",
            ["values": quoted.dropLast().joined(separator: ", "), "last": quoted.last ?? ""])
    }
}

extension CaseIterable where Self: RawRepresentable<String> {
    fileprivate static var spellings: [String] { allCases.map(\.rawValue) }
}

extension Config {
    /// A configuration file with every setting and its default, each commented out.
    static var commented: String {
        var text = comment(say("cli.config.head"))
        for row in ConfigRow.table {
            text += "\n" + comment(row.help) + "#\(row.name) = \(row.defaultValue)\n"
        }
        text += "\n" + comment(say("cli.config.keys")) + "[keys]\n\n"
        for row in Action.table {
            let names = row.bindings.map { quoted($0.name) }
            let value = names.count == 1 ? names[0] : "[\(names.joined(separator: ", "))]"
            let help = ActionFormatter(l10n).help(row.action)
            text += comment(help) + "#\(row.action.configName) = \(value)\n"
        }
        return text
    }

    private static func comment(_ text: String) -> String {
        text.split(separator: "\n").map { "# \($0)\n" }.joined()
    }

    private static func quoted(_ name: String) -> String {
        name == "\\" || name == "\"" ? "'\(name)'" : "\"\(name)\""
    }
}
