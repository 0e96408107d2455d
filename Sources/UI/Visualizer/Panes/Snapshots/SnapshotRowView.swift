import RaftSim
import Narrators
import TerminalUI

/// One row of the Snapshots pane: the nodes, the snapshot and its progress.
struct SnapshotRowView: Localizing {
    let row: SnapshotRow
    let l10n: Localizer

    /// The width from which everything fits in one row.
    static let wide = 76

    /// Draws as much as fits in `rows` rows.
    /// - Returns: the number of rows used.
    func render(atMost rows: Int, in rect: Rect, on buffer: inout ScreenBuffer) -> Int {
        let isWide = rect.width >= SnapshotRowView.wide
        let head = isWide || rows < 2 ? 1 : 2
        if head == 1 {
            renderRow(isWide: isWide, in: rect.row(0), on: &buffer)
        } else {
            renderTwoRows(in: rect, on: &buffer)
        }
        let details = Array(details(columns: rect.width - 1, buffer.glyphs).prefix(rows - head))
        buffer.write(details, in: rect.dropFirst(rows: head).dropFirst(columns: 1))
        return head + details.count
    }

    private func renderRow(isWide: Bool, in rect: Rect, on buffer: inout ScreenBuffer) {
        var pen = TableRowWriter(rect)
        pen.put(endpoints(buffer.glyphs), 8, style, .bold, on: &buffer)
        pen.put(row.position?.description ?? "", 8, style, on: &buffer)
        if isWide {
            pen.put(row.size.map(l10n.size) ?? "", 10, style, on: &buffer)
            pen.put(state, 24, style, on: &buffer)
            renderBar(in: pen.take(max(8, pen.remaining - 25)), on: &buffer)
            pen.skip(1)
            pen.right(speed, pen.remaining, .textDim, on: &buffer)
        } else {
            renderBar(in: pen.take(max(6, pen.remaining - 10)), on: &buffer)
            pen.skip(1)
            pen.right(progress, pen.remaining, .textDim, on: &buffer)
        }
    }

    /// Names and numbers above, the bar with its rate below.
    private func renderTwoRows(in rect: Rect, on buffer: inout ScreenBuffer) {
        var pen = TableRowWriter(rect.row(0))
        pen.put(endpoints(buffer.glyphs), 8, style, .bold, on: &buffer)
        let size = row.size.map { " " + l10n.size($0) } ?? ""
        let position = row.position.map { "\($0)\(size) " } ?? ""
        pen.put(position + state, pen.remaining, style, on: &buffer)
        var second = TableRowWriter(rect.row(1))
        second.skip(1)
        // The bar keeps its width while the numbers beside it change.
        let bar =
            TextMetrics.width(speed) > 10
            ? max(4, second.remaining - 24) : max(4, second.remaining - 10)
        renderBar(in: second.take(bar), on: &buffer)
        second.right(speed.isEmpty ? progress : speed, second.remaining, .textDim, on: &buffer)
    }

    /// Detail lines: what the receiver has, and the chunk and byte counts.
    private func details(columns: Int, _ glyphs: Glyphs) -> [StyledLine] {
        var lines: [StyledLine] = []
        if let receiver = row.receiver, let last = receiver.lastIndex, let commit = receiver.commit
        {
            let forms =
                receiver.isUp
                ? forms(
                    "snapshots.receiverHas", ["node": receiver.id, "last": last, "commit": commit])
                : forms("snapshots.receiverIsDown", ["node": receiver.id])
            let text = TextMetrics.fitting(forms, columns: columns, glyphs: glyphs)
            lines.append(StyledLine(text, .logSnapshot))
        }
        if case .sending(let viewModel) = row.state {
            let forms = TransferFormatter(l10n).chunkForms(viewModel)
            let text = TextMetrics.fitting(forms, columns: columns, glyphs: glyphs)
            lines.append(StyledLine(text, viewModel.counts[.lost] == nil ? .textDim : .messageLost))
            lines.append(StyledLine(TransferFormatter(l10n).bytes(viewModel), .textDim))
        }
        return lines
    }

    private func endpoints(_ glyphs: Glyphs) -> String {
        " \(l10n.name(row.node))" + (row.peer.map { "\(glyphs.arrow)\(l10n.name($0))" } ?? "")
    }

    private var style: StyleRole {
        switch row.state {
        case .sending(let viewModel) where viewModel.transfer.silentWaits > 0: .messageLost
        case .sending, .applying: .messageSnapshot
        case .generating: .text
        case .wanted: .textDim
        }
    }

    // MARK: Words

    private var state: String {
        switch row.state {
        case .generating(let attempt, _):
            return attempt == 1
                ? say("snapshots.isBeingMade")
                : say("snapshots.isBeingMadeTry", ["attempt": attempt])
        case .wanted(let failed):
            return failed == 0
                ? say("snapshots.willMakeOne")
                : say("snapshots.triesAgainFailed", ["failed": failed])
        case .applying(let elapsed):
            return say(elapsed == nil ? "snapshots.isTakenOverNext" : "snapshots.isBeingTakenOver")
        case .sending(let viewModel):
            let transfer = viewModel.transfer
            let name = "s\(transfer.number)"
            if transfer.silentWaits > 0 {
                return say(
                    "snapshots.silenceOf",
                    [
                        "name": name, "silentWaits": transfer.silentWaits,
                        "patience": OutgoingSnapshot.patience,
                    ])
            }
            if transfer.resent > 0 {
                return say("snapshots.sentAgain2", ["name": name, "resent": transfer.resent])
            }
            return say(
                viewModel.received == 0 ? "snapshots.begins" : "snapshots.underWay", ["name": name])
        }
    }

    /// The progress as text: the chunks received in a transfer, or the time left for a task.
    private var progress: String {
        switch row.state {
        case .generating(_, let elapsed), .applying(.some(let elapsed)):
            return l10n.milliseconds(elapsed.left)
        case .wanted, .applying(nil): return ""
        case .sending(let viewModel):
            return "\(viewModel.received)/\(viewModel.transfer.count)"
        }
    }

    private var speed: String {
        guard case .sending(let viewModel) = row.state, let rate = viewModel.rate else {
            return progress
        }
        let left = viewModel.left.map { ", \(l10n.milliseconds($0))" } ?? ""
        return "\(progress) \(l10n.size(rate))/s\(left)"
    }

    // MARK: The bar

    private func renderBar(in rect: Rect, on buffer: inout ScreenBuffer) {
        switch row.state {
        case .wanted, .applying(nil): return
        case .generating(_, let elapsed), .applying(.some(let elapsed)):
            ProgressBar(part: elapsed.elapsed, of: elapsed.total, style: .progressDone)
                .render(in: rect, on: &buffer)
        case .sending(let viewModel): renderChunks(viewModel, in: rect, on: &buffer)
        }
    }

    /// Draws one cell per chunk if they fit: acknowledged, arrived, in flight, lost or unsent.
    private func renderChunks(
        _ viewModel: TransferViewModel, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let glyphs = buffer.glyphs
        let cells = viewModel.cells(rect.width)
        // With few chunks, each is drawn wider so that the result still looks like a bar.
        let scale = max(1, min(4, rect.width / max(1, cells.count)))
        for (index, chunk) in cells.enumerated() {
            let (symbol, style): (Character, StyleRole) =
                switch chunk {
                case .acknowledged: (glyphs.barFull, .progressDone)
                case .arrived: (glyphs.barArrived, .progressDone)
                case .inFlight: (glyphs.barInFlight, .messageSnapshot)
                case .lost: (glyphs.cross, .messageLost)
                case .unsent: (glyphs.barRest, .progressRest)
                }
            let cell = Rect(x: rect.x + index * scale, y: rect.y, width: scale, height: 1)
            buffer.fill(cell.intersection(rect), with: symbol, style: style)
        }
    }
}
