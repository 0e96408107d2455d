import Narrators
import Scenes
import TerminalUI

/// Shares the row above the nodes. Each part takes its room in order of importance, and the legend
/// gets what is left at the right end.
struct HeadingRow: Localizing {
    private let table: NodeTableView
    private let headings: TableHeading
    /// The race of the timers in the topmost rows.
    private let race: TimerRace?
    private let y: Int

    /// The blanks between the legend and a title, so that the two are not read as one.
    private static let legendGap = 2

    var l10n: Localizer { table.scene.l10n }
    private var row: Range<Int> { span(0, table.right + 1) }
    /// Here, words take the place of headings that a reader has had time to learn.
    private var aboveCards: Range<Int> { span(0, table.cards.end) }
    private var aboveWires: Range<Int> {
        span(table.axis?.endInUse ?? table.cards.end, row.upperBound)
    }

    init(_ table: NodeTableView, y: Int, race: TimerRace?) {
        self.table = table
        self.y = y
        self.race = race
        headings = TableHeading(scene: table.scene, cards: table.cards, y: y)
    }

    /// - Parameters:
    ///   - missing: the messages that nothing else shows.
    ///   - notes: the vital notes that have found no room beside their nodes.
    func draw(_ hubs: [HubView], counting missing: [Int], notes: [Note], on canvas: inout Canvas) {
        if let axis = table.axis { headings.drawIndexes(of: axis, on: &canvas) }
        let campaigns = table.sides.flatMap(\.omitted)
        var omitted: [String] = headings.note(onOmitted: campaigns)
        drawCount(of: missing, with: &omitted, on: &canvas)
        for note in notes { draw(note, on: &canvas) }
        for (side, top) in zip(table.sides, [y] + table.layout.walls) {
            headings.drawTitles(
                of: hubs.filter { side.side.contains($0.hub.node) }, top, on: &canvas)
        }
        canvas.place(
            table.scene.forgottenCommit, in: aboveWires, rows: [y], near: Canvas.leftEnd, .text)

        // A rival that may still win matters more than the cards' headings, and a past one less.
        let hasOpenRivals: Bool = campaigns.contains { $0.outcome == .running }
        if !hasOpenRivals { headings.drawCardHeadings(on: &canvas) }
        draw(omitted: omitted, on: &canvas)
        if hasOpenRivals { headings.drawCardHeadings(on: &canvas) }

        canvas.marks.isTimerNamed = nameTimers(on: &canvas)
        canvas.marks.legendRoom = legendRoom(on: canvas)
    }

    /// - Parameter omitted: the note on campaigns without a column; emptied if the count has it.
    private func drawCount(of missing: [Int], with omitted: inout [String], on canvas: inout Canvas)
    {
        guard !missing.isEmpty else { return }
        let counts: [String] = forms("wire.more", count: missing.count)
        let both: [String] = omitted.suffix(1).flatMap { campaigns in
            counts.dropLast().map {
                say("wire.moreOfBoth", ["campaigns": campaigns, "messages": $0])
            }
        }
        guard
            let text = canvas.place(
                both + counts, in: aboveCards, rows: [y], near: Canvas.leftEnd, .dim)
        else { return }
        canvas.marks.countedMessages += missing
        if both.contains(text) { omitted = [] }
    }

    /// Among the indexes, the note's numbers would be read as such, so it goes there last.
    private func draw(omitted forms: [String], on canvas: inout Canvas) {
        let hasWall: Bool = !table.layout.walls.isEmpty
        let end: Int = hasWall ? Canvas.rightEnd : Canvas.leftEnd
        let beside: [Range<Int>] = hasWall ? [aboveWires, aboveCards] : [aboveCards, aboveWires]
        let hasIndexes: Bool = (table.axis?.lastInUse ?? 0) > 0
        let areas: [Range<Int>] = hasIndexes ? beside : [row]
        for form in forms {
            for area in areas {
                if canvas.place([form], in: area, rows: [y], near: end, .dim) != nil { return }
            }
        }
        // A title has another color, so it is a safer neighbor than the last index.
        canvas.place(Array(forms.suffix(1)), in: row, rows: [y], near: Canvas.rightEnd, .dim)
    }

    /// Next to an index or a title, a note would be read together with that.
    private func draw(_ note: Note, on canvas: inout Canvas) {
        let placed: String? = canvas.place(
            note.forms.map { " " + $0 }, in: aboveWires, rows: [y], near: Canvas.rightEnd, note.ink)
        guard placed == nil else { return }
        canvas.place(
            note.forms, in: aboveCards.dropLast(), rows: [y], near: Canvas.leftEnd, note.ink)
    }

    /// - Returns: whether a heading says what the timers are.
    private func nameTimers(on canvas: inout Canvas) -> Bool {
        if let race, !race.runners.isEmpty,
            canvas.putFirst(forms("card.race"), in: race.columns, y, .dim)
        {
            return true
        }
        return headings.drawTimerHeading(on: &canvas)
    }

    private func legendRoom(on canvas: borrowing Canvas) -> Rect? {
        let runs: [Range<Int>] = canvas.freeRuns(in: aboveWires.dropLast(), y)
        guard let free = runs.max(by: { $0.count < $1.count }) else { return nil }
        let gap: Int = free.upperBound < table.right ? min(Self.legendGap, free.count) : 0
        return Rect(x: free.lowerBound, y: y, width: free.count - gap, height: 1)
    }
}
