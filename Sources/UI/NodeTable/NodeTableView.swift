import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The table of nodes. Each node has one band: its state, its log, its ballots, and its wire.
/// It fits a `Scene` into its size and draws it, leaving out what it has no room for.
package struct NodeTableView: Localizing {
    /// Which parts are drawn.
    package enum Parts {
        case all, withoutWires, withoutGrid, namesAndGrid
    }

    package let scene: Scene
    package private(set) var axis: LogAxis?
    package let layout: NodeTableLayout
    private let hasTints: Bool
    private let rect: Rect
    private let shape: NodeTableMetrics
    private let columns: NodeTableColumns
    /// The column at which the wires start; the table's width if it has none.
    private(set) var wires: Int
    /// Nil while there is no election to show.
    package private(set) var ballots: BallotColumns?
    /// The messages that travel on the wires.
    private var flights: [SceneMessage]

    package var l10n: Localizer { scene.l10n }

    /// - Parameter hasTints: whether pale backgrounds can be seen.
    package init(
        _ scene: Scene, in rect: Rect, metrics: NodeTableMetrics, parts: Parts, hasTints: Bool
    ) {
        (self.scene, self.rect, shape, self.hasTints) = (scene, rect, metrics, hasTints)
        let shown = NodeTableView.shown(shape.shown, in: scene)
        layout = NodeTableLayout(shape, groups: scene.rowGroups, shown: shown)
        let longest = scene.lastIndex
        columns = NodeTableColumns(
            width: rect.width,
            names: scene.nodes.map { TextMetrics.width(scene.l10n.name($0.id)) }.max() ?? 2,
            digits: String(longest + 1).count,
            lines: parts == .namesAndGrid ? 0 : shape.lines,
            hasIndices: scene.reservation.hasIndices,
            hasVotesAndTimers: scene.reservation.hasVotesAndTimers,
            isPage: scene.isFocused,
            wording: scene.l10n.wording)
        let inFlight = scene.messages?.inFlight ?? []
        flights = inFlight.filter { scene.ballots?.includes($0.flight) != true }
        let room = rect.width - columns.grid
        ballots = scene.ballots.map(BallotColumns.init)
        wires =
            room < 6 || ballots != nil && room >= BallotColumns.narrowest
            ? rect.width : columns.grid
        if parts != .withoutGrid {
            placeLogs(shown.map { scene[$0] }, hasWires: parts == .all)
        }
        let start = longest > 0 || scene.isFocused || !scene.leaders.isEmpty ? axis?.end : nil
        let end = wires < rect.width ? wires - 1 : wires
        ballots?.place(
            from: start ?? columns.grid, to: end, selected: scene.cursor.ballot?.campaign)
        if ballots?.shown.isEmpty != false { flights = inFlight }
    }

    /// Shares the width among the logs, the ballot grid and the wires.
    private mutating func placeLogs(_ nodes: [SceneNode], hasWires: Bool) {
        let room = rect.width - columns.grid
        let limit = room - min(3 * (nodes.map(\.log.last).max() ?? 0) + 2, 12)
        let isIdle =
            ballots != nil && limit > BallotColumns.narrowest && scene.leaders.isEmpty
            && flights.isEmpty
        var (preferred, usual, minimum) =
            hasWires && !isIdle ? NodeTableColumns.wires(in: rect.width) : (0, 0, 0)
        if usual > minimum, shape.lines > 1, scene.hasSnapshots {
            usual = max(usual, WireHead.tileWidth + 1)
        }
        // However many campaigns there are, the logs keep their ends and the wires their arrows.
        var (grid, widths) = ((least: 0, usual: 0, preferred: 0), [preferred, usual])
        if scene.isFocused, ballots == nil || scene.messages == nil {
            // Ballots and wires take turns in the same room, so the cells keep their width.
            let all = NodeTableColumns.wires(in: rect.width)
            (preferred, usual, minimum) = (
                all.preferred, all.preferred * 2 / 3, BallotColumns.narrowest
            )
            if ballots == nil, !scene.reservation.hasMessages {
                (usual, minimum) = (all.minimum, all.minimum)
            }
            widths = scene.messages != nil ? [preferred, usual] : [0]
        } else if let ballots, limit > min(6, minimum) + BallotColumns.narrowest {
            (grid, widths) = (ballots.widths, widths + [minimum])
            (preferred, usual, minimum) = (minimum, minimum, min(6, minimum))
        }
        if ballots == nil, hasDataColumn {
            // The column takes the place of the ballot grid.
            let width: Int = DataLine.columnWidth(in: rect.width)
            grid = (least: 0, usual: width, preferred: width)
        }
        func rest(_ wires: Int, _ grid: Int) -> Int { room - max(wires, min(limit, wires + grid)) }
        let axis = LogAxis(
            LogAxis.Needs(of: nodes, in: scene),
            from: columns.grid, preferredWidth: rest(preferred, grid.preferred),
            maxWidth: rest(usual, grid.usual),
            reserve: rest(minimum, grid.least) - rest(usual, grid.usual), isTall: shape.lines > 2)
        self.axis = axis
        // The wires have a few positions only, so that they do not move with every new entry.
        wires =
            rect.width - (widths.first { axis.end + grid.preferred <= rect.width - $0 } ?? minimum)
    }

    /// Whether there is data to show, but no line below the logs to show it in.
    private var hasDataColumn: Bool {
        shape.lines == 1 && rect.width >= DataLine.minTableWidth
            && scene.nodes.contains { $0.data?.map.isEmpty == false }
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
        let campaigners: [NodeID] = all.filter {
            scene[$0].status.role ?? .follower != .follower
        }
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

    /// Whether the cells are too narrow for the `t` before a term.
    var hasBareTerms: Bool {
        axis?.columns.allSatisfy { $0.kind != .entries || $0.width <= (scene.isFocused ? 4 : 3) }
            == true
    }

    /// The legend for symbols that this table has drawn, or may draw.
    package func legend(of symbols: Set<LegendSymbol>) -> Legend {
        Legend(
            symbols: symbols, term: scene.exampleTerm, hasTints: hasTints,
            hasBareTerms: hasBareTerms,
            isWatched: !scene.appearance.hasDetailedLegend, l10n: l10n)
    }

    private var wiring: Wiring? {
        guard wires < rect.width else { return nil }
        return Wiring(
            scene, layout.moved(by: rect.y), lines: shape.lines, inFlight: flights,
            start: wires,
            edge: rect.width - 1)
    }

    // MARK: Drawing

    /// - Returns: the symbols that were drawn.
    @discardableResult
    package func render(on buffer: inout ScreenBuffer) -> Set<LegendSymbol> {
        Canvas.draw(in: rect, on: &buffer, hasTints: hasTints) { canvas in
            let summary = NodeSummary(scene, columns)
            let grid = axis.map { LogGrid(scene, $0, lines: shape.lines) }
            let headings = axis.map { AxisHeadings(axis: $0, scene: scene) }
            let wiring = wiring
            summary.drawTitles(rect.y + 1, on: &canvas)
            wiring?.draw(chosen: scene.cursor.message, on: &canvas)
            var commands: [Position: String] = [:]
            let rows = layout.moved(by: rect.y)
            let room = (ballots?.shown.first?.x ?? .max) - columns.grid
            let labels: [[String]?] = rows.nodes.map { id, y in
                let node = scene[id]
                summary.draw(node, y, on: &canvas)
                let isCovered = node.status.lastIndex == nil && room <= canvas.width(l10n.unknown)
                return isCovered ? nil : grid?.draw(node, y, commands: &commands, on: &canvas)
            }
            if let axis, axis.last > 0 || ballots?.shown.isEmpty != false {
                headings?.draw(rect.y, on: &canvas)
            }
            if let columns = ballots, let ballots = scene.ballots {
                let grid = BallotGrid(
                    columns: columns, ballots: ballots, nodeCount: scene.nodes.count, layout: rows,
                    metrics: shape, l10n: l10n)
                grid.draw(cursor: scene.cursor.ballot, chosen: scene.cursor.message, on: &canvas)
            }
            var store: StoreLayer? = storeLayer
            for (index, (id, y)) in rows.nodes.enumerated() {
                let note: [String]? = store?.draw(scene[id], y, on: &canvas)
                drawNotes(of: scene[id], note ?? labels[index] ?? [], y, on: &canvas)
                guard shape.lines == 4 || shape.lines > 1 && index % 2 == 0 else { continue }
                let band = Rect(x: 0, y: y, width: rect.width, height: min(3, shape.lines))
                canvas.overlay(band, style: .row)
            }
            headings?.drawConfigurations(rect.y + 1, on: &canvas)
            let free = canvas.freeColumns(NodeTableColumns.name, rect.width, rect.y + shape.height)
            let footnote = canvas.fitting(scene.footnote, free.count)
            canvas.put(footnote, free.lowerBound, rect.y + shape.height, .text, .bold)
            for y in layout.walls where scene.sides.count > 1 {
                drawWall(rect.y + y, on: &canvas)
            }
            drawHidden(on: &canvas)
            if let wiring { drawTitle(of: wiring, on: &canvas) }
        }
    }

    private var storeLayer: StoreLayer? {
        axis.map {
            StoreLayer(
                scene, $0, lines: shape.lines, ballots: ballots?.shown.first?.x,
                wires: wires..<max(wires, rect.width))
        }
    }

    /// Turns gray what the page is not about. Fills and brackets stay, and keep their meaning.
    package func recede(on buffer: inout ScreenBuffer) {
        for (id, y) in layout.moved(by: rect.y).nodes {
            var (spans, height) = ([0..<wires], min(3, shape.lines))
            switch scene[id].emphasis {
            case .whole: continue
            case .nothing: break
            case .entries(let kept):
                guard let axis else { continue }
                spans = [
                    axis.start..<axis.left(of: kept.lowerBound),
                    axis.right(of: kept.upperBound)..<axis.end,
                ]
                height = shape.lines > 2 ? 2 : 1
            }
            for span in spans {
                let area = Rect(x: span.lowerBound, y: y, width: span.count, height: height)
                buffer.mapStyles(area.intersection(rect)) {
                    [.background, .border].contains($0) ? $0 : .textDim
                }
            }
        }
    }

    /// The wires' heading: the name of the requests that have no room for it on their wires.
    private func drawTitle(of wiring: Wiring, on canvas: inout Canvas) {
        guard let name = wiring.missingName else { return }
        let y = rect.y + 1
        let free = canvas.freeColumns(
            columns.grid, rect.width - 1, y, atEnd: true)
        canvas.put(
            canvas.fitting([name], free.count - (ballots == nil ? 1 : 3)), before: free.upperBound,
            y, .textDim)
    }

    /// Writes what is special about a node into the largest free space to the right of its log.
    /// - Parameter rest: the forms of a label that found no room in the grid.
    private func drawNotes(
        of node: SceneNode, _ rest: [String], _ y: Int, on canvas: inout Canvas
    ) {
        let note = node.note
        let start = axis?.right(of: node.log.last) ?? columns.grid
        var notes = [
            (rest, StyleRole.text), (note?.forms ?? [], note?.style ?? .textDim),
        ]
        if let axis {
            if shape.lines > 1 {
                LogRail(node: node, axis: axis, l10n: l10n)
                    .drawFormerEntries(y + NodeTableMetrics.rail(of: shape.lines), on: &canvas)
            }
            notes += node.remarks.map { ($0, .text) }
        }
        for (forms, style) in notes where !forms.isEmpty {
            let isOptional = forms == note?.forms && style != .noticeWarning
            let spaces = spaces(after: start, y, isOptional: isOptional, on: canvas)
            let placement = forms.compactMap { text in
                spaces.first { canvas.width(text) + 2 <= $0.columns.count }.map { (text, $0) }
            }.first
            if let (text, space) = placement {
                canvas.put(" \(text) ", space.columns.lowerBound, space.y, style)
            } else if note?.isUrgent == true, style == note?.style, let text = forms.last {
                canvas.put(" \(text) ", before: rect.width - 2, y, style)
            }
        }
    }

    /// The free places for a note on a log that ends at `start`, the best one first.
    private func spaces(after start: Int, _ y: Int, isOptional: Bool, on canvas: borrowing Canvas)
        -> [(y: Int, columns: Range<Int>)]
    {
        let (lower, edge) = (y + 1..<y + min(3, shape.lines), rect.width - 2)
        let belowName = lower.map { (y: $0, x: 1, end: columns.grid + 8) }
        // Right after the log is best; over an idle wire is the last resort.
        var spans = [(y: y, x: start, end: wires)] + (lower + [y]).map { ($0, start, edge) }
        if scene.isFocused {
            spans = belowName + spans
        } else if let grid = ballots?.shown.first?.x {
            // Inside the ballot grid, a note on the log would seem to be about the vote.
            let outside = spans.flatMap { [(y: $0.y, x: start, end: grid), ($0.y, wires, $0.end)] }
            spans = isOptional ? outside : outside + belowName.dropFirst() + spans
        }
        var free: [(y: Int, columns: Range<Int>)] = []
        for span in spans { free.append((span.y, canvas.freeColumns(span.x, span.end, span.y))) }
        return free
    }

    /// Draws the line between two sides of a partition, with the number of voters on each side.
    private func drawWall(_ y: Int, on canvas: inout Canvas) {
        canvas.fill(canvas.glyphs.wall, 0, rect.width, y, .linkCut, .pale)
        let name = " \(say("grid.partition")) "
        let end = canvas.put(name, 1, y, .linkCut, [.pale, .bold])
        guard let voters = scene.votersOnSides else { return }
        let text = canvas.fitting([" \(voters) "], rect.width - end - 2)
        canvas.put(text, before: rect.width - 1, y, .linkCut, .pale)
    }

    private func drawHidden(on canvas: inout Canvas) {
        let hidden = scene.nodes.filter { layout.y(of: $0.id) == nil }
        guard !hidden.isEmpty else { return }
        let text =
            hidden.allSatisfy { $0.status.role == .follower }
            ? say("grid.moreFollowers", count: hidden.count)
            : say("grid.moreNodes", count: hidden.count)
        canvas.put(
            "\(canvas.glyphs.ellipsis) \(text)", NodeTableColumns.name, rect.y + shape.height - 1,
            .textDim)
    }

    /// Marks the selected node in its own colors. Only this is redrawn when the selection moves.
    package func renderCursor(on buffer: inout ScreenBuffer) {
        guard let node = scene.cursor.row, let point = point(of: node) else { return }
        let name = TextMetrics.truncated(
            l10n.name(node), columns: columns.nameWidth, glyphs: buffer.glyphs)
        let cell = buffer[point.x, point.y]
        buffer.put("\(buffer.glyphs.now)", at: Point(x: rect.x, y: point.y), style: .cursor)
        buffer.put(name, at: point, style: cell.style, modifiers: cell.modifiers.union(.underlined))
    }

    // MARK: Pointing

    /// Something in the table that the user can point at.
    package enum Target: Hashable {
        case node(NodeID)
        case entry(NodeID, LogIndex)
        case ballot(NodeID, campaign: Int)
        case message(Int)
    }

    /// What is at a point of the table.
    package func target(at point: Point) -> Target? {
        guard let (node, _) = layout.nodes.last(where: { rect.y + $0.y <= point.y }),
            let top = layout.y(of: node), point.y < rect.y + top + shape.lines
        else { return nil }
        if let index = axis?.index(at: point.x) { return .entry(node, index) }
        if let column = ballots?.shown.first(where: { ($0.x...$0.trunk).contains(point.x) }) {
            return .ballot(node, campaign: column.campaign.id)
        }
        let item = wiring?.wires.first { $0.y == point.y }?.placed.first {
            ($0.x..<$0.x + $0.width).contains(point.x)
        }
        return item.map { .message($0.packet.number) } ?? .node(node)
    }

    /// The position of the terminal's own cursor: on the chosen message, entry or node.
    package var cursor: Point? {
        if let message = scene.cursor.message {
            for wire in wiring?.wires ?? [] {
                guard let item = wire.placed.first(where: { $0.packet.number == message }) else {
                    continue
                }
                return Point(x: item.x, y: wire.y)
            }
            return nil
        }
        if let (campaign, voter) = scene.cursor.ballot,
            let column = ballots?.shown.first(where: { $0.campaign.id == campaign })
        {
            return point(of: voter).map { Point(x: column.x, y: $0.y) }
        }
        if let (node, index) = scene.cursor.entry, let axis, let row = point(of: node) {
            return Point(x: axis.middle(of: index), y: row.y)
        }
        return scene.cursor.node.flatMap(point)
    }

    /// The position of a node's name.
    package func point(of node: NodeID) -> Point? {
        layout.y(of: node).map { Point(x: NodeTableColumns.name, y: rect.y + $0) }
            .flatMap { rect.contains($0) ? $0 : nil }
    }
}
