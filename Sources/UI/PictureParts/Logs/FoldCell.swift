import RaftSim
import Scenes
import TerminalUI

/// A run of entries that have no room for cells, as one block with teeth. Where the state of its
/// entries changes, so does its color, so that no committed entry looks like a conflict.
struct FoldCell {
    /// Neighboring entries in one state.
    private struct Part {
        let indices: ClosedRange<LogIndex>
        let state: EntryState
    }

    let indices: ClosedRange<LogIndex>
    let log: NodeLog
    let isGray: Bool

    func draw(in columns: Range<Int>, _ band: Band, on canvas: inout Canvas) {
        let body: Range<Int> = columns.dropFirst()
        let labels: [(y: Int, text: [Character])] = labels(in: body.count, band, canvas)
        for (part, share) in shares(of: body) {
            let color: Ink = part.state.color(
                term: log.term(at: part.indices.upperBound), isGray: isGray)
            let isSolid: Bool = part.state == .committed && !(isGray && canvas.hasTints)
            let slab = Slab(columns: share, band: band, ink: color.with(isSolid ? .deep : .pale))
            for y in band.text { canvas.fill(" ", share, y, slab.ink) }
            slab.drawTeeth(on: &canvas)
            for (y, text) in labels {
                let start: Int = body.lowerBound + (body.count - text.count) / 2
                for (x, symbol) in zip(start..., text) where share.contains(x) {
                    canvas.put(symbol, at: x, y, slab.ink)
                }
            }
        }
    }

    private var parts: [Part] {
        var parts: [Part] = []
        var rest = Range(indices)
        while let first = rest.first {
            let state: EntryState = log.state(at: first)
            let end: LogIndex = rest.partitioningIndex { log.state(at: $0) != state }
            parts.append(Part(indices: first...end - 1, state: state))
            rest = end..<rest.upperBound
        }
        return parts
    }

    /// Each part gets columns in proportion to its entries, and at least one.
    private func shares(of body: Range<Int>) -> [(Part, Range<Int>)] {
        let parts: [Part] = parts
        var start: Int = body.lowerBound
        return parts.enumerated().map { position, part in
            let covered: Int = part.indices.upperBound - indices.lowerBound + 1
            let wanted: Int = body.lowerBound + body.count * covered / indices.count
            let latest: Int = body.upperBound - (parts.count - position - 1)
            let share: Range<Int> = span(start, min(max(wanted, start + 1), latest))
            start = share.upperBound
            return (part, share)
        }
    }

    private func labels(in width: Int, _ band: Band, _ canvas: borrowing Canvas)
        -> [(y: Int, text: [Character])]
    {
        let glyphs: Glyphs = canvas.glyphs
        let newest: Term = log.term(at: indices.upperBound)
        let terms: ClosedRange<Term> = min(log.term(at: indices.lowerBound), newest)...newest
        let count: String = "\(glyphs.times)\(indices.count)"
        let mark: String = log.state(at: indices.upperBound) == .conflicting ? "!" : ""
        let term: String = "t\(terms.text(glyphs))"
        let ellipsis = String(glyphs.ellipsis)
        guard band.isTall else {
            let forms: [String] = [term + mark + count, mark + count, count, ellipsis]
            return [(band.wire, Array(canvas.fitting(forms, width)))]
        }
        // With several terms and no room for them, it says only the newest.
        let upper: [String] = [term + mark, term, "\(ellipsis)t\(newest)", ellipsis]
        let lower: [String] = [indices.text(glyphs), count, ellipsis]
        return [
            (band.wire - 1, Array(canvas.fitting(upper, width))),
            (band.wire, Array(canvas.fitting(lower, width))),
        ]
    }
}
