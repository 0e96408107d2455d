import Narrators
import RaftSim
import TerminalUI

/// What the table draws over the logs and wires: snapshots, the user's client, and the data.
struct StoreLayer {
    private let cluster: NodeTableViewModel
    private let snapshots: TableSnapshots
    private let requests: [NodeID: UserRequest]
    private let axis: LogAxis
    private let lines: Int
    private let page: FocusedPage?
    private let l10n: Localizer
    /// The first column that belongs to the ballots or the wires.
    private let limit: Int
    private let head: WireHead
    private var dataLine: DataLine

    /// - Parameters:
    ///   - ballots: the column at which the ballot grid starts, which nothing may cover.
    ///   - wires: the columns from the start of the wires to the table's edge.
    init(
        _ model: Model, _ cluster: NodeTableViewModel, _ snapshots: TableSnapshots, _ axis: LogAxis,
        lines: Int, ballots: Int?, wires: Range<Int>
    ) {
        self.cluster = cluster
        self.snapshots = snapshots
        self.axis = axis
        self.lines = lines
        page = model.focusedPage
        l10n = model.l10n
        // A focused page has its own line on the clients.
        requests = page == nil ? cluster.world.userRequests : [:]
        limit = ballots ?? wires.lowerBound
        dataLine = DataLine(cluster, l10n)
        // The trunk and the margin take two columns. The blank before the wires makes up for one.
        let trunk: Int = wires.upperBound - 2
        let start: Int = min(trunk, wires.lowerBound - (ballots == nil ? 1 : 0))
        head = WireHead(
            columns: start..<trunk,
            minColumn: ballots != nil ? start : min(start, lines == 2 ? axis.start : axis.end),
            lines: lines,
            data: dataLine.format, l10n: l10n)
    }

    /// - Returns: the forms of a note on the snapshot; nil if the node neither has nor needs one.
    mutating func draw(_ id: NodeID, _ y: Int, on canvas: inout Canvas) -> [String]? {
        let log: NodeLog = cluster.logs[id.arrayIndex]
        var note: [String]?
        if let progress = snapshots.incoming[id] {
            let card = SnapshotCard(
                progress: progress, log: log, axis: axis, lines: lines, limit: limit,
                isToScale: page != nil, l10n: l10n)
            note = card.draw(y, on: &canvas)
        } else if snapshots.needed.contains(id) {
            note = drawNeed(after: log, y, on: &canvas)
        }
        let sent: [SnapshotProgress] = snapshots.outgoing.filter { $0.attempt.sender == id }
        if page?.shows(.messages) != false { head.draw(sent, y, on: &canvas) }
        if let request = requests[id] {
            head.draw(
                request, term: log.status.term ?? 0, besideTile: !sent.isEmpty, y, on: &canvas)
        }
        guard page == nil else { return note }
        if lines > 1 {
            dataLine.draw(
                id, onRail: axis.start..<max(axis.start, limit),
                y + NodeTableMetrics.rail(of: lines), &canvas)
        } else {
            dataLine.draw(id, inColumn: axis.end..<max(axis.end, limit), y, &canvas)
        }
        return note
    }

    /// - Returns: the label, if the gap after the log is too narrow for it.
    private func drawNeed(after log: NodeLog, _ y: Int, on canvas: inout Canvas) -> [String]? {
        let (start, end) = (axis.left(of: log.last + 1), axis.right(of: axis.last))
        let forms: [String] = l10n.forms("snapshot.label.needed")
        let text: String = canvas.fitting(forms.map { " \($0) " }, end - start)
        guard !text.isEmpty else { return forms }
        canvas.fill(" ", start, end, y, .background)
        canvas.center(text, start, end, y, .noticeWarning)
        return nil
    }
}
