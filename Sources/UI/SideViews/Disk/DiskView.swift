import Localization
import Narrators
import RaftSim
import TerminalUI

/// The Disk pane: the target node's two databases, and below them the write batches that are not
/// yet synced or that a crash interrupted. Zoomed, it also lists every record.
struct DiskView: View {
    let context: SideContext

    private enum Columns {
        /// In a narrower pane, the boxes would cut their values.
        static let boxes = 68
        /// Wider boxes would separate the names from their values.
        static let widestBoxes = 104
        /// The key-value store has the longer names and values.
        static let shares = [46, 54]
    }

    /// The boxes must leave a row for the batches and one for the notes.
    static let rowsWithBoxes = DatabaseView.height + 2

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard var disk = DiskViewModel(context.node, in: context.world, l10n) else { return }
        // Batches are newer than the last finished write.
        if disk.batches.isEmpty, context.subjects.isEmpty {
            disk.formerDisk = context.history.diskBeforeLastWrite(of: context.node)
        }
        let overview = rect.prefix(rows: overviewHeight(in: rect))
        renderOverview(of: disk, in: overview.dropFirst(columns: 1), on: &buffer)
        guard context.isZoomed else { return }
        list(of: disk).render(in: rect.dropFirst(rows: overview.height), on: &buffer)
    }

    func lastOffset(in rect: Rect) -> Int {
        guard let disk = DiskViewModel(context.node, in: context.world, l10n) else { return 0 }
        let area = rect.dropFirst(rows: overviewHeight(in: rect))
        return list(of: disk).lastOffset(in: area)
    }

    private func list(of disk: DiskViewModel) -> RecordList {
        RecordList(records: disk.records, offset: context.offset, l10n: l10n)
    }

    /// In the zoomed view, the records get at least half of the rows.
    private func overviewHeight(in rect: Rect) -> Int {
        guard context.isZoomed else { return rect.height }
        return min(Self.rowsWithBoxes + BatchesView.boxHeight, rect.height / 2)
    }

    private func renderOverview(
        of disk: DiskViewModel, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let areas = rect.prefix(columns: Columns.widestBoxes).prefix(rows: DatabaseView.height)
            .columns(Columns.shares, gap: 1)
        let databases = Database.allCases.map {
            DatabaseView($0, of: disk, subjects: context.subjects)
        }
        var rest = rect
        if rect.width >= Columns.boxes, rect.height >= Self.rowsWithBoxes {
            for (database, area) in zip(databases, areas) { database.render(in: area, on: &buffer) }
            rest = rect.dropFirst(rows: DatabaseView.height)
        } else if !context.chrome.hasFixedHeight, !context.isZoomed {
            // A narrow figure has rows to spare.
            for database in databases {
                database.render(in: rest.prefix(rows: DatabaseView.height), on: &buffer)
                rest = rest.dropFirst(rows: DatabaseView.height)
            }
        } else {
            let lines = databases.flatMap { $0.folded(columns: rect.width, buffer.glyphs) }
            buffer.write(lines, in: rect)
            rest = rect.dropFirst(rows: lines.count)
        }

        let notes = noteLines(of: disk, columns: rest.width)
            .prefix(max(0, rest.height - (disk.batches.isEmpty ? 0 : 1)))
        buffer.write(notes.map { StyledLine($0) }, in: rest)
        if context.subjects.contains(.notes) {
            for row in notes.indices { buffer.spotlight(rest.row(row)) }
        }
        rest = rest.dropFirst(rows: notes.count)
        let isAboutBatches: Bool = context.subjects.contains(.batches)
        // The batches keep their colors, which tell their fates.
        defer {
            let others: Rect = isAboutBatches ? rect.dropLast(rows: rest.height) : rect
            if !context.subjects.isEmpty { buffer.recede(others) }
        }
        guard !disk.batches.isEmpty else {
            return buffer.write(remarks(on: disk).map { StyledLine($0, .textDim) }, in: rest)
        }
        BatchesView(
            batches: disk.batches, keyValueColumn: areas[1].x, isSubject: isAboutBatches, l10n: l10n
        )
        .render(in: rest, on: &buffer)
    }

    /// The notes share a row if they fit, which leaves more rows for the batches.
    private func noteLines(of disk: DiskViewModel, columns: Int) -> [String] {
        // After a compaction, the entries that a page points at are not where their indexes say.
        let compacted: LogIndex = context.world.state(of: context.node).log?.base.index ?? 0
        let hasMovedEntries: Bool =
            context.page?.entries != nil && compacted > context.world.options.start.index
        let isWanted: Bool = context.isZoomed || hasMovedEntries
        let dummyEntry = isWanted ? disk.dummyEntry : nil
        let notes = disk.notes + [dummyEntry].compactMap { $0 }
        let joined = notes.joined(separator: "   ")
        return notes.count > 1 && TextMetrics.width(joined) <= columns ? [joined] : notes
    }

    private func remarks(on disk: DiskViewModel) -> [String] {
        let offersZoom = context.showsKeys && !context.isZoomed
        let hasChanges: Bool = Database.allCases.flatMap(disk.rows).contains { $0.isChanged }
        let legend: [String] = hasChanges ? [say("disk.lastWritten")] : []
        guard context.page == nil, context.chrome.hasRemarks else { return legend }
        return legend + disk.remarks
            + (offersZoom ? [say("disk.zoomHint", "key" => l10n.key(.zoom))] : [])
    }
}

extension DiskView: SidePane {
    var note: String { context.l10n.name(context.node) }

    func move(by change: Int) -> SideMove { context.isZoomed ? .scroll : .node }

    var spoken: [String] {
        LinearStorePresenter(context: context).disk(of: context.node)
    }
}
