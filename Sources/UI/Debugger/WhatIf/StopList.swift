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
        let event: Event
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
    }

    /// A move that changes a node.
    struct Change: Sendable {
        let point: Point
        /// Whether a timer has caused it, and not the change before it.
        let isTimeout: Bool
    }

    private(set) var stops: [Stop] = []
    private(set) var changes: [Change] = []
    let horizon: VirtualTime
    /// The last move that it has read.
    private(set) var lastMove: Int
    private(set) var isComplete = true
    private let lull: Duration

    /// The screen waits while the list is made, so it ends after this many moves.
    private static let mostMoves = 100_000

    /// Lists the stops of the current branch, and those that a simulation would have after its tip.
    init(
        of history: History, after start: Int, until horizon: VirtualTime,
        to target: StepTarget = .stages
    ) {
        var walk: History = history.unlimited(on: history.current)
        walk.go(toMove: start)
        var finder = StopFinder(target, in: walk.world, after: start)
        self.horizon = horizon
        lastMove = start
        lull = finder.lull
        var moves: [[Event]] = []
        var listed = 0
        func listNewStops() {
            for stop in finder.stops[listed...] where !stop.isLastChange {
                add(stop, after: moves.prefix(stop.moves - start), in: walk.world)
            }
            listed = finder.stops.count
        }
        while moves.count < Self.mostMoves {
            let looksAhead: Bool = !walk.world.isObserved && walk.world.now < horizon
            guard !walk.isAtTip || looksAhead, walk.stepForward() else { break }
            let events = Array(walk.events[walk.lastMove])
            moves.append(events)
            if let change = events.last(where: { $0.changesNode }) {
                let point = Point(moves: walk.moves, time: change.time)
                changes.append(Change(point: point, isTimeout: events[0].kind.isElectionTimeout))
            }
            finder.read(events)
            listNewStops()
        }
        finder.finish()
        listNewStops()
        lastMove = walk.moves
        isComplete = moves.count < Self.mostMoves
    }

    /// Where the changes that follow a point come to rest.
    func lastChange(following point: Point) -> Point {
        var last: Point = point
        for change in changes where change.point.moves > point.moves {
            guard change.point.time <= last.time + lull, !change.isTimeout else { break }
            last = change.point
        }
        return last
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
        let others: [Event] = moves[first...].joined().filter {
            $0.number != event.number && ($0.milestone != nil || $0.level == .story)
        }
        // A leader's first commit tells of its no-op, even if it names an inserted write.
        let isFirstCommit: Bool =
            event.commitAdvance.map { world.state(of: event.node).term(at: $0.oldIndex) != $0.term }
            ?? false
        let noOp: [StopNews] = isFirstCommit ? [StopNews(event, naming: [])] : []
        stops.append(
            Stop(
                event: event, subject: StopNews(event, in: world),
                otherNews: others.map { StopNews($0, in: world) } + noOp, start: start, end: end))
    }
}
