import Narrators
import RaftSim

/// Formats the names and values of a message's fields.
struct MessageFieldFormatter: Localizing {
    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    func name(_ field: MessageField, in kind: MessageKind) -> String {
        switch l10n.wording {
        case .paper: paperName(field, in: kind)
        case .etcd: codeName(field)
        case .tinykv: field == .rejectHint ? say("inspect.hintNotInTinykv") : codeName(field)
        }
    }

    private func codeName(_ field: MessageField) -> String {
        switch field {
        case .term: "Term"
        case .from: "From"
        case .to: "To"
        case .index: "Index"
        case .logTerm: "LogTerm"
        case .entries: "Entries"
        case .commit: "Commit"
        case .reject: "Reject"
        case .rejectHint: "RejectHint"
        case .snapshot: "Snapshot"
        case .snapshotTerm: "Metadata.Term"
        case .members: "ConfState"
        case .digest: "digest"
        }
    }

    private func paperName(_ field: MessageField, in kind: MessageKind) -> String {
        let isVote = kind == .vote || kind == .preVote
        switch field {
        case .term: return "term"
        case .from: return isVote ? "candidateId" : kind.isFromLeader ? "leaderId" : "from"
        case .to: return "to"
        case .index:
            switch kind.indexMeaning {
            case .last: return "lastLogIndex"
            case .answered: return "index"
            case .readable: return "readIndex"
            case .previous, .none: return "prevLogIndex"
            }
        case .logTerm:
            return isVote ? "lastLogTerm" : kind == .appendResponse ? "hintTerm" : "prevLogTerm"
        case .entries: return "entries[]"
        case .commit: return "leaderCommit"
        case .reject: return kind == .appendResponse ? "success" : "voteGranted"
        case .rejectHint: return "hint"
        case .snapshot: return "lastIncludedIndex"
        case .snapshotTerm: return "lastIncludedTerm"
        case .members: return "members"
        case .digest: return "digest"
        }
    }

    func value(_ field: MessageField, of message: Message) -> String {
        switch field {
        case .term: "\(message.term)"
        case .from: l10n.name(message.from)
        case .to: l10n.name(message.to)
        case .index: "\(message.index)"
        case .logTerm: "\(message.logTerm)"
        case .entries: "\(message.entries.count)"
        case .commit: "\(message.commit)"
        case .reject: l10n.wording == .paper ? literal(!message.reject) : literal(message.reject)
        case .rejectHint: "\(message.rejectHint)"
        case .snapshot: message.snapshot.map { "\($0.position.index)" } ?? ""
        case .snapshotTerm: message.snapshot.map { "\($0.position.term)" } ?? ""
        case .members: message.snapshot.map { l10n.list($0.configuration.members) } ?? ""
        case .digest: message.snapshot.map { String($0.digest, radix: 16) } ?? ""
        }
    }

    private func literal(_ isTrue: Bool) -> String { isTrue ? "true" : "false" }
}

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
