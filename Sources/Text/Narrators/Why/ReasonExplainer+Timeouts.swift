import Localization
import RaftSim

/// Why an election timer expired.
extension ReasonExplainer {
    /// Why nothing reset an election timer; nil for other events, and if no reason is found.
    func silence(before timeout: Event) -> Reason? {
        guard timeout.kind.isElectionTimeout else { return nil }
        let isOrderedByUser = history.command(ofStep: timeout.step)?.forces == .timeout
        if isOrderedByUser { return nil }
        let node = timeout.node
        let end = move(of: timeout) - 1
        let (reset, followed) = lastReset(before: timeout)
        // After a slow write, a node handles all of its queued messages and ticks at once.
        let isResetInSameStep = move(of: reset) > end
        if isResetInSameStep { return Reason(sentence: say("why.reason.backlog", "node" => node)) }
        let world = world(after: end)
        // A node that followed nobody was waiting for the outcome of an election.
        if followed == nil,
            let reason = missingPromotion(awaitedBy: node, in: world)
                ?? failedElection(at: node, since: reset.step, upTo: end)
        {
            return reason
        }
        let missingPreVotes =
            world.state(of: node).role == .preCandidate
            ? missingVotes(of: node, since: reset, end) : []
        let reason: Reason?
        if let leader = followed ?? world.currentLeader, leader != node {
            reason =
                LeaderSilence(
                    of: leader, wasFollowed: followed != nil, from: reset, to: timeout, self
                ).reason
        } else {
            reason = absenceOfLeader(at: node, since: reset, upTo: end, missingPreVotes)
        }
        guard let reason, !missingPreVotes.isEmpty else { return reason }
        return Reason(
            sentence: reason.sentence + " " + say("why.reason.preVoteFailed", "node" => node),
            event: reason.event, others: reason.others + missingPreVotes.map { $0.event })
    }

    /// Points out that attached code has not made the node, or the one it voted for, the leader.
    private func missingPromotion(awaitedBy node: NodeID, in world: Simulation) -> Reason? {
        let candidates = [node, world.state(of: node).vote ?? node]
        guard let winner = candidates.first(where: { $0 != .none && world.isUnpromoted($0) }),
            let term = world.state(of: winner).term
        else { return nil }
        return Reason(sentence: say("why.reason.notPromoted", "node" => winner, "term" => term))
    }

    /// Why there was no leader to reset a node's timer.
    private func absenceOfLeader(
        at node: NodeID, since reset: Event, upTo end: Int,
        _ missingPreVotes: [(node: NodeID, event: Event)]
    ) -> Reason? {
        let world = world(after: end)
        // The cause that is nearest to this node comes first.
        let cause =
            decisive(missingPreVotes, in: world.quorum(of: node))
            ?? disruption(of: node, since: reset.step, upTo: end)
            ?? history.lastEvent(upTo: end) { endsLeadership(of: $0.node, $0) }?.event
        if let cause { return Reason(sentence: say("why.reason.leaderless"), event: cause) }
        // A simulated timeout names its last reset as its cause, which says this already.
        let isFirstTimeout = reset.number == 0 || reset.kind == .observed(.started)
        guard isFirstTimeout, !world.state(of: node).isSimulated else { return nil }
        return Reason(sentence: say("why.reason.neverHeard", "node" => node))
    }

    /// The start of the election whose term a node has adopted since a step, if nobody won it.
    func disruption(of node: NodeID, since step: Int, upTo end: Int) -> Event? {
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
        return moments.contains { world(after: $0 - 1).currentLeader != nil } ? start.event : nil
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
        let failures = missingVotes(of: candidate, since: start.event, end)
        // The candidate may also have crashed, or have won and failed to reach the node.
        let interruption = last(after: start.event, end) { event in
            if let lost = event.lostMessage, (lost.from, lost.to) == (candidate, node) {
                return lost.kind.isFromLeader
            }
            return event.node == candidate && event.stops
        }
        let (sentence, cause) = (
            say("why.reason.noLeader", "node" => node, "term" => term),
            decisive(failures, in: world.quorum(of: candidate))
        )
        let isSlow =
            cause == nil && interruption == nil
            && world.network.flights.contains {
                $0.message.kind.isAboutVotes && $0.message.term == term
                    && ($0.message.kind.isResponse ? $0.message.to : $0.message.from) == candidate
            }
        let notes: [String?] = [
            sentence, isSlow ? say("why.reason.stillInFlight") : nil,
            SlowVotes(in: world)?.explanation(l10n),
        ]
        return Reason(
            sentence: notes.compactMap { $0 }.joined(separator: " "),
            event: cause ?? interruption,
            others: cause == nil ? [] : failures.map { $0.event })
    }

    /// What has kept each vote from a candidate since an event: the start of its campaign, or a
    /// later reset of its timer, which need not be an event at that node.
    func missingVotes(of candidate: NodeID, since start: Event, _ end: Int) -> [(
        node: NodeID, event: Event
    )] {
        let world = world(after: end)
        let granted = world.votes(for: candidate)?.granted ?? []
        return world.quorum(of: candidate).voters.compactMap { voter in
            let isSilent = world.node(voter)?.isFrozen == true && !granted.contains(voter)
            let failure = last(after: start, end) {
                $0.withholds(voter, from: candidate) && !isStale($0, since: start)
            }
            return (failure ?? (isSilent ? stop(of: voter, upTo: end) : nil)).map { (voter, $0) }
        }
    }

    /// Whether a refusal or a loss belongs to an earlier campaign than the one that `start` began.
    private func isStale(_ event: Event, since start: Event) -> Bool {
        guard let term = start.roleChange?.term else { return false }
        if let answer = event.voteAnswer { return answer.refusal != nil && answer.term < term }
        guard let lost = event.lostMessage else { return false }
        let flight: Flight? = world(after: move(of: event) - 1).network.flight(lost.number)
        return flight.map { $0.message.term > 0 && $0.message.term < term } ?? false
    }

    func endsLeadership(of node: NodeID, _ event: Event) -> Bool {
        event.node == node && event.stops
            && world(after: move(of: event) - 1).leadership(of: node) != nil
    }
}
