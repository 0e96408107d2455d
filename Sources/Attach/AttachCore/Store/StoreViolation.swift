import RaftCore

/// Something that the store around a Raft did wrong, as its disk or its clients show.
package enum StoreViolation: Hashable, Sendable {
    case recordMissing(name: String, isInOtherEngine: Bool)
    case entryMissing(index: Int, truncated: Int, last: Int)
    case wrongLastTerm(index: Int, saved: Int, actual: Int)
    case staleTail(saved: Int, actual: Int)
    case entryNotWritten(index: Int, term: Int)
    case appliedBeyondLast(applied: Int, last: Int)
    case truncatedBeyondApplied(truncated: Int, applied: Int)
    case truncatedWentBack(from: Int, to: Int)
    case wrongTruncatedTerm(index: Int, saved: Int, actual: Int)
    /// The node has told another one something that is not on its disk.
    case entriesNotSaved(index: Int, last: Int)
    case termNotSaved(term: Int, saved: Int)
    case voteNotSaved(candidate: NodeID, term: Int)
    /// A nil value stands for a key that does not exist.
    case wrongData(applied: Int, key: String, stored: String?, expected: String?)
    case wrongColumnFamily(ClientOperation, used: String, requested: String)
    case appliedNotSaved(index: Int, saved: Int)
    /// - Parameter index: nil if the request has no entry.
    case successWithoutCommit(ClientOperation, index: Int?, isReplaced: Bool)
    case answerToAnother(ClientOperation, kind: String)
    case incompleteAnswer(ClientOperation, lacks: String)
    /// - Parameter since: the newest index that a client had seen when the read began.
    case staleRead(ClientOperation, got: [String: String], expected: [String: String], since: Int)
    case neverAnswered(ClientOperation, index: Int)
    case answeredTwice(ClientOperation)
    /// A leader has applied an entry of its own term, and still answered with an error.
    case errorAfterApply(ClientOperation, error: String)

    var rule: Rule? {
        switch self {
        case .recordMissing, .appliedBeyondLast: .startsFromDisk
        case .entryMissing, .wrongLastTerm, .staleTail, .entryNotWritten: .diskHoldsLog
        case .truncatedBeyondApplied: .snapshotCovers
        case .wrongTruncatedTerm: .snapshotTerm
        case .entriesNotSaved, .termNotSaved, .voteNotSaved: .persistBeforeSend
        case .wrongData, .wrongColumnFamily: .sameData
        case .appliedNotSaved: .appliedIndexWithData
        case .successWithoutCommit(_, _, isReplaced: false): .answerAfterApply
        case .successWithoutCommit, .answerToAnother: .answerMatchesTerm
        case .staleRead: .readsAreFresh
        case .neverAnswered, .answeredTwice, .errorAfterApply: .answeredOnce
        case .truncatedWentBack, .incompleteAnswer: nil
        }
    }

    var ruleName: String {
        if case .truncatedWentBack = self { "truncatedIndex" } else { rule?.name ?? "response" }
    }

    /// Whether a key has badger's version suffix, which it gets when its batch is written again.
    package var isFromReusedBatch: Bool {
        guard case .wrongData(_, let key, _, expected: nil) = self else { return false }
        return key.contains("\\xff")
    }

    /// The records that disagree, by their keys in the protocol.
    package var records: [String] {
        let (local, apply) = ("RaftLocalState", "RaftApplyState")
        return switch self {
        case .recordMissing(let name, _): [name]
        case .entryMissing(let index, _, _): ["entry:\(index)", local, apply]
        case .wrongLastTerm(let index, _, _), .entryNotWritten(let index, _),
            .entriesNotSaved(let index, _), .staleTail(let index, _):
            [local, "entry:\(index)"]
        case .appliedBeyondLast: [local, apply]
        case .truncatedBeyondApplied, .truncatedWentBack, .wrongTruncatedTerm, .appliedNotSaved:
            [apply]
        case .termNotSaved, .voteNotSaved: [local]
        case .wrongData(_, let key, _, _): ["data:\(key)", apply]
        case .staleRead(_, let got, let expected, _):
            Set(got.keys).union(expected.keys).filter { got[$0] != expected[$0] }.sorted()
                .map { "data:\($0)" }
        case .wrongColumnFamily, .successWithoutCommit, .answerToAnother, .incompleteAnswer,
            .neverAnswered, .answeredTwice, .errorAfterApply:
            []
        }
    }

    /// Whether a client or a restart gets over it.
    var isWarning: Bool { rule == .answeredOnce || rule == .appliedIndexWithData }
}

/// The part of TinyKV's raftstore that is responsible for what went wrong.
package enum LabFunction: String, Sendable {
    case append = "Append"
    case saveReadyState = "SaveReadyState"
    case applySnapshot = "ApplySnapshot"
    case handleRaftReady = "HandleRaftReady"
    case compactLog = "CompactLog"
    case proposeRaftCommand
}
