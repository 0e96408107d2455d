import AttachCore
import RaftCore

/// Invents the commands of one random run. It looks at the cluster, so that most of them apply.
///
/// Uniform faults find most election bugs but rarely build the histories that replication bugs
/// need, so most runs follow a `RunPlan` and add random commands in between.
struct ScheduleGenerator {
    enum Move {
        case deliver, reorder, drop, duplicate, batch, dropAll, hold, settle
        case timeout, heartbeat, run, tickUntilSent, propose, restart, compact, partition
        case task, crashBeforeWrite
    }

    let setup: AttachSetup
    private let greeting: Greeting
    private let stage: Stage
    let style: RunPlan
    /// Whether the run does without pauses, and without snapshots that the lab's tests don't take.
    private let isPlain: Bool
    /// The nodes that currently talk to each other.
    private var connected = NodeSet()
    private var random: Random
    private var weights: [(move: Move, weight: Int)] = []
    /// The steps to come.
    private var plan: ArraySlice<PlanStep> = []
    /// Whether the last command only makes the one before it longer.
    private(set) var isStillWaiting = false
    /// Whether the plan's first step is a wait that has had its first tick.
    private var hasBegunWait = false
    private var remaining: Int
    /// The checks of progress that end the run.
    private var ending: ArraySlice<ClusterCommand> = []
    /// Whether the replies to the last entry are lost, which only a retry of the leader repairs.
    private var endsWithLostReplies = false
    /// The points at which this run pauses goroutines at random.
    private var points: [String] = []
    private var workload: StoreWorkload

    /// - Parameters:
    ///   - start: the setup that the plan adjusts, with the seed of this run.
    ///   - run: its number in the search, from 1.
    init(_ start: AttachSetup, greeting: Greeting, stage: Stage, run: Int) {
        (self.greeting, self.stage) = (greeting, stage)
        random = Random(seed: UInt64(truncatingIfNeeded: start.seed))
        style = RunPlan(run: run, greeting, stage)
        isPlain = run <= RunPlan.plainRuns
        var setup = start.timed(like: greeting)
        if setup.usesAllFaults { setup.sharesClock = false }
        style.adjust(&setup, stage, &random)
        for (name, values) in LibraryOption.choices where greeting.options.contains(name) {
            let value = random.pick(values)
            if value > 0 { setup.libraryOptions.append(LibraryOption(name: name, value: value)) }
        }
        (self.setup, workload) = (setup, StoreWorkload(setup))
        remaining = style.length ?? (greeting.faults == .mit ? 80 : 150)
        chooseWeights()
        if !isPlain, !style.mustFinish, random.next(below: 2) == 0 {
            points = (0..<2).compactMap { _ in random.pick(greeting.points, by: \.weight)?.name }
        }
        let majority = random.subset(
            of: NodeSet(first: setup.nodeCount), count: setup.nodeCount / 2 + 1)
        let groups: [NodeSet] =
            style.hasFaults
            ? random.pick([[[]], [[]], [[]], [[]], [majority], [majority, []]]) : [[]]
        ending = groups.map { .stabilize($0, commits: stage >= .replication) }[...]
        // The lab's tester calls Kill at the end of every test.
        if greeting.isMITLab { ending += NodeSet(first: setup.nodeCount).map(ClusterCommand.crash) }
        endsWithLostReplies =
            stage >= .replication && !style.mustFinish && random.next(below: 8) == 0
    }

    /// Each run leaves out some moves entirely, so that the others get further.
    private mutating func chooseWeights() {
        let forbidden = setup.usesAllFaults ? [] : greeting.harshFaults
        let hasCalls = greeting.faults == .mit
        let drifts = !forbidden.contains(.clockDrift)
        let choices: [(Move, [Int], isAllowed: Bool)] = [
            (.deliver, [30], true), (.settle, [2, 8], true), (.drop, [0, 4], true),
            (.reorder, [8], !forbidden.contains(.reordering)),
            (.duplicate, [0, 4], !forbidden.contains(.duplication)),
            (.batch, [0, 4], !hasCalls), (.dropAll, [0, 2], !hasCalls),
            (.partition, hasCalls ? [0, 0, 2] : [0, 2], !hasCalls || greeting.isMITLab),
            (.hold, [2, 8], hasCalls),
            (.timeout, [2, 6], drifts), (.heartbeat, [4], drifts),
            (.run, hasCalls ? [8] : [0, 1], true), (.tickUntilSent, [12], hasCalls),
            (
                .propose, hasCalls ? [14] : setup.hasStore ? [8, 20] : [3, 8], stage >= .replication
            ),
            (.restart, [0, 2, 5], stage >= .persistence),
            (.compact, [0, 2], stage == .snapshots && !setup.hasStore),
            (.task, [0, 3], setup.hasStore),
            (
                .crashBeforeWrite, [0, 3, 8],
                setup.hasStore && stage >= .persistence && setup.usesAllFaults
            ),
        ]
        for (move, options, isAllowed) in choices where isAllowed {
            weights.append((move, random.pick(options)))
        }
    }

    /// The next command; nil after the last one, which checks that the cluster makes progress.
    mutating func next(for cluster: AttachedCluster) -> ClusterCommand? {
        if let tick = continueWait(in: cluster) { return tick }
        guard setup.hasStore else { return nextMove(for: cluster) }
        if remaining > 1, let extra = workload.interruption(of: cluster, &random) { return extra }
        let command = nextMove(for: cluster)
        guard case .propose(let node, nil) = command else { return command }
        return .propose(node, text: workload.request(&random).description)
    }

    private func uses(_ move: Move) -> Bool {
        weights.contains { $0.move == move && $0.weight > 0 }
    }

    private mutating func continueWait(in cluster: AttachedCluster) -> ClusterCommand? {
        isStillWaiting = false
        guard hasBegunWait, case .wait(let group, let ticks, let isDone) = plan.popFirst() else {
            return nil
        }
        hasBegunWait = ticks > 1 && !isDone(cluster)
        guard hasBegunWait else { return nil }
        isStillWaiting = true
        plan = [.wait(among: group, ticks: ticks - 1, until: isDone)] + plan
        return .run(milliseconds: greeting.tick, among: group)
    }

    private mutating func nextMove(for cluster: AttachedCluster) -> ClusterCommand? {
        while case .then(let steps) = plan.first {
            plan = steps(cluster, &random) + plan.dropFirst()
        }
        guard remaining > 1 || style.mustFinish && !plan.isEmpty else {
            if endsWithLostReplies, let leader = cluster.leader {
                let sending: [ClusterCommand] = [.propose(leader, text: nil), .tickUntilSent]
                ending =
                    sending + [.message(.deliver, .from(leader)), .message(.drop, .to(leader))]
                    + ending
            }
            (endsWithLostReplies, remaining) = (false, 0)
            return ending.popFirst()
        }
        if plan.isEmpty {
            plan = nextRound(in: cluster)[...]
            return nextMove(for: cluster)
        }
        if let command = pauseOrResume(in: cluster) { return command }
        remaining -= 1
        if case .wait(let group, _, _) = plan.first {
            hasBegunWait = true
            return .run(milliseconds: greeting.tick, among: group)
        }
        let command: ClusterCommand =
            if case .run(let planned) = plan.popFirst() { planned } else {
                randomCommand(in: cluster)
            }
        // MIT's tests take their snapshots only at fixed indexes.
        if case .compact = command, isPlain, greeting.isMITLab { return nextMove(for: cluster) }
        return command
    }

    private mutating func nextRound(in cluster: AttachedCluster) -> [PlanStep] {
        switch style {
        case .uniform: [.random]
        case .idle: [.run(.idle)]
        case .changingLeaders, .fallingBehind: term(of: cluster)
        case .interrupted(let point): PlannedRound.steps(interrupting: point, at: stage)
        case let style: PlannedRound.steps(at: stage) { $0.steps(of: style, &$1) }
        }
    }

    /// One election, and what the winner gets done before the next.
    private mutating func term(of cluster: AttachedCluster) -> [PlanStep] {
        let last = cluster.checker.leaders.max { $0.key < $1.key }?.value
        let propose: PlanStep = stage >= .replication ? .run(.propose(nil, text: nil)) : .random
        connected = random.subset(
            of: cluster.allNodes.subtracting(last.map { [$0] } ?? []),
            count: cluster.checker.majority)
        var steps: [PlanStep] = []
        if let last, uses(.restart), random.next(below: 3) == 0 {
            steps.append(.run(.restart(last)))
        }
        if let last, uses(.hold), random.next(below: 2) == 0 {
            steps.append(.message(.hold, .to(last)))
        }
        if let last, uses(.dropAll) { steps.append(.message(.drop, .from(last))) }
        steps.append(.run(.elect(among: connected)))
        if style == .fallingBehind {
            steps += repeatElement(propose, count: random.next(in: 1...5))
            steps.append(.replicate(among: connected))
            // Some leaders keep a compacted log in memory until they restart.
            if random.next(below: 4) == 0 {
                steps += connected.map { .run(.restart($0)) } + [.run(.elect(among: connected))]
            }
            steps += [propose, .run(.tickUntilSent)]
            steps += repeatElement(.random, count: random.next(below: 8))
            steps += [.replicate(among: random.group(of: setup.nodeCount)), .random]
        }
        for _ in 0..<random.next(below: 4) {
            let settle = PlanStep.run(.settle(among: connected))
            let wait = PlanStep.replicate(among: random.group(of: setup.nodeCount), rounds: 2)
            steps.append(random.pick([propose, propose, propose, settle, settle, wait]))
        }
        return steps + repeatElement(.random, count: random.next(below: 2) * random.next(below: 8))
    }

    private mutating func randomCommand(in cluster: AttachedCluster) -> ClusterCommand {
        if random.next(below: 7) == 0 { connected = random.group(of: setup.nodeCount) }
        while true {
            let move = random.pick(weights, by: \.weight)?.move
            if let move, let command = command(move, cluster) { return command }
        }
    }

    /// Most pauses are short, as on a real machine, and end soon after they have taken effect.
    private mutating func pauseOrResume(in cluster: AttachedCluster) -> ClusterCommand? {
        guard !points.isEmpty else { return nil }
        let node = NodeID(random.next(in: 1...setup.nodeCount))
        if cluster[node].isWaiting { return .resume(node) }
        guard !cluster[node].hasPause, random.next(below: 3) == 0 else { return nil }
        return .pause(node, point: random.pick(points))
    }

    /// - Returns: nil if the move does not apply now.
    private mutating func command(_ move: Move, _ cluster: AttachedCluster) -> ClusterCommand? {
        let node = NodeID(random.next(in: 1...setup.nodeCount))
        let isQuiet = cluster.network.messages.isEmpty
        switch move {
        case .deliver, .reorder, .drop, .duplicate:
            guard !isQuiet else { return nil }
            let flight = random.pick(cluster.network.messages)
            let oldest = MessageSelection.one(from: flight.from, to: flight.to, position: 0)
            let exact = cluster.network.selection(of: flight.number) ?? oldest
            if move == .duplicate {
                // Otherwise, the receiver has usually moved on when the second copy arrives.
                let copies = 2 * random.next(below: 2)
                plan = Array(repeating: .message(.deliver, exact), count: copies) + plan
                return .message(.duplicate, exact)
            }
            if move == .drop { return .message(.drop, exact) }
            return .message(.deliver, move == .reorder ? exact : oldest)
        case .batch: return isQuiet ? nil : .message(.deliver, .to(node))
        case .dropAll:
            return isQuiet ? nil : .message(.drop, random.pick([.to(node), .from(node)]))
        case .hold: return isQuiet ? nil : .message(.hold, .to(node))
        case .settle:
            return isQuiet
                ? nil
                : .settle(
                    among: uses(.hold) ? connected : random.group(of: setup.nodeCount))
        case .timeout: return .timeout(node)
        // The lab's tester offers each command to every node.
        case .propose where greeting.isMITLab && random.next(below: 6) == 0:
            return .propose(node, text: nil)
        case .heartbeat, .propose:
            let leaders = cluster.leaders
            guard !leaders.isEmpty else { return nil }
            let leader = random.pick(leaders)
            return move == .propose ? .propose(leader, text: nil) : .timeout(leader)
        case .run:
            return .run(
                milliseconds: random.pick([2, 6, 16, 28]) * greeting.tick, among: connected)
        case .tickUntilSent: return .tickUntilSent
        case .restart: return .restart(node)
        case .compact: return .compact(node)
        case .task: return cluster.tasks(of: node).isEmpty ? nil : .task(node)
        case .crashBeforeWrite: return .crashBeforeWrite(node, count: random.next(in: 1...4))
        case .partition:
            let count = random.next(in: 0...setup.nodeCount / 2)
            let side = random.subset(of: cluster.allNodes, count: count)
            return side.isEmpty ? .heal(nil) : .partition([side])
        }
    }
}
