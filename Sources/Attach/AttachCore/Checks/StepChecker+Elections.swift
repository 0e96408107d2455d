import LogChecker
import LogEvents
import RaftCore

/// Checks on terms, votes and leaders.
///
/// Only replies count as votes, because many correct implementations also set votedFor to the
/// leader. A candidate's vote for itself binds it once it wins with that vote. Until then, nobody
/// else relies on it.
extension StepChecker {
    /// The time between two heartbeats in MIT's lab.
    private static let ticksToStepDown = 4

    /// A reply that granted a vote, or may have.
    struct Grant {
        let voter: NodeID
        /// The term of the vote; nil if the reply does not show it.
        let term: Int?
        /// The candidate's term when the reply arrived; nil if it was busy.
        let receivedIn: Int?
        /// Whether the reply may instead be a refusal, or a vote of another term.
        let isAmbiguous: Bool
    }

    mutating func checkTerm(_ transition: Transition, _ new: ReportedState) {
        guard let old = transition.old, new.term <= old.term else { return }
        let node = transition.node
        guard new.term < old.term else {
            if old.role == .leader, new.role != .leader { checkStepDown(transition, in: new.term) }
            let hadVote = old.vote.map { $0 != .none } ?? false
            if transition.isRestart, hadVote, new.vote == NodeID.none {
                self[node].lostVoteTerm = new.term
            }
            return
        }
        self[node].ownVoteTerm = nil
        // It may campaign in the same term again, and a vote doesn't show which log it was for.
        for key in candidacies.keys where key.node == node && key.term > new.term {
            candidacies[key] = LoggedPosition(index: 0, term: nil)
        }
        if !transition.isRestart {
            report(.term(.decreased(from: old.term, to: new.term)), by: node)
        } else if new.term < self[node].promisedTerm {
            report(.term(.forgotten(from: self[node].promisedTerm, to: new.term)), by: node)
        } else if new.term < self[node].campaignTerm {
            let violation = AttachViolation.campaignNotSaved(
                term: self[node].campaignTerm, restored: new.term)
            report(violation, by: node, isWarning: true)
            self[node].campaignTerm = new.term
        }
    }

    /// Checks a leader that has stepped down without learning of a later term.
    private mutating func checkStepDown(_ transition: Transition, in term: Int) {
        guard transition.isExact, let flight = transition.step.delivered,
            [.append, .heartbeat, .snapshot, .vote].contains(flight.message.kind),
            let theirs = flight.message.term, theirs > 0, theirs < term
        else { return }
        report(
            .yieldedToOldTerm(flight.message.kind, from: flight.from, theirs: theirs, own: term),
            by: transition.node)
    }

    /// Checks that a candidate steps down when it gets a request from the leader of its term.
    mutating func checkCandidate(_ transition: Transition) {
        let node = transition.node
        guard let state = transition.new, state.role == .candidate,
            transition.old?.role == .candidate, transition.isExact, !self[node].timer.isPaused,
            let request = transition.step.delivered, request.message.term == state.term,
            leaders[state.term] == request.from,
            [.append, .heartbeat].contains(request.message.kind)
        else { return }
        let isAccepted = transition.step.sent.contains {
            $0.to == request.from && $0.message.isSuccess ?? ($0.message.kind == .heartbeatReply)
        }
        let isIgnored: Bool = request.message.kind == .heartbeat && transition.step.sent.isEmpty
        guard isAccepted || isIgnored else { return }
        if self[node].heardAsCandidate?.term != state.term {
            self[node].heardAsCandidate = (state.term, 0)
        }
        // The handler of a call may leave the change of role to a goroutine that polls.
        let waited = self[node].heardAsCandidate?.ticks ?? 0
        guard request.message.call == nil || waited >= Self.ticksToStepDown else { return }
        let violation = AttachViolation.stayedCandidate(
            request.message.kind, leader: request.from, term: state.term)
        report(violation, by: node, isWarning: true)
    }

    /// Remembers a message that may count as a vote. One of an unknown kind may, too.
    mutating func receive(_ flight: MessageInFlight) {
        if flight.message.kind == .voteReply, let term = flight.message.term {
            acknowledgeCommonEntries(of: flight.from, with: flight.to, in: term)
        }
        switch flight.message.kind {
        case .voteReply where flight.message.isSuccess != false:
            if flight.possibleTerms.isEmpty { receiveGrant(flight, in: flight.voteTerm) }
            for term in flight.possibleTerms { receiveGrant(flight, in: term) }
        case .other: receiveGrant(flight, in: nil)
        default: break
        }
    }

    private mutating func receiveGrant(_ flight: MessageInFlight, in term: Int?) {
        let receivedIn = self[flight.to].isBusy ? nil : self[flight.to].state?.term
        self[flight.to].grants.append(
            Grant(
                voter: flight.from, term: term, receivedIn: receivedIn,
                isAmbiguous: !flight.possibleTerms.isEmpty || flight.message.isSuccess == nil))
        guard let election = term ?? receivedIn else {
            return self[flight.to].hasUndatedGrant = true
        }
        if voters(for: flight.to, in: election).union([flight.to]).count >= majority {
            winners.insert(NodeTerm(node: flight.to, term: election))
        }
    }

    /// The nodes whose replies may have granted a candidate their vote in a term.
    private func voters(for candidate: NodeID, in term: Int) -> NodeSet {
        NodeSet(self[candidate].grants.lazy.filter { $0.term ?? term == term }.map(\.voter))
    }

    mutating func forgetGrants(of node: NodeID, before term: Int) {
        self[node].grants.removeAll { max($0.term ?? 0, $0.receivedIn ?? .max) < term }
    }

    mutating func checkSent(_ flight: MessageInFlight, _ transition: Transition) {
        let node = transition.node
        switch flight.message.kind {
        case .vote:
            guard let term = flight.message.term, term > 0 else { return }
            checkRequest(flight.message, in: term, transition)
        case .voteReply where flight.message.isSuccess == true:
            if let term = flight.voteTerm { checkGrant(to: flight.to, in: term, transition) }
        case .appendReply where flight.message.isSuccess == true:
            guard let term = flight.requestTerm, term == transition.new?.term else { return }
            self[node].promisedTerm = max(self[node].promisedTerm, term)
        default: break
        }
    }

    private mutating func checkRequest(
        _ request: NodeMessage, in term: Int, _ transition: Transition
    ) {
        let node = transition.node
        let key = NodeTerm(node: node, term: term)
        // A late request may describe a longer log than the first one did.
        if let first = candidacies[key],
            self[node].isBusy || lastEntry(transition.new?.log) != first
        {
            candidacies[key] = LoggedPosition(index: 0, term: nil)
        }
        // A request for a term that the node has not reached is a pre-vote.
        guard let new = transition.new, !self[node].isBusy, term == new.term, new.role != .leader
        else { return }
        self[node].campaignTerm = max(self[node].campaignTerm, term)
        if new.vote == node, new.role == .candidate {
            self[node].ownVoteTerm = term
            if votes[key] != nil { recordVote(of: node, for: node, in: term) }
        }
        guard transition.isExact, candidacies[key] == nil, let last = lastEntry(new.log) else {
            return
        }
        candidacies[key] = last
        // An empty log has no last term. Solutions give their placeholder entry any term they like.
        let misstatesTerm: Bool = last.index > 0 && request.logTerm.differs(from: last.term)
        if new.role == .candidate, let index = request.index, index != last.index || misstatesTerm {
            let stated = LoggedPosition(
                index: request.signed.index ?? index, term: request.signed.logTerm)
            report(.misstatedLog(stated: stated, actual: last), by: node, isWarning: true)
        }
    }

    private mutating func checkGrant(to candidate: NodeID, in term: Int, _ transition: Transition) {
        let node = transition.node
        let isFirst = votes[NodeTerm(node: node, term: term)] == nil
        // Otherwise the reply may have been decided long before it was sent.
        let isImmediate =
            transition.isExact && transition.step.delivered?.from == candidate
            && transition.step.delivered?.message.kind == .vote
        if isImmediate, isFirst, let own = transition.old?.term, term < own {
            report(
                .vote(.inOldTerm(candidate: candidate.arrayIndex, asked: term, own: own)), by: node)
        }
        recordVote(of: node, for: candidate, in: term)
        guard isFirst, isImmediate, let own = lastEntry(transition.old?.log),
            let theirs = candidacies[NodeTerm(node: candidate, term: term)],
            let ownTerm = own.term, let theirTerm = theirs.term,
            // With an entry of this term, the election is already decided.
            ownTerm < term, (theirTerm, theirs.index) < (ownTerm, own.index)
        else { return }
        // The voter can only go by what the request says.
        if let request = transition.step.delivered?.message, let logTerm = request.logTerm,
            case let index = request.index ?? theirs.index,
            (logTerm, index) != (theirTerm, theirs.index),
            (logTerm, index) >= (ownTerm, own.index)
        {
            let stated = LoggedPosition(
                index: request.signed.index ?? index, term: request.signed.logTerm)
            return report(.misstatedLog(stated: stated, actual: theirs), by: candidate)
        }
        let violation = VoteViolation.forOlderLog(
            candidate: candidate.arrayIndex, term: term, theirs: theirs, own: own)
        report(.vote(violation), by: node)
    }

    private mutating func recordVote(of voter: NodeID, for candidate: NodeID, in term: Int) {
        self[voter].promisedTerm = max(self[voter].promisedTerm, term)
        let key = NodeTerm(node: voter, term: term)
        let binding = votes[key]
        if binding == nil { votes[key] = candidate }
        guard let first = binding ?? (self[voter].ownVoteTerm == term ? voter : nil),
            first != candidate
        else { return }
        // The second vote elects nobody who would not lead without it.
        let isHarmless = binding == nil || leaders[term] == candidate && candidate != voter
        let violation = VoteViolation.twice(
            term: term, first: first.arrayIndex, second: candidate.arrayIndex)
        report(
            .vote(violation), by: voter, isWarning: isHarmless && self[voter].lostVoteTerm != term)
    }

    mutating func checkLeader(_ transition: Transition, _ state: ReportedState) {
        let (node, term) = (transition.node, state.term)
        let other = leaders.updateValue(node, forKey: term)
        guard other != node else { return }
        winners.insert(NodeTerm(node: node, term: term))
        let grants = self[node].grants
        let others = voters(for: node, in: term).subtracting([node])
        let voters = others.union([node])
        if others.count == majority - 1 { recordVote(of: node, for: node, in: term) }
        if voters.count < majority {
            if let old = transition.old, old.role == .leader, old.term < term, transition.isExact,
                !transition.isRestart
            {
                report(.keptLeading(from: old.term, to: term), by: node)
            } else if let stale = grants.last(where: { !voters.contains($0.voter) }),
                let old = stale.term, !stale.isAmbiguous,
                old < term, stale.receivedIn ?? term == term,
                // A busy leader may instead have kept its role.
                transition.old?.role != .leader
            {
                let violation = VoteViolation.countedStaleVote(
                    term: term, voter: stale.voter.arrayIndex, old: old)
                report(.vote(violation), by: node)
            } else {
                let share = VoteShare(count: voters.count, voters: nodes.count)
                report(.vote(.withoutMajority(term: term, share)), by: node)
            }
        }
        if let other { report(.vote(.secondLeader(term: term, other: other.arrayIndex)), by: node) }
        guard let log = state.log else { return }
        for index in committed.indices {
            guard let entry = committed[index], entry.committedIn < term, !entry.isHeld(by: log)
            else { continue }
            return report(
                .log(.leadsWithoutCommitted(index: index, term: entry.term ?? 0)), by: node)
        }
    }

    /// A log's last entry. A compacted entry is committed, so its true term is known.
    private func lastEntry(_ log: ReportedLog?) -> LoggedPosition? {
        log.map { log in
            let term = log.terms.last ?? committed.term(at: log.base)
            return LoggedPosition(index: log.lastIndex, term: term)
        }
    }
}

extension MessageInFlight {
    /// The term of the vote that a reply is about. Some replies carry the voter's previous term.
    var voteTerm: Int? {
        let isOfUnknownRequest = message.reply != nil && requestTerm == nil
        guard possibleTerms.isEmpty, !isOfUnknownRequest else { return nil }
        return (requestTerm ?? message.term).flatMap { $0 > 0 ? $0 : nil }
    }
}
