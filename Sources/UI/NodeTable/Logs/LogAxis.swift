import RaftSim
import Scenes

/// The index axis that all logs share: which indices each column of the grid shows.
/// `AxisPlanner` chooses the columns.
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

        /// Whether it is one entry with room for more than a digit.
        var isCell: Bool { kind == .entries && indices.count == 1 && width > 1 }
        /// The column after its last visible one.
        package var end: Int { x + width - (isCell && width > 3 ? 1 : 0) }
    }

    /// What the axis must show.
    struct Needs {
        let logs: [NodeLog]
        /// The last indices of the snapshots in flight.
        var snapshots: [LogIndex] = []
        /// The entry that keeps a cell of its own, with its neighbors.
        var focus: LogIndex?
        /// The highest index to keep a cell for, even if no log is that long now.
        var reserved: LogIndex = 0
        /// The index after which a snapshot's card needs room; nil if no node needs a snapshot.
        var cardStart: LogIndex?
        /// Whether narrow cells are better than a fold, because captions refer to single entries.
        var prefersCells = false
        /// Whether a page's commands matter more than the width of its compacted range.
        var prefersCommands = false
        /// The width of an entry's command; 0 if that is unknown.
        var commandWidth: (LogIndex) -> Int = { _ in 0 }
    }

    package private(set) var columns: [Column]
    package let start: Int
    /// The highest index shown. One more slot after it has room for the nextIndex marker.
    package let last: LogIndex

    private static let slot = 1

    /// - Parameters:
    ///   - preferredWidth: the width that leaves the wires their preferred width.
    ///   - maxWidth: the width that leaves them their usual width.
    ///   - reserve: what the wires give up beyond that, if cells can then stay three wide.
    ///   - isTall: whether a cell has a second line for its command.
    init(
        _ needs: Needs, from start: Int, preferredWidth: Int, maxWidth: Int, reserve: Int,
        isTall: Bool
    ) {
        self.start = start
        let planner = AxisPlanner(needs, isTall: isTall)
        last = planner.last
        columns = planner.columns(
            preferredWidth: preferredWidth - LogAxis.slot,
            maxWidth: max(1, maxWidth - LogAxis.slot), reserve: reserve)
        var x = start
        for position in columns.indices {
            columns[position].x = x
            x += columns[position].width
        }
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
