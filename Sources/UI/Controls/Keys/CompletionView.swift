import RaftSim
import TerminalUI
import UIState

/// The list above the prompt that shows possible completions and what each means. Once the first
/// word is complete, it also shows the command's usage.
struct CompletionView: View, StateLocalizing {
    @Shared var state: ScreenState
    let prompt: Prompt

    private static let maxRows = 10
    /// The minimum width. Most lists fit in it, so the box seldom changes width during typing.
    private static let minColumns = 78

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        // The prompt's bar takes the last row.
        let rect = rect.dropLast(rows: 1)
        let completions = Prompt.completions(
            of: prompt.field.text, themes: state.preferences.themes)
        let usage = self.usage(of: prompt.field.text)
        let rows = completions.prefix(CompletionView.maxRows).map(line) + (usage.map { [$0] } ?? [])
        guard !rows.isEmpty, rect.height > rows.count + 2 else { return }
        let widest = rows.map { $0.width(buffer.glyphs) }.max() ?? 0
        let width = min(rect.width, max(CompletionView.minColumns, widest + 3))
        let box = rect.suffix(rows: rows.count + 2).prefix(columns: width)
        let more = completions.count - CompletionView.maxRows
        let note = more > 0 ? say("screen.more", count: more) : say("screen.tabCompletesUpRecalls")
        let inside = buffer.drawPopup("", note: note, isFocused: false, in: box)
        buffer.write(rows, in: inside)
        for index in completions.indices.prefix(CompletionView.maxRows) {
            buffer.offer(.item(index), in: inside.row(index))
        }
        buffer.overlay(box, style: .menu, replacing: false)
    }

    private func line(_ word: String) -> StyledLine {
        var line = StyledLine(" " + TextMetrics.pad(word, columns: 18), .hintKey, .bold)
        line.append(help(about: word) ?? "", .menu)
        return line
    }

    /// One sentence about a word that begins a line.
    private func help(about word: String) -> String? {
        Query(rawValue: word).map(HelpFormatter(l10n).help)
            ?? Grammar.row(named: word).map(HelpFormatter(l10n).help)
    }

    /// The command's usage line, once the first word is complete.
    private func usage(of text: String) -> StyledLine? {
        guard text.containsSubstring(" "),
            let word = text.split(separator: " ").first.map(String.init),
            let usage = Query(rawValue: word)?.usage
                ?? Grammar.row(named: word)?.usage
        else { return nil }
        var line = StyledLine(" \(usage)", .title, .bold)
        if let help = help(about: word) { line.append("  \(help)", .textDim) }
        return line
    }
}
