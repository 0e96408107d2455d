import Localization
import LogEvents
import Narrators
import RaftSim

/// The records in both engines of one node, with what its last writing step has changed.
struct AttachedDiskRows: AttachedStoreRows, Localizing {
    let l10n: Localizer
    let note: String
    private let node: AttachedStore.Node

    init(_ store: AttachedStore, in context: SideContext) {
        let culprit = context.world.stoppingFinding.flatMap { $0.node == .none ? nil : $0.node }
        let id = context.selectedNode ?? culprit ?? context.failedStore ?? context.node
        (l10n, note) = (context.l10n, context.l10n.name(id))
        node = store.nodes.dropFirst(id.arrayIndex).first ?? store.nodes[0]
    }

    var rows: [AttachedStoreRow] {
        var (records, written) = (node.disk.records, Set<StoreWrite.Place>())
        for write in node.lastWrites {
            (records[write.place], _) = (write, written.insert(write.place))
        }
        let engines: [(StoreWrite.Engine, String)] = [
            (.kv, say("disk.kvEngine")), (.raft, say("disk.raftEngine")),
        ]
        return engines.flatMap { engine, title in
            let own = records.values.filter { $0.place.engine == engine }.sorted { one, other in
                // The newest entry comes first.
                if case .entry(let a) = one.place.key, case .entry(let b) = other.place.key {
                    return a > b
                }
                return one.place.key < other.place.key
            }
            return [AttachedStoreRow(name: title, style: .title)]
                + own.compactMap { row($0, isNew: written.contains($0.place)) }
        } + [AttachedStoreRow(name: say("disk.lastWritten"), style: .textDim)]
    }

    /// Nil for a record of the skeleton's own that has not just changed.
    private func row(_ record: StoreWrite, isNew: Bool) -> AttachedStoreRow? {
        var row: AttachedStoreRow
        switch record.place.key {
        case .localState:
            row = AttachedStoreRow(name: "RaftLocalState")
            guard let state = ReportedDisk.LocalState(record) else { break }
            row.contents = say(
                "disk.localState",
                "term" => state.term, "vote" => state.vote == 0 ? "--" : "n\(state.vote)",
                "commit" => state.commit,
                "last" => Position(index: state.lastIndex, term: state.lastTerm))
        case .applyState:
            row = AttachedStoreRow(name: "RaftApplyState")
            guard let state = ReportedDisk.ApplyState(record) else { break }
            let truncated = Position(index: state.truncatedIndex, term: state.truncatedTerm)
            row.contents = say(
                "disk.applyState", "applied" => state.applied, "truncated" => truncated)
        case .regionState:
            row = AttachedStoreRow(name: "RegionLocalState", contents: say("disk.present"))
        case .entry(let index): row = entry(index, term: record.value ?? "")
        case .data(let key):
            row = AttachedStoreRow(
                name: say("disk.data", "key" => key), contents: record.value ?? "")
        case .other(let key):
            guard isNew else { return nil }
            row = AttachedStoreRow(name: key, contents: l10n.size(record.numbers.first ?? 0))
        }
        if record.value == nil { (row.contents, row.style) = (say("disk.deleted"), .textDim) }
        row.name = (isNew ? "* " : "  ") + row.name
        return row
    }

    private func entry(_ index: Int, term: String) -> AttachedStoreRow {
        var row = AttachedStoreRow(name: say("disk.entry", "index" => index), contents: "t" + term)
        if index <= node.disk.applyState?.truncatedIndex ?? 0 {
            (row.contents, row.style) = (
                say("disk.truncatedEntry", "contents" => row.contents), .textDim
            )
        } else if index > node.disk.localState?.lastIndex ?? .max {
            (row.contents, row.style) = (
                say("disk.staleEntry", "contents" => row.contents), .logConflict
            )
        }
        return row
    }
}

/// The clients' requests and their replies, newest first.
struct AttachedRequestRows: AttachedStoreRows {
    let rows: [AttachedStoreRow]
    let note: String

    init(_ store: AttachedStore, in context: SideContext) {
        let l10n = context.l10n
        note = l10n.say(
            "screen.open", count: store.requests.count { $0.reply == nil && !$0.isLost })
        let all: [AttachedStoreRow] = store.requests.reversed().map { request in
            var row = AttachedStoreRow(
                name: "r\(request.number) \(l10n.name(request.node)) \(request.operation)")
            switch request.reply {
            case (true, let text)?:
                let isRead = request.operation.hasPrefix("get") || request.operation == "scan"
                row.contents =
                    !isRead
                    ? l10n.say("clients.ok") : text.isEmpty ? l10n.say("request.noKey") : text
            case (false, let text)?: (row.contents, row.style) = (text, .messageReplyNo)
            case nil where request.isLost:
                (row.contents, row.style) = (l10n.say("clients.lost"), .messageLost)
            case nil:
                row.style = .messageDelayed
                row.contents =
                    request.index.map { l10n.say("clients.atIndex", "index" => $0) }
                    ?? l10n.say("clients.noReply")
            }
            return row
        }
        let hint = l10n.say("clients.noRequest", "key" => l10n.key(.propose))
        rows = all.isEmpty ? [AttachedStoreRow(name: hint, style: .textDim)] : all
    }
}
