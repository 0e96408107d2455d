extension Raft {
    /// Handles a message from the network. Stale, duplicated, reordered and malformed messages are
    /// answered or ignored as the protocol requires, and each decision records a fact.
    /// - Returns: why a proposal or a reply was rejected; otherwise nil.
    @discardableResult
    public mutating func step(_ message: Message) -> Refusal? { admit(message) }

    /// Like `step(_:)`, for a message in an array that no longer needs it. Copying the message
    /// would cost as much as handling a heartbeat.
    @discardableResult
    public mutating func step(_ message: inout Message) -> Refusal? { admit(message) }

    @inline(__always)
    private mutating func admit(_ message: Message) -> Refusal? {
        guard message.isPlausible else {
            ignore(message, reason: .malformed)
            return nil
        }
        if message.kind.isResponse && !configuration.members.contains(message.from) {
            ignore(message, reason: .unknownPeer)
            return .unknownPeer
        }
        return handle(message)
    }

    /// Checks the message's term (§5.1), then handles the message.
    @discardableResult
    mutating func handle(_ message: Message) -> Refusal? {
        if message.term > term {
            guard adoptHigherTerm(of: message) else { return nil }
        } else if message.term < term && !message.kind.isForLeader {
            let isAccepted = bugs.contains(.staleAppendAccepted) && message.kind == .append
            if !isAccepted {
                replyToStale(message)
                return nil
            }
        }
        switch message.kind {
        case .vote, .preVote:
            handleVoteRequest(message)
            return nil
        case .proposal:
            return process(proposal: message)
        case .append:
            if follow(senderOf: message) { handleAppendEntries(message) }
            return nil
        case .snapshot:
            if follow(senderOf: message) { handleSnapshot(message) }
            return nil
        case .heartbeat:
            if follow(senderOf: message) { handleHeartbeat(message) }
            return nil
        case .timeoutNow:
            handleTimeoutNow(message)
            return nil
        case .transferLeader:
            handleTransferLeader(to: message.transferee)
            return nil
        case .readIndex:
            process(read: message)
            return nil
        case .readIndexResponse:
            process(readAnswer: message)
            return nil
        case .appendResponse, .heartbeatResponse:
            guard role == .leader else { return ignore(message, reason: .wrongRole) }
            // A removed leader still acknowledges its own entries; those must not count.
            guard configuration.members.contains(message.from) else {
                return ignore(message, reason: .unknownPeer)
            }
            handleReplicationResponse(message)
            return nil
        case .voteResponse, .preVoteResponse:
            let own: Role = message.kind == .voteResponse ? .candidate : .preCandidate
            guard role == own else { return ignore(message, reason: .wrongRole) }
            countVote(message)
            return nil
        }
    }

    @inline(__always)
    private mutating func handleReplicationResponse(_ message: Message) {
        if message.kind == .heartbeatResponse {
            handleHeartbeatResponse(by: message.from)
            handleReadAck(message.read, by: message.from)
        } else if message.isBeat {
            handleBeatResponse(message)
        } else if message.reject {
            handleRejection(message)
        } else {
            handleAcknowledgment(message)
        }
    }

    /// Adopts a higher term, unless it is only a pre-vote's proposed term or a lease forbids it.
    /// - Returns: whether the message is to be handled.
    private mutating func adoptHigherTerm(of message: Message) -> Bool {
        switch message.kind {
        case .vote, .preVote:
            if ignoresUnderLease(message) { return false }
            // A pre-vote asks about a term that the candidate has not entered yet.
            if message.kind == .preVote, !bugs.contains(.preVoteRaisesTerm) { return true }
        case .preVoteResponse:
            // A granted pre-vote carries the requested term.
            if !message.reject { return true }
        case .append, .appendResponse, .voteResponse, .snapshot, .heartbeat, .heartbeatResponse,
            .proposal, .timeoutNow, .transferLeader, .readIndex, .readIndexResponse:
            break
        }
        becomeFollower(
            term: message.term, leader: message.kind.isFromLeader ? message.from : .none,
            reason: .higherTerm, cause: message.from)
        return true
    }

    /// Answers a message from an older term if its sender would be stuck without a reply.
    private mutating func replyToStale(_ message: Message) {
        switch message.kind {
        case .heartbeat where follows(.staleRequestsRejected),
            .append where follows(.staleRequestsRejected),
            .snapshot where follows(.staleRequestsRejected):
            ignore(message, reason: .staleLeaderTold)
            // It names no index, because the sender may lead this term by the time it arrives.
            return reply(rejection(of: 0, to: message.from, hint: .noHint))
        case .vote where follows(.staleRequestsRejected), .preVote:
            return deny(message, reason: .staleTerm)
        case .heartbeat, .append:
            // If no vote request will raise the stale leader's term, this reply has to do it.
            if options.protectsLeader || options.preVote || !asksForVote(of: message.from) {
                ignore(message, reason: .staleLeaderTold)
                reply(Message(.appendResponse, from: id, to: message.from, term: term))
                return
            }
        case .appendResponse, .vote, .voteResponse, .preVoteResponse, .snapshot,
            .heartbeatResponse, .proposal, .timeoutNow, .transferLeader, .readIndex,
            .readIndexResponse:
            break
        }
        ignore(message, reason: .staleTerm)
    }

    /// Whether this node would ask `node` for its vote, and so tell it the term. A node never asks
    /// if it is not a voter or has no configuration yet, and it may ask other nodes if it has
    /// missed membership changes.
    private func asksForVote(of node: NodeID) -> Bool {
        timers.isVoter && configuration.electors.contains(node)
            || options.mistakes.contains(.laterTermsUntold) || follows(.staleLeaderUntold)
    }

    /// Follows the sender of a message that only the leader of this term sends.
    /// - Returns: whether the message is to be handled.
    @inline(__always)
    private mutating func follow(senderOf message: Message) -> Bool {
        switch role {
        case .leader:
            ignore(message, reason: .wrongRole)
            return false
        case .preCandidate, .candidate:
            becomeFollower(
                term: message.term, leader: message.from, reason: .leaderInTerm,
                cause: message.from)
        case .follower:
            electionElapsed = 0
            causes.timer = causes.present
            leader = message.from
            recordFact(.election(.timerReset(reason: .leaderMessage, ticks: electionTimeout)))
        }
        return true
    }

    /// Records that a message was ignored. Not inlined, to keep it off the hot path.
    @inline(never)
    @discardableResult
    mutating func ignore(_ message: Message, reason: IgnoreReason) -> Refusal? {
        recordDecision(
            .messageIgnored(
                kind: message.kind, from: message.from, term: message.term, ownTerm: term,
                reason: reason))
        return nil
    }

    // MARK: Proposals

    /// Proposes a command. A leader appends it; a follower forwards or rejects it.
    @discardableResult
    public mutating func propose(_ payload: consuming [UInt8]) -> Refusal? {
        guard role == .leader else { return propose(batch: [payload]) }
        if let reason = reasonToDrop { return drop(reason) }
        append(Entry(payload: consume payload))
        broadcastAppend()
        return nil
    }

    /// Proposes several commands as one batch, with one entry each.
    @discardableResult
    public mutating func propose(batch payloads: [[UInt8]]) -> Refusal? {
        let entries = payloads.map { Entry(payload: $0) }
        guard role == .leader else {
            return process(proposal: Message(.proposal, from: id, to: id, entries: entries))
        }
        // No message shares the entries, so their index and term can be set in place.
        return appendAndBroadcast(consume entries)
    }

    mutating func process(proposal: Message) -> Refusal? {
        guard !proposal.entries.isEmpty else { return drop(.empty) }
        switch role {
        case .leader:
            return appendAndBroadcast(proposal.entries)
        case .preCandidate, .candidate:
            return drop(.campaigning)
        case .follower:
            guard leader != .none else { return drop(.noLeader) }
            guard options.forwardsProposals else { return drop(.notForwarding) }
            var forwarded = proposal
            forwarded.to = leader
            recordDecision(.leader(.proposalForwarded(to: leader)))
            send(forwarded)
            return nil
        }
    }

    /// Appends entries at the leader and replicates them.
    private mutating func appendAndBroadcast(_ entries: consuming [Entry]) -> Refusal? {
        guard !entries.isEmpty else { return drop(.empty) }
        if let reason = reasonToDrop { return drop(reason) }
        append(consume entries)
        broadcastAppend()
        return nil
    }

    /// Why this leader rejects proposals now; nil if it accepts them.
    @inline(__always)
    package var reasonToDrop: ProposalRefusal? {
        guard configuration.members.contains(id) else { return .notMember }
        return transferee == .none ? nil : .transferring
    }

    /// Rejects a proposal and records a fact.
    public mutating func drop(_ reason: ProposalRefusal) -> Refusal {
        recordFact(.leader(.proposalDropped(reason: reason, term: term)))
        return .dropped
    }
}

extension Message {
    /// The most bits that an index or a term in a message may have.
    static let numberBits = 53

    /// Whether a correct node could have sent this message: no number is negative or absurdly
    /// large, entries are consecutive after `index`, and no entry or snapshot is from a later term.
    @inline(__always)
    var isPlausible: Bool {
        guard Message.areNumbers(term | logTerm | index | commit | rejectHint | read) else {
            return false
        }
        if kind.isForLeader { return true }
        guard term > 0, from != .none else { return false }
        guard kind != .snapshot || isBeat || hasPlausibleSnapshot else { return false }
        return kind != .append || hasPlausibleEntries
    }

    /// Whether none of the numbers that were ORed into `bits` is negative or too large.
    @inline(__always)
    private static func areNumbers(_ bits: Int) -> Bool { bits >> numberBits == 0 }

    @inline(never)
    private var hasPlausibleEntries: Bool {
        var expected = index
        for entry in entries {
            expected += 1
            guard entry.index == expected, entry.term > 0, entry.term <= term else { return false }
        }
        return true
    }

    private var hasPlausibleSnapshot: Bool {
        guard let position = snapshot?.position else { return false }
        return Message.areNumbers(position.index | position.term) && position.term <= term
    }
}
