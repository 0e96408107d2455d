import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState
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
        automatic(
            "theme", \.theme, takes: say("cli.config.take.theme"),
            help: say("cli.config.help.theme"), parse: { $0.text }),
        automatic(
            "color", \.color, takes: autoOr(ColorDepth.names), help: say("cli.config.help.color"),
            parse: { ($0.text ?? $0.number.map(String.init)).flatMap(ColorDepth.init(name:)) }),
        automatic(
            "glyphs", \.glyphs, takes: autoOr(["unicode", "ascii"]),
            help: say("cli.config.help.glyphs"),
            parse: { ["unicode": .unicode, "ascii": .ascii][$0.text] }),
        word(
            "layout", \.layout,
            help: say("cli.config.help.layout", "layouts" => list(Arrangement.spellings))),
        word("picture", \.picture, help: say("cli.config.help.picture")),
        word("words", \.words, help: say("cli.config.help.words")),
        word("detail", \.detail, help: say("cli.config.help.detail")),
    ]

    private static let behaviorRows = [
        ConfigRow(
            name: "rules", defaultValue: "\"default\"", acceptedValues: list(RuleSet.spellings),
            help: say("cli.config.help.rules", "names" => list(RuleSet.spellings)),
            read: { config, value in
                if ["auto", RuleSet.default.rawValue].contains(value.text) { return true }
                config.rules = value.text.flatMap(RuleSet.init(rawValue:))
                return config.rules != nil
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
        automatic(
            "frames-per-second", \.framesPerSecond, takes: say("cli.config.take.rate"),
            help: say("cli.config.help.framesPerSecond"),
            parse: { $0.number.flatMap { (1...60).contains($0) ? $0 : nil } }),
        automatic(
            "synchronized-output", \.isSynchronized, takes: say("cli.config.take.autoOrTruth"),
            help: say("cli.config.help.synchronizedOutput"), parse: { $0.truth }),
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

    private typealias Setting<Value> = WritableKeyPath<Config, Value?> & Sendable

    /// A setting that stays nil if it is "auto".
    private static func automatic<Value: Sendable>(
        _ name: String, _ setting: any Setting<Value>, takes values: String, help: String,
        parse: @escaping @Sendable (TOMLValue) -> Value?
    ) -> ConfigRow {
        ConfigRow(name: name, acceptedValues: values, help: help) { config, value in
            if value.text == "auto" { return true }
            config[keyPath: setting] = parse(value)
            return config[keyPath: setting] != nil
        }
    }

    private static func word<Word: CaseIterable & RawRepresentable<String> & Sendable>(
        _ name: String, _ setting: any Setting<Word>, help: String
    ) -> ConfigRow {
        automatic(name, setting, takes: autoOr(Word.spellings), help: help) {
            $0.text.flatMap(Word.init)
        }
    }

    private static func autoOr(_ words: [String]) -> String { list(["auto"] + words) }

    /// `"one", "two" or "three"`.
    private static func list(_ words: [String]) -> String {
        let quoted = words.map { "\"\($0)\"" }
        return say(
            "cli.config.oneOf",
            "values" => quoted.dropLast().joined(separator: ", "), "last" => quoted.last ?? "")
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
