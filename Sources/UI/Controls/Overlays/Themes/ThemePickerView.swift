import RaftSim
import TerminalUI
import UIState

/// The list of themes. It sits at the right edge, so that the chosen theme is seen beside it.
struct ThemePickerView: View {
    @Shared var state: ScreenState

    private static let width = 54

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let samples = ThemeFormatter(state.l10n).samples
        let entries = state.preferences.themes.entries
        let fixed = samples.count + 3
        let width = min(rect.width - 2, ThemePickerView.width)
        let height = min(rect.height - 2, entries.count + fixed)
        let box = Rect(x: rect.maxX - width - 1, y: rect.y + 1, width: width, height: height)
        let chosen = state.preferences.themes.chosen
        let note = "\(chosen + 1)/\(entries.count)"
        let inside = buffer.drawPopup(state.l10n.say("theme.themes"), note: note, in: box)
        let list = inside.dropLast(rows: fixed - 2)
        let first = max(0, min(chosen - list.height / 2, entries.count - list.height))
        for (row, index) in entries.indices.dropFirst(first).prefix(list.height).enumerated() {
            render(entries[index], isChosen: index == chosen, in: list.row(row), on: &buffer)
            buffer.offer(.item(index), in: list.row(row))
        }
        renderFooter(samples, in: inside.dropFirst(rows: list.height), on: &buffer)
        buffer.overlay(box, style: .menu, replacing: false)
    }

    private func render(
        _ entry: ThemeChoices.Entry, isChosen: Bool, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        var pen = TableRowWriter(rect)
        pen.put(isChosen ? "\(buffer.glyphs.now)" : "", 2, .cursor, .bold, on: &buffer)
        pen.put(entry.name, 20, .menu, isChosen ? .bold : [], on: &buffer)
        pen.put(" " + ThemeFormatter(state.l10n).note(entry), pen.remaining, .textDim, on: &buffer)
        if isChosen { buffer.overlay(rect, style: .selection) }
    }

    private func renderFooter(
        _ samples: [(label: String, cells: [(text: String, style: StyleRole)])], in rect: Rect,
        on buffer: inout ScreenBuffer
    ) {
        for (row, sample) in samples.enumerated() where row + 1 < rect.height {
            var line = StyledLine(TextMetrics.pad(" \(sample.label)", columns: 10), .textDim)
            for (text, style) in sample.cells { line.append("\(text) ", style) }
            line.render(in: rect.row(row + 1), on: &buffer)
        }
    }
}
