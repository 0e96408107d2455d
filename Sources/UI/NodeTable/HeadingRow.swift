import Narrators
import PictureParts
import Scenes
import TerminalUI

/// The row above the nodes, with a heading for each slot that needs one.
struct HeadingRow: Localizing {
    let table: NodeTableView
    let y: Int

    var l10n: Localizer { scene.l10n }
    private var scene: Scene { table.scene }
    private var card: CardColumns { table.slots.card }

    /// - Parameter wires: the forms of what it says about the topmost wires.
    func draw(aboveWires wires: [Phrase], on canvas: inout Canvas) {
        table.right.votes.drawTitles(atRow: y, on: &canvas)
        if let axis = table.axis { LogRuler(scene, axis).draw(atRow: y, on: &canvas) }
        let isCommitNamed: Bool = drawAboveNotes(on: &canvas)

        var free: Range<Int> = span(table.rect.x + table.slots.margin, card.text.upperBound)
        if !isCommitNamed, let text = scene.forgottenCommit.fitting(free.count, scene.glyphs) {
            return canvas.put(Phrase(text, .text), free.lowerBound, y)
        }
        let key: Phrase = indexKey
        if key.width(scene.glyphs) <= free.count, !key.isEmpty {
            canvas.put(key, free.upperBound - key.width(scene.glyphs), y)
            free = free.dropLast(key.width(scene.glyphs) + 2)
        } else if hasTimerHeading(canvas) {
            let sample: String = LegendSymbol.timer.plainSample(l10n, scene.glyphs)
            let heading = Phrase(sample, Ink(.timerLow)) + Phrase(" " + say("card.timer"), .dim)
            canvas.put(heading, card.columns.lowerBound, y)
            free = span(free.lowerBound, card.columns.lowerBound - 1)
        }
        if let heading = wires.fitting(free.count, scene.glyphs) {
            canvas.put(heading, free.lowerBound, y)
        }
    }

    /// - Returns: whether it has said that an entry is committed although no node knows that.
    private func drawAboveNotes(on canvas: inout Canvas) -> Bool {
        guard table.right.votes.columns.isEmpty else { return false }
        let note: Range<Int> = table.right.note
        if let text = scene.forgottenCommit.fitting(note.count, scene.glyphs) {
            return canvas.putApart(text, note.lowerBound, y, .text)
        }
        // Above a leader's side, it would be read as the title of that side's notes.
        let isRaceOnTop: Bool = !table.rowEnds.runners.intersection(scene.sides[0]).isEmpty
        if let race = table.rowEnds.race, isRaceOnTop,
            let text = forms("card.race").fitting(race.columns.count, scene.glyphs)
        {
            canvas.putApart(text, race.columns.lowerBound, y, .dim)
        }
        return false
    }

    private func hasTimerHeading(_ canvas: borrowing Canvas) -> Bool {
        let width: Int = TextMetrics.width(say("card.timer")) + "__ ".count
        return canvas.marks.symbols.contains(.timer) && width < card.columns.count
    }

    /// `commit applied`, whose bold initials are the letters on the cards.
    private var indexKey: Phrase {
        guard scene.fields.contains(.commit), !card.spellsIndexes, card.form != .namesOnly else {
            return Phrase()
        }
        var key = Phrase()
        for name in [l10n.indexNames.commit + " ", l10n.indexNames.applied] {
            key.append(String(name.prefix(1)), Ink.text.bold)
            key.append(String(name.dropFirst()), .dim)
        }
        return key
    }
}
