import RaftCore

/// A goal of an exercise, set at a moment of a history. The screen and grading both judge with it.
package struct Goal: Sendable {
    package let condition: Condition
    package let within: Duration?
    /// Where it was set. Steps, inputs and time are counted from here.
    package let place: Place
    private let step: Int
    private let time: VirtualTime

    /// Where a goal first held on a branch. That decides the branch, even if it doesn't count.
    package struct Outcome: Hashable, Sendable {
        package let place: Place
        package let steps: Int
        package let inputs: Int
        package let time: Duration
        /// Nil if it counts.
        package let objection: Objection?
    }

    /// Why a goal doesn't count although it held.
    package enum Objection: Hashable, Sendable {
        case late(Duration)
        case foul(Foul)
    }

    /// The parts of a goal that failed where the most parts held, with the values that they found.
    package struct Shortfall: Hashable, Sendable {
        package let parts: [Condition]
        package let found: [Finding]
    }

    /// - Parameter place: where the line is in this history, if it is from another one.
    /// - Returns: nil if the line is not a `goal`.
    package init?(_ line: Narrated, at place: Place? = nil, in history: History) {
        guard case .goal(let condition, let within) = line.narration else { return nil }
        self.condition = condition
        self.within = within
        self.place = place ?? line.place
        step = line.step
        time = (history.world(at: self.place)?.lastStepAt ?? .start) + line.later
    }

    /// The last moment at which reaching it still counts; nil if there is no time limit.
    package var deadline: VirtualTime? { within.map { time + $0 } }

    /// Judges a branch.
    /// - Parameters:
    ///   - moves: the move counts to look at, if those before are known to miss the goal.
    ///   - exercise: the narration with the exercise's goals and restrictions.
    /// - Returns: nil if the goal doesn't hold there.
    package func outcome(
        on branch: Branch, among moves: ClosedRange<Int>? = nil, in history: History,
        exercise: [Narrated]
    ) -> Outcome? {
        guard history.isPast(place, of: branch) else { return nil }
        let searched: ClosedRange<Int> = moves ?? place.moves...branch.tip.moves
        guard let found = firstMove(among: searched, on: branch, in: history) else { return nil }
        let end = Place(branch: branch.id, moves: found)
        let steps: Int = branch.steps(atMove: found) - step
        let elapsed: Duration = history.time(ofMoveTo: end).elapsed(since: time)
        var objection: Objection?
        if let foul = history.foul(since: place.moves, upTo: end, exercise: exercise) {
            objection = .foul(foul)
        } else if let within, elapsed > within {
            objection = .late(elapsed)
        }
        return Outcome(
            place: end, steps: steps, inputs: found - place.moves - steps, time: elapsed,
            objection: objection)
    }

    private func firstMove(among moves: ClosedRange<Int>, on branch: Branch, in history: History)
        -> Int?
    {
        // While the screen plays, it asks about the cursor alone, which needs no replay.
        let isCursor: Bool = branch.id == history.current && moves == history.moves...history.moves
        if isCursor, !condition.asksAboutMove {
            return history.world.holds(condition, since: SentCounts()) ? history.moves : nil
        }
        // What a move has done shows only against the cluster before it.
        let lookback: Int = condition.asksAboutMove ? 1 : 0
        let start: Int = max(moves.lowerBound - lookback, place.moves)
        return history.firstMove(
            of: branch.id, from: start, limit: moves.upperBound - start, where: condition,
            isWritten: false)
    }

    /// Looks at all branches. Of equally close moments, the last one counts.
    /// - Returns: nil if the goal held somewhere, or no branch has come to it.
    package func shortfall(in history: History) -> Shortfall? {
        let parts: [Condition] = condition.requirements
        var closest: (place: Place, missing: [Condition], baseline: ConditionBaseline)?
        for branch in history.branches where history.isPast(place, of: branch) {
            var moves: Int = place.moves
            var earlier: ConditionBaseline?
            _ = history.firstMove(of: branch.id, from: moves) { world, _ in
                let now = ConditionBaseline(for: condition, in: world)
                let baseline: ConditionBaseline = earlier ?? now
                var missing: [Condition] = []
                for part in parts where !world.holds(part, since: baseline) { missing.append(part) }
                if missing.count <= closest?.missing.count ?? parts.count {
                    closest = (Place(branch: branch.id, moves: moves), missing, baseline)
                }
                earlier = now
                moves += 1
                return false
            }
        }
        guard let closest, !closest.missing.isEmpty, let world = history.world(at: closest.place)
        else { return nil }
        return Shortfall(
            parts: closest.missing,
            found: closest.missing.flatMap { world.findings($0, since: closest.baseline) })
    }
}

extension Condition {
    /// The conditions that all have to hold.
    fileprivate var requirements: [Condition] {
        if case .and(let all) = self { all.flatMap { $0.requirements } } else { [self] }
    }
}

extension History {
    /// When the last move before a place was made. The clock may have run on since.
    fileprivate func time(ofMoveTo place: Place) -> VirtualTime {
        let lastStepAt: VirtualTime = world(at: place)?.lastStepAt ?? .start
        guard let branch = branch(place.branch) else { return lastStepAt }
        let inputs: Int = place.moves - branch.steps(atMove: place.moves)
        return max(lastStepAt, branch.journal.prefix(inputs).last?.time ?? .start)
    }
}
