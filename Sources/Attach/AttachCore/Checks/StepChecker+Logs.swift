import LogChecker
import LogEvents
import RaftCore

/// Checks on how a node's log changes.
extension StepChecker {
    /// An entry as it first appeared in any log. Nil fields were unknown.
    struct KnownEntry {
        let command: Int?
        let previousTerm: Int?
        let holder: NodeID
    }

    mutating func checkLog(_ transition: Transition, _ new: ReportedState) {
        guard let log = new.log, let old = transition.old, let before = old.log else { return }
        let firstLost = before.indices.first {
            $0 > log.base && log.term(at: $0) != before.term(at: $0)
        }
        // Compaction alone is no sign that a message was accepted.
        let hasOtherEntries = firstLost != nil || log.lastIndex != before.lastIndex
        if hasOtherEntries || new.commit ?? 0 > old.commit ?? .max, transition.isExact {
            checkAccepted(transition, old, before)
        }
        guard log != before else { return }
        checkSnapshot(of: log, after: before, transition)
        checkEntriesAfterSnapshot(in: log, after: before, transition)
        if let firstLost { checkLoss(from: firstLost, of: before, leaving: log, transition) }
        for index in log.indices
        where log.term(at: index) != before.term(at: index)
            || log.command(at: index) != before.command(at: index)
        {
            checkMatching(at: index, in: log, of: transition.node)
        }
    }

    /// Checks that a running node still has the committed entries that it had compacted.
    private mutating func checkSnapshot(
        of log: ReportedLog, after before: ReportedLog, _ transition: Transition
    ) {
        guard log.lastIndex < before.base, before.base <= committed.lastIndex, !transition.isRestart
        else { return }
        report(
            .snapshotWentBack(from: before.base, to: log.base, last: log.lastIndex),
            by: transition.node)
    }

    /// Checks that a snapshot replaces all of a log that conflicts with it. This is only a warning,
    /// because the leader's next entry usually overwrites what is left.
    private mutating func checkEntriesAfterSnapshot(
        in log: ReportedLog, after before: ReportedLog, _ transition: Transition
    ) {
        guard transition.isExact, let request = transition.step.delivered?.message,
            request.kind == .snapshot, request.index == log.base,
            let nextTerm = log.term(at: log.base + 1)
        else { return }
        let hadConflict = before.term(at: log.base).differs(from: committed.term(at: log.base))
        let keptNextEntry = nextTerm == before.term(at: log.base + 1)
        guard hadConflict, keptNextEntry else { return }
        report(.keptConflictingEntries(after: log.base), by: transition.node, isWarning: true)
    }

    /// Checks an AppendEntries that changed a follower's log or commit index.
    private mutating func checkAccepted(
        _ transition: Transition, _ old: ReportedState, _ before: ReportedLog
    ) {
        guard let flight = transition.step.delivered, flight.message.kind == .append,
            let term = flight.message.term, term > 0, old.role != .leader
        else { return }
        let leader = flight.from.arrayIndex
        if term < old.term {
            return report(
                .log(.acceptedStaleAppend(leader: leader, theirs: term, own: old.term)),
                by: transition.node)
        }
        let isAccepted = transition.step.sent.contains {
            $0.to == flight.from && $0.message.kind == .appendReply && $0.message.isSuccess == true
        }
        guard isAccepted, let index = flight.message.index, let logTerm = flight.message.logTerm,
            index > before.base, before.term(at: index) != logTerm,
            // Otherwise the adapter's reading of the message may be wrong.
            entries[LoggedPosition(index: index, term: logTerm)] != nil
        else { return }
        let ownIndex = min(index, before.lastIndex)
        let violation = ReplicationViolation.acceptedMismatch(
            leader: leader, previous: LoggedPosition(index: index, term: logTerm),
            own: ownIndex > 0
                ? LoggedPosition(index: ownIndex, term: before.term(at: ownIndex)) : nil,
            isHeartbeat: flight.message.count == 0)
        report(.log(violation), by: transition.node)
    }

    /// Checks that a node may lose the entries from `first` on.
    private mutating func checkLoss(
        from first: Int, of before: ReportedLog, leaving log: ReportedLog, _ transition: Transition
    ) {
        guard let old = transition.old, let new = transition.new else { return }
        let node = transition.node
        let entry = committed[first].flatMap { $0.isHeld(by: before) ? $0 : nil }
        if transition.isRestart {
            self[node].lostTail = (old.term, before.lastIndex, first - 1)
            // A leader may commit with other nodes' copies before it has saved its own.
            guard let entry, holderCount(of: entry) ?? majority < majority else { return }
            return report(.log(.lostByRestart(from: before.lastIndex, to: first - 1)), by: node)
        }
        if old.role == .leader, new.role == .leader, old.term == new.term {
            let violation = ReplicationViolation.leaderRewrote(
                term: new.term, from: before.lastIndex, to: first - 1)
            return report(.log(violation), by: node)
        }
        // The leader of an earlier term may still overwrite an entry that was committed later.
        let term = transition.isExact ? new.term : old.term
        let isCommitted = entry.map { $0.committedIn <= term || first <= old.commit ?? 0 } ?? false
        // An entry of the current term came from the current leader, so it cannot conflict.
        // Some handlers obey a later leader without adopting its term.
        let leaderTerm = max(new.term, transition.step.delivered?.message.term ?? 0)
        guard isCommitted || before.terms.last == leaderTerm else { return }
        if let replacement = log.term(at: first), isCommitted {
            let violation = ReplicationViolation.replacedCommitted(
                index: first, old: before.term(at: first) ?? 0, new: replacement)
            return report(.log(violation), by: node)
        }
        if transition.step.delivered?.message.kind == .snapshot, log.lastIndex == log.base {
            return report(.log(.oldSnapshot(index: log.base, last: before.lastIndex)), by: node)
        }
        guard isCommitted || leaders[new.term] != nil else { return }
        let violation = ReplicationViolation.truncated(
            term: new.term, from: before.lastIndex, to: first - 1,
            leader: isCommitted ? nil : leaders[new.term]?.arrayIndex)
        report(.log(violation), by: node)
    }

    /// Checks Log Matching: an index and a term identify a command and the entry before it.
    private mutating func checkMatching(at index: Int, in log: ReportedLog, of node: NodeID) {
        let position = LoggedPosition(index: index, term: log.term(at: index))
        let own = KnownEntry(
            command: log.command(at: index),
            previousTerm: log.term(at: index - 1) ?? committed.term(at: index - 1), holder: node)
        guard let known = entries[position] else {
            entries[position] = own
            return
        }
        guard
            known.command.differs(from: own.command)
                || known.previousTerm.differs(from: own.previousTerm)
        else { return }
        let violation = ReplicationViolation.differs(
            index: index, term: position.term ?? 0, other: known.holder.arrayIndex)
        report(.log(violation), by: node)
    }

    /// How many nodes hold an entry; nil if some log is unknown or may be out of date.
    func holderCount(of entry: CommittedLog.Entry) -> Int? {
        var count = 0
        for node in nodes {
            guard !node.isBusy, let log = node.state?.log else { return nil }
            if entry.isHeld(by: log) { count += 1 }
        }
        return count
    }
}

extension Int? {
    /// Whether both values are known and are not equal.
    package func differs(from other: Int?) -> Bool { self != nil && other != nil && self != other }
}
