import RaftSim

/// A place at which a step ends.
package struct StepStop: Sendable {
    /// How many moves have been made there.
    package internal(set) var moves: Int
    package let event: Event
    /// Whether it has no news of its own, but is the last change before a lull or an action.
    package internal(set) var isLastChange = false

    /// The number of the event with the news. A campaign's requests stand for its start.
    package var newsNumber: Int { event.milestone == .votesRequested ? event.cause : event.number }

    /// The index of the event that says best what the step has done; nil if `events` lacks it.
    package func subject(in events: Window<Event>) -> Int? {
        // A look ahead may begin between a campaign's start and its requests.
        let found: Int? = events.index(ofNumber: newsNumber) ?? events.index(ofNumber: event.number)
        guard let index = found else { return nil }
        guard isLastChange else { return index }
        return events[...index].lastIndex { $0.node == event.node && $0.kind.describesChange }
            ?? index
    }
}

extension Event.Kind {
    /// Whether its sentence says how a node changes, which those of a timer or an Advance don't.
    fileprivate var describesChange: Bool {
        switch self {
        case .loop(.applied), .loop(.persisted), .fact(.leader(.acknowledged)), .fact(.follower),
            .fact(.election(.roleChanged)), .network(.delivered), .observed:
            true
        default: false
        }
    }
}
