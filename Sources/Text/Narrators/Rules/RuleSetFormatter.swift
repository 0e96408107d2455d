import Localization
import RaftSim

/// Names and describes the rule sets.
package struct RuleSetFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// "paper rules".
    package func name(_ rules: RuleSet) -> String { say("ruleSet.name", "name" => rules.rawValue) }

    /// The name, and which Raft that is.
    package func summary(_ rules: RuleSet) -> String {
        "\(rules.rawValue): \(say(.member(rules.rawValue, of: "ruleSet.summary")))"
    }

    /// The running rule set, if there is one, and the others.
    package func page(running: RuleSet?) -> TextPage {
        var page = TextPage(title: say("ruleSet.title"), lines: [])
        if let running { page.add(summary(running), under: say("ruleSet.running")) }
        for rules in RuleSet.allCases where rules != running {
            page.add(summary(rules), under: say("ruleSet.others"))
        }
        page.lines += ["", say("ruleSet.howTo")]
        return page
    }
}

extension Simulation {
    /// The rule set that runs; nil for an observed cluster, which follows its own rules.
    package var ruleSet: RuleSet? { isObserved ? nil : options.rules }
}
