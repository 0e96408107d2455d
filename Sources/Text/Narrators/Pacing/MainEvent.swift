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
        let best: Event? = news.subject { $0.news.played(hasWorkload: hasWorkload) != nil }
        let bestKind: Kind? = best?.news.played(hasWorkload: hasWorkload)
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
        case (let one, let other) where one.deed?.canBeShared == true:
            guard one.deed == other.deed else { return false }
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
    /// For the first event of a move, whether playback takes it for an action. That leaves out
    /// the cluster's setup and a workload, and includes a dropped message.
    func isToldAsAction(hasWorkload: Bool) -> Bool {
        if hasWorkload, case .client = kind { return false }
        if case .network(.lost(_, _, _, _, .dropped)) = kind { return true }
        return news.isAction && level ?? .phases < .phases
    }
}
