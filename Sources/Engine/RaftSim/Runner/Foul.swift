/// A way to make a goal hold that doesn't solve its exercise, because it breaks Raft.
package enum Foul: Hashable, Sendable {
    case injectedBug
    case wipedDisk
    case violation(Invariant)
}

extension History {
    /// Judges the moves of a branch from where a goal was set to where it holds. The screen, a web
    /// page and grading all ask here.
    ///
    /// An exercise may call for a foul. A goal that asks for a violation allows every means, and a
    /// cluster that the exercise has already broken may violate an invariant.
    /// - Parameter exercise: the narration with all goals of the exercise.
    /// - Returns: nil if the goal was reached fairly.
    package func foul(since start: Int, upTo end: Place, exercise: [Narrated]) -> Foul? {
        guard !exercise.contains(where: { $0.narration.callsForViolation }),
            let journal = branch(end.branch)?.journal
        else { return nil }
        var isBrokenByExercise = false
        for (number, entry) in journal.enumerated() {
            let move = entry.step + number
            guard move < end.moves, let foul = entry.input.foul else { continue }
            guard move < start else { return foul }
            isBrokenByExercise = true
        }
        guard !isBrokenByExercise, let after = world(at: end),
            let violation = after.violation ?? after.overruled.last,
            world(at: Place(branch: end.branch, moves: start))?.isSafetyGuaranteed == true
        else { return nil }
        return .violation(violation.invariant)
    }
}

extension Input {
    fileprivate var foul: Foul? {
        if case .breakRule = self { return .injectedBug }
        if case .wipe = self { return .wipedDisk }
        return nil
    }
}

extension Narration {
    fileprivate var callsForViolation: Bool {
        if case .goal(let condition, _) = self { condition.wantsViolation } else { false }
    }
}
