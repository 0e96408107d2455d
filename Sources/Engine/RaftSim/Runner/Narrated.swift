/// A narration line together with its place in the history.
public struct Narrated: Hashable, Sendable {
    /// The line number in the script, or 0 if the line was typed at the prompt.
    public let line: Int
    /// The line's rank among the narration lines of the script.
    public let order: Int
    public let place: Place
    /// The number of steps before its place.
    public let step: Int
    public let narration: Narration
    /// Whether it was written for another branch, and its author has not confirmed it here.
    package var isUnchecked = false
    /// The time since the last step before its place.
    package var later = Duration.zero
    package var view: ShownView?

    package var exactPlace: ExactPlace { ExactPlace(place, later: later) }

    /// A copy with other words, which its author has thereby confirmed.
    package func saying(_ new: Narration) -> Narrated {
        Narrated(
            line: line, order: order, place: place, step: step, narration: new, later: later,
            view: new.isCaption ? view : nil)
    }

    /// A copy at another place within the same step.
    package func moved(to place: Place) -> Narrated {
        Narrated(
            line: line, order: order, place: place, step: step, narration: narration,
            isUnchecked: isUnchecked, later: later, view: view)
    }
}

/// A place in the history that was named with `mark`.
public struct Mark: Hashable, Sendable {
    public let name: String
    public let place: Place
    public let step: Int
}
