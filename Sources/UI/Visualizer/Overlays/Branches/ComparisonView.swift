import Narrators
import RaftSim
import TerminalUI

/// Two branches at the same time, one node table above the other, with their differences marked.
struct ComparisonView: View, ModelLocalizing {
    let sides: ComparisonViewModel
    @Shared var model: Model
    /// 0 shows only the picture. Scrolling down opens the details over it.
    let offset: Int

    private var formatter: ComparisonFormatter { ComparisonFormatter(l10n) }

    /// The page with the notes of a replay and the values that differ.
    var details: PageView {
        let lines = model.notes(on: sides).dropFirst() + formatter.details(sides)
        let page = TextPage(title: say("comparison.whatDiffersAtThis"), lines: Array(lines))
        return PageView(page: page, offset: offset - 1, l10n: l10n)
    }

    func render(in screen: Rect, on buffer: inout ScreenBuffer) {
        let (notes, differences) = (model.notes(on: sides), sides.differences)
        var rest = screen.dropLast(rows: 1)
        buffer.fill(rest)
        func write(_ text: String, _ style: StyleRole, _ modifiers: Modifiers = [], rows: Int) {
            var lines = TextMetrics.wrap(text, columns: rest.width - 2, glyphs: buffer.glyphs)
            if lines.count > rows { lines[rows - 1] += " " + lines[rows] }
            for line in lines.prefix(rows) {
                let text = TextMetrics.truncated(
                    line, columns: rest.width - 2, glyphs: buffer.glyphs)
                buffer.write(" \(text)", style, modifiers, in: rest.row(0))
                rest = rest.dropFirst(rows: 1)
            }
        }
        let isTall = screen.height >= 30
        write(formatter.outcome(sides), .text, .bold, rows: 2)
        if notes.count > 1 {
            let count = notes.count > 2 ? say("whatIf.notes", count: notes.count - 1) + " " : ""
            write(
                count + notes.dropFirst().joined(separator: " "), .noticeWarning,
                rows: isTall ? 3 : 1)
        }
        // Its height is constant, so that the tables stay in place from step to step.
        let below = rest.dropFirst(rows: isTall ? 2 : 1)
        write(
            (differences.isEmpty ? "" : "* ") + formatter.summary(sides), .text,
            rows: isTall ? 2 : 1)
        rest = below
        let height = (rest.height - (isTall ? 2 : 0)) / 2
        var symbols: Set<LegendSymbol> = []
        for (side, note) in [(sides.one, notes.first), (sides.other, nil)] {
            let name = side.name + (note.map { " (\($0))" } ?? "")
            let title = PaneFrame(
                name, note: formatter.latest(side, at: sides.time), isBoxed: false)
            let inside = title.render(in: rest.prefix(rows: height), on: &buffer)
            guard let (table, rows) = table(of: side, in: inside) else { continue }
            symbols.formUnion(table.render(on: &buffer))
            mark(differences, in: table, on: &buffer)
            // Room for a partition is kept free, so that the second table does not jump.
            let spare = table.cluster.groups.count > 1 ? 0 : 1
            rest = rest.dropFirst(rows: min(height, 1 + rows + spare))
        }
        Legend(
            symbols: symbols, term: NodeTableViewModel(sides.one.world).exampleTerm,
            hasTints: model.hasTints, isWatched: !model.world.source.appearance.hasDetailedLegend,
            l10n: l10n
        ).render(in: rest.prefix(rows: 2), on: &buffer)
        if offset > 0 { details.render(in: screen, on: &buffer) }
    }

    /// The ordinary node table of a side, and its height.
    private func table(of side: ComparisonViewModel.Side, in rect: Rect) -> (NodeTableView, Int)? {
        var model = model
        (model.runner.history, model.playback.changes) = (side.history, nil)
        model.selection = Selection(focus: .history)
        // The screen whose zoomed table would be at `rect`: captions and status above, keys below.
        let captions = Arrangement.rows.smallest.height
        let screen = Rect(
            x: 0, y: rect.y - captions - 1, width: max(rect.width, Arrangement.rows.smallest.width),
            height: rect.height + captions + 2)
        let needs = ScreenLayout.Needs(
            nodes: side.world.nodes.count, groups: side.world.partitionGroups.count,
            captionRows: captions, focus: .nodes, isZoomed: true)
        guard let layout = ScreenLayout(screen, wish: .rows, needs: needs) else { return nil }
        return NodeTableView(model, layout).map { ($0, layout.table?.height ?? 0) }
    }

    /// Puts a star before each node that differs, and before the first index at which it does.
    private func mark(
        _ differences: [BranchComparison.Difference], in table: NodeTableView,
        on buffer: inout ScreenBuffer
    ) {
        for status in table.cluster.statuses {
            let ends = [sides.one, sides.other].compactMap {
                $0.world.node(status.id).map { NodeState($0).lastIndex ?? 0 }
            }
            let own = differences.filter { $0.node == status.id }
            guard !own.isEmpty || ends.count < 2, let point = table.point(of: status.id) else {
                continue
            }
            buffer.put("*", at: Point(x: 0, y: point.y), style: .noticeWarning, modifiers: .bold)
            var same = ends.count < 2 ? 0 : min(ends[0], ends[1])
            for case .logsPart(let index) in own.map(\.subject) { same = index }
            guard ends.contains(where: { $0 > same }), let axis = table.axis else {
                continue
            }
            let gap = Point(x: axis.left(of: same + 1) - 1, y: point.y)
            // Narrow cells have no gap between them.
            guard buffer[gap.x, gap.y].scalar == " " else { continue }
            buffer.put("*", at: gap, style: .noticeWarning, modifiers: .bold)
        }
    }
}

extension Model {
    /// What the replay reported that made the first side from the second, if one did.
    func notes(on sides: ComparisonViewModel) -> [String] {
        let branch = sides.one.history.branch
        return branch.parent == sides.other.history.current
            ? input.whatIfNotes[branch.id] ?? [] : []
    }
}
