import Localization
import RaftSim

/// Writes what a story says about its injected bug: the opening, a remark at the faulty step, and
/// the closing.
package struct BugNarrator: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// The texts that are written for each injected bug.
    enum BugText: String {
        case usual, fault, how, instead, harm, rule
        /// Replaces `usual` under the paper's rules, where that would describe etcd or TinyKV.
        case usualInPaper
    }

    func text(_ bug: Bug, _ text: BugText) -> String? {
        l10n.catalog.text(
            .member("\(bug).\(text.rawValue)", of: "tale.about"))
    }

    /// What a correct node does and what each bug does instead. Each text starts a page.
    package func opening(with bugs: [Bug], under rules: RuleSet) -> [String] {
        bugs.flatMap { bug -> [String] in
            let usual = (rules == .paper ? text(bug, .usualInPaper) : nil) ?? text(bug, .usual)
            let fault = text(bug, .fault) ?? ""
            return [
                say("tale.usual", "text" => usual ?? ""),
                bugs.count == 1
                    ? say("tale.fault", "deed" => fault)
                    : say("tale.namedFault", "name" => bug.name, "deed" => fault),
            ]
        }
    }

    /// Says that this is the bug, and what a correct node would do.
    /// - Parameter bug: nil if several are injected.
    func remark(on divergence: BugDivergence, of bug: Bug?, culprit: NodeID?) -> String {
        let instead =
            bug.flatMap { text($0, .instead) } ?? divergence.missing.map(conditional)
        return blame(
            bug, on: culprit, adding: instead ?? (bug == nil ? say("tale.onlyWithBug") : nil))
    }

    /// Says that the bug is triggered, and what has happened inside the node.
    /// - Parameter bug: nil if several are injected.
    /// - Parameter culprit: nil if it is not certain which node did it.
    func blame(_ bug: Bug?, on culprit: NodeID?, adding sentence: String?) -> String {
        let blame = bug.map { bug in
            let how = say(
                .member("\(bug).\(BugText.how.rawValue)", of: "tale.about"),
                "node" => culprit.map(l10n.name) ?? say("tale.someNode"))
            return say("tale.strikesHow", "how" => how)
        }
        return [blame ?? say("tale.strikes"), sentence].compactMap { $0 }.joined(separator: " ")
    }

    private func conditional(_ single: StoryMoment.NodeAction) -> String {
        let phrase = MessageKey(stringLiteral: "tale.would.\(single.action.name)")
        guard l10n.catalog.placeholders(of: phrase) != nil else {
            return say("tale.withoutBug", "sentence" => single.text)
        }
        return say(phrase, count: nil, single.action.values)
    }

    /// The harm that the bug can do, and the rule that it breaks. Each text starts a page.
    /// - Parameter violation: nil for a cluster that does not recover.
    package func closing(with bugs: [Bug], after violation: Violation?) -> [String] {
        guard bugs.count == 1, let bug = bugs.first else {
            return violation.map { [invariantStatement(of: $0), furtherReading(on: $0.rule)] } ?? []
        }
        return [
            say("tale.harm", "text" => text(bug, .harm) ?? ""),
            say("tale.brokenRule", "rule" => text(bug, .rule) ?? ""),
        ]
    }

    func invariantStatement(of violation: Violation) -> String {
        let promise = say(.member("\(violation.invariant)", of: "tale.promise"))
        return say(
            "tale.check", "invariant" => l10n.name(violation.invariant), "promise" => promise)
    }

    /// A rule's first source, spelled out for readers who do not know the abbreviations.
    private func furtherReading(on rule: Rule) -> String {
        let location = RuleFormatter(l10n).source(rule).prefix { $0 != "," && $0 != ":" }
        if location.hasPrefix("D §") {
            return say("tale.dissertation", "place" => location.dropFirst(2))
        }
        if location.hasPrefix("TinyKV ") {
            return say("tale.course", "place" => location.dropFirst("TinyKV ".count))
        }
        return location.hasPrefix("etcd")
            ? say("tale.etcd") : say("tale.paper", "place" => location)
    }
}

extension [Command] {
    /// The bugs that these commands inject, each once.
    package var injectedBugs: [Bug] {
        compactMap { if case .breakRule(let bug, _) = $0 { bug } else { nil } }.uniqued()
    }
}
