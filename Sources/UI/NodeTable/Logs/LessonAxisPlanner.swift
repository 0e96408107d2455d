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

    /// Room for `compacted`, and for that word beside its range.
    private static let gap = 12
    private static let wideGap = 20
    /// A lesson with no more entries than this is about each of them.
    static let shortLog = 5

    /// The columns of the first option that fits; nil if `AxisPlanner` has to choose them.
    var columns: [Column]? {
        guard contents.reservation.lastIndex > 0 else { return nil }
        if let full = first(of: fullOptions) { return widened(full) }
        // If the table changes between pages anyway, some cells can have their commands.
        return contents.reservation.isCompact ? nil : first(of: narrowOptions)?.columns
    }

    private func first(of options: [Option]) -> ColumnBudget? {
        options.lazy.compactMap { contents.cells(of: $0.pitch, gapLimit: $0.gap, in: $0.room) }
            .first
    }

    /// Cells with a command, from the best to the worst.
    private var fullOptions: [Option] {
        // A cell of one line has its term before its command.
        let term: Int = contents.isTall ? 0 : "t1 ".count
        let generous: Int = max(room.wideCell, "compact".count + ColumnWidth.sides)
        let tight: Int = ColumnWidth.leastFullCell + term
        let pitches: [Int] = Array((tight...max(tight, generous)).reversed())
        let besideLongWires: [Option] = pitches.dropLast().flatMap {
            [($0, Self.wideGap, room.modest), ($0, Self.gap, room.modest)]
        }
        // The commands matter more than the length of the wires.
        let besideShortWires: [Option] = pitches.suffix(2).flatMap {
            [($0, Self.gap, room.usual), ($0, ColumnWidth.narrowGap, room.usual)]
        }
        let isShort: Bool = contents.last <= Self.shortLog
        let lastResort: [Option] = isShort ? [(tight, ColumnWidth.narrowGap, room.utmost)] : []
        return besideLongWires + besideShortWires + lastResort
    }

    /// Cells with little more than a term, which are better than a fold.
    private var narrowOptions: [Option] {
        let options: [Option] = [
            (ColumnWidth.narrowGap, Self.gap, room.usual),
            (ColumnWidth.narrowCell + 1, Self.gap, room.usual),
            (ColumnWidth.narrowCell, Self.gap, room.usual),
            (ColumnWidth.narrowCell, ColumnWidth.narrowGap, room.utmost),
            (ColumnWidth.narrowCell - 1, ColumnWidth.narrowGap, room.usual),
        ]
        // Without a blank between them, two terms would read as one number.
        return options.filter { $0.pitch > contents.termDigits }
    }

    /// Makes room for long commands, as far as the wires can spare it.
    private func widened(_ cells: ColumnBudget) -> [Column] {
        var plan = ColumnBudget(cells.columns, room: room.usual)
        if contents.reservation.isCompact {
            plan.widenCells(to: contents.commandWidth)
        } else {
            // Other cells keep their width, so that they don't move between pages.
            plan.widenCells(to: contents.jointWidth)
        }
        return plan.columns
    }
}
