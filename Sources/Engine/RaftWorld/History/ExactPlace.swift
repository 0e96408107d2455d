/// A place in a history together with the clock, which keeps running between two moves.
package struct ExactPlace: Hashable, Sendable {
    package var place: Place
    /// The time since the last step.
    package var later: Duration

    package init(_ place: Place, later: Duration = .zero) {
        self.place = place
        self.later = later
    }

    /// - Precondition: Both are on the path to the same branch.
    package func isBefore(_ other: ExactPlace) -> Bool {
        (place.moves, later) < (other.place.moves, other.later)
    }
}

extension History {
    package var exactPlace: ExactPlace { ExactPlace(place, later: world.now - world.lastStepAt) }

    /// The end of the current branch.
    package var exactTip: ExactPlace {
        let tip = Place(branch: current, moves: tipMoves)
        let lastStepAt: VirtualTime = world(at: tip)?.lastStepAt ?? branch.tip.time
        return ExactPlace(tip, later: branch.tip.time - lastStepAt)
    }

    /// Moves the cursor. The clock stays between the moves before and after that place.
    package mutating func go(to target: ExactPlace) {
        if target.place != place {
            switchBranch(to: target.place.branch, moves: target.place.moves)
        }
        let time: VirtualTime = world.lastStepAt + target.later
        if time != world.now { go(toMove: moves, clock: time) }
    }
}
