import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

/// Shows the answers to "why" questions, and walks from effects to causes and back.
extension Model {
    /// If the Why pane has fewer rows than this, it is zoomed so that it can be read.
    private static let minWhyRows = 8

    // MARK: Questions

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
    mutating func answer(_ question: WhyQuestion, about subject: ShownView.Inspected? = nil) {
        let answer: WhyResolver.Answer = resolve(question)
        show(answer, about: subject)
        guard case .message = question, case .event(let found, _) = answer else { return }
        if case .network(.lost) = found.event.kind { return }
        // Select the cause of the send: it matters more than the send itself.
        if selectedRow != nil, let row = player.row(ofEventNumbered: found.event.cause) {
            select(row: row)
        }
    }

    /// Explains why the selected entry is not committed, or why the selected node has not won.
    mutating func whyNot() { show(answerToWhyNot, about: .whyNot) }

    func resolve(_ question: WhyQuestion) -> WhyResolver.Answer {
        withVerdicts(WhyResolver(history: history, l10n: l10n).answer(question), to: question)
    }

    var answerToWhyNot: WhyResolver.Answer {
        let isAboutCluster: Bool = selectedNode == nil && selection.focus != .log
        if isAtGivenLogs, isAboutCluster { return .page(pageOfNextLeaders) }
        let question = WhyQuestion.missing(in: self)
        let resolver = WhyResolver(history: history, l10n: l10n)
        let answer = withVerdicts(
            resolver.whyNot(question, following: followedRequest), to: question)
        // Without a leader, the answer has begun with who can be the next.
        let asksForSuccessor: Bool = isAboutCluster && world.currentLeader != nil
        guard asksForSuccessor, world.access != nil, question?.isAboutVerdicts != false else {
            return answer
        }
        return withNextLeaders(answer)
    }

    private func withNextLeaders(_ answer: WhyResolver.Answer) -> WhyResolver.Answer {
        let next: [String] = ElectionExplainer(l10n).nextLeaders(in: world)
        guard !next.isEmpty else { return answer }
        switch answer {
        case .page(var page):
            page.lines += ["", l10n.say("chance.withTheseLogs")] + next
            page.keepsLogsInView = true
            return .page(page)
        case .notice(let notice):
            let sentence: String = notice.text.endsWithPeriod ? notice.text : notice.text + "."
            var page: TextPage = pageOfNextLeaders
            page.lines.insert(l10n.capitalized(sentence), at: 0)
            return .page(page)
        case .event: return answer
        }
    }

    private func withVerdicts(_ answer: WhyResolver.Answer, to question: WhyQuestion?)
        -> WhyResolver.Answer
    {
        guard case .page(let page) = answer, question?.isAboutVerdicts == true else {
            return answer
        }
        return .page(withVerdicts(page, about: question?.index))
    }

    private mutating func show(_ answer: WhyResolver.Answer, about inspected: ShownView.Inspected?)
    {
        switch answer {
        case .page(let page): apply(PageOverlay.pausing(for: page, about: inspected))
        case .notice(let notice): showNotice(notice)
        case .event(let found, let subject): show(found, subject)
        }
    }

    /// Goes to where something happened and shows why.
    private mutating func show(_ found: History.FoundEvent, _ subject: String) {
        why.leave(
            WhyOrigin(of: self, answer: Place(branch: history.current, moves: found.moves)))
        if found.moves != history.moves { jump(toMove: found.moves) }
        pause()
        player.updateRows(l10n)
        if let row = player.row(ofLatest: found.event) { select(row: row) }
        focusWhy()
        showPosition(subject, at: found.event)
        if let step = stepBeforeAnswer, let notice = input.notice {
            showNotice(
                l10n.say(
                    world.source.phrases.answerElsewhere,
                    "place" => notice.text, "key" => l10n.key(.back), "step" => step))
        }
    }

    /// The step that esc returns to; nil if the user is not at an answer.
    var stepBeforeAnswer: Int? { why.origin(in: history)?.step }

    /// Returns to the moment, pane and row where the question was asked.
    /// - Returns: false if the user is not at an answer.
    mutating func returnFromAnswer() -> Bool {
        guard let origin = why.origin(in: history) else { return false }
        why.forgetPath()
        if history.place != origin.place {
            travel(to: origin.place, clock: origin.clock)
            showPosition()
        }
        selection.focus = origin.focus
        selection.isZoomed = origin.isZoomed
        playback.detail = origin.detail
        filter = origin.filter
        selectedRow = origin.row.flatMap { player.row($0) }
        return true
    }

    // MARK: Causes

    /// Focuses the Why pane or, if it already has the focus, goes to the explained row's cause.
    mutating func followCause() {
        if let campaign = selectedCampaign { return explain(ballotOf: target, in: campaign) }
        let reasons = ReasonExplainer(history, l10n)
        if selection.focus == .log,
            case .entry(let index, let node)? = WhyQuestion.missing(in: self),
            world.source != .log
        {
            guard let reason = reasons.reason(whyUncommitted: index, on: node),
                let found = reason.event.flatMap({ history.event(numbered: $0.number) })
            else { return whyNot() }
            let effect = WhyEffect(uncommitted: index, on: node, in: history)
            return take(CauseStep(cause: found, effect: effect), jumping: reason.sentence)
        }
        if let loser = selectedLoser {
            return answer(.lost(loser), about: .why("lost \(loser)"))
        }
        guard selection.focus == .why else { return focusWhy() }
        guard let row = explainedRowNumber else {
            return showNotice(WhyExplainer(l10n).noCause)
        }
        pause()
        if let step = explain(row: row).nextStep() { return take(step) }
        let endsAtAction = WhyLink(explain(row: row)).action != nil
        if endsAtAction, Action.remove.disabledReason(in: self) == nil {
            showNotice(l10n.say("whatIf.chainEnds", "key" => l10n.key(.remove)))
        } else {
            showNotice(WhyExplainer(l10n).noCause)
        }
    }

    /// The selected node, if it has just lost an election and the stop is not about its later news.
    private var selectedLoser: NodeID? {
        guard selection.focus == .nodes, selectedRow == nil, let node = selectedNode,
            LostElection.isLatestNews(at: node, in: history)
        else { return nil }
        guard let event = player.subject?.news, event.node == node else { return node }
        return event.candidate == node || event.roleChange != nil ? node : nil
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
        if count > 0 { selectedRow = explainedRowNumber }
        for _ in 0..<count {
            guard let row = explainedRowNumber, let step = explain(row: row).nextStep(),
                step.row(in: player, comingFrom: row) != nil
            else { break }
            take(step)
            while isCheckingCause { advanceCauseCheck() }
        }
        playback.detail = detail
    }

    /// Selects the next row of a chain, and starts the check if the chain ends there.
    /// - Parameter subject: if given, the cursor jumps to the cause with this notice.
    private mutating func take(_ step: CauseStep, jumping subject: String? = nil) {
        let (from, detail, filter) = (selectedRow, playback.detail, filter)
        var picture: Player?
        if subject == nil, let row = step.row(in: player, comingFrom: explainedRowNumber) {
            select(row: row)
            picture = player
            picture?.goBack(toMove: moves(ofRow: row).upperBound, l10n)
            picture?.updateRows(l10n)
        } else {
            show(step.cause, subject ?? l10n.say("why.itsCause"))
        }
        followSelectedRow()
        guard let row = selectedRow else { return }
        why.path.add(
            WhyPath.Step(
                from: from, detail: detail, filter: filter, to: row, arrival: step,
                place: history.place, picture: picture))
        guard let examined = explain(row: row).examinedStep() else { return }
        why.path.updateLast { $0.arrival = examined }
    }

    /// A row as the user sees it, which depends on the chain that has led there.
    func explain(row: Int) -> ExplainedRow {
        let step: WhyPath.Step? = row == selectedRow ? pathStep : nil
        // A row stays about the cause that it was reached for, even after the user has moved on.
        let lastArrival: CauseStep? = why.path.last?.to == row ? why.path.last?.arrival : nil
        return ExplainedRow(
            number: row, player: player,
            around: player.context(ofRow: row, cached: why.replayedEvents), l10n: l10n,
            step: step?.arrival, focusedEvent: lastArrival?.cause.event.number,
            knownWorld: step?.picture?.world, script: lessonState.scriptExtent,
            findsReason: !playback.isPlaying || selectedRow != nil)
    }

    /// The step of a chain that led to the selected row; nil once the user has moved on.
    var chainStep: CauseStep? { pathStep?.arrival }

    private var pathStep: WhyPath.Step? {
        why.path.last.flatMap { $0.to == selectedRow && $0.place == history.place ? $0 : nil }
    }

    /// The model that the cluster is drawn from. Along a chain, it shows the moment of the cause.
    var pictured: Model {
        guard selection.focus == .why, let picture = pathStep?.picture else { return self }
        var model = self
        model.player = picture
        return model
    }

    var isCheckingCause: Bool { chainStep?.isChecking == true }

    package var hasConfirmedCause: Bool {
        if case .confirmed? = chainStep?.check?.verdict { true } else { false }
    }

    mutating func advanceCauseCheck() {
        let (history, commands) = (history, commands)
        why.path.updateLast { $0.arrival.check?.advance(in: history, commands) }
    }

    /// Goes to a node's answer or, without one, to the last thing that happened to the request.
    private mutating func explain(ballotOf voter: NodeID, in campaign: Campaign) {
        let line = BallotFormatter(campaign, in: world, l10n).line(of: voter)
        guard let number = campaign[voter].decision ?? campaign[voter].request?.event,
            let found = history.event(numbered: number)
        else { return showNotice(line) }
        show(found, WhyExplainer(l10n).subject(of: .vote(voter, step: nil)))
    }

    private mutating func focusWhy() {
        selection.focus = .why
        // A small pane cannot show the whole explanation.
        let rows = layout?.rect(of: .why)?.height ?? 0
        selection.isZoomed = selection.isZoomed || rows < Model.minWhyRows
    }

    /// Goes back from a cause to its effect.
    /// - Returns: false if the user did not reach the selected row by following a cause.
    mutating func stepOutOfCause() -> Bool {
        guard let back = why.path.goBack(from: selectedRow) else { return false }
        selectedRow = back.from
        playback.detail = back.detail
        filter = back.filter
        return true
    }
}
