import NodeTable

/// Shares the rows in a lesson, a lecture hall, a figure, or a zoomed table.
///
/// The nodes get as many lines as fit, because the captions are about them. Then come a pane that
/// was asked for, the timeline, and History.
struct TableFirstRows {
    let request: RowRequest
    /// Whether the nodes may take the rows that a pane would need.
    let fillsScreen: Bool
    /// Whether no pane is below the table.
    let isTableAlone: Bool
    /// Whether the lesson's pages have a `focus`. Its captions then take the place of History.
    let isFocusedLesson: Bool
    /// Whether any page of the lesson shows the timeline. All keep its row, so that no node moves.
    let hasTimelinePage: Bool

    /// The timeline's lanes must leave History its title and two rows.
    private static let historyBelowLanes = 3

    var shares: RowShares {
        let lines = (2...request.maxNodeLines).last(where: fits) ?? 1
        let below = request.rows - request.table(lines: lines).height
        let spare = below - max(request.reserved, request.askedRows ?? 0)

        var shares = RowShares(nodeLines: lines)
        let belowLanes =
            request.askedRows == nil ? Self.historyBelowLanes : Rows.askedPaneBelowLanes
        if request.hasLanes, below >= request.timelineWithLanes + belowLanes {
            shares.timeline = request.timelineWithLanes
        } else if request.hasTimeline, spare >= Rows.timeline {
            shares.timeline = Rows.timeline
        }
        return shares
    }

    private func fits(lines: Int) -> Bool {
        func rowsBelow(walls: Int) -> Int {
            request.rows - NodeTableMetrics.height(nodes: request.nodes, walls: walls, lines: lines)
        }
        // One wall is allowed for, so that a partition rarely changes the lines of a node. A
        // focused lesson has the same walls on every page.
        let expectedWalls: Int = isFocusedLesson ? request.walls : max(1, request.walls)
        return rowsBelow(walls: request.walls) >= request.reserved
            && rowsBelow(walls: expectedWalls) >= rowsToLeave(lines: lines)
    }

    private func rowsToLeave(lines: Int) -> Int {
        let isAsked: Bool = request.askedRows != nil
        let hasUpperEdge: Bool = lines >= NodeTableMetrics.edgedLines
        guard lines >= NodeTableMetrics.tallLines else { return 0 }
        guard !isTableAlone else { return hasTimelinePage ? Rows.timeline : 0 }
        guard hasUpperEdge else {
            if fillsScreen { return isAsked ? Rows.askedPane : 0 }
            return isAsked ? Rows.askedPaneBelowTallNodes : isFocusedLesson ? 0 : Rows.smallestPane
        }
        let timeline: Int = request.hasLanes ? request.timelineWithLanes : Rows.timeline
        return timeline + (isAsked ? Rows.askedPaneBelowLanes : Rows.pane)
    }
}
