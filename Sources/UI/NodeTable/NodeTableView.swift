import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The table of nodes. Each node has one band: its card, its log, and its wires. This type fits a
/// `Scene` into a size and finds things in it, and `TablePainter` draws it.
package struct NodeTableView {
    /// Which parts are drawn.
    package enum Parts {
        case all, withoutWires, withoutGrid, namesAndGrid
    }

    package let scene: Scene
    package let layout: NodeTableLayout
    package private(set) var axis: LogAxis?
    let metrics: NodeTableMetrics
    private(set) var cards: CardColumns
    /// The hubs of each side of a partition; empty if the wires are hidden.
    private(set) var sides: [HubPlanner] = []
    let hasWires: Bool
    /// The column after the wires.
    let right: Int
    private let rect: Rect
    private let hasTints: Bool
    /// The column that a snapshot's frame must leave to the wires.
    private var frameLimit = 0

    /// - Parameter hasTints: whether pale backgrounds can be seen.
    package init(
        _ scene: Scene, in rect: Rect, metrics: NodeTableMetrics, parts: Parts, hasTints: Bool
    ) {
        self.scene = scene
        self.rect = rect
        self.metrics = metrics
        self.hasTints = hasTints
        let shown: NodeSet = NodeTableView.shown(metrics.shown, in: scene)
        layout = NodeTableLayout(metrics, groups: scene.rowGroups, shown: shown, top: rect.y)
        hasWires = parts == .all || parts == .withoutGrid
        right = rect.maxX - (rect.width < CardColumns.wideTable ? 1 : 2)
        cards = CardColumns(
            scene, parts == .namesAndGrid ? .namesOnly : .compact, tableWidth: rect.width, metrics)
        if hasWires { sides = scene.sides.map { HubPlanner(scene, side: $0, shown: shown) } }
        if parts != .withoutGrid { placeLogs(of: shown, mayHavePanel: parts != .namesAndGrid) }
        for index in sides.indices { placeHubs(ofSide: index) }
    }

    /// The cards have their full panel for as long as the logs can spare its room.
    private mutating func placeLogs(of shown: NodeSet, mayHavePanel: Bool) {
        let textLines: Int = metrics.textLines
        let contents = AxisContents(of: shown.map { scene[$0] }, in: scene, isTall: textLines > 1)
        let usual = TableWidths(scene, tableWidth: rect.width, metrics, hasWires: hasWires)
        let rivals: Int = sides.map(\.activeCount).max() ?? 0
        func axis(after cards: CardColumns, _ widths: TableWidths) -> LogAxis {
            LogAxis(contents, from: cards.end, room: widths.logRoom(among: right - cards.end))
        }
        frameLimit = right - usual.usualWires
        if mayHavePanel, scene.isFocused || rect.width >= CardColumns.wideTable {
            let full = CardColumns(scene, .full, tableWidth: rect.width, metrics)
            // An election doesn't take the panel away, because that would move every log.
            let trial: LogAxis = axis(after: full, usual)
            let hasCommands: Bool = trial.columns.allSatisfy {
                $0.width > ColumnWidth.leastFullCell
            }
            let isWide: Bool = rect.width >= CardColumns.tableWithLastingPanel
            let hasRoom: Bool =
                scene.isFocused
                ? hasCommands && right - trial.end >= usual.preferredWires
                : !trial.hasFolds && (hasCommands || isWide)
            if hasRoom { cards = full }
            if hasRoom, rivals < 2 {
                self.axis = trial
                return
            }
        }
        self.axis = axis(after: cards, usual.makingRoom(forHubs: rivals))
    }

    private mutating func placeHubs(ofSide index: Int) {
        let side: NodeSet = sides[index].side
        var start: Int = cards.end - 1
        if let axis, axis.end > axis.start {
            // Rivals and timers can have the room that a page keeps for later entries.
            start = sides[index].hubs.count == 1 ? axis.end : axis.endInUse
        }
        var hasTimers = false
        for (id, band) in layout.nodes where side.contains(id) {
            let frame: SnapshotFrame? = band.isTall ? snapshotFrame(of: scene[id], in: band) : nil
            start = max(start, frame?.columns.upperBound ?? 0)
            hasTimers = hasTimers || scene[id].timer?.startsElection == true
        }
        let areFollowers: Bool = !side.contains { scene[$0].leadsOrCampaigns }
        sides[index].place(in: span(start, right), hasTimers: hasTimers && areFollowers)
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
        let minorities = scene.sides.filter { 2 * $0.count <= all.count }.compactMap(\.first)
        let crashed = all.filter { !scene[$0].status.isUp }.prefix(count / 3)
        let receivers: [NodeID] = all.filter {
            scene[$0].incomingSnapshot != nil || scene[$0].needsSnapshot
        }
        let campaigners: [NodeID] = all.filter { scene[$0].leadsOrCampaigns }
        let special: [NodeID] =
            scene.leaders + campaigners + minorities + Array(receivers.prefix(count / 3))
            + Array(crashed)
        var shown: NodeSet = []
        for node in (around ?? []).prefix(1) + special + (around ?? Array(all))
        where shown.count < count {
            shown.insert(node)
        }
        return shown
    }

    func snapshotFrame(of node: SceneNode, in band: Band) -> SnapshotFrame? {
        axis.flatMap { SnapshotFrame(of: node, $0, in: band, limit: frameLimit, scene.l10n) }
    }

    /// The leaders and campaigns that have a column.
    package var hubs: [Hub] { sides.flatMap(\.hubs) }

    @discardableResult
    package func render(on buffer: inout ScreenBuffer) -> DrawnMarks {
        Canvas.draw(in: rect, on: &buffer, hasTints: hasTints) { canvas in
            var painter = TablePainter(self)
            painter.draw(on: &canvas)
        }
    }

    package func legend(of symbols: Set<LegendSymbol>) -> Legend {
        let form: LegendSymbol.Form =
            metrics.textLines > 1 && scene.glyphs == .unicode
            ? .framed : metrics.lines > 1 ? .flat : .underlined
        return Legend(symbols: symbols, form: form, l10n: scene.l10n)
    }

    // MARK: Pointing

    /// Something in the table that the user can point at.
    package enum Target: Hashable {
        case node(NodeID)
        case entry(NodeID, LogIndex)
        case ballot(NodeID, campaign: Int)
        case message(Int)
    }

    /// Where a message is depends on all that is drawn before it.
    private var messagePlaces: [(number: Int, place: Rect)] {
        var scratch = ScreenBuffer(
            size: Size(width: rect.maxX, height: rect.maxY), glyphs: scene.glyphs)
        return render(on: &scratch).messages
    }

    /// What is at a point of the table.
    package func target(at point: Point) -> Target? {
        guard let (node, _) = layout.nodes.first(where: { $0.band.rows.contains(point.y) }) else {
            return nil
        }
        if point.x >= cards.end,
            let message = messagePlaces.first(where: { $0.place.contains(point) })
        {
            return .message(message.number)
        }
        let own: [Hub] = sides.first { $0.side.contains(node) }?.hubs ?? []
        if let campaign = own.first(where: { $0.columns.contains(point.x) })?.campaign {
            return .ballot(node, campaign: campaign.campaign.id)
        }
        return axis?.index(at: point.x).map { .entry(node, $0) } ?? .node(node)
    }

    /// The position of the terminal's own cursor: on the chosen message, ballot, entry or node.
    package var cursor: Point? {
        if let message = scene.cursor.message {
            return messagePlaces.first { $0.number == message }?.place.origin
        }
        if let point = ballotCursor { return point }
        if let (node, index) = scene.cursor.entry, let axis, let row = point(of: node) {
            return Point(x: axis.middle(of: index), y: row.y)
        }
        return scene.cursor.node.flatMap(point)
    }

    /// Where the selected ballot starts. One beyond a partition has only its node's name.
    var ballotCursor: Point? {
        guard let (campaign, voter) = scene.cursor.ballot, let band = layout.band(of: voter),
            let hub = sides.first(where: { $0.side.contains(voter) })?.hubs
                .first(where: { $0.campaign?.campaign.id == campaign })
        else { return nil }
        return Point(
            x: hub.columns.lowerBound, y: voter == hub.node ? band.text.lowerBound : band.wire)
    }

    /// The position of a node's name.
    package func point(of node: NodeID) -> Point? {
        layout.band(of: node).map { Point(x: cards.card.lowerBound + 1, y: $0.text.lowerBound) }
            .flatMap { rect.contains($0) ? $0 : nil }
    }
}
