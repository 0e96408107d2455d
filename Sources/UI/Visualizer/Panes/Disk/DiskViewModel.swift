import RaftSim
import Narrators
import TerminalUI

/// Memory and disk of one node side by side, in words.
struct DiskViewModel: Localizing {
    struct Row {
        var name: String
        var memory: String
        var disk: String
        var unsynced: String
    }

    struct Record {
        var name: String
        var key = ""
        var size = ""
        var checksum = ""
        var contents: String
        var isUnsynced = false
        var style = StyleRole.text
    }

    let node: Node
    private let peer: Peer
    let l10n: Localizer
    private let raft: StoreOnDisk<RaftRecords>
    private let keyValue: StoreOnDisk<KeyValueRecords>
    private let written: (raft: RaftRecords, keyValue: KeyValueRecords)

    private var format: DiskRecordFormatter { DiskRecordFormatter(l10n) }

    init?(_ node: Node, _ l10n: Localizer) {
        guard let peer = node.simulatedPeer else { return nil }
        (self.node, self.peer) = (node, peer)
        self.l10n = l10n
        raft = peer.disk.raft
        keyValue = peer.disk.keyValue
        written = (raft.written, keyValue.written)
    }

    // MARK: The table

    var rows: [Row] {
        let local = raft.durable.local.hardState
        let newLocal = written.raft.local.hardState
        let apply = keyValue.durable.apply
        let newApply = written.keyValue.apply
        let memory = peer.raft
        func row<Value: Equatable>(
            _ name: String, _ here: Value, _ disk: Value, _ new: Value,
            _ text: (Value) -> String
        ) -> Row {
            Row(
                name: name, memory: node.isUp ? text(here) : say("disk.gone"),
                disk: text(disk),
                unsynced: new == disk ? "" : text(new))
        }
        let number = { (value: Int) in String(value) }
        let position = { (value: Position) in value.description }
        func ballot(_ state: HardState) -> HardState {
            HardState(term: state.term, vote: state.vote)
        }
        return [
            row(say("disk.termVote"), ballot(memory.hardState), ballot(local), ballot(newLocal)) {
                "\($0.term) \($0.vote == .none ? "--" : l10n.name($0.vote))"
            },
            row(
                say("disk.entries"), memory.log.entries.range, raft.durable.entries.range,
                written.raft.entries.range, format.range),
            row(say("disk.commit"), memory.log.committed, local.commit, newLocal.commit, number),
            row(
                say("disk.applied"), memory.log.applied, apply.applied.index,
                newApply.applied.index,
                number),
            row(
                say("disk.truncated"), memory.log.entries.base, apply.truncated,
                newApply.truncated, position),
            row(
                say("disk.keys"), peer.machine.data.count, keyValue.durable.data.count,
                written.keyValue.data.count, number),
        ]
    }

    /// Notes on what confuses students: how log indexes map to array positions, a snapshot that is
    /// still being loaded, and a torn batch.
    var notes: [String] {
        var notes: [String] = []
        if node.isUp {
            let base = peer.raft.log.entries.base
            notes.append(
                say(
                    "disk.dummy",
                    ["place": base, "index": base.index == 0 ? "i" : "\(base.index)+i"]))
        }
        if keyValue.durable.region.status == .applying {
            notes.append(say("disk.takingOver"))
        }
        if raft.hasTornBatch || keyValue.hasTornBatch {
            notes.append(say("disk.tornBatch"))
        }
        return notes
    }

    // MARK: The records

    /// The maximum number of entries, and of keys, that are listed.
    private static let limit = 500

    /// Unsynced changes, then the Raft store (newest entry first), the key-value store, the files.
    var records: [Record] {
        let disk = peer.disk
        let truncated = keyValue.durable.apply.truncated.index
        let last = raft.durable.local.last.index
        var rows: [Record] = []
        rows += raft.unsyncedChanges(RaftRecords.Batch.changes).joined().map(row)
        rows += keyValue.unsyncedChanges(KeyValueRecords.Batch.changes).joined().map(row)
        for record in raft.durable.stored(newest: Self.limit).reversed() {
            var row = self.row(record)
            if case .entry(_, let index) = record.key {
                if index <= truncated {
                    row.contents = say("disk.truncatedEntry", ["contents": row.contents])
                    row.style = .textDim
                } else if index > last {
                    row.contents = say("disk.staleEntry", ["contents": row.contents])
                    row.style = .logConflict
                }
            }
            rows.append(row)
        }
        rows += keyValue.durable.stored(keys: Self.limit).map(row)
        rows += disk.files.map { file in
            Record(
                name: say("disk.file"), key: file.name, size: String(file.bytes.count),
                checksum: Self.hexadecimal(file.checksum),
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
            size: String(record.size), checksum: Self.hexadecimal(record.checksum),
            contents: format.contents(record))
    }

    /// A key's bytes in groups: prefix, region, kind, index.
    private static func grouped(_ key: RecordKey) -> String {
        let bytes = key.bytes
        if case .data = key { return bytes.hexadecimal }
        return [0..<2, 2..<10, 10..<11, 11..<19].filter { $0.lowerBound < bytes.count }
            .map { bytes[$0.clamped(to: bytes.indices)].hexadecimal }.joined(separator: " ")
    }

    private static func hexadecimal(_ number: UInt32) -> String {
        number.zeroPadded(to: 8, radix: 16)
    }
}

extension EntryLog {
    /// The range of the entries' indexes; nil if there are no entries.
    var range: ClosedRange<LogIndex>? { isEmpty ? nil : firstIndex...lastIndex }
}

/// Formats the records and files on a node's disk.
struct DiskRecordFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// The indexes of a log, `4-9`.
    func range(_ range: ClosedRange<LogIndex>?) -> String {
        range.map { "\($0.lowerBound)-\($0.upperBound)" } ?? say("disk.none")
    }

    /// What a record is called; TinyKV's names.
    func name(_ key: RecordKey) -> String {
        switch key {
        case .entry(_, let index): say("disk.entry", ["index": index])
        case .raftLocalState: "RaftLocalState"
        case .raftApplyState: "RaftApplyState"
        case .regionLocalState: "RegionLocalState"
        case .storeIdent: "StoreIdent"
        case .session(_, let client): say("disk.session", ["client": client])
        case .data(let key):
            say("disk.data", ["key": String(decoding: key.prefix(40), as: UTF8.self)])
        }
    }

    func contents(_ file: SnapshotFile) -> String {
        let kind =
            switch file.kind {
            case .generated: say("disk.generated")
            case .received: say("disk.received")
            }
        let (position, count) = (file.position, file.data.count)
        return say(
            file.isApplied ? "disk.fileTakenOver" : "disk.fileContents", count: count,
            ["kind": kind, "place": position])
    }

    private func name(_ status: RegionLocalState.Status) -> String {
        switch status {
        case .normal: say("disk.normal")
        case .applying: say("disk.applying")
        case .tombstone: say("disk.tombstone")
        }
    }

    /// A record's value in readable form.
    func contents(_ record: StoredRecord) -> String {
        switch record.key {
        case .entry:
            return Entry(encoded: record.value).map {
                "t\($0.term) \(CommandFormatter(l10n).full($0.displayPayload))"
            }
                ?? say("disk.noEntry")
        case .raftLocalState:
            guard let state = RaftLocalState(encoded: record.value) else { break }
            let vote = state.hardState.vote == .none ? "--" : l10n.name(state.hardState.vote)
            return say(
                "disk.localState",
                [
                    "term": state.hardState.term, "vote": vote, "commit": state.hardState.commit,
                    "last": state.last,
                ])
        case .raftApplyState:
            guard let state = RaftApplyState(encoded: record.value) else { break }
            return say(
                "disk.applyState", ["applied": state.applied, "truncated": state.truncated])
        case .regionLocalState:
            guard let state = RegionLocalState(encoded: record.value) else { break }
            return say(
                "disk.regionState",
                [
                    "status": name(state.status), "epoch": state.region.epoch,
                    "voters": l10n.list(state.region.configuration.voters),
                ])
        case .storeIdent:
            guard let ident = StoreIdent(encoded: record.value) else { break }
            return say("disk.ident", ["cluster": ident.cluster, "store": ident.store])
        case .session(_, let client):
            guard let session = ClientSession(client: client, encoded: record.value) else { break }
            return contents(session)
        case .data: return String(decoding: record.value.prefix(200), as: UTF8.self)
        }
        return say("disk.unreadable")
    }

    /// A client's session as the disk holds it.
    private func contents(_ session: ClientSession) -> String {
        let answer = session.replies.compactMap(CommandFormatter(l10n).result).joined(
            separator: "; ")
        return answer.isEmpty
            ? say("disk.sessionState", ["serial": session.serial, "place": session.position])
            : say(
                "disk.sessionAnswer",
                ["serial": session.serial, "place": session.position, "answer": answer])
    }
}
