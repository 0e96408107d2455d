import RaftSim

/// Two branches of one history at the same virtual time.
package struct ComparisonViewModel: Hashable, Sendable {
    /// One of the branches, with a cursor of its own.
    package struct Side: Sendable {
        @Shared fileprivate(set) var history: History
        /// The world at the branch's tip.
        @Shared var end: Simulation

        package var name: String { history.branch.name }
        package var world: Simulation { history.world }
        /// The latest story-level event, if it is recent.
        package var latest: Event? { history.events.last(where: \.isHighlight) }
    }

    package private(set) var one: Side
    package private(set) var other: Side
    /// Whether closing it goes back to the tree of branches, where it was opened.
    var returnsToTree = false
    /// The time that both sides show, unless a branch ends earlier.
    package private(set) var time = VirtualTime.start
    /// The time of the last move that the branches share, and that of the later tip.
    private var span: ClosedRange<VirtualTime>

    /// A difference that is gone after this long only comes from the timing of messages.
    private static let settlingTime = Duration.milliseconds(50)

    /// Starts at the first difference that lasts; at the fork if the nodes never differ.
    /// - Returns: nil where one of the branches is gone.
    package init?(_ history: History, _ first: BranchID, _ second: BranchID) {
        guard let left = history.branch(first), let right = history.branch(second) else {
            return nil
        }
        let shared = history.sharedMoves(of: left, right)
        (one, other) = (Side(left, at: shared, history), Side(right, at: shared, history))
        let end = max(left.tip.time, right.tip.time)
        span = min(one.world.now, other.world.now)...end
        go(to: span.lowerBound)
        var scan = self
        // The search is bounded, so that a long branch opens at once.
        for _ in 0..<64 {
            let found = scan.differences
            var later = scan
            if !found.isEmpty { later.go(to: min(end, scan.time + Self.settlingTime)) }
            let lasts = later.differences.contains { late in
                found.contains { $0.node == late.node && $0.subject == late.subject }
            }
            if lasts {
                self = scan
                return
            }
            guard scan.stepForward(searching: 2_000) else { break }
        }
        if !Self.differences(one.end, other.end).isEmpty { go(to: end) }
    }

    /// What differs now, node by node.
    package var differences: [BranchComparison.Difference] {
        Self.differences(one.world, other.world)
    }

    static func differences(_ one: Simulation, _ other: Simulation) -> [BranchComparison.Difference]
    {
        zip(one.nodes, other.nodes).flatMap { BranchComparison.differences($0, $1) }
    }

    // MARK: Stepping

    /// Goes to the next story-level event on either branch, or else to the end.
    /// - Returns: false at the end.
    package mutating func stepForward(searching limit: Int = .max) -> Bool {
        guard time < span.upperBound else { return false }
        var next = span.upperBound
        for history in [one.history, other.history] {
            history.forecast(limit: min(limit, history.tipMoves - history.moves)) { events in
                if let event = events.first(where: \.isHighlight) { next = min(next, event.time) }
                return events.first?.time ?? .start < next
            }
        }
        go(to: next)
        return true
    }

    /// Goes to the previous story-level event on either branch, or else to the fork.
    /// - Returns: false at the fork.
    mutating func stepBack() -> Bool {
        guard time > span.lowerBound else { return false }
        let times = [one, other].compactMap { side in
            side.history.lastEvent { $0.time < span.lowerBound || $0.isHighlight && $0.time < time }
        }
        go(to: times.map(\.event.time).max() ?? .start)
        return true
    }

    /// Goes to a time between the fork and the end, or as near as possible.
    package mutating func go(to wanted: VirtualTime) {
        time = min(max(wanted, span.lowerBound), span.upperBound)
        one.go(to: time)
        other.go(to: time)
    }

    package static func == (left: Self, right: Self) -> Bool {
        left.time == right.time && left.one.history.place == right.one.history.place
            && left.other.history.place == right.other.history.place
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(time) }
}

extension ComparisonViewModel.Side {
    fileprivate init(_ branch: Branch, at moves: Int, _ original: History) {
        var history = original
        end = history.world(at: Place(branch: branch.id, moves: branch.tip.moves)) ?? history.world
        history.limits = nil
        history.switchBranch(to: branch.id, moves: moves)
        history.go(toMove: moves, clock: .start)
        self.history = history
    }

    fileprivate mutating func go(to time: VirtualTime) {
        guard time < history.branch.tip.time else { return history.go(toMove: history.tipMoves) }
        if time < world.now { history.go(toMove: history.move(at: time), clock: time) }
        history.advance(to: time)
        // The last move of a branch sets the clock to its end.
        if world.now > time { history.go(toMove: history.moves, clock: time) }
    }
}

extension Event {
    /// Whether the story tells this event. Of a partition, it does not tell each link.
    fileprivate var isHighlight: Bool {
        if case .network(.linkChanged) = kind, cause > 0 { return false }
        return kind.level == .story
    }
}

/// The branches that the arguments of `compare` refer to.
enum ComparisonChoice {
    case branches(BranchID, BranchID)
    /// The name is unknown or gives the same branch twice; nil: no name was given and there is no
    /// parent.
    case noOther(than: String?)
}

extension History {
    /// The branches that `compare [[ONE] OTHER]` refers to: with one name, the current branch and
    /// that one; with none, the current branch and its parent.
    /// - Returns: nil where there are more than two names.
    func branchesToCompare(_ names: [String]) -> ComparisonChoice? {
        guard names.count <= 2 else { return nil }
        guard let last = names.last else {
            return branch.parent.map { .branches(current, $0) } ?? .noOther(than: nil)
        }
        guard let other = branch(named: last)?.id else { return .noOther(than: last) }
        guard names.count == 2 else {
            return other == current ? .noOther(than: last) : .branches(current, other)
        }
        guard let one = branch(named: names[0])?.id, one != other else {
            return .noOther(than: names[0])
        }
        return .branches(one, other)
    }
}
