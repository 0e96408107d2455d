import Narrators
import NodeTable
import RaftSim
import TerminalUI

/// Two branches: how their outcomes differ, their timelines, and their nodes at one time.
struct ComparisonView: View, ModelLocalizing {
    let sides: ComparisonViewModel
    @Shared var model: Model
    /// 0 shows only the picture. Scrolling down opens the details over it.
    let offset: Int
    /// The answer to `w`, which replaces the details.
    let explanation: [String]?

    private var formatter: ComparisonFormatter { ComparisonFormatter(l10n) }
    private var outcome: OutcomeFormatter { OutcomeFormatter(sides, l10n) }

    /// The page with the answer to `w`, or with all notes and the values that differ.
    var details: PageView {
        let lines = outcome.sentences + outcome.caveats + sides.notes
        let page =
            explanation.map { TextPage(title: say("comparison.why"), lines: $0) }
            ?? TextPage(
                title: say("comparison.whatDiffersAtThis"),
                lines: lines + [""] + formatter.details(sides))
        return PageView(page: page, offset: offset - 1, l10n: l10n)
    }

    func render(in screen: Rect, on buffer: inout ScreenBuffer) {
        var rest = screen.dropLast(rows: 1)
        buffer.fill(rest)
        func write(_ text: String, _ style: StyleRole, _ modifiers: Modifiers = [], rows: Int) {
            var lines = TextMetrics.wrap(text, columns: rest.width - 2, glyphs: buffer.glyphs)
            if lines.count > rows { lines[rows - 1] += " " + lines[rows] }
            for line in lines.prefix(rows) where !text.isEmpty {
                let text = TextMetrics.truncated(
                    line, columns: rest.width - 2, glyphs: buffer.glyphs)
                buffer.write(" \(text)", style, modifiers, in: rest.row(0))
                rest = rest.dropFirst(rows: 1)
            }
        }
        let (sentences, notes) = (outcome.sentences, sides.notes)
        write(sentences[0], .text, .bold, rows: 3)
        write(sentences[1], .text, rows: 3)
        write(outcome.caveats.joined(separator: " "), .noticeWarning, rows: 3)
        let count = notes.count > 1 ? [say("whatIf.notes", count: notes.count)] : []
        write((count + notes).joined(separator: " "), .textDim, rows: screen.height >= 30 ? 3 : 2)
        let nodes = max(sides.one.end.nodes.count, sides.other.end.nodes.count)
        if rest.height >= min(nodes, 5) + 8 {
            let gap = rest.height >= 4 * nodes + 13 ? 1 : 0
            let area = rest.dropFirst(rows: gap).prefix(rows: gap == 1 ? 2 * nodes + 3 : 5)
            Canvas.draw(in: area, on: &buffer, hasTints: model.hasTints) {
                ComparisonTimeline(sides, columns: area.width - 14, l10n).draw(from: 13, on: &$0)
            }
            rest = rest.dropFirst(rows: area.height + 2 * gap)
        }
        let half = rest.width / 2
        let lines = rest.height >= 2 * nodes + 3 ? 2 : 1
        let height = min(rest.height, lines * nodes + 3)
        for side in [1, 0] {
            let area = rest.dropFirst(columns: side == 0 ? half : 0).prefix(columns: half - 1)
            let run = sides.runs[side]
            let note =
                run.world.now < sides.time
                ? formatter.latest(run, at: sides.time) : l10n.time(sides.time)
            let inside = PaneFrame(run.name, note: note, isBoxed: false).render(
                in: area.prefix(rows: height), on: &buffer)
            Canvas.draw(in: inside, on: &buffer, hasTints: model.hasTints) {
                ComparisonTable(own: run.world, other: sides.runs[1 - side].world, l10n: l10n).draw(
                    linesPerNode: lines, on: &$0)
            }
            renderStory(of: run, in: area.dropFirst(rows: height), on: &buffer)
        }
        if offset > 0 { details.render(in: screen, on: &buffer) }
    }

    /// At the outcome, the first events after the runs diverge; before it, the latest events.
    private func renderStory(of run: ComparedRun, in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height >= 2 else { return }
        let start = sides.time == sides.span.upperBound ? sides.divergence : nil
        let title = say(start == nil ? "comparison.latestEvents" : "comparison.afterDiverging")
        let inside = PaneFrame(title, isBoxed: false).render(in: rect, on: &buffer).dropFirst(
            columns: 1)
        let events = run.summary.story.lazy.map(\.event).filter {
            $0.time >= start ?? .start && $0.time <= sides.time
        }
        var lines: [String] = []
        for event in start == nil
            ? Array(events.reversed().prefix(inside.height)) : Array(events.prefix(inside.height))
        {
            let text = l10n.fitting(inside.width * min(2, inside.height) - 6, buffer.glyphs) {
                ComparisonFormatter($0).sentence(event)
            }
            let new = TextMetrics.wrap(text, columns: inside.width - 2, glyphs: buffer.glyphs)
            guard lines.isEmpty || lines.count + new.count <= inside.height else { break }
            lines.insert(
                contentsOf: new.prefix(1) + new.dropFirst().map { "  " + $0 },
                at: start == nil ? 0 : lines.count)
        }
        buffer.write(lines.map { StyledLine($0, .text) }, in: inside)
    }
}

/// The nodes of one run, in their order. What the other run has too is gray, another term or role
/// is underlined, and another command or leader is solid.
private struct ComparisonTable: Localizing {
    let own: Simulation
    let other: Simulation
    let l10n: Localizer

    func draw(linesPerNode: Int, on canvas: inout Canvas) {
        let (area, states, others) = (canvas.area, own.states, other.states)
        let names = min(8, (states + others).map { canvas.width(l10n.name($0.id)) }.max() ?? 2)
        let (left, cell) = (area.x + names + 16, linesPerNode == 1 ? 9 : area.width < 50 ? 5 : 7)
        let indexes = indexes(fitting: (area.maxX + 1 - left) / cell)
        canvas.put(say("comparison.index"), before: left - 1, area.y, .textDim)
        for (column, index) in indexes.enumerated() {
            canvas.put("\(index)", left + column * cell, area.y, .textDim)
        }
        let shown = states.prefix(max(0, area.height - 2) / linesPerNode)
        for (row, state) in shown.enumerated() {
            let (y, twin) = (area.y + 1 + row * linesPerNode, others.dropFirst(row).first)
            func put(
                _ text: String, _ x: Int, _ y: Int, _ width: Int, _ term: Term?, _ look: Modifiers
            ) {
                let text = TextMetrics.truncated(text, columns: width, glyphs: canvas.glyphs)
                let style: StyleRole = look.isEmpty ? .textDim : term.map(StyleRole.term) ?? .text
                if look == .solid { canvas.fill(" ", x, x + width, y, style, look) }
                canvas.put(text, x, y, style, look)
            }
            let role = role(of: state, in: own)
            let isSame = twin.map { self.role(of: $0, in: other) } == role
            put(l10n.name(state.id), area.x + 1, y, names, nil, .bold)
            put(
                role, left - 14, y, 9, state.term,
                isSame ? [] : state.role == .leader ? .solid : .underlined)
            put(
                state.term.map { "t\($0)" } ?? "?", left - 4, y, 4, state.term,
                state.term == twin?.term ? [] : .underlined)
            for (column, index) in indexes.enumerated() {
                let (texts, twins) = (
                    entry(index, of: state), twin.flatMap { entry(index, of: $0) }
                )
                let isGone = [state, twin].map { index <= $0?.log?.base.index ?? 0 }
                let look: Modifiers =
                    texts == twins || texts == nil || isGone[1]
                    ? [] : texts?[1] == twins?[1] ? .underlined : .solid
                let lines =
                    texts ?? ["\(isGone[0] ? canvas.glyphs.compacted : canvas.glyphs.missing)"]
                for (line, text) in (linesPerNode == 1 ? [lines.joined(separator: " ")] : lines)
                    .enumerated()
                {
                    let look = line == 1 && look == .underlined ? [] : look
                    put(text, left + column * cell, y + line, cell - 1, state.term(at: index), look)
                }
            }
        }
        let hidden = states.count - shown.count
        let footer = hidden > 0 ? say("comparison.moreNodes", count: hidden) : values
        canvas.put(
            TextMetrics.truncated(footer, columns: area.width - 1, glyphs: canvas.glyphs),
            area.x + 1, area.maxY - 1, .text, .bold)
    }

    private func role(of state: NodeState, in world: Simulation) -> String {
        guard state.isUp else { return say("rows.crashed") }
        if world.node(state.id)?.isFrozen == true { return say("nodes.frozen") }
        if world.isDeposed(state.id) { return forms("rows.oldLeader").last ?? "" }
        return state.role == .leader ? say("rows.leader") : state.role.map(l10n.name) ?? "?"
    }

    /// An entry's term and its command. The term is in parentheses until the node commits it.
    private func entry(_ index: LogIndex, of state: NodeState) -> [String]? {
        guard let log = state.log, index > log.base.index, index <= log.lastIndex else {
            return nil
        }
        let term = "t\(log[index].term)"
        return [
            index <= state.commit ?? .max ? term : "(\(term))",
            CommandFormatter(l10n).cell(log[index]),
        ]
    }

    /// The last indexes, or those from the first conflict between the runs on.
    private func indexes(fitting count: Int) -> Range<LogIndex> {
        let logs = (own.states + other.states).compactMap(\.log)
        let end = (logs.map(\.lastIndex).max() ?? 0) + 1
        var first = end - count
        for case .logsPart(let index) in ComparisonViewModel.differences(own, other).map(\.subject)
        {
            first = min(first, index + 1)
        }
        first = max(first, logs.map(\.firstIndex).min() ?? 1)
        return first..<max(first, min(end, first + count))
    }

    /// The values that differ between the nodes that have applied the most in each run.
    private var values: String {
        let newest = [own, other].compactMap {
            $0.nodes.max { NodeState($0).applied ?? 0 < NodeState($1).applied ?? 0 }
        }
        return BranchComparison.differences(newest[0], newest[1]).compactMap { difference in
            guard case .value(let key) = difference.subject else { return nil }
            guard case .data(let value?) = difference.one else {
                return say("comparison.notSet", ["key": key])
            }
            return CommandFormatter(l10n).pair(Array(key.utf8), value)
        }.joined(separator: ", ")
    }
}
