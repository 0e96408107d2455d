import RaftSim

/// The widths of the columns of a `LogAxis`, each including the blank after it.
enum ColumnWidth {
    /// `t1`, or a fold. On a focused page, a term without its `t` between half blocks.
    static let narrowCell = 3
    /// `t1`, with room for one bracket.
    static let cell = 4
    /// `(t1)`, above a command.
    static let tallCell = 5
    /// `t1 name=alice`. A longer command is cut short, so that it doesn't crowd out its neighbors.
    static let longestCell = 14
    /// `1–42`.
    static let narrowGap = 6
    /// What a pair of brackets adds.
    static let brackets = 2

    /// The least width of a cell with a command. A large window gives the commands some air.
    static func wideCell(inTableOf width: Int) -> Int {
        switch width {
        case ..<160: 5
        case ..<200: 6
        default: 8
        }
    }

    /// Room for a range such as `1–42`.
    static func ofLabel(_ indices: ClosedRange<LogIndex>) -> Int {
        let first = indices.count > 1 ? "\(indices.lowerBound)-" : ""
        return "\(first)\(indices.upperBound) ".utf8.count
    }
}
