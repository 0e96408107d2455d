import Localization
import Narrators
import RaftSim
import Visualizer

/// An input as the command that an export shows for it.
struct ScriptedInput {
    private let input: Input
    /// The options before the input, because `set` names only those that change.
    @Shared private var options: Options

    init(_ input: Input, options: Options) {
        self.input = input
        self.options = options
    }

    /// Nil for `set`, whose command doesn't follow from the input alone.
    private var command: Command? {
        if case .setOptions = input { nil } else { Command(input) }
    }

    var name: String { Command(input).name }

    /// The line of script that repeats it exactly.
    var line: String { input.line(changing: options) }

    /// The line for a reader: without defaults, and with the notations `m7` and `@1KiB` in words.
    func readable(_ l10n: Localizer) -> String {
        let brief = l10n.nodeNames.displaying(command?.withoutDefaults.description ?? line)
        return brief.split(separator: " ", omittingEmptySubsequences: false).map { word in
            if case .message(let number, _) = input, word == "m\(number)" {
                return l10n.say("export.message", "number" => number)
            }
            let size = word.dropFirst()
            let isFiller = word.first == "@" && size.first?.isNumber == true
            return isFiller ? l10n.say("export.filler", "size" => size) : String(word)
        }.joined(separator: " ")
    }
}
