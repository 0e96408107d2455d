import RaftCore

/// The steps of one round of the ready loop, in this order.
public enum ReadyPhase: UInt8, Sendable, CaseIterable {
    case idle
    /// A received snapshot is recorded in the key-value store, before it replaces the log.
    case install
    /// Entries and hard state go into the Raft store, one atomic batch.
    case persist
    /// The messages are sent.
    case send
    /// Committed entries go into the key-value store, one atomic batch each.
    case apply
    /// The Raft module is told that the round is done, and the next one may start.
    case advance
}

/// What the end of a phase did.
public enum PhaseResult: Sendable {
    case installed(Position)
    /// How many entries were written, the last one's index, and the hard state if it was written.
    case persisted(entries: Int, last: LogIndex, hardState: HardState?)
    case sent
    /// `truncated` is the index up to which the log was compacted, or 0 if it was not.
    case applied(from: LogIndex, to: LogIndex, truncated: LogIndex)
    case advanced
}

extension Peer {
    /// If the loop is idle, steps the queued input, takes the next Ready if there is one, and
    /// begins its first phase.
    /// - Returns: whether a phase began.
    public mutating func startReady() -> Bool {
        guard phase == .idle else { return false }
        while !drainQueue() { ringTimer() }
        guard raft.nextReady(into: &ready) else { return false }
        if loopFollows(.commitSynced) { ready.requireSyncOfCommit() }
        if ready.wantsSnapshot { regionWorker.isWanted = true }
        softState.update(role: raft.role, leader: raft.leader)
        batches.persisted = ready.entries.count
        batches.sent = ready.messages.count
        batches.applied = ready.committed?.count ?? 0
        if ready.isBeside {
            beginAsyncWrite()
            enter(ready.messages.isEmpty ? .apply : .send)
        } else if raft.bugs.contains(.acknowledgeBeforeSync), !ready.messages.isEmpty {
            enter(.send)
        } else {
            enter(ready.snapshot == nil ? .persist : .install)
        }
        return true
    }

    /// Remembers a role change for the next Ready. Losing an election causes no Ready of its own.
    package mutating func noteRole() {
        if raft.role != softState.role { softState.hasLeftRole = true }
    }

    /// Ends the current phase and begins the next one.
    /// - Parameter outbox: the messages that leave are appended here.
    /// - Precondition: a phase is in progress.
    public mutating func finishPhase(outbox: inout [Message]) -> PhaseResult {
        switch phase {
        case .idle:
            preconditionFailure("\(raft.id) has no phase under way")
        case .install:
            disk.keyValue.sync()
            let position = ready.snapshot?.position ?? .zero
            if installsWithData, let snapshot = ready.snapshot { adoptLoadedData(of: snapshot) }
            enter(.persist)
            return .installed(position)
        case .persist:
            disk.raft.sync()
            let result = PhaseResult.persisted(
                entries: ready.entries.count, last: ready.entries.last?.index ?? 0,
                hardState: ready.hardState)
            leavePersist()
            return result
        case .send:
            attachSnapshots()
            if outbox.isEmpty {
                swap(&outbox, &ready.messages)
            } else {
                outbox.append(contentsOf: ready.messages)
                ready.messages.removeAll(keepingCapacity: true)
            }
            let isLeftToWrite = raft.isWriting && !ready.isBeside
            enter(isLeftToWrite ? (ready.snapshot == nil ? .persist : .install) : .apply)
            return .sent
        case .apply:
            return finishApplying()
        case .advance:
            if let range = ready.committed {
                raft.applied(through: range.upperBound)
                if let position = pendingApply.truncated { truncate(to: position.index) }
                pendingApply = PendingApply()
            }
            dropStaleIncoming()
            batches.stepped = 0
            phase = .idle
            return .advanced
        }
    }

    /// Whether the current phase waits for a disk to sync; the others take no time.
    @inlinable @inline(__always)
    public var isWaitingForDisk: Bool {
        switch phase {
        case .install, .persist: true
        case .apply: !disk.keyValue.unsynced.isEmpty
        case .idle, .send, .advance: false
        }
    }

    /// The snapshot whose data the loop is waiting for.
    package var awaitedLoad: Position? {
        phase == .install && installsWithData ? ready.snapshot?.position : nil
    }

    /// TinyKV's `stabled`, which moves at Advance. `raft.log.stable` moves when the write ends.
    package var stabled: LogIndex {
        let isWrittenButNotAdvanced = phase != .idle && !raft.isWriting && !stepsWhileBusy
        return raft.log.stable - (isWrittenButNotAdvanced ? batches.persisted : 0)
    }

    /// Begins a phase and issues its writes. A phase with nothing to do is skipped.
    mutating func enter(_ next: ReadyPhase) {
        phase = next
        switch next {
        case .install: beginInstalling()
        case .persist:
            if ready.hasWrite { disk.raft.write(writeBatch()) }
            // A write of only the commit index may be lost, so there is no need to wait for it.
            if !ready.mustSync { leavePersist() }
        case .apply: beginApplying()
        case .idle, .send, .advance: break
        }
    }

    /// Builds one batch from the entries, the hard state and the log's last position. Like other
    /// methods here, it is `mutating` only so that this peer is not copied.
    mutating func writeBatch() -> RaftRecords.Batch {
        let bugs = raft.bugs
        var local = disk.raft.durable.local
        if let unsynced = disk.raft.unsynced.last(where: { $0.local != nil })?.local {
            local = unsynced
        }
        if let hardState = ready.hardState, !bugs.contains(.hardStateNotPersisted) {
            local.hardState = hardState
        }
        if bugs.contains(.commitNotPersisted) { local.hardState.commit = 0 }
        if let snapshot = ready.snapshot {
            local.last = snapshot.position
            if bugs.contains(.snapshotLastTermForgotten) { local.last.term = 0 }
        }
        if let last = ready.entries.last { local.last = last.position }
        let leavesOldEntries =
            bugs.contains(.staleTailLeft)
            || bugs.contains(.snapshotKeepsOldRecords) && ready.snapshot != nil
        return RaftRecords.Batch(
            replacement: ready.snapshot, entries: ready.entries, local: local,
            leavesOldEntries: leavesOldEntries)
    }

    private mutating func leavePersist() {
        raft.persisted()
        if let snapshot = ready.snapshot {
            if installsWithData {
                forgetWorkOnOldLog()
            } else {
                beginLoadingSnapshot(snapshot.position)
            }
        }
        ready.entries.removeAll()
        enter(ready.messages.isEmpty ? .apply : .send)
    }

    /// Puts the newest snapshot into each snapshot message, since one may have been stored after
    /// the message was made. It never uses one that is older than the Raft module chose.
    private mutating func attachSnapshots() {
        guard ready.messages.contains(where: { $0.kind == .snapshot }) else { return }
        let isOldest = raft.bugs.contains(.olderSnapshotSent)
        guard let newest = (isOldest ? disk.oldestSnapshot : disk.snapshot)?.metadata else {
            return
        }
        let mayBeOlder = isOldest || raft.options.mistakes.contains(.olderSnapshotSent)
        for offset in ready.messages.indices where ready.messages[offset].kind == .snapshot {
            let chosen = ready.messages[offset].snapshot?.position.index ?? 0
            guard newest.position.index > chosen || mayBeOlder else { continue }
            ready.messages[offset].snapshot = newest
        }
    }
}
