import RaftSim

/// The columns of a `LogAxis` while they are planned, with the width that is still to be given out.
struct ColumnBudget {
    typealias Column = LogAxis.Column

    private(set) var columns: [Column]
    /// Negative if the columns don't fit.
    private(set) var spare: Int

    init(_ columns: [Column], room: Int) {
        self.columns = columns
        spare = room - columns.width
    }

    mutating func widenCell(at index: LogIndex, to width: Int) {
        guard let position = columns.firstIndex(where: { $0.isCell && $0.indices.contains(index) })
        else { return }
        _ = widen(position, by: width - columns[position].width)
    }

    /// Widens the cells, newest first, until one cannot have all that it wants.
    /// - Returns: whether all have got it.
    @discardableResult
    mutating func widenCells(to width: (LogIndex) -> Int) -> Bool {
        for position in columns.indices.reversed() where columns[position].isCell {
            let index: LogIndex = columns[position].indices.lowerBound
            guard widen(position, by: width(index) - columns[position].width) else { return false }
        }
        return true
    }

    /// Widens the longest fold or gap among some indices, so that together they have a width.
    mutating func widen(_ indices: ClosedRange<LogIndex>, to width: Int) {
        let inside = columns.indices.filter { indices.contains(columns[$0].indices.lowerBound) }
        let ranges = inside.filter { !columns[$0].isCell }
        guard
            let longest = ranges.max(by: { columns[$0].indices.count < columns[$1].indices.count })
        else { return }
        let lacking = inside.reduce(width) { $0 - columns[$1].width }
        _ = widen(longest, by: lacking)
    }

    private mutating func widen(_ position: Int, by extra: Int) -> Bool {
        guard extra > 0 else { return true }
        guard extra <= spare else { return false }
        columns[position].width += extra
        spare -= extra
        return true
    }
}

extension [LogAxis.Column] {
    var width: Int { reduce(0) { $0 + $1.width } }
}
