import Controls
import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// Shows the answers to "why" questions, and walks from effects to causes and back.
extension Model {
    /// `:why …`.
    /// - Returns: false if the words are not a question.
    mutating func askWhy(_ words: [String]) -> Bool {
        guard let question = WhyQuestion(words, among: world.nodes.map { $0.id }) else {
            return false
        }
        answer(question, about: .why(words.joined(separator: " ")))
        return true
    }

    /// Jumps to the event that answers a question, or opens a page if there is no such event.
    package mutating func answer(_ question: WhyQuestion, about subject: ShownView.Inspected? = nil)
    {
        let answer: WhyResolver.Answer = state.resolve(question)
        show(answer, about: subject)
        guard case .message = question, case .event(let found, _) = answer else { return }
        if case .network(.lost) = found.event.kind { return }
        // Select the cause of the send: it matters more than the send itself.
        if state.selectedRow != nil, let row = player.row(ofEventNumbered: found.event.cause) {
            select(row: row)
        }
    }

    /// Explains why the selected entry is not committed, or why the selected node has not won.
    mutating func whyNot() { show(state.answerToWhyNot, about: .whyNot) }

    private mutating func show(_ answer: WhyResolver.Answer, about inspected: ShownView.Inspected?)
    {
        switch answer {
        case .page(let page): apply(PageOverlay.pausing(for: page, about: inspected))
        case .notice(let notice): state.showNotice(notice)
        case .event(let found, let subject): show(found, subject)
        }
    }

    /// Goes to where something happened and shows why.
    private mutating func show(_ found: History.FoundEvent, _ subject: String) {
        state.why.leave(
            WhyOrigin(of: state, answer: Place(branch: history.current, moves: found.moves)))
        if found.moves != history.moves { jump(toMove: found.moves) }
        state.pause()
        player.updateRows(l10n)
        if let row = player.row(ofLatest: found.event) { select(row: row) }
        focusWhy()
        state.showPosition(subject, at: found.event)
        if let step = state.stepBeforeAnswer, let notice = input.notice {
            state.showNotice(
                l10n.say(
                    world.source.phrases.answerElsewhere,
                    "place" => notice.text, "key" => l10n.key(.back), "step" => step))
        }
    }

    /// Focuses the Why pane or, if it already has the focus, goes to the explained row's cause.
    mutating func followCause() {
        if let campaign = state.selectedCampaign {
            return explain(ballotOf: state.target, in: campaign)
        }
        let reasons = ReasonExplainer(history, l10n)
        if selection.focus == .log,
            case .entry(let index, let node)? = WhyQuestion.missing(in: state),
            world.source != .log
        {
            guard let reason = reasons.reason(whyUncommitted: index, on: node),
                let found = reason.event.flatMap({ history.event(numbered: $0.number) })
            else { return whyNot() }
            let effect = WhyEffect(uncommitted: index, on: node, in: history)
            return take(CauseStep(cause: found, effect: effect), jumping: reason.sentence)
        }
        if let loser = state.selectedLoser {
            return answer(.lost(loser), about: .why("lost \(loser)"))
        }
        guard selection.focus == .why else { return focusWhy() }
        guard let row = state.explainedRowNumber else {
            return state.showNotice(WhyExplainer(l10n).noCause)
        }
        state.pause()
        if let step = state.explain(row: row).nextStep() { return take(step) }
        let endsAtAction = WhyLink(state.explain(row: row)).action != nil
        if endsAtAction, Action.remove.disabledReason(in: state) == nil {
            state.showNotice(l10n.say("whatIf.chainEnds", "key" => l10n.key(.remove)))
        } else {
            state.showNotice(WhyExplainer(l10n).noCause)
        }
    }

    /// Goes to the answer of the voter that mattered most in a lost election.
    mutating func explainDecidingVote(against loser: NodeID) {
        guard let found = LostElection(of: loser, in: history)?.decidingEvent(in: history) else {
            return focusWhy()
        }
        show(found, l10n.say("why.itsCause"))
    }

    /// Follows the causes that a caption's author followed, as far as the cursor can stay.
    mutating func retraceCauses(_ count: Int) {
        let detail: Detail = playback.detail
        // During playback, only a selected row gets the replay that finds its true cause.
        if count > 0 { state.selectedRow = state.explainedRowNumber }
        for _ in 0..<count {
            guard let row = state.explainedRowNumber, let step = state.explain(row: row).nextStep(),
                step.row(in: player, comingFrom: row) != nil
            else { break }
            take(step)
            while state.isCheckingCause { advanceCauseCheck() }
        }
        playback.detail = detail
    }

    /// Selects the next row of a chain, and starts the check if the chain ends there.
    /// - Parameter subject: if given, the cursor jumps to the cause with this notice.
    private mutating func take(_ step: CauseStep, jumping subject: String? = nil) {
        let (from, detail, filter) = (state.selectedRow, playback.detail, state.filter)
        var picture: Player?
        if subject == nil, let row = step.row(in: player, comingFrom: state.explainedRowNumber) {
            select(row: row)
            picture = player
            picture?.goBack(toMove: state.moves(ofRow: row).upperBound, l10n)
            picture?.updateRows(l10n)
        } else {
            show(step.cause, subject ?? l10n.say("why.itsCause"))
        }
        state.followSelectedRow()
        guard let row = state.selectedRow else { return }
        state.why.path.add(
            WhyPath.Step(
                from: from, detail: detail, filter: filter, to: row, arrival: step,
                place: history.place, picture: picture))
        guard let examined = state.explain(row: row).examinedStep() else { return }
        state.why.path.updateLast { $0.arrival = examined }
    }

    package mutating func advanceCauseCheck() {
        let (history, commands) = (history, state.commands)
        state.why.path.updateLast { $0.arrival.check?.advance(in: history, commands) }
    }

    /// Goes to a node's answer or, without one, to the last thing that happened to the request.
    private mutating func explain(ballotOf voter: NodeID, in campaign: Campaign) {
        let line = BallotFormatter(campaign, in: world, l10n).line(of: voter)
        guard let number = campaign[voter].decision ?? campaign[voter].request?.event,
            let found = history.event(numbered: number)
        else { return state.showNotice(line) }
        show(found, WhyExplainer(l10n).subject(of: .vote(voter, step: nil)))
    }

    private mutating func focusWhy() {
        selection.focus = .why
        // A small pane cannot show the whole explanation.
        let minRows = 8
        let rows = state.layout?.rect(of: .why)?.height ?? 0
        selection.isZoomed = selection.isZoomed || rows < minRows
    }
}
