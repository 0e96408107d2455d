import RaftCore

/// What must hold after every step. The checker stops the run when an invariant is violated.
public enum Invariant: UInt8, Hashable, Sendable, CaseIterable {
    /// I1: at most one leader per term, over the whole history (§5.2).
    case electionSafety
    /// I2: a node votes for at most one candidate in a term, across restarts (§5.2).
    case voteOnce
    /// I3: terms and the commit, applied and match indexes never decrease.
    case monotonic
    /// I4: applied ≤ commit ≤ last.
    case ordered
    /// I5: a leader never overwrites its log, and no node removes a committed entry (§5.3).
    case appendOnly
    /// I6: logs with an entry of the same index and term are identical up to that entry (§5.3).
    case logMatching
    /// I7: terms never decrease along a log and do not exceed the current term.
    case logTerms
    /// I8: nodes that commit an index commit the same entry (§5.4.3).
    case stateMachineSafety
    /// I9: a leader holds every entry that was committed in an earlier term (§5.4).
    case leaderCompleteness
    /// I12: the entries up to a leader's match index for a peer are on that peer's disk.
    case matchIsDurable
    /// I15: any node that could be elected now holds every committed entry.
    case electableIsComplete
    /// On disk, truncated ≤ applied, and the state is what the log produces at the applied index:
    /// data and index change together, and every entry takes effect once.
    case appliedWithData
    /// The Raft store has every entry after the truncated index up to the last one, and none after
    /// that.
    case logIsWhole
    /// A node can start from what its disk holds.
    case recoverable
    /// Every request is answered exactly once.
    case answeredOnce
    /// A success is reported to a client only when the entry for its request is committed.
    case acknowledgedIsCommitted
    /// A read sees every write that was acknowledged before it began.
    case readIsFresh
    /// A client that is the only writer of its keys reads what it wrote.
    case clientHistory
    /// Every leader has the votes of a majority, all of them on disk (§5.2).
    case electedByMajority
    /// What a leader commits is on the disks of a majority of the voters at that moment; learners
    /// do not count (§5.3).
    case committedByMajority
    /// A pre-vote request does not change the receiver's term, vote or timer (D §9.6).
    case preVoteChangesNothing
    /// With CheckQuorum, no node leads for more than two election timeouts without hearing from a
    /// majority (D §6.2).
    case leaderIsHeard
    /// No more appends are in flight than the window allows.
    case windowIsKept
    /// The snapshot that is sent is the one that the Raft module chose, or a newer one.
    case snapshotIsChosen
    /// A leader does not keep resending the same message when the replies bring no progress.
    case sendingHasEffect
    /// Work that has started continues as long as its node is healthy.
    case workGoesOn
    /// The responses to clients are linearizable, even for shared keys.
    case linearizable
    /// A node's configuration is the one that its applied log produces (§6).
    case membersFollowLog
    /// A leader appends no second membership change before the first one is applied (D §4.1).
    case oneChange
    /// Only voters are elected.
    case onlyVotersLead
    /// The target of a leadership transfer has the whole log (D §3.10).
    case transferIsCaughtUp
    /// A ReadIndex read sees everything that was committed when it was requested (D §6.4).
    case readIndexIsFresh
    /// A leader steps down for lack of a majority only if no majority answers, and a peer is
    /// destroyed only for a removal that came after it joined.
    case leavingHasReason
}

extension Engine {
    /// Recordings from an engine that does not check an invariant ran on past its violation.
    func checks(_ invariant: Invariant) -> Bool {
        switch invariant {
        case .electionSafety, .voteOnce, .monotonic, .ordered, .appendOnly, .logMatching,
            .logTerms, .stateMachineSafety, .leaderCompleteness, .matchIsDurable,
            .electableIsComplete, .appliedWithData, .logIsWhole, .recoverable, .answeredOnce,
            .acknowledgedIsCommitted, .readIsFresh, .clientHistory, .membersFollowLog, .oneChange,
            .onlyVotersLead, .transferIsCaughtUp, .readIndexIsFresh:
            true
        case .electedByMajority, .committedByMajority, .preVoteChangesNothing, .leaderIsHeard,
            .windowIsKept, .snapshotIsChosen, .sendingHasEffect, .workGoesOn, .linearizable:
            checksMajoritiesAndProgress
        case .leavingHasReason: checksReasonsForLeaving
        }
    }
}

/// A violation of an invariant.
public struct Violation: Error, Hashable, Sendable {
    public var invariant: Invariant
    /// The node at which it was found.
    public var node: NodeID
    /// The other node concerned, or none.
    public var other: NodeID
    /// The position in the log, or index 0 with the term concerned.
    public var position: Position
    /// What went wrong, and the value that `position` is compared with.
    public var breach: Breach

    public init(
        invariant: Invariant, node: NodeID, other: NodeID, position: Position, breach: Breach
    ) {
        self.invariant = invariant
        self.node = node
        self.other = other
        self.position = position
        self.breach = breach
    }

    /// The index in question. If two logs share the entry at `position`, it is where they diverge.
    package var contestedIndex: LogIndex {
        if case .log(.differs(let own, _)) = breach { own.index } else { position.index }
    }
}
