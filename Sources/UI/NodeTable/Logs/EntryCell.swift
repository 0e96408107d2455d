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
        // Brackets come and go, and should not take the whole command with them.
        let shortened: [String] = inline.filter {
            captions.count == 1 && canvas.width($0) <= end - x && right - left >= Self.minShortened
        }
        .map { TextMetrics.truncated($0, columns: right - left, glyphs: canvas.glyphs) }
        let top = canvas.fitting(inline + shortened + [name], right - left)
        // No blank follows a narrow fold, so its term would run into the next cell's.
        let leansRight: Bool = end - x == 3 && !isNarrow && !isFold
        let start = left + (right - left - canvas.width(top) + (leansRight ? 1 : 0)) / 2
        canvas.put(top, start, y, style, attributes)
        canvas.put(name, start, y, style, attributes.union(.bold))
        guard height > 1, end - x > 2, let shortest = captions.last else { return }
        let caption = canvas.fitting(captions, end - x)
        let cut =
            isFold || end - x < 4
            ? "" : TextMetrics.truncated(shortest, columns: end - x, glyphs: canvas.glyphs)
        canvas.center(caption.isEmpty ? cut : caption, x, end, y + 1, style, attributes)
    }

    /// Draws several entries as one block, or one entry that has a single column. Its label never
    /// ends in a digit, which would run into the next block's.
    /// - Parameter hasRail: whether the line below marks conflicts.
    func drawFold(
        _ x: Int, _ end: Int, _ y: Int, height: Int, hasRail: Bool, on canvas: inout Canvas
    ) {
        canvas.symbols.formUnion([.term, .folded, LegendSymbol(state)])
        let name = "t" + number
        let labels: [String] = height > 1 ? captions : captions.map { "\(name) \($0)" }
        let room: Int = end - x - (height == 1 && brackets(canvas) != nil ? 2 : 0)
        if room > name.count, !canvas.fitting(labels, room).isEmpty {
            return draw(x, end, y, height: height, on: &canvas)
        }
        for line in 0..<height { canvas.fill(" ", x, end, y + line, style, attributes) }
        let mark: Character = state == .conflicting && !hasRail ? "!" : canvas.glyphs.ellipsis
        let label: String = canvas.fitting([name, number, ""].map { $0 + String(mark) }, end - x)
        canvas.center(label, x, end, y, style, attributes)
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
