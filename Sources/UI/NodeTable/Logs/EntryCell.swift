import RaftSim
import Scenes
import TerminalUI

/// One entry as a block in its term's color. On a focused page it holds its own marks; elsewhere
/// `EntryRow` puts them between the cells.
struct EntryCell {
    let term: Term
    let state: EntryState
    /// Its command or its key, if there may be room for that.
    var caption: String?
    /// Added to the whole cell, as underlining is for an applied entry that has no bar below it.
    var modifiers: Modifiers = []
    /// Whether its column is so narrow that the term is a bare number.
    var isNarrow = false
    /// Whether it is only in memory, which `state` hides for a conflicting entry.
    var isUnwritten = false

    /// The width of `t1 com…`. Less than that doesn't identify a command.
    private static let minShortened = 7

    var style: StyleRole { .term(term) }
    private var number: String { term > 0 ? "\(term)" : "?" }

    private var attributes: Modifiers {
        if state == .committed { return modifiers.union(.solid) }
        return state == .memory || isUnwritten ? modifiers : modifiers.union(.pale)
    }

    private var termAttributes: Modifiers {
        modifiers.contains(.dim) ? attributes : attributes.union(.bold)
    }

    /// The brackets that show the state where the background cannot.
    private func brackets(_ canvas: Canvas) -> (open: Character, close: Character)? {
        let isPlain = !canvas.hasTints
        return switch state {
        case .committed: nil
        case .memory: ("(", ")")
        case .stored: isPlain ? ("[", "]") : nil
        case .conflicting where isUnwritten: ("(", "!")
        case .conflicting: (isPlain && !isNarrow ? "[" : " ", "!")
        }
    }

    /// Draws the cell in the columns from `x` to just before `end`, one or two lines high.
    func draw(_ x: Int, _ end: Int, _ y: Int, height: Int, on canvas: inout Canvas) {
        canvas.symbols.formUnion([.term, LegendSymbol(state)])
        if height == 1, drawTightly(x, end, y, on: &canvas) { return }
        for line in 0..<height { canvas.fill(" ", x, end, y + line, style, attributes) }
        var (left, right) = (x, end)
        // Half a pair of square brackets is hard to read, and a cell that is not solid says enough.
        if let (open, close) = brackets(canvas), end - x > (state == .stored ? 2 : 1) {
            // Where both brackets do not fit beside the term, the closing one is enough.
            if end - x >= number.count + 2 {
                canvas.put(open, at: x, y, style, attributes)
                let needsRoom = end - x < 5 || height == 1 && caption != nil
                left += open == " " && needsRoom && !isNarrow ? 0 : 1
            }
            right -= 1
            canvas.put(close, at: right, y, style, attributes)
            if state == .conflicting {
                let (style, attributes): (StyleRole, Modifiers) =
                    isNarrow ? (.linkCut, .pale) : (.logConflict, .solid)
                canvas.put(close, at: right, y, style, attributes.union(.bold))
            }
        }
        let name = canvas.fitting((isNarrow ? [] : ["t" + number]) + [number, "t"], right - left)
        let leansRight: Bool = end - x == 3 && !isNarrow
        drawTerm(name, left..<right, y, height: height, leansRight: leansRight, on: &canvas)
        if height > 1, end - x > 2 { drawCaption(x, end, y + 1, on: &canvas) }
    }

    /// Draws `t1` or `t1 x=1`, or the `…` of a fold that ends with this entry.
    func drawUnmarked(
        _ columns: Range<Int>, _ y: Int, height: Int, isFold: Bool, on canvas: inout Canvas
    ) {
        let (x, end) = (columns.lowerBound, columns.upperBound)
        canvas.symbols.insert(isFold ? .folded : .term)
        canvas.symbols.insert(LegendSymbol(state))
        for line in 0..<height { canvas.fill(" ", x, end, y + line, style, attributes) }
        let name: String = isFold ? String(canvas.glyphs.ellipsis) : "t" + number
        drawTerm(name, columns, y, height: height, leansRight: isFold, on: &canvas)
        if height > 1 { drawCaption(x, end, y + 1, on: &canvas) }
    }

    /// Draws the term and, in a cell of one line, as much of the command as identifies it.
    private func drawTerm(
        _ name: String, _ columns: Range<Int>, _ y: Int, height: Int, leansRight: Bool,
        on canvas: inout Canvas
    ) {
        var top: String = name
        if height == 1, let caption, case let whole = "\(name) \(caption)",
            columns.count >= min(Self.minShortened, canvas.width(whole))
        {
            top = TextMetrics.truncated(whole, columns: columns.count, glyphs: canvas.glyphs)
        }
        let start =
            columns.lowerBound + (columns.count - canvas.width(top) + (leansRight ? 1 : 0)) / 2
        if top != name { canvas.put(top, start, y, style, attributes) }
        canvas.put(name, start, y, style, termAttributes)
    }

    private func drawCaption(_ x: Int, _ end: Int, _ y: Int, on canvas: inout Canvas) {
        guard let caption, end - x >= min(ColumnWidth.cell, canvas.width(caption)) else { return }
        let text = TextMetrics.truncated(caption, columns: end - x, glyphs: canvas.glyphs)
        // A key of one letter stands below the term's digit.
        canvas.center(text, x, end - x == 2 ? end + 1 : end, y, style, attributes)
    }

    /// Draws `t1(x=1)` or `t1 x=1!` where only `t1 x=1` fits. Brackets come and go, so they take
    /// the place of the blanks rather than widen the cell.
    /// - Returns: false if the cell doesn't need that, or is too narrow even so.
    private func drawTightly(_ x: Int, _ end: Int, _ y: Int, on canvas: inout Canvas) -> Bool {
        guard let caption, let (open, close) = brackets(canvas) else {
            return false
        }
        let isConflict = state == .conflicting
        let text = "t\(number)\(isConflict && !isUnwritten ? " " : open)\(caption)"
        guard (0..<ColumnWidth.brackets).contains(end - x - canvas.width(text)) else {
            return false
        }
        let right = canvas.put(text, x, y, style, attributes)
        canvas.put("t" + number, x, y, style, termAttributes)
        canvas.put(
            close, at: right, y, isConflict ? .logConflict : style,
            isConflict ? [.solid, .bold] : attributes)
        return true
    }

    /// Draws a cell two or three columns wide. Half blocks keep it apart from its neighbors.
    func drawNarrow(_ x: Int, _ end: Int, _ y: Int, height: Int, on canvas: inout Canvas) {
        guard state == .committed, number.count < end - x else {
            let hasGap = brackets(canvas) == nil && number.count + 1 == end - x
            return draw(x, hasGap ? end - 1 : end, y, height: height, on: &canvas)
        }
        guard canvas.glyphs == .unicode else {
            return draw(x, end - 1, y, height: height, on: &canvas)
        }
        let start = end - 1 - number.count
        draw(start, end - 1, y, height: height, on: &canvas)
        for line in 0..<height {
            canvas.fill(canvas.glyphs.rightHalf, x, start, y + line, style)
            canvas.put(canvas.glyphs.leftHalf, at: end - 1, y + line, style)
        }
    }
}
