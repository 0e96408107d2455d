import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// A few words about whatever is unusual in the session or in the cluster as a whole. They end the
/// timeline's row, or else stand before the clock.
///
/// The timeline has the rest of that row, so these words must not change while the cluster plays.
package struct StatusLine: StateLocalizing {
    @Shared package var state: ScreenState
    private let layout: ScreenLayout
    private var line = StyledLine()
    /// The columns of its row that the line may take.
    private let room: Rect

    private struct Part {
        /// The longest first.
        let forms: [String]
        var style = StyleRole.textDim
        var modifiers: Modifiers = []
        /// Parts are written in this order, from left to right.
        let place: Place
        /// Whether it is left out rather than take the larger half of the row from the timeline.
        var isMinor = false
    }

    private enum Place: Comparable {
        case warning, leadership, majority, position, conditions, limit, speed, cluster,
            recording
    }

    /// In the hall, it leaves the first key and help their room.
    private static let columnsForKeys = 32

    package init(_ state: ScreenState, _ layout: ScreenLayout) {
        _state = Shared(wrappedValue: state)
        self.layout = layout
        let clock: Int =
            layout.status == layout.clockRow ? ClockView(state: state).reservedColumns : 0
        let isHall: Bool = layout.arrangement == .hall
        room = layout.status.inset(columns: 1).dropLast(columns: clock)
            .dropFirst(
                columns: isHall ? Self.columnsForKeys : Self.columnsForHeadline(state, layout))
        guard state.chrome.hasFullStatus else {
            // A reader needs only what a caption may refer to.
            let hasWords: Bool =
                state.preferences.hasHeadlines && layout.captions.y != layout.status.y
            line = fit(hasWords && state.focusedPage != nil ? verdict + majority : [])
            return
        }
        guard !isHall else {
            line = fit(warnings + leadership + conditions + majority)
            return
        }
        let important: [Part] = warnings + leadership + conditions + cluster
        line = fit(important + majority + position + speed + recording + limit)
    }

    /// A page's headline shares the clock's row, and is never cut.
    private static func columnsForHeadline(_ state: ScreenState, _ layout: ScreenLayout) -> Int {
        guard layout.status == layout.clockRow, let headline = state.focusedPage?.focus.headline
        else {
            return 0
        }
        return TextMetrics.width(headline, glyphs: state.glyphs) + 2
    }

    package func render(on buffer: inout ScreenBuffer) { line.render(in: area, on: &buffer) }

    /// What the status line leaves of a row. Any other area is returned whole.
    package func leaving(_ row: Rect) -> Rect {
        guard row == layout.status else { return row }
        let end: Int = area.isEmpty ? room.maxX + 1 : area.x - 1
        return row.prefix(columns: end - row.x)
    }

    private var area: Rect { room.suffix(columns: line.width(state.glyphs)) }

    /// Joins the parts that have room.
    /// - Parameter parts: the most important first.
    private func fit(_ parts: [Part]) -> StyledLine {
        let glyphs: Glyphs = state.glyphs
        let separator: String = glyphs == .unicode ? " \(glyphs.missing) " : "  "
        var used = 0
        var chosen: [(place: Place, span: StyledLine.Span)] = []
        for part in parts {
            let free: Int = (part.isMinor ? room.width / 2 : room.width) - used
            let whole: String? = part.forms.first { TextMetrics.width($0, glyphs: glyphs) <= free }
            let isFirstWarning: Bool = chosen.isEmpty && part.place == .warning
            guard whole != nil || isFirstWarning else { continue }
            let text: String = TextMetrics.fitting(part.forms, columns: free, glyphs: glyphs)
            used += TextMetrics.width(text, glyphs: glyphs) + separator.count
            chosen.append((part.place, StyledLine.Span(text, part.style, part.modifiers)))
        }
        let spans = chosen.sorted { $0.place < $1.place }.map { [$0.span] }
            .joined(separator: [StyledLine.Span(separator, .textDim)])
        return StyledLine(Array(spans))
    }

    /// The table shows the terms and the leaders by itself.
    private var leadership: [Part] {
        guard layout.table == nil || layout.parts == .namesAndGrid else { return [] }
        let world = state.world
        var parts: [Part] = []
        if let term = world.currentTerm {
            let text: String = say("status.term", "term" => term)
            parts.append(
                Part(forms: [text], style: .term(term), modifiers: .bold, place: .leadership))
        }
        let names = world.leaders.filter { !$0.isDeposed }.map {
            say("rows.leads", "node" => $0.id)
        }
        let nobody = say(world.leaders.isEmpty ? "rows.nobodyLeads" : "rows.noCurrentLeader")
        let text: String = names.isEmpty ? nobody : l10n.series(names)
        return parts + [Part(forms: [text], style: .text, modifiers: .bold, place: .leadership)]
    }

    /// Whose Raft this is, unless it is the usual one.
    private var cluster: [Part] {
        if case .attached(let name) = state.world.source {
            return [Part(forms: [name], place: .cluster)]
        }
        guard let rules = state.world.ruleSet, rules != .default else { return [] }
        return [Part(forms: [RuleSetFormatter(l10n).name(rules)], place: .cluster)]
    }

    /// The tallies show a plain majority, so it is spelled out only for an audience.
    private var majority: [Part] {
        guard !state.world.isObserved, state.shows(.quorum) else { return [] }
        let quorum = state.world.clusterQuorum
        if let old = quorum.outgoing {
            let texts: [String] = forms(
                "rows.twoMajorities",
                "old" => old.needed, "oldVoters" => old.voters.count,
                "new" => quorum.incoming.needed, "newVoters" => quorum.incoming.voters.count)
            return [Part(forms: texts, place: .majority)]
        }
        let isAsked: Bool = state.focusedPage != nil
        guard isAsked || state.isPresenting || layout.arrangement == .hall else { return [] }
        let texts: [String] = forms(
            "rows.majority", "needed" => quorum.needed, "voters" => quorum.voters.count)
        return [Part(forms: texts, style: isAsked ? .text : .textDim, place: .majority)]
    }

    /// From ten entries on, as after one burst of proposals, a log's limit starts to matter.
    private static let longLog = 10

    /// The compaction limit, unless it is that of a new cluster or of a script.
    private var limit: [Part] {
        let world = state.world
        // Right after a burst, most of its proposals are still in the queue.
        let isLong: Bool = max(world.longestLog, world.requests.openCount) >= Self.longLog
        guard isLong, state.focusedPage == nil, !world.isObserved, world.compactsByItself else {
            return []
        }
        let limit: Int = world.options.gcLimit
        let usual: [Options] = [.ofTerminalSession, .ofNewSession]
        let isUsual: Bool = usual.contains {
            $0.gcLimit == limit || $0.ofNewCluster(under: world.options.rules).gcLimit == limit
        }
        let text: String = say("status.compactionLimit", "limit" => limit)
        return isUsual ? [] : [Part(forms: [text], place: .limit, isMinor: true)]
    }

    /// That the user has turned the recording off. One that fails is a warning.
    private var recording: [Part] {
        let isOwnSession: Bool = !state.isPresenting && state.chrome.showsSession
        guard isOwnSession, !state.preferences.keepsRecordings, state.recording.problem == nil
        else { return [] }
        return [Part(forms: [say("status.notRecorded")], place: .recording)]
    }

    /// What goes on all the time, and has no mark in the picture. A page has its caption for that.
    private var conditions: [Part] {
        guard state.focusedPage == nil, !state.world.isObserved else { return [] }
        var parts: [Part] = DiskTrouble.all(in: state.world).map { trouble, nodes in
            Part(forms: trouble.forms(on: nodes, l10n), style: .noticeWarning, place: .conditions)
        }
        if state.world.workload != nil {
            parts.append(Part(forms: forms("status.traffic"), style: .text, place: .conditions))
        }
        return parts
    }

    /// What is wrong with the run or its recording, and what will stop it. These come first.
    private var warnings: [Part] {
        let problem = state.recording.problem.map { _ in say("status.notRecorded") }
        var parts: [Part] = alarm(problem) + verdict
        if state.world.pace == .manual, state.focusedPage == nil {
            parts.append(Part(forms: forms("pace.status"), style: .text, place: .warning))
        } else if state.world.options.timeouts == .manual {
            parts.append(Part(forms: forms("manual.status"), style: .text, place: .warning))
        }
        if let condition = state.runner.stopCondition {
            let shown: String = l10n.nodeNames.displaying("\(condition)", as: .condition)
            let text: String = TextMetrics.truncated(
                say("status.stopsWhen", "condition" => shown),
                columns: state.size.width / 2 - 4, glyphs: state.glyphs)
            parts.append(Part(forms: [text], style: .noticeWarning, place: .warning))
        }
        return parts
    }

    private var verdict: [Part] { alarm(InvariantFormatter(l10n).label(state.world.verdict)) }

    private func alarm(_ text: String?) -> [Part] {
        guard let text else { return [] }
        return [
            Part(forms: [" \(text) "], style: .invariantBroken, modifiers: .bold, place: .warning)
        ]
    }

    /// The speed, unless it is the usual one.
    private var speed: [Part] {
        let tempo: Tempo = state.playback.tempo
        let isUsual: Bool = tempo.isAutomatic && tempo.doublings == 0
        let isStillPage: Bool = state.focusedPage != nil && !state.playback.isPlaying
        guard !isUsual, !isStillPage else { return [] }
        return [Part(forms: SpeedFormatter(l10n).labels(tempo), place: .speed)]
    }

    /// The branch and the step.
    private var position: [Part] {
        let history = state.history
        var parts: [Part] = []
        // A recording's other branches are its author's drafts.
        let presentsRecording: Bool = state.isOnScript && state.lessonState.script?.isLinear == true
        if history.branches.count > 1, state.chrome.showsSession, state.focusedPage == nil,
            history.current != state.lessonState.tourBranch, !presentsRecording
        {
            let name = TextMetrics.truncated(history.branch.name, columns: 20, glyphs: state.glyphs)
            parts.append(Part(forms: [say("status.on", "name" => name)], place: .position))
        }
        // The layouts with more panes are for debugging, where `goto` needs step numbers.
        if state.arrangement != .rows, state.lessonState.presentation == nil {
            let steps = say(
                "status.step",
                "stepCount" => history.stepCount, "tipStepCount" => history.tipStepCount)
            parts.append(Part(forms: [steps], place: .position))
        }
        return parts
    }
}

extension Simulation {
    /// A notice that the cluster runs on an earlier engine; nil if the newest would do the same.
    package func earlierEngineNotice(_ l10n: Localizer) -> String? {
        guard setup.isOnEarlierEngine else { return nil }
        return l10n.say("notice.earlierEngine", "engine" => setup.engine.rawValue)
    }
}
