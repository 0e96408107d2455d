import RaftCore

/// Inspecting other points in the history without moving the cursor.
extension History {
    /// The world at `place`, replayed from the nearest checkpoint.
    public func world(at place: Place) -> Simulation? {
        guard let branch = branch(place.branch) else { return nil }
        let target = max(0, min(place.moves, branch.tip.moves))
        var replay = branch.id == current ? replay(to: target) : branch.replay(from: target)
        replay.fastForward(to: target)
        replay.advanceClockAtTip()
        return replay.world
    }

    /// The first move count from `start` on at which `holds` is true; nil if it never is on this
    /// branch.
    /// - Parameters:
    ///   - limit: the maximum number of moves to examine.
    ///   - holds: receives the world, and the counts of messages sent before its last move.
    public func firstMove(
        of id: BranchID, from start: Int, limit: Int = .max,
        where holds: (borrowing Simulation, SentCounts) -> Bool
    ) -> Int? {
        guard let branch = branch(id), start <= branch.tip.moves else { return nil }
        var replay = id == current ? replay(to: start) : branch.replay(from: start)
        replay.fastForward(to: start)
        var before = replay.world.network.sentByKind
        while !holds(replay.world, before) {
            guard replay.moves < branch.tip.moves, replay.moves - start < limit else { return nil }
            before = replay.world.network.sentByKind
            replay.next()
        }
        return replay.moves
    }

    /// The last move count below `end` at which `holds` turned true; nil if it never did.
    public func lastMove(
        of id: BranchID, before end: Int,
        where holds: (borrowing Simulation, SentCounts) -> Bool
    ) -> Int? {
        var before = SentCounts()
        var held = false
        return lastMove(of: id, before: end) { world in
            before = world.network.sentByKind
            held = holds(world, before)
            return held
        } fires: { world in
            let wasHeld = held
            held = holds(world, before)
            before = world.network.sentByKind
            return held && !wasHeld
        }
    }

    /// The last move count below `end` at which a watch fires; nil if it never does. Replays from
    /// checkpoint to checkpoint, the latest stretch first.
    /// - Parameters:
    ///   - begins: receives the first world of a stretch. Its result counts only at move 0.
    ///   - fires: receives the world after each move of that stretch.
    package func lastMove(
        of id: BranchID, before end: Int, begins: (borrowing Simulation) -> Bool,
        fires: (borrowing Simulation) -> Bool
    ) -> Int? {
        guard let branch = branch(id) else { return nil }
        var end = min(end, branch.tip.moves + 1)
        for copy in branch.checkpoints.reversed() where copy.moves < end {
            var replay = branch.replay(from: copy.moves)
            var found: Int?
            if begins(replay.world), replay.moves == 0 { found = 0 }
            while replay.moves + 1 < end {
                if mayProceed?(replay.world.now) == false { return nil }
                replay.next()
                if fires(replay.world) { found = replay.moves }
            }
            if let found { return found }
            end = copy.moves + 1
        }
        return nil
    }

    /// The first move count of the current branch at which `holds` is true; once true, it must stay
    /// true. Only one stretch between checkpoints is replayed, so this is as fast as a jump.
    public func moment(where holds: (borrowing Simulation) -> Bool) -> Int? {
        let copies = branch.checkpoints
        // Find the first checkpoint at which it holds; the move is after the one before it.
        let offset = copies.partitioningIndex { holds($0.world) }
        guard offset > 0 else { return copies.isEmpty ? nil : 0 }
        var replay = branch.replay(from: copies[offset - 1].moves)
        while !holds(replay.world) {
            guard replay.moves < branch.tip.moves else { return nil }
            replay.next()
        }
        return replay.moves
    }

    /// A replay from which to reach move `target` of the current branch. It starts at the cursor,
    /// or at a copy if that is nearer.
    private func replay(to target: Int) -> BranchReplay {
        let copy = copies(atOrBefore: target, from: 0).max { $0.moves < $1.moves }
        // The cursor's clock may have run on after its last move, but not beyond the tip's.
        let isCursorBefore = moves < target || moves == target && isAtTip
        if isCursorBefore, moves >= copy?.moves ?? 0 {
            return BranchReplay(world: world, inputs: inputs, branch: branch)
        }
        guard let copy else { return branch.replay(from: target) }
        return BranchReplay(world: copy.world, inputs: copy.inputs, branch: branch)
    }

    /// The events that follow the cursor if nothing is changed: the recorded moves, and after the
    /// tip whatever the world does by itself.
    /// - Parameter limit: the maximum number of moves.
    public func forecast(limit: Int) -> [Event] {
        var events: [Event] = []
        forecast(limit: limit) { move in
            events += move
            return true
        }
        return events
    }

    /// Reports, move by move, the events that follow the cursor if nothing is changed.
    /// - Parameter goesOn: receives the events of each move, and returns false to stop.
    public func forecast(limit: Int, while goesOn: ([Event]) -> Bool) {
        var replay = replayFromCursor
        for _ in 0..<limit {
            guard replay.next(), goesOn(replay.events) else { return }
        }
    }

    /// Reports the events of each move after `start`, also beyond the tip of the current branch.
    /// - Parameter goesOn: returns false to stop.
    /// - Returns: whether it stopped because nothing is left to happen.
    package func scan(after start: Int, while goesOn: ([Event]) -> Bool) -> Bool {
        var replay = start == moves ? replayFromCursor : replay(to: start)
        replay.fastForward(to: start)
        while replay.next() {
            guard goesOn(replay.events), mayProceed?(replay.world.now) != false else {
                return false
            }
        }
        return true
    }

    /// A replay that starts at the cursor and does not move it.
    var replayFromCursor: BranchReplay {
        BranchReplay(world: world, inputs: inputs, branch: branch)
    }
}

extension Branch {
    /// A replay of this branch that starts at the last checkpoint at or before `moves`.
    func replay(from moves: Int) -> BranchReplay {
        guard let copy = checkpoints.last(where: { $0.moves <= moves }) else {
            preconditionFailure("the branch \(name) lost its start")
        }
        return BranchReplay(world: copy.world, inputs: copy.inputs, branch: self)
    }
}

/// Reads the worlds of a branch in order. Together, all reads replay it once at most.
package struct BranchReader: Sendable {
    package let branch: Branch
    private var replay: BranchReplay

    package init(_ branch: Branch) { (self.branch, replay) = (branch, branch.replay(from: 0)) }

    /// - Precondition: `moves` is not less than in the previous call.
    package mutating func world(after moves: Int) -> Simulation {
        let nearest = branch.replay(from: moves)
        if nearest.moves > replay.moves { replay = nearest }
        replay.fastForward(to: moves)
        return replay.world
    }
}

/// Replays the moves of a branch one by one, without moving the cursor.
struct BranchReplay: Sendable {
    private(set) var world: Simulation
    /// The events of the last move.
    private(set) var events: [Event] = []
    private(set) var inputs: Int
    private let journal: [JournalEntry]
    private let tip: Branch.Tip

    init(world: Simulation, inputs: Int, branch: Branch) {
        self.world = world
        self.world.setWatchedLog(branch.watchedLog)
        self.inputs = inputs
        journal = branch.journal
        tip = branch.tip
    }

    var moves: Int { world.steps + inputs }

    /// Makes the next move; after the tip, whatever the world does by itself.
    /// - Returns: false if nothing is left to happen.
    @discardableResult
    mutating func next() -> Bool {
        events.removeAll(keepingCapacity: true)
        if inputs < journal.count, journal[inputs].step == world.steps {
            let entry = journal[inputs]
            world.moveClock(to: entry.time)
            _ = world.apply(entry.input, into: &events)
            inputs += 1
        } else {
            guard world.step(into: &events) else { return false }
        }
        if moves == tip.moves { world.moveClock(to: tip.time) }
        return true
    }

    /// When the next recorded move happens; nil at the branch's end.
    private mutating func nextTime() -> VirtualTime? {
        guard moves < tip.moves else { return nil }
        if inputs < journal.count, journal[inputs].step == world.steps {
            return journal[inputs].time
        }
        return world.nextStepTime()
    }

    /// Makes every recorded move up to `time`, and moves the clock there.
    mutating func go(to time: VirtualTime) {
        let recordsEvents = world.recordsEvents
        world.recordsEvents = false
        while let next = nextTime(), next <= time { self.next() }
        world.recordsEvents = recordsEvents
        world.moveClock(to: moves == tip.moves ? min(time, tip.time) : time)
    }

    /// If the replay is at the tip, advances the clock to the tip's time.
    mutating func advanceClockAtTip() {
        if moves == tip.moves { world.moveClock(to: tip.time) }
    }

    /// Replays up to move `target` without recording events, which is faster.
    mutating func fastForward(to target: Int) {
        guard moves < target else { return }
        let recordsEvents = world.recordsEvents
        world.recordsEvents = false
        while moves < target, next() {}
        world.recordsEvents = recordsEvents
    }
}
