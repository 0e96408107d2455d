import Narrators
import TerminalUI

/// The table of records in the zoomed Disk view.
struct RecordList: View, Localizing {
    let records: [RecordListViewModel.Record]
    let offset: Int
    let l10n: Localizer

    private enum Columns {
        static let name = 17
        /// An entry's key has 19 bytes in four groups.
        static let key = 42
        static let size = 7
        static let checksum = 12
        /// In a narrower pane, the contents would be cut, so they get their own row.
        static let oneRow = 120
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height > 1 else { return }
        let header = RecordListViewModel.Record(
            name: say("disk.record"), key: say("disk.key"), size: say("disk.bytes"),
            checksum: say("disk.checksum"), contents: say("disk.contents"), style: .title)
        render(header, in: rect.row(0), on: &buffer)
        var rest = rect.dropFirst(rows: 1)
        for record in records.dropFirst(min(offset, lastOffset(in: rect))).prefix(capacity(rect)) {
            render(record, in: rest, on: &buffer)
            rest = rest.dropFirst(rows: rowsPerRecord(rect))
        }
    }

    func lastOffset(in rect: Rect) -> Int { max(0, records.count - capacity(rect)) }

    private func capacity(_ rect: Rect) -> Int { max(1, (rect.height - 1) / rowsPerRecord(rect)) }

    private func rowsPerRecord(_ rect: Rect) -> Int { rect.width >= Columns.oneRow ? 1 : 2 }

    private func render(
        _ record: RecordListViewModel.Record, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        var pen = TableRowWriter(rect.row(0))
        pen.put(record.isUnsynced ? "~" : "", 1, .messageDelayed, .bold, on: &buffer)
        pen.put(record.name, Columns.name, record.style, on: &buffer)
        let keyWidth = min(Columns.key, max(0, pen.remaining - Columns.size - Columns.checksum))
        pen.put(record.key, keyWidth, .textDim, on: &buffer)
        pen.right(record.size, Columns.size, .textDim, on: &buffer)
        pen.put("  " + record.checksum, Columns.checksum, .textDim, on: &buffer)
        if rowsPerRecord(rect) > 1 {
            pen = TableRowWriter(rect.row(1).dropFirst(columns: 1 + Columns.name))
        }
        pen.put(record.contents, pen.remaining, record.style, on: &buffer)
    }
}
