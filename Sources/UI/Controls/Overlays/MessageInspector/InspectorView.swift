import Narrators
import SideViews
import TerminalUI

/// The message inspector overlay: a line for each field with its value, and beside it what the
/// receiver does with it.
struct InspectorView: ScrollingPage {
    let inspection: MessageInspection
    let offset: Int
    let l10n: Localizer
    var namesKeys = true

    func frame(on size: Size) -> PageFrame {
        PageFrame(
            title: inspection.title,
            note: namesKeys ? l10n.say("inspect.otherMessagesEscCloses") : "",
            maxColumns: 110)
    }

    func lines(columns: Int, _ glyphs: Glyphs) -> [StyledLine] {
        let widest = inspection.rows.map { TextMetrics.width($0.value, glyphs: glyphs) }.max() ?? 0
        let value = min(max(8, widest), max(8, columns / 4)) + 2
        let longest = inspection.rows.map { TextMetrics.width($0.name, glyphs: glyphs) }.max() ?? 0
        let name = min(max(12, longest), max(12, columns / 4)) + 2
        return inspection.rows.enumerated().flatMap { index, row -> [StyledLine] in
            switch row.kind {
            case .heading:
                return (index == 0 ? [] : [StyledLine("")]) + [
                    StyledLine(row.text, row.style, .bold)
                ]
            case .note:
                let text: String = l10n.typeset(row.text)
                return TextMetrics.wrap(text, columns: columns, glyphs: glyphs).map {
                    StyledLine($0, row.style)
                }
            case .field: return lines(of: row, name: name, value: value, columns: columns, glyphs)
            }
        }
    }

    /// Name and value in columns of their own, the sentence wrapped beside them.
    private func lines(
        of row: MessageInspection.Row, name nameWidth: Int, value: Int, columns: Int,
        _ glyphs: Glyphs
    ) -> [StyledLine] {
        let rest = max(10, columns - nameWidth - value)
        let values = TextMetrics.wrap(row.value, columns: value - 2, glyphs: glyphs)
        let texts = TextMetrics.wrap(l10n.typeset(row.text), columns: rest, glyphs: glyphs)
        return (0..<max(1, values.count, texts.count)).map { index in
            let name = index == 0 ? row.name : ""
            let part = index < values.count ? values[index] : ""
            var line = StyledLine()
            line.append(TextMetrics.pad(name, columns: nameWidth, glyphs: glyphs), .hintKey, .bold)
            line.append(TextMetrics.pad(part, columns: value, glyphs: glyphs), .menu, .bold)
            line.append(index < texts.count ? texts[index] : "", row.style)
            return line
        }
    }
}
