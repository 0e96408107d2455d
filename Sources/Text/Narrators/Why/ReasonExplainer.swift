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
    private static let searchLimit = 5_000

    package init(_ history: History, _ l10n: Localizer) {
        (self.history, self.l10n) = (history, l10n)
    }

    /// - Parameter effect: the event whose cause this one is, if the user came from there.
    /// - Returns: nil if the event's trigger is also its reason.
    package func reason(for event: Event, leadingTo effect: Event? = nil) -> Reason? {
        guard history.world.source != .log else { return nil }
        // Whichever message completed the majority, the chain of a commit is about its entry.
        if case .fact(.leader(.commitAdvanced(_, let entry, _, _)))? = effect?.kind {
            return creation(of: entry, before: event)
        }
        return forgottenVote(event) ?? refusal(event) ?? loss(event) ?? replication(event)
            ?? silence(before: event)
    }

    private var finder: CauseFinder { CauseFinder { history.event(numbered: $0)?.event } }

    private func refusal(_ event: Event) -> Reason? {
        switch event.kind {
        case .fact(.election(.voteRefused(let theirs, _, _, let candidate, _, .logBehind, _))):
            // The candidate may have received the entry since it asked.
            let asked = finder.cause(of: event).sent ?? event
            guard let log = log(at: event) else { return nil }
            let index = (log.base.index..<log.lastIndex).partitioningIndex {
                (log.term(at: $0) ?? 0, $0) > (theirs.term, theirs.index)
            }
            return reason(why: candidate, lacks: index, of: log, at: asked)
        case .fact(.follower(.appendRejected(let previous, _, _, let leader))):
            guard let ours = log(at: event), let theirs = log(of: leader, at: event),
                theirs.matches(previous)
            else { return nil }
            // An older gap in the log only matters if nothing kept this very entry away.
            let direct = reason(why: event.node, lacks: previous.index, of: theirs, at: event)
            if direct?.event != nil { return direct }
            let index = (theirs.base.index..<previous.index).partitioningIndex {
                $0 > ours.base.index && ours.term(at: $0) != theirs.term(at: $0)
            }
            return reason(why: event.node, lacks: index, of: theirs, at: event)
        case .fact(.election(.voteRefused(_, _, let term, _, _, .alreadyVoted, false))):
            return reason(say("why.reason.voted", ["node": event.node]), for: event) {
                $0.castsVote(at: event.node, in: term)
            }
        case .fact(.election(.voteRefused(_, _, let term, _, _, .knowsLeader, false))):
            return reason(say("why.reason.knowsLeader", ["node": event.node]), for: event) {
                $0.roleChange.map { $0.to == .leader && $0.term == term } == true
            }
        case .fact(.election(.voteRefused(_, _, _, _, _, .staleTerm, _))),
            .fact(.messageIgnored(_, _, _, _, .staleTerm)),
            .fact(.messageIgnored(_, _, _, _, .staleLeaderTold)):
            return reason(say("why.reason.laterTerm", ["node": event.node]), for: event) {
                $0.node == event.node && $0.raisesTerm
            }
        case .termLost(let term, let tally):
            // The last vote to go missing decides nothing if no candidate could have won anyway.
            let (end, candidates) = (move(of: event), tally.results.map(\.candidate))
            guard !candidates.contains(where: world(after: end).reachesMajority),
                let start = history.lastEvent(
                    upTo: end, where: { $0.castsVote(at: candidates[0], in: term) }),
                let cause = decisive(missingVotes(since: start.event, end), in: world(after: end))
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
        let sentence = say("why.reason.forgotVote", ["node": node, "step": first.event.step])
        return loss.map { Reason(sentence: sentence, event: $0) }
    }

    private func loss(_ event: Event) -> Reason? {
        guard case .network(.lost(_, _, let from, let to, let loss)) = event.kind else {
            return nil
        }
        let end = move(of: event)
        switch loss {
        case .chance, .damaged:
            func rate(after move: Int) -> Int {
                let world = world(after: move)
                let (link, all) = (world.network[from, to].faults, world.options)
                return loss == .chance ? link.loss ?? all.loss : link.corrupt ?? all.corrupt
            }
            let setting = history.lastEvent(upTo: end) {
                $0.kind.changesSettings && rate(after: move(of: $0)) > rate(after: move(of: $0) - 1)
            }
            return Reason(sentence: say("why.reason.chance"), event: setting?.event)
        case .receiverDown where event.cause == 0:
            return Reason(
                sentence: say("why.reason.down", ["node": to]), event: stop(of: to, upTo: end))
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
                return Reason(sentence: say("why.reason.downBefore", ["node": to]), event: crash)
            }
            guard partition != nil || !isUp else { return nil }
            let sentence =
                isUp
                ? say("why.reason.stillCut", ["step": cut.step])
                : say("why.reason.alsoDown", ["node": to])
            return Reason(sentence: sentence, event: partition ?? cut)
        case .dropped:
            let isOrdered = history.command(ofStep: event.step)?.text.hasPrefix("drop") ?? true
            return Reason(sentence: say(isOrdered ? "why.reason.dropped" : "why.reason.overdue"))
        default: return nil
        }
    }

    /// A heartbeat often triggers these events, and its own chain would lead to the last election.
    private func replication(_ event: Event) -> Reason? {
        switch event.kind {
        case .fact(.snapshot(.snapshotChosen(let peer, _, let next, let compacted))),
            .fact(.snapshot(.snapshotUnavailable(let peer, let next, let compacted))):
            return next <= compacted ? reason(why: peer, needs: compacted, at: event) : nil
        case .network(.sent(_, .snapshot, let peer)) where history.world.source.isAttached:
            return log(at: event).flatMap { reason(why: peer, needs: $0.base.index, at: event) }
        case .fact(.leader(.commitAdvanced(_, let entry, let term, _)))
        where entry.term == term && history.world.source.isAttached:
            return delay(ofCommitting: entry.index, at: event)
        case .fact(.follower(.conflictTruncated(let leader, let entry, _, _))):
            return reason(why: leader, lacks: entry, at: event)
        case .fact(.follower(.appendAccepted(_, let last, 1..., _, _))):
            return creation(of: last, before: event)
        case .fact(.follower(.commitLearned(_, let index, _, _, _, _))):
            guard finder.cause(of: event).event?.commits(index) != true else { return nil }
            return reason(say("why.reason.committed", ["index": index]), for: event) {
                $0.commits(index)
            }
        case .timer(.heartbeatDue) where event.cause == 0:
            return reason(say("why.reason.leads", ["node": event.node]), for: event) {
                $0.node == event.node && $0.roleChange?.to == .leader
            }
        default: return nil
        }
    }

    /// Points out that the user's code commits an entry later than a majority has acknowledged it.
    private func delay(ofCommitting index: LogIndex, at commit: Event) -> Reason? {
        let isAcknowledged = { (world: Simulation) -> Bool in
            world.acknowledgers(of: index, at: commit.node).map { world.quorum.isReached(by: $0) }
                == true
        }
        let end = move(of: commit)
        guard isAcknowledged(world(after: end - 1)),
            let first = history.lastMove(
                of: history.current, before: end, where: { world, _ in isAcknowledged(world) }),
            let reply = history.lastEvent(upTo: first, where: { $0.kind.isFact })?.event
        else { return nil }
        let sentence = say("why.reason.lateCommit", ["index": index, "step": reply.step])
        return Reason(sentence: sentence, event: reply)
    }

    /// What keeps a node's entry from a majority; nil if only time is missing.
    package func reason(whyUncommitted index: LogIndex, on node: NodeID) -> Reason? {
        let world = history.world
        guard world.states.allSatisfy({ $0.log != nil }),
            let term = world.node(node).map(NodeState.init)?.log?.term(at: index)
        else { return nil }
        let entry = Position(index: index, term: term)
        let obstacles = world.quorum.voters.filter { !world.has(entry, at: $0) }.compactMap { id in
            obstacle(between: entry, and: id, upTo: history.moves).map { (node: id, event: $0) }
        }
        let nodes = l10n.series(NodeSet(obstacles.map { $0.node }))
        let sentence = say("why.reason.noMajority", ["index": index, "nodes": nodes])
        return decisive(obstacles, in: world).map { Reason(sentence: sentence, event: $0) }
    }

    /// The obstacle that left too few voters for a majority; nil if enough are left.
    private func decisive(_ obstacles: [(node: NodeID, event: Event)], in world: Simulation)
        -> Event?
    {
        var reachable = world.quorum.voters
        for (id, event) in obstacles.sorted(by: { $0.event.onset < $1.event.onset }) {
            reachable.remove(id)
            if !world.quorum.isReached(by: reachable) { return event }
        }
        return nil
    }

    private func reason(_ text: String, for event: Event, _ matches: (Event) -> Bool) -> Reason? {
        history.lastEvent(upTo: move(of: event)) { $0.number < event.number && matches($0) }
            .map { Reason(sentence: text, event: $0.event) }
    }

    // MARK: Missing entries

    private func reason(why node: NodeID, lacks index: LogIndex, of log: EntryLog, at event: Event)
        -> Reason?
    {
        log.term(at: index).map {
            reason(why: node, lacks: Position(index: index, term: $0), at: event)
        }
    }

    private func reason(why node: NodeID, lacks entry: Position, at event: Event) -> Reason {
        let found = obstacle(between: entry, and: node, upTo: move(of: event) - 1)
        let isForgotten = found?.kind == .observed(.started)
        return Reason(
            sentence: say(
                found == nil
                    ? "why.reason.notYet"
                    : isForgotten ? "why.reason.notRestored" : "why.reason.lacks",
                ["node": node, "index": entry.index, "term": entry.term]), event: found)
    }

    /// Why a follower needs a snapshot of the entries that its leader has compacted.
    private func reason(why node: NodeID, needs compacted: LogIndex, at event: Event) -> Reason? {
        guard let term = log(at: event)?.term(at: compacted), term > 0 else { return nil }
        let (entry, end) = (Position(index: compacted, term: term), move(of: event))
        guard world(after: end).has(entry, at: node) else {
            return reason(why: node, lacks: entry, at: event)
        }
        let loss = origin(of: entry, upTo: end).flatMap { origin in
            last(after: origin.event, end) {
                guard case .network(.lost(_, _, node, event.node, _)) = $0.kind else {
                    return false
                }
                return true
            }
        }
        let sentence = say(
            "why.reason.unacknowledged", ["node": node, "index": compacted, "leader": event.node])
        return Reason(sentence: sentence, event: loss)
    }

    /// Leads to where an entry was created; nil if the event's trigger leads there anyway.
    private func creation(of entry: Position, before event: Event) -> Reason? {
        let trigger = finder.cause(of: event).event
        guard trigger?.creates(entry) != true,
            let origin = origin(of: entry, upTo: move(of: event))?.event, origin.step < event.step,
            origin.step != trigger?.step || history.world.access != nil
        else { return nil }
        let sentence = say("why.reason.created", ["leader": origin.node, "index": entry.index])
        return Reason(sentence: sentence, event: origin)
    }

    /// The event that kept an entry from a node's log, or removed it; nil if there is none.
    private func obstacle(between entry: Position, and node: NodeID, upTo end: Int) -> Event? {
        guard let origin = origin(of: entry, upTo: end) else { return nil }
        let leader = origin.event.node
        func last(_ matches: (Event) -> Bool) -> Event? {
            self.last(after: origin.event, end, matches)
        }
        if let removal = last({ $0.node == node && removes(entry, $0) }) { return removal }
        var (moves, failure) = (origin.moves - 1, Event?.none)
        history.forEachMove(of: history.current, from: moves) { events in
            moves += 1
            failure = events.first {
                $0.number > origin.event.number && fails(toBring: entry, to: node, $0, in: moves)
            }
            return failure == nil && moves < min(end, origin.moves + Self.searchLimit)
        }
        if let failure {
            return failure.kind == .order(.thawed) ? stop(of: node, upTo: moves) : failure
        }
        let world = world(after: end)
        let isRunning = world.node(node)?.isRunning == true
        let flight = world.network.flights.first {
            $0.message.to == node && $0.message.carries(entry)
        }
        if let flight, isRunning { return last { $0.postpones == flight.number } }
        // Nothing was sent, so the oldest of the reasons for that decides.
        let stop = isRunning ? nil : stop(of: node, upTo: end)
        let cut = cut(from: leader, to: node, upTo: end)
        return [stop, cut, last { endsLeadership(of: leader, $0) }].compactMap { $0 }
            .min { $0.number < $1.number }
    }

    /// The event in which a leader created an entry.
    private func origin(of entry: Position, upTo end: Int) -> History.FoundEvent? {
        guard history.world.source.isAttached else {
            return history.lastEvent(upTo: end) { $0.creates(entry) }
        }
        // Attached code reports only its logs, so take the step in which the entry appeared.
        let moves = history.lastMove(of: history.current, before: end + 1) { world, _ in
            world.nodes.contains { world.has(entry, at: $0.id) }
        }
        return moves.flatMap {
            history.lastEvent(upTo: $0) {
                if case .observed(.noted) = $0.kind { false } else { $0.kind.isFact }
            }
        }
    }

    private func removes(_ entry: Position, _ event: Event) -> Bool {
        if case .cluster(.added) = event.kind { return true }
        let truncates =
            if case .fact(.follower(.conflictTruncated)) = event.kind { true } else { false }
        guard truncates || event.mayLoseState else { return false }
        let moves = move(of: event)
        return world(after: moves - 1).has(entry, at: event.node)
            && !world(after: moves).has(entry, at: event.node)
    }

    /// Whether a leader that has the entry fails to get through to the node in this event.
    private func fails(toBring entry: Position, to node: NodeID, _ event: Event, in move: Int)
        -> Bool
    {
        switch event.kind {
        case .network(.lost(let id, let kind, let from, node, let loss)) where kind.isFromLeader:
            // A cut link or a crashed receiver stops every message; other losses hit only one.
            guard loss == .linkCut || loss == .receiverDown else {
                guard kind != .heartbeat else { return false }
                let message = world(after: move - 1).network.flight(id)?.message
                return message?.covers(entry) == true
            }
            return world(after: move).has(entry, at: from)
        case .order(.thawed) where event.node == node:
            return world(after: move - 1).network.flights.contains {
                $0.isWaiting && $0.message.to == node && $0.message.kind.isFromLeader
            }
        case .fact(.messageIgnored(let kind, let from, _, _, _)) where kind.isFromLeader:
            return event.node == node && world(after: move).has(entry, at: from)
        case .fact(.follower(.appendRejected(_, _, _, let from))):
            return event.node == node && world(after: move).has(entry, at: from)
        default: return false
        }
    }

    // MARK: Election timeouts

    /// Why a follower stopped hearing from its leader; nil for any other event or timeout.
    private func silence(before timeout: Event) -> Reason? {
        guard timeout.kind.isElectionTimeout,
            history.command(ofStep: timeout.step)?.text.hasPrefix("timeout") != true
        else { return nil }
        let (end, node) = (move(of: timeout) - 1, timeout.node)
        let (reset, known) = lastReset(before: timeout)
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
    private func silence(of leader: NodeID, isKnown: Bool, from reset: Event, to timeout: Event)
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
    private func missingVotes(since start: Event, _ end: Int) -> [(node: NodeID, event: Event)] {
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

    private func endsLeadership(of node: NodeID, _ event: Event) -> Bool {
        event.node == node && event.stops
            && world(after: move(of: event) - 1).node(node).map(NodeState.init)?.role == .leader
    }

    // MARK: Looking back

    private func last(after first: Event, _ end: Int, _ matches: (Event) -> Bool) -> Event? {
        let found = history.lastEvent(upTo: end) { $0.number <= first.number || matches($0) }?.event
        return found.flatMap { $0.number > first.number ? $0 : nil }
    }

    private func stop(of node: NodeID, upTo end: Int) -> Event? {
        history.lastEvent(upTo: end) { $0.node == node && $0.stops }?.event
    }

    /// The event that cut a link; nil if the link is not cut.
    private func cut(from: NodeID, to: NodeID, upTo end: Int) -> Event? {
        guard world(after: end).network[from, to].isCut else { return nil }
        let change = Event.Kind.network(.linkChanged(from: from, to: to, isCut: true))
        return history.lastEvent(upTo: end) { $0.kind == change }?.event
    }

    private func move(of event: Event) -> Int { history.event(numbered: event.number)?.moves ?? 0 }

    private func world(after moves: Int) -> Simulation {
        history.world(at: Place(branch: history.current, moves: moves)) ?? history.world
    }

    /// The log of a node, by default the event's, right after an event.
    private func log(of node: NodeID? = nil, at event: Event) -> EntryLog? {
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
                ["step": $0.step, "event": EventNarrator(l10n).sentence($0.kind, at: $0.node)])
        }
        let cause = WhyExplainer(l10n).cause(WhyCause(kind: .earlier, event: event))
        return ([sentence, cause] + rest).joined(separator: " ")
    }
}

extension History {
    /// The command that attached code was running at a step, and the step at which it began.
    package func command(ofStep step: Int) -> (text: Substring, step: Int)? {
        for step in stride(from: step, to: 0, by: -1) {
            guard world.logLine(ofStep: step) != nil else { break }
            for part in branch.attachedParts(ofStep: step) {
                switch part {
                case .action(let text), .advance(let text): return (text[...], step)
                default: break
                }
            }
        }
        return nil
    }
}

extension Simulation {
    fileprivate func has(_ entry: Position, at id: NodeID) -> Bool {
        guard let log = node(id).map(NodeState.init)?.log else { return false }
        return log.matches(entry) || entry.index < log.base.index && fate(of: entry).isCommitted
    }
}

extension Event {
    package var roleChange: RoleChange? {
        if case .fact(.election(.roleChanged(let change))) = kind { change } else { nil }
    }

    fileprivate var raisesTerm: Bool { roleChange.map { $0.term > $0.oldTerm } == true }

    fileprivate var mayLoseState: Bool {
        switch kind {
        case .cluster(.wiped), .order(.crashed), .observed(.started): true
        default: false
        }
    }

    /// Whether the node crashes, freezes or steps down.
    fileprivate var stops: Bool {
        if case .order(.crashed) = kind { return true }
        return kind == .order(.frozen) || kind == .observed(.killed)
            || roleChange?.isStepDown == true
    }

    /// The number of the cut or crash that lost a message; otherwise the event's own number.
    fileprivate var onset: Int {
        guard case .network(.lost(_, _, _, _, let loss)) = kind, cause > 0 else { return number }
        return loss == .linkCut || loss == .receiverDown ? cause : number
    }

    /// Whether a voter refuses or ignores a candidate, or the request or the reply is lost.
    fileprivate func withholds(_ voter: NodeID, from candidate: NodeID) -> Bool {
        switch kind {
        case .network(.lost(_, let kind, let from, let to, _)) where kind.isAboutVotes:
            return (kind.isResponse ? (to, from) : (from, to)) == (candidate, voter)
        case .fact(.election(.voteRefused(_, _, _, candidate, _, _, _))),
            .fact(.election(.voteIgnored(candidate, _, _, _, _))):
            return node == voter
        default: return false
        }
    }

    /// The message that is held or delayed.
    fileprivate var postpones: Int? {
        switch kind {
        case .network(.held(let number)), .network(.delayed(let number, _)): number
        default: nil
        }
    }

    package func creates(_ entry: Position) -> Bool {
        guard case .fact(.leader(.proposalAppended(let first, let count))) = kind else {
            return false
        }
        return first.term == entry.term && (first.index..<first.index + count).contains(entry.index)
    }

    package func commits(_ index: LogIndex) -> Bool {
        guard case .fact(.leader(.commitAdvanced(let from, let to, _, _))) = kind else {
            return false
        }
        return from < index && index <= to.index
    }

    fileprivate var mayResetTimer: Bool {
        switch kind {
        case .network(.delivered(_, let kind, _)): kind.isFromLeader
        case .fact(.election(.voteGranted)), .timer(.electionTimedOut), .observed(.started): true
        // If a node's log is unknown, this is the only report of its vote.
        case .observed(.voted): true
        default: roleChange.map { $0.isStepDown && $0.leader == .none } == true
        }
    }

    package func castsVote(at voter: NodeID, in term: Term) -> Bool {
        if case .fact(.election(.voteGranted(_, _, term, _, false))) = kind { return node == voter }
        if case .observed(.voted(_, term)) = kind { return node == voter }
        return node == voter && roleChange.map { $0.to == .candidate && $0.term == term } == true
    }
}
