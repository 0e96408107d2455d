import RaftSim
import Telling
import TerminalUI

/// A card with details of the node or entry under the cursor, below the table.
struct CardView: View {
    let page: Page
    /// The hint that names the key for the full page.
    private let more: String

    /// The card of a node, with the fields that its row does not show.
    init(of node: NodeID, in model: Model, _ reading: RowsReading) {
        more = CardView.more(model)
        let facts = NodeFacts(node, in: reading, model.words, model.glyphs)
        page = model.words.page(of: facts, telling: NodeField.besideRow)
    }

    private static func more(_ model: Model) -> String {
        "[\(model.words.key(.inspect))] \(model.words.say("rows.showsAll"))"
    }

    /// The card that replaces the story below the table.
    /// - Returns: nil if there is no card to show there.
    init?(in model: Model, _ reading: RowsReading) {
        let words = model.words
        more = CardView.more(model)
        if model.selection.focus == .log, let index = model.selection.logCursor {
            guard !model.world.isObserved,
                let story = EntryStory(index, on: model.target, in: model.history)
            else {
                let line = model.entryLine(columns: model.size.width - 4)
                page = Page(
                    title: words.say("headline.entry", ["index": index]),
                    lines: line.map { [$0] } ?? [])
                return
            }
            page = words.page(of: story, in: model.world)
        } else if model.selection.focus == .nodes,
            let node = model.selectedNode
        {
            page = CardView(of: node, in: model, reading).page
        } else {
            return nil
        }
    }

    func render(in rect: Rect, on buffer: inout Buffer) {
        let lines = page.lines.flatMap { line in
            Text.wrap(line, columns: rect.width - 3, glyphs: buffer.glyphs)
        }.filter { !$0.isEmpty }
        // Use two columns if the lines do not fit in one.
        let half = rect.width / 2
        let isWide = lines.count > rect.height && lines.allSatisfy { Text.width($0) < half - 3 }
        // Lines that do not fit are left to the full page.
        let room = max(1, rect.height) * (isWide ? 2 : 1)
        let shown = lines.count > room ? lines.prefix(room - 1) + [more] : lines
        for (place, line) in shown.enumerated() {
            let (column, row) = (place / max(1, rect.height), place % max(1, rect.height))
            guard column < (isWide ? 2 : 1) else { return }
            let place = rect.row(row).dropFirst(columns: column * half + 2)
            // A line that starts with a key in brackets tells the user to press it.
            guard line.hasPrefix("["), let end = line.firstIndex(of: "]") else {
                Line(line, line.hasSuffix(":") ? .textDim : .text)
                    .render(in: place, on: &buffer)
                continue
            }
            Line([
                Line.Span(" \(line[..<end].dropFirst()) ", .statusPaused, .bold),
                Line.Span(String(line[end...].dropFirst())),
            ]).render(in: place, on: &buffer)
        }
    }
}
