extension Raft {
    // MARK: Time

    /// The number of ticks until a timer fires; `Int.max` if none is running.
    @inlinable @inline(__always) public var ticksUntilAction: Int { timers.ticksUntilAction }

    @inlinable @inline(__always) var timers: RaftTimers {
        RaftTimers(
            id: id, role: role, options: options, configuration: configuration, bugs: bugs,
            pendingSnapshot: log.pendingSnapshot, holdsApply: holdsApply, isResending: isResending,
            transferee: transferee, heartbeatElapsed: heartbeatElapsed,
            electionElapsed: electionElapsed, electionTimeout: electionTimeout)
    }

    /// Advances the logical clock by one tick.
    public mutating func tick() { advanceTimers(1) }

    /// Advances the logical clock by `count` ticks.
    public mutating func tick(_ count: Int) {
        var rest = count
        while rest > 0 {
            let now = min(rest, ticksUntilAction)
            rest -= now
            advanceTimers(now)
        }
    }

    /// Advances the timers by `ticks`, of which only the last may fire one. Most ticks fire
    /// nothing, so the timeout handlers are not inlined.
    @inline(__always)
    private mutating func advanceTimers(_ ticks: Int) {
        electionElapsed += ticks
        if role == .leader {
            heartbeatElapsed += ticks
            if electionElapsed >= options.electionTicks
                || heartbeatElapsed >= options.heartbeatTicks
            {
                leaderTimerFired()
            }
        } else if electionElapsed >= electionTimeout, !options.holdsElectionTimer {
            electionTimerFired()
        } else if isResending {
            resendVoteRequestsIfDue()
        }
    }

    /// Sets the election timer to fire in `ticksLeft` ticks, unless it is reset first.
    /// - Precondition: `ticksLeft` is positive.
    public mutating func setElectionTimer(ticksLeft: Int) {
        precondition(ticksLeft > 0, "an election timer of \(ticksLeft) ticks has run out before")
        electionElapsed = 0
        causes.timer = causes.present
        electionTimeout = ticksLeft
    }

    @inline(never)
    private mutating func electionTimerFired() {
        guard isPromotable else { return }
        electionElapsed = 0
        causes.timer = causes.present
        campaign(reason: .electionTimeout)
    }

    @inline(never)
    private mutating func leaderTimerFired() {
        if electionElapsed >= options.electionTicks {
            electionElapsed = 0
            if options.checkQuorum { checkQuorum() }
            endTransfer(.timeout)
        }
        guard role == .leader, heartbeatElapsed >= options.heartbeatTicks else { return }
        heartbeatElapsed = 0
        broadcastHeartbeat()
    }

    /// Steps down if the leader has not heard from a majority since the last check (D §6.2).
    private mutating func checkQuorum() {
        var active: NodeSet = []
        for node in configuration.electors where progress[node.arrayIndex].isRecentlyActive {
            active.insert(node)
        }
        let isQuorum = quorum.isReached(by: active)
        let fact = Fact.election(.quorumChecked(active: active, isQuorum: isQuorum))
        if isQuorum {
            recordFact(fact)
        } else {
            recordDecision(fact)
            becomeFollower(term: term, leader: .none, reason: .quorumInactive, cause: .none)
        }
        guard !bugs.contains(.silenceForgotten) else { return }
        for node in others { progress[node.arrayIndex].isRecentlyActive = false }
    }

    // MARK: Starting an election

    /// Starts an election now, as if the election timer had fired. Has no effect on a leader.
    public mutating func campaign() {
        guard options.holdsElectionTimer, campaignRefusal == nil else {
            return campaign(reason: .campaignOrdered)
        }
        let hasRunOut = electionElapsed >= electionTimeout
        // This call stands in for the held timer, which a pre-vote would otherwise leave run out.
        electionElapsed = 0
        causes.timer = causes.present
        campaign(reason: hasRunOut ? .manualTimeout : .campaignOrdered)
    }

    /// Why `campaign` would not start an election now; nil if it would.
    package var campaignRefusal: CampaignRefusal? {
        if role == .leader { return .alreadyLeader }
        if !timers.isVoter { return .notVoter }
        if timers.awaitsSnapshot { return .snapshotPending }
        return hasUnappliedChange ? .changePending : nil
    }

    mutating func campaign(reason: RoleReason) {
        if let refusal = campaignRefusal {
            return recordFact(.election(.campaignRefused(reason: refusal)))
        }
        // Skip the pre-vote if the leader itself ordered this election.
        if options.preVote && reason != .transferred {
            becomePreCandidate(reason: reason)
        } else {
            becomeCandidate(reason: reason)
        }
    }

    /// Asks whether a majority would vote for this node in the next term, without entering that
    /// term.
    private mutating func becomePreCandidate(reason: RoleReason) {
        let old = roleAndTerm
        forgetVotes()
        leader = .none
        role = .preCandidate
        recordRoleChange(since: old, reason: reason, cause: id)
        requestVotes(.preVote, term: term + 1, isTransfer: false)
    }

    private mutating func becomeCandidate(reason: RoleReason) {
        let old = roleAndTerm
        reset(term: term + 1)
        vote = id
        role = .candidate
        recordRoleChange(since: old, reason: reason, cause: id)
        recordFact(.election(.timerReset(reason: .electionTimeout, ticks: electionTimeout)))
        requestVotes(.vote, term: term, isTransfer: reason == .transferred)
    }

    private mutating func requestVotes(_ kind: MessageKind, term: Term, isTransfer: Bool) {
        let last = log.last
        let recipients =
            bugs.contains(.learnersVote) ? configuration.members : configuration.electors
        ask(recipients, for: kind, term: term, isTransfer: isTransfer)
        updateResending()
        guard recipients.contains(id) else { return }
        let own = SelfResponse(kind: kind == .vote ? .voteResponse : .preVoteResponse, term: term)
        // A sole voter leads at once, so it must not send or count anything that a crash can undo.
        if follows(.ownVoteAtOnce), !isOnlyVoter || options.writes == 1 && log.stable == last.index
        {
            countVote(message(of: own))
        } else {
            selfResponses.append(own)
        }
    }

    private mutating func ask(_ nodes: NodeSet, for kind: MessageKind, term: Term, isTransfer: Bool)
    {
        let last = log.last
        for node in nodes where node != id {
            let request = Message(
                kind, from: id, to: node, term: term, logTerm: last.term, index: last.index,
                isTransfer: isTransfer)
            if waitsForVote, kind == .vote { reply(request) } else { send(request) }
        }
    }

    /// The other voters that have not replied to this candidate's request.
    private var silentVoters: NodeSet {
        configuration.electors.intersection(others).subtracting(grants.union(denials))
    }

    mutating func updateResending() {
        isResending = options.resendsVotes && role == .candidate && !silentVoters.isEmpty
    }

    /// Whether this candidate will resend its request before its election times out.
    package var willResend: Bool {
        guard isResending, isPromotable else { return false }
        return options.holdsElectionTimer
            || electionElapsed + timers.ticksUntilResend < electionTimeout
    }

    /// Retries the requests that have had no reply (§5.1).
    @inline(never)
    private mutating func resendVoteRequestsIfDue() {
        guard isPromotable, electionElapsed.isMultiple(of: options.heartbeatTicks) else { return }
        ask(silentVoters, for: .vote, term: term, isTransfer: false)
    }

    /// Whether vote requests wait until the candidate's own vote is on disk, although other
    /// messages need not wait for a write. A candidate that lost its term in a crash could campaign
    /// again in that term, perhaps with a shorter log, and count votes granted for the longer one.
    private var waitsForVote: Bool {
        options.writes > 1 && !bugs.contains(.votesAskedBeforeSync)
    }

    // MARK: Votes

    /// Decides on a vote or pre-vote request from this node's term, or a pre-vote for a later one.
    mutating func handleVoteRequest(_ request: Message) {
        if options.isSticky, ignoresUnderLease(request) { return }
        let isPreVote = request.kind == .preVote
        let isFree = vote == .none && (leader == .none || follows(.votesDespiteLeader))
        var mayVote = vote == request.from || isFree || (isPreVote && request.term > term)
        if bugs.contains(.doubleVote) { mayVote = true }
        var isUpToDate = request.position.isUpToDate(with: log.last)
        if bugs.contains(.longestLogWins) { isUpToDate = request.index >= log.last.index }
        if bugs.contains(.anyLogWins) { isUpToDate = true }

        guard mayVote && isUpToDate else {
            let reason: VoteRefusal =
                !mayVote ? (vote == .none ? .knowsLeader : .alreadyVoted) : .logBehind
            return deny(request, reason: reason)
        }
        recordDecision(
            .election(
                .voteGranted(
                    theirs: request.position, ours: log.last, term: request.term,
                    candidate: request.from, isPreVote: isPreVote)))
        // The reply carries the requested term, which for a pre-vote is the next one.
        let kind: MessageKind = isPreVote ? .preVoteResponse : .voteResponse
        reply(Message(kind, from: id, to: request.from, term: request.term))
        if !isPreVote {
            if vote != request.from { causes.write = causes.present }
            vote = request.from
            // The new term has not drawn a timeout.
            if follows(.fewTimerResets) { drawElectionTimeout() }
            electionElapsed = 0
            causes.timer = causes.present
            recordFact(.election(.timerReset(reason: .voteGranted, ticks: electionTimeout)))
        }
    }

    /// Ignores a vote request if this node has recently heard from its leader (§6, D §4.2.3).
    /// - Returns: whether it did.
    mutating func ignoresUnderLease(_ request: Message) -> Bool {
        guard isInLease, !request.isTransfer else { return false }
        recordFact(
            .election(
                .voteIgnored(
                    candidate: request.from, term: request.term, leader: leader,
                    ticksLeft: options.electionTicks - electionElapsed,
                    isPreVote: request.kind == .preVote)))
        return true
    }

    mutating func deny(_ request: Message, reason: VoteRefusal) {
        let isPreVote = request.kind == .preVote
        recordDecision(
            .election(
                .voteRefused(
                    theirs: request.position, ours: log.last, term: request.term,
                    candidate: request.from, votedFor: reason == .knowsLeader ? leader : vote,
                    reason: reason, isPreVote: isPreVote)))
        var response = Message(
            isPreVote ? .preVoteResponse : .voteResponse, from: id, to: request.from, term: term,
            reject: true)
        // The reply counts at a candidate in this term, or at a pre-candidate for the next one.
        if request.term < term + (isPreVote ? 1 : 0) { response.rejection = .ofEarlierElection }
        reply(response)
    }

    /// Counts a reply in this node's own election; only the first reply of each voter counts.
    mutating func countVote(_ response: Message) {
        tally(response)
        updateResending()
        let isPreVote = role == .preCandidate
        let fact: ElectionFact =
            response.rejectsEarlierElection
            ? .earlierRequestRejected(
                voter: response.from, term: term + (isPreVote ? 1 : 0),
                isCounted: staleRefusals.contains(response.from)
                    && (isPreVote || !follows(.candidateStays)))
            : .voteCounted(
                voter: response.from, granted: !response.reject, term: response.term,
                grants: grants, refusals: denials, isPreVote: isPreVote)
        recordDecision(.election(fact))
        let isWonWithLearners = bugs.contains(.learnersVote) && grants.count >= quorum.needed
        switch isWonWithLearners ? .won : quorum.outcome(grants: grants, refusals: refusals) {
        case .won:
            if role == .preCandidate {
                becomeCandidate(reason: .preVoteWon)
            } else {
                becomeLeader()
                broadcastAppend()
            }
        case .lost where role == .preCandidate || !follows(.candidateStays):
            // A denied pre-vote may carry a later term, but `handle` has already adopted it.
            becomeFollower(term: term, leader: .none, reason: .voteLost, cause: response.from)
        case .lost, .pending:
            break
        }
    }

    private mutating func tally(_ response: Message) {
        let voter = response.from
        let isFirst = !grants.contains(voter) && !refusals.contains(voter)
        if response.reject {
            if isFirst { refusals.insert(voter) }
            if !response.rejectsEarlierElection {
                staleRefusals.remove(voter)
            } else if isFirst {
                staleRefusals.insert(voter)
            }
        } else if isFirst || follows(.staleRequestsRejected) {
            // An earlier reply may have rejected a request of an older term.
            refusals.remove(voter)
            staleRefusals.remove(voter)
            grants.insert(voter)
        }
    }

    private mutating func forgetVotes() {
        (grants, refusals, staleRefusals, isResending) = ([], [], [], false)
    }

    // MARK: Roles

    mutating func becomeFollower(
        term newTerm: Term, leader newLeader: NodeID, reason: RoleReason, cause: NodeID
    ) {
        let old = roleAndTerm
        // A node that has just started or led has no election timer that could keep running.
        let isTiming = follows(.fewTimerResets) && role != .leader && reason != .started
        let keepsTimer = isTiming && newLeader == .none
        reset(term: newTerm, keepingTimer: keepsTimer)
        leader = newLeader
        role = .follower
        recordRoleChange(since: old, reason: reason, cause: cause)
        guard !keepsTimer else { return }
        let why: TimerReason = isTiming ? .leaderMessage : .roleChange
        recordFact(.election(.timerReset(reason: why, ticks: electionTimeout)))
    }

    private mutating func becomeLeader() {
        let (winners, old) = (grants, roleAndTerm)
        reset(term: term)
        grants = winners
        leader = id
        role = .leader
        progress[id.arrayIndex].becomeReplicate()
        progress[id.arrayIndex].isRecentlyActive = true
        recordRoleChange(since: old, reason: .voteWon, cause: id)
        // etcd does not look: any entry from an earlier term may be an unapplied membership change.
        pendingChange =
            follows(.firstChangeAtOnce)
            ? lastChange(after: log.applied, through: log.last.index) ?? 0 : log.last.index
        if options.appendsEmptyEntry { append(Entry()) }
    }

    private var roleAndTerm: (role: Role, term: Term) { (role, term) }

    private mutating func recordRoleChange(
        since old: (role: Role, term: Term), reason: RoleReason, cause: NodeID
    ) {
        let fact = Fact.election(
            .roleChanged(
                RoleChange(
                    from: old.role, to: role, oldTerm: old.term, term: term, leader: leader,
                    reason: reason, cause: cause)))
        // Becoming a follower is not a decision: the request remains the cause of the reply.
        if role == .follower { recordFact(fact) } else { recordDecision(fact) }
        causes.role = causes.last
        if term != old.term { causes.write = causes.last }
    }

    private mutating func drawElectionTimeout() {
        electionTimeout = options.electionTicks + random.next(below: options.electionTicks)
    }

    /// Resets the state that belongs to a role: timers, votes and the progress of the peers.
    private mutating func reset(term newTerm: Term, keepingTimer: Bool = false) {
        if term != newTerm {
            term = newTerm
            if !bugs.contains(.voteKeptAcrossTerms) { vote = .none }
        }
        leader = .none
        if !keepingTimer {
            electionElapsed = 0
            causes.timer = causes.present
            drawElectionTimeout()
        }
        heartbeatElapsed = 0
        forgetVotes()
        lastPayload = nil
        endTransfer(.leadershipOver)
        pendingChange = 0
        reads = ReadQueue()
        for slot in progress.indices {
            progress[slot] = Progress(
                next: log.last.index + 1, window: options.maxInflight,
                isLearner: progress[slot].isLearner)
        }
        if configuration.members.contains(id) { progress[id.arrayIndex].match = log.last.index }
    }
}
