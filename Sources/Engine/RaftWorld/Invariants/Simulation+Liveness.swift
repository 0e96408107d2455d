import RaftCore
import RaftStore

extension Simulation {
    /// Checks whether a running node is stuck: a task should have ended already, or work that could
    /// start has not. No scheduled event will ever fix that.
    ///
    /// This method, `overdueWork` and `idleWork` change nothing. They are `mutating` because the
    /// compiler copies the world when it inlines a non-mutating method into a mutating one.
    @inline(__always)
    mutating func checkLiveness(at server: Int) -> Violation? {
        guard engine.checks(.workGoesOn), nodes[server].isRunning else {
            return nil
        }
        if let work = overdueWork(at: server) { return violation(of: work, at: server) }
        if let work = idleWork(at: server) { return violation(of: work, at: server) }
        return nil
    }

    func violation(of work: StandingWork, at server: Int) -> Violation? {
        let last = nodes[server].peer.raft.log.entries.last
        return checker.violation(.workGoesOn, server, last, .store(.standsStill(work)))
    }

    @inline(__always)
    private mutating func overdueWork(at server: Int) -> StandingWork? {
        if nodes[server].peer.phase != .idle, !nodes[server].isDiskFull,
            nodes[server].phaseEndsAt < now
        {
            return .readyLoop
        }
        if isTimed, !nodes[server].peer.writes.isEmpty, nodes[server].write.end < now {
            return .readyLoop
        }
        if nodes[server].peer.regionWorker.current != nil, nodes[server].regionTask.end < now {
            return .snapshots
        }
        if nodes[server].peer.logGC.current != nil, nodes[server].deletion.end < now {
            return .deletion
        }
        return nil
    }

    /// The work that a node with an idle ready loop should have started.
    @inline(__always)
    private mutating func idleWork(at server: Int) -> StandingWork? {
        guard engine.checksLiveness, isTimed, nodes[server].peer.phase == .idle,
            !nodes[server].isDiskFull, !nodes[server].peer.isRemoved,
            nodes[server].peer.raft.failure == nil
        else { return nil }
        if !nodes[server].peer.raft.isKnownIdle, nodes[server].peer.raft.hasReady {
            return nodes[server].peer.raft.mayTakeReady ? .nextRound : nil
        }
        if nodes[server].peer.raft.log.stable < nodes[server].peer.raft.log.entries.lastIndex,
            !nodes[server].peer.raft.isWriting
        {
            return .writes
        }
        guard nodes[server].peer.raft.role == .leader else { return nil }
        return checker.idleLeadership(server, in: nodes)
    }

    /// Checks that a "stale command" answer is justified. It is not if the node still leads in the
    /// entry's term. If the request has no entry, only a term named in its header can be stale.
    func checkStaleResponse(_ request: RequestRecord, _ answer: AnswerKind) -> Violation? {
        guard checker.checksLiveness, answer == .staleCommand else { return nil }
        let server = request.node.arrayIndex
        if let position = request.position {
            guard !nodes[server].peer.isDestroyed,
                nodes[server].peer.raft.role == .leader,
                nodes[server].peer.raft.term == position.term
            else { return nil }
        } else if request.header.term != nil {
            return nil
        }
        return checker.violation(
            .answeredOnce, server, request.position ?? .zero,
            .answer(.voided(request: request.number)))
    }

    /// Checks whether a request is still waiting at a destroyed peer, which will never answer it.
    mutating func checkNobodyWaits(at server: Int, into trace: inout [Event]) {
        guard checker.checksLiveness, violation == nil,
            let left = requests.firstPending(at: nodes[server].id)
        else { return }
        stop(
            checker.violation(
                .answeredOnce, server, left.position ?? .zero,
                .answer(.never(request: left.number))), into: &trace)
    }
}
