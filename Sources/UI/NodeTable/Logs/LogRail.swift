import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The line below a node's log: how far it is applied, where it conflicts, and its markers.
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
        // A cell has its own `!`; a single column has no room for one.
        for column in axis.columns where !column.isCell && column.kind == .entries {
            guard let conflict = node.log.conflict, column.indices.lowerBound >= conflict,
                column.indices.upperBound <= node.log.last
            else { continue }
            canvas.fill("!", column.x, column.end, y, .logConflict)
        }
        for marker in node.markers { draw(marker, y, on: &canvas) }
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
            let name = column.width > 4 ? "t\(entry.term)" : "\(entry.term)"
            let text = canvas.fitting(
                ["\(name) \(CommandFormatter(l10n).cell(entry))", name], column.end - column.x)
            canvas.center(text, column.x, column.end, y, .term(entry.term), .bold)
        }
    }
}
