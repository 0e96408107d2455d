/// One decision of the protocol, with its operands and the rule behind it.
///
/// Facts are trivial values of at most 48 bytes, so that recording them costs next to nothing. The
/// sentences that describe them are in the text catalog.
public enum Fact: Hashable, Sendable {
    case election(ElectionFact)
    case follower(FollowerFact)
    case leader(LeaderFact)
    case snapshot(SnapshotFact)
    case membership(MembershipFact)
    case leadership(LeadershipFact)
    case read(ReadFact)
    /// An entry with a client's request was skipped. `answered` and `last` are the position and
    /// number of the client's last request; both are zero if its session has expired.
    case requestSkipped(
        index: LogIndex, answered: Position, serial: Int, last: Int, client: UInt8,
        reason: SkipReason, isAwaited: Bool)
    case messageIgnored(
        kind: MessageKind, from: NodeID, term: Term, ownTerm: Term, reason: IgnoreReason)

    /// The rule behind the decision.
    public var rule: Rule {
        switch self {
        case .election(let fact): fact.rule
        case .follower(let fact): fact.rule
        case .leader(let fact): fact.rule
        case .snapshot(let fact): fact.rule
        case .membership(let fact): fact.rule
        case .leadership(let fact): fact.rule
        case .read(let fact): fact.rule
        case .requestSkipped(_, _, _, _, _, let reason, _):
            reason == .expired ? .sessionsExpireByLog : .requestCountsOnce
        // An append reply may acknowledge more entries than the leader has.
        case .messageIgnored(.appendResponse, _, _, _, .beyondLog): .acknowledgeWhatMatched
        case .messageIgnored(_, _, _, _, let reason): reason.rule
        }
    }
}

/// Why an entry with a client's request changed nothing.
public enum SkipReason: UInt8, Sendable, CaseIterable {
    /// The request was already applied, and its result is known.
    case repeated
    /// The client has sent later requests since.
    case outdated
    /// The client was idle for so long that its session expired.
    case expired
}

/// Why a message had no effect.
public enum IgnoreReason: UInt8, Sendable, CaseIterable {
    /// Its sender is a stale leader, and the reply tells it the new term.
    case staleLeaderTold
    case staleTerm, unknownPeer, wrongRole, contradictsCommitted, beyondLog, malformed
    /// Its sender was removed from the cluster, but did not know that when it sent the message.
    case removedPeer
    /// The peer that it is meant for was destroyed.
    case destroyedPeer
}

extension IgnoreReason {
    var rule: Rule {
        switch self {
        case .staleLeaderTold: .staleLeaderIsTold
        case .staleTerm: .staleTermIgnored
        case .unknownPeer: .onlyMembersAnswer
        case .wrongRole: .roleDecides
        case .contradictsCommitted: .committedNeverTruncated
        case .beyondLog: .heartbeatCommit
        case .malformed: .previousEntryMatches
        case .removedPeer, .destroyedPeer: .removedPeersEnd
        }
    }
}

/// Decisions about roles, votes and timers.
public enum ElectionFact: Hashable, Sendable {
    case roleChanged(RoleChange)
    case campaignRefused(reason: CampaignRefusal)
    // Positions come first in cases that have several, which keeps the value small.
    case voteGranted(
        theirs: Position, ours: Position, term: Term, candidate: NodeID, isPreVote: Bool)
    case voteRefused(
        theirs: Position, ours: Position, term: Term, candidate: NodeID, votedFor: NodeID,
        reason: VoteRefusal, isPreVote: Bool)
    case voteIgnored(candidate: NodeID, term: Term, leader: NodeID, ticksLeft: Int, isPreVote: Bool)
    case voteCounted(
        voter: NodeID, granted: Bool, term: Term, grants: NodeSet, refusals: NodeSet,
        isPreVote: Bool)
    case timerReset(reason: TimerReason, ticks: Int)
    case quorumChecked(active: NodeSet, isQuorum: Bool)
    /// A candidate for `term` received the rejection of a request for an earlier term.
    /// `isCounted`: whether it takes that for a denied vote, which can make it give up.
    case earlierRequestRejected(voter: NodeID, term: Term, isCounted: Bool)

    var rule: Rule {
        switch self {
        case .roleChanged(let change):
            change.to == .preCandidate ? .preVote : change.rule
        case .campaignRefused(let reason):
            reason == .alreadyLeader ? .campaignOnOrder : .onlyVotersCampaign
        case .voteGranted(_, _, _, _, let isPreVote): isPreVote ? .preVote : .logUpToDate
        case .voteRefused(_, _, _, _, _, let reason, _): reason.rule
        case .voteIgnored: .leaderLease
        case .voteCounted: .majority
        case .timerReset(let reason, _):
            [.roleChange, .electionTimeout].contains(reason)
                ? .electionTimeoutRandomised : .campaignAfterSilence
        case .quorumChecked: .checkQuorum
        case .earlierRequestRejected: .staleLeaderIsTold
        }
    }
}

/// A node changed its role, or kept it in a later term.
public struct RoleChange: Hashable, Sendable {
    public var from: Role
    public var to: Role
    public var oldTerm: Term
    public var term: Term
    /// The leader that it follows; none if it knows no leader.
    public var leader: NodeID
    public var reason: RoleReason
    /// The sender of the message that caused it; the node itself if there was no message.
    public var cause: NodeID

    public init(
        from: Role = .follower, to: Role, oldTerm: Term = 0, term: Term, leader: NodeID = .none,
        reason: RoleReason, cause: NodeID = .none
    ) {
        self.from = from
        self.to = to
        self.oldTerm = oldTerm
        self.term = term
        self.leader = leader
        self.reason = reason
        self.cause = cause
    }

    /// Whether a leader stepped down.
    public var isStepDown: Bool { from == .leader && to != .leader }
}

/// Why a node took a role.
public enum RoleReason: UInt8, Sendable, CaseIterable {
    case started, electionTimeout, campaignOrdered, preVoteWon, voteWon, voteLost
    case higherTerm, leaderInTerm, quorumInactive
    /// The leader ordered the election to transfer its leadership.
    case transferred
    /// The leader is no longer a voter.
    case removed
    /// Its election timer had run out and was waiting when it was told to campaign.
    case manualTimeout
}

/// Why a node did not start an election.
public enum CampaignRefusal: UInt8, Sendable, CaseIterable {
    case alreadyLeader, notVoter, snapshotPending
    /// A committed membership change is not applied yet.
    case changePending
}

/// Why a vote was denied.
public enum VoteRefusal: UInt8, Sendable, CaseIterable {
    case staleTerm, alreadyVoted, knowsLeader, logBehind
}

/// Why an election timer was reset.
public enum TimerReason: UInt8, Sendable, CaseIterable {
    case roleChange, leaderMessage, voteGranted, electionTimeout
}

extension RoleChange {
    /// The rule behind the change. A timeout means that a candidate got too few votes, or that a
    /// follower heard from no leader. Only a bug lets a node follow a leader of an older term.
    var rule: Rule {
        if reason == .leaderInTerm, term < oldTerm { return .staleTermIgnored }
        return from != .follower && reason == .electionTimeout ? .campaignAgain : reason.rule
    }
}

extension RoleReason {
    var rule: Rule {
        switch self {
        case .started: .restartKeepsHardState
        case .electionTimeout: .campaignAfterSilence
        case .campaignOrdered, .manualTimeout: .campaignOnOrder
        case .preVoteWon: .preVote
        case .voteWon, .voteLost: .majority
        case .higherTerm: .higherTermWins
        case .leaderInTerm: .leaderOfTermIsFollowed
        case .quorumInactive: .checkQuorum
        case .transferred: .transferWhenCaughtUp
        case .removed: .removedLeaderMakesWay
        }
    }
}

extension VoteRefusal {
    var rule: Rule {
        switch self {
        case .staleTerm: .staleLeaderIsTold
        case .alreadyVoted: .voteOncePerTerm
        case .knowsLeader: .knownLeaderNoVote
        case .logBehind: .logUpToDate
        }
    }
}

extension Position {
    /// What a fact holds in place of the hint if a rejection has none.
    package static let noHint = Position(index: -1, term: 0)
}

/// A follower's decisions about what its leader sends.
public enum FollowerFact: Hashable, Sendable {
    /// `isMatch`: whether the log has the previous entry; a bug accepts the append without it.
    case appendAccepted(
        previous: Position, last: Position, appended: Int, leader: NodeID, isMatch: Bool)
    /// `ours`: the follower's last index, and its term at `previous`; 0 if it has no entry there.
    case appendRejected(previous: Position, ours: Position, hint: LogIndex, leader: NodeID)
    case appendBelowCommit(leader: NodeID, previous: Position, commit: LogIndex)
    case conflictTruncated(leader: NodeID, from: Position, through: LogIndex, newTerm: Term)
    /// `leaderCommit`: the message's commit index. `lastNew`: the index up to which the log is
    /// known to match the leader's; for a heartbeat, the follower's last index.
    case commitLearned(
        from: LogIndex, to: LogIndex, leaderCommit: LogIndex, lastNew: LogIndex, leader: NodeID,
        by: MessageKind)
    /// The leader expects entries up to `commit`, but the log ends at `last`, so the node stops.
    case commitBeyondLog(leader: NodeID, commit: LogIndex, last: LogIndex)

    var rule: Rule {
        switch self {
        case .commitBeyondLog: .restartKeepsHardState
        case .appendAccepted, .appendRejected: .previousEntryMatches
        case .appendBelowCommit: .committedNeverTruncated
        case .conflictTruncated: .truncateOnlyConflict
        case .commitLearned(_, _, _, _, _, let kind):
            kind == .heartbeat ? .heartbeatCommit : .commitUpToLastNew
        }
    }
}

/// A leader's decisions about proposals and about its followers' progress.
public enum LeaderFact: Hashable, Sendable {
    case proposalAppended(at: Position, count: Int)
    case proposalForwarded(to: NodeID)
    case proposalDropped(reason: ProposalRefusal, term: Term)
    case acknowledged(peer: NodeID, from: LogIndex, to: LogIndex)
    case rejectionTaken(peer: NodeID, rejected: LogIndex, hint: Position, next: LogIndex)
    case rejectionIgnored(
        peer: NodeID, rejected: LogIndex, match: LogIndex, next: LogIndex, state: ProgressState)
    case progressChanged(
        peer: NodeID, from: ProgressState, to: ProgressState, match: LogIndex, next: LogIndex,
        reason: ProgressReason)
    case sendingPaused(peer: NodeID, state: ProgressState, inflight: Int)
    case commitAdvanced(from: LogIndex, to: Position, term: Term, holders: NodeSet)
    case commitHeldBack(at: Position, term: Term, holders: NodeSet)

    var rule: Rule {
        switch self {
        case .proposalAppended: .leaderAppendOnly
        case .proposalForwarded: .proposalsGoToLeader
        case .proposalDropped(let reason, _): reason.rule
        case .acknowledged: .countedIsOnDisk
        case .rejectionTaken(_, _, let hint, _): hint == .noHint ? .leaderGoesBack : .backUpByTerm
        case .rejectionIgnored: .staleRejectionIgnored
        case .progressChanged(_, _, let to, _, _, _):
            to == .snapshot ? .snapshotWhenCompacted : .probeThenReplicate
        case .sendingPaused(_, let state, _): state.rule
        case .commitAdvanced(_, let to, let term, _):
            to.term == term ? .commitByMajority : .commitOnlyOwnTerm
        case .commitHeldBack: .commitOnlyOwnTerm
        }
    }
}

/// Decisions about snapshots, at the node that sends one and at the node that gets it.
public enum SnapshotFact: Hashable, Sendable {
    case snapshotChosen(peer: NodeID, snapshot: Position, next: LogIndex, truncated: LogIndex)
    case snapshotUnavailable(peer: NodeID, next: LogIndex, truncated: LogIndex)
    case snapshotRestored(leader: NodeID, snapshot: Position, last: Position)
    case snapshotIgnored(
        leader: NodeID, snapshot: Position, commit: LogIndex, reason: SnapshotRefusal)

    var rule: Rule {
        switch self {
        case .snapshotChosen, .snapshotUnavailable: .snapshotWhenCompacted
        case .snapshotRestored: .snapshotReplacesLog
        case .snapshotIgnored: .staleSnapshotIgnored
        }
    }
}

/// Why a proposal was rejected.
public enum ProposalRefusal: UInt8, Sendable, CaseIterable {
    case noLeader, notForwarding, campaigning, notMember, empty
    /// A leadership transfer is in progress.
    case transferring
    /// It would compact the log, which only the leader itself may propose.
    case compaction
    /// It would remove this leader, which must transfer its leadership first.
    case removesItself
    /// It is meant for a different epoch, and so for a different configuration.
    case otherEpoch
}

/// Why a peer's `ProgressState` changed.
public enum ProgressReason: UInt8, Sendable, CaseIterable {
    case acknowledged, rejected, unreachable, snapshotSent, snapshotReported, snapshotFailed
}

/// Why a snapshot was not installed.
public enum SnapshotRefusal: UInt8, Sendable, CaseIterable {
    case notNewer, logHasIt, notMember, notFollower
}

extension ProgressState {
    /// The rule that pauses sending in this state.
    var rule: Rule {
        switch self {
        case .probe: .probeThenReplicate
        case .replicate: .inflightWindow
        case .snapshot: .snapshotWhenCompacted
        }
    }
}

extension ProposalRefusal {
    var rule: Rule {
        switch self {
        case .noLeader, .notForwarding, .campaigning, .empty: .proposalsGoToLeader
        case .transferring: .transferEnds
        case .notMember, .removesItself: .removedLeaderMakesWay
        case .compaction: .onlyGCTruncates
        case .otherEpoch: .changeFitsMembers
        }
    }
}

/// Decisions about membership changes.
public enum MembershipFact: Hashable, Sendable {
    /// A membership change took effect at this node.
    case configurationAdopted(
        voters: NodeSet, outgoing: NodeSet, learners: NodeSet, nextLearners: NodeSet, version: Int)
    /// A no-op replaced the change. Changes up to `pending` may not be applied yet.
    case changeRefused(at: LogIndex, reason: ChangeRefusal, pending: LogIndex, applied: LogIndex)

    var rule: Rule {
        switch self {
        case .configurationAdopted: .changeWhenApplied
        case .changeRefused(_, let reason, _, _):
            switch reason {
            case .pending: .oneChangeAtATime
            case .joint, .notJoint: .jointIsLeftFirst
            case .noVoterLeft, .unreadable: .changeLeavesVoter
            }
        }
    }
}

/// Decisions about leadership transfer.
public enum LeadershipFact: Hashable, Sendable {
    case transferBegun(to: NodeID, match: LogIndex, last: LogIndex)
    case transferForwarded(to: NodeID, leader: NodeID)
    case transferRefused(to: NodeID, reason: TransferRefusal)
    case transferEnded(to: NodeID, reason: TransferEnd)
    case electionOrdered(at: NodeID)
    case leaderForgotten(leader: NodeID)
    /// `forgetLeader()` had no effect: the node follows no leader, or lease reads forbid it.
    case leaderKept(leader: NodeID)

    var rule: Rule {
        switch self {
        case .transferBegun, .electionOrdered: .transferWhenCaughtUp
        case .transferRefused(_, .underWay): .transferEnds
        case .transferForwarded, .transferRefused, .transferEnded(_, .removed): .leaderHandsOver
        case .transferEnded: .transferEnds
        case .leaderForgotten, .leaderKept: .leaderLease
        }
    }
}

/// Why a leadership transfer was refused.
public enum TransferRefusal: UInt8, Sendable, CaseIterable {
    case notMember, learner, leadsAlready, underWay, noLeader
}

/// Why a leadership transfer ended.
public enum TransferEnd: UInt8, Sendable, CaseIterable {
    /// An election timeout has passed.
    case timeout
    /// A newer transfer request names another node.
    case replaced
    /// The transfer's target is no longer a voter.
    case removed
    /// This node is no longer the leader, which is the goal of a transfer.
    case leadershipOver
}

/// Decisions about ReadIndex requests.
public enum ReadFact: Hashable, Sendable {
    case forwarded(to: NodeID)
    /// This node knows no leader.
    case dropped(reader: NodeID)
    /// The leader has not committed anything in its term yet.
    case postponed(reader: NodeID, commit: LogIndex, term: Term)
    /// The read waits for a quorum to confirm that this node still leads.
    case queued(reader: NodeID, index: LogIndex, number: Int)
    case answered(reader: NodeID, index: LogIndex, mode: ReadMode)
    /// The leader's reply has arrived; the read waits until `index` is applied.
    case learned(leader: NodeID, index: LogIndex, applied: LogIndex)

    var rule: Rule {
        switch self {
        case .forwarded, .dropped: .proposalsGoToLeader
        case .queued, .learned: .readConfirmedByQuorum
        case .answered(_, _, let mode): mode == .lease ? .readByLease : .readConfirmedByQuorum
        case .postponed: .readAfterOwnCommit
        }
    }
}
