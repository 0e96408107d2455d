import RaftCore

/// Why an operation on a branch failed.
public enum BranchError: Error, Hashable, Sendable {
    /// No branch has this name; `among` lists the names that exist.
    case noSuchBranch(String, among: [String])
    case nameTaken(String)
    case nameEmpty
    /// The first branch and the current branch cannot be pruned.
    case cannotPrune(String)
    case tooMany
    /// All branches together would exceed the limit on inputs.
    case tooManyInputs
    case beyondTip(String, steps: Int)
}

extension History {
    public static let branchLimit = SessionLimits.branches
    public static let journalLimit = SessionLimits.inputs

    public func branch(_ id: BranchID) -> Branch? { branches.first { $0.id == id } }
    public func branch(named name: String) -> Branch? { branches.first { $0.name == name } }

    /// Creates a branch that forks from `parent` at a step, and switches to it.
    /// - Parameter inputs: how many of the inputs given after that step it keeps; nil keeps all.
    public mutating func branch(
        named name: String, from parent: String, atStep step: Int, inputs: Int?
    ) throws(BranchError) {
        try checkUnused(name)
        let parent = try found(parent)
        guard step <= parent.tip.steps else {
            throw .beyondTip(parent.name, steps: parent.tip.steps)
        }
        let moves = parent.moves(atStep: step, inputs: inputs)
        try checkRoom(forInputs: moves - step)
        switchBranch(to: parent.id, moves: moves)
        // Fork right after the last move, even if the clock ran on at the parent's tip.
        go(toMove: moves, clock: .start)
        fork(named: name, from: branch, moves: self.moves, step: world.steps, time: world.now)
    }

    /// Starts a branch after a move of the current one, and lifts all limits. This is for a copy of
    /// the history that is thrown away.
    package mutating func forkTrial(afterMove move: Int) {
        (limits, exceededLimit, remainingMoves) = (nil, nil, nil)
        go(toMove: move, clock: .start)
        fork(named: freeName(), from: branch, moves: moves, step: world.steps, time: world.now)
    }

    public mutating func switchBranch(to name: String) throws(BranchError) {
        switchBranch(to: try found(name).id)
    }

    public mutating func rename(_ name: String, to new: String) throws(BranchError) {
        let id = try found(name).id
        if name != new { try checkUnused(new) }
        for index in branches.indices where branches[index].id == id { branches[index].name = new }
    }

    /// Removes a branch; its children become children of its parent.
    public mutating func prune(_ name: String) throws(BranchError) {
        let pruned = try found(name)
        guard let parent = pruned.parent, pruned.id != current else { throw .cannotPrune(name) }
        for index in branches.indices where branches[index].parent == pruned.id {
            branches[index].parent = parent
            branches[index].forkMoves = min(branches[index].forkMoves, pruned.forkMoves)
            branches[index].forkStep = min(branches[index].forkStep, pruned.forkStep)
        }
        remove(pruned.id)
    }

    /// Throws if another branch would exceed the limit on branches or on inputs.
    /// - Parameter count: how many inputs the new branch would hold.
    package func checkRoom(forInputs count: Int) throws(BranchError) {
        guard branches.count < History.branchLimit else { throw .tooMany }
        let entries = branches.reduce(count) { $0 + $1.journal.count }
        guard entries <= History.journalLimit else { throw .tooManyInputs }
    }

    private func found(_ name: String) throws(BranchError) -> Branch {
        guard let branch = branch(named: name) else {
            throw .noSuchBranch(name, among: branches.map({ $0.name }))
        }
        return branch
    }

    private func checkUnused(_ name: String) throws(BranchError) {
        guard !name.isEmpty else { throw .nameEmpty }
        guard branch(named: name) == nil else { throw .nameTaken(name) }
    }

    /// An unused branch name: `what-if-1` and so on.
    package func freeName() -> String {
        var number = branches.count
        while branch(named: "what-if-\(number)") != nil { number += 1 }
        return "what-if-\(number)"
    }

    /// Adds a branch that shares `moves` moves with `parent`, and makes it the current one.
    mutating func fork(
        named name: String, from parent: Branch, moves: Int, step: Int, time: VirtualTime
    ) {
        var branch = Branch(
            id: nextID, name: name, parent: parent.id,
            forkMoves: moves, forkStep: step,
            tip: Branch.Tip(moves: moves, steps: step, time: time),
            checkpoints: parent.checkpoints.filter { $0.moves <= moves })
        branch.journal = Array(parent.journal.prefix(moves - step))
        branch.intents = parent.intents.filter { $0.key < moves - step }
        branch.watchedLog = parent.watchedLog.forked(atStep: step)
        branches.append(branch)
        nextID += 1
        charge(branch.journal.count / 16 + branch.checkpoints.count)
        setCurrentBranch(at: branches.count - 1)
        catchUpWithLog()
        checkMemoryLimit()
    }
}

extension Branch {
    /// The move count after step `target` and the inputs that followed it, or only the first
    /// `count` of those inputs. The result is never beyond the tip.
    public func moves(atStep target: Int, inputs count: Int? = nil) -> Int {
        let target = max(0, min(target, tip.steps))
        let before = inputs(below: target)
        let all = inputs(below: target + 1) - before
        return target + before + min(count ?? all, all)
    }

    /// How many inputs were given before step number `step` was made.
    private func inputs(below step: Int) -> Int {
        journal.partitioningIndex { $0.step >= step }
    }

    /// How many of the first `moves` moves are steps.
    public func steps(atMove moves: Int) -> Int {
        // The input at offset `i` is move `step + i + 1`.
        let inputs = journal.indices.partitioningIndex { journal[$0].step + $0 >= moves }
        return max(0, min(moves, tip.moves) - inputs)
    }
}
