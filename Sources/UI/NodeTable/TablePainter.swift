import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Draws one frame of a `NodeTableView`. What is drawn first has the first claim on the room: cards
/// and logs, then wires with what is on them, then notes, and last of all captions and the heading.
struct TablePainter: Localizing {
    private let table: NodeTableView
    /// The column after each node's log, by `arrayIndex`.
    private var logEnds: [Int]
    /// The words that each snapshot's frame has had no room for.
    private var leftByFrames: [NodeID: [[String]]] = [:]
    /// The vital notes that have found no room beside their nodes.
    private var homeless: [Note] = []

    private static let leastRail = 2

    private var scene: Scene { table.scene }
    /// One for each side of a partition.
    private var races: [TimerRace] {
        table.sides.map { TimerRace(scene: scene, side: $0.side, columns: $0.race) }
    }
    private var runners: NodeSet { NodeSet(races.flatMap(\.runners)) }
    var l10n: Localizer { table.scene.l10n }

    init(_ table: NodeTableView) {
        self.table = table
        logEnds = Array(repeating: table.cards.end - 1, count: table.scene.nodes.count)
    }

    mutating func draw(on canvas: inout Canvas) {
        drawNodes(on: &canvas)
        var wiring = Wiring(scene, table.sides, table.layout, logEnds: logEnds)
        let words: [NodeID: [Note]] = wiring.drawWires(on: &canvas)
        for (position, race) in races.enumerated() {
            let own: NodeSet = race.runners
            for (id, band) in table.layout.nodes where own.contains(id) {
                race.draw(scene[id], in: band, hasHeading: position == 0, on: &canvas)
            }
        }
        for (id, band) in table.layout.nodes {
            drawNotes(of: scene[id], in: band, first: words[id] ?? [], wiring.views, on: &canvas)
        }
        var missing: [Int] = table.hasWires ? wiring.drawRest(on: &canvas) : []
        drawWalls(on: &canvas)
        drawHiddenNodes(counting: &missing, on: &canvas)
        HeadingRow(table, y: canvas.area.y, race: races.first)
            .draw(wiring.views, counting: missing, notes: homeless, on: &canvas)
        if let point = table.ballotCursor {
            canvas.put(canvas.glyphs.now, at: point.x, point.y, .cursor)
        }
        let below: Int = canvas.area.y + table.metrics.height
        let room: Range<Int> = span(table.cards.card.lowerBound, canvas.area.maxX)
        canvas.putFirst(scene.footnote, in: room, below, Ink.text.bold)
    }

    private mutating func drawNodes(on canvas: inout Canvas) {
        var cards = NodeCards(scene, table.cards, racing: runners)
        var logs: LogRow? = table.axis.map { LogRow(scene, $0) }
        for (id, band) in table.layout.nodes {
            let node: SceneNode = scene[id]
            cards.draw(node, in: band, on: &canvas)
            guard let axis = table.axis else { continue }
            var end: Int
            if let frame = table.snapshotFrame(of: node, in: band) {
                let logEnd: Int = logs?.draw(node, in: frame.logBand, on: &canvas) ?? axis.start
                leftByFrames[id] = frame.draw(besideLog: logEnd, on: &canvas)
                end = band.isTall ? frame.columns.upperBound : logEnd
                if let base = band.base { canvas.claim(frame.columns, base) }
            } else {
                end = logs?.draw(node, in: band, on: &canvas) ?? axis.start
                end = logs?.drawSlots(of: node, after: end, in: band, on: &canvas) ?? end
                let cursor: LogIndex? = scene.cursor.entry.flatMap {
                    $0.node == id ? $0.index : nil
                }
                LogMarks(node: node, axis: axis, band: band, l10n: l10n)
                    .draw(cursor: cursor, hasProgress: scene.hasProgress, on: &canvas)
            }
            if end > axis.start { logEnds[id.arrayIndex] = end }
        }
    }

    /// - Parameter first: the words of the node's tally that are still to be placed.
    private mutating func drawNotes(
        of node: SceneNode, in band: Band, first: [Note], _ hubs: [HubView], on canvas: inout Canvas
    ) {
        let chooser = NodeNotes(
            scene: scene, node: node, cards: table.cards, band: band,
            isRacing: runners.contains(node.id))
        let unframed: [[String]] =
            table.axis == nil
            ? node.incomingSnapshot.map { [SnapshotFormatter($0, l10n).labels] } ?? [] : []
        var notes: [Note] = first + chooser.notes(leftByFrame: leftByFrames[node.id] ?? unframed)
        let columns: Range<Int> = span(logEnds[node.id.arrayIndex], table.right)
        let isHub: Bool = hubs.contains { $0.hub.node == node.id && $0.hub.isActive }
        // On the node's own rail, the numbers would seem to be its own.
        if let progress = chooser.progress, !isHub || scene.cursor.row == node.id {
            // It is what the leader knows, so it appears at the leader's end of the wire.
            let rows: [Int] = band.base.map { [$0] } ?? []
            let wire: Range<Int>? = hubs.first { $0.hub.node == node.progress?.leader }?.routes
                .first { $0.peer == node.id }?.columns
            let isPlaced: Bool =
                canvas.place(
                    progress.forms, in: wire ?? columns, rows: rows, near: Canvas.rightEnd,
                    progress.ink)
                != nil
            if !isPlaced, progress.isVital { notes.append(progress) }
        }
        guard !notes.isEmpty else { return }

        var space: NoteSpace = space(of: node.id, in: band, columns, hubs, canvas)
        homeless += space.draw(notes, on: &canvas).filter(\.isVital).map { note in
            Note(note.forms.map { "\(l10n.name(node.id)): \($0)" }, note.ink)
        }
    }

    private func space(
        of node: NodeID, in band: Band, _ columns: Range<Int>, _ hubs: [HubView], _ canvas: Canvas
    ) -> NoteSpace {
        let lines: [Int] = Array(span(band.text.lowerBound, band.rail + 1))
        if let own = hubs.last(where: { $0.hub.node == node && $0.hub.isActive }) {
            let desk: Range<Int> = own.hub.hasWires ? own.desk : columns
            // The tally has the first line to itself.
            let good: [Int] = band.text.dropFirst(own.hasTally ? 1 : 0).map { $0 }
            let poor: [Int] = lines.filter { !good.contains($0) }.reversed()
            // Some of the rail stays, so that the port's name is not read as a note's last word.
            let onRail: Range<Int> = own.hub.hasWires ? desk.dropLast(Self.leastRail) : desk
            return NoteSpace(
                good: good.map { ($0, $0 == band.rail ? onRail : desk) },
                poor: poor.map { ($0, $0 == band.rail ? onRail : desk) }, canvas)
        }
        let hasWire: Bool = hubs.contains {
            $0.hub.hasWires && $0.routes.contains { $0.peer == node }
        }
        let good: [Int] = hasWire ? band.rowsBesideWire : lines
        return NoteSpace(
            good: good.map { ($0, columns) }, poor: hasWire ? [(band.wire, columns)] : [], canvas)
    }

    private func drawWalls(on canvas: inout Canvas) {
        guard let band = table.layout.nodes.first?.band, scene.sides.count > 1 else { return }
        for (y, (above, below)) in zip(
            table.layout.walls, zip(scene.sides, scene.sides.dropFirst()))
        {
            PartitionWall(
                scene: scene, above: above, below: below, y: y, ink: PartitionWall.ink(in: band)
            ).draw(on: &canvas)
        }
    }

    /// Sums up the nodes that have no row, with their messages and their votes.
    private func drawHiddenNodes(counting missing: inout [Int], on canvas: inout Canvas) {
        guard table.layout.nodes.count < scene.nodes.count else { return }
        let shown = NodeSet(table.layout.nodes.map(\.id))
        let hidden: [SceneNode] = scene.nodes.filter { !shown.contains($0.id) }
        let y: Int = canvas.area.y + table.metrics.height - 1
        let areFollowers: Bool = hidden.allSatisfy { $0.status.role == .follower }
        let text: String = say(
            areFollowers ? "grid.moreFollowers" : "grid.moreNodes", count: hidden.count)
        let row: Range<Int> = span(table.cards.card.lowerBound, table.right)
        canvas.putFirst(["\(canvas.glyphs.ellipsis) \(text)"], in: row, y, .dim)
        if !missing.isEmpty,
            canvas.place(
                forms("wire.more", count: missing.count), in: row, rows: [y], near: Canvas.leftEnd,
                .dim) != nil
        {
            canvas.marks.countedMessages += missing
            missing = []
        }
        for hub in table.sides.flatMap(\.hubs) {
            guard let campaign = hub.campaign?.campaign else { continue }
            let answers: [Ballot.Answer?] = hidden.map { campaign[$0.id].answer }
            let refusals: Int = answers.count { if case .no = $0 { true } else { false } }
            let sums = forms(
                "ballot.hidden", ["yes": answers.count { $0 == .yes }, "no": refusals])
            canvas.place(sums, in: hub.columns, rows: [y], near: Canvas.rightEnd, .dim)
        }
    }
}
