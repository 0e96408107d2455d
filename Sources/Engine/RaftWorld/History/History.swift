import RaftCore

/// A simulation with its past and all its branches. Every input is journaled with its step and
/// time, so that any point can be reached by replaying from a checkpoint.
///
/// A move is one step of the simulation or one input. The cursor is a number of moves on one
/// branch. An input at the branch's tip extends the branch; an input anywhere else starts a new
/// branch and keeps the old one.
///
/// - Invariant: `moves ≤ tipMoves`. Every branch has a checkpoint at move 0 and journals all inputs
///   since then, including those before its fork.
/// - Complexity: A jump replays about 7,000 moves at most, however long the history is: the
///   distance between checkpoints, plus `windowMoves` to refill `events`. That distance doubles
///   each time the checkpoints exceed `checkpointByteLimit`. Stepping back usually replays fewer
///   than 256 moves. Forking is linear in the branch's inputs and checkpoints.
public struct History: Sendable {
    /// The world at the cursor.
    @Shared public private(set) var world: Simulation
    /// The recent events, up to the cursor. An event keeps its index until `eventsVersion` changes.
    public private(set) var events = Window<Event>()
    /// Changes when `events` no longer continues its earlier contents, as after a jump.
    public private(set) var eventsVersion = 0
    /// All branches, in the order in which they were created.
    public internal(set) var branches: [Branch]
    /// The index of the cursor's branch in `branches`.
    private(set) var branchIndex = 0

    /// How many inputs come before the cursor.
    private(set) var inputs = 0
    /// The number of events after each of the latest moves, indexed by move.
    private var eventCounts = Window<Int>()
    /// Copies of the world near the cursor, spaced more closely than the branch's checkpoints.
    private var recent: [Checkpoint] = []
    /// Whether moves are being replayed in order to go back.
    private var isGoingBack = false
    /// How many events there were at the branch's last checkpoint.
    var eventsAtCheckpoint = 0

    /// The limits on moves and memory; nil means no limits.
    public var limits: HistoryLimits?
    /// The limit that was reached; no further move is made.
    package var exceededLimit: ExceededLimit?
    /// Is asked before each move of a run or a search, with the time that it has reached. Once the
    /// answer is no, it must stay no until this is cleared.
    package var mayProceed: (@Sendable (VirtualTime) -> Bool)?
    /// Moves made so far on all branches, for the first time or again.
    public internal(set) var movesMade = 0
    /// How many new moves the recording has room for; nil if nothing is being recorded.
    package var remainingMoves: Int?
    /// The bytes that the branches' checkpoints take.
    var checkpointBytes = 0
    /// The limit on `checkpointBytes`. Beyond it every second checkpoint is dropped, and new ones
    /// are made half as often: a session of several days stays small, but going back takes longer.
    var checkpointByteLimit = 128 << 20
    /// How many times farther apart copies are than at first.
    var checkpointSpacing = 1
    /// The bytes that inputs have written, summed over all nodes: now, and at the last checkpoint.
    var writtenBytes = 0
    var writtenAtCheckpoint = 0

    /// The number of the next branch.
    var nextID: BranchID = 1
    /// Whether all events stay in memory, not only the latest ones.
    private let keepsEvents: Bool

    public init(setup: ClusterSetup, keepsEvents: Bool = false) {
        self.keepsEvents = keepsEvents
        world = Simulation(setup)
        branches = [
            Branch(
                id: 0, name: History.firstName, parent: nil, forkMoves: 0, forkStep: 0,
                tip: Branch.Tip(), checkpoints: [])
        ]
        eventCounts.append(0)
        saveCheckpoint()
    }

    /// The name of the first branch.
    public static let firstName = "main"

    /// How many moves come before the cursor.
    public var moves: Int { world.steps + inputs }
    /// How many steps come before the cursor.
    public var stepCount: Int { world.steps }
    public var branch: Branch { branches[branchIndex] }
    /// The branch of the cursor.
    public var current: BranchID { branches[branchIndex].id }
    /// How many moves the current branch has.
    public var tipMoves: Int { branches[branchIndex].tip.moves }
    /// How many steps the current branch has.
    public var tipStepCount: Int { branches[branchIndex].tip.steps }
    /// Every input of the current branch, with its step and time.
    public var journal: [JournalEntry] { branches[branchIndex].journal }
    public var isAtTip: Bool { moves == tipMoves }
    public var place: Place { Place(branch: current, moves: moves) }

    /// The number of moves after which the event at `index` had happened.
    /// - Precondition: the event is one of `events`.
    public func move(ofEvent index: Int) -> Int {
        min(eventCounts.partitioningIndex { $0 > index }, eventCounts.endIndex - 1)
    }

    /// The events of the last move.
    public var lastMove: Range<Int> {
        let count = moves > eventCounts.startIndex ? eventCounts[moves - 1] : events.startIndex
        return max(count, events.startIndex)..<events.endIndex
    }

    /// The events of a move, counted from 1; empty if they are not in memory.
    package func events(ofMove move: Int) -> [Event] {
        guard move > eventCounts.startIndex, move < eventCounts.endIndex else { return [] }
        return Array(events[max(eventCounts[move - 1], events.startIndex)..<eventCounts[move]])
    }

    // MARK: Input

    /// Applies an input at the cursor. In the past, this starts a new branch, unless the input is
    /// rejected without effect.
    /// - Returns: why the cluster rejected the input; nil if it was applied.
    @discardableResult
    public mutating func perform(_ input: Input) -> InputRefusal? { perform(input, intent: nil) }

    package mutating func perform(_ input: Input, intent: String?) -> InputRefusal? {
        // The cursor is also in the past if only its clock is earlier than the tip's.
        let isInThePast = !isAtTip || world.now < branch.tip.time
        let here = (moves: moves, step: world.steps)
        let time = world.now
        let refusal = change { $0.apply(input, into: &$1) }
        if refusal?.changesNothing == true { return refusal }
        if isInThePast {
            fork(named: freeName(), from: branch, moves: here.moves, step: here.step, time: time)
        }
        let offset = branches[branchIndex].journal.count
        if let intent { branches[branchIndex].intents[offset] = intent }
        branches[branchIndex].journal.append(
            JournalEntry(step: world.steps, time: world.now, input: input))
        writtenBytes += input.size * world.nodes.count
        inputs += 1
        recordNewMove()
        checkMeasuredMemory()
        return refusal
    }

    /// Runs `body` on the world and appends the resulting events.
    private mutating func change<Result>(
        _ body: (inout Simulation, inout [Event]) -> Result
    ) -> Result {
        body(&_world.wrappedValue, &events.storage)
    }

    // MARK: Stepping forward

    /// Makes the next move, again or for the first time.
    /// - Returns: false if nothing is left to happen.
    @discardableResult
    public mutating func stepForward() -> Bool {
        guard mayMove() else { return false }
        if isAtTip {
            guard !isFull else { return false }
            guard change({ $0.step(into: &$1) }) else { return false }
            recordNewMove()
            return true
        }
        replayMove()
        return true
    }

    /// Takes every step that is due by `time`, and advances the clock to it.
    public mutating func advance(to time: VirtualTime) {
        while !isAtTip, let next = nextMoveTime(), next <= time {
            guard mayMove() else { return }
            replayMove()
        }
        guard isAtTip else { return world.moveClock(to: time) }
        while let due = world.nextStepTime(), due <= time {
            guard mayMove(), !isFull else { return }
            _ = change { $0.step(into: &$1) }
            recordNewMove()
        }
        // After a violation the world stops, and so does its clock.
        if world.violation == nil { moveClock(to: time) }
    }

    /// Advances the clock at the tip, at most to the next step that is due; makes no move.
    package mutating func moveClock(to time: VirtualTime) {
        world.moveClock(to: time)
        let index = branchIndex
        branches[index].tip.time = max(branches[index].tip.time, world.now)
    }

    /// When the next step is due; nil if nothing will happen by itself.
    public mutating func nextStepTime() -> VirtualTime? { world.nextStepTime() }

    private var isNextMoveAnInput: Bool {
        let journal = branches[branchIndex].journal
        return inputs < journal.count && journal[inputs].step == world.steps
    }

    /// Like `nextStepTime`, but a recorded input counts too.
    package mutating func nextMoveTime() -> VirtualTime? {
        isNextMoveAnInput ? branches[branchIndex].journal[inputs].time : world.nextStepTime()
    }

    /// - Parameter keepsClock: whether the clock stays at the last move, not at the tip's time.
    private mutating func replayMove(keepsClock: Bool = false) {
        if isNextMoveAnInput {
            let entry = branches[branchIndex].journal[inputs]
            world.moveClock(to: entry.time)
            _ = change { $0.apply(entry.input, into: &$1) }
            inputs += 1
        } else {
            _ = change { $0.step(into: &$1) }
        }
        recordMove()
        if isAtTip, !keepsClock { world.moveClock(to: branches[branchIndex].tip.time) }
    }

    /// Records a new move, which becomes the tip of the branch.
    private mutating func recordNewMove() {
        recordMove()
        remainingMoves = remainingMoves.map { $0 - 1 }
        let index = branchIndex
        branches[index].tip = Branch.Tip(moves: moves, steps: world.steps, time: world.now)
        if isCheckpointDue {
            world.forgetResults()
            saveCheckpoint()
        }
    }

    private mutating func recordMove() {
        movesMade += 1
        // Check the memory now: one input can cause as many events as hundreds of steps.
        if events.endIndex - (eventCounts.last ?? 0) > 512 { checkMemoryLimit() }
        // With large values, a single step can copy megabytes.
        if writtenBytes > 16 << 20 { checkMeasuredMemory() }
        eventCounts.append(events.endIndex)
        let last = max(recent.last?.moves ?? 0, eventCounts.startIndex)
        if moves >= last + recentInterval {
            recent.append(checkpoint)
            if recent.count > History.recentLimit { recent.removeFirst() }
            checkMemoryLimit()
        }
        if !keepsEvents, eventCounts.count > 3 * History.windowMoves { trimWindow() }
    }
}

// MARK: Jumping

extension History {
    /// The events of at least this many moves before the cursor stay in memory, if they exist.
    static let windowMoves = 1_024
    /// How many moves before the cursor, if they exist, have their events in memory regardless of
    /// how the cursor got there. Anything computed from these moves alone depends only on the
    /// cursor's position.
    public static let recalledMoves = windowMoves / 4
    /// Moves between two copies near the cursor; fewer while going back, because a user who steps
    /// back once is likely to do so again.
    private var recentInterval: Int {
        if isGoingBack { return 64 }
        // A copy takes time for each message in flight, and those pile up at a frozen node.
        return max(256, world.network.inFlightCount / 2)
    }

    private static let recentLimit = 16

    var checkpoint: Checkpoint { Checkpoint(_world, inputs: inputs) }

    /// How many copies are kept near the cursor.
    var recentCount: Int { recent.count }

    /// Drops old events that have already been reported, once there are many.
    package mutating func trimReportedEvents() {
        if eventCounts.count > 3 * History.windowMoves { trimWindow() }
    }

    private mutating func trimWindow() {
        let first = eventCounts.endIndex - History.windowMoves
        events.forget(before: eventCounts[first])
        eventCounts.forget(before: first)
    }

    /// Goes back by one move.
    /// - Returns: false at the start.
    @discardableResult
    public mutating func stepBack() -> Bool {
        guard moves > 0 else { return false }
        go(toMove: moves - 1)
        return true
    }

    /// Moves the cursor to move `target` of the current branch, at most to its tip.
    public mutating func go(toMove target: Int) {
        let target = max(0, min(target, tipMoves))
        isGoingBack = target < moves
        defer { isGoingBack = false }
        if isGoingBack { goBack(for: target) } else if target > moves { skipAhead(for: target) }
        while moves < target { replayMove() }
        if isAtTip { world.moveClock(to: branch.tip.time) }
    }

    /// Moves the cursor to move `target`, and the clock to `time`, at most up to the next move.
    public mutating func go(toMove target: Int, clock time: VirtualTime) {
        let target = max(0, min(target, tipMoves))
        if target == 0 {
            go(toMove: 0)
            // The clock may have advanced before the first move.
            let start = branches[branchIndex].checkpoints.first
            if let start, time < world.now { take(start) }
        } else if target != moves || time < world.now {
            // Going to the tip itself would set the clock to the tip's time.
            go(toMove: target - 1)
        }
        while moves < target { replayMove(keepsClock: true) }
        let limit = isAtTip ? branches[branchIndex].tip.time : nextMoveTime() ?? time
        world.moveClock(to: min(time, limit))
    }

    /// Moves the cursor past step `target` and the inputs that followed it, or only the first
    /// `inputs` of them.
    public mutating func go(toStep target: Int, inputs count: Int? = nil) {
        go(toMove: branch.moves(atStep: target, inputs: count))
    }

    /// Switches to another branch.
    /// - Parameter moves: the move to go to on that branch; nil goes to its tip.
    public mutating func switchBranch(to id: BranchID, moves: Int? = nil) {
        guard let index = branches.firstIndex(where: { $0.id == id }) else { return }
        let target = max(0, min(moves ?? branches[index].tip.moves, branches[index].tip.moves))
        if index != branchIndex {
            branchIndex = index
            restart(for: target)
        }
        go(toMove: target)
    }

    /// Restores the nearest copy at or before `target`, keeping the events in memory if possible.
    private mutating func goBack(for target: Int) {
        let first = eventCounts.startIndex
        guard first == 0 || target >= first + History.recalledMoves,
            let found = copies(atOrBefore: target, from: first).max(by: { $0.moves < $1.moves })
        else { return restart(for: target) }
        take(found)
        events.removeEnd(from: eventCounts[found.moves])
        eventCounts.removeEnd(from: found.moves + 1)
    }

    /// Skips ahead to a checkpoint if `target` is far away.
    private mutating func skipAhead(for target: Int) {
        guard target - moves > 2 * History.windowMoves,
            let copy = branches[branchIndex].checkpoints.last(where: {
                $0.moves <= max(target - History.windowMoves, 0)
            }), copy.moves > moves
        else { return }
        restart(for: target)
    }

    /// Restarts from a checkpoint far enough before `target` that replaying refills `events`.
    private mutating func restart(for target: Int) {
        let copies = branches[branchIndex].checkpoints
        guard
            let copy = copies.last(where: { $0.moves <= max(target - History.windowMoves, 0) })
        else { return }
        take(copy)
        recent = []
        var replay = BranchReplay(world: copy.world, inputs: copy.inputs, branch: branch)
        replay.fastForward(to: target - History.windowMoves)
        charge(replay.moves - copy.moves)
        world = replay.world
        inputs = replay.inputs
        events.restart(at: 0)
        eventsAtCheckpoint = 0
        eventCounts.restart(at: moves)
        eventCounts.append(0)
        eventsVersion += 1
    }

    /// The copies in `first...target`: those near the cursor, and the branch's last checkpoint.
    func copies(atOrBefore target: Int, from first: Int) -> [Checkpoint] {
        let kept = branches[branchIndex].checkpoints.last { $0.moves <= target }
        return (recent.filter { $0.moves <= target } + [kept].compactMap({ $0 }))
            .filter { $0.moves >= first }
    }

    private mutating func take(_ copy: Checkpoint) {
        _world = copy.shared
        catchUpWithLog()
        inputs = copy.inputs
        recent.removeAll { $0.moves > copy.moves }
    }

    /// Gives an observed world all log lines so far, including those written after it was copied.
    mutating func catchUpWithLog() {
        if world.isObserved { world.setWatchedLog(branch.watchedLog) }
    }

    /// Makes another branch with the same past the current one, without moving the cursor.
    mutating func setCurrentBranch(at index: Int) {
        branchIndex = index
        eventsVersion += 1
    }

    /// Removes a branch.
    mutating func remove(_ id: BranchID) {
        let here = current
        branches.removeAll { $0.id == id }
        branchIndex = branches.firstIndex { $0.id == here } ?? 0
    }
}
