import RaftCore

/// A reply on which another node relies. The cases usually take different paths through a handler,
/// and each path has to save what it promises.
package enum Promise {
    case voteInNewTerm, voteInKnownTerm, appendedEntries, replacedEntries
    case snapshot, snapshotWithinLog
}

/// Checks that a node has what its replies promise, and still has it after a restart.
extension StepChecker {
    /// Call this after the checks of the log, whose findings are more specific.
    mutating func checkPromises(_ transition: Transition) {
        guard let old = transition.old, let new = transition.new else { return }
        checkKeptEntries(transition)
        guard transition.isExact else { return }
        if transition.isRestart { checkKeptVote(of: transition.node, from: old, to: new) }
        for flight in transition.step.sent {
            let message: NodeMessage = flight.message
            if message.kind == .append, message.term == new.term,
                message.lastIndex ?? 0 > new.log?.lastIndex ?? .max
            {
                hasMiscountedRequests = true
            }
            guard flight.requestTerm == new.term else { continue }
            if message.kind == .voteReply, message.isSuccess == true {
                note(old.term == new.term ? .voteInKnownTerm : .voteInNewTerm, by: flight.from)
            } else if let index = flight.acknowledgedIndex, !hasMiscountedRequests {
                checkStatedIndex(of: flight, transition)
                checkAcknowledgment(of: index, in: flight, transition)
            }
        }
    }

    /// Whether a node's votedFor no longer shows the vote that it has granted in its current term.
    /// That proves nothing, because the node may remember its vote in another way.
    package func hasChangedVote(_ node: NodeID) -> Bool {
        guard let state = self[node].state, let shown = state.vote,
            let granted = votes[NodeTerm(node: node, term: state.term)]
        else { return false }
        return shown != granted && shown != leaders[state.term]
    }

    private mutating func note(_ promise: Promise, by node: NodeID) {
        guard !firstPromises.contains(where: { $0.promise == promise }) else { return }
        firstPromises.append((promise, node))
    }

    private mutating func checkKeptVote(
        of node: NodeID, from old: ReportedState, to new: ReportedState
    ) {
        guard old.term == new.term, let granted = votes[NodeTerm(node: node, term: new.term)],
            old.vote == granted, let restored = new.vote, restored != granted
        else { return }
        report(.voteLost(term: new.term), by: node, isWarning: true)
    }

    private mutating func checkKeptEntries(_ transition: Transition) {
        let (node, promised) = (transition.node, self[transition.node].promisedIndex)
        guard let before = transition.old?.log, let log = transition.new?.log, log != before else {
            return
        }
        let kept: Int = log.lastCommonIndex(with: before)
        guard kept < promised else { return }
        self[node].promisedIndex = kept
        // A busy node may have obeyed a later leader just before it crashed.
        guard transition.isRestart, transition.isExact else { return }
        report(.acknowledgedEntryLost(index: promised), by: node)
    }

    /// A leader can't tell an AppendEntries reply to a snapshot from any other, so its index means
    /// what it means in those.
    private mutating func checkStatedIndex(of reply: MessageInFlight, _ transition: Transition) {
        guard reply.message.kind == .appendReply, let index = reply.message.index,
            let request = reply.request, request == transition.step.delivered?.message,
            let log = transition.new?.log
        else { return }
        let last: Int = max(log.lastIndex, request.lastIndex ?? .max)
        if request.kind == .append {
            let hasAppendedToEnd: Bool =
                request.count ?? 0 > 0 && request.lastIndex == log.lastIndex
            if hasAppendedToEnd, repliesNameStoredEntry != false {
                repliesNameStoredEntry = index == last
            }
        } else if index > last, repliesNameStoredEntry == true {
            report(.acknowledgedBeyondSnapshot(index: index, last: log.lastIndex), by: reply.from)
        }
    }

    private mutating func checkAcknowledgment(
        of index: Int, in reply: MessageInFlight, _ transition: Transition
    ) {
        let (node, leader) = (reply.from, self[reply.to])
        // An earlier request's reply may have been made long before it was sent.
        guard let request = reply.request, request == transition.step.delivered?.message,
            let before = transition.old?.log, let log = transition.new?.log
        else { return }
        // In MIT's lab of 2021, a node installs and saves a snapshot only after its reply.
        let isDeferred: Bool =
            request.kind == .snapshot
            && !transition.step.answer.applied.contains(where: \.isSnapshot)
        guard !isDeferred else { return }
        let isStillLeading: Bool = !leader.isBusy && leader.state?.term == request.term
        let theirs: Int? = isStillLeading ? leader.state?.log?.term(at: index) : nil
        if index <= log.lastIndex, !theirs.differs(from: log.term(at: index)) {
            self[node].promisedIndex = max(self[node].promisedIndex, index)
            if log != before { note(Promise(after: request, from: before, to: log), by: node) }
            return
        }
        // Some leaders take the reply to a heartbeat only as a sign of life.
        guard request.kind == .append, let previous = request.index, index > previous,
            theirs != nil
        else { return }
        // A follower may store only a part, and say so. If its leader counts on more, that shows.
        guard !reply.message.saysMore else { return }
        // Like etcd, a node may answer an old request with its commitIndex, in a field of its own.
        let isOld: Bool = previous < transition.old?.commit ?? committed.lastIndex
        guard !isOld || reply.message.index != nil else { return }
        // A wrong entry that has just arrived may be the leader's mistake.
        let hasJustArrived: Bool = log.term(at: index) != before.term(at: index)
        // The request's count may include a placeholder, which the node rightly skips.
        let isPartlyAppended: Bool = before.lastIndex < log.lastIndex && log.lastIndex < index
        guard !hasJustArrived, !isPartlyAppended else { return }
        // Without a match, a field that the adapter doesn't know may say where to continue.
        let hasMatched: Bool =
            previous == before.base
            || previous > before.base && request.logTerm == before.term(at: previous) ?? .max
        report(
            .acceptedMissingEntry(leader: reply.to, index: index), by: node,
            isWarning: !hasMatched || index <= committed.lastIndex)
    }
}

extension Promise {
    fileprivate init(after request: NodeMessage, from before: ReportedLog, to log: ReportedLog) {
        if request.kind == .snapshot {
            self = log.base <= before.lastIndex ? .snapshotWithinLog : .snapshot
        } else {
            let keepsAll: Bool = log.lastCommonIndex(with: before) == before.lastIndex
            self = keepsAll ? .appendedEntries : .replacedEntries
        }
    }
}

extension NodeMessage {
    /// The last entry that an AppendEntries or a snapshot covers.
    var lastIndex: Int? {
        index.flatMap { index in kind == .snapshot ? index : count.map { index + $0 } }
    }
}

extension MessageInFlight {
    /// The least that a successful reply acknowledges. Its own index may be the next one it wants.
    fileprivate var acknowledgedIndex: Int? {
        let isAccepted: Bool =
            message.kind == .appendReply && message.isSuccess == true
            || message.kind == .snapshotReply && message.isSuccess != false
        guard isAccepted, let request, request.kind == .append || request.kind == .snapshot else {
            return nil
        }
        // A prevLogIndex of -1 is reported as 0, and then the first entry is a placeholder.
        return request.signed.lastIndex.map { min($0, message.index ?? .max) }
    }
}
