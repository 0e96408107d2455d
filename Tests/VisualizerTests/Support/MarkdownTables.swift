import Localization
import Narrators
import RaftSim
import RaftTrials
import Scenes
import TestSupport

@testable import Controls
@testable import Panes
@testable import UIState
@testable import Visualizer

/// The tables in the docs that are generated from the program's own tables.
extension Localizer {
    var commandsAsMarkdown: String {
        "| \(say("help.table.command")) | \(say("help.table.does")) |\n|---|---|\n"
            + Grammar.table.map { "| `\($0.usage.inCell)` | \(HelpFormatter(self).help($0)) |\n" }
            .joined()
    }

    var promptAsMarkdown: String {
        "| command | description | example |\n|---|---|---|\n"
            + Query.allCases.map { query in
                let help = HelpFormatter(self).help(query)
                return "| `:\(query.usage.inCell)` | \(help) | `:\(query.example.inCell)` |\n"
            }.joined()
    }

    var conditionsAsMarkdown: String {
        "| \(say("help.table.condition")) | \(say("help.table.holdsWhen")) |\n|---|---|\n"
            + ConditionRow.table.map {
                "| `\($0.usage.inCell)` | \(HelpFormatter(self).help($0)) |\n"
            }.joined()
    }

    var optionsAsMarkdown: String {
        "| \(say("help.table.option")) | \(say("help.table.means")) |\n|---|---|\n"
            + OptionRow.table.map { row in
                let meaning = say(.member(row.name, of: "option"))
                return "| `\(row.name)=\(row.defaultText)` | \(meaning) |\n"
            }.joined()
    }

    var bugsAsMarkdown: String {
        let rules = RuleFormatter(self)
        return "| bug | breaks | does | found by, at seed |\n|---|---|---|---|\n"
            + Bug.allCases.map { bug in
                let check = bug.firstFailingSeed.invariant.map(name) ?? "no progress (liveness)"
                return "| `\(bug.name)` | \(rules.source(bug.rule)) | \(rules.summary(bug)) "
                    + "| \(check), \(bug.firstFailingSeed.seed) |\n"
            }.joined()
    }

    var keysAsMarkdown: String {
        let format = ActionFormatter(self)
        return ActionRow.Group.allCases.map { group in
            let rows: [String] = Action.table.filter { $0.group == group }.compactMap { row in
                let keys = keyMap.bindings(to: row.action).map { "`\($0.name.inCell)`" }
                guard !keys.isEmpty else { return nil }
                // One row stands for all digits.
                if row.action == .select1 {
                    return "| `1` to `9` | Select that node; press esc to deselect it. |\n"
                }
                if "\(row.action)".contains(/^select\d$/) { return nil }
                return "| \(keys.joined(separator: " ")) | \(format.help(row.action).inCell) |\n"
            }
            return "### \(format.name(group))\n\n| Key | Action |\n|---|---|\n" + rows.joined()
        }.joined(separator: "\n")
    }

    var symbolsAsMarkdown: String {
        "| Symbol | Meaning |\n|---|---|\n"
            + LegendSymbol.allCases.map {
                "| `\($0.plainSample(self, .unicode))` | \($0.meanings(self)[0]) |\n"
            }.joined()
    }

    /// A table for each topic.
    var differencesAsMarkdown: String {
        let topics: [ImplementationDifference: String] = [
            .firstEntry: "Elections", .heartbeat: "Replication", .duringRound: "Storage",
            .changeCounts: "Membership", .atFollower: "Requests",
        ]
        let format = HelpTopicFormatter(self)
        let sides = ImplementationDifference.Side.allCases
        let titles: [String] = ["subject"] + sides.map(format.name)
        func line(_ cells: [String]) -> String {
            "| \(cells.map(\.inCell).joined(separator: " | ")) |\n"
        }
        let heading: String = line(titles) + "|---|---|---|---|---|\n"
        let rows: [String] = ImplementationDifference.allCases.map { point in
            var texts: [String] = sides.map { format.text($0, of: point) ?? "" }
            for change in point.switches {
                texts[sides.count - 1] += "<br>`\(format.ruleSets(of: change))`: "
                texts[sides.count - 1] += format.text(of: change)
            }
            let start: String = topics[point].map { "\n### \($0)\n\n" + heading } ?? ""
            return start + line([format.subject(of: point)] + texts)
        }
        return String(rows.joined().dropFirst())
    }

    var ruleSetsAsMarkdown: String {
        "| rule set | follows | options |\n|---|---|---|\n"
            + RuleSet.allCases.map { rules in
                let preset = Options(rules: rules, asOf: .newest)
                let options = OptionRow.table.filter { $0.text(in: preset) != $0.defaultText }
                    .map { "`\($0.name)=\($0.text(in: preset))`" }
                let summary = say(.member(rules.rawValue, of: "ruleSet.summary"))
                return "| `\(rules.rawValue)` | \(summary) | \(options.joined(separator: " ")) |\n"
            }.joined()
    }
}

extension String {
    /// The text with `|` escaped, for a cell of a Markdown table.
    fileprivate var inCell: String {
        split(separator: "|", omittingEmptySubsequences: false).joined(separator: "\\|")
    }
}
