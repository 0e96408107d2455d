/// Checks on how Raft logs change, and on the AppendEntries requests that change them.
extension TraceChecker {
    mutating func checkLog(of server: ServerID, from old: ServerState, to next: ServerState) {
        let isChanged = next.log != nil && old.log != nil && next.log != old.log
        // A leader may step down with its own commits, and a snapshot may arrive by another route.
        let isFollowing =
            next.role != .leader && old.role != .leader && next.log?.base == old.log?.base
        if isFollowing, isChanged || next.commit ?? 0 > old.commit ?? .max,
            checkAppends(of: server, from: old, to: next)
        {
            return
        }
        guard isChanged, let log = next.log, let before = old.log else { return }
        if log.base > before.base, log.base > servers[server].snapshot,
            seen.contains(.snapshots), seen.contains(.receivedRequests)
        {
            deferFinding(
                .log(.compactedTooMuch(base: log.base, snapshot: servers[server].snapshot)), server,
                unless: .covers(index: log.base))
        }
        let difference = log.firstDifference(from: before)
        if old.role == .leader, next.role == .leader, old.term == next.term {
            guard log.lastIndex < before.lastIndex || difference != nil else { return }
            let (term, kept) = (next.term ?? 0, difference.map { $0 - 1 } ?? log.lastIndex)
            return addViolation(
                .log(.leaderRewrote(term: term, from: before.lastIndex, to: kept)), server)
        }
        if let difference, difference <= old.commit ?? 0 {
            let violation = ReplicationViolation.replacedCommitted(
                index: difference, old: before.term(at: difference) ?? 0,
                new: log.term(at: difference))
            return addViolation(.log(violation), server)
        }
        if log.lastIndex < before.lastIndex, difference == nil {
            checkShorter(log, than: before, at: server, from: old, to: next)
        }
        checkMatching(log, of: server)
    }

    /// Checks a log that became shorter without any of its entries being replaced.
    private mutating func checkShorter(
        _ log: TermLog, than before: TermLog, at server: ServerID, from old: ServerState,
        to next: ServerState
    ) {
        let lost = log.lastIndex + 1
        if log.base > before.base || log.runs.isEmpty && log.lastIndex > 0 {
            // A snapshot replaced the log.
            guard log.lastIndex < max(old.commit ?? 0, old.applied ?? 0) else { return }
            return addViolation(
                .log(.oldSnapshot(index: log.lastIndex, last: before.lastIndex)), server)
        }
        let leader = next.term.flatMap { leaders[$0]?.server }
        let leaderLog = leader.flatMap { servers[$0].state }.flatMap {
            $0.term == next.term && $0.role == .leader ? $0.log : nil
        }
        // If the leader has the same entry, there was no conflict and no need to truncate.
        let isNeedless = leaderLog.map { $0.term(at: lost) == before.term(at: lost) } ?? false
        let isCommitted = lost <= old.commit ?? 0
        guard isCommitted || isNeedless && leader != server else { return }
        let violation = ReplicationViolation.truncated(
            term: next.term ?? 0, from: before.lastIndex, to: log.lastIndex,
            leader: isNeedless ? leader : nil)
        addViolation(.log(violation), server, evidence: isCommitted ? .order : nil)
    }

    /// Checks Log Matching: two logs that share an entry are identical up to that entry.
    private mutating func checkMatching(_ log: TermLog, of server: ServerID) {
        for other in servers.indices where other != server {
            guard let theirs = servers[other].state.log, theirs.runs != log.runs else { continue }
            guard let difference = log.firstDifference(from: theirs) else { continue }
            let end = min(log.lastIndex, theirs.lastIndex)
            guard end > difference else { continue }
            let common = (difference + 1...end).first { log.term(at: $0) == theirs.term(at: $0) }
            guard let common else { continue }
            return addViolation(
                .log(.differs(index: common, term: log.term(at: common) ?? 0, other: other)),
                server)
        }
    }

    // MARK: AppendEntries

    /// Why a follower must reject an AppendEntries, judged by its state before the AppendEntries.
    /// - Returns: nil if it may accept the AppendEntries, or if that is unknown.
    func reasonToReject(of append: ObservedMessage, in state: ServerState) -> ReplicationViolation?
    {
        guard state.mustReject(append.term, after: append.position) else { return nil }
        if let theirs = append.term, let own = state.term, theirs < own {
            return .acceptedStaleAppend(leader: append.from, theirs: theirs, own: own)
        }
        guard let previous = append.position, let log = state.log else { return nil }
        let own = log.term(at: previous.index).map {
            LoggedPosition(index: previous.index, term: $0)
        }
        return .acceptedMismatch(
            leader: append.from, previous: previous,
            own: own ?? (log.last.index > 0 ? log.last : nil),
            isHeartbeat: append.count == 0 && seen.contains(.rejections))
    }

    /// Checks the AppendEntries requests that may have changed a follower's log or commit index.
    /// - Returns: whether a violation was found or suspected.
    private mutating func checkAppends(
        of server: ServerID, from old: ServerState, to next: ServerState
    ) -> Bool {
        // The AppendEntries that caused the change may have been dropped from `openRequests`.
        guard servers[server].lastDroppedRequestLine <= old.location.line,
            old.location.time == nil || old.location.time != servers[server].lastDroppedRequestTime
        else { return false }
        let open = servers[server].openRequests
        var appends: [Int] = []
        appends.reserveCapacity(open.count)
        for index in open.indices {
            switch open[index].message.kind {
            case .append: appends.append(index)
            case .snapshot: return false
            default: break
            }
        }
        guard let last = appends.last else { return false }
        /// Why an AppendEntries had to be rejected in every state in which it may have been
        /// handled. The follower may have accepted it before something else raised the term.
        func refusal(_ index: Int) -> ReplicationViolation? {
            // Dozens of requests may be open, and nearly all are valid: do the cheap test first.
            guard next.mustReject(open[index].message.term, after: open[index].message.position),
                self.reasonToReject(of: open[index].message, in: open[index].before) != nil
            else { return nil }
            return self.reasonToReject(of: open[index].message, in: old)
        }
        let commits = next.commit ?? 0 > old.commit ?? .max
        let entry = firstNewEntry(in: next, after: old)
        let carriers =
            entry.map { entry in appends.filter { mayCarry(entry, open[$0].message) } } ?? appends
        if let carrier = carriers.last, let violation = refusal(carrier) {
            // Entries that match the leader's may have come from a valid AppendEntries that has
            // been dropped from `openRequests`.
            guard
                servers[server].lastDroppedRequestLine == 0
                    || !hasGrown(from: old, to: next, like: open[carrier].message.from)
            else { return false }
            // A follower that rejects an AppendEntries may still delete the conflicting entry.
            let isShorter = next.log.flatMap { log in old.log.map(log.isPrefix) } ?? false
            guard commits || !isShorter, carriers.allSatisfy({ refusal($0) != nil }) else {
                return false
            }
            addViolation(.log(violation), server)
            return true
        }
        guard refusal(last) == nil, commits, let commit = next.commit,
            appends.allSatisfy({ refusal($0) == nil })
        else { return false }
        // The requests up to the first that justifies this commit were accepted; others may wait.
        let accepted = appends.firstIndex { open[$0].message.allowsCommit(for: commit) } ?? -1
        return checkKept(appends[..<(accepted + 1)], of: open, server, next)
            || checkFollowedCommit(commit, by: appends, of: open, server, next)
    }

    /// Looks for an entry that contradicts one of the AppendEntries that a follower accepted.
    private mutating func checkKept(
        _ appends: ArraySlice<Int>, of open: [ServerTracker.OpenRequest], _ server: ServerID,
        _ state: ServerState
    ) -> Bool {
        /// A leader whose log agrees with this one, so that its requests need no check.
        var followed: ServerID?
        for index in appends where open[index].message.from != followed {
            let leader = open[index].message.from
            if let theirs = servers[leader].state.log,
                state.log?.firstDifference(from: theirs) == nil
            {
                followed = leader
            } else if let violation = keptConflict(with: open[index].message, in: state) {
                deferFinding(.log(violation), server, unless: .matches(open[index].message))
                return true
            }
        }
        return false
    }

    /// The first new or replaced entry in a log; nil unless messages and logs use the same indexes.
    private func firstNewEntry(in next: ServerState, after old: ServerState) -> LoggedPosition? {
        guard seen.contains(.sameIndexing), let log = next.log, let before = old.log else {
            return nil
        }
        let grown = log.lastIndex > before.lastIndex ? before.lastIndex + 1 : nil
        return (log.firstDifference(from: before) ?? grown).map {
            LoggedPosition(index: $0, term: log.term(at: $0))
        }
    }

    /// Whether an AppendEntries may have carried an entry. If its sender still leads that term, the
    /// entry must match the sender's log, because a leader's log only grows.
    @inline(__always)
    private func mayCarry(_ entry: LoggedPosition, _ append: ObservedMessage) -> Bool {
        // Other AppendEntries in this log name a position, so one without is a heartbeat.
        guard let previous = append.position?.index, let end = append.endIndex,
            previous < entry.index,
            entry.index <= end
        else { return false }
        let leader = servers[append.from].state
        guard leader.role == .leader, leader.term == append.term,
            let term = leader.log?.term(at: entry.index)
        else { return true }
        return entry.term == term
    }

    /// Whether a log grew and is now a prefix of a leader's log.
    private func hasGrown(
        from old: ServerState, to next: ServerState, like leader: ServerID
    ) -> Bool {
        guard let log = next.log, let theirs = servers[leader].state.log else { return false }
        return log.lastIndex > old.log?.lastIndex ?? .max && log.isPrefix(of: theirs)
    }

    /// Finds an entry that conflicts with an accepted AppendEntries but is still in the log.
    func keptConflict(with append: ObservedMessage, in state: ServerState) -> ReplicationViolation?
    {
        guard let log = state.log, state.term == append.term, let end = append.endIndex,
            let previous = append.position, servers[append.from].state.term == append.term,
            servers[append.from].state.role == .leader, let theirs = servers[append.from].state.log,
            let index = log.firstDifference(from: theirs), index > previous.index, index <= end,
            let own = log.term(at: index), let term = theirs.term(at: index)
        else { return nil }
        return .keptConflict(index: index, own: own, theirs: term, leader: append.from)
    }

    /// Checks that a follower commits no further than its leader, or than an AppendEntries covers.
    private mutating func checkFollowedCommit(
        _ commit: Int, by appends: [Int], of open: [ServerTracker.OpenRequest], _ server: ServerID,
        _ state: ServerState
    ) -> Bool {
        // The newest AppendEntries nearly always justifies the commit index.
        if let last = appends.last, open[last].message.allowsCommit(for: commit) { return false }
        let limits = appends.lazy.map { open[$0].message.commit ?? .max }
        if let limit = limits.max(), commit > limit,
            !appends.contains(where: { open[$0].message.id == nil })
        {
            addViolation(.commit(.beyondLeader(commit: commit, leader: limit)), server)
            return true
        }
        guard let end = appends.lazy.map({ open[$0].message.endIndex ?? .max }).max(), commit > end,
            let own = state.log?.term(at: commit),
            let leader = appends.last.map({ open[$0].message.from }),
            let theirs = servers[leader].state.log?.term(at: commit)
                ?? committed.term(at: commit), own != theirs
        else { return false }
        addViolation(.commit(.unchecked(index: commit, own: own, theirs: theirs, end: end)), server)
        return true
    }
}

extension ServerState {
    /// Whether a follower in this state must reject an AppendEntries, judged by the AppendEntries's
    /// term and previous entry.
    @inline(__always)
    fileprivate func mustReject(_ theirs: Int?, after previous: LoggedPosition?) -> Bool {
        if let theirs, let own = term, theirs < own { return true }
        guard let previous, let log, previous.index > log.base, let term = previous.term else {
            return false
        }
        return log.term(at: previous.index) != term
    }
}

extension ObservedMessage {
    /// Whether a follower that accepts this AppendEntries may commit up to `index`.
    fileprivate func allowsCommit(for index: Int) -> Bool {
        index <= min(commit ?? .max, endIndex ?? .max)
    }
}
