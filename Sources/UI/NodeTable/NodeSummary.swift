import Narrators
import RaftSim
import Scenes
import TerminalUI

/// The left part of a node's band: name, role, term, vote, timer and indices.
struct NodeSummary {
    private let scene: Scene
    private let columns: NodeTableColumns
    private let l10n: Localizer
    /// The slots of the scene's fields.
    private let slots: [NodeTableColumns.Slot]
    /// The forms of each field's label, longest first.
    private let labels: [NodeTableColumns.Field: [String]]

    init(_ scene: Scene, _ columns: NodeTableColumns) {
        let l10n = scene.l10n
        (self.scene, self.columns, self.l10n) = (scene, columns, l10n)
        slots = columns.slots.filter { scene.fields.contains($0.field.inScene) }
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
            if slot.field == .timer, !scene.appearance.hasTimerTitle { continue }
            var title = canvas.fitting(labels[slot.field] ?? [], slot.width)
            // Above the names, a bare title would be read as theirs.
            if columns.hasLabels, slot.field == .timer, let name = labels[.timer]?.first {
                title = "\(LegendSymbol.timer.plainSample(l10n, canvas.glyphs)) \(name)"
            }
            canvas.put(title, isText ? slot.x : slot.end - canvas.width(title), y, .textDim)
        }
    }

    func draw(_ node: SceneNode, _ y: Int, on canvas: inout Canvas) {
        drawRole(node, y, on: &canvas)
        for slot in slots {
            let y = y + slot.line
            switch slot.field {
            case .term: drawTerm(node, slot, y, on: &canvas)
            case .vote: drawVote(node, slot, y, on: &canvas)
            case .timer: if let timer = node.timer { draw(timer, slot, y, on: &canvas) }
            case .commit: draw(.commit, of: node, slot, y, on: &canvas)
            case .applied:
                draw(.applied, of: node, slot, y, on: &canvas)
                guard node.isAppliedAhead else { break }
                canvas.put("*", slot.end, y, .noticeWarning, .bold)
                canvas.symbols.insert(.pendingApplied)
            case .matchIndex, .nextIndex:
                if let progress = node.progress { draw(progress, slot, y, on: &canvas) }
            }
        }
    }

    private func drawRole(_ node: SceneNode, _ y: Int, on canvas: inout Canvas) {
        let (role, status) = (node.role, node.status)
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
        canvas.put(
            text, x, y, style,
            node.changedFields.contains(.role) ? modifiers.union(.bold) : modifiers)
    }

    private func drawTerm(
        _ node: SceneNode, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        let number = value(of: .term, at: node)
        let named = l10n.say("status.term", ["term": number])
        let text = canvas.fitting([" \(named) ", " t\(number) ", " t\(number)"], slot.width)
        let term = node.status.term ?? 0
        // On a page, the term may be right beside the log, where a block would look like an entry.
        let isBlock = term > 0 && (!scene.isFocused || node.status.role == .leader)
        let modifiers: Modifiers = isBlock ? [.solid, .bold] : []
        if node.status.role == .leader {
            canvas.fill(" ", slot.x, slot.end, y, .term(term), modifiers)
        }
        canvas.put(text.isEmpty ? "t" + number : text, before: slot.end, y, .term(term), modifiers)
    }

    private func drawVote(
        _ node: SceneNode, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        let vote = TextMetrics.truncated(
            value(of: .vote, at: node), columns: columns.nameWidth, glyphs: canvas.glyphs)
        let modifiers: Modifiers = node.changedFields.contains(.vote) ? .bold : []
        guard columns.hasLabels else {
            canvas.put(vote, before: slot.end, y, .text, modifiers)
            return
        }
        let hasVoted = node.values[.vote] != .node(.none)
        // On a narrow screen, "no vote" would run into the next label.
        guard hasVoted || scene.isFocused || canvas.area.width >= 100 else { return }
        let text = hasVoted ? l10n.say("grid.voted", ["node": vote]) : l10n.say("grid.noVote")
        let fitting = TextMetrics.truncated(text, columns: slot.width, glyphs: canvas.glyphs)
        canvas.put(fitting, before: slot.end, y, hasVoted ? .logUncommitted : .textDim, modifiers)
    }

    private func draw(
        _ field: NodeField, of node: SceneNode, _ slot: NodeTableColumns.Slot, _ y: Int,
        on canvas: inout Canvas
    ) {
        let style: StyleRole = node.status.isUp ? .text : .textDim
        draw(
            value(of: field, at: node), slot, y, style,
            node.changedFields.contains(field) ? .bold : [], on: &canvas)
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

    private func value(of field: NodeField, at node: SceneNode) -> String {
        node.values[field]?.text(l10n) ?? ""
    }

    /// Draws a matchIndex or nextIndex in the color of the leader that tracks it.
    private func draw(
        _ progress: SceneNode.Progress, _ slot: NodeTableColumns.Slot, _ y: Int,
        on canvas: inout Canvas
    ) {
        let isNext = slot.field == .nextIndex
        draw(
            "\(isNext ? progress.indexes.next : progress.indexes.match)", slot, y,
            .term(progress.term), [],
            on: &canvas)
        guard isNext, slot.line == 2, let leader = progress.owner else { return }
        let owner = l10n.say("grid.keptAt", ["leader": leader])
        canvas.put(canvas.fitting([owner], columns.grid - slot.end - 1), slot.end, y, .textDim)
    }

    /// Draws what is left of a timer. All election timers have one scale, so the shortest bar runs
    /// out first.
    private func draw(
        _ timer: SceneTimer, _ slot: NodeTableColumns.Slot, _ y: Int, on canvas: inout Canvas
    ) {
        let ticks = timer.ticksLeft
        let countsTicks: Bool = l10n.wording == .tinykv
        let time: String = countsTicks ? "\(ticks)" : timer.left.countdownText
        guard timer.isElection else {
            let spelled: [String] =
                countsTicks
                ? l10n.forms("grid.heartbeatIn", ["left": l10n.say("grid.ticksLeft", count: ticks)])
                : []
            let forms = spelled + l10n.forms("grid.heartbeatIn", ["left": time])
            canvas.put(canvas.fitting(forms, slot.width), slot.x, y, .textDim)
            return
        }
        let hasDigits = countsTicks || slot.width > 10
        let digitsWidth: Int =
            countsTicks ? " \(timer.longestTicks)".count : " 999ms".count
        drawBar(of: timer, slot.x, slot.end - (hasDigits ? digitsWidth : 0), y, on: &canvas)
        guard hasDigits else { return }
        canvas.put(time, before: slot.end, y, timer.style, timer.isFirst ? .bold : [])
    }

    private func drawBar(
        of timer: SceneTimer, _ x: Int, _ end: Int, _ y: Int, on canvas: inout Canvas
    ) {
        let (left, scale) = (timer.left.microseconds, max(1, timer.longest.microseconds))
        let style = timer.style
        let halves = min(2 * (end - x), (2 * (end - x) * left + scale - 1) / scale)
        canvas.fill(canvas.glyphs.missing, x, end, y, .border)
        canvas.fill(canvas.glyphs.boxFull, x, x + halves / 2, y, style)
        canvas.fill(canvas.glyphs.halfBox, x + halves / 2, x + (halves + 1) / 2, y, style)
        canvas.symbols.insert(.timer)
    }
}

extension Duration {
    /// A timer's remaining time, in at most five columns.
    var countdownText: String {
        let left = (microseconds + 999) / 1000
        return left < 1000
            ? "\(left)ms" : left < 10_000 ? "\(left / 1000).\(left / 100 % 10)s" : "\(left / 1000)s"
    }
}
