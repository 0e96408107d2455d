// The names of cases, for reports and message keys. A browser has no reflection to find them.

extension Rule: CustomStringConvertible {
    public var description: String {
        switch self {
        case .higherTermWins: "higherTermWins"
        case .termGrows: "termGrows"
        case .staleTermIgnored: "staleTermIgnored"
        case .staleLeaderIsTold: "staleLeaderIsTold"
        case .votesOfTerm: "votesOfTerm"
        case .newTermClearsVote: "newTermClearsVote"
        case .candidateRaisesTerm: "candidateRaisesTerm"
        case .candidateVotesForItself: "candidateVotesForItself"
        case .requestTellsLast: "requestTellsLast"
        case .voteOncePerTerm: "voteOncePerTerm"
        case .voteIsNoted: "voteIsNoted"
        case .logUpToDate: "logUpToDate"
        case .lastTermFirst: "lastTermFirst"
        case .voteIsGranted: "voteIsGranted"
        case .majority: "majority"
        case .majorityIsEnough: "majorityIsEnough"
        case .oneLeader: "oneLeader"
        case .campaignAfterSilence: "campaignAfterSilence"
        case .leaderHeartbeats: "leaderHeartbeats"
        case .campaignAgain: "campaignAgain"
        case .electionTimeoutRandomised: "electionTimeoutRandomised"
        case .campaignOnOrder: "campaignOnOrder"
        case .onlyVotersCampaign: "onlyVotersCampaign"
        case .leaderOfTermIsFollowed: "leaderOfTermIsFollowed"
        case .knownLeaderNoVote: "knownLeaderNoVote"
        case .roleDecides: "roleDecides"
        case .preVote: "preVote"
        case .preVoteChangesNothing: "preVoteChangesNothing"
        case .leaderLease: "leaderLease"
        case .checkQuorum: "checkQuorum"
        case .leaderAppendOnly: "leaderAppendOnly"
        case .newLeaderAppendsEmptyEntry: "newLeaderAppendsEmptyEntry"
        case .previousEntryMatches: "previousEntryMatches"
        case .requestTellsPrevious: "requestTellsPrevious"
        case .appendIsAccepted: "appendIsAccepted"
        case .heartbeatIsChecked: "heartbeatIsChecked"
        case .logMatching: "logMatching"
        case .termsGrowAlongLog: "termsGrowAlongLog"
        case .truncateOnlyConflict: "truncateOnlyConflict"
        case .conflictsAreRemoved: "conflictsAreRemoved"
        case .committedNeverTruncated: "committedNeverTruncated"
        case .acknowledgeWhatMatched: "acknowledgeWhatMatched"
        case .countedIsOnDisk: "countedIsOnDisk"
        case .matchGrows: "matchGrows"
        case .commitByMajority: "commitByMajority"
        case .heldIsCommitted: "heldIsCommitted"
        case .commitOnlyOwnTerm: "commitOnlyOwnTerm"
        case .commitUpToLastNew: "commitUpToLastNew"
        case .commitIsLearned: "commitIsLearned"
        case .commitGrows: "commitGrows"
        case .heartbeatCommit: "heartbeatCommit"
        case .leaderIsComplete: "leaderIsComplete"
        case .sameCommands: "sameCommands"
        case .backUpByTerm: "backUpByTerm"
        case .leaderGoesBack: "leaderGoesBack"
        case .answersBringFurther: "answersBringFurther"
        case .staleRejectionIgnored: "staleRejectionIgnored"
        case .probeThenReplicate: "probeThenReplicate"
        case .inflightWindow: "inflightWindow"
        case .proposalsGoToLeader: "proposalsGoToLeader"
        case .onlyMembersAnswer: "onlyMembersAnswer"
        case .changeWhenApplied: "changeWhenApplied"
        case .oneChangeAtATime: "oneChangeAtATime"
        case .jointIsLeftFirst: "jointIsLeftFirst"
        case .majoritiesOverlap: "majoritiesOverlap"
        case .changeLeavesVoter: "changeLeavesVoter"
        case .changeFitsMembers: "changeFitsMembers"
        case .bothHalvesDecide: "bothHalvesDecide"
        case .removedPeersEnd: "removedPeersEnd"
        case .removedLeaderMakesWay: "removedLeaderMakesWay"
        case .leaderHandsOver: "leaderHandsOver"
        case .transferWhenCaughtUp: "transferWhenCaughtUp"
        case .transferEnds: "transferEnds"
        case .readConfirmedByQuorum: "readConfirmedByQuorum"
        case .readAfterOwnCommit: "readAfterOwnCommit"
        case .readByLease: "readByLease"
        case .snapshotWhenCompacted: "snapshotWhenCompacted"
        case .newestSnapshot: "newestSnapshot"
        case .staleSnapshotIgnored: "staleSnapshotIgnored"
        case .snapshotReplacesLog: "snapshotReplacesLog"
        case .snapshotTerm: "snapshotTerm"
        case .snapshotCovers: "snapshotCovers"
        case .persistBeforeSend: "persistBeforeSend"
        case .stableMatchesTerm: "stableMatchesTerm"
        case .restartKeepsHardState: "restartKeepsHardState"
        case .startsFromDisk: "startsFromDisk"
        case .diskHoldsLog: "diskHoldsLog"
        case .appliedIndexWithData: "appliedIndexWithData"
        case .sameData: "sameData"
        case .applyInOrder: "applyInOrder"
        case .applyCommitted: "applyCommitted"
        case .applyBehindSnapshot: "applyBehindSnapshot"
        case .appliedGrows: "appliedGrows"
        case .appliedIsCommitted: "appliedIsCommitted"
        case .logEndsAtLastIndex: "logEndsAtLastIndex"
        case .gcKeepsUntruncated: "gcKeepsUntruncated"
        case .gcDeletesTruncated: "gcDeletesTruncated"
        case .onlyGCTruncates: "onlyGCTruncates"
        case .snapshotInstalledWhole: "snapshotInstalledWhole"
        case .snapshotAwaited: "snapshotAwaited"
        case .failureIsTold: "failureIsTold"
        case .answerAfterApply: "answerAfterApply"
        case .answeredOnce: "answeredOnce"
        case .answerMatchesTerm: "answerMatchesTerm"
        case .readThroughLog: "readThroughLog"
        case .readsAreFresh: "readsAreFresh"
        case .oneOrderOfCommands: "oneOrderOfCommands"
        case .requestCountsOnce: "requestCountsOnce"
        case .sessionsExpireByLog: "sessionsExpireByLog"
        }
    }
}

extension Role: CustomStringConvertible {
    public var description: String {
        switch self {
        case .follower: "follower"
        case .preCandidate: "preCandidate"
        case .candidate: "candidate"
        case .leader: "leader"
        }
    }
}

extension MessageKind: CustomStringConvertible {
    public var description: String {
        switch self {
        case .append: "append"
        case .appendResponse: "appendResponse"
        case .vote: "vote"
        case .voteResponse: "voteResponse"
        case .preVote: "preVote"
        case .preVoteResponse: "preVoteResponse"
        case .snapshot: "snapshot"
        case .heartbeat: "heartbeat"
        case .heartbeatResponse: "heartbeatResponse"
        case .proposal: "proposal"
        case .timeoutNow: "timeoutNow"
        case .transferLeader: "transferLeader"
        case .readIndex: "readIndex"
        case .readIndexResponse: "readIndexResponse"
        }
    }
}

extension Bug: CustomStringConvertible {
    public var description: String {
        switch self {
        case .doubleVote: "doubleVote"
        case .voteKeptAcrossTerms: "voteKeptAcrossTerms"
        case .anyLogWins: "anyLogWins"
        case .longestLogWins: "longestLogWins"
        case .halfQuorum: "halfQuorum"
        case .figure8: "figure8"
        case .commitNoMinimum: "commitNoMinimum"
        case .heartbeatCommitUncapped: "heartbeatCommitUncapped"
        case .truncateAlways: "truncateAlways"
        case .noPreviousCheck: "noPreviousCheck"
        case .acknowledgeTooMuch: "acknowledgeTooMuch"
        case .staleAppendAccepted: "staleAppendAccepted"
        case .stableIgnoresTerm: "stableIgnoresTerm"
        case .hardStateNotLoaded: "hardStateNotLoaded"
        case .acknowledgeBeforeSync: "acknowledgeBeforeSync"
        case .appendBelowCommitRejected: "appendBelowCommitRejected"
        case .hardStateNotPersisted: "hardStateNotPersisted"
        case .commitNotPersisted: "commitNotPersisted"
        case .staleTailLeft: "staleTailLeft"
        case .dataAndAppliedIndexInTwoBatches: "dataAndAppliedIndexInTwoBatches"
        case .appliedIndexNeverPersisted: "appliedIndexNeverPersisted"
        case .writeBatchWrittenTwice: "writeBatchWrittenTwice"
        case .overriddenProposalsNeverAnswered: "overriddenProposalsNeverAnswered"
        case .acknowledgeAtPropose: "acknowledgeAtPropose"
        case .proposalMatchedByIndexOnly: "proposalMatchedByIndexOnly"
        case .localReadWithoutLog: "localReadWithoutLog"
        case .gcDeletesTwoTooMany: "gcDeletesTwoTooMany"
        case .gcWorkerNeverRuns: "gcWorkerNeverRuns"
        case .lastCompactedMovedEarly: "lastCompactedMovedEarly"
        case .snapshotKeepsOldRecords: "snapshotKeepsOldRecords"
        case .snapshotLastTermForgotten: "snapshotLastTermForgotten"
        case .snapshotAppliedIndexForgotten: "snapshotAppliedIndexForgotten"
        case .snapshotTruncatedStateForgotten: "snapshotTruncatedStateForgotten"
        case .snapshotApplyNotSent: "snapshotApplyNotSent"
        case .snapshotNotAwaited: "snapshotNotAwaited"
        case .failedGenerationNotNotified: "failedGenerationNotNotified"
        case .emptyRangeEndNotCleared: "emptyRangeEndNotCleared"
        case .snapshotCrashNotRepaired: "snapshotCrashNotRepaired"
        case .snapshotWithoutSessions: "snapshotWithoutSessions"
        case .learnersCounted: "learnersCounted"
        case .preVoteRaisesTerm: "preVoteRaisesTerm"
        case .silenceForgotten: "silenceForgotten"
        case .windowIgnored: "windowIgnored"
        case .olderSnapshotSent: "olderSnapshotSent"
        case .nextKeptAfterRejection: "nextKeptAfterRejection"
        case .readBeforeApply: "readBeforeApply"
        case .repliesNotRemembered: "repliesNotRemembered"
        case .directSwap: "directSwap"
        case .changeWhenAppended: "changeWhenAppended"
        case .secondChange: "secondChange"
        case .newHalfDecides: "newHalfDecides"
        case .learnersVote: "learnersVote"
        case .removedCampaigns: "removedCampaigns"
        case .readBeforeOwnCommit: "readBeforeOwnCommit"
        case .readConfirmedAlone: "readConfirmedAlone"
        case .transferWithoutLog: "transferWithoutLog"
        case .votesAskedBeforeSync: "votesAskedBeforeSync"
        case .heartbeatRepliesForgotten: "heartbeatRepliesForgotten"
        case .transferNeverEnds: "transferNeverEnds"
        case .membersOutliveSnapshot: "membersOutliveSnapshot"
        }
    }
}

extension CampaignRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .alreadyLeader: "alreadyLeader"
        case .notVoter: "notVoter"
        case .snapshotPending: "snapshotPending"
        case .changePending: "changePending"
        }
    }
}

extension ChangeRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .pending: "pending"
        case .joint: "joint"
        case .notJoint: "notJoint"
        case .noVoterLeft: "noVoterLeft"
        case .unreadable: "unreadable"
        }
    }
}

extension TransferRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .notMember: "notMember"
        case .learner: "learner"
        case .leadsAlready: "leadsAlready"
        case .underWay: "underWay"
        case .noLeader: "noLeader"
        }
    }
}

extension RoleReason: CustomStringConvertible {
    public var description: String {
        switch self {
        case .started: "started"
        case .electionTimeout: "electionTimeout"
        case .campaignOrdered: "campaignOrdered"
        case .preVoteWon: "preVoteWon"
        case .voteWon: "voteWon"
        case .voteLost: "voteLost"
        case .higherTerm: "higherTerm"
        case .leaderInTerm: "leaderInTerm"
        case .quorumInactive: "quorumInactive"
        case .transferred: "transferred"
        case .removed: "removed"
        case .manualTimeout: "manualTimeout"
        }
    }
}

extension ProposalRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .noLeader: "noLeader"
        case .notForwarding: "notForwarding"
        case .campaigning: "campaigning"
        case .notMember: "notMember"
        case .empty: "empty"
        case .transferring: "transferring"
        case .compaction: "compaction"
        case .removesItself: "removesItself"
        case .otherEpoch: "otherEpoch"
        }
    }
}

extension SnapshotRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .notNewer: "notNewer"
        case .logHasIt: "logHasIt"
        case .notMember: "notMember"
        case .notFollower: "notFollower"
        }
    }
}

extension ProgressState: CustomStringConvertible {
    public var description: String {
        switch self {
        case .probe: "probe"
        case .replicate: "replicate"
        case .snapshot: "snapshot"
        }
    }
}

extension TransferEnd: CustomStringConvertible {
    public var description: String {
        switch self {
        case .timeout: "timeout"
        case .replaced: "replaced"
        case .removed: "removed"
        case .leadershipOver: "leadershipOver"
        }
    }
}

extension SkipReason: CustomStringConvertible {
    public var description: String {
        switch self {
        case .repeated: "repeated"
        case .outdated: "outdated"
        case .expired: "expired"
        }
    }
}

extension VoteRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .staleTerm: "staleTerm"
        case .alreadyVoted: "alreadyVoted"
        case .knowsLeader: "knowsLeader"
        case .logBehind: "logBehind"
        }
    }
}

extension ProgressReason: CustomStringConvertible {
    public var description: String {
        switch self {
        case .acknowledged: "acknowledged"
        case .rejected: "rejected"
        case .unreachable: "unreachable"
        case .snapshotSent: "snapshotSent"
        case .snapshotReported: "snapshotReported"
        case .snapshotFailed: "snapshotFailed"
        }
    }
}

extension IgnoreReason: CustomStringConvertible {
    public var description: String {
        switch self {
        case .staleLeaderTold: "staleLeaderTold"
        case .staleTerm: "staleTerm"
        case .unknownPeer: "unknownPeer"
        case .wrongRole: "wrongRole"
        case .contradictsCommitted: "contradictsCommitted"
        case .beyondLog: "beyondLog"
        case .malformed: "malformed"
        case .removedPeer: "removedPeer"
        case .destroyedPeer: "destroyedPeer"
        }
    }
}

extension TimerReason: CustomStringConvertible {
    public var description: String {
        switch self {
        case .roleChange: "roleChange"
        case .leaderMessage: "leaderMessage"
        case .voteGranted: "voteGranted"
        case .electionTimeout: "electionTimeout"
        }
    }
}

extension RuleSwitch: CustomStringConvertible {
    @usableFromInline package var description: String {
        switch self {
        case .emptyAppendHeartbeats: "emptyAppendHeartbeats"
        case .fewTimerResets: "fewTimerResets"
        case .candidateStays: "candidateStays"
        case .ownVoteAtOnce: "ownVoteAtOnce"
        case .votesDespiteLeader: "votesDespiteLeader"
        case .staleRequestsRejected: "staleRequestsRejected"
        case .staleLeaderUntold: "staleLeaderUntold"
        case .nextOnReply: "nextOnReply"
        case .backByOne: "backByOne"
        case .everyAppendChecked: "everyAppendChecked"
        case .commitUnannounced: "commitUnannounced"
        case .volatileCommit: "volatileCommit"
        case .localCompaction: "localCompaction"
        case .redirects: "redirects"
        case .startsInSnapshotTerm: "startsInSnapshotTerm"
        case .ownMatchAtOnce: "ownMatchAtOnce"
        case .snapshotsToSilent: "snapshotsToSilent"
        case .nextAfterSnapshot: "nextAfterSnapshot"
        case .chunksResetTimer: "chunksResetTimer"
        case .firstChangeAtOnce: "firstChangeAtOnce"
        case .commitSynced: "commitSynced"
        case .answersAtApply: "answersAtApply"
        case .loopAwaitsLoad: "loopAwaitsLoad"
        case .staleSnapshotsReceived: "staleSnapshotsReceived"
        }
    }
}
