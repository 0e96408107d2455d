import Debugger
import Narrators
import RaftSim
import TerminalUI

/// The History pane: the time and a sentence for each event, newest last, with a stripe in the
/// color of the term. On request, a ladder has a lane for each node and shows messages as arrows.
struct HistoryView: View {
    @Shared var model: Model
    /// The pane's title row, which gets the names of the ladder's lanes.
    let titleRow: Rect?

    /// Local messages belong to the deeper levels of detail.
    private var l10n: Localizer {
        var l10n = model.l10n
        l10n.namesLocalMessages = model.playback.detail > .story
        return l10n
    }

    /// The maximum number of forecast rows.
    static let maxForecastRows = 6

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let parts = parts(in: rect)
        if let titleRow { parts.ladder?.renderHeader(in: titleRow, on: &buffer) }
        if model.isOpening, !parts.future.isEmpty, model.runner.narration.isEmpty {
            // Nothing is past yet, so the forecast begins at the top.
            return renderFuture(
                parts.ladder, in: rect.prefix(rows: parts.future.height), on: &buffer)
        }
        renderPast(parts.ladder, in: parts.past, on: &buffer)
        if !parts.future.isEmpty { renderFuture(parts.ladder, in: parts.future, on: &buffer) }
    }

    /// How the pane is divided. The ladder is shown when the pane has the focus or lists messages.
    private func parts(in rect: Rect) -> (ladder: LadderView?, past: Rect, future: Rect) {
        let hasLadder =
            model.wantsLadder && !model.input.isActionListOpen
            && (model.arrangement != .small || model.selection.isZoomed)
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
    private func futureRows(in height: Int) -> Int {
        guard model.playback.isForecastShown, height >= 3, !model.input.isActionListOpen else {
            return 0
        }
        return height >= 9 ? min(HistoryView.maxForecastRows, height / 4 - 1) : 1
    }

    private func renderPast(_ ladder: LadderView?, in body: Rect, on buffer: inout ScreenBuffer) {
        let rows = model.visibleRows
        guard !rows.isEmpty || model.input.isActionListOpen else {
            let text =
                model.filter.isEmpty
                ? model.l10n.say("screen.nothingHasHappenedYet")
                : model.l10n.say(
                    "screen.nothingPassesTheFilter",
                    ["filter": model.filter.text(model.l10n), "back": model.l10n.key(.back)])
            let mark = model.marksHere.first { $0.place.moves == model.history.moves }
            if let mark {
                render(chapter: mark.name, isSelected: false, in: body.row(0), on: &buffer)
            }
            buffer.write("  \(text)", .textDim, in: body.row(mark == nil ? 0 : 1))
            return
        }
        let lines = HistoryLine.shown(of: model, rows: rows, in: body.height)
        let story = model.story
        let current: Int? = HistoryLine.current(of: model, among: rows)
        for (index, line) in lines.enumerated() {
            switch line {
            case .entry(let entry): render(entry, in: body.row(index), on: &buffer)
            case .row(let row):
                let isNow = row == current && model.selectedRow == nil
                render(row, of: story, isNow: isNow, ladder, in: body.row(index), on: &buffer)
            }
        }
    }

    /// An action is shown as its command, and a caption with the bar that it has above the table.
    private func render(_ entry: PastEntry, in rect: Rect, on buffer: inout ScreenBuffer) {
        if case .mark(let name)? = entry.narrated?.narration {
            render(chapter: name, isSelected: entry == model.selection.entry, in: rect, on: &buffer)
        } else {
            let isAction = entry.narrated == nil
            let time = isAction ? model.history.action(atMove: entry.move)?.time : nil
            var pen = TableRowWriter(rect)
            pen.put(
                entry == model.selection.entry ? "\(buffer.glyphs.now)" : "", 1, .eventNow,
                on: &buffer)
            pen.right(time.map(shortTime) ?? "", 8, .textDim, on: &buffer)
            pen.put(isAction ? " :" : " \(buffer.glyphs.captionBar)", 3, .eventMark, on: &buffer)
            pen.put(model.label(of: entry), pen.remaining, .text, on: &buffer)
        }
        if entry == model.selection.entry { buffer.overlay(rect, style: .selection) }
    }

    /// A chapter's name gets its own row, so that it is not read as part of an event.
    private func render(
        chapter name: String, isSelected: Bool, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let pointer: String = isSelected ? "\(buffer.glyphs.now) " : ""
        buffer.put(
            "\(pointer)\(buffer.glyphs.mark) \(name)", at: rect.origin, style: .eventMark,
            modifiers: .bold,
            maxWidth: rect.width)
    }

    private func render(
        _ number: Int, of story: BranchEvents, isNow: Bool, _ ladder: LadderView?, in rect: Rect,
        on buffer: inout ScreenBuffer
    ) {
        let row = story.rows[number]
        let events = story.events
        let isSelected = number == model.selectedRow && model.selection.entry == nil
        var pen = TableRowWriter(rect)
        pen.put(isNow || isSelected ? "\(buffer.glyphs.now)" : "", 1, .eventNow, on: &buffer)
        pen.right(shortTime(row.time), 8, .textDim, on: &buffer)
        let term = StyleRole.term(
            model.timeline.roles.highestTerm(at: model.moves(ofRow: number).upperBound))
        pen.put(" \(buffer.glyphs.leftHalf)", 3, term, on: &buffer)
        let viewModel = EventRowViewModel(row, of: events, l10n)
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

    /// A time that fits its column: a long one loses decimals, and not its unit.
    private func shortTime(_ time: VirtualTime) -> String {
        let text: String = model.l10n.time(time)
        guard text.count > 8, text.hasSuffix("s"), text.prefix(8).contains(".") else { return text }
        let number: Substring = text.prefix(7)
        return (number.hasSuffix(".") ? number.dropLast() : number) + "s"
    }

    /// The longest form of a row's sentence that fits.
    private func sentence(
        _ viewModel: EventRowViewModel, _ row: EventRow, of events: some EventCollection,
        columns: Int, _ glyphs: Glyphs
    ) -> String {
        let whole = viewModel.sentence
        guard TextMetrics.width(whole, glyphs: glyphs) > columns else { return whole }
        return l10n.fitting(columns, glyphs, tried: 1) {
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

    private func renderFuture(_ ladder: LadderView?, in body: Rect, on buffer: inout ScreenBuffer) {
        guard !model.playback.isPlaying, let forecast = model.playback.forecast else { return }
        // Use shorter forms: a reason such as "n1 and n3 have it" is not true yet in a forecast.
        var l10n = l10n
        l10n.brevity = 1
        if forecast.rows.isEmpty {
            let text: String? =
                if case .violated = model.world.verdict {
                    l10n.say("screen.stoppedByViolation", ["key": l10n.key(.overrule)])
                } else {
                    model.backend.endOfForecast(in: model.world, model.l10n)
                        ?? forecast.summary(under: model.world.options.rules, l10n)
                }
            guard let text else { return }
            buffer.put(
                "  \(text)", at: body.origin,
                style: .eventFuture, modifiers: .italic, maxWidth: body.width)
        }
        for (index, row) in forecast.rows.prefix(body.height).enumerated() {
            let line = body.row(index)
            var pen = TableRowWriter(line)
            pen.put(
                index == 0 ? "\(buffer.glyphs.next)" : "", 1, .eventFuture, on: &buffer)
            pen.right(shortTime(row.time), 8, .eventFuture, on: &buffer)
            pen.skip(3)
            let viewModel = EventRowViewModel(row, of: forecast.events, l10n)
            if let ladder {
                let lanes = pen.take(ladder.lanesWidth)
                ladder.render(viewModel, in: lanes, on: &buffer)
                buffer.paint(lanes, style: .eventFuture)
                pen.skip(1)
            }
            let label = TextMetrics.width(model.l10n.say("rows.next", ["sentence": ""]))
            let sentence = self.sentence(
                viewModel, row, of: forecast.events, columns: pen.remaining - label, buffer.glyphs)
            let text = model.l10n.say("rows.next", ["sentence": sentence])
            pen.put(text, pen.remaining, .eventFuture, .italic, on: &buffer)
        }
    }
}

/// A line of the History pane: an event row, or an entry that has no such row. Without the focus,
/// the only entries are the names of chapters.
enum HistoryLine: Hashable {
    case entry(PastEntry)
    /// An event row, by its index.
    case row(Int)

    /// Panes with fewer rows than this show no chapter names.
    private static let minHeight = 4

    /// The lines that fit, ending with the newest, or scrolled back to start with the selection.
    static func shown(of model: Model, rows: VisibleRows, in height: Int) -> [HistoryLine] {
        guard height > 0 else { return [] }
        let anchor: Int? = model.selectedRow ?? model.player.subjectRow
        let end = min(rows.count, (anchor.flatMap(rows.offset) ?? rows.count) + height)
        // An audience sees the events. Actions and captions appear once a line is selected.
        let isWatched = model.lessonState.presentation != nil || model.preferences.isExport
        let isFocused =
            model.selection.focus == .history && (!isWatched || self.selected(in: model) != nil)
        let lines = lines(
            max(0, end - height)..<end, of: rows, model,
            hasEntries: height >= minHeight || isFocused, isFocused: isFocused)
        let kept: HistoryLine? = selected(in: model) ?? anchor.map(HistoryLine.row)
        let selected = kept.flatMap(lines.lastIndex) ?? lines.count
        return lines.prefix(selected + height).suffix(height)
    }

    /// The row that has the pointer while none is selected. Minor events may follow the subject.
    static func current(of model: Model, among rows: VisibleRows) -> Int? {
        model.player.subjectRow.flatMap(rows.offset).map { rows[$0] } ?? rows.last
    }

    static func selected(in model: Model) -> HistoryLine? {
        if let entry = model.selection.entry { return .entry(entry) }
        guard let selected = model.selectedRow else { return nil }
        let rows = model.visibleRows
        return rows.offset(of: selected).map { .row(rows[$0]) }
    }

    /// The line above or below the selected one; nil below the newest event.
    static func neighbor(in model: Model, by change: Int) -> HistoryLine? {
        let rows = model.visibleRows
        let here = model.selectedRow.flatMap(rows.offset) ?? rows.count
        let lines = lines(
            max(0, here - 1)..<min(rows.count, here + 2), of: rows, model, hasEntries: true,
            isFocused: true)
        let next = max(0, (selected(in: model).flatMap(lines.lastIndex) ?? lines.count) + change)
        return next < lines.count ? lines[next] : nil
    }

    private static func lines(
        _ range: Range<Int>, of rows: VisibleRows, _ model: Model, hasEntries: Bool,
        isFocused: Bool
    ) -> [HistoryLine] {
        if model.input.isActionListOpen { return model.pastEntries().map(HistoryLine.entry) }
        let listsAll = isFocused && model.filter.isEmpty
        let entries = (hasEntries ? model.pastEntries(withActions: listsAll) : []).filter {
            guard case .mark(let name)? = $0.narrated?.narration else { return listsAll }
            return model.lessonState.names(chapter: name)
        }
        guard !entries.isEmpty else { return rows[range].map(HistoryLine.row) }
        return range.flatMap { index -> [HistoryLine] in
            let moves = model.moves(ofRow: rows[index])
            let next =
                index + 1 < rows.count ? model.moves(ofRow: rows[index + 1]).lowerBound : .max
            let before = entries.prefix { index == 0 && $0.move < moves.lowerBound }
            let after = entries.filter {
                $0.move >= moves.lowerBound && $0.move < next
                    && ($0.narrated != nil || !moves.contains($0.move))
            }
            return before.map(HistoryLine.entry) + [.row(rows[index])]
                + after.map(HistoryLine.entry)
        }
    }
}
