import RaftSim

/// What made a row of the history happen.
package struct WhyCause: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case message(Int, MessageKind, from: NodeID)
        case request(Int)
        /// A timer expired because nothing had reset it.
        case timer
        /// Something that the same node, or the network, did before.
        case earlier
        /// The user, a script or the fault plan did it.
        case outside
    }

    package let kind: Kind
    /// The causing event. For a message, this is what made the sender create it.
    package var event: Event?
    /// The event in which the message was sent, which may be later than `event`.
    package var sent: Event?

}

/// Finds causes by following the `cause` numbers of events.
package struct CauseFinder {
    private let find: (Int) -> Event?

    /// - Parameter find: returns the event with a given number, or nil if it is not available.
    package init(_ find: @escaping (Int) -> Event?) { self.find = find }

    package init(events: Window<Event>) { self.init { events.event(numbered: $0) } }

    /// The cause of a row's headline: the first event in its chain of causes outside the row.
    package func cause(of row: EventRow, in events: some EventCollection) -> WhyCause {
        let numbers = events.numbers(of: row)
        var event = events[row.headline]
        if let decision = decision(behind: event) {
            guard numbers.contains(decision.number) else {
                return WhyCause(kind: .earlier, event: decision)
            }
            event = decision
        }
        while numbers.contains(event.cause),
            let next = row.events.lazy.map({ events[$0] }).first(where: {
                $0.number == event.cause
            })
        {
            event = next
        }
        return cause(of: event)
    }

    package func cause(of event: Event) -> WhyCause {
        if let decision = decision(behind: event) {
            return WhyCause(kind: .earlier, event: decision)
        }
        let isTimeout = event.kind.isElectionTimeout
        guard event.cause > 0 else { return WhyCause(kind: isTimeout ? .timer : .outside) }
        guard let cause = find(event.cause) else { return WhyCause(kind: .earlier) }
        // Whatever reset the timer last, the cause is the silence since then.
        if isTimeout { return WhyCause(kind: .timer, event: cause) }
        if let transit = event.transit, cause.kind.sendsMessage {
            return message(transit, sentWith: cause)
        }
        // A message that was queued until the end of a round has its arrival as the cause.
        if !cause.kind.isLoss, let transit = cause.transit, let sent = find(cause.cause) {
            return message(transit, sentWith: sent)
        }
        // A crash, too, ends requests.
        if let request = cause.kind.request {
            return WhyCause(kind: .request(request), event: cause)
        }
        return WhyCause(kind: .earlier, event: cause)
    }

    /// How many events to search backward for a deciding event.
    private static let searchLimit = 128

    /// The event that decided an outcome which is only noticed later, when a node gets to it: a
    /// split vote, or the need to generate a snapshot.
    private func decision(behind event: Event) -> Event? {
        switch event.kind {
        case .termLost, .store(.generationStarted): break
        default: return nil
        }
        for number in (max(1, event.number - CauseFinder.searchLimit)..<event.number).reversed() {
            guard let former = find(number) else { return nil }
            let isThere = event.node == .none || event.node == former.node
            if isThere, former.decides(on: event.kind) { return former }
        }
        return nil
    }

    private func message(
        _ transit: (number: Int, kind: MessageKind, from: NodeID), sentWith event: Event
    ) -> WhyCause {
        var sent = event
        // Trace a duplicate back to the original message.
        while case .network(.duplicated) = sent.kind, let original = find(sent.cause) {
            sent = original
        }
        return WhyCause(
            kind: .message(transit.number, transit.kind, from: transit.from),
            event: find(sent.cause) ?? sent,
            sent: sent)
    }
}

extension EventCollection {
    /// The range of event numbers from a row's first event to its last.
    package func numbers(of row: EventRow) -> ClosedRange<Int> {
        self[row.events.lowerBound].number...self[row.events.upperBound - 1].number
    }

    /// The indexes of a row's events that go back to the same recorded cause as its headline. A row
    /// may have others, because a node handles its whole queue in one round.
    package func related(in row: EventRow) -> [Int] {
        var origins: [Int: Int] = [:]
        for index in row.events {
            origins[self[index].number] = origins[self[index].cause] ?? self[index].cause
        }
        let origin = origins[self[row.headline].number]
        return row.events.filter { origins[self[$0].number] == origin }
    }
}

extension EventRow {
    /// The same row, about one of its events that another row names as its cause. A node handles
    /// its whole queue in one row, so that event may have nothing to do with the headline.
    package func focused(onEventNumbered number: Int?, in all: Window<Event>) -> EventRow {
        guard let index = number.flatMap(all.index), events.contains(index),
            all[index].kind.isFact || !all.related(in: self).contains(index)
        else { return self }
        var row = self
        row.headline = index
        return row
    }
}

extension Event {
    /// The message that this event delivers or loses. A loss may be caused by a cut or a crash.
    var transit: (number: Int, kind: MessageKind, from: NodeID)? {
        switch kind {
        case .network(.delivered(let number, let kind, let from)): (number, kind, from)
        case .transfer(.chunkDelivered(let number, _, _, let from)): (number, .snapshot, from)
        default: lostMessage.map { ($0.number, $0.kind, $0.from) }
        }
    }

    /// Whether this event can have decided `later`, an outcome that is only noticed afterward.
    fileprivate func decides(on later: Event.Kind) -> Bool {
        guard case .termLost(let term, _) = later else {
            if case .fact(.snapshot(.snapshotUnavailable)) = kind { return true }
            return false
        }
        if let lost = lostMessage { return lost.kind == .vote || lost.kind == .voteResponse }
        if let answer = voteAnswer {
            return answer.term == term && !answer.isPreVote && answer.verdict != .ignored
        }
        if let count = voteCount {
            return count.term == term && !count.isPreVote && !count.isGranted
        }
        if let change = roleChange {
            return change.term == term && change.to == .candidate
                || change.oldTerm <= term && change.term > term
        }
        if case .order(.crashed) = kind { return true }
        return false
    }
}

extension Event.Kind {
    package var isElectionTimeout: Bool {
        if case .timer(.electionTimedOut) = self { true } else { false }
    }

    /// The follower that needs a snapshot in this event.
    package var snapshotReceiver: NodeID? {
        switch self {
        case .fact(.snapshot(.snapshotChosen(let peer, _, _, _))),
            .fact(.snapshot(.snapshotUnavailable(let peer, _, _))),
            .transfer(.transferStarted(_, let peer, _, _)), .network(.sent(_, .snapshot, let peer)):
            peer
        default: nil
        }
    }

    /// Whether it changes options or a link's faults. The event doesn't say which.
    package var changesSettings: Bool {
        if case .network(.linkFaultsChanged) = self {
            true
        } else {
            self == .order(.optionsChanged)
        }
    }

    fileprivate var isLoss: Bool {
        if case .network(.lost) = self { true } else { false }
    }

    fileprivate var sendsMessage: Bool {
        switch self {
        case .network(.sent), .network(.duplicated), .transfer(.chunkSent), .transfer(.replySent):
            true
        default: false
        }
    }

    /// The request that this event belongs to.
    fileprivate var request: Int? {
        switch self {
        case .client(.clientSent(_, let request, _, _)),
            .client(.requestArrived(let request, _)), .client(.clientTimedOut(_, let request, _)),
            .client(.requestProposed(let request, _)), .client(.answered(let request, _)),
            .client(.clientAnswered(_, let request, _)):
            request
        default: nil
        }
    }
}
