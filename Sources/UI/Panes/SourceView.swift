import Debugger
import Narrators
import RaftSim
import SideViews
import TerminalUI
import UIState

/// The Source pane. It is beside the other panes on a wide screen, and covers some on a narrow one.
package struct SourceView: StateLocalizing {
    package let state: ScreenState

    package init(state: ScreenState) {
        self.state = state
    }

    /// The columns that it takes from the rest of the screen.
    package static func columns(in state: ScreenState) -> Int {
        state.source?.isOpen == true && state.size.width >= 160 ? state.size.width / 2 : 0
    }

    package func render(_ layout: ScreenLayout, on buffer: inout ScreenBuffer) {
        guard let source = state.source, source.isOpen else { return }
        var rect = Rect(state.size).dropLast(rows: 1)
        if case let columns = SourceView.columns(in: state), columns > 0 {
            rect = rect.suffix(columns: columns - 1)
        } else {
            let tableEnd: Int = layout.table?.maxY ?? rect.height
            let below = rect.dropFirst(rows: max(tableEnd, layout.status.maxY))
            rect = below.height >= 18 ? below : rect.below(layout.captions)
        }
        let listing = source.listing(in: state)
        let title = [say("source.title"), listing.title].filter { !$0.isEmpty }.joined(
            separator: ": ")
        buffer.fill(rect)
        rect = PaneFrame(
            title, note: listing.rows.isEmpty ? "" : listing.note, isFocused: true, isBoxed: false
        ).render(in: rect, on: &buffer)
        guard !listing.rows.isEmpty else {
            return ParagraphView(listing.note, .textDim).render(in: rect, on: &buffer)
        }
        let details =
            listing.code.isEmpty
            ? [] : Array(details(listing, rect.width).prefix(rect.height / 3 + 1))
        let room = max(1, rect.height - (details.isEmpty ? 0 : max(4, details.count)))
        let selected = listing.rows.firstIndex { $0.isSelected } ?? 0
        let first = max(0, min(selected - room * 2 / 3, listing.rows.count - room))
        buffer.write(
            listing.rows.dropFirst(first).prefix(room).map { line($0, rect.width) }, in: rect)
        for index in listing.rows.indices.dropFirst(first).prefix(room) {
            buffer.offer(click(from: selected, to: index, in: listing), in: rect.row(index - first))
        }
        buffer.write(details, in: rect.dropFirst(rows: room))
    }

    /// Moves the cursor line by line, as its keys do. It skips headings.
    private func click(from selected: Int, to index: Int, in listing: SourceListing) -> Click? {
        let way: Range<Int> = index < selected ? index..<selected : selected + 1..<index + 1
        let moves: Int = listing.rows[way].count { $0.heading == nil }
        let binding: KeyBinding? = l10n.keyMap.bindings(to: index < selected ? .up : .down).first
        return binding.map { .keys(Array(repeatElement($0.keys, count: moves).joined())) }
    }

    private func line(_ row: SourceListing.Row, _ width: Int) -> StyledLine {
        if let heading = row.heading { return StyledLine(heading, .title, .bold) }
        let (glyphs, style) = (state.glyphs, row.isSelected ? StyleRole.selection : .text)
        let number = row.number.map(String.init) ?? ""
        var line = StyledLine(row.hasBreakpoint ? String(glyphs.dot) : " ", .noticeError)
        line.append(row.isSelected ? String(glyphs.now) : " ", .titleFocus, .bold)
        line.append(String(repeating: " ", count: max(0, 4 - number.count)) + number, .textDim)
        line.append(row.isFolded ? " + " : "   ", .hintKey)
        let wanted = max(
            width / 2 - 9, min(row.code.count, width - 11 - min(row.values.count, width / 3)))
        let code = TextMetrics.truncated(row.code, columns: wanted, glyphs: glyphs)
        line.append(
            TextMetrics.pad(code, columns: wanted, glyphs: glyphs), style, row.isChange ? .bold : []
        )
        line.append("  " + row.values, row.isChange ? .noticeWarning : .textDim)
        return line
    }

    /// A rule, the selected line, and its values with the one that `w` follows in brackets.
    private func details(_ listing: SourceListing, _ width: Int) -> [StyledLine] {
        var lines = [StyledLine(String(repeating: state.glyphs.wire, count: width), .border)]
        lines += TextMetrics.wrap(listing.code, columns: width, glyphs: state.glyphs).prefix(2).map
        { StyledLine($0) }
        var values = [StyledLine()]
        for (index, value) in listing.values.enumerated() {
            let isSelected = index == listing.selectedValue
            for piece in TextMetrics.wrap(
                isSelected ? "[\(value)]" : value, columns: width - 2, glyphs: state.glyphs)
            {
                if (values.last?.width(state.glyphs) ?? 0) + piece.count > width - 2 {
                    // Rows before the selected value make room for it.
                    values =
                        (index <= listing.selectedValue ? values.suffix(1) : values) + [
                            StyledLine()
                        ]
                }
                values[values.count - 1].append(
                    piece + "  ", isSelected ? .hintKey : .text, isSelected ? .bold : [])
            }
        }
        return lines + values
    }
}
