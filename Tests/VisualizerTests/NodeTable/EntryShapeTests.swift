import Localization
import Narrators
import RaftSim
import TestSupport
import Testing

@testable import NodeTable
@testable import PictureParts
@testable import Scenes
@testable import TerminalUI
@testable import Visualizer

@Suite("An entry's shape says what its node knows")
struct EntryShapeTests {
    /// What is left of a cell once its colors are only light or dark.
    private struct Outline: Hashable {
        let scalar: Unicode.Scalar
        let hasGround: Bool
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
        #expect(buffer.text.contains(/t2|2!/))
        return buffer.cells.map { cell in
            let fill: Fill? = cell.modifiers.fill
            let isShape: Bool = cell.modifiers.contains(.shape)
            return Outline(
                scalar: cell.scalar,
                hasGround: !isShape
                    && (fill == .deep || fill == .pale && hasTints && cell.style == Ink.gray.style))
        }
    }

    @Test(
        "the four states differ without color, at every size, in ASCII, and in a crashed node",
        arguments: 1...NodeTableMetrics.spacedLines, [3, 4, 6, 11])
    func states(lines: Int, width: Int) {
        let states: [EntryState] = [.memory, .stored, .committed, .conflicting]
        for glyphs in Glyphs.symbolSets {
            for (hasTints, isGray) in [(true, false), (true, true), (false, false), (false, true)] {
                let outlines: [[Outline]] = states.map { state in
                    let cell = EntryCell(
                        term: 2, state: state, labels: ["t2", "2"],
                        isUnwritten: state == .memory, isGray: isGray)
                    return outline(of: cell, width: width, lines: lines, glyphs, hasTints: hasTints)
                }
                #expect(Set(outlines).count == states.count, "\(glyphs) \(hasTints) \(isGray)")
            }
        }
    }
}
