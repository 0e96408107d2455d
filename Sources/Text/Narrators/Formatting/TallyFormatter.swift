import RaftSim
import TerminalUI

/// Words a tally for a picture. It counts among all voters, and names the majority.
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
            return forms("tally.share", ["counted": count(in: new), "voters": new.voters.count])
        }
        return forms(
            "tally.joint",
            [
                "old": count(in: old), "oldVoters": old.voters.count, "new": count(in: new),
                "newVoters": new.voters.count,
            ])
    }

    /// `needs 3`, the longest form first.
    package var needs: [String] {
        guard let old = quorum.outgoing else {
            return forms("tally.needs", ["needed": quorum.needed])
        }
        return forms("tally.needsBoth", ["old": old.needed, "new": quorum.incoming.needed])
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
