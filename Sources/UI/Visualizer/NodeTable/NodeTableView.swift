import RaftSim
import Narrators
import TerminalUI

/// The table of nodes. Each node has one band: its state, its log, its ballots, and its wire.
struct NodeTableView: ModelLocalizing {
    /// Which parts are drawn.
    enum Parts {
        case all, withoutWires, withoutGrid, namesAndGrid
    }

    @Shared var model: Model
    let cluster: NodeTableViewModel
    let snapshots: TableSnapshots
    private(set) var axis: LogAxis?
    let layout: NodeTableLayout
    private let page: FocusedPage?
    private let rect: Rect
    private let shape: NodeTableMetrics
    private let columns: NodeTableColumns
    /// The column at which the wires start; the table's width if it has none.
    private(set) var wires: Int
    /// Nil while there is no election to show.
    private(set) var ballots: BallotColumns?
    /// The messages that travel on the wires.
    private var flights: [Flight]

    /// - Returns: nil if the layout does not show the table.
    init?(_ model: Model, _ layout: ScreenLayout) {
        guard let rect = layout.table else { return nil }
        _model = Shared(wrappedValue: model)
        (self.rect, shape) = (rect, layout.metrics)
        let cluster = NodeTableViewModel(model)
        self.cluster = cluster
        let isAsking: Bool =
            model.lessonState.presentation.map { $0.question != nil && !$0.isAnswered } ?? false
        snapshots = TableSnapshots(
            cluster.world, revealsNeed: !isAsking && model.focusedPage == nil)
        let shown = NodeTableView.shown(shape.shown, in: cluster, snapshots, model)
        self.layout = NodeTableLayout(shape, groups: model.rowGroups, shown: shown)
        page = model.focusedPage
        let longest = cluster.logs.map(\.last).max() ?? 0
        columns = NodeTableColumns(
            width: rect.width,
            names: cluster.statuses.map { TextMetrics.width(model.l10n.name($0.id)) }.max() ?? 2,
            digits: String(longest + 1).count,
            lines: layout.parts == .namesAndGrid ? 0 : shape.lines,
            hasIndices: model.shows(.commit)
                || !model.isTableCompact && model.lessonExtent?.fields.contains(.commit) != false,
            hasVotesAndTimers: !model.isTableCompact || model.shows(.votes) || model.shows(.timers),
            isPage: page != nil,
            wording: model.l10n.wording)
        let campaigns = cluster.world.campaigns
        flights = cluster.flights.filter {
            !$0.message.kind.isAboutVotes || campaigns.campaign(of: $0) == nil
        }
        let room = rect.width - columns.grid
        if layout.parts != .namesAndGrid, !campaigns.all.isEmpty, model.shows(.ballots) {
            ballots = BallotColumns(
                cluster.world, hasPast: page == nil || model.selectedCampaign != nil)
        }
        wires =
            room < 6 || ballots != nil && room >= BallotColumns.narrowest
            ? rect.width : columns.grid
        if layout.parts != .withoutGrid {
            placeLogs(shown.map { cluster.logs[$0.arrayIndex] }, hasWires: layout.parts == .all)
        }
        let start = longest > 0 || page != nil || !cluster.leaders.isEmpty ? axis?.end : nil
        let end = wires < rect.width ? wires - 1 : wires
        ballots?.place(from: start ?? columns.grid, to: end, selected: model.selectedCampaign?.id)
        if ballots?.shown.isEmpty != false { flights = cluster.flights }
    }

    /// Shares the width among the logs, the ballot grid and the wires.
    private mutating func placeLogs(_ logs: [NodeLog], hasWires: Bool) {
        let room = rect.width - columns.grid
        let limit = room - min(3 * (logs.map(\.last).max() ?? 0) + 2, 12)
        let isIdle =
            ballots != nil && limit > BallotColumns.narrowest && cluster.leaders.isEmpty
            && flights.isEmpty
        var (preferred, usual, minimum) =
            hasWires && !isIdle ? NodeTableColumns.wires(in: rect.width) : (0, 0, 0)
        if usual > minimum, shape.lines > 1, !snapshots.isEmpty {
            usual = max(usual, WireHead.tileWidth + 1)
        }
        // However many campaigns there are, the logs keep their ends and the wires their arrows.
        var (grid, widths) = ((least: 0, usual: 0, preferred: 0), [preferred, usual])
        if let page, ballots == nil || !page.shows(.messages) {
            // Ballots and wires take turns in the same room, so the cells keep their width.
            let all = NodeTableColumns.wires(in: rect.width)
            (preferred, usual, minimum) = (
                all.preferred, all.preferred * 2 / 3, BallotColumns.narrowest
            )
            if model.isTableCompact, ballots == nil {
                let fields = model.lessonExtent?.fields ?? page.focus.fields
                if !fields.contains(.messages) { (usual, minimum) = (all.minimum, all.minimum) }
            }
            widths = page.shows(.messages) ? [preferred, usual] : [0]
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
            axisNeeds(for: logs),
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
        shape.lines == 1 && page == nil && rect.width >= DataLine.minTableWidth
            && cluster.statuses.contains { cluster.world.data(of: $0.id)?.map.isEmpty == false }
    }

    private func axisNeeds(for logs: [NodeLog]) -> LogAxis.Needs {
        var needs: LogAxis.Needs = snapshots.axisNeeds(for: logs)
        needs.focus = model.selection.logIndexInFocus(in: model.world)
        needs.reserved = page == nil ? 0 : reservedEntries
        needs.prefersCommands = model.isTableCompact
        needs.prefersCells = page != nil || model.isPresenting
        needs.commandWidth = { [all = needs.logs, format = CommandFormatter(l10n)] index in
            guard let log = all.first(where: { $0.knownRange?.contains(index) == true }) else {
                return 0
            }
            return log.status.log.map { TextMetrics.width(format.cell($0[index])) } ?? 0
        }
        return needs
    }

    /// A page has cells for the lesson's longest log, and for the entries that were just deleted.
    private var reservedEntries: LogIndex {
        model.lessonExtent?.longestLog
            ?? cluster.statuses.compactMap { page?.before?.before($0.id)?.lastIndex }.max() ?? 0
    }

    /// The nodes to show if not all fit: the selected one, leaders and candidates, then others.
    private static func shown(
        _ count: Int, in cluster: NodeTableViewModel, _ snapshots: TableSnapshots, _ model: Model
    ) -> NodeSet {
        let all = NodeSet(first: cluster.statuses.count)
        guard all.count > count else { return all }
        // Prefer the selected node's neighbors, so that the user can step through all nodes.
        let around = model.selectedNode.map { node in
            all.sorted {
                abs($0.arrayIndex - node.arrayIndex) < abs($1.arrayIndex - node.arrayIndex)
            }
        }
        let minorities = cluster.groups.filter { 2 * $0.count <= all.count }.compactMap(\.first)
        let crashed = all.filter { !cluster.status(of: $0).isUp }.prefix(count / 3)
        let receivers: [NodeID] = all.filter {
            snapshots.incoming[$0] != nil || snapshots.needed.contains($0)
        }
        let campaigners: [NodeID] = all.filter {
            cluster.status(of: $0).role ?? .follower != .follower
        }
        let special: [NodeID] =
            cluster.leaders + campaigners + minorities + Array(receivers.prefix(count / 3))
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
        axis?.columns.allSatisfy { $0.kind != .entries || $0.width <= (page == nil ? 3 : 4) }
            == true
    }

    private var wiring: Wiring? {
        guard wires < rect.width else { return nil }
        return Wiring(
            model, cluster, layout.moved(by: rect.y), lines: shape.lines, flights: flights,
            start: wires,
            edge: rect.width - 1)
    }

    private var chosenMessage: Int? {
        model.selection.focus == .messages ? model.selection.message : nil
    }

    // MARK: Drawing

    /// - Returns: the symbols that were drawn.
    @discardableResult
    func render(on buffer: inout ScreenBuffer) -> Set<LegendSymbol> {
        Canvas.draw(in: rect, on: &buffer, hasTints: model.hasTints) { canvas in
            // An experiment adds no indexes that its lesson never mentions.
            let hasProgress: Bool = model.lessonExtent?.fields.contains(.progress) != false
            let summary = NodeSummary(cluster, columns, page, l10n, hasProgress: hasProgress)
            let grid = axis.map { LogGrid(model, cluster, $0, lines: shape.lines) }
            let wiring = wiring
            summary.drawTitles(rect.y + 1, on: &canvas)
            wiring?.draw(chosen: chosenMessage, on: &canvas)
            var commands: [Position: String] = [:]
            let rows = layout.moved(by: rect.y)
            let room = (ballots?.shown.first?.x ?? .max) - columns.grid
            let labels: [[String]?] = rows.nodes.map { id, y in
                summary.draw(id, y, on: &canvas)
                let log = cluster.logs[id.arrayIndex]
                let isCovered = log.status.lastIndex == nil && room <= canvas.width(l10n.unknown)
                return isCovered ? nil : grid?.draw(log, y, commands: &commands, on: &canvas)
            }
            if let axis, axis.last > 0 || ballots?.shown.isEmpty != false {
                AxisHeadings(
                    axis: axis, cluster: cluster, cursor: grid?.cursor?.index, page: page,
                    l10n: l10n
                )
                .draw(rect.y, on: &canvas)
            }
            if let ballots {
                let grid = BallotGrid(
                    columns: ballots, cluster: cluster, layout: rows, metrics: shape, l10n: l10n)
                let cursor = model.selectedCampaign.map { ($0.id, model.target) }
                grid.draw(cursor: cursor, chosen: chosenMessage, on: &canvas)
            }
            var store: StoreLayer? = storeLayer
            for (index, (id, y)) in rows.nodes.enumerated() {
                let note: [String]? = store?.draw(id, y, on: &canvas)
                drawNotes(of: id, note ?? labels[index] ?? [], y, on: &canvas)
                guard shape.lines == 4 || shape.lines > 1 && index % 2 == 0 else { continue }
                let band = Rect(x: 0, y: y, width: rect.width, height: min(3, shape.lines))
                canvas.overlay(band, style: .row)
            }
            pageNotes?.drawConfigurations(rect.y + 1, on: &canvas)
            let free = canvas.freeColumns(NodeTableColumns.name, rect.width, rect.y + shape.height)
            let footnote = canvas.fitting(pageNotes?.footnote ?? [], free.count)
            canvas.put(footnote, free.lowerBound, rect.y + shape.height, .text, .bold)
            for y in layout.walls where cluster.groups.count > 1 {
                drawWall(rect.y + y, on: &canvas)
            }
            drawHidden(on: &canvas)
            if let wiring { drawTitle(of: wiring, on: &canvas) }
        }
    }

    private var storeLayer: StoreLayer? {
        axis.map {
            StoreLayer(
                model, cluster, snapshots, $0, lines: shape.lines, ballots: ballots?.shown.first?.x,
                wires: wires..<max(wires, rect.width))
        }
    }

    private var pageNotes: PageNotes? {
        guard let page, let axis else { return nil }
        return PageNotes(page: page, cluster: cluster, axis: axis, l10n: l10n)
    }

    /// Turns gray what the page is not about. Fills and brackets stay, and keep their meaning.
    func recede(on buffer: inout ScreenBuffer) {
        guard let page else { return }
        for (id, y) in layout.moved(by: rect.y).nodes {
            var (spans, height) = ([0..<wires], min(3, shape.lines))
            if page.isAbout(id, in: cluster.world) {
                guard let axis,
                    let kept = page.focus.entries ?? page.newEntries(of: cluster.status(of: id))
                else { continue }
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
        of id: NodeID, _ rest: [String], _ y: Int, on canvas: inout Canvas
    ) {
        let note =
            page != nil
            ? nil
            : NodeLogNote(
                cluster.world.nodes[id.arrayIndex], in: cluster, tellsVote: ballots == nil, l10n)
        let start = axis?.right(of: cluster.logs[id.arrayIndex].last) ?? columns.grid
        var notes = [
            (rest, StyleRole.text), (note?.forms ?? [], note?.style ?? .textDim),
        ]
        if let pageNotes, pageNotes.page.isAbout(id, in: cluster.world) {
            let status = cluster.status(of: id)
            if shape.lines > 1 {
                pageNotes.drawRail(
                    of: status, y + NodeTableMetrics.rail(of: shape.lines), on: &canvas)
            }
            notes += pageNotes.notes(on: status, canvas.glyphs).map { ($0, .text) }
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
        if page != nil {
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
        let voters = cluster.quorum.voters
        let name = " \(say("grid.partition")) "
        let end = canvas.put(name, 1, y, .linkCut, [.pale, .bold])
        let sizes = cluster.groups.map { cluster.world.side(of: $0).voters.count }
        let sides =
            sizes.count == 2
            ? say("rows.sides", ["above": sizes[0], "below": sizes[1], "voters": voters.count])
            : say("rows.groups", ["sizes": l10n.series(sizes.map { "\($0)" })])
        let text = canvas.fitting([" \(sides) "], model.shows(.quorum) ? rect.width - end - 2 : 0)
        canvas.put(text, before: rect.width - 1, y, .linkCut, .pale)
    }

    private func drawHidden(on canvas: inout Canvas) {
        let hidden = cluster.statuses.filter { layout.y(of: $0.id) == nil }
        guard !hidden.isEmpty else { return }
        let text =
            hidden.allSatisfy { $0.role == .follower }
            ? say("grid.moreFollowers", count: hidden.count)
            : say("grid.moreNodes", count: hidden.count)
        canvas.put(
            "\(canvas.glyphs.ellipsis) \(text)", NodeTableColumns.name, rect.y + shape.height - 1,
            .textDim)
    }

    /// Marks the selected node in its own colors. Only this is redrawn when the selection moves.
    func renderCursor(on buffer: inout ScreenBuffer) {
        let isInLog =
            model.selection.focus == .log && model.selection.logCursor != nil
            || model.selectedCampaign != nil
        guard let node = isInLog ? model.target : model.selectedNode, let point = point(of: node)
        else { return }
        let name = TextMetrics.truncated(
            l10n.name(node), columns: columns.nameWidth, glyphs: buffer.glyphs)
        let cell = buffer[point.x, point.y]
        buffer.put("\(buffer.glyphs.now)", at: Point(x: rect.x, y: point.y), style: .cursor)
        buffer.put(name, at: point, style: cell.style, modifiers: cell.modifiers.union(.underlined))
    }

    // MARK: Pointing

    /// What is at a point of the table.
    func target(at point: Point) -> PointerTarget? {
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
    var cursor: Point? {
        if let message = chosenMessage {
            for wire in wiring?.wires ?? [] {
                guard let item = wire.placed.first(where: { $0.packet.number == message }) else {
                    continue
                }
                return Point(x: item.x, y: wire.y)
            }
            return nil
        }
        if let column = ballots?.shown.first(where: { $0.campaign.id == model.selectedCampaign?.id }
        ) {
            return point(of: model.target).map { Point(x: column.x, y: $0.y) }
        }
        if model.selection.focus == .log, let index = model.selection.logCursor, let axis,
            let row = point(of: model.target)
        {
            return Point(x: axis.middle(of: index), y: row.y)
        }
        return model.selectedNode.flatMap(point)
    }

    /// The position of a node's name.
    func point(of node: NodeID) -> Point? {
        layout.y(of: node).map { Point(x: NodeTableColumns.name, y: rect.y + $0) }
            .flatMap { rect.contains($0) ? $0 : nil }
    }
}
