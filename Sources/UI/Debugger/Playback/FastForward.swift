import Narrators
import RaftSim

/// Keeps playback from spending more than three seconds on a stretch in which nothing happens.
///
/// After `patience`, it looks ahead for the next event and gets there within `duration`. If only
/// heartbeats follow, there is nothing to get to, and the speed stays as it is.
struct FastForward: Sendable {
    /// The virtual microseconds that are being crossed within `duration`; 0 at the usual speed.
    private(set) var span = 0
    /// Real microseconds since something happened.
    private var waited = 0
    /// The time up to which it has looked ahead.
    private var seen: VirtualTime?
    /// Where playback left the cursor. If it is elsewhere, the user has acted or jumped.
    private var place: Place?

    /// Both in real microseconds.
    private static let patience = 1_000_000
    static let duration = 1_400_000
    /// How many moves it looks ahead.
    private static let moves = 2_000...100_000

    /// Decides on the speed for the next move.
    /// - Parameters:
    ///   - limit: a move that ends the stretch anyway, such as the next caption's.
    ///   - isBlind: whether the future is up to attached code, and so cannot be forecast.
    mutating func plan(_ history: History, _ playback: Playback, upTo limit: Int, isBlind: Bool) {
        if place != history.place { self = FastForward() }
        let now = history.world.now
        guard waited >= Self.patience, seen.map({ now > $0 }) ?? true else { return }
        let (options, flights) = (history.world.options, history.world.network.flights)
        guard !isBlind else {
            // An election is due, and the labs' timeouts are about a second at most.
            return span = flights.isEmpty && !history.world.leaderReachesMajority ? 1_000_000 : 0
        }
        let horizon =
            (flights.map(\.arrivesAt).max() ?? now) + options.tick * (2 * options.election)
        let (start, tip) = (history.moves, history.tipMoves)
        var (move, end, isFound) = (start, now, false)
        history.forecast(limit: Self.moves.upperBound) { events in
            (move, end) = (move + 1, events.last?.time ?? end)
            isFound = move >= limit || events.contains { $0.isNews(playback.detail, options.rules) }
            return !isFound && (end <= horizon || move < max(tip, start + Self.moves.lowerBound))
        }
        // A user who has slowed playback down wants to see the messages travel.
        let isWatched =
            playback.speed != .auto && !flights.isEmpty
            && end < now + options.tick * options.heartbeat
        seen = end
        span = (isFound || move < tip) && !isWatched ? end.microseconds - now.microseconds : 0
    }

    /// Counts the real time of a move, or starts over if one of its events is news.
    mutating func note(_ microseconds: Int, since event: Int, _ history: History, _ detail: Detail)
    {
        let new = history.events.suffix(max(0, history.events.endIndex - event))
        waited += microseconds
        if new.contains(where: { $0.isNews(detail, history.world.options.rules) }) {
            self = FastForward()
        }
        place = history.place
    }
}

extension Event {
    /// Whether a viewer at this level of detail sees something happen.
    fileprivate func isNews(_ detail: Detail, _ rules: RuleSet) -> Bool {
        switch kind {
        case _ where milestone?.replacesEarlierNews == false: true
        // A leader finds this again with every heartbeat.
        case .fact(.leader(.commitHeldBack)): false
        case .transfer: !kind.isIdle(under: rules)
        default: kind.level ?? .phases <= detail && !kind.isIdle(under: rules)
        }
    }
}
