import Localization
import Narrators
import PictureParts
import RaftSim
import Scenes
import TerminalUI

/// Draws a node's card in its role's color, with its election timer as the lower edge.
struct NodeCard: Localizing {
    private let node: SceneNode
    private let scene: Scene
    private let card: CardColumns
    private let band: Band
    private let look: NodeLook
    private let timerLook: TimerLook

    /// How much of its election timer a card shows.
    enum TimerLook {
        /// The race of the timers shows it.
        case nothing
        case edge, edgeAndDigits
    }

    var l10n: Localizer { scene.l10n }
    private var glyphs: Glyphs { scene.glyphs }

    init(
        _ node: SceneNode, in scene: Scene, _ card: CardColumns, _ band: Band, timer: TimerLook,
        hasTints: Bool
    ) {
        self.node = node
        self.scene = scene
        self.card = card
        self.band = card.hasValuesInBase ? Band(row: band.wire) : band
        look = NodeLook(of: node, in: scene, hasTints: hasTints)
        timerLook = timer
    }

    /// A card with lines to spare has its text in the middle.
    private var top: Int {
        band.text.lowerBound + max(0, band.text.count - CardColumns.mostTextLines) / 2
    }

    func draw(on canvas: inout Canvas) {
        let slab = Slab(columns: card.columns, band: band, ink: look.ground)
        slab.drawBody(on: &canvas)
        if glyphs == .unicode { slab.drawBase(on: &canvas) }
        drawName(on: &canvas)
        if card.form != .namesOnly {
            if band.isTall { drawSeveralLines(on: &canvas) } else { drawOneLine(on: &canvas) }
            if !compactIndexes.isEmpty { markIndexes(on: &canvas) }
        }
        drawTimerEdge(on: &canvas)
        guard let plate = look.plate else { return }
        let area = Rect(
            x: card.columns.lowerBound, y: band.text.lowerBound, width: card.columns.count,
            height: band.text.count)
        canvas.overlay(area, style: plate)
    }

    private func markIndexes(on canvas: inout Canvas) {
        if !card.spellsIndexes { canvas.marks.symbols.insert(.indexes) }
        guard node.isAppliedAhead else { return }
        // The mark after the applied index takes the margin.
        let isOnSecondLine: Bool = card.spellsIndexes || card.hasValuesInBase
        canvas.put("*", at: card.text.upperBound, isOnSecondLine ? top + 1 : top, valueInk(.text))
        canvas.marks.symbols.insert(.pendingApplied)
    }

    // MARK: Lines

    private var afterName: Range<Int> { card.text.dropFirst(card.nameWidth + 1) }

    private func drawName(on canvas: inout Canvas) {
        if let (place, scale) = card.blockName {
            let y: Int = band.text.lowerBound + (band.text.count - scale.height) / 2
            for (offset, row) in BigText.rows(of: l10n.name(node.id), scale).enumerated() {
                canvas.put(row, place.lowerBound, y + offset, look.ink(.text))
            }
        }
        let name: String = TextMetrics.truncated(
            l10n.name(node.id), columns: card.nameWidth, glyphs: glyphs)
        let x: Int = card.text.lowerBound
        var ink: Ink = look.ink(.text).bold
        // Without color, only this mark tells that the card is red.
        if node.failure != nil { canvas.put("!", at: x - 1, top, ink) }
        if scene.cursor.row == node.id {
            canvas.put(glyphs.now, at: x - 1, top, ink)
            // On a light card, reverse video would look like a hole.
            ink = look.plate == nil ? ink.with(.underlined) : .cursor
        }
        canvas.put(name, x, top, ink)
    }

    private func drawSeveralLines(on canvas: inout Canvas) {
        let hasIndexColumn: Bool = card.spellsIndexes || card.digits == 0
        let upperEnd: Phrase = card.spellsIndexes ? spelled(.commit) : compactIndexes
        let upperRoom: Range<Int> = put(upperEnd, atEndOf: afterName, top, on: &canvas)
        let (role, hasFreeze) = role(in: upperRoom.count)
        canvas.put(role, upperRoom.lowerBound, top)

        // A frozen node's timer stands still, so the word can have its place.
        let frozen = Phrase(say("nodes.frozen"), look.role(.rolePaused))
        let state: Phrase = hasFreeze ? timerDigits : frozen
        // The timers line up in one column, so that they can be compared.
        let indent: Int = max(role.width(glyphs), CardColumns.usualRole) + 1
        let afterRole: Range<Int> = upperRoom.dropFirst(indent)
        let isAbove: Bool = hasIndexColumn && state.width(glyphs) <= afterRole.count
        if isAbove { canvas.put(state, afterRole.lowerBound, top) }
        var lowerEnd: Phrase = isAbove ? Phrase() : state
        if card.spellsIndexes { lowerEnd = spelled(.applied) }
        let lowerRoom: Range<Int> = put(lowerEnd, atEndOf: card.text, top + 1, on: &canvas)
        let isFreezeUntold: Bool = !hasFreeze && !isAbove && card.spellsIndexes
        let vote: Phrase = isFreezeUntold ? frozen : vote
        var forms: [Phrase] = terms
        if band.text.count >= CardColumns.mostTextLines {
            canvas.put(vote, card.text.lowerBound, top + 2)
        } else if !vote.isEmpty {
            forms = termsWith(vote) + terms
        }
        canvas.put(
            forms.fitting(lowerRoom.count, glyphs) ?? Phrase(), lowerRoom.lowerBound, top + 1)
    }

    private func drawOneLine(on canvas: inout Canvas) {
        canvas.put(role(in: card.roleWidth).phrase, afterName.lowerBound, top)
        let termColumns: Range<Int> = afterName.dropFirst(card.roleWidth + 1)
        let termRoom: Int = termColumns.count - (card.hasValuesInBase ? 0 : card.compactIndexes)
        let term: Phrase? = Array(terms.dropFirst()).fitting(termRoom, glyphs)
        canvas.put(term ?? Phrase(), termColumns.lowerBound, top)

        var values = Phrase()
        for value in [vote, timerDigits] where scene.isFocused && !value.isEmpty {
            values += values.isEmpty ? value : blank + value
        }
        let y: Int = card.hasValuesInBase ? top + 1 : top
        let afterTerm: Int = termColumns.lowerBound + card.shortTerm + 1
        canvas.put(values, card.hasValuesInBase ? card.text.lowerBound : afterTerm, y)
        _ = put(compactIndexes, atEndOf: card.text, y, on: &canvas)
    }

    /// Writes a phrase at the end of some columns.
    /// - Returns: the columns that are left before it.
    private func put(
        _ phrase: Phrase, atEndOf columns: Range<Int>, _ y: Int, on canvas: inout Canvas
    )
        -> Range<Int>
    {
        guard !phrase.isEmpty else { return columns }
        let width: Int = phrase.width(glyphs)
        canvas.put(phrase, columns.upperBound - width, y)
        return columns.dropLast(width + 1)
    }

    // MARK: Values

    private var blank: Phrase { Phrase(" ", valueInk(.text)) }

    /// Below a card of one line, the values are on the screen's own background.
    private func valueInk(_ wanted: Ink) -> Ink {
        guard card.hasValuesInBase else { return look.ink(wanted) }
        return node.isGray ? .gray : wanted
    }

    private func ink(_ wanted: Ink, for field: NodeField) -> Ink {
        let ink: Ink = field == .term ? look.ink(wanted) : valueInk(wanted)
        return node.changedFields.contains(field) ? ink.bold : ink
    }

    /// - Returns: the role, and whether that says all about being frozen.
    private func role(in room: Int) -> (phrase: Phrase, hasFreeze: Bool) {
        var ink: Ink = look.role(node.role.style)
        if node.changedFields.contains(.role) { ink = ink.bold }
        guard node.isFrozen else {
            return (
                Phrase(TextMetrics.fitting(node.role.forms, columns: room, glyphs: glyphs), ink),
                true
            )
        }
        if let both = Array(node.role.forms.prefix(1)).fitting(room, glyphs) {
            return (Phrase(both, ink), true)
        }
        let bare: [String] = node.role.frozenRole
        let marked: [String] = band.isTall ? [] : bare.map { "\(glyphs.paused)\($0)" }
        let text: String = TextMetrics.fitting(marked + bare, columns: room, glyphs: glyphs)
        return (Phrase(text, look.role(node.status.role == .leader ? .roleLeader : .text)), false)
    }

    /// The longest form first.
    private var terms: [Phrase] {
        let number: String = node.values[.term]?.text(l10n) ?? "?"
        let forms: [String] = [say("status.term", "term" => number), "t\(number)", number]
        return forms.phrases(ink(Ink(.term(node.status.term ?? 0)), for: .term))
    }

    /// `term 6 · voted n1`. Without the dot, the term would seem to have voted.
    private func termsWith(_ vote: Phrase) -> [Phrase] {
        let isUnicode: Bool = glyphs == .unicode
        let dot = Phrase(isUnicode ? " · " : ", ", valueInk(.dim))
        let tightDot = Phrase(isUnicode ? "·" : ",", valueInk(.dim))
        return [terms[0] + dot + vote, terms[1] + dot + vote, terms[1] + tightDot + vote]
    }

    private var vote: Phrase {
        let hasVoted: Bool = node.values[.vote] != .node(.none)
        guard hasVoted || scene.isFocused, let text = node.voteText(l10n) else { return Phrase() }
        let plain: Ink = scene.isFocused && hasVoted ? .text : .dim
        let wanted: Ink = scene.styleOfCandidate(backedBy: node).map { Ink($0) } ?? plain
        let shortened: String = TextMetrics.truncated(
            text, columns: card.voteWidth(l10n) - 1, glyphs: glyphs)
        return Phrase(shortened, ink(wanted, for: .vote))
    }

    private func text(of field: NodeField) -> String? { node.values[field]?.text(l10n) }

    /// `c7 a7`.
    private var compactIndexes: Phrase {
        guard let commit = text(of: .commit), let applied = text(of: .applied) else {
            return Phrase()
        }
        return Phrase(say("card.shortCommit", "index" => commit), ink(.soft, for: .commit)) + blank
            + Phrase(say("card.shortApplied", "index" => applied), ink(.soft, for: .applied))
    }

    /// `commit 7` or `applied 7`.
    private func spelled(_ field: NodeField) -> Phrase {
        guard let number = text(of: field) else { return Phrase() }
        let name: String = field == .commit ? l10n.indexNames.commit : l10n.indexNames.applied
        return Phrase(name + " ", look.ink(.dim)) + Phrase(number, ink(.text, for: field))
    }

    // MARK: The timer

    private var electionTimer: SceneTimer? {
        guard let timer = node.timer, timer.isElection, !timer.isWaiting else { return nil }
        return timer
    }

    private var timerDigits: Phrase {
        guard timerLook == .edgeAndDigits, let timer = electionTimer else { return Phrase() }
        let wanted: Ink = timer.isFirst ? Ink.text.bold : .dim
        return Phrase(timer.text(l10n), valueInk(wanted))
    }

    /// All election timers have one scale, so the shortest runs out first.
    private func drawTimerEdge(on canvas: inout Canvas) {
        guard timerLook != .nothing, let timer = electionTimer else { return }
        let bar: Range<Int> = card.columns.prefix(timer.length(among: card.columns.count))
        canvas.marks.symbols.insert(.timer)
        if band.base == nil {
            canvas.underline(bar, band.lastRow)
        } else if glyphs == .unicode {
            Slab(columns: bar, band: band, ink: look.ground)
                .drawBase(highlightedIn: look.timer, on: &canvas)
        } else {
            canvas.fill(glyphs.horizontal, bar, band.lastRow, Ink(look.timer.style))
        }
    }
}
