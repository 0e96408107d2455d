import RaftSim
import Narrators
import TerminalUI

/// A snapshot in flight, as one hatched block over the entries that its receiver lacks.
struct SnapshotBar {
    /// The last index that the snapshot covers.
    let index: LogIndex
    /// The last index of the receiver's log.
    private let after: LogIndex
    private let chunks: Int
    private let received: Int

    /// - Returns: nil if no snapshot is in flight to this node.
    init?(to log: NodeLog, in cluster: NodeTableViewModel) {
        let node = log.status.id
        guard log.status.isUp else { return nil }
        let flights = cluster.snapshotFlights.filter { $0.message.to == node }
        after = log.last
        if let transfer = cluster.transfers[node] {
            guard cluster.world.nodes[node.arrayIndex].awaits(transfer) else { return nil }
            (index, chunks) = (transfer.position.index, transfer.count)
            received = cluster.world.nodes[node.arrayIndex].received(of: transfer)
        } else if let whole = flights.first?.message.snapshot {
            (index, chunks, received) = (whole.position.index, 1, 0)
        } else {
            return nil
        }
        guard index > log.compacted else { return nil }
    }

    /// - Returns: the part of the label that the bar is too short to hold.
    func draw(
        on axis: LogAxis, _ y: Int, height: Int, _ l10n: Localizer, on canvas: inout Canvas
    ) -> [String] {
        let (x, end) = (axis.left(of: after + 1), axis.right(of: index))
        let range = (1...index).text(canvas.glyphs)
        let name = l10n.say("grid.snapshot", ["range": range])
        let counts = l10n.forms("grid.chunks", ["received": received, "chunks": chunks])
        let whole = counts.map { "\(name): \($0)" }
        guard end > x else { return whole + counts }
        let labels =
            height > 1
            ? [canvas.fitting([name], end - x), canvas.fitting(counts, end - x)]
            : [canvas.fitting(whole + counts, end - x)]
        for (line, label) in labels.enumerated() {
            // It is not filled by progress, which would read as entries that have arrived.
            canvas.fill(canvas.glyphs.inFlight, x, end, y + line, .messageSnapshot)
            let text = label.isEmpty ? "" : canvas.fitting([" \(label) ", label], end - x)
            canvas.center(text, x, end, y + line, .messageSnapshot, .bold)
        }
        if labels[0].hasPrefix(name), !labels.contains("") { return [] }
        return labels.contains(where: counts.contains) ? [name] : whole + [name]
    }
}
