import RaftCore

/// Finds out how far an implementation has come, by trying each feature in a calm run.
///
/// A stage counts as reached if there is any sign of its code, even a panic. Whether that code is
/// correct is for the fuzzer to say.
package struct StageProbe: Sendable {
    /// Why the stage after the last one that was reached is not tested.
    package enum Limit: Sendable {
        /// The adapter supports no more, or there is no more.
        case adapter
        /// The calm run showed no sign of its code.
        case notSeen
        case noLeader
        /// The code failed before the calm run could show it.
        case failed
        /// The calm run used up its steps or its time.
        case cutShort
    }

    package private(set) var stage = Stage.elections
    package private(set) var limit = Limit.adapter
    /// The calm run, if the code failed in it. It counts once the earlier stages are clean.
    package private(set) var obstacle: FailingSchedule?

    package init(_ adapter: any Adapter, shouldStop: @escaping () -> Bool = { false }) {
        let (tree, last) = (AnswerTree(adapter, shouldStop: shouldStop), adapter.greeting.stage)
        var trial = Trial(on: tree, snapshotEvery: 0)
        let hasLeader = trial.cluster.leader != nil
        if last > stage, hasLeader, trial.replicates() { stage = .replication }
        if last > stage, stage == .replication, trial.cluster.isRunning, trial.persists() {
            stage = .persistence
        }
        if last > stage, stage == .persistence, trial.cluster.isRunning {
            trial = Trial(on: tree, snapshotEvery: 2)
            if trial.sendsSnapshot() { stage = .snapshots }
        }
        if let failure = trial.cluster.failure, failure.stall == nil {
            obstacle = FailingSchedule(trial.schedule, failure, in: trial.cluster)
        }
        guard stage < last else { return }
        limit =
            obstacle != nil
            ? .failed : trial.cluster.isCutShort ? .cutShort : hasLeader ? .notSeen : .noLeader
    }
}

/// A calm run, which stops only if the code itself fails.
private struct Trial {
    private(set) var cluster: AttachedCluster
    private(set) var schedule: Schedule

    /// Starts a cluster, and lets it elect a leader.
    init(on tree: AnswerTree, snapshotEvery: Int) {
        var setup = AttachSetup().fitting(tree.adapter.greeting)
        (setup.snapshotEvery, setup.isStaggered) = (snapshotEvery, tree.adapter.greeting.isMITLab)
        let rules = Set(AttachFinding.ruleNames).subtracting(
            NodeProblem.Kind.allCases.map(\.rawValue) + ["endlessMessages"])
        cluster = AttachedCluster(setup, on: tree, ignoring: rules, recordsEvents: true)
        cluster.budget = AttachFuzzer.runBudget
        schedule = Schedule(setup)
        run([.stabilize([], commits: false), .settle(among: [])])
    }

    private mutating func run(_ commands: [ClusterCommand]) {
        schedule.commands += commands.prefix(cluster.run(commands))
    }

    private func wait(ticks: Int) -> ClusterCommand {
        .run(milliseconds: ticks * cluster.greeting.tick, among: [])
    }

    private mutating func propose(times: Int, waiting ticks: Int) {
        for _ in 0..<times {
            run([.propose(nil, text: nil), .settle(among: []), wait(ticks: ticks)])
        }
    }

    private var hasApplied: Bool { cluster.checker.nodes.contains { $0.newestCommand > 0 } }

    mutating func replicates() -> Bool {
        propose(times: 3, waiting: 15)
        // A deadlock takes a while to show.
        if !hasApplied { run([wait(ticks: 120)]) }
        return cluster.failure != nil || hasApplied
    }

    mutating func persists() -> Bool {
        let node = cluster.leader ?? NodeID(1)
        run([.restart(node)])
        let state = cluster[node].state
        return cluster.failure != nil || state?.term ?? 0 > 0 || state?.log?.lastIndex ?? 0 > 0
    }

    mutating func sendsSnapshot() -> Bool {
        let follower = NodeID(cluster.leader == NodeID(1) ? 2 : 1)
        let others = cluster.allNodes.subtracting([follower])
        // Some leaders keep a compacted log in memory until they restart.
        for restarts in [[], others.map(ClusterCommand.restart) + [.elect(among: others)]] {
            run([.crash(follower)])
            propose(times: 8, waiting: 6)
            run(restarts + [.restart(follower), wait(ticks: 60)])
            let hasSent = cluster.takeEvents().contains { event in
                guard case .step(let step, _) = event.kind else { return false }
                return step.sent.contains { $0.message.kind == .snapshot }
                    || step.delivered != nil && step.answer.applied.contains(where: \.isSnapshot)
            }
            if hasSent { return true }
        }
        return false
    }
}
