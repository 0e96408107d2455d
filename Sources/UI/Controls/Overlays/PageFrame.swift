import Narrators
import TerminalUI

/// A window over the screen in which lines scroll.
///
/// It sits at the bottom and is no taller than its lines need, so that what they describe stays
/// visible above it.
struct PageFrame {
    let title: String
    /// The key hints at the end of the title row.
    var note = ""
    /// The maximum width, including borders.
    var maxColumns = 96
    /// The height, including borders; nil to fit the lines.
    var rows: Int?
    /// The most rows that it takes to fit the lines.
    var mostRows = Int.max
    /// If the note is a search field, its text up to the cursor.
    var noteBeforeCursor: String?

    /// The width available for a line.
    func columns(in screen: Rect) -> Int { max(1, width(in: screen) - 4) }

    private func width(in screen: Rect) -> Int { min(screen.width - 4, maxColumns) }

    /// The window's rectangle. The last row of the screen stays free for the program's notices.
    fileprivate func box(in screen: Rect, lines: Int) -> Rect {
        let height = max(0, min(screen.height - 2, rows ?? min(lines + 2, mostRows)))
        let width = width(in: screen)
        return Rect(
            x: screen.x + (screen.width - width) / 2, y: screen.maxY - 1 - height,
            width: width, height: height)
    }

    /// The largest scroll offset for the given number of lines.
    func lastOffset(of lines: Int, in screen: Rect) -> Int {
        max(0, lines - max(1, box(in: screen, lines: lines).height - 2))
    }

    /// - Parameters:
    ///   - selected: the line that is chosen, if one is.
    ///   - selectedColumns: the chosen part of that line; nil for all of it.
    func render(
        _ lines: [StyledLine], offset: Int, selected: Int? = nil,
        selectedColumns: Range<Int>? = nil, in screen: Rect,
        on buffer: inout ScreenBuffer
    ) {
        let box = box(in: screen, lines: lines.count)
        let first = min(offset, lastOffset(of: lines.count, in: screen))
        let last = min(lines.count, first + max(0, box.height - 2))
        let position = last - first < lines.count ? "\(last)/\(lines.count)  " : ""
        let inside = buffer.drawPopup(
            title, note: position + note, beforeCursor: noteBeforeCursor.map { position + $0 },
            in: box)
        for (row, line) in lines[first..<last].enumerated() {
            line.render(in: inside.row(row).inset(columns: 1), on: &buffer)
            guard first + row == selected else { continue }
            let part: Rect? = selectedColumns.map {
                inside.row(row).dropFirst(columns: $0.lowerBound).prefix(columns: $0.count + 2)
            }
            buffer.overlay(part ?? inside.row(row), style: .selection)
        }
        // The count of lines leads to those that follow.
        if !position.isEmpty {
            let more: [Key] = last < lines.count ? [.pageDown] : Array(repeating: .up, count: first)
            buffer.offer(more, named: position.trimmed, in: box.row(0), withLabel: false)
        }
        buffer.overlay(box, style: .menu, replacing: false)
    }
}

extension ScreenBuffer {
    /// Clears `box`, draws a titled border around it, and returns the area inside.
    mutating func drawPopup(
        _ title: String, note: String, beforeCursor: String? = nil, isFocused: Bool = true,
        in box: Rect
    ) -> Rect {
        fill(box, style: .menu)
        var frame = PaneFrame(title, note: note, isFocused: isFocused, isBoxed: true)
        frame.noteBeforeCursor = beforeCursor
        let inside: Rect = frame.render(in: box, on: &self)
        offer(.ignored, in: box)
        for key in [Key.escape, .enter, .tab] {
            offer([key], named: key.name, in: box.row(0), withLabel: true)
        }
        return inside
    }
}

/// An overlay whose lines scroll inside a `PageFrame`.
protocol ScrollingPage: View {
    var offset: Int { get }
    func frame(on size: Size) -> PageFrame
    func lines(columns: Int, _ glyphs: Glyphs) -> [StyledLine]
}

extension ScrollingPage {
    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let frame = frame(on: rect.size)
        let lines = lines(columns: frame.columns(in: rect), buffer.glyphs)
        frame.render(lines, offset: offset, in: rect, on: &buffer)
    }

    /// The area of its lines.
    func inside(_ screen: Rect, _ glyphs: Glyphs) -> Rect {
        let frame = frame(on: screen.size)
        let count: Int = lines(columns: frame.columns(in: screen), glyphs).count
        return frame.box(in: screen, lines: count).inset(columns: 1, rows: 1)
    }

    /// How far it can be scrolled on a screen of this size.
    func lastOffset(on size: Size, _ glyphs: Glyphs) -> Int {
        let frame = frame(on: size)
        let lines = lines(columns: frame.columns(in: Rect(size)), glyphs)
        return frame.lastOffset(of: lines.count, in: Rect(size))
    }
}

/// A page of text over the screen, wrapped and scrolled.
struct PageView: ScrollingPage {
    let page: TextPage
    let offset: Int
    let l10n: Localizer
    var namesKeys = true
    var mostRows = Int.max

    func frame(on size: Size) -> PageFrame {
        PageFrame(
            title: page.title, note: namesKeys ? l10n.say("help.page.arrowsScrollEscCloses") : "",
            mostRows: mostRows)
    }

    func lines(columns: Int, _ glyphs: Glyphs) -> [StyledLine] {
        page.lines.flatMap { line -> [StyledLine] in
            let parts = TextMetrics.wrap(l10n.typeset(line), columns: columns, glyphs: glyphs)
            if line.endsWithColon { return parts.map { StyledLine($0, .titleFocus, .bold) } }
            return parts.isEmpty ? [StyledLine("")] : parts.map { StyledLine($0, .menu) }
        }
    }
}
