import RaftCore

/// How tall the table of nodes is. It depends on the screen and the number of nodes, not on what
/// the logs hold, so the rows stay in place while the cluster runs.
package struct NodeTableMetrics: Hashable {
    /// The lines of a node's band: 1 has the cells, 2 adds the rail, 3 a second line of cells,
    /// 4 a blank line between the bands, and 5 one at the top of each.
    package let lines: Int
    /// How many nodes there is room for.
    package let shown: Int
    /// The rows of the headings and nodes, without the legend.
    package let height: Int

    package static let headings = 2
    package static let spacedLines = 4
    package static let paddedLines = 5

    var isSpaced: Bool { lines >= Self.spacedLines }
    /// The blank lines of a band above the node's name.
    var padding: Int { lines == Self.paddedLines ? 1 : 0 }

    /// The rows of the band of a node whose name is in row `y`.
    func band(at y: Int) -> Range<Int> { y - padding..<y + min(3, lines) }

    /// The line of a band that runs below its cells, or its only line.
    static func rail(of lines: Int) -> Int { min(2, lines - 1) }

    /// - Parameter rows: the most that the table may take. Nodes that don't fit are hidden.
    package init(nodes: Int, walls: Int, lines: Int, rows: Int) {
        self.lines = lines
        let fitsAll = Self.height(nodes: nodes, walls: walls, lines: lines) <= rows
        // Hidden nodes take a row to be counted. Two nodes stay, so that a message has both ends.
        let room = (rows - Self.headings - walls - 1) / lines
        shown = fitsAll ? nodes : min(nodes, max(2, room))
        height = Self.height(nodes: shown, walls: walls, lines: lines) + (shown < nodes ? 1 : 0)
    }

    /// The rows of a table that shows all these nodes. The last node needs no blank line.
    package static func height(nodes: Int, walls: Int, lines: Int) -> Int {
        headings + nodes * lines + walls - (lines >= spacedLines ? 1 : 0)
    }
}

/// The row at which each node and each wall of the table starts, counted from its top.
package struct NodeTableLayout {
    package private(set) var nodes: [(id: NodeID, y: Int)] = []
    private(set) var walls: [Int] = []

    /// - Parameters:
    ///   - groups: the sides of a partition; one group if there is none.
    ///   - shown: the nodes that there is room for.
    init(_ metrics: NodeTableMetrics, groups: [NodeSet], shown: NodeSet) {
        var y = NodeTableMetrics.headings
        for (index, group) in groups.enumerated() {
            if index > 0 {
                walls.append(y)
                y += 1
            }
            for node in group.intersection(shown) {
                nodes.append((node, y + metrics.padding))
                y += metrics.lines
            }
        }
    }

    /// The same layout with the rows of the nodes counted from the top of the screen.
    package func moved(by rows: Int) -> NodeTableLayout {
        var layout = self
        layout.nodes = nodes.map { ($0.id, $0.y + rows) }
        return layout
    }

    package func y(of node: NodeID) -> Int? { nodes.first { $0.id == node }?.y }
}
