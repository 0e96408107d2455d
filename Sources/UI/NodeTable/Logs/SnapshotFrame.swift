import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A snapshot in flight to a node: a frame around the log that it replaces, with a bar that shows
/// each chunk. A node with one line of text has only the bar, or only words.
struct SnapshotFrame {
    private let progress: SnapshotProgress
    private let band: Band
    private let l10n: Localizer
    /// Including the frame's sides.
    let columns: Range<Int>

    /// Room for `snapshot 1–14`, and for a dozen chunks.
    private static let leastWidth = 19

    private var format: SnapshotFormatter { SnapshotFormatter(progress, l10n) }
    private var ink: Ink { Ink(progress.isInterrupted ? .linkCut : .messageSnapshot) }

    /// - Parameter limit: the column that it must leave to the wires.
    /// - Returns: nil if the node has no snapshot that has yet to replace its log.
    init?(of node: SceneNode, _ axis: LogAxis, in band: Band, limit: Int, _ l10n: Localizer) {
        guard let progress = node.incomingSnapshot, !progress.attempt.hasReplacedLog else {
            return nil
        }
        self.progress = progress
        self.band = band
        self.l10n = l10n
        let replaced: Int = axis.right(of: progress.attempt.position?.index ?? axis.last)
        let wanted: Int = min(limit, axis.start + Self.leastWidth)
        columns = axis.start - 1..<max(replaced, wanted, axis.right(of: node.log.last) + 1)
    }

    /// Where the node's log is drawn.
    var logBand: Band {
        guard band.isTall else { return Band(row: band.wire) }
        return Band(row: band.top == nil ? band.wire : band.text.lowerBound)
    }

    /// - Parameter logEnd: the column after the log.
    /// - Returns: the forms of the words that it has had no room for.
    func draw(besideLog logEnd: Int, on canvas: inout Canvas) -> [[String]] {
        let frame = Frame(columns: columns, band: band, stroke: .thin, ink: ink)
        guard band.isTall else {
            if let base = band.base { drawBar(in: frame.inside, base, on: &canvas) }
            return [labelsWithCounts]
        }
        frame.draw(on: &canvas)
        let isBarInside: Bool = band.top != nil
        drawBar(in: frame.inside, isBarInside ? band.rail - 1 : band.rail, on: &canvas)

        let beside: Range<Int> = span(logEnd, frame.inside.upperBound)
        var count: String? = nil
        if !counts.isEmpty {
            count = canvas.place(
                counts, in: beside, rows: [logBand.wire], near: Canvas.rightEnd, .text)
        }
        let titles: [String] = count == nil ? labelsWithCounts : labels
        let title: String = canvas.fitting(titles.map { " \($0) " } + titles, frame.inside.count)
        canvas.center(title, in: frame.inside, frame.top, ink.bold)
        return title.isEmpty ? [titles] : []
    }

    private var labels: [String] {
        let labels: [String] = format.labels
        guard progress.isOnItsWay, !progress.isInterrupted else { return labels }
        return [l10n.say("card.replaces", ["name": labels[0]])] + labels.prefix(1)
            + [l10n.say("card.replaces", ["name": format.name]), format.name] + labels.suffix(1)
    }

    private var counts: [String] {
        let counts: [String] = format.chunkCounts
        guard let first = counts.first else {
            return progress.isOnItsWay ? l10n.forms("snapshot.label.inFlight") : []
        }
        return [l10n.say("card.received", ["chunks": first])] + counts
    }

    private var labelsWithCounts: [String] {
        guard let count = format.chunkCounts.last else { return labels }
        let counted: [String] = labels.map { "\($0): \(count)" }
        // The reason for an interruption matters more than the count.
        return progress.isInterrupted
            ? zip(counted, labels).flatMap { [$0, $1] } : counted + labels
    }

    /// Spreads chunks over some slots. One that stands for several shows their worst state.
    static func slots(for chunks: [SnapshotProgress.Chunk], count: Int) -> [SnapshotProgress.Chunk]
    {
        (0..<(chunks.isEmpty ? 0 : count)).map { slot in
            let first: Int = slot * chunks.count / count
            let part = chunks[first..<max(first + 1, (slot + 1) * chunks.count / count)]
            return [.lost, .inFlight, .unsent].first(where: part.contains) ?? .received
        }
    }

    private func drawBar(in columns: Range<Int>, _ y: Int, on canvas: inout Canvas) {
        // A bar in a node's last row would touch the node below.
        let isThin: Bool = y == band.rail
        for (x, chunk) in zip(columns, Self.slots(for: progress.chunks, count: columns.count)) {
            let ink: Ink =
                chunk == .unsent ? .line : Ink(chunk == .lost ? .linkCut : .messageSnapshot)
            canvas.put(chunk.glyph(canvas.glyphs, isThin: isThin), at: x, y, ink)
            canvas.marks.symbols.insert(chunk.symbol)
        }
    }
}

extension SnapshotProgress.Chunk {
    func glyph(_ glyphs: Glyphs, isThin: Bool) -> Character {
        switch self {
        case .received: isThin ? glyphs.boxFull : glyphs.barFull
        case .inFlight: isThin ? glyphs.arrowLeft : glyphs.chunkInFlight
        case .lost: glyphs.times
        case .unsent: isThin ? glyphs.missing : glyphs.barRest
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
