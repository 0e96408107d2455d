/// Checks what a server's new state reveals about what it did since its previous one.
extension TraceChecker {
    mutating func observe(_ update: ServerState, of server: ServerID) {
        noteFields(of: update)
        // If membership changes, a name may be reused by a new server, which starts empty.
        if membersChanged, update.isBlank || update.log?.lastIndex == 0, servers[server].hadEntries
        {
            replace(server)
        }
        if isFreeText, update.role == .candidate, let term = update.term {
            servers[server].campaign = term
        }
        let old = servers[server].state
        if let members = update.members, members.count > 1 || members != old.members ?? members {
            membersChanged = true
        }
        var next = isFreeText ? old.merging(update) : update
        next.location = location
        complete(&next, of: server, from: old)
        if isFromOldInstance(next, at: server) {
            lateLines += 1
            return
        }
        noteArrival(of: server, in: next)
        if let before = servers[server].beforeRestart {
            servers[server].beforeRestart = nil
            checkRestart(of: server, from: before, to: next)
        } else if !old.canPrecede(next) {
            if returnsToOwnInstance(next, at: server) {
                lateLines += 1
                servers[server].remember(next)
                return
            }
            if !isCaused(next, at: server, from: old), isLate(next, at: server) {
                lateLines += 1
                return
            }
            if isSilentStart(next, of: server) {
                // Other starts are logged, so either a start line is missing or this is a bug.
                if seen.contains(.starts), let before = old.commit, let commit = next.commit {
                    addViolation(
                        .commit(.decreased(from: before, to: commit)), server, isSure: false)
                }
                excuseRepeatedApplies(of: server, after: old.location)
                restart(server)
                return observe(update, of: server)
            }
        }
        checkIgnoredWin(of: server, before: next)
        servers[server].remember(next)
        checkReceivedIndex(of: server, from: old, to: next)
        // A leader must have been a candidate first, unless it is the only voter.
        if old.role == .follower, next.role == .leader, old.term != next.term, !isFreeText,
            seen.contains(.candidates), isMajority([server], for: server) == false
        {
            completeness.note(gap(.untold))
        }
        answer(by: server)
        check(
            server, from: old, to: next,
            own: isFreeText && update.vote != nil ? update.lastEntry : nil)
    }

    /// Records whether a server was there from the start, and what it had applied by then.
    private mutating func noteArrival(of server: ServerID, in next: ServerState) {
        if leaders.isEmpty { servers[server].isInitial = true }
        if !servers[server].isInitial, !servers[server].hadEntries, next.last?.index == 0 {
            hasLatecomer = true
        }
        if servers[server].history.isEmpty { servers[server].appliedAtStart = next.applied ?? 0 }
    }

    /// A server that turns out to have restarted was right to apply its entries again.
    private mutating func excuseRepeatedApplies(of server: ServerID, after last: LogLocation) {
        findings.removeAll {
            guard case .service(.twice) = $0.violation else { return false }
            return $0.server == server && $0.line > last.line
        }
    }

    private mutating func noteFields(of update: ServerState) {
        seen.insert(.states)
        if update.log != nil { seen.insert(.logs) }
        if update.role == .preCandidate { seen.insert(.preVotes) }
        if update.role == .candidate || update.role == .preCandidate { seen.insert(.candidates) }
        if update.term != nil { seen.insert(.terms) }
        if update.members != nil { seen.insert(.members) }
    }

    /// Compares two consecutive states of one server.
    private mutating func check(
        _ server: ServerID, from old: ServerState, to next: ServerState, own: LoggedPosition?
    ) {
        let isFirst = next.term ?? 0 > highestTerm
        noteNewTerm(in: next)
        checkTerm(of: server, from: old, to: next)
        checkVote(of: server, from: old, to: next, own: own)
        checkLog(of: server, from: old, to: next)
        checkCommit(of: server, from: old, to: next)
        checkApplied(of: server, from: old, to: next)
        checkStore(of: server, from: old, to: next)
        if isFirst { checkPreVote(of: server, from: old, to: next) }
        checkStepDown(of: server, from: old, to: next)
        if next.role == .leader, old.role != .leader {
            // Messages that it sent in this term may be logged before this state.
            servers[server].unanswered = servers[server].unanswered.filter {
                $0.value.term == next.term
            }
        }
        checkUnconfirmedReplies(of: server, with: next)
        noteRole(of: server, from: old, to: next)
    }

    /// Tracks the highest term. Every term begins with a candidate; without one, lines are missing.
    private mutating func noteNewTerm(in next: ServerState) {
        guard let term = next.term, term > highestTerm else { return }
        let isUnexplained = next.role != .candidate || term > highestTerm + 1
        if isUnexplained, highestTerm > 0, seen.contains(.candidates), !seen.contains(.requests),
            !isFreeText
        {
            completeness.note(gap(.untold))
        }
        highestTerm = term
    }

    /// Notes missing lines if a follower's log has more than it received. A snapshot may arrive in
    /// chunks that are not logged, and a leader that steps down keeps its own entries, even if it
    /// led so briefly that no line shows it.
    private mutating func checkReceivedIndex(
        of server: ServerID, from old: ServerState, to next: ServerState
    ) {
        guard let log = next.log, !isFreeText else { return }
        let known = max(servers[server].maxReceivedIndex, log.base)
        let isOwn = old.role == .candidate && log.last.term == old.term
        if next.role == .follower, old.role != .leader, !isOwn, old.log != nil,
            log.lastIndex > known, seen.contains(.receivedAppends)
        {
            completeness.note(gap(.untold))
        }
        servers[server].maxReceivedIndex = max(known, log.lastIndex)
    }

    /// Fills in the term of the snapshot's last entry. A truncated log does not show it, but an
    /// earlier line often did.
    private mutating func complete(
        _ next: inout ServerState, of server: ServerID, from old: ServerState
    ) {
        // After a snapshot, the number of entries is not the last index.
        if isFreeText, seen.contains(.snapshots), servers[server].history.isEmpty {
            next.lastEntry = nil
        }
        guard let log = next.log, log.baseTerm == nil, log.base > 0 else { return }
        let isOwn = log.base <= old.commit ?? 0
        next.log?.baseTerm =
            committed.term(at: log.base) ?? (isOwn ? old.log?.term(at: log.base) : nil)
    }

    // MARK: Lines in the wrong order

    /// Whether a request received since the previous state explains why a value decreased.
    private func isCaused(_ next: ServerState, at server: ServerID, from old: ServerState) -> Bool {
        servers[server].openRequests.contains { request in
            request.location.line > old.location.line
                && (next.commit != old.commit && request.message.commit == next.commit
                    || next.term != old.term && request.message.term == next.term
                    || next.log != old.log && request.message.canProduce(next.log)
                    || next.vote == .nobody && request.message.term == next.term)
        }
    }

    /// Whether a state fits between two earlier ones: it was printed after the lock was released,
    /// and a newer one overtook it.
    private func isLate(_ next: ServerState, at server: ServerID) -> Bool {
        let history = servers[server].history
        for index in history.indices.dropFirst().reversed() {
            guard isConcurrent(location, after: history[index].location) else { return false }
            if next.canPrecede(history[index]), history[index - 1].canPrecede(next) { return true }
        }
        return false
    }

    /// Whether this state was printed by an instance from before a restart. Such an instance
    /// receives no messages, so all it can do is start one election after another.
    private mutating func isFromOldInstance(_ next: ServerState, at server: ServerID) -> Bool {
        guard next.role == .candidate, servers[server].beforeRestart == nil,
            next.vote == .server(server), let term = next.term
        else { return false }
        let now = servers[server].state
        // Entries applied since the last state explain why this state is further ahead.
        let hasAdvanced =
            next.applied != nil && next.applied == servers[server].lastApplied
            && now.canPrecede(next)
        let isOther =
            !hasAdvanced
            && (next.commit != now.commit || next.applied != now.applied || next.log != now.log)
            || term < now.term ?? 0 || term == now.term && now.vote != .server(server)
        guard isOther else { return false }
        let index = servers[server].oldInstances.lastIndex { old in
            next.log == old.log && next.commit == old.commit && term > old.term ?? 0
                && (next.applied == old.applied || next.applied == old.commit)
        }
        guard let index else { return false }
        servers[server].oldInstances[index] = next
        return true
    }

    /// Whether the lines since an earlier state came from the old instance; if so, drops them.
    private mutating func returnsToOwnInstance(_ next: ServerState, at server: ServerID) -> Bool {
        guard !servers[server].oldInstances.isEmpty else { return false }
        let history = servers[server].history
        guard let index = history.lastIndex(where: { $0.canPrecede(next) }),
            history[(index + 1)...].allSatisfy({ isUnheard($0, of: server) })
        else { return false }
        forget(history[(index + 1)...], of: server)
        servers[server].history.removeSubrange((index + 1)...)
        return true
    }

    /// Whether a state only shows a candidacy that no other server noticed.
    private func isUnheard(_ state: ServerState, of server: ServerID) -> Bool {
        guard state.role == .candidate, state.vote == .server(server), let term = state.term else {
            return false
        }
        return term > servers[server].heardTerm
            && !servers.indices.contains {
                $0 != server && servers[$0].vote(in: term)?.candidate == server
            }
    }

    private mutating func forget(_ states: ArraySlice<ServerState>, of server: ServerID) {
        for term in states.compactMap(\.term) {
            if servers[server].votes[term] == server { servers[server].votes[term] = nil }
            servers[server].candidacies.removeValue(forKey: term)
        }
    }

    /// Whether a server seems to have restarted although no line says so: it is a follower, and has
    /// forgotten its applied index or its commit index.
    private mutating func isSilentStart(_ next: ServerState, of server: ServerID) -> Bool {
        let old = servers[server].state
        guard !isFreeText, next.role == .follower, old.term ?? 0 <= next.term ?? 0 else {
            return false
        }
        let base = next.log?.base ?? 0
        let hasResetCommit = next.commit ?? .max < old.commit ?? 0 && next.commit ?? 0 <= base
        let isLikely =
            seen.contains(.starts)
            ? hasResetCommit && next.applied ?? 0 <= base
            : hasResetCommit || next.applied ?? .max < old.applied ?? 0
        if isLikely { seen.insert(.silentStarts) }
        return isLikely
    }

    /// Records a restart. The killed instance may have kept campaigning until the new one started.
    mutating func restart(_ server: ServerID) {
        let history = servers[server].history
        let index = history.lastIndex { !isUnheard($0, of: server) } ?? history.endIndex - 1
        if index + 1 < history.count { forget(history[(index + 1)...], of: server) }
        servers[server].restart(at: location, after: index < 0 ? nil : history[index])
        // Drop the questions that wait for this server: its last state will never be logged now.
        pendingMajorities.removeAll { pending in
            if case .candidacy = pending.question { return false }
            return pending.question.witness == server
        }
        store.transfers[server] = nil
        // Nothing compacts a disk while the server is down.
        if let now = location.time { store.compactionLags[server]?.since = now }
        // The last logged state may come from a killed instance that no longer reached anyone.
        if servers[server].mayBeDown { servers[server].beforeRestart = nil }
        servers[server].mayBeDown = false
    }

    // MARK: Restarts

    /// Checks that currentTerm, votedFor and the log survive a crash, if others relied on them.
    private mutating func checkRestart(
        of server: ServerID, from old: ServerState, to next: ServerState
    ) {
        if let before = old.term, let term = next.term {
            if term < before {
                return addViolation(.term(.forgotten(from: before, to: term)), server)
            }
            if term == before, let vote = old.vote?.server, let now = next.vote,
                now != .server(vote)
            {
                return addViolation(
                    .vote(.forgotten(term: term, candidate: vote, isRestart: true)), server)
            }
        }
        guard !checkPromises(of: server, from: old, in: next) else { return }
        if let applied = next.applied, let commit = next.commit, let log = next.log,
            applied > max(commit, log.base)
        {
            // Harmless if the commit index recovers before anybody needs it.
            addViolation(
                .service(.uncommitted(index: applied, commit: commit)), server, isSure: false)
        }
        guard let last = old.last?.index, let now = next.last?.index, now < last else { return }
        // Overwritten entries were not lost: a new leader replaced them.
        let isReplaced = old.log.flatMap { next.log?.firstDifference(from: $0) } != nil
        if max(isReplaced ? 0 : servers[server].settledIndex, old.commit ?? 0) > now {
            addViolation(.log(.lostByRestart(from: last, to: now)), server)
        }
    }

    // MARK: Terms and roles

    private mutating func checkTerm(
        of server: ServerID, from old: ServerState, to next: ServerState
    ) {
        guard let before = old.term, let term = next.term else { return }
        if term < before {
            addViolation(.term(.decreased(from: before, to: term)), server)
        } else if term > before, old.role == .leader, next.role == .leader, next.vote != nil,
            seen.contains(.candidates) || next.vote != .server(server)
        {
            // A server that logs only "became leader", and no votes, may have been re-elected.
            deferFinding(
                .term(.ledAcrossTerms(from: before, to: term)), server, unless: .leaves(.leader))
        } else if term == before, next.role == .candidate, old.role != .candidate, old.role != nil,
            next.vote == .server(server), old.vote != nil, old.vote != next.vote
        {
            deferFinding(
                .term(.campaignedInOldTerm(term)), server,
                unless: .campaigns(candidate: server, term: term + 1), patience: 2)
        } else if term > before, next.role == .candidate, next.vote == .nobody {
            deferFinding(.vote(.notForItself(term: term)), server, unless: .votesForItself)
        }
    }

    private mutating func noteRole(of server: ServerID, from old: ServerState, to next: ServerState)
    {
        guard let term = next.term else { return }
        if next.role == .candidate, old.role != .candidate || old.term != term {
            if servers[server].last(asCandidateIn: term) == nil {
                checkTimer(of: server, in: term)
                checkSilence(before: server, in: term)
            }
            noteCandidacy(of: server, in: term, last: next.last)
        }
        // If only "became leader" is logged, a later term means another election.
        let isReelected = old.term != term && next.vote == nil
        if next.role == .leader, old.role != .leader || isReelected {
            // If a log begins mid-run, its first leader was elected before it begins.
            let hasPast = old.role != nil || servers[server].starts > 0
            if hasPast { servers[server].termLed = term }
            checkElection(
                of: server, in: term, isSeen: isFreeText || hasPast && seen.contains(.candidates))
        }
    }

    mutating func noteCandidacy(of server: ServerID, in term: Int, last: LoggedPosition?) {
        // Requests of earlier terms may still arrive.
        if servers[server].tally.term < term {
            servers[server].tally = (term, [])
            servers[server].oldVotes = []
        }
        guard servers[server].last(asCandidateIn: term) == nil else { return }
        servers[server].candidacies.updateValue(last, forKey: term)
    }
}
