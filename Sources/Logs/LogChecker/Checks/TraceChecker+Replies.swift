/// Checks what a server promised others: they rely on it, even after it restarts.
extension TraceChecker {
    /// Compares what a reply promises with what the server holds.
    mutating func checkPromise(_ reply: ObservedMessage, of server: ServerID) {
        let isAccepted = reply.kind == .appendReply && reply.success == true
        // A reply with an id is compared with its own request.
        if isAccepted, reply.id == nil, let match = reply.match {
            if match > 0 { checkStaleAppend(reply, server) }
            checkHeld(match, reply, server)
        }
        if isAccepted { checkWritten(reply, server) }
        checkSingleVote(reply, of: server)
        servers[server].promise.add(reply)
    }

    /// Finds a server that accepts entries from an earlier term; its reply has its own term.
    private mutating func checkStaleAppend(_ reply: ObservedMessage, _ server: ServerID) {
        guard let term = reply.term, servers[server].state.term == term,
            let request = servers[server].openRequests.last(where: {
                $0.message.kind != .vote && $0.message.from == reply.to
            }), let theirs = request.message.term, theirs < term, request.before.term == term
        else { return }
        // The sender may lead this term, too, and its next AppendEntries may not be logged.
        let leader = leaders[term]?.server
        guard leader != reply.to, leader != nil || servers[reply.to].state.term ?? term < term
        else { return }
        addViolation(
            .log(.acceptedStaleAppend(leader: reply.to, theirs: theirs, own: term)), server)
    }

    private mutating func checkHeld(_ match: Int, _ reply: ObservedMessage, _ server: ServerID) {
        let state = servers[server].state
        guard let log = state.log, state.term == reply.term, state.role == .follower else { return }
        guard match <= log.lastIndex else {
            // Some programs print a reply before the state that it describes.
            guard seen.contains(.statesBeforeReplies) else { return }
            return ask(
                .holding(index: match, by: server, in: reply.term ?? 0), server,
                or: .log(.acknowledgedMissing(match: match, last: log.lastIndex)))
        }
        if match > servers[server].promise.match, match == log.lastIndex,
            servers[server].grownAt > servers[server].promise.line
        {
            seen.insert(.statesBeforeReplies)
        }
        servers[server].promise.line = location.line
        let leader = servers[reply.to].state
        guard seen.contains(.sameIndexing), leader.role == .leader, leader.term == reply.term,
            let theirs = leader.log, match > theirs.base, match > log.base,
            let own = log.term(at: match), own != theirs.term(at: match) ?? reply.term
        else { return }
        let requests: [ObservedMessage] = servers[server].openRequests.map(\.message)
        let appends: [ObservedMessage] = requests.filter { request in
            let isFromLeader: Bool = request.from == reply.to && request.term == reply.term
            return isFromLeader && request.kind == .append && request.endIndex != nil
        }
        guard let end = appends.compactMap(\.endIndex).max() else { return }
        if end < match {
            // No AppendEntries sent to this server can have put the leader's entry there.
            guard seen.contains(.statesBeforeReplies) else { return }
            addViolation(.log(.acknowledgedTooMuch(match: match, end: end)), server)
        } else if let append = appends.last(where: { $0.endIndex == match }),
            let violation = reasonToReject(of: append, in: state)
        {
            deferFinding(.log(violation), server, unless: .matches(append))
        }
    }

    /// - Returns: whether a restart lost something that others rely on.
    mutating func checkPromises(
        of server: ServerID, from old: ServerState, in next: ServerState
    ) -> Bool {
        let promise = servers[server].reliedOn
        servers[server].reliedOn = ServerTracker.Promise()
        servers[server].promise = ServerTracker.Promise()
        guard let term = next.term, promise.term >= 0, !isFreeText else { return false }
        if term < promise.term {
            // The evidence comes from other servers, which log by their own clocks.
            addViolation(
                .term(.forgotten(from: promise.term, to: term)), server,
                evidence: hasFilePerServer ? .wholeLog : .sequence)
            return true
        }
        // A later leader may have replaced entries.
        guard term == promise.term else { return false }
        if let vote = promise.vote, let now = next.vote, now != .server(vote),
            !seen.contains(.preVotes)
        {
            // The vote may already have been missing before the restart.
            let isRestart = old.term != term || old.vote != .nobody
            addViolation(
                .vote(.forgotten(term: term, candidate: vote, isRestart: isRestart)), server)
            return true
        }
        guard seen.contains(.sameIndexing), let last = next.last?.index, last < promise.match else {
            return false
        }
        addViolation(
            .log(.lostByRestart(from: promise.match, to: last)), server,
            evidence: hasFilePerServer ? .wholeLog : nil)
        return true
    }

    // MARK: Needless rejections
    // Rejecting a request that Raft would accept is safe, but it stalls the cluster.

    /// Checks whether Raft would have rejected the request too. One mismatch may be a late line;
    /// three show that the server really decides this way.
    mutating func checkRejection(to request: ServerTracker.OpenRequest, _ server: ServerID) {
        guard seen.contains(.sameIndexing),
            let violation = needlessRejection(of: request, by: server)
        else { return }
        servers[server].needlessRejections.append(finding(violation, server, at: location))
        let same = servers[server].needlessRejections.filter { $0.violation.isLike(violation) }
        guard same.count == 3 else {
            if servers[server].needlessRejections.count > 16 {
                servers[server].needlessRejections.removeFirst()
            }
            return
        }
        // If a leader was elected anyway, the denied votes did no harm.
        if case .vote(.refused(_, let term, _, _)) = same[0].violation,
            leaders.keys.contains(where: { $0 >= term })
        {
            servers[server].needlessRejections = []
            return
        }
        add(same[0])
    }

    private func needlessRejection(
        of request: ServerTracker.OpenRequest, by server: ServerID
    ) -> LogViolation? {
        let message = request.message
        let state = servers[server].state
        guard let term = message.term, state.term == term, let position = message.position,
            let theirs = position.term
        else { return nil }
        switch message.kind {
        case .vote:
            guard !seen.contains(.preVotes), state.role == .follower, state.vote == .nobody,
                let own = state.last, let ownTerm = own.term,
                (theirs, position.index) >= (ownTerm, own.index)
            else { return nil }
            return .vote(.refused(candidate: message.from, term: term, theirs: position, own: own))
        case .append:
            // A late request for entries that are already committed may be rejected.
            guard state.role != .leader, request.before.term == term,
                position.index >= state.commit ?? .max,
                request.before.log?.term(at: position.index) == theirs,
                state.log?.term(at: position.index) == theirs
            else { return nil }
            return .log(.rejectedValidAppend(leader: message.from, previous: position))
        default: return nil
        }
    }
}

extension LogViolation {
    /// Whether two violations are the same decision: denied votes match whatever their term.
    fileprivate func isLike(_ other: LogViolation) -> Bool {
        if case (.vote(.refused), .vote(.refused)) = (self, other) { return true }
        return self == other
    }
}
