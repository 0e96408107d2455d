import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI

extension ScreenState {

    package func resolve(_ question: WhyQuestion) -> WhyResolver.Answer {
        withVerdicts(WhyResolver(history: history, l10n: l10n).answer(question), to: question)
    }

    package var answerToWhyNot: WhyResolver.Answer {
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

    /// The step that esc returns to; nil if the user is not at an answer.
    package var stepBeforeAnswer: Int? { why.origin(in: history)?.step }

    /// Returns to the moment, pane and row where the question was asked.
    /// - Returns: false if the user is not at an answer.
    package mutating func returnFromAnswer() -> Bool {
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

    /// The selected node, if it has just lost an election and the stop is not about its later news.
    package var selectedLoser: NodeID? {
        guard selection.focus == .nodes, selectedRow == nil, let node = selectedNode,
            LostElection.isLatestNews(at: node, in: history)
        else { return nil }
        guard let event = player.subject?.news, event.node == node else { return node }
        return event.candidate == node || event.roleChange != nil ? node : nil
    }

    /// A row as the user sees it, which depends on the chain that has led there.
    package func explain(row: Int) -> ExplainedRow {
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

    /// The state that the cluster is drawn from. Along a chain, it shows the moment of the cause.
    package var pictured: ScreenState {
        guard selection.focus == .why, let picture = pathStep?.picture else { return self }
        var state = self
        state.player = picture
        return state
    }

    package var isCheckingCause: Bool { chainStep?.isChecking == true }

    package var hasConfirmedCause: Bool {
        if case .confirmed? = chainStep?.check?.verdict { true } else { false }
    }

    /// Goes back from a cause to its effect.
    /// - Returns: false if the user did not reach the selected row by following a cause.
    package mutating func stepOutOfCause() -> Bool {
        guard let back = why.path.goBack(from: selectedRow) else { return false }
        selectedRow = back.from
        playback.detail = back.detail
        filter = back.filter
        return true
    }
}
