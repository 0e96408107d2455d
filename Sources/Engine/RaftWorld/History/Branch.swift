/// Identifies a branch of a history; numbers are never reused.
public typealias BranchID = Int

/// One timeline of a history: everything from the start to its tip.
public struct Branch: Sendable, Identifiable {
    public let id: BranchID
    public internal(set) var name: String
    /// The branch that this one forked from; nil for the first branch.
    public internal(set) var parent: BranchID?
    /// How many moves it shares with its parent.
    public internal(set) var forkMoves: Int
    /// How many steps it shares with its parent.
    public internal(set) var forkStep: Int
    /// Every input since the start, with its step and time.
    public internal(set) var journal: [JournalEntry] = []
    /// The command as it was given, by its offset in the journal, where the input alone does not
    /// tell, as with `crash leader`.
    package internal(set) var intents: [Int: String] = [:]
    /// The log output of an observed cluster, up to its newest line.
    var watchedLog = WatchedLog()
    public internal(set) var tip: Tip
    /// Saved copies of the world, in move order; the first one is the start.
    var checkpoints: [Checkpoint]
    package var checkpointCount: Int { checkpoints.count }

    /// The end of a branch.
    public struct Tip: Hashable, Sendable {
        /// The number of steps and inputs together.
        public internal(set) var moves = 0
        public internal(set) var steps = 0
        /// How far the clock ran.
        public internal(set) var time = VirtualTime.start
    }

    /// How many inputs were given since the branch forked from its parent.
    public var ownInputs: Int { journal.count - (forkMoves - forkStep) }
}

/// A saved copy of the world, with its move count. Branches with a common past share it.
struct Checkpoint: Sendable {
    let shared: Shared<Simulation>
    let inputs: Int
    /// A move is a step or an input.
    let moves: Int

    init(_ world: Shared<Simulation>, inputs: Int) {
        shared = world
        self.inputs = inputs
        moves = world.wrappedValue.steps + inputs
    }

    var world: Simulation { _read { yield shared.wrappedValue } }
}

/// One input, with the step and time at which it was given.
public struct JournalEntry: Hashable, Sendable {
    /// How many steps came before it.
    public let step: Int
    /// The virtual time at which it was applied.
    public let time: VirtualTime
    public let input: Input

    package init(step: Int, time: VirtualTime, input: Input) {
        (self.step, self.time, self.input) = (step, time, input)
    }
}

/// A point in a history: a branch and a number of moves.
public struct Place: Hashable, Sendable {
    public var branch: BranchID
    /// How many moves of the branch come before this point.
    public var moves: Int

    public init(branch: BranchID, moves: Int) {
        self.branch = branch
        self.moves = moves
    }
}
