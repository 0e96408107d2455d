import RaftSim
import TerminalUI

/// Formats quorum sizes and vote counts, also in joint consensus.
package struct QuorumFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// How many voters must agree: one number, or one for each half of a joint configuration.
    package func needed(_ quorum: Quorum) -> String {
        guard let old = quorum.outgoing else { return "\(quorum.needed)" }
        let new = quorum.incoming
        return say(
            "members.needed",
            [
                "new": new.needed, "voters": l10n.list(new.voters), "old": old.needed,
                "outgoing": l10n.list(old.voters),
            ])
    }

    /// "2 of 3", or the same for each half in joint consensus.
    package func tally(_ nodes: NodeSet, of quorum: Quorum) -> String {
        guard let old = quorum.outgoing else { return part(nodes, of: quorum.incoming) }
        return say(
            "headline.parts",
            ["new": part(nodes, of: quorum.incoming), "old": part(nodes, of: old)])
    }

    /// A whole sentence on both halves; nil outside joint consensus.
    func jointTally(_ nodes: NodeSet, of quorum: Quorum, areVotes: Bool) -> String? {
        quorum.outgoing.map {
            say(
                areVotes ? "headline.jointVotes" : "headline.jointCopies",
                ["new": part(nodes, of: quorum.incoming), "old": part(nodes, of: $0)])
        }
    }

    private func part(_ nodes: NodeSet, of half: Majority) -> String {
        let count = min(half.voters.intersection(nodes).count, half.needed)
        return say("headline.part", ["count": count, "needed": half.needed])
    }

    /// Says how many voters are needed, in the singular or plural.
    func areNeeded(_ quorum: Quorum) -> String {
        // A joint quorum is always plural.
        let count = quorum.outgoing == nil ? quorum.needed : 2
        return say("why.areNeeded", count: count, ["quorum": needed(quorum)])
    }

    /// The votes that win an election, such as "3 votes".
    func votesNeeded(_ quorum: Quorum) -> String {
        quorum.outgoing == nil
            ? say("why.votesNeeded", count: quorum.needed, ["quorum": quorum.needed])
            : say("why.votesOfBothHalves", ["quorum": needed(quorum)])
    }

    /// Above this count, numbers replace the boxes.
    private static let maxBoxes = 4

    /// One box for each vote that a majority needs, filled for each voter in `nodes`. A joint
    /// configuration has two groups of boxes, joined by `+`.
    package func boxes(_ nodes: NodeSet, of quorum: Quorum, _ glyphs: Glyphs) -> String {
        [quorum.outgoing, quorum.incoming].compactMap(\.self).map { half in
            let count = min(half.needed, half.voters.intersection(nodes).count)
            guard half.needed <= Self.maxBoxes else { return "\(count)/\(half.needed)" }
            return String(repeating: glyphs.boxFull, count: count)
                + String(repeating: glyphs.boxEmpty, count: half.needed - count)
        }.joined(separator: "+")
    }
}
