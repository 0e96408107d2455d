import Localization
import Narrators
import RaftSim

/// Says what a write batch changes, and what became of it.
struct BatchFormatter: Localizing {
    let l10n: Localizer

    /// A batch with more changes to keys only counts the rest.
    private static let mostKeys = 3

    private var format: StateFormatter { StateFormatter(l10n: l10n) }

    /// From the longest form to the shortest.
    func names(of fate: WriteBatch.Fate) -> [String] {
        forms(.member(fate.rawValue, of: "disk.fate"))
    }

    /// Counts batches by their fates: `5 more batches: 2 survived, 3 lost`.
    func tally(of batches: [WriteBatch], followsOthers: Bool) -> String {
        let counts: [String] = WriteBatch.Fate.allCases.compactMap { fate in
            let count = batches.count { $0.fate == fate }
            return count == 0 ? nil : "\(count) \(names(of: fate).last ?? "")"
        }
        return say(
            followsOthers ? "disk.moreBatches" : "disk.batches", count: batches.count,
            "fates" => counts.joined(separator: ", "))
    }

    /// One or two lines: the changes to the contents of its database, and those to the indexes.
    func lines(of batch: WriteBatch) -> [String] {
        let groups: [[String]] =
            switch batch.contents {
            case .raft(let batch, let before): changes(batch, before)
            case .keyValue(let batch, let before): changes(batch, before)
            }
        let lines: [String] = groups.filter { !$0.isEmpty }.map {
            l10n.typeset($0.joined(separator: ", "))
        }
        return lines.isEmpty ? [say("disk.noChange")] : lines
    }

    private func changes(_ batch: RaftRecords.Batch, _ before: RaftRecords) -> [[String]] {
        var after = before
        after.take(batch)
        return [
            entryChanges(batch.changes(of: before)),
            differences(before.local, after.local, in: format.fields),
        ]
    }

    private func changes(_ batch: KeyValueRecords.Batch, _ before: KeyValueRecords) -> [[String]] {
        var after = before
        after.take(batch)
        let region = differences(before.region, after.region, in: format.fields)
        return [
            dataChanges(batch.changes(of: before)) + region,
            differences(before.apply, after.apply, in: format.fields),
        ]
    }

    private func entryChanges(_ changes: [RecordChange]) -> [String] {
        var written: [LogIndex] = []
        var deleted: [LogIndex] = []
        for change in changes {
            switch change {
            case .put(let record):
                if case .entry(_, let index) = record.key { written.append(index) }
            case .delete(let key): if case .entry(_, let index) = key { deleted.append(index) }
            }
        }
        return [
            entries(written).map { say("disk.putEntries", "entries" => $0) },
            entries(deleted).map { say("disk.deleteEntries", "entries" => $0) },
        ].compactMap { $0 }
    }

    private func entries(_ indexes: [LogIndex]) -> String? {
        guard let first = indexes.min(), let last = indexes.max() else { return nil }
        return LoopFormatter(l10n).entries(first...last)
    }

    private func dataChanges(_ changes: [RecordChange]) -> [String] {
        let all = changes.compactMap(dataChange)
        let lists = l10n.shortenedLists(Array(all.prefix(Self.mostKeys)), of: all.count)
        return Array(lists.prefix(1))
    }

    private func dataChange(_ change: RecordChange) -> String? {
        let commands = CommandFormatter(l10n)
        switch change {
        case .put(let record):
            if case .session = record.key { return DiskRecordFormatter(l10n).name(record.key) }
            guard case .data(let key) = record.key else { return nil }
            return say("disk.putPair", "pair" => commands.pair(key, record.value))
        case .delete(let key):
            guard case .data(let key) = key else { return nil }
            return commands.full(KeyValueCommand([.delete(key: key)]).payload)
        }
    }

    /// The fields of a record that have changed, with their new values.
    private func differences<Record>(
        _ old: Record, _ new: Record, in fields: (Record) -> [StateFormatter.Field]
    ) -> [String] {
        let oldFields = fields(old)
        return fields(new).filter { !oldFields.contains($0) }.map { $0.text }
    }
}
