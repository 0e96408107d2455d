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
        if parts == .withoutGrid {
            // Either the ballots or the wires get all of the room.
            let hasBallots = ballots != nil && room >= BallotColumns.narrowest
            wires = hasBallots || room < TableWidths.shortestWires ? rect.width : columns.grid
        } else {
            let areWiresIdle = ballots != nil && scene.leaders.isEmpty && flights.isEmpty
            let widths = TableWidths(
                scene, total: room, tableWidth: rect.width, lines: shape.lines, ballots: ballots,
                hasWires: parts == .all && !areWiresIdle)
            let contents = AxisContents(
                of: shown.map { scene[$0] }, in: scene, isTall: shape.lines > 2)
            let axis = LogAxis(contents, from: columns.grid, room: widths.logRoom)
            self.axis = axis
            wires = rect.width - widths.wires(besideLogs: axis.end - axis.start)
        }
        let start = longest > 0 || scene.isFocused || !scene.leaders.isEmpty ? axis?.end : nil
        let end = wires < rect.width ? wires - 1 : wires
        ballots?.place(
            from: start ?? columns.grid, to: end,
            selected: scene.cursor.ballot?.campaign ?? scene.ballots?.subject)
        if ballots?.shown.isEmpty != false { flights = inFlight }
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
        guard let axis, axis.hasPageCells else { return false }
        return axis.columns.allSatisfy { !$0.isCell || axis.hasBareTerm(in: $0) }
    }

    package func legend(of contents: Legend.Contents) -> Legend {
        Legend(contents: contents, scene: scene, hasTints: hasTints, hasBareTerms: hasBareTerms)
    }

    /// The marks that a moving cluster shows most often, the commonest first.
    package var commonMarks: [LegendSymbol] {
        let ballots: [LegendSymbol] = [.counted, .ballotRequest, .ballotReply]
        // A lesson about elections has no entries.
        if scene.isFocused, scene.lastIndex == 0 { return ballots }
        var marks: [LegendSymbol] = [.term, .committed, .stored]
        if scene.marksCommitted { marks.append(shape.lines == 1 ? .underlinedApplied : .applied) }
        if scene.messages != nil { marks += [.appendEntries, .noEntries] }
        if scene.appearance.hasDetailedLegend { marks.append(.memory) }
        return marks + [.inFlight, .countedCopy, .acknowledged, .folded, .installSnapshot]
    }

    private var wiring: Wiring? {
        guard wires < rect.width else { return nil }
        return Wiring(
            scene, layout.moved(by: rect.y), lines: shape.lines, inFlight: flights,
            start: wires,
            edge: rect.width - 1)
    }

    // MARK: Drawing

    @discardableResult
    package func render(on buffer: inout ScreenBuffer) -> DrawnMarks {
        let marks = Canvas.draw(in: rect, on: &buffer, hasTints: hasTints) { canvas in
            let summary = NodeSummary(scene, columns)
            let grid = axis.map { LogGrid(scene, $0, lines: shape.lines) }
            let headings = axis.map {
                AxisHeadings(axis: $0, scene: scene, topNode: layout.nodes.first?.id)
            }
            let wiring = wiring
            summary.drawTitles(rect.y + 1, on: &canvas)
            wiring?.draw(chosen: scene.cursor.message, on: &canvas)
            var commands: [Position: String] = [:]
            let rows = layout.moved(by: rect.y)
            let room = (ballots?.shown.first?.x ?? .max) - columns.grid
            for (id, y) in rows.nodes {
                let node = scene[id]
                summary.draw(node, y, on: &canvas)
                let isCovered = node.status.lastIndex == nil && room <= canvas.width(l10n.unknown)
                if !isCovered { grid?.draw(node, y, commands: &commands, on: &canvas) }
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
            var store: StoreLayer? = storeLayer(beside: wiring)
            let notes = NodeNotes(
                scene: scene, axis: axis, lines: shape.lines, grid: columns.grid,
                ballots: ballots?.shown.first?.x, wires: wires)
            for (id, y) in rows.nodes {
                if shape.lines == 1 || wiring?.showsAnswer(of: id) != true {
                    notes.drawAnswer(of: scene[id], y, on: &canvas)
                }
                let note: [String]? = store?.draw(scene[id], y, on: &canvas)
                notes.draw(of: scene[id], note ?? [], y, on: &canvas)
            }
            headings?.drawConfigurations(rect.y + 1, on: &canvas)
            let free = canvas.freeColumns(NodeTableColumns.name, rect.width, rect.y + shape.height)
            let footnote = canvas.fitting(scene.footnote, free.count)
            canvas.put(footnote, free.lowerBound, rect.y + shape.height, .text, .bold)
            for y in layout.walls where scene.sides.count > 1 {
                drawWall(rect.y + y, on: &canvas)
            }
            drawHidden(on: &canvas)
            grid?.noteMissingEntries(in: rows, on: &canvas)
            if let wiring { drawTitle(of: wiring, on: &canvas) }
            if let axis, hasEmptySlots { bands.drawEmptySlots(after: axis, on: &canvas) }
        }
        shadeBands(on: &buffer)
        return marks
    }

    /// Shades whatever has been drawn in the nodes' bands.
    package func shadeBands(on buffer: inout ScreenBuffer) {
        Canvas.draw(in: rect, on: &buffer, hasTints: hasTints) { bands.shade(on: &$0) }
    }

    private var bands: NodeBands {
        var end: Int = shape.isSpaced ? wires : rect.width
        if shape.isSpaced, !scene.isFocused, wires == rect.width, let last = ballots?.shown.last {
            // The boxes keep their edge while an election hides the wires.
            end = max(last.trunk + 1, rect.width - TableWidths.margin(inTableOf: rect.width))
        }
        return NodeBands(layout: layout.moved(by: rect.y), metrics: shape, end: end)
    }

    private var hasEmptySlots: Bool {
        shape.padding > 0 && hasTints && ballots == nil && scene.marksMissing && scene.lastIndex > 0
    }

    private func storeLayer(beside wiring: Wiring?) -> StoreLayer? {
        axis.map {
            StoreLayer(
                scene, $0, lines: shape.lines, ballots: ballots?.shown.first?.x,
                wires: wires..<max(wires, rect.width), busyRows: wiring?.busyRows ?? [])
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

    /// Marks the selected node. Only this is redrawn when the selection moves.
    package func renderCursor(on buffer: inout ScreenBuffer) {
        guard let node = scene.cursor.row, let point = point(of: node) else { return }
        let rows: Range<Int> = shape.band(at: point.y)
        let bar = Rect(x: rect.x, y: rows.lowerBound, width: 1, height: rows.count)
        buffer.fill(bar.intersection(rect), style: .cursor, modifiers: .solid)
        let area = Rect(x: point.x, y: point.y, width: columns.roleEnd - point.x, height: 1)
        buffer.put(
            "\(buffer.glyphs.now) \(buffer.text(in: area)) ", at: Point(x: rect.x, y: point.y),
            style: .cursor, modifiers: [.solid, .bold], maxWidth: columns.roleEnd)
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
        let row: Int = point.y - rect.y + shape.padding
        guard let (node, top) = layout.nodes.last(where: { $0.y <= row }), row < top + shape.lines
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
