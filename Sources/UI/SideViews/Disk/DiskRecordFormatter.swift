import Localization
import Narrators
import RaftSim

/// Formats the records and files on a node's disk.
struct DiskRecordFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// What a record is called; TinyKV's names.
    func name(_ key: RecordKey) -> String {
        switch key {
        case .entry(_, let index): say("disk.entry", "index" => index)
        case .raftLocalState: "RaftLocalState"
        case .raftApplyState: "RaftApplyState"
        case .regionLocalState: "RegionLocalState"
        case .storeIdent: "StoreIdent"
        case .session(_, let client): say("disk.session", "client" => client)
        case .data(let key):
            say("disk.data", "key" => l10n.text(key, limit: 40))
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
            "kind" => kind, "place" => position)
    }

    func name(_ status: RegionLocalState.Status) -> String {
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
                "term" => state.hardState.term, "vote" => vote, "commit" => state.hardState.commit,
                "last" => state.last)
        case .raftApplyState:
            guard let state = RaftApplyState(encoded: record.value) else { break }
            return say(
                "disk.applyState", "applied" => state.applied, "truncated" => state.truncated)
        case .regionLocalState:
            guard let state = RegionLocalState(encoded: record.value) else { break }
            return say(
                "disk.regionState",
                "status" => name(state.status), "epoch" => state.region.epoch,
                "voters" => l10n.list(state.region.configuration.voters))
        case .storeIdent:
            guard let ident = StoreIdent(encoded: record.value) else { break }
            return say("disk.ident", "cluster" => ident.cluster, "store" => ident.store)
        case .session(_, let client):
            guard let session = ClientSession(client: client, encoded: record.value) else { break }
            return contents(session)
        case .data: return l10n.text(record.value)
        }
        return say("disk.unreadable")
    }

    /// A client's session as the disk holds it.
    private func contents(_ session: ClientSession) -> String {
        let answer = session.replies.compactMap(CommandFormatter(l10n).result).joined(
            separator: "; ")
        return answer.isEmpty
            ? say("disk.sessionState", "serial" => session.serial, "place" => session.position)
            : say(
                "disk.sessionAnswer",
                "serial" => session.serial, "place" => session.position, "answer" => answer)
    }
}
