import Localization
import Narrators
import TerminalUI

/// Describes themes, and the problems in theme files.
package struct ThemeFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    func unknownTheme(_ name: String, known: [String], nearest: String?) -> String {
        let hint =
            nearest.map { say("theme.didYouMean", "value" => $0) } ?? ": "
            + known.joined(separator: ", ")
        return say("theme.thereIsNoTheme", "name" => name) + hint
    }

    /// Describes a problem in a theme file.
    package func message(_ problem: ThemeProblem) -> String {
        let path = problem.path
        return switch problem.kind {
        case .unknownKey(let key, let names):
            say("theme.unknownKey", "path" => path)
                + suggestion(SpellingSuggester.nearest(to: key, among: names))
        case .unknownKeys(let paths): l10n.catalog.sentence(unknownKeys: paths)
        case .unknownColor(let text, let nearest):
            say("theme.unknownColor", "path" => path, "text" => text) + suggestion(nearest)
        case .unknownModifier(let text, let nearest):
            say("theme.unknownModifier", "path" => path, "text" => text) + suggestion(nearest)
        case .unknownWord(let text, let words, let nearest):
            say(
                "theme.unknownWord",
                "path" => path, "text" => text, "words" => words.joined(separator: ", "))
                + suggestion(nearest)
        case .wrongKind(let expected):
            say("theme.wrongKind", "path" => path, "expected" => name(expected))
        }
    }

    private func suggestion(_ nearest: String?) -> String {
        nearest.map { say("theme.nearest", "name" => $0) } ?? ""
    }

    private func name(_ kind: ThemeProblem.ValueKind) -> String {
        switch kind {
        case .table: say("theme.aTable")
        case .list: say("theme.aList")
        case .text: say("theme.aText")
        case .listOfTexts: say("theme.aListOfTexts")
        case .color: say("theme.aColour")
        case .colorOrTable: say("theme.aColourOrTable")
        }
    }

    /// The note beside a theme in the theme list.
    package func note(_ entry: ThemeChoices.Entry) -> String {
        let kind: String = entry.theme.kind == .dark ? say("theme.dark") : say("theme.light")
        var notes: [String] = [entry.theme.hasColors ? kind : say("theme.noColours")]
        if entry.theme.accessibility.isHighContrast { notes.append("7:1") }
        if !entry.theme.accessibility.colorVisions.isEmpty {
            notes.append(say("theme.colourBlindSafe"))
        }
        if entry.isOwn { notes.append(say("theme.yours")) }
        return l10n.typeset(notes.joined(separator: ", "))
    }

    /// Samples of a theme's colors, one line per group.
    package var samples: [(label: String, cells: [(text: String, style: StyleRole)])] {
        [
            (
                say("theme.nodes"),
                [
                    (say("theme.leader"), .roleLeader), (say("theme.candidate"), .roleCandidate),
                    (say("theme.follower"), .roleFollower), (say("theme.down"), .roleDown),
                ]
            ),
            (
                say("theme.terms"),
                (1...StyleRole.logTerms.count).map { ("t\($0)", StyleRole.term($0)) } + [
                    ("!", .logConflict)
                ]
            ),
            (
                say("theme.messages"),
                [
                    (say("theme.vote"), .messageVote), (say("theme.append"), .messageAppend),
                    (say("theme.snapshot"), .messageSnapshot), (say("theme.ok"), .messageReplyOK),
                    (say("theme.no"), .messageReplyNo), (say("theme.lost"), .messageLost),
                ]
            ),
        ]
    }
}
