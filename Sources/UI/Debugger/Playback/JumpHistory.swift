import RaftSim

/// The user's jumps, actions and changes to captions, for going back and forward through them.
package struct JumpHistory: Sendable {
    /// What going back or forward does.
    package enum Entry: Equatable {
        case visit(ExactPlace)
        /// Nil stands for no line, so this adds, edits or removes one.
        case replace(Narrated?, with: Narrated?)
    }

    private var backStack: [Entry] = []
    private var forwardStack: [Entry] = []
    /// The places at which the user acted, and whether the action is on the same branch.
    package private(set) var actions: [ExactPlace: Bool] = [:]

    /// The maximum number of entries that are remembered.
    private static let limit = 200

    package init() {}

    package var canGoBack: Bool { !backStack.isEmpty }
    package var canGoForward: Bool { !forwardStack.isEmpty }

    /// Whether going back returns to another branch, as after a what-if.
    package func leaves(_ branch: BranchID) -> Bool {
        guard case .visit(let origin) = backStack.last else { return false }
        return origin.place.branch != branch
    }

    /// Notes the place that a jump or an action leaves.
    package mutating func leave(_ origin: ExactPlace, actingOn branch: BranchID? = nil) {
        if let branch { actions[origin] = branch == origin.place.branch }
        push(.visit(origin))
    }

    package mutating func noteChange(from old: Narrated?, to new: Narrated?) {
        push(.replace(new, with: old))
    }

    /// Forgets jumps and actions. Changes to captions can still be undone.
    package mutating func forgetPlaces() {
        let isVisit: (Entry) -> Bool = { if case .visit = $0 { true } else { false } }
        backStack.removeAll(where: isVisit)
        forwardStack.removeAll(where: isVisit)
        actions = [:]
    }

    private mutating func push(_ entry: Entry) {
        forwardStack = []
        if backStack.last != entry { backStack.append(entry) }
        if backStack.count > JumpHistory.limit, case .visit(let origin) = backStack.removeFirst() {
            actions[origin] = nil
        }
    }

    /// Takes the next entry in one direction, and remembers its inverse for the other.
    /// - Parameter exists: whether a place is still there; its branch may be pruned.
    package mutating func go(forward: Bool, from here: ExactPlace, where exists: (Place) -> Bool)
        -> Entry?
    {
        while let entry = forward ? forwardStack.popLast() : backStack.popLast() {
            let inverse: Entry
            switch entry {
            case .visit(let target):
                guard exists(target.place), target != here else { continue }
                inverse = .visit(here)
            case .replace(let old, let new):
                guard let line = old ?? new, exists(line.place) else { continue }
                inverse = .replace(new, with: old)
            }
            if forward { backStack.append(inverse) } else { forwardStack.append(inverse) }
            return entry
        }
        return nil
    }
}
