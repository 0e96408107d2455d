import RaftCore

/// Why reading the log on disk failed.
public enum StorageError: Error, Hashable, Sendable {
    /// The entry was compacted; `truncated` is the index of the last compacted entry.
    case compacted(truncated: LogIndex)
    /// The entry does not exist, or not on this disk.
    case unavailable(LogIndex)
}

/// Why a node cannot start from what its disk holds.
public enum OpenError: Error, Hashable, Sendable {
    /// "unexpected raft log index: lastIndex … < appliedIndex …"
    case lastBelowApplied(last: LogIndex, applied: LogIndex)
    /// "applied(…) is out of range [prevApplied(…), committed(…)]"
    case appliedBeyondCommit(applied: LogIndex, commit: LogIndex)
    case appliedBelowTruncated(applied: LogIndex, truncated: LogIndex)
    /// Entries after the truncated index are missing.
    case entriesMissing(from: LogIndex, through: LogIndex)
    /// A snapshot was being loaded, but its file is gone.
    case snapshotFileMissing(Position)
}

/// TinyKV's PeerStorage: reads the disk as one peer's log. A running node reads its own copy of the
/// log; these accessors are for startup, the inspector and the checker.
extension Disk {
    /// The state that the Raft module starts from.
    public var initialState: (hardState: HardState, configuration: Configuration) {
        // A destroyed peer's tombstone lists members, but they are not its configuration.
        (
            raft.durable.local.hardState,
            isTombstone ? Configuration() : keyValue.durable.region.region.configuration
        )
    }

    /// The first index that may be read; the term of the one before it is known too.
    public var firstIndex: LogIndex { keyValue.durable.apply.truncated.index + 1 }

    public var lastIndex: LogIndex { raft.durable.local.last.index }

    /// The entries from `low` up to but not including `high`.
    /// - Precondition: `low` is not greater than `high`.
    public func entries(from low: LogIndex, to high: LogIndex) throws(StorageError) -> [Entry] {
        precondition(low <= high, "entries from \(low) to \(high)")
        guard low >= firstIndex else { throw .compacted(truncated: firstIndex - 1) }
        guard high <= lastIndex + 1 else { throw .unavailable(lastIndex + 1) }
        guard low < high else { return [] }
        let held = raft.durable.entries
        guard low >= held.firstIndex else { throw .unavailable(low) }
        guard high - 1 <= held.lastIndex else { throw .unavailable(held.lastIndex + 1) }
        return held.entries(from: low, limit: high - low)
    }

    /// The term of the entry at `index`, which may be the truncated index.
    public func term(at index: LogIndex) throws(StorageError) -> Term {
        let truncated = keyValue.durable.apply.truncated
        let last = raft.durable.local.last
        if index == truncated.index { return truncated.term }
        guard index > truncated.index else { throw .compacted(truncated: truncated.index) }
        guard index <= last.index else { throw .unavailable(index) }
        // Terms never decrease in a log: if both ends have the same term, so do all entries.
        if truncated.term == last.term || index == last.index { return last.term }
        guard let term = raft.durable.entries.term(at: index) else { throw .unavailable(index) }
        return term
    }
}

/// The persistent state that a peer starts from.
struct OpenedDisk {
    var hardState: HardState
    var log: EntryLog
}

extension Disk {
    /// Checks that the two stores are consistent, and returns the hard state and the log.
    func opened(bugs: BugSet) throws(OpenError) -> OpenedDisk {
        let apply = keyValue.durable.apply
        let local = raft.durable.local
        let held = raft.durable.entries
        let status = keyValue.durable.region.status
        guard local.last.index >= apply.applied.index else {
            throw .lastBelowApplied(last: local.last.index, applied: apply.applied.index)
        }
        guard apply.applied.index >= apply.truncated.index else {
            throw .appliedBelowTruncated(
                applied: apply.applied.index, truncated: apply.truncated.index)
        }
        guard held.base.index <= apply.truncated.index else {
            throw .entriesMissing(from: apply.truncated.index + 1, through: held.base.index)
        }
        guard held.lastIndex >= local.last.index else {
            throw .entriesMissing(from: held.lastIndex + 1, through: local.last.index)
        }
        if status == .applying, file(at: apply.applied) == nil {
            throw .snapshotFileMissing(apply.applied)
        }
        var hardState = bugs.contains(.hardStateNotLoaded) ? HardState() : local.hardState
        hardState.commit = local.hardState.commit
        // The stored commit index may lag behind, but every applied entry is committed.
        if !bugs.contains(.commitNotPersisted) {
            hardState.commit = max(hardState.commit, apply.applied.index)
        }
        guard hardState.commit >= apply.applied.index else {
            throw .appliedBeyondCommit(applied: apply.applied.index, commit: hardState.commit)
        }
        hardState.commit = min(hardState.commit, local.last.index)
        return OpenedDisk(hardState: hardState, log: log)
    }

    /// The log, without the compacted entries that are still on disk.
    public var log: EntryLog {
        let apply = keyValue.durable.apply
        let local = raft.durable.local
        var log = raft.durable.entries
        guard log.base.index <= apply.truncated.index, apply.truncated.index <= log.lastIndex else {
            return log
        }
        if log.lastIndex > local.last.index { log.removeSuffix(from: local.last.index + 1) }
        log.compact(to: apply.truncated.index)
        guard log.isEmpty, log.base != local.last else { return log }
        return EntryLog(base: local.last, digest: log.lastDigest)
    }

    /// Reconciles the two stores after a crash between the two writes that install a snapshot. The
    /// key-value store is written first, so a log that lacks the snapshot's position is replaced.
    /// TinyKV does not handle this case: its store cannot start.
    /// - Parameter mayHaveLoaded: whether the first write may have included the data. It then
    ///   leaves no status behind, only equal applied and truncated indexes.
    mutating func repair(mayHaveLoaded: Bool = false) {
        let state = keyValue.durable
        let hasLoaded =
            mayHaveLoaded && state.region.status == .normal
            && state.apply.applied == state.apply.truncated
            && state.apply.applied.index > raft.durable.entries.base.index
        guard state.region.status == .applying || hasLoaded,
            !raft.durable.entries.matches(state.apply.applied)
        else { return }
        var hardState = raft.durable.local.hardState
        if hasLoaded { hardState.commit = state.apply.applied.index }
        let snapshot = Snapshot(
            position: state.apply.applied, configuration: state.region.region.configuration,
            digest: state.apply.digest)
        raft.write(
            RaftRecords.Batch(
                replacement: snapshot,
                local: RaftLocalState(hardState: hardState, last: snapshot.position)))
        raft.sync()
    }

    /// The file of the snapshot at `position`.
    public func file(at position: Position) -> SnapshotFile? {
        files.last { $0.position == position }
    }
}
