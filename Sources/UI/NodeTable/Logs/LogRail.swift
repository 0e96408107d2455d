import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The line below a node's log: how far it is applied, its markers, and the probe.
struct LogRail {
    let node: SceneNode
    let axis: LogAxis
    let l10n: Localizer

    func draw(_ y: Int, on canvas: inout Canvas) {
        if let applied = node.dataIndex {
            let end = axis.rangeEnd(at: min(applied, axis.last))
            canvas.fill(canvas.glyphs.applied, axis.start, end, y, .logApplied)
            if applied > 0 { canvas.symbols.insert(.applied) }
        }
        for marker in node.markers { draw(marker, y, on: &canvas) }
        if let check = node.check { drawProbe(of: check, y, on: &canvas) }
    }

    /// Draws prevLogTerm below the cell at prevLogIndex, in a bracket if the cell is wide enough.
    private func drawProbe(of check: SceneCheck, _ y: Int, on canvas: inout Canvas) {
        let (index, term) = (check.probed.index, check.probed.term)
        guard index > 0, index <= axis.last else { return }
        let (x, end) = (axis.left(of: index), axis.right(of: index))
        let question = "t\(term)?"
        let style: StyleRole = check.isRejected ? .messageReplyNo : .term(term)
        canvas.symbols.insert(.probe)
        guard end - x >= question.count + ColumnWidth.brackets else {
            // It ends with its column, so that it leaves room for nextIndex.
            let limit: Int = axis.hasPageCells ? end : end + 1
            canvas.put(question, max(axis.start, min(x, limit - question.count)), y, style, .bold)
            return
        }
        canvas.fill(canvas.glyphs.horizontal, x, end, y, style)
        canvas.put(canvas.glyphs.probeStart, at: x, y, style)
        canvas.put(canvas.glyphs.probeEnd, at: end - 1, y, style)
        canvas.center(question, x, end, y, .term(term), .bold)
    }

    private func draw(_ marker: LogMarker, _ y: Int, on canvas: inout Canvas) {
        let index = marker.index
        guard !marker.isAtEnd || index <= axis.last else { return }
        var x =
            marker.isAtEnd
            ? max(axis.left(of: index), axis.right(of: index) - 1) : axis.middle(of: index)
        let spans = marker.symbol.sample(
            term: marker.term, l10n, canvas.glyphs, hasTints: canvas.hasTints)
        for span in spans { x = canvas.put(span.text, x, y, span.style, span.modifiers) }
        canvas.symbols.insert(marker.symbol)
    }

    /// Draws what the node's snapshot holds, and the entries that it has deleted.
    func drawFormerEntries(_ y: Int, on canvas: inout Canvas) {
        let contents = canvas.fitting(node.snapshotContents, axis.end - axis.start)
        canvas.put(contents, axis.start, y, .text, .bold)
        guard let (dropped, formerLog) = node.dropped else { return }
        let label = "\(canvas.glyphs.arrowLeft) \(l10n.say("focus.dropped"))"
        canvas.put(label, axis.right(of: dropped.upperBound), y, .noticeError, .bold)
        for column in axis.columns where column.isCell && dropped.overlaps(column.indices) {
            let entry = formerLog[column.indices.lowerBound]
            let isBare: Bool = axis.hasBareTerm(in: column)
            let name = isBare ? "\(entry.term)" : "t\(entry.term)"
            let text = canvas.fitting(
                ["\(name) \(CommandFormatter(l10n).cell(entry))", name], column.end - column.x)
            canvas.center(text, column.x, column.end, y, .term(entry.term), .bold)
        }
    }
}
