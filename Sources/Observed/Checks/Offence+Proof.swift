/// The evidence needed to be sure of an offence.
enum Proof: Sendable {
    /// Two lines contradict each other, whatever else happened.
    case lines
    /// Two lines contradict each other, provided that each server's lines are in order.
    case order
    /// No line between the two may be missing. After a gap the offence is only suspicious.
    case sequence
    /// The offence is that something never happened. In a log with a gap it is not reported.
    case wholeLog
}

extension Offence {
    var proof: Proof {
        switch self {
        case .vote(let offence): offence.proof
        case .term(let offence): offence.proof
        case .log(let offence): offence.proof
        case .commit(let offence): offence.proof
        case .service(let offence): offence.proof
        case .store(let offence): offence.proof
        case .sending, .omission: .wholeLog
        case .tester: .lines
        }
    }
}

extension Offence {
    /// Whether the offence depends on the size of the majority.
    var countsServers: Bool {
        switch self {
        case .vote(.withoutMajority), .vote(.withoutNotedMajority), .commit(.withoutMajority),
            .omission(.leading), .omission(.committing):
            true
        default: false
        }
    }
}

extension VoteOffence {
    fileprivate var proof: Proof {
        switch self {
        case .twice, .secondLeader, .forOlderLog: .lines
        case .forgotten: .order
        case .inOldTerm, .keptFromBefore, .notForItself: .sequence
        case .withoutMajority, .withoutNotedMajority, .countedOld, .misstatedLast, .refused:
            .wholeLog
        }
    }
}

extension TermOffence {
    fileprivate var proof: Proof {
        switch self {
        case .fell, .forgotten: .order
        case .ledOn, .stoodInOldTerm, .stoodBesideLeader: .sequence
        case .ignoredHigher, .stoodDespiteLeader, .leaderWasSilent, .notAdopted, .timersTogether:
            .wholeLog
        }
    }
}

extension LogOffence {
    fileprivate var proof: Proof {
        switch self {
        case .differs, .replacedCommitted, .leadsWithoutCommitted: .lines
        case .leaderRewrote, .oldSnapshot: .order
        case .truncated, .tookFromOldLeader, .tookUnmatched, .lostByRestart,
            .snapshotTermLost, .keptConflict:
            .sequence
        case .tookCommand, .misstatedPrevious, .trimmedTooMuch, .refusedFitting,
            .acknowledgedTooMuch, .acknowledgedUnheld, .matchFell:
            .wholeLog
        }
    }
}

extension CommitOffence {
    fileprivate var proof: Proof {
        switch self {
        case .another, .unlikeLeader, .ofHeartbeat, .beyondLog: .lines
        case .olderTerm: .order
        case .fell, .unchecked: .sequence
        case .withoutMajority, .beyondLeader: .wholeLog
        }
    }
}

extension ServiceOffence {
    fileprivate var proof: Proof {
        switch self {
        case .another: .lines
        case .fell, .againAfterRestart: .sequence
        // A gap between the two lines is taken into account when the second one is read.
        case .twice: .order
        case .outOfOrder, .uncommitted: .wholeLog
        }
    }
}

extension StoreOffence {
    fileprivate var proof: Proof {
        switch self {
        case .dataDiffers, .cannotStart: .lines
        case .answeredAnew, .membersDiffer, .changedTogether, .missingOnDisk, .leftOnDisk: .sequence
        case .neverDeleted, .acknowledgedEarly, .answeredEarly, .answeredForAnother, .neverAnswered,
            .staleRead, .oldValue, .membersEarly, .secondChange, .stoodOutside:
            .wholeLog
        }
    }
}
