import RaftSim

/// Two branches of one history at the same virtual time. Both run on to their outcomes, on copies.
package struct ComparisonViewModel: Hashable, Sendable {
    /// The changed branch, and then the original.
    package private(set) var runs: [ComparedRun]
    @Shared private(set) var claims: ComparisonClaims
    /// The one change that made the first branch from the second, if it was made that way.
    private(set) var edit: BranchEdit?
    /// When the actions first differ, and each run's action then.
    private(set) var change: (time: VirtualTime, actions: [PastAction?])?
    /// Whether closing it goes back to the tree of branches, where it was opened.
    var returnsToTree = false
    /// The answer to `w`, while it is shown instead of the details.
    var explanation: [String]?
    /// The time that both sides show, unless a branch ends earlier.
    package private(set) var time: VirtualTime
    /// From the last move that the branches share to the outcome.
    package private(set) var span: ClosedRange<VirtualTime>
    private let fork: Int

    package var one: ComparedRun { runs[0] }
    package var other: ComparedRun { runs[1] }

    /// Starts at the outcome.
    /// - Returns: nil where one of the branches is gone.
    package init?(
        _ history: History, _ first: BranchID, _ second: BranchID, _ commands: CommandRunner,
        madeBy edit: BranchEdit? = nil
    ) {
        guard let left = history.branch(first), let right = history.branch(second) else {
            return nil
        }
        let fork = history.sharedMoves(of: left, right)
        var runs = [first, second].map { ComparedRun($0, of: history, fork: fork, commands) }
        let end = max(runs[0].settle(), runs[1].settle())
        for side in runs.indices { runs[side].conclude(at: end) }
        var start = runs[0].history
        start.go(toMove: fork, clock: .start)
        (self.runs, self.fork, time, span) = (runs, fork, end, min(start.world.now, end)...end)
        claims = ComparisonClaims(runs)
        claims.checkChance(runs, fork: fork)
        findChange(isChild: left.parent == second)
        // After further actions, the edit is no longer all that differs.
        if left.parent == second, edit?.actionCounts == runs.map(\.history.actionMoves.count) {
            self.edit = edit
        }
    }

    private mutating func findChange(isChild: Bool) {
        let all = runs.map(\.summary.actions)
        let own = [0, 1].map { side in
            var others = Dictionary(grouping: all[1 - side]) { "\($0.time) \($0.action.line)" }
            return all[side].filter { others["\($0.time) \($0.action.line)"]?.popLast() == nil }
        }
        guard let time = own.compactMap(\.first?.time).min() else { return }
        change = (time, own.map { $0.first?.time == time ? $0.first?.action : nil })
        if isChild, own.allSatisfy({ $0.count <= 1 && $0.first?.time ?? time == time }) {
            edit = BranchEdit(old: own[1].first?.action.resolved, new: own[0].first?.action.line)
        }
    }

    /// When the first decision differs; nil if only the timing does.
    package var divergence: VirtualTime? {
        claims.departures.compactMap { $0?.found.event.time }.min()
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

    /// Goes to the next story-level event on either branch. At the outcome, this extends both.
    /// - Returns: false if nothing more happens within ten election timeouts.
    package mutating func stepForward() -> Bool {
        if time < span.upperBound {
            let times = runs.compactMap { $0.summary.story.first { $0.event.time > time } }
            go(to: times.map(\.event.time).min() ?? .end)
            return true
        }
        var next = VirtualTime.end
        for side in runs.indices where runs[side].end.now >= time {
            runs[side].extend(until: time + one.patience)
            runs[side].go(to: time)
            let history = runs[side].history
            history.forecast(limit: history.tipMoves - history.moves) { events in
                if let event = events.first(where: \.isHighlight) { next = min(next, event.time) }
                return events.first?.time ?? .start < next
            }
        }
        guard next < .end else { return false }
        for side in runs.indices { runs[side].conclude(at: next) }
        let old = claims
        (time, span, claims) = (next, span.lowerBound...next, ComparisonClaims(runs))
        if claims.aspects == old.aspects {
            claims.chance = old.chance
        } else {
            claims.checkChance(runs, fork: fork)
        }
        return true
    }

    /// Goes to the previous story-level event on either branch, or else to the fork.
    /// - Returns: false at the fork.
    mutating func stepBack() -> Bool {
        guard time > span.lowerBound else { return false }
        let times = runs.compactMap { $0.summary.story.last { $0.event.time < time } }
        go(to: times.map(\.event.time).max() ?? .start)
        return true
    }

    /// Goes to a time between the fork and the outcome, or as near as possible.
    package mutating func go(to wanted: VirtualTime) {
        time = min(max(wanted, span.lowerBound), span.upperBound)
        for side in runs.indices { runs[side].go(to: time) }
    }

    package static func == (left: Self, right: Self) -> Bool {
        left.time == right.time && left.explanation == right.explanation
            && left.runs.map(\.history.place) == right.runs.map(\.history.place)
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(time) }
}

/// How what-if made a branch from its parent.
package struct BranchEdit: Sendable {
    /// The action that was removed, and the one that was inserted.
    var old: String?
    var new: String?
    /// How many actions were removed. A burst of proposals is removed as a whole.
    var count = 1
    /// A sentence for each line that did not happen again as it was.
    var notes: [String] = []
    /// How many actions the branch and its parent had then.
    var actionCounts: [Int] = []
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
