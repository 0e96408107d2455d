import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Writes words into the space that a node's log, ballots and messages leave free.
struct NodeNotes {
    let scene: Scene
    let axis: LogAxis?
    /// The lines of a node's band.
    let lines: Int
    /// The columns at which the logs, the ballots and the wires start.
    let grid: Int
    let ballots: Int?
    let wires: Int

    /// Writes a follower's answer to the consistency check: between the probe and the reply if it
    /// fits there, and otherwise before the probe. A band of one line has it after the log.
    func drawAnswer(of node: SceneNode, _ y: Int, on canvas: inout Canvas) {
        guard let check = node.check, let axis, node.dropped == nil else { return }
        let row = y + NodeTableMetrics.rail(of: lines)
        let end = ballots ?? canvas.area.width - 2
        let start = axis.right(of: lines > 1 ? check.probed.index : node.log.last)
        let after = canvas.freeColumns(start, end, row, orApplied: true)
        let before = canvas.freeColumns(grid, start, row, orApplied: true)
        // Below other entries, the answer had better say which one it is about.
        let forms = (lines > 1 ? check.locatedAnswer : check.summary).map { " \($0) " }
        let trailing = canvas.fitting(forms, after.count)
        let leading = canvas.fitting(forms, before.count)
        let isTrailingShortened = trailing.count < check.answer.first?.count ?? 0
        if leading.count > trailing.count, isTrailingShortened {
            canvas.put(leading, before: before.upperBound, row, check.style, .bold)
        } else {
            canvas.put(trailing, after.lowerBound, row, check.style, .bold)
        }
    }

    /// Writes what is special about a node into the largest free space to the right of its log.
    /// - Parameter rest: the forms of a label that found no room in the grid.
    func draw(
        of node: SceneNode, _ rest: [String], _ y: Int, on canvas: inout Canvas
    ) {
        let note = node.note
        let start = axis?.right(of: node.log.last) ?? grid
        var notes = [
            (rest, StyleRole.text), (note?.forms ?? [], note?.style ?? .textDim),
        ]
        if let axis {
            if lines > 1 {
                LogRail(node: node, axis: axis, l10n: scene.l10n)
                    .drawFormerEntries(y + NodeTableMetrics.rail(of: lines), on: &canvas)
            }
            notes += node.remarks.map { ($0, .text) }
        }
        for (forms, style) in notes where !forms.isEmpty {
            let isOptional = forms == note?.forms && style != .noticeWarning
            let spaces = spaces(after: start, y, isOptional: isOptional, on: canvas)
            let placement = forms.compactMap { text in
                spaces.first { canvas.width(text) + 2 <= $0.columns.count }.map { (text, $0) }
            }.first
            if let (text, space) = placement {
                canvas.put(" \(text) ", space.columns.lowerBound, space.y, style)
            } else if note?.isUrgent == true, style == note?.style, let text = forms.last {
                canvas.put(" \(text) ", before: canvas.area.width - 2, y, style)
            }
        }
    }

    /// The free places for a note on a log that ends at `start`, the best one first.
    private func spaces(after start: Int, _ y: Int, isOptional: Bool, on canvas: borrowing Canvas)
        -> [(y: Int, columns: Range<Int>)]
    {
        let (lower, edge) = (y + 1..<y + min(3, lines), canvas.area.width - 2)
        // A note below the name may run on below the first two cells.
        let belowName = lower.map { (y: $0, x: 1, end: grid + 2 * ColumnWidth.cell) }
        // Right after the log is best; over an idle wire is the last resort.
        var spans = [(y: y, x: start, end: wires)] + (lower + [y]).map { ($0, start, edge) }
        if scene.isFocused {
            spans = belowName + spans
        } else if let ballots {
            // Inside the ballot grid, a note on the log would seem to be about the vote.
            let outside = spans.flatMap {
                [(y: $0.y, x: start, end: ballots), ($0.y, wires, $0.end)]
            }
            spans = isOptional ? outside : outside + belowName.dropFirst() + spans
        }
        var free: [(y: Int, columns: Range<Int>)] = []
        for span in spans { free.append((span.y, canvas.freeColumns(span.x, span.end, span.y))) }
        return free
    }
}
