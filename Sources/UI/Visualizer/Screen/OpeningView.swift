import Narrators
import RaftSim
import TerminalUI

/// The program's name and its main keys, below a new cluster, where its history will appear.
struct OpeningView: ModelLocalizing {
    @Shared var model: Model

    private typealias Hint = (actions: [Action], label: String)

    /// The columns that separate the name from the keys, and the two lists from each other.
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

    func render(_ layout: ScreenLayout, on buffer: inout ScreenBuffer) {
        guard let table = layout.table, model.selection.focus == .nodes, layout.legend.isEmpty
        else {
            return
        }
        let rows: Int = layout.bottom.y - table.maxY
        let area = Rect(x: table.x, y: table.maxY, width: table.width, height: rows)
        let name: String = say("opening.name")
        let capitals: String = BigText.capitals(name)
        let largeWidth: Int = BigText.width(capitals)
        let besideLarge: [StyledLine] = keyLines(columns: area.width - largeWidth - 2 * Self.gap)
        let isLarge: Bool =
            BigText.canShow(capitals, model.glyphs) && besideLarge.count <= watching.count
        let nameWidth: Int = isLarge ? largeWidth : TextMetrics.width(name)
        let keys: [StyledLine] = keyLines(columns: area.width - nameWidth - 2 * Self.gap)
        guard keys.count <= area.height else { return }

        buffer.fill(area)
        let block: Rect = area.dropFirst(rows: (area.height - keys.count + 1) / 2).dropFirst(
            columns: 2)
        if isLarge {
            renderLarge(capitals, in: block, on: &buffer)
        } else {
            buffer.write(name, .roleLeader, .bold, in: block)
        }
        buffer.write(keys, in: block.dropFirst(columns: nameWidth + Self.gap))
    }

    /// The letters go through the colors of the picture, from the leader's to the first terms'.
    private func renderLarge(_ name: String, in rect: Rect, on buffer: inout ScreenBuffer) {
        let colors: [StyleRole] = [
            .roleLeader, .term(3), .term(8), .term(6), .roleCandidate, .term(4), .term(1), .term(7),
            .term(2),
        ]
        var rest: Rect = rect
        for (position, letter) in name.enumerated() {
            let text = String(letter)
            BigText(text, .single, colors[position % colors.count]).render(in: rest, on: &buffer)
            rest = rest.dropFirst(columns: BigText.width(text))
        }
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
