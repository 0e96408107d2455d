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
    let fences: [Fence]
    let captions: [Label]
    let traffic: RingTraffic
    let pills: [PlacedPill]
    let logs: LogList
    private let footnote: Rect

    package init(_ scene: Scene, _ plan: RingPlan) {
        self.scene = scene
        seating = Seating(nodes: scene.nodes.count, in: plan.ring)
        fences = Fence.all(between: scene.connectedGroups, seating)
        captions = Self.captions(in: scene, seating, fences)
        traffic = scene.ringTraffic
        pills = PillPlacer(traffic.passages, scene, seating, avoiding: captions.map(\.area)).pills
        logs = LogList(scene, in: plan.logs, plan.form)
        footnote = plan.footnote
    }

    private static func captions(in scene: Scene, _ seating: Seating, _ fences: [Fence]) -> [Label]
    {
        zip(scene.nodes, CaptionSlot.all(seating)).flatMap { node, slot -> [Label] in
            guard let slot else { return [] }
            let fenced: NodeSet? = fences.first { $0.inside.contains(node.id) }?.inside
            let side: NodeSet = scene.connectedGroups.first { $0.contains(node.id) } ?? []
            let caption = SeatCaption(
                scene: scene, node: node, size: slot.area.size, isRoleShown: seating.size.hasWords,
                partners: fenced == nil || fenced == side ? [] : side.subtracting([node.id]))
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
        marks.add(Canvas.draw(in: logs.area, on: &buffer, hasTints: true) { logs.draw(on: &$0) })
        let forms: [[String]] = scene.footnote.map {
            TextMetrics.wrap($0, columns: footnote.width, glyphs: scene.glyphs)
        }
        let lines: [String] = forms.first { $0.count <= footnote.height } ?? []
        buffer.write(lines.map { StyledLine($0, .text, .bold) }, in: footnote)
        return marks
    }

    package func legend(of symbols: Set<LegendSymbol>) -> Legend {
        let own: Set<LegendSymbol> = Set(symbols.map { $0 == .timer ? .arc : $0 })
        return Legend(symbols: own, form: logs.isRoomy ? .framed : .flat, l10n: scene.l10n)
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
        return logs.target(at: point)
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
