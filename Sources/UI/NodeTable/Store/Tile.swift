import TerminalUI

/// A block with a line of text in each row. A snapshot's tile is pale while the snapshot is
/// incomplete, and solid once it is whole.
package struct Tile {
    package let columns: Range<Int>
    package var style = StyleRole.messageSnapshot
    var isSolid = false

    package var fill: Modifiers { isSolid ? .solid : .pale }

    /// Clears one row of the tile. Without tints, brackets show where a pale tile ends.
    /// - Returns: the columns for its contents.
    @discardableResult
    package func clear(_ y: Int, on canvas: inout Canvas) -> Range<Int> {
        canvas.fill(" ", columns.lowerBound, columns.upperBound, y, style, fill)
        guard !isSolid, !canvas.hasTints, columns.count > 2 else { return columns }
        canvas.put("[", at: columns.lowerBound, y, style, fill)
        canvas.put("]", at: columns.upperBound - 1, y, style, fill)
        return columns.dropFirst().dropLast()
    }

    /// Draws one row with the longest form that fits.
    package func draw(_ forms: [String], _ y: Int, isBold: Bool = false, on canvas: inout Canvas) {
        let inside: Range<Int> = clear(y, on: &canvas)
        canvas.center(
            canvas.fitting(forms, inside.count), inside.lowerBound, inside.upperBound, y, style,
            isBold ? fill.union(.bold) : fill)
    }
}
