import LogChecker
import LogEvents
import RaftCore

/// Checks on what a node commits and applies.
extension StepChecker {
    mutating func checkCommit(_ transition: Transition, _ new: ReportedState) {
        guard let commit = new.commit else { return }
        let node = transition.node
        let before = transition.isRestart ? 0 : transition.old?.commit ?? 0
        if commit < before {
            // Harmless as long as the state machine does not go back too.
            report(
                .commit(.decreased(from: before, to: new.signed.commit ?? commit)), by: node,
                isWarning: true)
        }
        guard commit > before, let log = new.log else { return }
        if commit > log.lastIndex {
            if new.role != .leader {
                report(.commit(.beyondLog(commit: commit, last: log.lastIndex)), by: node)
            } else if seesSavedLogs, entries[LoggedPosition(index: commit, term: new.term)] != nil {
                report(.committedUnsaved(index: commit, last: log.lastIndex), by: node)
            } else {
                report(.leaderCommittedBeyondLog(commit: commit, last: log.lastIndex), by: node)
            }
        }
        if new.role == .leader, transition.old?.role == .leader, transition.old?.term == new.term,
            commit > committed.lastIndex, let term = log.term(at: commit), term < new.term,
            !hasMajority(node, for: commit, in: term)
        {
            // §5.4.2 allows this if every server stores the entry.
            let entry = CommittedLog.Entry(
                index: commit, term: term, command: nil, committedIn: new.term, node: node)
            if holderCount(of: entry) ?? nodes.count < nodes.count {
                report(.commit(.olderTerm(index: commit, entry: term, term: new.term)), by: node)
            }
        }
        for index in log.indices where index > before && index <= commit {
            recordCommit(at: index, command: log.command(at: index), transition)
        }
    }

    /// Whether a node has learned that a majority stored its entry in the entry's own term. Every
    /// later leader then has that entry (§5.4.3), however late the replies were.
    private func hasMajority(_ node: NodeID, for index: Int, in term: Int) -> Bool {
        let followers = NodeSet(first: nodes.count).count {
            $0 != node && receivedAcknowledgments[NodeTerm(node: $0, term: term)] ?? 0 >= index
        }
        return leaders[term] == node && followers + 1 >= majority
    }

    mutating func checkApplied(_ entry: AppliedEntry, _ transition: Transition) {
        let node = transition.node
        let (index, applied) = (entry.index, self[node].applied)
        if entry.isSnapshot {
            if index < applied { report(.service(.decreased(from: applied, to: index)), by: node) }
            for (offset, command) in entry.commands.reversed().enumerated() {
                checkCommand(command, at: index - offset, by: node)
            }
            let newest = committed.indices.lazy.filter { $0 <= index }
                .compactMap { [committed] in committed[$0]?.command }.max()
            self[node].newestCommand = max(self[node].newestCommand, newest ?? 0)
            (self[node].applied, self[node].installed) = (index, index)
            return
        }
        if index < 1 {
            report(
                .service(.outOfOrder(index: index, expected: applied + 1)), by: node,
                isWarning: toleratesReapplying)
        } else if index <= self[node].restored, transition.old != nil {
            let violation = ApplyViolation.againAfterRestart(
                index: index, snapshot: self[node].restored)
            report(.service(violation), by: node, isWarning: toleratesReapplying)
        } else if index <= self[node].installed {
            report(.appliedAfterSnapshot(index: index, snapshot: self[node].installed), by: node)
        } else if index <= applied {
            report(.service(.twice(index: index)), by: node)
        } else if index > applied + 1 {
            report(.service(.outOfOrder(index: index, expected: applied + 1)), by: node)
        }
        checkCommand(entry.command, at: index, by: node)
        if index > committed.lastIndex {
            recordCommit(at: index, command: entry.command, transition)
        }
        committed.learnCommand(entry.command, at: index, from: node)
        self[node].applied = max(applied, index)
        self[node].newestCommand = max(self[node].newestCommand, entry.command)
    }

    private mutating func checkCommand(_ command: Int, at index: Int, by node: NodeID) {
        guard let known = committed[index], known.command.differs(from: command) else { return }
        report(.service(.differentCommand(index: index, other: known.node.arrayIndex)), by: node)
    }

    /// Checks an entry that a node considers committed, and remembers it if it is the first to.
    private mutating func recordCommit(at index: Int, command: Int?, _ transition: Transition) {
        let node = transition.node
        let isBusy = self[node].isBusy
        let term =
            isBusy ? nil : transition.new?.log?.term(at: index) ?? compactedTerm(index, transition)
        if let term, let state = transition.new, let leader = leaders[state.term], leader != node,
            self[leader].state?.term == state.term, !self[leader].isBusy,
            let theirs = self[leader].state?.log?.term(at: index), theirs != term
        {
            let verified = transition.step.delivered.map {
                ($0.message.index ?? 0) + ($0.message.count ?? 0)
            }
            let violation = CommitViolation.unchecked(
                index: index, own: term, theirs: theirs, end: min(verified ?? 0, index - 1))
            report(.commit(violation), by: node)
        }
        if let known = committed[index] {
            guard let term, let theirs = known.term, term != theirs else { return }
            return report(
                .commit(.differentEntry(index: index, own: term, committed: theirs)), by: node)
        }
        let entry = CommittedLog.Entry(
            index: index, term: term, command: command,
            committedIn: isBusy ? .max : transition.new?.term ?? .max, node: node)
        committed.append(entry)
        guard let count = holderCount(of: entry), count < majority else { return }
        if transition.new?.role == .leader { checkAcknowledgments(of: entry) }
        if transition.new?.role == .follower, transition.isExact,
            let commit = transition.new?.commit,
            let told = transition.step.delivered?.message.signed.commit,
            transition.old?.commit ?? .max < index, told < index
        {
            report(.commit(.beyondLeader(commit: commit, leader: told)), by: node)
        }
        let share = VoteShare(count: count, voters: nodes.count)
        report(.commit(.withoutMajority(index: index, share)), by: node)
    }

    /// A leader that commits without a majority is not at fault if a follower has misled it.
    private mutating func checkAcknowledgments(of entry: CommittedLog.Entry) {
        for follower in NodeSet(first: nodes.count) {
            let key = NodeTerm(node: follower, term: entry.committedIn)
            guard let state = self[follower].state, !unreadable.contains(key),
                (entry.index ..< .max).contains(acknowledged[key] ?? 0)
            else { continue }
            if let lost = self[follower].lostTail, lost.term == key.term, lost.to < entry.index,
                entry.index <= lost.from, state.log.map(entry.isHeld) == false
            {
                report(.log(.lostByRestart(from: lost.from, to: lost.to)), by: follower)
            }
            guard state.term == key.term, let term = entry.term,
                let own = state.log?.term(at: entry.index), own != term
            else { continue }
            report(
                .acceptedOtherEntry(leader: entry.node, index: entry.index, term: term, own: own),
                by: follower)
        }
    }

    /// The term of an entry that a leader applied and compacted in one step.
    private func compactedTerm(_ index: Int, _ transition: Transition) -> Int? {
        guard transition.old?.role == .leader, transition.old?.term == transition.new?.term else {
            return nil
        }
        return transition.old?.log?.term(at: index)
    }
}

/// The entries that any node has committed or applied, without gaps.
struct CommittedLog {
    struct Entry {
        let index: Int
        let term: Int?
        var command: Int?
        /// It was committed in this term or an earlier one.
        let committedIn: Int
        /// The node that first showed its command.
        var node: NodeID

        /// Whether a log has this entry or a snapshot that covers it, as far as is known.
        func isHeld(by log: ReportedLog) -> Bool {
            index <= log.lastIndex && !term.differs(from: log.term(at: index))
                && !command.differs(from: log.command(at: index))
        }
    }

    /// The index and term of the snapshot that the cluster started with.
    let base: Int
    private var entries: [Entry] = []

    init(base: Int) { self.base = base }

    var lastIndex: Int { base + entries.count }
    var indices: Range<Int> { base + 1..<lastIndex + 1 }

    subscript(index: Int) -> Entry? { indices.contains(index) ? entries[index - base - 1] : nil }

    func term(at index: Int) -> Int? { index == base ? base : self[index]?.term }

    /// Does nothing if the entry would leave a gap.
    mutating func append(_ entry: Entry) {
        if entry.index == lastIndex + 1 { entries.append(entry) }
    }

    mutating func learnCommand(_ command: Int, at index: Int, from node: NodeID) {
        guard indices.contains(index), self[index]?.command == nil else { return }
        entries[index - base - 1].command = command
        entries[index - base - 1].node = node
    }
}
