import AttachCore
import RaftCore

/// One round of a plan that is about a leader and one of its followers.
struct PlannedRound {
    typealias Steps = [PlanStep]

    let stage: Stage
    let leader, follower: NodeID
    let all: NodeSet
    private let setup: AttachSetup
    let greeting: Greeting

    private static let divergentEntries = 250

    /// Elects a leader if there is none, and then plans a round for it.
    static func steps(at stage: Stage, _ plan: @escaping (PlannedRound, inout Random) -> Steps)
        -> Steps
    {
        let election = PlanStep.then { cluster, _ in
            cluster.leader == nil ? [.run(.elect(among: []))] : []
        }
        let round = PlanStep.then { cluster, random in
            plan(PlannedRound(in: cluster, at: stage, &random), &random)
        }
        return [election, .replicate(), round]
    }

    private init(in cluster: AttachedCluster, at stage: Stage, _ random: inout Random) {
        (self.stage, setup, greeting, all) = (
            stage, cluster.setup, cluster.greeting, cluster.allNodes
        )
        leader = cluster.leader ?? NodeID(1)
        follower = random.pick(Array(all.subtracting([leader])))
    }

    private var majority: Int { all.count / 2 + 1 }
    /// All nodes but the follower.
    var others: NodeSet { all.subtracting([follower]) }

    /// Later messages overtake held ones. Where that is not allowed, messages just stay queued.
    private var postponement: MessageAction { allows(.reordering) ? .hold : .release }

    func allows(_ fault: HarshFault) -> Bool {
        setup.allows(fault, greeting)
    }

    func steps(of plan: RunPlan, _ random: inout Random) -> Steps {
        switch plan {
        case .returningLeader: depose(&random) + [.then(reelect)]
        case .rivalCandidates: askTwice
        case .voteInKnownTerm: askTwiceInKnownTerm
        case .requestAfterVote: vote + random.pick([hearFromLeader, hearFromWinner])
        case .snapshotAfterVote: needSnapshot + vote + hearFromLeader
        case .calm: [1, 3, 8].flatMap { proposals($0) + [.replicate()] }
        case .blackout: restartAll(&random)
        case .lossDuringCompaction: loseDuringCompaction(&random)
        case .unheardFollower: compactUnheard(&random)
        case .lostElection: loseElection
        case .matchingTail: sendSnapshotOverTail(&random)
        case .compactedConflict: compactConflict(&random)
        case .conflictAfterSnapshot: conflictAfterSnapshot
        case .snapshotWithEntries: snapshotWithEntries
        case .staleSnapshot: sendStaleSnapshot(&random)
        case .overtakenBySnapshot: overtake(&random)
        case .overtakenRequest: overtakeRequest
        case .twoSnapshots: pauseAcrossTwoSnapshots
        case .slowSnapshot: snapshotSlowly(&random)
        case .pausedStaleLeader: pauseStaleLeader(&random)
        case .longDivergence: diverge
        case .longLog: fillLog
        case .lateReply(let reply): LateReplyRound.steps(reply, in: self)
        case .uniform, .idle, .changingLeaders, .fallingBehind, .interrupted: []
        }
    }

    /// - Parameter node: nil for whichever node leads by then.
    func proposals(_ count: Int, at node: NodeID? = nil) -> Steps {
        Array(repeating: .run(.propose(node, text: nil)), count: stage >= .replication ? count : 0)
    }

    /// The other nodes commit two entries that this one doesn't get.
    func fallBehind(_ node: NodeID) -> Steps {
        proposals(2) + [.replicate(among: all.subtracting([node])), .message(.drop, .to(node))]
    }

    // MARK: Leaders and restarts

    /// The follower acknowledges entries that the leader then loses to another leader.
    private func depose(_ random: inout Random) -> Steps {
        let rest = all.subtracting([leader, follower])
        let rivals = rest.count >= majority ? rest : rest.union([follower])
        var steps = proposals(random.next(in: 2...3), at: leader) + [.run(.tickUntilSent)]
        steps += [.deliver(from: leader, to: follower), .message(postponement, .from(follower))]
        steps += [.message(.drop, .from(leader)), .run(.elect(among: rivals))]
        guard rivals == rest else { return steps }
        return steps + proposals(1) + [.replicate(among: rest.union([leader]))]
    }

    /// The first leader returns, and then gets the old acknowledgments.
    private func reelect(in cluster: AttachedCluster, _ random: inout Random) -> Steps {
        var rest = all.subtracting([leader, follower])
        if rest.count >= majority, let rival = cluster.leader { rest.remove(rival) }
        let voters = random.subset(of: rest, count: majority - 1)
        let group = voters.union([leader])
        // A leader that does not know the current term yet has to hear of it first.
        let campaign: Steps = [.run(.timeout(leader)), .run(.settle(among: group))]
        var steps: Steps = allows(.clockDrift) ? campaign + campaign : [.run(.elect(among: group))]
        steps += proposals(1, at: leader)
        if all.count > 3 {
            let pair = random.subset(of: voters, count: 1).union([leader])
            steps.append(.replicate(among: pair, rounds: 1))
        }
        steps += [.message(.release, .from(follower)), .deliver(from: follower, to: leader)]
        return steps + [.replicate(rounds: 1)]
    }

    /// Only a bare majority has the last entries, so each of its disks counts.
    private func restartAll(_ random: inout Random) -> Steps {
        var steps = proposals(random.next(in: 1...3)) + [.replicate(among: others)]
        if stage == .snapshots, !setup.hasStore, random.next(below: 2) == 0 {
            steps += others.map { .run(.compact($0)) } + [.replicate()]
        }
        let group = random.group(of: all.count)
        return steps + all.map { .run(.restart($0)) } + [.run(.elect(among: group))]
    }

    // MARK: Snapshots

    private func loseDuringCompaction(_ random: inout Random) -> Steps {
        let loss = PlanStep.message(.drop, .to(follower))
        var steps = proposals(1, at: leader) + [.replicate()]
        steps += proposals(random.next(in: 3...6), at: leader)
        steps += [loss, .run(.settle(among: others)), loss]
        return steps + [.replicate(among: others, rounds: random.pick([1, 3])), loss]
    }

    /// Both followers campaign, and the old leader votes for the later one. Little time passes from
    /// then on, so the loser stays in the winner's term.
    private var loseElection: Steps {
        let rivals = all.subtracting([leader])
        let campaigns = PlanStep.wait(among: [leader]) { cluster in
            rivals.allSatisfy { cluster[$0].state?.role != .follower }
        }
        let outcome = PlanStep.then { cluster, _ in
            let winner = cluster.network.messages.last(where: \.message.kind.asksForVote)?.from
            let loser = rivals.first { $0 != winner } ?? follower
            let rest = all.subtracting([loser])
            let exchange = PlanStep.run(.settle(among: rest))
            var steps: Steps =
                [.message(.drop, .from(loser)), exchange] + proposals(2) + [exchange]
            // Many solutions of MIT's lab send entries only with their heartbeats.
            if greeting.isMITLab { steps.append(.replicate(among: rest, rounds: 1)) }
            return steps + rest.map { .run(.compact($0)) } + [.message(.drop, .to(loser))]
        }
        return [campaigns, outcome]
    }

    /// The follower applies entries, but the leader never hears that it has them.
    private func loseReplies(_ random: inout Random) -> Steps {
        let exchange: Steps = [
            .run(.tickUntilSent), .message(.deliver, .from(leader)),
            .message(.drop, .from(follower)), .message(.deliver, .to(leader)),
        ]
        let rounds = (0..<random.next(in: 2...3)).flatMap { _ in proposals(2, at: leader) + exchange
        }
        return rounds + exchange
    }

    /// Only the follower compacts those entries, or else the leader would send it a snapshot.
    private func compactUnheard(_ random: inout Random) -> Steps {
        guard !setup.hasStore else { return loseReplies(&random) + [.replicate()] }
        let earlier = proposals(2, at: leader) + [.replicate(), .run(.compact(leader))]
        return random.pick([[], earlier]) + loseReplies(&random) + [.run(.compact(follower))]
    }

    /// The follower stores more than the leader commits, and learns of no commit.
    private func sendSnapshotOverTail(_ random: inout Random) -> Steps {
        let third = others.first { $0 != leader } ?? leader
        let loss = PlanStep.message(.drop, .from(leader))
        var steps = proposals(2, at: leader) + [.awaitMessage(from: leader, to: third)]
        steps += [.deliver(from: leader, to: third), .message(postponement, .from(third)), loss]
        steps += proposals(2, at: leader) + [.awaitMessage(from: leader, to: follower)]
        steps += [.deliver(from: leader, to: follower), loss]
        let fault: MessageAction = random.pick([.hold, .drop])
        steps += [.message(allows(.reordering) ? fault : .drop, .from(follower))]
        steps += [.deliver(from: third, to: leader)]
        steps += [.wait(among: [leader]) { $0.checker[leader].newestCommand > 0 }]
        steps += [.run(.compact(leader)), loss]
        return steps + [.replicate(among: [leader, follower], rounds: 2)]
    }

    private func sendStaleSnapshot(_ random: inout Random) -> Steps {
        var steps = loseReplies(&random) + [.run(.compact(leader))]
        // Until the follower wins, whichever node has won steps down by restarting.
        let election = PlanStep.then { cluster, _ in
            let rivals = cluster.leaders.filter { $0 != leader }
            guard !rivals.contains(follower) else { return [] }
            return rivals.map { .run(.restart($0)) } + [
                .run(.elect(among: all.subtracting([leader])))
            ]
        }
        steps += [election, election, election, .awaitMessage(from: leader, to: follower)]
        return steps + [.deliver(from: leader, to: follower)]
    }

    /// The first leader keeps entries of its own. A later one starts at the end of its log, and has
    /// to back up into what it compacts before it asks, or while the rejection is in flight.
    private func compactConflict(_ random: inout Random) -> Steps {
        let rest = all.subtracting([leader])
        let commit = proposals(2) + [.replicate(among: rest)]
        let compaction: Steps = rest.map { .run(.compact($0)) }
        var steps = proposals(random.next(below: 3)) + [.replicate()]
        steps +=
            proposals(6, at: leader) + [.message(.drop, .from(leader)), .run(.elect(among: rest))]
        steps += commit + random.pick([[], compaction]) + commit + rest.map { .run(.restart($0)) }
        let rejection = PlanStep.then { cluster, _ in
            let sender = cluster.leader ?? follower
            return [.awaitMessage(from: sender, to: leader), .deliver(from: sender, to: leader)]
        }
        steps += [.message(.drop, .to(leader)), .run(.elect(among: rest)), rejection]
        return steps + random.pick([[], commit, commit + compaction])
    }

    private func snapshotSlowly(_ random: inout Random) -> Steps {
        let snapshot: Steps = [
            .run(.pause(leader, point: "service/Snapshot")), .run(.compact(leader)),
        ]
        let lag: Steps = fallBehind(follower)
        return lag + snapshot + lag + loseReplies(&random) + [.run(.resume(leader))]
    }

    private func overtake(_ random: inout Random) -> Steps {
        guard let point = random.pick(greeting.points, by: \.weight) else { return [.random] }
        var parts: [Steps] = [
            proposals(random.next(in: 1...3)) + [.replicate()],
            proposals(random.next(in: 3...4)) + [.replicate(among: others, rounds: 1)],
            [.replicate(rounds: 2)],
        ]
        if random.next(below: 2) == 0 {
            parts.append(proposals(random.next(in: 1...2)) + [.replicate()])
        }
        parts.insert([.run(.pause(follower, point: point.name))], at: random.pick([0, 0, 0, 2]))
        return Array(parts.joined()) + [.run(.resume(follower))]
    }

    // MARK: Long logs

    /// The first leader collects entries that nobody else has, and the second commits as many. Its
    /// follower has to repair the first one's log, and starts at the end of its own.
    private var diverge: Steps {
        let (rest, count) = (all.subtracting([leader]), PlannedRound.divergentEntries)
        let commands: [ClusterCommand] = [
            .isolate(leader), .burst(leader, count: count), .stabilize(rest, commits: true),
            .burst(nil, count: count), .stabilize(rest, commits: true),
        ]
        let repair = PlanStep.then { cluster, _ in
            let second = NodeSet(cluster.leaders.filter(rest.contains).prefix(1))
            return [.run(.stabilize(all.subtracting(second), commits: true))]
        }
        return commands.map(PlanStep.run) + [repair]
    }

    /// The adapter measures the saved state after a snapshot in an idle node and one more entry.
    private var fillLog: Steps {
        let burst: Steps = [.run(.burst(nil, count: 51)), .replicate(rounds: 60)]
        var steps: Steps = Array(repeatElement(burst, count: 4).joined())
        steps += all.map { .run(.compact($0)) } + proposals(1)
        return steps + [.replicate(), .run(.run(milliseconds: 1_500, among: []))]
    }
}
