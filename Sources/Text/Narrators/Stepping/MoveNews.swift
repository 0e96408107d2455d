import RaftSim

/// The events of one move that are worth a stop at the story's level of detail.
struct MoveNews {
    private(set) var events: [Event] = []

    init(in move: [Event]) {
        var hasMinorEvent = false
        for event in move {
            let news: News = event.news
            hasMinorEvent = hasMinorEvent || news.isMinor
            if news.endsStep { events.append(event) }
        }
        if hasMinorEvent { events.removeAll { $0.kind.accompaniesVote } }
    }

    /// The one that the screen is about. Of equally important events, the last has the outcome.
    func subject(among isEligible: (Event) -> Bool = { _ in true }) -> Event? {
        guard !events.isEmpty else { return nil }
        return events.reversed().filter(isEligible).min { $0.news.rank < $1.news.rank }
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
