import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Draws each node's card in its role's color, with its election timer as the lower edge.
struct NodeCards {
    private let scene: Scene
    private let columns: CardColumns
    /// The nodes whose timers have their digits in a race.
    private let racing: NodeSet
    private let dataFormatter: DataFormatter?
    /// Most nodes have the same data, which is formatted once.
    private var dataTexts: [(data: NodeData, text: String)] = []

    private var l10n: Localizer { scene.l10n }

    init(_ scene: Scene, _ columns: CardColumns, racing: NodeSet) {
        self.racing = racing
        self.scene = scene
        self.columns = columns
        let hasData: Bool = columns.data != nil && scene.nodes.contains { $0.data != nil }
        dataFormatter = hasData ? scene.dataFormatter : nil
    }

    mutating func draw(_ node: SceneNode, in band: Band, on canvas: inout Canvas) {
        let band: Band = columns.hasValuesInBase ? Band(row: band.wire) : band
        let look = CardLook(of: node, in: scene, hasTints: canvas.hasTints)
        let card = Slab(columns: columns.card, band: band, ink: look.ground)
        let panel = Slab(columns: columns.panel, band: band, ink: CardLook.faintPlate)
        for slab in [card, panel] where !slab.columns.isEmpty {
            slab.drawBody(on: &canvas)
            if canvas.glyphs == .unicode { slab.drawBase(on: &canvas) }
        }
        let pen = Pen(columns: columns, band: band, look: look, changed: node.changedFields)
        drawBlockName(of: node, pen, on: &canvas)
        drawNameAndRole(of: node, pen, on: &canvas)
        drawTermAndVote(of: node, pen, on: &canvas)
        drawIndexes(of: node, pen, on: &canvas)
        drawData(of: node, pen, on: &canvas)
        if let timer = node.timer, timer.isElection, !timer.isWaiting {
            draw(timer, of: node, pen, on: &canvas)
        }
        for (slab, plate) in [(card, look.plate), (panel, StyleRole.border)] {
            guard let plate else { continue }
            let area = Rect(
                x: slab.columns.lowerBound, y: band.text.lowerBound, width: slab.columns.count,
                height: band.text.count)
            canvas.overlay(area, style: plate)
        }
    }

    /// Writes values into their slots, in the ink that suits the ground below them.
    private struct Pen {
        let columns: CardColumns
        let band: Band
        let look: CardLook
        let changed: [NodeField]

        /// A card with lines to spare has its text in the middle.
        var top: Int {
            band.text.lowerBound + max(0, band.text.count - CardColumns.mostTextLines) / 2
        }

        func y(of slot: CardColumns.Slot) -> Int { top + slot.line }

        func ink(_ wanted: Ink, in slot: CardColumns.Slot, for field: NodeField) -> Ink {
            let isOnCard: Bool =
                slot.columns.lowerBound < columns.card.upperBound && slot.line < band.text.count
            let ink: Ink = isOnCard ? look.onCard(wanted) : look.onPanel(wanted)
            return changed.contains(field) ? ink.bold : ink
        }
    }

    private func drawBlockName(of node: SceneNode, _ pen: Pen, on canvas: inout Canvas) {
        guard let (place, scale) = columns.blockName else { return }
        let top: Int = pen.band.text.lowerBound + (pen.band.text.count - scale.height) / 2
        for (offset, row) in BigText.rows(of: l10n.name(node.id), scale).enumerated() {
            canvas.put(row, place.lowerBound, top + offset, pen.look.onCard(.text))
        }
    }

    private func drawNameAndRole(of node: SceneNode, _ pen: Pen, on canvas: inout Canvas) {
        let (x, y) = (columns.textStart, pen.top)
        let name: String = TextMetrics.truncated(
            l10n.name(node.id), columns: columns.nameWidth, glyphs: canvas.glyphs)
        if scene.cursor.row == node.id {
            canvas.put(String(canvas.glyphs.now), columns.card.lowerBound - 1, y, .cursor, .bold)
            if pen.look.plate == nil {
                // On a light card, reverse video would look like a hole.
                canvas.put(name, x + 1, y, pen.look.ground.bold.with(.underlined))
            } else {
                canvas.put(" \(name) ", x, y, .cursor)
            }
        } else {
            canvas.put(name, x + 1, y, pen.look.onCard(.text).bold)
        }
        let start: Int = x + columns.nameWidth + 2
        let limit: Int? = pen.band.isTall ? nil : columns.term?.columns.lowerBound
        let room: Int = (limit ?? columns.card.upperBound - 1) - start
        guard room > 0 else { return }
        var forms: [String] = node.role.forms
        if !node.status.isUp { forms = forms.map { "\(canvas.glyphs.times) \($0)" } + forms }
        var ink: Ink = pen.look.role(node.role.style)
        if node.changedFields.contains(.role) { ink = ink.bold }
        canvas.put(TextMetrics.fitting(forms, columns: room, glyphs: canvas.glyphs), start, y, ink)
    }

    private func drawTermAndVote(of node: SceneNode, _ pen: Pen, on canvas: inout Canvas) {
        if let slot = columns.term {
            let number: String = node.values[.term]?.text(l10n) ?? "?"
            let ink: Ink = pen.ink(Ink(.term(node.status.term ?? 0)), in: slot, for: .term)
            let forms: [String] = [l10n.say("status.term", ["term": number]), "t\(number)", number]
            let text: String = TextMetrics.fitting(
                forms, columns: slot.columns.count, glyphs: canvas.glyphs)
            let x: Int =
                pen.band.isTall
                ? slot.columns.lowerBound : slot.columns.upperBound - canvas.width(text)
            canvas.put(text, x, pen.y(of: slot), ink)
        }
        guard let slot = columns.vote, let text = node.voteText(l10n) else { return }
        let hasVoted: Bool = node.values[.vote] != .node(.none)
        guard hasVoted || scene.isFocused else { return }
        let ink: Ink = candidateInk(forVoteOf: node) ?? (scene.isFocused && hasVoted ? .text : .dim)
        canvas.put(
            TextMetrics.truncated(text, columns: slot.columns.count, glyphs: canvas.glyphs),
            slot.columns.lowerBound, pen.y(of: slot), pen.ink(ink, in: slot, for: .vote))
    }

    /// While an election runs, a vote has the color of its candidate.
    private func candidateInk(forVoteOf voter: SceneNode) -> Ink? {
        guard let position = scene.nodes.firstIndex(where: { $0.id == voter.status.vote }) else {
            return nil
        }
        let chosen: SceneNode = scene.nodes[position]
        guard chosen.status.role == .candidate, chosen.status.term == voter.status.term else {
            return nil
        }
        return scene.roleInk(of: chosen).map { Ink($0.style) }
    }

    private func drawIndexes(of node: SceneNode, _ pen: Pen, on canvas: inout Canvas) {
        guard let commit = node.values[.commit]?.text(l10n),
            var applied = node.values[.applied]?.text(l10n)
        else { return }
        if node.isAppliedAhead {
            applied += "*"
            canvas.marks.symbols.insert(.pendingApplied)
        }
        if let slot = columns.compactIndexes {
            let first: String = l10n.say("card.shortCommit", ["index": commit]) + " "
            let second: String = l10n.say("card.shortApplied", ["index": applied])
            // The mark after the applied index takes the margin.
            let end: Int = slot.columns.upperBound + (node.isAppliedAhead ? 1 : 0)
            let start: Int = max(slot.columns.lowerBound, end - canvas.width(first + second))
            let y: Int = pen.y(of: slot)
            let x: Int = canvas.put(first, start, y, pen.ink(.soft, in: slot, for: .commit))
            canvas.put(second, x, y, pen.ink(.soft, in: slot, for: .applied))
            canvas.marks.symbols.insert(.indexes)
        }
        let spelled: [(CardColumns.Slot?, String, NodeField)] = [
            (columns.commit, commit, .commit), (columns.applied, applied, .applied),
        ]
        for case (let slot?, let text, let field) in spelled {
            canvas.center(
                text, in: slot.columns, pen.y(of: slot), pen.ink(.text, in: slot, for: field))
        }
    }

    /// Data that equals the leader's is dim.
    private mutating func drawData(of node: SceneNode, _ pen: Pen, on canvas: inout Canvas) {
        guard let slot = columns.data, let data = node.data, let dataFormatter else { return }
        var text: String? = dataTexts.first { $0.data.hasSamePairs(as: data) }?.text
        if text == nil {
            text = canvas.fitting(dataFormatter.labeledForms(data.map), slot.columns.count)
            dataTexts.append((data, text ?? ""))
        }
        canvas.put(
            text ?? "", slot.columns.lowerBound, pen.y(of: slot),
            pen.ink(node.hasLeadersData ? .dim : .soft, in: slot, for: .data))
    }

    /// All election timers have one scale, so the shortest runs out first.
    private func draw(_ timer: SceneTimer, of node: SceneNode, _ pen: Pen, on canvas: inout Canvas)
    {
        let bar: Range<Int> = columns.card.prefix(timer.length(among: columns.card.count))
        canvas.marks.symbols.insert(.timer)
        if pen.band.base == nil {
            canvas.underline(bar, pen.band.rail)
        } else if canvas.glyphs == .unicode {
            Slab(columns: bar, band: pen.band, ink: pen.look.ground)
                .drawBase(highlightedIn: pen.look.timer, on: &canvas)
        } else {
            canvas.fill(canvas.glyphs.horizontal, bar, pen.band.rail, pen.look.timer)
        }
        // At other times, the digits would only flicker.
        let isElecting: Bool = scene.ballots != nil && scene.leaders.isEmpty && !scene.isMoving
        guard let slot = columns.timer, scene.isFocused || isElecting,
            !racing.contains(node.id)
        else { return }
        let text: String = timer.text(l10n)
        let ink: Ink = pen.ink(timer.isFirst ? Ink.text.bold : .dim, in: slot, for: .timer)
        canvas.putApart(text, slot.columns.upperBound - canvas.width(text), pen.y(of: slot), ink)
    }
}
