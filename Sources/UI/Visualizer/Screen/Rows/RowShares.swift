import NodeTable

/// How the rows between the status line and the bottom line are shared. The pane below the table,
/// usually History, gets the rows that these parts leave.
///
/// `RowList` decides this in free play, and `TableFirstRows` where the table matters most.
struct RowShares {
    /// The lines of each node.
    var nodeLines = 1
    /// One row for the terms, and with lanes, one more for each node.
    var timeline = 0
}

/// What competes for those rows.
struct RowRequest {
    let rows: Int
    let nodes: Int
    /// The rows that separate the sides of a partition.
    let walls: Int
    let maxNodeLines: Int
    let hasTimeline: Bool
    /// Whether the timeline may have a lane for each node.
    let hasLanes: Bool
    /// The rows that the focused pane gets even if that hides nodes; 0 if the table has the focus.
    let reserved: Int
    /// The rows that a pane wants if it is shown only on request, as a side view is; else nil.
    let askedRows: Int?

    var timelineWithLanes: Int { Rows.timeline + nodes }

    /// The table with this many lines for each node.
    func table(lines: Int) -> NodeTableMetrics {
        NodeTableMetrics(nodes: nodes, walls: walls, lines: lines, rows: rows - reserved)
    }
}

/// The heights of the parts below the table. A pane's height includes its title.
enum Rows {
    /// The full legend, and what it gets if a pane would be left too little.
    static let legend = 3
    static let tightLegend = 2
    /// The timeline without its lanes.
    static let timeline = 1
    /// A title and one line, such as the latest event.
    static let smallestPane = 2
    /// A pane that is worth the focus.
    static let pane = 4
    /// Two such panes, one above the other.
    static let stackedPanes = 2 * pane
    /// History with six rows. From there on, larger nodes help more than older events.
    static let history = 7
    /// A pane that the user has asked for.
    static let askedPane = 10
    /// A diagram that the user has asked for, with room for its notes.
    static let askedDiagram = 13
    /// The lanes are a luxury, so they must leave a pane that was asked for even more.
    static let askedPaneBelowLanes = 14
    /// What a node's third line must leave of a pane that a lesson has asked for.
    static let askedPaneBelowTallNodes = 7
}
