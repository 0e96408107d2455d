import Controls
import Debugger
import Localization
import Narrators
import Panes
import RaftSim
import SideViews
import UIState
import Visualizer

/// Presents events, their causes, the forecast, goals and branches in linear mode.
struct LinearHistoryPresenter: StateLocalizing {
    let state: ScreenState
    private var format: LinearFormatter { LinearFormatter(l10n) }

    init(_ state: ScreenState) { self.state = state }

    func history(count: Int) -> [String] {
        let rows = state.visibleRows.suffix(count)
        guard !rows.isEmpty else { return [format.line(.now, say("linear.nothingHasHappenedYet"))] }
        let here = state.history.moves
        let marks = state.marksHere.filter { $0.place.moves <= here }
        return rows.map { number in
            let row = state.story.rows[number]
            return format.row(row, state.viewModel(of: row))
        } + marks.map { format.line(.note, say("linear.mark", "value" => format.mark($0))) }
    }

    /// Explains the selected event: its cause, its decisions with both operands, their rules, and
    /// its effects.
    func why() -> [String] {
        var lines: [String] = []
        if case .violated(let violation) = state.world.verdict {
            let summary = ViolationNarrator(l10n, violation: violation).summary()
            lines = [format.line(.why, summary), format.rule(violation.rule)]
        }
        guard let index = state.explainedRowNumber else {
            return lines + [format.line(.why, HeadlineFormatter(l10n).commentary(state.world))]
        }
        let row = state.story.rows[index]
        let time = say("linear.step6", "step" => row.step, "time" => format.time(row.time))
        if let viewModel = ObservedRowViewModel(index, in: state) {
            return ["\(time) \(l10n.capitalized(format.punctuated(viewModel.sentence)))"]
                + (viewModel.rule.map { [format.rule($0)] } ?? [])
                + viewModel.explanations.map { format.line(.why, $0) }
        }
        let viewModel = WhyViewModel(index, in: state)
        lines.append("\(time) \(l10n.capitalized(format.punctuated(viewModel.sentence)))")
        lines += viewModel.bugs.map { format.line(.why, RuleFormatter(l10n).injectedBug($0)) }
        lines.append(format.line(.why, viewModel.causeSentence))
        lines += viewModel.steps.map { format.line(.why, $0.text) }
        if !viewModel.holders.isEmpty {
            let holders = viewModel.holders.joined(separator: "; ")
            lines.append(format.line(.why, "\(say("why.knownToHoldIt")) \(holders)"))
        }
        lines += viewModel.rules.prefix(3).map(format.rule)
        lines += viewModel.effects.map { format.line(.next, $0) }
        if viewModel.cause.event != nil {
            lines.append(format.line(.hint, say("linear.whyAgainGoesTo")))
        } else if Action.remove.disabledReason(in: state) == nil {
            lines.append(format.line(.hint, say("whatIf.chainEnds", "key" => l10n.key(.remove))))
        }
        return lines
    }

    // MARK: The whole branch

    /// The timeline: who became leader when, who crashed and restarted, the marks and the branches.
    func timeline() -> [String] {
        let history = state.history
        let turns = state.player.visibleTurningPoints
        let past = turns.filter { $0.moves <= history.moves }.suffix(LinearChangeTracker.limit)
        let ahead = turns.filter { $0.moves > history.moves }.prefix(LinearChangeTracker.limit)
        let lines =
            past.map { format.event($0.event) }
            + ahead.map { format.line(.next, format.event($0.event)) }
        let marks = state.marksHere.map {
            format.line(.note, say("linear.mark", "value" => format.mark($0)))
        }
        let branches = BranchRow.all(history).compactMap { history.branch($0.id) }
        return [format.line(.now, LinearPresenter(state).statusLine())] + lines
            + (marks.isEmpty ? [format.line(.note, say("screen.noMarkOnThis"))] : marks)
            + branches.map { summary($0) }
    }

    func forecast() -> [String] {
        if case .violated = state.world.verdict {
            return [format.line(.next, say("linear.nothingAnInvariantIs"))]
        }
        let forecast = UpcomingEvents(state.history, detail: state.playback.detail, count: 6)
        guard !forecast.rows.isEmpty else {
            return [
                format.line(
                    .next,
                    state.backend.endOfForecast(in: state.world, state.l10n)
                        ?? forecast.summary(under: state.world.options.rules, l10n)
                        ?? say("linear.onlyDetailsUpTo", "time" => l10n.time(forecast.horizon)))
            ]
        }
        return forecast.rows.map { row in
            let viewModel = EventRowViewModel(row, of: forecast.events, l10n)
            return format.line(.next, format.row(row, viewModel))
        }
    }

    func goals() -> [String] {
        let lines = state.lessonState.goals.filter { $0.counts(in: state.history) }.map(status)
        guard !state.runner.forbidden.isEmpty else { return lines }
        let forbidden = state.runner.forbidden.joined(separator: ", ")
        return lines + [format.line(.goal, say("linear.without", "separator" => forbidden))]
    }

    func status(_ goal: ExerciseGoal) -> String {
        if let end = goal.result(in: state.history) {
            let cost = end.cost(l10n)
            return format.line(.goal, say("linear.reached", "text" => goal.text, "steps" => cost))
        }
        if let foul = goal.foul(in: state.history) {
            let text = say("linear.rejected", "text" => goal.text, "reason" => l10n.reason(foul))
            return format.line(.goal, text)
        }
        let isLate = goal.isLate(in: state.history)
        return format.line(
            .goal, say(isLate ? "linear.tooLate" : "linear.open", "text" => goal.text))
    }

    // MARK: Branches

    func summary(_ branch: Branch) -> String {
        let fork = branch.parent.flatMap(state.history.branch).map {
            say("linear.atStep", "name" => $0.name, "forkStep" => branch.forkStep)
        }
        let first = branch.ownJournal.first
        let isHere = branch.id == state.history.current
        return say(isHere ? "linear.branchThePresentOne" : "linear.branch2", "name" => branch.name)
            + " "
            + format.fields([
                (say("linear.left"), fork ?? ""),
                (say("linear.beginsWith"), first.map { "\($0.input)" } ?? ""),
                (say("linear.stepsOfItsOwn"), "\(branch.tip.steps - branch.forkStep)"),
                (say("linear.inputs"), "\(branch.ownActions)"),
                (say("linear.until"), format.time(branch.tip.time)),
            ])
    }

    /// Two branches at one moment: the latest event on each, and what differs.
    func sideBySide(_ sides: ComparisonViewModel) -> [String] {
        let formatter = ComparisonFormatter(l10n)
        let latest = [sides.one, sides.other].map {
            format.line(.last, "\($0.name), \(formatter.latest($0, at: sides.time))")
        }
        return [say("linear.moment", "time" => format.time(sides.time))] + latest
            + formatter.details(sides).map { format.line(.difference, $0) }
    }

    /// How the outcomes differ, where the runs diverge, and what a replay has reported.
    func comparison(_ sides: ComparisonViewModel) -> [String] {
        let outcome = OutcomeFormatter(sides, l10n)
        let marks = [0, 1].flatMap { side in
            outcome.marks(of: side).map {
                say(
                    $0.isAction ? "comparison.changedAction" : "comparison.firstDecision",
                    "name" => sides.runs[side].name, "time" => format.time($0.time),
                    "text" => $0.text)
            }
        }
        let notes = outcome.caveats + sides.notes + marks
        return outcome.sentences.map { format.line(.difference, $0) }
            + notes.map { format.line(.note, $0) } + sideBySide(sides)
            + [format.line(.hint, say("comparison.linearHint"))]
    }
}
