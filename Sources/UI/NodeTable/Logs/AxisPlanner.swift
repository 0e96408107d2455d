import RaftSim

/// Chooses the columns of a `LogAxis`.
///
/// Every entry has a cell with its command if there is room. Otherwise the older entries lose their
/// commands, and then are folded. A fold never crosses a point where any log changes its term or
/// state. If even those pieces do not fit, the oldest are elided. The cost depends on the width,
/// not on the length of the logs.
struct AxisPlanner {
    typealias Column = LogAxis.Column

    /// The highest index shown.
    let last: LogIndex
    private let needs: LogAxis.Needs
    /// Whether a cell has a second line for its command.
    private let isTall: Bool

    /// Widths, each including the blank after a column.
    private enum Width {
        /// `t1`, with room for a bracket.
        static let cell = 4
        /// `t1 compact`. A longer command would crowd out its neighbors.
        static let longestCell = 12
        /// `t1 ×40`.
        static let fold = 8
        /// `1–42`.
        static let narrowGap = 6
        static let gap = 12
        /// `1–42 compacted`, or the data below it.
        static let labeledRange = 17
        static let wideGap = 24
    }

    /// Logs with this many changes of term are about those changes, which narrow cells show best.
    private static let manyTermChanges = 3

    init(_ needs: LogAxis.Needs, isTall: Bool) {
        self.needs = needs
        self.isTall = isTall
        last = (needs.logs.map(\.last) + needs.snapshots + [needs.reserved]).max() ?? 0
    }

    /// See `LogAxis.init` for the widths.
    func columns(preferredWidth: Int, maxWidth: Int, reserve: Int) -> [Column] {
        let pieces: [Column] = pieces(cuts: [])
        let options: [CellOption] =
            isPage
            ? pageOptions(preferredWidth, maxWidth) : commandOptions(preferredWidth, maxWidth)
        if var columns = options.lazy.compactMap({ cells(pieces, $0) }).first {
            // A page keeps the cells that its lesson has reserved.
            if isPage {
                widenForCard(&columns, in: maxWidth)
                if needs.prefersCommands, !isTall { widenForCommands(&columns, in: maxWidth) }
            } else {
                widen(&columns, to: maxWidth)
            }
            return columns
        }
        let narrow = narrowOptions(maxWidth, reserve).lazy.compactMap { cells(pieces, $0) }
        return narrow.first ?? folded(in: maxWidth)
    }

    private var isPage: Bool { needs.reserved > 0 }

    // MARK: A cell for each entry

    private typealias CellOption = (pitch: Int, gap: Int, room: Int)

    /// The pitches at which a short command such as `x=1` fits: generously, and just.
    private var commandPitches: [Int] { isTall ? [8, 6] : [10, 8] }

    private func commandOptions(_ preferred: Int, _ most: Int) -> [CellOption] {
        let roomy: [CellOption] = commandPitches.flatMap {
            [($0, Width.wideGap, preferred), ($0, Width.gap, preferred)]
        }
        // What the narrowest cells must leave for the newest command.
        let extra: Int = commandPitches[1] - Width.cell
        return (needs.cardStart == nil ? roomy : []) + [(Width.cell, Width.narrowGap, most - extra)]
    }

    private func pageOptions(_ preferred: Int, _ most: Int) -> [CellOption] {
        let roomy: [CellOption] = (commandPitches + [Width.cell + 1, Width.cell]).flatMap {
            [($0, Width.wideGap, preferred), ($0, Width.gap, preferred)]
        }
        if needs.prefersCommands {
            let pitches = (commandPitches[1]...commandPitches[0] + 2).reversed()
            let widest: [CellOption] = pitches.map { ($0, Width.narrowGap, most) }
            return widest + roomy + [(Width.cell, Width.narrowGap, most)]
        }
        // The commands matter more than the length of the wires.
        return isTall ? roomy : [roomy[0], (commandPitches[1] + 1, Width.gap, most)] + roomy
    }

    private func narrowOptions(_ most: Int, _ reserve: Int) -> [CellOption] {
        let changes = Set(needs.logs.flatMap { $0.termEnds(limit: Self.manyTermChanges) })
        let isWanted: Bool = needs.prefersCells || changes.count >= Self.manyTermChanges
        guard isPage || isWanted && needs.cardStart == nil else { return [] }
        let options: [CellOption] = [
            (Width.cell, Width.gap, most), (3, Width.gap, most),
            (3, Width.narrowGap, most + reserve), (2, Width.narrowGap, most),
        ]
        // Without a blank between them, two terms would read as one number.
        return options.filter { $0.pitch > termDigits }
    }

    private var termDigits: Int { String(needs.logs.map { $0.term(at: $0.last) }.max() ?? 0).count }

    /// Cuts the indices where a log or snapshot starts or ends, and after each of `cuts`.
    private func pieces(cuts: [LogIndex]) -> [Column] {
        var held = Array(Set(needs.logs.compactMap(\.knownRange)))
        let longest = needs.logs.map(\.last).max() ?? 0
        if needs.reserved > longest { held.append(longest + 1...needs.reserved) }
        var ends = Set(needs.logs.map(\.compacted) + needs.snapshots + [0])
        for range in held { ends.formUnion([range.lowerBound - 1, range.upperBound]) }
        let inner: [LogIndex] = cuts.filter { cut in held.contains { $0.contains(cut) } }
        let sorted = ends.union(inner).sorted()
        return zip(sorted, sorted.dropFirst()).map { before, end in
            let isHeld = held.contains { $0.contains(end) }
            return Column(indices: before + 1...end, kind: isHeld ? .entries : .gap, width: 1)
        }
    }

    /// A gap is as wide as its entries would be, but at most `limit` or the width of its indices.
    private func width(ofGap gap: ClosedRange<LogIndex>, pitch: Int, limit: Int) -> Int {
        let label = String(gap.lowerBound).count + String(gap.upperBound).count + 2
        return min(gap.count * pitch, max(limit, label))
    }

    /// One column for each entry, all equally wide; nil if they do not fit.
    private func cells(_ pieces: [Column], _ option: CellOption) -> [Column]? {
        let widths: [Int] = pieces.map {
            $0.kind == .gap
                ? width(ofGap: $0.indices, pitch: option.pitch, limit: option.gap)
                : $0.indices.count * option.pitch
        }
        guard widths.reduce(0, +) <= option.room else { return nil }
        return zip(pieces, widths).flatMap { piece, width -> [Column] in
            piece.kind == .gap
                ? [Column(indices: piece.indices, kind: .gap, width: width)]
                : piece.indices.map { Column(indices: $0...$0, width: option.pitch) }
        }
    }

    // MARK: Folding

    private func folded(in room: Int) -> [Column] {
        // Logs with the same bounds and last digest are equal, as most are.
        var seen: Set<[Int]> = []
        var cuts = needs.logs.flatMap(\.stateEnds)
        var exactFrom = 0
        for log in needs.logs {
            let key = [
                log.compacted, log.last, Int(truncatingIfNeeded: log.status.log?.lastDigest ?? 0),
            ]
            guard seen.insert(key).inserted else { continue }
            let ends = log.termEnds(limit: room + 1)
            cuts += ends
            if ends.count > room { exactFrom = max(exactFrom, ends[room]) }
        }
        let newest: Int = newestCells(in: room)
        for count in [newest, 0] where exactFrom == 0 {
            var columns: [Column] = pieces(cuts: cuts, keepingNewest: count)
            guard Self.total(columns) <= room else { continue }
            widen(&columns, to: room)
            return columns
        }
        return Self.elided(
            pieces(cuts: cuts, keepingNewest: newest), to: room, needs.focus, upTo: exactFrom)
    }

    /// How many of the newest entries stay outside the folds. It doesn't depend on their state, so
    /// that the cells stay in place while those entries are replicated.
    private func newestCells(in room: Int) -> Int {
        let withCommands: Int = (room - Width.wideGap) / commandPitches[1]
        return min(max(2, withCommands), room / (2 * Width.cell))
    }

    /// The pieces, each one column wide, except for the newest entries and those at the focus.
    private func pieces(cuts: [LogIndex], keepingNewest count: Int) -> [Column] {
        let near: [LogIndex] = needs.focus.map { [$0 - 1, $0, $0 + 1] } ?? []
        let kept = Set(Array(last - count + 1..<last + 1) + near)
        return pieces(cuts: cuts + kept.flatMap { [$0 - 1, $0] }).map { piece in
            let isCell: Bool = piece.kind == .entries && kept.contains(piece.indices.upperBound)
            return Column(indices: piece.indices, kind: piece.kind, width: isCell ? Width.cell : 1)
        }
    }

    /// Replaces the oldest pieces with `…` until the rest fits. The cells at the focus stay.
    /// - Parameter inexact: pieces up to this index may span several terms, and are always elided.
    private static func elided(
        _ columns: [Column], to room: Int, _ focus: LogIndex?, upTo inexact: LogIndex
    ) -> [Column] {
        var excess = total(columns) - room
        var result: [Column] = []
        for column in columns {
            let (first, last) = (column.indices.lowerBound, column.indices.upperBound)
            let isKept = column.isCell && focus.map { abs($0 - last) <= 1 } == true
            guard excess > 0 || last <= inexact, !isKept else {
                result.append(column)
                continue
            }
            let before = result.last?.kind == .elided ? result.removeLast() : nil
            excess -= column.width - (before == nil ? 1 : 0)
            result.append(
                Column(
                    indices: (before?.indices.lowerBound ?? first)...last, kind: .elided, width: 1))
        }
        return result
    }

    // MARK: Sharing out the spare width

    private static func total(_ columns: [Column]) -> Int { columns.reduce(0) { $0 + $1.width } }

    /// Gives the columns what they can use, the most important need first.
    private func widen(_ columns: inout [Column], to room: Int) {
        let digits: Int = termDigits
        grow(&columns, in: room) { _ in digits + 1 }
        grow(&columns, in: room) { _ in Width.cell }
        grow(&columns, in: room) {
            $0.kind == .gap
                ? width(ofGap: $0.indices, pitch: Width.cell, limit: Width.narrowGap) : 0
        }
        // The data of a snapshot's receiver goes below its short log.
        stretch(&columns, over: 0..<(needs.cardStart ?? 0), to: Width.fold, in: room)
        grow(&columns, in: room) {
            [last, needs.focus].contains($0.indices.lowerBound) ? commandWidth(of: $0, digits) : 0
        }
        widenForCard(&columns, in: room)
        grow(&columns, in: room) { $0.indices.count > 1 ? Width.fold : 0 }
        let compacted: LogIndex = needs.logs.map(\.compacted).max() ?? 0
        // A few compacted entries, such as TinyKV's first five, should not crowd out the commands.
        stretch(&columns, over: 0..<compacted, to: min(Width.labeledRange, 2 * compacted), in: room)
        // The newest entry is the one that most often has brackets.
        grow(&columns, in: room) {
            $0.indices.lowerBound == last && !isTall ? commandWidth(of: $0, digits) + "()".count : 0
        }
        grow(&columns, in: room) { commandWidth(of: $0, digits) }
        grow(&columns, in: room) { $0.isCell && $0.width > Width.cell ? commandPitches[1] : 0 }
        for position in columns.indices.reversed() where columns[position].indices.count > 1 {
            let indices: ClosedRange<LogIndex> = columns[position].indices
            let width: Int = min(Width.wideGap, indices.count * Width.cell)
            stretch(
                &columns, over: indices.lowerBound - 1..<indices.upperBound, to: width, in: room)
        }
    }

    /// Gives a page's cells room for a command in brackets, at the expense of the empty columns.
    private func widenForCommands(_ columns: inout [Column], in room: Int) {
        let lastUsed: LogIndex = (needs.logs.map(\.last) + needs.snapshots).max() ?? 0
        let pitch: Int = columns.last?.width ?? 0
        for position in columns.indices where columns[position].indices.lowerBound > lastUsed {
            columns[position].width = min(pitch, Width.cell)
        }
        let digits: Int = termDigits
        grow(&columns, in: room) { commandWidth(of: $0, digits) }
        grow(&columns, in: room) { commandWidth(of: $0, digits) + "()".count }
        grow(&columns, in: room) { $0.indices.lowerBound > lastUsed ? pitch : 0 }
    }

    private func widenForCard(_ columns: inout [Column], in room: Int) {
        guard let start = needs.cardStart, start < last else { return }
        stretch(&columns, over: start..<last, to: SnapshotCard.preferredWidth + 1, in: room)
    }

    /// The width at which a cell shows its command; 0 for other columns.
    private func commandWidth(of column: Column, _ termDigits: Int) -> Int {
        guard column.isCell, case let text = needs.commandWidth(column.indices.lowerBound), text > 0
        else { return 0 }
        guard !isTall else { return min(max(text + 1, commandPitches[1]), Width.longestCell) }
        let width: Int = "t ".count + termDigits + text + 1
        return width <= Width.longestCell ? width : 0
    }

    /// Widens each column, newest first, until one cannot have all the width that it wants.
    private func grow(_ columns: inout [Column], in room: Int, to wanted: (Column) -> Int) {
        var spare: Int = room - Self.total(columns)
        for position in columns.indices.reversed() where spare > 0 {
            let extra: Int = max(0, wanted(columns[position]) - columns[position].width)
            guard extra <= spare else { return }
            columns[position].width += extra
            spare -= extra
        }
    }

    /// Widens the longest piece after `span.lowerBound` and up to `span.upperBound`, until those
    /// pieces together have a width or the room is used up.
    private func stretch(
        _ columns: inout [Column], over span: Range<LogIndex>, to width: Int, in room: Int
    ) {
        let inside: [Int] = columns.indices.filter {
            span.contains(columns[$0].indices.lowerBound - 1)
        }
        let ranges: [Int] = inside.filter { !columns[$0].isCell }
        guard
            let longest = ranges.max(by: { columns[$0].indices.count < columns[$1].indices.count })
        else { return }
        let lacking: Int = width - Self.total(inside.map { columns[$0] })
        columns[longest].width += max(0, min(lacking, room - Self.total(columns)))
    }
}
