import Narrators
import Scenes
import TerminalUI

/// A tally as `●●○│○○`: one mark for each voter, and a bar at the majority.
package struct TallyMarks {
    private let tally: SceneTally
    private let color: Ink
    private let glyphs: Glyphs

    /// More marks than this can't be counted at a glance.
    private static let mostVoters = 9

    /// - Parameter color: the leader's or candidate's color.
    package init(_ tally: SceneTally, color: Ink, _ glyphs: Glyphs) {
        self.tally = tally
        self.color = color
        self.glyphs = glyphs
    }

    /// The marks, and then numbers such as `2/5` for where the marks have no room.
    package var forms: [Phrase] {
        let hasMarks: Bool =
            !tally.isLowerBound
            && tally.shares.allSatisfy {
                $0.voters <= Self.mostVoters
            }
        return hasMarks ? [joined(marks), joined(fraction)] : [joined(fraction)]
    }

    /// The ink of its verdict.
    package var verdictInk: Ink {
        switch tally.verdict {
        case .cannotWin, .cannotCommit, .wonWithoutMajority: Ink(.messageReplyNo)
        case .won, .passedPreVote, .committed: Ink(.messageReplyOK)
        case .ended: .dim
        case .counting, .majority, .undecidable: color
        }
    }

    /// A plus sign separates the old voters of a joint configuration from the new ones.
    private func joined(_ form: (SceneTally.Share) -> Phrase) -> Phrase {
        var phrase = Phrase()
        for share in tally.shares {
            if !phrase.isEmpty { phrase.append("+", .dim) }
            phrase += form(share)
        }
        return phrase
    }

    private func marks(of share: SceneTally.Share) -> Phrase {
        var phrase = Phrase()
        for position in 0..<share.voters {
            if position == share.needed { phrase.append(String(glyphs.lane), .soft) }
            let isCounted: Bool = position < share.counted
            let mark: Character = isCounted ? glyphs.voteCounted : glyphs.voteMissing
            phrase.append(String(mark), isCounted || position < share.needed ? color : .dim)
        }
        return phrase
    }

    private func fraction(of share: SceneTally.Share) -> Phrase {
        let bound: String = tally.isLowerBound ? "+" : ""
        return Phrase("\(share.counted)\(bound)/\(share.voters)", color)
    }
}
