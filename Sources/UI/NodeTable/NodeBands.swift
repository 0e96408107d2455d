import RaftCore
import TerminalUI

/// The ground behind the nodes. Packed nodes have alternating stripes. Spaced ones each have a box,
/// from whose edge the wire starts.
struct NodeBands {
    /// The nodes' rows, counted from the top of the screen.
    let layout: NodeTableLayout
    let metrics: NodeTableMetrics
    /// The column after the bands.
    let end: Int

    func shade(on canvas: inout Canvas) {
        guard metrics.lines > 1 else { return }
        for (index, node) in layout.nodes.enumerated() where metrics.isSpaced || index % 2 == 0 {
            let rows: Range<Int> = metrics.band(at: node.y)
            canvas.overlay(
                Rect(x: 0, y: rows.lowerBound, width: end, height: rows.count), style: .row)
        }
    }

    /// Numbers the places of the next entries, and keeps the shade off those that are free.
    func drawEmptySlots(after axis: LogAxis, on canvas: inout Canvas) {
        let pitch: Int = ColumnWidth.wideCell(inTableOf: canvas.area.width)
        let starts = stride(from: axis.start(after: axis.last), through: end - pitch, by: pitch)
        for (index, x) in zip((axis.last + 1)..., starts) {
            let label = "\(index)"
            let columns: Range<Int> = x..<x + pitch - 1
            if canvas.isBlank(columns, canvas.area.y) {
                canvas.putApart(label, x + (pitch - label.count) / 2, canvas.area.y, .textDim)
            }
            for (_, y) in layout.nodes
            where canvas.isBlank(columns, y) && canvas.isBlank(columns, y + 1) {
                let slot = Rect(x: x, y: y, width: columns.count, height: 2)
                canvas.overlay(slot, style: .background)
            }
        }
    }
}
