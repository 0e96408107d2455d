import Narrators
import NodeTable
import RaftSim
import Scenes
import TerminalUI

/// The timeline: a lane for each node with its terms, elections, leaderships, crashes and
/// partitions. In a single row it shows the leaders and the elections, like Figure 5 of the paper.
struct TimelineView: ModelLocalizing {
    @Shared var model: Model
    private let rect: Rect
    private let scale: TimelineScale

    init(_ model: Model, in rect: Rect) {
        _model = Shared(wrappedValue: model)
        self.rect = rect
        let names = model.world.nodes.map { TextMetrics.width(model.l10n.name($0.id)) }.max() ?? 2
        let title = model.l10n.say("screen.time")
        let start = rect.x + max(min(names, rect.width / 8) + 4, TextMetrics.width(title) + 3)
        scale = TimelineScale(model, from: start, to: rect.maxX - 1)
    }

    /// - Returns: the symbols that were drawn.
    func render(on buffer: inout ScreenBuffer) -> DrawnMarks {
        let lanes = model.world.nodes.map { TimelineLane(of: $0.id, scale, model) }
        return Canvas.draw(in: rect, on: &buffer, hasTints: model.hasTints) { canvas in
            guard rect.height > 1 else { return drawTerms(lanes, on: &canvas) }
            drawRule(on: &canvas)
            // If not all lanes fit, the one of the selected node does.
            let rows = rect.height - 1
            let first = min(max(0, model.target.arrayIndex - rows / 2), max(0, lanes.count - rows))
            for (row, lane) in lanes.dropFirst(first).prefix(rows).enumerated() {
                let name = TextMetrics.truncated(
                    l10n.name(lane.node), columns: scale.start - rect.x - 3,
                    glyphs: canvas.glyphs)
                let style: StyleRole = nameStyle(of: lane.node)
                canvas.put(
                    name, rect.x + 2, rect.y + 1 + row, style, style == .textDim ? [] : .bold)
                lane.draw(from: scale.start, rect.y + 1 + row, l10n, on: &canvas)
            }
            drawMarks(rect.y + 1 + lanes.count, on: &canvas)
            drawBranches(rect.y + 2 + lanes.count, on: &canvas)
        }
    }

    private func nameStyle(of node: NodeID) -> StyleRole {
        switch model.world.state(of: node).role {
        case .leader: .roleLeader
        case .candidate: .roleCandidate
        case .preCandidate: .rolePreCandidate
        case .follower, nil: .textDim
        }
    }

    /// Where a click jumps to: a mark in that column, or else the end of the column's time span.
    func target(at point: Point) -> PointerTarget? {
        guard point.x >= scale.start else { return nil }
        if let mark = marks.first(where: { $0.x == point.x })?.mark {
            return .moment(moves: mark.place.moves, time: nil)
        }
        return scale.moment(at: point.x, in: model.history)
    }

    /// The marks that the scale covers, with their columns.
    private var marks: [(mark: Mark, x: Int)] {
        model.marksHere.compactMap { mark in
            position(ofMove: mark.place.moves, on: scale).map { (mark, scale.x(of: $0)) }
        }
    }

    private func drawRule(on canvas: inout Canvas) {
        let (glyphs, y) = (canvas.glyphs, rect.y)
        let isFocused = model.selection.focus == .time
        canvas.fill(
            isFocused ? glyphs.horizontalFocus : glyphs.horizontal, rect.x, rect.maxX, y,
            isFocused ? .borderFocus : .border)
        let title = "\(isFocused ? glyphs.focus : " ")\(say("screen.time")) "
        canvas.put(title, rect.x + 1, y, isFocused ? .titleFocus : .title)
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

    /// Draws one block for each leader's term, and the elections between them.
    private func drawTerms(_ lanes: [TimelineLane], on canvas: inout Canvas) {
        canvas.put(say("screen.time"), rect.x + 2, rect.y, .title)
        let now = scale.x(of: scale.now)
        var isAfterLeader = false
        for (columns, slice) in termSlices(of: lanes).runs {
            // Without shades of color, only a gap parts two blocks.
            let hasGap: Bool =
                !canvas.hasTints && isAfterLeader && slice.leader != nil && columns.count > 1
            isAfterLeader = slice.leader != nil
            let x: Int = scale.start + columns.lowerBound + (hasGap ? 1 : 0)
            let end: Int = scale.start + columns.upperBound
            if let leader = slice.leader {
                let style = StyleRole.term(slice.term)
                var forms = l10n.forms("time.leadsTerm", ["term": slice.term, "node": leader])
                let stale: NodeID? = model.world.leaders.first(where: \.isDeposed)?.id
                if let stale, stale != leader, (x..<end).contains(now) {
                    forms =
                        forms.prefix(2).map { say("time.withStale", ["text": $0, "node": stale]) }
                        + forms
                }
                canvas.fill(" ", x, end, rect.y, style, .deep)
                let label = canvas.fitting(forms.map { " \($0) " } + forms.suffix(1), end - x)
                canvas.put(label, x, rect.y, style, .deep)
            } else if slice.hasCandidate {
                canvas.fill(canvas.glyphs.campaign, x, end, rect.y, .roleCandidate)
                let words: String = canvas.fitting([" \(say("time.election")) "], end - x - 2)
                canvas.put(words, x + 1, rect.y, .roleCandidate)
                canvas.marks.symbols.insert(.candidate)
            } else {
                canvas.fill(canvas.glyphs.horizontal, x, end, rect.y, .border)
                // On an earlier period, the words would be read as a claim about the present.
                let words = (x..<end).contains(now) ? [" \(say("rows.nobodyLeads")) "] : []
                canvas.put(canvas.fitting(words, end - x - 2), x + 1, rect.y, .textDim)
                canvas.marks.symbols.insert(.noLeader)
            }
        }
        guard scale.now < scale.last else { return }
        // The "now" marker never hides a term's number or a leader's name.
        let below = Character(canvas.buffer[now, rect.y].scalar)
        let isText = below.isLetter || below.isNumber
        canvas.put(isText ? below : canvas.glyphs.nowMarker, at: now, rect.y, .eventNow, .bold)
    }

    private func termSlices(of lanes: [TimelineLane]) -> [TermSlice] {
        var lastLed: Term = 0
        return (0..<scale.covered).map { column in
            var newest = TermSlice()
            var hasCandidate = false
            for lane in lanes {
                guard let slice = lane.slices[column] else { continue }
                if slice.role == .leader, slice.term >= newest.term {
                    newest = TermSlice(term: slice.term, leader: lane.node)
                }
                if slice.role == .candidate || slice.role == .preCandidate { hasCandidate = true }
            }
            // A candidate with a higher term does not end a leader's term, but a later leader does.
            lastLed = max(lastLed, newest.term)
            let isLed: Bool = newest.leader != nil && newest.term == lastLed
            return isLed ? newest : TermSlice(hasCandidate: hasCandidate)
        }
    }

    /// Draws each mark's name below its position, moved right if it would overlap the previous one.
    private func drawMarks(_ y: Int, on canvas: inout Canvas) {
        guard y < rect.maxY else { return }
        let marks = marks
        if marks.isEmpty {
            canvas.put(say("screen.noMarkOnThis"), rect.x + 2, y, .textDim)
        }
        let findings = model.timeline.turningPoints.filter { $0.event.kind.finding != nil }
        var end = rect.x
        for (mark, x) in marks {
            let text = "\(canvas.glyphs.mark) \(mark.name)"
            let start = max(end, min(x, rect.maxX - canvas.width(text)))
            let isViolation = findings.contains { $0.event.step == mark.step }
            let modifiers: Modifiers = mark.place.moves == model.history.moves ? .bold : []
            end =
                canvas.put(text, start, y, isViolation ? .invariantBroken : .eventMark, modifiers)
                + 2
        }
    }

    private func drawBranches(_ y: Int, on canvas: inout Canvas) {
        guard y < rect.maxY else { return }
        let history = model.history
        var x = canvas.put(say("screen.branches"), rect.x + 2, y, .textDim)
        for branch in history.branches {
            x = canvas.put(
                "  \(branch.name) \(branch.tip.steps)", x, y,
                branch.parent == nil ? .branchMain : .branchOther,
                branch.id == history.current ? .bold : [])
            if branch.parent != nil { x = canvas.put(" @\(branch.forkStep)", x, y, .textDim) }
        }
    }

    /// Where a move is on a scale; nil if the scale does not reach it.
    private func position(ofMove moves: Int, on scale: TimelineScale) -> Int? {
        guard moves <= scale.lastMove else { return nil }
        guard scale.isTimed else { return moves }
        return moves == model.history.moves
            ? scale.now : model.timeline.roles.time(at: moves).microseconds
    }
}

private struct TermSlice: Equatable {
    var term: Term = 0
    var leader: NodeID?
    var hasCandidate = false
}
