import AttachCore

/// One kind of reply, and one change that happens while it is held.
struct LateReply: Equatable {
    enum Kind: CaseIterable {
        /// An AppendEntries is rejected, because the follower's log is too short.
        case logTooShort
        /// An AppendEntries is rejected, because the follower has entries of another term.
        case conflict
        case accepted, snapshot, voteGranted, voteDenied
    }

    /// The caller has sent the request, and the callee has replied. Before either node compacts its
    /// log, the follower catches up.
    enum Change: CaseIterable {
        case bothCompact
        /// The caller compacts, and then the callee applies more than that snapshot has.
        case calleePassesSnapshot
        case callerIsReelected, callerCompacts, newTerm, calleeCompacts, catchUp

        var compacts: Bool { ![.callerIsReelected, .newTerm, .catchUp].contains(self) }
    }

    let kind: Kind
    let change: Change

    /// Every combination that code at this stage can be put through.
    static func all(at stage: Stage) -> [LateReply] {
        let combinations: [LateReply] = Change.allCases.flatMap { change in
            Kind.allCases.map { LateReply(kind: $0, change: change) }
        }
        return combinations.filter { $0.stage <= stage && !$0.isRedundant }
    }

    /// A vote can't make its receiver send a snapshot, so `callerCompacts` covers that.
    private var isRedundant: Bool {
        change == .calleePassesSnapshot && (kind == .voteGranted || kind == .voteDenied)
    }

    /// The stage of the lab that it needs.
    var stage: Stage {
        if kind == .snapshot || change.compacts { return .snapshots }
        return kind == .voteGranted ? .elections : .replication
    }

    /// Whether a message is a reply of this kind, as far as the adapter tells.
    func matches(_ flight: MessageInFlight) -> Bool {
        let message = flight.message
        return switch kind {
        case .logTooShort, .conflict: message.kind == .appendReply && message.isSuccess != true
        case .accepted:
            message.kind == .appendReply && message.isSuccess != false && flight.request?.count != 0
        case .snapshot: flight.request?.kind == .snapshot
        case .voteGranted, .voteDenied: message.kind == .voteReply
        }
    }
}
