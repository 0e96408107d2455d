import Localization
import RaftSim

/// Describes one node's decision in a sentence, with the values that it compared.
package struct FactNarrator: Localizing {
    package let l10n: Localizer
    private let node: NodeID

    package init(_ l10n: Localizer, node: NodeID) {
        (self.l10n, self.node) = (l10n, node)
    }

    /// A decision in one sentence, with both values that were compared.
    package func sentence(_ fact: Fact) -> String {
        l10n.renaming(.append, in: sentenceWithPaperNames(fact))
    }

    private func sentenceWithPaperNames(_ fact: Fact) -> String {
        if l10n.source.isAttached, let sentence = attachedSentence(fact) { return sentence }
        switch fact {
        case .election(let election):
            return electionSentence(election)
                ?? EventNarrator(l10n).sentence(fact.descriptor, at: node)
        case .follower(.appendRejected(let previous, let ours, _, let leader)):
            return rejection(of: previous, from: leader, ours: ours)
        case .follower(.appendAccepted(.zero, _, 0, let leader, true)):
            return say("fact.emptyFromStart", "node" => node, "leader" => leader)
        case .follower(.conflictTruncated(let leader, let from, let through, let newTerm)):
            return say(
                "fact.conflictDeleted", count: through - from.index + 1,
                "node" => node, "entries" => l10n.entries(from.index, through), "term" => from.term,
                "leader" => leader, "newTerm" => newTerm)
        case .leader(.acknowledged(let peer, _, let to)):
            return peer == node
                ? say("fact.acknowledgedItself", "node" => node, "to" => to)
                : say("fact.acknowledged", "node" => node, "peer" => peer, "to" => to)
        case .leader(.rejectionTaken(let peer, let rejected, .noHint, let next)):
            return say(
                "fact.steppedBack",
                "node" => node, "peer" => peer, "rejected" => rejected, "next" => next)
        case .leader(.rejectionTaken(let peer, let rejected, let hint, let next)):
            return say(
                "fact.rejectionTaken",
                "node" => node, "peer" => peer, "rejected" => rejected,
                "hint" => conflictHint(at: hint),
                "next" => next)
        case .leader(.progressChanged(let peer, .snapshot, _, _, let next, let reason)):
            return say(
                reason == .snapshotFailed ? "fact.snapshotMissed" : "fact.snapshotOver",
                "node" => node, "peer" => peer, "next" => next)
        case .leadership(.leaderKept(node)): return say("members.leadsItself", "node" => node)
        case .messageIgnored(let kind, let from, let term, let ownTerm, let reason)
        where reason != .staleLeaderTold:
            let why =
                reason == .wrongRole
                ? l10n.roleExcuse(kind, in: ownTerm)
                : say(
                    .member("\(reason)", of: "fact.ignored"),
                    "node" => node, "from" => from, "term" => term, "ownTerm" => ownTerm)
            return say(
                "fact.messageIgnored",
                "node" => node, "from" => from, "kind" => l10n.name(kind), "why" => why)
        default: return EventNarrator(l10n).sentence(fact.descriptor, at: node)
        }
    }

    /// Nil if the usual sentence holds for attached code too.
    private func attachedSentence(_ fact: Fact) -> String? {
        switch fact {
        case .leader(.commitAdvanced(let from, let to, _, let holders)):
            // The code may not report its matchIndex, and then only the copies are known.
            say(
                "live.commitsStored",
                "node" => node, "entries" => l10n.entries(from + 1, to.index),
                "holders" => l10n.names(holders))
        case .snapshot(.snapshotRestored(_, let snapshot, _)):
            // The code may have saved the snapshot in the same step.
            say("live.installs", "node" => node, "index" => snapshot.index)
        default: nil
        }
    }

    /// - Parameter ours: the follower's last index, and its term at prevLogIndex or else 0.
    private func rejection(of previous: Position, from leader: NodeID, ours: Position) -> String {
        let isMissing = ours.index < previous.index
        let differs = ours.term > 0 && ours.term != previous.term
        // Only a bug makes a node reject an entry that it has.
        guard isMissing || differs else {
            return say("fact.appendRejectedAnyway", "node" => node, "leader" => leader)
        }
        let (entry, own) = (l10n.entry(previous), mismatch(ours, at: previous.index))
        if isMissing {
            return say(
                "fact.appendRejectedPlain",
                "node" => node, "leader" => leader, "previous" => entry, "own" => own,
                "index" => previous.index)
        }
        return say(
            "fact.appendRejectedForTerm",
            "node" => node, "leader" => leader, "previous" => entry, "own" => own,
            "index" => previous.index, "term" => ours.term)
    }

    /// What a follower has instead of the entry at prevLogIndex.
    private func mismatch(_ ours: Position, at index: LogIndex) -> String {
        if ours == .zero { return say("breach.logIsEmpty") }
        return ours.term == 0
            ? say("fact.log.short", "index" => ours.index)
            : say("fact.log.differs", "term" => ours.term, "index" => index)
    }

    /// The hint at where two logs may agree; it has no term if that entry is compacted.
    private func conflictHint(at hint: Position) -> String {
        hint.term == 0 && hint.index > 0
            ? say("fact.hintCompacted", "index" => hint.index)
            : say("fact.hint", "place" => l10n.entry(hint))
    }

    /// - Returns: nil if the descriptor's message is enough.
    private func electionSentence(_ fact: ElectionFact) -> String? {
        switch fact {
        case .roleChanged(let change): return roleChange(change)
        case .campaignRefused(let reason):
            return say(.member(reason.description, of: "fact.campaign"), "node" => node)
        case .voteGranted, .voteRefused: return fact.voteAnswer.map(sentence)
        case .voteCounted: return fact.voteCount.map(sentence)
        case .voteIgnored, .timerReset, .quorumChecked, .earlierRequestRejected: return nil
        }
    }

    private func sentence(_ answer: VoteAnswer) -> String {
        let (candidate, term) = (answer.candidate, answer.term)
        let (theirs, ours) = (answer.candidateLast, answer.voterLast)
        guard let reason = answer.refusal else {
            return grant(to: candidate, term, theirs, ours, isPreVote: answer.isPreVote)
        }
        let why =
            reason == .logBehind
            ? EventNarrator(l10n).logComparison(of: theirs, at: candidate, with: ours)
            : say(
                .member("\(reason)", of: "fact.refused"),
                "votedFor" => l10n.name(answer.rival, by: node))
        return say(
            answer.isPreVote ? "fact.preVoteRefused" : "fact.voteRefused",
            "node" => node, "candidate" => candidate, "term" => term, "why" => why)
    }

    private func sentence(_ count: VoteCount) -> String {
        // A denied pre-vote carries the voter's own term, not the one that was asked for.
        let term = count.isPreVote && !count.isGranted ? count.term + 1 : count.term
        let answer = count.isGranted ? say("fact.answer.yes") : say("fact.answer.no")
        let votes: Int = count.grants.count
        guard count.refusals.isEmpty else {
            return say(
                count.isPreVote ? "fact.preVotesForAndAgainst" : "fact.votesForAndAgainst",
                "node" => node, "answer" => answer, "voter" => count.voter, "term" => term,
                "count" => votes, "refusals" => count.refusals.count)
        }
        if count.voter == node, !count.isPreVote {
            return say("fact.ownVoteCounted", count: votes, "node" => node, "term" => term)
        }
        return say(
            count.isPreVote ? "fact.preVoteCounted" : "fact.voteCounted", count: votes,
            "node" => node, "answer" => answer, "voter" => count.voter, "term" => term,
            "grants" => l10n.names(count.grants, most: 9))
    }

    private func grant(
        to candidate: NodeID, _ term: Term, _ theirs: Position, _ ours: Position, isPreVote: Bool
    ) -> String {
        guard theirs != ours else {
            let logs =
                ours == .zero
                ? say("fact.log.bothEmpty")
                : say("fact.log.bothEnd", "logTerm" => ours.term, "last" => ours.index)
            return say(
                isPreVote ? "fact.preVoteGrantedAlike" : "fact.voteGrantedAlike",
                "node" => node, "candidate" => candidate, "term" => term, "logs" => logs)
        }
        return say(
            isPreVote ? "fact.preVoteGranted" : "fact.voteGranted",
            "node" => node, "candidate" => candidate, "term" => term, "theirs" => logEnd(theirs),
            "ours" => logEnd(ours))
    }

    /// Where a log ends, in words.
    private func logEnd(_ position: Position) -> String {
        position == .zero
            ? say("fact.log.empty") : say("fact.log.end", "place" => l10n.entry(position))
    }

    private func roleChange(_ change: RoleChange) -> String {
        let isAsking = change.to == .preCandidate
        let hasLostPreVote = change.from == .preCandidate && change.reason == .voteLost
        // A pre-candidate asks about the term after its own.
        let asked = isAsking || hasLostPreVote ? change.term + 1 : change.term
        let name: String =
            switch change.reason {
            case .electionTimeout where isAsking: "preVoteTimeout"
            case .campaignOrdered where isAsking: "preVoteOrdered"
            case .manualTimeout where isAsking: "preVoteManual"
            case .voteLost where hasLostPreVote: "preVoteLost"
            case .higherTerm where change.isStepDown: "stepsDown"
            case .higherTerm where change.leader != .none: "higherTermLeader"
            default: "\(change.reason)"
            }
        return say(
            .member(name, of: "fact.role"),
            "node" => node, "role" => l10n.name(change.to), "term" => asked,
            "own" => change.oldTerm,
            "cause" => change.cause, "leader" => change.leader)
    }
}

extension Localizer {
    /// Why a node's role has no use for a message.
    func roleExcuse(_ kind: MessageKind, in term: Term) -> String {
        switch (kind, kind.awaitedAs) {
        case (_, .candidate): say("fact.ignored.electionIsOver", "term" => term)
        case (_, .preCandidate): say("fact.ignored.asksNoMore")
        case (_, .leader): say("fact.ignored.doesNotLead", "term" => term)
        case (.timeoutNow, _), (.readIndexResponse, _): say("fact.ignored.isNoFollower")
        default: say("fact.ignored.wrongRole", "ownTerm" => term)
        }
    }
}
