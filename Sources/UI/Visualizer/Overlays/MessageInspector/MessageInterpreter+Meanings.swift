import Narrators
import RaftSim

/// What the receiver does with each field.
extension MessageInterpreter {
    var termMeaning: String {
        let own = raft?.term
        let isPromise = message.kind == .preVoteResponse && !message.reject
        if message.kind == .preVote || (isPromise && message.term > own ?? 0) {
            return say("inspect.theTermItWould")
        }
        guard let own else { return say("inspect.higherTermIsTaken") }
        if message.term > own {
            return say("inspect.isInTermIt", ["id": id, "own": own, "term": message.term])
        }
        return message.term == own
            ? say("inspect.isInTheSame", ["id": id])
            : say("inspect.isInTermThe", ["id": id, "own": own])
    }

    var indexMeaning: String {
        switch message.kind.indexMeaning {
        case .last:
            guard let raft else { return say("inspect.howFarTheCandidates") }
            let own = raft.log.entries.last
            return message.position.isUpToDate(with: own)
                ? say("inspect.howFarTheCandidatesLog", ["id": id, "own": logEnd(own)])
                : say("inspect.howFarTheCandidatesLogGoes", ["id": id, "own": logEnd(own)])
        case .answered:
            if message.reject { return say("inspect.thePlaceAtWhich", ["from": message.from]) }
            guard let peer = raft?.progress(of: message.from) else {
                return say("inspect.holdsEverythingUpTo", ["from": message.from])
            }
            return say(
                "inspect.holdsEverythingUpToHere",
                ["from": message.from, "id": id, "match": peer.match])
        case .previous:
            return message.index == 0
                ? say("inspect.theEntriesBeginWith")
                : say("inspect.theEntriesComeBehind") + previousEntryCheck
        case .readable: return say("inspect.readsOnceApplied", ["id": id])
        case .none: return ""
        }
    }

    /// Says whether the receiver has the entry that precedes the entries of an AppendEntries.
    private var previousEntryCheck: String {
        guard let raft else { return "." }
        if message.index < raft.log.committed {
            return say("inspect.hasCommittedAlready", ["id": id, "committed": raft.log.committed])
        }
        guard let term = raft.log.entries.term(at: message.index) else {
            return say("inspect.logEndsAtSo", ["id": id, "lastIndex": raft.log.entries.lastIndex])
        }
        return term == message.logTerm
            ? say("inspect.hasIt", ["id": id])
            : say("inspect.hasItWithTerm", ["id": id, "term": term])
    }

    private func logEnd(_ position: Position) -> String {
        position == .zero ? say("inspect.isEmpty") : say("inspect.endsAt", ["place": position])
    }

    var logTermMeaning: String {
        switch message.kind.indexMeaning {
        case .last: return say("inspect.theTermThereA")
        case .answered: return say("inspect.theTermThereSkips", ["id": id])
        case .previous:
            if message.index == 0 { return say("inspect.beforeTheFirstEntry") }
            guard let term = raft?.log.entries.term(at: message.index) else {
                return say("inspect.theTermOfThat", ["id": id])
            }
            return say("inspect.theTermOfThatEntry", ["id": id, "term": term])
        case .readable, .none: return ""
        }
    }

    var entriesMeaning: String {
        if message.kind == .proposal { return say("inspect.theLeaderAppendsThem") }
        return message.entries.isEmpty
            ? say("inspect.nothingToAppendIt")
            : say("inspect.appendsWhatItLacks", ["id": id])
    }

    var commitMeaning: String {
        let last = message.index + message.entries.count
        let limit = message.kind == .heartbeat ? message.commit : min(message.commit, last)
        let start =
            message.kind == .heartbeat
            ? say("inspect.noMoreThanIs", ["id": id])
            : say("inspect.commitsUpToHere", ["id": id, "last": last])
        guard let own = raft?.log.committed else { return "\(start)." }
        return limit > own
            ? say("inspect.itHasAndLearns", ["start": start, "own": own, "limit": limit])
            : say("inspect.itHasAlready", ["start": start, "own": own])
    }

    var answerMeaning: String {
        guard message.kind != .appendResponse else {
            return message.reject
                ? say("inspect.lacksTheEntryBefore", ["from": message.from, "id": id])
                : say("inspect.hasThemOnDisk", ["from": message.from, "id": id])
        }
        guard !message.rejectsEarlierElection else {
            return say("inspect.rejectsEarlierRequest", ["from": message.from, "id": id])
        }
        guard let raft else { return say("inspect.countsIt", ["id": id]) }
        let word = message.reject ? say("inspect.against") : say("inspect.for")
        return say(
            "inspect.countsItItselfSo", count: raft.grants.count,
            [
                "id": id, "word": word, "refusalsCount": raft.denials.count,
                "quorum": QuorumFormatter(l10n).needed(raft.quorum),
            ])
    }

    var hintMeaning: String { say("inspect.whereTheLogsMay", ["from": message.from, "id": id]) }

    /// What the sender field means to the receiver.
    var senderMeaning: String {
        switch message.kind {
        case .append, .heartbeat, .snapshot:
            return say("inspect.takesItForThe", ["id": id])
        case .vote:
            guard let raft else { return say("inspect.theCandidate") }
            guard raft.term == message.term, raft.vote != .none else {
                return say("inspect.theCandidateHasIts", ["id": id])
            }
            return say("inspect.theCandidateHasGiven", ["id": id, "vote": raft.vote])
        case .preVote: return say("inspect.whoAsksAPromise", ["id": id])
        case .appendResponse, .voteResponse, .preVoteResponse, .heartbeatResponse:
            return say("inspect.whoAnswersItCounts")
        case .proposal: return say("inspect.whoHandsOnA")
        case .timeoutNow: return say("inspect.whoHandsOver")
        case .transferLeader: return say("inspect.whoAsksForTransfer")
        case .readIndex: return say("inspect.whoWantsToRead")
        case .readIndexResponse: return say("inspect.whoAllowsTheRead")
        }
    }

    /// Explains what the receiver does with a field when it does not simply accept the message; nil
    /// if the field has its usual meaning.
    func exception(of field: MessageField) -> String? {
        switch (handling, field) {
        case (.accepted, _), (_, .to): return nil
        case (.lease(let leader), .term):
            return say("inspect.leaseNoTerm", ["id": id, "leader": leader])
        case (.staleTerm(let own), .term):
            return say("inspect.staleAsk", ["id": id, "own": own])
        case (.ignored(.staleLeaderTold), .term):
            return say("inspect.staleLeader", ["id": id, "from": message.from])
        case (.ignored, .term), (.knowsLeader, .term): return nil
        case (.knowsLeader(let leader), .from):
            return say(
                "inspect.refusesForLeader", ["id": id, "leader": leader, "term": message.term])
        case (.ignored(.wrongRole), .from), (.ignored(.wrongRole), .reject): return notCounted
        case (.lease, .from), (.ignored, .from), (.staleTerm, .from):
            return say("inspect.senderUnheard", ["id": id])
        case (.lease, _), (.ignored, _), (.staleTerm, _), (.knowsLeader, _):
            return say("inspect.notLookedAt")
        case (.rejected, .entries): return say("inspect.appendsNone", ["id": id])
        case (.behindCommit, .entries): return say("inspect.answersWithCommit", ["id": id])
        case (.rejected, .commit), (.behindCommit, .commit):
            return say("inspect.learnsNothing", ["id": id])
        case (.rejected, .reject): return say("inspect.notCounted")
        case (.staleRejection, .reject): return say("inspect.refusalIsOld", ["id": id])
        case (.staleRejection, .rejectHint), (.staleRejection, .logTerm):
            return say("inspect.notLookedAt")
        case (.rejected, _), (.behindCommit, _), (.staleRejection, _): return nil
        }
    }

    /// Why a reply does not count: the node sent the request while it had another role.
    private var notCounted: String {
        switch message.kind.awaitedAs {
        case .candidate: say("inspect.noCandidate", ["id": id, "term": message.term])
        case .preCandidate: say("inspect.noPreCandidate", ["id": id])
        case .leader: say("inspect.noLeader", ["id": id, "term": message.term])
        case .follower, nil: say("inspect.senderUnheard", ["id": id])
        }
    }
}
