import Narrators
import RaftSim
import TerminalUI

/// The History pane: the time and a sentence for each event, newest last, with a stripe in the
/// color of the term. On request, a ladder has a lane for each node and shows messages as arrows.
struct HistoryView: View {
    @Shared var model: Model
    /// The pane's title row, which gets the names of the ladder's lanes.
    let titleRow: Rect?

    /// The maximum number of forecast rows.
    static let maxForecastRows = 6

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let parts = parts(in: rect)
        if let titleRow { parts.ladder?.renderHeader(in: titleRow, on: &buffer) }
        renderPast(parts.ladder, in: parts.past, on: &buffer)
        if !parts.future.isEmpty { renderFuture(parts.ladder, in: parts.future, on: &buffer) }
    }

    /// How the pane is divided. The ladder is shown when the pane has the focus or lists messages.
    private func parts(in rect: Rect) -> (ladder: LadderView?, past: Rect, future: Rect) {
        let isAsked = model.selection.focus == .history || model.playback.detail > .story
        let hasLadder = isAsked && (model.arrangement != .small || model.selection.isZoomed)
        let future = futureRows(in: rect.height)
        return (
            hasLadder ? LadderView(model: model, width: rect.width) : nil,
            rect.dropLast(rows: future),
            rect.suffix(rows: future)
        )
    }

    /// The visible lines of the past, top to bottom, and the area that they are drawn in.
    func shownLines(in rect: Rect) -> (lines: [HistoryLine], past: Rect) {
        let past = parts(in: rect).past
        return (HistoryLine.shown(of: model, rows: model.visibleRows, in: past.height), past)
    }

    /// The number of rows below *now*: the same whether playing or paused, so that nothing jumps.
    /// If there are several, the first is a dividing line.
    private func futureRows(in height: Int) -> Int {
        guard model.playback.isForecastShown, height >= 4 else { return 0 }
        return height >= 9 ? min(1 + HistoryView.maxForecastRows, max(2, height / 4)) : 1
    }

    private func renderPast(_ ladder: LadderView?, in body: Rect, on buffer: inout ScreenBuffer) {
        let rows = model.visibleRows
        guard !rows.isEmpty else {
            let text =
                model.filter.isEmpty
                ? model.l10n.say("screen.nothingHasHappenedYet")
                : model.l10n.say(
                    "screen.nothingPassesTheFilter",
                    ["filter": model.filter.text(model.l10n), "back": model.l10n.key(.back)])
            let mark = model.marksHere.first { $0.place.moves == model.history.moves }
            if let mark { render(chapter: mark.name, in: body.row(0), on: &buffer) }
            buffer.write("  \(text)", .textDim, in: body.row(mark == nil ? 0 : 1))
            return
        }
        let lines = HistoryLine.shown(of: model, rows: rows, in: body.height)
        let story = model.story
        for (index, line) in lines.enumerated() {
            switch line {
            case .chapter(let name): render(chapter: name, in: body.row(index), on: &buffer)
            case .row(let row):
                let isNow = row == rows.last && model.selectedRow == nil
                render(row, of: story, isNow: isNow, ladder, in: body.row(index), on: &buffer)
            }
        }
    }

    /// A chapter's name gets its own row, so that it is not read as part of an event.
    private func render(chapter name: String, in rect: Rect, on buffer: inout ScreenBuffer) {
        buffer.put(
            "\(buffer.glyphs.mark) \(name)", at: rect.origin, style: .eventMark, modifiers: .bold,
            maxWidth: rect.width)
    }

    private func render(
        _ number: Int, of story: BranchEvents, isNow: Bool, _ ladder: LadderView?, in rect: Rect,
        on buffer: inout ScreenBuffer
    ) {
        let row = story.rows[number]
        let events = story.events
        let isSelected = number == model.selectedRow
        var pen = TableRowWriter(rect)
        pen.put(isNow || isSelected ? "\(buffer.glyphs.now)" : "", 1, .eventNow, on: &buffer)
        pen.right(model.l10n.time(row.time), 8, .textDim, on: &buffer)
        let term = StyleRole.term(
            model.timeline.roles.highestTerm(at: model.moves(ofRow: number).upperBound))
        pen.put(" \(buffer.glyphs.leftHalf)", 3, term, on: &buffer)
        let viewModel = EventRowViewModel(row, of: events, model.l10n)
        if let ladder {
            ladder.render(viewModel, in: pen.take(ladder.lanesWidth), on: &buffer)
            pen.skip(1)
        }
        let area = pen.take(pen.remaining)
        let sentence = self.sentence(
            viewModel, row, of: events, columns: area.width, buffer.glyphs)
        // Roles have no colors of their own: an election is shown in the color of its term.
        let isElection = [.roleLeader, .roleCandidate, .rolePreCandidate].contains(viewModel.style)
        buffer.write(sentence, isElection ? term : viewModel.style, isNow ? .bold : [], in: area)
        if isSelected { buffer.overlay(rect, style: .selection) }
        markMatch(sentence, in: area, on: &buffer)
    }

    /// The longest form of a row's sentence that fits.
    private func sentence(
        _ viewModel: EventRowViewModel, _ row: EventRow, of events: some EventCollection,
        columns: Int, _ glyphs: Glyphs
    ) -> String {
        let whole = viewModel.sentence
        guard TextMetrics.width(whole, glyphs: glyphs) > columns else { return whole }
        return model.l10n.fitting(columns, glyphs, tried: 1) {
            EventNarrator($0).sentence(of: row, in: events)
        }
    }

    /// Highlights the search text in a sentence.
    private func markMatch(_ sentence: String, in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !model.input.search.isEmpty, rect.width > 0,
            let found = sentence.lowercased().firstRange(of: model.input.search.lowercased())
        else { return }
        let glyphs = buffer.glyphs
        let lowered = sentence.lowercased()
        let start = TextMetrics.width(String(lowered[..<found.lowerBound]), glyphs: glyphs)
        let length = TextMetrics.width(String(lowered[found]), glyphs: glyphs)
        let area = rect.dropFirst(columns: start).prefix(columns: length)
        buffer.overlay(area, style: .match)
    }

    // MARK: Forecast

    private func renderFuture(_ ladder: LadderView?, in rect: Rect, on buffer: inout ScreenBuffer) {
        let forecast = model.playback.isPlaying ? nil : model.playback.forecast
        var body = rect
        if rect.height > 1 {
            buffer.horizontalRule(at: rect.origin, width: rect.width)
            let below = model.l10n.say(
                model.world.source == .log
                    ? "seen.nowBelowIsWhat" : "screen.nowBelowIsWhat")
            let text = forecast == nil ? model.l10n.say("screen.now") : below
            buffer.put(
                " \(text) ", at: Point(x: rect.x + 3, y: rect.y), style: .textDim,
                maxWidth: max(0, rect.width - 6))
            body = rect.dropFirst(rows: 1)
        }
        guard let forecast else { return }
        // Use shorter forms: a reason such as "n1 and n3 have it" is not true yet in a forecast.
        var l10n = model.l10n
        l10n.brevity = 1
        if forecast.rows.isEmpty {
            let text =
                model.world.isObserved
                ? model.endOfObserved : model.l10n.say("screen.nothingButTimersAnd")
            buffer.put(
                "  \(text)", at: body.origin,
                style: .eventFuture, modifiers: .italic, maxWidth: body.width)
        }
        for (index, row) in forecast.rows.prefix(body.height).enumerated() {
            let line = body.row(index)
            var pen = TableRowWriter(line)
            pen.put(
                index == 0 ? "\(buffer.glyphs.next)" : "", 1, .eventFuture, on: &buffer)
            pen.right(model.l10n.time(row.time), 8, .eventFuture, on: &buffer)
            pen.skip(3)
            let viewModel = EventRowViewModel(row, of: forecast.events, l10n)
            if let ladder {
                let lanes = pen.take(ladder.lanesWidth)
                ladder.render(viewModel, in: lanes, on: &buffer)
                buffer.paint(lanes, style: .eventFuture)
                pen.skip(1)
            }
            let sentence = self.sentence(
                viewModel, row, of: forecast.events, columns: pen.remaining, buffer.glyphs)
            let text =
                ladder == nil ? model.l10n.say("rows.next", ["sentence": sentence]) : sentence
            pen.put(text, pen.remaining, .eventFuture, .italic, on: &buffer)
        }
    }
}

/// A line of the History pane: an event row, or the name of the chapter that begins there.
enum HistoryLine: Hashable {
    case chapter(String)
    /// An event row, by its index.
    case row(Int)

    /// Panes with fewer rows than this show no chapter names.
    private static let minHeight = 4

    /// The lines that fit, ending with the newest, or scrolled back to start with the selection.
    static func shown(of model: Model, rows: VisibleRows, in height: Int) -> [HistoryLine] {
        guard height > 0 else { return [] }
        let selected = model.selectedRow.flatMap(rows.offset) ?? rows.count - 1
        let end = min(rows.count, selected + height)
        let start = max(0, end - height)
        let marks =
            height < minHeight
            ? []
            : model.marksHere.filter {
                $0.place.moves <= model.history.moves
                    && model.lessonState.hasBegun(chapter: $0.name)
            }
        guard !marks.isEmpty else { return rows[start..<end].map(HistoryLine.row) }
        var lines: [HistoryLine] = []
        var last = Int.max
        func chapters(_ moves: Range<Int>) -> [HistoryLine] {
            marks.filter { moves.contains($0.place.moves) }.map { .chapter($0.name) }
        }
        for index in start..<end {
            let begin = model.moves(ofRow: rows[index]).lowerBound
            if index == 0 { lines += chapters(0..<begin) }
            lines.append(.row(rows[index]))
            if index == selected { last = lines.count - 1 + height }
            let next =
                index + 1 < rows.count ? model.moves(ofRow: rows[index + 1]).lowerBound : .max
            lines += chapters(begin..<max(begin, next))
        }
        last = min(last, lines.count)
        return Array(lines[max(0, last - height)..<last])
    }
}
