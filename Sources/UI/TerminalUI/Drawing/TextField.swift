/// The state of a single-line text editor.
package struct TextField: Hashable, Sendable {
    package private(set) var characters: [Character]
    /// Where the next character goes, from 0 to the end.
    package private(set) var cursor: Int

    /// The longest line that can be typed.
    package static let limit = 65_536

    package init(_ text: String = "") {
        characters = Array(text.prefix(TextField.limit))
        cursor = characters.count
    }

    package var text: String { String(characters) }
    package var isEmpty: Bool { characters.isEmpty }
    package var textBeforeCursor: String { String(characters[..<cursor]) }

    /// Applies an editing key.
    /// - Returns: false if the key is not an editing key.
    package mutating func handle(_ key: Key) -> Bool {
        switch key {
        case .character(let character): _ = insert(String(character))
        case .backspace, .control("h"): removeBack(to: max(0, cursor - 1))
        case .delete: if cursor < characters.count { characters.remove(at: cursor) }
        case .left, .control("b"): cursor = max(0, cursor - 1)
        case .right, .control("f"): cursor = min(characters.count, cursor + 1)
        case .home, .control("a"): cursor = 0
        case .end, .control("e"): cursor = characters.count
        case .control("u"): removeBack(to: 0)
        case .control("k"): characters.removeSubrange(cursor...)
        case .control("w"): removeBack(to: wordBefore)
        case .alt("b"): cursor = wordBefore
        case .alt("f"): cursor = wordAfter
        case .alt("d"): characters.removeSubrange(cursor..<wordAfter)
        default: return false
        }
        return true
    }

    /// Puts text at the cursor.
    /// - Returns: how many characters did not fit.
    package mutating func insert(_ text: String) -> Int {
        let fitting = text.prefix(TextField.limit - characters.count)
        characters.insert(contentsOf: fitting, at: cursor)
        cursor += fitting.count
        return text.count - fitting.count
    }

    /// The start of the word at or before the cursor.
    private var wordBefore: Int {
        let end = characters[..<cursor].lastIndex { $0 != " " } ?? 0
        return characters[..<end].lastIndex { $0 == " " }.map { $0 + 1 } ?? 0
    }

    /// The end of the word at or after the cursor.
    private var wordAfter: Int {
        let start = characters[cursor...].firstIndex { $0 != " " } ?? characters.count
        return characters[start...].firstIndex { $0 == " " } ?? characters.count
    }

    private mutating func removeBack(to start: Int) {
        characters.removeSubrange(start..<cursor)
        cursor = start
    }
}

/// A text field after a label, scrolled so that the cursor is visible.
package struct PromptLine: View, Hashable, Sendable {
    package var label: StyledLine
    package var field: TextField

    package init(_ label: StyledLine, field: TextField) {
        self.label = label
        self.field = field
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !rect.isEmpty else { return }
        label.render(in: rect, on: &buffer)
        let area = rect.dropFirst(columns: label.width(buffer.glyphs))
        buffer.put(
            visible(columns: area.width, glyphs: buffer.glyphs).text, at: area.origin,
            maxWidth: area.width)
    }

    /// Where the terminal's own cursor belongs.
    package func cursor(in rect: Rect, glyphs: Glyphs) -> Point {
        let area = rect.dropFirst(columns: label.width(glyphs))
        let column = visible(columns: area.width, glyphs: glyphs).cursorColumn
        return Point(x: min(area.x + column, max(rect.x, rect.maxX - 1)), y: rect.y)
    }

    /// The visible part of the text: its start, or the part that scrolling to the cursor reveals.
    private func visible(columns: Int, glyphs: Glyphs) -> (text: String, cursorColumn: Int) {
        // A paste may have several lines, and tabs.
        func shown(_ text: some Sequence<Character>) -> [Character] {
            text.map { $0 == "\n" ? glyphs.lineEnd : $0 }.map { $0 == "\t" ? " " : $0 }
        }
        var before = shown(field.textBeforeCursor)[...]
        var column = TextMetrics.width(String(before), glyphs: glyphs)
        // The cursor itself needs a column.
        while column >= columns, let first = before.popFirst() {
            column -= TextMetrics.width(String(first), glyphs: glyphs)
        }
        let after = shown(field.text.dropFirst(field.textBeforeCursor.count).prefix(columns))
        return (String(before + after), max(0, column))
    }
}
