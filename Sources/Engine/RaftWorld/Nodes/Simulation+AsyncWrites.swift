import RaftCore
import RaftStore

/// Asynchronous log writes, used when a node may have several in progress. Its disk performs them
/// one at a time.
extension Simulation {
    /// Starts the oldest write, unless one is running. At the manual pace the user ends writes.
    /// - Returns: whether it ended at once.
    mutating func startWrite(of server: Int, into trace: inout [Event]) -> Bool {
        guard !nodes[server].peer.writes.isEmpty, isTimed,
            !nodes[server].workerEvents.isWriteScheduled
        else { return false }
        guard !isDiskInstant(of: server) else {
            endWrite(of: server, into: &trace)
            return true
        }
        // A write that needs no sync takes no time.
        let isSynced = nodes[server].peer.writes.first?.mustSync ?? false
        let end = isSynced ? now + draw(diskLatency(of: server)) : now
        nodes[server].write = TaskSpan(start: now, end: end)
        scheduleWrite(of: server)
        return false
    }

    private mutating func scheduleWrite(of server: Int) {
        nodes[server].workerEvents.isWriteScheduled = true
        nodes[server].workerEvents.write += 1
        schedule(
            .write(node: server, number: nodes[server].workerEvents.write),
            at: nodes[server].write.end)
    }

    /// Resumes the write that was in progress when the node was frozen.
    mutating func resumeWrite(of server: Int) {
        guard nodes[server].workerEvents.isWriteScheduled else { return }
        nodes[server].write.end = max(now, nodes[server].write.end)
        scheduleWrite(of: server)
    }

    /// Whether the next round may begin. Writes already issued have their disk space. On a full
    /// disk no new write is issued, so the ready loop stalls.
    mutating func hasRoomForReady(_ server: Int, into trace: inout [Event]) -> Bool {
        guard options.raft.writes > 1, nodes[server].isDiskFull else { return true }
        if !nodes[server].holdsReady, nodes[server].peer.raft.hasReady {
            nodes[server].holdsReady = true
            record(.diskFull(phase: .persist), at: nodes[server].id, into: &trace)
        }
        return false
    }

    /// Finishes the oldest write when its time is up.
    mutating func completeWrite(of server: Int, into trace: inout [Event]) {
        catchUp(server)
        nodes[server].workerEvents.isWriteScheduled = false
        endWrite(of: server, into: &trace)
        settle(server, into: &trace)
    }

    private mutating func endWrite(of server: Int, into trace: inout [Event]) {
        let cause = nodes[server].peer.writes.first?.cause ?? 0
        attendNext(server)
        note(
            nodes[server].peer.finishWrite(outbox: &outbox), of: server, because: cause,
            into: &trace)
    }

    /// Finishes the disk's current write now, at the user's request.
    mutating func sync(_ id: NodeID, into trace: inout [Event]) -> InputRefusal? {
        switch runningServer(id) {
        case .failure(let refusal): return refusal
        case .success(let server):
            let isAsynchronous = !nodes[server].peer.writes.isEmpty
            let isInLoop = nodes[server].peer.isWaitingForDisk && !nodes[server].isDiskFull
            guard isAsynchronous || isInLoop else { return .wrongState }
            catchUp(server)
            record(.syncOrdered, at: id, into: &trace)
            if isAsynchronous {
                nodes[server].workerEvents.write += 1
                nodes[server].workerEvents.isWriteScheduled = false
                endWrite(of: server, into: &trace)
                settle(server, into: &trace)
            } else {
                nodes[server].phaseGeneration += 1
                endPhase(of: server, into: &trace)
            }
            return nil
        }
    }
}
