import Incidents
import Localization
import LogReports
import Narrators
import TerminalUI

/// The screen of an incident: the answer, a band for each member, the story and the reason.
struct IncidentView: View, Localizing {
    let screen: IncidentScreen

    var l10n: Localizer { screen.l10n }
    private var narrator: IncidentNarrator { screen.narrator }
    private var incident: Incident { screen.incident }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        hints(width: rect.width, buffer.glyphs).render(in: rect.suffix(rows: 1), on: &buffer)
        var rest = rect.dropLast(rows: 1)
        func take(_ rows: Int) -> Rect {
            defer { rest = rest.dropFirst(rows: max(0, rows)) }
            return rest.prefix(rows: max(0, rows))
        }
        if let page = screen.page {
            let lines = screen.pageLines.dropFirst(screen.scroll).map { StyledLine(" " + $0) }
            return pane(
                say(page == .why ? "incident.screen.why" : "incident.screen.keys"), lines, in: rest,
                on: &buffer)
        }
        renderHead(in: take(3), on: &buffer)
        let members = shownMembers(limit: max(3, rest.height - 11))
        renderBands(of: members, in: take(members.count + (rect.height < 30 ? 2 : 3)), on: &buffer)
        let why = reasons(width: rect.width)
        let tableRows = screen.panel?.lines.count ?? 0
        let panelRows = tableRows == 0 ? 0 : max(0, min(tableRows + 1, rest.height - 7))
        let free = rest.height - panelRows
        let storyRows = min(incident.events.count + 1, max((free + 1) / 2, free - 10))
        pane(
            say("incident.happened"), story(rows: storyRows - 1, width: rect.width, buffer.glyphs),
            in: take(storyRows), on: &buffer)
        pane(
            say("incident.screen.why"), note: say("incident.screen.lines"), why,
            in: take(free - storyRows), on: &buffer)
        if let panel = screen.panel {
            pane(panel.title, note: panel.note, panel.lines, in: rest, on: &buffer)
        }
    }

    private func pane(
        _ title: String, note: String = "", _ lines: [StyledLine], in rect: Rect,
        on buffer: inout ScreenBuffer
    ) {
        guard rect.height > 1 else { return }
        let hidden = lines.count - rect.height + 1
        let note = note + (hidden > 0 ? " \(buffer.glyphs.moreBelow)\(hidden)" : "")
        let inside = PaneFrame(title, note: note, isBoxed: false).render(in: rect, on: &buffer)
        buffer.write(lines, in: inside)
    }

    private func renderHead(in rect: Rect, on buffer: inout ScreenBuffer) {
        let position = screen.mark.map {
            say("incident.screen.place", "number" => $0 + 1, "all" => screen.marks.count)
        }
        let badges = [position, screen.isLive ? say("incident.screen.live") : nil]
        let room = rect.width - 5 - TextMetrics.width(position ?? badges[1] ?? "")
        let answer = TextMetrics.wrap(
            narrator.answer(screen.mark.map { screen.marks[$0] }), columns: room)
        let selected =
            screen.event.map { "\(narrator.timeOfDay($0.time)) \(narrator.sentence($0))" } ?? ""
        let second =
            answer.count > 1
            ? StyledLine(" " + answer.dropFirst().joined(separator: " "), .text, .bold)
            : StyledLine(" " + selected)
        for (row, line) in [StyledLine(" " + (answer.first ?? ""), .text, .bold), second]
            .enumerated()
        {
            line.render(in: rect.row(row).prefix(columns: room + 1), on: &buffer)
            buffer.overlay(rect.row(row), style: .row)
            guard let badge = badges[row] else { continue }
            StyledLine(" \(badge) ", .hintKey, [.bold, .reversed]).render(
                in: rect.row(row).suffix(columns: TextMetrics.width(badge) + 3), on: &buffer)
        }
        var line = StyledLine(" \(narrator.system)   ", .text, .bold)
        line.append(
            alarm ?? say("incident.screen.fine"), alarm == nil ? .invariantOK : .invariantBroken,
            .bold)
        line.append("   " + (narrator.total ?? ""))
        line.render(in: rect.row(2), on: &buffer)
    }

    /// The verdict in a few words; nil if all is well.
    private var alarm: String? {
        if screen.report.isBroken { return say("incident.screen.broken") }
        if screen.report.checked?.cause != nil { return say("seen.suspicious") }
        return screen.report.isUnfinished ? say("incident.screen.unfinished") : nil
    }

    // MARK: Bands

    /// The cluster's members during the period shown. If too many, those in trouble are preferred.
    private func shownMembers(limit: Int) -> [Incident.Member] {
        let (start, end) = screen.window
        let all = incident.members.filter {
            $0.span(at: start)?.state != .removed || $0.span(at: end)?.state != .removed
                || screen.event?.who == [$0.name]
        }
        let healthy = all.filter {
            [.follows, .unknown].contains($0.span(at: screen.time)?.state ?? .unknown)
        }
        let hidden = healthy.suffix(max(0, all.count - limit)).map(\.name)
        return Array(all.filter { !hidden.contains($0.name) }.prefix(limit))
    }

    private func renderBands(
        of members: [Incident.Member], in rect: Rect, on buffer: inout ScreenBuffer
    ) {
        let glyphs = buffer.glyphs
        let nameWidth = min(rect.width / 5, members.map { TextMetrics.width($0.name) }.max() ?? 0)
        let margin = nameWidth + 23
        let bands = IncidentBands(
            start: screen.window.start, end: screen.window.end,
            width: max(0, rect.width - margin - 1))
        let date = TextMetrics.pad(narrator.date(screen.time), columns: margin - 7)
        buffer.write(" " + date + say("incident.screen.term"), .textDim, in: rect.row(0))
        renderRuler(bands, in: rect.row(0).dropFirst(columns: margin), on: &buffer)
        for (row, member) in members.enumerated() {
            // Members that go down together do not do so in the same microsecond.
            let isOneOfSeveral =
                screen.event.map { $0.who.count > 1 && $0.who.contains(member.name) } ?? false
            let time = screen.time + (isOneOfSeveral ? 0.15 : 0.002)
            let state = member.span(at: time)?.state ?? .unknown
            let isLearner =
                [.follows, .unknown].contains(state)
                && incident.membership(at: time).learners.contains(member.name)
            let name = TextMetrics.pad(member.name, columns: nameWidth, glyphs: glyphs)
            var line = StyledLine(
                " \(state.symbol(glyphs, isFirst: true)) \(name) ",
                state.style, .bold)
            let label = isLearner ? say("incident.screen.learner") : narrator.label(of: state)
            line.append(TextMetrics.pad(label, columns: 12), state.style)
            let term = member.step(at: time)?.term.map(String.init) ?? ""
            line.append(TextMetrics.pad(term, columns: 5, alignment: .right) + "  ")
            let states = bands.states(of: member)
            for (column, state) in states.enumerated() {
                let isFirst = column == 0 || states[column - 1] != state
                line.append(String(state.symbol(glyphs, isFirst: isFirst)), state.style)
            }
            line.render(in: rect.row(row + 1), on: &buffer)
            buffer.overlay(rect.row(row + 1), style: .row)
        }
        let row = rect.row(members.count + 1)
        StyledLine("   " + say("incident.nobody"), .linkCut, .bold).render(in: row, on: &buffer)
        renderGaps(bands, in: row.dropFirst(columns: margin), on: &buffer)
        let legend = incident.shownStates.flatMap {
            [
                StyledLine.Span(String(repeating: $0.symbol(glyphs), count: 2), $0.style),
                StyledLine.Span(" \(narrator.label(of: $0).lowercased())  ", .textDim),
            ]
        }
        StyledLine(legend).render(
            in: rect.dropFirst(rows: members.count + 2).dropFirst(
                columns: rect.width < 110 ? 3 : margin), on: &buffer)
    }

    private func renderRuler(_ bands: IncidentBands, in row: Rect, on buffer: inout ScreenBuffer) {
        guard bands.width > 12 else { return }
        let (now, label) = (bands.column(of: screen.time), narrator.timeOfDay(screen.time))
        let arrow = buffer.glyphs.nowMarker
        let fits = now + label.count + 2 <= row.width
        let first = fits ? now : now - label.count - 1
        let minimum = (bands.end - bands.start) * 11 / Double(bands.width)
        let steps: [Double] = [1, 2, 5, 10, 30, 60, 300, 600, 1800, 3600, 21_600]
        let step = steps.first { $0 >= minimum } ?? minimum
        for time in stride(from: (bands.start / step).rounded(.up) * step, to: bands.end, by: step)
        {
            let column = bands.column(of: time)
            guard column + 8 <= row.width, column + 8 < first || column > first + label.count + 2
            else { continue }
            let tick =
                step > 21_600
                ? String(narrator.date(time).suffix(5)) : narrator.timeOfDay(time, tenths: false)
            StyledLine(tick, .textDim).render(in: row.dropFirst(columns: column), on: &buffer)
        }
        StyledLine(fits ? "\(arrow) \(label)" : "\(label) \(arrow)", .hintKey, .bold).render(
            in: row.dropFirst(columns: max(0, first)), on: &buffer)
    }

    private func renderGaps(_ bands: IncidentBands, in row: Rect, on buffer: inout ScreenBuffer) {
        var next = row.width
        for gap in incident.gaps.reversed() {
            guard let columns = bands.columns(from: gap.start, to: gap.end ?? incident.end) else {
                continue
            }
            buffer.fill(
                row.dropFirst(columns: columns.lowerBound).prefix(columns: columns.count),
                with: buffer.glyphs.wall, style: .linkCut)
            let duration = narrator.durationText(gap.seconds(until: incident.end))
            let label = " \(gap.isLowerBound ? ">" : "")\(duration) "
            let column =
                columns.count > label.count + 3
                ? columns.lowerBound + (columns.count - label.count) / 2 : columns.upperBound + 1
            if column + label.count <= next {
                buffer.write(label, .linkCut, .bold, in: row.dropFirst(columns: column))
            }
            next = columns.lowerBound
        }
    }

    // MARK: Lists

    private func story(rows: Int, width: Int, _ glyphs: Glyphs) -> [StyledLine] {
        let first = max(0, min(screen.cursor - rows / 3, incident.events.count - rows))
        return incident.events.indices.dropFirst(first).prefix(max(0, rows)).map { number in
            let (event, isSelected) = (incident.events[number], number == screen.cursor)
            let stamp = narrator.timestamp(event.time, isEstimated: event.isEstimated)
            let sentence = narrator.sentence(event)
            let location = String((event.location?.text ?? "").suffix(width / 4))
            let room = max(0, width - stamp.count - TextMetrics.width(location) - 4)
            let detail = narrator.detail(event) ?? ""
            let left = max(TextMetrics.width(sentence) + 2, min(42, room / 2 + 4))
            let hasDetail = left + TextMetrics.width(detail) <= room
            let main = TextMetrics.pad(sentence, columns: hasDetail ? left : room, glyphs: glyphs)
            let aside = hasDetail ? TextMetrics.pad(detail, columns: room - left) : ""
            return StyledLine([
                .init(isSelected ? String(glyphs.now) : " ", .hintKey),
                .init(stamp + " ", .textDim),
                .init(main, .text, isSelected ? .bold : []),
                .init(aside + " " + location, .textDim),
            ])
        }
    }

    private func reasons(width: Int) -> [StyledLine] {
        let reasons = screen.reasons
        let margin = min(width / 3, reasons.map { TextMetrics.width($0.label) }.max() ?? 0)
        return reasons.flatMap { reason in
            TextMetrics.wrap(reason.text, columns: width - margin - 5).enumerated().map {
                row, text in
                let label = TextMetrics.pad(
                    row == 0 ? String(reason.label.suffix(margin)) : "", columns: margin)
                return StyledLine([
                    .init("  \(label)  ", reason.isLine ? .hintKey : .roleCandidate), .init(text),
                ])
            }
        }
    }

    private func hints(width: Int, _ glyphs: Glyphs) -> StyledLine {
        if let notice = screen.notice { return StyledLine(" " + notice, .notice) }
        func hint(_ key: String, _ name: String) -> (key: String, text: String) {
            (key, say(.member(name, of: "incident.hint")))
        }
        let arrows = glyphs != .unicode ? "j/k" : "↑↓"
        var hints = [hint("[ ]", "marks"), hint(arrows, "events"), hint("enter", "moment")]
        if screen.report.incidents.count > 1, screen.report.reportedIncidents.count > 1 {
            hints.append(hint("tab", "group"))
        }
        hints +=
            (screen.panel?.hints ?? []) + [
                hint("w", "why"), hint("e", "report"), hint("?", "help"), hint("q", "quit"),
            ]
        if screen.page != nil { hints = [hint(arrows, "scroll"), hint("esc", "back")] }
        while hints.count > 2,
            hints.reduce(0, { $0 + TextMetrics.width($1.key + $1.text) + 3 }) > width
        {
            hints.remove(at: hints.count - 3)
        }
        return StyledLine(
            hints.flatMap {
                [StyledLine.Span(" \($0.key) ", .hintKey), StyledLine.Span($0.text + " ", .hint)]
            })
    }
}
