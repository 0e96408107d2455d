import TerminalUI

/// A block as tall as a node, for a card or an entry. Half blocks keep it apart from its neighbors,
/// and its base can have a color of its own.
package struct Slab {
    package let columns: Range<Int>
    let band: Band
    let ink: Ink
    /// Whether its first and last column are only half filled.
    private let hasSides: Bool

    package init(columns: Range<Int>, band: Band, ink: Ink, hasSides: Bool = false) {
        self.columns = columns
        self.band = band
        self.ink = ink
        self.hasSides = hasSides
    }

    /// The columns for its text.
    var inside: Range<Int> {
        hasSides ? span(columns.lowerBound + 1, columns.upperBound - 1) : columns
    }

    package func drawBody(on canvas: inout Canvas) {
        let inside: Range<Int> = inside
        for y in band.text { canvas.fill(" ", inside, y, ink) }
        guard canvas.glyphs == .unicode, isVisible(on: canvas) else { return }
        if let top = band.top { drawEdge("▗", "▄", "▖", top, ink.edge, on: &canvas) }
        guard hasSides else { return }
        for y in band.text {
            canvas.put("▐", at: columns.lowerBound, y, ink.edge)
            canvas.put("▌", at: columns.upperBound - 1, y, ink.edge)
        }
    }

    /// Draws the base in the color of the body.
    package func drawBase(on canvas: inout Canvas) {
        guard let base = band.base, isVisible(on: canvas) else { return }
        drawEdge("▝", canvas.glyphs.upperHalf, "▘", base, ink.edge, on: &canvas)
    }

    /// Draws a base that stands out. Without tints, a line does that in place of a lighter color.
    package func drawBase(highlightedIn highlight: Ink, on canvas: inout Canvas) {
        guard let base = band.base else { return }
        guard canvas.hasTints, canvas.glyphs == .unicode else {
            return canvas.fill(canvas.glyphs.heavyLine, inside, base, Ink(highlight.style))
        }
        drawEdge("▝", "▀", "▘", base, highlight.edge, on: &canvas)
    }

    /// Draws its edges with a tooth in every column, so that it looks like many thin entries.
    func drawTeeth(on canvas: inout Canvas) {
        let isUnicode: Bool = canvas.glyphs == .unicode
        let toothInk: Ink = isVisible(on: canvas) ? ink.edge : Ink(ink.style)
        if let top = band.top, isUnicode { canvas.fill("▖", inside, top, toothInk) }
        if let base = band.base { canvas.fill(isUnicode ? "▘" : "'", inside, base, toothInk) }
    }

    private func isVisible(on canvas: borrowing Canvas) -> Bool {
        canvas.hasTints || ink.modifiers.fill != .pale
    }

    private func drawEdge(
        _ left: Character, _ middle: Character, _ right: Character, _ y: Int, _ ink: Ink,
        on canvas: inout Canvas
    ) {
        canvas.fill(middle, inside, y, ink)
        guard hasSides, canvas.glyphs == .unicode else { return }
        canvas.put(left, at: columns.lowerBound, y, ink)
        canvas.put(right, at: columns.upperBound - 1, y, ink)
    }
}

/// An outline as tall as a node that has at least three lines.
struct Frame {
    enum Stroke { case thin, dashed }

    let columns: Range<Int>
    let band: Band
    let stroke: Stroke
    let ink: Ink

    /// A band without a row above its text has its first line of text in the outline.
    var top: Int { band.top ?? band.text.lowerBound }
    var inside: Range<Int> { span(columns.lowerBound + 1, columns.upperBound - 1) }

    func draw(on canvas: inout Canvas) {
        let parts: [Character] = parts(in: canvas.glyphs)
        let (left, right) = (columns.lowerBound, columns.upperBound - 1)
        for (y, corner) in [(top, 0), (band.lastRow, 2)] {
            canvas.put(parts[corner], at: left, y, ink)
            canvas.fill(parts[4], inside, y, ink)
            canvas.put(parts[corner + 1], at: right, y, ink)
        }
        for y in span(top + 1, band.lastRow) {
            canvas.put(parts[5], at: left, y, ink)
            canvas.put(parts[5], at: right, y, ink)
        }
    }

    /// The upper corners, the lower corners, the horizontal line and the vertical one.
    private func parts(in glyphs: Glyphs) -> [Character] {
        guard glyphs == .unicode else { return ["+", "+", "+", "+", "-", "|"] }
        return switch stroke {
        case .thin: ["╭", "╮", "╰", "╯", "─", "│"]
        case .dashed: ["╭", "╮", "╰", "╯", "╌", "╎"]
        }
    }
}
