import RaftSim

/// A place at which a step ends.
package struct StepStop: Sendable {
    /// How many moves have been made there.
    package internal(set) var moves: Int
    package let event: Event
    /// Whether it has no news of its own, but is the last change before a lull or an action.
    package internal(set) var isLastChange = false

    /// The index of the event that says best what the step has done; nil if `events` lacks it.
    package func subject(in events: Window<Event>) -> Int? {
        guard let index = events.index(ofNumber: event.number) else { return nil }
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
