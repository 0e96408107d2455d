import Debugger
import Narrators
import NodeTable
import RaftSim
import TerminalUI

/// The title of the table: the term, the leader, the majority, the rules, the speed and the time.
struct StatusLine: View, ModelLocalizing {
    @Shared var model: Model
    var hasTable = false

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        Canvas.draw(in: rect, on: &buffer, hasTints: false) { canvas in
            canvas.fill(canvas.glyphs.horizontal, rect.x, rect.maxX, rect.y, .border)
            var end = rect.maxX - 1
            func putRight(_ part: StyledLine.Span, after x: Int) {
                guard end - canvas.width(part.text) - 2 > x else { return }
                end = canvas.put(" \(part.text) ", before: end, rect.y, part.style, part.modifiers)
            }
            for part in warnings { putRight(part, after: rect.x) }
            // Parts that do not fit are left out, the least important first.
            var x = rect.x + 1
            let time = canvas.width(l10n.time(model.world.now)) + 2
            for (index, (forms, style, modifiers)) in left.enumerated() {
                let text = canvas.fitting(
                    forms, end - x - 3 - (index > (hasTable ? 0 : 1) ? time : 0))
                if !text.isEmpty { x = canvas.put(" \(text) ", x, rect.y, style, modifiers) + 1 }
            }
            for part in right.reversed() { putRight(part, after: x - 1) }
            for part in settings(within: end - x, canvas) { putRight(part, after: x - 1) }
        }
    }

    /// The parts on the left, each with its forms from long to short.
    private var left: [(forms: [String], style: StyleRole, modifiers: Modifiers)] {
        let world = model.world
        let leaders = world.leaders.filter { !$0.isDeposed }
        var parts: [(forms: [String], style: StyleRole, modifiers: Modifiers)] = []
        if let term = world.currentTerm {
            parts.append(([say("status.term", ["term": term])], .term(term), .bold))
        }
        // The table shows the leaders by itself.
        if !hasTable || leaders.isEmpty && model.focusedPage == nil {
            let names = leaders.map { say("rows.leads", ["node": $0.id]) }
            let nobody = say(world.leaders.isEmpty ? "rows.nobodyLeads" : "rows.noCurrentLeader")
            parts.append(([names.isEmpty ? nobody : l10n.series(names)], .text, .bold))
        }
        switch world.source {
        case .attached(let name): return parts + [([name], .textDim, [])]
        case .log: return parts
        case .simulated: break
        }
        if let rules = world.ruleSet, rules != .default {
            parts.append(([RuleSetFormatter(l10n).name(rules)], .text, []))
        }
        guard model.shows(.quorum) else { return parts }
        if let length = logLength {
            parts.append(
                (
                    forms("status.logLength", ["length": length, "limit": world.options.gcLimit]),
                    .text, []
                ))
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
        return parts + [(majority, .textDim, [])]
    }

    /// From ten entries on, as after one burst of proposals, a log's limit starts to matter.
    private static let longLog = 10

    /// The number of entries in the leader's log; nil if it is short, or is never compacted.
    private var logLength: Int? {
        guard model.focusedPage == nil, model.world.options.gcLimit > 0,
            let log = model.world.currentLeader.flatMap({ model.world.state(of: $0).log })
        else { return nil }
        let length: Int = log.lastIndex - log.base.index
        // Right after a burst, most of its proposals are still in the queue.
        return length + model.world.requests.openCount >= StatusLine.longLog ? length : nil
    }

    /// What is wrong with the run or its recording, and what will stop it. These come first.
    private var warnings: [StyledLine.Span] {
        let problem = model.recording.problem.map { _ in say("status.notRecorded") }
        let texts = [problem, InvariantFormatter(l10n).label(model.world.verdict)].compactMap(
            \.self)
        var spans: [StyledLine.Span] = texts.map { StyledLine.Span($0, .invariantBroken, .bold) }
        if let condition = model.runner.stopCondition {
            let text: String = l10n.withDisplayNames(
                say("status.stopsWhen", ["condition": condition]))
            spans.append(
                StyledLine.Span(
                    TextMetrics.truncated(
                        text, columns: model.size.width / 2 - 4, glyphs: model.glyphs),
                    .noticeWarning))
        }
        return spans
    }

    /// The recording and the speed, as far as they fit.
    private func settings(within room: Int, _ canvas: Canvas) -> [StyledLine.Span] {
        guard !model.preferences.isFigure, model.focusedPage == nil || model.playback.isPlaying
        else { return [] }
        var parts: [StyledLine.Span] = []
        if model.runner.isRecorded, model.recording.problem == nil, !model.isPresenting {
            parts.append(StyledLine.Span(say("status.recording"), .textDim))
        }
        let speeds: [String] = SpeedFormatter(l10n).labels(model.playback.tempo)
        let speed: String = canvas.fitting(
            speeds, parts.reduce(room - 2) { $0 - canvas.width($1.text) - 2 })
        return speed.isEmpty ? parts : parts + [StyledLine.Span(speed, .textDim)]
    }

    /// The other parts on the right, least important first.
    private var right: [StyledLine.Span] {
        let history = model.history
        var parts = [StyledLine.Span(l10n.time(model.world.now), .textDim)]
        // The layouts with more panes are for debugging, where `goto` needs step numbers.
        if model.arrangement != .rows, model.arrangement != .hall,
            model.lessonState.presentation == nil
        {
            let steps = say(
                "status.step",
                ["stepCount": history.stepCount, "tipStepCount": history.tipStepCount])
            parts.insert(StyledLine.Span(steps, .textDim), at: 0)
        }
        if history.branches.count > 1, !model.preferences.isExport, model.focusedPage == nil,
            model.lessonState.shownTour == nil
        {
            let name = TextMetrics.truncated(history.branch.name, columns: 20, glyphs: model.glyphs)
            parts.append(StyledLine.Span(say("status.on", ["name": name]), .textDim))
        }
        return parts
    }
}

/// The badge that says that the clock is paused, or which page of a lesson or the tour this is.
struct PauseBadge: View, ModelLocalizing {
    @Shared var model: Model

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        guard !text.isEmpty else { return }
        buffer.write(
            " \(text) ", .statusPaused, .bold,
            in: area(in: rect))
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
