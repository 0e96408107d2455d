import RaftCore

/// How a node's log compares with the current leader's log, the committed entries and its own disk.
///
/// A deposed leader's log is no yardstick: a log that differs from it may be the correct one.
package struct LogStanding: Hashable, Sendable {
    /// What a log is compared with.
    package enum Reference: Hashable, Sendable {
        case leader(NodeID)
        case committed
    }

    package struct Difference: Hashable, Sendable {
        package let entries: ClosedRange<LogIndex>
        package let reference: Reference
    }

    /// The node's entries from the first one that differs from the reference.
    package let conflict: Difference?
    /// The entries of the reference that the node lacks, including those that it conflicts with.
    package let missing: Difference?
    /// The entries that are only in its memory. Nil if nothing is known about its disk.
    package let unwritten: ClosedRange<LogIndex>?
    /// The node has stored the entries of the reference through this index.
    package let storedThrough: LogIndex
}

extension Simulation {
    /// - Returns: nil if the node's log is unknown.
    package func standing(of id: NodeID) -> LogStanding? {
        standing(of: state(of: id), against: currentLeader.map { state(of: $0) })
    }

    /// The standing of each node, which is faster than asking for one at a time.
    package var standings: [LogStanding?] {
        let leader = currentLeader.map { state(of: $0) }
        return states.map { standing(of: $0, against: leader) }
    }

    /// The current leader's entry at the same index, if it is known to be a different one.
    package func leadersRival(to entry: Position) -> (leader: NodeID, entry: Position)? {
        guard let leader = currentLeader,
            let term = state(of: leader).log?.knownTerm(at: entry.index), term != entry.term
        else { return nil }
        return (leader, Position(index: entry.index, term: term))
    }

    // This runs for every node in every frame, so it uses binary search and never scans a log.
    private func standing(of state: NodeState, against leader: NodeState?) -> LogStanding? {
        guard let log = state.log else { return nil }
        let conflict = conflict(in: log, commit: state.commit ?? 0, with: leader)
        let agreed = conflict.map { $0.entries.lowerBound - 1 } ?? log.lastIndex
        let end = leader?.lastIndex ?? lastCommitted.index
        var missing: LogStanding.Difference?
        if agreed < end, leader?.id != state.id {
            let source = leader?.lastIndex == nil ? nil : leader?.id
            missing = LogStanding.Difference(
                entries: agreed + 1...end, reference: source.map { .leader($0) } ?? .committed)
        }
        let unwritten = unwrittenEntries(in: log, of: state.id)
        let written =
            lastStoredBeforeSnapshot(in: log, of: state.id) ?? unwritten.map { $0.lowerBound - 1 }
            ?? log.lastIndex
        return LogStanding(
            conflict: conflict, missing: missing, unwritten: unwritten,
            storedThrough: min(agreed, written, end))
    }

    private func conflict(in log: EntryLog, commit: LogIndex, with leader: NodeState?)
        -> LogStanding.Difference?
    {
        let superseded = firstSuperseded(in: log, after: commit)
        // An entry from a later term shows that the log output has omitted a newer leader.
        if let leader, log.last.term <= leader.term ?? 0,
            let index = leader.log.flatMap({ log.firstDifference(from: $0) })
        {
            return LogStanding.Difference(
                entries: min(index, superseded ?? index)...log.lastIndex,
                reference: .leader(leader.id))
        }
        return superseded.map {
            LogStanding.Difference(entries: $0...log.lastIndex, reference: .committed)
        }
    }

    private func firstSuperseded(in log: EntryLog, after commit: LogIndex) -> LogIndex? {
        let end = min(log.lastIndex, lastCommitted.index)
        return log.firstIndex(after: commit, through: end) { fate(of: $0).isSuperseded }
    }

    /// While a received snapshot is only in memory, the last committed entry of the log on disk.
    private func lastStoredBeforeSnapshot(in log: EntryLog, of id: NodeID) -> LogIndex? {
        guard let disk = storedLog(of: id), includes(log.base, disk) == false else { return nil }
        return firstSuperseded(in: disk, after: 0).map { $0 - 1 } ?? disk.lastIndex
    }

    private func unwrittenEntries(in log: EntryLog, of id: NodeID) -> ClosedRange<LogIndex>? {
        guard let disk = storedLog(of: id), !disk.matches(log.last) else { return nil }
        let first = log.firstIndex(after: 0, through: log.lastIndex) { includes($0, disk) != true }
        return first.map { $0...log.lastIndex }
    }
}

extension EntryLog {
    /// The first entry in a range that passes a test which all later entries pass too.
    fileprivate func firstIndex(
        after start: LogIndex, through end: LogIndex, where passes: (Position) -> Bool
    ) -> LogIndex? {
        let first = max(base.index, start) + 1
        guard first <= end else { return nil }
        let index = (first..<end + 1).partitioningIndex {
            passes(Position(index: $0, term: term(at: $0) ?? 0))
        }
        return index <= end ? index : nil
    }

    /// The first of this log's entries whose term is known to differ from that in the other log.
    fileprivate func firstDifference(from other: EntryLog) -> LogIndex? {
        let first = max(base.index + 1, other.base.index)
        let last = min(lastIndex, other.lastIndex)
        guard first <= last, digest(at: last) != other.digest(at: last) else { return nil }
        // Digests cover everything before an index, so they differ from some point on.
        var index = (first..<last).partitioningIndex { digest(at: $0) != other.digest(at: $0) }
        // Observed logs may have equal terms and different digests.
        while index <= last {
            let own = knownTerm(at: index)
            let theirs = other.knownTerm(at: index)
            if let own, let theirs, own != theirs { return index }
            index = (index + 1..<last + 1).partitioningIndex {
                knownTerm(at: $0) != own || other.knownTerm(at: $0) != theirs
            }
        }
        return nil
    }
}
