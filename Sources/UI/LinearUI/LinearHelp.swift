import Controls
import Localization
import Narrators
import SideViews
import TerminalUI

/// Linear mode's help on its commands and keys.
struct LinearHelp: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// A key's name in a form that is unambiguous when read aloud.
    private func name(_ key: Key) -> String {
        guard case .character(let character) = key else { return key.name }
        if character.isUppercase { return say("linear.capital", "character" => character) }
        return keyNames[character] ?? key.name
    }

    func keys(of row: ActionRow) -> String {
        let pairs = row.pairs.map {
            say("linear.then", "first" => name($0.first), "second" => name($0.second))
        }
        return (row.keys.map(name) + pairs).joined(separator: " " + say("linear.or") + " ")
    }

    private var keyNames: [Character: String] {
        [
            ".": say("linear.fullStop"), ",": say("linear.comma"), "|": say("linear.bar"),
            "[": say("linear.openingBracket"),
            "]": say("linear.closingBracket"), "'": say("linear.apostrophe"),
            "<": say("linear.lessThan"), ">": say("linear.greaterThan"),
            "/": say("linear.slash"), ":": say("linear.colon"), "?": say("linear.questionMark"),
            "=": say("linear.equals"), "*": say("linear.star"),
            "&": say("linear.ampersand"), "0": "0", "-": say("linear.minus"),
            "+": say("linear.plus"), "!": say("linear.exclamationMark"), "#": say("linear.hash"),
            ";": say("linear.semicolon"),
            "\"": say("linear.quote"), "(": say("linear.openingParenthesis"),
            ")": say("linear.closingParenthesis"),
        ]
    }

    func usage(on query: LinearQuery) -> [String] {
        ["\(query.usage): \(say(.member(query.name, of: "query")))"]
    }

    /// The help that answers a question, or else the keys that match it; nil if there is neither.
    func answer(on question: String, _ reply: HelpReply?) -> [String]? {
        let page =
            HelpFormatter(l10n).help(about: question)?.split(separator: "\n").map(String.init)
            ?? []
        guard let reply, reply.isAnswer else {
            return page.isEmpty ? keys(filter: question) : page
        }
        let shown: HelpReply = page.isEmpty ? reply : reply.withoutProgram
        return HelpReplyFormatter(l10n).lines(of: shown).map { line in
            switch line {
            case .title(let text), .text(let text), .pasted(let text), .heading(let text): text
            case .cause(let number, let text): "\(number). \(text)"
            case .row(let row):
                row.command.isEmpty ? row.summary : "\(row.line): \(row.summary)"
            }
        } + page
    }

    func overview() -> [String] {
        let topics = HelpTopic.allCases.map { topic in
            let summary = HelpTopicFormatter(l10n).summary(topic)
            return say("linear.help2", "value" => topic.rawValue, "value2" => summary)
        }
        let queries = LinearQuery.table.flatMap(usage(on:))
        let more = [
            say("linear.more"), say("linear.menuEveryActionWith"), say("linear.keysTheSameWithout"),
        ]
        return [say("linear.lineIsTheName"), say("linear.questions")] + queries + more + topics
    }

    /// Nil if no key matches.
    func keys(filter: String) -> [String]? {
        let query = filter.lowercased()
        let rows = Action.table.filter { row in
            query.isEmpty || query == "keys"
                || ActionFormatter(l10n).help(row.action).lowercased().containsSubstring(query)
                || row.action.linearNames.contains { $0.containsSubstring(query) }
                || row.keyNames.contains(filter)
        }
        return rows.isEmpty ? nil : rows.map { summary($0.action) }
    }

    /// An action with its keys and names.
    func summary(_ action: Action) -> String {
        let keys = keys(of: action.row)
        let names = action.linearNames.joined(separator: ", or ")
        return "\(keys): \(names). \(ActionFormatter(l10n).help(action))"
    }
}
