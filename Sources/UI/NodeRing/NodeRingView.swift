import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The cluster as a ring of discs, with the logs beside it. This type fits a `Scene` into a
/// `RingPlan` and finds things in it, and `RingPainter` draws it.
package final class NodeRingView: Picture {
    /// A line of text at its place.
    struct Label {
        let text: Phrase
        let area: Rect
        /// The node that it is about.
        var node: NodeID?
    }

    package let scene: Scene
    let seating: Seating
    /// Nil unless discs are on their way to other seats. There are then no walls or messages.
    let glide: SeatGlide?
    let walls: Walls
    let captions: [Label]
    let traffic: RingTraffic
    let pills: [PlacedPill]
    let values: NodeValuesTable
    let logs: RingLogs
    private let tables: Rect
    private let footnote: Rect

    package init(_ scene: Scene, _ plan: RingPlan, glide: SeatGlide? = nil) {
        var seating = Seating(nodes: scene.nodes.count, in: plan.ring)
        seating.group(scene.connectedGroups)
        let walls = Walls(between: scene.connectedGroups, seating)
        captions = Self.captions(in: scene, seating, walls, glide)
        if let glide { seating.follow(glide) }
        self.scene = scene
        self.seating = seating
        self.glide = glide
        self.walls = glide == nil ? walls : Walls()
        traffic = glide == nil ? scene.ringTraffic : RingTraffic()
        pills =
            PillPlacer(traffic.passages, scene, seating, avoiding: captions.map { $0.area }).pills
        values = NodeValuesTable(scene: scene, area: plan.values)
        logs = RingLogs(scene, in: plan.logs, plan.form)
        tables = plan.tables
        footnote = plan.footnote
    }

    private static func captions(
        in scene: Scene, _ seating: Seating, _ walls: Walls, _ glide: SeatGlide?
    ) -> [Label] {
        zip(scene.nodes, CaptionSlot.all(seating, walls)).flatMap { node, slot -> [Label] in
            guard let slot, glide?.moves(node.id) != true else { return [] }
            let caption = SeatCaption(
                scene: scene, node: node, size: slot.area.size, isRoleShown: seating.size.hasWords)
            let lines: [Phrase] = caption.lines
            let places: [Rect] = slot.places(forWidths: lines.map { $0.width(scene.glyphs) })
            return zip(lines, places).map { Label(text: $0, area: $1, node: node.id) }
        }
    }

    @discardableResult
    package func render(on buffer: inout ScreenBuffer) -> DrawnMarks {
        var marks: DrawnMarks = Canvas.draw(in: seating.area, on: &buffer, hasTints: true) {
            RingPainter(ring: self).draw(on: &$0)
        }
        marks.add(Canvas.draw(in: tables, on: &buffer, hasTints: true, drawTables))
        let forms: [[String]] = scene.footnote.map {
            TextMetrics.wrap($0, columns: footnote.width, glyphs: scene.glyphs)
        }
        let lines: [String] = forms.first { $0.count <= footnote.height } ?? []
        Canvas.draw(in: footnote, on: &buffer, hasTints: true) { canvas in
            for (row, line) in scene.styledFootnote(lines).enumerated() {
                canvas.put(line, footnote.x, footnote.y + row)
            }
        }
        return marks
    }

    private func drawTables(on canvas: inout Canvas) {
        values.draw(on: &canvas)
        logs.draw(on: &canvas)
        if let key = logs.keyToDigits {
            canvas.put(key, before: tables.maxX, values.area.maxY, .textDim)
        }
    }

    package func legend(of symbols: Set<LegendSymbol>) -> Legend {
        let own: Set<LegendSymbol> = Set(symbols.map { $0 == .timer ? .arc : $0 })
        return Legend(symbols: own, form: LegendSymbol.Form(hasTints: true), l10n: scene.l10n)
    }

    // MARK: Pointing

    package func target(at point: Point) -> PictureTarget? {
        if let placed = pills.first(where: { $0.area.contains(point) }) {
            return .message(placed.pill.packet.number)
        }
        let seated: NodeID? = seating.nodes.first {
            (Vector(point) - seating.center(of: $0)).isInside(seating.size.reach)
        }
        if let node = seated ?? captions.first(where: { $0.area.contains(point) })?.node {
            return .node(node)
        }
        return values.node(at: point).map { .node($0) } ?? logs.target(at: point)
    }

    package var cursor: Point? {
        if let message = scene.cursor.message {
            return pills.first { $0.pill.packet.number == message }?.area.origin
        }
        if let (node, index) = scene.cursor.entry { return logs.point(of: index, at: node) }
        return scene.cursor.node.flatMap(point)
    }

    package func point(of node: NodeID) -> Point? {
        guard seating.nodes.contains(node) else { return nil }
        let cell: Point = seating.cell(of: node)
        return Point(x: cell.x, y: cell.y - (seating.size.hasWords ? 1 : 0))
    }
}
