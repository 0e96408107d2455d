import Narrators
import RaftSim

/// What a student has done after a goal was set, as far as a teacher should know besides the grade.
struct Attempt {
    private(set) var hasActions = false
    private var hasInjectedBug = false
    private var violated: Invariant?

    /// - Parameter name: the branch that is graded; nil for all.
    init(at goal: Goal, in solution: Walkthrough, branch name: String?) {
        guard let history = solution.runner.history else { return }
        for branch in history.branches
        where branch.name == name ?? branch.name && history.isPast(goal.place, of: branch) {
            for (number, entry) in branch.journal.enumerated()
            where entry.step + number >= goal.place.moves {
                hasActions = true
                if entry.input.foul == .injectedBug { hasInjectedBug = true }
            }
            let end = Place(branch: branch.id, moves: branch.tip.steps + branch.journal.count)
            let world: Simulation? = history.world(at: end)
            violated = violated ?? (world?.violation ?? world?.overruled.last)?.invariant
        }
    }

    /// Each begins with a semicolon.
    func remarks(besides objection: Goal.Objection?) -> String {
        let fouls: [Foul?] = [hasInjectedBug ? .injectedBug : nil, violated.map(Foul.violation)]
        return fouls.compactMap(\.self).filter { objection != .foul($0) }
            .map { "; " + l10n.reason($0) }.joined()
    }
}
