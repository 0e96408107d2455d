import RaftCore

/// Runs a connected group of nodes without faults, and fails the cluster unless they make progress.
struct ProgressCheck {
    private let group: NodeSet
    private let commits: Bool
    private var start: Int
    /// The first command that counts as new.
    private var firstCommand: Int
    /// The current leader's term, and since when it has been seen.
    private var reign: (term: Int?, start: Int)
    private var proposed: (term: Int?, tick: Int) = (nil, 0)

    /// The ticks that each leader gets.
    private let patience: Int
    /// The tick of the last change on a node that is behind, and the cycles of calls until then.
    private var lastChange: (states: [ReportedState?], tick: Int, cycles: Int) = ([], 0, 0)
    /// The newest command that all nodes have applied, when it last rose, and how often it has.
    private var advance = (command: 0, tick: 0, count: 0)

    /// Election timeouts are random, so elections get this long while the nodes keep trying.
    private var longestWait: Int { 4 * patience }
    /// How many ticks followers get to catch up before a proposal helps them.
    private static let catchUpTime = 24
    /// A cycle of calls that has lasted this long has outlived every timer and another proposal.
    private static let cycleTime = 100
    /// Nodes that have advanced this often, and also lately, are slow rather than stuck.
    private static let steadyAdvances = 5
    /// A leader that stays for this many ticks has outlasted every election timeout.
    private static let idleReign = 100
    /// How long the lab's tests wait for a command that they do not retry, and between two.
    private static let (agreementTime, idleTime) = (2_000, 1_000)

    /// Removes the faults within the group, and cuts off all other nodes.
    init(among group: NodeSet, commits: Bool, in cluster: inout AttachedCluster) {
        cluster.resumeGoroutines(of: cluster.allNodes)
        cluster.setLinks { !group.contains($0) || !group.contains($1) }
        cluster.apply(.release, to: cluster.network.messages)
        cluster.network.unblockCalls(among: group)
        let down = NodeSet(group.filter { !cluster[$0].isUp })
        cluster.startTogether(down) { $0.restart($1) }
        cluster.forgetBlockages()
        (self.group, self.commits, patience) = (group, commits, cluster.deadline)
        cluster.cycleCount = 0
        (start, firstCommand) = (cluster.ticks, cluster.proposals.count + 1)
        reign = (nil, start)
    }

    /// The check of `recover`, whose steps recordings depend on.
    mutating func recover(_ cluster: inout AttachedCluster) {
        for _ in 0..<patience {
            cluster.settle(among: group)
            proposeIfDue(&cluster)
            if isDone(cluster) { return }
            noteAdvance(cluster)
            cluster.tick(only: nil)
        }
        fail(proposed.term == nil ? .election : .newCommand, since: start, &cluster)
    }

    mutating func stabilize(_ cluster: inout AttachedCluster) {
        awaitNewCommand(&cluster)
        guard cluster.greeting.isMITLab, commits, !isOver(cluster) else { return }
        checkAgreement(&cluster)
        if cluster.setup.blockingTime > 0, group != cluster.allNodes { checkHeartbeats(&cluster) }
    }

    /// Without `commits`, it waits only for a leader.
    private mutating func awaitNewCommand(_ cluster: inout AttachedCluster) {
        while true {
            cluster.settle(among: group)
            let term = leader(cluster).flatMap { cluster[$0].state?.term }
            if term != reign.term { reign = (term, cluster.ticks) }
            if openGoal(cluster) == .newCommand, !awaitsFollowers(cluster) {
                proposeIfDue(&cluster)
            }
            if isDone(cluster) { break }
            noteAdvance(cluster)
            if isCircling(cluster) {
                return fail(openGoal(cluster), since: lastChange.tick, isCircling: true, &cluster)
            }
            if let goal = missedGoal(cluster) {
                let hasReigned = term != nil && cluster.ticks - reign.start >= patience
                return fail(goal, since: hasReigned ? reign.start : start, &cluster)
            }
            cluster.tick(only: nil)
        }
    }

    /// Fails if one leader after another is deposed, although nothing happens.
    mutating func idle(_ cluster: inout AttachedCluster) {
        let first = start
        while cluster.ticks - first < AttachedCluster.patience {
            start = cluster.ticks
            stabilize(&cluster)
            let end = cluster.ticks + ProgressCheck.idleReign
            while !isOver(cluster), let leader = leader(cluster),
                cluster[leader].state?.term == reign.term
            {
                guard cluster.ticks < end else { return }
                cluster.tick(only: nil)
                cluster.settle(among: group)
            }
            if isOver(cluster) || reign.term == nil { return }
        }
        fail(.stableLeader, since: first, &cluster)
    }

    // MARK: Waiting

    private func leader(_ cluster: AttachedCluster) -> NodeID? { cluster.leader(among: group) }

    private func behind(_ cluster: AttachedCluster) -> NodeSet {
        NodeSet(group.lazy.filter { cluster.checker[$0].newestCommand < firstCommand })
    }

    private func isOver(_ cluster: AttachedCluster) -> Bool {
        !cluster.isRunning || cluster.nodes.contains(where: \.hasFailed)
    }

    private func isDone(_ cluster: AttachedCluster) -> Bool {
        isOver(cluster) || (commits ? behind(cluster).isEmpty : leader(cluster) != nil)
    }

    private mutating func noteAdvance(_ cluster: AttachedCluster) {
        let command = group.lazy.map { cluster.checker[$0].newestCommand }.min() ?? 0
        if command > advance.command { advance = (command, cluster.ticks, advance.count + 1) }
    }

    private mutating func proposeIfDue(_ cluster: inout AttachedCluster) {
        guard commits, let leader = leader(cluster), case let term = cluster[leader].state?.term,
            proposed.term != term || cluster.ticks - proposed.tick > AttachedCluster.patience / 5
        else { return }
        proposed = (term, cluster.ticks)
        cluster.propose(nil, at: leader)
        cluster.settle(among: group)
    }

    /// An uncommitted entry of the leader's term from before our first proposal in that term. A
    /// proposal would hide that the leader has given up on it.
    private func pendingIndex(_ cluster: AttachedCluster) -> Int? {
        guard commits, let leader = leader(cluster), let state = cluster[leader].state,
            proposed.term != state.term
        else { return nil }
        var index = cluster[leader].accepted.flatMap { $0.term == state.term ? $0.index : nil }
        if let log = state.log, state.commit != nil, log.terms.last == state.term {
            index = log.lastIndex
        }
        let known = max(state.commit ?? 0, cluster.applied(at: leader))
        return index.flatMap { $0 > known ? $0 : nil }
    }

    /// The nodes that have not applied a command that they know to be committed, before our first
    /// proposal in this term. A proposal would wake an applier that has been forgotten.
    private func unapplied(_ cluster: AttachedCluster) -> NodeSet {
        guard cluster.setup.isStrict, commits, proposed.term != reign.term else { return [] }
        return NodeSet(
            group.filter { node in
                let commit = cluster[node].state?.commit ?? 0
                let applied = cluster.applied(at: node)
                return cluster.checker.committed.indices.contains {
                    $0 > applied && $0 <= commit && cluster.checker.committed[$0]?.command ?? 0 > 0
                }
            })
    }

    /// Whether a follower may still get the leader's entries or snapshot without a proposal.
    private func awaitsFollowers(_ cluster: AttachedCluster) -> Bool {
        guard cluster.setup.isStrict, proposed.term != reign.term, let leader = leader(cluster),
            cluster.ticks - reign.start < ProgressCheck.catchUpTime
        else { return false }
        return group.contains { cluster.applied(at: $0) < cluster.applied(at: leader) }
    }

    /// What a group with a leader has to do next.
    private func openGoal(_ cluster: AttachedCluster) -> Stall.Goal {
        pendingIndex(cluster) != nil
            ? .pendingEntry : unapplied(cluster).isEmpty ? .newCommand : .applying
    }

    /// Whether calls keep going in circles, and change nothing on the followers that are behind.
    private mutating func isCircling(_ cluster: AttachedCluster) -> Bool {
        guard cluster.cycleCount > 0, let leader = leader(cluster) else { return false }
        let states = behind(cluster).subtracting([leader]).map { cluster[$0].state }
        if states != lastChange.states || lastChange.tick < reign.start {
            lastChange = (states, cluster.ticks, cluster.cycleCount)
        }
        return !states.isEmpty && states.allSatisfy { $0?.log != nil }
            && cluster.ticks - lastChange.tick >= ProgressCheck.cycleTime
            && cluster.cycleCount - lastChange.cycles >= ProgressCheck.cycleTime / 10
            && !StallEvidence(cluster, group: group, leader: leader).isCatchingUp(
                behind(cluster), in: ProgressCheck.cycleTime)
    }

    /// What the group has now had enough time for.
    private func missedGoal(_ cluster: AttachedCluster) -> Stall.Goal? {
        let waited = cluster.ticks - start
        guard waited >= patience, waited % (patience / 10) == 0 else { return nil }
        let evidence = StallEvidence(cluster, group: group, leader: leader(cluster))
        let isLate = waited >= longestWait
        guard reign.term != nil, cluster.ticks - reign.start >= patience else {
            let keepsTrying = reign.term != nil || evidence.hasNewTerms(in: patience / 2)
            let hadLeader = reign.term != nil || reign.start > start
            return keepsTrying && !isLate
                ? nil : proposed.term != nil ? .newCommand : hadLeader ? .stableLeader : .election
        }
        if evidence.isCatchingUp(behind(cluster), in: patience / 5) {
            return cluster.greeting.isMITLab ? .catchUp : isLate ? .newCommand : nil
        }
        return openGoal(cluster)
    }

    // MARK: The lab's demands

    private mutating func checkAgreement(_ cluster: inout AttachedCluster) {
        guard let leader = leader(cluster) else { return }
        (start, firstCommand) = (cluster.ticks, cluster.proposals.count + 1)
        cluster.forgetBlockages()
        cluster.traffic?.removeAll { $0.flight.message.term != reign.term }
        cluster.propose(nil, at: leader)
        while (cluster.ticks - start) * cluster.greeting.tick < ProgressCheck.agreementTime {
            cluster.settle(among: group)
            if isDone(cluster) { return }
            cluster.tick(only: nil)
        }
        // The tests try again until a leader accepts the command.
        guard let accepted = cluster[leader].accepted, accepted.term == reign.term,
            behind(cluster).contains(where: { cluster.applied(at: $0) < accepted.index })
        else { return }
        // A needless election may lose a command. That counts only if the leader has provoked it.
        if cluster[leader].state?.term != reign.term {
            guard case .silent = StallEvidence(cluster, group: group, leader: leader).timeoutCause
            else { return }
        }
        guard cluster.isRunning else { return }
        var lateness = explainedStall(.promptAgreement, since: start, cluster)
        // If the nodes never get there, they violate Raft and not just the lab's deadline.
        if cluster.setup.isStrict {
            lateness.observedAt = cluster.ticks * cluster.greeting.tick
            (proposed.tick, reign.start) = (cluster.ticks, start)
            awaitNewCommand(&cluster)
        }
        if cluster.isRunning { cluster.report(lateness) }
    }

    /// Fails if the leader neglects its followers while a call to another node is blocked.
    private mutating func checkHeartbeats(_ cluster: inout AttachedCluster) {
        guard !isOver(cluster), let leader = leader(cluster) else { return }
        let term = cluster[leader].state?.term
        start = cluster.ticks
        cluster.forgetBlockages()
        for _ in 0..<ProgressCheck.idleTime / cluster.greeting.tick {
            cluster.tick(only: nil)
            if let rival = group.first(where: { cluster[$0].state?.term != term }) {
                let evidence = StallEvidence(cluster, group: group, leader: leader)
                guard let silence = evidence.blockedSilence(toward: rival, since: start) else {
                    return
                }
                var stall = stall(.heartbeats, since: start, cluster)
                (stall.behind, stall.causes) = ([rival], [silence])
                return cluster.report(stall)
            }
            cluster.settle(among: group)
        }
    }

    // MARK: Reporting

    private func stall(_ goal: Stall.Goal, since tick: Int, _ cluster: AttachedCluster) -> Stall {
        Stall(
            goal: goal, group: group == cluster.allNodes ? [] : group,
            behind: goal == .applying ? unapplied(cluster) : behind(cluster),
            index: goal == .pendingEntry ? pendingIndex(cluster) ?? 0 : 0,
            milliseconds: (cluster.ticks - tick) * cluster.greeting.tick,
            blocked: cluster.blockedNodes(among: group, during: cluster.ticks - tick))
    }

    private func fail(
        _ goal: Stall.Goal, since tick: Int, isCircling: Bool = false,
        _ cluster: inout AttachedCluster
    ) {
        guard cluster.isRunning else { return }
        var stall = explainedStall(goal, since: tick, cluster)
        stall.isCircling = isCircling
        if [.newCommand, .pendingEntry, .applying].contains(goal), !isCircling,
            advance.count >= ProgressCheck.steadyAdvances,
            cluster.ticks - advance.tick < patience / 10
        {
            stall.slowlyReached = group.map(cluster.applied).min()
        }
        cluster.report(stall)
    }

    private func explainedStall(_ goal: Stall.Goal, since tick: Int, _ cluster: AttachedCluster)
        -> Stall
    {
        var stall = stall(goal, since: tick, cluster)
        let evidence = StallEvidence(cluster, group: group, leader: leader(cluster))
        // A leader may have come and gone within one tick.
        if goal == .election, !evidence.termsWon(in: cluster.ticks - tick).isEmpty {
            stall.goal = .stableLeader
        }
        stall.causes = evidence.causes(of: stall, firstCommand: firstCommand)
        if goal == .catchUp, let leader = leader(cluster) { stall.behind.remove(leader) }
        return stall
    }
}

extension AttachedCluster {
    /// A stall has a node only if that is blocked at this moment.
    fileprivate mutating func report(_ stall: Stall) {
        let node: NodeID? = stall.blocked.map(\.node).first { self[$0].blockages.isBlocked }
        report(AttachFinding(.stall(stall), node: node))
    }

    /// Does nothing unless the group is a majority.
    /// - Parameter group: empty for all nodes.
    mutating func checkProgress(
        among group: NodeSet = [], commits: Bool,
        _ run: (inout ProgressCheck, inout AttachedCluster) -> Void
    ) {
        let group = group.isEmpty ? allNodes : group
        guard group.count >= checker.majority else { return }
        var check = ProgressCheck(among: group, commits: commits, in: &self)
        // With fixed timeouts, nodes that tie without raising their terms would tie forever.
        (drawsByTime, traffic) = (true, [])
        run(&check, &self)
        (drawsByTime, traffic) = (false, nil)
    }
}
