import Localization
import Narrators
import RaftSim
import TerminalUI

/// A database as a box with its durable values. The values in memory are beside the box.
///
///     ┌ raftdb ──────── on disk ┐ memory
///     │ entries             6-8 │ 6-9
///     │ RaftLocalState Commit 7 │ 8
///     │         Term 6, Vote n1 │ 6, n1
///     │             LastIndex 8*│ 9
///     └─────────────────────────┘
struct DatabaseView: View, Localizing {
    let l10n: Localizer
    private let name: String
    private let rows: [DiskViewModel.Row]
    /// Whether a page is about the database as a whole, and the values that it is about.
    private let isSubject: Bool
    private let subjects: Set<PageFocus.Part>

    static let height = 6
    private static let changeMark: Character = "*"
    /// The borders of the box, and a blank inside each.
    private static let margin = 4
    /// The share of the width that memory gets, unless the box needs it.
    private static let memoryPercent = 25

    init(_ database: Database, of disk: DiskViewModel, subjects: Set<PageFocus.Part>) {
        self.subjects = subjects
        isSubject = subjects.contains(database == .raft ? .raftdb : .kvdb)
        l10n = disk.l10n
        name = database.name(disk.l10n)
        rows = disk.rows(of: database)
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let spareColumns = rect.width - boxWidth
        let memoryWidth = max(
            leastMemoryWidth, min(spareColumns, rect.width * Self.memoryPercent / 100))
        let inside = PaneFrame(name, note: say("disk.onDisk"), isBoxed: true)
            .render(in: rect.dropLast(columns: memoryWidth), on: &buffer).inset(columns: 1)
        if isSubject {
            buffer.spotlight(
                Rect(x: inside.x, y: rect.y, width: TextMetrics.width(name), height: 1))
        }
        let memory = rect.suffix(columns: memoryWidth - 1)
        buffer.write(say("disk.memory"), .textDim, in: memory)
        for (index, row) in rows.enumerated() {
            renderDisk(ofRow: index, in: inside.row(index), on: &buffer)
            let value = TextMetrics.fitting(
                row.memory, columns: memory.width, glyphs: buffer.glyphs)
            if row.differs {
                buffer.write(value, .messageDelayed, .bold, in: memory.row(index + 1))
            } else {
                buffer.write(value, .textDim, in: memory.row(index + 1))
            }
        }
    }

    /// The fields of a record are next to their values, so that the record's name has room.
    private func renderDisk(ofRow index: Int, in rect: Rect, on buffer: inout ScreenBuffer) {
        let row = rows[index]
        let label = label(ofRow: index)
        let labelWidth = TextMetrics.width(label) + 1
        let room = rect.width - TextMetrics.width(row.name) - 1
        let text = TextMetrics.fitting(row.disk, columns: max(0, room), glyphs: buffer.glyphs)
        let value = field(named: row.record == nil ? "" : row.name + " ", text, of: row)
        let valueWidth = value.width(buffer.glyphs)
        if labelWidth + valueWidth <= rect.width { buffer.write(label, .text, in: rect) }
        value.render(in: rect.suffix(columns: valueWidth), on: &buffer)
        if row.isChanged { buffer.put(Self.changeMark, x: rect.maxX, y: rect.y, style: .eventMark) }
    }

    private func field(named name: String, _ value: String, of row: DiskViewModel.Row) -> StyledLine
    {
        if row.part.map(subjects.contains) == true {
            return StyledLine(name + value, .cursor, [.reversed, .bold])
        }
        if row.isChanged { return StyledLine(name + value, .eventMark, .bold) }
        var line = StyledLine(name, .textDim)
        line.append(value)
        return line
    }

    /// A record is named in its first row.
    private func label(ofRow index: Int) -> String {
        guard let record = rows[index].record else { return rows[index].name }
        return rows.firstIndex { $0.record == record } == index ? record : ""
    }

    /// The width that has room for every name, and for the shortest form of every value.
    private var boxWidth: Int {
        let widths = rows.enumerated().map { index, row in
            let record = row.record == nil ? "" : label(ofRow: index) + " "
            return TextMetrics.width("\(record)\(row.name) \(row.disk.last ?? "")")
        }
        return (widths.max() ?? 0) + Self.margin
    }

    private var leastMemoryWidth: Int {
        let texts = [say("disk.memory")] + rows.compactMap { $0.memory.last }
        return 1 + (texts.map { TextMetrics.width($0) }.max() ?? 0)
    }

    /// The folded form: running text that mentions memory only where it differs.
    func folded(columns: Int, _ glyphs: Glyphs) -> [StyledLine] {
        var lines: [StyledLine] = []
        var line = StyledLine(name, .title)
        for row in rows {
            let mark: String = row.isChanged ? String(Self.changeMark) : ""
            var item = field(named: "  \(row.name) ", (row.disk.last ?? "") + mark, of: row)
            if row.differs, let value = row.memory.last {
                item.append(" " + say("disk.inMemory", "value" => value), .messageDelayed)
            }
            if line.width(glyphs) + item.width(glyphs) > columns {
                lines.append(line)
                line = StyledLine()
            }
            line.spans += item.spans
        }
        return lines + [line]
    }
}
