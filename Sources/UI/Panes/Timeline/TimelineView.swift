import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI
import UIState

/// The timeline: a lane for each node with its terms, elections, leaderships, crashes and
/// partitions. In a single row it shows the leaders and the elections, like Figure 5 of the paper.
package struct TimelineView: StateLocalizing {
    @Shared package var state: ScreenState
    private let rect: Rect
    package let scale: TimelineScale

    /// If the status line leaves fewer columns, the timeline would say nothing.
    private static let leastWidth = 10

    package init(_ state: ScreenState, in rect: Rect) {
        _state = Shared(wrappedValue: state)
        self.rect = rect
        guard rect.height > 1 else {
            scale = TimelineScale(state, from: rect.x + 1, to: rect.maxX - 1)
            return
        }
        let names = state.world.nodes.map { TextMetrics.width(state.l10n.name($0.id)) }.max() ?? 2
        let title = state.l10n.say("screen.time")
        let start = rect.x + max(min(names, rect.width / 8) + 3, TextMetrics.width(title) + 3)
        scale = TimelineScale(state, from: start, to: rect.maxX - 1)
    }

    /// - Returns: the symbols that were drawn.
    package func render(on buffer: inout ScreenBuffer) -> DrawnMarks {
        guard rect.width >= Self.leastWidth else { return DrawnMarks() }
        let lanes = state.world.nodes.map { TimelineLane(of: $0.id, scale, state) }
        return Canvas.draw(in: rect, on: &buffer, hasTints: state.hasTints) { canvas in
            guard rect.height > 1 else {
                return TermLine(state: state, scale: scale, y: rect.y).draw(lanes, on: &canvas)
            }
            drawRule(on: &canvas)
            // If not all lanes fit, the one of the selected node does.
            let rows = rect.height - 1
            let first = min(max(0, state.target.arrayIndex - rows / 2), max(0, lanes.count - rows))
            for (row, lane) in lanes.dropFirst(first).prefix(rows).enumerated() {
                let name = TextMetrics.truncated(
                    l10n.name(lane.node), columns: scale.start - rect.x - 2,
                    glyphs: canvas.glyphs)
                let style: StyleRole = nameStyle(of: lane.node)
                canvas.put(
                    name, rect.x + 1, rect.y + 1 + row, style, style == .textDim ? [] : .bold)
                lane.draw(from: scale.start, rect.y + 1 + row, l10n, on: &canvas)
            }
            drawMarks(rect.y + 1 + lanes.count, on: &canvas)
            drawBranches(rect.y + 2 + lanes.count, on: &canvas)
        }
    }

    private func nameStyle(of node: NodeID) -> StyleRole {
        switch state.world.state(of: node).role {
        case .leader: .roleLeader
        case .candidate: .roleCandidate
        case .preCandidate: .rolePreCandidate
        case .follower, nil: .textDim
        }
    }

    /// Where a click jumps to: a mark in that column, or else the end of the column's time span.
    package func target(at point: Point) -> PointerTarget? {
        guard point.x >= scale.start, rect.contains(point) else { return nil }
        if let mark = marks.first(where: { $0.x == point.x })?.mark {
            return .moment(moves: mark.place.moves, time: nil)
        }
        return scale.moment(at: point.x, in: state.history)
    }

    /// Whether a point is on the timeline, or in a row beside it.
    package func isNear(_ point: Point) -> Bool {
        (rect.y - 1...rect.maxY).contains(point.y) && (rect.x..<rect.maxX).contains(point.x)
    }

    /// The marks that the scale covers, with their columns.
    private var marks: [(mark: Mark, x: Int)] {
        state.marksHere.compactMap { mark in
            position(ofMove: mark.place.moves, on: scale).map { (mark, scale.x(of: $0)) }
        }
    }

    private func drawRule(on canvas: inout Canvas) {
        let (glyphs, y) = (canvas.glyphs, rect.y)
        let isFocused = state.selection.focus == .time
        canvas.fill(
            isFocused ? glyphs.horizontalFocus : glyphs.horizontal, rect.x, rect.maxX - 1, y,
            isFocused ? .borderFocus : .border)
        let title = "\(isFocused ? glyphs.focus : " ")\(say("screen.time")) "
        canvas.put(title, rect.x, y, isFocused ? .titleFocus : .title)
        let (now, marks) = (scale.x(of: scale.now), marks)
        let label = " \(say("screen.now")) "
        let width = canvas.width(label)
        let left = now - width < scale.start ? now + 1 : now - width
        for (position, text) in scale.ticks {
            let x = scale.x(of: position)
            let end = x + text.count + 3
            guard end <= min(left, now) || x > max(now, left + width), end < rect.maxX else {
                continue
            }
            if marks.contains(where: { (x..<end).contains($0.x) }) { continue }
            canvas.put(glyphs.tick, at: x, y, .border)
            canvas.put(" \(text) ", x + 1, y, .textDim)
        }
        for (_, x) in marks { canvas.put(glyphs.mark, at: x, y, .eventMark) }
        canvas.put(label, left, y, .eventNow, .bold)
        canvas.put(glyphs.nowMarker, at: now, y, .eventNow, .bold)
    }

    /// Draws each mark's name below its position, moved right if it would overlap the previous one.
    private func drawMarks(_ y: Int, on canvas: inout Canvas) {
        guard y < rect.maxY else { return }
        let marks = marks
        if marks.isEmpty {
            canvas.put(say("screen.noMarkOnThis"), rect.x + 1, y, .textDim)
        }
        let findings = state.timeline.turningPoints.filter { $0.event.kind.finding != nil }
        var end = rect.x
        for (mark, x) in marks {
            let text = "\(canvas.glyphs.mark) \(mark.name)"
            let start = max(end, min(x, rect.maxX - canvas.width(text)))
            let isViolation = findings.contains { $0.event.step == mark.step }
            let modifiers: Modifiers = mark.place.moves == state.history.moves ? .bold : []
            end =
                canvas.put(text, start, y, isViolation ? .invariantBroken : .eventMark, modifiers)
                + 2
        }
    }

    private func drawBranches(_ y: Int, on canvas: inout Canvas) {
        guard y < rect.maxY else { return }
        let history = state.history
        var x = canvas.put(say("screen.branches"), rect.x + 1, y, .textDim)
        for branch in history.branches {
            x = canvas.put(
                "  \(branch.name) \(branch.tip.steps)", x, y,
                branch.parent == nil ? .branchMain : .branchOther,
                branch.id == history.current ? .bold : [])
            if branch.parent != nil { x = canvas.put(" @\(branch.forkStep)", x, y, .textDim) }
        }
    }

    /// Where a move is on a scale; nil if the scale does not reach it.
    private func position(ofMove moves: Int, on scale: TimelineScale) -> Microseconds? {
        guard moves <= scale.lastMove else { return nil }
        guard scale.isTimed else { return Microseconds(moves) }
        return moves == state.history.moves
            ? scale.now : state.timeline.roles.time(at: moves).microseconds
    }
}
