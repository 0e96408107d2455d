import HelpSearch
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Builds the help search's entries about the program itself.
package struct HelpEntryBuilder: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// Pages, rules, bugs, the script language, keys and symbols. Lessons and troubleshooting
    /// entries are added elsewhere.
    package var entries: [HelpEntry] {
        HelpTopic.allCases.map(entry) + ImplementationDifference.allCases.map(entry)
            + Rule.allCases.map(entry)
            + Bug.allCases.map(entry) + Grammar.table.map(entry)
            + ConditionRow.table.map(entry) + OptionRow.table.map(entry)
            + Query.allCases.map(entry) + keyEntries + LegendSymbol.allCases.map(entry)
    }

    /// A symbol is found by how it looks in either glyph set, and by each of its glyphs.
    private func entry(_ symbol: LegendSymbol) -> HelpEntry {
        let samples = Glyphs.symbolSets.map { symbol.plainSample(l10n, $0) }
        let glyphs = samples[0].filter { !$0.isASCII }.map(String.init)
        var entry = HelpEntry(
            .symbol, samples[0], title: samples[0], meaning: symbol.meanings(l10n)[0],
            phrases: samples + glyphs)
        entry.patterns = symbol.meanings(l10n).dropFirst().filter { $0.contains(" ") }
        return entry
    }

    private func entry(_ topic: HelpTopic) -> HelpEntry {
        HelpEntry(
            .page, topic.rawValue, title: HelpTopicFormatter(l10n).summary(topic), meaning: "")
    }

    private func entry(_ point: ImplementationDifference) -> HelpEntry {
        let topics = HelpTopicFormatter(l10n)
        return HelpEntry(
            .rule, HelpTopic.differences.rawValue, title: topics.subject(of: point),
            meaning: topics.sides(of: point).joined(separator: "; ") + ".")
    }

    private func entry(_ rule: Rule) -> HelpEntry {
        HelpEntry(
            .rule, rule.name, title: RuleFormatter(l10n).statement(rule),
            meaning: RuleFormatter(l10n).source(rule))
    }

    private func entry(_ bug: Bug) -> HelpEntry {
        HelpEntry(
            .bug, bug.name, title: RuleFormatter(l10n).summary(bug),
            meaning: RuleFormatter(l10n).statement(bug.rule))
    }

    private func entry(_ row: CommandRow) -> HelpEntry {
        HelpEntry(
            .command, row.name, id: ":\(row.name)", title: row.usage,
            meaning: HelpFormatter(l10n).help(row), phrases: row.aliases,
            lines: [":\(row.example)"])
    }

    private func entry(_ row: ConditionRow) -> HelpEntry {
        HelpEntry(.command, row.name, title: row.usage, meaning: HelpFormatter(l10n).help(row))
    }

    private func entry(_ row: OptionRow) -> HelpEntry {
        HelpEntry(
            .option, row.name, id: "\(row.name)=", title: "\(row.name)=\(row.defaultText)",
            meaning: HelpFormatter(l10n).help(row))
    }

    private func entry(_ command: Query) -> HelpEntry {
        HelpEntry(
            .command, command.name, id: ":\(command.name)", title: ":\(command.usage)",
            meaning: HelpFormatter(l10n).help(command), lines: [":\(command.example)"])
    }

    private var keyEntries: [HelpEntry] {
        Action.table.compactMap { row in
            // One entry covers all nine digit keys.
            guard row.action.selectedNode == nil || row.action.selectedNode == NodeID(1),
                let key = l10n.keyMap.bindings(to: row.action).first?.name
            else { return nil }
            return HelpEntry(
                .key, key, id: "[\(row.action.configName)]",
                title: ActionFormatter(l10n).hint(row.action),
                meaning: ActionFormatter(l10n).help(row.action))
        }
    }
}
