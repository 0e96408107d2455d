import RaftSim
import Scenes

/// The index axis that all logs share: which indices each column of the grid shows.
/// `TableWidths` decides how wide it may be, and the two planners choose its columns.
package struct LogAxis {
    package struct Column: Hashable {
        package enum Kind {
            /// One entry, or several that are alike in every log.
            case entries
            /// Indices that no log holds, because they are compacted or not known.
            case gap
            case elided
        }

        package let indices: ClosedRange<LogIndex>
        package var kind = Kind.entries
        /// Including the blank after a cell.
        package var width: Int
        package var x = 0
        var isPartOfFold = false

        /// Whether it is one entry with room for more than a digit.
        var isCell: Bool { kind == .entries && indices.count == 1 && width > 1 && !isPartOfFold }
        /// The column after its last visible one.
        package var end: Int { x + width - (isCell && width > 3 ? 1 : 0) }

        /// The indices inside a fold after which it has to be split.
        func cuts(among ends: Set<LogIndex>) -> [LogIndex] {
            guard kind == .entries else { return [] }
            return ends.filter { $0 >= indices.lowerBound && $0 < indices.upperBound }.sorted()
        }

        /// Splits a fold within its own width, so that its neighbors stay in place.
        fileprivate func split(after ends: Set<LogIndex>) -> [Column] {
            let bounds = [indices.lowerBound - 1] + cuts(among: ends) + [indices.upperBound]
            let count = bounds.count - 1
            guard count > 1 else { return [self] }
            return (0..<count).map { part in
                let (left, right) = (width * part / count, width * (part + 1) / count)
                return Column(
                    indices: bounds[part] + 1...bounds[part + 1], width: right - left, x: x + left,
                    isPartOfFold: true)
            }
        }
    }

    /// The width that the columns may take. Only a lesson makes use of more than `usual`, or less.
    struct Room {
        /// What leaves the wires and the ballots all that they can use.
        let modest: Int
        let usual: Int
        /// What leaves them the least that they need.
        let utmost: Int
    }

    /// The columns as they were planned, each of which has a heading.
    private(set) var headed: [Column]
    /// The same, with each fold split until its entries are alike in every log.
    package let columns: [Column]
    package let start: Int
    /// The highest index shown.
    package let last: LogIndex

    /// The room after the last entry, for the nextIndex marker.
    static let slot = 1

    init(_ contents: AxisContents, from start: Int, room: Room) {
        self.start = start
        last = contents.last
        headed =
            LessonAxisPlanner(contents: contents, room: room).columns
            ?? AxisPlanner(contents: contents, room: room.usual).columns
        var x = start
        for position in headed.indices {
            headed[position].x = x
            x += headed[position].width
        }
        let ends = contents.movingEnds
        columns = headed.flatMap { $0.split(after: ends) }
    }

    /// The screen column after the grid.
    package var end: Int { (columns.last.map { $0.x + $0.width } ?? start) + LogAxis.slot }

    package func column(of index: LogIndex) -> Column? {
        let position = columns.partitioningIndex { $0.indices.upperBound >= index }
        return index > 0 && position < columns.count ? columns[position] : nil
    }

    /// The screen column at which an entry starts.
    package func left(of index: LogIndex) -> Int {
        guard let column = column(of: index) else { return index > 0 ? end - LogAxis.slot : start }
        return column.x + (index - column.indices.lowerBound) * column.width / column.indices.count
    }

    /// The screen column after an entry; `start` for index 0.
    package func right(of index: LogIndex) -> Int {
        guard let column = column(of: index), column.isCell else { return left(of: index + 1) }
        return column.end
    }

    /// The screen column after a block that ends with an entry, leaving a blank before the next.
    func rangeEnd(at index: LogIndex) -> Int {
        let needsBlank: Bool = column(of: index).map { !$0.isCell && $0.width > 3 } ?? false
        return right(of: index) - (needsBlank ? 1 : 0)
    }

    func middle(of index: LogIndex) -> Int {
        left(of: index) + max(0, right(of: index) - left(of: index) - 1) / 2
    }

    /// The entry in a screen column; in a fold, the one at that fraction of it.
    package func index(at x: Int) -> LogIndex? {
        guard let column = columns.last(where: { $0.x <= x }), x < column.x + column.width else {
            return nil
        }
        let count = column.indices.count
        return column.indices.lowerBound + max(0, (x - column.x + 1) * count / column.width - 1)
    }
}

extension LogAxis {
    /// A page with this many columns draws its logs as the paper's figures do, if it is tight.
    private static let columnsOfFigure = 8

    /// Whether a cell has its term without the `t`. That is avoided where it can be, because a bare
    /// term beside a range of compacted indexes reads as an index.
    func hasBareTerm(in column: Column, onPage: Bool) -> Bool {
        let isFigure: Bool = onPage && columns.count(where: \.isCell) >= Self.columnsOfFigure
        return column.width <= (isFigure ? ColumnWidth.cell : ColumnWidth.narrowCell)
    }
}
