import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The index axis that all logs share: which indices each column shows.
package struct LogAxis {
    package struct Column: Hashable {
        package let indices: ClosedRange<LogIndex>
        /// If not, it is a gap for indices that are left out.
        package let isCell: Bool
        package let x: Int
        package let width: Int

        package var end: Int { x + width }
        /// The screen column of a gap's ellipsis.
        var ellipsis: Int { max(x, end - ColumnChoice.leftGap) }
    }

    package private(set) var columns: [Column] = []
    package let cell: CellWidth
    package let start: Int
    /// Whether every entry of every log has a cell.
    package let isWhole: Bool
    /// Whether it has the compacted range, and the landmarks up to each log's end.
    package let hasVitalLandmarks: Bool
    /// Whether a gap stands for a single entry.
    package let hasNeedlessGap: Bool
    let landmarks: [LogLandmark]
    /// The highest index that is not an empty place in every log.
    let lastInUse: LogIndex

    /// - Parameters:
    ///   - lines: a cell's lines of text.
    ///   - steadyRoom: the room that it has while no vote table takes some.
    package init(_ contents: LogContents, lines: Int, from start: Int, room: Int, steadyRoom: Int) {
        let choice: ColumnChoice = Self.choice(
            for: contents, lines: lines, room: room, steadyRoom: steadyRoom)
        self.start = start
        cell = choice.cell
        isWhole = choice.isWhole
        // Even without a cell, a compacted range takes some columns.
        let fits: Bool = choice.pieces.last.map { $0.x + $0.width <= room } ?? true
        hasVitalLandmarks = fits && choice.missingLandmarks(upTo: .end) == 0
        hasNeedlessGap = choice.hasNeedlessGap
        landmarks = contents.landmarks
        lastInUse = contents.lastInUse
        for piece in choice.pieces where piece.x < room {
            let x: Int = start + piece.x
            guard !piece.isGap else {
                let width: Int = min(piece.width, room - piece.x)
                columns.append(Column(indices: piece.indices, isCell: false, x: x, width: width))
                continue
            }
            for (offset, index) in piece.indices.enumerated() {
                columns.append(
                    Column(
                        indices: index...index, isCell: true, x: x + offset * cell.columns,
                        width: cell.columns))
            }
        }
    }

    /// The first choice that has a repair's landmarks and all that matter more. If none has, it is
    /// the first of those that miss the fewest vital ones.
    private static func choice(for contents: LogContents, lines: Int, room: Int, steadyRoom: Int)
        -> ColumnChoice
    {
        let block = CompactedBlock.Widths(for: contents, lines: lines)
        let initialBlock: Int = contents.startsCompacted ? block.least : 0
        let widths: [CellWidth] = CellWidth.choices(
            for: contents, lines: lines, room: room - initialBlock, steadyRoom: steadyRoom)
        var tried: [ColumnChoice] = []
        for cell in widths {
            func choice(gap: Int, block: Int) -> ColumnChoice {
                ColumnChoice(contents, cell: cell, room: room, gapWidth: gap, blockWidth: block)
            }
            let named: ColumnChoice = choice(gap: ColumnChoice.usualGap, block: block.named)
            let isRoomy: Bool = block.named + CellWidth.leastNarrowCells * cell.columns <= room
            if named.isWhole || isRoomy && named.missingLandmarks(upTo: .probe) == 0 {
                return named
            }
            for gap in [ColumnChoice.usualGap, ColumnChoice.tightGap] {
                let plain: ColumnChoice = choice(gap: gap, block: block.least)
                if plain.missingLandmarks(upTo: .probe) == 0 { return plain }
                tried.append(plain)
            }
        }
        // The sort is stable, so the wider cells win a tie.
        return tried.sorted { $0.missingLandmarks(upTo: .end) < $1.missingLandmarks(upTo: .end) }[0]
    }

    /// The screen column after the last one.
    package var end: Int { columns.last?.end ?? start }

    /// The screen column after the last index in use.
    package var endInUse: Int { right(of: lastInUse) }

    package func column(of index: LogIndex) -> Column? {
        let position = columns.partitioningIndex { $0.indices.upperBound >= index }
        return index > 0 && position < columns.count ? columns[position] : nil
    }

    /// Nil if the index is left out.
    package func cell(of index: LogIndex) -> Column? {
        column(of: index).flatMap { $0.isCell ? $0 : nil }
    }

    /// The screen column after the column of an entry; `start` for index 0.
    package func right(of index: LogIndex) -> Int {
        column(of: index)?.end ?? (index > 0 ? end : start)
    }

    /// The screen column that points at an entry, or at the place after the last one.
    package func middle(of index: LogIndex) -> Int {
        guard let column = column(of: index) else { return right(of: index) }
        return column.x + (column.width - 1) / 2
    }

    /// The entry in a screen column; in a gap, the newest. Nil beyond the longest log.
    package func index(at x: Int) -> LogIndex? {
        let index: LogIndex? = columns.first { $0.x <= x && x < $0.end }?.indices.upperBound
        return index.flatMap { $0 <= lastInUse ? $0 : nil }
    }
}
