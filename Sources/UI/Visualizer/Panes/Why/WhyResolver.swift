import Narrators
import RaftSim

extension WhyQuestion {
    /// The question that "why not" asks now. In order: about the entry under the log cursor, a
    /// selected node that does not lead, a missing leader, the leader's first uncommitted entry.
    /// Nil if none applies.
    static func missing(in model: Model) -> WhyQuestion? {
        let world = model.world
        let commit = world.committedAnywhere
        if let campaign = model.selectedCampaign { return .win(campaign.candidate) }
        if model.selection.focus == .log, let index = model.selection.logCursor {
            return world.isCommitted(index, on: model.target)
                ? .commit(index) : .entry(index, model.target)
        }
        if let node = model.selectedNode, world.leader != node {
            let pending = world.leader == nil ? nil : world.firstPending(on: node)
            return pending.map { .entry($0, node) } ?? .win(node)
        }
        guard let leader = world.leader else { return .leader }
        // If the end of its log is unknown, an entry may be waiting.
        return world.state(of: leader).lastIndex ?? .max > commit
            ? .entry(commit + 1, leader) : nil
    }
}

/// Finds the answer to a "why" question in the history up to the cursor.
///
/// It holds a reference to the history, so release it before the cursor moves.
struct WhyResolver: Localizing {
    enum Answer {
        /// The event to jump to, and what the question was about.
        case event(History.FoundEvent, String)
        /// The sending of a message, whose cause is to be selected.
        case send(History.FoundEvent, String)
        case page(TextPage)
        case notice(Notice)
    }

    let history: History
    let l10n: Localizer

    private var world: Simulation { history.world }
    private var commits: CommitExplainer { CommitExplainer(l10n) }
    private var elections: ElectionExplainer { ElectionExplainer(l10n) }

    /// Answers `question` and adds what else is pending. Without one, explains what is pending.
    func whyNot(_ question: WhyQuestion?, following request: RequestRecord?) -> Answer? {
        let waiting = CommitClaim.waiting(in: world)
        if let question {
            let answer = answer(question)
            guard case .page(var page) = answer else { return answer }
            let sentences = page.lines.filter { $0.hasSuffix(".") }
            for claim in waiting where !sentences.contains(commits.line(claim)) {
                if case .readUnanswered = claim { continue }
                page.add(commits.line(claim), under: say("why.alsoWaiting"))
            }
            return .page(page)
        }
        guard waiting.isEmpty else {
            let lines = waiting.map(commits.line)
            return .page(TextPage(title: say("why.whatIsWaiting"), lines: lines))
        }
        if let leader = world.leader, world.node(leader)?.isRunning == true,
            !world.reachesMajority(leader), request?.isOpen != true
        {
            return .notice(Notice(say("why.leaderIsCutOff", ["node": leader])))
        }
        guard let access = world.access, let outlook = ElectionOutlook(world) else {
            return .notice(Notice(say("why.nothingIsMissingThere")))
        }
        if let leader = world.leader.flatMap(world.node),
            !NodeState(leader).configuration.electors.contains(leader.id)
        {
            return .notice(
                Notice(HeadlineFormatter(l10n).leadsWithoutVote(leader.peer(access).raft)))
        }
        // A request that was just sent may not have reached a log yet.
        guard let record = request, record.isOpen else {
            let leader = outlook.whyNoVictory(of: world.leader ?? .none).first
            // The leader may be frozen or stale.
            let allIsWell = say("why.nothingIsMissingThere")
            if case .leads(_, _, []) = leader { return .notice(Notice(allIsWell)) }
            return .notice(Notice(leader.map(elections.line) ?? allIsWell))
        }
        let progress = RequestViewModel(record, in: world, l10n)
        return .notice(Notice("\(progress.title): \(progress.statusSentence)"))
    }

    func answer(_ question: WhyQuestion) -> Answer? {
        if world.isObserved, let answer = answerFromReports(question) { return answer }
        return switch question {
        case .vote(let node, let step): answerVote(node, step: step)
        case .commit(let index): answerCommit(index)
        case .entry(let index, let node):
            .page(commits.whyNotCommitted(index, on: node, in: world))
        case .leader: answerLeader()
        case .steppedDown(let node): answerSteppedDown(node)
        case .message(let number): answerMessage(number)
        case .node(let node): answerNode(node)
        case .win(let node):
            .page(elections.whyNoVictory(of: node, in: world))
        }
    }

    private func answerVote(_ node: NodeID, step: Int?) -> Answer? {
        let end = step.map { history.branch.moves(atStep: $0) }
        // If it granted a vote, that is what matters, not what it denied later.
        let isGiven =
            step == nil
            && world.node(node).flatMap { NodeState($0).vote }.map { $0 != .none } == true
        let given = isGiven ? history.lastEvent { $0.node == node && $0.kind.givesVote } : nil
        let found = given ?? history.lastEvent(upTo: end) { $0.node == node && $0.kind.isVote }
        guard let found else { return .page(elections.whyNoVote(of: node, in: world)) }
        return .event(found, WhyExplainer(l10n).subject(of: .vote(node, step: step)))
    }

    private func answerCommit(_ index: LogIndex) -> Answer? {
        guard index <= world.committedAnywhere else {
            return .page(commits.whyNotCommitted(index, in: world))
        }
        let first = history.move(of: .committed(index))
        let found = history.lastEvent(upTo: first) { event in
            switch event.kind {
            case .fact(.leader(.commitAdvanced(let from, let to, _, _))):
                from < index && index <= to.index
            case .fact(.follower(.commitLearned(let from, let to, _, _, _, _))):
                from < index && index <= to
            default: false
            }
        }
        guard let found else { return .page(commits.committedFromStart(index)) }
        return .event(found, WhyExplainer(l10n).subject(of: .commit(index)))
    }

    private func answerLeader() -> Answer? {
        let found = world.leader.flatMap { leader in
            history.lastEvent { $0.node == leader && $0.kind.roleChange?.to == .leader }
        }
        guard let found else {
            return .page(elections.whyNoLeader(in: world))
        }
        return .event(found, WhyExplainer(l10n).subject(of: .leader))
    }

    private func answerSteppedDown(_ node: NodeID?) -> Answer? {
        let nodes = node.map { [$0] } ?? world.nodes.map(\.id)
        // For each node, the last move at which it stopped leading; nobody leads at move 0.
        let ends = nodes.compactMap { node -> (node: NodeID, moves: Int)? in
            history.lastMove(of: history.current, before: history.moves + 1) { world, _ in
                !world.leads(node)
            }.map { (node, $0) }
        }
        guard let last = ends.max(by: { $0.moves < $1.moves }), last.moves > 0 else {
            let text = WhyExplainer(l10n).neverSteppedDown(
                node, leads: node.map(world.leads) ?? false, gaveUp: nodes.filter(gaveUp))
            return .notice(.error(text))
        }
        let found = history.lastEvent(upTo: last.moves) {
            $0.node == last.node && $0.kind.endsLeadership
        }
        guard let found else { return nil }
        return .event(found, WhyExplainer(l10n).subject(ofEnd: found.event))
    }

    /// Whether a node ever went from candidate back to follower without winning.
    private func gaveUp(_ node: NodeID) -> Bool {
        history.lastEvent { event in
            guard event.node == node, let change = event.kind.roleChange else { return false }
            return change.from == .candidate && change.to == .follower
        } != nil
    }

    private func answerMessage(_ number: Int) -> Answer? {
        let lost = history.lastEvent { event in
            if case .network(.lost(number, _, _, _, _)) = event.kind { return true }
            return false
        }
        if let lost { return .event(lost, WhyExplainer(l10n).subject(of: .message(number))) }
        guard let sent = history.move(of: .sent(message: number)), sent <= history.moves else {
            return .notice(.error(Landmark.sent(message: number).whyMissing(in: history, l10n)))
        }
        let found = history.lastEvent(upTo: sent) { event in
            switch event.kind {
            case .network(.sent(number, _, _)), .network(.duplicated(_, number)),
                .transfer(.chunkSent(number, _, _, _)), .transfer(.replySent(number, _, _, _)):
                true
            default: false
            }
        }
        guard let found else {
            return .notice(.error(Landmark.sent(message: number).whyMissing(in: history, l10n)))
        }
        return .send(found, WhyExplainer(l10n).subject(of: .message(number)))
    }

    private func answerNode(_ node: NodeID) -> Answer? {
        let found = history.lastEvent { event in
            guard event.node == node else { return false }
            switch event.kind {
            case .fact(.election(.roleChanged)), .order(.crashed), .order(.restarted),
                .order(.frozen), .order(.thawed):
                return true
            default: return false
            }
        }
        guard let found else {
            return .page(elections.whyNoVictory(of: node, in: world))
        }
        return .event(found, WhyExplainer(l10n).subject(of: .node(node)))
    }

    // MARK: Observed clusters

    /// - Returns: nil if no event answers the question, and enough is known to explain why not.
    private func answerFromReports(_ question: WhyQuestion) -> Answer? {
        if let found = loggedEvent(answering: question) {
            if case .steppedDown = question {
                return .event(found, WhyExplainer(l10n).subject(ofEnd: found.event))
            }
            return .event(found, WhyExplainer(l10n).subject(of: question))
        }
        if world.source.isAttached,
            let winner = world.states.first(where: { world.isUnpromoted($0.id) }),
            let term = winner.term, question == .leader || question == .win(winner.id)
        {
            let line = elections.line(.notPromoted(winner.id, term))
            return .page(
                TextPage(title: say("why.whatNeedsToLead2", ["id": winner.id]), lines: [line]))
        }
        switch question {
        case .steppedDown: if world.source.isAttached { return nil }
        case .message: break
        case .commit(let index) where index <= world.committedAnywhere: break
        case .leader where world.leader != nil: break
        default: if AttachedOutlook(world) != nil { return nil }
        }
        return .notice(.error(say(world.source.phrases.noAnswer)))
    }

    private func loggedEvent(answering question: WhyQuestion) -> History.FoundEvent? {
        switch question {
        case .vote(let node, let step):
            return history.lastEvent(upTo: step.map { history.branch.moves(atStep: $0) }) { event in
                if case .observed(.voted) = event.kind { return event.node == node }
                return event.node == node && event.kind.isVote
            }
        case .commit(let index):
            return history.lastEvent(upTo: history.move(of: .committed(index))) { event in
                guard case .observed(.committed(let through)) = event.kind else { return false }
                return through >= index
            }
        case .leader:
            guard let leader = world.leader else { return nil }
            return last(at: leader) { if case .became(.leader, _) = $0 { true } else { false } }
        case .steppedDown(let node?) where world.source == .log:
            // A candidate that gives up becomes a follower too.
            let led = last(at: node) { if case .became(.leader, _) = $0 { true } else { false } }
            let next = led.flatMap {
                history.firstMove(of: history.current, from: $0.moves) { world, _ in
                    !world.leads(node)
                }
            }
            guard let next, next <= history.moves else { return nil }
            return history.lastEvent(upTo: next) { $0.node == node && $0.kind.endsLeadership }
        case .message(let number):
            return history.lastEvent {
                if case .network(.sent(number, _, _)) = $0.kind { true } else { false }
            }
        case .node(let node):
            return last(at: node) { $0.level == .story }
        case .entry, .win, .steppedDown: return nil
        }
    }

    private func last(at node: NodeID, where matches: (ObservedNews) -> Bool)
        -> History.FoundEvent?
    {
        history.lastEvent { event in
            guard event.node == node, case .observed(let news) = event.kind else { return false }
            return matches(news)
        }
    }
}

extension Event.Kind {
    fileprivate var roleChange: RoleChange? {
        if case .fact(.election(.roleChanged(let change))) = self { change } else { nil }
    }

    /// Whether a leader would no longer lead after this event.
    fileprivate var endsLeadership: Bool {
        switch self {
        case .order(.crashed), .observed(.killed): true
        case .observed(.became(let role, _)): role != .leader
        default: roleChange?.isStepDown == true
        }
    }

    /// Whether a node granted, denied or ignored a request for its vote, or voted for itself.
    fileprivate var isVote: Bool {
        switch self {
        case .fact(.election(.voteGranted)), .fact(.election(.voteRefused)),
            .fact(.election(.voteIgnored)):
            true
        default: givesVote
        }
    }

    /// Whether a node cast its vote for a term, for another node or for itself.
    fileprivate var givesVote: Bool {
        switch self {
        case .fact(.election(.voteGranted(_, _, _, _, let isPreVote))): !isPreVote
        case .fact(.election(.roleChanged(let change))): change.to == .candidate
        default: false
        }
    }
}

extension Simulation {
    fileprivate var committedAnywhere: LogIndex {
        max(lastCommitted.index, states.compactMap(\.commit).max() ?? 0)
    }

    /// Whether a node's entry at `index` is committed. If it has none there, whether any node has
    /// committed that index.
    fileprivate func isCommitted(_ index: LogIndex, on id: NodeID) -> Bool {
        let own = node(id).flatMap { NodeState($0).log?.term(at: index) }
        if index <= lastCommitted.index {
            return own.map { fate(of: Position(index: index, term: $0)).isCommitted } ?? true
        }
        return states.contains { state in
            guard let commit = state.commit, commit >= index else { return false }
            guard let own, let term = state.log?.term(at: index) else { return true }
            return own == term
        }
    }

    /// The first entry in a node's log that no node has committed. Nil if there is none, and for a
    /// candidate, which is waiting for votes instead.
    fileprivate func firstPending(on id: NodeID) -> LogIndex? {
        guard let state = node(id).map(NodeState.init), let log = state.log,
            state.role == .follower || state.role == .leader
        else { return nil }
        return stride(from: log.lastIndex, to: state.commit ?? log.base.index, by: -1)
            .prefix { !isCommitted($0, on: id) }.last
    }

    /// Whether a node is up and counts itself the leader.
    fileprivate func leads(_ id: NodeID) -> Bool {
        node(id).map(NodeState.init)?.role == .leader
    }
}
