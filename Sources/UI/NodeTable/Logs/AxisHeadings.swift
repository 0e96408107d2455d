import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The two rows above the logs: the indices, and below them which entries are committed and how
/// many acknowledgments the others have.
struct AxisHeadings {
    let axis: LogAxis
    let scene: Scene
    /// The node whose log is right below the headings.
    let topNode: NodeID?

    private var l10n: Localizer { scene.l10n }

    func draw(_ y: Int, on canvas: inout Canvas) {
        guard axis.last > 0 else {
            guard scene.marksMissing, scene.nodes.contains(where: { $0.status.lastIndex != nil })
            else {
                return
            }
            canvas.put(l10n.say("grid.empty"), axis.start, y + 1, .textDim)
            return
        }
        canvas.put(l10n.say("log.index"), before: axis.start - 1, y, .textDim)
        drawIndices(y, on: &canvas)
        if let cursor = scene.cursor.entry?.index {
            let (label, x) = ("\(cursor)", axis.left(of: cursor))
            let start = x + max(0, axis.right(of: cursor) - x - label.count + 1) / 2
            // Remove the labels that it would touch.
            var (left, right) = (start, start + label.count)
            while left > axis.start, !canvas.buffer[left - 1, y].isBlank { left -= 1 }
            while right < canvas.area.maxX, !canvas.buffer[right, y].isBlank { right += 1 }
            canvas.fill(" ", left, right, y, .background)
            canvas.put(label, start, y, .cursor, [.solid, .bold])
        }
        drawCommitted(y + 1, on: &canvas)
        drawAcknowledgments(y + 1, on: &canvas)
    }

    private func drawCommitted(_ y: Int, on canvas: inout Canvas) {
        let committed = min(axis.last, scene.committed)
        guard committed > 0, scene.marksCommitted else { return }
        let end = axis.right(of: committed)
        // Right above a conflicting entry, the bracket has to say whose entries it means.
        let isAboveConflict = topNode.flatMap { scene[$0].log.conflict } ?? .max <= committed
        let forms: [String] =
            isAboveConflict
            ? scene.holderOfCommitted.map { l10n.forms("grid.committedAt", ["node": $0]) } ?? []
            : [l10n.say("grid.committed")]
        let label = canvas.fitting(forms.flatMap { [" \($0) ", $0] }, end - 1 - axis.start)
        canvas.fill(canvas.glyphs.horizontal, axis.start, end, y, .logBoundary)
        canvas.put(canvas.glyphs.bracketEnd, at: end - 1, y, .logBoundary)
        canvas.center(label, axis.start, end - 1, y, .logBoundary)
        if label.isEmpty {
            let free = canvas.freeColumns(0, axis.start, y, atEnd: true)
            canvas.put(
                canvas.fitting(forms, free.count - 2), before: axis.start - 1, y, .logBoundary)
        }
        let bracket = Rect(x: axis.start, y: y, width: end - axis.start, height: 1)
        canvas.overlay(bracket, style: .logGround)
    }

    func drawConfigurations(_ y: Int, on canvas: inout Canvas) {
        for column in axis.columns where column.isCell {
            guard let label = scene.configurationLabel(at: column.indices.lowerBound) else {
                continue
            }
            canvas.center(label, column.x, column.end, y, .text, .bold)
        }
    }

    /// Labels the entries that matter most, and then the others from right to left. Where labels
    /// would touch, every fifth index has one.
    private func drawIndices(_ y: Int, on canvas: inout Canvas) {
        let interest = scene.entriesOfInterest
        let essential: [LogIndex?] =
            axis.hasPageCells
            ? [axis.last] : [interest.nextToCommit, interest.conflicting.min(), axis.last]
        for case let index? in essential {
            guard let column = axis.column(of: index), column.isCell else { continue }
            draw("\(index)", above: column, y, named: interest.named, on: &canvas)
        }
        for column in axis.columns.reversed() {
            var label: String = column.indices.text(canvas.glyphs)
            let index: LogIndex = column.indices.lowerBound
            if column.indices.count > 1 {
                let room: Int = axis.hasPageCells ? column.width + 1 : column.width - 1
                if canvas.width(label) > room { label = String(canvas.glyphs.ellipsis) }
            } else if label.count >= column.width, index % 5 != 0, index > 1 {
                continue
            }
            draw(label, above: column, y, named: interest.named, on: &canvas)
        }
        // A nextIndex may point past the longest log.
        let beyond: LogIndex = axis.last + 1
        if scene.ballots == nil, scene.nodes.contains(where: { $0.markers.last?.index == beyond }) {
            canvas.putApart("\(beyond)", axis.left(of: beyond), y, .textDim)
        }
    }

    private func draw(
        _ label: String, above column: LogAxis.Column, _ y: Int, named: ClosedRange<LogIndex>?,
        on canvas: inout Canvas
    ) {
        let width: Int = canvas.width(label)
        let room: Int = column.end - column.x
        let leansLeft: Bool = axis.hasPageCells && column.width == ColumnWidth.narrowCell
        let centered: Int = column.x + max(0, room - width + (leansLeft ? 0 : 1)) / 2
        // A long index is centered too, and stays clear of the ballots' heading.
        let overhang: Int = max(0, width - room) / 2
        let x: Int = max(axis.start, min(centered - overhang, axis.end - 1 - width))
        let isNamed: Bool = named?.contains(column.indices.lowerBound) == true
        canvas.putApart(
            label, x, y, isNamed ? .text : .logUncommitted, isNamed ? [.bold, .underlined] : .bold)
    }

    /// A focused page has them above every entry, and others only above the next one to commit.
    private func drawAcknowledgments(_ y: Int, on canvas: inout Canvas) {
        for column in axis.columns where column.isCell {
            let index: LogIndex = column.indices.lowerBound
            guard axis.hasPageCells || index == scene.committed + 1,
                let (term, nodes, quorum) = scene.acknowledgments(of: index)
            else { continue }
            let boxes = QuorumFormatter(l10n).boxes(nodes, of: quorum, canvas.glyphs)
            let spare: Int = column.end - column.x - canvas.width(boxes)
            if axis.hasPageCells, spare < 0 || column.width <= ColumnWidth.narrowCell { continue }
            let x: Int = column.x + max(0, spare) / 2
            let end: Int = canvas.put(boxes, x, y, .term(term))
            canvas.keepWhole(x..<end, y)
            canvas.symbols.insert(.acknowledged)
        }
    }
}
