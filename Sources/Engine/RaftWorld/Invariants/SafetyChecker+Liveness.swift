import RaftCore
import RaftStore

/// Liveness checks: faults that only cost time, and that the next election or proposal would hide.
extension SafetyChecker {
    /// Whether this engine checks for work that is due but never started.
    var checksLiveness: Bool { engine.checksLiveness }

    /// Checks a leader that has just stepped down on its timer. It may do so only if it has not
    /// heard from a majority.
    func steppedDown(_ server: Int, in nodes: [Node]) -> Violation? {
        guard checks(at: .leavingHasReason), nodes[server].peer.queue.isEmpty else { return nil }
        let raft = nodes[server].peer.raft
        let heard = contacts.heard(at: server, within: raft.options.electionTicks)
        guard raft.quorum.isReached(by: heard) else { return nil }
        return violation(
            .leavingHasReason, server, Position(index: 0, term: raft.term),
            .leading(.steppedDown(heard: heard.intersection(raft.quorum.voters))))
    }

    /// Work that a leader could do right now but has not done, although its ready loop is idle.
    @inline(__always)
    mutating func idleLeadership(_ server: Int, in nodes: [Node]) -> StandingWork? {
        if nodes[server].peer.raft.log.committed < nodes[server].peer.raft.log.entries.lastIndex,
            missesCommit(nodes[server].peer.raft)
        {
            return .commit
        }
        if !nodes[server].peer.raft.reads.waiting.isEmpty, missesRead(nodes[server].peer.raft) {
            return .reads
        }
        if nodes[server].peer.raft.transferee != .none, missesTransfer(server, in: nodes) {
            return .transfer
        }
        return nil
    }

    /// Whether the first uncommitted entry is on a majority and from the leader's term (§5.4.2). As
    /// in etcd, a leader that is not a voter commits only when a response arrives.
    private func missesCommit(_ raft: borrowing Raft) -> Bool {
        let next = raft.log.committed + 1
        guard raft.log.entries.term(at: next) == raft.term,
            raft.configuration.electors.contains(raft.id),
            !raft.configuration.learners.contains(raft.id)
        else { return false }
        var holders = NodeSet()
        for node in raft.configuration.electors where raft.progress[node.arrayIndex].match >= next {
            holders.insert(node)
        }
        return raft.quorum.isReached(by: holders)
    }

    private func missesRead(_ raft: borrowing Raft) -> Bool {
        let quorum = raft.quorum
        return raft.reads.waiting.contains { quorum.isReached(by: $0.followers) }
    }

    /// Whether a leader has not told its caught-up successor to start an election, or is still
    /// transferring leadership when it should have given up.
    private func missesTransfer(_ server: Int, in nodes: [Node]) -> Bool {
        let successor = nodes[server].peer.raft.transferee.arrayIndex
        let last = nodes[server].peer.raft.log.entries.lastIndex
        let isReady = nodes[server].peer.raft.progress[successor].match == last
        let limit = 2 * nodes[server].peer.raft.options.electionTicks
        return isReady && !contacts.hasSentTimeoutNow(at: server)
            || contacts.ticksSinceStart(at: server) > limit
    }
}
