import RaftSim

/// A bounded model checker: it tries every order of deliveries, losses, timeouts, crashes and
/// restarts. The search is breadth-first, so the first path found is a shortest one.
struct ExhaustiveSearch: Sendable {
    enum Outcome: Hashable, Sendable {
        case found([SearchMove])
        case exhausted, outOfStates
    }

    private(set) var outcome: Outcome?
    /// Every path of up to this many steps has been tried.
    private(set) var depth = 0
    /// How many moves have been tried.
    private(set) var work = 0
    private(set) var visits = VisitedStates()
    /// The visits at the current depth that have not been expanded yet.
    private(set) var pending = 0..<1
    /// Whether steps of two nodes that commute are tried in one order only. A test turns it off.
    var isReduced: Bool
    private let problem: SearchProblem
    private let start: SearchState
    /// The parts of the condition that depend on the path taken. They tell equal states apart.
    private let pathConditions: [Condition]

    /// A world on the current path, with the index of its visit and its possible moves.
    private struct Frame: Sendable {
        let index: Int
        let state: SearchState
        let choices: [SearchMove]
    }

    /// Visits per job: enough to justify replaying the path to the first, few enough to stop soon.
    private static let jobSize = 64

    /// - Parameter pinned: The nodes that must not be renamed.
    init(_ problem: SearchProblem, pinning pinned: NodeSet) {
        self.problem = problem
        pathConditions = problem.condition.parts.filter { $0.dependsOnPath }
        isReduced = pathConditions.isEmpty
        var world = problem.start
        start = SearchState(world, pinning: pinned)
        let first = refined(start.state(of: &world), in: world)
        visits.add(VisitedState(state: first, parent: 0, choice: nil, spent: SearchUsage()))
        if problem.holds(problem.condition, in: world) {
            outcome = .found([])
        } else if problem.bounds.depth == 0 {
            outcome = .exhausted
        }
    }

    /// Expands visits for a few hundredths of a second, but starts no job at or after index `end`.
    mutating func advance(to end: Int, with executor: ParallelExecutor) {
        let size = ExhaustiveSearch.jobSize
        for job in expandNext(min(pending.count, end - pending.lowerBound), with: executor) {
            work += job.visits.count
            for visit in job.visits { visits.add(visit) }
            if job.hasReached, let last = job.visits.last {
                let passed = visits.path(to: Int(last.parent)).map { visits.all[$0] } + [last]
                outcome = .found(passed.compactMap { $0.choice })
                return
            }
            pending = pending.dropFirst(size)
            if pending.isEmpty {
                depth += 1
                pending = pending.upperBound..<visits.all.count
                if depth == problem.bounds.depth || pending.isEmpty {
                    outcome = .exhausted
                    return
                }
            }
            if visits.all.count >= problem.bounds.states {
                outcome = .outOfStates
                return
            }
        }
    }

    /// The new visits that a job found, and whether the last of them meets the condition.
    private typealias Expansion = (visits: [VisitedState], hasReached: Bool)

    private func expandNext(_ count: Int, with executor: ParallelExecutor) -> [Expansion] {
        let size = ExhaustiveSearch.jobSize
        return executor.map(jobs: min(4 * executor.size, (count + size - 1) / size)) { job in
            expand(pending.dropFirst(job * size).prefix(size))
        }
    }

    private func expand(_ indices: Range<Int>) -> Expansion {
        var found: [VisitedState] = []
        // Neighboring visits share most of their path, so keep the worlds along it.
        var stack = [frame(at: 0, start)]
        for index in indices {
            let path = visits.path(to: index)
            while stack[stack.count - 1].index != path[stack.count - 1] { stack.removeLast() }
            for next in path[stack.count...] {
                let state = SearchState(stack[stack.count - 1].state) { world in
                    if let choice = visits.all[next].choice { world.take(choice) }
                }
                stack.append(frame(at: next, state))
            }
            let before = stack.count > 1 ? stack[stack.count - 2].choices : []
            if addSuccessors(from: stack[stack.count - 1], after: before, into: &found) {
                return (found, true)
            }
        }
        return (found, false)
    }

    private func frame(at index: Int, _ state: SearchState) -> Frame {
        let choices = problem.choices(in: state.shared.wrappedValue, after: visits.all[index].spent)
        return Frame(index: index, state: state, choices: choices)
    }

    /// - Parameter before: The moves that were possible in the previous frame.
    /// - Returns: Whether the last of the new visits meets the condition.
    private func addSuccessors(
        from frame: Frame, after before: [SearchMove], into found: inout [VisitedState]
    ) -> Bool {
        let visit = visits.all[frame.index]
        // The moves whose results have an earlier visit than the next one will, one bit each.
        var (earlier, local): (UInt32, UInt32) = (0, 0)
        for (old, move) in before.enumerated() where visit.covered & 1 << old != 0 {
            guard let number = frame.choices.firstIndex(of: move) else { continue }
            earlier |= 1 << number
            if visit.local & 1 << old != 0 { local |= 1 << number }
        }
        for (number, choice) in frame.choices.enumerated() where earlier & 1 << number == 0 {
            var next = frame.state.shared.wrappedValue
            next.take(choice)
            var new = VisitedState(
                state: refined(frame.state.state(of: &next), in: next),
                parent: UInt32(frame.index), local: local, choice: choice,
                spent: visit.spent.adding(choice))
            let reach = isReduced ? frame.state.reach(of: choice.node, in: &next) : .further
            if reach != .further {
                for (other, move) in frame.choices.enumerated() where move.node != choice.node {
                    new.covered |= (reach == .local ? earlier : local) & 1 << other
                }
                earlier |= 1 << number
                if reach == .local { local |= 1 << number }
            }
            found.append(new)
            if problem.holds(problem.condition, in: next) { return true }
        }
        return false
    }

    private func refined(_ state: UInt64, in world: Simulation) -> UInt64 {
        guard !pathConditions.isEmpty else { return state }
        var digest = Digest()
        digest.add(state)
        for part in pathConditions {
            if case .count(let word, _, _) = part { digest.add(world.count(of: word)) }
            digest.add(problem.holds(part, in: world))
        }
        return digest.bits
    }
}

extension Condition {
    fileprivate var dependsOnPath: Bool {
        switch self {
        case .sent, .sentBetween, .count: true
        default: false
        }
    }
}
