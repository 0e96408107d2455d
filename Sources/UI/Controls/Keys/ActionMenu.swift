import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The menu of actions for the selection, in two columns where they fit.
struct ActionMenu: View, StateLocalizing {
    @Shared var state: ScreenState
    let selected: Int

    /// Where the items are. They fill the first column and then the second.
    struct Grid {
        let box: Rect
        let columns: Int
        /// The items that are visible.
        let shown: Range<Int>

        var rows: Int { max(1, box.height - 2) }

        func rect(of item: Int) -> Rect {
            let (column, row) = (item - shown.lowerBound).quotientAndRemainder(dividingBy: rows)
            let width = (box.width - 2) / columns
            return Rect(x: box.x + 1 + column * width, y: box.y + 1 + row, width: width, height: 1)
        }
    }

    /// Places the menu below its subject, or above it if it fits better there, or over it if it
    /// fits only then. Scrolls it so that the selected item is visible.
    func grid(in rect: Rect) -> Grid {
        let (count, columns) = (state.menu.count, rect.width >= 76 ? 2 : 1)
        let height = (count + columns - 1) / columns + 2
        let body = rect.dropLast(rows: 1)
        let subject = RootView(state).menuSubject.map { $0.y - body.y } ?? 0
        let (above, below) = (body.prefix(rows: subject), body.dropFirst(rows: subject + 1))
        let isBelow = below.height >= height || below.height >= above.height
        let side = isBelow ? below : above
        let room = side.height < height && body.height >= height ? body : side
        let size = Size(width: min(rect.width, 56 * columns), height: min(room.height, height))
        let box = Rect(
            x: rect.x + (rect.width - size.width) / 2,
            y: isBelow ? room.maxY - size.height : room.y, width: size.width, height: size.height)
        let visible = min(count, max(0, size.height - 2) * columns)
        let first = max(0, min(selected - visible / 2, count - visible))
        return Grid(box: box, columns: columns, shown: first..<first + visible)
    }

    /// The key that works everywhere, and in parentheses the one that works only here.
    private func keys(of item: MenuItem) -> (direct: String, own: String) {
        let direct: String = item.directKey.map { "\($0) " } ?? ""
        return (direct, item.directKey == item.key ? "" : "(\(item.key)) ")
    }

    private func keyColumns(of item: MenuItem) -> Int {
        let (direct, own) = keys(of: item)
        return TextMetrics.width(direct + own)
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let (items, grid, glyphs) = (state.menu, grid(in: rect), buffer.glyphs)
        let target = state.messageInFocus.map { "m\($0)" } ?? "\(state.target)"
        let title = say("screen.whatCanBeDone", "target" => target)
        _ = buffer.drawPopup(title, note: say("screen.enterDoesItEsc"), in: grid.box)
        // The widest keys in each column, by the column's left edge.
        let keyWidths = Dictionary(
            grid.shown.map { (grid.rect(of: $0).x, keyColumns(of: items[$0])) },
            uniquingKeysWith: max)
        for index in grid.shown {
            let (item, row) = (items[index], grid.rect(of: index))
            let mark: Character = index == selected ? glyphs.now : " "
            let (direct, own) = keys(of: item)
            let spare: Int = keyWidths[row.x, default: 0] - keyColumns(of: item)
            var line = StyledLine("\(mark)\(direct)", .hintKey, .bold)
            line.append(String(repeating: " ", count: spare) + own, .menu)
            line.append(item.title, item.disabledReason == nil ? .menu : .textDim)
            // Choosing the item gives the reason too, so one that doesn't fit is left out.
            let reason: String = item.disabledReason.map { "  (\($0))" } ?? ""
            let whole: String = line.spans.map { $0.text }.joined() + reason
            if TextMetrics.width(whole, glyphs: glyphs) <= row.width {
                line.append(reason, .textDim)
            }
            if index == selected {
                buffer.fill(row, style: .cursor, modifiers: .solid)
                line = StyledLine(line.spans.map { $0.text }.joined(), .cursor, .solid)
            }
            line.render(in: row, on: &buffer)
            buffer.offer(.item(index), in: row)
        }
        let hidden: [(sign: Character, count: Int, key: Key)] = [
            (glyphs.moreAbove, grid.shown.lowerBound, .left),
            (glyphs.moreBelow, items.count - grid.shown.upperBound, .right),
        ]
        var footer = StyledLine()
        for (sign, count, key) in hidden where count > 0 {
            footer.append(
                " \(sign) \(say("screen.more", count: count)) ", .hintKey, .bold,
                click: .keys([key]))
        }
        if footer.spans.isEmpty { footer.append(" \(say("screen.ownKeys")) ", .textDim) }
        footer.render(in: grid.box.suffix(rows: 1).inset(columns: 1), on: &buffer)
        buffer.overlay(grid.box, style: .menu, replacing: false)
    }
}
