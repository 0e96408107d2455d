import RaftSim

/// The rule book's row for one rule, whether a simulated node broke it or a server in an observed
/// log. The rule's source and sentence are in the catalog under its name.
package struct RuleRow: Sendable {
    /// The lesson that shows the rule at work.
    package var lesson: String?
    /// The injected bug whose effect looks as if the rule were broken.
    package var bug: Bug?

    private init(_ lesson: String, _ bug: Bug? = nil) {
        (self.lesson, self.bug) = (lesson, bug)
    }

    fileprivate init() {}

    /// Rules that only explain, and can hardly be broken, need no row.
    fileprivate static let book: [Rule: RuleRow] = [
        .higherTermWins: RuleRow("stale-leader"),
        .termGrows: RuleRow("term-survives-a-blackout"),
        .staleTermIgnored: RuleRow("stale-append", .staleAppendAccepted),
        .votesOfTerm: RuleRow("late-vote"),
        .newTermClearsVote: RuleRow("new-term-new-vote", .voteKeptAcrossTerms),
        .candidateRaisesTerm: RuleRow("new-term-new-vote"),
        .candidateVotesForItself: RuleRow("one-vote-a-term"),
        .requestTellsLast: RuleRow("up-to-date-log"),
        .voteOncePerTerm: RuleRow("one-vote-a-term", .doubleVote),
        .voteIsNoted: RuleRow("vote-on-disk-first", .doubleVote),
        .logUpToDate: RuleRow("up-to-date-log", .anyLogWins),
        .lastTermFirst: RuleRow("longer-is-not-newer", .longestLogWins),
        .voteIsGranted: RuleRow("up-to-date-log"),
        .majority: RuleRow("half-is-no-majority", .halfQuorum),
        .majorityIsEnough: RuleRow("an-election"),
        .oneLeader: RuleRow("one-vote-a-term", .doubleVote),
        .campaignAfterSilence: RuleRow("heartbeats"),
        .leaderHeartbeats: RuleRow("heartbeats"),
        .campaignAgain: RuleRow("split-vote"),
        .electionTimeoutRandomised: RuleRow("timers-in-step"),
        .campaignOnOrder: RuleRow("hand-over"),
        .onlyVotersCampaign: RuleRow("removed-server", .removedCampaigns),
        .leaderOfTermIsFollowed: RuleRow("candidate-concedes"),
        .preVote: RuleRow("rejoin-with-prevote"),
        .preVoteChangesNothing: RuleRow("rejoin-with-prevote", .preVoteRaisesTerm),
        .leaderLease: RuleRow("removed-server"),
        .checkQuorum: RuleRow("deaf-leader", .silenceForgotten),
        .leaderAppendOnly: RuleRow("a-partition"),
        .newLeaderAppendsEmptyEntry: RuleRow("first-commit"),
        .previousEntryMatches: RuleRow("previous-entry", .noPreviousCheck),
        .requestTellsPrevious: RuleRow("previous-entry"),
        .appendIsAccepted: RuleRow("previous-entry", .appendBelowCommitRejected),
        .heartbeatIsChecked: RuleRow("heartbeat-commit", .heartbeatCommitUncapped),
        .logMatching: RuleRow("previous-entry", .noPreviousCheck),
        .termsGrowAlongLog: RuleRow("previous-entry"),
        .truncateOnlyConflict: RuleRow("truncate-conflict", .truncateAlways),
        .conflictsAreRemoved: RuleRow("truncate-conflict"),
        .committedNeverTruncated: RuleRow("a-partition", .staleAppendAccepted),
        .acknowledgeWhatMatched: RuleRow("acknowledge-what-matched", .acknowledgeTooMuch),
        .countedIsOnDisk: RuleRow("persist-before-send", .acknowledgeBeforeSync),
        .matchGrows: RuleRow("acknowledge-what-matched"),
        .commitByMajority: RuleRow("majority-commits", .halfQuorum),
        .heldIsCommitted: RuleRow("majority-commits"),
        .commitOnlyOwnTerm: RuleRow("figure-8", .figure8),
        .commitUpToLastNew: RuleRow("commit-minimum", .commitNoMinimum),
        .commitIsLearned: RuleRow("majority-commits"),
        .commitGrows: RuleRow("restart", .commitNotPersisted),
        .heartbeatCommit: RuleRow("heartbeat-commit", .heartbeatCommitUncapped),
        .leaderIsComplete: RuleRow("up-to-date-log", .longestLogWins),
        .sameCommands: RuleRow("figure-8", .figure8),
        .backUpByTerm: RuleRow("back-up-by-hint"),
        .leaderGoesBack: RuleRow("back-up-one-by-one", .nextKeptAfterRejection),
        .answersBringFurther: RuleRow("back-up-one-by-one", .nextKeptAfterRejection),
        .probeThenReplicate: RuleRow("window-of-appends"),
        .inflightWindow: RuleRow("window-of-appends", .windowIgnored),
        .proposalsGoToLeader: RuleRow("proposal-at-a-follower"),
        .changeWhenApplied: RuleRow("single-server-change", .changeWhenAppended),
        .oneChangeAtATime: RuleRow("one-change-at-a-time", .secondChange),
        .jointIsLeftFirst: RuleRow("two-at-once"),
        .majoritiesOverlap: RuleRow("two-at-once", .directSwap),
        .bothHalvesDecide: RuleRow("two-at-once", .newHalfDecides),
        .removedPeersEnd: RuleRow("destroyed-peer"),
        .removedLeaderMakesWay: RuleRow("leader-leaves"),
        .leaderHandsOver: RuleRow("hand-over"),
        .transferWhenCaughtUp: RuleRow("hand-over", .transferWithoutLog),
        .transferEnds: RuleRow("hand-over-cut-short", .transferNeverEnds),
        .readConfirmedByQuorum: RuleRow("lease", .readConfirmedAlone),
        .readAfterOwnCommit: RuleRow("first-commit", .readBeforeOwnCommit),
        .readByLease: RuleRow("slow-clock"),
        .snapshotWhenCompacted: RuleRow("snapshot-life", .failedGenerationNotNotified),
        .newestSnapshot: RuleRow("newest-snapshot", .olderSnapshotSent),
        .snapshotReplacesLog: RuleRow("snapshot-brings-members", .membersOutliveSnapshot),
        .snapshotTerm: RuleRow("snapshot-life", .snapshotLastTermForgotten),
        .snapshotCovers: RuleRow("snapshot-life", .snapshotKeepsOldRecords),
        .persistBeforeSend: RuleRow("persist-before-send", .acknowledgeBeforeSync),
        .stableMatchesTerm: RuleRow("stable-term", .stableIgnoresTerm),
        .restartKeepsHardState: RuleRow("vote-survives-a-crash", .hardStateNotPersisted),
        .startsFromDisk: RuleRow("snapshot-crash", .snapshotCrashNotRepaired),
        .diskHoldsLog: RuleRow("stale-tail", .staleTailLeft),
        .appliedIndexWithData: RuleRow("crash-while-applying", .dataAndAppliedIndexInTwoBatches),
        .sameData: RuleRow("crash-while-applying", .appliedIndexNeverPersisted),
        .applyInOrder: RuleRow("crash-while-applying", .writeBatchWrittenTwice),
        .applyCommitted: RuleRow("majority-commits"),
        .applyBehindSnapshot: RuleRow("restart", .snapshotAppliedIndexForgotten),
        .appliedGrows: RuleRow("crash-while-applying"),
        .appliedIsCommitted: RuleRow("restart", .commitNotPersisted),
        .logEndsAtLastIndex: RuleRow("stale-tail", .staleTailLeft),
        .gcKeepsUntruncated: RuleRow("log-gc", .gcDeletesTwoTooMany),
        .gcDeletesTruncated: RuleRow("log-gc", .gcWorkerNeverRuns),
        .onlyGCTruncates: RuleRow("log-gc"),
        .snapshotInstalledWhole: RuleRow("snapshot-life", .snapshotKeepsOldRecords),
        .snapshotAwaited: RuleRow("snapshot-awaited", .snapshotNotAwaited),
        .failureIsTold: RuleRow("full-disk-workers", .failedGenerationNotNotified),
        .answerAfterApply: RuleRow("overridden-proposal", .acknowledgeAtPropose),
        .answeredOnce: RuleRow("overridden-proposal", .overriddenProposalsNeverAnswered),
        .answerMatchesTerm: RuleRow("answer-by-term", .proposalMatchedByIndexOnly),
        .readThroughLog: RuleRow("stale-read", .localReadWithoutLog),
        .readsAreFresh: RuleRow("stale-read", .localReadWithoutLog),
        .oneOrderOfCommands: RuleRow("paid-twice", .repliesNotRemembered),
        .requestCountsOnce: RuleRow("paid-twice", .repliesNotRemembered),
    ]
}

extension Rule {
    package var row: RuleRow { RuleRow.book[self] ?? RuleRow() }

    /// The injected bug whose shortest story shows this rule broken; nil if none does.
    package var bugWithStory: Bug? {
        self == .termGrows ? .hardStateNotLoaded : row.bug ?? Bug.allCases.first { $0.rule == self }
    }
}

extension Violation {
    /// The rule that was violated.
    package var rule: Rule {
        switch breach {
        case .term(.votedTwice): .voteOncePerTerm
        case .term(.secondLeader): .oneLeader
        case .term(.wentBack), .term(.forgotten): .termGrows
        case .term(.ledByFew(_, _, let lack)): lack.rule(otherwise: .majority)
        case .term(.preVoteMovedTerm), .term(.preVoteMovedVote), .term(.preVoteMovedTimer):
            .preVoteChangesNothing
        case .index(.commitWentBack): .commitGrows
        case .index(.appliedWentBack): .appliedGrows
        case .index(.matchWentBack), .index(.nextBehindMatch): .matchGrows
        case .index(.appliedBeyondCommit): .applyCommitted
        case .index(.commitBeyondLog): .commitUpToLastNew
        case .log(.leaderRewrote): .leaderAppendOnly
        case .log(.committedReplaced): .committedNeverTruncated
        case .log(.differs): .logMatching
        case .log(.termAhead), .log(.termsShrink): .termsGrowAlongLog
        case .commit(.ofAnother), .commit(.unseen), .commit(.appliedAnother): .sameCommands
        case .commit(.missingAtLeader), .commit(.missingAtElectable): .leaderIsComplete
        case .commit(.countedMissing): .countedIsOnDisk
        case .commit(.heldByFew(_, _, let lack)): lack.rule(otherwise: .commitByMajority)
        case .leading(.unheard), .leading(.steppedDown): .checkQuorum
        case .leading(.windowExceeded): .inflightWindow
        case .leading(.olderSnapshot): .newestSnapshot
        case .leading(.inVain): .answersBringFurther
        case .store(.dataDiffers): .sameData
        case .store(.truncatedBeyondApplied): .snapshotCovers
        case .store(.deletedUntruncated), .store(.lastNotKept), .store(.entriesLeftBehind):
            .diskHoldsLog
        case .store(.cannotStart): .startsFromDisk
        case .store(.standsStill): .failureIsTold
        case .answer(.again), .answer(.never), .answer(.voided): .answeredOnce
        case .answer(.uncommitted): .answerAfterApply
        case .answer(.stale), .answer(.other): .readsAreFresh
        case .answer(.unordered): .oneOrderOfCommands
        case .members(.others): .changeWhenApplied
        case .members(.withoutOld): .majoritiesOverlap
        case .members(.secondChange): .oneChangeAtATime
        case .members(.leadsWithoutVote): .onlyVotersCampaign
        case .members(.orderedTooEarly): .transferWhenCaughtUp
        case .members(.staleRead): .readsAreFresh
        case .members(.destroyedAsMember): .removedPeersEnd
        }
    }
}

extension MajorityLack {
    fileprivate func rule(otherwise rule: Rule) -> Rule {
        switch self {
        case .voters: rule
        case .oldVoters, .newVoters: .bothHalvesDecide
        case .disk: .persistBeforeSend
        }
    }
}
