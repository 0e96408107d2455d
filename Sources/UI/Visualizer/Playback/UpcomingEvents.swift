import RaftSim
import Narrators

/// What will happen next if nothing is changed, as rows of the history.
package struct UpcomingEvents: Sendable {
    let events: Window<Event>
    /// The rows at the requested level of detail, as many as there is room for.
    let rows: [EventRow]
    /// The rows at every level of detail.
    let allRows: Window<EventRow>
    /// The time of the last event that was looked at.
    let horizon: VirtualTime
    /// The simulated future, which the next forecast can reuse.
    let outlook: Outlook
    private let detail: Detail
    /// How many rows there was room for.
    private let count: Int

    /// The maximum number of moves that a forecast looks ahead.
    private static let moveLimit = 200

    /// - Parameters:
    ///   - latest: the rows up to the cursor.
    ///   - count: how many rows there is room for.
    ///   - old: the outlook of the previous forecast, most of which may be reusable.
    init(
        _ history: History, _ latest: EventList, detail: Detail, count: Int,
        after old: consuming Outlook? = nil
    ) {
        self.detail = detail
        self.count = count
        // Whether a row is shown depends on the story before it, so begin with its last rows.
        let lastRows = latest.rows.indices.suffix(512).filter { latest.rows[$0].level == .story }
            .suffix(16).flatMap { latest.rows[$0].events }
        let past: [Event] = history.events.recentAdoptions + lastRows.map { history.events[$0] }
        var events = Window<Event>()
        events.restart(at: -past.count)
        for event in past { events.append(event) }
        var story = EventList()
        story.follow(events, version: 1)
        let first = story.rows.endIndex
        // Rows that get no more events, and how many of them are shown.
        var finished = first
        var shown = 0
        var outlook = Outlook(history, after: old)
        let journal = history.journal
        outlook.look(limit: UpcomingEvents.moveLimit) { move in
            for event in move { events.append(event) }
            story.follow(events, journal: journal, version: 1)
            // A fact of a later move may still raise the last row to this level.
            while finished < story.rows.endIndex - 1 {
                if story.rows[finished].level <= detail { shown += 1 }
                finished += 1
            }
            let isLastShown = finished < story.rows.endIndex && story.rows[finished].level <= detail
            return shown + (isLastShown ? 1 : 0) <= count
        }
        self.outlook = outlook
        var future = story.rows
        future.forget(before: first)
        events.forget(before: 0)
        (self.events, allRows) = (events, future)
        horizon = events.last?.time ?? history.world.now
        rows = future.indices.filter { future[$0].level <= detail }.prefix(count).map { future[$0] }
    }

    /// What to say in place of the rows, if there are none at this level of detail.
    func summary(under rules: RuleSet, _ l10n: Localizer) -> String {
        let isIdle: Bool = events.allSatisfy { $0.kind.isIdle(under: rules) }
        return l10n.say(
            isIdle ? "linear.nothingButTimersAnd" : "linear.onlyDetailsUpTo",
            ["time": l10n.time(horizon)])
    }

    /// Whether the forecast is still valid for this moment, level of detail and row count.
    func isValid(for history: History, detail: Detail, count: Int) -> Bool {
        outlook.holds(for: history) && self.detail == detail && self.count == count
    }
}
