import NodeTable
import TerminalUI
import UIState

/// Shares the rows between the headline and the keys.
///
/// The nodes' lines are decided first, and without regard to the open pane, so that no card moves.
/// Only if that leaves the pane too little, as in a short window, do the cards close up. They do so
/// by the same amount for every pane that the user can open.
///
///     80x24, History          80x24, a pane           120x36, either
///     16  table, 3 lines       6  table, 1 line       21  table, 4 lines
///      1  kept for a wall
///      1  timeline, status     1  status               1  timeline, status
///      3  History             14  pane                11  History or pane
///
/// Further rows go to the first wall, a blank row below the headline, the timeline's lanes, and
/// then larger nodes.
struct RowPlan {
    let metrics: NodeTableMetrics
    /// The blank rows above and below the table.
    private(set) var rowsAboveTable = 0
    private(set) var rowsBelowTable = 0
    /// The rows of a timeline with a lane for each node; 0 if it has none.
    private(set) var lanes = 0
    /// Whether there is a row for the one-row timeline, the status line, or the brief legend.
    private(set) var hasDivider = true
    private(set) var rowsBelowDivider = 0

    /// From this height on, opening a pane moves no card.
    static let tallScreen = 30

    /// - Parameters:
    ///   - rows: those for the table and all that is below it, except a lesson's footnote.
    ///   - hasStatus: whether the status line is below the table.
    init(rows: Int, hasStatus: Bool, screen: Size, _ arrangement: Arrangement, _ needs: ScreenNeeds)
    {
        let budget = RowBudget(rows: rows - (hasStatus ? 1 : 0), screen, arrangement, needs)
        let usualLines: Int = budget.usualLines
        let isStill: Bool = budget.holdsStill(lines: usualLines)
        metrics = budget.table(usualLines: usualLines, isStill: isStill)

        let below: Int = budget.rows - metrics.height
        let isForTimeline: Bool = needs.wantsTimeline == true && needs.isTableFocused
        let keptRows: Int = isStill || isForTimeline ? 0 : budget.rowsToKeep
        hasDivider = hasStatus || below > keptRows
        if arrangement == .hall, budget.isTableAlone {
            // A wall that comes or goes must not move the first card.
            let withoutWalls: Int = below + needs.groups - 1
            rowsAboveTable = max(0, min(below - (isForTimeline ? 1 : 0), (withoutWalls - 1) / 2))
        }
        guard metrics.lines == usualLines, !budget.isTableAlone, needs.hasFixedHeight else {
            return
        }

        let spare: Int = budget.spareRows(lines: usualLines) - (hasStatus ? 0 : 1)
        if isStill, spare > 0, budget.hasLargeNodes(lines: usualLines) {
            share(spare: spare, budget, needs)
        } else if budget.keepsRowForWall(below: below) {
            rowsBelowTable = 1
        }
    }

    /// Gives out the rows that neither the table nor a pane needs.
    private mutating func share(spare: Int, _ budget: RowBudget, _ needs: ScreenNeeds) {
        let wall: Int = metrics.lines < NodeTableMetrics.spacedLines ? 1 : 0
        var rest: Int = spare - wall
        if !needs.isLesson, !needs.isTour {
            rowsBelowTable = needs.groups == 1 ? wall : 0
            rowsAboveTable = min(1, rest)
            rest -= rowsAboveTable
        }
        let furtherWalls: Int = wall * max(0, needs.groups - 2)
        let leavesPane: Bool = rest - furtherWalls - budget.laneRows >= -RowBudget.paneSlack
        if budget.hasLanes, rest >= budget.laneRows, leavesPane {
            // With the focus, the timeline is the pane, and has these rows too.
            lanes = needs.focus == .time ? 0 : budget.laneRows
        } else if rest > 0, !needs.isLesson {
            rowsBelowDivider = 1
        }
    }
}

/// The rules by which the table and the pane below it compete for rows.
private struct RowBudget {
    /// Without the status line.
    let rows: Int
    private let screen: Size
    private let arrangement: Arrangement
    private let needs: ScreenNeeds

    /// A pane's height includes its title.
    private enum Rows {
        /// Five nodes of three lines, and two walls. For such a table, History gives up its rows.
        static let smallTable = 18
        /// The Ready and Disk diagrams fit whole.
        static let pane = 11
        /// The least that is worth keeping the cards in place for.
        static let stillPane = 8
        /// The stages of one snapshot.
        static let pageView = 7
        /// Those stages and a compaction's, with their notes. A page is about its view.
        static let wholePageView = 14
        /// A node's upper edge is a luxury, and has to leave this much.
        static let belowEdgedNodes = 5
        static let smallestPane = 4
        /// The latest event and the next.
        static let shortHistory = 2
    }

    /// On a narrower screen, a third line of text would make the entries tall and thin.
    private static let columnsForLargeNodes = 160
    /// A narrower screen has no room for names in block letters, and is too coarse for lanes.
    private static let wideScreen = 100
    /// The rows that a pane can give to further walls.
    static let paneSlack = Rows.pane - Rows.stillPane

    init(rows: Int, _ screen: Size, _ arrangement: Arrangement, _ needs: ScreenNeeds) {
        self.rows = rows
        self.screen = screen
        self.arrangement = arrangement
        self.needs = needs
    }

    var isTableAlone: Bool { needs.isZoomed || arrangement == .hall && needs.focus == .nodes }

    var hasLanes: Bool {
        let isOffered: Bool = arrangement.hasLanes && screen.width >= Self.wideScreen
        return isOffered && needs.lesson == nil && !needs.isTour
    }

    /// A ruler, and a lane for each node.
    var laneRows: Int { 1 + needs.nodes }

    // MARK: With History

    /// The lines of each node while no pane is open.
    var usualLines: Int { (2...mostLines).last(where: fits) ?? 1 }

    private var mostLines: Int {
        let isWide: Bool = screen.width >= Self.columnsForLargeNodes || arrangement == .hall
        // A figure has no window to fill.
        guard isWide, needs.hasFixedHeight else {
            return min(arrangement.maxLines, NodeTableMetrics.edgedLines)
        }
        guard screen.width < Self.wideScreen else { return arrangement.maxLines }
        return min(arrangement.maxLines, NodeTableMetrics.spacedLines)
    }

    func hasLargeNodes(lines: Int) -> Bool { lines >= min(mostLines, NodeTableMetrics.edgedLines) }

    private func fits(lines: Int) -> Bool {
        // One wall is allowed for, so that a partition rarely changes the lines of a node. A
        // focused lesson has the same walls on every page.
        let table: Int = height(lines: lines, walls: needs.lesson == nil ? max(1, walls) : walls)
        let below: Int = rows - table
        let isEdged: Bool = lines >= NodeTableMetrics.edgedLines
        if isTableAlone {
            let hasTimelinePage: Bool = needs.lesson?.fields.contains(.timeline) == true
            return below >= (hasTimelinePage && lines >= NodeTableMetrics.tallLines ? 1 : 0)
        }
        let isTableFirst: Bool = needs.isLesson || arrangement == .hall
        if lines > NodeTableMetrics.edgedLines {
            guard !isTableFirst else { return below >= Rows.pane }
            let wallAndBlank = 2
            return spareRows(lines: lines) >= wallAndBlank + (hasLanes ? laneRows : 1)
        }
        if isTableFirst { return below >= (isEdged ? Rows.belowEdgedNodes : 0) }
        if table <= Rows.smallTable { return below >= (isEdged ? Rows.belowEdgedNodes : 1) }
        return below >= Rows.stillPane && (!isEdged || spareRows(lines: lines) >= 0)
    }

    /// The rows that a table without walls and a whole pane leave.
    func spareRows(lines: Int) -> Int {
        rows - height(lines: lines, walls: 0) - Rows.pane - arrangement.extraPaneRows
    }

    /// Whether a short window can keep a blank row, so that a partition doesn't move the timeline.
    func keepsRowForWall(below: Int) -> Bool {
        let isFreePlay: Bool = !needs.isLesson && !needs.isTour && arrangement != .hall
        let hasPlainHistory: Bool = needs.hasEvents && !needs.needsHistoryTitle
        return isFreePlay && hasPlainHistory && !isTall && walls == 0 && below > Rows.shortHistory
    }

    // MARK: With a pane

    private var isTall: Bool { screen.height >= RowPlan.tallScreen }

    /// Whether any pane fits below the cards as they are. A hall and a lesson's page are laid out
    /// for what they show.
    func holdsStill(lines: Int) -> Bool {
        let below: Int = rows - height(lines: lines, walls: walls)
        return isTall && below >= Rows.stillPane && arrangement != .hall && !needs.hasPageView
    }

    /// The rows that the focused pane wants; 0 if the table has the focus.
    private var paneRows: Int {
        guard !needs.isTableFocused else { return 0 }
        if needs.hasPageView { return needs.sideDiagram?.height ?? Rows.pageView }
        // A lesson's look at History lasts for many pages, whose captions are about the nodes.
        let isLookedAt: Bool =
            needs.isLesson && needs.focus == .history && !needs.isActionListOpen
        return isLookedAt ? Rows.smallestPane : Rows.pane
    }

    /// The rows below the table that a divider must not take.
    var rowsToKeep: Int {
        guard !needs.hasPageView else { return Rows.wholePageView }
        return max(paneRows, needs.isHistoryReplaced ? Rows.smallestPane : 0)
    }

    func table(usualLines: Int, isStill: Bool) -> NodeTableMetrics {
        let wanted: Int = isStill ? 0 : paneRows
        func leavesPane(lines: Int) -> Bool {
            let isEdged: Bool = lines >= NodeTableMetrics.edgedLines
            let least: Int = isEdged && needs.hasPageView ? Rows.wholePageView : wanted
            return rows - height(lines: lines, walls: walls) >= least
        }
        // After the nodes have shrunk to a line each, the pane shrinks, unless some are hidden.
        let belowAllNodes: Int = rows - height(lines: 1, walls: walls)
        let mostReserved: Int =
            belowAllNodes >= Rows.smallestPane ? belowAllNodes : max(Rows.smallestPane, rows / 2)
        return NodeTableMetrics(
            nodes: needs.nodes, walls: walls, lines: (1...usualLines).last(where: leavesPane) ?? 1,
            rows: rows - min(wanted, mostReserved)
        ).withBlockLetters(arrangement == .hall && screen.width >= Self.wideScreen)
    }

    private var walls: Int { needs.groups - 1 }

    private func height(lines: Int, walls: Int) -> Int {
        NodeTableMetrics.height(nodes: needs.nodes, walls: walls, lines: lines)
    }
}
