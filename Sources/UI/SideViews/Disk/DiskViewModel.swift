import Localization
import Narrators
import RaftSim
import TerminalUI

/// One of the two stores on a node's disk.
enum Database: CaseIterable {
    case raft, keyValue

    func name(_ l10n: Localizer) -> String {
        switch self {
        case .raft: l10n.name(l10n.say("disk.raftStore"), lab: "raftdb")
        case .keyValue: l10n.name(l10n.say("disk.keyValueStore"), lab: "kvdb")
        }
    }

    func batchName(_ l10n: Localizer) -> String {
        switch self {
        case .raft: l10n.name(l10n.say("disk.raftBatch"), lab: "raftWB")
        case .keyValue: l10n.name(l10n.say("disk.keyValueBatch"), lab: "kvWB")
        }
    }
}

/// What one node's databases hold durably, beside the same values in its memory.
struct DiskViewModel: Localizing {
    struct Row {
        /// TinyKV's name for the record that has this field; nil in plain words.
        var record: String?
        var name: String
        /// Each value goes from its longest form to its shortest.
        var disk: [String]
        /// Empty if the value exists only on disk.
        var memory: [String] = []
        /// Whether the node is up, and has a different value in memory.
        var differs = false
        /// Whether the node's last write has changed the value on disk.
        var isChanged = false
        /// What a page's focus calls it.
        var part: PageFocus.Part?
    }

    let l10n: Localizer
    let batches: [WriteBatch]
    /// The disk before the node's last write; nil if that write is not to be emphasized.
    var formerDisk: Disk?
    /// Without the empty snapshot that a cluster starts from, which no node has generated.
    private let files: [SnapshotFile]
    private let isUp: Bool
    private let isFull: Bool
    private let undeletedEntries: ClosedRange<LogIndex>?
    private let dataFormat: DataFormatter
    @Shared private var peer: Peer

    init?(_ id: NodeID, in world: Simulation, _ l10n: Localizer) {
        guard let node = world.node(id), let peer = node.simulatedPeer else { return nil }
        self.l10n = l10n
        files = peer.disk.files.filter {
            $0.kind == .received || $0.position != world.setup.options.start
        }
        isUp = node.isUp
        isFull = node.isDiskFull
        undeletedEntries = world.undeletedEntries(at: id)
        dataFormat = DataFormatter(l10n, naming: world.tellingKeys)
        batches = WriteBatch.all(on: peer.disk, beforeCrash: world.diskBeforeCrash(of: id))
        _peer = Shared(wrappedValue: peer)
    }

    var records: [RecordListViewModel.Record] {
        RecordListViewModel(disk: peer.disk, files: files, l10n: l10n).records
    }

    // MARK: The databases

    func rows(of database: Database) -> [Row] {
        var rows: [Row] = rows(of: database, on: peer.disk)
        let former: [Row] = formerDisk.map { self.rows(of: database, on: $0) } ?? rows
        let parts: [PageFocus.Part?] =
            database == .raft
            ? [.entries, .commit, .term, .lastIndex] : [.data, .appliedIndex, .truncatedState, nil]
        for index in rows.indices {
            rows[index].isChanged = rows[index].disk != former[index].disk
            rows[index].part = parts[index]
        }
        return rows
    }

    private func rows(of database: Database, on disk: Disk) -> [Row] {
        let format = StateFormatter(l10n: l10n)
        let log = peer.raft.log
        switch database {
        case .raft:
            let stored = disk.raft.durable
            let (local, record) = (stored.local, "RaftLocalState")
            return [
                row(format.entries, stored.entries.range, log.entries.range),
                commitRow(local.hardState.commit, in: record),
                termRow(local.hardState, in: record),
                row(format.last, local.last.index, log.entries.lastIndex, in: record),
            ]
        case .keyValue:
            let stored = disk.keyValue.durable
            let (apply, record) = (stored.apply, "RaftApplyState")
            let status = format.status(stored.region.status)
            // Raft is ahead until a snapshot is loaded, and the state machine until Advance.
            let applied: LogIndex = max(log.applied, peer.machine.position.index)
            return [
                dataRow(stored.data),
                row(format.applied, apply.applied.index, applied, in: record),
                row(format.truncated, apply.truncated.index, log.entries.base.index, in: record),
                Row(name: status.name, disk: [status.value]),
            ]
        }
    }

    private func row<Value>(
        _ field: (Value) -> StateFormatter.Field, _ onDisk: Value, _ inMemory: Value,
        in record: String? = nil
    ) -> Row {
        let (disk, memory) = (field(onDisk), field(inMemory))
        return Row(
            record: l10n.wording == .tinykv ? record : nil, name: disk.name, disk: [disk.value],
            memory: [isUp ? memory.value : say("disk.gone")], differs: isUp && disk != memory)
    }

    private var isCommitVolatile: Bool { peer.raft.options.switches.contains(.volatileCommit) }
    private var storedCommit: LogIndex { peer.disk.raft.durable.local.hardState.commit }

    private func termRow(_ stored: HardState, in record: String) -> Row {
        let format = StateFormatter(l10n: l10n)
        var row: Row = row(format.termAndVote, stored, peer.raft.hardState, in: record)
        if isUp { row.memory += ["\(peer.raft.term), \(format.vote(peer.raft.vote).value)"] }
        return row
    }

    private func commitRow(_ storedCommit: LogIndex, in record: String) -> Row {
        let format = StateFormatter(l10n: l10n)
        var row: Row = row(format.commit, storedCommit, peer.raft.log.committed, in: record)
        if isCommitVolatile, storedCommit == 0 { row.disk = [say("disk.none")] }
        return row
    }

    private func dataRow(_ disk: KeyValueMap) -> Row {
        let memory: KeyValueMap = peer.machine.data
        var row = Row(name: say("disk.dataRow"), disk: describe(disk), memory: [say("disk.gone")])
        guard isUp else { return row }
        row.differs = disk.pairSum != memory.pairSum
        guard row.differs else {
            row.memory = [say("disk.same")]
            return row
        }
        // A form that also describes the disk would hide the difference.
        let onDisk: [String] = row.disk
        row.memory = describe(memory).filter { !onDisk.contains($0) }
        if disk.count == memory.count { row.memory.append(say("disk.differs")) }
        return row
    }

    private func describe(_ data: KeyValueMap) -> [String] {
        data.isEmpty ? [say("disk.none")] : dataFormat.forms(data)
    }

    // MARK: Notes

    /// What the rows leave out, such as entries that are no longer part of the log, and files.
    var notes: [String] {
        let raft = peer.disk.raft.durable
        let indexes = LoopFormatter(l10n).indexes
        var notes: [String] = isFull ? [say("disk.isFull")] : []
        // The row of a crashed node has the commit index that a restart would find.
        let applied: LogIndex = peer.disk.keyValue.durable.apply.applied.index
        if !isUp, applied > storedCommit {
            notes.append(say("disk.impliedCommit", "index" => applied))
        }
        if let range = undeletedEntries {
            notes.append(
                say(
                    l10n.wording == .tinykv ? "disk.labUndeleted" : "disk.undeleted",
                    "indexes" => indexes(range)))
        }
        if let first = raft.orphans.first?.index, let last = raft.orphans.last?.index {
            notes.append(say("disk.orphans", "indexes" => indexes(first...last)))
        }
        let files = files.reversed().map(describe)
        if !files.isEmpty {
            notes.append(
                say("disk.files", count: files.count, "files" => files.joined(separator: ", ")))
        }
        return notes
    }

    private func describe(_ file: SnapshotFile) -> String {
        let index = file.position.index
        switch file.kind {
        case .generated: return say("disk.fileGenerated", "index" => index)
        case .received:
            return say(file.isApplied ? "disk.fileLoaded" : "disk.fileReceived", "index" => index)
        }
    }

    /// What to say in place of the batches: that there are none, and why memory may still be ahead.
    var remarks: [String] {
        guard batches.isEmpty else { return [] }
        var remarks = [say("disk.allSynced")]
        if !peer.isDurable { remarks.append(say("disk.volatileData")) }
        if isCommitVolatile { remarks.append(say("disk.volatileCommit")) }
        return remarks
    }

    /// How log indexes map to the positions of the array in memory; nil if the node is down.
    var dummyEntry: String? {
        guard isUp else { return nil }
        let base = peer.raft.log.entries.base
        return say(
            "disk.dummy", "place" => base, "index" => base.index == 0 ? "i" : "\(base.index)+i")
    }
}

extension EntryLog {
    /// The range of the entries' indexes; nil if there are no entries.
    package var range: ClosedRange<LogIndex>? { isEmpty ? nil : firstIndex...lastIndex }
}
