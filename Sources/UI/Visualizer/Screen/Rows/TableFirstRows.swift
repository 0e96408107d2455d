import NodeTable

/// Shares the rows in a lesson, a lecture hall, a figure, or a zoomed table.
///
/// The nodes get as many lines as fit, because the captions are about them. Then come a pane that
/// was asked for, the timeline, the legend, and History.
struct TableFirstRows {
    let request: RowRequest
    /// Whether the nodes may take the rows that a pane would need.
    let fillsScreen: Bool
    /// Whether no pane is below the table.
    let isTableAlone: Bool
    /// Whether the lesson's pages have a `focus`.
    let isFocusedLesson: Bool
    /// Whether the page has a footnote above its side view.
    let hasFootnote: Bool

    /// The timeline's lanes must leave History its title and two rows.
    private static let historyBelowLanes = 3

    var shares: RowShares {
        let lines = (2...request.maxNodeLines).last(where: fits) ?? 1
        let below = request.rows - request.table(lines: lines).height
        // A focused pane can't spare any of so few rows.
        let isCramped = request.reserved > 0 && below < Rows.pane + Rows.fullLegend
        let spare = isCramped ? 0 : below - (request.askedRows ?? 0)
        let footnote = hasFootnote && below > Rows.pane ? 1 : 0
        let legend = max(footnote, legendRows(among: spare))

        var shares = RowShares(nodeLines: lines, legend: legend)
        let belowLanes =
            request.askedRows == nil ? Self.historyBelowLanes : Rows.askedPaneBelowLanes
        if request.hasLanes, below >= legend + request.timelineWithLanes + belowLanes {
            shares.timeline = request.timelineWithLanes
        } else if request.hasTimeline, spare >= legend + Rows.timeline {
            shares.timeline = Rows.timeline
        }
        return shares
    }

    private func fits(lines: Int) -> Bool {
        let below = request.rows - NodeTableMetrics.headings - request.walls - lines * request.nodes
        // One wall is always allowed for, so that a partition rarely changes the lines of a node.
        let spareWall = request.walls == 0 ? 1 : 0
        return below >= request.reserved && below >= spareWall + rowsToLeave(lines: lines)
    }

    private func rowsToLeave(lines: Int) -> Int {
        // Only a node's second line matters more than the legend's first row.
        if fillsScreen, isTableAlone || lines < NodeTableMetrics.spacedLines {
            return lines == 2 ? 0 : 1
        }
        let timeline: Int = request.hasLanes ? request.timelineWithLanes : Rows.timeline
        let pane: Int = request.askedRows == nil ? Rows.history : Rows.askedPaneBelowLanes
        return switch lines {
        case 2: Rows.timeline
        case 3: Rows.belowTallNodes
        default: Rows.fullLegend + timeline + pane
        }
    }

    /// The legend's first row must leave room for the timeline, and its second for a pane too.
    private func legendRows(among spare: Int) -> Int {
        guard request.hasLegend, spare > 0 else { return 0 }
        if isTableAlone { return min(spare, Rows.fullLegend) }
        // A lesson's readers need the whole legend more than they need one more row below it.
        let rowsBelow = isFocusedLesson ? Rows.pane : Rows.pane + Rows.timeline
        if spare >= Rows.fullLegend + rowsBelow { return Rows.fullLegend }
        return spare > Rows.timeline ? 1 : 0
    }
}
