import Narrators
import RaftSim
import Scenes
import TerminalUI
import Testing

@testable import Controls
@testable import NodeRing
@testable import NodeTable
@testable import Panes
@testable import PictureParts
@testable import UIState
@testable import Visualizer

/// Reads the log grid of either picture back from the screen, and compares it with the simulation.
///
/// What an entry should look like is worked out here without `NodeLog`. `ViewAgreementTests` checks
/// the facts that it rests on.
struct GridReader {
    let model: Model
    let scene: Scene
    let axis: LogAxis
    let buffer: ScreenBuffer
    private let ruler: Int
    private let bands: [(id: NodeID, band: Band)]
    private let context: Comment

    /// - Returns: nil if the screen has no grid.
    init?(_ model: Model, script: [String] = []) {
        guard let layout = model.state.layout, let picture = model.state.picture(in: layout) else {
            return nil
        }
        if let ring = picture as? NodeRingView {
            scene = ring.scene
            axis = ring.logs.axis
            ruler = ring.logs.area.y
            bands = ring.scene.nodes.map { ($0.id, ring.logs.band(of: $0.id)) }
        } else if let table = picture as? NodeTableView, let tableAxis = table.axis {
            scene = table.scene
            axis = tableAxis
            ruler = table.rect.y
            bands = table.layout.nodes.filter { $0.band.lastRow < table.rect.maxY }.map {
                id, band in
                (id, table.rowEnds.frames[id]?.logBand ?? band)
            }
        } else {
            return nil
        }
        self.model = model
        buffer = screen(of: model, glyphs: model.glyphs)
        context = "\(script.joined(separator: "\n"))\n\(model.size)\n\(buffer.text)"
    }

    // MARK: Cells

    /// Each cell has its entry's term and state, and no cell is where its log has no entry.
    /// - Returns: how many cells were checked.
    @discardableResult
    func checkCells() throws -> Int {
        try #require(Set(axis.columns.filter(\.isCell).map(\.width)).count <= 1, context)
        var count = 0
        for (id, fullBand) in bands {
            let node: NodeState = model.world.state(of: id)
            let frame = SnapshotFrame(
                of: scene[id], axis, in: fullBand, limit: axis.end, scene.l10n)
            let band: Band = frame?.logBand ?? fullBand
            // A node applies a compaction one step before its Raft module is told of it.
            let compacted: LogIndex = scene[id].log.compacted
            for column in axis.columns where column.indices.upperBound > compacted {
                if column.indices.lowerBound > node.knownLog.lastIndex {
                    let hasFill: Bool =
                        buffer[column.x, band.text.lowerBound].modifiers.fill == .deep
                    try #require(!hasFill || column.x >= axis.endInUse, context)
                } else if column.isCell {
                    try check(column, of: node, band)
                    count += 1
                } else if compacted < node.knownLog.lastIndex {
                    try checkGap(column, of: node, band)
                }
            }
        }
        return count
    }

    private func firstConflict(of id: NodeID) -> LogIndex? {
        model.world.standing(of: id)?.conflict?.entries.lowerBound
    }

    private func check(_ column: LogAxis.Column, of node: NodeState, _ band: Band) throws {
        let index: LogIndex = column.indices.lowerBound
        let name: Comment = "\(node.id), entry \(index)\n\(context)"
        let term: Term = node.knownLog[index].term
        let termRow: Int = band.isTall ? band.wire - 1 : band.wire
        let area = Rect(
            x: column.x, y: band.text.lowerBound, width: column.width, height: band.text.count)
        let cells: [Cell] = band.text.flatMap { y in (column.x..<column.end).map { buffer[$0, y] } }
        let first: Cell = buffer[column.x, termRow]
        let label: String = buffer.text(in: area.row(termRow - area.y))
        let hasBlockLetters: Bool = column.width >= CellWidth.hallColumns
        let number: Substring? = (hasBlockLetters ? buffer.text(in: area) : label)
            .firstMatch(of: /\d+/)?.0
        try #require(number.flatMap { Int($0) } == term, name)
        try #require(first.style == (scene[node.id].isGray ? .messageLost : .term(term)), name)

        let isCommitted: Bool = index <= node.commit ?? 0
        let isInMemory: Bool = model.world.standing(of: node.id)?.unwritten?.contains(index) == true
        let fill: Fill? = isCommitted ? .deep : isInMemory ? nil : .pale
        try #require(first.modifiers.fill == fill, name)

        // The cursor and the mark of a conflict may take the wall.
        let isConflicting: Bool = index >= firstConflict(of: node.id) ?? .max
        guard scene.cursor.entry.map({ $0.index != index }) ?? true else { return }
        let isMarked: Bool = cells.contains {
            $0.style == .logConflict || "!┃".unicodeScalars.contains($0.scalar)
        }
        try #require(isMarked == isConflicting, name)
        let isDashed: Bool =
            Character(buffer[column.end - 1, termRow].scalar) == model.glyphs.dashedLane
        try #require(isConflicting || isDashed == isInMemory, name)
    }

    private func checkGap(_ gap: LogAxis.Column, of node: NodeState, _ band: Band) throws {
        let cell: Cell = buffer[gap.ellipsis, band.isTall ? band.wire - 1 : band.wire]
        let newest: LogIndex = min(gap.indices.upperBound, node.knownLog.lastIndex)
        try #require(Character(cell.scalar) == model.glyphs.ellipsis, context)
        let hidesConflict: Bool = newest >= firstConflict(of: node.id) ?? .max
        try #require((cell.style == .logConflict) == hidesConflict, context)
    }

    // MARK: Indexes

    /// The indexes in the ruler. Each has to stand above the first column of its own cell.
    func numberedIndexes() throws -> Set<LogIndex> {
        let row = Rect(
            x: axis.start - 1, y: ruler, width: buffer.size.width - axis.start + 1, height: 1)
        let text: String = buffer.text(in: row)
        var indexes: Set<LogIndex> = []
        for match in text.matches(of: /\b\d+\b/) {
            let start: Int =
                row.x + text.distance(from: text.startIndex, to: match.range.lowerBound)
            // The vote table's titles may stand above the empty places.
            guard start < axis.endInUse else { break }
            let index: LogIndex = try #require(Int(match.0))
            let cell: LogAxis.Column = try #require(axis.cell(of: index), context)
            try #require(cell.x - 1 <= start && start < cell.end - 1, context)
            indexes.insert(index)
        }
        return indexes
    }

    /// The entries of the headline and of the cursor have a cell, with their index above it.
    /// - Returns: how many there are.
    func checkSubjects() throws -> Int {
        let numbered: Set<LogIndex> = try numberedIndexes()
        let held: [LogIndex] = [scene.cursor.entry?.index, scene.headlineEntry?.index]
            .compactMap(\.self).filter { index in
                bands.contains { scene[$0.id].log.knownRange?.contains(index) == true }
            }
        for index in held { try #require(axis.cell(of: index) != nil, context) }
        // Two neighbors may be too close for both of their labels.
        if let first = held.first { try #require(numbered.contains(first), context) }
        return held.count
    }

    /// Each log's end and first conflict have a cell. While paused, they have their index too.
    /// - Returns: how many conflicts there are.
    func checkEndsAndConflicts() throws -> Int {
        let numbered: Set<LogIndex> = try numberedIndexes()
        var conflicts = 0
        for (id, band) in bands {
            guard let held = scene[id].log.knownRange else { continue }
            let conflict: LogIndex? = firstConflict(of: id).map { max($0, held.lowerBound) }
            if conflict != nil { conflicts += 1 }
            let row = Rect(
                x: axis.start - 1, y: band.rows.lowerBound - 1,
                width: buffer.size.width - axis.start + 1,
                height: band.rows.count + 3)
            let named: [LogIndex] = buffer.text(in: row).matches(of: /(?:to |#)(\d+)/)
                .compactMap { Int($0.1) }
            for index in [held.upperBound, conflict].compactMap(\.self) {
                let name: Comment = "\(id), entry \(index)\n\(context)"
                try #require(axis.cell(of: index) != nil, name)
                try #require(
                    scene.isMoving || numbered.contains(index) || named.contains(index), name)
            }
        }
        return conflicts
    }

    /// A click on a cell finds its entry.
    func checkClick() throws {
        guard let (id, band) = bands.first, let last = scene[id].log.knownRange?.upperBound,
            let cell = axis.cell(of: last)
        else { return }
        let target = RootView(model).target(at: Point(x: cell.x, y: band.text.lowerBound))
        try #require(target == .cluster(.entry(id, last)), context)
    }
}
