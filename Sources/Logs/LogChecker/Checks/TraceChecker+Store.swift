/// Checks on data, disks, clients and members, if the log mentions them.
extension TraceChecker {
    mutating func process(_ event: LoggedStoreEvent, _ server: ServerID) {
        switch event {
        case .clientRequest(let id, let position, let command):
            if store.calls[id] == nil {
                let call = StoreTracker.Call(
                    server: server, commitAtArrival: committed.lastIndex, command: command)
                store.open(call, id: id)
            }
            if let position { store.calls[id]?.position = position }
        case .wrote(let index, let key, let value): store.note(value, for: key, at: index)
        case .clientReply(let id, let isDone, let seen, let key, let value):
            if !isDone { store.reportsLostCommands = true }
            if store.forgottenCalls.remove(id) != nil, isDone { noteLimit(.oldCall) }
            guard let call = store.calls.removeValue(forKey: id), isDone else { return }
            checkAnswer(to: call, seen: seen, server)
            if let key, let value, let index = call.position?.index,
                let last = store.writes[key]?.last(where: { $0.index < index }),
                // If the log begins after that write, other writes may have gone unlogged.
                last.value != value, last.index > servers[server].appliedAtStart
            {
                addViolation(.store(.oldValue(index: index, written: last.index)), server)
            }
            guard let command = call.command, let value else { return }
            process(.computedResult(command: command, value: value), server)
        case .computedResult(let command, let value):
            if !store.note(answer: value, to: command) {
                addViolation(.store(.answeredDifferently), server)
            }
        case .membershipChange(let position): checkChange(position, server)
        case .leadershipTransfer(let receiver, let term, let isRefusal):
            checkTransfer(to: receiver, in: term, isRefusal: isRefusal, server)
        case .cannotStart: break
        }
    }

    mutating func checkStore(of server: ServerID, from old: ServerState, to next: ServerState) {
        if let data = next.data, let applied = next.applied {
            compare(data, after: applied, at: server)
        }
        if let persisted = next.persisted {
            compare(persisted.data, after: persisted.index, at: server)
        }
        if let disk = next.disk, let log = next.log { checkDisk(disk, log, of: server) }
        checkMembers(of: server, from: old, to: next)
    }

    private mutating func compare(_ data: UInt64, after index: Int, at server: ServerID) {
        guard let other = store.note(data, after: index, at: server) else { return }
        deferFinding(
            .store(.dataDiffers(index: index, other: other)), server, unless: .otherCommands,
            patience: 3)
    }

    // MARK: The disk

    private mutating func checkDisk(_ disk: TermLog, _ log: TermLog, of server: ServerID) {
        let isEmpty = log.lastIndex == log.base
        if !isEmpty, disk.base > log.base || disk.lastIndex < log.lastIndex {
            let index = disk.base > log.base ? log.base + 1 : disk.lastIndex + 1
            return addViolation(.store(.missingOnDisk(index: index)), server)
        }
        if let index = log.firstDifference(from: disk) {
            return addViolation(.store(.missingOnDisk(index: index)), server)
        }
        if disk.lastIndex > log.lastIndex {
            return addViolation(
                .store(.leftOnDisk(last: disk.lastIndex, end: log.lastIndex)), server)
        }
        if let claimed = disk.baseTerm, let known = log.last.term, claimed != known {
            return addViolation(
                .log(.snapshotTermLost(index: log.lastIndex, claimed: claimed, known: known)),
                server)
        }
        checkDiskCompaction(disk, log, of: server)
    }

    /// Compares what a server acknowledges with what its disk holds.
    mutating func checkWritten(_ reply: ObservedMessage, _ server: ServerID) {
        // A newer leader may have replaced the entries since, so skip replies of older terms.
        guard let match = reply.match, let written = reply.persisted,
            reply.term ?? 0 >= servers[server].state.term ?? 0
        else { return }
        let leader = servers[reply.to].state
        let term = leader.term == reply.term ? leader.log?.term(at: match) : nil
        let isOther = written.index == match && term != nil && written.term != term
        guard written.index < match || isOther else { return }
        let last = min(written.index, match - 1)
        addViolation(.store(.acknowledgedEarly(match: match, last: last)), server)
    }

    // MARK: Clients

    private mutating func checkAnswer(to call: StoreTracker.Call, seen: Int?, _ server: ServerID) {
        let applied = max(servers[server].lastApplied ?? 0, servers[server].state.applied ?? 0)
        guard let position = call.position else {
            // The call has no log entry: it is a read that was served directly.
            let seen = seen ?? applied
            if seen < call.commitAtArrival {
                addViolation(
                    .store(.staleRead(seen: seen, committed: call.commitAtArrival)), server)
            }
            return
        }
        if applied < position.index {
            ask(
                .applying(index: position.index, by: server), server,
                or: .store(.answeredEarly(index: position.index, applied: applied)))
        } else if let own = position.term, let term = committed.term(at: position.index),
            own != term
        {
            addViolation(
                .store(.answeredForAnother(index: position.index, own: own, applied: term)), server)
        }
    }

    /// Notes the calls whose entries were overwritten by the entry that is being applied.
    mutating func noteLoss(at position: LoggedPosition, _ server: ServerID) {
        guard !store.calls.isEmpty, let term = position.term else { return }
        let now = currentLine
        for (id, call) in store.calls
        where call.server == server && call.loss == nil && call.position?.index == position.index
            && call.position?.term ?? term != term
        {
            store.calls[id]?.loss = (now, 40)
            store.lost.insert(id)
        }
    }

    /// Checks how long clients whose commands were lost have been waiting for an answer.
    mutating func waitForAnswers(of server: ServerID) {
        for id in store.lost.sorted() {
            guard let call = store.calls[id], let loss = call.loss, let position = call.position
            else {
                store.lost.remove(id)
                continue
            }
            guard call.server == server else { continue }
            store.calls[id]?.loss?.patience -= 1
            guard loss.patience == 0 else { continue }
            store.calls[id] = nil
            let violation = StoreViolation.neverAnswered(
                index: position.index, term: position.term ?? 0)
            var finding = finding(.store(violation), server, seen: loss.logLine)
            // A client may also find out by timing out.
            finding.isDoubtful = !store.reportsLostCommands
            add(finding)
        }
    }

    // MARK: Membership

    private mutating func checkChange(_ position: LoggedPosition, _ server: ServerID) {
        let state = servers[server].state
        let applied = max(servers[server].lastApplied ?? 0, state.applied ?? 0)
        // The server's state may be logged later than the entries that it applied.
        let done = limits.changesMembersOnApply ? applied : max(applied, state.commit ?? .max)
        if let last = store.changes[server], last.term == position.term, done < last.index {
            addViolation(.store(.secondChange(index: position.index, pending: last.index)), server)
        }
        store.changes[server] = position
    }

    private mutating func checkMembers(
        of server: ServerID, from old: ServerState, to next: ServerState
    ) {
        guard let now = next.members, let applied = next.applied else { return }
        if applied != old.applied || old.members == nil {
            if let known = servers[server].firstApplied {
                checkSingleChange(of: server, from: known, to: next)
            }
            servers[server].firstApplied = next
        }
        // A server that has applied nothing or has just joined got its configuration elsewhere. If
        // more is committed than applied, the next change may already be in effect.
        if applied != old.applied, applied > 0, applied == next.commit, limits.changesMembersOnApply
        {
            compare(now, after: applied, of: next, at: server)
        }
        guard let before = old.members else { return }
        let isNew =
            limits.changesMembersOnApply && next.role == .candidate
            && (old.role != .candidate || old.term != next.term)
        if isNew, !old.isVoter(server), !next.isVoter(server) {
            addViolation(.store(.nonVoterCampaigned(term: next.term ?? 0)), server)
        }
        if now != before, applied == old.applied, old.log?.base == next.log?.base,
            limits.changesMembersOnApply
        {
            deferFinding(
                .store(.membersEarly(applied: applied)), server,
                unless: .applies(beyond: applied), patience: 3)
        }
    }

    /// Checks that servers with the same applied log have the same configuration.
    private mutating func compare(
        _ members: [Set<ServerID>], after index: Int, of state: ServerState, at server: ServerID
    ) {
        let base = state.log?.base ?? 0
        // While a snapshot is being installed, the configuration is already the snapshot's.
        guard base <= index else { return }
        guard let known = store.members[index] else {
            store.members[index] = (members, server, isOfSnapshot: base == index)
            return
        }
        guard Set(known.sets) != Set(members) else { return }
        let isOther = known.isOfSnapshot && base < index
        let violation = StoreViolation.membersDiffer(
            index: index, other: isOther ? server : known.server,
            isOfSnapshot: known.isOfSnapshot || base == index)
        addViolation(.store(violation), isOther ? known.server : server)
    }

    /// Checks that one entry adds or removes only one member, or begins or ends joint consensus.
    /// The new configuration may be logged before the entry counts as applied.
    private mutating func checkSingleChange(
        of server: ServerID, from old: ServerState, to next: ServerState
    ) {
        guard isOneEntry(from: old, to: next), let before = old.members, let now = next.members,
            before.count == 1, now.count == 1,
            // Otherwise the configuration may already be a later entry's.
            servers[server].lastApplied ?? 0 <= next.applied ?? 0
        else { return }
        let count = now[0].symmetricDifference(before[0]).count
        if count > 1 { addViolation(.store(.changedTogether(count: count)), server) }
    }

    /// Whether at most one entry took effect between two states.
    private func isOneEntry(from old: ServerState, to next: ServerState) -> Bool {
        // While a snapshot is being installed, the configuration is already the snapshot's.
        guard next.applied == (old.applied ?? 0) + 1, next.log?.base ?? 0 <= next.applied ?? 0
        else { return false }
        if limits.changesMembersOnApply { return true }
        // In the paper, a configuration takes effect as soon as its entry is in the log.
        guard let before = old.log, let log = next.log else { return false }
        return before.base == log.base && before.isPrefix(of: log)
            && log.lastIndex <= before.lastIndex + 1
    }

    // MARK: Disk compaction
    // No line can prove that something never happens. So a disk that lags behind its log counts as
    // a violation only until a later line shows that the entries were deleted after all.

    /// A worker that has deleted before may just be slow; beyond this many compactions it is stuck.
    private static let maxCompactionsBehind = 8

    /// Checks that compacted entries are eventually deleted from the disk.
    mutating func checkDiskCompaction(_ disk: TermLog, _ log: TermLog, of server: ServerID) {
        let hasMoved = disk.base > store.compactionLags[server]?.base ?? disk.base
        if hasMoved {
            store.compacted.insert(server)
            findings.removeAll { $0.server == server && $0.violation.rule == .gcDeletesTruncated }
        }
        guard disk.base < log.base, !hasMoved else { return store.compactionLags[server] = nil }
        let now = location.time ?? 0
        var lag =
            store.compactionLags[server]
            ?? StoreTracker.CompactionLag(base: disk.base, since: now, start: log.base)
        if log.base > lag.start { (lag.start, lag.compactions) = (log.base, lag.compactions + 1) }
        let wait = electionWaits.longestWait ?? .infinity
        // A server that was silent for a long time may have waited for its disk.
        if now - (servers[server].lastLocation.time ?? now) > 5 * wait { lag.since = now }
        store.compactionLags[server] = lag
        // A disk that was briefly full catches up on the next attempt, and every log compaction
        // triggers one.
        let isOften = lag.compactions > 2 && seen.contains(.starts)
        guard now - lag.since > (isOften ? wait : 10 * wait) else { return }
        let violation = LogViolation.store(.neverDeleted(first: disk.base + 1, start: log.base + 1))
        let mayBeSlow =
            store.compacted.contains(server) && lag.compactions <= Self.maxCompactionsBehind
        addViolation(violation, server, isSure: !mayBeSlow)
    }
}
