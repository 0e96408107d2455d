import Narrators
import RaftSim
import Scenes
import TerminalUI

/// What the table draws over the logs and wires: snapshots, the user's client, and the data.
struct StoreLayer {
    private let axis: LogAxis
    private let lines: Int
    private let isToScale: Bool
    private let l10n: Localizer
    /// The first column that belongs to the ballots or the wires.
    private let limit: Int
    private let head: WireHead
    private var dataLine: DataLine

    /// - Parameters:
    ///   - ballots: the column at which the ballot grid starts, which nothing may cover.
    ///   - wires: the columns from the start of the wires to the table's edge.
    ///   - busyRows: the rows whose wires have a message.
    init(
        _ scene: Scene, _ axis: LogAxis, lines: Int, ballots: Int?, wires: Range<Int>,
        busyRows: Set<Int>
    ) {
        self.axis = axis
        self.lines = lines
        isToScale = scene.isFocused
        l10n = scene.l10n
        limit = ballots ?? wires.lowerBound
        dataLine = DataLine(scene.dataFormatter)
        // The trunk and the margin take two columns. The blank before the wires makes up for one,
        // unless it belongs to a spaced band, or a full log has its last mark there.
        let trunk: Int = wires.upperBound - 2
        let hasBlank: Bool =
            ballots == nil && lines < NodeTableMetrics.spacedLines
            && (axis.hasPageCells || axis.end < limit)
        let start: Int = min(trunk, wires.lowerBound - (hasBlank ? 1 : 0))
        head = WireHead(
            columns: start..<trunk,
            minColumn: ballots != nil ? start : min(start, lines == 2 ? axis.start : axis.end),
            lines: lines, busyRows: busyRows,
            data: dataLine.format, l10n: l10n)
    }

    /// - Returns: the forms of a note on the snapshot; nil if the node neither has nor needs one.
    mutating func draw(_ node: SceneNode, _ y: Int, on canvas: inout Canvas) -> [String]? {
        let log = node.log
        var note: [String]?
        if let progress = node.incomingSnapshot {
            let card = SnapshotCard(
                progress: progress, log: log, axis: axis, lines: lines, limit: limit,
                isToScale: isToScale, l10n: l10n)
            note = card.draw(y, on: &canvas)
        } else if node.needsSnapshot {
            note = drawNeed(after: log, y, on: &canvas)
        }
        let sent = node.sentSnapshots
        head.draw(sent, y, on: &canvas)
        if let request = node.request {
            head.draw(
                request, term: log.status.term ?? 0, besideTile: !sent.isEmpty, y, on: &canvas)
        }
        // Beside a probe, the data would read as a part of the answer.
        guard node.check == nil else { return note }
        if lines > 1 {
            let counted: LogMarker? = node.markers.first { $0.symbol == .countedCopy }
            dataLine.draw(
                node, onRail: axis.start..<max(axis.start, limit),
                check: counted.map { axis.middle(of: $0.index) },
                y + NodeTableMetrics.rail(of: lines), &canvas)
        } else {
            dataLine.draw(node, inColumn: axis.end..<max(axis.end, limit), y, &canvas)
        }
        return note
    }

    /// - Returns: the label, if the gap after the log is too narrow for it.
    private func drawNeed(after log: NodeLog, _ y: Int, on canvas: inout Canvas) -> [String]? {
        let (start, end) = (axis.start(after: log.last), axis.right(of: axis.last))
        let forms: [String] = l10n.forms("snapshot.label.needed")
        let text: String = canvas.fitting(forms.map { " \($0) " }, end - start)
        guard !text.isEmpty else { return forms }
        canvas.fill(" ", start, end, y, .background)
        canvas.center(text, start, end, y, .noticeWarning)
        return nil
    }
}
