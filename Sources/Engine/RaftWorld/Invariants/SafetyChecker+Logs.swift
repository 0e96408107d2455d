import RaftCore
import RaftStore

/// For every index and term, the digest of the first log that was seen to end there. By Log
/// Matching (§5.3), no other log may ever end there.
///
/// Digests are chained, so a known digest covers everything before it: checking the entries that a
/// node gets from a leader costs one comparison, however many they are.
struct FirstSeenLogs: Sendable {
    private struct Record: Sendable {
        var term: Term
        var digest: UInt64
        /// The index in `overflow`, plus one, of the next record for this log index; 0 for none.
        var next: Int
    }

    private let start: LogIndex
    /// The first record of each index after `start`.
    private var first = ChunkedArray<Record>()
    /// Records for other terms at the same indexes.
    private var overflow = ChunkedArray<Record>()

    init(start: LogIndex) { self.start = start }

    /// The digest that was first seen at this position; nil if the position is new.
    func digest(at position: Position) -> UInt64? {
        let offset = position.index - start - 1
        guard offset >= 0, offset < first.count else { return nil }
        var record = first[offset]
        while record.term != position.term {
            guard record.next > 0 else { return nil }
            record = overflow[record.next - 1]
        }
        return record.digest
    }

    /// Records the digest of a new position.
    mutating func insert(_ digest: UInt64, at position: Position) {
        let offset = position.index - start - 1
        guard offset >= 0 else { return }
        // If a log starts with a snapshot of entries never seen here, pad the gap with term -1.
        while first.count < offset { first.append(Record(term: -1, digest: 0, next: 0)) }
        if offset == first.count {
            first.append(Record(term: position.term, digest: digest, next: 0))
        } else {
            overflow.append(Record(term: position.term, digest: digest, next: first[offset].next))
            first[offset].next = overflow.count
        }
    }
}

extension SafetyChecker {
    /// Checks I5, I6 and I7 for a log that changed in memory.
    mutating func checkLog(
        _ server: Int, from old: CheckedNodeState, isRestart: Bool, in nodes: [Node]
    ) -> Violation? {
        let new = states[server]
        if !isRestart, new.last.index < old.last.index || !extendsLog(server, of: old, in: nodes) {
            if new.role == .leader, old.role == .leader, new.term == old.term {
                return violation(
                    .appendOnly, server, old.last, .log(.leaderRewrote(last: new.last)))
            }
            if !holdsCommitted(server, through: old.commit, in: nodes) {
                let own = nodes[server].peer.raft.log.entries.clampedPosition(
                    atOrBefore: old.commit)
                return violation(
                    .appendOnly, server, ledger.position(at: old.commit),
                    .log(.committedReplaced(own: own, isOnDisk: false)))
            }
        }
        // The first snapshot, or a backup from before it, may have a term that none of these nodes
        // has ever been in.
        if new.last.term > new.term, new.last.index > ledger.start.index {
            return violation(.logTerms, server, new.last, .log(.termAhead(of: new.term)))
        }
        guard !leadsUnwritten(server, in: nodes) else { return nil }
        return checkMatching(server, nodes[server].peer.raft.log.entries, in: nodes)
    }

    /// Whether the old log is still a prefix of the new one.
    private func extendsLog(_ server: Int, of old: CheckedNodeState, in nodes: [Node]) -> Bool {
        guard old.last.index > nodes[server].peer.raft.log.entries.base.index else { return true }
        return nodes[server].peer.raft.log.entries.digest(at: old.last.index) == old.digest
    }

    private func holdsCommitted(_ server: Int, through index: LogIndex, in nodes: [Node]) -> Bool {
        guard index > nodes[server].peer.raft.log.entries.base.index else { return true }
        return nodes[server].peer.raft.log.entries.digest(at: index) == ledger.digest(at: index)
    }

    /// Checks I6 and I7 for entries that no node had before. The digest of the last known entry
    /// covers all earlier ones.
    private mutating func checkMatching(
        _ server: Int, _ log: EntryLog, in nodes: [Node]
    ) -> Violation? {
        var index = log.lastIndex
        while index > log.base.index || index == log.base.index && index > ledger.start.index {
            let position = Position(index: index, term: log.term(at: index) ?? 0)
            let digest = log.digest(at: index) ?? 0
            if let known = seen.digest(at: position) {
                guard known == digest else {
                    return logsDiffer(server, log, at: position, in: nodes)
                }
                break
            }
            index -= 1
        }
        while index < log.lastIndex {
            let before = log.term(at: index) ?? 0
            index += 1
            let position = Position(index: index, term: log.term(at: index) ?? 0)
            guard position.term >= before else {
                return violation(.logTerms, server, position, .log(.termsShrink(before: before)))
            }
            seen.insert(log.digest(at: index) ?? 0, at: position)
        }
        return nil
    }

    /// Finds a node that has the same entry in a different log, and where the two logs diverge.
    private func logsDiffer(
        _ server: Int, _ log: EntryLog, at position: Position, in nodes: [Node]
    ) -> Violation? {
        let other = nodes.indices.first {
            let theirs = nodes[$0].peer.raft.log.entries
            return $0 != server && theirs.matches(position)
                && theirs.digest(at: position.index) != log.digest(at: position.index)
        }
        var index = position.index
        let theirs = other.map { nodes[$0].peer.raft.log.entries }
        while let theirs, index - 1 > max(log.base.index, theirs.base.index),
            log.digest(at: index - 1) != theirs.digest(at: index - 1)
        {
            index -= 1
        }
        return violation(
            .logMatching, server, position,
            .log(
                .differs(
                    own: Position(index: index, term: log.term(at: index) ?? 0),
                    theirs: theirs?.term(at: index) ?? 0)),
            other: other.map { NodeID($0 + 1) } ?? .none)
    }

    // MARK: Committed entries

    /// Checks I8: a node's committed entries must match every other node's. Entries that are
    /// committed for the first time go into the ledger.
    mutating func checkCommit(_ server: Int, in nodes: [Node]) -> Violation? {
        let commit = states[server].commit
        let known = min(commit, ledger.lastIndex)
        guard agrees(nodes[server].peer.raft.log.entries, at: known) else {
            let own = nodes[server].peer.raft.log.entries.clampedPosition(atOrBefore: known)
            return violation(
                .stateMachineSafety, server, ledger.position(at: known),
                .commit(.ofAnother(own: own)))
        }
        guard commit > known else { return nil }
        return extendLedger(server, through: commit, nodes[server].peer.raft.log.entries)
    }

    private mutating func extendLedger(
        _ server: Int, through commit: LogIndex, _ log: EntryLog
    ) -> Violation? {
        let term = states[server].term
        var index = ledger.lastIndex
        while index < commit {
            index += 1
            guard index > log.base.index, let digest = log.digest(at: index),
                let entryTerm = log.term(at: index)
            else {
                // The node compacted an entry that was never committed.
                return violation(
                    .stateMachineSafety, server, Position(index: index, term: term),
                    .commit(.unseen))
            }
            if log[index].kind == .change { membership.apply(log[index]) }
            reference.apply(log[index].payload, at: Position(index: index, term: entryTerm))
            ledger.append(
                CommitLedger.Record(
                    entryTerm: entryTerm, committer: NodeID(server + 1), committedIn: term,
                    digest: digest, state: reference.digest))
        }
        return nil
    }

    /// Whether a log matches the committed log up to `index`; true if that part is compacted.
    private func agrees(_ log: borrowing EntryLog, at index: LogIndex) -> Bool {
        guard index >= log.base.index, index >= ledger.start.index else { return true }
        return log.digest(at: index) == ledger.digest(at: index)
    }

    // MARK: Durable state

    /// I5, I6, I8 and I12 for what a node would find after a crash.
    mutating func checkDisk(
        _ server: Int, from old: CheckedNodeState, in nodes: [Node]
    ) -> Violation? {
        let new = states[server].disk
        if new.applied != old.disk.applied {
            if new.applied.index < old.disk.applied.index {
                return violation(
                    .monotonic, server, old.disk.applied,
                    .index(.appliedWentBack(to: new.applied.index)))
            }
            guard new.applied.index <= ledger.lastIndex,
                new.applied.index <= ledger.start.index
                    || new.appliedDigest == ledger.digest(at: new.applied.index)
            else {
                let committed = ledger.record(at: new.applied.index)?.entryTerm ?? 0
                return violation(
                    .stateMachineSafety, server, new.applied,
                    .commit(.appliedAnother(committed: committed)))
            }
        }
        guard new.last != old.disk.last || new.digest != old.disk.digest else { return nil }
        if let found = checkMatching(
            server, nodes[server].peer.disk.raft.durable.entries, in: nodes)
        {
            return found
        }
        if let found = checkHeld(server, nodes[server].peer.disk.raft.durable.entries) {
            return found
        }
        return checkCounted(server, from: old.disk, in: nodes)
    }

    /// Checks the second half of I5 across crashes: once a committed entry is on a disk, it stays
    /// there. An entry counts only once the node has reached the term in which it was committed.
    /// Until then, the leader of a term in between may legally replace it (Figure 8).
    private mutating func checkHeld(_ server: Int, _ log: EntryLog) -> Violation? {
        let before = held[server]
        if before > log.base.index, log.digest(at: before) != ledger.digest(at: before) {
            return violation(
                .appendOnly, server, ledger.position(at: before),
                .log(
                    .committedReplaced(own: log.clampedPosition(atOrBefore: before), isOnDisk: true)
                ))
        }
        let end = min(log.lastIndex, ledger.lastIndex)
        if end > before, let record = ledger.record(at: end),
            record.committedIn <= states[server].disk.term, log.digest(at: end) == record.digest
        {
            held[server] = end
        }
        return nil
    }

    // MARK: Match indexes

    /// Checks I12 and the rest of I3: the match indexes that a leader keeps for its peers.
    mutating func checkMatches(_ server: Int, in nodes: [Node]) -> Violation? {
        for peer in nodes[server].peer.raft.configuration.members {
            let match = nodes[server].peer.raft.progress[peer.arrayIndex].match
            let known = matches[server * nodes.count + peer.arrayIndex]
            guard match != known else { continue }
            // A leader that counts its own copy early is checked once that copy is written.
            if peer.arrayIndex == server, nodes[server].peer.raft.countsUnwritten { continue }
            matches[server * nodes.count + peer.arrayIndex] = match
            let next = nodes[server].peer.raft.progress[peer.arrayIndex].next
            // Without hints, a late rejection may have moved nextIndex back in the same step.
            let backsUp = nodes[server].peer.raft.options.switches.contains(.backByOne)
            guard match > known, next > match || backsUp else {
                return violation(
                    .monotonic, server, Position(index: known, term: states[server].term),
                    match < known
                        ? .index(.matchWentBack(to: match))
                        : .index(.nextBehindMatch(next: next, match: match)),
                    other: peer)
            }
            if let found = checkDurable(match, of: peer, countedBy: server, in: nodes) {
                return found
            }
        }
        return nil
    }

    /// Checks that a peer whose log changed on disk still has what the leader of its term counted.
    private func checkCounted(
        _ server: Int, from old: DurableNodeState, in nodes: [Node]
    ) -> Violation? {
        let log = nodes[server].peer.disk.raft.durable.entries
        guard log.lastIndex < old.last.index || log.digest(at: old.last.index) != old.digest else {
            return nil
        }
        let peer = NodeID(server + 1)
        for leader in states.indices
        where states[leader].isLeading && states[leader].term == states[server].disk.term {
            let match = matches[leader * nodes.count + server]
            if let found = checkDurable(match, of: peer, countedBy: leader, in: nodes) {
                return found
            }
        }
        return nil
    }

    private func checkDurable(
        _ match: LogIndex, of peer: NodeID, countedBy server: Int, in nodes: [Node]
    ) -> Violation? {
        // A peer that has moved on to a later term may have replaced entries that it acknowledged.
        // A delayed acknowledgment changes nothing in that case.
        guard match > ledger.start.index,
            states[peer.arrayIndex].disk.term <= states[server].term,
            !isGone(peer, for: nodes[server].peer.raft)
        else { return nil }
        let own = digest(nodes[server].peer.raft.log.entries, at: match)
        let theirs = digest(nodes[peer.arrayIndex].peer.disk.raft.durable.entries, at: match)
        guard own == nil || own != theirs, !mayHaveLostEntries(peer, by: server, in: nodes) else {
            return nil
        }
        let held = nodes[peer.arrayIndex].peer.disk.raft.durable.entries
        return violation(
            .matchIsDurable, server,
            Position(index: match, term: nodes[server].peer.raft.log.entries.term(at: match) ?? 0),
            .commit(.countedMissing(theirs: held.clampedPosition(atOrBefore: match))), other: peer)
    }

    /// The digest of a log at `index`, taken from the ledger if that index is compacted.
    private func digest(_ log: borrowing EntryLog, at index: LogIndex) -> UInt64? {
        index < log.base.index ? ledger.digest(at: index) : log.digest(at: index)
    }
}

extension EntryLog {
    /// The position at `index`, clamped to the log's base and its last entry.
    func clampedPosition(atOrBefore index: LogIndex) -> Position {
        guard index < last.index else { return last }
        let clamped = max(index, base.index)
        return Position(index: clamped, term: term(at: clamped) ?? 0)
    }
}
