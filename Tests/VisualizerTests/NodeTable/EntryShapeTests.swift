import Localization
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import Controls
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import Scenes
@testable import TerminalUI
@testable import UIState
@testable import Visualizer

@Suite("An entry's shape says what its node knows")
struct EntryShapeTests {
    /// What is left of a cell once its colors are only light or dark.
    private struct Outline: Hashable {
        let scalar: Unicode.Scalar
        /// From 0 for no fill to 2 for a solid one.
        let ink: Int
    }

    private func outline(
        of cell: EntryCell, width: Int, lines: Int, _ glyphs: Glyphs, hasTints: Bool
    )
        -> [Outline]
    {
        var buffer = ScreenBuffer(size: Size(width: width, height: lines), glyphs: glyphs)
        let band = Band(from: 0, NodeTableMetrics(nodes: 1, walls: 0, lines: lines, rows: 9))
        Canvas.draw(in: buffer.bounds, on: &buffer, hasTints: hasTints) {
            cell.draw(in: 0..<width, band, on: &$0)
        }
        #expect(buffer.text.contains("2"))
        return buffer.cells.map { cell in
            let fill: Fill? = cell.modifiers.fill
            let isShape: Bool = cell.modifiers.contains(.shape)
            let isTinted: Bool = fill == .pale && hasTints
            return Outline(
                scalar: cell.scalar, ink: isShape ? 0 : fill == .deep ? 2 : isTinted ? 1 : 0)
        }
    }

    @Test(
        "the six states differ without color, at every size, in ASCII, and in a crashed node",
        arguments: 1...NodeTableMetrics.spacedLines, [2, 3, 6, 11])
    func states(lines: Int, width: Int) {
        let states: [(isCommitted: Bool, isInMemory: Bool, isConflicting: Bool)] = [
            (false, true, false), (false, false, false), (true, false, false), (true, true, false),
            (false, false, true), (false, true, true),
        ]
        for glyphs in Glyphs.symbolSets {
            for (hasTints, isGray) in [(true, false), (true, true), (false, false), (false, true)] {
                let outlines: [[Outline]] = states.map { state in
                    var cell = EntryCell(
                        term: 2, isCommitted: state.isCommitted, isInMemory: state.isInMemory,
                        isConflicting: state.isConflicting, isGray: isGray)
                    cell.labels = ["t2", "2"]
                    return outline(of: cell, width: width, lines: lines, glyphs, hasTints: hasTints)
                }
                // In one line without tints, the mark of a conflict covers the wall that differs.
                guard hasTints || lines > 2 else {
                    #expect(
                        Set(outlines.dropLast()).count == states.count - 1, "\(glyphs) \(isGray)")
                    continue
                }
                #expect(Set(outlines).count == states.count, "\(glyphs) \(hasTints) \(isGray)")
            }
        }
    }
}
