import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// The History pane: the time and a sentence for each event, newest last, and then the next event.
/// Only the current event and failures stand out. On request, a ladder has a lane for each node and
/// shows messages as arrows.
package struct HistoryView: View {
    @Shared package var state: ScreenState
    /// The title's rule, which gets the names of the ladder's lanes. Without one, they take a row.
    private let titleRow: Rect?
    /// Enough for the present time, which is the longest.
    private let timeColumns: Int

    private static let timeWidths = 6...8
    private static let gap = 2

    package init(_ state: ScreenState, _ layout: ScreenLayout?) {
        _state = Shared(wrappedValue: state)
        titleRow = layout?.slots.first { $0.pane == .history && $0.title == .rule }?.rect.row(0)
        let width: Int = state.l10n.time(state.world.now).count
        timeColumns = min(max(width, Self.timeWidths.lowerBound), Self.timeWidths.upperBound)
    }

    /// Local messages belong to the deeper levels of detail.
    private var l10n: Localizer {
        var l10n = state.l10n
        l10n.namesLocalMessages = state.playback.detail > .story
        return l10n
    }

    /// The maximum number of forecast rows.
    package static let maxForecastRows = 6

    package func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let parts = parts(in: rect)
        parts.ladder?.renderHeader(in: titleRow ?? rect.row(0), on: &buffer)
        // Before the first event, the forecast begins at the top.
        let startsWithFuture: Bool =
            state.isOpening && !parts.future.isEmpty && state.runner.narration.isEmpty
        let used: Int = startsWithFuture ? 0 : renderPast(parts.ladder, in: parts.past, on: &buffer)
        let future: Rect = rect.below(parts.past.prefix(rows: used))
            .prefix(rows: parts.future.height)
        if !future.isEmpty { renderFuture(parts.ladder, in: future, on: &buffer) }
    }

    /// How the pane is divided. The ladder is shown when the pane has the focus or lists messages.
    private func parts(in rect: Rect) -> (ladder: LadderView?, past: Rect, future: Rect) {
        let hasLadder =
            state.wantsLadder && !state.isActionListOpen
            && (state.arrangement != .small || state.selection.isZoomed)
        let start: Int = 1 + timeColumns + Self.gap
        let ladder = hasLadder ? LadderView(state: state, start: start, width: rect.width) : nil
        let body: Rect = rect.dropFirst(rows: ladder != nil && titleRow == nil ? 1 : 0)
        let future = futureRows(in: body.height)
        return (ladder, body.dropLast(rows: future), body.suffix(rows: future))
    }

    /// The visible lines of the past, top to bottom, and the area that they are drawn in.
    package func shownLines(in rect: Rect) -> (lines: [HistoryLine], past: Rect) {
        let past = parts(in: rect).past
        return (HistoryLine.shown(of: state, rows: state.visibleRows, in: past.height), past)
    }

    /// The number of rows below *now*: the same whether playing or paused, so that nothing jumps.
    private func futureRows(in height: Int) -> Int {
        guard state.playback.isForecastShown, height >= 2, !state.isActionListOpen else {
            return 0
        }
        // One row is enough, unless History is being studied.
        guard state.wantsLadder else { return 1 }
        return min(max(1, height / 4 - 1), HistoryView.maxForecastRows)
    }

    /// - Returns: the number of rows that it has filled.
    @discardableResult
    func renderPast(_ ladder: LadderView?, in body: Rect, on buffer: inout ScreenBuffer) -> Int {
        guard !state.isAtGivenLogs || state.selection.focus == .history else {
            let text: String = state.l10n.say(
                "logs.hiddenHistory", "back" => state.l10n.key(.stepBack))
            if state.preferences.showsKeys { buffer.write(" \(text)", .textDim, in: body.row(0)) }
            return 1
        }
        let rows = state.visibleRows
        guard !rows.isEmpty || state.isActionListOpen else {
            let text =
                state.filter.isEmpty
                ? state.l10n.say("screen.nothingHasHappenedYet")
                : state.l10n.say(
                    "screen.nothingPassesTheFilter",
                    "filter" => state.filter.text(state.l10n), "back" => state.l10n.key(.back))
            let mark = state.marksHere.first { $0.place.moves == state.history.moves }
            if let mark {
                render(chapter: mark.name, isSelected: false, in: body.row(0), on: &buffer)
            }
            buffer.write(" \(text)", .textDim, in: body.row(mark == nil ? 0 : 1))
            return mark == nil ? 1 : 2
        }
        let lines = HistoryLine.shown(of: state, rows: rows, in: body.height)
        let story = state.story
        let current: Int? = HistoryLine.current(of: state, among: rows)
        for (index, line) in lines.enumerated() {
            switch line {
            case .entry(let entry): render(entry, in: body.row(index), on: &buffer)
            case .row(let row):
                let isNow = row == current && state.selectedRow == nil
                render(row, of: story, isNow: isNow, ladder, in: body.row(index), on: &buffer)
            }
        }
        return lines.count
    }

    /// An action is shown as its command, and a caption with the bar that it has above the table.
    private func render(_ entry: PastEntry, in rect: Rect, on buffer: inout ScreenBuffer) {
        if case .mark(let name)? = entry.narrated?.narration {
            render(chapter: name, isSelected: entry == state.selection.entry, in: rect, on: &buffer)
        } else {
            let isAction = entry.narrated == nil
            let time = isAction ? state.history.action(atMove: entry.move)?.time : nil
            var pen = TableRowWriter(rect)
            pen.put(
                entry == state.selection.entry ? "\(buffer.glyphs.now)" : "", 1, .eventNow,
                on: &buffer)
            pen.right(time.map(shortTime) ?? "", timeColumns, .textDim, on: &buffer)
            pen.put(isAction ? " :" : " \(buffer.glyphs.captionBar)", 3, .eventMark, on: &buffer)
            pen.put(state.label(of: entry), pen.remaining, .text, on: &buffer)
        }
        if entry == state.selection.entry { buffer.overlay(rect, style: .selection) }
    }

    /// A chapter's name gets its own row, so that it is not read as part of an event.
    private func render(
        chapter name: String, isSelected: Bool, in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let pointer: String = isSelected ? "\(buffer.glyphs.now)" : " "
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
        let isSelected = number == state.selectedRow && state.selection.entry == nil
        var pen = TableRowWriter(rect)
        pen.put(isSelected ? "\(buffer.glyphs.now)" : "", 1, .eventNow, on: &buffer)
        pen.right(shortTime(row.time), timeColumns, .textDim, on: &buffer)
        pen.skip(Self.gap)
        let viewModel = EventRowViewModel(row, of: events, l10n)
        if let ladder {
            ladder.render(viewModel, in: pen.take(ladder.lanesWidth), on: &buffer)
            pen.skip(1)
        }
        let area = pen.take(pen.remaining)
        let sentence = self.sentence(
            viewModel, row, of: events, columns: area.width, buffer.glyphs)
        let style: StyleRole = style(of: viewModel, standsOut: isNow || isSelected)
        buffer.write(sentence, style, isNow ? .bold : [], in: area)
        if isSelected { buffer.overlay(rect, style: .selection) }
        markMatch(sentence, in: area, on: &buffer)
    }

    private func style(of row: EventRowViewModel, standsOut: Bool) -> StyleRole {
        switch row.style {
        case .invariantBroken: .invariantBroken
        case .roleDown, .messageReplyNo, .linkCut: .messageReplyNo
        default: standsOut || state.selection.focus == .history ? .text : .textDim
        }
    }

    /// A time that fits its column: a long one loses decimals, and not its unit.
    private func shortTime(_ time: VirtualTime) -> String {
        let text: String = state.l10n.time(time)
        guard text.count > timeColumns, text.hasSuffix("s"), text.prefix(timeColumns).contains(".")
        else { return text }
        let number: Substring = text.prefix(timeColumns - 1)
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
        guard !state.input.search.isEmpty, rect.width > 0,
            let found = sentence.lowercased().firstRange(of: state.input.search.lowercased())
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
        guard !state.playback.isPlaying, let forecast = state.playback.forecast else { return }
        // Use shorter forms: a reason such as "n1 and n3 have it" is not true yet in a forecast.
        var l10n = l10n
        l10n.brevity = 1
        if forecast.rows.isEmpty {
            let text: String? =
                if case .violated = state.world.verdict {
                    l10n.say("screen.stoppedByViolation", "key" => l10n.key(.overrule))
                } else {
                    state.backend.endOfForecast(in: state.world, state.l10n)
                        ?? forecast.summary(under: state.world.options.rules, l10n)
                }
            guard let text else { return }
            buffer.write(" \(text)", .textDim, in: body)
        }
        for (index, row) in forecast.rows.prefix(body.height).enumerated() {
            var pen = TableRowWriter(body.row(index))
            pen.skip(1)
            let label: String = index == 0 ? l10n.say("screen.nextEvent") : shortTime(row.time)
            let labelColumns: Int = max(timeColumns, TextMetrics.width(label))
            pen.right(label, labelColumns, .textDim, on: &buffer)
            pen.skip(Self.gap)
            let viewModel = EventRowViewModel(row, of: forecast.events, l10n)
            if let ladder {
                let lanes = pen.take(ladder.lanesWidth)
                ladder.render(viewModel, in: lanes, on: &buffer)
                buffer.paint(lanes, style: .eventFuture)
                pen.skip(1)
            }
            let sentence = self.sentence(
                viewModel, row, of: forecast.events, columns: pen.remaining, buffer.glyphs)
            // A terminal without italics underlines instead, so the blanks after it get none.
            let columns: Int = min(
                pen.remaining, TextMetrics.width(sentence, glyphs: buffer.glyphs))
            pen.put(sentence, columns, .textDim, .italic, on: &buffer)
        }
    }
}

/// A line of the History pane: an event row, or an entry that has no such row. Without the focus,
/// the only entries are the names of chapters.
package enum HistoryLine: Hashable {
    case entry(PastEntry)
    /// An event row, by its index.
    case row(Int)

    /// Panes with fewer rows than this show no chapter names.
    private static let minHeight = 4

    /// The lines that fit, ending with the newest, or scrolled back to start with the selection.
    package static func shown(of state: ScreenState, rows: VisibleRows, in height: Int)
        -> [HistoryLine]
    {
        guard height > 0 else { return [] }
        let anchor: Int? = state.selectedRow ?? state.player.headlineRow
        let end = min(rows.count, (anchor.flatMap(rows.offset) ?? rows.count) + height)
        // An audience sees the events. Actions and captions appear once a line is selected.
        let isWatched = state.lessonState.presentation != nil || state.chrome.hasAudience
        let isFocused =
            state.selection.focus == .history && (!isWatched || self.selected(in: state) != nil)
        let lines = lines(
            max(0, end - height)..<end, of: rows, state,
            hasEntries: height >= minHeight || isFocused, isFocused: isFocused)
        let kept: HistoryLine? = selected(in: state) ?? anchor.map(HistoryLine.row)
        let selected = kept.flatMap(lines.lastIndex) ?? lines.count
        return lines.prefix(selected + height).suffix(height)
    }

    /// The row that has the pointer while none is selected. Minor events may follow the subject.
    package static func current(of state: ScreenState, among rows: VisibleRows) -> Int? {
        state.player.headlineRow.flatMap(rows.offset).map { rows[$0] } ?? rows.last
    }

    package static func selected(in state: ScreenState) -> HistoryLine? {
        if let entry = state.selection.entry { return .entry(entry) }
        guard let selected = state.selectedRow else { return nil }
        let rows = state.visibleRows
        return rows.offset(of: selected).map { .row(rows[$0]) }
    }

    /// The line above or below the selected one; nil below the newest event.
    package static func neighbor(in state: ScreenState, by change: Int) -> HistoryLine? {
        let rows = state.visibleRows
        let here = state.selectedRow.flatMap(rows.offset) ?? rows.count
        let lines = lines(
            max(0, here - 1)..<min(rows.count, here + 2), of: rows, state, hasEntries: true,
            isFocused: true)
        let next = max(0, (selected(in: state).flatMap(lines.lastIndex) ?? lines.count) + change)
        return next < lines.count ? lines[next] : nil
    }

    private static func lines(
        _ range: Range<Int>, of rows: VisibleRows, _ state: ScreenState, hasEntries: Bool,
        isFocused: Bool
    ) -> [HistoryLine] {
        if state.isActionListOpen { return state.allEntries().map(HistoryLine.entry) }
        let listsAll = isFocused && state.filter.isEmpty
        let entries = (hasEntries ? state.pastEntries(withActions: listsAll) : []).filter {
            guard case .mark(let name)? = $0.narrated?.narration else { return listsAll }
            return state.lessonState.names(chapter: name)
        }
        guard !entries.isEmpty else { return rows[range].map(HistoryLine.row) }
        return range.flatMap { index -> [HistoryLine] in
            let moves = state.moves(ofRow: rows[index])
            let next =
                index + 1 < rows.count ? state.moves(ofRow: rows[index + 1]).lowerBound : .max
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
