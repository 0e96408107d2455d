import RaftSim

/// How far the opened script got on each branch, even if it failed partway. Any move after that was
/// made by the user.
package struct ScriptExtent: Sendable {
    private let moves: [BranchID: Int]

    package init(of history: History) {
        moves = Dictionary(
            history.branches.map { ($0.id, $0.tip.moves) }, uniquingKeysWith: max)
    }

    /// Whether the script made this move of the current branch.
    package func contains(move: Int, in history: History) -> Bool {
        moves.contains { id, moves in
            move <= moves && history.isPast(Place(branch: id, moves: move), of: history.branch)
        }
    }
}
