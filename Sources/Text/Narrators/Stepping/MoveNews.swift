import RaftSim

/// The events of one move that are worth a stop at the story's level of detail.
struct MoveNews {
    private(set) var events: [Event] = []

    init(in move: [Event]) {
        var hasMinorEvent = false
        for event in move {
            if event.isMinor, !event.isUsersAction {
                hasMinorEvent = true
            } else if event.milestone != nil || event.level == .story {
                events.append(event)
            }
        }
        if hasMinorEvent { events.removeAll { $0.kind.accompaniesVote } }
    }

    /// The one that the screen is about. Of equally important events, the last has the outcome.
    func subject(among isEligible: (Event) -> Bool = { _ in true }) -> Event? {
        guard !events.isEmpty else { return nil }
        return events.reversed().filter(isEligible).min { $0.importance < $1.importance }
    }
}

extension Event {
    /// How well an event sums up its move, the best first.
    fileprivate enum Importance: Comparable {
        case violation
        /// A role or a fault outranks the votes that come with it.
        case upheaval(rank: Int)
        case decidingVote
        case news(rank: Int)
        case stage
        /// A candidate gives up because of something that says more, such as a vote for its rival.
        case withdrawal
        case other
    }

    fileprivate var importance: Importance {
        if kind.isViolation || kind.finding != nil { return .violation }
        if milestone == .voteGranted { return .decidingVote }
        guard let topic = HeadlineTopic(self) else { return milestone == nil ? .other : .stage }
        if topic == .givesUp || topic == .followsAnother { return .withdrawal }
        if topic == .stage, milestone == nil { return .stage }
        let isUpheaval: Bool = topic.rawValue <= HeadlineTopic.termLost.rawValue
        return isUpheaval ? .upheaval(rank: topic.rawValue) : .news(rank: topic.rawValue)
    }
}

extension Event.Kind {
    /// Whether a node that answers a vote request, or loses, has this event as a matter of course.
    fileprivate var accompaniesVote: Bool {
        switch self {
        case .observed(.voted), .observed(.became(.follower, _)): true
        case .fact(.election(.roleChanged(let change))):
            change.from == .follower && change.to == .follower
        default: false
        }
    }
}
