import Localization
import Narrators
import TerminalUI

/// Suggests what the user may have meant by a name that does not exist.
enum NameSuggestion {
    /// A "did you mean" question to follow "there is no such …". It offers up to three names that
    /// resemble `name` as a whole or in part. Nil if there are none.
    static func question(for name: String, among names: [String]) -> String? {
        let found = candidates(name, among: names)
        guard let last = found.last else { return nil }
        let others = found.dropLast().joined(separator: ", ")
        return others.isEmpty
            ? say("cli.suggestion.one", "name" => last)
            : say("cli.suggestion.several", "names" => others, "last" => last)
    }

    static func candidates(_ name: String, among names: [String]) -> [String] {
        if let whole = SpellingSuggester.nearest(to: name, among: names) { return [whole] }
        // "spilt" for split-vote, "figure8" for figure-8.
        let typed = letters(name)
        guard typed.count >= 3, name.count <= 100 else { return [] }
        let containing = names.filter { letters($0).containsSubstring(typed) }
        if !containing.isEmpty { return Array(containing.prefix(3)) }
        let parts = names.flatMap { $0.split(separator: "-").map(String.init) }
        guard let part = SpellingSuggester.nearest(to: name, among: parts.filter { $0.count > 2 })
        else { return [] }
        let component = part[...]
        return Array(names.filter { $0.split(separator: "-").contains(component) }.prefix(3))
    }

    /// Letters and digits only, in lower case.
    private static func letters(_ text: String) -> String {
        String(text.lowercased().filter { $0.isLetter || $0.isNumber })
    }
}
