import PictureParts
import RaftCore

/// How tall the table of nodes is. It depends on the screen and the number of nodes, not on what
/// the logs hold, so the rows stay in place while the cluster runs.
package struct NodeTableMetrics: Hashable {
    /// The lines of each node. 1 is a line of text, 2 adds a base below it, 3 a second line of
    /// text, 4 an upper edge, 5 a third line of text, and 6 a blank line between the nodes.
    /// In a lecture hall, more lines make room for block letters.
    package let lines: Int
    /// How many nodes there is room for.
    package let shown: Int
    /// The rows of the heading and the nodes.
    package let height: Int
    /// Whether names and commands may be in block letters, where there are enough lines.
    private(set) var hasBlockLetters = false

    package static let headings = 1
    /// From this many lines on, an entry has its command below its term.
    package static let tallLines = 3
    package static let edgedLines = 4
    package static let spacedLines = 6

    /// The lines of text on a card.
    var textLines: Int {
        let edgesAndBlank = 3
        guard lines < Self.spacedLines else { return lines - edgesAndBlank }
        return lines < Self.tallLines ? 1 : lines <= Self.edgedLines ? 2 : 3
    }

    package func withBlockLetters(_ areAllowed: Bool) -> NodeTableMetrics {
        var metrics: NodeTableMetrics = self
        metrics.hasBlockLetters = areAllowed
        return metrics
    }

    /// - Parameter rows: the most that the table may take. Nodes that don't fit are hidden.
    package init(nodes: Int, walls: Int, lines: Int, rows: Int) {
        self.lines = lines
        let fitsAll = Self.height(nodes: nodes, walls: walls, lines: lines) <= rows
        // Hidden nodes take a row to be counted. Two nodes stay, so that a message has both ends.
        let room = (rows - Self.headings - walls - 1) / lines
        shown = fitsAll ? nodes : min(nodes, max(2, room))
        height = Self.height(nodes: shown, walls: walls, lines: lines) + (shown < nodes ? 1 : 0)
    }

    /// The rows of a table that shows all these nodes. A partition's wall takes a blank line if
    /// there is one, and the last node needs none.
    package static func height(nodes: Int, walls: Int, lines: Int) -> Int {
        headings + nodes * lines + (lines >= spacedLines ? -1 : walls)
    }
}

extension Band {
    init(from y: Int, _ metrics: NodeTableMetrics) {
        let top: Int? = metrics.lines >= NodeTableMetrics.edgedLines ? y : nil
        let first: Int = top == nil ? y : y + 1
        let text: Range<Int> = first..<first + metrics.textLines
        self.init(top: top, text: text, base: metrics.lines > 1 ? text.upperBound : nil)
    }
}

/// The rows of each node and each wall of the table.
package struct NodeTableLayout {
    /// From top to bottom.
    package private(set) var nodes: [(id: NodeID, band: Band)] = []
    /// The rows between the groups.
    private(set) var walls: [Int] = []

    /// - Parameters:
    ///   - groups: the sides of a partition; one group if there is none.
    ///   - shown: the nodes that there is room for.
    ///   - top: the table's first row.
    init(_ metrics: NodeTableMetrics, groups: [NodeSet], shown: NodeSet, top: Int) {
        var y = top + NodeTableMetrics.headings
        for (index, group) in groups.enumerated() {
            if index > 0 {
                let hasBlankLine: Bool =
                    metrics.lines >= NodeTableMetrics.spacedLines && !nodes.isEmpty
                if !hasBlankLine { y += 1 }
                walls.append(y - 1)
            }
            for node in group.intersection(shown) {
                nodes.append((node, Band(from: y, metrics)))
                y += metrics.lines
            }
        }
    }

    package func band(of node: NodeID) -> Band? { nodes.first { $0.id == node }?.band }
}
