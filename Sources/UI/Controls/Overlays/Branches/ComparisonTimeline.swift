import Localization
import Narrators
import Panes
import PictureParts
import RaftSim
import TerminalUI

/// Two runs on one time axis: the original above it, and the changed one below.
package struct ComparisonTimeline: Localizing {
    private let sides: ComparisonViewModel
    package let l10n: Localizer
    private let width: Int
    /// In microseconds. It begins a little before the change.
    private let span: Range<Microseconds>
    private var length: Microseconds { span.upperBound - span.lowerBound }

    package init(_ sides: ComparisonViewModel, columns: Int, _ l10n: Localizer) {
        (self.sides, self.l10n, width) = (sides, l10n, max(1, columns))
        let change = (sides.change?.time ?? sides.span.lowerBound).microseconds
        let end = sides.span.upperBound.microseconds + 1
        span = max(sides.one.summary.roles[0].time.microseconds, change - (end - change) / 5)..<end
    }

    package func column(of time: VirtualTime) -> Int {
        Int(clamping: max(0, time.microseconds - span.lowerBound) * Int64(width) / length)
    }

    package func time(ofColumn column: Int) -> VirtualTime {
        VirtualTime(microseconds: span.lowerBound + Int64(column) * length / Int64(width))
    }

    /// The nodes at the end of each column; none after the run has ended.
    private func slices(of run: ComparedRun) -> [[TimelineLane.Slice]] {
        let roles = run.summary.roles
        return (0..<width).map { x in
            let count = roles.partitioningIndex { column(of: $0.time) > x }
            return x > column(of: run.end.now) ? [] : roles[max(0, count - 1)].nodes
        }
    }

    /// A run in one lane: its newest leader or, without one, its newest candidate.
    package func reigns(of run: ComparedRun) -> [(
        columns: Range<Int>, term: Term, leads: Bool, labels: [String]
    )] {
        struct Reign: Equatable { let node: NodeID, term: Term, leads: Bool }
        let reigns = slices(of: run).map { nodes -> Reign? in
            let role: Role = nodes.contains { $0.role == .leader } ? .leader : .candidate
            return nodes.indices.filter { nodes[$0].role == role }.max {
                nodes[$0].term < nodes[$1].term
            }
            .map { Reign(node: NodeID($0 + 1), term: nodes[$0].term, leads: role == .leader) }
        }
        return reigns.runs.compactMap { columns, reign in
            guard let reign else { return nil }
            let labels = forms("comparison.leads", "node" => reign.node, "term" => reign.term)
            return (columns, reign.term, reign.leads, reign.leads ? labels : labels.suffix(2))
        }
    }

    /// Draws a row of marks and the lanes for each run, on both sides of the axis.
    package func draw(from start: Int, on canvas: inout Canvas) {
        let (area, glyphs) = (canvas.area, canvas.glyphs)
        let (lanes, axis) = ((area.height - 3) / 2, area.y + area.height / 2)
        drawAxis(from: start, axis, on: &canvas)
        for (side, run) in sides.runs.enumerated() {
            let (top, edge) = side == 0 ? (axis + 1, area.maxY - 1) : (area.y + 1, area.y)
            let name = TextMetrics.truncated(run.name, columns: start - 2, glyphs: glyphs)
            let named = canvas.put(name, 1, lanes > 1 ? edge : top, .text, .bold)
            drawMarks(of: side, from: start, free: lanes > 1 ? named + 1 : 1, edge, on: &canvas)
            let slices = lanes > 1 ? slices(of: run) : []
            for node in run.end.nodes.map({ $0.id }) where lanes > 1 {
                let y = top + node.arrayIndex
                canvas.put(
                    String(l10n.name(node).prefix(start - 3)), before: start - 2, y, .textDim)
                TimelineLane(node, slices.map { $0.dropFirst(node.arrayIndex).first }).draw(
                    from: start, y, l10n, on: &canvas)
            }
            guard lanes == 1 else { continue }
            canvas.fill(glyphs.missing, start, start + column(of: run.end.now) + 1, top, .border)
            for (columns, term, leads, labels) in reigns(of: run) {
                let (x, look): (Int, Modifiers) = (
                    start + columns.lowerBound, leads ? [.deep, .bold] : []
                )
                let style: StyleRole = leads ? .term(term) : .roleCandidate
                canvas.fill(leads ? " " : glyphs.campaign, x, x + columns.count, top, style, look)
                let label = canvas.fitting(
                    labels.map { " \($0) " } + labels.suffix(1), columns.count)
                canvas.put(label, x, top, style, look)
            }
        }
    }

    private func drawAxis(from start: Int, _ y: Int, on canvas: inout Canvas) {
        let glyphs = canvas.glyphs
        canvas.fill(glyphs.horizontal, start, start + width, y, .border)
        /// Labels are placed in the order of their importance, where there is still room.
        func place(_ text: String, at x: Int, _ style: StyleRole) {
            let end = start + x + canvas.width(text)
            guard x >= 0, end <= start + width, canvas.isFree(start + x..<end, y) else { return }
            canvas.put(text, start + x, y, style)
        }
        let (now, time) = (column(of: sides.time), l10n.time(sides.time))
        let text =
            sides.time < sides.span.upperBound ? time : say("comparison.outcomeAt", "time" => time)
        let label = " \(text) "
        place("\(glyphs.now)", at: now, .eventNow)
        if let time = sides.change?.time {
            place("\(glyphs.laneCrossed)", at: column(of: time), .noticeError)
        }
        let divergence = sides.divergence.map(column)
        if let divergence { place("\(glyphs.laneCrossed)", at: divergence, .text) }
        place(label, at: now > width / 2 ? now - canvas.width(label) : now + 1, .eventNow)
        if let divergence { place(" \(say("comparison.diverge")) ", at: divergence + 1, .text) }
        let powers = sequence(first: Microseconds(1_000)) { $0 * 10 }
        let factors: [Microseconds] = [1, 2, 5]
        let steps = powers.lazy.flatMap { power in factors.map { $0 * power } }
        let step = steps.first { $0 * Int64(width) >= 14 * length } ?? length
        let first: Microseconds = (span.lowerBound / step + 1) * step
        for tick in sequence(first: first, next: { $0 + step }).prefix(while: span.contains) {
            let time = VirtualTime(microseconds: tick)
            place("\(glyphs.tick) \(l10n.time(time)) ", at: column(of: time), .textDim)
        }
    }

    /// Puts each label on the side of its marker that has room, and shortens it if neither has.
    private func drawMarks(
        of side: Int, from start: Int, free: Int, _ y: Int, on canvas: inout Canvas
    ) {
        let (glyphs, marks) = (canvas.glyphs, OutcomeFormatter(sides, l10n).marks(of: side))
        let columns = marks.map { start + column(of: $0.time) } + [canvas.area.maxX]
        var free = free
        for (offset, mark) in marks.enumerated() {
            let (x, style): (Int, StyleRole) = (
                columns[offset], mark.isAction ? .noticeError : .text
            )
            let (left, right) = (x - 1 - free, columns[offset + 1] - x - 3)
            let fits = canvas.width(mark.text) <= (mark.isAction ? left : right)
            let text = TextMetrics.truncated(
                mark.text, columns: max(0, left, right), glyphs: glyphs)
            canvas.put(side == 0 ? glyphs.matchIndex : glyphs.nowMarker, at: x, y, style, .bold)
            let isLeft = fits ? mark.isAction : left > right
            free =
                max(
                    x + 1,
                    canvas.put(text, isLeft ? x - 1 - canvas.width(text) : x + 2, y, style, .bold))
                + 1
        }
    }
}
