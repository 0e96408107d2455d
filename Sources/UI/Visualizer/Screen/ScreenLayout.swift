import NodeTable
import RaftSim
import Scenes
import TerminalUI

/// The positions of everything on the screen. They depend on its size, the number of nodes, and
/// what the user has pinned, zoomed and focused.
package struct ScreenLayout: Sendable {
    /// A pane and its rectangle, including its title.
    package struct Slot: Hashable, Sendable {
        package let pane: PaneName
        package let rect: Rect
    }

    package let arrangement: Arrangement
    package let status: Rect
    /// The row of pane names, used when one pane is shown at a time.
    package let tabs: Rect
    /// The text to read first. In the `hall` arrangement it is below the large letters.
    package let captions: Rect
    let largeHeadline: Rect
    /// The row that ends with the badge. Beside a caption, it would be read as part of the text.
    let badge: Rect
    package let bottom: Rect
    /// The panes that are shown. The table of nodes counts as `nodes`, with or without its grid.
    package private(set) var slots: [Slot] = []
    /// The panes that the tab key cycles through, visible or not.
    package let reachable: [PaneName]
    private(set) var legend: Rect
    let metrics: NodeTableMetrics
    let parts: NodeTableView.Parts

    /// What the layout has to find room for.
    struct Needs {
        var nodes: Int
        /// Groups of nodes between which no message passes.
        var groups = 1
        var captionRows: Int
        var focus: PaneName
        var isZoomed: Bool
        var hasLegend = true
        /// Whether the ballot grid's tallies or a page's footnote take a row of the legend.
        var hasTallies = false
        var lesson: LessonExtent?
        var page: PageFocus?
        /// Whether it shows a lesson, with or without a `focus` on its pages, and not free play.
        var isLesson = false
        /// Whether anything has happened. Until then, the timeline's rows stay blank.
        var hasEvents = true
        /// Whether it is for a figure, which can have as many rows as it needs.
        var isFigure = false
        /// Whether a focused page has the timeline; nil without one.
        var wantsTimeline: Bool?
        /// The size that the side view's diagram needs, whether or not that view is shown.
        var sideDiagram: Size?

        /// The rows that the focused pane's diagram needs; nil if it has none.
        var diagramRows: Int? {
            guard focus == .messages else { return nil }
            return sideDiagram?.height ?? (hasPageView ? Heights.stages : nil)
        }

        /// Whether the page's focus has opened the side view.
        var hasPageView: Bool { focus == .messages && page?.view != nil }

        var isTableFocused: Bool { focus == .nodes || focus == .log }
    }

    /// Thresholds in rows.
    private enum Heights {
        /// The stages of one snapshot, with their titles.
        static let stages = 7
        /// The headline keeps this many even if it is short, so that the table doesn't jump.
        static let headline = 2
        /// A shorter screen needs all its rows for the table, and has no headline.
        static let screenWithHeadline = 16
        /// From this height on, the large letters, the table and a pane all fit.
        static let screenWithLettersAndPane = 30
    }

    /// Thresholds in columns.
    private enum Columns {
        /// On a narrower screen, a node's third line matters less than History's rows.
        static let tallNodes = 100
        /// On a narrower screen, the values of that line don't fit.
        static let leastForTallNodes = 80
        /// On a narrower screen, the timeline is too coarse to be worth a lane for each node.
        static let lanes = 100
        /// If a side view's diagram leaves it less, Why is not readable.
        static let whyBesideDiagram = 36
    }

    /// The most lines of a node that doesn't show the commands of its log.
    private static let compactNodeLines = 2

    /// Places, from the top: large letters, captions, the status line, tabs, the table, whatever
    /// fits below the table, and the bottom line.
    /// - Returns: nil where the screen is too small for anything.
    init?(_ rect: Rect, wish: Arrangement, needs: Needs) {
        guard let arrangement = Arrangement.fitting(rect.size, wish: wish) else { return nil }
        self.arrangement = arrangement
        reachable = Self.order(arrangement)
        parts = Self.tableParts(arrangement, needs)

        let letterRows = arrangement == .hall ? Self.largeLetterRows(on: rect.size, needs) : 0
        let headlineRows = rect.height >= Heights.screenWithHeadline ? Heights.headline : 0
        let statusRow = letterRows + max(needs.captionRows, headlineRows)
        let hasTabs = arrangement == .onePane
        largeHeadline = rect.prefix(rows: letterRows)
        captions = rect.prefix(rows: statusRow).dropFirst(rows: letterRows)
        status = rect.row(statusRow)
        tabs = hasTabs ? rect.row(statusRow + 1) : rect.prefix(rows: 0)
        bottom = rect.row(rect.height - 1)
        legend = rect.prefix(rows: 0)
        let showsHeadline = needs.captionRows == 0 && !captions.isEmpty
        badge = showsHeadline ? captions.row(0) : status

        let body = rect.dropFirst(rows: statusRow + (hasTabs ? 2 : 1)).dropLast(rows: 1)
        let paneReplacesTable = !needs.isTableFocused && (needs.isZoomed || hasTabs)
        let request = Self.rowRequest(in: body.size, arrangement, needs)
        let shares = Self.share(request, arrangement, needs)
        metrics = request.table(lines: shares.nodeLines)
        if paneReplacesTable {
            slots = [Slot(pane: needs.focus, rect: body)]
        } else {
            slots = [Slot(pane: .nodes, rect: body.prefix(rows: metrics.height))]
            placeBelowTable(shares, in: body.dropFirst(rows: metrics.height), needs)
        }
    }

    /// Shares the height: from a list in free play, and otherwise with the table first.
    private static func share(_ request: RowRequest, _ arrangement: Arrangement, _ needs: Needs)
        -> RowShares
    {
        let fillsScreen = needs.isZoomed || arrangement == .hall
        guard needs.isLesson || fillsScreen || needs.isFigure else {
            return RowList(request: request, stacksPanes: arrangement == .large).shares
        }
        return TableFirstRows(
            request: request, fillsScreen: fillsScreen,
            isTableAlone: isTableAlone(arrangement, needs), isFocusedLesson: needs.lesson != nil,
            hasFootnote: needs.hasPageView && needs.page?.fields.contains(.client) == true
        ).shares
    }

    private static func rowRequest(in body: Size, _ arrangement: Arrangement, _ needs: Needs)
        -> RowRequest
    {
        let isAlone = isTableAlone(arrangement, needs)
        let hasTimeline =
            isAlone
            ? needs.wantsTimeline == true : arrangement != .hall && needs.wantsTimeline != false
        let isRoomy = [.rows, .medium, .large].contains(arrangement) && body.width >= Columns.lanes
        let hasTallNodes = hasTallNodes(in: body, arrangement, needs)
        // A figure has no window to fill.
        let mostLines: Int = min(
            arrangement.maxLines, needs.isFigure ? NodeTableMetrics.spacedLines : .max)
        return RowRequest(
            rows: body.height, nodes: needs.nodes, walls: needs.groups - 1,
            maxNodeLines: hasTallNodes ? mostLines : compactNodeLines,
            hasLegend: needs.hasLegend, hasTimeline: hasTimeline,
            hasLanes: isRoomy && !isAlone && needs.lesson == nil,
            reserved: needs.isTableFocused ? 0 : rowsForPane(among: body.height, needs),
            askedRows: askedRows(arrangement, needs))
    }

    /// The rows that the focused pane wants; nil if it is shown anyway, because moving the focus to
    /// such a pane should not rearrange the screen.
    private static func askedRows(_ arrangement: Arrangement, _ needs: Needs) -> Int? {
        if needs.diagramRows != nil { return Rows.askedDiagram }
        let isShownAnyway: Bool =
            switch needs.focus {
            case .nodes, .log: true
            case .history: arrangement != .hall
            case .why: hasWhyBesideHistory(arrangement)
            case .messages, .snapshots, .invariants: arrangement == .large
            case .time: false
            }
        return isShownAnyway ? nil : Rows.askedPane
    }

    private static func isTableAlone(_ arrangement: Arrangement, _ needs: Needs) -> Bool {
        needs.isZoomed || (arrangement == .hall && needs.focus == .nodes)
    }

    private static func hasWhyBesideHistory(_ arrangement: Arrangement) -> Bool {
        arrangement == .medium || arrangement == .large
    }

    /// The rows that the table leaves for the focused pane. For a diagram, the nodes shrink to a
    /// line each. After that the diagram folds, unless some nodes are hidden anyway.
    private static func rowsForPane(among rows: Int, _ needs: Needs) -> Int {
        guard let diagramRows = needs.diagramRows else { return Rows.pane }
        let walls = needs.groups - 1
        let rowsBelowAllNodes = rows - NodeTableMetrics.headings - walls - needs.nodes
        let fitsAllNodes = rowsBelowAllNodes >= Rows.pane
        return min(diagramRows, fitsAllNodes ? rowsBelowAllNodes : max(Rows.pane, rows / 2))
    }

    /// On a short screen, the large letters make room for a pane below the table. A lesson keeps
    /// them while it zooms, explains or shows a diagram, because they are what the class reads.
    private static func largeLetterRows(on size: Size, _ needs: Needs) -> Int {
        let showsOnlyTable = needs.focus == .nodes
        let lessonKeepsThem =
            needs.hasPageView || needs.lesson != nil && (needs.isZoomed || needs.focus == .why)
        let hasRoomForAll = size.height >= Heights.screenWithLettersAndPane
        return showsOnlyTable || lessonKeepsThem || hasRoomForAll ? LargeHeadline.rows(on: size) : 0
    }

    private static func tableParts(_ arrangement: Arrangement, _ needs: Needs)
        -> NodeTableView.Parts
    {
        let isLogFocused = needs.focus == .log
        if arrangement == .onePane { return isLogFocused ? .namesAndGrid : .withoutGrid }
        return isLogFocused && needs.isZoomed ? .withoutWires : .all
    }

    /// Whether the nodes may take extra lines, such as one for the commands in their logs.
    private static func hasTallNodes(in body: Size, _ arrangement: Arrangement, _ needs: Needs)
        -> Bool
    {
        let isWideEnough: Bool = body.width >= Columns.leastForTallNodes
        if needs.lesson != nil { return isWideEnough }
        let table: Int = NodeTableMetrics.height(
            nodes: needs.nodes, walls: max(1, needs.groups - 1), lines: compactNodeLines + 1)
        let pane: Int = askedRows(arrangement, needs) ?? Rows.history
        let hasSpareRows: Bool = body.height >= table + Rows.fullLegend + Rows.timeline + pane
        return body.width >= Columns.tallNodes || needs.isFigure || isWideEnough && hasSpareRows
    }

    private static func order(_ arrangement: Arrangement) -> [PaneName] {
        switch arrangement {
        case .rows, .hall:
            [.nodes, .messages, .log, .history, .why, .time, .snapshots, .invariants]
        case .panes, .onePane: [.nodes, .log, .history, .messages, .why, .time, .invariants]
        case .small: [.nodes, .log, .history, .messages, .why]
        case .medium: [.nodes, .messages, .log, .history, .why, .time]
        case .large: [.nodes, .messages, .snapshots, .log, .history, .why, .invariants, .time]
        }
    }

    /// The pane at a point of the screen.
    package func slot(at point: Point) -> Slot? {
        slots.last { $0.rect.contains(point) }
    }

    package func rect(of pane: PaneName) -> Rect? {
        slots.first { $0.pane == pane }?.rect
    }

    /// The table of nodes, if it is shown.
    var table: Rect? { rect(of: .nodes) }

    /// Whether a pane has a title row. The table and the timeline draw their own headings.
    func isTitled(_ pane: PaneName) -> Bool { pane != .nodes && pane != .time }

    /// A pane's rectangle without its title.
    package func inside(_ slot: Slot) -> Rect {
        isTitled(slot.pane) ? slot.rect.dropFirst(rows: 1) : slot.rect
    }

    // MARK: Below the table

    /// Places the legend, the timeline and the panes in the rows that they were given.
    private mutating func placeBelowTable(_ shares: RowShares, in rect: Rect, _ needs: Needs) {
        placeLegend(in: rect.prefix(rows: shares.legend), needs)
        let rest = rect.dropFirst(rows: shares.legend)
        guard !rest.isEmpty else { return }
        if needs.focus == .time { return place(.time, in: rest) }

        // The lanes belong with the nodes. A single row of terms goes below the panes.
        let isAlone = Self.isTableAlone(arrangement, needs)
        let rows = shares.timeline
        let isTimelineFirst = isAlone || rows > Rows.timeline
        if rows > 0, needs.hasEvents {
            place(.time, in: isTimelineFirst ? rest.prefix(rows: rows) : rest.suffix(rows: rows))
        }
        let panes = isTimelineFirst ? rest.dropFirst(rows: rows) : rest.dropLast(rows: rows)
        if !isAlone, panes.height >= Rows.smallestPane { placePanes(in: panes, needs) }
    }

    private mutating func place(_ pane: PaneName, in rect: Rect) {
        slots.append(Slot(pane: pane, rect: rect))
    }

    /// Places the legend, and gives its first row to the table if that has tallies or a footnote.
    private mutating func placeLegend(in rect: Rect, _ needs: Needs) {
        legend = rect
        let isLessonWithoutFootnotes =
            needs.lesson?.fields.isDisjoint(with: [.ballots, .client, .config]) == true
        let rowsToKeep = isLessonWithoutFootnotes ? 1 : 0
        guard needs.hasTallies, rect.height > rowsToKeep, let table else { return }
        let taller = Rect(x: table.x, y: table.y, width: table.width, height: table.height + 1)
        slots[0] = Slot(pane: .nodes, rect: taller)
        legend = rect.dropFirst(rows: 1)
    }

    /// Places the history or the focused pane, with others beside it as the arrangement says.
    private mutating func placePanes(in rect: Rect, _ needs: Needs) {
        let pane = needs.isTableFocused ? .history : needs.focus
        let diagramWidth = needs.sideDiagram?.width ?? 0
        // In percent. History and the messages have the longest lines, and Why has the most.
        let threeColumns: [Int] = [36, 36, 28]
        let whyOverInvariants: [Int] = [55, 45]
        let twoColumns: [Int] = [62, 38]
        let fitsStackedPanes = rect.height >= Rows.stackedPanes
        if arrangement == .large, fitsStackedPanes {
            var columns = rect.columns(threeColumns, gap: 1)
            if columns[1].width < diagramWidth {
                let rest = rect.width - diagramWidth - 2
                columns = rect.columns([rest - rest / 2, diagramWidth, rest / 2], gap: 1)
            }
            let right = columns[2].rows(whyOverInvariants)
            slots += [
                Slot(pane: .history, rect: columns[0]),
                Slot(pane: pane == .snapshots ? pane : .messages, rect: columns[1]),
                Slot(pane: .why, rect: right[0]), Slot(pane: .invariants, rect: right[1]),
            ]
        } else if Self.hasWhyBesideHistory(arrangement), !needs.isFigure {
            var columns = rect.columns(twoColumns, gap: 1)
            if pane == .messages, columns[0].width < diagramWidth {
                let rest = rect.width - diagramWidth - 1
                guard rest >= Columns.whyBesideDiagram else { return place(pane, in: rect) }
                columns = rect.columns([diagramWidth, rest], gap: 1)
            }
            slots += [
                Slot(pane: pane == .why ? .history : pane, rect: columns[0]),
                Slot(pane: .why, rect: columns[1]),
            ]
        } else {
            place(pane, in: rect)
        }
    }
}
