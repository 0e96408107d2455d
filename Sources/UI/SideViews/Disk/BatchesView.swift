import Narrators
import TerminalUI

/// The write batches, as a box each if they all fit, and otherwise as a row each.
///
///     ┌ kvWB ✓ survived ┐ ┌ kvWB ✗ torn, lost ┐ ┌ kvWB ✗ lost ───┐
///     │ put x=1         │ │ put y=2           │ │ put z=3        │
///     │ AppliedIndex 7  │ │ AppliedIndex 8    │ │ AppliedIndex 9 │
///     └─────────────────┘ └───────────────────┘ └────────────────┘
struct BatchesView: View {
    let batches: [WriteBatch]
    /// The column at which the key-value store is drawn. Its batches start there if they can.
    let keyValueColumn: Int
    /// Whether a page is about them.
    let isSubject: Bool
    let l10n: Localizer

    static let boxHeight = 4
    /// The borders of a box, and a blank inside each.
    private static let boxMargin = 4
    /// No title is shorter. Describing a batch is costly, so this rules out boxes early.
    private static let narrowestBox = 15

    private struct Box {
        let batch: WriteBatch
        let title: String
        let lines: [String]
        let width: Int
    }

    private var titleModifiers: Modifiers { isSubject ? [.reversed, .bold] : [] }
    private var format: BatchFormatter { BatchFormatter(l10n: l10n) }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !rect.isEmpty else { return }
        let mayFit =
            rect.height >= Self.boxHeight && batches.count * Self.narrowestBox <= rect.width
        let boxes = mayFit ? batches.map { box(of: $0, buffer.glyphs) } : []
        let spareColumns = rect.width - boxes.reduce(0) { $0 + $1.width }
        guard mayFit, spareColumns >= 0 else { return renderRows(in: rect, on: &buffer) }

        let gap = spareColumns >= boxes.count - 1 ? 1 : 0
        var slack = spareColumns - gap * (boxes.count - 1)
        var x = rect.x
        for box in boxes {
            let shift = box.batch.database == .keyValue ? min(slack, max(0, keyValueColumn - x)) : 0
            slack -= shift
            let frame = Rect(x: x + shift, y: rect.y, width: box.width, height: Self.boxHeight)
            render(box, in: frame, on: &buffer)
            x = frame.maxX + gap
        }
    }

    private func box(of batch: WriteBatch, _ glyphs: Glyphs) -> Box {
        let title = "\(batch.database.batchName(l10n)) \(label(of: batch.fate, glyphs))"
        let lines = format.lines(of: batch)
        let width = widest([title] + lines, glyphs) + Self.boxMargin
        return Box(batch: batch, title: title, lines: lines, width: width)
    }

    private func render(_ box: Box, in rect: Rect, on buffer: inout ScreenBuffer) {
        let fate = box.batch.fate
        buffer.box(rect, style: fate.style)
        buffer.write(" \(box.title) ", fate.style, titleModifiers, in: rect.inset(columns: 1))
        let lines = box.lines.map { StyledLine($0, fate.contentStyle) }
        buffer.write(lines, in: rect.inset(columns: Self.boxMargin / 2, rows: 1))
    }

    private func renderRows(in rect: Rect, on buffer: inout ScreenBuffer) {
        let glyphs = buffer.glyphs
        let needsTally = batches.count > rect.height
        let (shown, omitted) = batches.excerpt(limit: rect.height - (needsTally ? 1 : 0))
        let names = shown.map { $0.database.batchName(l10n) }
        let labels = shown.map { label(of: $0.fate, glyphs) }
        let (nameWidth, labelWidth) = (widest(names, glyphs), widest(labels, glyphs))
        for (row, batch) in shown.enumerated() {
            var pen = TableRowWriter(rect.row(row))
            pen.put(names[row], nameWidth + 1, .title, on: &buffer)
            pen.put(labels[row], labelWidth + 2, batch.fate.style, titleModifiers, on: &buffer)
            let contents = format.lines(of: batch).joined(separator: ", ")
            pen.put(contents, pen.remaining, batch.fate.contentStyle, on: &buffer)
        }
        guard needsTally else { return }
        let tally = format.tally(of: omitted, followsOthers: !shown.isEmpty)
        buffer.write(tally, .text, in: rect.row(shown.count))
    }

    private func label(of fate: WriteBatch.Fate, _ glyphs: Glyphs) -> String {
        let name = format.names(of: fate).first ?? ""
        return switch fate {
        case .unsynced: name
        case .survived: "\(glyphs.check) \(name)"
        case .torn, .lost: "\(glyphs.cross) \(name)"
        }
    }

    private func widest(_ texts: [String], _ glyphs: Glyphs) -> Int {
        texts.map { TextMetrics.width($0, glyphs: glyphs) }.max() ?? 0
    }
}

extension WriteBatch.Fate {
    fileprivate var style: StyleRole {
        switch self {
        case .unsynced: .messageDelayed
        case .survived: .messageReplyOK
        case .torn, .lost: .messageReplyNo
        }
    }

    fileprivate var contentStyle: StyleRole { self == .torn || self == .lost ? .textDim : .text }
}
