import Narrators
import RaftSim

/// Something on the screen that needs explaining. The cases are in order of importance.
package enum LegendSymbol: String, CaseIterable {
    case counted, ballotRequest, ballotReply, unsentReply
    case chunkReceived, chunkInFlight, chunkLost, chunkUnsent
    case term, committed, stored, conflicting, memory, undeleted, pendingApplied, countedCopy,
        applied
    // Messages whose names have no room on their wires.
    case appendEntries, severalEntries, installSnapshot, requestVote, noEntries, appendReply,
        voteReply
    case snapshotReply, heartbeatReply
    case inFlight, underlinedApplied, compacted, unknown, elided
    case folded, matchIndex, nextIndex, acknowledged, candidate, crash, noLeader, held
    case lostBallot, moreMessages, message, timer

    /// What the legend explains while the cluster moves, so that it holds still.
    package static func ofPlayback(hasCommitted: Bool) -> Set<LegendSymbol> {
        hasCommitted ? [.term, .committed, .applied] : []
    }

    /// The kind of message that it stands for.
    fileprivate var kind: MessageKind? {
        switch self {
        case .appendEntries: .append
        case .installSnapshot: .snapshot
        case .requestVote: .vote
        case .noEntries: .heartbeat
        case .appendReply: .appendResponse
        case .voteReply: .voteResponse
        case .heartbeatReply: .heartbeatResponse
        default: nil
        }
    }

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
        let nameInCode: String? =
            switch self {
            case .snapshotReply: MessageFormatter(l10n).name(.chunkReply)
            case .matchIndex: "Match"
            case .nextIndex: "Next"
            default: kind.map { l10n.name($0) }
            }
        return nameInCode.map { [forms[0], $0] } ?? forms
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
