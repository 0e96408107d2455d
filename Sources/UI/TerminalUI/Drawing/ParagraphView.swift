/// Wrapped text.
package struct ParagraphView: View {
    let text: String
    let style: StyleRole

    package init(_ text: String, _ style: StyleRole = .text) {
        self.text = text
        self.style = style
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let inside = rect.inset(columns: 1)
        let lines = TextMetrics.wrap(text, columns: inside.width, glyphs: buffer.glyphs)
        for (index, line) in lines.prefix(inside.height).enumerated() {
            // If the text is cut off, the last visible row ends in an ellipsis.
            let isCut = index == inside.height - 1 && lines.count > inside.height
            let shown = isCut ? "\(line)\(buffer.glyphs.ellipsis)" : line
            buffer.write(shown, style, in: inside.row(index))
        }
    }
}
