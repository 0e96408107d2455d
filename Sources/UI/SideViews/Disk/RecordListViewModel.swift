import Localization
import Narrators
import RaftSim
import TerminalUI

/// Every record and file on a disk, with its raw key, size and checksum.
struct RecordListViewModel: Localizing {
    struct Record {
        var name: String
        var key = ""
        var size = ""
        var checksum = ""
        var contents: String
        var isUnsynced = false
        var style = StyleRole.text
    }

    let disk: Disk
    let files: [SnapshotFile]
    let l10n: Localizer

    private var format: DiskRecordFormatter { DiskRecordFormatter(l10n) }

    /// The maximum number of entries, and of keys, that are listed.
    private static let limit = 500

    /// Unsynced changes, then the Raft store (newest entry first), the key-value store, the files.
    var records: [Record] {
        let (raft, keyValue) = (disk.raft, disk.keyValue)
        let truncated = keyValue.durable.apply.truncated.index
        let last = raft.durable.local.last.index
        var rows: [Record] = []
        rows += raft.unsyncedChanges(RaftRecords.Batch.changes).joined().map(row)
        rows += keyValue.unsyncedChanges(KeyValueRecords.Batch.changes).joined().map(row)
        for record in raft.durable.stored(newest: Self.limit).reversed() {
            var row = self.row(record)
            if case .entry(_, let index) = record.key {
                if index <= truncated {
                    row.contents = say("disk.truncatedEntry", "contents" => row.contents)
                    row.style = .textDim
                } else if index > last {
                    row.contents = say("disk.staleEntry", "contents" => row.contents)
                    row.style = .logConflict
                }
            }
            rows.append(row)
        }
        rows += keyValue.durable.stored(keys: Self.limit).map(row)
        rows += files.map { file in
            Record(
                name: say("disk.file"), key: file.name, size: String(file.bytes.count),
                checksum: file.checksum.hexadecimal,
                contents: format.contents(file), style: .logSnapshot)
        }
        return rows
    }

    private func row(_ change: RecordChange) -> Record {
        switch change {
        case .put(let record):
            var row = self.row(record)
            row.isUnsynced = true
            return row
        case .delete(let key):
            return Record(
                name: format.name(key), key: Self.grouped(key),
                contents: say("disk.deleted"),
                isUnsynced: true)
        }
    }

    private func row(_ record: StoredRecord) -> Record {
        Record(
            name: format.name(record.key),
            key: Self.grouped(record.key),
            size: String(record.size), checksum: record.checksum.hexadecimal,
            contents: format.contents(record))
    }

    /// A key's bytes in groups: prefix, region, kind, index.
    private static func grouped(_ key: RecordKey) -> String {
        let bytes = key.bytes
        if case .data = key { return bytes.hexadecimal }
        return [0..<2, 2..<10, 10..<11, 11..<19].filter { $0.lowerBound < bytes.count }
            .map { bytes[$0.clamped(to: bytes.indices)].hexadecimal }.joined(separator: " ")
    }
}
