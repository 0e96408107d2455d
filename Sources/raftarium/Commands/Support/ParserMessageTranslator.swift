import Localization
import Narrators
import TerminalUI

/// Translates the argument parser's messages, which are English only, into the user's language.
///
/// The English texts under `cli.parser` are the parser's own. Output that matches one of them is
/// replaced with its translation.
struct ParserMessageTranslator {
    let catalog: MessageCatalog

    init(_ catalog: MessageCatalog) { self.catalog = catalog }

    /// The parser's phrases. If two begin alike, the longer one comes first.
    private enum ParserMessage: String, CaseIterable {
        case overview, usage, usageBehindError, arguments, options, subcommands
        case isDefault, defaultValue, valuesAndDefault, values, help, version
        case seeSubcommand, seeHelp, error, advice
        case unknownOptionBut, unknownOption, missingValue, takesNoValue
        case unexpectedArgument, unexpectedArguments, missingArgument, invalidValue
        case oneOfThese, oneOf
    }

    /// Translates the parser's help or error text.
    func translate(_ text: String) -> String {
        ParserMessage.allCases.reduce(text) { translated, message in
            let english = sentence(message, .english, ParserPattern.marks)
            let isSame = english == sentence(message, catalog, ParserPattern.marks)
            guard !isSame || message == .unknownOptionBut else { return translated }
            return ParserPattern(sentence: english).replaced(in: translated) { found in
                let isFar = message == .unknownOptionBut && !isNear(found[2], to: found[1])
                return sentence(isFar ? .unknownOption : message, catalog, found)
            }
        }
    }

    /// Whether a suggested option is close to what was typed; the parser's guesses can be far off.
    private func isNear(_ proposed: String, to typed: String) -> Bool {
        let names = [proposed, typed].map { String($0.drop { $0 == "-" }) }
        return SpellingSuggester.nearest(to: names[1], among: [names[0]]) != nil
    }

    private func sentence(_ message: ParserMessage, _ catalog: MessageCatalog, _ found: [String])
        -> String
    {
        catalog.say(
            .member(message.rawValue, of: "cli.parser"),
            "text" => found[0], "name" => found[1], "value" => found[2])
    }
}

/// An English sentence with placeholders, to be searched for in the parser's output.
private struct ParserPattern {
    /// Stand-ins for `text`, `name` and `value`.
    static let marks = ["\u{1}", "\u{2}", "\u{3}"]

    let sentence: String

    /// Replaces each occurrence with what `say` makes of the placeholders' values.
    func replaced(in text: String, with say: ([String]) -> String) -> String {
        guard text.containsSubstring(sentence.prefix { $0 != " " }), let regex = try? Regex(pattern)
        else { return text }
        return text.replacing(regex) { match in
            say(Self.marks.indices.map { String(match["mark\($0)"]?.substring ?? "") })
        }
    }

    /// The parser wraps its help, so a space matches any whitespace. A placeholder stays within
    /// its line, or within the parentheses that the sentence is in.
    private var pattern: String {
        let any = sentence.hasPrefix("(") ? "[^)]" : "."
        let words = sentence.split(separator: " ").map { #"\Q\#($0)\E"# }
        var pattern = words.joined(separator: #"\s++"#)
        for (index, mark) in Self.marks.enumerated() {
            let repetition = sentence.hasSuffix(mark) ? "*" : "*?"
            pattern.replace(mark, with: #"\E(?<mark\#(index)>\#(any)\#(repetition))\Q"#)
        }
        return pattern
    }
}
