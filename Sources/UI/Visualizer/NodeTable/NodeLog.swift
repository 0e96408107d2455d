import RaftSim

/// The state of an entry in one node's log.
enum EntryState: Hashable {
    /// Committed as far as this node knows.
    case committed
    /// On this node's disk, but not known here to be committed.
    case stored
    /// Not on this node's disk yet.
    case memory
    /// It, or an entry before it, differs from the newest leader's or from a committed one.
    case conflicting
}

/// One node's log as the grid shows it. It is built for every frame, so it uses binary search and
/// never scans the log.
struct NodeLog {
    let status: NodeState
    /// The indices of the entries whose terms are known; nil if there are none. A watched node may
    /// report only its last entry.
    let knownRange: ClosedRange<LogIndex>?
    /// The last compacted index; 0 if there is none.
    let compacted: LogIndex
    let applied: LogIndex?
    /// The first entry that differs from the newest leader's, or from a committed one.
    let conflict: LogIndex?
    /// Whether the newest leader's log is the one that it conflicts with.
    let conflictsWithLeader: Bool

    /// - Parameter furthest: a node that has the entries up to `committed`.
    init(
        _ status: NodeState, _ node: borrowing Node, leader: NodeState?, furthest: NodeState?,
        committed: LogIndex, superseded: LogIndex?
    ) {
        self.status = status
        let last = status.lastIndex ?? 0
        var (base, applied) = (status.log?.base.index ?? 0, status.applied)
        // Applying and compacting are reported one step before the Raft module is told of them.
        if let pending = node.pendingAdvance, let old = applied, let commit = status.commit {
            let new = max(old, min(pending.applied, commit))
            (applied, base) = (new, max(base, min(pending.compacted, new)))
        }
        (compacted, self.applied) = (base, applied)
        let first = status.log != nil ? base + 1 : max(1, last)
        knownRange = first <= last ? first...last : nil
        let commit = status.commit ?? 0
        let withLeader = leader.flatMap { leader in
            // A leader of an older term cannot replace newer or committed entries.
            NodeLog.firstDifference(status, leader).flatMap { index -> LogIndex? in
                guard let term = leader.term else { return nil }
                let isOlder = status.last?.term ?? 0 <= term && index > commit
                return term >= status.term ?? 0 || isOlder ? index : nil
            }
        }
        conflictsWithLeader = withLeader != nil
        let difference: LogIndex? =
            withLeader
            ?? furthest.flatMap { other in
                NodeLog.firstDifference(status, other)
                    .flatMap { $0 > commit && $0 <= max(committed, other.commit ?? 0) ? $0 : nil }
            }
        conflict = superseded.map { min($0, difference ?? $0) } ?? difference
    }

    var last: LogIndex { knownRange?.upperBound ?? compacted }

    /// - Precondition: `held` contains the index.
    func term(at index: LogIndex) -> Term { status.term(at: index) ?? 0 }

    /// - Precondition: `held` contains the index.
    func state(at index: LogIndex) -> EntryState {
        if let conflict, index >= conflict { return .conflicting }
        if let stable = status.stable, index > stable { return .memory }
        return index <= status.commit ?? 0 ? .committed : .stored
    }

    /// The indices after which the state of the entries changes.
    var stateEnds: [LogIndex] {
        [status.commit ?? 0, applied ?? 0, status.stable ?? last, (conflict ?? 1) - 1]
    }

    /// The last index of each term but the newest, newest first and at most `limit` of them.
    func termEnds(limit: Int) -> [LogIndex] {
        guard let knownRange else { return [] }
        var ends: [LogIndex] = []
        var index = knownRange.upperBound
        while ends.count < limit {
            let term = term(at: index)
            index =
                (knownRange.lowerBound..<index).partitioningIndex { self.term(at: $0) >= term } - 1
            guard index >= knownRange.lowerBound else { break }
            ends.append(index)
        }
        return ends
    }

    static func firstDifference(_ status: NodeState, _ reference: NodeState) -> LogIndex? {
        guard let log = status.log, let other = reference.log else { return nil }
        let first = max(log.base.index + 1, other.base.index)
        let last = min(log.lastIndex, other.lastIndex)
        guard first <= last,
            log.digest(at: last) != other.digest(at: last)
        else { return nil }
        // Digests cover everything before an index, so they differ from some point on.
        var index = (first..<last).partitioningIndex { log.digest(at: $0) != other.digest(at: $0) }
        // Watched logs may have equal terms and different digests, and term 0 where it is unknown.
        while index <= last {
            let (own, theirs) = (log.term(at: index) ?? 0, other.term(at: index) ?? 0)
            if own != theirs, own > 0, theirs > 0 { break }
            index = (index + 1..<last + 1).partitioningIndex {
                log.term(at: $0) != own || other.term(at: $0) != theirs
            }
        }
        return index <= last ? index : nil
    }
}
