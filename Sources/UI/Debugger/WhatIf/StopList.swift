import Narrators
import RaftSim

/// The stops of a branch after a fork, each with its news, for finding them on another branch.
struct StopList: Sendable {
    /// The moment right after a move.
    struct Point: Equatable, Sendable {
        let moves: Int
        let time: VirtualTime
    }

    struct Stop: Sendable {
        /// What the headline tells there.
        let subject: StopNews
        /// What else its moves have to tell.
        let otherNews: [StopNews]
        /// The move with the news. The stop itself may come a few moves later.
        let start: Point
        let end: Point

        func tells(_ news: StopNews) -> Bool {
            news.isTold(by: subject) || otherNews.contains(where: news.isTold)
        }

        func distance(to other: Stop) -> Microseconds {
            abs(start.time.microseconds - other.start.time.microseconds)
        }
    }

    private(set) var stops: [Stop] = []

    /// The screen waits while the list is made, so it ends after this many moves.
    private static let mostMoves = 100_000
    /// How many election timeouts it looks beyond the tip, as a comparison does.
    private static let timeoutsAhead = 10

    /// Lists the stops of the current branch, and those that a simulation would have after its tip.
    init(of history: History, after fork: Int) {
        var walk: History = history.unlimited(on: history.current)
        let options: Options = walk.world.options
        let horizon: VirtualTime =
            walk.world.now + options.tick * (options.election * Self.timeoutsAhead)
        walk.go(toMove: fork)
        var finder = StopFinder(.stages, in: walk.world, after: fork)
        var moves: [[Event]] = []
        var listed = 0
        func listNewStops() {
            for stop in finder.stops[listed...] {
                add(stop, after: moves.prefix(stop.moves - fork), in: walk.world)
            }
            listed = finder.stops.count
        }
        while moves.count < Self.mostMoves {
            let looksAhead: Bool = !walk.world.isObserved && walk.world.now < horizon
            guard !walk.isAtTip || looksAhead, walk.stepForward() else { break }
            let events = Array(walk.events[walk.lastMove])
            moves.append(events)
            finder.read(events)
            listNewStops()
        }
        finder.finish()
        listNewStops()
    }

    /// The stop in another list that has the news of one of these stops. News may repeat, so that
    /// is the nearest in time, unless it is nearer to another repetition.
    func counterpart(of stop: Stop, in other: StopList) -> Stop? {
        let repetitions: [Stop] = stops.filter { $0.tells(stop.subject) }
        return other.stops.filter { candidate in
            candidate.tells(stop.subject)
                && !repetitions.contains {
                    candidate.distance(to: $0) < candidate.distance(to: stop)
                }
        }.min { $0.distance(to: stop) < $1.distance(to: stop) }
    }

    /// - Parameter moves: the events of each move up to the stop.
    private mutating func add(
        _ stop: StepStop, after moves: ArraySlice<[Event]>, in world: Simulation
    ) {
        let newest = moves.reversed().joined()
        let event: Event = newest.first { $0.number == stop.newsNumber } ?? stop.event
        let first: Int? = moves.lastIndex { $0.contains { $0.number == event.number } }
        guard let first, let time = moves.last?.last?.time else { return }
        let start = Point(moves: stop.moves - (moves.endIndex - 1 - first), time: event.time)
        let end = Point(moves: stop.moves, time: time)
        guard !stop.isLastChange else {
            // Which change comes last is chance, so such a stop is known by the news before it.
            guard let news = stops.last?.subject.aftermath else { return }
            return stops.append(Stop(subject: news, otherNews: [], start: start, end: end))
        }
        let others: [Event] = moves[first...].joined().filter {
            $0.number != event.number && ($0.milestone != nil || $0.level == .story)
        }
        stops.append(
            Stop(
                subject: StopNews(event, in: world),
                otherNews: others.map { StopNews($0, in: world) }, start: start, end: end))
    }
}
