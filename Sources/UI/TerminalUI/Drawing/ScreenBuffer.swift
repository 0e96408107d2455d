/// The whole screen as a grid of cells: views write it, tests read it, a terminal draws it.
///
/// Every write is clipped to the grid, counts columns instead of bytes, and replaces control
/// characters with visible escapes. A wide character always has both of its cells. A write costs
/// O(cells written).
package struct ScreenBuffer: Equatable, Sendable {
    package let size: Size
    /// Whether views draw Unicode or ASCII symbols. With ASCII, only ASCII gets into the grid.
    package let glyphs: Glyphs
    /// Row by row, `size.width` cells each.
    package private(set) var cells: [Cell]
    /// Where typed text appears, if a view has drawn a search field. Input methods open there.
    package var textCursor: Point?

    /// Whether the screen can draw outlines. If not, views save the work of adding them.
    package var keepsOutlines = true
    var outlines: [Outline] = []
    /// Whether the screen can hide a part of an outline. If not, its cells stand in for all of it.
    package var coversOutlines = false
    /// The areas that hide a part of an outline.
    package internal(set) var coveringAreas: [Rect] = []

    /// Whether it notes what clicks do. Only the frame that a click is tested against needs that.
    package var keepsClicks = false
    var clickAreas: [ClickArea] = []

    package init(size: Size, glyphs: Glyphs = .unicode) {
        self.size = size
        self.glyphs = glyphs
        cells = Array(repeating: .blank, count: size.width * size.height)
    }

    package var bounds: Rect { Rect(size) }

    /// A copy with blank rows added at the top.
    package func lowered(by rows: Int) -> ScreenBuffer {
        var taller = ScreenBuffer(
            size: Size(width: size.width, height: size.height + rows), glyphs: glyphs)
        taller.cells.replaceSubrange((rows * size.width)..., with: cells)
        taller.outlines = outlines.map { $0.lowered(by: rows) }
        return taller
    }

    /// A copy of those rows of some areas that are not empty, one below the other.
    /// - Parameter kept: rows that stay even if they are empty.
    package func compacting(_ areas: [Rect], keeping kept: Range<Int> = 0..<0) -> ScreenBuffer {
        var rows: [ArraySlice<Cell>] = []
        var moved: [Outline] = []
        for area in areas {
            for y in area.y..<area.maxY {
                let start: Int = y * size.width
                let row: ArraySlice<Cell> = cells[start...].prefix(size.width)
                if kept.contains(y) || row.contains(where: { $0.scalar != " " }) {
                    let starting = outlines.filter { $0.cells.first?.point.y == y }
                    moved += starting.map { $0.lowered(by: rows.count - y) }
                    rows.append(row)
                }
            }
        }
        var copy = ScreenBuffer(size: Size(width: size.width, height: rows.count), glyphs: glyphs)
        copy.cells = Array(rows.joined())
        copy.outlines = moved
        return copy
    }

    /// The outlines to draw, and a copy without the cells that they replace.
    package func separatingOutlines() -> (outlines: [Outline], cells: ScreenBuffer) {
        let (visible, replaced) = visibleOutlines
        var rest: ScreenBuffer = self
        rest.outlines = []
        for index in replaced { rest.cells[index] = .blank }
        return (visible, rest)
    }

    /// The cell at a position; a blank outside the grid.
    package subscript(x: Int, y: Int) -> Cell {
        guard let index = index(x, y) else { return .blank }
        return cells[index]
    }

    /// The screen as text, row by row, without the blanks at the ends of rows.
    package var text: String { text(in: bounds) }

    /// A part of the screen as text, in the same form as `text`.
    package func text(in rect: Rect) -> String {
        let area = rect.intersection(bounds)
        return (area.y..<area.maxY).map { y in
            var row = ""
            for x in area.x..<area.maxX { cells[y * size.width + x].write(to: &row) }
            while row.utf8.last == UInt8(ascii: " ") { row.removeLast() }
            return row
        }.joined(separator: "\n")
    }

    /// The columns of a row from the first changed cell to the last; nil if none changed. If
    /// `before` is nil or has another size, the whole row counts as changed.
    package func columnsChanged(since before: ScreenBuffer?, inRow y: Int) -> Range<Int>? {
        guard let before, before.size == size else { return 0..<size.width }
        // A cell is two machine words without padding, and most rows are unchanged.
        return cells.withUnsafeBytes { new in
            before.cells.withUnsafeBytes { old in
                guard let new = new.baseAddress?.assumingMemoryBound(to: UInt64.self),
                    let old = old.baseAddress?.assumingMemoryBound(to: UInt64.self)
                else { return nil }
                let start = 2 * y * size.width
                var (first, end) = (start, start + 2 * size.width)
                while first < end, new[first] == old[first] { first += 1 }
                while first < end, new[end - 1] == old[end - 1] { end -= 1 }
                return first < end ? (first - start) / 2..<(end - start + 1) / 2 : nil
            }
        }
    }

    /// Writes text on one row and returns how many columns it took.
    ///
    /// - Parameter maxWidth: columns at most; a wide character that would be cut is left out.
    @discardableResult
    package mutating func put(
        _ text: String, at point: Point, style: StyleRole = .text, modifiers: Modifiers = [],
        maxWidth: Int = .max
    ) -> Int {
        let start = Rect.coordinateRange.clamp(point.x)
        let end = min(size.width, start + Rect.extentRange.clamp(maxWidth))
        guard point.y >= 0, point.y < size.height else {
            return min(TextMetrics.width(text, glyphs: glyphs), max(0, end - start))
        }
        var pen = Pen(
            x: start, y: point.y, end: end,
            template: Cell(scalar: " ", width: 1, style: style, modifiers: modifiers))
        for scalar in text.unicodeScalars {
            write(scalar, with: &pen)
            if pen.isCut { break }
        }
        return max(0, pen.x - start)
    }

    /// Fills a rectangle with one character, a blank by default.
    package mutating func fill(
        _ rect: Rect, with character: Character = " ", style: StyleRole = .background,
        modifiers: Modifiers = []
    ) {
        let area = rect.intersection(bounds)
        eraseOutlines(in: area)
        offer(nil, in: area)
        for y in area.y..<area.maxY {
            fill(
                row: y, columns: area.x..<area.maxX, with: character, style: style,
                modifiers: modifiers)
        }
    }

    /// Fills some columns of one row. The table of nodes does this hundreds of times in a frame.
    package mutating func fill(
        row y: Int, columns: Range<Int>, with character: Character, style: StyleRole,
        modifiers: Modifiers
    ) {
        let start: Int = columns.lowerBound < 0 ? 0 : columns.lowerBound
        let end: Int = columns.upperBound > size.width ? size.width : columns.upperBound
        guard start < end, y >= 0, y < size.height else { return }
        let cell = Cell(scalar: drawable(character), width: 1, style: style, modifiers: modifiers)
        // Only the cells at the two edges can cut a wide character in half.
        set(cell, start, y)
        guard end - start > 1 else { return }
        set(cell, end - 1, y)
        let first: Int = y * size.width + start
        cells.withUnsafeMutableBufferPointer { cells in
            cells.baseAddress?.advanced(by: first).update(repeating: cell, count: end - start)
        }
    }

    /// Changes every cell of a rectangle in place.
    private mutating func change(_ rect: Rect, _ body: (inout Cell) -> Void) {
        let (area, width) = (rect.intersection(bounds), size.width)
        cells.withUnsafeMutableBufferPointer { cells in
            guard let cells = cells.baseAddress else { return }
            for y in area.y..<area.maxY {
                var index = y * width + area.x
                let end = y * width + area.maxX
                while index < end {
                    body(&cells[index])
                    index += 1
                }
            }
        }
    }

    /// Lays a style over what is drawn, as a selection does, and keeps the characters.
    ///
    /// - Parameter replacing: if false, cells that already have an overlay keep it. That is how a
    ///   menu keeps its selected row highlighted.
    package mutating func overlay(_ rect: Rect, style: StyleRole, replacing: Bool = true) {
        change(rect) { if replacing || $0.overlay == nil { $0.overlay = style } }
    }

    /// Gives what is drawn another style, and keeps the characters.
    package mutating func paint(_ rect: Rect, style: StyleRole) {
        change(rect) { $0.style = style }
    }

    package mutating func add(_ modifiers: Modifiers, to rect: Rect) {
        change(rect) { $0.modifiers = $0.modifiers.union(modifiers) }
    }

    /// Replaces each cell's style with the result of `new`, and keeps the characters.
    /// - Parameter spared: cells with this fill keep their style.
    package mutating func mapStyles(
        _ rect: Rect, sparing spared: Fill? = nil, _ new: (StyleRole) -> StyleRole
    ) {
        change(rect) {
            if spared == nil || $0.modifiers.fill != spared { $0.style = new($0.style) }
        }
    }

    func index(_ x: Int, _ y: Int) -> Int? {
        guard x >= 0, x < size.width, y >= 0, y < size.height else { return nil }
        return y * size.width + x
    }

    /// Stores a cell; a wide character that loses one half leaves a blank in the other.
    mutating func set(_ cell: Cell, _ x: Int, _ y: Int) {
        guard let index = index(x, y) else { return }
        let old = cells[index].width
        if old == 0, x > 0, cells[index - 1].width == 2 { cells[index - 1].clear() }
        if old == 2, x + 1 < size.width { cells[index + 1].clear() }
        cells[index] = cell
    }

    /// The first scalar of a character if it takes one column and may be drawn, else `?`.
    func drawable(_ character: Character) -> Unicode.Scalar {
        guard let scalar = character.unicodeScalars.first, ScalarRendering(scalar) == .narrow,
            glyphs == .unicode || scalar.isASCII
        else { return "?" }
        return scalar
    }
}

extension ScreenBuffer {
    /// Where the next character goes, and how it looks.
    private struct Pen {
        var x: Int
        let y: Int
        let end: Int
        let template: Cell
        /// Whether a character did not fit before `end`. Nothing after it is drawn either.
        var isCut = false
        /// The column of the last character, for combining marks that follow it.
        var lastX: Int?
    }

    private mutating func write(_ scalar: Unicode.Scalar, with pen: inout Pen) {
        switch ScalarRendering(scalar, glyphs) {
        case .narrow:
            place(scalar, width: 1, with: &pen)
        case .wide:
            place(scalar, width: 2, with: &pen)
        case .mark:
            // A combining mark with no character before it is drawn on a blank.
            if pen.lastX == nil { place(" ", width: 1, with: &pen) }
            guard let x = pen.lastX, let index = index(x, pen.y), !pen.isCut else { return }
            cells[index].add(mark: scalar)
        case .escaped:
            for part in ScalarRendering.escape(scalar).unicodeScalars {
                place(part, width: 1, with: &pen)
            }
        }
    }

    private mutating func place(_ scalar: Unicode.Scalar, width: Int, with pen: inout Pen) {
        guard pen.x + width <= pen.end else {
            pen.isCut = true
            return
        }
        var cell = pen.template
        if width == 1 {
            cell = Cell(scalar: scalar, width: 1, style: cell.style, modifiers: cell.modifiers)
            set(cell, pen.x, pen.y)
        } else if pen.x >= 0 {
            cell = Cell(scalar: scalar, width: 2, style: cell.style, modifiers: cell.modifiers)
            set(cell, pen.x, pen.y)
            cell = Cell(scalar: " ", width: 0, style: cell.style, modifiers: cell.modifiers)
            setRightHalf(cell, pen.x + 1, pen.y)
        }
        pen.lastX = pen.x
        pen.x += width
    }

    /// Like `set`, but keeps the left neighbor, which is the character's other half.
    private mutating func setRightHalf(_ cell: Cell, _ x: Int, _ y: Int) {
        guard let index = index(x, y) else { return }
        if cells[index].width == 2, x + 1 < size.width { cells[index + 1].clear() }
        cells[index] = cell
    }
}
