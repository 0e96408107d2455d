import Scenes
import TerminalUI

/// One log's cells and folds. Marks come and go, so they take the blanks between the cells rather
/// than widen them: `t1!`, `(t1 t1)`, and without tints `[t1 t1]`.
struct EntryRow {
    struct Block {
        /// For a fold, its newest entry.
        let entry: EntryCell
        let columns: Range<Int>
        let isFold: Bool
    }

    let blocks: [Block]

    func draw(_ y: Int, height: Int, on canvas: inout Canvas) {
        for block in blocks {
            block.entry.drawUnmarked(
                block.columns, y, height: height, isFold: block.isFold, on: &canvas)
        }
        // Where two marks want one blank, the later one here says more.
        if !canvas.hasTints { enclose(in: "[", "]", y, on: &canvas) { $0.state == .stored } }
        enclose(in: "(", ")", y, on: &canvas) { $0.isUnwritten }
        for block in blocks where block.entry.state == .conflicting {
            canvas.put("!", at: block.columns.upperBound, y, .logConflict, [.solid, .bold])
        }
    }

    /// The entries of one state are consecutive, so they share a pair of brackets.
    private func enclose(
        in open: Character, _ close: Character, _ y: Int, on canvas: inout Canvas,
        where belongs: (EntryCell) -> Bool
    ) {
        // No blank separates a fold from the compacted range in its column.
        let run: [Block] = blocks.filter { belongs($0.entry) && $0.columns.count > 1 }
        guard let first = run.first, let last = run.last else { return }
        canvas.put(open, at: first.columns.lowerBound - 1, y, first.entry.style)
        canvas.put(close, at: last.columns.upperBound, y, last.entry.style)
    }
}
