import RaftCore

/// Searching past events, including those that are no longer in memory.
extension History {
    /// An event, with the number of moves after which it had happened.
    public struct FoundEvent: Sendable {
        public let event: Event
        public let moves: Int

        public init(event: Event, moves: Int) {
            self.event = event
            self.moves = moves
        }
    }

    /// The last event on the current branch that satisfies `isWanted`; nil if there is none.
    ///
    /// The events in memory are searched first. Earlier ones are replayed from checkpoints, the
    /// latest stretch first.
    /// - Parameter end: how many moves of the branch are searched; nil searches up to the cursor.
    public func lastEvent(upTo end: Int? = nil, where isWanted: (Event) -> Bool) -> FoundEvent? {
        let end = min(end ?? moves, tipMoves)
        var rest = end
        if end <= moves {
            let past = events.indices.partitioningIndex { move(ofEvent: $0) > end }
            for index in (events.startIndex..<past).reversed() where isWanted(events[index]) {
                return FoundEvent(event: events[index], moves: move(ofEvent: index))
            }
            rest = min(end, firstMoveInMemory)
        }
        for copy in branch.checkpoints.reversed() where copy.moves < rest {
            var replay = branch.replay(from: copy.moves)
            var found: FoundEvent?
            while replay.moves < rest, replay.next() {
                if let event = replay.events.last(where: isWanted) {
                    found = FoundEvent(event: event, moves: replay.moves)
                }
            }
            if let found { return found }
            rest = copy.moves
        }
        return nil
    }

    /// The event with this number, however long before the cursor it happened; nil if there is
    /// none.
    public func event(numbered number: Int) -> FoundEvent? {
        if let index = events.index(ofNumber: number) {
            return FoundEvent(event: events[index], moves: move(ofEvent: index))
        }
        guard number > 0, number <= world.eventCount,
            let copy = branch.checkpoints.last(where: { $0.world.eventCount < number })
        else { return nil }
        var replay = branch.replay(from: copy.moves)
        while replay.moves < moves, replay.next() {
            guard let last = replay.events.last, last.number >= number else { continue }
            return replay.events.first { $0.number == number }
                .map { FoundEvent(event: $0, moves: replay.moves) }
        }
        return nil
    }

    /// Every event from move `start` up to the cursor, oldest first.
    public func pastEvents(from start: Int) -> Window<Event> {
        guard start < firstMoveInMemory else { return events }
        var gathered = Window<Event>()
        var replay = branch.replay(from: max(0, start))
        replay.fastForward(to: max(0, start))
        while replay.moves < moves, replay.next() {
            for event in replay.events { gathered.append(event) }
        }
        return gathered
    }

    /// How many moves come before the first event in memory.
    private var firstMoveInMemory: Int {
        events.isEmpty ? moves : max(0, move(ofEvent: events.startIndex) - 1)
    }

    /// The first move whose events are all in memory; nil if there is none.
    public var firstMoveInFull: Int? {
        events.isEmpty ? nil : move(ofEvent: events.startIndex)
    }

    /// The world of a branch at `time`, or at the branch's tip if that is earlier.
    /// - Returns: nil if the branch no longer exists.
    public func world(of id: BranchID, at time: VirtualTime) -> Simulation? {
        guard let branch = branch(id) else { return nil }
        let copy = branch.checkpoints.last { $0.world.now <= time } ?? branch.checkpoints.first
        var replay = branch.replay(from: copy?.moves ?? 0)
        replay.go(to: time)
        return replay.world
    }

    /// Replays a branch move by move, from after move `start` to its tip.
    /// - Parameter body: receives the events of each move, and returns false to stop.
    public func forEachMove(of id: BranchID, from start: Int, _ body: ([Event]) -> Bool) {
        guard let branch = branch(id) else { return }
        var replay = branch.replay(from: start)
        replay.fastForward(to: start)
        while replay.moves < branch.tip.moves, replay.next() {
            guard body(replay.events) else { return }
        }
    }
}
