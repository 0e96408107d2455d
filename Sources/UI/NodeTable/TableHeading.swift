import Narrators
import RaftSim
import Scenes
import TerminalUI

/// Draws the headings of the cards, the logs and the campaigns, wherever there is still room.
struct TableHeading: Localizing {
    let scene: Scene
    let cards: CardColumns
    let y: Int

    var l10n: Localizer { scene.l10n }

    // MARK: Above the logs

    func drawIndexes(of axis: LogAxis, on canvas: inout Canvas) {
        let interest: Scene.EntriesOfInterest = scene.entriesOfInterest
        if let cursor = scene.cursor.entry?.index, let column = axis.column(of: cursor) {
            draw("\(cursor)", above: column, axis, .cursor, on: &canvas)
        }
        // Where labels would touch, the entries that matter most have theirs, and every fifth.
        let essential: [LogIndex?] = [interest.nextToCommit, interest.conflicting.min(), axis.last]
        let first: [LogAxis.Column] = essential.compactMap { $0.flatMap(axis.column) }
        // A lesson keeps room for later entries, which have no heading yet.
        let marked: [LogIndex] = scene.nodes.flatMap { $0.markers.map(\.index) }
        let lastInUse: LogIndex = marked.reduce(axis.lastInUse, max)
        for column in first + axis.columns.reversed() where column.indices.lowerBound <= lastInUse {
            let index: LogIndex = column.indices.lowerBound
            var label: String = column.indices.text(canvas.glyphs)
            if column.indices.count > 1 {
                // Above a compacted range that ends inside it, its own range would contradict that.
                let isShared: Bool = scene.nodes.contains {
                    column.kind == .fold
                        && (index..<column.indices.upperBound).contains($0.log.compacted)
                }
                if isShared { label = "\(canvas.glyphs.ellipsis)\(column.indices.upperBound)" }
                if canvas.width(label) > column.width { label = String(canvas.glyphs.ellipsis) }
            } else if label.count >= column.width, index % 5 != 0, !first.contains(column) {
                continue
            }
            let isNamed: Bool = interest.named?.contains(index) == true
            let ink: Ink = isNamed ? Ink(.text, [.bold, .underlined]) : .dim
            let spelled: String = index == 1 ? say("card.entry", ["index": label]) : label
            let isSpelled: Bool = column.isCell && canvas.width(spelled) <= column.width
            if isSpelled, draw(spelled, above: column, axis, ink, on: &canvas) { continue }
            draw(label, above: column, axis, ink, on: &canvas)
        }
    }

    @discardableResult
    private func draw(
        _ label: String, above column: LogAxis.Column, _ axis: LogAxis, _ ink: Ink,
        on canvas: inout Canvas
    ) -> Bool {
        let spare: Int = column.width - canvas.width(label)
        // A narrow cell is to the right of its blank.
        let isNarrow: Bool = column.width <= ColumnWidth.narrowCell
        let x: Int = column.x + (isNarrow && spare > 0 ? spare : spare / 2)
        return canvas.putApart(label, max(axis.start, x), y, ink)
    }

    // MARK: Above the cards

    func drawCardHeadings(on canvas: inout Canvas) {
        guard scene.fields.contains(.commit) else { return }
        let names: (commit: String, applied: String) = l10n.indexHeadings
        if let commit = cards.commit, let applied = cards.applied {
            let both = span(commit.columns.lowerBound - 1, applied.columns.upperBound)
            guard canvas.isFree(both, y) else { return }
            canvas.putApart(names.commit, commit.columns.lowerBound, y, .dim)
            canvas.putApart(names.applied, applied.columns.lowerBound, y, .dim)
        } else if let slot = cards.compactIndexes {
            let width: Int = canvas.width("\(names.commit) \(names.applied)")
            var x: Int = slot.columns.upperBound - width
            guard x >= 0, canvas.isFree(x - 1..<x + width + 1, y) else { return }
            // The bold initials are the letters on the cards.
            for name in [names.commit + " ", names.applied] {
                x = canvas.put(String(name.prefix(1)), x, y, Ink.text.bold)
                x = canvas.put(String(name.dropFirst()), x, y, .dim)
            }
        }
    }

    /// Names the timers where they are, which saves the legend from doing so.
    /// - Returns: whether there was room.
    func drawTimerHeading(on canvas: inout Canvas) -> Bool {
        guard canvas.marks.symbols.contains(.timer) else { return false }
        let name: String = say("card.timer")
        let sample: String = LegendSymbol.timer.plainSample(l10n, canvas.glyphs) + " "
        let x: Int = cards.card.lowerBound
        let end: Int = x + canvas.width(sample + name)
        guard end <= cards.end, canvas.isFree(x..<end + 2, y) else { return false }
        canvas.put(name, canvas.put(sample, x, y, .timerLow), y, .dim)
        return true
    }

    // MARK: Above the wires

    /// Writes the question of each campaign of a side, or its outcome once that is certain.
    /// - Parameter y: the heading's row, or the row of the wall above the side.
    func drawTitles(of views: [HubView], _ y: Int, on canvas: inout Canvas) {
        guard let ballots = scene.ballots else { return }
        var previous: Campaign?
        for view in views {
            guard let campaign = view.hub.campaign?.campaign else { continue }
            let format: BallotFormatter = ballots.formatter(of: campaign)
            let terms: [String] = format.term(canvas.glyphs)
            let isFirstOfTerm: Bool = previous?.competes(with: campaign) != true
            previous = campaign
            let hasWinner: Bool = ballots.campaigns.contains {
                $0.campaign.outcome == .won && $0.campaign.competes(with: campaign)
            }
            let result: [String] = isFirstOfTerm && !hasWinner ? ballots.result(of: campaign) : []
            let outcomes: [String] = result + ballots.outcome(of: campaign)
            let texts: [String] = outcomes.isEmpty ? format.question : outcomes
            // The port names the candidate, so a question says less than its term does.
            let alone: [String] =
                !outcomes.isEmpty ? outcomes + terms : terms + (view.hub.isActive ? texts : [])
            let forms: [String] = texts.flatMap { text in terms.map { "\($0): \(text)" } } + alone
            let isSelected: Bool = scene.cursor.ballot?.campaign == campaign.id
            let ink: Ink = isSelected ? .cursor : view.hub.isActive ? view.color.bold : .dim
            guard view.hub.hasWires else {
                canvas.putFirst(forms, in: view.hub.columns.dropLast(), y, ink)
                continue
            }
            let columns: Range<Int> = span(
                view.hub.columns.lowerBound + 1, view.hub.columns.upperBound + 1)
            canvas.place(forms, in: columns, rows: [y], near: Canvas.rightEnd, ink)
        }
    }

    /// The forms of a note on the campaigns that have no column.
    func note(onOmitted campaigns: [Campaign]) -> [String] {
        let forgotten: Int = scene.ballots?.forgottenCount ?? 0
        let count: Int = campaigns.reduce(forgotten) { $0 + $1.rounds }
        guard count > 0 else { return [] }
        let counts: [String] = forms("ballot.foldedCount", count: count)
        guard forgotten == 0, let first = campaigns.map(\.terms.lowerBound).min(),
            let last = campaigns.map(\.term).max()
        else { return counts }
        if campaigns.allSatisfy({ $0.isPreVote && $0.outcome != .running }) {
            return forms("ballot.foldedPast", count: count) + counts
        }
        let nodes: String = l10n.list(NodeSet(campaigns.map(\.candidate)))
        let terms: String = (first...last).text(scene.glyphs)
        guard !campaigns.allSatisfy(\.isPreVote) else {
            return forms("ballot.foldedPreVotes", ["nodes": nodes, "terms": terms]) + counts
        }
        return forms("ballot.folded", count: last - first + 1, ["nodes": nodes, "terms": terms])
            + counts
    }
}
