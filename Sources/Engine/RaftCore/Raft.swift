/// One server's Raft state machine, modeled on etcd's `raft`: a value type that does no I/O.
///
/// Drive it with `tick`, `step`, `propose` and `campaign`. Take the resulting work as a `Ready`
/// with `takeReady`, and report its completion with `persisted` and `applied`. The same calls with
/// the same seed always produce the same state and the same messages.
///
/// Misuse of the API traps and prints the full state. Anything that a network can deliver is
/// handled.
///
/// In these comments, "§" refers to the Raft paper and "D §" to Ongaro's dissertation.
///
/// - Invariant: Without injected bugs, `term` and the commit index never decrease, a vote is never
///   changed within its term, and a committed entry is never overwritten. The node's own vote and
///   entries count toward a quorum only after `persisted()` (but see
///   `RaftOptions.commitsWithWrite`, `RuleSwitch.ownVoteAtOnce` and `RuleSwitch.ownMatchAtOnce`).
/// - Complexity: Copying is O(1). Handling a message is linear in the entries that it appends or
///   causes to be sent, plus O(*n*²) for *n* voters to compute the commit index. A rejected append
///   also scans backward over the entries that cannot match.
public struct Raft: Sendable {
    public let id: NodeID
    public internal(set) var options: RaftOptions { didSet { isQuiet = false } }

    // Persistent: reported by `Ready.hardState` and kept across restarts.
    /// The latest term that this node has seen (Figure 2, currentTerm).
    public internal(set) var term: Term { didSet { isQuiet = false } }
    /// The node that it voted for in this term (Figure 2, votedFor).
    public internal(set) var vote: NodeID { didSet { isQuiet = false } }
    /// The log. A restart restores the entries and the commit and applied indexes from storage.
    public internal(set) var log: RaftLog { didSet { isQuiet = false } }

    // Volatile on every node.
    public internal(set) var role = Role.follower
    /// The leader of this term as far as this node knows.
    public internal(set) var leader = NodeID.none
    public internal(set) var configuration: Configuration
    /// Ticks since the election timer started; on a leader, since the quorum was last checked.
    public internal(set) var electionElapsed = 0
    /// The election timeout in ticks; drawn at random for each new role, term or election.
    public internal(set) var electionTimeout = 0
    /// The voters that granted or denied this candidate's request.
    public internal(set) var grants: NodeSet = []
    public internal(set) var refusals: NodeSet = []
    /// Those of `refusals` that only rejected a request of an earlier election.
    package internal(set) var staleRefusals: NodeSet = []
    /// Whether this candidate has vote requests to resend.
    @usableFromInline var isResending = false

    // Volatile on leaders.
    public internal(set) var heartbeatElapsed = 0
    /// Each node's progress, by `arrayIndex`; the slots of non-members stay unused.
    public internal(set) var progress: [Progress] = []
    /// For each node, the last indexes of its in-flight appends.
    var inflightEnds: [InflightEnds] = []
    /// The target of the leadership transfer; none if there is no transfer.
    public internal(set) var transferee = NodeID.none
    /// A membership change up to this index may be unapplied. Until it is, others are rejected.
    public internal(set) var pendingChange: LogIndex = 0
    /// Reads that wait until a quorum confirms that this node leads.
    public internal(set) var reads = ReadQueue()
    /// Reads that arrived before anything was committed in this term.
    package internal(set) var postponedReads: [Message] = []
    /// The entries of the last append, reused for peers that need the same ones.
    var lastPayload: MessagePayload?
    /// With `ownMatchAtOnce`, the last entry that this node has counted before writing it.
    var countedEarly: LogIndex = 0

    /// Whether the last check found no work for a Ready. Every property that can create work clears
    /// this flag when it changes, because the node is polled far more often than it has work.
    @usableFromInline var isQuiet = false

    // What the next Ready carries.
    var messages: [Message] = [] { didSet { isQuiet = false } }
    /// Acknowledgments and votes for other nodes, sent after `messages`.
    package internal(set) var answers: [Message] = [] { didSet { isQuiet = false } }
    /// This node's own vote and acknowledgments: they count once they are on disk.
    var selfResponses: [SelfResponse] = [] { didSet { isQuiet = false } }
    /// The node's replies to itself that wait for the writes in progress, oldest first.
    var pendingSelfResponses: [SelfResponse] = []
    var answeredReads: [AnsweredRead] = [] { didSet { isQuiet = false } }
    var wantsSnapshot = false { didSet { isQuiet = false } }
    var reportedHardState: HardState
    /// With `volatileCommit`, the commit index that is written with the term and vote.
    var durableCommit: LogIndex
    /// The oldest write in progress.
    @usableFromInline var write: Write?
    /// The later writes, if several may be in progress at once.
    var laterWrites: [Write] = []

    /// The newest snapshot in the store; it is sent to peers that lag too far behind.
    public internal(set) var storedSnapshot: Snapshot?

    /// Whether applying is suspended because a snapshot is replacing the state machine.
    public var holdsApply = false { didSet { isQuiet = false } }

    /// The bugs injected into this node.
    public var bugs = BugSet()
    /// Whether decisions are recorded as facts. If not, no fact is built.
    public var recordsFacts = false
    /// The facts recorded since the caller last drained them.
    public var facts: [Fact] = []
    /// The event that caused each of the facts.
    var factCauses: [Int] = []
    /// Set when a leader expects entries that this node lacks. The node then hands out no more
    /// work, and the caller must stop it.
    public internal(set) var failure: Failure?
    /// The event that is being handled, and the events that caused the current state.
    public internal(set) var causes: Causes

    var random: Random

    /// A write that the caller has taken and not finished.
    @usableFromInline struct Write: Sendable {
        /// The log's last entry once this write is on disk; zero if it does not affect the log.
        var last: Position
        var snapshot: LogIndex
        /// The term in which it was handed out.
        var term: Term
        /// How many of `pendingSelfResponses` wait for this write.
        var answers: Int
    }

    /// A node's discovery that it lacks entries that its leader says it has acknowledged.
    public struct Failure: Sendable {
        /// The number of the event that revealed it.
        public let cause: Int
        /// The index up to which the leader expects this node to have entries.
        public let commit: LogIndex
    }

    /// A node's reply to itself: its own vote, or the acknowledgment of its own entries.
    struct SelfResponse: Sendable {
        var kind: MessageKind
        var term: Term
        var index: LogIndex = 0
    }

    /// Starts a node from its persistent state, as a follower that knows no leader.
    /// - Parameter event: the number of the event that starts it.
    /// - Precondition: the commit and applied indexes are within the log, and the heartbeat
    ///   interval is shorter than the election timeout.
    public init(
        id: NodeID, options: RaftOptions, configuration: Configuration,
        hardState: HardState = HardState(), entries: EntryLog = EntryLog(),
        applied: LogIndex = 0, storedSnapshot: Snapshot? = nil, seed: UInt64, event: Int = 0
    ) {
        options.check()
        self.id = id
        self.options = options
        self.configuration = configuration
        term = hardState.term
        vote = hardState.vote
        log = RaftLog(
            entries: entries, committed: max(hardState.commit, entries.base.index),
            applied: max(applied, entries.base.index))
        reportedHardState = HardState(term: term, vote: vote, commit: log.committed)
        durableCommit = hardState.commit
        self.storedSnapshot = storedSnapshot
        random = Random(seed: seed)
        causes = Causes(start: event)
        rebuildProgress()
        becomeFollower(term: term, leader: .none, reason: .started, cause: .none)
    }

    public var hardState: HardState { HardState(term: term, vote: vote, commit: log.committed) }

    /// The voters that have denied this candidate's current request.
    package var denials: NodeSet { refusals.subtracting(staleRefusals) }

    /// Whether this node counts entries of its own that are not on its disk yet.
    @inline(__always) @usableFromInline
    package var countsUnwritten: Bool { log.stable < countedEarly }

    /// The commit index without the entries that a crash can still undo: a sole voter may have
    /// committed them before its write. Nothing is applied or sent until that write ends.
    @inline(__always) @usableFromInline
    package var settledCommit: LogIndex {
        // Read all fields before testing any of them: see `RaftTimers`.
        let (committed, stable, counted) = (log.committed, log.stable, countedEarly)
        return min(committed, stable < counted ? stable : committed)
    }

    /// How many messages wait for the next Ready.
    package var unsentCount: Int { messages.count + answers.count }
    package var unsentMessages: [Message] { messages + answers }

    /// The leader's progress for a member; nil for a node outside the configuration.
    public func progress(of node: NodeID) -> Progress? {
        configuration.members.contains(node) && node.arrayIndex < progress.count
            ? progress[node.arrayIndex] : nil
    }

    /// Whether this node may start an election.
    @inlinable @inline(__always) public var isPromotable: Bool { timers.isPromotable }

    /// The other members. Inlined, like all small getters here, because a call would copy `self`.
    @inline(__always)
    var others: NodeSet {
        var members = configuration.members
        members.remove(id)
        return members
    }

    /// Whether a switch of the rule set is on.
    @inline(__always)
    func follows(_ rule: RuleSwitch) -> Bool { options.switches.contains(rule) }

    /// Whether this node is a quorum by itself.
    @inline(__always)
    var isOnlyVoter: Bool {
        // `[id]` would allocate an array first.
        configuration.voters == NodeSet(mask: 1 << UInt64(id.rawValue)) && !configuration.isJoint
    }

    /// The quorum by this node's configuration, with any injected bugs applied.
    @inline(__always)
    public var quorum: Quorum {
        Quorum(
            of: configuration, isHalved: bugs.contains(.halfQuorum),
            ignoresOutgoing: bugs.contains(.newHalfDecides))
    }

    /// Applies changed options from now on; a running election timer keeps its length.
    public mutating func change(options new: RaftOptions) {
        new.check()
        options = new
        updateResending()
        for slot in progress.indices { progress[slot].inflight.capacity = new.maxInflight }
    }

    mutating func rebuildProgress() {
        progress = (0..<progressSize).map { slot in
            let node = NodeID(slot + 1)
            return Progress(
                next: log.last.index + 1, window: options.maxInflight,
                isLearner: configuration.learners.contains(node))
        }
        inflightEnds = Array(repeating: InflightEnds(), count: progress.count)
    }
}

/// Why a call changed nothing.
public enum Refusal: Error, Hashable, Sendable {
    /// The proposal was rejected; a fact says why.
    case dropped
    /// A response came from a node outside the configuration.
    case unknownPeer
}

extension Raft: CustomStringConvertible {
    /// The full state in one line, for traps and tests.
    public var description: String {
        let peers = configuration.members.compactMap { node in
            progress(of: node).map {
                "\(node)(match \($0.match) next \($0.next) \($0.state)"
                    + ($0.isPaused ? " paused" : "") + ")"
            }
        }
        return "\(id) \(role) term \(term) vote \(vote) leader \(leader) "
            + "log \(log.entries.base) … \(log.entries.last) stable \(log.stable) "
            + "commit \(log.committed) applied \(log.applied) "
            + "timer \(electionElapsed)/\(electionTimeout) writing \(isWriting) "
            + "grants \(grants) refusals \(refusals) peers \(peers.joined(separator: " "))"
    }
}

/// A node's role in its term (Figure 4; the pre-candidate is from D §9.6).
public enum Role: UInt8, Sendable, CaseIterable {
    case follower, preCandidate, candidate, leader
}
