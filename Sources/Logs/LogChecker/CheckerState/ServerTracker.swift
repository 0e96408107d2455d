/// What the log has shown about one server so far.
struct ServerTracker: Sendable {
    /// A vote that this server granted, whichever line showed it.
    typealias GivenVote = (term: Int, candidate: ServerID)

    /// A request that it has not answered yet.
    struct OpenRequest: Sendable {
        var message: ObservedMessage
        var location: LogLocation
        var before: ServerState
    }

    /// What one follower has acknowledged to this leader.
    struct Acknowledgment: Sendable {
        /// The matchIndex of an earlier server with the same name. It still counts for commits.
        var former = 0
        var match = 0
        /// An older acknowledgment that arrived after a newer one.
        var late: (match: Int, location: LogLocation)?
    }

    /// The vote and entries that this server agreed to, in the last term in which it agreed to any.
    struct Promise {
        var term = -1
        var vote: ServerID?
        var match = 0
        /// The line in which it last acknowledged entries that it held.
        var line = 0

        mutating func add(_ reply: ObservedMessage) {
            guard reply.success == true, let term = reply.term, term >= self.term else { return }
            if term > self.term { self = Promise(term: term) }
            if reply.kind == .voteReply { vote = reply.to }
            if reply.kind == .appendReply { match = max(match, reply.match ?? 0) }
        }
    }

    var state = ServerState()
    var promise = Promise()
    /// The promises that reached another server. A killed instance's replies reach nobody.
    var reliedOn = Promise()
    /// The states since its last start, the newest last.
    var history: [ServerState] = []
    /// The last state before a restart, kept until the first state after it.
    var beforeRestart: ServerState?
    /// The last states of this server's earlier instances, which may still be logging.
    var oldInstances: [ServerState] = []
    var isDown = false
    /// Whether it was killed in a log that does not show restarts.
    var mayBeDown = false
    /// The last index that its log certainly held before the restart. A state in its very last line
    /// does not count.
    var settledIndex = 0
    /// When the log last mentioned this server.
    var lastLocation = LogLocation()
    /// When it last acted on its own, and since when it has been active without a long pause.
    /// Receiving does not count: a server with a stalled disk receives a lot and does nothing.
    private(set) var lastActive: Double?
    private(set) var activeSince: Double?
    /// Whether it logged a state before the first leader was elected.
    var isInitial = false
    var starts = 0
    var startTime: Double?
    /// The highest term in a message from this server that another server received.
    var heardTerm = -1
    /// The candidate that got its vote in each term.
    var votes: [Int: ServerID] = [:]
    /// Its latest unanswered requests. At least the last 32 are kept.
    private(set) var openRequests: [OpenRequest] = []
    /// The line of the last request that was dropped from `openRequests` to make room.
    private(set) var lastDroppedRequestLine = 0
    /// When that request arrived. It may have waited in a queue with others of that instant.
    private(set) var lastDroppedRequestTime: Double?
    /// For each sender, the highest id among the dropped requests.
    private var lastDroppedIDs: [ServerID: Int] = [:]
    /// The requests that it rejected although Raft would accept them.
    var needlessRejections: [LogFinding] = []

    // As a candidate
    /// The servers known to have granted it their vote in `term`.
    var tally: (term: Int, voters: Set<ServerID>) = (-1, [])
    var oldVotes: [(voter: ServerID, term: Int)] = []
    /// The last term in which it logged that it started an election.
    var campaign: Int?
    /// The terms in which it was a candidate, each with its last entry at the time.
    var candidacies: [Int: LoggedPosition?] = [:]

    // As a leader
    /// The last term in which the log shows it becoming leader.
    var termLed = -1
    var acknowledgments: [ServerID: Acknowledgment] = [:]
    var acknowledgedTerm = -1
    var lastStarted: LoggedPosition?
    /// The line in which its log last grew.
    var grownAt = 0

    /// What it has sent since each of the others last answered.
    var unanswered: [ServerID: UnansweredSends] = [:]
    /// The term and sender of the last pre-vote request that it received.
    var lastPreVote: (term: Int, from: ServerID)?
    /// The highest term that a received message showed its sender to be in.
    var knownTerm = -1

    /// The highest index that the requests it received can account for, if it logs them.
    var maxReceivedIndex = 0

    /// The first state that it logged with its current applied index.
    var firstApplied: ServerState?

    // Applying entries to the state machine
    var lastApplied: Int?
    var lastAppliedLine = 0
    var appliedAtStart = 0
    /// The applied index since which its states have shown every single entry being applied.
    var appliedSinglySince = 0
    /// Set when it applied an entry ahead of an earlier one.
    var applyGap: ApplyGap?
    /// The last index covered by its own state machine's snapshots.
    var ownSnapshot = 0
    /// The last index covered by the snapshots that it was sent.
    var receivedSnapshot = 0
    var snapshot: Int { max(ownSnapshot, receivedSnapshot) }

    /// The replies that `ShadowRaft` needs to repeat this server's decisions.
    var replies = TermReplies()
    var unconfirmed = UnconfirmedReplies()

    /// When it last accepted an AppendEntries of its term's leader.
    var heard: (leader: ServerID, term: Int, location: LogLocation)?

    /// Where it started an election although it had just heard from its leader.
    var earlyCampaigns: [LogLocation] = []
    /// When it last sent an AppendEntries to each follower.
    var lastAppend: [ServerID: LogLocation] = [:]
    /// A follower that started an election after this server, as its leader, had sent it nothing.
    var silence: (follower: ServerID, location: LogLocation)?

    /// - Parameter own: the last state that certainly came from the instance that ended.
    mutating func restart(at location: LogLocation, after own: ServerState?) {
        if state.term != nil || state.commit != nil || state.last != nil {
            beforeRestart = beforeRestart ?? own ?? state
            oldInstances.append(state)
            if oldInstances.count > 4 { oldInstances.removeFirst() }
            let settled = lastLocation.line > state.location.line ? state : history.dropLast().last
            settledIndex = min(settled?.last?.index ?? 0, firstReplaceable)
        }
        state = ServerState()
        state.location = location
        history = []
        openRequests = []
        tally = (-1, [])
        oldVotes = []
        acknowledgments = [:]
        acknowledgedTerm = -1
        lastStarted = nil
        unanswered = [:]
        lastPreVote = nil
        lastApplied = nil
        maxReceivedIndex = 0
        applyGap = nil
        firstApplied = nil
        heard = nil
        lastAppend = [:]
        (lastActive, activeSince) = (nil, nil)
        silence = nil
        replies = TermReplies()
        unconfirmed = UnconfirmedReplies()
        isDown = false
        starts += 1
        startTime = location.time
    }

    /// The index after which entries may have been replaced since it last logged its state.
    private var firstReplaceable: Int {
        guard lastDroppedRequestLine <= state.location.line else { return 0 }
        let update = openRequests.lazy.filter { [state] in
            $0.location.line > state.location.line && $0.message.count ?? 0 > 0
        }
        return update.compactMap(\.message.position?.index).min() ?? .max
    }

    /// Whether the log has shown this server holding any entries.
    var hadEntries: Bool {
        let known = beforeRestart ?? state
        return !known.isBlank && known.last?.index ?? 0 > 0
    }

    /// Records that the server did something.
    /// - Parameter pause: the longest pause after which it still counts as continuously active.
    mutating func act(at time: Double?, pause: Double?) {
        guard let time else { return }
        if activeSince == nil || time - (lastActive ?? time) > pause ?? .infinity {
            activeSince = time
        }
        lastActive = time
    }

    /// The states in which it may have made a decision that it logs at `location`: those logged at
    /// that time, and the last one before them.
    func states(at location: LogLocation) -> ArraySlice<ServerState> {
        let first = history.lastIndex { state in
            guard let time = state.location.time, let now = location.time else {
                return state.location.line < self.state.location.line
            }
            return time < now
        }
        return history[(first ?? 0)...]
    }

    /// The vote that it is known to have given in a term.
    func vote(in term: Int) -> GivenVote? { votes[term].map { (term, $0) } }

    mutating func remember(_ vote: GivenVote) { votes[vote.term] = vote.candidate }

    mutating func remember(_ request: OpenRequest) {
        openRequests.append(request)
        // Drop half at once, so that most calls do not have to shift the array.
        guard openRequests.count > 64 else { return }
        lastDroppedRequestLine = openRequests[31].location.line
        lastDroppedRequestTime = openRequests[31].location.time
        for dropped in openRequests.prefix(32) {
            guard let id = dropped.message.id else { continue }
            let sender = dropped.message.from
            lastDroppedIDs[sender] = max(id, lastDroppedIDs[sender] ?? id)
        }
        openRequests.removeFirst(32)
    }

    /// Whether the request that a reply answers may have been dropped to make room.
    func hasDroppedRequest(of reply: ObservedMessage) -> Bool {
        guard let id = reply.id, let last = lastDroppedIDs[reply.to] else { return false }
        return id <= last
    }

    mutating func takeRequest(_ index: Int) -> OpenRequest { openRequests.remove(at: index) }

    mutating func remember(_ state: ServerState) {
        if state.lastIndex ?? 0 > self.state.lastIndex ?? 0 { grownAt = state.location.line }
        self.state = state
        history.append(state)
        if history.count > 48 { history.removeFirst(24) }
    }

    /// Updates the last entry of its candidacy in `term` from a vote request that arrived.
    mutating func updateCandidacy(in term: Int, at last: LoggedPosition?) {
        guard let last, let known = candidacies[term] else { return }
        // Keep the later entry: a torn line may show too small a number.
        let isLess = (last.term ?? 0, last.index) < (known?.term ?? 0, known?.index ?? 0)
        if !isLess { candidacies[term] = last }
    }

    /// Its last entry when it was a candidate in `term`.
    func last(asCandidateIn term: Int) -> LoggedPosition?? {
        candidacies[term]
    }
}

/// A gap in the applied entries: some were applied late, or their log lines are missing.
struct ApplyGap: Sendable {
    var finding: LogFinding
    /// The entry that should have come, and the one that came.
    var expected: Int
    var index: Int
    /// The last of the skipped entries that came later.
    var last: Int?
    var isFilled: Bool { last != nil }
    /// Whether the server's states show that each skipped entry was applied, too.
    var isConfirmedByStates: Bool
}

extension ServerState {
    /// Whether `server` is a voter, as far as this state shows. Learners receive entries too.
    func isVoter(_ server: ServerID) -> Bool { members?.contains { $0.contains(server) } ?? true }
}

/// The replies that a candidate or leader received in its term, where the log leaves no doubt.
struct TermReplies: Sendable {
    /// An AppendEntries that the leader keeps sending although the follower has rejected it.
    struct Dispute: Sendable {
        var previous: LoggedPosition
        var isRejected = false
        /// How often the AppendEntries was rejected and then sent again.
        var rounds = 0
        /// The lines of the first rejection and the first repetition.
        var rejection: RetainedLine?
        var repetition: RetainedLine?
    }

    var term = -1
    var voters: Set<ServerID> = []
    /// The matchIndex of each follower.
    var matches: [ServerID: Int] = [:]
    var disputes: [ServerID: Dispute] = [:]
    /// The followers that were sent a snapshot and have not accepted an AppendEntries since.
    var awaitingSnapshot: Set<ServerID> = []

    /// The line in which the candidate got its majority.
    var won: RetainedLine?
    /// An entry of the leader's term that a majority has, but that it has not committed.
    var due: (index: Int, logLine: RetainedLine)?

    /// Forgets the replies of another term.
    mutating func begin(in term: Int) { if self.term != term { self = TermReplies(term: term) } }

    /// The highest index that `majority` servers hold, the leader included.
    func lastHeld(by majority: Int) -> Int {
        var best = 0
        for match in matches.values where match > best {
            if matches.values.count(where: { $0 >= match }) + 1 >= majority { best = match }
        }
        return best
    }
}

/// A follower's latest replies, kept until its logged state confirms them.
struct UnconfirmedReplies: Sendable {
    /// The last vote that it granted.
    var vote: (candidate: ServerID, term: Int, logLine: RetainedLine)?
    /// The last entry that it accepted.
    var entry: (index: Int, term: Int, logLine: RetainedLine)?
    /// The previous entries of open requests that have no id; replies match them in order.
    var appends: (leader: ServerID, term: Int, positions: [LoggedPosition])?
    /// The previous entry of the AppendEntries that it rejected last.
    var rejected: LoggedPosition?
    /// A commit index that its leader has sent, and that it has not adopted yet.
    var commit: (index: Int, times: Int, logLine: RetainedLine)?
}
