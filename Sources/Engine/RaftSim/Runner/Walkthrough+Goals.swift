import RaftCore

/// The result of one goal of an exercise.
public struct GoalReport: Hashable, Sendable {
    public let goal: Condition
    public let within: Duration?
    /// The digest of the world in which the goal was set.
    public let start: WorldDigest?
    /// Where and at what cost the goal was first reached; nil if no branch reached it.
    public let reached: Reached?
    /// Why the goal doesn't count although it held; nil if it counts, or never held.
    package let objection: Goal.Objection?

    public struct Reached: Hashable, Sendable {
        public let branch: String
        /// The steps taken since the goal was set.
        public let steps: Int
        /// The inputs made since the goal was set.
        public let inputs: Int
        public let time: Duration
    }
}

extension Walkthrough {
    /// Every goal of the script, with the branch on which it took the fewest inputs, then steps.
    public var goals: [GoalReport] { goals(setBy: nil) }

    /// Judges this script's actions by the goals and restrictions of an exercise.
    /// - Parameter exercise: nil for the script itself.
    package func goals(setBy exercise: Walkthrough?) -> [GoalReport] {
        guard let history = runner.history else { return [] }
        return placedGoals(of: exercise).map { goal in
            let outcomes: [Goal.Outcome] = history.branches.compactMap {
                goal.outcome(on: $0, in: history, exercise: (exercise ?? self).items)
            }
            let best: Goal.Outcome? = outcomes.filter { $0.objection == nil }.min {
                ($0.inputs, $0.steps) < ($1.inputs, $1.steps)
            }
            let reached: GoalReport.Reached? = best.map {
                GoalReport.Reached(
                    branch: history.branch($0.place.branch)?.name ?? "", steps: $0.steps,
                    inputs: $0.inputs, time: $0.time)
            }
            return GoalReport(
                goal: goal.condition, within: goal.within,
                start: history.world(at: goal.place)?.digest, reached: reached,
                objection: best == nil ? outcomes.last?.objection : nil)
        }
    }

    /// The goals of an exercise in this script's history. Its own `goal` lines only say where each
    /// one begins.
    package func placedGoals(of exercise: Walkthrough?) -> [Goal] {
        guard let history = runner.history else { return [] }
        return zip(goalItems, (exercise ?? self).goalItems).compactMap { own, set in
            Goal(set, at: own.place, in: history)
        }
    }

    /// In the order in which they were set, so those that a student has typed come last.
    package var goalItems: [Narrated] {
        items.filter { if case .goal = $0.narration { true } else { false } }
            .sorted { $0.order < $1.order }
    }
}
