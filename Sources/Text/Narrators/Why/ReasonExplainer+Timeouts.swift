import Localization
import RaftSim

/// Why an election timer expired.
extension ReasonExplainer {
    /// Why a follower stopped hearing from its leader; nil for any other event or timeout.
    func silence(before timeout: Event) -> Reason? {
        guard timeout.kind.isElectionTimeout,
            history.command(ofStep: timeout.step)?.text.hasPrefix("timeout") != true
        else { return nil }
        let (end, node) = (move(of: timeout) - 1, timeout.node)
        let (reset, known) = lastReset(before: timeout)
        if move(of: reset) > end {
            return Reason(sentence: say("why.reason.backlog", ["node": node]))
        }
        let world = world(after: end)
        let state = world.state(of: node)
        let candidate = [node, state.vote ?? node].first { $0 != .none && world.isUnpromoted($0) }
        if known == nil, let candidate, let term = world.state(of: candidate).term {
            return Reason(
                sentence: say("why.reason.notPromoted", ["node": candidate, "term": term]))
        }
        if known == nil, let reason = failedElection(at: node, since: reset.step, upTo: end) {
            return reason
        }
        let unanswered = state.role == .preCandidate ? missingVotes(since: reset, end) : []
        let retry = unanswered.isEmpty ? [] : [say("why.reason.preVoteFailed", ["node": node])]
        let reason: Reason
        if let leader = known ?? world.leader, leader != node {
            guard let found = silence(of: leader, isKnown: known != nil, from: reset, to: timeout)
            else { return nil }
            reason = found
        } else if let cause = decisive(unanswered, in: world) ?? disruption(
            of: node, since: reset.step, upTo: end)
            ?? history.lastEvent(upTo: end, where: { endsLeadership(of: $0.node, $0) })?.event
        {
            reason = Reason(sentence: say("why.reason.leaderless"), event: cause)
        } else {
            let isFirst = reset.number == 0 || reset.kind == .observed(.started)
            guard isFirst, !state.isSimulated else { return nil }
            return Reason(sentence: say("why.reason.neverHeard", ["node": node]))
        }
        return Reason(
            sentence: ([reason.sentence] + retry).joined(separator: " "), event: reason.event,
            others: reason.others + unanswered.map(\.event))
    }

    /// The start of the election whose term a node has adopted since a step, if nobody won it.
    private func disruption(of node: NodeID, since step: Int, upTo end: Int) -> Event? {
        // The first higher term has deposed the leader. Later ones changed nothing.
        var raise: Event?
        _ = history.lastEvent(upTo: end) {
            if $0.step >= step, $0.node == node, $0.raisesTerm, $0.number < raise?.number ?? .max {
                raise = $0
            }
            return $0.step < step
        }
        guard let change = raise?.roleChange, change.to == .follower else { return nil }
        func last(_ matches: (Event, Role) -> Bool) -> History.FoundEvent? {
            history.lastEvent(upTo: end) { event in
                event.roleChange.map { $0.term == change.term && matches(event, $0.to) } == true
            }
        }
        guard last({ $1 == .leader }) == nil,
            let start = last({ $1 == .candidate && $0.node == change.cause })
                ?? last({ $1 == .candidate })
        else { return nil }
        // An election disrupts nothing if there is no leader.
        let moments: [Int] = [start.moves, raise.map(move) ?? end]
        return moments.contains { world(after: $0 - 1).leader != nil } ? start.event : nil
    }

    /// Why nothing from a leader arrived between a timer's reset and its expiry.
    func silence(of leader: NodeID, isKnown: Bool, from reset: Event, to timeout: Event)
        -> Reason?
    {
        let (end, node) = (move(of: timeout) - 1, timeout.node)
        let world = world(after: end)
        func loss(_ event: Event) -> LossReason? {
            guard case .network(.lost(_, let kind, leader, node, let reason)) = event.kind,
                kind.isFromLeader
            else { return nil }
            return reason
        }
        // A late message may have reset the timer after the leader had stopped.
        let leads = world.node(leader).map { $0.isRunning && NodeState($0).role == .leader }
        let stop =
            leads == true ? nil : history.lastEvent(upTo: end) { endsLeadership(of: leader, $0) }
        let flights = world.network.flights.filter {
            $0.message.from == leader && $0.message.to == node
        }
        let found =
            last(after: reset, end) { loss($0) == .linkCut } ?? stop?.event
            ?? disruption(of: node, since: reset.step + 1, upTo: end)
            ?? last(after: reset, end) { $0.node == node && $0.raisesTerm }
            ?? last(after: reset, end) { loss($0) != nil }
            ?? last(after: reset, end) { event in flights.contains { $0.number == event.postpones }
            }
            ?? cut(from: leader, to: node, upTo: end)
        // An action such as `timers align` resets the timer without a message from the leader.
        let isByAction = if case .order = reset.kind { true } else { false }
        let sentence = say(
            isKnown && !isByAction ? "why.reason.silence" : "why.reason.unheard",
            ["node": node, "leader": leader, "step": reset.step])
        let hasLed =
            self.world(after: move(of: reset)).leader == leader
            && world.state(of: leader).term ?? 0 >= world.state(of: node).term ?? 0
        if found == nil, world.source.isAttached, isKnown || hasLed, leads == true, flights.isEmpty
        {
            let span = l10n.milliseconds(timeout.time - reset.time)
            let more = say(
                "why.reason.nothingSent", ["node": node, "leader": leader, "span": span])
            return Reason(sentence: sentence + " " + more)
        }
        return found != nil || isKnown && reset.cause > 0
            ? Reason(sentence: sentence, event: found, others: isByAction ? [reset] : []) : nil
    }

    /// The event that last reset a timer, or one numbered 0, and the leader that the node followed.
    private func lastReset(before timeout: Event) -> (event: Event, leader: NodeID?) {
        let (end, node) = (move(of: timeout) - 1, timeout.node)
        let start = Event(step: 0, time: .start, node: node, kind: timeout.kind)
        guard history.world.source.isAttached else {
            guard let reset = history.event(numbered: timeout.cause) else { return (start, nil) }
            // The node may have forgotten its leader since, when it learned of a later term.
            let leaders = [end, reset.moves].compactMap {
                world(after: $0).node(node).map(NodeState.init)?.leader
            }
            return (reset.event, leaders.first { $0 != .none && $0 != node })
        }
        // Attached code does not report its timer, so take the last reset that Figure 2 requires.
        var found = history.lastEvent(upTo: end) { $0.node == node && $0.mayResetTimer }
        while let reset = found, case .network(.delivered(_, _, let from)) = reset.event.kind {
            let world = world(after: reset.moves)
            let isStale =
                world.endedFlights.first?.fields?.term ?? .max < world.state(of: node).term ?? 0
            guard isStale else { return (reset.event, from) }
            found = history.lastEvent(upTo: reset.moves - 1) { $0.node == node && $0.mayResetTimer }
        }
        return (found?.event ?? start, nil)
    }

    /// Why a node's vote did not give it a leader; nil if it has not voted since a step.
    private func failedElection(at node: NodeID, since step: Int, upTo end: Int) -> Reason? {
        let world = world(after: end)
        guard let status = world.node(node).map(NodeState.init), let candidate = status.vote,
            let term = status.term
        else { return nil }
        let vote = history.lastEvent(upTo: end) {
            $0.step < step || $0.castsVote(at: node, in: term)
        }
        guard let vote, vote.event.step >= step else { return nil }
        let candidacy = history.lastEvent(upTo: end) { $0.castsVote(at: candidate, in: term) }
        guard let start = candidacy else { return nil }
        let failures = missingVotes(since: start.event, end)
        // The candidate may also have crashed, or have won and failed to reach the node.
        let interruption = last(after: start.event, end) { event in
            if case .network(.lost(_, let kind, candidate, node, _)) = event.kind {
                return kind.isFromLeader
            }
            return event.node == candidate && event.stops
        }
        let (sentence, cause) = (
            say("why.reason.noLeader", ["node": node, "term": term]), decisive(failures, in: world)
        )
        let isSlow =
            cause == nil && interruption == nil
            && world.network.flights.contains {
                $0.message.kind.isAboutVotes && $0.message.term == term
                    && ($0.message.kind.isResponse ? $0.message.to : $0.message.from) == candidate
            }
        return Reason(
            sentence: isSlow ? sentence + " " + say("why.reason.stillInFlight") : sentence,
            event: cause ?? interruption,
            others: cause == nil ? [] : failures.map(\.event))
    }

    /// What has kept each vote from the node that began to campaign in an event.
    func missingVotes(since start: Event, _ end: Int) -> [(node: NodeID, event: Event)] {
        let world = world(after: end)
        let granted = world.votes(for: start.node)?.granted ?? []
        return world.quorum.voters.compactMap { voter in
            let isSilent = world.node(voter)?.isFrozen == true && !granted.contains(voter)
            let failure = last(after: start, end) {
                $0.withholds(voter, from: start.node) && !isStale($0, since: start)
            }
            return (failure ?? (isSilent ? stop(of: voter, upTo: end) : nil)).map { (voter, $0) }
        }
    }

    /// Whether a refusal or a loss belongs to an earlier campaign than the one that `start` began.
    private func isStale(_ event: Event, since start: Event) -> Bool {
        guard let term = start.roleChange?.term else { return false }
        switch event.kind {
        case .fact(.election(.voteRefused(_, _, let asked, _, _, _, _))): return asked < term
        case .network(.lost(let id, _, _, _, _)):
            let sent = world(after: move(of: event) - 1).network.flight(id)?.message.term ?? 0
            return sent > 0 && sent < term
        default: return false
        }
    }

    func endsLeadership(of node: NodeID, _ event: Event) -> Bool {
        event.node == node && event.stops
            && world(after: move(of: event) - 1).node(node).map(NodeState.init)?.role == .leader
    }
}
