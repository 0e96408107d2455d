import Narrators
import RaftSim
import Scenes
import TerminalUI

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
        return [labels.first, format.name, labels.last].compactMap { $0 }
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

    /// Its title with its chunks, for a picture that has one line for both.
    package func onOneLine(_ glyphs: Glyphs) -> [Phrase] {
        let titles: [Phrase] = titles.phrases(ink.bold)
        // The reason for an interruption matters more than the count.
        guard !progress.isInterrupted else { return titles }
        let bars: [Phrase] = bars(glyphs)
        return titles.flatMap { title in bars.map { title + Phrase(" ", .text) + $0 } } + titles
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
