import AttachCore
import RaftCore

/// Makes a failing schedule as short and as mild as it can while it still shows the same bug.
package struct ScheduleShrinker {
    private var best: FailingSchedule
    private let tree: AnswerTree
    /// The value of the tree's `cost` at which shrinking ends.
    private let costLimit: Int
    /// The ticks that a leader gets in the checks of progress.
    private var deadline = AttachedCluster.patience
    /// Whether commands must name each node that times out.
    private var isExplicit = false
    private var tried: Set<Schedule> = []

    private var commands: [ClusterCommand] { best.schedule.commands }

    /// The steps that shrinking one failure may take. A limit on time would give longer results on
    /// a busy machine.
    package static let budget = 120_000

    /// Shrinks a failure until nothing helps or it has taken `budget` steps, and then confirms the
    /// result in a new process.
    /// - Returns: the shortest schedule that failed again; or the original one, unconfirmed.
    static func shrink(_ failure: FailingSchedule, on tree: AnswerTree, budget: Int)
        -> FailingSchedule
    {
        // Most of a stalled run is the wait for its deadline, so the tries get a short one. If the
        // result turns out to be merely slow, they are repeated with the real one.
        if let stall = failure.finding.stall, stall.labTest == nil {
            let deadline = AttachedCluster.patience / 8
            let hasty = shrink(failure, on: tree, budget: budget, deadline: deadline)
            if hasty.isRepeatable, hasty.schedule != failure.schedule { return hasty }
        }
        return shrink(failure, on: tree, budget: budget, deadline: AttachedCluster.patience)
    }

    private static func shrink(
        _ failure: FailingSchedule, on tree: AnswerTree, budget: Int, deadline: Int
    ) -> FailingSchedule {
        var shrinker = ScheduleShrinker(
            best: failure, tree: tree, costLimit: tree.cost + budget, deadline: deadline)
        shrinker.removeFaults()
        shrinker.simplifySetup()
        shrinker.removeCommands()
        if let plain = shrinker.best.withoutPauses(on: tree) { shrinker.best = plain }
        var results = [failure, shrinker.best]
        // Named timeouts are easier to follow than `elect`, which is worth a few more commands.
        let explicit = shrinker.explicitResult().flatMap {
            $0.harshFaults.isSubset(of: failure.harshFaults) ? $0 : nil
        }
        let length = explicit?.schedule.commands.count ?? .max
        if length > 6 {
            if let explicit, length <= shrinker.commands.count { shrinker.best = explicit }
            results += shrinker.finish()
        }
        if let explicit, length <= max(6, shrinker.commands.count + 2) { results.append(explicit) }
        if let plain = results.last.flatMap(shrinker.withoutSnapshots) { results.append(plain) }
        for result in results.dropFirst().reversed() {
            if let confirmed = result.repeated(on: tree.adapter) {
                return confirmed.tidied(on: tree)
            }
        }
        // The shorter schedules may have failed only because of what earlier tries left behind.
        if deadline == AttachedCluster.patience, let original = failure.repeated(on: tree.adapter) {
            return original
        }
        var unconfirmed = failure
        unconfirmed.isRepeatable = false
        return unconfirmed
    }

    /// The same failure for a driver that cannot seed the nodes' timeouts, such as a Go test.
    /// - Returns: nil if the bug only shows while all clocks run together.
    package static func withExplicitTimeouts(
        _ failure: FailingSchedule, on adapter: any Adapter
    ) -> FailingSchedule? {
        if failure.schedule.commands.allSatisfy(failure.isExplicit) { return failure }
        return ScheduleShrinker(best: failure, tree: AnswerTree(adapter), costLimit: budget)
            .explicitResult()
    }

    /// Tries a result without snapshots if the budget ran out, because its report would blame them.
    private func withoutSnapshots(_ result: FailingSchedule) -> FailingSchedule? {
        guard tree.cost >= costLimit else { return nil }
        var shrinker = ScheduleShrinker(
            best: result, tree: tree, costLimit: .max, deadline: deadline, tried: tried)
        var setup = result.schedule.setup
        setup.snapshotEvery = 0
        return shrinker.attempt(result.schedule.commands, setup) ? shrinker.best : nil
    }

    private func explicitResult() -> FailingSchedule? {
        guard !tree.adapter.greeting.faults.harshFaults.contains(.clockDrift),
            let start = best.withExplicitTimeouts(on: tree)
        else { return nil }
        var shrinker = ScheduleShrinker(
            best: start, tree: tree, costLimit: costLimit, deadline: deadline, isExplicit: true)
        return shrinker.finish().last
    }

    /// Shrinks until nothing helps.
    /// - Returns: the result of each round.
    private mutating func finish() -> [FailingSchedule] {
        var results: [FailingSchedule] = []
        repeat {
            results.append(best)
            simplifySetup()
            removeCommands()
            mergeCommands()
            simplifyCommands()
            if isExplicit, best.schedule == results.last?.schedule { removePairs() }
        } while best.schedule != results.last?.schedule
        return results
    }

    /// Keeps a schedule if it shows the same bug without needing another harsh fault.
    @discardableResult
    private mutating func attempt(_ commands: [ClusterCommand], _ setup: AttachSetup? = nil) -> Bool
    {
        let schedule = Schedule(setup ?? best.schedule.setup, commands: commands)
        guard schedule != best.schedule, !isExplicit || commands.allSatisfy(best.isExplicit),
            tree.cost < costLimit, !tree.shouldStop(),
            tried.insert(schedule).inserted,
            let result = best.trying(schedule, on: tree, deadline: deadline),
            best.followsRaftViolation || !result.followsRaftViolation,
            result.harshFaults.isSubset(of: best.harshFaults)
        else { return false }
        best = result
        return true
    }

    @discardableResult
    private mutating func attempt(replacing range: Range<Int>, with new: [ClusterCommand]) -> Bool {
        guard range.upperBound <= commands.count else { return false }
        var changed = commands
        changed.replaceSubrange(range, with: new)
        return attempt(changed)
    }

    private mutating func simplifySetup() {
        let removals: [(inout AttachSetup) -> Void] =
            [
                { $0.snapshotEvery = 0 }, { $0.blockingTime = 0 }, { $0.isStaggered = false },
                // A store compacts only by itself, and with this limit it needs fewer requests.
                { if $0.hasStore { $0.snapshotEvery = min($0.snapshotEvery, 2) } },
            ]
            + best.schedule.setup.libraryOptions.map { option in
                { $0.libraryOptions.removeAll { $0 == option } }
            }
        for remove in removals {
            var setup = best.schedule.setup
            remove(&setup)
            attempt(commands, setup)
        }
        var setup = best.schedule.setup
        guard setup.nodeCount > 3 else { return }
        let all = NodeSet(first: setup.nodeCount)
        setup.nodeCount = 3
        for mask in 0...all.mask where mask & ~all.mask == 0 && mask.nonzeroBitCount == 3 {
            let kept = NodeSet(mask: mask)
            if attempt(commands.compactMap { $0.renumbered(keeping: kept) }, setup) { return }
        }
    }

    /// Most bugs need few kinds of faults, and one try rules out a whole kind.
    private mutating func removeFaults() {
        func kind(_ command: ClusterCommand) -> String? {
            switch command {
            case .pause(_, let point): point
            case .restart: "restart"
            case .compact: "compact"
            case .partition: "partition"
            case .propose: "propose"
            case .message(.hold, _): "hold"
            case .message(.drop, _): "drop"
            case .message(.duplicate, _): "duplicate"
            default: nil
            }
        }
        for name in Set(commands.compactMap(kind)).sorted() {
            attempt(commands.filter { kind($0) != name })
        }
    }

    private mutating func removeCommands() {
        var size = max(1, commands.count / 2)
        while size > 0 {
            var end = commands.count
            while end > 0 {
                attempt(replacing: max(0, end - size)..<end, with: [])
                end = min(end - size, commands.count)
            }
            size /= 2
        }
    }

    /// Some commands only matter together, such as the timeouts of two rivals.
    private mutating func removePairs() {
        guard commands.count <= 20 else { return }
        for second in commands.indices {
            for first in 0..<second {
                let between = Array(commands[first + 1..<second])
                if attempt(replacing: first..<second + 1, with: between) { return }
            }
        }
    }

    /// Removes several consecutive commands at once, or replaces them with one that lets the same
    /// nodes talk.
    private mutating func mergeCommands() {
        for width in [8, 5, 3, 2] {
            for start in commands.indices.reversed() where start + width <= commands.count {
                let range = start..<start + width
                let group = commands[range].reduce(NodeSet()) { $0.union($1.nodes) }
                let merged: [[ClusterCommand]] = [
                    [], [.settle(among: group)], [.elect(among: group)],
                ]
                _ = merged.contains { attempt(replacing: range, with: $0) }
            }
        }
    }

    private mutating func simplifyCommands() {
        for index in commands.indices.reversed() where index < commands.count {
            _ = commands[index].simpler.contains {
                attempt(replacing: index..<index + 1, with: [$0])
            }
        }
    }
}

extension FailingSchedule {
    /// The same run in fewer words.
    fileprivate func tidied(on tree: AnswerTree) -> FailingSchedule {
        // A loop or a deadlock would take seconds.
        guard finding.problem == nil else { return withBursts }
        var cluster = AttachedCluster(schedule.setup, on: tree, ignoring: ignoredRules)
        var result = self
        result.schedule.commands =
            schedule.commands.dropLast().filter { command in
                if case .message(_, let selection) = command,
                    cluster.network.messages(selection).isEmpty
                {
                    return false
                }
                cluster.run(command)
                return true
            } + schedule.commands.suffix(1)
        // A cluster that has stopped sends nothing, so each later delivery only seems needless.
        return cluster.isRunning ? result.withBursts : withBursts
    }

    /// The same run with one command for three or more proposals in a row.
    private var withBursts: FailingSchedule {
        var (result, rest) = (self, schedule.commands[...])
        result.schedule.commands = []
        while let command = rest.first {
            let count = rest.prefix { $0 == command }.count
            if count >= 3, case .propose(let node, nil) = command {
                result.schedule.commands.append(.burst(node, count: count))
            } else {
                result.schedule.commands += rest.prefix(count)
            }
            rest.removeFirst(count)
        }
        return result
    }
}

extension ClusterCommand {
    /// Commands that are easier to follow and may have the same effect.
    fileprivate var simpler: [ClusterCommand] {
        switch self {
        case .message(let action, .one(let from, let to, 1...)):
            [.message(action, .one(from: from, to: to, position: 0))]
        case .message(.deliver, .to): [.settle(among: [])]
        case .run(let milliseconds, let group):
            [.settle(among: group)]
                + (milliseconds >= 100
                    ? [.run(milliseconds: milliseconds / 100 * 50, among: group)] : [])
        case .recover, .idle: [.settle(among: []), .elect(among: [])]
        case .stabilize(let group, let commits):
            [.resume(nil), .settle(among: group), .elect(among: group)]
                + (group.isEmpty ? [] : [.stabilize([], commits: commits)])
                + (commits ? [.stabilize(group, commits: false)] : [])
        default: []
        }
    }
}
