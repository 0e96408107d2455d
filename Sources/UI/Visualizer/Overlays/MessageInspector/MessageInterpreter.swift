import Narrators
import RaftCore
import RaftSim

/// Interprets a message from its receiver's point of view.
struct MessageInterpreter: Localizing {
    let message: Message
    let l10n: Localizer
    /// The receiver's state; nil while it is down, or if it is not simulated.
    let raft: Raft?
    let id: NodeID
    let handling: MessageHandling
    /// Whether the message never arrived.
    let wasLost: Bool

    init(_ history: MessageHistory, _ message: Message, _ l10n: Localizer) {
        self.init(
            message: message, world: history.world, l10n: l10n,
            wasLost: history.end?.event.node == NodeID.none)
    }

    init(message: Message, world: Simulation, l10n: Localizer, wasLost: Bool = false) {
        self.message = message
        self.wasLost = wasLost
        self.l10n = l10n
        id = message.to
        raft = world.node(message.to).flatMap { $0.isUp ? $0.simulatedPeer?.raft : nil }
        handling = raft.map { MessageHandling(of: message, at: $0) } ?? .accepted
    }

    var isDown: Bool { raft == nil }

    // MARK: Rules

    /// The rule by which the receiver checks a field; nil where it checks nothing.
    func rule(of field: MessageField) -> Rule? {
        if exception(of: field) != nil { return handling.rule(of: field) }
        switch field {
        case .term: return termRule
        case .from: return message.kind.ruleOfSender
        case .to: return nil
        case .index, .logTerm: return positionRule
        case .entries:
            return message.kind == .proposal ? .proposalsGoToLeader : .truncateOnlyConflict
        case .commit: return message.kind == .heartbeat ? .heartbeatCommit : .commitUpToLastNew
        case .reject: return message.kind == .appendResponse ? .acknowledgeWhatMatched : .majority
        case .rejectHint: return .backUpByTerm
        case .snapshot: return .snapshotReplacesLog
        case .members: return .snapshotInstalledWhole
        case .snapshotTerm, .digest: return nil
        }
    }

    private var termRule: Rule {
        guard let own = raft?.term else { return .higherTermWins }
        if message.kind == .preVote { return .preVote }
        return message.term < own ? .staleTermIgnored : .higherTermWins
    }

    private var positionRule: Rule {
        switch message.kind.indexMeaning {
        case .last: .logUpToDate
        case .answered where message.omitsHint: .leaderGoesBack
        case .answered: message.reject ? .backUpByTerm : .commitByMajority
        case .readable: .readConfirmedByQuorum
        case .previous, .none: .previousEntryMatches
        }
    }

    // MARK: Sentences

    /// What the receiver does with a field, including its own value that it compares it with.
    func meaning(of field: MessageField) -> String {
        if let exception = exception(of: field) { return exception }
        switch field {
        case .term: return termMeaning
        case .from: return senderMeaning
        case .to:
            return say(
                message.kind == .proposal ? "inspect.whomTheSenderHolds" : "inspect.whoIsToRead")
        case .index: return indexMeaning
        case .logTerm: return logTermMeaning
        case .entries: return entriesMeaning
        case .commit: return commitMeaning
        case .reject: return answerMeaning
        case .rejectHint: return hintMeaning
        case .snapshot:
            guard let position = message.snapshot?.position, let raft else { return "" }
            return TransferFormatter(l10n).effect(
                TransferOutcome(of: position, in: raft.log), at: id)
        case .snapshotTerm: return say("inspect.lastIncludedTerm")
        case .members: return say("inspect.whoBelongsToThe")
        case .digest: return say("inspect.noPartOfRaft")
        }
    }

    /// What happens to one entry at the receiver.
    func meaning(of entry: Entry) -> String {
        guard message.kind != .proposal, let raft else { return "" }
        let log = raft.log
        if entry.index <= log.entries.base.index {
            let snapshot = raft.storedSnapshot?.position.index ?? 0
            let isInSnapshot = entry.index <= snapshot
            return say(isInSnapshot ? "inspect.hasItInIts" : "inspect.hasItTruncated", ["id": id])
        }
        let term = log.entries.term(at: entry.index)
        if term == entry.term { return say("inspect.hasItAlready", ["id": id]) }
        guard handling == .accepted else { return say("inspect.entryNotTaken", ["id": id]) }
        guard let term else { return say("inspect.lacksItAndAppends", ["id": id]) }
        return say(
            "inspect.hasThereAConflict",
            ["id": id, "own": Position(index: entry.index, term: term)])
    }
}

/// What the message inspector says about each kind: the fields it uses, and who sends it.
extension MessageField {
    /// The fields that a message of its kind uses; the others stay zero.
    static func used(by message: Message) -> [MessageField] {
        switch message.kind {
        case .append: [.term, .from, .to, .index, .logTerm, .entries, .commit]
        case .appendResponse where message.omitsHint && message.index == 0:
            [.term, .from, .to, .reject]
        case .appendResponse:
            message.reject && !message.omitsHint
                ? [.term, .from, .to, .reject, .index, .rejectHint, .logTerm]
                : [.term, .from, .to, .reject, .index]
        case .vote, .preVote: [.term, .from, .to, .index, .logTerm]
        case .voteResponse, .preVoteResponse: [.term, .from, .to, .reject]
        case .snapshot: [.term, .from, .to, .snapshot, .snapshotTerm, .members, .digest]
        case .heartbeat: [.term, .from, .to, .commit]
        case .heartbeatResponse: [.term, .from, .to]
        case .proposal: [.from, .to, .entries]
        case .timeoutNow, .transferLeader: [.term, .from, .to]
        case .readIndex: [.from, .to]
        case .readIndexResponse: [.term, .from, .to, .index]
        }
    }
}

extension MessageKind {
    /// The rule that the receiver applies to the sender of such a message.
    var ruleOfSender: Rule {
        switch self {
        case .append, .snapshot, .heartbeat: .leaderOfTermIsFollowed
        case .vote: .voteOncePerTerm
        case .preVote: .preVote
        case .appendResponse, .voteResponse, .preVoteResponse, .heartbeatResponse:
            .onlyMembersAnswer
        case .proposal: .proposalsGoToLeader
        case .timeoutNow, .transferLeader: .transferWhenCaughtUp
        case .readIndex, .readIndexResponse: .readConfirmedByQuorum
        }
    }
}

/// What a receiver does with a message as a whole, which decides what becomes of its fields.
enum MessageHandling: Hashable {
    /// The receiver acts on every field.
    case accepted
    case ignored(IgnoreReason)
    /// The receiver ignores a vote request because its leader's lease still holds.
    case lease(leader: NodeID)
    /// The receiver denies a vote or pre-vote before comparing logs: the requested term is stale,
    /// or (`leads`) it already knows a leader.
    case staleTerm(own: Term)
    case knowsLeader(leader: NodeID)
    /// The message's contents do not match the receiver's log.
    case rejected
    /// An append that starts below the commit index: it is answered, but nothing is appended.
    case behindCommit
    /// A stale rejection, which the leader ignores.
    case staleRejection

    /// Determines the outcome by stepping a copy of the receiver with the message.
    init(of message: Message, at raft: Raft) {
        var copy = raft
        copy.recordsFacts = true
        copy.facts = []
        copy.step(message)
        self = copy.facts.lazy.compactMap { MessageHandling($0, own: raft.term) }.first ?? .accepted
    }

    private init?(_ fact: Fact, own: Term) {
        switch fact {
        case .messageIgnored(_, _, _, _, .contradictsCommitted),
            .messageIgnored(_, _, _, _, .beyondLog), .follower(.appendRejected):
            self = .rejected
        case .messageIgnored(_, _, _, _, let reason): self = .ignored(reason)
        case .election(.voteIgnored(_, _, let leader, _, _)): self = .lease(leader: leader)
        case .election(.voteRefused(_, _, _, _, _, .staleTerm, _)): self = .staleTerm(own: own)
        case .election(.voteRefused(_, _, _, _, let leader, .knowsLeader, _)):
            self = .knowsLeader(leader: leader)
        case .follower(.appendBelowCommit): self = .behindCommit
        case .leader(.rejectionIgnored): self = .staleRejection
        default: return nil
        }
    }

    /// The rule by which the receiver treats a field; nil where another field decides.
    func rule(of field: MessageField) -> Rule? {
        switch self {
        case .lease: field == .term ? .leaderLease : nil
        case .ignored(.staleLeaderTold), .staleTerm: field == .term ? .staleLeaderIsTold : nil
        case .knowsLeader: field == .from ? .leaderOfTermIsFollowed : nil
        case .behindCommit: field == .entries ? .committedNeverTruncated : nil
        case .staleRejection: field == .reject ? .staleRejectionIgnored : nil
        case .accepted, .ignored, .rejected: nil
        }
    }

}
