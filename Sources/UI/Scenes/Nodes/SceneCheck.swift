import Localization
import Narrators
import RaftSim
import TerminalUI

/// The consistency check that a follower is undergoing. Each label has its longest form first.
package struct SceneCheck {
    /// The entry that the leader asks about. Index 0 is before the log, and always matches.
    package let probed: Position
    package let isRejected: Bool
    /// Whether the match has made the follower delete entries.
    package private(set) var hasDeleted = false
    /// The follower's answer; empty until it has one.
    package let answer: [String]
    /// The request's prevLogIndex and prevLogTerm.
    package let question: [String]
    /// The question or its answer with the index, for a picture that can't point at the entry.
    package let summary: [String]

    init(_ check: ConsistencyCheck, _ l10n: Localizer, _ glyphs: Glyphs) {
        let probed = check.previous
        self.probed = probed
        isRejected = check.isRejected
        question =
            l10n.forms(
                l10n.wording == .tinykv ? "probe.labQuestion" : "probe.question",
                "index" => probed.index, "term" => probed.term)
            + l10n.forms("probe.brief", "index" => probed.index, "term" => probed.term)
        switch check.result {
        case .pending: answer = []
        case .missing: answer = l10n.forms("probe.missing")
        case .otherTerm(let term):
            answer = l10n.forms("probe.otherTerm", "own" => term, "asked" => probed.term)
        case .match(deleted: nil): answer = probed.index > 0 ? l10n.forms("probe.match") : []
        case .match(let deleted?):
            hasDeleted = true
            answer = l10n.forms(
                "probe.deleted", "entries" => l10n.entries(deleted), "range" => deleted.text(glyphs)
            )
        }
        guard probed.index > 0, !hasDeleted else {
            summary = answer
            return
        }
        summary = (answer.isEmpty ? ["t\(probed.term)?"] : answer).flatMap {
            l10n.forms("probe.atIndex", "index" => probed.index, "text" => $0)
        }
    }

    /// The answer, with its index unless that would shorten it.
    package var locatedAnswer: [String] {
        answer.flatMap { form in summary.filter { $0.hasSuffix(form) } + [form] }
    }

    /// The style of its words.
    package var style: StyleRole { isRejected || hasDeleted ? .messageReplyNo : .text }
}
