import RaftSim

/// The index axis that all logs share: which indices each column of the grid shows.
///
/// Cells get narrower first. Entries are folded only if one column each is too much, and a fold
/// never crosses a point where any log changes its term or state. If even those pieces do not fit,
/// the oldest are elided. The cost depends on the width, not on the length of the logs.
struct LogAxis {
    struct Column: Hashable {
        enum Kind {
            /// One entry, or several that are alike in every log.
            case entries
            /// Indices that no log holds, because they are compacted or not known.
            case gap
            case elided
        }

        let indices: ClosedRange<LogIndex>
        var kind = Kind.entries
        /// Including the blank after a cell.
        var width: Int
        var x = 0

        /// Whether it is one entry with room for more than a digit.
        var isCell: Bool { kind == .entries && indices.count == 1 && width > 1 }
        /// The column after its last visible one.
        var end: Int { x + width - (isCell && width > 3 ? 1 : 0) }
    }

    /// What the axis must show.
    struct Needs {
        let logs: [NodeLog]
        /// The last indices of the snapshots in flight.
        var snapshots: [LogIndex] = []
        /// The entry that keeps a cell of its own, with its neighbors.
        var focus: LogIndex?
        /// The highest index to keep a cell for, even if no log is that long now.
        var reserved: LogIndex = 0
    }

    private(set) var columns: [Column]
    let start: Int
    /// The highest index shown. One more slot after it has room for the nextIndex marker.
    let last: LogIndex

    private static let cell = 4
    private static let slot = 1

    /// - Parameters:
    ///   - preferredWidth: the width that leaves the wires their preferred width.
    ///   - maxWidth: the width that leaves them their usual width.
    ///   - reserve: what the wires give up beyond that, if cells can then stay three wide.
    ///   - isTall: whether a cell has a second line for its command.
    init(
        _ needs: Needs, from start: Int, preferredWidth: Int, maxWidth: Int, reserve: Int,
        isTall: Bool
    ) {
        self.start = start
        last = (needs.logs.map(\.last) + needs.snapshots + [needs.reserved]).max() ?? 0
        let (preferredWidth, maxWidth) = (
            preferredWidth - LogAxis.slot, max(1, maxWidth - LogAxis.slot)
        )
        let pieces = LogAxis.pieces(needs, cuts: [])
        let roomy = (isTall ? [8, 6, 5, 4] : [10, 8, 5, 4]).flatMap {
            [($0, 24, preferredWidth), ($0, 12, preferredWidth)]
        }
        // On a page, the commands matter more than the length of the wires.
        let named = needs.reserved > 0 && !isTall ? [roomy[0], (9, 12, maxWidth)] : []
        let narrow = [
            (4, 12, maxWidth), (3, 12, maxWidth), (3, 6, maxWidth + reserve), (2, 6, maxWidth),
        ]
        columns =
            (named + roomy + narrow).lazy.compactMap { LogAxis.cells(pieces, $0, gaps: $1, in: $2) }
            .first
            ?? LogAxis.mixed(needs, last: last, in: maxWidth)
            ?? LogAxis.cells(pieces, 1, gaps: 6, in: maxWidth)
            ?? LogAxis.cells(pieces, 1, gaps: 0, in: maxWidth)
            ?? LogAxis.folded(needs, last: last, in: maxWidth)
        var x = start
        for position in columns.indices {
            columns[position].x = x
            x += columns[position].width
        }
    }

    /// The screen column after the grid.
    var end: Int { (columns.last.map { $0.x + $0.width } ?? start) + LogAxis.slot }

    func column(of index: LogIndex) -> Column? {
        let position = columns.partitioningIndex { $0.indices.upperBound >= index }
        return index > 0 && position < columns.count ? columns[position] : nil
    }

    /// The screen column at which an entry starts.
    func left(of index: LogIndex) -> Int {
        guard let column = column(of: index) else { return index > 0 ? end - LogAxis.slot : start }
        return column.x + (index - column.indices.lowerBound) * column.width / column.indices.count
    }

    /// The screen column after an entry; `start` for index 0.
    func right(of index: LogIndex) -> Int {
        guard let column = column(of: index), column.isCell else { return left(of: index + 1) }
        return column.end
    }

    func middle(of index: LogIndex) -> Int {
        left(of: index) + max(0, right(of: index) - left(of: index) - 1) / 2
    }

    /// The entry in a screen column; in a fold, the one at that fraction of it.
    func index(at x: Int) -> LogIndex? {
        guard let column = columns.last(where: { $0.x <= x }), x < column.x + column.width else {
            return nil
        }
        let count = column.indices.count
        return column.indices.lowerBound + max(0, (x - column.x + 1) * count / column.width - 1)
    }

    // MARK: Choosing the columns

    /// Cuts the indices where a log or snapshot starts or ends, and after each of `cuts`.
    private static func pieces(_ needs: Needs, cuts: [LogIndex]) -> [Column] {
        var held = Array(Set(needs.logs.compactMap(\.knownRange)))
        let longest = needs.logs.map(\.last).max() ?? 0
        if needs.reserved > longest { held.append(longest + 1...needs.reserved) }
        var ends = Set(needs.logs.map(\.compacted) + needs.snapshots + [0])
        for range in held { ends.formUnion([range.lowerBound - 1, range.upperBound]) }
        let last = ends.max() ?? 0
        let sorted = ends.union(cuts.filter { $0 > 0 && $0 < last }).sorted()
        return zip(sorted, sorted.dropFirst()).map { before, end in
            let isHeld = held.contains { $0.contains(end) }
            return Column(indices: before + 1...end, kind: isHeld ? .entries : .gap, width: 1)
        }
    }

    /// A gap is as wide as its entries would be, but at most `limit` or the width of its indices.
    private static func width(ofGap gap: ClosedRange<LogIndex>, pitch: Int, limit: Int) -> Int {
        let label = String(gap.lowerBound).count + String(gap.upperBound).count + 2
        return limit == 0 ? 1 : min(gap.count * pitch, max(limit, label))
    }

    /// One column for each entry, all `pitch` wide except those in `wide`; nil if they do not fit.
    private static func cells(
        _ pieces: [Column], _ pitch: Int, gaps: Int, in room: Int, wide: Set<LogIndex> = []
    ) -> [Column]? {
        var needed = wide.count * (cell - pitch)
        for piece in pieces {
            needed +=
                piece.kind == .gap
                ? width(ofGap: piece.indices, pitch: pitch, limit: gaps)
                : piece.indices.count * pitch
        }
        guard needed <= room else { return nil }
        return pieces.flatMap { piece -> [Column] in
            guard piece.kind == .entries else {
                let width = width(ofGap: piece.indices, pitch: pitch, limit: gaps)
                return [Column(indices: piece.indices, kind: .gap, width: width)]
            }
            return piece.indices.map {
                Column(indices: $0...$0, width: wide.contains($0) ? cell : pitch)
            }
        }
    }

    /// The entries that keep full cells among narrow ones: the newest, and those at the focus.
    private static func wide(_ needs: Needs, last: LogIndex, newest: Int) -> Set<LogIndex> {
        let near = needs.focus.map { [$0 - 1, $0, $0 + 1] } ?? []
        return Set(Array(last - newest + 1..<last + 1) + near).filter { index in
            needs.logs.contains { $0.knownRange?.contains(index) == true }
        }
    }

    private static func newest(in room: Int) -> Int { min(max(4, room / 12), room / (2 * cell)) }

    private static func mixed(_ needs: Needs, last: LogIndex, in room: Int) -> [Column]? {
        let wide = wide(needs, last: last, newest: newest(in: room))
        return cells(pieces(needs, cuts: []), 1, gaps: 6, in: room, wide: wide)
    }

    private static func folded(_ needs: Needs, last: LogIndex, in room: Int) -> [Column] {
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
        func columns(newest: Int) -> [Column] {
            let wide = wide(needs, last: last, newest: newest)
            return pieces(needs, cuts: cuts + wide.flatMap { [$0 - 1, $0] }).map { piece in
                var piece = piece
                if wide.contains(piece.indices.upperBound) { piece.width = cell }
                return piece
            }
        }
        for newest in [newest(in: room), 0] where exactFrom == 0 {
            let columns = columns(newest: newest)
            if total(columns) <= room { return stretched(columns, to: room) }
        }
        return elided(columns(newest: newest(in: room)), to: room, needs.focus, upTo: exactFrom)
    }

    private static func total(_ columns: [Column]) -> Int { columns.reduce(0) { $0 + $1.width } }

    /// Shares out the spare width: first for the indices of gaps, then by the number of entries.
    private static func stretched(_ columns: [Column], to room: Int) -> [Column] {
        var columns = columns
        var spare = room - total(columns)
        for position in columns.indices where columns[position].kind == .gap {
            let extra = width(ofGap: columns[position].indices, pitch: 1, limit: 8) - 1
            let given = min(extra, spare / 2)
            columns[position].width += given
            spare -= given
        }
        let folds = columns.indices.filter {
            columns[$0].kind == .entries && columns[$0].indices.count > 1
        }
        let counts = columns.map(\.indices.count)
        for _ in 0..<spare {
            guard var best = folds.first else { break }
            for position in folds
            where counts[position] * columns[best].width > counts[best] * columns[position].width {
                best = position
            }
            guard columns[best].width < counts[best] else { break }
            columns[best].width += 1
        }
        return columns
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
}
