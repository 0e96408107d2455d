/// The settings of a Raft node. Times are in ticks, which the caller supplies.
public struct RaftOptions: Hashable, Sendable {
    /// Ticks between a leader's heartbeats; at least 1.
    public var heartbeatTicks: Int
    /// The minimum election timeout, *n*. Each timeout is drawn from [*n*, 2*n* − 1]. Must be
    /// greater than `heartbeatTicks`.
    public var electionTicks: Int
    /// Whether a node asks if it could win before it raises its term (D §9.6).
    public var preVote: Bool
    /// Whether a leader steps down without a majority, and followers keep its lease (D §6.2).
    public var checkQuorum: Bool
    /// Whether a follower forwards proposals to the leader instead of rejecting them.
    public var forwardsProposals: Bool
    /// Where the node departs from the default rules.
    package var switches: RuleSwitches = []
    /// The maximum number of entries in one append; 0 means no limit.
    public var maxEntries: Int
    /// The maximum number of in-flight appends to one peer; at least 1.
    public var maxInflight: Int
    /// Whether a new leader appends a no-op (§8), as etcd and TinyKV do.
    public var appendsEmptyEntry: Bool
    /// How a leader confirms its leadership before it answers a read.
    public var reads: ReadMode
    /// Whether a leader steps down as soon as it is no longer a voter, instead of leading until
    /// another node is elected.
    public var stepsDownOnRemoval: Bool
    /// Whether a new snapshot is made if the stored one does not list the receiver, which would
    /// ignore it. Otherwise the user takes the snapshots, and the stored one is sent as it is.
    public var makesSnapshots = true
    /// Whether a node that hears from a leader ignores vote requests, even without CheckQuorum.
    package var isSticky = false
    /// Whether a candidate resends unanswered vote requests at the heartbeat interval (§5.1).
    package var resendsVotes = false
    /// Whether an election timer that has run out waits for `campaign`. It keeps counting, so a
    /// lease ends as usual.
    @usableFromInline package var holdsElectionTimer = false
    /// The maximum number of writes in progress. Above 1, the node keeps running during a write, as
    /// with etcd's asynchronous storage writes.
    public var writes = 1
    /// Whether a leader that is the only voter commits entries as it hands them out, so that one
    /// round both writes and applies them. Otherwise it commits them after the write, like any
    /// other leader, so that the user can see the two steps one after the other.
    public var commitsWithWrite = false
    /// The defects of an earlier engine version to reproduce.
    public var mistakes: Mistakes

    public init(
        heartbeatTicks: Int = 5, electionTicks: Int = 15, preVote: Bool = false,
        checkQuorum: Bool = false, forwardsProposals: Bool = true, maxEntries: Int = 64,
        maxInflight: Int = 256, appendsEmptyEntry: Bool = true, reads: ReadMode = .quorum,
        stepsDownOnRemoval: Bool = false, mistakes: Mistakes = []
    ) {
        self.heartbeatTicks = heartbeatTicks
        self.electionTicks = electionTicks
        self.preVote = preVote
        self.checkQuorum = checkQuorum
        self.forwardsProposals = forwardsProposals
        self.maxEntries = maxEntries
        self.maxInflight = maxInflight
        self.appendsEmptyEntry = appendsEmptyEntry
        self.reads = reads
        self.stepsDownOnRemoval = stepsDownOnRemoval
        self.mistakes = mistakes
    }

    /// Whether a node that does not lead answers every request with "not leader".
    package var redirects: Bool { switches.contains(.redirects) && !forwardsProposals }

    /// Whether a node ignores vote requests while it hears from a leader.
    package var protectsLeader: Bool { checkQuorum || isSticky }

    func check() {
        precondition(
            heartbeatTicks > 0 && electionTicks > heartbeatTicks && maxInflight > 0
                && maxEntries >= 0 && writes > 0,
            "options out of range: \(self)")
    }
}
