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

    /// What has happened, without the nodes, terms and entries. Playback tells each sort only once
    /// in a short time, and what-if moves a caption to news of the same sort.
    package enum Sort: Hashable, Sendable {
        case role(Role)
        case stage(Milestone)
        /// Any other event, by its name.
        case other(String)
    }

    private let event: Event
    /// Not stored, because a look ahead asks of thousands of events only whether they end a step.
    private var kind: NewsKind { NewsKind(event) }

    fileprivate init(_ event: Event) { self.event = event }

    /// Nil for events that only a column, a lane or an explanation shows.
    package var topic: HeadlineTopic? { StageClaim.concerns(event) ? .stage : kind.topic }

    package var sort: Sort {
        switch event.kind {
        case .fact(.election(.roleChanged(let change))): .role(change.to)
        case .observed(.became(let role, _)): .role(role)
        case .fact(.leader(.commitAdvanced)): .stage(.committed)
        default: event.milestone.map(Sort.stage) ?? .other(event.kind.descriptor.name)
        }
    }

    /// For the first event of a move, whether a user or a script has acted on the cluster.
    var isAction: Bool { kind.isAction }

    /// Whether a move begins with it although its step number is that of the move before.
    var beginsMove: Bool { isAction || event.isByHand }

    /// Whether `s` passes it although History may list it.
    var isMinor: Bool { event.isMinor && !isAction }

    /// Whether it is worth a stop. A campaign is news when it begins, wherever its stop is.
    var endsStep: Bool { event.isByHand || isStory }

    private var isStory: Bool {
        guard !isMinor, event.milestone != .votesRequested else { return false }
        return event.milestone != nil || event.level == .story
    }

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

    /// For an event that ends a step, whether playback tells it.
    /// - Parameter hasWorkload: whether clients fill the log again and again.
    func isPlayed(hasWorkload: Bool) -> Bool {
        if event.isByHand, !isStory { return false }
        if kind.playing == .always || kind.playing == .never { return kind.playing == .always }
        if let stage = event.milestone {
            return stage.isPlayed && !(hasWorkload && stage.isAboutCompaction)
        }
        if case .client = event.kind, hasWorkload { return false }
        return kind.playing == .plainly
    }
}

extension Event {
    package var news: News { News(self) }
}

extension Milestone {
    fileprivate var isPlayed: Bool {
        switch self {
        case .commitReported, .voteLost, .forwardLost, .replied, .appliedByFollowers, .repaired,
            .compactionProposed, .truncated, .generating, .snapshotSent, .received, .loaded,
            .snapshotFailed:
            true
        default: false
        }
    }
}
