import TerminalUI

/// A label that a more important one may be drawn over. What is left of it would then be read as a
/// part of that one, so it is removed.
struct WholeLabel {
    private let columns: Range<Int>
    private let y: Int
    private let cells: [Cell]

    init(_ columns: Range<Int>, _ y: Int, in buffer: borrowing ScreenBuffer) {
        self.columns = columns
        self.y = y
        var cells: [Cell] = []
        for x in columns { cells.append(buffer[x, y]) }
        self.cells = cells
    }

    func removeIfOverprinted(on canvas: inout Canvas) {
        let changed: [Int] = columns.filter { x in
            let old: Cell = cells[x - columns.lowerBound]
            let new: Cell = canvas.buffer[x, y]
            return old.scalar != new.scalar || old.style != new.style
        }
        guard let first = changed.first, let last = changed.last else { return }
        canvas.fill(" ", columns.lowerBound, first, y, .background)
        canvas.fill(" ", last + 1, columns.upperBound, y, .background)
    }
}
