import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Draws one frame of a `NodeTableView`. Every part has its own slot, so none competes for room.
struct TablePainter: Localizing {
    private let table: NodeTableView

    private var scene: Scene { table.scene }
    var l10n: Localizer { table.scene.l10n }

    init(_ table: NodeTableView) { self.table = table }

    func draw(on canvas: inout Canvas) {
        drawWalls(on: &canvas)
        for wiring in table.wirings { wiring.draw(on: &canvas) }
        drawCards(on: &canvas)
        table.right.votes.drawTitles(atRow: canvas.area.y, on: &canvas)
        drawLogs(on: &canvas)
        drawRowEnds(on: &canvas)
        drawHiddenNodes(on: &canvas)
        HeadingRow(table: table, y: canvas.area.y)
            .draw(aboveWires: wiring(on: scene.sides[0])?.heading ?? [], on: &canvas)
        let below: Int = canvas.area.y + table.metrics.height
        let room: Range<Int> = span(canvas.area.x + table.slots.margin, canvas.area.maxX)
        guard let text = scene.footnote.fitting(room.count, scene.glyphs) else { return }
        canvas.put(scene.styledFootnote([text])[0], room.lowerBound, below)
    }

    private func wiring(on side: NodeSet) -> Wiring? {
        table.wirings.first { side.contains($0.layout.conversation.speaker) }
    }

    private func drawCards(on canvas: inout Canvas) {
        // At other times, the digits would only flicker.
        let isElecting: Bool =
            !table.campaigns.isEmpty && scene.leaders.isEmpty && !scene.isMoving
        let haveDigits: Bool = (scene.isFocused || isElecting) && scene.areCountdownsTelling
        for (id, band) in table.layout.nodes {
            let isAskedFor: Bool = scene.cursor.node == id && !scene.isMoving
            var timer: NodeCard.TimerLook = haveDigits || isAskedFor ? .edgeAndDigits : .edge
            if table.rowEnds.runners.contains(id) { timer = .nothing }
            NodeCard(
                scene[id], in: scene, table.slots.card, band, timer: timer, hasTints: table.hasTints
            ).draw(on: &canvas)
        }
    }

    private func drawLogs(on canvas: inout Canvas) {
        guard let axis = table.axis else { return }
        let rows: [LogGrid.Row] = table.layout.nodes.map {
            LogGrid.Row(of: $0.id, in: $0.band, frame: table.rowEnds.frames[$0.id])
        }
        LogGrid(scene, axis, limit: table.right.gridLimit)
            .draw(rows, belowRulerAt: canvas.area.y, on: &canvas)
    }

    /// A note takes what the log's marks have left of its base, or else its upper edge.
    private func drawBelowLog(_ notes: [Note], in band: Band, on canvas: inout Canvas) {
        let slot: Range<Int> = table.right.note
        var y: Int = band.lastRow
        if let top = band.top, !canvas.isFree(slot, y) { y = top }
        let start: Int? = slot.first { canvas.isFree($0 - 1..<slot.upperBound, y) }
        guard let start else { return }
        let fitted = NoteLines(notes, width: slot.upperBound - start, lines: 1, scene.glyphs)
        if let line = fitted.lines.first { canvas.put(line, start, y) }
    }

    private func drawRowEnds(on canvas: inout Canvas) {
        let ends: RowEnds = table.rowEnds
        let voters = table.layout.nodes.filter { ends.voters.contains($0.id) }
        table.right.votes.draw(for: voters, on: &canvas)
        if let point = table.ballotCursor {
            canvas.put(canvas.glyphs.now, at: point.x, point.y, Ink(.cursor, .bold))
        }
        for (id, band) in table.layout.nodes {
            if let notes = ends.notesBelow[id] { drawBelowLog(notes, in: band, on: &canvas) }
            let lines: [Phrase] = ends.notes[id] ?? []
            for (offset, line) in lines.enumerated() {
                canvas.put(line, table.right.note.lowerBound, band.text.lowerBound + offset)
            }
            if ends.runners.contains(id) {
                ends.race?.draw(scene[id], in: band, isThin: !lines.isEmpty, on: &canvas)
            }
        }
        if scene.leaders.contains(where: { scene.tally(ofLeader: $0) != nil }) {
            canvas.marks.symbols.insert(.acknowledged)
        }
    }

    /// A wall is also the heading of the wires below it.
    private func drawWalls(on canvas: inout Canvas) {
        guard scene.sides.count > 1 else { return }
        let margin: Int = table.slots.margin
        let across: Range<Int> = span(canvas.area.x + margin, canvas.area.maxX - margin)
        let words: Range<Int> = span(table.slots.card.columns.lowerBound, across.upperBound)
        let neighbors = zip(scene.sides, scene.sides.dropFirst())
        for (y, (above, below)) in zip(table.layout.walls, neighbors) {
            PartitionWall(scene: scene, above: above, below: below, y: y)
                .draw(across: across, words: words, on: &canvas)
            let room: Int = words.lowerBound - across.lowerBound - 1
            guard let heading = wiring(on: below)?.heading.fitting(room, scene.glyphs) else {
                continue
            }
            canvas.put(heading + Phrase(" ", .text), across.lowerBound, y)
        }
    }

    /// Sums up the nodes that have no row, and their votes.
    private func drawHiddenNodes(on canvas: inout Canvas) {
        guard table.layout.nodes.count < scene.nodes.count else { return }
        let shown = NodeSet(table.layout.nodes.map { $0.id })
        let hidden: [SceneNode] = scene.nodes.filter { !shown.contains($0.id) }
        let y: Int = canvas.area.y + table.metrics.height - 1
        let areFollowers: Bool = hidden.allSatisfy { $0.status.role == .follower }
        let text: String = say(
            areFollowers ? "grid.moreFollowers" : "grid.moreNodes", count: hidden.count)
        let x: Int = table.slots.card.columns.lowerBound + 1
        canvas.putApart("\(canvas.glyphs.ellipsis) \(text)", x, y, .dim)
        table.right.votes.drawSums(of: hidden.map { $0.id }, atRow: y, on: &canvas)
    }
}
