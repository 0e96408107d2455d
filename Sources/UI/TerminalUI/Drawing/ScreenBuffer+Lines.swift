/// Which way the strokes of a line character go.
struct BoxStrokes: OptionSet {
    let rawValue: UInt8

    static let up = BoxStrokes(rawValue: 1)
    static let down = BoxStrokes(rawValue: 2)
    static let left = BoxStrokes(rawValue: 4)
    static let right = BoxStrokes(rawValue: 8)

    /// The line characters, indexed by raw value.
    private static let unicode: [Unicode.Scalar] = [
        " ", "╵", "╷", "│", "╴", "┘", "┐", "┤", "╶", "└", "┌", "├", "─", "┴", "┬", "┼",
    ]

    func scalar(_ glyphs: Glyphs) -> Unicode.Scalar {
        switch glyphs {
        case .unicode:
            return Self.unicode[Int(rawValue)]
        case .ascii, .cjk:
            if isDisjoint(with: [.up, .down]) { return "-" }
            return isDisjoint(with: [.left, .right]) ? "|" : "+"
        }
    }

    /// The strokes of a character already on the screen; empty if it is not a line character.
    init(_ scalar: Unicode.Scalar) {
        switch scalar {
        case "━", "-", "=": self = [.left, .right]
        case "|": self = [.up, .down]
        case "+": self = [.up, .down, .left, .right]
        case "╴"..."╷", "─", "│", "┌", "┐", "└", "┘", "├", "┤", "┬", "┴", "┼":
            let index = Self.unicode.firstIndex(of: scalar) ?? 0
            self = BoxStrokes(rawValue: UInt8(index))
        default: self = []
        }
    }

    init(rawValue: UInt8) {
        self.rawValue = rawValue
    }
}

extension ScreenBuffer {
    /// A horizontal line; where it meets other lines the right junction is drawn.
    package mutating func horizontalRule(
        at point: Point, width: Int, style: StyleRole = .border, isFocused: Bool = false
    ) {
        let end = point.x + Rect.extentRange.clamp(width) - 1
        guard end >= point.x else { return }
        for x in point.x...end {
            var strokes: BoxStrokes = [.left, .right]
            if meetsLine(x, point.y), point.x < end {
                if x == point.x { strokes = .right }
                if x == end { strokes = .left }
            }
            join(strokes, x, point.y, style: style, isFocused: isFocused)
        }
    }

    /// A box around the rectangle's edge, joined to boxes that share an edge with it.
    ///
    /// Draw the focused box last: its style wins on the shared edges.
    package mutating func box(_ rect: Rect, style: StyleRole = .border, isFocused: Bool = false) {
        guard rect.width > 1, rect.height > 1 else { return }
        let right = rect.maxX - 1
        let bottom = rect.maxY - 1
        for x in (rect.x + 1)..<right {
            join([.left, .right], x, rect.y, style: style, isFocused: isFocused)
            join([.left, .right], x, bottom, style: style)
        }
        for y in (rect.y + 1)..<bottom {
            join([.up, .down], rect.x, y, style: style)
            join([.up, .down], right, y, style: style)
        }
        join([.down, .right], rect.x, rect.y, style: style)
        join([.down, .left], right, rect.y, style: style)
        join([.up, .right], rect.x, bottom, style: style)
        join([.up, .left], right, bottom, style: style)
    }

    private func meetsLine(_ x: Int, _ y: Int) -> Bool {
        !BoxStrokes(self[x, y].scalar).isEmpty
    }

    /// Whether a cell holds text. Lines skip it, so a title on a shared edge stays readable.
    private func holdsText(_ x: Int, _ y: Int) -> Bool {
        let cell = self[x, y]
        if cell.scalar == " " { return cell.style != .background && cell.style != .menu }
        return BoxStrokes(cell.scalar).isEmpty
    }

    private mutating func join(
        _ strokes: BoxStrokes, _ x: Int, _ y: Int, style: StyleRole, isFocused: Bool = false
    ) {
        if holdsText(x, y) { return }
        let joined = strokes.union(BoxStrokes(self[x, y].scalar))
        var scalar = joined.scalar(glyphs)
        if isFocused, joined == [.left, .right] {
            scalar = drawable(glyphs.horizontalFocus)
        }
        set(Cell(scalar: scalar, width: 1, style: style), x, y)
    }
}
