import LogChecker

/// A value that a finding can rest on, and for which an adapter may have guessed the field.
package enum Premise: String, CaseIterable, Sendable {
    case role, vote, commit, log, base, match, next
    /// The results of AppendEntries and RequestVote.
    case success, granted
    /// prevLogIndex, prevLogTerm, lastLogIndex and lastLogTerm.
    case previous, previousTerm, last, lastTerm

    /// Whether a field such as `Raft.commitIndex` has the name that the paper gives this value.
    package func hasPaperName(in field: String) -> Bool {
        let names: [String] =
            switch self {
            case .role: ["role", "state"]
            case .vote: ["votedfor"]
            case .commit: ["commitindex"]
            case .log: ["log", "logs"]
            case .base: ["lastincludedindex"]
            case .match: ["matchindex"]
            case .next: ["nextindex"]
            case .success: ["success"]
            case .granted: ["votegranted"]
            case .previous: ["prevlogindex"]
            case .previousTerm: ["prevlogterm"]
            case .last: ["lastlogindex"]
            case .lastTerm: ["lastlogterm"]
            }
        return names.contains { field.lowercased().hasSuffix("." + $0) }
    }
}

extension AttachFinding {
    /// The values that its check or its sentences have read.
    package var premises: [Premise] {
        switch kind {
        case .violation(let violation): violation.premises
        case .observed(let violation): violation.premises
        case .stall(let stall) where !stall.blocked.isEmpty: []
        case .stall(let stall): Premise.allCases.filter(stall.causes.flatMap(\.premises).contains)
        case .problem, .store, .endlessMessages: []
        }
    }
}

extension LogViolation {
    fileprivate var premises: [Premise] {
        switch self {
        case .vote(.twice): [.granted, .vote]
        case .vote(.forOlderLog): [.granted, .log]
        case .vote(.secondLeader): []
        case .vote: [.granted]
        case .log(.acceptedMismatch): [.log, .previous, .previousTerm, .success]
        case .log: [.log, .base]
        case .commit(.decreased): [.commit]
        case .commit: [.commit, .log, .base]
        default: []
        }
    }
}

extension AttachViolation {
    fileprivate var premises: [Premise] {
        switch self {
        case .matchIndexTooHigh: [.match, .success]
        case .acceptedWithoutStoring, .acceptedOtherEntry: [.log, .success]
        case .leaderCommittedBeyondLog, .committedUnsaved: [.commit, .log]
        case .acceptedMissingEntry, .acknowledgedBeyondSnapshot, .acknowledgedEntryLost:
            [.log, .base, .previous, .success]
        case .voteLost: [.granted, .vote]
        case .snapshotWentBack, .keptConflictingEntries: [.log, .base]
        case .stayedCandidate: [.role]
        case .misstatedLog: [.log, .last, .lastTerm]
        case .appendWithoutLeading, .timerNeverExpired: [.granted]
        case .keptLeading, .yieldedToOldTerm, .appliedAfterSnapshot, .campaignNotSaved: []
        }
    }
}

extension Stall.Cause {
    fileprivate var premises: [Premise] {
        switch self {
        case .votesIgnored, .refused, .splitVotes: [.granted]
        case .repeated(_, _, let reply, _): reply?.isSuccess == nil ? [] : [.success]
        case .crawled: [.previous]
        case .compacted: [.base, .previous]
        case .behind: [.log, .next]
        case .storedButNotApplied, .notAppended: [.log]
        case .notCommitted: [.commit, .log, .match]
        case .commitNotLearned, .notApplied: [.commit]
        case .stillCandidate: [.role]
        case .busy, .neverCampaigned, .leadsUnannounced, .neverAsked, .leadersChanged,
            .noHeartbeats, .silent, .impatient, .notAccepted:
            []
        }
    }
}
