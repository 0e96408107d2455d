import Localization
import RaftSim

/// Finds the reason for a refusal or a silence, which is not the event that triggered it. A vote is
/// denied when a RequestVote arrives, but the reason may be an AppendEntries that was lost earlier.
package struct ReasonExplainer: Localizing {
    package struct Reason: Sendable {
        package let sentence: String
        /// The event that is responsible; nil if the chain of causes ends here.
        package var event: Event?
        /// What else stood in the way, although the chain does not follow it.
        var others: [Event] = []
    }

    let history: History
    package let l10n: Localizer

    /// How many moves after an entry's creation are searched for a lost message.
    static let searchLimit = 5_000

    package init(_ history: History, _ l10n: Localizer) {
        (self.history, self.l10n) = (history, l10n)
    }

    /// - Parameter effect: the event whose cause this one is, if the user came from there.
    /// - Returns: nil if the event's trigger is also its reason.
    package func reason(for event: Event, leadingTo effect: Event? = nil) -> Reason? {
        guard history.world.source != .log else { return nil }
        // Whichever message completed the majority, the chain of a commit is about its entry.
        if let entry = effect?.commitAdvance?.last { return creation(of: entry, before: event) }
        return forgottenVote(event) ?? refusal(event) ?? loss(event) ?? replication(event)
            ?? origin(ofSnapshotIn: event) ?? resend(event) ?? silence(before: event)
    }

    var finder: CauseFinder { CauseFinder { history.event(numbered: $0)?.event } }

    private func refusal(_ answer: VoteAnswer, at event: Event) -> Reason? {
        switch answer.refusal {
        case .logBehind:
            // The candidate may have received the entry since it asked.
            let asked = finder.cause(of: event).sent ?? event
            guard let log = log(at: event) else { return nil }
            let theirs: Position = answer.candidateLast
            let index = (log.base.index..<log.lastIndex).partitioningIndex {
                (log.term(at: $0) ?? 0, $0) > (theirs.term, theirs.index)
            }
            return reason(why: answer.candidate, lacks: index, of: log, at: asked)
        case .alreadyVoted where !answer.isPreVote:
            return reason(say("why.reason.voted", "node" => event.node), for: event) {
                $0.castsVote(at: event.node, in: answer.term)
            }
        case .knowsLeader where !answer.isPreVote:
            return reason(say("why.reason.knowsLeader", "node" => event.node), for: event) {
                $0.roleChange.map { $0.to == .leader && $0.term == answer.term } == true
            }
        case .staleTerm: return laterTerm(at: event)
        case .alreadyVoted, .knowsLeader, nil: return nil
        }
    }

    private func refusal(_ rejection: RejectedAppend, at event: Event) -> Reason? {
        let previous: Position = rejection.previous
        guard let ours = log(at: event), let theirs = log(of: rejection.leader, at: event),
            theirs.matches(previous)
        else { return nil }
        // An older gap in the log only matters if nothing kept this very entry away.
        let direct = reason(why: event.node, lacks: previous.index, of: theirs, at: event)
        if direct?.event != nil { return direct }
        let index = (theirs.base.index..<previous.index).partitioningIndex {
            $0 > ours.base.index && ours.term(at: $0) != theirs.term(at: $0)
        }
        return reason(why: event.node, lacks: index, of: theirs, at: event)
    }

    private func laterTerm(at event: Event) -> Reason? {
        reason(say("why.reason.laterTerm", "node" => event.node), for: event) {
            $0.node == event.node && $0.raisesTerm
        }
    }

    func refusal(_ event: Event) -> Reason? {
        if let answer = event.voteAnswer { return refusal(answer, at: event) }
        if let rejection = event.rejectedAppend { return refusal(rejection, at: event) }
        switch event.kind {
        case .fact(.messageIgnored(_, _, _, _, let why))
        where why == .staleTerm || why == .staleLeaderTold:
            return laterTerm(at: event)
        case .termLost(let term, let tally):
            // The last vote to go missing decides nothing if no candidate could have won anyway.
            let (end, candidates) = (move(of: event), tally.results.map { $0.candidate })
            guard !candidates.contains(where: world(after: end).reachesMajority),
                let start = history.lastEvent(
                    upTo: end, where: { $0.castsVote(at: candidates[0], in: term) }),
                let cause = decisive(
                    missingVotes(of: candidates[0], since: start.event, end),
                    in: world(after: end).quorum(of: candidates[0]))
            else { return nil }
            return Reason(sentence: say("why.reason.minority"), event: cause)
        case .fact(.election(.roleChanged(let change))) where change.reason == .electionTimeout:
            let timeout = history.lastEvent(upTo: move(of: event)) {
                $0.node == event.node && $0.kind.isElectionTimeout
            }
            return timeout.flatMap { silence(before: $0.event) }
        default: return nil
        }
    }

    /// The crash or wipe between two votes of one term, if this event is the second.
    private func forgottenVote(_ event: Event) -> Reason? {
        if case .clear = history.world.verdict { return nil }
        guard event.node != .none, event.kind.isFact || event.kind.finding != nil else {
            return nil
        }
        let (end, node) = (move(of: event), event.node)
        let (before, after) = (
            world(after: end - 1).state(of: node), world(after: end).state(of: node)
        )
        guard let term = after.term, let vote = after.vote, vote != .none,
            before.vote == NodeID.none,
            let first = history.lastEvent(
                upTo: end - 1, where: { $0.castsVote(at: node, in: term) }),
            world(after: first.moves).state(of: node).vote != vote
        else { return nil }
        let loss = last(after: first.event, end) { later in
            guard later.node == node, later.mayLoseState else { return false }
            return world(after: move(of: later) - 1).state(of: node).vote != NodeID.none
        }
        let sentence = say(
            "why.reason.forgotVote", "node" => node, "step" => l10n.step(of: first.event))
        return loss.map { Reason(sentence: sentence, event: $0) }
    }

    func loss(_ event: Event) -> Reason? {
        guard let lost = event.lostMessage else { return nil }
        let (from, to) = (lost.from, lost.to)
        let end = move(of: event)
        switch lost.reason {
        case .chance, .damaged:
            func rate(after move: Int) -> Int {
                let world = world(after: move)
                let (link, all) = (world.network[from, to].faults, world.options)
                return lost.reason == .chance ? link.loss ?? all.loss : link.corrupt ?? all.corrupt
            }
            let setting = history.lastEvent(upTo: end) {
                $0.kind.changesSettings && rate(after: move(of: $0)) > rate(after: move(of: $0) - 1)
            }
            return Reason(sentence: say("why.reason.chance"), event: setting?.event)
        case .receiverDown where event.cause == 0:
            return Reason(
                sentence: say("why.reason.down", "node" => to), event: stop(of: to, upTo: end))
        case .linkCut:
            guard let cut = history.event(numbered: event.cause)?.event else { return nil }
            // A partition sets every link, and so replaces the earlier cuts unless it repeats them.
            let partition = last(after: cut, end) {
                guard case .network(.partitioned) = $0.kind,
                    case .network(.linkChanged) = history.event(numbered: $0.number + 1)?.event.kind
                else { return false }
                return true
            }
            let isUp = world(after: end).state(of: to).isUp
            // If the receiver was down before the link was cut, the cut has changed nothing.
            if !isUp, let crash = stop(of: to, upTo: end), crash.number < cut.number {
                return Reason(sentence: say("why.reason.downBefore", "node" => to), event: crash)
            }
            guard partition != nil || !isUp else { return nil }
            let sentence =
                isUp
                ? say("why.reason.stillCut", "step" => l10n.step(of: cut))
                : say("why.reason.alsoDown", "node" => to)
            return Reason(sentence: sentence, event: partition ?? cut)
        case .dropped:
            let isOrdered = history.command(ofStep: event.step).map { $0.forces == .drop } ?? true
            return Reason(sentence: say(isOrdered ? "why.reason.dropped" : "why.reason.overdue"))
        default: return nil
        }
    }

    /// A heartbeat often triggers these events, and its own chain would lead to the last election.
    private func replication(_ event: Event) -> Reason? {
        if let commit = event.commitAdvance {
            guard commit.last.term == commit.term, history.world.source.isAttached else {
                return nil
            }
            return delay(ofCommitting: commit.last.index, at: event)
        }
        if let deletion = event.deletion {
            return reason(why: deletion.leader, lacks: deletion.first, at: event)
        }
        if let append = event.acceptedAppend, append.appended != nil {
            return creation(of: append.last, before: event)
        }
        if let index = event.learnedCommit?.index {
            guard finder.cause(of: event).event?.commits(index) != true else { return nil }
            return reason(say("why.reason.committed", "index" => index), for: event) {
                $0.commits(index)
            }
        }
        switch event.kind {
        case .fact(.snapshot(.snapshotChosen(let peer, _, let next, let compacted))),
            .fact(.snapshot(.snapshotUnavailable(let peer, let next, let compacted))):
            return next <= compacted ? reason(why: peer, needs: compacted, at: event) : nil
        case .network(.sent(_, .snapshot, let peer)) where history.world.source.isAttached:
            return log(at: event).flatMap { reason(why: peer, needs: $0.base.index, at: event) }
        case .timer(.heartbeatDue) where event.cause == 0:
            return reason(say("why.reason.leads", "node" => event.node), for: event) {
                $0.node == event.node && $0.roleChange?.to == .leader
            }
        default: return nil
        }
    }

    /// Points out that the user's code commits an entry later than a majority has acknowledged it.
    private func delay(ofCommitting index: LogIndex, at commit: Event) -> Reason? {
        let isAcknowledged = { (world: Simulation) -> Bool in
            world.acknowledgers(of: index, at: commit.node).map {
                world.quorum(of: commit.node).isReached(by: $0)
            }
                == true
        }
        let end = move(of: commit)
        guard isAcknowledged(world(after: end - 1)),
            let first = history.lastMove(
                of: history.current, before: end, where: { world, _ in isAcknowledged(world) }),
            let reply = history.lastEvent(upTo: first, where: { $0.kind.isFact })?.event
        else { return nil }
        let sentence = say(
            "why.reason.lateCommit", "index" => index, "step" => l10n.step(of: reply))
        return Reason(sentence: sentence, event: reply)
    }

    /// What keeps a node's entry from a majority; nil if only time is missing.
    package func reason(whyUncommitted index: LogIndex, on node: NodeID) -> Reason? {
        let world = history.world
        guard world.states.allSatisfy({ $0.log != nil }),
            let term = world.node(node).map(NodeState.init)?.log?.term(at: index)
        else { return nil }
        let entry = Position(index: index, term: term)
        let quorum = world.quorum(of: world.leader(counting: entry, preferring: node)?.id ?? node)
        let obstacles = quorum.voters.filter { !world.has(entry, at: $0) }.compactMap { id in
            obstacle(between: entry, and: id, upTo: history.moves).map { (node: id, event: $0) }
        }
        let nodes = l10n.series(NodeSet(obstacles.map { $0.node }))
        let sentence = say("why.reason.noMajority", "index" => index, "nodes" => nodes)
        return decisive(obstacles, in: quorum).map { Reason(sentence: sentence, event: $0) }
    }

    /// The obstacle that left too few voters for a majority; nil if enough are left.
    func decisive(_ obstacles: [(node: NodeID, event: Event)], in quorum: Quorum) -> Event? {
        var reachable = quorum.voters
        for (id, event) in obstacles.sorted(by: { $0.event.onset < $1.event.onset }) {
            reachable.remove(id)
            if !quorum.isReached(by: reachable) { return event }
        }
        return nil
    }

    func reason(_ text: String, for event: Event, _ matches: (Event) -> Bool) -> Reason? {
        history.lastEvent(upTo: move(of: event)) { $0.number < event.number && matches($0) }
            .map { Reason(sentence: text, event: $0.event) }
    }

    // MARK: Looking back

    func last(after first: Event, _ end: Int, _ matches: (Event) -> Bool) -> Event? {
        let found = history.lastEvent(upTo: end) { $0.number <= first.number || matches($0) }?.event
        return found.flatMap { $0.number > first.number ? $0 : nil }
    }

    func stop(of node: NodeID, upTo end: Int) -> Event? {
        history.lastEvent(upTo: end) { $0.node == node && $0.stops }?.event
    }

    /// The event that cut a link; nil if the link is not cut.
    func cut(from: NodeID, to: NodeID, upTo end: Int) -> Event? {
        guard world(after: end).network[from, to].isCut else { return nil }
        let change = Event.Kind.network(.linkChanged(from: from, to: to, isCut: true))
        return history.lastEvent(upTo: end) { $0.kind == change }?.event
    }

    func move(of event: Event) -> Int { history.move(of: event) }

    func world(after moves: Int) -> Simulation { history.world(after: moves) }

    /// The log of a node, by default the event's, right after an event.
    func log(of node: NodeID? = nil, at event: Event) -> EntryLog? {
        NodeState(world(after: move(of: event)).nodes[(node ?? event.node).arrayIndex]).log
    }
}

extension ReasonExplainer.Reason {
    /// The reason and the event that is responsible, as the Why pane says them.
    package func text(_ l10n: Localizer) -> String {
        guard let event else { return sentence }
        var seen: Set<Int> = [event.onset]
        let rest = others.filter { seen.insert($0.onset).inserted }.prefix(2).map {
            l10n.say(
                "why.reason.also",
                "step" => l10n.step(of: $0), "event" => EventNarrator(l10n).sentence($0))
        }
        let cause = WhyExplainer(l10n).cause(WhyCause(kind: .earlier, event: event))
        return ([sentence, cause] + rest).joined(separator: " ")
    }
}

extension History {
    func move(of event: Event) -> Int { self.event(numbered: event.number)?.moves ?? 0 }

    func world(after moves: Int) -> Simulation {
        world(at: Place(branch: current, moves: moves)) ?? world
    }

    /// The command that attached code was running at a step, and the step at which it began.
    package func command(ofStep step: Int) -> (forces: ForcedEvent?, step: Int)? {
        for step in stride(from: step, to: 0, by: -1) {
            guard world.logLine(ofStep: step) != nil else { break }
            for part in branch.attachedParts(ofStep: step) {
                switch part {
                case .action(_, let forced): return (forced, step)
                case .advance: return (nil, step)
                default: break
                }
            }
        }
        return nil
    }
}
