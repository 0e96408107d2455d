import RaftSim
import Narrators
import TerminalUI

/// The left part of a node's band: name, role, term, vote, timer and indices.
struct NodeSummary {
    private let cluster: NodeTableViewModel
    private let columns: NodeTableColumns
    private let l10n: Localizer
    private let page: FocusedPage?
    /// The slots that the page, if there is one, leaves visible.
    private let slots: [NodeTableColumns.Slot]
    /// The forms of each field's label, longest first.
    private let labels: [NodeTableColumns.Field: [String]]

    init(
        _ cluster: NodeTableViewModel, _ columns: NodeTableColumns, _ page: FocusedPage?,
        _ l10n: Localizer, hasProgress: Bool
    ) {
        (self.cluster, self.columns, self.page, self.l10n) = (cluster, columns, page, l10n)
        slots = columns.slots.filter { slot in
            switch slot.field {
            case .term: true
            case .vote: page?.shows(.votes) ?? true
            case .timer: page?.shows(.timers) ?? true
            case .commit, .applied: page?.shows(.commit) ?? true
            case .matchIndex, .nextIndex: page == nil && hasProgress
            }
        }
        let usual: [NodeTableColumns.Field: [String]] = [
            .term: [NodeField.term.title(l10n)], .vote: [NodeField.vote.title(l10n)],
            .timer: l10n.forms("grid.title.timer"), .commit: l10n.forms("grid.title.commit"),
            .applied: l10n.forms("grid.title.applied"),
            .matchIndex: l10n.forms("grid.title.matchIndex"),
            .nextIndex: l10n.forms("grid.title.nextIndex"),
        ]
        // The fields of TinyKV's RaftLog and Progress, which are never translated.
        let tinyKV: [NodeTableColumns.Field: [String]] = [
            .commit: ["committed"], .applied: ["applied"], .matchIndex: ["Match"],
            .nextIndex: ["Next"],
            .timer: l10n.forms("grid.title.ticks"),
        ]
        labels = l10n.wording == .tinykv ? tinyKV.merging(usual, uniquingKeysWith: +) : usual
    }

    /// Draws the titles of the columns whose values have no labels.
    func drawTitles(_ y: Int, on canvas: inout Canvas) {
        for slot in slots {
            let isText = slot.field == .timer
            guard isText || !columns.hasLabels else { continue }
            if slot.field == .timer, !cluster.world.source.appearance.hasTimerTitle { continue }
            var title = canvas.fitting(labels[slot.field] ?? [], slot.width)
            // Above the names, a bare title would be read as theirs.
            if columns.hasLabels, slot.field == .timer, let name = labels[.timer]?.first {
                title = "\(LegendSymbol.timer.plainSample(l10n, canvas.glyphs)) = \(name)"
            }
            canvas.put(title, isText ? slot.x : slot.end - canvas.width(title), y, .textDim)
        }
    }

    func draw(_ id: NodeID, _ y: Int, on canvas: inout Canvas) {
        let facts = NodeFacts(id, in: cluster, l10n, canvas.glyphs)
        let known = cluster.progress(of: id)
        drawRole(facts, y, on: &canvas)
        for slot in slots {
            let y = y + slot.line
            switch slot.field {
            case .term: drawTerm(facts, slot, y, on: &canvas)
            case .vote: drawVote(facts, slot, y, on: &canvas)
            case .timer: drawTimer(of: id, slot, y, on: &canvas)
            case .commit: draw(.commit, of: facts, slot, y, on: &canvas)
            case .applied:
                draw(.applied, of: facts, slot, y, on: &canvas)
                markPendingApplied(at: id, slot, y, on: &canvas)
            case .matchIndex, .nextIndex:
                if let known { draw(known.progress, at: known.leader, slot, y, on: &canvas) }
            }
        }
    }

    private func drawRole(_ facts: NodeFacts, _ y: Int, on canvas: inout Canvas) {
        let (role, status) = (facts.role, facts.status)
        var (style, modifiers): (StyleRole, Modifiers) = (role.style, [])
        if let rank = status.role, rank != .follower {
            (style, modifiers) = (
                .term(status.term ?? 0), rank == .leader ? [.solid, .bold] : [.pale, .bold]
            )
            canvas.fill(" ", NodeTableColumns.name - 1, columns.roleEnd, y, style, modifiers)
        }
        let name = TextMetrics.truncated(
            l10n.name(status.id), columns: columns.nameWidth, glyphs: canvas.glyphs)
        canvas.put(name, NodeTableColumns.name, y, style, modifiers.union(.bold))
        let x = NodeTableColumns.name + columns.nameWidth + 1
        let room = columns.roleEnd - x
        guard room > 0 else { return }
        // A candidate's votes are in the ballot grid.
        let isCandidate = status.role == .candidate || status.role == .preCandidate
        let forms = isCandidate ? role.forms.suffix(1) : role.forms[...]
        let text = TextMetrics.fitting(Array(forms), columns: room, glyphs: canvas.glyphs)
        canvas.put(text, x, y, style, facts.isNew(.role) ? modifiers.union(.bold) : modifiers)
    }

    private func drawTerm(
        _ facts: NodeFacts, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        let number = facts.text(of: .term)
        let named = l10n.say("status.term", ["term": number])
        let text = canvas.fitting([" \(named) ", " t\(number) ", " t\(number)"], slot.width)
        let term = facts.status.term ?? 0
        // On a page, the term may be right beside the log, where a block would look like an entry.
        let isBlock = term > 0 && (page == nil || facts.status.role == .leader)
        let modifiers: Modifiers = isBlock ? [.solid, .bold] : []
        if facts.status.role == .leader {
            canvas.fill(" ", slot.x, slot.end, y, .term(term), modifiers)
        }
        canvas.put(text.isEmpty ? "t" + number : text, before: slot.end, y, .term(term), modifiers)
    }

    private func drawVote(
        _ facts: NodeFacts, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        let vote = TextMetrics.truncated(
            facts.text(of: .vote), columns: columns.nameWidth, glyphs: canvas.glyphs)
        let modifiers: Modifiers = facts.isNew(.vote) ? .bold : []
        guard columns.hasLabels else {
            canvas.put(vote, before: slot.end, y, .text, modifiers)
            return
        }
        let hasVoted = facts.value(of: .vote) != .node(.none)
        // On a narrow screen, "no vote" would run into the next label.
        guard hasVoted || page != nil || canvas.area.width >= 100 else { return }
        let text = hasVoted ? l10n.say("grid.voted", ["node": vote]) : l10n.say("grid.noVote")
        let fitting = TextMetrics.truncated(text, columns: slot.width, glyphs: canvas.glyphs)
        canvas.put(fitting, before: slot.end, y, hasVoted ? .logUncommitted : .textDim, modifiers)
    }

    private func draw(
        _ field: NodeField, of facts: NodeFacts, _ slot: NodeTableColumns.Slot, _ y: Int,
        on canvas: inout Canvas
    ) {
        let style: StyleRole = facts.status.isUp ? .text : .textDim
        draw(facts.text(of: field), slot, y, style, facts.isNew(field) ? .bold : [], on: &canvas)
    }

    private func draw(
        _ number: String, _ slot: NodeTableColumns.Slot, _ y: Int, _ style: StyleRole,
        _ modifiers: Modifiers,
        on canvas: inout Canvas
    ) {
        guard columns.hasLabels else {
            canvas.put(number, before: slot.end, y, style, modifiers)
            return
        }
        let label = canvas.fitting(labels[slot.field] ?? [], slot.width - 1 - max(2, number.count))
        let end = canvas.put(label, slot.x, y, .textDim)
        // The commit and applied indices are above each other, so their digits are aligned.
        let isStacked = slot.line < 2
        canvas.put(number, isStacked ? slot.end - number.count : end + 1, y, style, modifiers)
    }

    private func markPendingApplied(
        at id: NodeID, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        guard let stale = cluster.world.data(of: id)?.staleIndex,
            cluster.logs[id.arrayIndex].applied ?? 0 > stale
        else { return }
        canvas.put("*", slot.end, y, .noticeWarning, .bold)
        canvas.symbols.insert(.pendingApplied)
    }

    /// Draws a matchIndex or nextIndex in the color of the leader that tracks it.
    private func draw(
        _ progress: FollowerIndexes, at leader: NodeState, _ slot: NodeTableColumns.Slot, _ y: Int,
        on canvas: inout Canvas
    ) {
        let isNext = slot.field == .nextIndex
        draw(
            "\(isNext ? progress.next : progress.match)", slot, y, .term(leader.term ?? 0), [],
            on: &canvas)
        guard isNext, slot.line == 2, cluster.hasOtherLeader else { return }
        let owner = l10n.say("grid.keptAt", ["leader": leader.id])
        canvas.put(canvas.fitting([owner], columns.grid - slot.end - 1), slot.end, y, .textDim)
    }

    /// Draws what is left of a timer. All election timers have one scale, so the shortest bar runs
    /// out first.
    private func drawTimer(
        of id: NodeID, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        guard let timer = cluster.world.timer(of: id) else { return }
        let tick: Int = cluster.world.options.tick.microseconds
        let ticks: Int = (timer.left.microseconds + tick - 1) / tick
        let countsTicks: Bool = l10n.wording == .tinykv
        let time: String = countsTicks ? "\(ticks)" : timer.left.countdownText
        guard timer.kind == .election else {
            let spelled: [String] =
                countsTicks
                ? l10n.forms("grid.heartbeatIn", ["left": l10n.say("grid.ticksLeft", count: ticks)])
                : []
            let forms = spelled + l10n.forms("grid.heartbeatIn", ["left": time])
            canvas.put(canvas.fitting(forms, slot.width), slot.x, y, .textDim)
            return
        }
        let bar = TimerBar(of: id, timer, in: cluster)
        let hasDigits = countsTicks || slot.width > 10
        let digitsWidth: Int =
            countsTicks ? " \(2 * cluster.world.options.election)".count : " 999ms".count
        bar.draw(slot.x, slot.end - (hasDigits ? digitsWidth : 0), y, on: &canvas)
        if hasDigits { canvas.put(time, before: slot.end, y, bar.style, bar.isFirst ? .bold : []) }
    }
}

/// What is left of a node's election timer.
private struct TimerBar {
    /// Whether no leader is reachable, and this timer expires before the others on its side.
    let isFirst: Bool
    let style: StyleRole
    private let left: Int
    /// The longest possible timeout, in microseconds.
    private let scale: Int

    init(of id: NodeID, _ timer: TimerReading, in cluster: NodeTableViewModel) {
        let hasLeader = cluster.leader(near: id) != nil
        isFirst = !hasLeader && !cluster.timesOut(beside: id, within: timer.left)
        style =
            isFirst ? .timerHigh : hasLeader ? .timerLow : .term(cluster.status(of: id).term ?? 0)
        left = timer.left.microseconds
        let options = cluster.world.options
        scale = max(1, options.tick.microseconds * 2 * options.election)
    }

    func draw(_ x: Int, _ end: Int, _ y: Int, on canvas: inout Canvas) {
        let halves = min(2 * (end - x), (2 * (end - x) * left + scale - 1) / scale)
        canvas.fill(canvas.glyphs.missing, x, end, y, .border)
        canvas.fill(canvas.glyphs.boxFull, x, x + halves / 2, y, style)
        canvas.fill(canvas.glyphs.halfBox, x + halves / 2, x + (halves + 1) / 2, y, style)
        canvas.symbols.insert(.timer)
    }
}
