import RaftSim
import Scenes

/// Chooses the indices that get a column. The others are left out of all rows, and each run of them
/// is one gap. Room is given out in this order:
///
/// 1. The landmarks, the most important first. Only those up to a repair's may open a third gap.
/// 2. Whole gaps, the shortest first.
/// 3. Empty places, up to the next multiple of five. The log therefore grows in place until it has
///    filled them, and then jumps by a page.
/// 4. Older entries, from the right.
///
/// With room for 13 dense cells, and logs that part at entry 4 and end at 13 and 18:
///
///       3 4   13  15    18
///     … 1 1 … 1                 a stale leader
///     … 1 2 … 2 2 2 2 2 2       the leader
///
/// Its cost depends on the room, and not on the length of the logs.
struct ColumnChoice {
    /// A gap, or neighboring cells. Its `x` counts from the start of the grid.
    struct Piece {
        let indices: ClosedRange<LogIndex>
        let isGap: Bool
        var x: Int
        var width: Int
    }

    let cell: CellWidth
    private let contents: LogContents
    private let room: Int
    private let gapWidth: Int
    /// The least width of a compacted range.
    private let blockWidth: Int
    /// The runs of indices that have columns, oldest first.
    private var runs: [ClosedRange<LogIndex>] = []
    /// Whether every entry of every log has a column.
    private(set) var isWhole = false

    /// `…` with a blank on each side. At the left, and after a compacted range, it needs only one.
    static let usualGap = 3
    static let leftGap = 2
    static let tightGap = 1
    private static let mostUsualRuns = 3
    private static let pageLength = 5

    init(_ contents: LogContents, cell: CellWidth, room: Int, gapWidth: Int, blockWidth: Int) {
        self.contents = contents
        self.cell = cell
        self.room = room
        self.gapWidth = gapWidth
        self.blockWidth = blockWidth
        isWhole = take(contents.held)
        if !isWhole {
            takeLandmarks()
            takeWholeGaps()
            takeRestOfPage()
            takeOlderEntries()
        }
        takeEmptyPlaces()
    }

    /// How many landmarks up to some importance have no column.
    func missingLandmarks(upTo kind: LogLandmark.Kind) -> Int {
        contents.landmarks.count { $0.kind <= kind && !isShown($0.index) }
    }

    /// Whether it has taken the last resort of a gap that stands for a single entry.
    var hasNeedlessGap: Bool { withoutNeedlessGaps(runs) != runs }

    private func isShown(_ index: LogIndex) -> Bool { runs.contains { $0.contains(index) } }

    private var cellsInRoom: Int { max(0, room / cell.columns) }

    // MARK: Choosing

    private mutating func takeLandmarks() {
        for landmark in contents.landmarks {
            takeLandmark(landmark.index, mayOpenGap: landmark.kind <= .probe)
        }
        for index in contents.termChanges(limit: cellsInRoom / 2) {
            takeLandmark(index, mayOpenGap: false)
        }
    }

    private mutating func takeWholeGaps() {
        for gap in Self.gaps(between: runs).sorted(by: { $0.count < $1.count }) {
            take(contents.held.filter(gap.overlaps).map { $0.clamped(to: gap) })
        }
    }

    private mutating func takeRestOfPage() {
        guard contents.lastOfLesson == nil else { return }
        let page: Int = max(1, min(Self.pageLength, cellsInRoom / 2))
        var index: LogIndex = contents.lastInUse
        while !index.isMultiple(of: page), take([index + 1...index + 1]) { index += 1 }
    }

    private mutating func takeOlderEntries() {
        while let first = runs.last?.lowerBound, isHeld(first - 1...first - 1) {
            guard take([first - 1...first - 1]) else { return }
        }
    }

    private mutating func takeEmptyPlaces() {
        let first: LogIndex = max(contents.lastInUse, runs.last?.upperBound ?? 0) + 1
        let places: Int = (room - width(of: runs)) / cell.columns
        let last: LogIndex = min(first + places - 1, contents.lastOfLesson ?? .max)
        if first <= last { take([first...last]) }
    }

    private mutating func takeLandmark(_ index: LogIndex, mayOpenGap: Bool) {
        guard !isShown(index) else { return }
        let mostRuns: Int = mayOpenGap ? .max : max(Self.mostUsualRuns, runs.count)
        let isTaken: Bool = take([index...index], mostRuns: mostRuns)
        guard !isTaken, gapWidth == Self.tightGap else { return }
        // As the last resort, a gap stands for a single entry.
        let apart: [ClosedRange<LogIndex>] = (runs + [index...index]).merged()
        if mayOpenGap, width(of: apart) <= room { runs = apart }
    }

    /// - Returns: whether they all fit. If not, none is taken.
    @discardableResult
    private mutating func take(_ ranges: [ClosedRange<LogIndex>], mostRuns: Int = .max) -> Bool {
        let more: [ClosedRange<LogIndex>] = withoutNeedlessGaps((runs + ranges).merged())
        guard more.count <= mostRuns, width(of: more) <= room else { return false }
        runs = more
        return true
    }

    /// A gap has to save room, and to stand for more than one entry.
    private func withoutNeedlessGaps(_ runs: [ClosedRange<LogIndex>]) -> [ClosedRange<LogIndex>] {
        var gaps: [ClosedRange<LogIndex>] = Self.gaps(between: runs)
        if let oldest = contents.held.first?.lowerBound, let first = runs.first?.lowerBound,
            oldest < first
        {
            gaps.append(oldest...first - 1)
        }
        let needless: [ClosedRange<LogIndex>] = gaps.filter { $0.count == 1 && isHeld($0) }
        return needless.isEmpty ? runs : (runs + needless).merged()
    }

    private func isHeld(_ indices: ClosedRange<LogIndex>) -> Bool {
        contents.held.contains {
            $0.contains(indices.lowerBound) && $0.contains(indices.upperBound)
        }
    }

    private static func gaps(between runs: [ClosedRange<LogIndex>]) -> [ClosedRange<LogIndex>] {
        zip(runs, runs.dropFirst()).map { $0.upperBound + 1...$1.lowerBound - 1 }
    }

    // MARK: Placing

    /// They cover every index from 1 on.
    var pieces: [Piece] { pieces(of: runs) }

    private func width(of runs: [ClosedRange<LogIndex>]) -> Int {
        pieces(of: runs).last.map { $0.x + $0.width } ?? 0
    }

    private func pieces(of runs: [ClosedRange<LogIndex>]) -> [Piece] {
        var pieces: [Piece] = []
        var next: LogIndex = 1
        for run in runs {
            if next < run.lowerBound { append(next...run.lowerBound - 1, isGap: true, to: &pieces) }
            append(run, isGap: false, to: &pieces)
            next = run.upperBound + 1
        }
        if next <= contents.lastInUse {
            append(next...contents.lastInUse, isGap: true, to: &pieces)
        }
        return withRoomForBlock(pieces)
    }

    private var blockEnd: LogIndex { contents.compactedEnds?.lowerBound ?? 0 }

    /// Widens the first gap until the shortest compacted range has room for its label. Any other
    /// blank would look like a missing entry in the logs that still have those indices.
    private func withRoomForBlock(_ pieces: [Piece]) -> [Piece] {
        guard let last = pieces.firstIndex(where: { $0.indices.upperBound == blockEnd }),
            let gap = pieces[...last].firstIndex(where: { $0.isGap })
        else { return pieces }
        let lacking: Int = max(0, blockWidth - pieces[last].x - pieces[last].width)
        var widened: [Piece] = pieces
        widened[gap].width += lacking
        for position in widened.indices.dropFirst(gap + 1) { widened[position].x += lacking }
        return widened
    }

    /// A piece ends where the shortest compacted range does.
    private func append(_ indices: ClosedRange<LogIndex>, isGap: Bool, to pieces: inout [Piece]) {
        if indices.contains(blockEnd), blockEnd < indices.upperBound {
            append(indices.lowerBound...blockEnd, isGap: isGap, to: &pieces)
            append(blockEnd + 1...indices.upperBound, isGap: isGap, to: &pieces)
            return
        }
        let x: Int = pieces.last.map { $0.x + $0.width } ?? 0
        let followsCell: Bool = pieces.last?.isGap == false
        let ofGap: Int = followsCell ? gapWidth : min(gapWidth, Self.leftGap)
        let width: Int = isGap ? ofGap : indices.count * cell.columns
        pieces.append(Piece(indices: indices, isGap: isGap, x: x, width: width))
    }
}
