import NodeRing
import TerminalUI
import UIState

/// The places of the ring and of what stands beside it. There is little History, unless the user
/// asks for it, because the empty room is what makes the ring easy to read.
///
///     ring    the nodes' values
///             logs
///             the open pane, the full legend, or the latest events
///             brief legend
///             status
struct RingLayout {
    let plan: RingPlan
    /// The ring and the logs, with the column between them and the rows below the logs.
    let area: Rect
    let pane: (name: PaneName, rect: Rect)?
    let legend: Rect
    /// The rows for the last lines of History; empty if there is no room for them.
    let latestEvents: Rect
    let briefLegend: Rect
    /// Empty if the status line has a row elsewhere.
    let status: Rect

    /// In fewer rows, the notes beside the discs are cut short.
    static let rowsForAllNotes = 21

    /// A title, and enough lines to be worth reading.
    private static let leastPaneRows = 9
    private static let fullLegendRows = 6
    private static let latestEventRows = 3
    /// The columns for sentences or a list, and for a table of stages or requests.
    private static let leastPaneColumns = (text: 46, table: 70)
    /// A figure's ring is about as high as it is wide.
    private static let figureRows = 27

    /// - Returns: nil if the pane doesn't fit beside the ring, or a caption leaves it no room.
    init?(in body: Rect, hasStatus: Bool, hasLegend: Bool, _ needs: ScreenNeeds) {
        let name: PaneName? = Self.openPane(needs)
        guard !needs.isZoomed || needs.focus == .nodes else { return nil }
        // A figure has rows to spare, so its pane is below the ring.
        let isBelow: Bool = !needs.hasFixedHeight
        let rows: Int = isBelow ? max(Self.figureRows, 3 * needs.nodes + 5) : body.height
        area = body.prefix(rows: rows)
        let hasPaneBeside: Bool = name != nil && !isBelow
        let extra: Int =
            hasPaneBeside ? Self.leastPaneRows : needs.hasFullLegend ? Self.fullLegendRows : 0
        let legendRows: Int = hasLegend && extra == 0 ? 1 : 0
        let footer: Int = (hasStatus ? 1 : 0) + legendRows
        let inside: Rect = area.withinMargins.inset(columns: 1)
        guard
            let plan = RingPlan(
                nodes: needs.nodes, in: inside, hasFootnote: needs.hasFootnote, footer: footer,
                pane: extra)
        else {
            return nil
        }
        self.plan = plan
        // Panes and the status line leave a blank column on each side by themselves.
        let column = Rect(
            x: plan.tables.x - 1, y: plan.belowLogs.y, width: plan.tables.width + 2,
            height: area.maxY - plan.belowLogs.y)
        let free: Rect = column.prefix(rows: plan.belowLogs.height)
        if let name, hasPaneBeside, free.width < Self.leastColumns(of: name, needs) { return nil }
        let paneArea: Rect = isBelow ? body.withinMargins.below(area) : free
        pane = name.map { ($0, paneArea) }
        legend = free.suffix(rows: extra == Self.fullLegendRows ? free.height - 1 : 0)
        let isFreePlay: Bool = needs.hasFixedHeight && !needs.isLesson && needs.film == nil
        let isCornerEmpty: Bool = extra == 0 && !needs.isZoomed && !needs.isTour && needs.hasEvents
        let hasRoom: Bool =
            free.width >= Self.leastPaneColumns.text && free.height > Self.latestEventRows
        let eventRows: Int = isFreePlay && isCornerEmpty && hasRoom ? Self.latestEventRows : 0
        latestEvents = free.dropLast(rows: 1).suffix(rows: eventRows)
        briefLegend = column.suffix(rows: footer).prefix(rows: legendRows)
        status = column.suffix(rows: hasStatus ? 1 : 0)
    }

    /// A card, a filter and the list of actions take the place of History.
    private static func openPane(_ needs: ScreenNeeds) -> PaneName? {
        guard needs.isTableFocused else { return needs.focus }
        return needs.isHistoryReplaced && !needs.isZoomed ? .history : nil
    }

    private static func leastColumns(of pane: PaneName, _ needs: ScreenNeeds) -> Int {
        switch pane {
        case .nodes, .log, .history, .why, .invariants, .time: leastPaneColumns.text
        case .messages where needs.side == .messages: leastPaneColumns.text
        case .snapshots: leastPaneColumns.table
        case .messages: max(leastPaneColumns.table, needs.sideDiagram?.width ?? 0)
        }
    }
}
