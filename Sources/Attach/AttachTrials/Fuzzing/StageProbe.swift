import AttachCore
import RaftCore

/// Finds out how far an implementation has come, by trying each feature in a calm run.
///
/// A stage counts as reached if there is any sign of its code, even a panic, and it includes the
/// earlier stages. Whether that code is correct is for the fuzzer to say.
package struct StageProbe: Sendable {
    /// Why the stage after the last one that was reached is not tested.
    package enum Limit: String, Sendable {
        /// The adapter supports no more, or there is no more.
        case adapter
        /// The user has asked for no more.
        case chosen
        /// The calm run showed no sign of its code.
        case notSeen
        case noLeader
        /// The calm run got stuck in an earlier stage.
        case notReached
        /// The code failed before the calm run could show it.
        case failed
        /// The calm run used up its steps or its time.
        case cutShort
    }

    package private(set) var stage: Stage
    package private(set) var limit = Limit.adapter
    /// The last stage that did its job in the calm run; nil if no leader was elected.
    package private(set) var working: Stage?
    /// Whether no node sent anything, as in a lab's skeleton.
    package private(set) var isSilent = false
    /// How a cluster of this code starts.
    package private(set) var setup = AttachSetup()
    /// The calm run, if the code failed in it. It counts once the earlier stages are clean.
    package private(set) var obstacle: FailingSchedule?

    /// - Parameter chosen: the last stage to test, whatever the signs are.
    package init(
        _ adapter: any Adapter, chosen: Stage? = nil, shouldStop: @escaping () -> Bool = { false }
    ) {
        let (tree, greeting) = (AnswerTree(adapter, shouldStop: shouldStop), adapter.greeting)
        let last = min(chosen ?? greeting.stage, greeting.stage)
        stage = min(chosen ?? greeting.written ?? .elections, last)
        var trial = Trial(on: tree, base: 0)
        // TinyKV's regions start in term 5, and some solutions do nothing in term 0.
        if trial.cluster.network.sentCount == 0, trial.cluster.setup.base < greeting.base,
            case let other = Trial(on: tree, base: greeting.base),
            other.cluster.network.sentCount > 0
        {
            trial = other
        }
        // The ticker of some skeletons is an empty loop.
        isSilent =
            trial.cluster.network.sentCount == 0 && trial.cluster.leader == nil
            && trial.cluster.failure?.problem?.kind ?? .loop == .loop
        if trial.cluster.leader != nil { tryStages(through: last, in: &trial, on: tree) }
        setup = AttachSetup(for: greeting, at: stage)
        setup.base = max(setup.base, trial.cluster.setup.base)
        if let failure = trial.cluster.failure {
            obstacle = FailingSchedule(trial.schedule, failure, in: trial.cluster)
        }
        limit =
            switch stage {
            case greeting.stage: .adapter
            case last: .chosen
            case _ where obstacle != nil: .failed
            case _ where trial.cluster.isCutShort: .cutShort
            case _ where working == nil: .noLeader
            case _ where working != stage: .notReached
            default: .notSeen
            }
    }

    private mutating func tryStages(through last: Stage, in trial: inout Trial, on tree: AnswerTree)
    {
        working = .elections
        for next in Stage.allCases.dropFirst() where next <= last && trial.cluster.isRunning {
            let outcome: Trial.Outcome
            switch next {
            case .elections, .replication: outcome = trial.replicate()
            case .persistence: outcome = trial.restart()
            case .snapshots:
                var compacting = Trial(on: tree, base: trial.cluster.setup.base, snapshotEvery: 2)
                outcome = compacting.sendSnapshot()
                // Until part 2C, TinyKV's raft need not survive the compaction of its storage.
                let greeting = tree.adapter.greeting
                if greeting.faults == .tinykv, greeting.written != nil, stage < next,
                    outcome == .noSign
                {
                    return
                }
                trial = compacting
            }
            if outcome != .noSign { stage = max(stage, next) }
            if outcome == .works, working == next.previous { working = next }
            // An adapter that reports its own signs makes further trials of broken code needless.
            guard outcome == .works || outcome == .sign && tree.adapter.greeting.written == nil
            else { return }
        }
    }

    /// Whether something works here that is written in the other, but does not work there.
    package func outdoes(_ other: StageProbe) -> Bool {
        guard let working else { return false }
        return other.working.map { $0 < min(working, other.stage) } ?? true
    }

    /// The stage that a failure needs, if the user may still be writing it: it does not work even
    /// in a calm run, or it is the last one that they have begun.
    package func unfinishedStage(behind failure: FailingSchedule) -> Stage? {
        guard !failure.wasInterrupted else { return nil }
        let needed = failure.schedule.stage
        let isLatest = needed == stage && limit == .notSeen
        return needed > .elections && (needed > working ?? .elections || isLatest) ? needed : nil
    }
}

/// A calm run, which stops only if the code itself fails.
private struct Trial {
    enum Outcome { case noSign, sign, works }

    private(set) var cluster: AttachedCluster
    private(set) var schedule: Schedule
    /// What a node has without restoring anything. Some start in term 1, or with an entry.
    private let initial: (term: Int, lastIndex: Int)

    /// Starts a cluster, and lets it elect a leader.
    init(on tree: AnswerTree, base: Int, snapshotEvery: Int = 0) {
        var setup = AttachSetup()
        (setup.base, setup.snapshotEvery) = (base, snapshotEvery)
        (setup.isStrict, setup.isStaggered) = (true, tree.adapter.greeting.isMITLab)
        setup.sharesClock = tree.adapter.greeting.isMITLab
        let rules = Set(AttachFinding.ruleNames).subtracting(
            NodeProblem.Kind.allCases.filter(\.isFatal).map(\.rawValue) + ["endlessMessages"])
        cluster = AttachedCluster(setup, on: tree, ignoring: rules, recordsEvents: true)
        cluster.budget = AttachFuzzer.runBudget
        schedule = Schedule(cluster.setup)
        let states: [ReportedState] = cluster.nodes.compactMap(\.state)
        initial = (
            states.map(\.term).reduce(base, max),
            states.compactMap(\.log?.lastIndex).reduce(base, max)
        )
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

    private func outcome(works: Bool, hasSign: Bool) -> Outcome {
        works && cluster.failure == nil ? .works : works || hasSign ? .sign : .noSign
    }

    private var appliers: Int { cluster.checker.nodes.count { $0.newestCommand > 0 } }

    mutating func replicate() -> Outcome {
        propose(times: 3, waiting: 15)
        // A deadlock takes a while to show.
        if appliers < cluster.nodes.count { run([wait(ticks: 120)]) }
        let hasAccepted = cluster.nodes.contains { $0.accepted?.index ?? 0 >= 1 }
        return outcome(
            works: appliers == cluster.nodes.count,
            hasSign: hasAccepted || appliers > 0 || cluster.failure != nil)
    }

    mutating func restart() -> Outcome {
        let (node, base) = (cluster.leader ?? NodeID(1), cluster.setup.base)
        run([.crash(node)])
        guard cluster.isRunning else { return .noSign }
        run([.restart(node)])
        let state = cluster[node].state
        // A node that campaigns as soon as it starts is in term 1 without having restored anything.
        let hasTerm = state?.term ?? 0 > initial.term && state?.role == .follower
        let hasLog: Bool? = state?.log.map { $0.lastIndex > initial.lastIndex }
        return outcome(
            works: state?.term ?? 0 > base && hasLog ?? hasTerm,
            hasSign: hasTerm || hasLog == true || cluster.failure != nil)
    }

    mutating func sendSnapshot() -> Outcome {
        let follower = NodeID(cluster.leader == NodeID(1) ? 2 : 1)
        let others = cluster.allNodes.subtracting([follower])
        var (hasSent, hasInstalled) = (false, false)
        // Some leaders keep a compacted log in memory until they restart.
        for restarts in [[], others.map(ClusterCommand.restart) + [.elect(among: others)]]
        where !hasSent && !hasInstalled {
            run([.crash(follower)])
            propose(times: 8, waiting: 6)
            run(restarts + [.restart(follower), wait(ticks: 60)])
            for event in cluster.takeEvents() {
                guard case .step(let step, _) = event.kind else { continue }
                hasSent = hasSent || step.sent.contains { $0.message.kind == .snapshot }
                let snapshots =
                    step.node == follower ? step.answer.applied.filter(\.isSnapshot) : []
                hasInstalled = hasInstalled || snapshots.contains { $0.index > cluster.setup.base }
            }
        }
        // In TinyKV, it is not the student's code that shortens the log.
        let hasCompacted =
            cluster.greeting.faults != .tinykv
            && cluster.nodes.contains { $0.state?.log?.base ?? 0 > cluster.setup.base }
        return outcome(works: hasInstalled, hasSign: hasSent || hasCompacted)
    }
}
