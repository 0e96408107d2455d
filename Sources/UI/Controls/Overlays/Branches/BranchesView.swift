import Narrators
import RaftSim
import TerminalUI
import UIState

/// The tree of branches: where each one forked, how long it is, and its first input.
struct BranchesView: View, StateLocalizing {
    @Shared var state: ScreenState
    let selected: BranchID

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let rows = BranchRow.all(state.history)
        let size = Size(
            width: min(rect.width - 4, 104), height: min(rect.height - 4, max(6, rows.count + 3)))
        let box = rect.centered(size)
        let inside = buffer.drawPopup(say("branches.title"), note: "\(rows.count)", in: box)
        let titles = [
            say("branches.leftAt"), say("branches.steps"), say("branches.inputs"),
            say("branches.until"),
        ]
        var pen = TableRowWriter(inside.row(0))
        pen.put("   " + say("branches.branch"), nameWidth(in: inside) + 3, .textDim, on: &buffer)
        finish(&pen, titles, .textDim, say("branches.beginsWith"), in: inside, on: &buffer)
        let list = inside.dropFirst(rows: 1)
        let index = rows.firstIndex { $0.id == selected } ?? 0
        let first = max(0, min(index - list.height / 2, rows.count - list.height))
        for (number, row) in rows.dropFirst(first).prefix(list.height).enumerated() {
            render(row, in: list.row(number), on: &buffer)
            buffer.offer(.item(first + number), in: list.row(number))
        }
        buffer.overlay(box, style: .menu, replacing: false)
    }

    private func nameWidth(in rect: Rect) -> Int { min(40, max(16, rect.width * 2 / 5)) }

    /// Writes the columns after the name. The time is left out if there is no room.
    private func finish(
        _ pen: inout TableRowWriter, _ numbers: [String], _ style: StyleRole, _ input: String,
        in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        for (text, width) in zip(numbers, rect.width >= 70 ? [8, 8, 8, 10] : [8, 8, 8]) {
            pen.right(text, width, style, on: &buffer)
        }
        pen.skip(2)
        pen.put(input, pen.remaining, .textDim, on: &buffer)
    }

    private func render(_ row: BranchRow, in rect: Rect, on buffer: inout ScreenBuffer) {
        let history = state.history
        guard let branch = history.branch(row.id) else { return }
        let isHere = branch.id == history.current
        let glyphs = buffer.glyphs
        var pen = TableRowWriter(rect)
        pen.put(row.id == selected ? "\(glyphs.now)" : "", 2, .cursor, .bold, on: &buffer)
        let marker = isHere ? "\(glyphs.mark) " : ""
        // Deep branches are indented no further, so that their names stay visible.
        let depth = max(1, (nameWidth(in: rect) - 20) / 3)
        let stem = row.stem.suffix(depth).map(glyphs.stem).joined()
        pen.put(
            " \(stem)\(marker)\(branch.name)\(isHere ? " \(say("screen.isHere"))" : "")",
            nameWidth(in: rect) + 1,
            branch.parent == nil ? .branchMain : .branchOther, isHere ? .bold : [], on: &buffer)
        let left = branch.parent == nil ? "" : String(branch.forkStep)
        let (steps, end) = (branch.tip.steps - branch.forkStep, l10n.time(branch.tip.time))
        let first = branch.ownJournal.first.map { "\($0.input)" } ?? ""
        finish(
            &pen, [left, "\(steps)", "\(branch.ownActions)", end], .text, first, in: rect,
            on: &buffer)
        if row.id == selected { buffer.overlay(rect, style: .selection) }
    }
}

extension Branch {
    /// The inputs since the branch forked from its parent.
    package var ownJournal: ArraySlice<JournalEntry> { journal.dropFirst(forkMoves - forkStep) }
}

extension Glyphs {
    /// One piece of the tree's connecting lines, three columns wide.
    package func stem(_ stem: BranchRow.Stem) -> String {
        switch (stem, self) {
        case (.none, _): "   "
        case (.through, .unicode): "│  "
        case (.fork, .unicode): "├─ "
        case (.last, .unicode): "└─ "
        case (.through, _): "|  "
        case (.fork, _): "|- "
        case (.last, _): "`- "
        }
    }
}

/// One row of the tree of branches.
package struct BranchRow: Hashable, Sendable {
    package let id: BranchID
    /// The lines that lead to it, such as `│ └ `.
    package let stem: [Stem]

    package enum Stem: Hashable, Sendable { case none, through, fork, last }

    /// All branches in tree order: each after the one it forked from, siblings ordered by fork.
    package static func all(_ history: History) -> [BranchRow] {
        var rows: [BranchRow] = []
        func add(_ branch: Branch, _ stem: [Stem]) {
            rows.append(BranchRow(id: branch.id, stem: stem))
            let children = history.branches.filter { history.treeParent(of: $0) == branch.id }
                .sorted { ($0.forkMoves, $0.id) < ($1.forkMoves, $1.id) }
            let above = stem.map { $0 == .fork || $0 == .through ? Stem.through : .none }
            for child in children {
                add(child, above + [child.id == children.last?.id ? .last : .fork])
            }
        }
        for branch in history.branches where branch.parent == nil { add(branch, []) }
        return rows
    }
}

extension History {
    /// The branch that `branch` hangs from in the tree. That is its parent, unless it forks earlier
    /// than the parent does: then it is the nearest ancestor that had already begun by then.
    func treeParent(of branch: Branch) -> BranchID? {
        var ancestor = branch.parent.flatMap(self.branch)
        while let here = ancestor, branch.forkMoves < here.forkMoves {
            ancestor = here.parent.flatMap(self.branch)
        }
        return ancestor?.id
    }
}
