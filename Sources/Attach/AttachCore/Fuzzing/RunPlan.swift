import RaftCore

/// The kind of history that one random run builds.
enum RunPlan {
    /// No plan: every command is random.
    case uniform
    /// Again and again, a bare majority without the last leader elects a new one.
    case changingLeaders
    /// Like `changingLeaders`, but the others fall behind a snapshot and then return.
    case fallingBehind
    /// An acknowledgment is held while its leader is deposed and elected again.
    case returningLeader
    /// A follower loses its messages while the leader compacts, and then nothing more happens.
    case lossDuringCompaction
    /// A follower's replies are lost while it compacts beyond what the leader sends it.
    case unheardFollower
    /// One goroutine of a follower waits while that follower falls behind and gets a snapshot.
    case overtakenBySnapshot
    /// A follower has to replace hundreds of entries, as in the lab's unreliable Figure 8 test.
    case longDivergence

    init(seed: Int, _ greeting: Greeting, _ stage: Stage, _ random: inout Random) {
        var plans: [RunPlan] = [.uniform, .uniform, .changingLeaders, .changingLeaders]
        plans += plans
        if stage >= .replication { plans.append(.returningLeader) }
        if stage == .snapshots {
            plans += [.fallingBehind, .fallingBehind, .fallingBehind, .fallingBehind]
            plans.append(greeting.points.isEmpty ? .lossDuringCompaction : .overtakenBySnapshot)
            if seed % 2 == 0 { plans.append(.unheardFollower) }
            if !greeting.points.isEmpty, seed % 4 == 1 { plans.append(.lossDuringCompaction) }
        }
        // It takes as long as dozens of other runs, and varies little. Its test is in the lab's
        // part on persistence.
        let isLong = greeting.isMITLab && stage >= .persistence && seed % 500 == 90
        self = isLong ? .longDivergence : random.pick(plans)
    }

    /// How many commands a run has, unless it must finish a round; nil for the default.
    var length: Int? {
        switch self {
        case .uniform: nil
        case .changingLeaders, .fallingBehind, .returningLeader, .overtakenBySnapshot: 50
        case .lossDuringCompaction, .unheardFollower, .longDivergence: 2
        }
    }

    /// Whether a round shows nothing unless it is complete.
    var mustFinish: Bool { self != .uniform && self != .changingLeaders && self != .fallingBehind }
    var allowsRandomPauses: Bool { !mustFinish }

    func adjust(
        _ setup: inout AttachSetup, _ greeting: Greeting, _ stage: Stage, _ random: inout Random
    ) {
        setup.nodeCount = random.pick([3, 3, 3, 5])
        switch self {
        case .uniform, .changingLeaders:
            if stage == .snapshots { setup.snapshotEvery = random.pick([0, 0, 2, 10]) }
        case .fallingBehind, .overtakenBySnapshot, .lossDuringCompaction:
            setup.snapshotEvery = random.pick([2, 3])
        case .unheardFollower:
            setup.snapshotEvery = greeting.faults == .mit || setup.hasStore ? 2 : 0
        case .returningLeader: setup.nodeCount = random.pick([3, 5, 5])
        // The lab's test delays most replies by far more.
        case .longDivergence: (setup.nodeCount, setup.replyDelay) = (3, 50)
        }
    }
}

/// Plans a run in rounds. A round has several parts, because later ones depend on who was elected.
struct RunPlanner {
    /// A part of a plan, in which nil stands for a random command.
    typealias Commands = [ClusterCommand?]

    let style: RunPlan
    /// The kinds of random commands that this run uses.
    var moves: Set<ScheduleGenerator.Move> = []
    /// The nodes that currently talk to each other.
    var connected = NodeSet()

    private let setup: AttachSetup
    private let greeting: Greeting
    private let stage: Stage
    /// The next part of the current round.
    private var part = 0
    /// The leader and the follower that the current round is about.
    private var (leader, follower) = (NodeID(1), NodeID(2))

    private static let divergentEntries = 250

    init(_ style: RunPlan, _ setup: AttachSetup, _ greeting: Greeting, _ stage: Stage) {
        (self.style, self.setup, self.greeting, self.stage) = (style, setup, greeting, stage)
    }

    private var all: NodeSet { NodeSet(first: setup.nodeCount) }
    private var majority: Int { setup.nodeCount / 2 + 1 }
    private var mayDrift: Bool {
        setup.usesAllFaults || !greeting.faults.harshFaults.contains(.clockDrift)
    }

    /// - Parameter rest: the commands that were planned but have not run.
    func isUnderWay(_ rest: ArraySlice<ClusterCommand?>) -> Bool { part > 0 || !rest.isEmpty }

    func wait(ticks: Int, among group: NodeSet = []) -> ClusterCommand {
        .run(milliseconds: ticks * greeting.tick, among: group)
    }

    mutating func next(for cluster: AttachedCluster, _ random: inout Random) -> Commands {
        guard style != .uniform else { return [] }
        guard style.mustFinish else { return term(of: cluster, &random) }
        let current = part
        part += 1
        if current == 0 {
            return (cluster.leader == nil ? [.elect(among: [])] : []) + [wait(ticks: 1)]
        }
        if current == 1 {
            leader = cluster.leader ?? leader
            follower = random.pick(Array(all.subtracting([leader])))
        }
        if style == .returningLeader, current == 1 { return depose(&random) }
        if style == .longDivergence, current == 1 { return diverge }
        part = 0
        return switch style {
        case .returningLeader: reelect(in: cluster, &random)
        case .lossDuringCompaction: loseDuringCompaction(&random)
        case .unheardFollower: loseReplies(&random)
        case .overtakenBySnapshot: overtake(&random)
        case .longDivergence: repair(in: cluster)
        case .uniform, .changingLeaders, .fallingBehind: []
        }
    }

    private func proposals(_ count: Int, at node: NodeID? = nil) -> Commands {
        Array(repeating: stage >= .replication ? .propose(node, text: nil) : nil, count: count)
    }

    private func deliveries(_ count: Int, from: NodeID, to: NodeID) -> Commands {
        Array(repeating: .message(.deliver, .one(from: from, to: to, position: 0)), count: count)
    }

    /// One election, and what the winner gets done before the next.
    private mutating func term(of cluster: AttachedCluster, _ random: inout Random) -> Commands {
        let last = cluster.checker.leaders.max { $0.key < $1.key }?.value
        connected = random.subset(of: all.subtracting(last.map { [$0] } ?? []), count: majority)
        var commands: Commands = []
        if let last, moves.contains(.restart), random.next(below: 3) == 0 {
            commands.append(.restart(last))
        }
        if let last, moves.contains(.hold), random.next(below: 2) == 0 {
            commands.append(.message(.hold, .to(last)))
        }
        if let last, moves.contains(.dropAll) { commands.append(.message(.drop, .from(last))) }
        commands.append(.elect(among: connected))
        if style == .fallingBehind {
            commands += proposals(random.next(in: 1...5)) + [wait(ticks: 6, among: connected)]
            // Some leaders keep a compacted log in memory until they restart.
            if random.next(below: 4) == 0 {
                commands += connected.map(ClusterCommand.restart) + [.elect(among: connected)]
            }
            commands += proposals(1) + [.tickUntilSent]
            commands += Array(repeating: nil, count: random.next(below: 8))
            commands += [wait(ticks: 6, among: random.group(of: setup.nodeCount)), nil]
        }
        for _ in 0..<random.next(below: 4) {
            let settle = ClusterCommand.settle(among: connected)
            let run = wait(ticks: 6, among: random.group(of: setup.nodeCount))
            commands.append(random.pick(proposals(3) + [settle, settle, run]))
        }
        return commands
            + Array(repeating: nil, count: random.next(below: 2) * random.next(below: 8))
    }

    /// The follower acknowledges entries that the leader then loses to another leader.
    private func depose(_ random: inout Random) -> Commands {
        let count = random.next(in: 2...3)
        let rest = all.subtracting([leader, follower])
        let rivals = rest.count >= majority ? rest : rest.union([follower])
        var commands = proposals(count, at: leader) + [.tickUntilSent]
        commands += deliveries(count + 1, from: leader, to: follower)
        commands += [.message(.hold, .from(follower)), .message(.drop, .from(leader))]
        commands += [.elect(among: rivals)]
        guard rivals == rest else { return commands }
        return commands + proposals(1) + [wait(ticks: 6, among: rest.union([leader]))]
    }

    /// The first leader returns, and then gets the old acknowledgments.
    private func reelect(in cluster: AttachedCluster, _ random: inout Random) -> Commands {
        var others = all.subtracting([leader, follower])
        if others.count >= majority, let rival = cluster.leader { others.remove(rival) }
        let voters = random.subset(of: others, count: majority - 1)
        let group = voters.union([leader])
        // A leader that does not know the current term yet has to hear of it first.
        let campaign: Commands = [.timeout(leader), .settle(among: group)]
        var commands = mayDrift ? campaign + campaign : [.elect(among: group)]
        commands += proposals(1, at: leader)
        if setup.nodeCount > 3 {
            commands += [wait(ticks: 5, among: random.subset(of: voters, count: 1).union([leader]))]
        }
        commands +=
            [.message(.release, .from(follower))] + deliveries(4, from: follower, to: leader)
        return commands + [wait(ticks: 4)]
    }

    private func loseDuringCompaction(_ random: inout Random) -> Commands {
        let loss: Commands = [.message(.drop, .to(follower))]
        let others = all.subtracting([follower])
        var commands = proposals(1, at: leader) + [wait(ticks: 4)]
        commands +=
            proposals(random.next(in: 3...6), at: leader) + loss + [.settle(among: others)] + loss
        return commands + [wait(ticks: random.pick([1, 5]), among: others)] + loss
    }

    private func loseReplies(_ random: inout Random) -> Commands {
        // If the leader compacted too, it would send a snapshot instead of the old entries.
        var commands: Commands =
            greeting.points.isEmpty ? [] : [.pause(leader, point: "service/Snapshot")]
        let exchange: Commands = [
            .tickUntilSent, .message(.deliver, .from(leader)), .message(.drop, .from(follower)),
            .message(.deliver, .to(leader)),
        ]
        for _ in 0..<random.next(in: 2...3) { commands += proposals(2, at: leader) + exchange }
        commands += exchange + (setup.snapshotEvery == 0 ? [.compact(follower)] : [])
        return commands + [wait(ticks: 6)]
    }

    private func overtake(_ random: inout Random) -> Commands {
        guard let point = random.point(of: greeting) else { return [nil] }
        let others = all.subtracting([follower])
        var parts: [Commands] = [
            proposals(random.next(in: 1...3)) + [wait(ticks: 9)],
            proposals(random.next(in: 3...4)) + [wait(ticks: 5, among: others)],
            [wait(ticks: 6)],
        ]
        if random.next(below: 2) == 0 {
            parts.append(proposals(random.next(in: 1...2)) + [wait(ticks: 9)])
        }
        parts.insert([.pause(follower, point: point)], at: random.pick([0, 0, 0, 2]))
        return Array(parts.joined()) + [.resume(follower)]
    }

    /// The first leader collects entries that nobody else has, and the second commits as many.
    private var diverge: Commands {
        let (others, count) = (all.subtracting([leader]), RunPlanner.divergentEntries)
        return [
            .isolate(leader), .burst(leader, count: count), .stabilize(others, commits: true),
            .burst(nil, count: count), .stabilize(others, commits: true),
        ]
    }

    /// The second leader's follower has to repair the first leader's log. As a new leader, it
    /// starts at the end of its own.
    private func repair(in cluster: AttachedCluster) -> Commands {
        let second = all.first { $0 != leader && cluster[$0].state?.role == .leader }
        return [.stabilize(all.subtracting(second.map { [$0] } ?? []), commits: true)]
    }
}
