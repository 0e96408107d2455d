import RaftSim
import Scenes

/// Chooses columns of equal width for a lesson, whose captions refer to single entries. A focused
/// page has one for every entry of the lesson's longest log, so that no cell moves between pages.
struct LessonAxisPlanner {
    typealias Column = LogAxis.Column
    /// The width of each cell, the most that a gap may take, and the width that all must fit in.
    private typealias Option = (pitch: Int, gap: Int, room: Int)

    let contents: AxisContents
    let room: LogAxis.Room

    private static let gap = 12
    private static let wideGap = 24

    /// The columns of the first option that fits; nil if `AxisPlanner` has to choose them.
    var columns: [Column]? {
        guard contents.reservation.lastIndex > 0 else { return nil }
        return first(of: pageOptions).map(widened) ?? first(of: narrowOptions)?.columns
    }

    private func first(of options: [Option]) -> ColumnBudget? {
        options.lazy.compactMap { contents.cells(of: $0.pitch, gapLimit: $0.gap, in: $0.room) }
            .first
    }

    /// From the best to the worst.
    private var pageOptions: [Option] {
        // The widths at which a short command such as `x=1` fits.
        let (generous, tight) = contents.isTall ? (8, 6) : (10, 8)
        let pitches = [generous, tight, ColumnWidth.tallCell, ColumnWidth.cell]
        let besideLongWires: [Option] = pitches.flatMap {
            [($0, Self.wideGap, room.modest), ($0, Self.gap, room.modest)]
        }
        if contents.reservation.isCompact {
            let widest: [Option] = (tight...generous + ColumnWidth.brackets).reversed().map {
                ($0, ColumnWidth.narrowGap, room.usual)
            }
            return widest + besideLongWires + [
                (ColumnWidth.cell, ColumnWidth.narrowGap, room.usual)
            ]
        }
        guard !contents.isTall else { return besideLongWires }
        // The commands matter more than the length of the wires.
        return [besideLongWires[0], (tight + 1, Self.gap, room.usual)] + besideLongWires
    }

    /// Cells with only a term, which are better than a fold.
    private var narrowOptions: [Option] {
        let options: [Option] = [
            (ColumnWidth.cell, Self.gap, room.usual),
            (ColumnWidth.narrowCell, Self.gap, room.usual),
            (ColumnWidth.narrowCell, ColumnWidth.narrowGap, room.utmost),
            (ColumnWidth.narrowCell - 1, ColumnWidth.narrowGap, room.usual),
        ]
        // Without a blank between them, two terms would read as one number.
        return options.filter { $0.pitch > contents.termDigits }
    }

    /// Makes room for a snapshot's card and, if the table changes between pages anyway, for long
    /// commands, at the expense of the columns that are still empty.
    private func widened(_ cells: ColumnBudget) -> [Column] {
        var plan = ColumnBudget(cells.columns, room: room.usual)
        if let start = contents.cardStart, start < contents.last {
            plan.widen(
                start + 1...contents.last, to: SnapshotCard.preferredWidth + 1, acceptsLess: true)
        }
        var columns = plan.columns
        guard contents.reservation.isCompact, !contents.isTall else { return columns }
        let lastUsed = (contents.logs.map(\.last) + contents.snapshots).max() ?? 0
        let pitch = columns.last?.width ?? 0
        for position in columns.indices where columns[position].indices.lowerBound > lastUsed {
            columns[position].width = min(pitch, ColumnWidth.cell)
        }
        plan = ColumnBudget(columns, room: room.usual)
        plan.widenCells(to: contents.commandWidth)
        plan.widenCells { $0 > lastUsed ? 0 : contents.commandWidth(at: $0) + ColumnWidth.brackets }
        plan.widenCells(after: lastUsed) { _ in pitch }
        return plan.columns
    }
}
