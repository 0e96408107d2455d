import Localization
import Narrators
import RaftSim

/// Presents a node's ready loop and its disk in linear mode.
struct LinearStorePresenter: Localizing {
    let context: SideContext

    var l10n: Localizer { context.l10n }

    /// The maximum number of batches, and of records, to list.
    private static let limit = 20

    private var format: LinearFormatter { LinearFormatter(l10n) }

    func readyLoop(of id: NodeID) -> [String] {
        guard let node = context.world.node(id) else { return [] }
        guard node.isUp else {
            return [format.line(.now, say("linear.isDownItsQueue", "id" => id))]
        }
        guard let loop = LoopViewModel(node, in: context.world, l10n) else { return [] }
        let ready = ReadyViewModel(loop, events: context.history.events)
        let parts = loop.phase == .idle ? [ready.heading, ready.title] : [ready.heading]
        let heading = parts.map { format.punctuated($0.capitalizedFirst) }
        var lines = [([say("linear.readyLoopOf", "id" => id)] + heading).joined(separator: " ")]
        if let softState = ready.softState { lines.append(sentence(softState)) }
        lines += ready.calls.map(line)
        lines += LoopLines(loop: loop, events: context.history.events).all.map { line in
            let text = line.forms.first ?? ""
            return line.label.map { format.fields([($0, text)]) } ?? format.line(.note, text)
        }
        return lines
    }

    private func line(_ call: ReadyViewModel.Call) -> String {
        let status = call.status.forms(l10n).prefix(1) + call.destination.prefix(1)
        let head = say(
            "loop.spokenCall", "call" => call.name, "status" => status.joined(separator: ", "))
        return ([head] + call.fields.map(sentence)).joined(separator: " ")
    }

    private func sentence(_ field: ReadyViewModel.Field) -> String {
        say("loop.spokenField", "field" => field.name, "value" => field.forms.first ?? "")
    }

    func disk(of id: NodeID) -> [String] {
        guard let disk = DiskViewModel(id, in: context.world, l10n) else { return [] }
        var lines = [say("linear.diskOf", "id" => id)]
        for database in Database.allCases {
            lines.append(say("disk.spokenDatabase", "name" => database.name(l10n)))
            lines += disk.rows(of: database).map(line)
        }
        lines += (disk.notes + disk.remarks).map { format.line(.note, $0) }
        lines += batches(disk.batches)
        guard context.isZoomed else {
            return lines + [format.line(.hint, say("disk.spokenZoomHint"))]
        }
        if let dummyEntry = disk.dummyEntry { lines.append(format.line(.note, dummyEntry)) }
        return lines + records(disk.records)
    }

    private func line(_ row: DiskViewModel.Row) -> String {
        let name = row.record.map { "\($0) \(row.name)" } ?? row.name
        let disk = row.disk.first ?? ""
        guard let memory = row.memory.first else {
            return say("disk.spokenDiskRow", "name" => name, "disk" => disk)
        }
        return say("disk.spokenRow", "name" => name, "memory" => memory, "disk" => disk)
    }

    private func batches(_ batches: [WriteBatch]) -> [String] {
        let words = BatchFormatter(l10n: l10n)
        let (shown, omitted) = batches.excerpt(limit: Self.limit)
        let lines = shown.map { batch in
            say(
                "disk.spokenBatch",
                "name" => batch.database.batchName(l10n),
                "fate" => words.names(of: batch.fate).first ?? "",
                "changes" => words.lines(of: batch).joined(separator: ", "))
        }
        guard !omitted.isEmpty else { return lines }
        return lines + [format.line(.note, words.tally(of: omitted, followsOthers: true))]
    }

    private func records(_ records: [RecordListViewModel.Record]) -> [String] {
        let start = min(context.offset, max(0, records.count - 1))
        let lines = records.dropFirst(start).prefix(Self.limit).map { record in
            say("linear.record", "name" => record.name) + " "
                + format.fields([
                    (say("linear.contents"), record.contents),
                    (say("linear.bytes"), record.size),
                    (say("linear.checksum"), record.checksum), (say("linear.key2"), record.key),
                    (say("linear.synced"), record.isUnsynced ? say("linear.no") : ""),
                ])
        }
        guard records.count > lines.count else { return lines }
        return lines + [format.line(.note, say("linear.recordsUpAndDown", count: records.count))]
    }
}
