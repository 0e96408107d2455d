import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The marks in the base of a node's log: the probe, nextIndex, matchIndex and the cursor.
struct LogMarks {
    let node: SceneNode
    let axis: LogAxis
    let band: Band
    let l10n: Localizer

    /// - Parameters:
    ///   - cursor: the selected entry, if it is in this log.
    ///   - hasProgress: whether the leader's progress with this log is marked.
    func draw(cursor: LogIndex?, hasProgress: Bool, on canvas: inout Canvas) {
        if let cursor, let column = axis.column(of: cursor) {
            // A cell's fill and color have other meanings, so the cursor takes its left side.
            canvas.put(canvas.glyphs.now, at: column.x, band.wire, Ink(.cursor, .bold))
        }
        guard let base = band.base else { return }
        drawDeletedEntries(base, on: &canvas)
        guard hasProgress else { return }
        if let check = node.check, case let probed = check.probed, probed.index > 0,
            probed.index <= axis.last
        {
            let ink = Ink(check.isRejected ? .messageReplyNo : .text, .bold)
            draw("t\(probed.term)?", for: .probe, at: probed.index, base, ink, on: &canvas)
        }
        for marker in node.markers.reversed() where marker.index <= axis.last + 1 {
            let sign: Character
            switch marker.symbol {
            case .nextIndex: sign = canvas.glyphs.nextIndex
            case .matchIndex: sign = canvas.glyphs.matchIndex
            // A counted copy is marked on its wire.
            default: continue
            }
            let ink = Ink(.roleLeader, .bold)
            draw(String(sign), for: marker.symbol, at: marker.index, base, ink, on: &canvas)
        }
    }

    private func draw(
        _ text: String, for symbol: LegendSymbol, at index: LogIndex, _ y: Int, _ ink: Ink,
        on canvas: inout Canvas
    ) {
        let x: Int = max(axis.start, axis.middle(of: index) - text.count / 2)
        guard canvas.isFree(x..<x + text.count, y) else { return }
        canvas.put(text, x, y, ink)
        canvas.marks.symbols.insert(symbol)
    }

    /// On a page about changes, the terms of the entries that were there before.
    private func drawDeletedEntries(_ y: Int, on canvas: inout Canvas) {
        guard let (dropped, formerLog) = node.dropped else { return }
        for column in axis.columns where column.isCell && dropped.overlaps(column.indices) {
            let entry: Entry = formerLog[column.indices.lowerBound]
            let (cross, term) = (canvas.glyphs.times, "t\(entry.term)")
            let forms: [String] = [
                "\(cross)\(term) \(CommandFormatter(l10n).cell(entry))", "\(cross)\(term)",
                "\(cross)",
            ]
            canvas.fill(" ", column.x..<column.end, y, Ink(.background))
            canvas.center(
                canvas.fitting(forms, column.width), in: column.x..<column.end, y,
                Ink(.noticeError, .bold))
        }
    }
}
