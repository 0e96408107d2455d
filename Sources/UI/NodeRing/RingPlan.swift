import TerminalUI

/// How many rows each log beside the ring has.
enum LogListForm: CaseIterable {
    /// Cells of two lines, as in the rows of a large window.
    case roomy
    /// The role and the term above cells of one line, with or without a blank row.
    case spaced, tight

    /// The names of the indexes, and the ruler.
    static let headings = 2

    var pitch: Int {
        switch self {
        case .roomy: 4
        case .spaced: 3
        case .tight: 2
        }
    }

    func height(nodes: Int) -> Int { Self.headings + nodes * pitch - (self == .spaced ? 1 : 0) }
}

/// Shares an area between the ring and the column beside it. The ring's part depends only on the
/// area, so nothing in that column moves a disc.
package struct RingPlan: Hashable, Sendable {
    package let ring: Rect
    package let logs: Rect
    /// What is left of the column below the logs.
    package let belowLogs: Rect
    /// The rows for a page's line below the logs; empty if it has none.
    package let footnote: Rect
    let form: LogListForm

    /// The smallest window that has the ring for a cluster; nil if the cluster is too large.
    package static func leastWindow(nodes: Int) -> Size? {
        nodes <= 5 ? Size(width: 80, height: 23) : nodes <= 9 ? Size(width: 120, height: 36) : nil
    }

    /// The widths of the column: the least, one with room for cells of two lines, and one with room
    /// for a pane.
    private static let columns = (least: 34, roomy: 38, withPane: 44, most: 76)
    private static let footnoteRows = 2
    /// From this many rows on, a blank one parts the ring from the headline.
    private static let rowsWithMargin = 30

    /// - Parameters:
    ///   - footer: the rows at the end of the column that the logs must leave.
    ///   - pane: the rows that a pane needs between the logs and the footer; 0 without one.
    /// - Returns: nil if the area is too small for all that.
    package init?(nodes: Int, in area: Rect, hasFootnote: Bool, footer: Int, pane: Int) {
        let width: Int = min(max(area.width * 2 / 5, Self.columns.least), Self.columns.most)
        let isWide: Bool = width >= Self.columns.withPane
        let aboveFooter: Rect = area.suffix(columns: width).dropLast(rows: footer)
        footnote = aboveFooter.suffix(rows: hasFootnote ? Self.footnoteRows : 0)
        let column: Rect = aboveFooter.dropLast(rows: footnote.height)
        ring = area.dropLast(columns: width + (isWide ? 2 : 1))
            .dropFirst(rows: area.height >= Self.rowsWithMargin ? 1 : 0)
        let hasWords: Bool = Seating(nodes: nodes, in: ring).size.hasWords
        let fitting: LogListForm? = LogListForm.allCases.first { form in
            let isWideEnough: Bool = form != .roomy || hasWords && width >= Self.columns.roomy
            return isWideEnough && form.height(nodes: nodes) + pane <= column.height
        }
        // Below this, the timers of neighbors would touch.
        guard let fitting, ring.height >= 3 * nodes else { return nil }
        form = fitting
        let height: Int = form.height(nodes: nodes)
        // In a column that is wide enough for a pane, the logs are already out of its way.
        let centered: Int = min(column.height - height, (area.height - height) / 2)
        let above: Int = pane > 0 || isWide ? 0 : centered
        logs = column.dropFirst(rows: above).prefix(rows: height)
        belowLogs = column.dropFirst(rows: above + height)
    }
}
