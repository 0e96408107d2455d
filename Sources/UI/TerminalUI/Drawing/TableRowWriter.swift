/// Writes one table row, column after column.
package struct TableRowWriter {
    private let rect: Rect
    private var x: Int

    package init(_ rect: Rect) {
        self.rect = rect
        x = rect.x
    }

    package var remaining: Int { max(0, rect.maxX - x) }

    package mutating func skip(_ columns: Int) { x += columns }

    /// The next columns as a rectangle of their own.
    package mutating func take(_ columns: Int) -> Rect {
        defer { x += columns }
        return Rect(x: x, y: rect.y, width: max(0, min(columns, remaining)), height: rect.height)
    }

    package mutating func put(
        _ text: String, _ columns: Int, _ style: StyleRole, _ modifiers: Modifiers = [],
        alignment: Alignment = .left, on buffer: inout ScreenBuffer, isChanged: Bool = false
    ) {
        let area = take(columns)
        guard area.height > 0, area.width > 0 else { return }
        // A value that the last step changed is in reverse video, unpadded, so it needs no color.
        if isChanged { return buffer.write(text, style, modifiers.union(.reversed), in: area) }
        buffer.put(
            TextMetrics.pad(
                text, columns: area.width, alignment: alignment, glyphs: buffer.glyphs),
            at: area.origin, style: style, modifiers: modifiers, maxWidth: area.width)
    }

    package mutating func right(
        _ text: String, _ columns: Int, _ style: StyleRole, on buffer: inout ScreenBuffer
    ) {
        put(text, columns, style, alignment: .right, on: &buffer)
    }
}

extension ScreenBuffer {
    package mutating func write(fitting forms: [String], _ style: StyleRole, in rect: Rect) {
        write(TextMetrics.fitting(forms, columns: rect.width, glyphs: glyphs), style, in: rect)
    }
}
