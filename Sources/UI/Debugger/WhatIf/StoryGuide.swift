import Narrators
import RaftSim

/// Finds on a replay the moment at which a line of the original story stood.
///
/// A line waits for the last stop that its author had seen since the previous action, and then for
/// its old delay. A line that was made while the cluster was at rest waits for rest.
struct StoryGuide: Sendable {
    typealias Point = StopList.Point

    /// Where a line stood in the original.
    struct Anchor: Sendable {
        let point: Point
        fileprivate let stop: StopList.Stop?
        /// How many earlier stops since the previous action had the same news.
        fileprivate let repetitions: Int
        /// How long the cluster had been at rest; nil if a change was due.
        let rest: Duration?
    }

    /// Where the replay has to go: past `point`, and then on for `delay`.
    struct Target: Sendable {
        let point: Point
        var delay = Duration.zero
        /// Whether `point` is the line's own stop, or the last change before its rest.
        var isAtStop = false
        /// The original's event that the replay has waited for in vain.
        var missed: Event?
    }

    private let original: StopList
    /// The previous action, or the edit, in both branches.
    private var start: (old: Point, new: Point)
    /// The previous line in the original; nil right after the edit.
    private var previous: Point?
    /// The event that the previous line has missed. The other lines of its moment miss it too.
    private var lastMissed: Event?
    /// What follows `start` in the replay, unless another action intervenes.
    private var ahead: StopList?

    /// A stop may come this many of the shortest election timeouts later than it did.
    private static let patience = 3

    /// - Parameter start: the moments right after the edited action, or where there is none.
    init(to source: History, from start: (old: Point, new: Point)) {
        self.start = start
        let lull: Duration = StopFinder(.stages, in: source.world, after: 0).lull
        original = StopList(
            of: source, after: start.old.moves, until: source.branch.tip.time + lull)
    }

    /// Whether it knows the stops up to the original's end.
    var isComplete: Bool { original.isComplete }

    func isRightAfterAction(_ anchor: Anchor) -> Bool {
        previous != nil && anchor.point == start.old
    }

    /// - Parameter world: the original cluster at that point.
    func anchor(at point: Point, in world: Simulation) -> Anchor {
        let seen: [StopList.Stop] =
            point.moves > original.lastMove
            ? []
            : original.stops.filter {
                $0.start.moves > start.old.moves && $0.start.moves <= point.moves
            }
        let lastChange: VirtualTime =
            original.changes.last { $0.point.moves <= point.moves }?.point.time ?? .start
        let isAtRest: Bool = point.moves <= original.lastMove && world.isAtRest(at: point.time)
        return Anchor(
            point: point, stop: seen.last,
            repetitions: seen.dropLast().count { $0.tells(seen[seen.count - 1].subject) },
            rest: isAtRest ? point.time.elapsed(since: max(lastChange, start.old.time)) : nil)
    }

    /// - Parameter here: where the replay was at the previous line.
    mutating func target(of anchor: Anchor, from here: Point, in replay: History) -> Target {
        if anchor.point == previous { return Target(point: here, missed: lastMissed) }
        let delay: Duration = anchor.point.time.elapsed(since: (previous ?? start.old).time)
        var target = Target(point: here, delay: delay)
        guard anchor.stop != nil || anchor.rest != nil else { return target }
        let options: Options = replay.world.options
        let latest: VirtualTime =
            here.time + delay + options.tick * (options.election * Self.patience)
        let list: StopList = stops(until: latest, in: replay)
        var reached: Point = start.new
        if let old = anchor.stop {
            let same = list.stops.filter { $0.start.time <= latest && $0.tells(old.subject) }
            guard let new = same.prefix(anchor.repetitions + 1).last else {
                target.missed = old.event
                return target
            }
            target = Self.target(at: anchor.point, after: old, movedTo: new)
            reached = new.start
        }
        guard let rest = anchor.rest else { return target }
        return Target(
            point: list.lastChange(following: reached), delay: rest, isAtStop: rest == .zero)
    }

    mutating func pass(lineAt point: Point, missing event: Event?) {
        previous = point
        lastMissed = event
    }

    /// - Parameters: the moments right after an action, in the original and in the replay.
    mutating func passAction(at old: Point, _ new: Point) {
        start = (old, new)
        pass(lineAt: old, missing: nil)
        ahead = nil
    }

    private static func target(
        at point: Point, after old: StopList.Stop, movedTo new: StopList.Stop
    )
        -> Target
    {
        let isPastEnd: Bool = point.moves >= old.end.moves
        let (from, to) = isPastEnd ? (old.end, new.end) : (old.start, new.start)
        return Target(
            point: to, delay: point.time.elapsed(since: from.time), isAtStop: point == from)
    }

    private mutating func stops(until time: VirtualTime, in replay: History) -> StopList {
        if let ahead, ahead.horizon >= time, !replay.world.isObserved { return ahead }
        // The next lines will ask for a little more.
        let margin: Duration = time.elapsed(since: start.new.time)
        let list = StopList(of: replay, after: start.new.moves, until: time + margin)
        ahead = list
        return list
    }
}

extension Simulation {
    /// Whether no node changes during the lull that begins at a time. Attached code can't tell.
    fileprivate func isAtRest(at time: VirtualTime) -> Bool {
        guard !isObserved else { return false }
        let end: VirtualTime = time + StopFinder(.stages, in: self, after: 0).lull
        var future: Simulation = self
        future.setRecording(true)
        var events: [Event] = []
        while let next = future.nextStepTime(), next <= end, future.step(into: &events) {
            if events.contains(where: { $0.changesNode }) { return false }
            events.removeAll(keepingCapacity: true)
        }
        return true
    }
}

extension History {
    var point: StopList.Point { StopList.Point(moves: moves, time: world.now) }
}
