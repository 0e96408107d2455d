import RaftSim

/// A history row together with the events and rows around it, which can be searched for its cause
/// and its consequences.
package struct EventRowContext: Sendable {
    package let events: Window<Event>
    package let rows: Window<EventRow>
    /// The row's index in `rows`.
    package let rowIndex: Int
    /// Whether the events extend to the present moment.
    package let reachesPresent: Bool
    /// The index of an event that its row is about, whatever else is in it.
    package var subject: Int?

    package init(events: Window<Event>, rows: Window<EventRow>, place: Int, reachNow: Bool) {
        self.events = events
        self.rows = rows
        self.rowIndex = place
        self.reachesPresent = reachNow
    }

    package var row: EventRow { rows[rowIndex].about(subject) }
}

extension EventRowContext {
    /// Creates the context of a row for which only its own events are known.
    package init(alone row: EventRow, of all: BranchEvents.Events) {
        var events = Window<Event>()
        events.restart(at: row.events.lowerBound)
        for index in row.events { events.append(all[index]) }
        var rows = Window<EventRow>()
        rows.append(row)
        self.init(events: events, rows: rows, place: 0, reachNow: false)
    }
}

/// The moves around a story row, replayed because the history no longer holds their events.
package struct ReplayedEvents: Sendable {
    package let branch: BranchID
    package let key: RowKey
    package let context: EventRowContext

    /// How many moves are replayed before and after the row.
    private static let margin = (before: 1_024, after: 256)

    /// - Returns: nil if the row is not on the current branch.
    package init?(of key: RowKey, in history: History) {
        var events = Window<Event>()
        var moves: [Int] = []
        let start = max(0, key.move - 1 - ReplayedEvents.margin.before)
        var move = start
        history.forEachMove(of: history.current, from: start) { new in
            move += 1
            for event in new {
                events.append(event)
                moves.append(move)
            }
            return move < min(key.move + ReplayedEvents.margin.after, history.moves)
        }
        var list = EventList()
        list.follow(events, of: history)
        let index = list.rows.firstIndex { row in
            let first = row.events.lowerBound
            return moves[first] == key.move && events[first] == key.first
        }
        guard let index else { return nil }
        self.key = key
        branch = history.current
        context = EventRowContext(
            events: events, rows: list.rows, place: index, reachNow: false)
    }

}
