/// A node's log, with the indexes up to which it is persisted, committed and applied. Modeled on
/// etcd's `raftLog`, except that all entries stay in memory until they are compacted.
///
/// - Invariant: `applied ≤ applying ≤ committed ≤ last` and `stable ≤ offered ≤ last`. `committed`
///   and `applied` never decrease. `applied` is below the log's base only while `pendingSnapshot`
///   is set.
/// - Complexity: Moving an index is O(1). Appending entries, or searching them for a conflict, is
///   linear in their number. See `EntryLog` for the other operations.
public struct RaftLog: Sendable {
    public private(set) var entries: EntryLog
    /// Entries up to here are on disk.
    public private(set) var stable: LogIndex
    /// Entries up to here were handed out to be written.
    private(set) var offered: LogIndex
    /// The highest index known to be committed (Figure 2, commitIndex).
    public private(set) var committed: LogIndex
    /// Entries up to here were handed out to be applied.
    private(set) var applying: LogIndex
    /// The highest index applied to the state machine (Figure 2, lastApplied).
    public private(set) var applied: LogIndex
    /// A snapshot that replaced the log and is not on disk yet.
    public private(set) var pendingSnapshot: Snapshot?
    /// Whether the pending snapshot still has to be handed out to be written.
    private(set) var hasSnapshotToOffer = false
    /// The entries after `offered`, if they came as one array. It is handed out without a copy.
    private var lastBatch: [Entry] = []

    /// - Precondition: `applied` and `committed` are in the log.
    init(entries: EntryLog, committed: LogIndex, applied: LogIndex) {
        precondition(
            entries.base.index <= applied && applied <= committed
                && committed <= entries.lastIndex,
            "a log \(entries.base)…\(entries.last) cannot have commit \(committed), "
                + "applied \(applied)")
        self.entries = entries
        self.committed = committed
        self.applied = applied
        applying = applied
        stable = entries.lastIndex
        offered = stable
    }

    var last: Position { entries.last }

    @inline(__always)
    mutating func append(_ entry: consuming Entry) { entries.append(entry) }

    /// Appends a batch of entries.
    @inline(__always)
    mutating func append(contentsOf batch: [Entry]) {
        if offered == last.index, batch.count > 1 { lastBatch = batch }
        for entry in batch { entries.append(entry) }
    }

    /// Removes the entries from `index` on, and lowers `offered` and `stable` to match.
    mutating func truncate(from index: LogIndex) {
        precondition(index > committed, "entry \(index) is committed (\(committed))")
        entries.removeSuffix(from: index)
        lastBatch = []
        offered = min(offered, index - 1)
        stable = min(stable, index - 1)
    }

    @inline(__always)
    mutating func commit(to index: LogIndex) {
        precondition(index <= last.index, "commit \(index) is beyond the last entry \(last)")
        committed = max(committed, index)
    }

    /// Replaces the whole log with a snapshot (§7).
    mutating func restore(_ snapshot: Snapshot) {
        entries = EntryLog(base: snapshot.position, digest: snapshot.digest)
        lastBatch = []
        committed = snapshot.position.index
        stable = committed
        offered = committed
        pendingSnapshot = snapshot
        hasSnapshotToOffer = true
    }

    // MARK: Work for a Ready, and its completion

    @inline(__always)
    var hasEntriesToOffer: Bool { offered < last.index }

    /// Whether the state machine has not been given everything up to `limit`.
    @inline(__always)
    func hasEntriesToApply(through limit: LogIndex) -> Bool {
        pendingSnapshot == nil && applying < limit
    }

    /// At most `limit` entries from `index` on.
    func entries(from index: LogIndex, limit: Int) -> [Entry] {
        lastBatch.first?.index == index && lastBatch.count == min(limit, last.index - index + 1)
            ? lastBatch : entries.entries(from: index, limit: limit)
    }

    /// Fills `list` with the entries to be written. A single entry, the usual case, reuses the
    /// list's storage; several entries come as an array of their own.
    mutating func offerEntries(into list: inout [Entry]) {
        if list.count > 1 { list = [] } else { list.clear() }
        guard offered < last.index else { return }
        if offered + 1 == last.index {
            list.append(entries[last.index])
        } else {
            list = entries(from: offered + 1, limit: .max)
            lastBatch = []
        }
        offered = last.index
    }

    mutating func offerSnapshot() -> Snapshot? {
        guard hasSnapshotToOffer else { return nil }
        hasSnapshotToOffer = false
        return pendingSnapshot
    }

    /// - Precondition: everything up to `limit` is committed.
    mutating func offerCommitted(through limit: LogIndex) -> ClosedRange<LogIndex>? {
        guard hasEntriesToApply(through: limit) else { return nil }
        defer { applying = limit }
        return applying + 1...limit
    }

    /// Records that a write up to `position` finished, unless that entry has been replaced since.
    mutating func markStable(through position: Position, ignoringTerm: Bool) {
        guard position.index > stable, position.index <= last.index else { return }
        guard ignoringTerm || entries.term(at: position.index) == position.term else { return }
        stable = position.index
        offered = max(offered, stable)
    }

    mutating func snapshotStable(_ index: LogIndex) {
        guard pendingSnapshot?.position.index == index else { return }
        pendingSnapshot = nil
        hasSnapshotToOffer = false
    }

    mutating func apply(through index: LogIndex) {
        precondition(index <= committed, "applied \(index) is beyond commit \(committed)")
        applied = max(applied, index)
        applying = max(applying, applied)
    }

    mutating func compact(to index: LogIndex) {
        precondition(index <= applied, "cannot compact to \(index): applied is \(applied)")
        entries.compact(to: index)
    }

    /// The last position at or below `index` whose term is at most `term`; no entry between the two
    /// can match (§5.3). Its term is 0 if the log does not know it.
    func findConflictByTerm(notAfter index: LogIndex, term: Term) -> Position {
        var current = index
        while current > 0 {
            guard let own = entries.term(at: current) else { break }
            if own <= term { return Position(index: current, term: own) }
            current -= 1
        }
        return Position(index: current, term: 0)
    }

    /// The offset of the first incoming entry that this log lacks or has with a different term.
    func firstConflict(in incoming: [Entry]) -> Int? {
        guard let first = incoming.first else { return nil }
        if first.index > last.index { return 0 }
        for offset in incoming.indices
        where entries.term(at: incoming[offset].index) != incoming[offset].term {
            return offset
        }
        return nil
    }
}
