import Localization
import Narrators
import RaftSim

/// What will happen next if nothing is changed, as rows of the history.
package struct UpcomingEvents: Sendable {
    package let events: Window<Event>
    /// A row for each of the next steps, as many as there is room for.
    package let rows: [EventRow]
    /// The rows at every level of detail.
    package let allRows: Window<EventRow>
    /// The time up to which no step ends, if there are no rows.
    package let horizon: VirtualTime
    /// The simulated future, which the next forecast can reuse.
    let outlook: Outlook
    /// Whether nothing at all follows `events`.
    private let hasEnded: Bool
    private let detail: Detail
    /// How many rows there was room for.
    private let count: Int

    /// How many moves a forecast looks ahead. It is made for every key, so this must be few.
    private static let usualMoves = 200
    /// The same while the nodes are busy, and the end of the next step is not in sight.
    private static let mostMoves = 4_000

    /// - Parameters:
    ///   - count: how many rows there is room for.
    ///   - old: the outlook of the previous forecast, most of which may be reusable.
    package init(
        _ history: History, detail: Detail, count: Int, after old: consuming Outlook? = nil
    ) {
        self.detail = detail
        self.count = count
        let (start, rules) = (history.moves, history.world.options.rules)
        var finder = StopFinder(StepTarget(detail), in: history.world, after: start)
        var events = Window<Event>()
        var outlook = Outlook(history, after: old)
        var end = start + Self.usualMoves
        var wantsMore = true
        var shownMoves = 0
        outlook.look(limit: Self.mostMoves) { move in
            for event in move { events.append(event) }
            finder.read(move)
            if finder.stops.isEmpty,
                finder.undecided != nil || move.contains(where: { $0.isActivity(under: rules) })
            {
                end = min(finder.moves + Self.usualMoves, start + Self.mostMoves)
            }
            // Why looks for consequences among the rows that History would show.
            if shownMoves <= count, StepTarget.rows(detail).news(in: move) != nil {
                shownMoves += 1
            }
            wantsMore = (finder.stops.count < count || shownMoves <= count) && finder.moves < end
            return wantsMore
        }
        hasEnded = wantsMore
        if hasEnded { finder.finish() }
        var list = EventList()
        list.follow(events, of: history)
        self.outlook = outlook
        self.events = events
        allRows = list.rows
        horizon = (finder.undecided?.event ?? events.last)?.time ?? history.world.now
        rows =
            detail == .story
            ? finder.stops.prefix(count).compactMap { list.row(for: $0, in: events) }
            : Array(
                list.rows.lazy.filter {
                    StepTarget(detail).news(in: Array(events[$0.events])) != nil
                }
                .prefix(count))
    }

    /// What to say in place of the rows, if there are none; nil if the nodes are busy with details.
    package func summary(under rules: RuleSet, _ l10n: Localizer) -> String? {
        if hasEnded, events.isEmpty { return l10n.say("notice.nothingHappens") }
        let isIdle = !hasEnded && events.allSatisfy { $0.kind.isIdle(under: rules) }
        return isIdle ? l10n.say("linear.nothingButTimersAnd", "time" => l10n.time(horizon)) : nil
    }

    /// Whether the forecast is still valid for this moment, level of detail and row count.
    func isValid(for history: History, detail: Detail, count: Int) -> Bool {
        outlook.holds(for: history) && self.detail == detail && self.count == count
    }
}

extension EventList {
    /// The row that says what a step leads to, even if the story has no row there.
    fileprivate func row(for stop: StepStop, in events: Window<Event>) -> EventRow? {
        guard let index = stop.subject(in: events) else { return nil }
        guard var row = rows.first(where: { $0.events.contains(index) }) else { return nil }
        row.headline = index
        return row
    }
}
