import LogChecker
import RaftSim
import RaftTrials
import ContentLibrary
import TestSupport
import Testing

@testable import raftarium

/// For each injected bug, `explain` finds a violation in the trace of a lesson or a random run,
/// without being told about the bug.
@Suite("Injected bugs are detected in traces")
struct InjectedBugTraceTests {
    /// For each bug, the lesson or seed to run and the first rule that is violated.
    private static let traces: [RaftCore.Bug: (run: String, rule: Rule)] = [
        .doubleVote: ("tinykv-2aa-votes", .voteOncePerTerm),
        .voteKeptAcrossTerms: ("tinykv-2aa-elections", .newTermClearsVote),
        .anyLogWins: ("tinykv-2ab-votes", .logUpToDate),
        .longestLogWins: ("tinykv-2ab-votes", .lastTermFirst),
        .halfQuorum: ("tinykv-2aa-dead-nodes", .majority),
        .figure8: ("tinykv-2ab-current-term", .commitOnlyOwnTerm),
        .commitNoMinimum: ("commit-minimum", .commitUpToLastNew),
        .heartbeatCommitUncapped: ("heartbeat-commit", .heartbeatIsChecked),
        .truncateAlways: ("tinykv-2ab-append", .truncateOnlyConflict),
        .noPreviousCheck: ("tinykv-2ab-append", .logMatching),
        .acknowledgeTooMuch: ("acknowledge-what-matched", .acknowledgeWhatMatched),
        .staleAppendAccepted: ("stale-append", .staleTermIgnored),
        .stableIgnoresTerm: ("stable-term", .diskHoldsLog),
        .hardStateNotLoaded: ("vote-survives-a-crash", .restartKeepsHardState),
        .acknowledgeBeforeSync: ("persist-before-send", .persistBeforeSend),
        .appendBelowCommitRejected: ("append-below-commit", .appendIsAccepted),
        .hardStateNotPersisted: ("vote-survives-a-crash", .restartKeepsHardState),
        .commitNotPersisted: ("restart", .startsFromDisk),
        .staleTailLeft: ("stale-tail", .diskHoldsLog),
        .dataAndAppliedIndexInTwoBatches: ("crash-while-applying", .sameData),
        .appliedIndexNeverPersisted: ("crash-while-applying", .sameData),
        .writeBatchWrittenTwice: ("crash-while-applying", .sameData),
        .overriddenProposalsNeverAnswered: ("tinykv-2b-one-partition", .answeredOnce),
        .acknowledgeAtPropose: ("one-command", .answerAfterApply),
        .proposalMatchedByIndexOnly: ("answer-by-term", .answerMatchesTerm),
        .localReadWithoutLog: ("stale-read", .readsAreFresh),
        .gcDeletesTwoTooMany: ("log-gc", .diskHoldsLog),
        .gcWorkerNeverRuns: ("snapshot-half-way", .gcDeletesTruncated),
        .lastCompactedMovedEarly: ("full-disk-workers", .gcDeletesTruncated),
        .snapshotKeepsOldRecords: ("snapshot-life", .sameData),
        .snapshotLastTermForgotten: ("tinykv-2c-raft-snapshots", .snapshotTerm),
        .snapshotAppliedIndexForgotten: ("snapshot-life", .sameData),
        .snapshotTruncatedStateForgotten: ("snapshot-life", .startsFromDisk),
        .snapshotApplyNotSent: ("tinykv-2c-raft-snapshots", .sameData),
        .snapshotNotAwaited: ("snapshot-awaited", .sameData),
        .failedGenerationNotNotified: ("full-disk-workers", .snapshotWhenCompacted),
        .emptyRangeEndNotCleared: ("snapshot-life", .sameData),
        .snapshotCrashNotRepaired: ("snapshot-crash", .startsFromDisk),
        .snapshotWithoutSessions: ("sessions-in-snapshot", .sameData),
        .learnersCounted: ("learner", .commitByMajority),
        .preVoteRaisesTerm: ("rejoin-with-prevote", .preVoteChangesNothing),
        .silenceForgotten: ("deaf-leader", .checkQuorum),
        .windowIgnored: ("window-of-appends", .inflightWindow),
        .olderSnapshotSent: ("newest-snapshot", .newestSnapshot),
        .nextKeptAfterRejection: ("back-up-one-by-one", .leaderGoesBack),
        .readBeforeApply: ("stale-read", .readsAreFresh),
        .repliesNotRemembered: ("paid-twice", .requestCountsOnce),
        .directSwap: ("two-at-once", .majoritiesOverlap),
        .changeWhenAppended: ("single-server-change", .changeWhenApplied),
        .secondChange: ("one-change-at-a-time", .oneChangeAtATime),
        .newHalfDecides: ("two-at-once", .commitByMajority),
        .learnersVote: ("learner-promoted", .majority),
        .removedCampaigns: ("removed-server", .onlyVotersCampaign),
        .readBeforeOwnCommit: ("first-commit", .readsAreFresh),
        .readConfirmedAlone: ("lease", .readsAreFresh),
        .transferWithoutLog: ("hand-over", .transferWhenCaughtUp),
        .votesAskedBeforeSync: ("several-writes", .restartKeepsHardState),
        .heartbeatRepliesForgotten: ("seed23", .checkQuorum),
        .transferNeverEnds: ("hand-over-cut-short", .transferEnds),
        .membersOutliveSnapshot: ("snapshot-brings-members", .snapshotReplacesLog),
    ]

    @Test("the table covers every bug")
    func complete() {
        #expect(Set(Self.traces.keys) == Set(RaftCore.Bug.allCases))
    }

    @Test(
        "each bug is detected by the expected rule", .slow,
        arguments: sample(8, of: traces.keys.sorted { $0.rawValue < $1.rawValue }))
    func found(_ bug: RaftCore.Bug) throws {
        let (run, rule) = try #require(Self.traces[bug])
        let report = try TracedRun.report(on: Self.text(of: run, with: bug))
        #expect(report.cause?.violation.rule == rule)
        // An older snapshot and a needless election cost time but are safe.
        let isSlow = [.olderSnapshotSent, .heartbeatRepliesForgotten].contains(bug)
        #expect(report.verdict == (isSlow ? .suspicious : .broken))
    }

    /// A finding after a gap is at most suspicious, so a falsely detected gap would hide a bug.
    @Test("without the bug, the same run is healthy and its trace has no gap")
    func whole() throws {
        // One lesson shows a stale read.
        let others: [String: RunReport.Verdict] = ["lease": .broken]
        for run in sample(6, of: Set(Self.traces.values.map(\.run)).sorted()) {
            let report = try TracedRun.report(on: Self.text(of: run, with: nil))
            #expect(report.gap == nil, "\(run)")
            #expect(report.verdict == others[run] ?? RunReport.Verdict.none, "\(run)")
        }
    }

    @Test("a node that is added later is in the trace")
    func addedNode() throws {
        let report = try TracedRun.report(on: Self.text(of: "new-server", with: nil))
        #expect(report.verdict == RunReport.Verdict.none)
    }

    private static func text(of run: String, with bug: RaftCore.Bug?) throws -> String {
        if run.hasPrefix("seed"), let seed = UInt64(run.dropFirst(4)) {
            return FuzzCase(seed: seed, bugs: bug.map { [$0] } ?? []).run().script
        }
        let lesson = try #require(ScenarioLibrary.named(run))
        // A bug that the lesson itself injects would be found in place of this one.
        let lines = lesson.text.split(separator: "\n").prefix { !$0.hasPrefix("break ") }
        guard let bug else { return lines.joined(separator: "\n") }
        return lines.map { line in
            line.hasPrefix("cluster") ? "\(line)\nbreak \(bug.name)" : String(line)
        }.joined(separator: "\n")
    }
}
