import RaftSim

/// The widths of the columns of a `LogAxis`, each including what separates it from its neighbors.
enum ColumnWidth {
    /// `t1` or a fold's mark, after a blank.
    static let narrowCell = 3
    /// What the sides of a full cell add to its text.
    static let sides = 2
    /// `x=1` between the sides.
    static let leastFullCell = 5
    /// A longer command is cut short, so that it doesn't crowd out its neighbors.
    static let longestCell = 14
    /// `noop`, `put x`, and `on disk` with some air, each between the sides.
    private static let (tightCell, usualCell, airyCell) = (6, 7, 11)
    /// `noop` in block letters, with the same air and sides.
    static let hallCell = 19
    /// The widths that `wideCell` chooses from, the greatest first.
    static let wideCells: [Int] = [hallCell, airyCell, usualCell, tightCell]
    /// `1–42` between the sides.
    static let narrowGap = 6

    /// The usual width of a cell with a command. A large window gives the commands some air.
    static func wideCell(inTableOf width: Int, _ metrics: NodeTableMetrics) -> Int {
        let textLines: Int = metrics.textLines
        if textLines >= EntryCell.linesForBlockLetters { return hallCell }
        if textLines > 2, width >= 160 || metrics.hasBlockLetters { return airyCell }
        return width < 100 || textLines == 1 ? tightCell : usualCell
    }

    /// Room for a range such as `1–42`.
    static func ofLabel(_ indices: ClosedRange<LogIndex>) -> Int {
        let first = indices.count > 1 ? "\(indices.lowerBound)-" : ""
        return "\(first)\(indices.upperBound)".utf8.count + sides
    }
}
