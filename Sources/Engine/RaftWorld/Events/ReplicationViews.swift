import RaftCore

/// An AppendEntries that a follower has accepted.
package struct AcceptedAppend: Sendable {
    package let leader: NodeID
    /// The request's last entry, or prevLogIndex and prevLogTerm if it has none.
    package let last: Position
    /// The entries that are new to the follower.
    package let appended: ClosedRange<LogIndex>?
    /// False if wrong code has accepted a request that fails the consistency check.
    package let isMatch: Bool
}

/// An AppendEntries that has failed a follower's consistency check.
package struct RejectedAppend: Sendable {
    package let leader: NodeID
    /// prevLogIndex and prevLogTerm.
    package let previous: Position
    /// The term of the follower's entry at prevLogIndex; nil if it has none there.
    package let ownTerm: Term?
    package let ownLastIndex: LogIndex
}

/// The entries that a follower has deleted, because the first conflicts with its leader's.
package struct Deletion: Sendable {
    package let leader: NodeID
    package let first: Position
    package let entries: ClosedRange<LogIndex>
    /// The term of the leader's entry at the first index.
    package let newTerm: Term
}

/// A leader's new commitIndex.
package struct CommitAdvance: Sendable {
    package let oldIndex: LogIndex
    package let last: Position
    /// The leader's term.
    package let term: Term
    /// The voters that had acknowledged the last entry.
    package let holders: NodeSet

    /// Nil if wrong code has lowered its commitIndex.
    package var entries: ClosedRange<LogIndex>? {
        oldIndex < last.index ? oldIndex + 1...last.index : nil
    }
}

/// A follower's new commitIndex.
package struct LearnedCommit: Sendable {
    package let leader: NodeID
    /// The message that has carried it.
    package let message: MessageKind
    package let leaderCommit: LogIndex
    package let oldIndex: LogIndex
    package let index: LogIndex

    package var entries: ClosedRange<LogIndex>? { oldIndex < index ? oldIndex + 1...index : nil }
}

extension Event {
    package var acceptedAppend: AcceptedAppend? {
        switch kind {
        case .fact(.follower(.appendAccepted(_, let last, let count, let leader, let isMatch))):
            AcceptedAppend(
                leader: leader, last: last,
                appended: count > 0 ? last.index - count + 1...last.index : nil, isMatch: isMatch)
        default: nil
        }
    }

    package var rejectedAppend: RejectedAppend? {
        switch kind {
        case .fact(.follower(.appendRejected(let previous, let ours, _, let leader))):
            RejectedAppend(
                leader: leader, previous: previous, ownTerm: ours.term == 0 ? nil : ours.term,
                ownLastIndex: ours.index)
        default: nil
        }
    }

    package var deletion: Deletion? {
        switch kind {
        case .fact(.follower(.conflictTruncated(let leader, let first, let last, let newTerm))):
            Deletion(leader: leader, first: first, entries: first.index...last, newTerm: newTerm)
        default: nil
        }
    }

    package var commitAdvance: CommitAdvance? {
        switch kind {
        case .fact(.leader(.commitAdvanced(let from, let to, let term, let holders))):
            CommitAdvance(oldIndex: from, last: to, term: term, holders: holders)
        default: nil
        }
    }

    package var learnedCommit: LearnedCommit? {
        switch kind {
        case .fact(.follower(.commitLearned(let from, let to, let theirs, _, let leader, let by))):
            LearnedCommit(
                leader: leader, message: by, leaderCommit: theirs, oldIndex: from, index: to)
        default: nil
        }
    }
}
