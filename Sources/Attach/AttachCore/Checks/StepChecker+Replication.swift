import RaftCore

/// Checks on who sends AppendEntries, and on what a leader believes about its followers.
extension StepChecker {
    /// Call this before the step's commit index is recorded, which a wrong matchIndex may raise.
    mutating func checkReplication(_ transition: Transition) {
        var hasCheckedSender = false
        for flight in transition.step.sent {
            switch flight.message.kind {
            case .append where !hasCheckedSender:
                hasCheckedSender = true
                checkSender(of: flight, transition)
            case .appendReply, .heartbeatReply, .snapshotReply, .other: recordReply(flight)
            default: break
            }
        }
        if let new = transition.new, new.role == .leader, !self[transition.node].isBusy {
            checkMatchIndexes(of: new, transition)
        }
    }

    private mutating func checkSender(of append: MessageInFlight, _ transition: Transition) {
        let node = transition.node
        guard let term = append.message.term, term > 0 else { return }
        self[node].appendTerm = max(self[node].appendTerm, term)
        if leaders[term] == node {
            self[node].promisedTerm = max(self[node].promisedTerm, term)
        } else if !winners.contains(NodeTerm(node: node, term: term)) {
            guard majority > 1, !self[node].hasUndatedGrant else { return }
            report(.appendWithoutLeading(term: term, to: append.to), by: node)
        }
    }

    // MARK: matchIndex

    /// Notes the most that a reply can have told a leader about its sender's log.
    private mutating func recordReply(_ reply: MessageInFlight) {
        let (follower, message) = (reply.from, reply.message)
        let ownTerm = self[follower].isBusy ? nil : self[follower].state?.term
        if let ownTerm { acknowledgeCommonEntries(of: follower, with: reply.to, in: ownTerm) }
        guard message.isSuccess != false else { return }
        // A later message of the same batch may have moved the follower to another term.
        let terms: [Int?] = reply.requestTerm.map { [$0] } ?? [message.term, ownTerm]
        for case let term? in terms {
            let log = ownTerm == term ? self[follower].state?.log : nil
            acknowledge(reply.statedIndex ?? (log == nil ? .max : 0), by: follower, in: term)
            // Some nodes install a snapshot only after they have replied.
            let last = reply.request?.kind == .snapshot ? nil : log?.lastIndex
            let key = NodeTerm(node: follower, term: term)
            stored[key] = max(stored[key] ?? 0, last ?? .max)
            let index = reply.statedIndex ?? (message.kind == .heartbeatReply ? 0 : .max)
            stated[key] = max(stated[key] ?? 0, index)
            if reply.isUnreadable { unreadable.insert(key) }
            if message.saysMore { mayBePartial.insert(key) }
        }
    }

    mutating func receiveAcknowledgment(_ reply: MessageInFlight) {
        guard reply.message.kind == .appendReply, reply.message.isSuccess != false,
            let term = reply.requestTerm ?? reply.message.term, reply.message.term ?? 0 <= term
        else { return }
        let key = NodeTerm(node: reply.from, term: term)
        let index = min(acknowledged[key] ?? 0, reply.statedIndex ?? .max)
        receivedAcknowledgments[key] = max(receivedAcknowledgments[key] ?? 0, index)
    }

    /// Any reply may carry a position that the adapter does not report, such as the last entry in a
    /// HeartbeatReply. So a leader may count on all that its log shares with the sender's.
    mutating func acknowledgeCommonEntries(of follower: NodeID, with leader: NodeID, in term: Int) {
        guard let own = self[follower].state?.log, let theirs = self[leader].state?.log else {
            return acknowledge(.max, by: follower, in: term)
        }
        // A busy leader may have entries that it has not reported yet.
        let common: Int = self[leader].isBusy ? own.lastIndex : own.lastCommonIndex(with: theirs)
        acknowledge(common, by: follower, in: term)
    }

    private mutating func acknowledge(_ index: Int, by follower: NodeID, in term: Int) {
        let key = NodeTerm(node: follower, term: term)
        acknowledged[key] = max(acknowledged[key] ?? 0, index)
    }

    private mutating func checkMatchIndexes(of leader: ReportedState, _ transition: Transition) {
        let node = transition.node
        let oldCommit = transition.isRestart ? nil : transition.old?.commit
        // A new leader may initialize them in a later critical section, before it uses them.
        guard leader.matchIndexes.count == nodes.count,
            self[node].appendTerm == leader.term || leader.commit ?? 0 > oldCommit ?? .max
        else { return }
        for (follower, match) in zip(NodeSet(first: nodes.count), leader.matchIndexes)
        where follower != node && match > committed.base {
            let key = NodeTerm(node: follower, term: leader.term)
            // Without knowing what the follower's replies said, neither node can be blamed.
            guard !unreadable.contains(key) else { continue }
            // Counting a copy of an entry that is committed already commits nothing.
            let isHarmless = match <= max(oldCommit ?? 0, committed.lastIndex)
            let limit = acknowledged[key] ?? 0
            let isMissing =
                match > max(stored[key] ?? .max, self[follower].state?.log?.lastIndex ?? .max)
            guard match > limit || isMissing else { continue }
            // The limit also allows for votes and rejections, which acknowledge nothing.
            let highest: Int? = stored[key].map { min(limit, max($0, stated[key] ?? 0)) }
            if let last = stored[key], match <= highest ?? 0 {
                // Either the follower has lied, or the leader has ignored what it said.
                guard !mayBePartial.contains(key) else { continue }
                report(
                    .acceptedWithoutStoring(leader: node, match: match, last: last), by: follower,
                    isWarning: isHarmless)
            } else {
                let violation = AttachViolation.matchIndexTooHigh(
                    follower: follower, match: match, acknowledged: highest, term: leader.term)
                report(violation, by: node, isWarning: isHarmless)
            }
        }
    }
}

extension MessageInFlight {
    /// The last index that a successful reply covers, if it or its request shows that.
    fileprivate var statedIndex: Int? {
        [message.index, request?.lastIndex].compactMap(\.self).max()
    }

    /// Whether it answers entries or a snapshot, in fields that weren't recognized.
    fileprivate var isUnreadable: Bool {
        switch message.kind {
        case .appendReply: message.isSuccess == nil || statedIndex == nil
        case .snapshotReply: statedIndex == nil
        default: false
        }
    }
}
