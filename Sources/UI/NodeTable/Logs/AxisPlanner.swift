import Narrators
import RaftCore
import RaftSim
import Scenes
import TerminalUI

/// Chooses the columns of a `LogAxis`. Every entry gets a cell before any gets its command:
///
/// 1. Each entry has a narrow cell, and the compacted range has room for its numbers.
/// 2. If that doesn't fit, the oldest entries are folded, except those that the moment is about.
/// 3. If nothing is folded, what is left names the compacted range, and then widens cells.
///
/// Its cost depends on the width, not on the length of the logs.
struct AxisPlanner {
    typealias Column = LogAxis.Column

    private let contents: AxisContents
    private let room: LogAxis.Room
    /// The runs of indices that some log holds, oldest first.
    private let held: [ClosedRange<LogIndex>]
    /// The last index of each different compacted range, lowest first.
    private let compactedEnds: [LogIndex]

    /// A compacted range of up to this many entries, such as TinyKV's first five, gets its name
    /// only after the entries have got their commands.
    private static let fewCompacted = 5
    /// A page that names more entries than this is not about their commands.
    private static let mostNamed = 4

    init(contents: AxisContents, room: LogAxis.Room) {
        self.contents = contents
        self.room = room
        held = contents.pieces.filter { $0.kind == .cell }.map(\.indices)
        compactedEnds = Set(contents.logs.map(\.compacted)).filter { $0 > 0 }.sorted()
    }

    var columns: [Column] {
        guard contents.last > 0 else { return [] }
        let essential: [Column] = cells(for: essentialEntries)
        // The essential entries may take some of the margin.
        let needed: Int = min(width(of: essential), room.utmost)
        let limit: Int = max(room.usual, needed)
        let wanted: [Column] = cells(for: essentialEntries + sparedEntries + newestEntries)
        let columns: [Column] = fitting(spellingOutWrite(wanted, essential.count, limit), in: limit)
        return columns.contains { $0.kind == .fold } ? columns : widened(columns)
    }

    // MARK: Which entries get cells, the most important first

    private var essentialEntries: [LogIndex?] {
        let interest = contents.interest
        return [
            interest.selected, interest.nextToCommit, interest.conflicting.min(),
            held.last?.upperBound,
        ]
    }

    private var sparedEntries: [LogIndex?] {
        let interest = contents.interest
        let named: [LogIndex] = interest.named.map { [$0.lowerBound, $0.upperBound] } ?? []
        let neighbors: [LogIndex] = interest.selected.map { [$0 - 1, $0 + 1] } ?? []
        let others: [LogIndex] = interest.probed + named + interest.conflicting + neighbors
        return [interest.latestWrite] + others
    }

    /// No more of each run than could fit.
    private var newestEntries: [LogIndex?] {
        held.flatMap { $0.suffix(room.usual / ColumnWidth.narrowCell) }.reversed()
    }

    private func cells(for entries: [LogIndex?]) -> [Column] {
        entries.compactMap(\.self).uniqued().filter { isHeld($0...$0) }.map(narrowCell)
    }

    /// Gives the user's latest write its command, unless that would fold an essential entry.
    private func spellingOutWrite(_ cells: [Column], _ essentialCount: Int, _ limit: Int)
        -> [Column]
    {
        guard let index = contents.interest.latestWrite,
            let position = cells.firstIndex(where: { $0.indices.contains(index) })
        else { return cells }
        var spelled: [Column] = cells
        spelled[position].width = wideWidth(at: index)
        let kept = Array(spelled.prefix(max(essentialCount, position + 1)))
        return width(of: kept) <= limit ? spelled : cells
    }

    /// The columns with as many of the first cells as fit.
    private func fitting(_ cells: [Column], in limit: Int) -> [Column] {
        let all: [Column] = columns(around: cells)
        guard all.width > limit else { return all }
        let count: Int = cells.indices.partitioningIndex { width(of: Array(cells[...$0])) > limit }
        return columns(around: Array(cells.prefix(count)))
    }

    // MARK: The columns between the cells

    private func width(of cells: [Column]) -> Int { columns(around: cells).width }

    private func columns(around cells: [Column]) -> [Column] {
        var columns: [Column] = []
        var next: LogIndex = 1
        for cell in cells.sorted(by: { $0.indices.lowerBound < $1.indices.lowerBound }) {
            let index: LogIndex = cell.indices.lowerBound
            if next < index { columns.append(column(for: next...index - 1)) }
            columns.append(cell)
            next = index + 1
        }
        if next <= contents.last { columns.append(column(for: next...contents.last)) }

        var plan = ColumnBudget(columns, room: .max)
        for end in compactedEnds {
            // Where the range ends inside a fold, that fold's mark follows its numbers.
            let isInsideFold: Bool = !columns.contains { $0.indices.upperBound == end }
            let mark: Int = isInsideFold ? LogRow.foldMarkWidth : 0
            plan.widen(1...end, to: ColumnWidth.ofLabel(1...end) + mark)
        }
        // The oldest fold is the longest, so it says which entries it stands for.
        if let oldest = columns.first, oldest.kind == .fold {
            plan.widen(oldest.indices, to: ColumnWidth.ofLabel(oldest.indices))
        }
        return plan.columns
    }

    /// One column for indices that have asked for no cell. Folding a single entry saves nothing.
    private func column(for indices: ClosedRange<LogIndex>) -> Column {
        let hasEntries: Bool = isHeld(indices)
        if hasEntries, indices.count == 1 { return narrowCell(at: indices.lowerBound) }
        return Column(
            indices: indices, kind: hasEntries ? .fold : .gap, width: ColumnWidth.narrowCell)
    }

    private func isHeld(_ indices: ClosedRange<LogIndex>) -> Bool {
        held.contains { $0.overlaps(indices) }
    }

    private func narrowCell(at index: LogIndex) -> Column {
        Column(indices: index...index, width: contents.termWidth(at: index))
    }

    // MARK: What is left

    private func widened(_ columns: [Column]) -> [Column] {
        // On a lesson's page, the commands matter more than the length of the wires.
        let isPage: Bool = contents.reservation.lastIndex > 0
        var plan = ColumnBudget(columns, room: isPage ? room.usual : room.modest)
        for end in compactedEnds where end > Self.fewCompacted { name(1...end, &plan) }
        let interest = contents.interest
        for case let index? in [interest.selected, interest.conflicting.min()] {
            plan.widenCell(at: index, to: wideWidth(at: index))
        }
        for index in interest.named.map({ Array($0.suffix(Self.mostNamed).reversed()) }) ?? [] {
            plan.widenCell(at: index, to: wideWidth(at: index))
        }
        // A narrow cell of one line has no key, so the writes come before the no-ops.
        if !contents.isTall,
            !plan.widenCells(to: { contents.isNoOp(at: $0) ? 0 : wideWidth(at: $0) })
        {
            return plan.columns
        }
        guard plan.widenCells(to: wideWidth) else { return plan.columns }
        for end in compactedEnds { name(1...end, &plan) }
        for gap in columns where gap.kind == .gap {
            plan.widen(gap.indices, to: ColumnWidth.ofLabel(gap.indices))
        }
        return plan.columns
    }

    private func wideWidth(at index: LogIndex) -> Int {
        max(room.wideCell, contents.commandWidth(at: index), contents.termWidth(at: index))
    }

    private func name(_ compacted: ClosedRange<LogIndex>, _ plan: inout ColumnBudget) {
        let range: String = compacted.text(.ascii)
        let name: String =
            contents.isTall ? contents.l10n.compactedWord : contents.l10n.name(ofCompacted: range)
        plan.widen(compacted, to: TextMetrics.width(name) + ColumnWidth.sides)
    }
}
