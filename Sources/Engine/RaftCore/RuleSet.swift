/// A variant of Raft, chosen by `rules=`: a set of `RuleSwitch`es and a few options.
package enum RuleSet: String, Hashable, Sendable, CaseIterable {
    /// etcd's raft in a TinyKV store. No switch is on.
    case `default`
    /// Figures 2 and 13 of the Raft paper.
    case paper
    /// TinyKV's project 2.
    case tinykv
    /// etcd's raft, in which a stale leader may never learn of a later term.
    case etcd

    /// The switches that are on in the newest engine.
    package var switches: RuleSwitches { switches(in: .newest) }

    /// The switches that are on. Recordings depend on them, so a change needs a new `Engine`.
    package func switches(in engine: Engine) -> RuleSwitches {
        var switches = firstSwitches
        if engine.hasRefinedRuleSets { switches.mask |= refinedSwitches.mask }
        if engine.followsTinyKVLoop { switches.mask |= switchesOfTinyKVLoop.mask }
        if engine.receivesStaleSnapshots { switches.mask |= switchesOfTinyKVTransport.mask }
        return switches
    }

    private var switchesOfTinyKVLoop: RuleSwitches {
        self == .tinykv ? [.redirects, .commitSynced, .answersAtApply, .loopAwaitsLoad] : []
    }

    private var switchesOfTinyKVTransport: RuleSwitches {
        self == .tinykv ? [.staleSnapshotsReceived] : []
    }

    private var refinedSwitches: RuleSwitches {
        switch self {
        case .default, .etcd: []
        case .paper: [.firstChangeAtOnce, .chunksResetTimer, .nextAfterSnapshot]
        case .tinykv: [.ownMatchAtOnce, .snapshotsToSilent, .nextAfterSnapshot]
        }
    }

    private var firstSwitches: RuleSwitches {
        switch self {
        case .default: []
        case .paper:
            [
                .emptyAppendHeartbeats, .fewTimerResets, .candidateStays, .ownVoteAtOnce,
                .votesDespiteLeader, .staleRequestsRejected, .nextOnReply, .backByOne,
                .everyAppendChecked, .commitUnannounced, .volatileCommit, .localCompaction,
                .redirects,
            ]
        case .tinykv:
            [
                .startsInSnapshotTerm, .ownVoteAtOnce, .staleRequestsRejected, .nextOnReply,
                .backByOne,
            ]
        case .etcd: [.staleLeaderUntold]
        }
    }
}

/// One way in which a rule set departs from the default rules. Like an injected `Bug`, each is an
/// alternative next to the default code, but it follows the paper or a real implementation.
@usableFromInline package enum RuleSwitch: UInt8, Sendable, CaseIterable {
    /// A heartbeat is an AppendEntries, with the consistency check, and empty if nothing is due.
    case emptyAppendHeartbeats
    /// Only a message from the leader, a granted vote or a new election resets the election timer.
    case fewTimerResets
    /// A candidate that a majority has rejected stays a candidate.
    case candidateStays
    /// A candidate counts its own vote before it is on disk.
    case ownVoteAtOnce
    /// A node that has not voted may grant its vote although it knows the leader of that term.
    case votesDespiteLeader
    /// Every request from an older term is rejected with the current term.
    case staleRequestsRejected
    /// Without PreVote or CheckQuorum, not even a non-voter replies to a leader of an older term.
    case staleLeaderUntold
    /// nextIndex advances on the reply, so a follower is sent everything it has not acknowledged.
    case nextOnReply
    /// A rejection carries no hint, and nextIndex goes back by one.
    case backByOne
    /// The consistency check also applies to an AppendEntries that starts below the commit index.
    case everyAppendChecked
    /// A new commit index causes no message; the next AppendEntries carries it.
    case commitUnannounced
    /// The commit index is not written to disk, except when it commits a membership change.
    case volatileCommit
    /// Each node compacts its own log, without an entry that tells it to.
    case localCompaction
    /// A node that neither leads nor forwards answers a proposal or a read with "not leader".
    case redirects
    /// A new cluster is in the term of its first snapshot, even at the manual pace.
    case startsInSnapshotTerm
    /// A leader counts its own entries as it appends them, unless its writes are asynchronous.
    case ownMatchAtOnce
    /// A snapshot is also sent to a follower that the leader has not heard from.
    case snapshotsToSilent
    /// nextIndex stays where it is until the follower has received the whole snapshot.
    case nextAfterSnapshot
    /// Every chunk of a snapshot counts as a message from the leader.
    case chunksResetTimer
    /// A new leader accepts a membership change unless its log holds an unapplied one.
    case firstChangeAtOnce
    /// A new commit index is synced before messages are sent and entries are applied.
    case commitSynced
    /// A leader that steps down answers a proposal only once it has applied that index.
    case answersAtApply
    /// The ready loop waits for a snapshot's data, which is written together with its indexes.
    case loopAwaitsLoad
    /// The transport doesn't ask Raft whether a snapshot is stale, and so receives all of it.
    case staleSnapshotsReceived
}

/// The switches that are on, as a bit mask.
@usableFromInline package struct RuleSwitches: Hashable, Sendable, ExpressibleByArrayLiteral {
    @usableFromInline var mask: UInt32 = 0

    @usableFromInline package init(arrayLiteral switches: RuleSwitch...) {
        for member in switches { mask |= 1 << UInt32(member.rawValue) }
    }

    @inlinable @inline(__always)
    package func contains(_ member: RuleSwitch) -> Bool {
        mask >> UInt32(member.rawValue) & 1 == 1
    }
}
