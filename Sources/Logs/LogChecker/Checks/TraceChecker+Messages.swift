/// Checks requests and replies: what a server was asked, and whether its reply was allowed.
extension TraceChecker {
    mutating func receive(_ message: ObservedMessage, _ server: ServerID) {
        addServers(through: max(message.from, message.to))
        completeness.receive(message, gap(.unsent))
        noteTerm(of: message, server)
        guard message.kind.isInPaper else { return }
        guard !message.kind.isRequest else { return process(request: message, server) }
        servers[message.from].reliedOn.add(message)
        noteReply(message, server)
        let request = requests.request(of: message)
        if request == nil, requests.hasForgottenRequest(of: message) { noteLimit(.oldRequest) }
        // A reply without a term counts for the current term, which raises no false alarm.
        let term = request?.term ?? message.term ?? servers[server].state.term
        noteHigherTerm(message, asked: term, server)
        count(message, to: request, server)
        guard message.success != false else {
            // After a rejection the leader backs up, but that undoes no acknowledgment.
            servers[server].acknowledgments[message.from]?.late = nil
            return
        }
        switch message.kind {
        case .voteReply:
            // In free text, this reply may be the only evidence of the vote.
            if isFreeText, message.success == true, let term {
                recordVote(of: message.from, to: server, in: term, own: message.position)
                highestTerm = max(highestTerm, term)
            }
            seen.insert(.voteReplies)
            if !pendingMajorities.isEmpty, let term {
                answer(byLateVoteOf: message.from, for: server, in: term)
            }
            countVote(of: message.from, in: term, server)
        case .appendReply, .snapshotReply:
            guard message.success == true || message.kind == .snapshotReply else { return }
            if message.kind == .appendReply { seen.insert(.appendReplies) }
            let match =
                message.match
                ?? (message.kind == .snapshotReply ? request?.position?.index : request?.endIndex)
            acknowledge(match ?? .max, by: message.from, in: term, server)
        case .append, .vote, .snapshot, .preVote, .preVoteReply, .timeoutNow: break
        }
    }

    /// Records an incoming request: what it asks, and what it reveals about its sender.
    private mutating func process(request message: ObservedMessage, _ server: ServerID) {
        requests.insert(message)
        seen.insert(.receivedRequests)
        if message.kind == .append { seen.insert(.receivedAppends) }
        noteRequest(message)
        noteUnnumbered(message, server)
        if let term = message.term {
            servers[message.from].heardTerm = max(servers[message.from].heardTerm, term)
            if message.kind == .vote {
                servers[message.from].updateCandidacy(in: term, at: message.position)
                // A server that requests votes can never go back to an earlier term.
                if term > servers[message.from].reliedOn.term {
                    servers[message.from].reliedOn = ServerTracker.Promise(term: term)
                }
            }
        }
        if message.kind == .snapshot, let index = message.position?.index {
            servers[server].receivedSnapshot = max(servers[server].receivedSnapshot, index)
        }
        if message.kind != .vote {
            // A request with a position but no known end may bring any number of entries.
            let end = message.kind == .snapshot ? message.position?.index : message.endIndex
            servers[server].maxReceivedIndex = max(
                servers[server].maxReceivedIndex, end ?? (message.position == nil ? 0 : .max))
        }
        servers[server].remember(
            ServerTracker.OpenRequest(
                message: message, location: location, before: servers[server].state))
    }

    mutating func send(_ message: ObservedMessage, _ server: ServerID) {
        addServers(through: max(message.from, message.to))
        completeness.send(message)
        checkSending(message, server)
        guard message.kind.isInPaper else { return }
        guard !message.kind.isRequest else {
            requests.insert(message)
            seen.insert(.sentRequests)
            noteRequest(message)
            checkRequest(message, server)
            return
        }
        if message.kind == .voteReply { seen.insert(.sentVoteReplies) }
        if message.kind == .appendReply { seen.insert(.sentAppendReplies) }
        checkPromise(message, of: server)
        noteUnnumberedReply(message, server)
        // A reply without an id may answer any request, so all open ones stay possible causes.
        let index = servers[server].openRequests.lastIndex {
            $0.message.id == message.id && $0.message.from == message.to
        }
        if index == nil, servers[server].hasDroppedRequest(of: message) { noteLimit(.oldRequest) }
        guard message.id != nil, let index else { return }
        let request = servers[server].takeRequest(index)
        if message.kind == .appendReply, let term = request.message.term,
            let own = servers[server].state.term, own < term
        {
            deferFinding(
                .term(.notAdopted(own: own, seen: term, from: message.to)), server,
                unless: .reaches(term: term))
        }
        switch (message.kind, message.success) {
        case (_, false?):
            if request.message.count ?? 0 > 0,
                case .acceptedMismatch? = reasonToReject(of: request.message, in: request.before)
            {
                seen.insert(.rejections)
            }
            checkRejection(to: request, server)
        case (.voteReply, true?): checkVoteGrant(to: request, server)
        case (.appendReply, true?): checkAccepted(request, message, server)
        default: break
        }
    }

    /// Records that requests are logged, and the candidacy that a vote request reveals.
    private mutating func noteRequest(_ message: ObservedMessage) {
        seen.insert(.requests)
        guard message.kind == .vote, let term = message.term else { return }
        noteCandidacy(of: message.from, in: term, last: message.position)
    }

    // MARK: Incoming replies

    private mutating func countVote(of voter: ServerID, in term: Int?, _ server: ServerID) {
        guard let term, let own = servers[server].state.term else { return }
        // The candidacy may be printed later than the votes that it won.
        let asked = max(term, own)
        if servers[server].tally.term != asked { servers[server].tally = (asked, []) }
        if term == asked {
            servers[server].tally.voters.insert(voter)
        } else {
            servers[server].oldVotes.append((voter, term))
            if servers[server].oldVotes.count > 8 { servers[server].oldVotes.removeFirst() }
        }
    }

    private mutating func acknowledge(
        _ match: Int, by follower: ServerID, in term: Int?, _ server: ServerID
    ) {
        guard let term, term == servers[server].state.term else { return }
        if servers[server].acknowledgedTerm != term {
            servers[server].acknowledgedTerm = term
            servers[server].acknowledgments = [:]
        }
        var known = servers[server].acknowledgments[follower] ?? ServerTracker.Acknowledgment()
        if match >= known.match {
            known = ServerTracker.Acknowledgment(match: match)
        } else if known.match < .max {
            known.late = (match, location)
        }
        servers[server].acknowledgments[follower] = known
    }

    /// Checks that a leader steps down once a reply carries a higher term.
    private mutating func noteHigherTerm(
        _ message: ObservedMessage, asked: Int?, _ server: ServerID
    ) {
        guard let term = message.term, let own = servers[server].state.term, term > own,
            asked == own, servers[server].state.role == .leader, message.kind == .appendReply
        else { return }
        deferFinding(
            .term(.ignoredHigher(own: own, seen: term, from: message.from)), server,
            unless: .reaches(term: term))
    }

    // MARK: Outgoing requests

    private mutating func checkRequest(_ message: ObservedMessage, _ server: ServerID) {
        if message.kind != .vote { servers[server].lastAppend[message.to] = location }
        if message.kind == .append { checkAppend(message, server) }
        if message.kind == .snapshot { servers[server].replies.awaitingSnapshot.insert(message.to) }
        guard let position = message.position else { return }
        if checkPosition(position, in: message, server) { return }
        if message.kind == .snapshot || message.kind == .append, let claimed = position.term,
            let known = committed.term(at: position.index), claimed < known, claimed == 0
        {
            return addViolation(
                .log(.snapshotTermLost(index: position.index, claimed: claimed, known: known)),
                server)
        }
        guard message.kind == .append, message.id != nil,
            servers[server].acknowledgedTerm == message.term,
            let known = servers[server].acknowledgments[message.to], let late = known.late,
            late.match == position.index, message.endIndex == servers[server].state.last?.index,
            servers[server].grownAt > late.location.line
        else { return }
        addViolation(
            .log(.matchDecreased(follower: message.to, from: known.match, to: late.match)), server)
    }

    /// Checks that the index and term in a request match the sender's own log.
    private mutating func checkPosition(
        _ position: LoggedPosition, in message: ObservedMessage, _ server: ServerID
    ) -> Bool {
        let state = servers[server].state
        guard state.term == message.term, let log = state.log,
            !servers[server].oldInstances.contains(where: { $0.last?.index == position.index })
        else { return false }
        let violation: LogViolation
        if message.kind == .vote, state.role == .candidate {
            let last = log.last
            let isSame =
                last.index == position.index && (last.term ?? position.term) == position.term
            if isSame { seen.insert(.sameIndexing) }
            guard !isSame else { return false }
            violation = .vote(.misstatedLast(claimed: position, own: last))
        } else if message.kind == .append, state.role == .leader,
            let own = log.term(at: position.index), let claimed = position.term
        {
            if own == claimed { seen.insert(.sameIndexing) }
            guard own != claimed else { return false }
            violation = .log(.misstatedPrevious(index: position.index, claimed: claimed, own: own))
        } else {
            return false
        }
        // A lab solution may number its entries differently in messages.
        addViolation(violation, server, isSure: seen.contains(.sameIndexing))
        return true
    }

    // MARK: Outgoing replies

    private mutating func checkVoteGrant(to request: ServerTracker.OpenRequest, _ server: ServerID)
    {
        guard let term = request.message.term, !seen.contains(.preVotes) else { return }
        let candidate = request.message.from
        if let own = request.before.term, term < own {
            return addViolation(
                .vote(.inOldTerm(candidate: candidate, asked: term, own: own)), server)
        }
        let state = servers[server].state
        if let own = state.term, own < term {
            return deferFinding(
                .term(.notAdopted(own: own, seen: term, from: candidate)), server,
                unless: .reaches(term: term))
        }
        guard state.vote == nil else { return checkGranted(request, server) }
        recordVote(of: server, to: candidate, in: term, own: request.before.last)
    }

    private mutating func checkAccepted(
        _ request: ServerTracker.OpenRequest, _ reply: ObservedMessage, _ server: ServerID
    ) {
        let append = request.message
        let state = servers[server].state
        if let violation = reasonToReject(of: append, in: request.before),
            reasonToReject(of: append, in: state) != nil
        {
            return deferFinding(.log(violation), server, unless: .matches(append))
        }
        if let end = append.endIndex, let match = reply.match, match > end,
            let own = state.log?.term(at: match),
            let theirs = servers[append.from].state.log?.term(at: match), own != theirs
        {
            return addViolation(.log(.acknowledgedTooMuch(match: match, end: end)), server)
        }
        if let violation = keptConflict(with: append, in: state) {
            return deferFinding(.log(violation), server, unless: .matches(append))
        }
        servers[server].needlessRejections.removeAll {
            if case .log = $0.violation { true } else { false }
        }
        guard let term = append.term, state.term == term else { return }
        if state.role == .candidate {
            deferFinding(
                .term(.stayedCandidate(term: term, leader: append.from)), server,
                unless: .leaves(.candidate))
        }
        servers[server].heard = (append.from, term, location)
        noteAccepted(append, server)
    }
}

/// Requests by id, so that replies can be matched with them.
struct RequestIndex: Sendable {
    private struct Key: Hashable {
        var sender: ServerID
        var id: Int
    }

    private static let limit = 1 << 15

    private var requests: [Key: ObservedMessage] = [:]
    private var older: [Key: ObservedMessage] = [:]
    private var lastForgottenID: Int?

    mutating func insert(_ request: ObservedMessage) {
        guard let id = request.id else { return }
        if requests.count >= RequestIndex.limit {
            lastForgottenID = older.keys.map(\.id).max()
            (older, requests) = (requests, [:])
        }
        requests[Key(sender: request.from, id: id)] = request
    }

    /// Whether the request that a reply answers may have been dropped to make room.
    func hasForgottenRequest(of reply: ObservedMessage) -> Bool {
        guard let id = reply.id, let lastForgottenID else { return false }
        return id <= lastForgottenID
    }

    /// The request that a reply answers.
    func request(of reply: ObservedMessage) -> ObservedMessage? {
        guard let id = reply.id else { return nil }
        let key = Key(sender: reply.to, id: id)
        guard let found = requests[key] ?? older[key], found.to == reply.from else { return nil }
        return found
    }
}
