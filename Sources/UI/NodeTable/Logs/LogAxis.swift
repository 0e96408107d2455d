import RaftSim
import Scenes

/// The index axis that all logs share: which indices each column of the grid shows.
/// `TableWidths` decides how wide it may be, and the two planners choose its columns.
package struct LogAxis {
    package struct Column: Hashable {
        package enum Kind {
            case cell
            /// Indices that no log holds, because they are compacted or not known.
            case gap
            /// Entries that have no room for cells, with any gaps among them.
            case fold
        }

        package let indices: ClosedRange<LogIndex>
        package var kind = Kind.cell
        /// Including the blank after it.
        package var width: Int
        package var x = 0
        /// The screen column after its last visible one.
        package var end = 0

        var isCell: Bool { kind == .cell }
    }

    /// The width that the columns may take.
    struct Room {
        /// What leaves the wires and the ballots all that they can use.
        let modest: Int
        let usual: Int
        /// What leaves them the least that they need.
        let utmost: Int
        /// What leaves the wires their greatest length.
        let besideLongWires: Int
        /// The least width of a cell with a command.
        let wideCell: Int
    }

    package private(set) var columns: [Column]
    /// Whether it has a focused page's cells, which hold their own marks.
    let hasPageCells: Bool
    /// The screen column after the grid.
    package let end: Int
    package let start: Int
    /// The highest index shown.
    package let last: LogIndex

    /// The room after the last entry, for the nextIndex marker.
    static let slot = 1

    init(_ contents: AxisContents, from start: Int, room: Room) {
        self.start = start
        last = contents.last
        let page: [Column]? = LessonAxisPlanner(contents: contents, room: room).columns
        hasPageCells = page != nil
        columns = page ?? AxisPlanner(contents: contents, room: room).columns
        var x = start
        for (position, column) in columns.enumerated() {
            let hasBlank: Bool =
                !hasPageCells || column.isCell && column.width > ColumnWidth.narrowCell
            columns[position].x = x
            x += column.width
            columns[position].end = hasBlank ? x - 1 : x
        }
        // In a full grid, the marker makes do with the last blank.
        let isFull: Bool = !hasPageCells && columns.width >= room.modest
        end = isFull ? x : x + Self.slot
    }

    package func column(of index: LogIndex) -> Column? {
        let position = columns.partitioningIndex { $0.indices.upperBound >= index }
        return index > 0 && position < columns.count ? columns[position] : nil
    }

    /// The screen column at which an entry starts.
    package func left(of index: LogIndex) -> Int {
        guard let column = column(of: index) else { return index > 0 ? end - LogAxis.slot : start }
        return column.x + (index - column.indices.lowerBound) * column.width / column.indices.count
    }

    /// The first screen column that a log leaves free if it ends with an entry.
    func start(after index: LogIndex) -> Int {
        column(of: index).map { $0.x + $0.width } ?? left(of: index + 1)
    }

    /// The screen column after an entry; `start` for index 0.
    package func right(of index: LogIndex) -> Int {
        guard let column = column(of: index) else { return left(of: index + 1) }
        return column.isCell ? column.end : min(column.end, left(of: index + 1))
    }

    /// The screen column after a block that ends with an entry, leaving a blank before the next.
    func rangeEnd(at index: LogIndex) -> Int {
        if !hasPageCells, let column = column(of: index) {
            // A fold's mark has its last screen column.
            return column.end - (index < column.indices.upperBound ? 1 : 0)
        }
        let needsBlank: Bool = column(of: index).map { !$0.isCell && $0.width > 3 } ?? false
        return right(of: index) - (needsBlank ? 1 : 0)
    }

    func middle(of index: LogIndex) -> Int {
        let width: Int = right(of: index) - left(of: index)
        // In `t1`, that is the digit.
        return left(of: index) + (width == 2 && !hasPageCells ? 1 : max(0, width - 1) / 2)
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
    func hasBareTerm(in column: Column) -> Bool {
        guard hasPageCells else { return false }
        let isFigure: Bool = columns.count(where: \.isCell) >= Self.columnsOfFigure
        return column.width <= (isFigure ? ColumnWidth.cell : ColumnWidth.narrowCell)
    }
}
