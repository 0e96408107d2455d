import Localization
import Narrators
import RaftCore
import RaftSim

/// Says what a message's fields mean, and which of the receiver's values they are compared with.
/// What the receiver does with the message is left to the recorded events.
struct MessageInterpreter: Localizing {
    let message: Message
    let l10n: Localizer
    /// Its state now, or when the message arrived. Nil if it is down or the message was lost.
    let receiver: NodeState?

    init(_ history: MessageHistory, _ message: Message, _ l10n: Localizer) {
        self.init(
            message: message, world: history.world, l10n: l10n,
            wasLost: history.end?.event.node == NodeID.none)
    }

    init(message: Message, world: Simulation, l10n: Localizer, wasLost: Bool = false) {
        self.message = message
        self.l10n = l10n
        let node = wasLost ? nil : world.node(message.to)
        receiver = node.flatMap { $0.isUp ? NodeState($0) : nil }
    }

    private var id: NodeID { message.to }

    // MARK: Rules

    /// The rule by which the receiver checks a field; nil where it checks nothing.
    func rule(of field: MessageField) -> Rule? {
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
        guard let own = receiver?.term else { return .higherTermWins }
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

    /// A field's meaning, and then the receiver's own value, if it has one to compare.
    func meaning(of field: MessageField) -> String {
        [definition(of: field), ownValue(for: field)].compactMap { $0 }.joined(separator: " ")
    }

    /// What the receiver has at the index of an entry.
    func meaning(of entry: Entry) -> String {
        message.kind == .proposal ? "" : ownEntry(at: entry.index) ?? ""
    }

    private func definition(of field: MessageField) -> String {
        switch field {
        case .term:
            let isProposed =
                message.kind == .preVote || message.kind == .preVoteResponse && !message.reject
            return say(isProposed ? "inspect.theTermItWould" : "inspect.sendersTerm")
        case .from: return senderDefinition
        case .to:
            return say(
                message.kind == .proposal ? "inspect.whomTheSenderHolds" : "inspect.whoIsToRead")
        case .index: return indexDefinition
        case .logTerm: return logTermDefinition
        case .entries:
            return say(message.entries.isEmpty ? "inspect.nothingToAppendIt" : "inspect.entryCount")
        case .commit:
            return say(
                message.kind == .heartbeat ? "inspect.cappedCommit" : "inspect.leadersCommit")
        case .reject: return answerDefinition
        case .rejectHint: return say("inspect.hint", "from" => message.from)
        case .snapshot: return say("inspect.lastIncludedIndex")
        case .snapshotTerm: return say("inspect.lastIncludedTerm")
        case .members: return say("inspect.whoBelongsToThe")
        case .digest: return say("inspect.noPartOfRaft")
        }
    }

    private var senderDefinition: String {
        switch message.kind {
        case .append, .heartbeat, .snapshot: say("inspect.leaderOfTerm")
        case .vote: say("inspect.theCandidate")
        case .preVote: say("inspect.whoAsksAPromise", "id" => id)
        case .appendResponse, .voteResponse, .preVoteResponse, .heartbeatResponse:
            say("inspect.whoAnswersItCounts")
        case .proposal: say("inspect.whoHandsOnA")
        case .timeoutNow: say("inspect.whoHandsOver")
        case .transferLeader: say("inspect.whoAsksForTransfer")
        case .readIndex: say("inspect.whoWantsToRead")
        case .readIndexResponse: say("inspect.whoAllowsTheRead")
        }
    }

    private var indexDefinition: String {
        switch message.kind.indexMeaning {
        case .last: say("inspect.howFarTheCandidates")
        case .answered:
            say(
                message.reject ? "inspect.thePlaceAtWhich" : "inspect.holdsEverythingUpTo",
                "from" => message.from)
        case .previous:
            say(message.index == 0 ? "inspect.theEntriesBeginWith" : "inspect.previousIndex")
        case .readable: say("inspect.readIndex")
        case .none: ""
        }
    }

    private var logTermDefinition: String {
        switch message.kind.indexMeaning {
        case .last: say("inspect.theTermThereA")
        case .answered: say("inspect.hintTerm")
        case .previous where message.index == 0: say("inspect.beforeTheFirstEntry")
        case .previous: say("inspect.theTermOfThat", "id" => id)
        case .readable, .none: ""
        }
    }

    private var answerDefinition: String {
        if message.kind == .appendResponse {
            return say(
                message.reject ? "inspect.rejected" : "inspect.accepted", "from" => message.from)
        }
        if message.rejectsEarlierElection {
            return say("inspect.rejectsEarlierRequest", "from" => message.from, "id" => id)
        }
        return say(message.reject ? "inspect.rejected" : "inspect.granted", "from" => message.from)
    }

    // MARK: The receiver's values

    private func ownValue(for field: MessageField) -> String? {
        guard let receiver else { return nil }
        switch (field, message.kind.indexMeaning) {
        case (.term, _):
            return receiver.term.map { say("inspect.ownTerm", "id" => id, "term" => $0) }
        case (.from, _) where message.kind == .vote && receiver.term == message.term:
            guard let vote = receiver.vote, vote != .none else { return nil }
            return say("inspect.ownVote", "id" => id, "vote" => vote)
        case (.index, .last):
            guard let last = receiver.last else { return nil }
            return last == .zero
                ? say("inspect.ownLogIsEmpty", "id" => id)
                : say("inspect.ownLast", "id" => id, "place" => l10n.entry(last))
        case (.index, .previous) where message.index > 0: return ownEntry(at: message.index)
        case (.commit, _), (.snapshot, _):
            return receiver.commit.map { say("inspect.ownCommit", "id" => id, "commit" => $0) }
        default: return nil
        }
    }

    private func ownEntry(at index: LogIndex) -> String? {
        guard let log = receiver?.log else { return nil }
        if index > log.lastIndex { return say("inspect.noOwnEntry", "id" => id, "index" => index) }
        if let term = log.term(at: index), term > 0 {
            return say("inspect.ownEntry", "id" => id, "index" => index, "term" => term)
        }
        return index <= log.base.index
            ? say("inspect.ownEntryCompacted", "id" => id, "index" => index) : nil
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
