import Narrators
import Scenes
import TerminalUI

/// Explains the marks on the screen: a few beside the views' names, or on request all of them.
package struct Legend {
    let symbols: Set<LegendSymbol>
    let form: LegendSymbol.Form
    let l10n: Localizer

    /// More items than this are no longer read at a glance.
    private static let mostBriefItems = 3
    private static let gap = 2

    package init(symbols: Set<LegendSymbol>, form: LegendSymbol.Form, l10n: Localizer) {
        self.symbols = symbols
        self.form = form
        self.l10n = l10n
    }

    /// For a screen without the table, whose cells decide the form of the samples.
    package init(symbols: Set<LegendSymbol>, _ l10n: Localizer) {
        self.init(symbols: symbols, form: .plain, l10n: l10n)
    }

    /// Draws the most important items that fit, at the right end of a row.
    package func renderBrief(in row: Rect, on buffer: inout ScreenBuffer) {
        var items: [StyledLine] = []
        var room: Int = row.width - 1
        for symbol in LegendSymbol.allCases where symbols.contains(symbol) && !symbol.isLabeled {
            guard items.count < Self.mostBriefItems else { break }
            let choices: [StyledLine] = self.items(for: symbol, buffer.glyphs)
            guard let item = choices.first(where: { $0.width(buffer.glyphs) <= room }) else {
                continue
            }
            items.append(item)
            room -= item.width(buffer.glyphs)
        }
        let line = StyledLine(items.flatMap { $0.spans })
        line.render(in: row.suffix(columns: line.width(buffer.glyphs)), on: &buffer)
    }

    /// Draws all items, with shorter labels if they need that. What is still left out is in help.
    package func renderFull(in rect: Rect, on buffer: inout ScreenBuffer) {
        let choices: [[StyledLine]] = LegendSymbol.allCases.filter(symbols.contains).map {
            items(for: $0, buffer.glyphs)
        }
        let long = lines(of: choices.compactMap { $0.first }, in: rect.size, buffer.glyphs)
        let best =
            long.hasAll
            ? long : lines(of: choices.compactMap { $0.last }, in: rect.size, buffer.glyphs)
        buffer.write(best.lines, in: rect)
    }

    private func lines(of items: [StyledLine], in size: Size, _ glyphs: Glyphs)
        -> (lines: [StyledLine], hasAll: Bool)
    {
        var lines: [StyledLine] = Array(repeating: StyledLine(), count: size.height)
        var hasAll = true
        for item in items {
            let row: Int? = lines.firstIndex { $0.width(glyphs) + item.width(glyphs) <= size.width }
            if let row { lines[row].spans += item.spans } else { hasAll = false }
        }
        return (lines, hasAll)
    }

    /// A symbol's sample with each of its labels, the longest first.
    private func items(for symbol: LegendSymbol, _ glyphs: Glyphs) -> [StyledLine] {
        let sample: [StyledLine.Span] = symbol.sample(as: form, l10n, glyphs)
        let meanings: [String] = symbol.meanings(l10n)
        let gap = StyledLine.Span(String(repeating: " ", count: Self.gap), .background)
        return meanings.suffix(max(1, meanings.count - 1)).map {
            StyledLine([gap] + sample + [StyledLine.Span(" " + $0, .textDim)])
        }
    }

    /// A symbol's sample, as this table draws it.
    package func sample(of symbol: LegendSymbol, _ glyphs: Glyphs) -> [StyledLine.Span] {
        symbol.sample(as: form, l10n, glyphs)
    }
}
