import Localization
import Narrators
import RaftSim

/// Formats the help on commands, conditions and options.
package struct HelpFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// One sentence on what a command does.
    package func help(_ row: CommandRow) -> String { say(.member(row.name, of: "command")) }

    /// One sentence on what a query does on the screen.
    package func help(_ query: Query) -> String { say(.member(query.name, of: "screenCommand")) }

    /// One sentence on what a condition tests.
    package func help(_ row: ConditionRow) -> String { say(.member(row.name, of: "condition")) }

    /// What an option means, and whether it is fixed once the cluster runs.
    package func help(_ row: OptionRow) -> String {
        let meaning = say(.member(row.name, of: "option"))
        return row.mayChange ? meaning : "\(meaning) \(say("help.onlyInCluster"))"
    }

    /// The help text for a command, a condition or an option; nil if the word is none of these.
    package func help(about word: String) -> String? {
        var parts: [String] = []
        func example(_ usage: String, _ help: String, _ line: String) -> String {
            say("help.command.command", "usage" => usage, "help" => help, "example" => line)
        }
        if let row = Grammar.row(named: word) {
            let also = row.aliases.joined(separator: ", ")
            let usage =
                also.isEmpty
                ? row.usage : say("help.command.also", "usage" => row.usage, "names" => also)
            parts.append(example(usage, help(row), row.example))
        }
        if let row = ConditionRow.table.first(where: { $0.name == word }) {
            parts.append(
                say(
                    "help.command.condition",
                    "usage" => row.usage, "help" => help(row), "example" => row.example))
        }
        if let row = OptionRow.named(word) {
            parts.append(
                say(
                    "help.command.option",
                    "option" => "\(word)=\(row.defaultText)", "help" => help(row),
                    "values" => ParseErrorFormatter(l10n).expected(row.expected),
                    "default" => row.defaultText))
        }
        if word == Preset.optionName { parts.append(presets) }
        if let command = Query(rawValue: word) {
            parts.append(example(command.usage, help(command), command.example))
        }
        return parts.isEmpty ? nil : parts.joined(separator: "\n\n")
    }

    private var presets: String {
        let lines = Preset.table.map { preset in
            let settings = preset.settings.map { $0.description }.joined(separator: " ")
            return "\(preset.name): \(say(.member(preset.name, of: "preset"))) \(settings)"
        }
        return ([say("help.command.preset")] + lines).joined(separator: "\n")
    }

    /// What an offer does, in a word or two.
    package func name(_ offer: HelpReply.Offer) -> String {
        switch offer {
        case .lesson(let name): name
        case .act(let action): ActionFormatter(l10n).hint(action)
        case .press(let key): key
        case .type(let line), .run(let line): ":\(line)"
        }
    }
}
