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
    /// The status line's own row; empty on a short screen, if `statusInTitle` has to do.
    package let status: Rect
    /// The title row of History or a side view, if the status line goes there first. Its own row
    /// then has what is left over, and is usually blank.
    package private(set) var statusInTitle: Rect?
    /// The row of pane names, used when one pane is shown at a time.
    package let tabs: Rect
    /// The text to read first. In the `hall` arrangement it is below the large letters.
    package let captions: Rect
    let largeHeadline: Rect
    /// The row that ends with the badge. Beside a caption, it would be read as part of the text.
    let badge: Rect
    /// The row above the key bar; empty if the views' names are not shown.
    let viewNames: Rect
    package let bottom: Rect
    /// The panes that are shown. The table of nodes counts as `nodes`, with or without its grid.
    package private(set) var slots: [Slot] = []
    /// The panes that the tab key cycles through, visible or not.
    package let reachable: [PaneName]
    /// The full legend; empty unless the user has asked for it.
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
        var hasFullLegend = false
        var lesson: LessonExtent?
        var page: PageFocus?
        /// Whether it shows a lesson, with or without a `focus` on its pages, and not free play.
        var isLesson = false
        /// Whether the tour's text takes the place of the headline.
        var isTour = false
        var hasViewNames = false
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

        /// Whether a page has a line below the nodes. All pages of its lesson keep that row.
        var hasFootnote: Bool {
            let fields: Set<PageFocus.Field>? =
                hasPageView ? page?.fields : lesson?.fields ?? page?.fields
            return fields?.isDisjoint(with: [.client, .config]) == false
        }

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
        /// On a shorter screen, the status line gives its row to the nodes if it can.
        static let screenWithStatusRow = 30
    }

    /// Thresholds in columns.
    private enum Columns {
        /// On a narrower screen, a third line of text would make the entries tall and thin.
        static let largeNodes = 160
        /// On a narrower screen, names in block letters would take the room of the logs.
        static let blockLetters = 100
        /// On a narrower screen, the headline needs its whole row.
        static let timeInHeadline = 100
        /// On a narrower screen, the timeline is too coarse to be worth a lane for each node.
        static let lanes = 100
        /// If a side view's diagram leaves it less, Why is not readable.
        static let whyBesideDiagram = 36
    }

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
        tabs = hasTabs ? rect.row(statusRow + 1) : rect.prefix(rows: 0)
        bottom = rect.row(rect.height - 1)
        legend = rect.prefix(rows: 0)
        viewNames = rect.row(rect.height - 2).prefix(rows: needs.hasViewNames ? 1 : 0)
        let showsHeadline: Bool = (needs.captionRows == 0 || needs.isTour) && !captions.isEmpty
        let sharesTitle: Bool = showsHeadline && Self.sharesTitle(on: rect.size, arrangement, needs)
        // A side view has the status in its title, and so loses no row to the views' names.
        let hasRowToSpare: Bool =
            rect.height >= Heights.screenWithStatusRow && needs.focus != .messages
        let hasStatusRow: Bool = !sharesTitle || hasRowToSpare
        status = rect.row(statusRow).prefix(rows: hasStatusRow ? 1 : 0)
        badge = showsHeadline ? captions.row(0) : status

        let rowsAbove: Int = status.maxY + tabs.height
        let body = rect.dropFirst(rows: rowsAbove).dropLast(rows: viewNames.height + 1)
        let paneReplacesTable = !needs.isTableFocused && (needs.isZoomed || hasTabs)
        let footnote: Int = needs.hasFootnote ? 1 : 0
        let request = Self.rowRequest(in: body.dropLast(rows: footnote).size, arrangement, needs)
        let shares = Self.share(request, arrangement, needs)
        let hasBlockLetters: Bool = arrangement == .hall && body.width >= Columns.blockLetters
        metrics = request.table(lines: shares.nodeLines).withBlockLetters(hasBlockLetters)
        if paneReplacesTable {
            slots = [Slot(pane: needs.focus, rect: body)]
        } else {
            let rows: Int = metrics.height + footnote
            slots = [Slot(pane: .nodes, rect: body.prefix(rows: rows))]
            placeBelowTable(shares, in: body.dropFirst(rows: rows), needs)
        }
        if sharesTitle {
            statusInTitle = (self.rect(of: .history) ?? self.rect(of: .messages))?.row(0)
        }
    }

    /// Whether the time has room beside the headline.
    var hasTimeInHeadline: Bool { statusInTitle != nil && badge.width >= Columns.timeInHeadline }

    /// Whether History or a side view is sure to be shown, with room in its title row.
    private static func sharesTitle(on size: Size, _ arrangement: Arrangement, _ needs: Needs)
        -> Bool
    {
        let showsHistory: Bool =
            (needs.isTableFocused || needs.focus == .history) && !needs.isZoomed
        let showsSideView: Bool = needs.focus == .messages && needs.hasViewNames
        let isFreePlay: Bool = !needs.isLesson && !needs.isFigure && needs.lesson == nil
        let rowsForNodes: Int =
            size.height - max(Heights.headline, needs.captionRows) - Rows.pane - 1
        let table: Int = NodeTableMetrics.height(
            nodes: needs.nodes, walls: needs.groups - 1, lines: 1)
        return [.rows, .small].contains(arrangement) && (showsHistory || showsSideView)
            && isFreePlay
            && table <= rowsForNodes
    }

    /// Shares the height: from a list in free play, and otherwise with the table first.
    private static func share(_ request: RowRequest, _ arrangement: Arrangement, _ needs: Needs)
        -> RowShares
    {
        let fillsScreen = needs.isZoomed || arrangement == .hall
        guard needs.isLesson || needs.isTour || fillsScreen || needs.isFigure else {
            return RowList(request: request, stacksPanes: arrangement == .large).shares
        }
        return TableFirstRows(
            request: request, fillsScreen: fillsScreen,
            isTableAlone: isTableAlone(arrangement, needs), isFocusedLesson: needs.lesson != nil,
            hasTimelinePage: needs.lesson?.fields.contains(.timeline) == true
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
        // A figure has no window to fill.
        let isLarge: Bool =
            !needs.isFigure && (body.width >= Columns.largeNodes || arrangement == .hall)
        var mostLines: Int = min(arrangement.maxLines, isLarge ? .max : NodeTableMetrics.edgedLines)
        if body.width < Columns.blockLetters {
            mostLines = min(mostLines, NodeTableMetrics.spacedLines)
        }
        return RowRequest(
            rows: body.height, nodes: needs.nodes, walls: needs.groups - 1,
            maxNodeLines: mostLines, hasTimeline: hasTimeline,
            hasLanes: isRoomy && !isAlone && needs.lesson == nil && !needs.isTour,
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
        // The legend takes its rows from the timeline and the panes, so that no node moves.
        var timeline: Int = shares.timeline
        if needs.hasFullLegend {
            let isRoomy: Bool = rect.height >= Rows.legend + Rows.pane
            // Without a row of its own, the status line needs History's title.
            let kept: Int = status.isEmpty ? Rows.smallestPane : 0
            legend = rect.dropLast(rows: kept).prefix(
                rows: isRoomy ? Rows.legend : Rows.tightLegend)
            let spare: Int = rect.height - legend.height - Rows.pane
            if timeline > spare { timeline = spare > 0 ? Rows.timeline : 0 }
        }
        let rest = rect.dropFirst(rows: legend.height)
        guard !rest.isEmpty else { return }
        if needs.focus == .time { return place(.time, in: rest) }

        if timeline > 0, needs.hasEvents { place(.time, in: rest.prefix(rows: timeline)) }
        let panes = rest.dropFirst(rows: timeline)
        let isAlone = Self.isTableAlone(arrangement, needs)
        if !isAlone, panes.height >= Rows.smallestPane { placePanes(in: panes, needs) }
    }

    private mutating func place(_ pane: PaneName, in rect: Rect) {
        slots.append(Slot(pane: pane, rect: rect))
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
