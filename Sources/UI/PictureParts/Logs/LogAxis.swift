import RaftSim
import Scenes

/// The index axis that all logs share: which indices each column shows.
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
        package var width: Int
        package var x = 0

        package var end: Int { x + width }
        var isCell: Bool { kind == .cell }
    }

    /// The width that the columns may take.
    package struct Room {
        let usual: Int
        /// What they may take if the compacted ranges and the last entries need it.
        let utmost: Int

        package init(usual: Int, utmost: Int) {
            self.usual = max(1, usual)
            self.utmost = max(1, usual, utmost)
        }
    }

    package private(set) var columns: [Column]
    package let start: Int
    /// The screen column after the last one.
    package let end: Int
    /// The highest index shown.
    package let last: LogIndex
    /// The highest index that is not merely kept free for a lesson's later pages.
    let lastInUse: LogIndex

    package init(_ needs: LogNeeds, from start: Int, room: Room) {
        self.start = start
        lastInUse = needs.lastInUse
        columns = LogPlanner(needs, room: room).columns
        last = columns.last?.indices.upperBound ?? 0
        var x = start
        for position in columns.indices {
            columns[position].x = x
            x += columns[position].width
        }
        end = x
    }

    /// The screen column after the last index in use.
    package var endInUse: Int { right(of: lastInUse) }

    package func column(of index: LogIndex) -> Column? {
        let position = columns.partitioningIndex { $0.indices.upperBound >= index }
        return index > 0 && position < columns.count ? columns[position] : nil
    }

    /// The screen column after the column of an entry; `start` for index 0.
    package func right(of index: LogIndex) -> Int {
        column(of: index)?.end ?? (index > 0 ? end : start)
    }

    /// The screen column that points at an entry, or at the place after the last one.
    package func middle(of index: LogIndex) -> Int {
        guard let column = column(of: index) else { return right(of: index) }
        let offset: Int = index - column.indices.lowerBound
        return column.x + (2 * offset + 1) * column.width / (2 * column.indices.count)
    }

    /// The entry in a screen column; in a fold, the one at that fraction of it.
    package func index(at x: Int) -> LogIndex? {
        guard let column = columns.last(where: { $0.x <= x }), x < column.end else { return nil }
        let count = column.indices.count
        return column.indices.lowerBound + max(0, (x - column.x + 1) * count / column.width - 1)
    }
}
