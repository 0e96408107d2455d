import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Chooses the columns of a `LogAxis`: it starts with the least that is true, and gives out the
/// rest of the width in the order of `columns`.
///
/// The plan doesn't depend on how far an entry is replicated, committed or applied, so the cells
/// hold still meanwhile. Its cost depends on the width, not on the length of the logs.
struct AxisPlanner {
    typealias Column = LogAxis.Column

    let contents: AxisContents
    let room: Int

    /// A compacted range of up to this many entries, such as TinyKV's first five, gets its name
    /// only after the entries have got their commands.
    private static let fewCompacted = 5

    /// The most important need comes first.
    var columns: [Column] {
        guard contents.last > 0 else { return [] }
        var plan = unfolded ?? folded
        // Every term and the compacted indices can be read.
        plan.widenEach { _ in contents.termDigits + 1 }
        for range in compactedRanges { plan.widen(range, to: ColumnWidth.ofLabel(range)) }
        plan.widenEach { _ in ColumnWidth.cell }
        // The entries that the moment is about have their commands, and the folds their counts.
        giveKeyCommands(&plan)
        plan.widenEach(to: countWidth)
        // Compaction and snapshots have their labels. Cells above a card add to its width.
        if let start = contents.cardStart, start > 1 {
            // The receiver's old data goes below its short log.
            plan.giveCell(to: start, width: contents.commandWidth(at: start))
            plan.widen(1...start, to: "data: x=1 ".count)
        }
        for range in compactedRanges where range.count > Self.fewCompacted { name(range, &plan) }
        if let start = contents.cardStart, start < contents.last {
            plan.giveCells(after: max(start, lastCompacted), width: contents.commandWidth)
            plan.widen(
                start + 1...contents.last, to: SnapshotCard.preferredWidth + 1, acceptsLess: true)
        }
        // As many entries as possible have their commands, and then at least a cell.
        let hasAllCommands = plan.giveCells(width: contents.commandWidth)
        plan.giveCells { _ in ColumnWidth.cell }
        for range in compactedRanges { name(range, &plan) }
        return hasAllCommands && contents.interest.includesAll ? padded(plan) : plan.columns
    }

    // MARK: Where the plan starts

    /// A bare cell for every entry; nil if folds are the better use of the room.
    private var unfolded: ColumnBudget? {
        guard let bare = contents.cells(of: ColumnWidth.cell, in: room) else { return nil }
        if contents.interest.includesAll, contents.cardStart == nil { return bare }
        var trial = bare
        // A probe that walks back through folds would move the cells at every step.
        if contents.isUnderRepair, contents.cardStart == nil, giveKeyCommands(&trial) {
            return bare
        }
        return trial.giveCells(width: contents.commandWidth) ? bare : nil
    }

    /// The fewest columns in which no log changes its term, with cells for the entries of interest.
    private var folded: ColumnBudget {
        let pinned = pinned
        let (termEnds, lastInexact) = termEnds
        let moving = contents.movingEnds
        let cuts = termEnds + contents.restingEnds + pinned.flatMap { [$0 - 1, $0] }
        func isPinned(_ column: Column) -> Bool {
            column.kind == .entries && pinned.contains(column.indices.upperBound)
        }
        var columns = contents.pieces(cutAfter: cuts)
        for (position, column) in columns.enumerated() {
            columns[position].width =
                isPinned(column) ? ColumnWidth.cell : column.cuts(among: moving).count + 1
        }
        var plan = ColumnBudget(columns, room: room)
        plan.elide(through: lastInexact, except: isPinned)
        return plan
    }

    /// The entries that come out of their folds, as many as leave room for a `…` between them.
    private var pinned: [LogIndex] {
        let interest = contents.interest
        let selected: [LogIndex] = interest.selected.map { [$0, $0 - 1, $0 + 1] } ?? []
        let named: [LogIndex] = interest.named.map { [$0.lowerBound, $0.upperBound] } ?? []
        let all = selected + interest.probed + named + interest.conflicting + [contents.last]
        let fitting = (room - 1) / (ColumnWidth.cell + 1)
        return Array(all.filter { (1...contents.last).contains($0) }.uniqued().prefix(fitting))
    }

    /// Where some log changes its term. No more are looked up than could be drawn, so those up to
    /// `lastInexact` are incomplete.
    private var termEnds: (ends: [LogIndex], lastInexact: LogIndex) {
        var seen: Set<[Int]> = []
        var (all, lastInexact): ([LogIndex], LogIndex) = ([], 0)
        for log in contents.logs {
            // Logs with the same bounds and last digest are equal, as most are.
            let digest = Int(truncatingIfNeeded: log.status.log?.lastDigest ?? 0)
            guard seen.insert([log.compacted, log.last, digest]).inserted else { continue }
            let ends = log.termEnds(limit: room + 1)
            all += ends
            if ends.count > room { lastInexact = max(lastInexact, ends[room]) }
        }
        return (all, lastInexact)
    }

    // MARK: What the columns want

    /// Gives their commands to the selected entry, the conflicting ones and the newest one.
    /// - Returns: whether all have got them.
    @discardableResult
    private func giveKeyCommands(_ plan: inout ColumnBudget) -> Bool {
        let interest = contents.interest
        let indices =
            [interest.selected].compactMap(\.self) + interest.conflicting + [contents.last]
        return indices.filter { !plan.giveCell(to: $0, width: contents.commandWidth(at: $0)) }
            .isEmpty
    }

    /// The width at which a fold shows its count, and its heading its indices.
    private func countWidth(of column: Column) -> Int {
        guard column.indices.count > 1, column.kind == .entries else { return 0 }
        // A snapshot is about to replace these entries.
        if contents.cardStart != nil, column.indices.upperBound <= lastCompacted { return 0 }
        let term = contents.isTall ? 0 : "t ".count + contents.termDigits
        let count = "x\(column.indices.count) ".count
        return max(term + count, ColumnWidth.ofLabel(column.indices))
    }

    private var lastCompacted: LogIndex { compactedRanges.last?.upperBound ?? 0 }

    /// The shortest first.
    private var compactedRanges: [ClosedRange<LogIndex>] {
        Set(contents.logs.map(\.compacted)).filter { $0 > 0 }.sorted().map { 1...$0 }
    }

    private func name(_ compacted: ClosedRange<LogIndex>, _ plan: inout ColumnBudget) {
        let name = LogGrid.name(ofCompacted: compacted.text(.ascii), contents.l10n)
        plan.widen(compacted, to: TextMetrics.width(name) + 1)
    }

    /// A class reads a lesson from afar, so its cells get some air if all of them can.
    private func padded(_ plan: ColumnBudget) -> [Column] {
        var roomy = plan
        return roomy.widenEach { $0.width + ColumnWidth.brackets } ? roomy.columns : plan.columns
    }
}
