import Debugger
import Narrators
import RaftSim
import TerminalUI

/// A quiet line about the cluster as a whole: the majority, the rules, the speed and the time.
struct StatusLine: ModelLocalizing {
    @Shared var model: Model
    let layout: ScreenLayout

    private struct Part {
        /// The longest first.
        let forms: [String]
        var style = StyleRole.textDim
        var modifiers: Modifiers = []
        /// Parts are written in this order, from left to right.
        let place: Place
    }

    private enum Place: Comparable { case cluster, majority, setting, position, time, warning }

    func render(on buffer: inout ScreenBuffer) {
        var rest: [Part] = parts
        if let row = layout.statusInTitle {
            // What comes and goes has the other row, so that it pushes nothing aside.
            let steady: [Place] = [.majority, .setting, .time]
            func isInTitle(_ part: Part) -> Bool {
                layout.status.isEmpty || steady.contains(part.place)
            }
            let rule: Rect = longestRule(in: row, of: buffer)
            rest =
                rest.filter { !isInTitle($0) }
                + render(rest.filter(isInTitle), in: rule, on: &buffer)
        }
        let badge: Int =
            layout.badge == layout.status ? PauseBadge(model: model).width(buffer.glyphs) + 1 : 0
        _ = render(rest, in: layout.status.dropLast(columns: badge), on: &buffer)
    }

    /// The part of a title row between the title and the note. The panes are cached before the
    /// status line is drawn, so the row never holds that of an earlier frame.
    private func longestRule(in row: Rect, of buffer: borrowing ScreenBuffer) -> Rect {
        let glyphs: Glyphs = buffer.glyphs
        let rules: [Unicode.Scalar] = "\(glyphs.horizontal)\(glyphs.horizontalFocus)"
            .unicodeScalars.map { $0 }
        var (best, start) = (row.prefix(columns: 0), row.x)
        for x in row.x..<row.maxX {
            if !rules.contains(buffer[x, row.y].scalar) {
                start = x + 1
            } else if x - start > best.width {
                // The rule's first column stays, to part the title from the status.
                best = Rect(x: start + 1, y: row.y, width: x - start, height: 1)
            }
        }
        return best
    }

    /// Writes parts at the right end of a row.
    /// - Returns: those that do not fit.
    private func render(_ parts: [Part], in rect: Rect, on buffer: inout ScreenBuffer) -> [Part] {
        guard !rect.isEmpty, !parts.isEmpty else { return parts }
        let glyphs: Glyphs = buffer.glyphs
        let separator: String = glyphs == .unicode ? " \(glyphs.missing) " : "  "
        var room: Int = rect.width - 2 + separator.count
        var chosen: [(place: Place, span: StyledLine.Span)] = []
        var rest: [Part] = []
        for part in parts {
            let fits = { TextMetrics.width($0, glyphs: glyphs) + separator.count <= room }
            guard let text = part.forms.first(where: fits) else {
                rest.append(part)
                continue
            }
            room -= TextMetrics.width(text, glyphs: glyphs) + separator.count
            chosen.append((part.place, StyledLine.Span(text, part.style, part.modifiers)))
        }
        guard !chosen.isEmpty else { return rest }
        let spans = chosen.sorted { $0.place < $1.place }.map { [$0.span] }
            .joined(separator: [StyledLine.Span(separator, .border)])
        let margin: [StyledLine.Span] = [StyledLine.Span(" ")]
        let line = StyledLine(margin + Array(spans) + margin)
        line.render(in: rect.suffix(columns: line.width(glyphs)), on: &buffer)
        return rest
    }

    /// The most important first.
    private var parts: [Part] {
        let time = Part(forms: [l10n.time(model.world.now)], place: .time)
        return warnings + leadership + (layout.hasTimeInHeadline ? [] : [time]) + cluster + position
            + settings
    }

    /// The table shows the terms and the leaders by itself.
    private var leadership: [Part] {
        guard layout.table == nil || layout.parts == .namesAndGrid else { return [] }
        let world = model.world
        var parts: [Part] = []
        if let term = world.currentTerm {
            let text: String = say("status.term", ["term": term])
            parts.append(Part(forms: [text], style: .term(term), modifiers: .bold, place: .cluster))
        }
        let names = world.leaders.filter { !$0.isDeposed }.map {
            say("rows.leads", ["node": $0.id])
        }
        let nobody = say(world.leaders.isEmpty ? "rows.nobodyLeads" : "rows.noCurrentLeader")
        let text: String = names.isEmpty ? nobody : l10n.series(names)
        return parts + [Part(forms: [text], style: .text, modifiers: .bold, place: .cluster)]
    }

    private var cluster: [Part] {
        let world = model.world
        switch world.source {
        case .attached(let name): return [Part(forms: [name], place: .cluster)]
        case .log: return []
        case .simulated: break
        }
        var parts: [Part] = []
        if let rules = world.ruleSet, rules != .default {
            parts.append(Part(forms: [RuleSetFormatter(l10n).name(rules)], place: .cluster))
        }
        guard model.shows(.quorum) else { return parts }
        if let length = logLength {
            let texts = forms(
                "status.logLength", ["length": length, "limit": world.options.gcLimit])
            parts.append(Part(forms: texts, place: .cluster))
            // A narrow screen has room for only one of them.
            if model.size.width < 100, world.clusterQuorum.outgoing == nil { return parts }
        }
        let quorum = world.clusterQuorum
        let majority =
            quorum.outgoing.map { old in
                l10n.forms(
                    "rows.twoMajorities",
                    [
                        "old": old.needed, "oldVoters": old.voters.count,
                        "new": quorum.incoming.needed, "newVoters": quorum.incoming.voters.count,
                    ])
            }
            ?? l10n.forms(
                "rows.majority", ["needed": quorum.needed, "voters": quorum.voters.count])
        return parts + [Part(forms: majority, place: .majority)]
    }

    /// From ten entries on, as after one burst of proposals, a log's limit starts to matter.
    private static let longLog = 10

    /// The number of entries in the leader's log; nil if it is short, or is never compacted.
    private var logLength: Int? {
        guard model.focusedPage == nil, model.world.compactsByItself,
            let log = model.world.currentLeader.flatMap({ model.world.state(of: $0).log })
        else { return nil }
        let length: Int = log.lastIndex - log.base.index
        // Right after a burst, most of its proposals are still in the queue.
        return length + model.world.requests.openCount >= StatusLine.longLog ? length : nil
    }

    /// What is wrong with the run or its recording, and what will stop it. These come first.
    private var warnings: [Part] {
        let problem = model.recording.problem.map { _ in say("status.notRecorded") }
        let texts: [String?] = [problem, InvariantFormatter(l10n).label(model.world.verdict)]
        var parts: [Part] = texts.compactMap(\.self).map {
            Part(forms: [" \($0) "], style: .invariantBroken, modifiers: .bold, place: .warning)
        }
        if model.world.options.timeouts == .manual {
            parts.append(Part(forms: forms("manual.status"), style: .text, place: .cluster))
        }
        if let condition = model.runner.stopCondition {
            let text: String = TextMetrics.truncated(
                l10n.withDisplayNames(say("status.stopsWhen", ["condition": condition])),
                columns: model.size.width / 2 - 4, glyphs: model.glyphs)
            parts.append(Part(forms: [text], style: .noticeWarning, place: .warning))
        }
        return parts
    }

    /// The speed and the recording.
    private var settings: [Part] {
        guard !model.preferences.isFigure, model.focusedPage == nil || model.playback.isPlaying
        else { return [] }
        let speed = Part(forms: SpeedFormatter(l10n).labels(model.playback.tempo), place: .setting)
        let isRecording: Bool =
            model.runner.isRecorded && model.recording.problem == nil && !model.isPresenting
        return [speed]
            + (isRecording ? [Part(forms: [say("status.recording")], place: .setting)] : [])
    }

    /// The branch and the step.
    private var position: [Part] {
        let history = model.history
        var parts: [Part] = []
        // A recording's other branches are its author's drafts.
        let presentsRecording: Bool = model.isOnScript && model.lessonState.script?.isLinear == true
        if history.branches.count > 1, !model.preferences.isExport, model.focusedPage == nil,
            history.current != model.lessonState.tourBranch, !presentsRecording
        {
            let name = TextMetrics.truncated(history.branch.name, columns: 20, glyphs: model.glyphs)
            parts.append(Part(forms: [say("status.on", ["name": name])], place: .position))
        }
        // The layouts with more panes are for debugging, where `goto` needs step numbers.
        if model.arrangement != .rows, model.arrangement != .hall,
            model.lessonState.presentation == nil
        {
            let steps = say(
                "status.step",
                ["stepCount": history.stepCount, "tipStepCount": history.tipStepCount])
            parts.append(Part(forms: [steps], place: .position))
        }
        return parts
    }
}

/// The badge that says that the clock is paused, or which page of a lesson or the tour this is.
struct PauseBadge: View, ModelLocalizing {
    @Shared var model: Model

    /// The room for the time before the badge, which holds `9999.999s`.
    static let timeWidth = 10

    func renderTime(in rect: Rect, on buffer: inout ScreenBuffer) {
        let time: String = l10n.time(model.world.now)
        let badge: Int = text.isEmpty ? 0 : width(buffer.glyphs) + 1
        buffer.write(
            time, .textDim, in: rect.dropLast(columns: badge + 1).suffix(columns: time.count))
    }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !text.isEmpty else { return }
        buffer.write(
            " \(text) ", model.hasTints ? .logSnapshot : .statusPaused,
            model.hasTints ? [.pale, .bold] : .bold, in: area(in: rect))
    }

    func area(in row: Rect) -> Rect {
        row.dropLast(columns: 1).suffix(columns: width(model.glyphs))
    }

    /// The badge's width.
    func width(_ glyphs: Glyphs) -> Int {
        text.isEmpty ? 0 : TextMetrics.width(text, glyphs: glyphs) + 2
    }

    private var text: String {
        if let presentation = model.lessonState.presentation { return presentation.pageLabel(l10n) }
        if let tour = model.lessonState.shownTour {
            return say("caption.stop", ["stop": tour.stepIndex + 1, "stops": tour.steps.count])
        }
        return model.playback.isPlaying || model.preferences.isExport ? "" : say("status.paused")
    }
}

extension Simulation {
    /// A notice that the cluster runs on an earlier engine; nil if the newest would do the same.
    package func earlierEngineNotice(_ l10n: Localizer) -> String? {
        guard setup.isOnEarlierEngine else { return nil }
        return setup.engine.hasRefinedRuleSets
            ? l10n.say("notice.tenthEngine")
            : l10n.say("notice.earlierEngine", ["engine": setup.engine.rawValue])
    }
}
