import RaftSim

/// What kind of news an event is, for simulated, attached and logged clusters alike. The headline,
/// the stops, playback, the timeline and comparisons all ask this. `NewsKind` has the table, and
/// the rules that need other events are in `StopFinder` and `MainEventFinder`.
package struct News {
    /// How well an event sums up its move, the best first.
    enum Rank: Comparable {
        case violation
        /// A role or a fault outranks the votes that come with it.
        case upheaval(Int)
        case decidingVote
        case news(Int)
        case stage
        /// A candidate gives up because of something that says more, such as a vote for its rival.
        case withdrawal
        case other
    }

    private let event: Event
    private let kind: NewsKind

    fileprivate init(_ event: Event) {
        self.event = event
        kind = NewsKind(event)
    }

    /// Nil for events that only a column, a lane or an explanation shows.
    package var topic: HeadlineTopic? { StageClaim.concerns(event) ? .stage : kind.topic }

    /// For the first event of a move, whether a user or a script has acted on the cluster.
    var isAction: Bool { kind.isAction }

    /// Whether `s` passes it although History may list it.
    var isMinor: Bool { event.isMinor && !isAction }

    /// Whether `s` stops at its move.
    var endsStep: Bool { !isMinor && (event.milestone != nil || event.level == .story) }

    /// Whether the timeline keeps it however old it is. Commits are too many for that.
    var isTurningPoint: Bool { kind.isTurningPoint }

    /// Whether a comparison of two branches tells it.
    package var isHighlight: Bool { !kind.isPartOfAction && event.kind.level == .story }

    var rank: Rank {
        if event.kind.isViolation || event.kind.finding != nil { return .violation }
        if event.milestone == .voteGranted { return .decidingVote }
        guard let topic else { return event.milestone == nil ? .other : .stage }
        if topic == .givesUp || topic == .followsAnother { return .withdrawal }
        if topic == .stage, event.milestone == nil { return .stage }
        let isUpheaval: Bool = topic.rawValue <= HeadlineTopic.termLost.rawValue
        return isUpheaval ? .upheaval(topic.rawValue) : .news(topic.rawValue)
    }

    /// For an event that ends a step, what playback tells it as; nil if it doesn't.
    /// - Parameter hasWorkload: whether clients fill the log again and again.
    func played(hasWorkload: Bool) -> MainEvent.Kind? {
        if case .exactly(let played) = kind.playing { return played }
        if let stage = event.milestone {
            return hasWorkload && stage.isAboutCompaction ? nil : stage.played
        }
        if case .client = event.kind, hasWorkload { return nil }
        return kind.playing == .plainly ? .other(event.kind.descriptor.name) : nil
    }
}

extension Event {
    package var news: News { News(self) }
}

extension Milestone {
    fileprivate var played: MainEvent.Kind? {
        switch self {
        case .commitReported: .commit
        case .voteLost, .forwardLost, .replied, .appliedByFollowers, .repaired, .compactionProposed,
            .truncated, .generating, .snapshotSent, .received, .loaded, .snapshotFailed:
            .stage(self)
        default: nil
        }
    }
}
