import NodeTable

/// Shares the rows in free play, from one ordered list.
///
/// Each node starts with one line. The steps are then granted in order, up to the first that
/// doesn't fit, and the pane below the table gets what is left. A taller screen only gets further
/// down the list, so it loses no part. The pane can shrink, but not below its last grant.
struct RowList {
    let request: RowRequest
    /// Whether the arrangement has one pane above another.
    let stacksPanes: Bool

    /// A part, and the total to which it grows.
    private enum Step {
        case nodeLines(Int), timeline(Int), pane(Int)
        /// A row for a partition's wall, so that the first partition costs the nodes no line.
        case wall
    }

    /// The list, most important first.
    private var steps: [Step] {
        let lanes = Step.timeline(request.timelineWithLanes)
        guard let askedRows = request.askedRows else {
            return [
                .wall,
                .pane(stacksPanes ? Rows.stackedPanes : Rows.smallestPane),
                .nodeLines(2),
                .pane(Rows.pane),
                .nodeLines(3),
                .timeline(Rows.timeline),
                .nodeLines(4),
                lanes,
                .pane(stacksPanes ? 2 * Rows.history : Rows.history),
                .nodeLines(5),
                .nodeLines(6),
            ]
        }
        // A pane that the user has asked for moves ahead of the timeline.
        return [
            .nodeLines(2),
            .pane(Rows.askedPane),
            .nodeLines(3),
            .pane(askedRows),
            .timeline(Rows.timeline),
            .nodeLines(4),
            lanes,
            .nodeLines(5),
            .nodeLines(6),
        ]
    }

    var shares: RowShares {
        var granted = Grants(pane: request.reserved)
        for step in steps where isWanted(step) {
            let next = granted.adding(step)
            guard height(of: next) <= request.rows else { break }
            granted = next
        }
        return granted.spareWall > 0 ? lendingWall(to: granted.shares) : granted.shares
    }

    /// Until there is a partition, the wall's row goes to a missing timeline, or else to the pane.
    private func lendingWall(to granted: RowShares) -> RowShares {
        var shares = granted
        if shares.timeline == 0, request.hasTimeline { shares.timeline = Rows.timeline }
        return shares
    }

    /// Whether a step applies. That never depends on the height.
    private func isWanted(_ step: Step) -> Bool {
        switch step {
        case .nodeLines(let lines): lines <= request.maxNodeLines
        case .timeline(let rows): rows > Rows.timeline ? request.hasLanes : request.hasTimeline
        case .pane: true
        // An actual wall is part of the table.
        case .wall: request.walls == 0
        }
    }

    private func height(of grants: Grants) -> Int {
        let table = NodeTableMetrics.height(
            nodes: request.nodes, walls: request.walls, lines: grants.shares.nodeLines)
        return table + grants.spareWall + grants.shares.timeline + grants.pane
    }

    /// What the steps so far have given out.
    private struct Grants {
        var shares = RowShares()
        var pane: Int
        var spareWall = 0

        func adding(_ step: Step) -> Grants {
            var next = self
            switch step {
            case .nodeLines(let lines): next.shares.nodeLines = lines
            case .timeline(let rows): next.shares.timeline = rows
            case .pane(let rows): next.pane = max(pane, rows)
            case .wall: next.spareWall = 1
            }
            return next
        }
    }
}
