/// Checks on the commit index and on applied entries.
extension TraceChecker {
    mutating func checkCommit(of server: ServerID, from old: ServerState, to next: ServerState) {
        guard let commit = next.commit else { return }
        if let before = old.commit {
            if commit < before {
                return addUnlessRestarted(.commit(.decreased(from: before, to: commit)), server)
            }
            if commit > before, old.role == .leader, next.role == .leader, old.term == next.term,
                checkLeading(commit, of: server, next)
            {
                return
            }
        }
        guard let log = next.log else { return }
        if commit > log.lastIndex, commit > old.commit ?? 0 || log != old.log {
            return addViolation(.commit(.beyondLog(commit: commit, last: log.lastIndex)), server)
        }
        let known = min(commit, committed.lastIndex)
        if let own = log.term(at: known), known > log.base,
            let term = committed.term(at: known), own != term
        {
            let violation =
                misleadingAppend(server, to: commit, in: next, index: known, own, term)
                ?? unlikeLeader(next, known, own, term)
                ?? .differentEntry(index: known, own: own, committed: term)
            return addViolation(.commit(violation), server)
        }
        committed.extend(through: commit, of: log, in: next.term ?? 0)
    }

    /// Reports behavior that would be correct after a restart. It is only suspicious if the log
    /// does not show restarts.
    private mutating func addUnlessRestarted(_ violation: LogViolation, _ server: ServerID) {
        addViolation(violation, server, isSure: isFreeText || seen.contains(.starts))
    }

    /// The violation of a follower that commits an entry that its own leader does not have.
    private func unlikeLeader(
        _ state: ServerState, _ index: Int, _ own: Int, _ committed: Int
    ) -> CommitViolation? {
        guard state.role == .follower, let term = state.term, let leader = leaders[term]?.server,
            servers[leader].state.term == term,
            let theirs = servers[leader].state.log?.term(at: index), theirs != own
        else { return nil }
        return .unlikeLeader(index: index, own: own, committed: committed, leader: leader)
    }

    /// Checks that a leader commits by counting only entries of its own term that a majority holds.
    private mutating func checkLeading(
        _ commit: Int, of server: ServerID, _ state: ServerState
    ) -> Bool {
        guard let term = state.term else { return false }
        let entry = state.log?.term(at: commit)
        if checkHolders(of: commit, entry: entry, at: server, in: term) { return true }
        if let entry, entry < term {
            deferFinding(
                .commit(.olderTerm(index: commit, entry: entry, term: term)), server,
                unless: .commitsOwnTerm(state.log), patience: 1)
        }
        return false
    }

    private mutating func checkHolders(
        of index: Int, entry: Int?, at server: ServerID, in term: Int
    ) -> Bool {
        // If the log does not show it becoming leader, earlier acknowledgments are unknown.
        guard isFreeText || servers[server].termLed == term else { return false }
        let held = entry.map { holders(of: index, term: $0, besides: server) }
        let isHeld = held.flatMap { isMajority($0.union([server]), for: server) }
        guard seen.contains(.appendReplies) else {
            guard let entry, let held, isHeld == false else { return false }
            let violation = CommitViolation.withoutMajority(
                index: index, share(of: held.union([server]), for: server))
            ask(.entry(index: index, term: entry, leader: term), server, or: .commit(violation))
            return false
        }
        let isCurrentTerm = servers[server].acknowledgedTerm == term
        let acknowledgments = isCurrentTerm ? servers[server].acknowledgments : [:]
        let acknowledged = acknowledgments.filter { max($1.match, $1.former) >= index }.keys
        let agreed = Set(acknowledged).union([server])
        guard let isEnough = isMajority(agreed, for: server) else { return false }
        if isEnough {
            seen.insert(.countedAppends)
            return false
        }
        guard isCurrentTerm || isFreeText || seen.contains(.candidates) else { return false }
        guard isHeld == false || !acknowledged.isEmpty || seen.contains(.countedAppends) else {
            return false
        }
        let violation = LogViolation.commit(
            .withoutMajority(index: index, share(of: agreed, for: server)))
        if let entry {
            ask(.entry(index: index, term: entry, leader: term), server, or: violation)
        } else {
            addViolation(violation, server)
        }
        return true
    }

    /// The other servers that hold an entry, according to their logged states. A server whose
    /// states do not show its log may hold it, so it is included.
    func holders(of index: Int, term: Int, besides server: ServerID) -> Set<ServerID> {
        Set(
            servers.indices.filter { other in
                guard other != server else { return false }
                let state = servers[other].state
                guard state.term != nil || servers[other].starts > 0 else { return false }
                guard let log = state.log else { return true }
                return log.term(at: index) == term || index <= log.base
            })
    }

    // MARK: The state machine

    mutating func checkApplied(of server: ServerID, from old: ServerState, to next: ServerState) {
        guard let applied = next.applied, let before = old.applied else { return }
        if applied != before, applied != before + 1 { servers[server].appliedSinglySince = applied }
        if applied < before {
            addViolation(.service(.decreased(from: before, to: applied)), server)
        } else if applied > before, let commit = next.commit, applied > commit,
            applied > next.log?.base ?? .max
        {
            deferFinding(
                .service(.uncommitted(index: applied, commit: commit)), server,
                unless: .commits(index: applied))
        }
    }

    mutating func apply(_ position: LoggedPosition, _ command: UInt64?, _ server: ServerID) {
        seen.insert(.applies)
        if !pendingMajorities.isEmpty { answer(byApplying: position.index, server) }
        noteLoss(at: position, server)
        let index = position.index
        let last = servers[server].lastApplied
        if let applyGap = servers[server].applyGap, checkApplyGap(applyGap, index, server) {
            return
        }
        // Only a restart explains an entry that is applied twice, and a gap could hide one.
        let mayHaveRestarted =
            isFreeText || completeness.lastGapLine >= servers[server].lastAppliedLine
        (servers[server].lastApplied, servers[server].lastAppliedLine) = (index, location.line)
        let snapshot = max(servers[server].snapshot, servers[server].state.log?.base ?? 0)
        if let last {
            if index <= last {
                if !mayHaveRestarted { addUnlessRestarted(.service(.twice(index: index)), server) }
                return
            }
            if index > last + 1, index - 1 > snapshot, isLogged(server) {
                return recordApplyGap(to: index, after: last, server)
            }
        } else if servers[server].starts > 0, isLogged(server) {
            if index <= servers[server].snapshot {
                return addViolation(
                    .service(.againAfterRestart(index: index, snapshot: servers[server].snapshot)),
                    server)
            }
            // A state machine that persists its own state resumes where that state ends.
            let start = max(snapshot, servers[server].appliedAtStart)
            if index > start + 1 {
                return recordApplyGap(to: index, after: start, server)
            }
        }
        guard let command else { return }
        if let known = commands[index] {
            guard known.command != command else { return }
            addViolation(.service(.differentCommand(index: index, other: known.server)), server)
        } else {
            commands[index] = (command, server)
        }
    }

    private mutating func recordApplyGap(to index: Int, after last: Int, _ server: ServerID) {
        let violation = ApplyViolation.outOfOrder(index: index, expected: last + 1)
        // One skipped entry could be a lost line that left no trace, so require at least two.
        let isConfirmed =
            index > last + 2 && servers[server].appliedSinglySince <= last
            && servers[server].state.applied ?? 0 >= index - 1
        servers[server].applyGap = ApplyGap(
            finding: finding(.service(violation), server, at: location), expected: last + 1,
            index: index, isConfirmedByStates: isConfirmed)
    }

    /// Checks skipped entries. One that is applied later shows that it was not just a lost line.
    /// - Returns: whether `index` is such a late entry.
    private mutating func checkApplyGap(_ applyGap: ApplyGap, _ index: Int, _ server: ServerID)
        -> Bool
    {
        guard !applyGap.isFilled else {
            servers[server].applyGap = nil
            // After a restart that was not logged, all entries are applied again.
            if index != (applyGap.last ?? 0) + 1 || index > applyGap.index { add(applyGap.finding) }
            return false
        }
        guard index >= applyGap.expected, index < applyGap.index else { return false }
        servers[server].applyGap?.last = index
        return true
    }

    /// Whether the server prints its Raft log, and so every snapshot that it accepts.
    private func isLogged(_ server: ServerID) -> Bool {
        servers[server].state.log != nil || isFreeText && !seen.contains(.snapshots)
    }

    mutating func startEntry(_ position: LoggedPosition, _ server: ServerID) {
        if let role = servers[server].state.role, role != .leader,
            servers[server].state.term == position.term
        {
            addViolation(.log(.acceptedCommand(index: position.index, role: role)), server)
        }
        if servers[server].lastStarted == position, let term = position.term {
            let index = position.index
            addViolation(.log(.leaderRewrote(term: term, from: index, to: index - 1)), server)
        }
        servers[server].lastStarted = position
    }
}

/// The terms of all entries that any server considers committed. Every log must agree with them.
struct CommittedTerms: Sendable {
    private(set) var log: TermLog?
    /// Entries up to an index, and the term in which they were first committed.
    private var steps: [(through: Int, term: Int)] = []

    var lastIndex: Int { log?.lastIndex ?? 0 }

    func term(at index: Int) -> Int? {
        guard let log, index > log.base else { return nil }
        return log.term(at: index)
    }

    /// The last index that was committed before a term.
    func lastIndex(before term: Int) -> Int { steps.last { $0.term < term }?.through ?? 0 }

    /// Adds the entries that a server commits beyond the known ones.
    mutating func extend(through index: Int, of own: TermLog, in term: Int) {
        let index = min(index, own.lastIndex)
        guard index > lastIndex else { return }
        var known = log ?? TermLog(runs: [], lastIndex: own.base)
        if own.base > known.lastIndex {
            // The entries in between were never logged.
            known = TermLog(runs: [], lastIndex: own.base)
            steps = []
        }
        for run in own.runs {
            let next = own.runs.first { $0.start > run.start }?.start ?? own.lastIndex + 1
            let start = max(run.start, known.lastIndex + 1)
            guard start < next, start <= index else { continue }
            if known.runs.last?.term != run.term {
                known.runs.append(TermLog.Run(start: start, term: run.term))
            }
            known.lastIndex = min(next - 1, index)
        }
        log = known
        if steps.last?.term == term { steps.removeLast() }
        steps.append((index, term))
    }
}
