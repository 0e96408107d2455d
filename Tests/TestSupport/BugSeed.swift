import RaftSim

/// The run in which the fuzzer first finds an injected bug. A check that never fires proves
/// nothing.
package struct BugSeed: Hashable, Sendable {
    /// The first seed of `raftarium fuzz` that fails when every node has the bug.
    package let seed: UInt64
    /// The invariant that this run violates, or nil if the failure is that it never converges.
    package let invariant: Invariant?
}

extension Bug {
    /// Where the fuzzer finds this bug: measured, and checked by a test. A new bug needs a row.
    package var firstFailingSeed: BugSeed {
        switch self {
        case .doubleVote: BugSeed(seed: 1, invariant: .voteOnce)
        case .voteKeptAcrossTerms: BugSeed(seed: 1, invariant: nil)
        case .anyLogWins: BugSeed(seed: 1, invariant: .leaderCompleteness)
        case .longestLogWins: BugSeed(seed: 40, invariant: .leaderCompleteness)
        case .halfQuorum: BugSeed(seed: 1, invariant: .committedByMajority)
        case .figure8: BugSeed(seed: 12, invariant: .electableIsComplete)
        case .commitNoMinimum: BugSeed(seed: 140, invariant: .stateMachineSafety)
        case .heartbeatCommitUncapped: BugSeed(seed: 1, invariant: .ordered)
        case .truncateAlways: BugSeed(seed: 1, invariant: .ordered)
        case .noPreviousCheck: BugSeed(seed: 5, invariant: .logMatching)
        case .acknowledgeTooMuch: BugSeed(seed: 4, invariant: .matchIsDurable)
        case .staleAppendAccepted: BugSeed(seed: 1, invariant: .monotonic)
        case .stableIgnoresTerm: BugSeed(seed: 80, invariant: .logMatching)
        case .hardStateNotLoaded: BugSeed(seed: 1, invariant: .monotonic)
        case .acknowledgeBeforeSync: BugSeed(seed: 1, invariant: .electedByMajority)
        case .appendBelowCommitRejected: BugSeed(seed: 8, invariant: .sendingHasEffect)
        case .hardStateNotPersisted: BugSeed(seed: 1, invariant: .electedByMajority)
        case .commitNotPersisted: BugSeed(seed: 1, invariant: .recoverable)
        case .staleTailLeft: BugSeed(seed: 1, invariant: .logIsWhole)
        case .dataAndAppliedIndexInTwoBatches: BugSeed(seed: 58, invariant: .appliedWithData)
        case .appliedIndexNeverPersisted: BugSeed(seed: 2, invariant: .appliedWithData)
        case .writeBatchWrittenTwice: BugSeed(seed: 2, invariant: .appliedWithData)
        case .overriddenProposalsNeverAnswered: BugSeed(seed: 1, invariant: .answeredOnce)
        case .acknowledgeAtPropose: BugSeed(seed: 1, invariant: .acknowledgedIsCommitted)
        case .proposalMatchedByIndexOnly: BugSeed(seed: 1065, invariant: .acknowledgedIsCommitted)
        case .localReadWithoutLog: BugSeed(seed: 18, invariant: .readIsFresh)
        case .gcDeletesTwoTooMany: BugSeed(seed: 1, invariant: .logIsWhole)
        case .gcWorkerNeverRuns: BugSeed(seed: 1, invariant: nil)
        case .lastCompactedMovedEarly: BugSeed(seed: 55, invariant: nil)
        case .snapshotKeepsOldRecords: BugSeed(seed: 1, invariant: .logIsWhole)
        case .snapshotLastTermForgotten: BugSeed(seed: 1, invariant: .logIsWhole)
        case .snapshotAppliedIndexForgotten: BugSeed(seed: 1, invariant: .appliedWithData)
        case .snapshotTruncatedStateForgotten: BugSeed(seed: 1, invariant: .logIsWhole)
        case .snapshotApplyNotSent: BugSeed(seed: 1, invariant: .appliedWithData)
        case .snapshotNotAwaited: BugSeed(seed: 17, invariant: .appliedWithData)
        case .failedGenerationNotNotified: BugSeed(seed: 147, invariant: .workGoesOn)
        case .emptyRangeEndNotCleared: BugSeed(seed: 3, invariant: .appliedWithData)
        case .snapshotCrashNotRepaired: BugSeed(seed: 17, invariant: .recoverable)
        case .snapshotWithoutSessions: BugSeed(seed: 1, invariant: .appliedWithData)
        case .learnersCounted: BugSeed(seed: 10, invariant: .committedByMajority)
        case .preVoteRaisesTerm: BugSeed(seed: 3, invariant: .preVoteChangesNothing)
        case .silenceForgotten: BugSeed(seed: 4, invariant: .leaderIsHeard)
        case .windowIgnored: BugSeed(seed: 1, invariant: .windowIsKept)
        case .olderSnapshotSent: BugSeed(seed: 4, invariant: .snapshotIsChosen)
        case .nextKeptAfterRejection: BugSeed(seed: 1, invariant: .sendingHasEffect)
        case .readBeforeApply: BugSeed(seed: 54, invariant: .clientHistory)
        case .repliesNotRemembered: BugSeed(seed: 3, invariant: .linearizable)
        case .directSwap: BugSeed(seed: 1, invariant: .membersFollowLog)
        case .changeWhenAppended: BugSeed(seed: 1, invariant: .membersFollowLog)
        case .secondChange: BugSeed(seed: 1, invariant: .oneChange)
        case .newHalfDecides: BugSeed(seed: 2, invariant: .electedByMajority)
        case .learnersVote: BugSeed(seed: 1, invariant: .electedByMajority)
        case .removedCampaigns: BugSeed(seed: 2, invariant: .onlyVotersLead)
        case .readBeforeOwnCommit: BugSeed(seed: 1, invariant: .readIndexIsFresh)
        case .readConfirmedAlone: BugSeed(seed: 34, invariant: .readIndexIsFresh)
        case .transferWithoutLog: BugSeed(seed: 1, invariant: .transferIsCaughtUp)
        case .votesAskedBeforeSync: BugSeed(seed: 137, invariant: .monotonic)
        case .heartbeatRepliesForgotten: BugSeed(seed: 4, invariant: .leavingHasReason)
        case .transferNeverEnds: BugSeed(seed: 3, invariant: .workGoesOn)
        case .membersOutliveSnapshot: BugSeed(seed: 1, invariant: .membersFollowLog)
        }
    }
}
