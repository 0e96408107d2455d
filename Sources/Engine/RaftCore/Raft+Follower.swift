/// A follower's handling of AppendEntries, heartbeats and InstallSnapshot (§5.3, §7).
extension Raft {
    mutating func handleAppendEntries(_ message: Message) {
        let previous = message.position
        guard previous.index >= log.committed || checksBelowCommit(previous) else {
            recordDecision(
                .follower(
                    .appendBelowCommit(
                        leader: message.from, previous: previous, commit: log.committed)))
            return bugs.contains(.appendBelowCommitRejected)
                ? reject(message) : acknowledge(log.committed, to: message)
        }
        let isMatch = log.entries.matches(previous)
        let skipsCheck = bugs.contains(.noPreviousCheck) && previous.index <= log.last.index
        guard isMatch || skipsCheck else { return reject(message) }

        let entries = message.entries
        let lastNew = previous.index + entries.count
        var appended = 0
        if let offset = log.firstConflict(in: entries) {
            let conflict = entries[offset]
            guard conflict.index > log.committed else {
                return _ = ignore(message, reason: .contradictsCommitted)
            }
            deleteConflict(with: conflict, leader: message.from)
            extendLog(by: offset == 0 ? entries : Array(entries[offset...]))
            appended = entries.count - offset
        } else if bugs.contains(.truncateAlways) && lastNew >= log.committed {
            log.truncate(from: lastNew + 1)
        }
        recordDecision(
            .follower(
                .appendAccepted(
                    previous: previous,
                    last: Position(index: lastNew, term: log.entries.term(at: lastNew) ?? 0),
                    appended: appended, leader: message.from, isMatch: isMatch)))
        if appended > 0 { causes.write = causes.present }
        // Commit only up to the last new entry: later ones may still be overwritten (Figure 2).
        let limit = bugs.contains(.commitNoMinimum) ? log.last.index : lastNew
        learnCommit(min(message.commit, limit), from: message, lastNew: lastNew)
        acknowledge(bugs.contains(.acknowledgeTooMuch) ? log.last.index : lastNew, to: message)
    }

    /// Whether an append that starts below the commit index is handled like any other. A compacted
    /// entry cannot be checked.
    private func checksBelowCommit(_ previous: Position) -> Bool {
        follows(.everyAppendChecked) && previous.index >= log.entries.base.index
            && !bugs.contains(.appendBelowCommitRejected)
    }

    private mutating func deleteConflict(with entry: Entry, leader: NodeID) {
        guard entry.index <= log.last.index else { return }
        recordFact(
            .follower(
                .conflictTruncated(
                    leader: leader,
                    from: Position(
                        index: entry.index, term: log.entries.term(at: entry.index) ?? 0),
                    through: log.last.index, newTerm: entry.term)))
        log.truncate(from: entry.index)
    }

    /// Rejects an append, with a hint at the last index where the logs may match (§5.3).
    private mutating func reject(_ message: Message) {
        let hint =
            follows(.backByOne)
            ? Position.noHint
            : log.findConflictByTerm(
                notAfter: min(message.index, log.last.index), term: message.logTerm)
        recordDecision(
            .follower(
                .appendRejected(
                    previous: message.position,
                    ours: Position(
                        index: log.last.index, term: log.entries.term(at: message.index) ?? 0),
                    hint: hint.index, leader: message.from)))
        var response = rejection(of: message.index, to: message.from, hint: hint)
        (response.isBeat, response.read) = (message.isBeat, message.read)
        reply(response)
    }

    func rejection(of index: LogIndex, to leader: NodeID, hint: Position) -> Message {
        var response = Message(
            .appendResponse, from: id, to: leader, term: term, logTerm: hint.term,
            index: index, reject: true, rejectHint: max(0, hint.index))
        if hint == .noHint { response.rejection = .withoutHint }
        return response
    }

    private mutating func acknowledge(_ index: LogIndex, to request: Message) {
        var response = Message(
            .appendResponse, from: id, to: request.from, term: term, index: index,
            read: request.read)
        response.isBeat = request.isBeat
        reply(response)
    }

    @inline(__always)
    private mutating func learnCommit(_ index: LogIndex, from message: Message, lastNew: LogIndex) {
        guard index > log.committed else { return }
        recordFact(
            .follower(
                .commitLearned(
                    from: log.committed, to: index, leaderCommit: message.commit, lastNew: lastNew,
                    leader: message.from, by: message.kind)))
        causes.commit = causes.last
        log.commit(to: index)
    }

    mutating func handleHeartbeat(_ message: Message) {
        if message.commit > log.last.index {
            guard options.mistakes.contains(.lostLogsUnseen) else {
                return failWithLostLog(message)
            }
            ignore(message, reason: .beyondLog)
        } else {
            learnCommit(message.commit, from: message, lastNew: log.last.index)
        }
        send(
            Message(
                .heartbeatResponse, from: id, to: message.from, term: term, read: message.read))
    }

    /// Records that the log has lost entries. A correct leader sends only a commit index that this
    /// node ID has acknowledged. If those entries are gone, etcd stops with "tocommit is out of
    /// range"; here the caller has to stop the node.
    private mutating func failWithLostLog(_ message: Message) {
        recordDecision(
            .follower(
                .commitBeyondLog(leader: message.from, commit: message.commit, last: log.last.index)
            ))
        failure = Failure(cause: causes.present, commit: message.commit)
    }

    mutating func handleSnapshot(_ message: Message) {
        guard let snapshot = message.snapshot else { return }
        if let reason = restore(snapshot, from: message.from) {
            recordDecision(
                .snapshot(
                    .snapshotIgnored(
                        leader: message.from, snapshot: snapshot.position, commit: log.committed,
                        reason: reason)))
            acknowledge(log.committed, to: message)
        } else {
            acknowledge(log.last.index, to: message)
        }
    }

    /// Replaces the log with the snapshot if it contains anything new (§7).
    private mutating func restore(_ snapshot: Snapshot, from leader: NodeID) -> SnapshotRefusal? {
        guard snapshot.position.index > log.committed else { return .notNewer }
        guard snapshot.configuration.members.contains(id) else { return .notMember }
        if log.entries.matches(snapshot.position) {
            causes.commit = causes.present
            log.commit(to: snapshot.position.index)
            return .logHasIt
        }
        recordDecision(
            .snapshot(
                .snapshotRestored(leader: leader, snapshot: snapshot.position, last: log.last)))
        causes.write = causes.last
        causes.commit = causes.last
        causes.snapshot = causes.last
        log.restore(snapshot)
        if !bugs.contains(.membersOutliveSnapshot) { configuration = snapshot.configuration }
        rebuildProgress()
        return nil
    }
}
