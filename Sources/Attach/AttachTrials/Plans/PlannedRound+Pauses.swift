import AttachCore
import RaftCore

/// Rounds in which a goroutine waits at a given point while exactly one thing happens to its node.
extension PlannedRound {
    private enum Interruption { case proposal, higherTerm, timeout, snapshot }

    /// A round for each interruption. Each ends with a check of progress, because the next round's
    /// proposals and elections would repair the damage.
    static func steps(interrupting point: PausePoint, at stage: Stage) -> Steps {
        let needs: [(Interruption, Stage)] = [
            (.proposal, .replication), (.higherTerm, .elections), (.timeout, .elections),
            (.snapshot, .snapshots),
        ]
        return needs.filter { $0.1 <= stage }.flatMap { interruption, _ in
            steps(at: stage) { round, random in
                round.reach(point, &random) + [
                    .then { round.interrupt(by: interruption, in: $0, &$1) }
                ]
            } + [.run(.resume(nil)), .run(.stabilize([], commits: stage >= .replication))]
        }
    }

    /// The follower stays in the old term, so it believes whatever the goroutine then sends.
    func pauseStaleLeader(_ random: inout Random) -> Steps {
        guard let point = random.pick(greeting.points, by: \.weight) else { return [.random] }
        let minority: NodeSet = [leader, follower]
        var steps: Steps =
            [.run(.partition([minority]))] + proposals(3, at: leader) + [.run(.elect(among: []))]
        steps += proposals(1) + [.replicate(rounds: 2), .run(.pause(leader, point: point.name))]
        steps += proposals(1, at: leader) + [.wait(among: [], ticks: 6) { $0[leader].isWaiting }]
        steps += [.run(.partition([[follower]])), .replicate(among: others), .run(.heal(nil))]
        return steps + [.run(.resume(leader)), .run(.settle(among: minority))]
    }

    /// A handler's first lock has no weight, because a pause there only makes its request late. But
    /// if the leader sends only on a timer, no other default fault reorders its requests.
    var overtakeRequest: Steps {
        let locks: [PausePoint] = greeting.points.filter { $0.operation == .lock && $0.weight == 0 }
        let named: [PausePoint] = locks.filter { $0.name.lowercased().contains("append") }
        let pauses: Steps = (named.isEmpty ? locks : named).map {
            .run(.pause(follower, point: $0.name))
        }
        var overtaking: Steps = pauses + [.wait(among: []) { $0[follower].isWaiting }]
        overtaking += proposals(1) + [.replicate(), .run(.resume(follower))]
        // A heartbeat and a request with an entry usually take different paths through a handler.
        return overtaking + [.replicate()] + proposals(1) + overtaking
    }

    /// Any send may be the one that passes a snapshot to the service, so all are paused.
    var pauseAcrossTwoSnapshots: Steps {
        let sends: [PausePoint] = greeting.points.filter { $0.operation == .send && $0.weight > 0 }
        let snapshot: Steps =
            fallBehind(follower) + [.run(.compact(leader)), .replicate(rounds: 2)]
        return sends.map { .run(.pause(follower, point: $0.name)) } + snapshot + snapshot
            + [.run(.resume(follower))]
    }

    /// Arms the point on one node, and brings about the situation in which it is reached.
    private func reach(_ point: PausePoint, _ random: inout Random) -> Steps {
        func pause(_ node: NodeID) -> PlanStep { .run(.pause(node, point: point.name)) }
        func wait(for node: NodeID, among group: NodeSet, ticks: Int = 20) -> PlanStep {
            .then { cluster, _ in
                cluster[node].isWaiting
                    ? [] : [.wait(among: group, ticks: ticks) { $0[node].isWaiting }]
            }
        }
        let rest = all.subtracting([leader])
        switch point.newRole {
        case .leader:
            func candidate(in cluster: AttachedCluster) -> NodeID? {
                cluster.network.messages.last { $0.message.kind.asksForVote }?.from
            }
            let win = PlanStep.then { cluster, _ in
                let node = candidate(in: cluster) ?? follower
                return [pause(node), .run(.settle(among: rest)), wait(for: node, among: rest)]
            }
            return [.wait(among: [leader]) { candidate(in: $0) != nil }, win]
        case .candidate, .preCandidate:
            let group = all.subtracting([follower])
            return [
                pause(follower), wait(for: follower, among: group, ticks: PlanStep.longestWait),
            ]
        case .follower:
            return [pause(leader), .run(.elect(among: rest)), wait(for: leader, among: [])]
        case nil:
            let node = random.pick([leader, follower])
            return [pause(node)] + proposals(1) + [wait(for: node, among: [])]
        }
    }

    private func interrupt(
        by interruption: Interruption, in cluster: AttachedCluster, _ random: inout Random
    ) -> Steps {
        guard let node = all.first(where: { cluster[$0].isWaiting }) else { return [] }
        let (rest, state) = (all.subtracting([node]), cluster[node].state)
        // A leader among the others would prevent their election.
        let election: Steps = [
            .then { now, _ in
                let leaders = now.leaders.filter(rest.contains)
                return stage >= .persistence ? leaders.map { .run(.restart($0)) } : []
            },
            .run(.elect(among: rest)),
        ]
        switch interruption {
        case .proposal where state?.role == .leader: return proposals(1, at: node)
        case .proposal: return proposals(1, at: node) + proposals(1) + [.replicate(rounds: 1)]
        case .higherTerm:
            return election + [random.pick([.run(.settle(among: [])), .replicate(rounds: 1)])]
        case .timeout:
            let campaign = PlanStep.wait(among: [node]) { now in
                all.contains { now[$0].state?.term != cluster[$0].state?.term }
            }
            return [campaign, .run(.settle(among: []))]
        case .snapshot:
            let group = state?.role == .leader ? all.subtracting(NodeSet(rest.prefix(1))) : rest
            let steps = proposals(2) + [.replicate(among: group, rounds: 2)]
            return steps + group.map { .run(.compact($0)) } + [.replicate(rounds: 2)]
        }
    }
}
