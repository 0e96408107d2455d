import Narrators
import RaftSim
import TerminalUI

/// The tree of branches: where each one forked, how long it is, and its first input.
struct BranchesView: View, ModelLocalizing {
    @Shared var model: Model
    let selected: BranchID

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let rows = BranchRow.all(model.history)
        let size = Size(
            width: min(rect.width - 4, 104), height: min(rect.height - 4, max(8, rows.count + 5)))
        let box = rect.centered(size)
        let inside = buffer.drawPopup(say("branches.title"), note: "\(rows.count)", in: box)
        let columns = Columns(width: inside.width, l10n: l10n)
        columns.renderTitles(in: inside.row(0), on: &buffer)
        let list = inside.dropFirst(rows: 1).dropLast(rows: 2)
        let index = rows.firstIndex { $0.id == selected } ?? 0
        let first = max(0, min(index - list.height / 2, rows.count - list.height))
        for (number, row) in rows.dropFirst(first).prefix(list.height).enumerated() {
            render(row, columns, in: list.row(number), on: &buffer)
        }
        StyledLine(keyHints: [
            ("enter", say("branches.goesThere")), ("r", say("branches.renames")),
            ("x", say("branches.prunes")), ("=", say("branches.compares")),
            ("esc", say("branches.closes")),
        ]).render(in: inside.row(inside.height - 1), on: &buffer)
        buffer.overlay(box, style: .menu, replacing: false)
    }

    /// How wide the columns are.
    private struct Columns {
        let width: Int
        let l10n: Localizer
        static let left = 8
        static let length = 8
        static let inputs = 8
        static let time = 10

        var isWide: Bool { width >= 70 }
        var name: Int { min(40, max(16, width * 2 / 5)) }

        func renderTitles(in rect: Rect, on buffer: inout ScreenBuffer) {
            var pen = TableRowWriter(rect)
            pen.put("   " + l10n.say("branches.branch"), name + 3, .textDim, on: &buffer)
            pen.right(l10n.say("branches.leftAt"), Columns.left, .textDim, on: &buffer)
            pen.right(l10n.say("branches.steps"), Columns.length, .textDim, on: &buffer)
            pen.right(l10n.say("branches.inputs"), Columns.inputs, .textDim, on: &buffer)
            if isWide {
                pen.right(l10n.say("branches.until"), Columns.time, .textDim, on: &buffer)
            }
            pen.put("  " + l10n.say("branches.beginsWith"), pen.remaining, .textDim, on: &buffer)
        }
    }

    private func render(
        _ row: BranchRow, _ columns: Columns, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let history = model.history
        guard let branch = history.branch(row.id) else { return }
        let isHere = branch.id == history.current
        let glyphs = buffer.glyphs
        var pen = TableRowWriter(rect)
        pen.put(row.id == selected ? "\(glyphs.now)" : "", 2, .cursor, .bold, on: &buffer)
        let marker = isHere ? "\(glyphs.mark) " : ""
        let stem = row.stem.map { glyphs.stem($0) }.joined()
        pen.put(
            " \(stem)\(marker)\(branch.name)\(isHere ? " \(say("screen.isHere"))" : "")",
            columns.name + 1,
            branch.parent == nil ? .branchMain : .branchOther, isHere ? .bold : [], on: &buffer)
        let left = branch.parent == nil ? "" : String(branch.forkStep)
        pen.right(left, Columns.left, .text, on: &buffer)
        let own = branch.tip.steps - branch.forkStep
        pen.right(String(own), Columns.length, .text, on: &buffer)
        pen.right(String(branch.ownActions), Columns.inputs, .text, on: &buffer)
        if columns.isWide {
            pen.right(l10n.time(branch.tip.time), Columns.time, .text, on: &buffer)
        }
        pen.skip(2)
        let first = branch.ownJournal.first
        pen.put(first.map { "\($0.input)" } ?? "", pen.remaining, .textDim, on: &buffer)
        if row.id == selected { buffer.overlay(rect, style: .selection) }
    }
}

extension Branch {
    /// The inputs since the branch forked from its parent.
    var ownJournal: ArraySlice<JournalEntry> { journal.dropFirst(forkMoves - forkStep) }
}

extension Glyphs {
    /// One piece of the tree's connecting lines, three columns wide.
    func stem(_ stem: BranchRow.Stem) -> String {
        switch (stem, self) {
        case (.none, _): "   "
        case (.through, .unicode): "│  "
        case (.fork, .unicode): "├─ "
        case (.last, .unicode): "└─ "
        case (.through, .ascii): "|  "
        case (.fork, .ascii): "|- "
        case (.last, .ascii): "`- "
        }
    }
}

/// One row of the tree of branches.
struct BranchRow: Hashable, Sendable {
    let id: BranchID
    /// The lines that lead to it, such as `│ └ `.
    let stem: [Stem]

    enum Stem: Hashable, Sendable { case none, through, fork, last }

    /// All branches in tree order: each after the one it forked from, siblings ordered by fork.
    static func all(_ history: History) -> [BranchRow] {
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

    /// The first name of the form `prefix-N` that no branch has.
    func unusedBranchName(_ prefix: String, from first: Int) -> String {
        var number = first
        while branch(named: "\(prefix)-\(number)") != nil { number += 1 }
        return "\(prefix)-\(number)"
    }
}
