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

    /// Labels the columns from right to left. Where labels would touch, every fifth index has one.
    private func drawIndices(_ y: Int, on canvas: inout Canvas) {
        var free = canvas.area.maxX + 1
        let interest = scene.entriesOfInterest
        // A nextIndex may point past the longest log.
        let beyond = axis.last + 1
        if scene.ballots == nil, scene.nodes.contains(where: { $0.markers.last?.index == beyond }) {
            let isCrowded = axis.headed.last?.width ?? 0 <= "\(axis.last)".count
            if !isCrowded { canvas.put("\(beyond)", axis.left(of: beyond), y, .textDim) }
        }
        for column in axis.headed.reversed() {
            let label = column.indices.text(canvas.glyphs)
            let width = canvas.width(label)
            let index = column.indices.lowerBound
            let isRound = column.indices.count == 1 && (index % 5 == 0 || index == 1)
            let isNewest = column.indices.upperBound == axis.last && column.indices.count == 1
            let hasRoom = width < column.width + (column.indices.count > 1 ? 2 : 0)
            guard hasRoom || isRound || isNewest && column.isCell else { continue }
            let x =
                column.x + max(0, column.end - column.x - width + (column.width == 3 ? 0 : 1)) / 2
            guard x + width < free else { continue }
            let isNamed = interest.named?.contains(index) == true
            canvas.put(
                label, x, y, isNamed ? .text : .logUncommitted,
                isNamed ? [.bold, .underlined] : .bold)
            free = x
        }
    }

    /// Outside a lesson, a batch of entries with the same acknowledgments has them only once.
    private func drawAcknowledgments(_ y: Int, on canvas: inout Canvas) {
        let repeats = scene.entriesOfInterest.includesAll
        var drawn: NodeSet?
        for column in axis.columns where column.isCell {
            guard let (term, nodes, quorum) = scene.acknowledgments(of: column.indices.lowerBound),
                repeats || nodes != drawn
            else { continue }
            let boxes = QuorumFormatter(l10n).boxes(nodes, of: quorum, canvas.glyphs)
            guard canvas.width(boxes) <= column.end - column.x, column.width > 3 else { continue }
            canvas.center(boxes, column.x, column.end, y, .term(term))
            canvas.symbols.insert(.acknowledged)
            drawn = nodes
        }
    }
}
