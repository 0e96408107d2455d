import Narrators
import RaftSim
import TerminalUI

/// The program's name and its main keys, in the place where a new cluster's logs will appear.
struct OpeningView: View, ModelLocalizing {
    @Shared var model: Model

    private typealias Hint = (actions: [Action], label: String)

    /// The columns that separate it from the nodes, and its two lists from each other.
    private static let gap = 3

    private var watching: [Hint] {
        [
            ([.playOrPause], say("opening.play")), ([.stepForward], say("opening.step")),
            ([.why], say("opening.why")), ([.faster, .slower], say("opening.speed")),
        ]
    }

    private var acting: [Hint] {
        [
            ([.propose], say("opening.write")), ([.fault, .undo], say("opening.crash")),
            ([.partition, .healAll], say("opening.partition")),
            ([.lessons], say("opening.lessons")),
        ]
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        buffer.fill(rect)
        let area = rect.dropFirst(columns: Self.gap)
        let name = StyledLine(say("opening.name"), .titleFocus, .bold)
        let note = TextMetrics.fitting(
            forms("opening.logs"), columns: area.width, glyphs: model.glyphs)
        let keys = keyLines(columns: area.width)
        let whole = [name, StyledLine(note, .textDim), StyledLine()] + keys
        let lines = whole.count <= area.height ? whole : [name] + keys
        let margin = max(0, area.height - lines.count + 1) / 2
        buffer.write(lines, in: area.dropFirst(rows: margin))
    }

    /// Both lists side by side or, if that is too wide, taking turns in one column.
    private func keyLines(columns: Int) -> [StyledLine] {
        let gap = StyledLine.Span(String(repeating: " ", count: Self.gap))
        let rows = zip(aligned(watching), aligned(acting)).map { $0 + [gap] + $1 }
        let fits = rows.allSatisfy { TextMetrics.width($0.map(\.text).joined()) <= columns }
        let spans = fits ? rows : aligned(zip(watching, acting).flatMap { [$0, $1] })
        return spans.map { StyledLine($0) }
    }

    private func aligned(_ hints: [Hint]) -> [[StyledLine.Span]] {
        let keys = padded(hints.map { $0.actions.map { l10n.key($0) }.joined(separator: " ") })
        return zip(keys, padded(hints.map(\.label))).map {
            [StyledLine.Span($0, .hintKey, .bold), StyledLine.Span("  \($1)", .text)]
        }
    }

    private func padded(_ texts: [String]) -> [String] {
        let width = texts.map { TextMetrics.width($0) }.max() ?? 0
        return texts.map { TextMetrics.pad($0, columns: width) }
    }
}
