import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import NodeTable
@testable import Visualizer

/// The one place where tests find a node's rows on the screen.
extension Model {
    var headline: Headline { shownHeadline(l10n) }

    var table: NodeTableView {
        get throws { try #require(layout.flatMap { NodeTableView(self, $0) }) }
    }

    /// The lines of the table that belong to a node.
    func band(of node: Int) throws -> String {
        try table.text(of: NodeID(node), on: screen(of: self, glyphs: glyphs))
    }

    /// The words on a node's card, with one blank between them.
    func card(of node: Int) throws -> String {
        try table.card(of: NodeID(node), on: screen(of: self, glyphs: glyphs))
    }

    /// The table's heading row.
    var heading: String {
        get throws { screen(of: self, glyphs: glyphs).text(in: try #require(layout?.table).row(0)) }
    }
}

extension NodeTableView {
    func text(of node: NodeID, in columns: Range<Int>? = nil, on buffer: ScreenBuffer) throws
        -> String
    {
        let rows: Range<Int> = try #require(layout.band(of: node)).rows
        let columns: Range<Int> = columns ?? 0..<buffer.size.width
        return buffer.text(
            in: Rect(
                x: columns.lowerBound, y: rows.lowerBound, width: columns.count, height: rows.count)
        )
    }

    func card(of node: NodeID, on buffer: ScreenBuffer) throws -> String {
        try text(of: node, in: 0..<cards.end - 1, on: buffer)
            .split { $0.isWhitespace || "▀▄━-►".contains($0) }.joined(separator: " ")
    }
}
