import Narrators
import NodeTable
import PictureParts
import RaftSim
import Scenes
import TerminalUI
import UIState

/// Two branches: how their outcomes differ, their timelines, and their nodes at one time.
struct ComparisonView: View, StateLocalizing {
    let sides: ComparisonViewModel
    @Shared var state: ScreenState
    /// 0 shows only the picture. Scrolling down opens the details over it.
    let offset: Int
    /// The answer to `w`, which replaces the details.
    let explanation: [String]?

    /// The run's name above its nodes, and its values below them.
    private static let rowsAroundTable = 2
    /// A title and three events.
    private static let rowsForStory = 4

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
        func write(_ text: String, _ style: StyleRole, _ modifiers: Modifiers? = nil, rows: Int) {
            let whole: String = l10n.typeset(text)
            var lines = TextMetrics.wrap(whole, columns: rest.width - 2, glyphs: buffer.glyphs)
            if lines.count > rows { lines[rows - 1] += " " + lines[rows] }
            for line in lines.prefix(rows) where !text.isEmpty {
                let text = TextMetrics.truncated(
                    line, columns: rest.width - 2, glyphs: buffer.glyphs)
                buffer.write(" \(text)", style, modifiers ?? [], in: rest.row(0))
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
            Canvas.draw(in: area, on: &buffer, hasTints: state.hasTints) {
                ComparisonTimeline(sides, columns: area.width - 14, l10n).draw(from: 13, on: &$0)
            }
            rest = rest.dropFirst(rows: area.height + 2 * gap)
        }
        let half = rest.width / 2
        let metrics: NodeTableMetrics = metrics(in: rest)
        for side in [1, 0] {
            let area = rest.dropFirst(columns: side == 0 ? half : 0).prefix(columns: half - 1)
            let run = sides.runs[side]
            let note =
                run.world.now < sides.time
                ? formatter.latest(run, at: sides.time) : l10n.time(sides.time)
            let height: Int = metrics.height + Self.rowsAroundTable
            let inside = PaneFrame(run.name, note: note, isBoxed: false).render(
                in: area.prefix(rows: height), on: &buffer)
            ComparedNodes(own: run.world, other: sides.runs[1 - side].world, state: state)
                .render(in: inside, metrics: metrics, on: &buffer)
            renderStory(of: run, in: area.dropFirst(rows: height), on: &buffer)
        }
        if offset > 0 { details.render(in: screen, on: &buffer) }
    }

    /// Both sides have the same lines for each node, as many as leave some room for their events.
    private func metrics(in rect: Rect) -> NodeTableMetrics {
        let worlds: [Simulation] = sides.runs.map { $0.world }
        let nodes: Int = worlds.map { $0.nodes.count }.max() ?? 1
        let walls: Int = (worlds.map { $0.partitionGroups.count }.max() ?? 1) - 1
        let rows: Int = rect.height - Self.rowsAroundTable
        func fits(_ lines: Int, leaving spare: Int) -> Bool {
            NodeTableMetrics.height(nodes: nodes, walls: walls, lines: lines) + spare <= rows
        }
        let tall: Int? = [NodeTableMetrics.edgedLines, NodeTableMetrics.tallLines].first {
            fits($0, leaving: Self.rowsForStory)
        }
        let lines: Int = tall ?? (fits(2, leaving: 0) ? 2 : 1)
        return NodeTableMetrics(nodes: nodes, walls: walls, lines: lines, rows: rows)
    }

    /// At the outcome, the first events after the runs diverge; before it, the latest events.
    private func renderStory(of run: ComparedRun, in rect: Rect, on buffer: inout ScreenBuffer) {
        guard rect.height >= 2 else { return }
        let start = sides.time == sides.span.upperBound ? sides.divergence : nil
        let title = say(start == nil ? "comparison.latestEvents" : "comparison.afterDiverging")
        let inside = PaneFrame(title, isBoxed: false).render(in: rect, on: &buffer).dropFirst(
            columns: 1)
        let events = run.summary.story.lazy.map { $0.event }.filter {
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
