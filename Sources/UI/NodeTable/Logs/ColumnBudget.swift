import RaftSim

/// The columns of a `LogAxis` while they are planned, with the width that is still to be given out.
struct ColumnBudget {
    typealias Column = LogAxis.Column

    private(set) var columns: [Column]
    /// Negative if the columns don't fit.
    private(set) var spare: Int

    init(_ columns: [Column], room: Int) {
        self.columns = columns
        spare = columns.reduce(room) { $0 - $1.width }
    }

    /// Widens each column, newest first, until one cannot have all the width that it wants.
    /// - Returns: whether all have got it.
    @discardableResult
    mutating func widenEach(to wanted: (Column) -> Int) -> Bool {
        columns.indices.reversed().allSatisfy {
            widen($0, by: wanted(columns[$0]) - columns[$0].width)
        }
    }

    /// Gives an entry a cell of at least some width. It must be alone or the newest in its column.
    /// - Returns: false if that is not possible.
    @discardableResult
    mutating func giveCell(to index: LogIndex, width: Int) -> Bool {
        guard let position = columns.lastIndex(where: { $0.indices.upperBound == index }),
            case let column = columns[position], column.kind == .entries
        else { return false }
        guard column.indices.count > 1 else { return widen(position, by: width - column.width) }
        // The last entry of a fold needs no room for a count.
        let kept = column.indices.count == 2 ? min(column.width, ColumnWidth.cell) : column.width
        let cost = kept + width - column.width
        guard cost <= spare else { return false }
        spare -= cost
        columns[position] = Column(indices: column.indices.lowerBound...index - 1, width: kept)
        columns.insert(Column(indices: index...index, width: width), at: position + 1)
        return true
    }

    /// Gives cells to the entries after an index, newest first, until one doesn't fit.
    /// - Returns: whether all have got one.
    @discardableResult
    mutating func giveCells(after oldest: LogIndex = 0, width: (LogIndex) -> Int) -> Bool {
        for column in columns.reversed() where column.kind == .entries {
            for index in column.indices.reversed() {
                guard index > oldest else { return true }
                guard giveCell(to: index, width: width(index)) else { return false }
            }
        }
        return true
    }

    /// Widens the longest fold or gap among some indices, so that together they have a width.
    /// - Parameter acceptsLess: whether a part of that width is of any use.
    mutating func widen(_ indices: ClosedRange<LogIndex>, to width: Int, acceptsLess: Bool = false)
    {
        let inside = columns.indices.filter { indices.contains(columns[$0].indices.lowerBound) }
        let ranges = inside.filter { !columns[$0].isCell }
        guard
            let longest = ranges.max(by: { columns[$0].indices.count < columns[$1].indices.count })
        else { return }
        let lacking = inside.reduce(width) { $0 - columns[$1].width }
        _ = widen(longest, by: acceptsLess ? min(lacking, spare) : lacking)
    }

    /// Replaces the oldest columns with `…` until the rest fits.
    /// - Parameters:
    ///   - last: the columns up to this index are replaced in any case.
    ///   - isKept: the columns that never are.
    mutating func elide(through last: LogIndex, except isKept: (Column) -> Bool) {
        var result: [Column] = []
        for column in columns {
            guard spare < 0 || column.indices.upperBound <= last, !isKept(column) else {
                result.append(column)
                continue
            }
            let before = result.last?.kind == .elided ? result.removeLast() : nil
            spare += column.width - (before == nil ? 1 : 0)
            let first = (before ?? column).indices.lowerBound
            result.append(
                Column(indices: first...column.indices.upperBound, kind: .elided, width: 1))
        }
        columns = result
    }

    private mutating func widen(_ position: Int, by extra: Int) -> Bool {
        guard extra > 0 else { return true }
        guard extra <= spare else { return false }
        columns[position].width += extra
        spare -= extra
        return true
    }
}
