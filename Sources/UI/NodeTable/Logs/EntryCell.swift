import RaftSim
import Scenes
import TerminalUI

/// One entry, or a fold of entries with the same term and state, as a block in its term's color.
struct EntryCell {
    let term: Term
    let state: EntryState
    /// The command of a single entry, or the forms of a fold's length, longest first.
    var captions: [String] = []
    /// Added to the whole cell, as underlining is for an applied entry that has no bar below it.
    var modifiers: Modifiers = []
    /// Whether its column is so narrow that the term is a bare number.
    var isNarrow = false
    /// Whether it is only in memory, which `state` hides for a conflicting entry.
    var isUnwritten = false

    /// The width of `t1 com…`. Less than that doesn't identify a command.
    private static let minShortened = 7

    private var style: StyleRole { .term(term) }
    private var isFold: Bool { captions.count > 1 }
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
                let needsRoom = end - x < 5 || height == 1 && !captions.isEmpty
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
        let inline = height > 1 ? [] : captions.map { "\(name) \($0)" }
        let top = canvas.fitting(
            inline + shortened(right - left, height, canvas) + [name], right - left)
        // No blank follows a narrow fold, so its term would run into the next cell's.
        let leansRight: Bool = end - x == 3 && !isNarrow && !isFold
        let start = left + (right - left - canvas.width(top) + (leansRight ? 1 : 0)) / 2
        canvas.put(top, start, y, style, attributes)
        canvas.put(name, start, y, style, termAttributes)
        guard height > 1, end - x > 2, let shortest = captions.last else { return }
        let caption = canvas.fitting(captions, end - x)
        let cut =
            isFold || end - x < 4
            ? "" : TextMetrics.truncated(shortest, columns: end - x, glyphs: canvas.glyphs)
        canvas.center(caption.isEmpty ? cut : caption, x, end, y + 1, style, attributes)
    }

    /// The term with the start of a long command, if enough of that fits to identify it.
    private func shortened(_ room: Int, _ height: Int, _ canvas: Canvas) -> [String] {
        guard height == 1, captions.count == 1, room >= Self.minShortened else { return [] }
        return [
            TextMetrics.truncated("t\(number) \(captions[0])", columns: room, glyphs: canvas.glyphs)
        ]
    }

    /// Draws `t1(x=1)` or `t1 x=1!` where only `t1 x=1` fits. Brackets come and go, so they take
    /// the place of the blanks rather than widen the cell.
    /// - Returns: false if the cell doesn't need that, or is too narrow even so.
    private func drawTightly(_ x: Int, _ end: Int, _ y: Int, on canvas: inout Canvas) -> Bool {
        guard let caption = captions.last, let (open, close) = brackets(canvas) else {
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

    /// Draws several entries as one block, or one entry that has a single column. Its label never
    /// ends in a digit, which would run into the next block's.
    /// - Parameter isTermKnown: whether the block before it has named the same term.
    /// - Returns: whether it has named its term.
    func drawFold(
        _ x: Int, _ end: Int, _ y: Int, height: Int, isTermKnown: Bool, on canvas: inout Canvas
    ) -> Bool {
        canvas.symbols.formUnion([.term, LegendSymbol(state)])
        let name = "t" + number
        let labels: [String] = height > 1 ? captions : captions.map { "\(name) \($0)" }
        let room: Int = end - x
        if room > name.count, !canvas.fitting(labels, room).isEmpty {
            canvas.symbols.insert(.folded)
            draw(x, end, y, height: height, on: &canvas)
            return true
        }
        canvas.symbols.insert(.narrowFold)
        for line in 0..<height { canvas.fill(" ", x, end, y + line, style, attributes) }
        let mark: Character = state == .conflicting ? "!" : canvas.glyphs.ellipsis
        let names: [String] = isTermKnown ? [""] : [name, number, ""]
        let label: String = canvas.fitting(names.map { $0 + String(mark) }, end - x)
        canvas.center(label, x, end, y, style, attributes)
        return label.count > 1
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
