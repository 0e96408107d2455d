/// A value made for one frame that writes cells and nothing else.
package protocol View {
    func render(in rect: Rect, on buffer: inout ScreenBuffer)
}

/// A line of text made of styled spans.
package struct StyledLine: View, Hashable, Sendable {
    package struct Span: Hashable, Sendable {
        package var text: String
        package var style: StyleRole
        package var modifiers: Modifiers
        package var click: Click?

        package init(
            _ text: String, _ style: StyleRole = .text, _ modifiers: Modifiers = [],
            click: Click? = nil
        ) {
            self.click = click
            self.text = text
            self.style = style
            self.modifiers = modifiers
        }
    }

    package var spans: [Span]

    package init(_ spans: [Span] = []) { self.spans = spans }

    package init(_ text: String, _ style: StyleRole = .text, _ modifiers: Modifiers = []) {
        spans = [Span(text, style, modifiers)]
    }

    package mutating func append(
        _ text: String, _ style: StyleRole = .text, _ modifiers: Modifiers = [], click: Click? = nil
    ) {
        spans.append(Span(text, style, modifiers, click: click))
    }

    /// The same line, all of which can be clicked.
    package func offering(_ click: Click) -> StyledLine {
        StyledLine(spans.map { Span($0.text, $0.style, $0.modifiers, click: click) })
    }

    package func width(_ glyphs: Glyphs) -> Int {
        spans.reduce(0) { $0 + TextMetrics.width($1.text, glyphs: glyphs) }
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        var x = rect.x
        for span in spans where x < rect.maxX && rect.height > 0 {
            let fitting = TextMetrics.truncated(
                span.text, columns: rect.maxX - x, glyphs: buffer.glyphs)
            let width: Int = buffer.put(
                fitting, at: Point(x: x, y: rect.y), style: span.style,
                modifiers: span.modifiers, maxWidth: rect.maxX - x)
            if let click = span.click {
                buffer.offer(click, in: Rect(x: x, y: rect.y, width: width, height: 1))
            }
            x += width
        }
    }
}

extension ScreenBuffer {
    /// Writes text in the first row of `rect`, truncated to its width.
    package mutating func write(
        _ text: String, _ style: StyleRole, _ modifiers: Modifiers = [], in rect: Rect
    ) {
        StyledLine(text, style, modifiers).render(in: rect, on: &self)
    }

    /// Writes each line in its own row of `rect`, as many as fit.
    package mutating func write(_ lines: some Sequence<StyledLine>, in rect: Rect) {
        for (row, line) in lines.enumerated() { line.render(in: rect.row(row), on: &self) }
    }

    /// Writes a symbol that is one column wide.
    package mutating func put(_ symbol: Character, x: Int, y: Int, style: StyleRole) {
        put(String(symbol), at: Point(x: x, y: y), style: style, maxWidth: 1)
    }
}

/// A bar that is filled by a fraction of its width.
package struct ProgressBar: View, Hashable, Sendable {
    /// The filled fraction of the bar is `part` divided by `of`.
    package var part: Int64
    package var of: Int64
    package var style: StyleRole

    package init(part: Int64, of whole: Int64, style: StyleRole) {
        self.part = part
        of = whole
        self.style = style
    }

    /// Rounded down, so that a full bar means done.
    private func filledCells(of width: Int) -> Int {
        guard part > 0, of > 0 else { return 0 }
        guard part < of else { return width }
        let product = part.multipliedFullWidth(by: Int64(width))
        return Int(clamping: of.dividingFullWidth(product).quotient)
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height > 0, rect.width > 0 else { return }
        let glyphs = buffer.glyphs
        var x = rect.x
        x += buffer.put(glyphs.barOpen, at: rect.origin, style: .textDim, maxWidth: rect.width)
        let width = max(0, rect.maxX - x - TextMetrics.width(glyphs.barClose))
        let filled = filledCells(of: width)
        buffer.fill(
            Rect(x: x, y: rect.y, width: filled, height: 1), with: glyphs.barFull, style: style)
        buffer.fill(
            Rect(x: x + filled, y: rect.y, width: width - filled, height: 1),
            with: glyphs.barRest, style: .progressRest)
        buffer.put(
            glyphs.barClose, at: Point(x: x + width, y: rect.y), style: .textDim,
            maxWidth: rect.maxX - x - width)
    }
}

/// A titled part of the screen: boxed if there is room, otherwise under a rule with the title.
package struct PaneFrame: Hashable, Sendable {
    package var title: String
    /// The text at the right end of the title's row.
    package var note: String
    /// If the note is a search field, its text up to the cursor.
    package var noteBeforeCursor: String?
    package var isFocused: Bool
    package var isBoxed: Bool

    package init(_ title: String, note: String = "", isFocused: Bool = false, isBoxed: Bool) {
        self.title = title
        self.note = note
        self.isFocused = isFocused
        self.isBoxed = isBoxed
    }

    /// Draws frame and title.
    /// - Returns: what is left for the contents.
    package func render(in rect: Rect, on buffer: inout ScreenBuffer) -> Rect {
        let style: StyleRole = isFocused ? .borderFocus : .border
        if isBoxed {
            buffer.box(rect, style: style, isFocused: isFocused)
        } else if rect.height > 0 {
            buffer.horizontalRule(
                at: rect.origin, width: rect.width, style: style, isFocused: isFocused)
        }
        renderTitle(in: rect, on: &buffer)
        return isBoxed ? rect.inset(columns: 1, rows: 1) : rect.dropFirst(rows: 1)
    }

    /// Draws the title and the note over the frame.
    private func renderTitle(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height > 0, rect.width > 2 else { return }
        let mark = isFocused ? "\(buffer.glyphs.focus)" : " "
        let used = buffer.put(
            title.isEmpty ? "" : "\(mark)\(title) ", at: Point(x: rect.x + 1, y: rect.y),
            style: isFocused ? .titleFocus : .title, modifiers: isFocused ? .bold : [],
            maxWidth: rect.width - 2)
        renderNote(in: rect, room: rect.width - used - 4, on: &buffer)
    }

    private func renderNote(in rect: Rect, room: Int, on buffer: inout ScreenBuffer) {
        if !note.isEmpty, room > 4 {
            let text =
                " " + TextMetrics.truncated(note, columns: room - 2, glyphs: buffer.glyphs) + " "
            let width = TextMetrics.width(text, glyphs: buffer.glyphs)
            buffer.put(text, at: Point(x: rect.maxX - 1 - width, y: rect.y), style: .textDim)
            if let noteBeforeCursor {
                let column = TextMetrics.width(noteBeforeCursor, glyphs: buffer.glyphs)
                buffer.textCursor = Point(x: rect.maxX - max(2, width - column), y: rect.y)
            }
        }
    }
}
