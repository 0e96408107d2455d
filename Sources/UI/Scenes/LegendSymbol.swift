import Narrators
import RaftSim

/// Something on the screen that needs explaining.
///
/// The cases are in order of importance. Those of a passing event come before those that stay on
/// the screen, which a reader has had time to learn.
package enum LegendSymbol: String, CaseIterable {
    case term, probe, conflicting, nextIndex
    case counted, ballotRequest, ballotReply, unsentReply, lostBallot
    case chunkReceived, chunkInFlight, chunkLost, chunkUnsent, undeleted, pendingApplied
    case memory, inFlight, countedCopy, acknowledged, matchIndex
    // Help describes these kinds of messages. The legend names the very ones that are drawn.
    case appendEntries, severalEntries, noEntries, installSnapshot
    case requestVote, appendReply, voteReply
    case snapshotReply, held, message, moreMessages
    case committed, folded, stored, applied, underlinedApplied, compacted, unknown
    case heartbeatReply, missing, candidate, crash, noLeader, timer

    package init(_ state: EntryState) {
        self =
            switch state {
            case .committed: .committed
            case .stored: .stored
            case .memory: .memory
            case .conflicting: .conflicting
            }
    }

    /// What a symbol means: a sentence for help, then shorter forms for the legend.
    package func meanings(_ l10n: Localizer) -> [String] {
        let forms = l10n.forms(.member(rawValue, of: "legend"))
        guard l10n.wording != .paper else { return forms }
        return switch self {
        case .probe: [forms[0], l10n.say("probe.inCode")]
        case .matchIndex: [forms[0], "Match"]
        case .nextIndex: [forms[0], "Next"]
        default: forms
        }
    }
}

extension ClusterOverview {
    /// The term of a symbol's sample. It is one that has such an entry, or else a solid `t2` beside
    /// the word "committed" could be a false claim.
    package func exampleTerm(of symbol: LegendSymbol) -> Term {
        let terms = logs.flatMap { log in
            (log.stateEnds + [log.last]).filter { index in
                log.knownRange?.contains(index) == true
                    && LegendSymbol(log.state(at: index))
                        == (symbol == .underlinedApplied ? .committed : symbol)
            }.map(log.term)
        }
        return max(1, terms.max() ?? statuses.compactMap { $0.last?.term }.max() ?? 1)
    }
}
