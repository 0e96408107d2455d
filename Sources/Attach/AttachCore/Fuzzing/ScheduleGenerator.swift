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
    private var planner: RunPlanner
    private var random: Random
    private var weights: [(move: Move, weight: Int)] = []
    /// The commands to come, where nil stands for a random one.
    private var plan: ArraySlice<ClusterCommand?> = []
    private var remaining: Int
    /// The checks of progress that end the run.
    private var ending: ArraySlice<ClusterCommand> = []
    /// Whether the replies to the last entry are lost, which only a retry of the leader repairs.
    private var endsWithLostReplies = false
    /// The points at which this run pauses goroutines at random.
    private var points: [String] = []
    private var valueCount = 0

    init(seed: Int, greeting: Greeting, stage: Stage, usesAllFaults: Bool) {
        (self.greeting, self.stage) = (greeting, stage)
        random = Random(seed: UInt64(truncatingIfNeeded: seed))
        let style = RunPlan(seed: seed, greeting, stage, &random)
        var setup = AttachSetup(for: greeting, at: stage).timed(like: greeting)
        (setup.seed, setup.usesAllFaults) = (seed, usesAllFaults)
        style.adjust(&setup, greeting, stage, &random)
        for (name, values) in LibraryOption.choices where greeting.options.contains(name) {
            let value = random.pick(values)
            if value > 0 { setup.libraryOptions.append(LibraryOption(name: name, value: value)) }
        }
        self.setup = setup
        planner = RunPlanner(style, setup, greeting, stage)
        remaining = style.length ?? (greeting.faults == .mit ? 80 : 150)
        chooseWeights()
        planner.moves = Set(weights.filter { $0.weight > 0 }.map(\.move))
        if style.allowsRandomPauses, random.next(below: 2) == 0 {
            points = (0..<2).compactMap { _ in random.point(of: greeting) }
        }
        let majority = random.subset(
            of: NodeSet(first: setup.nodeCount), count: setup.nodeCount / 2 + 1)
        let groups: [NodeSet] = random.pick([[[]], [[]], [[]], [[]], [majority], [majority, []]])
        ending = groups.map { .stabilize($0, commits: stage >= .replication) }[...]
        endsWithLostReplies =
            stage >= .replication && style.allowsRandomPauses && random.next(below: 8) == 0
    }

    /// Each run leaves out some moves entirely, so that the others get further.
    private mutating func chooseWeights() {
        let forbidden = setup.usesAllFaults ? [] : greeting.harshFaults
        let hasCalls = greeting.faults == .mit
        let drifts = !forbidden.contains(.clockDrift)
        let compactsOnOrder = !forbidden.contains(.unplannedSnapshots) && !setup.hasStore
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
            (.compact, [0, 2], stage == .snapshots && compactsOnOrder),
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
        guard setup.hasStore else { return nextMove(for: cluster) }
        if let node = cluster.allNodes.first(where: { !cluster[$0].isUp && !cluster[$0].hasFailed }
        ), remaining > 1,
            random.next(below: 3) == 0
        {
            return .restart(node)
        }
        let command = nextMove(for: cluster)
        guard case .propose(let node, nil) = command else { return command }
        // Few keys make requests meet, and each value is new.
        let key = random.pick(["x", "x", "y", "z"])
        valueCount += 1
        let put = ClientOperation.put(key, value: "\(valueCount)")
        let operation = random.pick([put, put, put, put, .get(key), .get(key), .delete(key), .scan])
        return .propose(node, text: operation.description)
    }

    private mutating func nextMove(for cluster: AttachedCluster) -> ClusterCommand? {
        guard remaining > 1 || planner.style.mustFinish && planner.isUnderWay(plan) else {
            if endsWithLostReplies, let leader = cluster.leader {
                let sending: [ClusterCommand] = [.propose(leader, text: nil), .tickUntilSent]
                ending =
                    sending + [.message(.deliver, .from(leader)), .message(.drop, .to(leader))]
                    + ending
            }
            (endsWithLostReplies, remaining) = (false, 0)
            return ending.popFirst()
        }
        if let command = pauseOrResume(in: cluster) { return command }
        remaining -= 1
        if plan.isEmpty { plan = planner.next(for: cluster, &random)[...] }
        if let planned = plan.popFirst(), let planned { return planned }
        if random.next(below: 7) == 0 { planner.connected = random.group(of: setup.nodeCount) }
        let total = weights.reduce(0) { $0 + $1.weight }
        while true {
            var drawn = random.next(below: total)
            for (move, weight) in weights {
                drawn -= weight
                guard drawn < 0 else { continue }
                if let command = command(move, cluster) { return command }
                break
            }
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
                    among: planner.moves.contains(.hold)
                        ? planner.connected : random.group(of: setup.nodeCount))
        case .timeout: return .timeout(node)
        case .heartbeat, .propose:
            let leaders = cluster.leaders
            guard !leaders.isEmpty else { return nil }
            let leader = random.pick(leaders)
            return move == .propose ? .propose(leader, text: nil) : .timeout(leader)
        case .run:
            return planner.wait(ticks: random.pick([2, 6, 16, 28]), among: planner.connected)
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

extension Random {
    /// - Precondition: `options` is not empty.
    mutating func pick<Option>(_ options: [Option]) -> Option {
        options[next(below: options.count)]
    }

    mutating func subset(of nodes: NodeSet, count: Int) -> NodeSet {
        var subset = nodes
        while subset.count > count { subset.remove(pick(Array(subset))) }
        return subset
    }

    /// Often a bare majority; empty for all nodes.
    mutating func group(of size: Int) -> NodeSet {
        let count = pick([size, size / 2 + 1, size / 2 + 1, next(in: 2...size)])
        return count == size ? [] : subset(of: NodeSet(first: size), count: count)
    }

    /// The name of a pause point, chosen by weight; nil if there is none.
    mutating func point(of greeting: Greeting) -> String? {
        let total = greeting.points.reduce(0) { $0 + $1.weight }
        var drawn = total > 0 ? next(below: total) : 0
        return greeting.points.first { point in
            drawn -= point.weight
            return drawn < 0
        }?.name
    }
}
