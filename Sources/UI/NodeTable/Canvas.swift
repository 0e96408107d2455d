import Narrators
import Scenes
import TerminalUI

/// What the table and the timeline draw on: a part of the screen, which also remembers the symbols
/// that were drawn, so that the legend explains exactly those.
package struct Canvas {
    package private(set) var buffer: ScreenBuffer
    /// Nothing is drawn outside this area.
    package let area: Rect
    /// Whether pale backgrounds can be seen. If not, brackets and dots take their place.
    package let hasTints: Bool
    package var symbols: Set<LegendSymbol> = []
    var unnamedMessages: [DrawnMarks.Message] = []
    var labels: [WholeLabel] = []

    package var glyphs: Glyphs { buffer.glyphs }

    /// Draws on a part of a buffer, and returns the symbols that were drawn.
    @discardableResult
    package static func draw(
        in area: Rect, on buffer: inout ScreenBuffer, hasTints: Bool, _ body: (inout Canvas) -> Void
    ) -> DrawnMarks {
        var canvas = Canvas(buffer: buffer, area: area, hasTints: hasTints)
        // The canvas holds the only reference to the cells now, so drawing does not copy them.
        buffer = ScreenBuffer(size: Size(width: 0, height: 0))
        body(&canvas)
        for label in canvas.labels { label.removeIfOverprinted(on: &canvas) }
        buffer = canvas.buffer
        return DrawnMarks(symbols: canvas.symbols, messages: canvas.unnamedMessages)
    }

    /// Writes text, and returns the column after it.
    @discardableResult
    package mutating func put(
        _ text: String, _ x: Int, _ y: Int, _ style: StyleRole, _ modifiers: Modifiers = []
    ) -> Int {
        guard y >= area.y, y < area.maxY, !text.isEmpty else { return x }
        return x
            + buffer.put(
                text, at: Point(x: x, y: y), style: style, modifiers: modifiers,
                maxWidth: area.maxX - x)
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

    /// Writes text, unless it would touch other text.
    mutating func putApart(
        _ text: String, _ x: Int, _ y: Int, _ style: StyleRole, _ modifiers: Modifiers = []
    ) {
        guard isBlank(x - 1..<x + width(text) + 1, y) else { return }
        put(text, x, y, style, modifiers)
    }

    func isBlank(_ columns: Range<Int>, _ y: Int) -> Bool {
        columns.clamped(to: area.x..<area.maxX).allSatisfy { buffer[$0, y].style == .background }
    }

    /// Marks what was just drawn as a label that has to be whole or absent.
    mutating func keepWhole(_ columns: Range<Int>, _ y: Int) {
        labels.append(WholeLabel(columns.clamped(to: area.x..<area.maxX), y, in: buffer))
    }

    /// Writes text in the middle of the columns from `x` to just before `end`.
    mutating func center(
        _ text: String, _ x: Int, _ end: Int, _ y: Int, _ style: StyleRole,
        _ modifiers: Modifiers = []
    ) {
        put(text, x + (end - x - width(text)) / 2, y, style, modifiers)
    }

    /// Fills the columns from `x` to just before `end`; nothing if there are none.
    package mutating func fill(
        _ symbol: Character, _ x: Int, _ end: Int, _ y: Int, _ style: StyleRole,
        _ modifiers: Modifiers = []
    ) {
        guard end > x else { return }
        buffer.fill(
            Rect(x: x, y: y, width: end - x, height: 1).intersection(area), with: symbol,
            style: style, modifiers: modifiers)
    }

    package mutating func put(
        _ symbol: Character, at x: Int, _ y: Int, _ style: StyleRole, _ modifiers: Modifiers = []
    ) {
        fill(symbol, x, x + 1, y, style, modifiers)
    }

    package mutating func overlay(_ rect: Rect, style: StyleRole) {
        buffer.overlay(rect.intersection(area), style: style, replacing: false)
    }

    package func width(_ text: String) -> Int { TextMetrics.width(text, glyphs: glyphs) }

    /// The first form that is at most `columns` wide; empty if none is.
    package func fitting(_ forms: [String], _ columns: Int) -> String {
        forms.first { width($0) <= columns } ?? ""
    }

    /// The longest run of a row between two columns that has one style.
    func longestRun(of style: StyleRole, _ x: Int, _ end: Int, _ y: Int) -> Range<Int> {
        runs(x, end, y) { $0 == style }.longest
    }

    private func runs(_ x: Int, _ end: Int, _ y: Int, of matches: (StyleRole) -> Bool) -> (
        longest: Range<Int>, last: Range<Int>
    ) {
        var (best, start) = (x..<x, x)
        for column in x..<max(x, end) {
            if !matches(buffer[column, y].style) {
                start = column + 1
            } else if column + 1 - start > best.count {
                best = start..<column + 1
            }
        }
        return (best, start..<max(start, end))
    }

    /// The longest run of a row between two columns that holds nothing worth keeping: only blanks,
    /// idle wires and the dots for missing entries.
    /// - Parameters:
    ///   - atEnd: whether it has to be the last such run instead.
    ///   - orApplied: whether the line below the applied entries may be covered too.
    package func freeColumns(
        _ x: Int, _ end: Int, _ y: Int, atEnd: Bool = false, orApplied: Bool = false
    ) -> Range<Int> {
        let free = runs(x, end, y) {
            $0 == .background || $0 == .border || $0 == .logMissing
                || orApplied && $0 == .logApplied
        }
        return atEnd ? free.last : free.longest
    }
}

extension Modifiers {
    /// A block of the style's color, with the text in the background color.
    package static let solid = Modifiers.reversed
}
