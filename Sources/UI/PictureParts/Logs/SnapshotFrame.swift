import Narrators
import RaftSim
import Scenes
import TerminalUI

/// A snapshot in flight to a node: a frame around the log that it will replace, with a box for each
/// chunk. It needs a node with two lines of text.
package struct SnapshotFrame {
    private let words: SnapshotWords
    private let band: Band
    /// Including the frame's sides.
    package let columns: Range<Int>

    /// Room for `snapshot 1–14`, and for `■■□□ 2 of 4 chunks`.
    private static let leastWidth = 22

    /// - Parameter limit: the column that it must not reach, unless the log does.
    /// - Returns: nil if the node has no snapshot that has yet to replace its log, or no room.
    package init?(of node: SceneNode, _ axis: LogAxis, in band: Band, limit: Int, _ l10n: Localizer)
    {
        guard band.isTall, let progress = node.snapshotInNews,
            let end = Self.end(of: node, on: axis, limit: limit)
        else { return nil }
        words = SnapshotWords(progress, l10n)
        self.band = band
        columns = axis.start..<end
    }

    /// The column after a node's frame; nil if it needs none.
    package static func end(of node: SceneNode, on axis: LogAxis, limit: Int) -> Int? {
        guard let attempt = node.snapshotInNews?.attempt, !attempt.hasReplacedLog else {
            return nil
        }
        let replaced: Int = axis.right(of: attempt.position?.index ?? axis.last)
        let wanted: Int = min(limit, axis.start + leastWidth)
        return max(replaced, wanted, axis.right(of: node.log.last) + 1)
    }

    private var frame: Frame { Frame(columns: columns, band: band, stroke: .thin, ink: words.ink) }

    /// Where the node's log is drawn.
    package var logBand: Band { Band(row: band.top == nil ? band.wire : band.text.lowerBound) }

    /// Whether its upper edge has room to say what the snapshot is, or what has stopped it.
    package func hasTitle(_ glyphs: Glyphs) -> Bool { title(glyphs) != nil }

    private func title(_ glyphs: Glyphs) -> String? {
        words.titles.flatMap { [" \($0) ", $0] }.fitting(frame.inside.count, glyphs)
    }

    /// Draws it over the blank before the log's first cell.
    package func draw(on canvas: inout Canvas) {
        let frame: Frame = frame
        frame.draw(on: &canvas)
        canvas.center(title(canvas.glyphs) ?? "", in: frame.inside, frame.top, words.ink.bold)
        let isInEdge: Bool = band.top == nil
        let room: Range<Int> = isInEdge ? frame.inside.dropFirst().dropLast() : frame.inside
        guard var bar = words.bars(canvas.glyphs).fitting(room.count, canvas.glyphs) else { return }
        if isInEdge { bar = Phrase(" ", .text) + bar + Phrase(" ", .text) }
        canvas.center(bar, in: frame.inside, isInEdge ? band.lastRow : band.lastRow - 1)
        canvas.marks.symbols.formUnion(words.symbols)
    }
}

/// What a picture says about a snapshot that has yet to replace a log. Every list of forms starts
/// with the longest.
package struct SnapshotWords {
    private let progress: SnapshotProgress
    private let format: SnapshotFormatter

    /// With more chunks than boxes, each box stands for several.
    private static let boxCounts = [12, 6, 4]

    package init(_ progress: SnapshotProgress, _ l10n: Localizer) {
        self.progress = progress
        format = SnapshotFormatter(progress, l10n)
    }

    package var ink: Ink { Ink(progress.isInterrupted ? .linkCut : .messageSnapshot) }

    /// What it is, or what has stopped it.
    package var titles: [String] {
        let labels: [String] = format.labels
        guard progress.isOnItsWay, !progress.isInterrupted else { return labels }
        return [labels.first, format.name, labels.last].compactMap(\.self)
    }

    /// A box for each chunk, and their count.
    package func bars(_ glyphs: Glyphs) -> [Phrase] {
        let counts: [String] = format.chunkCounts
        guard !counts.isEmpty else {
            return progress.isOnItsWay ? format.forms("snapshot.label.inFlight").phrases(.text) : []
        }
        let boxes: [Phrase] = Self.boxCounts.map { self.boxes(atMost: $0, glyphs) }
        let counted: [Phrase] = counts.flatMap { count in
            boxes.map { $0 + Phrase(" \(count)", .text) }
        }
        return counted + boxes.suffix(1)
    }

    package var symbols: [LegendSymbol] {
        guard !progress.chunks.isEmpty else { return [] }
        return progress.chunks.contains(.lost) ? [.chunks, .chunkLost] : [.chunks]
    }

    /// A chunk in flight is on the wire, so its box is still empty.
    private func boxes(atMost limit: Int, _ glyphs: Glyphs) -> Phrase {
        var phrase = Phrase()
        let chunks: [SnapshotProgress.Chunk] = progress.chunks
        for chunk in Self.slots(for: chunks, count: min(limit, chunks.count)) {
            switch chunk {
            case .received: phrase.append(String(glyphs.boxFull), Ink(.messageSnapshot))
            case .lost: phrase.append(String(glyphs.times), Ink(.linkCut))
            case .inFlight, .unsent: phrase.append(String(glyphs.boxEmpty), .dim)
            }
        }
        return phrase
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
}
