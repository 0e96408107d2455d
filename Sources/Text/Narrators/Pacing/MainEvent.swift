import RaftSim

/// An event that playback tells. There are fewer of these than stops, so that each can be read.
package struct MainEvent: Sendable {
    package enum Kind: Hashable, Sendable {
        case action
        case preVote, campaign, vote, refusal, victory, stepDown
        case commit, rejection, deletion
        case stage(Milestone)
        /// Any other stop, by the name of its event.
        case other(String)
    }

    package let kind: Kind
    package let event: Event
    /// Whether a user or a script has caused it directly.
    let followsAction: Bool
    /// All events of its move, and of the moves that are seen as one with it.
    private(set) var surroundings: [Event]
    /// The nodes that have done the same together, such as simultaneous candidates.
    package internal(set) var nodes: NodeSet

    /// - Parameter hasWorkload: whether clients fill the log again and again.
    /// - Returns: nil if the move has no main event.
    init?(in move: [Event], hasWorkload: Bool) {
        guard let trigger = move.first else { return nil }
        let news = MoveNews(in: move)
        let best: Event? = news.subject { $0.mainKind(hasWorkload: hasWorkload) != nil }
        let bestKind: Kind? = best?.mainKind(hasWorkload: hasWorkload)
        followsAction = trigger.isToldAsAction(hasWorkload: hasWorkload)
        if followsAction, bestKind != .victory, bestKind != .campaign {
            kind = .action
            event = best ?? trigger
        } else if let best, let bestKind {
            kind = bestKind
            event = best
        } else {
            return nil
        }
        surroundings = move
        nodes = event.node == .none ? [] : [event.node]
    }

    /// Takes in a later event, if a viewer sees the two as one.
    /// - Returns: whether it did.
    mutating func absorb(_ later: MainEvent) -> Bool {
        guard later.event.time == event.time, later.kind == kind else { return false }
        switch (event.kind, later.event.kind) {
        case (.fact(.election(.roleChanged(let one))), .fact(.election(.roleChanged(let other)))):
            guard kind == .campaign || kind == .preVote, one.term == other.term else {
                return false
            }
        case (.network(.linkChanged(_, _, let isCut)), .network(.linkChanged(_, _, let isCutToo))):
            guard isCut == isCutToo else { return false }
        case (.network(.linkFaultsChanged), .network(.linkFaultsChanged)): break
        default:
            guard kind == .action, later.surroundings[0].sharesStop(with: surroundings[0]) else {
                return false
            }
        }
        surroundings += later.surroundings
        nodes = nodes.union(later.nodes)
        return true
    }
}

extension Event {
    /// For the first event of a move, whether it is an action other than the cluster's setup.
    func isToldAsAction(hasWorkload: Bool) -> Bool {
        if hasWorkload, case .client = kind { return false }
        if case .network(.lost(_, _, _, _, .dropped)) = kind { return true }
        return isUsersAction && level ?? .phases < .phases
    }

    /// For an event that is worth a stop, what playback tells it as; nil if it doesn't.
    fileprivate func mainKind(hasWorkload: Bool) -> MainEvent.Kind? {
        switch kind {
        case .fact(.election(let fact)): return fact.mainKind
        case .fact(.leader(.commitAdvanced)):
            let commitsOnlyCompaction: Bool = milestone == .compactionCommitted && request == 0
            return commitsOnlyCompaction ? nil : .commit
        // Outside a repair, one request has merely overtaken another.
        case .fact(.follower(.appendRejected)):
            return milestone == nil && kind.isHarmlessRefusal ? nil : .rejection
        case .fact(.follower(.conflictTruncated)): return .deletion
        case .observed(.became(.leader, _)): return .victory
        case .observed(.became(.candidate, _)): return .campaign
        case .observed(.became(.preCandidate, _)): return .preVote
        case .observed(.voted): return .vote
        case .client where hasWorkload && milestone == nil: return nil
        default: break
        }
        if let milestone {
            return hasWorkload && milestone.isAboutCompaction ? nil : milestone.mainKind
        }
        return kind.isToldByAnotherEvent ? nil : .other(kind.descriptor.name)
    }
}

extension ElectionFact {
    fileprivate var mainKind: MainEvent.Kind? {
        switch self {
        case .roleChanged(let change):
            switch change.to {
            case .leader: .victory
            case .candidate: .campaign
            case .preCandidate: .preVote
            // The refusals of a pre-vote are no stops, so its defeat stands for them.
            case .follower where change.from == .preCandidate && change.reason == .voteLost:
                .refusal
            case .follower: change.isStepDown ? .stepDown : nil
            }
        case .voteGranted: .vote
        case .voteRefused(_, _, _, _, _, let reason, _):
            reason == .logBehind || reason == .staleTerm ? .refusal : nil
        case .voteIgnored, .campaignRefused: .refusal
        case .voteCounted, .timerReset, .quorumChecked, .earlierRequestRejected: nil
        }
    }
}

extension Milestone {
    fileprivate var mainKind: MainEvent.Kind? {
        switch self {
        case .commitReported: .commit
        case .voteLost, .forwardLost, .replied, .appliedByFollowers, .repaired, .compactionProposed,
            .truncated,
            .generating, .snapshotSent, .received, .loaded, .snapshotFailed:
            .stage(self)
        default: nil
        }
    }
}

extension Event.Kind {
    /// Whether it is a row of the story, but only part of an election, a compaction or a snapshot.
    fileprivate var isToldByAnotherEvent: Bool {
        switch self {
        case .timer, .observed(.became), .fact(.snapshot), .loop, .order(.snapshotTaken),
            .order(.compacted), .store(.truncated), .store(.snapshotGenerated),
            .store(.snapshotReceived), .store(.snapshotApplied), .transfer(.transferStarted):
            true
        default: false
        }
    }
}
