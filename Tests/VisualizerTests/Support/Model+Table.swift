import Narrators
import RaftSim
import TerminalUI
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

/// The one place where tests find a node's rows on the screen.
extension Model {
    var headline: Headline { state.shownHeadline(l10n) }

    var table: NodeTableView {
        get throws { try #require(state.layout.flatMap { NodeTableView(state, $0) }) }
    }

    /// The lines of the table that belong to a node.
    func band(of node: Int) throws -> String {
        try table.text(of: NodeID(node), on: screen(of: self, glyphs: glyphs))
    }

    /// The words on a node's card, with one blank between them.
    func card(of node: Int) throws -> String {
        try table.card(of: NodeID(node), on: screen(of: self, glyphs: glyphs))
    }

    /// The lines of a node's wire slot.
    func wire(of node: Int) throws -> String {
        let table: NodeTableView = try table
        return try table.text(
            of: NodeID(node), in: table.slots.wires, on: screen(of: self, glyphs: glyphs))
    }

    /// The words of a node's note, with one blank between them.
    func note(of node: Int) throws -> String {
        let table: NodeTableView = try table
        return try table.text(
            of: NodeID(node), in: table.right.note, on: screen(of: self, glyphs: glyphs)
        ).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    /// The words of a voter's cell in the last column of a candidate.
    func ballot(of voter: Int, for candidate: Int) throws -> String {
        let table: NodeTableView = try table
        let column = table.right.votes.columns.last { $0.campaign.candidate == NodeID(candidate) }
        return try table.words(
            of: NodeID(voter), in: try #require(column).columns,
            on: screen(of: self, glyphs: glyphs))
    }

    /// The table's heading row.
    var heading: String {
        get throws {
            screen(of: self, glyphs: glyphs).text(in: try #require(state.layout?.table).row(0))
        }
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

    func words(of node: NodeID, in columns: Range<Int>, on buffer: ScreenBuffer) throws -> String {
        try text(of: node, in: columns, on: buffer)
            .split { $0.isWhitespace || "▀▄".contains($0) }.joined(separator: " ")
    }

    func card(of node: NodeID, on buffer: ScreenBuffer) throws -> String {
        try text(of: node, in: slots.card.columns, on: buffer)
            .split { $0.isWhitespace || "▀▄━-►".contains($0) }.joined(separator: " ")
    }
}
