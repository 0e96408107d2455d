import RaftCore

extension Peer {
    /// The index up to which this leader would compact every log now; nil if the log is short
    /// enough or that was already proposed. As in TiKV, the entry at the applied index is kept, so
    /// a follower that lacks only that entry needs no snapshot.
    /// It is `mutating` only so that a peer in an array is not copied.
    package mutating func dueCompaction(limit: Int) -> LogIndex? {
        guard raft.role == .leader || raft.options.switches.contains(.localCompaction),
            !raft.holdsApply
        else { return nil }
        let applied = raft.log.applied
        let first = raft.log.entries.firstIndex
        guard applied > first, applied - first >= limit else { return nil }
        let target = applied - 1
        let proposed = max(proposedCompaction, raft.log.entries.base.index)
        // After one request, the log must grow by half the limit before the next is proposed.
        guard target >= proposed + max(1, limit / 2) else { return nil }
        return target
    }

    /// Proposes to compact every log; no request waits for it. An in-memory state is saved in a
    /// snapshot first, and the log is compacted no further than that snapshot.
    /// - Returns: the proposed position; nil if there is nothing to do.
    public mutating func proposeCompaction(limit: Int, now: Microseconds) -> Position? {
        guard phase == .idle, var target = dueCompaction(limit: limit) else { return nil }
        if !isDurable {
            _ = takeSnapshot(now: now)
            target = min(target, disk.snapshot?.position.index ?? 0)
        }
        // During a leadership transfer the leader accepts no proposals; the next tick retries.
        guard let term = raft.log.entries.term(at: target), target > raft.log.entries.base.index,
            raft.reasonToDrop == nil
        else { return nil }
        let position = Position(index: target, term: term)
        guard raft.propose(KeyValueCommand([.compactLog(position)]).payload) == nil else {
            return nil
        }
        proposedCompaction = target
        return position
    }

    /// Compacts the log in memory once the truncated state is durable. The disk follows later.
    mutating func truncate(to index: LogIndex) {
        guard index > raft.log.entries.base.index else { return }
        raft.compacted(to: index)
        scheduleDeletion(through: index)
    }

    /// Compacts the log up to `index`, but not beyond `limit`, at the user's request.
    /// - Returns: the new truncated index; nil if nothing changed.
    public mutating func compact(to index: LogIndex, atMost limit: LogIndex) -> LogIndex? {
        let target = min(index, limit, raft.log.applied)
        guard target > raft.log.entries.base.index, !raft.holdsApply else { return nil }
        let term = raft.log.entries.term(at: target) ?? 0
        var apply = disk.writtenApplyState
        // An entry that is being applied may be about to compact further.
        guard target > apply.truncated.index else { return nil }
        apply.truncated = Position(index: target, term: term)
        disk.keyValue.write(KeyValueRecords.Batch(apply: apply))
        disk.keyValue.sync()
        truncate(to: target)
        return target
    }

    // MARK: The worker

    /// The index of the first entry that will be on disk once every batch is durable.
    private var firstWrittenIndex: LogIndex {
        let deleted = disk.raft.unsynced.compactMap({ $0.deletesThrough }).max() ?? 0
        return max(disk.raft.durable.entries.firstIndex, deleted + 1)
    }

    mutating func scheduleDeletion(through index: LogIndex) {
        let bugs = raft.bugs
        guard !bugs.contains(.gcWorkerNeverRuns) else { return }
        let end = bugs.contains(.gcDeletesTwoTooMany) ? index + 2 : index
        logGC.waiting.append(LogGCWorker.Task(from: logGC.lastCompacted, through: end))
        if bugs.contains(.lastCompactedMovedEarly) { logGC.lastCompacted = end + 1 }
    }

    /// Begins the next deletion, if the worker is idle and one is waiting.
    public mutating func beginDeletion() -> Bool {
        guard logGC.current == nil, !logGC.waiting.isEmpty else { return false }
        logGC.current = logGC.waiting.removeFirst()
        return true
    }

    /// Ends a deletion by writing one batch to the Raft store. The worker does not wait for a sync:
    /// entries that survive a crash are already compacted and are never read.
    /// - Precondition: a deletion is in progress.
    public mutating func finishDeletion(isDiskFull: Bool) -> WorkerResult {
        guard let task = logGC.current else {
            preconditionFailure("\(raft.id) deletes nothing")
        }
        logGC.current = nil
        let first = firstWrittenIndex
        let from = max(task.from, first)
        guard !isDiskFull else {
            // Deleting needs a write too. The next deletion tries this range again.
            if raft.bugs.contains(.lastCompactedMovedEarly) {
                return .deletionFailed(through: task.through)
            }
            logGC.waiting.insert(task, at: 0)
            return .deletionFailed(through: task.through)
        }
        logGC.lastCompacted = max(logGC.lastCompacted, task.through + 1)
        if from == first {
            disk.raft.write(RaftRecords.Batch(deletesThrough: task.through))
            if phase != .persist, writes.isEmpty { disk.raft.sync() }
        }
        return .deleted(from: from, through: task.through)
    }
}
