import Debugger
import Localization
import Narrators
import RaftSim

/// Two branches of one history at the same virtual time. Both run on to their outcomes, on copies.
package struct ComparisonViewModel: Sendable {
    /// The changed branch, and then the original.
    package private(set) var runs: [ComparedRun]
    @Shared private(set) var claims: ComparisonClaims
    /// The one change that made the first branch from the second, if it was made that way.
    package private(set) var edit: BranchEdit?
    /// What became of the original's later actions.
    package private(set) var notes: [String] = []
    /// When the actions first differ, and each run's action then.
    package private(set) var change: (time: VirtualTime, actions: [PastAction?])?
    /// The time that both sides show, unless a branch ends earlier.
    package private(set) var time: VirtualTime
    /// From the last move that the branches share to the outcome.
    package private(set) var span: ClosedRange<VirtualTime>

    package var one: ComparedRun { runs[0] }
    package var other: ComparedRun { runs[1] }

    /// Starts at the outcome.
    /// - Returns: nil where one of the branches is gone, or if the user cancels.
    package init?(
        _ history: History, _ first: BranchID, _ second: BranchID, _ commands: CommandRunner,
        madeBy edit: BranchEdit? = nil
    ) {
        guard let left = history.branch(first), let right = history.branch(second) else {
            return nil
        }
        let fork = history.sharedMoves(of: left, right)
        let histories = [first, second].map(history.unlimited)
        let past = RunSummary(of: histories[0], fork: fork, commands)
        var runs = histories.map { ComparedRun($0, after: past, commands) }
        let end = max(runs[0].settle(), runs[1].settle())
        for side in runs.indices { runs[side].conclude(at: end) }
        guard commands.proceeds else { return nil }
        var start = runs[0].history
        start.go(toMove: fork, clock: .start)
        (self.runs, time, span) = (runs, end, min(start.world.now, end)...end)
        claims = ComparisonClaims(runs)
        claims.checkChance(runs)
        findChange(isChild: left.parent == second)
        if left.parent == second, let edit { (self.edit, notes) = (edit, edit.notes) }
    }

    /// What makes an action of one run the same as an action of the other.
    private struct Occurrence: Hashable {
        let command: ParsedLine
        let time: VirtualTime

        init(_ timed: (action: PastAction, time: VirtualTime)) {
            command = timed.action.given
            time = timed.time
        }
    }

    private mutating func findChange(isChild: Bool) {
        let all = runs.map { $0.summary.actions }
        let own = [0, 1].map { side in
            var others = Dictionary(grouping: all[1 - side], by: Occurrence.init)
            return all[side].filter { others[Occurrence($0)]?.popLast() == nil }
        }
        guard let time = own.compactMap({ $0.first?.time }).min() else { return }
        change = (time, own.map { $0.first?.time == time ? $0.first?.action : nil })
        if isChild, own.allSatisfy({ $0.count <= 1 && $0.first?.time ?? time == time }) {
            edit = BranchEdit(old: own[1].first?.action.resolved, new: own[0].first?.action.given)
        } else if isChild, !one.commands.canRun(in: one.end) {
            // Without the code, no replay can find the reasons again.
            let l10n = one.commands.l10n
            notes = own[1].filter { old in !all[0].contains { $0.action.given == old.action.given }
            }
            .map {
                l10n.say(
                    "whatIf.onlyOn",
                    "time" => l10n.time($0.time), "line" => l10n.quoted($0.action.given),
                    "name" => other.name)
            }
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

    package static func differences(_ one: Simulation, _ other: Simulation) -> [BranchComparison
        .Difference]
    {
        zip(one.nodes, other.nodes).flatMap { BranchComparison.differences($0, $1) }
    }

    /// The nodes whose logs are compacted to different indexes, with the largest difference first.
    package static func compactions(_ one: Simulation, _ other: Simulation) -> [(
        node: NodeID, one: LogIndex, other: LogIndex
    )] {
        zip(one.states, other.states).compactMap {
            left, right -> (node: NodeID, one: LogIndex, other: LogIndex)? in
            guard let first = left.log?.base.index, let second = right.log?.base.index else {
                return nil
            }
            return first == second ? nil : (left.id, first, second)
        }
        .sorted { abs($0.one - $0.other) > abs($1.one - $1.other) }
    }

    // MARK: Stepping

    /// Goes to the next story-level event on either branch. At the outcome, this extends both.
    /// - Returns: false if nothing more happens within ten election timeouts.
    package mutating func stepForward() -> Bool {
        if time < span.upperBound {
            let times = runs.compactMap { $0.summary.story.first { $0.event.time > time } }
            go(to: times.map { $0.event.time }.min() ?? .end)
            return true
        }
        var next = VirtualTime.end
        for side in runs.indices where runs[side].end.now >= time {
            runs[side].extend(until: time + one.patience)
            runs[side].go(to: time)
            let history = runs[side].history
            history.forecast(limit: history.tipMoves - history.moves) { events in
                if let event = events.first(where: { $0.news.isHighlight }) {
                    next = min(next, event.time)
                }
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
            claims.checkChance(runs)
        }
        return true
    }

    /// Goes to the previous story-level event on either branch, or else to the fork.
    /// - Returns: false at the fork.
    package mutating func stepBack() -> Bool {
        guard time > span.lowerBound else { return false }
        let times = runs.compactMap { $0.summary.story.last { $0.event.time < time } }
        go(to: times.map { $0.event.time }.max() ?? .start)
        return true
    }

    /// Goes to a time between the fork and the outcome, or as near as possible.
    package mutating func go(to wanted: VirtualTime) {
        time = min(max(wanted, span.lowerBound), span.upperBound)
        for side in runs.indices { runs[side].go(to: time) }
    }
}

extension History {
    /// The branches that `compare [[ONE] OTHER]` refers to: with one name, the current branch and
    /// that one; with none, the current branch and its parent.
    func branchesToCompare(_ names: [String], _ l10n: Localizer) throws(Notice) -> (
        BranchID, BranchID
    ) {
        let known = branches.map { $0.name }
        if let name = names.last(where: { !known.contains($0) }) {
            let advice = SpellingSuggester.nearest(to: name, among: known).map {
                l10n.say("comparison.didYouMean", "value" => $0)
            }
            throw .error(
                l10n.say("comparison.thereIsNoBranch", "name" => name)
                    + (advice ?? l10n.say("comparison.listsThem", "key" => l10n.key(.branchTree))))
        }
        let ids = names.compactMap { branch(named: $0)?.id }
        guard let other = ids.last ?? branch.parent else {
            guard known.count > 1 else { throw .error(l10n.say("linear.thereIsOneBranch")) }
            throw .error(
                l10n.say("linear.chooseAnotherBranch", "list" => known.joined(separator: ", ")))
        }
        let one = ids.count == 2 ? ids[0] : current
        if one != other { return (one, other) }
        throw .error(
            l10n.say(
                one == current ? "comparison.isThePresentBranch" : "comparison.namedTwice",
                "name" => names[0]))
    }
}
