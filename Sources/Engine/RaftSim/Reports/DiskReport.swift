import RaftCore
import RaftStore

/// The JSON report of a node's disk, record by record, and of its in-memory state.
enum DiskReport {
    static func write(_ node: Node, to json: inout JSONText) {
        guard let peer = node.simulatedPeer else {
            json.field("disk", raw: "null")
            return json.field("memory", raw: "null")
        }
        json.object("disk") { json in
            let disk = peer.disk
            json.object("raft") { json in
                let records = disk.raft.durable
                let hardState = records.local.hardState
                json.field("term", hardState.term)
                json.field("vote", hardState.vote)
                json.field("commit", hardState.commit)
                json.field("last", records.local.last)
                json.field("firstOnDisk", records.entries.firstIndex)
                write(records.stored, to: &json)
                write(disk.raft.unsyncedChanges(RaftRecords.Batch.changes), to: &json)
                json.field("torn", disk.raft.hasTornBatch)
            }
            json.object("kv") { json in
                let records = disk.keyValue.durable
                json.field("applied", records.apply.applied)
                json.field("truncated", records.apply.truncated)
                json.field("region", records.region.status.description)
                json.objects("sessions", of: records.data.sessions.all) { json, session in
                    json.field("client", session.client)
                    json.field("serial", session.serial)
                    json.field("done", session.position)
                }
                write(records.stored, to: &json)
                write(disk.keyValue.unsyncedChanges(KeyValueRecords.Batch.changes), to: &json)
                json.field("torn", disk.keyValue.hasTornBatch)
            }
            json.objects("files", of: disk.files) { json, file in write(file, to: &json) }
        }
        guard node.isUp else { return json.field("memory", raw: "null") }
        json.object("memory") { json in write(memoryOf: peer, to: &json) }
    }

    /// Writes the in-memory state, which a crash would lose.
    private static func write(memoryOf peer: Peer, to json: inout JSONText) {
        let raft = peer.raft
        json.field("term", raft.term)
        json.field("vote", raft.vote)
        json.field("commit", raft.log.committed)
        json.field("applied", raft.log.applied)
        json.field("stable", raft.log.stable)
        json.field("dummy", raft.log.entries.base)
        json.field("last", raft.log.entries.last)
        json.field("machine", peer.machine.position)
        json.field("keys", peer.machine.data.count)
        json.field("phase", peer.phase.description)
        json.field("queue", peer.queue.count)
        json.array("proposals", of: peer.proposals.waiting) { json, waiting in
            let numbers = [waiting.request, waiting.position.index, waiting.position.term]
            json.array { json in for number in numbers { json.value(number) } }
        }
    }

    private static func write(_ batches: [[RecordChange]], to json: inout JSONText) {
        json.objects("unsynced", of: batches) { json, batch in
            let frame = RecordLog.frame(batch)
            json.field("changes", batch.count)
            json.field("bytes", frame.count)
            json.field("frame", frame.hexadecimal)
        }
    }

    private static func write(_ records: [StoredRecord], to json: inout JSONText) {
        json.objects("records", of: records) { json, record in
            json.field("key", record.key.bytes.hexadecimal)
            json.field("value", record.value.hexadecimal)
            json.field("crc", record.checksum.hexadecimal)
        }
    }

    private static func write(_ file: SnapshotFile, to json: inout JSONText) {
        json.field("name", file.name)
        json.field("position", file.position)
        json.field("bytes", file.bytes.count)
        json.field("crc", file.checksum.hexadecimal)
        json.field("applied", file.isApplied)
    }
}

extension StoreOnDisk {
    /// What each unsynced batch changes, once the batches before it are written.
    package func unsyncedChanges(_ changes: (Records.Batch) -> (Records) -> [RecordChange])
        -> [[RecordChange]]
    {
        var records = durable
        return unsynced.map { batch in
            defer { records.take(batch) }
            return changes(batch)(records)
        }
    }
}

extension FixedWidthInteger where Self: UnsignedInteger {
    /// Two digits for each byte.
    package var hexadecimal: String { zeroPadded(to: bitWidth / 4, radix: 16) }
}

extension Sequence<UInt8> {
    package var hexadecimal: String { map { $0.hexadecimal }.joined() }
}
