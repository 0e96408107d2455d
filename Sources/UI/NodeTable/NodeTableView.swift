import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// The table of nodes. Each node has one row of four slots: its wire, its card, its log, and its
/// note. This type fits a `Scene` into a size and finds things in it, and `TablePainter` draws it.
package final class NodeTableView: Picture {
    /// Which parts are drawn.
    package enum Parts {
        case all, withoutWires, withoutGrid, namesAndGrid

        var hasWires: Bool { self == .all || self == .withoutGrid }
    }

    package let scene: Scene
    package let layout: NodeTableLayout
    let metrics: NodeTableMetrics
    let slots: RowSlots
    let right: RightSlots
    /// One for each side of a partition on which somebody has wires.
    let wirings: [Wiring]
    let rowEnds: RowEnds
    let rect: Rect
    let hasTints: Bool

    package var axis: LogAxis? { right.axis }

    /// - Parameter hasTints: whether pale backgrounds can be seen.
    package init(
        _ scene: Scene, in rect: Rect, metrics: NodeTableMetrics, parts: Parts, hasTints: Bool
    ) {
        self.scene = scene
        self.rect = rect
        self.metrics = metrics
        self.hasTints = hasTints
        let shown: NodeSet = NodeTableView.shown(metrics.shown, in: scene)
        let layout = NodeTableLayout(metrics, groups: scene.rowGroups, shown: shown, top: rect.y)
        let slots = RowSlots(scene, in: rect, metrics, parts: parts)
        self.layout = layout
        self.slots = slots
        right = RightSlots(
            scene, shown: shown, slots, tableWidth: rect.width, metrics, parts: parts)
        let conversations: [Conversation] =
            slots.wires.isEmpty ? [] : scene.conversations(among: shown)
        wirings = conversations.compactMap { conversation in
            WireLayout(conversation, in: slots.wires, layout, scene.glyphs).map {
                Wiring($0, scene)
            }
        }
        rowEnds = RowEnds(scene, layout, right, tableWidth: rect.width, parts: parts)
    }

    /// The nodes to show if not all fit: the selected one, leaders and candidates, then others.
    private static func shown(_ count: Int, in scene: Scene) -> NodeSet {
        let all = NodeSet(first: scene.nodes.count)
        guard all.count > count else { return all }
        // Prefer the selected node's neighbors, so that the user can step through all nodes.
        let around = scene.cursor.node.map { node in
            all.sorted {
                abs($0.arrayIndex - node.arrayIndex) < abs($1.arrayIndex - node.arrayIndex)
            }
        }
        let selected: [NodeID] =
            scene.selectedEnds + [around?.first, scene.selectedCandidate].compactMap { $0 }
        let failed: [NodeID] = all.filter {
            scene[$0].failure != nil || !scene[$0].evidence.isEmpty
        }
        let minorities = scene.sides.filter { 2 * $0.count <= all.count }.compactMap { $0.first }
        let crashed = all.filter { !scene[$0].status.isUp }.prefix(count / 3)
        let receivers: [NodeID] = all.filter {
            scene[$0].snapshotInNews != nil || scene[$0].needsSnapshot
        }
        let campaigners: [NodeID] = all.filter { scene[$0].leadsOrCampaigns }
        // Without a leader, the race of the timers needs its winner.
        let winners: [NodeID] = all.filter {
            campaigners.isEmpty && scene[$0].timer?.isFirst == true
        }
        let special: [NodeID] =
            scene.leaders + campaigners + winners + minorities + Array(receivers.prefix(count / 3))
            + Array(crashed)
        var shown: NodeSet = []
        for node in selected + failed + special + (around ?? Array(all)) where shown.count < count {
            shown.insert(node)
        }
        return shown
    }

    /// The campaigns that have a column in the vote table, from left to right.
    package var campaigns: [Campaign] { right.votes.columns.map { $0.campaign } }

    @discardableResult
    package func render(on buffer: inout ScreenBuffer) -> DrawnMarks {
        Canvas.draw(in: rect, on: &buffer, hasTints: hasTints) { canvas in
            TablePainter(self).draw(on: &canvas)
        }
    }

    package func legend(of symbols: Set<LegendSymbol>) -> Legend {
        let form = LegendSymbol.Form(hasTints: hasTints, isTimerUnderlined: metrics.lines == 1)
        return Legend(symbols: symbols, form: form, l10n: scene.l10n)
    }

    // MARK: Pointing

    /// Where the messages in flight are drawn.
    package var messagePlaces: [(number: Int, area: Rect)] { wirings.flatMap { $0.places } }

    package func target(at point: Point) -> PictureTarget? {
        if let message = messagePlaces.first(where: { $0.area.contains(point) }) {
            return .message(message.number)
        }
        guard let (node, _) = layout.nodes.first(where: { $0.band.rows.contains(point.y) }) else {
            return nil
        }
        if rowEnds.voters.contains(node),
            let column = right.votes.columns.first(where: { $0.columns.contains(point.x) })
        {
            return .ballot(node, campaign: column.campaign.id)
        }
        let isInLog: Bool = point.x < right.gridLimit
        guard isInLog, let index = axis?.index(at: point.x) else { return .node(node) }
        return .entry(node, index)
    }

    package var cursor: Point? {
        if let message = scene.cursor.message {
            return messagePlaces.first { $0.number == message }?.area.origin
        }
        if let point = ballotCursor { return point }
        if let (node, index) = scene.cursor.entry, let axis, let row = point(of: node) {
            return Point(x: axis.middle(of: index), y: row.y)
        }
        return scene.cursor.node.flatMap(point)
    }

    /// The blank before the selected ballot.
    var ballotCursor: Point? {
        guard let (campaign, voter) = scene.cursor.ballot, let band = layout.band(of: voter),
            let column = right.votes.columns.first(where: { $0.campaign.id == campaign })
        else { return nil }
        return Point(x: column.columns.lowerBound - 1, y: band.isTall ? band.wire - 1 : band.wire)
    }

    package func point(of node: NodeID) -> Point? {
        layout.band(of: node)
            .map { Point(x: slots.card.columns.lowerBound + 1, y: $0.text.lowerBound) }
            .flatMap { rect.contains($0) ? $0 : nil }
    }
}
