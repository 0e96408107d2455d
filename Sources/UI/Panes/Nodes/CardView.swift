import Localization
import Narrators
import RaftSim
import Scenes
import TerminalUI
import UIState

/// A card with details of the entry or ballot under the cursor, or of a node that a script
/// looks at.
package struct CardView: View {
    package let page: TextPage
    private let l10n: Localizer

    /// - Returns: nil if nothing is selected, or there is nothing to say about it.
    package init?(in state: ScreenState) {
        let l10n = state.l10n
        self.l10n = l10n
        if state.selection.focus == .nodes, state.selection.isNodeLookedAt,
            let node = state.selectedNode
        {
            let facts = state.facts(of: node)
            var card = NodeDetailFormatter(l10n).page(
                of: facts, telling: NodeField.cardFields, isCompact: true)
            // Not all fit, so the changed ones come first.
            let own = state.ownFields(of: node)
            let changed = own.filter { $0.first == state.glyphs.now }
            if !own.isEmpty { card.lines = changed + own.filter { !changed.contains($0) } }
            card.lines = ObservedNarrator(l10n).caveats(on: node, in: state.world) + card.lines
            page = card
            return
        }
        if let campaign = state.selectedCampaign {
            let format = BallotFormatter(campaign, in: state.world, l10n)
            page = TextPage(title: format.summary, lines: [format.line(of: state.target)])
            return
        }
        // An entry's lifecycle could reveal the answer to a lesson's question.
        guard state.selection.focus == .log, let index = state.selection.logCursor,
            !state.hasOpenQuestion
        else { return nil }
        if let lifecycle = EntryLifecycle(index, on: state.target, in: state.history) {
            page = EntryNarrator(l10n, story: lifecycle).page(in: state.world)
        } else if let line = state.entryLine(columns: state.size.width - 4) {
            page = TextPage(title: l10n.say("headline.entry", "index" => index), lines: [line])
        } else {
            return nil
        }
    }

    /// The lines that fit, which end with a whole sentence and hold no part of a list.
    package static func fitting(_ paragraphs: [String], in size: Size, _ glyphs: Glyphs) -> [String]
    {
        func wrap(_ text: String) -> [String] {
            TextMetrics.wrap(text, columns: size.width, glyphs: glyphs).filter { !$0.isEmpty }
        }
        var lines: [String] = []
        for paragraph in paragraphs {
            let room = size.height - lines.count
            if case let whole = wrap(paragraph), whole.count <= room {
                lines += whole
                continue
            }
            let isChinese: Bool = paragraph.contains("。" as Character)
            let separator: String = isChinese ? "。" : ". "
            let period: String = isChinese ? "。" : "."
            let sentences: [Substring] = paragraph.split(separator: separator)
            let starts = sentences.indices.dropFirst().reversed().lazy.map {
                wrap(sentences[..<$0].joined(separator: separator) + period)
            }
            if let heading = lines.lastIndex(where: { $0.endsWithColon }), heading > 0 {
                return Array(lines[..<heading])
            }
            let start = starts.first { $0.count <= room }
            return lines + (start ?? (lines.isEmpty ? Array(wrap(paragraph).prefix(room)) : []))
        }
        return lines
    }

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let lines: [String] = page.lines.map { l10n.typeset($0) }
        // Use two columns if the lines are short.
        let half = rect.width / 2
        let isWide = lines.allSatisfy { TextMetrics.width($0) < half - 3 }
        // Lines that do not fit are left to the full page.
        let rows = max(1, rect.height)
        let size = Size(width: rect.width - 3, height: isWide ? 2 * rows : rows)
        for (index, line) in CardView.fitting(lines, in: size, buffer.glyphs).enumerated() {
            buffer.write(
                line, line.endsWithColon ? .textDim : .text,
                in: rect.row(index % rows).dropFirst(columns: index / rows * half + 2))
        }
    }
}
