import Localization
import RaftSim
import TerminalUI

/// Words a tally for a picture. It counts among all voters, and says how many more it needs.
package struct TallyFormatter: Localizing {
    package let l10n: Localizer
    private let counted: NodeSet
    private let quorum: Quorum

    /// More boxes than this can't be counted at a glance.
    private static let maxBoxes = 9

    package init(_ counted: NodeSet, of quorum: Quorum, _ l10n: Localizer) {
        self.counted = counted
        self.quorum = quorum
        self.l10n = l10n
    }

    /// `2 of 5`, or the same for each half of a joint configuration. The longest form is first.
    package var shares: [String] {
        let new: Majority = quorum.incoming
        guard let old = quorum.outgoing else {
            return forms("tally.share", "counted" => count(in: new), "voters" => new.voters.count)
        }
        return forms(
            "tally.joint",
            "old" => count(in: old), "oldVoters" => old.voters.count, "new" => count(in: new),
            "newVoters" => new.voters.count)
    }

    /// `needs 2 more votes` or `needs 2 more`, the longest form first; empty if it has a quorum.
    package func needs(_ unit: QuorumFormatter.Unit) -> [String] {
        switch Shortfall(of: counted, in: quorum) {
        case nil: []
        case .plain(let missing): needs(missing, unit) + forms("tally.lacks", "missing" => missing)
        case .old(let old): forms("tally.lacksOld", "old" => old)
        case .new(let new): forms("tally.lacksNew", "new" => new)
        case .both(let old, let new): forms("tally.lacksBoth", "old" => old, "new" => new)
        }
    }

    private func needs(_ missing: Int, _ unit: QuorumFormatter.Unit) -> [String] {
        switch unit {
        case .votes: forms("tally.lacksVotes", count: missing)
        case .preVotes: forms("tally.lacksPreVotes", count: missing)
        case .acknowledgments: []
        }
    }

    /// The size of the majority, for a count that may be too low to say what is missing.
    package var needsInAll: [String] {
        forms("tally.needsInAll", "needed" => QuorumFormatter(l10n).needed(quorum))
    }

    /// One box for each voter, filled if it is counted. A joint configuration has two groups, the
    /// old one first. Empty if there are too many voters.
    package func boxes(_ glyphs: Glyphs) -> String {
        let halves: [Majority] = [quorum.outgoing, quorum.incoming].compactMap { $0 }
        guard halves.allSatisfy({ $0.voters.count <= Self.maxBoxes }) else { return "" }
        return halves.map { half in
            String(repeating: glyphs.boxFull, count: count(in: half))
                + String(repeating: glyphs.boxEmpty, count: half.voters.count - count(in: half))
        }.joined(separator: "+")
    }

    private func count(in half: Majority) -> Int { half.voters.intersection(counted).count }
}
