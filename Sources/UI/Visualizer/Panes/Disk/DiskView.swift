import RaftSim
import Narrators
import TerminalUI

/// The Disk pane: the target node's state in memory, on disk, and written but not yet synced; below
/// that, every record with its size in bytes.
struct DiskView: View, ModelLocalizing {
    @Shared var model: Model

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard let node = model.world.node(model.target), let disk = DiskViewModel(node, l10n) else {
            return
        }
        let titles = ["", say("disk.memory"), say("disk.disk"), say("disk.unsynced")]
        render(titles, .textDim, in: rect.row(0), on: &buffer)
        let rows = disk.rows
        for (index, row) in rows.enumerated() {
            let texts = [row.name, row.memory, row.disk, row.unsynced]
            render(texts, .text, in: rect.row(1 + index), on: &buffer)
        }
        let notes = disk.notes.map { StyledLine(" " + $0, .textDim) }
        buffer.write(notes, in: rect.dropFirst(rows: 1 + rows.count))
        RecordList(
            rows: disk.records, offset: model.selection.sideOffset, l10n: l10n
        ).render(in: DiskView.list(of: disk, in: rect), on: &buffer)
    }

    /// The area for the records, below everything else; empty if there is no room.
    private static func list(of disk: DiskViewModel, in rect: Rect) -> Rect {
        let above = 1 + disk.rows.count + disk.notes.count
        return rect.height > above + 3 ? rect.dropFirst(rows: above + 1) : rect.prefix(rows: 0)
    }

    /// How far the records can be scrolled below their titles.
    func lastOffset(in rect: Rect) -> Int {
        guard let node = model.world.node(model.target), let disk = DiskViewModel(node, l10n) else {
            return 0
        }
        let rows = DiskView.list(of: disk, in: rect).height - 1
        return max(0, disk.records.count - max(1, rows))
    }

    /// Draws four columns: a name, memory, disk, and what is not synced.
    private func render(
        _ texts: [String], _ style: StyleRole, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let cell = min(14, max(7, (rect.width - 11) / 3))
        var pen = TableRowWriter(rect)
        pen.put(" " + texts[0], 11, .textDim, on: &buffer)
        pen.right(texts[1], cell, style, on: &buffer)
        pen.right(texts[2], cell, style == .text ? .logCommitted : style, on: &buffer)
        pen.right(texts[3], cell, style == .text ? .messageDelayed : style, on: &buffer)
    }
}

/// Records with their keys, one a row.
private struct RecordList: View {
    let rows: [DiskViewModel.Record]
    let offset: Int
    let l10n: Localizer

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height > 1 else { return }
        let hasKeys = rect.width >= 96
        header(hasKeys: hasKeys, in: rect.row(0), on: &buffer)
        let body = rect.dropFirst(rows: 1)
        let first = min(offset, max(0, rows.count - body.height))
        for (index, row) in rows.dropFirst(first).prefix(body.height).enumerated() {
            render(row, hasKeys: hasKeys, in: body.row(index), on: &buffer)
        }
    }

    private func header(hasKeys: Bool, in rect: Rect, on buffer: inout ScreenBuffer) {
        var pen = TableRowWriter(rect)
        pen.put(" " + l10n.say("disk.record"), RecordList.name, .title, on: &buffer)
        if hasKeys { pen.put(l10n.say("disk.key"), RecordList.key, .textDim, on: &buffer) }
        pen.right(l10n.say("disk.bytes"), 7, .textDim, on: &buffer)
        pen.put("  " + l10n.say("disk.checksum"), 12, .textDim, on: &buffer)
        pen.put(l10n.say("disk.contents"), pen.remaining, .textDim, on: &buffer)
    }

    private func render(
        _ row: DiskViewModel.Record, hasKeys: Bool, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        var pen = TableRowWriter(rect)
        pen.put(row.isUnsynced ? "~" : "", 1, .messageDelayed, .bold, on: &buffer)
        pen.put(row.name, RecordList.name - 1, row.style, on: &buffer)
        if hasKeys { pen.put(row.key, RecordList.key, .textDim, on: &buffer) }
        pen.right(row.size, 7, .text, on: &buffer)
        pen.put("  " + row.checksum, 12, .textDim, on: &buffer)
        pen.put(row.contents, pen.remaining, row.style, on: &buffer)
    }

    private static let name = 18
    private static let key = 43
}

extension DiskView: SidePane {
    static func note(_ model: Model) -> String { model.l10n.name(model.target) }

    static func spoken(_ model: Model) -> [String] {
        LinearNodePresenter(model).disk(of: model.target, from: model.selection.sideOffset)
    }
}
