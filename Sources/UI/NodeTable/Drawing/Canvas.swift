import Narrators
import Scenes
import TerminalUI

/// What the table and the timeline draw on: a part of the screen.
///
/// Text claims its cells, and lines and grounds don't. So words that are placed later can find the
/// free room, and a wire passes behind them.
package struct Canvas {
    package private(set) var buffer: ScreenBuffer
    /// Nothing is drawn outside this area.
    package let area: Rect
    /// Whether pale backgrounds can be seen. If not, lines and brackets take their place.
    package let hasTints: Bool
    package var marks = DrawnMarks()
    /// For each row of the area, its claimed columns from left to right.
    private var claims: [[Range<Int>]]

    /// Columns to place something near to, so that it goes as far to one side as it can.
    static let leftEnd = 0
    static let rightEnd = 1 << 16

    package var glyphs: Glyphs { buffer.glyphs }

    /// Draws on a part of a buffer, and returns what was drawn.
    @discardableResult
    package static func draw(
        in area: Rect, on buffer: inout ScreenBuffer, hasTints: Bool, _ body: (inout Canvas) -> Void
    ) -> DrawnMarks {
        var canvas = Canvas(
            buffer: buffer, area: area, hasTints: hasTints,
            claims: Array(repeating: [], count: area.height))
        // The canvas holds the only reference to the cells now, so drawing does not copy them.
        buffer = ScreenBuffer(size: Size(width: 0, height: 0))
        body(&canvas)
        buffer = canvas.buffer
        return canvas.marks
    }

    // MARK: Text

    /// Writes text, and returns the column after it.
    @discardableResult
    package mutating func put(
        _ text: String, _ x: Int, _ y: Int, _ style: StyleRole, _ modifiers: Modifiers = []
    ) -> Int {
        guard y >= area.y, y < area.maxY, !text.isEmpty else { return x }
        let end: Int =
            x
            + buffer.put(
                text, at: Point(x: x, y: y), style: style, modifiers: modifiers,
                maxWidth: area.maxX - x)
        let wasFree: Bool = claim(x..<end, y)
        if !wasFree || end == area.maxX && end - x < width(text) {
            marks.collisions.append(Point(x: x, y: y))
        }
        return end
    }

    /// Writes text that ends just before a column, and returns where it starts.
    @discardableResult
    package mutating func put(
        _ text: String, before end: Int, _ y: Int, _ style: StyleRole, _ modifiers: Modifiers = []
    ) -> Int {
        let x = end - width(text)
        put(text, x, y, style, modifiers)
        return x
    }

    @discardableResult
    mutating func put(_ text: String, _ x: Int, _ y: Int, _ ink: Ink) -> Int {
        put(text, x, y, ink.style, ink.modifiers)
    }

    /// Writes text in the middle of some columns.
    mutating func center(_ text: String, in columns: Range<Int>, _ y: Int, _ ink: Ink) {
        put(text, columns.lowerBound + (columns.count - width(text)) / 2, y, ink)
    }

    /// Writes text, unless it would touch other text.
    @discardableResult
    mutating func putApart(_ text: String, _ x: Int, _ y: Int, _ ink: Ink) -> Bool {
        let end: Int = x + width(text)
        guard end <= area.maxX, isFree(x - 1..<end + 1, y) else { return false }
        put(text, x, y, ink)
        return true
    }

    package func width(_ text: String) -> Int { TextMetrics.width(text, glyphs: glyphs) }

    /// The first form that is at most `columns` wide; empty if none is.
    package func fitting(_ forms: [String], _ columns: Int) -> String {
        forms.first { width($0) <= columns } ?? ""
    }

    // MARK: Lines and grounds

    /// Fills the columns from `x` to just before `end`, whatever is there.
    package mutating func fill(
        _ symbol: Character, _ x: Int, _ end: Int, _ y: Int, _ style: StyleRole,
        _ modifiers: Modifiers = []
    ) {
        let (left, right) = (max(x, area.x), min(end, area.maxX))
        guard right > left, y >= area.y, y < area.maxY else { return }
        buffer.fill(row: y, columns: left..<right, with: symbol, style: style, modifiers: modifiers)
    }

    package mutating func put(
        _ symbol: Character, at x: Int, _ y: Int, _ style: StyleRole, _ modifiers: Modifiers = []
    ) {
        fill(symbol, x, x + 1, y, style, modifiers)
    }

    mutating func fill(_ symbol: Character, _ columns: Range<Int>, _ y: Int, _ ink: Ink) {
        fill(symbol, columns.lowerBound, columns.upperBound, y, ink.style, ink.modifiers)
    }

    mutating func put(_ symbol: Character, at x: Int, _ y: Int, _ ink: Ink) {
        fill(symbol, x, x + 1, y, ink.style, ink.modifiers)
    }

    /// Fills those of some columns that are free.
    mutating func fillBehind(_ symbol: Character, _ columns: Range<Int>, _ y: Int, _ ink: Ink) {
        for run in freeRuns(in: columns, y) { fill(symbol, run, y, ink) }
    }

    mutating func underline(_ columns: Range<Int>, _ y: Int) {
        let row = Rect(x: columns.lowerBound, y: y, width: columns.count, height: 1)
        buffer.add(.underlined, to: row.intersection(area))
    }

    package mutating func overlay(_ rect: Rect, style: StyleRole) {
        buffer.overlay(rect.intersection(area), style: style, replacing: false)
    }

    // MARK: Room

    /// Keeps later words out of some columns.
    /// - Returns: whether they were all free.
    @discardableResult
    mutating func claim(_ columns: Range<Int>, _ y: Int) -> Bool {
        let row: Int = y - area.y
        var (start, end) = (columns.lowerBound, columns.upperBound)
        guard row >= 0, row < claims.count, start < end else { return true }
        var position: Int = claims[row].count
        while position > 0, claims[row][position - 1].lowerBound > end { position -= 1 }
        var wasFree = true
        // Claims that touch become one, which keeps the rows short.
        while position > 0, claims[row][position - 1].upperBound >= start {
            position -= 1
            let other: Range<Int> = claims[row].remove(at: position)
            if other.lowerBound < columns.upperBound, other.upperBound > columns.lowerBound {
                wasFree = false
            }
            start = min(start, other.lowerBound)
            end = max(end, other.upperBound)
        }
        claims[row].insert(start..<end, at: position)
        return wasFree
    }

    package func isFree(_ columns: Range<Int>, _ y: Int) -> Bool {
        guard y >= area.y, y < area.maxY else { return false }
        return !claims[y - area.y].contains {
            $0.lowerBound < columns.upperBound && $0.upperBound > columns.lowerBound
        }
    }

    /// The unclaimed parts of some columns of a row, from left to right.
    func freeRuns(in columns: Range<Int>, _ y: Int) -> [Range<Int>] {
        guard y >= area.y, y < area.maxY else { return [] }
        var runs: [Range<Int>] = []
        var start: Int = max(area.x, columns.lowerBound)
        let end: Int = min(area.maxX, columns.upperBound)
        for claim in claims[y - area.y] where claim.upperBound > start && claim.lowerBound < end {
            if claim.lowerBound > start { runs.append(start..<claim.lowerBound) }
            start = claim.upperBound
        }
        if start < end { runs.append(start..<end) }
        return runs
    }

    /// Where something of a width can start among some columns, as near to `wanted` as possible.
    func freePlace(of width: Int, in columns: Range<Int>, _ y: Int, near wanted: Int) -> Int? {
        var best: Int?
        for run in freeRuns(in: columns, y) where run.count >= width {
            let x: Int = min(max(wanted, run.lowerBound), run.upperBound - width)
            if abs(x - wanted) < abs((best ?? .max / 2) - wanted) { best = x }
        }
        return best
    }

    /// Writes the longest form that has room in one of some rows, with a blank on each side.
    /// - Returns: the form; nil if none has room.
    @discardableResult
    mutating func place(
        _ forms: [String], in columns: Range<Int>, rows: [Int], near wanted: Int, _ ink: Ink
    ) -> String? {
        for form in forms {
            for y in rows {
                guard let x = freePlace(of: width(form) + 2, in: columns, y, near: wanted) else {
                    continue
                }
                put(" \(form) ", x, y, ink)
                return form
            }
        }
        return nil
    }

    /// Writes the longest form that has room at the start of some columns, after a blank.
    @discardableResult
    mutating func putFirst(_ forms: [String], in columns: Range<Int>, _ y: Int, _ ink: Ink) -> Bool
    {
        guard let run = freeRuns(in: columns, y).first else { return false }
        let text: String = fitting(forms, run.count - 1)
        guard !text.isEmpty else { return false }
        put(width(text) + 2 <= run.count ? " \(text) " : " \(text)", run.lowerBound, y, ink)
        return true
    }
}

extension Modifiers {
    /// A block of the style's color, with the text in the background color.
    package static let solid = Modifiers.reversed
}

/// The columns from `start` to just before `end`; none if the two are in the wrong order.
func span(_ start: Int, _ end: Int) -> Range<Int> { start..<max(start, end) }
