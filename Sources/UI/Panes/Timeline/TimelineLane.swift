import Localization
import Narrators
import PictureParts
import RaftSim
import SideViews
import TerminalUI
import UIState

/// The horizontal axis of the timeline. It measures microseconds, or moves where no clock runs.
package struct TimelineScale: Sendable {
    package let start: Int
    let isTimed: Bool
    package let now: Microseconds
    /// The last position shown, and its move: the end of the branch if the future may be shown.
    package let last: Microseconds
    package let lastMove: Int
    private let width: Int
    /// The position at the right edge. It grows with the clock, so the past shrinks evenly.
    private let span: Microseconds

    private static let fewestMoves: Microseconds = 10

    init(_ state: ScreenState, from start: Int, to end: Int) {
        let (history, tip) = (state.history, state.history.branch.tip)
        (self.start, width) = (start, max(1, end - start))
        isTimed = state.world.setup.pace == .auto || tip.time > .start
        now = isTimed ? state.world.now.microseconds : Microseconds(history.moves)
        let showsFuture = state.playback.isForecastShown
        let dragged: TimelineEnd? = state.openModes.draggedEnd
        let tipPosition: Microseconds = isTimed ? tip.time.microseconds : Microseconds(tip.moves)
        lastMove = dragged?.move ?? (showsFuture ? tip.moves : history.moves)
        last = max(now, dragged?.position ?? (showsFuture ? tipPosition : 0))
        span = max(last, isTimed ? 1 : Self.fewestMoves)
    }

    package func x(of position: Microseconds) -> Int {
        start + min(width - 1, position.scaled(of: span, to: width))
    }

    /// How many columns there are up to the last position.
    package var covered: Int { x(of: last) - start + 1 }

    /// The last position that falls into a column, counted from the first.
    package func end(ofColumn column: Int) -> Microseconds {
        column >= covered - 1 ? last : (Int64(column + 1) * span - 1) / Int64(width)
    }

    /// Round positions that are far enough apart for their labels.
    package var ticks: [(position: Microseconds, label: String)] {
        var step: Microseconds = isTimed ? 10_000 : 1
        var factors: [Int64] = [20, 25, 20]
        while step.scaled(of: span, to: width) < 14, step < span {
            step = step * factors[0] / 10
            factors.append(factors.removeFirst())
        }
        return sequence(first: step) { $0 + step }.prefix { $0 < span }.map { position in
            (position, isTimed ? "\(position.millionths)s" : "\(position)")
        }
    }

    /// The point in time at the end of a screen column, or the last one shown.
    package func moment(at x: Int, in history: History) -> PointerTarget {
        let position = end(ofColumn: max(0, x - start))
        guard isTimed else { return .moment(moves: Int(clamping: position), time: nil) }
        let time = VirtualTime(microseconds: position)
        return .moment(moves: position == last ? lastMove : history.move(at: time), time: time)
    }
}

/// A node's role and term in each column of the timeline.
package struct TimelineLane {
    package struct Slice: Equatable {
        package enum Reach { case majority, minority, nobody }

        /// Nil while it is crashed.
        package let role: Role?
        package let term: Term
        package let reach: Reach

        package init(role: Role?, term: Term, reach: Reach) {
            self.role = role
            self.term = term
            self.reach = reach
        }
    }

    package let node: NodeID
    /// Nil before the node was added.
    let slices: [Slice?]
    /// Whether it is down in the end because of a deadlock.
    private var isDeadlocked = false

    package init(_ node: NodeID, _ slices: [Slice?]) { (self.node, self.slices) = (node, slices) }

    package init(of node: NodeID, _ scale: TimelineScale, _ state: ScreenState) {
        self.node = node
        isDeadlocked = state.world.isDeadlocked(node)
        let roles = state.timeline.roles
        let all = roles.phases(of: node)
        let phases = all.prefix(all.partitioningIndex { $0.moves > scale.lastMove })
        let founders = NodeSet(first: state.world.setup.nodeCount)
        let firstQuorum = Quorum(of: state.world.setup.configuration)
        let added = NodeSet(first: state.world.nodes.count).subtracting(founders)
        func slice(_ phase: RoleHistory.Phase) -> Slice {
            let present = added.filter { roles.addition(of: $0) ?? 0 <= phase.moves }
            let others = founders.union(NodeSet(present)).subtracting([node])
            let reached = others.subtracting(phase.cutTo).subtracting(phase.cutFrom)
            let quorum = phase.quorum ?? firstQuorum
            let hasMajority = reached == others || quorum.isReached(by: reached.union([node]))
            let isIsolated = others.subtracting(phase.cutTo.intersection(phase.cutFrom)).isEmpty
            return Slice(
                role: phase.isUp ? phase.role : nil, term: phase.term,
                reach: hasMajority ? .majority : isIsolated ? .nobody : .minority)
        }
        var current =
            roles.addition(of: node) != nil
            ? nil : Slice(role: .follower, term: 0, reach: .majority)
        var next = 0
        let covered = scale.covered
        slices = (0..<covered).map { column in
            let end = scale.end(ofColumn: column)
            func isLater(_ phase: RoleHistory.Phase) -> Bool {
                (scale.isTimed ? phase.time.microseconds : Microseconds(phase.moves)) > end
            }
            guard next < phases.count, !isLater(phases[next]) else { return current }
            let first = next
            next = phases[next...].partitioningIndex(where: isLater)
            current = slice(phases[next - 1])
            // A leadership, crash or election that is shorter than a column is still shown.
            let passed = phases[first..<next - 1].suffix(8).map(slice).filter {
                $0.role != .follower && $0.role != current?.role
            }
            return column == covered - 1
                ? current : passed.last { $0.role == .leader } ?? passed.last ?? current
        }
    }

    package func draw(from start: Int, _ y: Int, _ l10n: Localizer, on canvas: inout Canvas) {
        var before: Slice?
        for (columns, slice) in slices.runs {
            defer { before = slice }
            guard let slice else { continue }
            let isNew = before?.role != slice.role || before?.term != slice.term
            let (x, end) = (start + columns.lowerBound, start + columns.upperBound)
            let isBlocked: Bool = isDeadlocked && columns.upperBound == slices.count
            draw(slice, isNew: isNew, isBlocked: isBlocked, x, end, y, l10n, on: &canvas)
        }
    }

    /// - Parameter isNew: whether its role or term differs from the one before.
    private func draw(
        _ slice: Slice, isNew: Bool, isBlocked: Bool, _ x: Int, _ end: Int, _ y: Int,
        _ l10n: Localizer, on canvas: inout Canvas
    ) {
        let (glyphs, style) = (canvas.glyphs, StyleRole.term(slice.term))
        var (filler, labels): (Character, [String]) = (glyphs.horizontal, [])
        var (color, modifiers): (StyleRole, Modifiers) = (slice.term > 0 ? style : .border, [])
        switch slice.role {
        case nil:
            (filler, color) = (glyphs.missing, .messageLost)
            let word: String = l10n.say(isBlocked ? "rows.blocked" : "rows.crashed")
            labels = ["\(glyphs.wall) \(word) ", "\(glyphs.wall)"]
            if end - x < canvas.width(labels[0]) { canvas.marks.symbols.insert(.crash) }
        case .leader:
            (filler, color, modifiers) = (" ", style, .deep)
            let forms = l10n.forms("time.leads", "term" => slice.term)
            labels = forms.map { " \($0) " } + forms.suffix(2)
        case .candidate, .preCandidate:
            (filler, color) = (glyphs.campaign, .roleCandidate)
            let role: String = l10n.say(
                slice.role == .candidate ? "rows.candidate" : "rows.asksFirst")
            // That it is cut off matters more than the word for its role.
            let named: [String] = slice.reach == .majority ? ["\(role) t\(slice.term)"] : []
            let texts: [String] = named + ["t\(slice.term)"]
            labels = end - x > 5 ? texts.map { "\(glyphs.campaign) \($0) " } : []
            canvas.marks.symbols.insert(.candidate)
        case .follower:
            // Without some line after it, a term of two digits would run into the next one.
            let label = "t\(slice.term)"
            labels = slice.term > 0 && (slice.term < 10 || end - x > label.count) ? [label] : []
        }
        let isCut = slice.role != nil && slice.reach != .majority
        if isCut, slice.role == .follower { color = .linkCut }
        if isCut, slice.role == .follower { filler = glyphs.dashedLine }
        // Most of the lanes are followers' lines, so those stay in the background.
        if filler == glyphs.horizontal, canvas.hasTints {
            canvas.fill(filler, x, end, y, style, [slice.term > 0 ? .deep : .pale, .shape])
        } else {
            canvas.fill(filler, x, end, y, color, modifiers)
        }
        let named = canvas.put(isNew ? canvas.fitting(labels, end - x) : "", x, y, color, modifiers)
        guard isCut else { return }
        let word = l10n.say(slice.reach == .nobody ? "time.isolated" : "time.minority")
        let forms: [String] = ["\(glyphs.wall) \(word) ", "\(glyphs.wall)"]
        let text: String = canvas.fitting(forms, end - named)
        canvas.put(text, named, y, color, modifiers)
        if text == forms[1] { canvas.marks.symbols.insert(.crash) }
    }
}
