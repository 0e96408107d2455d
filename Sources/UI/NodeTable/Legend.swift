import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The rows below the table that explain the symbols on the screen.
package struct Legend: View {
    package let symbols: Set<LegendSymbol>
    /// The term that serves as a symbol's example.
    package let term: (LegendSymbol) -> Term
    package let hasTints: Bool
    let hasBareTerms: Bool
    /// Whether the cluster is only watched, so that its disks are not known.
    let isWatched: Bool
    let l10n: Localizer

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !rect.isEmpty else { return }
        let glyphs = buffer.glyphs
        // These are labeled where they are drawn, or need no explanation.
        let items = LegendSymbol.allCases.filter(
            symbols.subtracting([.message, .timer, .noLeader]).contains)
        // Only the symbols that there is room for are looked up, and each only once.
        var known: [(sample: [StyledLine.Span], width: Int, meanings: [String])] = []
        func lines(longer count: Int) -> [StyledLine] {
            var (lines, used) = ([StyledLine()], 0)
            for index in items.indices where lines.count <= rect.height {
                if index == known.count {
                    let sample = items[index].sample(
                        term: term(items[index]), l10n, glyphs, hasTints: hasTints,
                        isBare: hasBareTerms)
                    let width = sample.reduce(2) { $0 + TextMetrics.width($1.text, glyphs: glyphs) }
                    known.append((sample, width, items[index].meanings(l10n)))
                }
                let (sample, start, meanings) = known[index]
                let shortest = meanings.count - 1
                let meaning = meanings[index < count && !isWatched ? min(1, shortest) : shortest]
                let width = start + TextMetrics.width(meaning, glyphs: glyphs)
                if used + width > rect.width {
                    lines.append(StyledLine())
                    used = 0
                }
                used += width + 1
                lines[lines.count - 1].spans +=
                    [StyledLine.Span(used > width + 1 ? "  " : " ")] + sample
                    + [StyledLine.Span(" \(meaning)", .textDim)]
            }
            return lines
        }
        // Use the longer meanings for all, or for the entries. What does not fit at all is in help.
        for count in [items.count, 3, 0] {
            let lines = lines(longer: count)
            if lines.count <= rect.height || count == 0 { return buffer.write(lines, in: rect) }
        }
    }
}
