import RaftCore
import RaftStore

/// Background work outside the ready loop: the region worker, the log-GC worker, and the periodic
/// checks for garbage to collect.
extension Simulation {
    /// Starts the pending tasks of idle workers.
    /// - Returns: whether a task began and ended at once.
    @discardableResult
    mutating func startWorkers(of server: Int, into trace: inout [Event]) -> Bool {
        guard nodes[server].isRunning else { return false }
        var hasEnded = false
        if nodes[server].peer.beginRegionTask(mayGenerate: isTimed) {
            recordRegionTask(of: server, into: &trace)
            hasEnded = scheduleRegionTask(of: server, into: &trace)
        }
        // The manual pace has no timed retries, so a deletion waits until the disk has room.
        let mayDelete = isTimed || !nodes[server].isDiskFull
        if mayDelete, nodes[server].peer.beginDeletion() {
            hasEnded = scheduleDeletion(of: server, into: &trace) || hasEnded
        }
        return startWrite(of: server, into: &trace) || hasEnded
    }

    private mutating func recordRegionTask(of server: Int, into trace: inout [Event]) {
        let worker = nodes[server].peer.regionWorker
        switch worker.current {
        case .generate(let state):
            record(
                .generationStarted(at: state.position, attempt: worker.tries + 1),
                at: nodes[server].id, into: &trace)
        case .apply(let position):
            record(
                .takeoverStarted(position), at: nodes[server].id,
                because: nodes[server].peer.raft.causes.snapshot, into: &trace)
        case nil: break
        }
        nodes[server].regionTask.event = eventCount
    }

    /// A load that the ready loop waits for needs no task of its own: it ends with that phase.
    @inline(never)
    mutating func recordLoadInLoop(of server: Int, into trace: inout [Event]) {
        guard let position = nodes[server].peer.awaitedLoad else { return }
        record(
            .takeoverStarted(position), at: nodes[server].id,
            because: nodes[server].peer.raft.causes.snapshot, into: &trace)
    }

    /// A task of the region worker takes as long as its chunks take to write.
    private mutating func scheduleRegionTask(of server: Int, into trace: inout [Event]) -> Bool {
        guard !isDiskInstant(of: server) else {
            endRegionTask(of: server, into: &trace)
            return true
        }
        let chunks = max(1, (nodes[server].peer.regionTaskSize + options.chunk - 1) / options.chunk)
        let write = draw(diskLatency(of: server)).microseconds
        let end = now + Duration(microseconds: write * Int64(chunks))
        nodes[server].workerEvents.region += 1
        nodes[server].regionTask = TaskSpan(
            start: now, end: end, event: nodes[server].regionTask.event)
        schedule(.regionTask(node: server, number: nodes[server].workerEvents.region), at: end)
        return false
    }

    private mutating func scheduleDeletion(of server: Int, into trace: inout [Event]) -> Bool {
        // On a full disk the deletion is retried after a delay, even if the disk is instant.
        guard !isDiskInstant(of: server) || nodes[server].isDiskFull else {
            finishDeletion(of: server, into: &trace)
            return true
        }
        // Retries on a full disk wait an extra half second, as in TinyKV.
        let retry = Duration.milliseconds(nodes[server].isDiskFull ? 500 : 0)
        let end = now + draw(diskLatency(of: server)) + retry
        nodes[server].workerEvents.deletion += 1
        nodes[server].deletion = TaskSpan(start: now, end: end)
        schedule(.deletion(node: server, number: nodes[server].workerEvents.deletion), at: end)
        return false
    }

    /// Resumes the tasks that were in progress when the node was frozen.
    mutating func resumeWorkers(of server: Int) {
        if nodes[server].peer.regionWorker.current != nil {
            nodes[server].workerEvents.region += 1
            nodes[server].regionTask.end = now
            schedule(
                .regionTask(node: server, number: nodes[server].workerEvents.region), at: now)
        }
        if nodes[server].peer.logGC.current != nil {
            nodes[server].workerEvents.deletion += 1
            nodes[server].deletion.end = now
            schedule(
                .deletion(node: server, number: nodes[server].workerEvents.deletion), at: now)
        }
        resumeWrite(of: server)
        for transfer in nodes[server].peer.outgoing {
            let number = nodes[server].peer.rearm(transfer.number)
            schedule(
                .transferWait(node: server, transfer: transfer.number, number: number), at: now)
        }
        nodes[server].workerEvents.isGCTickScheduled = false
        nodes[server].workerEvents.filesAt = nil
    }

    // MARK: Finishing tasks

    mutating func endRegionTask(of server: Int, into trace: inout [Event]) {
        let id = nodes[server].id
        let cause = nodes[server].regionTask.event
        attendNext(server)
        let result = nodes[server].peer.finishRegionTask(
            now: now.microseconds, isDiskFull: nodes[server].isDiskFull)
        switch result {
        case .generated(let position, let size):
            record(.snapshotGenerated(position, size: size), at: id, because: cause, into: &trace)
        case .generationFailed(let tries):
            record(
                .generationFailed(tries: tries, isGivenUp: false), at: id, because: cause,
                into: &trace)
        case .generationGivenUp(let tries):
            record(
                .generationFailed(tries: tries, isGivenUp: true), at: id, because: cause,
                into: &trace)
        case .snapshotApplied(let position, let keys):
            record(.snapshotApplied(position, keys: keys), at: id, because: cause, into: &trace)
        case .superseded(let position):
            record(.snapshotSuperseded(position), at: id, because: cause, into: &trace)
        case .deleted, .deletionFailed:
            preconditionFailure("the region worker of \(id) deletes no log")
        }
    }

    mutating func finishDeletion(of server: Int, into trace: inout [Event]) {
        let id = nodes[server].id
        let cause = nodes[server].truncatedBy
        switch nodes[server].peer.finishDeletion(isDiskFull: nodes[server].isDiskFull) {
        case .deleted(let from, let through):
            record(.logDeleted(from: from, through: through), at: id, because: cause, into: &trace)
        case .deletionFailed(let through):
            record(.deletionFailed(through: through), at: id, because: cause, into: &trace)
        case .generated, .generationFailed, .generationGivenUp, .snapshotApplied, .superseded:
            preconditionFailure("the log-GC worker of \(id) makes no snapshot")
        }
    }

    // MARK: Periodic garbage collection

    /// Schedules the next log-GC tick if the log is too long and this node decides about that.
    mutating func scheduleGCTick(of server: Int) {
        let span = options.gcTick.microseconds
        // Cheap checks first, field by field: calling a method on the peer copies it.
        guard isTimed, span > 0,
            nodes[server].peer.raft.role == .leader || follows(.localCompaction),
            nodes[server].peer.raft.log.applied - nodes[server].peer.raft.log.entries.base.index
                > options.gcLimit,
            !nodes[server].workerEvents.isGCTickScheduled,
            nodes[server].peer.dueCompaction(limit: options.gcLimit) != nil
        else { return }
        nodes[server].workerEvents.isGCTickScheduled = true
        nodes[server].workerEvents.gcTick += 1
        schedule(
            .gcTick(node: server, number: nodes[server].workerEvents.gcTick),
            at: nextMultiple(of: span))
    }

    @inline(__always)
    private func nextMultiple(of span: Microseconds) -> VirtualTime {
        VirtualTime(microseconds: (now.microseconds / span + 1) * span)
    }

    mutating func fireGCTick(of server: Int, into trace: inout [Event]) {
        catchUp(server)
        nodes[server].workerEvents.isGCTickDue = true
        proposeCompactionIfDue(at: server, into: &trace)
        settle(server, into: &trace)
    }

    /// Handles a log-GC tick that is due, now or after the current round of the ready loop: the
    /// tick waits its turn like a message. Dropping it would let a busy leader's log grow.
    mutating func proposeCompactionIfDue(at server: Int, into trace: inout [Event]) {
        guard nodes[server].workerEvents.isGCTickDue, nodes[server].peer.phase == .idle else {
            return
        }
        nodes[server].workerEvents.isGCTickDue = false
        nodes[server].workerEvents.isGCTickScheduled = false
        guard !follows(.localCompaction) else { return compactOwnLog(at: server, into: &trace) }
        attendNext(server)
        if let target = nodes[server].peer.proposeCompaction(
            limit: options.gcLimit, now: now.microseconds)
        {
            // The cause is the last apply, which made the log too long.
            record(
                .compactionProposed(upTo: target), at: nodes[server].id,
                because: nodes[server].appliedBy, into: &trace)
        }
        drainFacts(of: server, into: &trace)
    }

    /// Lets a node take a snapshot and compact its log without asking anyone (§7).
    @inline(never)
    private mutating func compactOwnLog(at server: Int, into trace: inout [Event]) {
        guard !nodes[server].isDiskFull,
            nodes[server].peer.dueCompaction(limit: options.gcLimit) != nil
        else { return }
        let id = nodes[server].id
        // The cause is the last apply, which made the log too long.
        var cause = nodes[server].appliedBy
        if nodes[server].peer.takeSnapshot(now: now.microseconds) {
            let taken = nodes[server].peer.machine.position
            record(.snapshotTaken(taken), at: id, because: cause, into: &trace)
            cause = eventCount
        }
        let limit = compactionLimit(of: nodes[server].peer)
        let length: Compaction.Cause = excessLength(at: id)
        guard let reached = nodes[server].peer.compact(to: limit, atMost: limit) else { return }
        if keepsRecords { beginCompaction(at: id, through: reached, because: length) }
        record(.compacted(to: reached), at: id, because: cause, into: &trace)
        nodes[server].truncatedBy = eventCount
    }

    /// Schedules the next cleanup of snapshot files, on a full minute, if a file can be deleted. A
    /// file may become unneeded long before the cleanup that was scheduled for its age.
    mutating func scheduleFileCollection(of server: Int) {
        guard isTimed, !nodes[server].peer.disk.files.isEmpty else { return }
        let minute = Simulation.fileCollectionInterval
        let scheduled = nodes[server].workerEvents.filesAt
        if let scheduled, scheduled <= nextMultiple(of: minute) { return }
        guard let due = nodes[server].peer.fileCollectionTime(after: now.microseconds) else {
            return
        }
        let time = VirtualTime(microseconds: (due / minute + 1) * minute)
        if let scheduled, scheduled <= time { return }
        nodes[server].workerEvents.filesAt = time
        nodes[server].workerEvents.files += 1
        schedule(.files(node: server, number: nodes[server].workerEvents.files), at: time)
    }

    private static let fileCollectionInterval: Microseconds = 60_000_000

    /// Decides about a cleanup that is the next thing to happen. It is dropped if it is more than
    /// an interval away or the node is stalled, so that a step in a stuck cluster does not skip
    /// hours. The node schedules it again when it next does something.
    mutating func keepsFileCollection(of server: Int, at time: VirtualTime) -> Bool {
        let isFar = time.microseconds - now.microseconds > Simulation.fileCollectionInterval
        guard engine.defersFileCollection, isFar || nodes[server].isStalled else { return true }
        nodes[server].workerEvents.filesAt = nil
        return false
    }

    mutating func collectFiles(of server: Int, into trace: inout [Event]) {
        nodes[server].workerEvents.filesAt = nil
        catchUp(server)
        let count = nodes[server].peer.collectFiles(now: now.microseconds)
        if count > 0 { record(.filesCollected(count: count), at: nodes[server].id, into: &trace) }
        settle(server, into: &trace)
    }

    // MARK: The disk

    @inline(__always)
    func diskLatency(of server: Int) -> DurationRange {
        nodes[server].diskFaults.latency ?? options.disk
    }

    @inline(__always)
    func isDiskInstant(of server: Int) -> Bool {
        !isTimed || diskLatency(of: server).high.microseconds == 0
    }

    mutating func set(
        _ faults: DiskFaults, at id: NodeID, into trace: inout [Event]
    ) -> InputRefusal? {
        guard node(id) != nil else { return .noSuchNode }
        let server = id.arrayIndex
        let old = nodes[server].diskFaults
        nodes[server].diskFaults = DiskFaults(
            latency: faults.latency ?? old.latency, isFull: faults.isFull ?? old.isFull)
        record(.diskFaultsChanged, at: id, into: &trace)
        let holdsReady = nodes[server].holdsReady
        resumeStalledWrite(server)
        if !isTimed { startWorkers(of: server, into: &trace) }
        if holdsReady, !nodes[server].holdsReady { settle(server, into: &trace) }
        return nil
    }

    /// Resumes a write that stalled on a full disk, once there is room and the node is running.
    mutating func resumeStalledWrite(_ server: Int) {
        guard nodes[server].isRunning, !nodes[server].isDiskFull else { return }
        nodes[server].holdsReady = false
        guard nodes[server].isStalled else { return }
        nodes[server].isStalled = false
        schedulePhase(of: server)
    }
}
