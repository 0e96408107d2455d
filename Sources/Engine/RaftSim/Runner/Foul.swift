/// A way to make a goal hold that doesn't solve its exercise, because it breaks Raft or the
/// exercise's restrictions.
package enum Foul: Hashable, Sendable {
    case forbidden(command: String)
    case injectedBug
    case wipedDisk
    case violation(Invariant)
}

extension History {
    /// Judges the moves of a branch from where a goal was set to where it holds.
    ///
    /// An exercise may call for a foul. A goal that asks for a violation allows every means that is
    /// not forbidden, and a cluster that the exercise has already broken may violate an invariant.
    /// - Parameter exercise: the narration with all goals and restrictions of the exercise.
    /// - Returns: nil if the goal was reached fairly.
    func foul(since start: Int, upTo end: Place, exercise: [Narrated]) -> Foul? {
        guard let journal = branch(end.branch)?.journal else { return nil }
        if let command = exercise.firstForbidden(in: journal, among: start..<end.moves) {
            return .forbidden(command: command)
        }
        guard !exercise.contains(where: { $0.narration.callsForViolation }) else { return nil }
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

extension [Narrated] {
    /// The first command among some moves that these lines have forbidden by then.
    fileprivate func firstForbidden(in journal: [JournalEntry], among moves: Range<Int>) -> String?
    {
        for (number, entry) in journal.enumerated() where moves.contains(entry.step + number) {
            let name: String = Command(entry.input).name
            let isForbidden: Bool = contains {
                $0.narration == .forbid(name) && $0.place.moves <= entry.step + number
            }
            if isForbidden { return name }
        }
        return nil
    }
}

extension Input {
    package var foul: Foul? {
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
