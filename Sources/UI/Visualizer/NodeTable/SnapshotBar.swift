import RaftSim
import Narrators
import TerminalUI

/// A snapshot in flight, as one hatched block over the entries that its receiver lacks.
struct SnapshotBar {
    /// The last index that the snapshot covers.
    let index: LogIndex
    /// The last index of the receiver's log.
    private let after: LogIndex
    private let chunks: SnapshotProgress.Chunks?

    /// - Returns: nil if no snapshot is in flight to this node.
    init?(to log: NodeLog, in cluster: NodeTableViewModel) {
        guard let snapshot = cluster.incomingSnapshots[log.status.id] else { return nil }
        index = snapshot.position.index
        after = log.last
        chunks = snapshot.chunks
    }

    /// - Returns: the part of the label that the bar is too short to hold.
    func draw(
        on axis: LogAxis, _ y: Int, height: Int, _ l10n: Localizer, on canvas: inout Canvas
    ) -> [String] {
        let (x, end) = (axis.left(of: after + 1), axis.right(of: index))
        let range = (1...index).text(canvas.glyphs)
        let name = l10n.say("grid.snapshot", ["range": range])
        let counts =
            chunks.map { l10n.forms("grid.chunks", ["received": $0.received, "chunks": $0.count]) }
            ?? []
        let whole = chunks == nil ? [name] : counts.map { "\(name): \($0)" }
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
        if labels[0].hasPrefix(name), chunks == nil || !labels.contains("") { return [] }
        return labels.contains(where: counts.contains) ? [name] : whole + [name]
    }
}
