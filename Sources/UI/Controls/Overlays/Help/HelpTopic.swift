import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import SideViews
import TerminalUI

/// A help page on a general topic: `:help signs`, `:help differences`, ….
package enum HelpTopic: String, Sendable, CaseIterable {
    case signs, keys, views, differences, commands, conditions, options, bugs

    /// The page, one paragraph a line; a line that ends in a colon is a heading.
    package func lines(_ glyphs: Glyphs, _ l10n: Localizer) -> [String] {
        switch self {
        case .signs: HelpTopicFormatter(l10n).symbols(glyphs)
        case .keys: HelpTopicFormatter(l10n).keys
        case .views: SideView.allCases.map { "\($0.title(l10n)): \($0.summary(l10n))" }
        case .differences: HelpTopicFormatter(l10n).differences
        case .commands: Grammar.table.map { "\($0.usage): \(HelpFormatter(l10n).help($0))" }
        case .conditions:
            ConditionRow.table.map { "\($0.usage): \(HelpFormatter(l10n).help($0))" }
                + [
                    l10n.say("help.conditions.field"), l10n.say("help.conditions.fields"),
                    l10n.say("help.conditions.changes"), l10n.say("help.conditions.joined"),
                ]
        case .options:
            OptionRow.table.map { "\($0.name)=\($0.defaultText): \(HelpFormatter(l10n).help($0))" }
        case .bugs:
            Bug.allCases.map {
                let rules = RuleFormatter(l10n)
                return "\($0.name): \(rules.summary($0)) (\(rules.source($0.rule)))"
            }
        }
    }
}

/// Provides the contents of the help topics.
package struct HelpTopicFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The differences as help text: a heading for each point, with each side's text below it.
    package var differences: [String] {
        var lines: [String] = [say("help.aboutTinyKV"), ""]
        for point in ImplementationDifference.allCases {
            lines.append("\(subject(of: point)):")
            for side in sides(of: point) { lines.append("  \(side)") }
            for rule in point.switches {
                lines.append("  \(ruleSets(of: rule)): \(text(of: rule))")
            }
            lines.append("")
        }
        return lines
    }

    /// What each side does on a point, after the side's name.
    package func sides(of point: ImplementationDifference) -> [String] {
        ImplementationDifference.Side.allCases.compactMap { side in
            text(side, of: point).map { "\(name(side)): \($0)" }
        }
    }

    package func subject(of point: ImplementationDifference) -> String {
        say(.member("\(point.rawValue).subject", of: "difference"))
    }

    package func text(_ side: ImplementationDifference.Side, of point: ImplementationDifference)
        -> String?
    {
        l10n.catalog.text(.member("\(point.rawValue).\(side.rawValue)", of: "difference"))
    }

    /// What a switch does.
    package func text(of rule: RuleSwitch) -> String { say(.member("\(rule)", of: "switch")) }

    /// The settings that turn a switch on, such as `rules=paper, rules=tinykv`.
    package func ruleSets(of rule: RuleSwitch) -> String {
        rule.ruleSets.map { "rules=\($0.rawValue)" }.joined(separator: ", ")
    }

    package func name(_ side: ImplementationDifference.Side) -> String {
        switch side {
        case .paper: say("help.side.paper")
        case .tinykv: "TinyKV"
        case .etcd: "etcd"
        case .here: say("help.side.here")
        }
    }

    /// A one-line summary of a topic, for lists of topics.
    package func summary(_ topic: HelpTopic) -> String {
        say(.member(topic.rawValue, of: "help.topic"))
    }

    package var keys: [String] {
        let formatter = ActionFormatter(l10n)
        var lines: [String] = []
        for group in ActionRow.Group.allCases {
            lines.append("\(formatter.name(group)):")
            for row in Action.table where row.group == group {
                let names: [String] = l10n.keyMap.bindings(to: row.action).map { $0.name }
                guard !names.isEmpty else { continue }
                lines.append("\(names.joined(separator: " ")): \(formatter.help(row.action))")
            }
            lines.append("")
        }
        return lines
    }

    /// All symbols. Those of the table and the timeline are worded as `?` explains them.
    package func symbols(_ glyphs: Glyphs) -> [String] {
        let symbols = LegendSymbol.allCases.map { symbol in
            "\(symbol.plainSample(l10n, glyphs)): \(symbol.meanings(l10n)[0])"
        }
        return [say("help.signs.rows")] + symbols + [
            say("help.signs.entries"), say("help.signs.wall", "wall" => glyphs.wall),
            say("help.signs.ways"),
            say(
                "help.signs.way",
                "way" => glyphs.wire, "head" => glyphs.arrowRight, "lostWay" => glyphs.lostWire,
                "lostEnd" => glyphs.lostEnd, "paused" => glyphs.paused),
            say("help.signs.network"),
            say(
                "help.signs.links",
                "check" => glyphs.check, "times" => glyphs.times, "paused" => glyphs.paused),
            say("help.signs.history"),
            say("help.signs.happenings"),
            say("help.signs.marks", "mark" => glyphs.mark, "next" => glyphs.next),
            say("help.signs.everywhere"),
            say("help.signs.changed"),
            say("help.signs.places"),
        ]
    }
}
