/// Membership changes (§6, D §4). They are replicated as entries, and take effect when those
/// entries are applied.
extension Raft {
    /// Proposes a membership change. If the leader rejects it, it appends a no-op instead.
    @discardableResult
    public mutating func propose(_ change: ConfigurationChange) -> Refusal? {
        process(proposal: Message(.proposal, from: id, to: id, entries: [Entry(change)]))
    }

    /// Whether a committed change is still unapplied, so that this node does not know the voters.
    var hasUnappliedChange: Bool { lastCommittedChange(after: log.applied) != nil }

    /// The index of the last committed change in the log, if it is greater than `floor`.
    func lastCommittedChange(after floor: LogIndex) -> LogIndex? {
        lastChange(after: floor, through: log.committed)
    }

    package func lastChange(after floor: LogIndex, through last: LogIndex) -> LogIndex? {
        stride(from: last, to: max(floor, log.entries.base.index), by: -1)
            .first { log.entries[$0].kind == .change }
    }

    /// The entry to append at `index`: the proposed one, or a no-op for a rejected change.
    mutating func checked(_ entry: Entry, at index: LogIndex) -> Entry {
        guard entry.kind == .change else { return entry }
        guard let reason = refusal(of: entry) else {
            pendingChange = index
            return entry
        }
        recordFact(
            .membership(
                .changeRefused(
                    at: index, reason: reason, pending: pendingChange, applied: log.applied)))
        return Entry()
    }

    private func refusal(of entry: Entry) -> ChangeRefusal? {
        // Two pending changes could produce two majorities that do not overlap (D §4.1).
        if pendingChange > log.applied, !bugs.contains(.secondChange) { return .pending }
        guard let change = entry.change else { return .unreadable }
        // The bug accepts the change, whatever configuration will be in effect by then.
        if bugs.contains(.secondChange) { return nil }
        do {
            _ = try configuration.applying(change)
            return nil
        } catch {
            return error
        }
    }

    /// Switches to a new configuration after the state machine has applied the change.
    /// - Parameter newcomers: the new members, whose logs are still unknown.
    public mutating func adopt(_ new: Configuration, newcomers: NodeSet) {
        guard new.version > configuration.version || configuration.members.isEmpty else { return }
        replaceConfiguration(by: new, newcomers: newcomers)
        guard role == .leader else { return }
        // The voters that a waiting read still needed may just have been removed.
        if !options.mistakes.contains(.readsOutlastVoters) { answerConfirmedReads() }
        guard new.electors.contains(id), !new.learners.contains(id) else {
            // Unless it steps down, it leads without being a voter until another node is elected.
            if options.stepsDownOnRemoval {
                becomeFollower(term: term, leader: .none, reason: .removed, cause: .none)
            }
            return
        }
        if advanceCommit(), announcesCommit {
            broadcastAppend()
        } else {
            for node in others { sendAppend(to: node, evenIfEmpty: false) }
        }
        if !new.electors.contains(transferee) { endTransfer(.removed) }
    }

    private mutating func replaceConfiguration(by new: Configuration, newcomers: NodeSet) {
        configuration = new
        let size = progressSize
        while progress.count < size {
            progress.append(newMemberProgress)
            inflightEnds.append(InflightEnds())
        }
        for node in newcomers {
            progress[node.arrayIndex] = newMemberProgress
            // Otherwise CheckQuorum could make the leader step down before the new member replies.
            progress[node.arrayIndex].isRecentlyActive = true
        }
        for node in new.members {
            progress[node.arrayIndex].isLearner = new.learners.contains(node)
        }
        recordDecision(
            .membership(
                .configurationAdopted(
                    voters: new.voters, outgoing: new.outgoing, learners: new.learners,
                    nextLearners: new.nextLearners, version: new.version)))
        causes.members = causes.last
    }

    /// An injected bug: a change takes effect as soon as it is appended, even if it never commits.
    mutating func adoptEarly(_ entry: Entry) {
        guard entry.kind == .change, bugs.contains(.changeWhenAppended),
            let change = entry.change, let next = try? configuration.applying(change)
        else { return }
        adopt(next.configuration, newcomers: next.newcomers)
    }

    /// The slots that `progress` needs: the highest node number, this node's included.
    var progressSize: Int {
        configuration.members.reduce(Int(id.rawValue)) { max($0, Int($1.rawValue)) }
    }

    /// The first guess for a new member: that it has all but the last entry.
    private var newMemberProgress: Progress {
        Progress(next: max(log.last.index, 1), window: options.maxInflight, isLearner: false)
    }

    /// Proposes to leave a joint configuration that ends automatically, once it is applied.
    mutating func leaveJointIfDue() {
        guard role == .leader, configuration.leavesItself, log.applied >= pendingChange else {
            return
        }
        preservingCause { raft in
            raft.causes.present = raft.causes.members
            raft.propose(.leave)
        }
    }
}
