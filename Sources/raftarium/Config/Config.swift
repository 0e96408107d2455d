import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState
import Visualizer

/// The user's settings from the configuration file. All of them are optional.
struct Config: Equatable {
    /// Nil leaves it to the terminal's background.
    var theme: String?
    /// Nil leaves it to the environment and the terminal.
    var color: ColorDepth?
    /// Nil leaves it to the locale and the terminal.
    var glyphs: Glyphs?
    /// Nil means that the mouse is used.
    var usesMouse: Bool?
    /// Whether a step animates the messages in flight.
    var hasMotion = true
    /// Whether the legend and the key hints are shown.
    var showsHints = true
    var layout: Arrangement?
    var picture: PictureKind?
    /// For these three, nil leaves the choice to the script that is opened.
    var speed: Speed?
    var detail: Detail?
    var words: Wording?
    /// The rule set of new sessions. Scripts and the tour have their own.
    var rules: RuleSet?
    /// Nil: 30, and 10 over ssh.
    var framesPerSecond: Int?
    /// Whether to use synchronized output. Nil asks the terminal whether it supports that.
    var isSynchronized: Bool?
    var asksTerminal = true
    /// The user's own key bindings.
    var keys: [Action: [KeyBinding]] = [:]
}

extension Config {
    /// Reads a configuration file. Each problem names its line; the rest of the file still applies.
    /// - Parameter file: the file's name in error messages.
    static func read(_ text: String, file: String) -> (config: Config, problems: [String]) {
        let (table, errors) = TOMLTable.readSkippingErrors(text)
        var reader = ConfigReader(file: file, table: table)
        reader.problems = errors.map { "\(file):\($0.line): \(l10n.catalog.sentence($0))" }
        reader.read()
        return (reader.config, reader.problems)
    }
}

/// What has been read of a configuration file so far.
private struct ConfigReader {
    let file: String
    let table: TOMLTable
    var config = Config()
    var problems: [String] = []

    mutating func read() {
        for (key, value) in table.sorted {
            if key == "keys" {
                readKeys(value)
            } else if let row = ConfigRow.table.first(where: { $0.name == key }) {
                if !row.read(&config, value) {
                    report(
                        key, say("cli.config.takes", "name" => key, "values" => row.acceptedValues))
                }
            } else {
                let names = ConfigRow.table.map(\.name) + ["keys"]
                report(
                    key, say("cli.config.noSetting", "name" => key) + suggestion(key, among: names))
            }
        }
    }

    private mutating func readKeys(_ value: TOMLValue) {
        guard let table = value.table else { return report("keys", say("cli.config.keysAreTable")) }
        for (name, value) in table.sorted {
            guard let action = Action(configName: name) else {
                let names = Action.allCases.map(\.configName)
                report(
                    "keys.\(name)",
                    say("cli.config.noAction", "name" => name) + suggestion(name, among: names))
                continue
            }
            if let keys = keys(value, of: name) { config.keys[action] = keys }
        }
        // A configuration that is older than these actions may already use their default keys.
        let yielding: Set<Action> = [
            .whatIf, .remove, .edit, .insert, .source, .breakpoint, .editor, .hints, .moveEarlier,
            .moveLater,
        ]
        for clash in KeyMap(config.keys).clashes
        where config.keys[clash.loser] != nil || !yielding.contains(clash.loser) {
            let (winner, loser) = (clash.winner.configName, clash.loser.configName)
            report(
                "keys.\(config.keys[clash.loser] == nil ? winner : loser)",
                say(
                    "cli.config.clash",
                    "key" => clash.binding.name, "keeps" => winner, "loses" => loser))
        }
    }

    /// One name, a list of names, or `disabled`.
    private mutating func keys(_ value: TOMLValue, of action: String) -> [KeyBinding]? {
        if value.text == "disabled" { return [] }
        guard let names = value.texts else {
            report("keys.\(action)", say("cli.config.takesKeys", "action" => action))
            return nil
        }
        var keys: [KeyBinding] = []
        for name in names {
            guard let key = KeyBinding(name: name) else {
                let help = ActionFormatter(l10n).keyNames
                report("keys.\(action)", say("cli.config.noKey", "name" => name, "help" => help))
                return nil
            }
            keys.append(key)
        }
        return keys
    }

    private mutating func report(_ path: String, _ message: String) {
        problems.append("\(table.place(of: path, in: file)): \(message)")
    }

    private func suggestion(_ word: String, among names: [String]) -> String {
        SpellingSuggester.nearest(to: word, among: names)
            .map { "; " + say("cli.suggestion.one", "name" => $0) } ?? ""
    }
}
