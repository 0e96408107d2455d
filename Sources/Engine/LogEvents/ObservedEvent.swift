import RaftCore

/// One event read from a log, in a form that does not depend on the program that wrote it.
package struct ObservedEvent: Sendable {
    package enum Kind: Sendable {
        /// A server's state, or the part of it that the line names. The large cases are indirect,
        /// so that passing an event on does not copy them.
        indirect case state(ServerState)
        indirect case sent(ObservedMessage)
        indirect case received(ObservedMessage)
        /// An entry was applied to the state machine.
        case applied(LoggedPosition, command: UInt64?)
        /// A leader accepted a command.
        case started(LoggedPosition, command: UInt64?)
        /// The state machine took a snapshot up to this position.
        case snapshot(LoggedPosition)
        case killed
        case booted
        /// How many servers there are.
        case cluster(count: Int)
        case limits(ClusterLimits)
        case store(LoggedStoreEvent)
    }

    package var server: ServerID
    package var location: LogLocation
    package var kind: Kind

    package init(server: ServerID, location: LogLocation, kind: Kind) {
        self.server = server
        self.location = location
        self.kind = kind
    }

    /// The server that was voted for, if the event is a state with a vote.
    package var candidate: ServerID? {
        if case .state(let state) = kind { state.vote?.server } else { nil }
    }
}

/// Limits beyond the paper that a cluster declares in its log. Only declared limits are checked.
package struct ClusterLimits: Hashable, Sendable {
    /// How many unanswered AppendEntries a leader may have in flight to one follower.
    package var window: Int?
    /// How long a leader may go without hearing from a majority before it steps down.
    package var quorumTimeout: Int?
    /// Whether a membership change takes effect once its entry is applied, as in etcd, rather than
    /// as soon as it is in the log, as in the paper.
    package var changesMembersOnApply = false
    /// The milliseconds in one unit of the log's times.
    package var unit: Double?

    /// The units that a log may name.
    package static let millisecondsByUnit = ["s": 1_000, "ms": 1, "us": 0.001, "ns": 0.000_001]

    package init() {}

    /// These limits, or the earlier ones where those are looser: messages that were sent under the
    /// earlier limits may still be in flight.
    package func loosened(_ earlier: ClusterLimits) -> ClusterLimits {
        var limits = self
        if let window, let before = earlier.window { limits.window = max(window, before) }
        if let own = quorumTimeout, let before = earlier.quorumTimeout {
            limits.quorumTimeout = max(own, before)
        }
        return limits
    }
}

/// A request or a reply, with the fields that the log shows.
package struct ObservedMessage: Sendable {
    /// The raw value is the kind's name in our own trace. Readers try the kinds in this order, so
    /// frequent ones come first.
    package enum Kind: String, Sendable, CaseIterable {
        case append = "AE"
        case appendReply = "AER"
        case vote = "RV"
        case voteReply = "RVR"
        case snapshot = "IS"
        case snapshotReply = "ISR"
        case preVote = "PV"
        case preVoteReply = "PVR"
        /// Tells a node to start an election at once.
        case timeoutNow = "TN"

        package var isRequest: Bool { self == .append || self == .vote || self == .snapshot }
        /// Whether the paper has this kind. Only the checks on sending look at the other kinds.
        package var isInPaper: Bool {
            switch self {
            case .preVote, .preVoteReply, .timeoutNow: false
            case .append, .appendReply, .vote, .voteReply, .snapshot, .snapshotReply: true
            }
        }
    }

    package var kind: Kind
    package var from: ServerID
    package var to: ServerID
    package var id: Int?
    package var term: Int?
    /// For AppendEntries, prevLogIndex and prevLogTerm; otherwise the sender's last entry.
    package var position: LoggedPosition?
    package var count: Int?
    package var commit: Int?
    package var success: Bool?
    /// For an AppendEntries reply: the follower's log matches the leader's up to this index.
    package var match: Int?
    /// For an AppendEntries reply: the entry on the follower's disk at `match`, or its last entry.
    package var persisted: LoggedPosition?
    /// For a snapshot: the last index of the newest snapshot that the sender has.
    package var newestSnapshot: Int?

    package init(kind: Kind, from: ServerID, to: ServerID, term: Int? = nil, success: Bool? = nil) {
        self.kind = kind
        self.from = from
        self.to = to
        self.term = term
        self.success = success
    }

    /// The index of the last entry that an AppendEntries covers.
    @inlinable @inline(__always) package var endIndex: Int? {
        // Read both fields before unwrapping them; otherwise the message would be copied.
        let (position, count) = (position, count)
        guard let position, let count else { return nil }
        return position.index + count
    }

    /// Whether a log could be the result of this request, judging by its last index or its base.
    package func canProduce(_ log: TermLog?) -> Bool {
        switch kind {
        case .append: endIndex == nil || endIndex == log?.lastIndex
        case .snapshot: position == nil || position?.index == log?.base
        default: false
        }
    }
}

extension ObservedMessage.Kind {
    /// The paper's kind for one of our messages: a heartbeat is an AppendEntries. Nil for
    /// proposals, transfer requests and read-index messages.
    package init?(_ kind: MessageKind) {
        switch kind {
        case .append, .heartbeat: self = .append
        case .appendResponse, .heartbeatResponse: self = .appendReply
        case .vote: self = .vote
        case .voteResponse: self = .voteReply
        case .snapshot: self = .snapshot
        case .preVote: self = .preVote
        case .preVoteResponse: self = .preVoteReply
        case .timeoutNow: self = .timeoutNow
        case .proposal, .transferLeader, .readIndex, .readIndexResponse: return nil
        }
    }

    /// The simulator's message kind that is used to draw this one.
    package var counterpart: MessageKind {
        switch self {
        case .append: .append
        case .appendReply, .snapshotReply: .appendResponse
        case .vote: .vote
        case .voteReply: .voteResponse
        case .snapshot: .snapshot
        case .preVote: .preVote
        case .preVoteReply: .preVoteResponse
        case .timeoutNow: .timeoutNow
        }
    }
}

/// What a log may report besides Raft: clients, membership changes, a failed start.
package enum LoggedStoreEvent: Hashable, Sendable {
    /// A client's request reaches a server. It is logged again with the position of its entry.
    case clientRequest(id: Int, at: LoggedPosition?, command: UInt64?)
    /// A server tells a client whether its request succeeded. A read may name the last index that
    /// it saw, or the key that it read.
    case clientReply(id: Int, isDone: Bool, seen: Int?, key: UInt64? = nil, value: UInt64?)
    /// An applied entry writes a value to a key.
    case wrote(index: Int, key: UInt64, value: UInt64)
    /// The state machine computes the answer to a command, whether or not a client receives it.
    case computedResult(command: UInt64, value: UInt64)
    /// A leader appends a membership change to its log.
    case membershipChange(LoggedPosition)
    /// A leader begins a leadership transfer, or rejects a command because of one. `to` is nil once
    /// the transfer is over.
    case leadershipTransfer(to: ServerID?, term: Int?, isRefusal: Bool)
    /// A server cannot start from what is on its disk.
    case cannotStart
}
