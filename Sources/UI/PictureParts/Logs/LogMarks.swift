import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The marks in the base of a node's log: the probe, nextIndex, matchIndex and the cursor.
package struct LogMarks {
    private let node: SceneNode
    private let scene: Scene
    private let axis: LogAxis
    private let band: Band
    /// The column that no mark may reach.
    private let limit: Int

    package init(of node: SceneNode, in scene: Scene, _ axis: LogAxis, _ band: Band, limit: Int) {
        self.node = node
        self.scene = scene
        self.axis = axis
        self.band = band
        self.limit = limit
    }

    package func drawCursor(on canvas: inout Canvas) {
        if let (owner, index) = scene.cursor.entry, owner == node.id,
            let column = axis.column(of: index)
        {
            // A cell's fill and color have other meanings, so the cursor takes its left side.
            canvas.put(canvas.glyphs.now, at: column.x, band.wire, Ink(.cursor, .bold))
        }
    }

    package func draw(on canvas: inout Canvas) {
        drawCursor(on: &canvas)
        guard let base = band.base else { return }
        drawDeletedEntries(base, on: &canvas)
        guard scene.hasProgress else { return }
        drawProbe(base, on: &canvas)
        for marker in node.markers.reversed() {
            let forms: [String]
            switch marker.symbol {
            case .nextIndex:
                let arrow = String(canvas.glyphs.nextIndex)
                forms = [arrow + scene.say("probe.next"), arrow]
            // Elsewhere the note says it, and one arrow is easier to follow than two.
            case .matchIndex where scene.isFocused: forms = [String(canvas.glyphs.matchIndex)]
            // The tally shows the counted copies.
            default: continue
            }
            let ink = Ink(.roleLeader, .bold)
            draw(forms, for: marker.symbol, at: marker.index, base, ink, on: &canvas)
        }
    }

    private func drawProbe(_ y: Int, on canvas: inout Canvas) {
        guard let check = node.check, check.probed.index > 0 else { return }
        let ink = Ink(check.isRejected ? .messageReplyNo : .roleLeader, [.bright, .bold])
        draw(["t\(check.probed.term)?"], for: .probe, at: check.probed.index, y, ink, on: &canvas)
    }

    /// Below a fold, a mark would seem to point at another entry, so it is left out.
    private func draw(
        _ forms: [String], for symbol: LegendSymbol, at index: LogIndex, _ y: Int, _ ink: Ink,
        on canvas: inout Canvas
    ) {
        let cell: LogAxis.Column? = axis.column(of: index)
        guard cell?.isCell ?? (index == axis.last + 1) else { return }
        let isNarrow: Bool = cell.map { $0.width < LogNeeds.leastFullCell } ?? false
        for text in forms {
            var x: Int = (cell?.x ?? axis.end) + 1
            if let cell, symbol == .probe { x = cell.x + (cell.width - text.count) / 2 }
            if let cell, isNarrow, symbol == .nextIndex, !canvas.isFree(x - 1..<x, y) {
                x = cell.end - 1
            }
            guard x + canvas.width(text) <= limit, canvas.putApart(text, x, y, ink) else {
                continue
            }
            canvas.marks.symbols.insert(symbol)
            return
        }
    }

    /// On a page about changes, the terms of the entries that were there before.
    private func drawDeletedEntries(_ y: Int, on canvas: inout Canvas) {
        guard let (dropped, formerLog) = node.dropped else { return }
        for column in axis.columns where column.isCell && dropped.overlaps(column.indices) {
            let entry: Entry = formerLog[column.indices.lowerBound]
            let cross = canvas.glyphs.times
            let term: String = "t\(entry.term)"
            // A blank parts a command from the next entry's cross.
            let blank: String = dropped.upperBound > column.indices.upperBound ? " " : ""
            let command: String = CommandFormatter(scene.l10n).cell(entry) + blank
            let forms: [String] = ["\(cross)\(term) \(command)", "\(cross)\(term)", "\(cross)"]
            canvas.fill(" ", column.x..<column.end, y, Ink(.background))
            canvas.center(
                canvas.fitting(forms, column.width), in: column.x..<column.end, y,
                Ink(.noticeError, .bold))
        }
    }
}
