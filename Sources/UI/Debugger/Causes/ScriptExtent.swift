import RaftSim

/// How far the opened script got on each branch, even if it failed partway. Any move after that was
/// made by the user.
package struct ScriptExtent: Sendable {
    private var moves: [(branch: BranchID, range: ClosedRange<Int>)]

    package init(of history: History) {
        moves = history.branches.map { ($0.id, 0...$0.tip.moves) }
    }

    /// With the later moves of a branch that the program has played for the user.
    package init(_ earlier: ScriptExtent?, adding branch: Branch, after fork: Int) {
        moves = earlier?.moves ?? []
        if fork < branch.tip.moves { moves.append((branch.id, fork + 1...branch.tip.moves)) }
    }

    /// Whether the script made this move of the current branch.
    package func contains(move: Int, in history: History) -> Bool {
        moves.contains { id, range in
            range.contains(move)
                && history.isPast(Place(branch: id, moves: move), of: history.branch)
        }
    }
}
