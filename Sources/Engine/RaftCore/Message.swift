/// The type of a message, named after etcd's message types without the `Msg` prefix.
public enum MessageKind: UInt8, Sendable, CaseIterable {
    case append, appendResponse
    case vote, voteResponse
    case preVote, preVoteResponse
    case snapshot
    case heartbeat, heartbeatResponse
    case proposal
    /// The leader tells its successor to start an election at once.
    case timeoutNow
    /// A follower forwards a leadership transfer request to the leader.
    case transferLeader
    case readIndex, readIndexResponse

    /// Whether it is a reply to a request. Only members may send replies.
    public var isResponse: Bool {
        switch self {
        case .appendResponse, .voteResponse, .preVoteResponse, .heartbeatResponse,
            .readIndexResponse:
            true
        case .append, .vote, .preVote, .snapshot, .heartbeat, .proposal, .timeoutNow,
            .transferLeader, .readIndex:
            false
        }
    }

    /// The role that the receiver must still have for this reply to count; nil for requests, and
    /// for a reply that counts in any role.
    public var awaitedAs: Role? {
        switch self {
        case .voteResponse: .candidate
        case .preVoteResponse: .preCandidate
        case .appendResponse, .heartbeatResponse: .leader
        case .append, .vote, .preVote, .snapshot, .heartbeat, .proposal, .timeoutNow,
            .transferLeader, .readIndex, .readIndexResponse:
            nil
        }
    }

    /// What a message's `index` and `logTerm` refer to.
    public enum IndexMeaning: Sendable {
        /// The entry just before the new entries (prevLogIndex and prevLogTerm).
        case previous
        /// The candidate's last entry (lastLogIndex and lastLogTerm).
        case last
        /// The last entry known to match, or the one that was rejected.
        case answered
        /// The index that a reader must have applied before it reads.
        case readable
        case none
    }

    public var indexMeaning: IndexMeaning {
        switch self {
        case .append: .previous
        case .vote, .preVote: .last
        case .appendResponse: .answered
        case .readIndexResponse: .readable
        case .voteResponse, .preVoteResponse, .snapshot, .heartbeat, .heartbeatResponse, .proposal,
            .timeoutNow, .transferLeader, .readIndex:
            .none
        }
    }

    /// Whether it is a request for the current leader, whatever its term.
    var isForLeader: Bool { self == .proposal || self == .readIndex }

    /// Whether its receiver learns from it that the sender leads the message's term.
    public var isFromLeader: Bool {
        switch self {
        case .append, .snapshot, .heartbeat: true
        case .appendResponse, .vote, .voteResponse, .preVote, .preVoteResponse,
            .heartbeatResponse, .proposal, .timeoutNow, .transferLeader, .readIndex,
            .readIndexResponse:
            false
        }
    }
}

extension MessageKind {
    /// etcd's name, as in `MsgApp`.
    public var word: String {
        switch self {
        case .append: "MsgApp"
        case .appendResponse: "MsgAppResp"
        case .vote: "MsgVote"
        case .voteResponse: "MsgVoteResp"
        case .preVote: "MsgPreVote"
        case .preVoteResponse: "MsgPreVoteResp"
        case .snapshot: "MsgSnap"
        case .heartbeat: "MsgHeartbeat"
        case .heartbeatResponse: "MsgHeartbeatResp"
        case .proposal: "MsgProp"
        case .timeoutNow: "MsgTimeoutNow"
        case .transferLeader: "MsgTransferLeader"
        case .readIndex: "MsgReadIndex"
        case .readIndexResponse: "MsgReadIndexResp"
        }
    }
}

/// One message of the protocol. Fields that its kind does not use are zero.
public struct Message: Hashable, Sendable {
    public var kind: MessageKind
    public var from: NodeID
    public var to: NodeID
    /// Whether the vote was denied, or the append rejected.
    public var reject: Bool
    /// RequestVote: whether a leadership transfer started this election, so that voters ignore the
    /// leader's lease.
    public var isTransfer: Bool
    /// Leadership transfer: the node that should become leader.
    public var transferee: NodeID
    /// Whether it is only a sign of life: an empty append that serves as a heartbeat, the reply to
    /// one, or a chunk that does not complete a snapshot.
    package var isBeat = false
    var rejection = Rejection.ordinary
    /// The sender's term; 0 for a forwarded proposal or read. A pre-vote carries the term that it
    /// asks for.
    public var term: Term
    /// AppendEntries and RequestVote: the term at `index`. A rejection: the term at `rejectHint`.
    public var logTerm: Term
    /// AppendEntries: the entry before `entries` (prevLogIndex). RequestVote: the candidate's last
    /// entry (lastLogIndex). A reply: the last entry known to match, or the rejected index.
    public var index: LogIndex
    /// The sender's commit index (leaderCommit). A heartbeat caps it at the receiver's match index.
    public var commit: LogIndex
    /// In a rejection, the follower's guess at the last index where the logs may match.
    public var rejectHint: LogIndex
    /// Heartbeat: the number of the newest waiting read. ReadIndex: the reader's number for its
    /// request, or 0. The response echoes it.
    public var read: Int
    /// The number of the event that its sender was handling; see `Raft.attend`.
    public package(set) var cause = 0
    /// Entries and snapshot, boxed. Most messages have neither and copy without reference counting.
    var cargo: MessagePayload?

    /// The entries of an append or a proposal. A read request and its response carry the read's
    /// context in a single entry.
    public var entries: [Entry] { cargo?.entries ?? [] }

    public var snapshot: Snapshot? {
        get { cargo?.snapshot }
        set { cargo = MessagePayload.of(entries, newValue) }
    }

    /// What sets a rejection apart from others with the same fields.
    enum Rejection: UInt8, Sendable {
        case ordinary, withoutHint, ofEarlierElection
    }

    /// Whether this rejection of an append has no `rejectHint` and no `logTerm`.
    package var omitsHint: Bool { rejection == .withoutHint }

    /// Whether this rejects a vote request for an earlier term than any for which a candidate
    /// would count it. A real reply does not say so; explanations need to know.
    package var rejectsEarlierElection: Bool { rejection == .ofEarlierElection }

    /// Whether it is a heartbeat or a reply to one, other than a rejection.
    package var isHeartbeat: Bool {
        kind == .heartbeat || kind == .heartbeatResponse || isBeat && !reject
    }

    /// `index` and `logTerm`: the log position that an AppendEntries or RequestVote refers to.
    public var position: Position { Position(index: index, term: logTerm) }
}

/// These initializers call the memberwise one, which builds the value in place. Setting this many
/// fields one by one would build it elsewhere and then copy it.
extension Message {
    @inline(__always)
    public init(
        _ kind: MessageKind, from: NodeID = .none, to: NodeID, term: Term = 0,
        logTerm: Term = 0, index: LogIndex = 0, commit: LogIndex = 0, reject: Bool = false,
        rejectHint: LogIndex = 0, read: Int = 0, isTransfer: Bool = false,
        transferee: NodeID = .none, entries: [Entry] = [], snapshot: Snapshot? = nil
    ) {
        self.init(
            kind: kind, from: from, to: to, reject: reject, isTransfer: isTransfer,
            transferee: transferee, term: term, logTerm: logTerm, index: index, commit: commit,
            rejectHint: rejectHint, read: read, cargo: MessagePayload.of(entries, snapshot))
    }

    /// Creates an append that shares its entries with other appends.
    @inline(__always)
    init(
        appendFrom from: NodeID, to: NodeID, term: Term, after previous: Position,
        commit: LogIndex, cargo: MessagePayload?
    ) {
        self.init(
            kind: .append, from: from, to: to, reject: false, isTransfer: false,
            transferee: .none, term: term, logTerm: previous.term, index: previous.index,
            commit: commit, rejectHint: 0, read: 0, cargo: cargo)
    }
}

/// A message's entries or snapshot. Peers that need the same entries share one instance.
final class MessagePayload: Sendable {
    let entries: [Entry]
    let snapshot: Snapshot?

    init(entries: [Entry], snapshot: Snapshot? = nil) {
        self.entries = entries
        self.snapshot = snapshot
    }

    /// Returns nil if there are neither entries nor a snapshot.
    @inline(__always)
    static func of(_ entries: [Entry], _ snapshot: Snapshot?) -> MessagePayload? {
        if entries.isEmpty, case nil = snapshot { return nil }
        return MessagePayload(entries: entries, snapshot: snapshot)
    }
}

extension MessagePayload: Hashable {
    static func == (one: MessagePayload, other: MessagePayload) -> Bool {
        one === other || one.entries == other.entries && one.snapshot == other.snapshot
    }

    func hash(into hasher: inout Hasher) {
        hasher.combine(entries)
        hasher.combine(snapshot)
    }
}
