import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A snapshot in its receiver's row: first beside the log with a slot for each chunk, and then in
/// the log's place.
struct SnapshotCard {
    let progress: SnapshotProgress
    let log: NodeLog
    let axis: LogAxis
    /// The lines of the node's band.
    let lines: Int
    /// The column at which the wires or the ballots start.
    let limit: Int
    /// Whether it should end at the snapshot's last index, even if its labels then get shorter.
    let isToScale: Bool
    let l10n: Localizer

    /// Room for `ignored: old term` in brackets, or for a dozen slots and their count.
    static let preferredWidth = 19
    /// Room for the shortest labels.
    private static let minWidth = 13
    private static let minCountWidth = "[10/12]".count
    private static let minNameWidth = "[snapshot]".count
    private static let minSlots = 4

    private var format: SnapshotFormatter { SnapshotFormatter(progress, l10n) }
    private var index: LogIndex { progress.attempt.position?.index ?? axis.last }

    /// - Returns: the forms of a note on what the card has no room for.
    func draw(_ y: Int, on canvas: inout Canvas) -> [String] {
        guard !progress.attempt.hasReplacedLog else { return drawInPlaceOfLog(y, on: &canvas) }
        let start: Int = start
        let end: Int = min(limit, max(axis.right(of: index), start + widths.wanted))
        guard end - start >= widths.least else { return drawBelowLog(y, on: &canvas) }
        let tile: Tile = tile(start..<end)
        guard lines > 1 else {
            tile.draw(oneLineLabels, y, isBold: true, on: &canvas)
            return []
        }
        tile.draw(format.labels, y, isBold: true, on: &canvas)
        drawChunks(on: tile, y + 1, &canvas)
        guard let restart = format.restart, !progress.isInterrupted else { return [] }
        var brief: Localizer = l10n
        brief.brevity = 1
        return [
            SnapshotFormatter(progress, brief).restart ?? restart,
            l10n.say("snapshot.label.startedOver"),
        ]
    }

    /// Right after the log. Short of room, the card covers the cells that it is about to replace,
    /// but neither the compacted range nor the first conflict.
    private var start: Int {
        let afterLog: Int = axis.start(after: log.last)
        guard !axis.hasPageCells, limit - afterLog < widths.least else { return afterLog }
        let kept: Int = axis.start(after: log.conflict ?? log.compacted)
        return max(kept, axis.columns.last { limit - $0.x >= widths.wanted }?.x ?? kept)
    }

    private var widths: (least: Int, wanted: Int) {
        guard lines > 1 else {
            // A card that shows only its count is better than one over the ballots.
            let hasCount: Bool = progress.isOnItsWay && !progress.chunks.isEmpty
            return (hasCount ? Self.minCountWidth : Self.minWidth, Self.minWidth)
        }
        if isToScale, progress.isOnItsWay { return (Self.minNameWidth, Self.minNameWidth) }
        return (Self.minWidth, Self.preferredWidth)
    }

    private func tile(_ columns: Range<Int>) -> Tile {
        progress.isInterrupted
            ? Tile(columns: columns, style: .linkCut)
            : Tile(columns: columns, isSolid: progress.attempt.stage >= .received)
    }

    private var oneLineLabels: [String] {
        guard let count = format.chunkCounts.last else { return format.labels }
        let counted: [String] = format.labels.map { "\($0) \(count)" }
        // The reason for an interruption matters more than the count.
        return progress.isInterrupted
            ? zip(counted, format.labels).flatMap { [$0, $1] } : counted + [count]
    }

    /// A long or conflicting log leaves no gap, so the card takes the end of the line below it.
    private func drawBelowLog(_ y: Int, on canvas: inout Canvas) -> [String] {
        let end: Int = lines > 1 ? limit : canvas.area.maxX - 2
        let start: Int = max(axis.start, end - Self.preferredWidth)
        tile(start..<max(start, end)).draw(
            oneLineLabels, y + NodeTableMetrics.rail(of: lines), isBold: true, on: &canvas)
        return []
    }

    private func drawInPlaceOfLog(_ y: Int, on canvas: inout Canvas) -> [String] {
        let tile = Tile(
            columns: axis.start..<max(axis.start, axis.rangeEnd(at: index)), isSolid: true)
        tile.draw(format.labels, y, isBold: true, on: &canvas)
        if lines > 2 { tile.draw(format.destinations, y + 1, on: &canvas) }
        if lines > 1, !progress.attempt.hasReplacedData, progress.attempt.formerData != nil {
            let start: Int = axis.left(of: (progress.attempt.formerState?.applied ?? 0) + 1)
            let end: Int = min(limit, max(tile.columns.upperBound, start + Self.minWidth))
            Tile(columns: start..<max(start, end)).draw(
                l10n.forms("data.notLoaded"), y + NodeTableMetrics.rail(of: lines), on: &canvas)
        }
        return canvas.fitting(format.labels, tile.columns.count).isEmpty ? format.labels : []
    }

    // MARK: Chunks

    private func drawChunks(on tile: Tile, _ y: Int, _ canvas: inout Canvas) {
        let chunks: [SnapshotProgress.Chunk] = progress.chunks
        guard !chunks.isEmpty else {
            return tile.draw(
                progress.isOnItsWay ? l10n.forms("snapshot.label.inFlight") : [], y, on: &canvas)
        }
        let inside: Range<Int> = tile.clear(y, on: &canvas)
        // The count gets the room of its final value, so that the slots don't move.
        let widths: [Int] = l10n.forms(
            "grid.chunks", ["received": chunks.count, "chunks": chunks.count]
        ).map { canvas.width($0) + 1 }
        let form: Int = widths.firstIndex { $0 + chunks.count <= inside.count } ?? widths.count - 1
        let room: Int = inside.count - widths[form]
        let slots: [SnapshotProgress.Chunk] = Self.slots(
            for: chunks, atMost: room < min(chunks.count, Self.minSlots) ? 0 : room)
        let start: Int = inside.lowerBound + max(0, room - slots.count) / 2
        for (offset, chunk) in slots.enumerated() {
            canvas.put(chunk.glyph(canvas.glyphs), at: start + offset, y, tile.style, tile.fill)
            canvas.symbols.insert(chunk.symbol)
        }
        canvas.put(
            format.chunkCounts[form], before: start + slots.count + widths[form], y, tile.style,
            tile.fill.union(.bold))
    }

    /// A slot that stands for several chunks shows the worst state among them.
    static func slots(for chunks: [SnapshotProgress.Chunk], atMost count: Int) -> [SnapshotProgress
        .Chunk]
    {
        guard chunks.count > count else { return chunks }
        return (0..<count).map { slot in
            let part = chunks[slot * chunks.count / count..<(slot + 1) * chunks.count / count]
            return [.lost, .inFlight, .unsent].first(where: part.contains) ?? .received
        }
    }
}

extension SnapshotProgress.Chunk {
    func glyph(_ glyphs: Glyphs) -> Character {
        switch self {
        case .received: glyphs.chunk
        case .inFlight: glyphs.arrowLeft
        case .lost: glyphs.times
        case .unsent: glyphs.missing
        }
    }

    fileprivate var symbol: LegendSymbol {
        switch self {
        case .received: .chunkReceived
        case .inFlight: .chunkInFlight
        case .lost: .chunkLost
        case .unsent: .chunkUnsent
        }
    }
}
