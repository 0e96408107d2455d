/// A terminal in a web page. It never waits: the page asks for each turn of the main loop.
final class PageTerminal: Terminal {
    var size = Size(width: 80, height: 24)
    let glyphs = Glyphs.unicode
    let depth = ColorDepth.trueColor
    let drawsOutlines = true
    /// The input that the main loop has not read yet.
    var keys: [Key] = []
    /// The text that the page has to put on the clipboard.
    var copied: String?
    /// Whether this turn has drawn a frame, after which any wait is a pause in an animation.
    var hasDrawn = false
    /// The milliseconds that the page needs to show this turn's animation.
    var pauses = 0
    /// The cells of the last frame that have combining marks, which four numbers cannot hold.
    private(set) var clusters: [(index: Int, text: String)] = []
    private var theme = Theme.plain

    func show(_ theme: Theme) { self.theme = theme.fitted(to: nil) }
    func suspend() {}
    func copy(_ text: String) { copied = text }
    func pendingKey() -> Key? { keys.isEmpty ? nil : keys.removeFirst() }

    func nextKey(timeout milliseconds: Int?) -> Key? {
        if hasDrawn, keys.isEmpty {
            host_pause(Int32(milliseconds ?? 0))
            pauses += milliseconds ?? 0
        }
        return pendingKey()
    }

    func draw(_ buffer: ScreenBuffer, cursor: Point?) {
        var numbers: [UInt32] = []
        numbers.reserveCapacity(4 * buffer.cells.count)
        clusters = []
        var last: Cell?
        var look = Look()
        let (outlines, replaced) = buffer.visibleOutlines
        let paper: UInt32 = theme.paper.background.packed ?? 0
        for cell in buffer.cells {
            if last?.hasStyle(of: cell) != true {
                look = self.look(of: cell)
                if !outlines.isEmpty, look.background == paper { look.modifiers |= Self.isClear }
                last = cell
            }
            if cell.firstMark != "\0" {
                clusters.append((numbers.count / 4, ""))
                cell.write(to: &clusters[clusters.count - 1].text)
            }
            numbers.append(cell.scalar.value)
            numbers.append(look.foreground)
            numbers.append(look.background)
            numbers.append(look.modifiers | UInt32(cell.width) << 8)
        }
        let index: Int = cursor.map { $0.y * buffer.size.width + $0.x } ?? -1
        for area in buffer.coveringAreas {
            for y in area.y..<area.maxY {
                for x in area.x..<area.maxX {
                    numbers[4 * (y * buffer.size.width + x) + 3] &= ~Self.isClear
                }
            }
        }
        for cell in replaced { numbers[4 * cell + 3] |= Self.isClear | Self.isReplaced }
        let elements: [String] = outlines.map {
            $0.element(paint: Self.hex(self.look(of: $0.ink).foreground))
        }
        let text: [UInt8] = Array(([Self.hex(paper) + "\n"] + elements).joined().utf8)
        host_draw(
            numbers, Int32(buffer.size.width), Int32(buffer.size.height), Int32(index), text,
            Int32(text.count))
        hasDrawn = true
    }

    /// Flags beside a cell's modifiers: the outlines show through it, and replace its character.
    private static let isClear: UInt32 = 64
    private static let isReplaced: UInt32 = 128

    private static func hex(_ color: UInt32) -> String {
        "#" + String(color | 1 << 24, radix: 16).dropFirst()
    }

    private struct Look {
        var foreground: UInt32 = 0
        var background: UInt32 = 0
        var modifiers: UInt32 = 0
    }

    private func look(of cell: Cell) -> Look {
        let style: Style = theme.style(of: cell, depth: depth)
        let ink: UInt32 = style.foreground?.packed ?? theme.paper.text.packed ?? 0
        let paper: UInt32 = style.background?.packed ?? theme.paper.background.packed ?? 0
        let isReversed: Bool = style.modifiers.contains(.reversed)
        return Look(
            foreground: isReversed ? paper : ink, background: isReversed ? ink : paper,
            modifiers: UInt32(style.modifiers.subtracting(.reversed).rawValue))
    }
}

extension Color {
    /// As 0xRRGGBB.
    fileprivate var packed: UInt32? {
        components.map { UInt32($0.red << 16 | $0.green << 8 | $0.blue) }
    }
}
