import RaftSim

/// What every view is about while the cursor is at a stop: the headline tells its event, History
/// marks it, Why explains it, and its campaign has a ballot column.
package struct StopSubject: Sendable {
    package let event: Event
    /// The event, unless it is merely the last change before a lull. The headline then sums up.
    package let news: Event?
    /// The ID of the campaign that the event belongs to.
    package let campaign: Int?

    /// - Returns: nil if the cursor is not at a stop.
    package init?(in history: History) {
        if let delivery = DeliveryClaim(in: history.world, history.events) {
            event = delivery.event
            news = event
        } else if let stop = history.stopAtCursor, let index = stop.subject(in: history.events) {
            event = history.events[index]
            news = stop.isLastChange ? nil : event
        } else if let drop = history.dropAtCursor {
            event = drop
            news = drop
        } else {
            return nil
        }
        campaign = event.candidate.flatMap { history.world.campaigns.latest(of: $0)?.id }
    }
}

extension History {
    /// The loss of a message that the last move has dropped by hand. `s` passes most such moves,
    /// but the user who has just made one expects to read about it.
    fileprivate var dropAtCursor: Event? {
        guard !world.isObserved, moves > 0, let trigger = events(ofMove: moves).first else {
            return nil
        }
        return trigger.lostMessage?.reason == .dropped && trigger.time == world.now ? trigger : nil
    }
}

extension Event {
    /// The node whose campaign it is about.
    package var candidate: NodeID? {
        if let answer = voteAnswer { return answer.candidate }
        if let lost = lostMessage { return lost.to }
        if let change = roleChange, change.isStepDown { return change.cause }
        return switch kind {
        case .observed(.voted(let candidate, _)): candidate
        case .fact(.election), .observed(.became): node
        default: nil
        }
    }
}
