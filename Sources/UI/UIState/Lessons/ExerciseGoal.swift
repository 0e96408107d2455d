import Debugger
import Localization
import Narrators
import RaftSim

/// One goal of an exercise, and on which branches it was reached.
package struct ExerciseGoal: Sendable {
    private let goal: Goal
    /// The goal in the words of its author; nil if the script has none.
    package let task: String?
    /// Where it first held, for each branch on which it did.
    private var outcomes: [Goal.Outcome] = []
    /// The place up to which the branch has been checked for the goal.
    private var checked: Place?

    package var condition: Condition { goal.condition }
    package var within: Duration? { goal.within }

    /// - Returns: nil if the line is not a `goal`.
    init?(_ line: Narrated, among lines: [Narrated], in history: History) {
        guard let goal = Goal(line, in: history) else { return nil }
        self.goal = goal
        task = line.task(among: lines)
    }

    /// - Returns: nil if it came too late, which the goal's status has said already.
    package func announcement(of outcome: Goal.Outcome, _ l10n: Localizer) -> String? {
        switch outcome.objection {
        case .late: nil
        case .foul(let foul): l10n.say("exercise.rejected", "reason" => l10n.reason(foul))
        case nil where task == nil:
            l10n.say("exercise.reached", "goal" => condition, "cost" => outcome.cost(l10n))
        case nil: l10n.say("exercise.done", "cost" => outcome.cost(l10n))
        }
    }

    /// Whether the cursor has passed the place at which the goal was set.
    package func counts(in history: History) -> Bool {
        history.moves >= goal.place.moves && history.isPast(goal.place, of: history.branch)
    }

    /// The task without its period, or else the condition. The catalog translates neither.
    package var text: String {
        if let task { return task.withoutFinalPeriod }
        return "\(condition)" + (within.map { " within \($0)" } ?? "")
    }

    /// Where the goal was reached before the cursor; nil if it has not been reached yet.
    package func result(in history: History) -> Goal.Outcome? {
        outcome(in: history).flatMap { $0.objection == nil ? $0 : nil }
    }

    /// Why the goal doesn't count although it held before the cursor.
    package func foul(in history: History) -> Foul? {
        if case .foul(let foul) = outcome(in: history)?.objection { foul } else { nil }
    }

    private func outcome(in history: History) -> Goal.Outcome? {
        let branch = history.branch
        return outcomes.first {
            history.isPast($0.place, of: branch) && $0.place.moves <= history.moves
        }
    }

    /// Whether the deadline has passed at the cursor without the goal being reached.
    package func isLate(in history: History) -> Bool {
        guard let outcome = outcome(in: history) else {
            return goal.deadline.map { history.world.now > $0 } ?? false
        }
        return if case .late = outcome.objection { true } else { false }
    }

    /// The first unchecked move up to the cursor; nil if there is nothing to check.
    package func firstUncheckedMove(in history: History) -> Int? {
        let here = history.place
        guard counts(in: history), outcome(in: history) == nil
        else { return nil }
        let first =
            checked.flatMap { $0.branch == here.branch ? $0.moves + 1 : nil } ?? goal.place.moves
        return first <= here.moves ? first : nil
    }

    /// Checks the moves from `first` to the cursor, and returns the outcome if the goal held there.
    package mutating func check(from first: Int, in player: Player) -> Goal.Outcome? {
        let history: History = player.history
        checked = history.place
        let outcome: Goal.Outcome? = goal.outcome(
            on: history.branch, among: first...history.moves, in: history,
            exercise: player.runner.narration)
        if let outcome { outcomes.append(outcome) }
        return outcome
    }
}

extension Goal.Outcome {
    /// What it took to reach the goal, in steps and inputs.
    package func cost(_ l10n: Localizer) -> String {
        let steps = l10n.say("exercise.steps", count: steps)
        let inputs = l10n.say("exercise.inputs", count: inputs)
        return l10n.say("exercise.cost", "steps" => steps, "inputs" => inputs)
    }
}

extension Narration {
    package var isGoal: Bool {
        if case .goal = self { return true }
        return false
    }
}

extension Narrated {
    /// A goal in its author's words: the caption that opens the chapter `task`, if that chapter
    /// begins after the previous goal.
    package func task(among lines: [Narrated]) -> String? {
        let earlier: [Narration] = lines.filter { $0.order < order }.map { $0.narration }
        let own = earlier[(earlier.lastIndex { $0.isGoal } ?? 0)...]
        for case .say(let text) in own.drop(while: { $0 != .mark("task") }) { return text }
        return nil
    }
}
