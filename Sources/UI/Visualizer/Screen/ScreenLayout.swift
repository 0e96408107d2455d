import NodeTable
import RaftSim
import Scenes
import TerminalUI

/// One way to lay out the screen. All have the same parts; they differ in how many lines a node may
/// take and in which panes are below the table. Some are named after the size they were made for.
package enum Arrangement: String, Sendable, CaseIterable {
    /// The table, the timeline and the history, each as large as the screen allows.
    case rows
    /// Only requested, never drawn: stands for `large`, `medium` or `small`, whichever fits.
    case panes
    /// One pane at a time; tab switches to the next.
    case onePane = "one"
    /// Large letters and no dim text, so that it is readable from the back of a lecture hall.
    case hall
    /// At most two lines per node, and the timeline in one row.
    case small = "80x24"
    /// At most three lines per node; History beside Why.
    case medium = "120x40"
    /// History beside the messages, and Why over the invariants.
    case large = "200x60"

    /// The smallest screen on which this arrangement is used.
    package var smallest: Size {
        switch self {
        case .rows, .small: Size(width: 60, height: 16)
        case .panes, .onePane: Size(width: 40, height: 12)
        case .hall: Size(width: 70, height: 20)
        case .medium: Size(width: 100, height: 30)
        case .large: Size(width: 160, height: 50)
        }
    }

    /// Chooses the arrangement for a screen size.
    /// - Parameter wish: the arrangement that the user pinned; ignored if it does not fit.
    /// - Returns: nil if nothing fits.
    package static func fitting(_ size: Size, wish: Arrangement = .panes) -> Arrangement? {
        if wish != .panes, size.fits(wish.smallest) { return wish }
        return [.large, .medium, .small, .onePane].first { size.fits($0.smallest) }
    }

    /// The most lines that a node may take.
    fileprivate var maxLines: Int {
        switch self {
        case .small, .onePane, .panes: 2
        case .medium: 3
        case .rows, .hall, .large: 4
        }
    }
}

extension Size {
    /// Whether `other` fits inside this size.
    fileprivate func fits(_ other: Size) -> Bool {
        width >= other.width && height >= other.height
    }
}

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
    private(set) var nodeCard: Rect?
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
        /// Whether the selected node's details should go above History, if there is room.
        var hasNodeCard = false
        /// Whether it is for a figure, which can have as many rows as it needs.
        var isFigure = false
        /// Whether a focused page has the timeline; nil without one.
        var wantsTimeline: Bool?
        /// The size that the side view's diagram needs, whether or not that view is shown.
        var sideDiagram: Size?

        /// The rows that the focused pane's diagram needs; nil if it has none.
        var diagramRows: Int? {
            guard focus == .messages else { return nil }
            return sideDiagram?.height ?? (hasPageView ? Rows.stages : nil)
        }

        /// Whether the page's focus has opened the side view.
        var hasPageView: Bool { focus == .messages && page?.view != nil }

        var isTableFocused: Bool { focus == .nodes || focus == .log }
    }

    /// Thresholds in rows.
    private enum Rows {
        /// The minimum useful height of a pane, including its title.
        static let pane = 4
        /// The most that the details of the selected node take from History.
        static let nodeCard = 7
        /// What the pane that the user asked for keeps before the legend and the timeline get any.
        static let askedPane = 10
        /// What a diagram keeps instead, so that it has room for its notes too.
        static let askedDiagram = 13
        /// The stages of one snapshot, with their titles.
        static let stages = 7
        /// The timeline's lanes must leave History its title and two rows.
        static let historyBelowLanes = 3
        /// The lanes are a luxury, so they must leave a pane that was asked for much more.
        static let askedPaneBelowLanes = 14
        /// The headline keeps this many even if it is short, so that the table doesn't jump.
        static let headline = 2
        static let fullLegend = 2
        /// The timeline without its lanes.
        static let timeline = 1
        /// A shorter screen needs all its rows for the table, and has no headline.
        static let screenWithHeadline = 16
        /// From this height on, the large letters, the table and a pane all fit.
        static let screenWithLettersAndPane = 30
    }

    /// Thresholds in columns.
    private enum Columns {
        /// On a narrower screen, the cells of a log are too narrow to show their commands.
        static let tallNodes = 100
        /// A lesson's logs are short, so their commands fit on a narrower screen.
        static let tallNodesInLesson = 80
        /// On a narrower screen, the timeline is too coarse to be worth a lane for each node.
        static let lanes = 100
        /// In the `rows` arrangement, History gives up columns to Why only if it has plenty.
        static let whyBesideHistory = 160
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
        let headlineRows = rect.height >= Rows.screenWithHeadline ? Rows.headline : 0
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
        let needsPaneBelowTable = !needs.isTableFocused && !paneReplacesTable
        let hasTallNodes = Self.hasTallNodes(columns: rect.width, needs)
        metrics = NodeTableMetrics(
            nodes: needs.nodes, walls: needs.groups - 1, rows: body.height,
            isAlone: needs.isZoomed || arrangement == .hall,
            maxLines: hasTallNodes ? arrangement.maxLines : Self.compactNodeLines,
            reserved: needsPaneBelowTable ? Self.rowsForPane(among: body.height, needs) : 0)
        if paneReplacesTable {
            slots = [Slot(pane: needs.focus, rect: body)]
        } else {
            slots = [Slot(pane: .nodes, rect: body.prefix(rows: metrics.height))]
            placeBelowTable(in: body.dropFirst(rows: metrics.height), needs)
        }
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
        let hasRoomForAll = size.height >= Rows.screenWithLettersAndPane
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
    private static func hasTallNodes(columns: Int, _ needs: Needs) -> Bool {
        guard let lesson = needs.lesson else {
            return columns >= Columns.tallNodes || needs.isFigure
        }
        return lesson.longestLog > 0 && columns >= Columns.tallNodesInLesson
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

    /// Places the legend, the timeline and the panes. A pane that the user has asked for has
    /// priority; otherwise the history is dropped first, then the legend, then the timeline.
    private mutating func placeBelowTable(in rect: Rect, _ needs: Needs) {
        let isPaneAsked = isPaneAsked(for: needs, in: rect)
        let askedRows = needs.diagramRows == nil ? Rows.askedPane : Rows.askedDiagram
        let spareRows = rect.height - (isPaneAsked ? askedRows : 0)
        let isTableAlone = needs.isZoomed || (arrangement == .hall && needs.focus == .nodes)
        let needsFootnote = needs.hasPageView && needs.page?.fields.contains(.client) == true
        let legendRows = max(
            needsFootnote && rect.height > Rows.pane ? 1 : 0,
            Self.legendRows(among: spareRows, isTableAlone: isTableAlone, needs))
        placeLegend(in: rect.prefix(rows: legendRows), needs)

        var rest = rect.dropFirst(rows: legendRows)
        guard !rest.isEmpty else { return }
        if isTableAlone {
            if needs.wantsTimeline == true { place(.time, in: rest.prefix(rows: Rows.timeline)) }
            return
        }
        if needs.focus == .time { return place(.time, in: rest) }

        let laneRows = Rows.timeline + needs.nodes
        let rowsBelowLanes = isPaneAsked ? Rows.askedPaneBelowLanes : Rows.historyBelowLanes
        let allowsTimeline = arrangement != .hall && needs.wantsTimeline != false
        if allowsLanes(for: needs), rest.height >= laneRows + rowsBelowLanes {
            place(.time, in: rest.prefix(rows: laneRows))
            rest = rest.dropFirst(rows: laneRows)
        } else if allowsTimeline, spareRows >= legendRows + Rows.timeline {
            place(.time, in: rest.suffix(rows: Rows.timeline))
            rest = rest.dropLast(rows: Rows.timeline)
        }
        let fitsMoreThanTitle = rest.height > 1
        if fitsMoreThanTitle { placePanes(in: rest, needs) }
        if needs.hasNodeCard { placeNodeCard() }
    }

    private mutating func placeNodeCard() {
        guard let index = slots.firstIndex(where: { $0.pane == .history }),
            case let rect = slots[index].rect, rect.height >= 2 * Rows.pane
        else { return }
        let rows: Int = min(Rows.nodeCard, rect.height - Rows.pane)
        nodeCard = rect.prefix(rows: rows)
        slots[index] = Slot(pane: .history, rect: rect.dropFirst(rows: rows))
    }

    private mutating func place(_ pane: PaneName, in rect: Rect) {
        slots.append(Slot(pane: pane, rect: rect))
    }

    private var hasWhyBesideHistory: Bool {
        arrangement == .medium || (arrangement == .rows && status.width >= Columns.whyBesideHistory)
    }

    private func allowsLanes(for needs: Needs) -> Bool {
        let isRoomy = [.rows, .medium, .large].contains(arrangement)
        return isRoomy && status.width >= Columns.lanes && needs.lesson == nil
    }

    /// Whether the focus is on a pane that would not be readable without it. Moving the focus to a
    /// pane that is shown anyway must not rearrange the screen.
    private func isPaneAsked(for needs: Needs, in rect: Rect) -> Bool {
        guard !needs.isTableFocused else { return false }
        let isCramped = arrangement == .hall || rect.height < Rows.pane + Rows.fullLegend
        let isShownAnyway: Bool =
            switch needs.focus {
            case .nodes, .log, .history: true
            case .why: arrangement == .large || hasWhyBesideHistory
            case .messages, .snapshots, .invariants: arrangement == .large
            case .time: false
            }
        return isCramped || !isShownAnyway || needs.diagramRows != nil
    }

    /// The legend's first row must leave room for the timeline, and its second for a pane too.
    private static func legendRows(among spareRows: Int, isTableAlone: Bool, _ needs: Needs) -> Int
    {
        guard needs.hasLegend, spareRows > 0 else { return 0 }
        if isTableAlone { return min(spareRows, Rows.fullLegend) }
        // A lesson's readers need the whole legend more than they need one more row below it.
        let rowsBelow = needs.lesson == nil ? Rows.pane + Rows.timeline : Rows.pane
        if spareRows >= Rows.fullLegend + rowsBelow { return Rows.fullLegend }
        return spareRows > Rows.timeline ? 1 : 0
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
        let fitsStackedPanes = rect.height >= 2 * Rows.pane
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
        } else if hasWhyBesideHistory {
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
