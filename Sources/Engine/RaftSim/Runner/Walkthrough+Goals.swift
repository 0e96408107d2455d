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
    package let objection: Objection?

    package enum Objection: Hashable, Sendable {
        case late(Duration)
        case forbidden(command: String)
        case foul(Foul)
    }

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

    /// Judges this script's actions by the goals and restrictions of an exercise. Its own `goal`
    /// lines only say where each goal begins.
    /// - Parameter exercise: nil for the script itself, whose restrictions the runner has enforced.
    package func goals(setBy exercise: Walkthrough?) -> [GoalReport] {
        zip(goalItems, (exercise ?? self).goalItems).compactMap { own, set in
            guard case .goal(let condition, let within) = set.narration else { return nil }
            var solutions: [GoalReport.Reached] = []
            var objection: GoalReport.Objection?
            for branch in runner.history?.branches ?? [] {
                guard let reached = reached(condition, from: own.place, on: branch) else {
                    continue
                }
                let moves = own.place.moves..<own.place.moves + reached.steps + reached.inputs
                if let exercise, let command = firstBreach(of: exercise, on: branch, in: moves) {
                    objection = .forbidden(command: command)
                } else if let foul = foul(on: branch, in: moves, setBy: exercise) {
                    objection = .foul(foul)
                } else if let within, reached.time > within {
                    objection = .late(reached.time)
                } else {
                    solutions.append(reached)
                }
            }
            return GoalReport(
                goal: condition, within: within,
                start: runner.history?.world(at: own.place)?.digest,
                reached: solutions.min { ($0.inputs, $0.steps) < ($1.inputs, $1.steps) },
                objection: solutions.isEmpty ? objection : nil)
        }
    }

    package var goalItems: [Narrated] {
        items.filter { if case .goal = $0.narration { true } else { false } }
    }

    private func foul(on branch: Branch, in moves: Range<Int>, setBy exercise: Walkthrough?)
        -> Foul?
    {
        runner.history?.foul(
            since: moves.lowerBound, upTo: Place(branch: branch.id, moves: moves.upperBound),
            exercise: (exercise ?? self).items)
    }

    /// The first command among some moves that the exercise has forbidden by then.
    private func firstBreach(of exercise: Walkthrough, on branch: Branch, in moves: Range<Int>)
        -> String?
    {
        for (number, entry) in branch.journal.enumerated() {
            let (move, name) = (entry.step + number, entry.input.commandName)
            let forbids: (Narrated) -> Bool = {
                $0.narration == .forbid(name) && $0.place.moves <= move
            }
            if moves.contains(move), exercise.items.contains(where: forbids) { return name }
        }
        return nil
    }

    private func reached(_ condition: Condition, from place: Place, on branch: Branch)
        -> GoalReport.Reached?
    {
        guard let history = runner.history, history.isPast(place, of: branch),
            let start = history.world(at: Place(branch: branch.id, moves: place.moves)),
            let moves = history.firstMove(of: branch.id, from: place.moves, where: condition),
            let end = history.world(at: Place(branch: branch.id, moves: moves))
        else { return nil }
        let steps = end.steps - start.steps
        return GoalReport.Reached(
            branch: branch.name, steps: steps, inputs: moves - place.moves - steps,
            time: end.now - start.now)
    }
}

extension Input {
    /// The name of the command that produces this input.
    package var commandName: String {
        if case .setOptions = self { Command.set([]).name } else { Command(self).name }
    }
}
