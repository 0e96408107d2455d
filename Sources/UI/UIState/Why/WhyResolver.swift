import Debugger
import Localization
import Narrators
import RaftSim
import SideViews

extension WhyQuestion {
    /// Whether its answer should say which entries can still be lost.
    var isAboutVerdicts: Bool {
        switch self {
        case .leader, .entry, .commit: true
        case .vote, .steppedDown, .message, .node, .win, .lost: false
        }
    }

    package var index: LogIndex? {
        switch self {
        case .entry(let index, _), .commit(let index): index
        case .leader, .vote, .steppedDown, .message, .node, .win, .lost: nil
        }
    }

    /// The question that "why not" asks now. In order: about the entry under the log cursor, a
    /// selected node that does not lead, a missing leader, the leader's first uncommitted entry.
    /// Nil if none applies.
    package static func missing(in state: ScreenState) -> WhyQuestion? {
        let world = state.world
        let commit = world.committedIndex
        if let campaign = state.selectedCampaign {
            return defeat(of: campaign.candidate, in: state) ?? .win(campaign.candidate)
        }
        if state.selection.focus == .log, let index = state.selection.logCursor {
            return world.isCommitted(index, on: state.target)
                ? .commit(index) : .entry(index, state.target)
        }
        if let node = state.selectedNode, world.currentLeader != node {
            if let defeat = defeat(of: node, in: state) { return defeat }
            let pending = world.leaders.isEmpty ? nil : world.firstPending(on: node)
            return pending.map { .entry($0, node) } ?? .win(node)
        }
        guard let leader = world.currentLeader else { return .leader }
        if let pending = world.firstPending(on: leader) { return .entry(pending, leader) }
        // The others have given up on this leader, so what is missing is its successor.
        let term = world.state(of: leader).term ?? .max
        let successor = world.states.first {
            $0.isUp && $0.role == .candidate && $0.term ?? 0 > term
        }
        if let successor, !world.reachesMajority(leader) || world.node(leader)?.isFrozen == true {
            return .win(successor.id)
        }
        // If the end of its log is unknown, an entry may be waiting.
        return world.state(of: leader).lastIndex ?? .max > commit
            ? .entry(commit + 1, leader) : nil
    }

    /// Once a rival has won, the logs change, and what a node lacks now is not why it has lost.
    private static func defeat(of node: NodeID, in state: ScreenState) -> WhyQuestion? {
        let hasWinner: Bool = state.world.state(of: node).term.flatMap(state.world.winner) != nil
        return hasWinner && LostElection.isLatestNews(at: node, in: state.history)
            ? .lost(node) : nil
    }
}

/// Finds the answer to a "why" question in the history up to the cursor.
///
/// It holds a reference to the history, so release it before the cursor moves.
package struct WhyResolver: Localizing {
    package enum Answer {
        /// The event to jump to, and what the question was about.
        case event(History.FoundEvent, String)
        case page(TextPage)
        case notice(Notice)
    }

    package let history: History
    package let l10n: Localizer

    private var world: Simulation { history.world }
    private var commits: CommitExplainer { CommitExplainer(l10n) }
    private var elections: ElectionExplainer { ElectionExplainer(l10n) }

    /// Answers `question` and adds what else is pending. Without one, explains what is pending.
    package func whyNot(_ question: WhyQuestion?, following request: RequestRecord?) -> Answer {
        let waiting = CommitClaim.waiting(in: world)
        if let question {
            let answer = answer(question)
            guard case .page(var page) = answer else { return answer }
            // What waits now has no bearing on a past election.
            if case .lost = question { return answer }
            let sentences = page.lines.filter { $0.endsWithPeriod }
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
        if let leader = world.currentLeader, world.node(leader)?.isRunning == true,
            !world.reachesMajority(leader), request?.isOpen != true
        {
            return .notice(Notice(say("why.leaderIsCutOff", "node" => leader)))
        }
        if let raft = world.currentLeader.flatMap(world.node)?.simulatedPeer?.raft,
            !raft.configuration.electors.contains(raft.id)
        {
            return .notice(Notice(HeadlineFormatter(l10n).leadsWithoutVote(raft)))
        }
        if let claim = UnsettledLeader(in: world), request?.isOpen != true {
            let headline: Headline = claim.headline(l10n)
            let parts: [String] = [headline.text, headline.more].filter { !$0.isEmpty }
            return .notice(Notice(parts.joined(separator: "; ")))
        }
        // A request that was just sent may not have reached a log yet.
        guard let record = request, record.isOpen else {
            let leader = ElectionOutlook(world)?.whyNoVictory(of: world.currentLeader ?? .none)
                .first
            // The leader may be frozen or stale.
            let summary =
                world.violations.last.map { ViolationNarrator(l10n, violation: $0).summary() }
                ?? say("why.nothingIsMissingThere")
            if case .leads(_, _, []) = leader { return .notice(Notice(summary)) }
            return .notice(Notice(leader.map(elections.line) ?? summary))
        }
        let progress = RequestViewModel(record, in: world, l10n)
        return .notice(Notice("\(progress.title): \(progress.statusSentence)"))
    }

    package func answer(_ question: WhyQuestion) -> Answer {
        let words = WhyExplainer(l10n)
        if let found = event(answering: question) {
            if case .steppedDown = question {
                return .event(found, words.subject(ofEnd: found.event))
            }
            return .event(found, words.subject(of: question))
        }
        if let page = page(answering: question), !page.lines.isEmpty { return .page(page) }
        switch question {
        case _ where world.source == .log: break
        case .steppedDown(let node):
            let nodes = node.map { [$0] } ?? world.nodes.map { $0.id }
            let leads = node.map(world.leads) ?? false
            return .notice(
                .error(words.neverSteppedDown(node, leads: leads, gaveUp: nodes.filter(gaveUp))))
        case .lost(let node): return .notice(.error(say("defeat.none", "node" => node)))
        case .message(let number):
            return .notice(.error(Landmark.sent(message: number).whyMissing(in: history, l10n)))
        default: break
        }
        return .notice(.error(say(world.source.phrases.noAnswer)))
    }

    /// Why something has not happened; nil or empty if too little is known about the cluster.
    private func page(answering question: WhyQuestion) -> TextPage? {
        switch question {
        case .leader: world.currentLeader == nil ? elections.whyNoLeader(in: world) : nil
        case .node(let node), .win(let node): elections.whyNoVictory(of: node, in: world)
        case .lost(let node):
            LostElection(of: node, in: history).map { LostElectionFormatter($0, l10n).page }
        case _ where !world.isExplainable, .steppedDown, .message: nil
        case .vote(let node, _): elections.whyNoVote(of: node, in: world)
        case .commit(let index) where index <= world.committedIndex:
            TextPage(
                title: say("why.commitOf2", "index" => index),
                lines: [say("why.entryWasCommittedBefore", "index" => index)])
        case .commit(let index): commits.whyNotCommitted(index, in: world)
        case .entry(let index, let node): commits.whyNotCommitted(index, on: node, in: world)
        }
    }

    private func event(answering question: WhyQuestion) -> History.FoundEvent? {
        switch question {
        case .vote(let node, let step):
            // If it granted a vote, that is what matters, not what it denied later.
            let state = world.state(of: node)
            if step == nil, state.isSimulated, state.vote != NodeID.none, let term = state.term,
                let given = history.lastEvent(where: { $0.castsVote(at: node, in: term) })
            {
                return given
            }
            let end = step.map { history.branch.moves(atStep: $0) }
            return history.lastEvent(upTo: end) { $0.node == node && $0.isVote }
        case .commit(let index) where index <= world.committedIndex || world.isObserved:
            return history.lastEvent(upTo: history.move(of: .committed(index))) { event in
                if case .observed(.committed(let last)) = event.kind { return index <= last }
                return event.learnedCommit?.entries?.contains(index) ?? event.commits(index)
            }
        case .leader:
            guard let leader = world.currentLeader else { return nil }
            return history.lastEvent { $0.node == leader && $0.newRole == .leader }
        case .steppedDown(let node):
            return (node.map { [$0] } ?? world.nodes.map { $0.id }).compactMap(endOfLeadership).max
            {
                $0.moves < $1.moves
            }
        case .message(let number): return lossOrSending(of: number)
        case .node(let node): return history.lastEvent { $0.node == node && $0.changesStanding }
        case .commit, .entry, .win, .lost: return nil
        }
    }

    private func endOfLeadership(of node: NodeID) -> History.FoundEvent? {
        let move = history.lastMove(of: history.current, before: history.moves + 1) { world, _ in
            !world.leads(node)
        }
        // Nobody leads at move 0.
        guard let move, move > 0 else { return nil }
        return history.lastEvent(upTo: move) { $0.node == node && $0.endsLeadership }
    }

    /// Whether a node ever went from candidate back to follower without winning.
    private func gaveUp(_ node: NodeID) -> Bool {
        history.lastEvent {
            $0.node == node && $0.roleChange?.from == .candidate && $0.newRole == .follower
        } != nil
    }

    private func lossOrSending(of number: Int) -> History.FoundEvent? {
        history.lastEvent { event in
            switch event.kind {
            case .network(.lost(number, _, _, _, _)), .network(.sent(number, _, _)),
                .network(.duplicated(_, number)),
                .transfer(.chunkSent(number, _, _, _)), .transfer(.replySent(number, _, _, _)):
                true
            default: false
            }
        }
    }
}

extension Event {
    fileprivate var newRole: Role? {
        if case .observed(.became(let role, _)) = kind { role } else { roleChange?.to }
    }

    fileprivate var changesStanding: Bool {
        switch kind {
        case .order(.crashed), .order(.restarted), .order(.frozen), .order(.thawed): true
        case .observed(let news): news.level == .story
        default: roleChange != nil
        }
    }

    /// Whether a leader would no longer lead after this event.
    fileprivate var endsLeadership: Bool {
        switch kind {
        case .order(.crashed), .observed(.killed): true
        case .observed(.became(let role, _)): role != .leader
        default: roleChange?.isStepDown == true
        }
    }

    /// Whether a node granted, denied or ignored a request for its vote, or voted for itself.
    fileprivate var isVote: Bool {
        switch kind {
        case .fact(.election(.voteGranted)), .fact(.election(.voteRefused)),
            .fact(.election(.voteIgnored)), .observed(.voted):
            true
        default: roleChange?.to == .candidate
        }
    }
}

extension Simulation {
    /// Whether a node's entry at `index` is committed. If it has none there, whether any node has
    /// committed that index.
    fileprivate func isCommitted(_ index: LogIndex, on id: NodeID) -> Bool {
        guard let term = node(id).flatMap({ NodeState($0).log?.term(at: index) }) else {
            return index <= committedIndex
        }
        let fate = fate(of: Position(index: index, term: term))
        return fate == .unknown ? index <= committedIndex : fate.isCommitted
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
