import RaftSim

/// An atomic write that is not yet synced, or was not when its node crashed.
struct WriteBatch {
    enum Fate: String, CaseIterable {
        case unsynced, survived
        /// Half written, and so lost completely.
        case torn
        case lost
    }

    /// The batch, and its database once the batches before it are written.
    enum Contents {
        case raft(RaftRecords.Batch, before: RaftRecords)
        case keyValue(KeyValueRecords.Batch, before: KeyValueRecords)
    }

    let contents: Contents
    let fate: Fate

    var database: Database {
        switch contents {
        case .raft: .raft
        case .keyValue: .keyValue
        }
    }

    /// The Raft store's batches and then the key-value store's, each oldest first.
    static func all(on disk: Disk, beforeCrash: Disk?) -> [WriteBatch] {
        all(in: disk.raft, beforeCrash: beforeCrash?.raft, Contents.raft)
            + all(in: disk.keyValue, beforeCrash: beforeCrash?.keyValue, Contents.keyValue)
    }

    private static func all<Records>(
        in store: StoreOnDisk<Records>, beforeCrash: StoreOnDisk<Records>?,
        _ contents: (Records.Batch, Records) -> Contents
    ) -> [WriteBatch] {
        func fate(at offset: Int) -> Fate {
            guard beforeCrash != nil else { return .unsynced }
            if offset < store.survivorCount { return .survived }
            return offset == store.survivorCount && store.hasTornBatch ? .torn : .lost
        }
        let source = beforeCrash ?? store
        var records = source.durable
        return source.unsynced.enumerated().map { offset, batch in
            defer { records.take(batch) }
            return WriteBatch(contents: contents(batch, records), fate: fate(at: offset))
        }
    }
}

extension [WriteBatch] {
    /// At most `limit` consecutive batches, and the others. The excerpt is around the batch at
    /// which a crash cut the writes off, or else it has the newest ones.
    func excerpt(limit: Int) -> (shown: [WriteBatch], omitted: [WriteBatch]) {
        let firstLost = firstIndex { $0.fate == .lost }
        let boundary = lastIndex { $0.fate == .torn } ?? firstLost ?? count
        let start = Swift.max(0, Swift.min(boundary - limit / 2, count - limit))
        let end = Swift.min(count, start + limit)
        return (Array(self[start..<end]), Array(self[..<start] + self[end...]))
    }
}
