import RaftCore

/// What a node keeps through a crash: two stores that sync independently, as in TinyKV, and the
/// snapshot files.
///
/// A write is an atomic batch that is durable only after the next `sync` of its store. A crash
/// keeps a prefix of the unsynced batches; a torn batch is lost completely.
///
/// - Invariant: Without injected bugs, the durable records satisfy
///   `deleted ≤ truncated ≤ applied ≤ last`, where `deleted` is the last entry removed from the
///   Raft store. The one exception is between the two writes that install a snapshot, when
///   `applied` may exceed `last`; a restart repairs that.
/// - Complexity: Copying is O(1) and a write is amortized O(1). A sync or a crash is linear in the
///   unsynced batches and their entries.
public struct Disk: Sendable {
    /// The log and the hard state.
    public internal(set) var raft: StoreOnDisk<RaftRecords>
    /// The key-value state with the applied index.
    public internal(set) var keyValue: StoreOnDisk<KeyValueRecords>
    /// Snapshots that were made or received here, oldest first.
    public internal(set) var files: [SnapshotFile] = []

    /// Creates a node's initial disk: with a first snapshot, or empty if it is outside the cluster.
    /// - Parameter hasHardState: whether the term and commit index of `start` are written too, as
    ///   TinyKV's bootstrap does, so that the first election is for the next term.
    public init(
        store: NodeID = .none, start: Position = .zero, hasHardState: Bool = false,
        region: Region = Region()
    ) {
        var records = RaftRecords(entries: EntryLog(base: start))
        if hasHardState {
            records.local.hardState = HardState(term: start.term, commit: start.index)
        }
        raft = StoreOnDisk(records)
        keyValue = StoreOnDisk(
            KeyValueRecords(
                ident: StoreIdent(store: store),
                apply: RaftApplyState(applied: start, truncated: start), region: region))
        guard start.index > 0, !region.configuration.members.isEmpty else { return }
        files = [
            SnapshotFile(
                kind: .generated,
                metadata: Snapshot(position: start, configuration: region.configuration),
                data: KeyValueMap())
        ]
    }

    /// The newest snapshot that this node made itself, or received and applied.
    public var snapshot: SnapshotFile? {
        files.filter { $0.isOwnState }.max { $0.position.index < $1.position.index }
    }

    /// The oldest such snapshot. Only the bug `olderSnapshotSent` uses it.
    var oldestSnapshot: SnapshotFile? {
        files.filter { $0.isOwnState }.min { $0.position.index < $1.position.index }
    }

    /// How far the log is applied and compacted once every batch is durable.
    @inline(__always)
    var writtenApplyState: RaftApplyState {
        keyValue.unsynced.last { $0.apply != nil }?.apply ?? keyValue.durable.apply
    }

    /// The region once every batch is durable.
    var writtenRegion: RegionLocalState {
        keyValue.unsynced.last { $0.region != nil }?.region ?? keyValue.durable.region
    }

    /// Drops the unsynced writes, except for the oldest `keep` batches of each store. If `keep` is
    /// nil, `random` decides how many survive.
    /// - Parameter isTorn: whether the first lost batch was half written. Its checksum reveals
    ///   that, so the whole batch is dropped.
    /// - Returns: how many batches were lost.
    mutating func crash(keep: Int?, isTorn: Bool, random: inout Random) -> Int {
        raft.crash(keep: keep, isTorn: isTorn, random: &random)
            + keyValue.crash(keep: keep, isTorn: isTorn, random: &random)
    }
}

/// Records that are updated in atomic batches.
public protocol DiskRecords: Sendable {
    associatedtype Batch: Sendable
    mutating func take(_ batch: Batch)
    /// Applies the batches in order, like calling `take` for each.
    mutating func take(all batches: [Batch])
}

extension DiskRecords {
    public mutating func take(all batches: [Batch]) {
        for batch in batches { take(batch) }
    }
}

/// One store: its durable records, and the batches written since the last sync.
public struct StoreOnDisk<Records: DiskRecords>: Sendable {
    public private(set) var durable: Records
    /// Batches that a crash may lose, oldest first.
    public private(set) var unsynced: [Records.Batch] = []
    /// How many batches were ever written.
    public private(set) var writtenCount = 0
    /// Whether the last crash interrupted a batch, which was then lost completely.
    public private(set) var hasTornBatch = false
    /// How many unsynced batches survived the last crash.
    package private(set) var survivorCount = 0

    init(_ records: Records) { durable = records }

    /// What the store holds once every batch is durable.
    public var written: Records {
        var records = durable
        records.take(all: unsynced)
        return records
    }

    @inline(__always)
    mutating func write(_ batch: consuming Records.Batch) {
        unsynced.append(batch)
        writtenCount += 1
    }

    /// Makes every batch durable.
    mutating func sync() {
        durable.take(all: unsynced)
        unsynced.removeAll(keepingCapacity: true)
    }

    /// Makes the first `number` batches that were ever written durable.
    mutating func sync(through number: Int) {
        let count = max(0, unsynced.count - (writtenCount - number))
        for batch in unsynced.prefix(count) { durable.take(batch) }
        unsynced.removeFirst(count)
    }

    mutating func crash(keep: Int?, isTorn: Bool, random: inout Random) -> Int {
        hasTornBatch = false
        survivorCount = 0
        guard !unsynced.isEmpty else { return 0 }
        let kept = min(keep ?? random.next(below: unsynced.count + 1), unsynced.count)
        let lost = unsynced.count - kept
        hasTornBatch = isTorn && lost > 0
        survivorCount = kept
        unsynced.removeLast(lost)
        sync()
        return lost
    }
}
