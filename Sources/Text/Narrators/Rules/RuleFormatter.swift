import Localization
import RaftSim

/// Formats Raft's rules, their sources, and the injected bugs that break them.
package struct RuleFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The number of the log line that shows the finding, and the hints on its rule.
    /// - Parameter isQuoted: whether that log line is already shown.
    package func hints(on finding: ObservedMisstep, isQuoted: Bool = false) -> [String] {
        (isQuoted || finding.line == 0 ? [] : [say("seen.inLine", "line" => finding.line)])
            + (finding.violatedRule.map(hints) ?? [])
    }

    /// The rule in one sentence.
    package func statement(_ rule: Rule) -> String { say(.member(rule.name, of: "rule")) }

    /// The rule's source: a section of the paper, of the dissertation (D) or of etcd's raft.
    package func source(_ rule: Rule) -> String {
        String(fullSource(rule).prefix { $0 != ";" })
    }

    /// The full source, including the line of Figure 2, for people who implement Raft.
    private func fullSource(_ rule: Rule) -> String {
        // It is cut at its punctuation, which must therefore not be typeset.
        l10n.catalog.quoting(.member(rule.name, of: "ruleSource"))
    }

    /// The rule followed by its source.
    package func statementWithSource(_ rule: Rule, toAuthors: Bool = false) -> String {
        "\(statement(rule)) (\(toAuthors ? fullSource(rule) : source(rule)))"
    }

    /// Points to the lesson that shows the rule at work, and to the bug that breaks it.
    package func hints(on rule: Rule) -> [String] {
        [
            rule.row.lesson.map { say("explain.lesson", "name" => $0) },
            l10n.source.isAttached
                ? nil : rule.row.bug.map { say("explain.looksLike", "bug" => $0.name) },
        ].compactMap { $0 }
    }

    /// Names the injected bug that caused a violation, and says what it does.
    package func injectedBug(_ bug: Bug) -> String {
        say("why.planted", "bug" => bug.name, "deed" => summary(bug))
    }

    /// What an injected bug does, in one sentence.
    package func summary(_ bug: Bug) -> String {
        say(.member(bug.description, of: "bug"))
    }
}
