/// One run of a cluster as its log describes it, checked while the log is read.
///
/// Any value may be unknown. A check reports only if both values that it compares were logged: what
/// a log omits is not evidence. A few numbers are kept for each term and each applied entry. States
/// and messages are forgotten, and a check that is skipped for that reason calls `noteLimit`.
///
/// The extensions hold the checks, one subject each. All of them read `servers` and `seen`; state
/// that only one subject needs has a type of its own.
struct TraceChecker: Sendable {
    var name: String?
    var servers: [ServerTracker] = []
    /// The number of servers, if the log states it.
    var size: Int?
    /// Whether servers joined or left, so that the set of voters is no longer known.
    var membersChanged = false
    /// Whether a server appeared with an empty log after a leader was elected: it may have joined.
    var hasLatecomer = false
    var leaders: [Int: (server: ServerID, location: LogLocation)] = [:]
    var requests = RequestIndex()
    var committed = CommittedTerms()
    var commands: [Int: (command: UInt64, server: ServerID)] = [:]
    var electionWaits = ElectionWaitTimes()
    var store = StoreTracker()
    var limits = ClusterLimits()
    var completeness = LogCompleteness()
    var pendingMajorities: [PendingMajority] = []
    /// The latest one for which there was no room.
    var skippedMajority: PendingMajority?
    /// Whether each server wrote a file of its own, by its own clock.
    var hasFilePerServer = false

    var findings: [LogFinding] = []
    var pendingFindings: [PendingFinding] = []
    /// Findings that a slightly later line may excuse.
    var earlyDecisions: [LogFinding] = []
    var seen = LoggedLineKinds()
    /// Whether the run is read from free text, which omits more than a trace.
    var isFreeText = false
    /// The latest line whose meaning was guessed.
    var guess: GuessedLine?
    var eventCount = 0
    var highestTerm = 0
    /// How many lines were printed later than the events that they report.
    var lateLines = 0
    /// Leaders that were up but sent nothing until a follower started an election.
    var silences: [LogFinding] = []
    /// Candidates that voted for another server, and whether that server said it was campaigning in
    /// the same term.
    var rivalVotes: [(LogFinding, isSame: Bool)] = []
    /// Candidates that had won but started another election.
    var ignoredWins: [LogFinding] = []
    var location = LogLocation()
    var file: String?
    /// The line that is being read.
    var text: ArraySlice<UInt8> = []
    /// The shortest time that a server is known to have waited before starting an election. It
    /// defines what counts as "soon".
    var shortestWait: Double? { electionWaits.shortestWait }
    var unit: LogTimeUnit { LogTimeUnit(declared: limits.unit, shortestWait: shortestWait) }

    mutating func process(_ event: ObservedEvent) {
        addServers(through: max(event.server, event.candidate ?? 0))
        eventCount += 1
        location = event.location
        let server = event.server
        if let time = location.time, time < servers[server].lastLocation.time ?? time,
            !event.kind.isClusterWide
        {
            completeness.note(gap(.swapped))
        }
        switch event.kind {
        case .cluster(let count):
            // Servers learn of a change at different times; the smaller size avoids false findings.
            if let size, size != count { membersChanged = true }
            size = min(size ?? count, count)
            // A server that is added again has not answered anything yet.
            for server in servers.indices { servers[server].unanswered.forgetCounts() }
            return
        case .limits(var limits):
            limits.unit = limits.unit ?? self.limits.unit
            self.limits = limits.loosened(self.limits)
            for server in servers.indices { servers[server].unanswered.forgetCounts() }
            return
        case .store(.cannotStart): return addViolation(.store(.cannotStart), server)
        case .booted:
            seen.insert(.starts)
            // Clients that were waiting for this server know that the connection is lost.
            store.calls = store.calls.filter { $0.value.server != server }
            return restart(server)
        default: break
        }
        // An instance that was killed may keep printing.
        guard !servers[server].isDown else { return }
        if event.kind.isOwn {
            servers[server].act(at: location.time, pause: electionWaits.longestWait)
        }
        if let silence = servers[server].silence, silence.location.line < event.location.line {
            servers[server].silence = nil
            noteSilence(of: server, toward: silence.follower, at: silence.location)
        }
        switch event.kind {
        case .state(let update): observe(update, of: server)
        case .sent(let message): send(message, server)
        case .received(let message): receive(message, server)
        case .applied(let position, let command): apply(position, command, server)
        case .started(let position, _): startEntry(position, server)
        case .snapshot(let position):
            seen.insert(.snapshots)
            servers[server].ownSnapshot = max(servers[server].ownSnapshot, position.index)
        // If starts are not logged, the server's next line may come from a new instance.
        case .killed where seen.contains(.starts): servers[server].isDown = true
        case .killed: servers[server].mayBeDown = true
        case .store(let storeEvent): process(storeEvent, server)
        case .booted, .cluster, .limits: break
        }
        if !store.lost.isEmpty { waitForAnswers(of: server) }
        servers[server].lastLocation = event.location
        resolvePendingFindings(after: event)
    }

    /// Extends `servers`: a vote or a message may name a server that has not logged anything yet.
    mutating func addServers(through last: ServerID) {
        while servers.count <= last { servers.append(ServerTracker()) }
    }

    /// The latest event as it is displayed, completed from earlier lines; nil if it adds nothing.
    func displayed(_ event: ObservedEvent) -> ObservedEvent? {
        switch event.kind {
        case .state:
            // Skip a state that was printed too late.
            guard servers[event.server].state.location.line == event.location.line else {
                return nil
            }
            var event = event
            event.kind = .state(servers[event.server].state)
            return event
        case .killed, .booted, .cluster, .limits: return event
        // An instance that was killed may keep printing.
        default: return servers[event.server].isDown ? nil : event
        }
    }

    /// Whether the event begins another run in the same log: it describes the cluster or starts a
    /// server, and its time is long before the latest event's.
    ///
    /// Like others here, this method is mutating only to avoid copying the checker.
    mutating func isOver(before event: ObservedEvent) -> Bool {
        // Before the first election, a line may simply be late.
        guard highestTerm > 0, let time = event.location.time else { return false }
        switch event.kind {
        case .cluster, .limits: return LogLocation.startsNextRun(time, after: location.time)
        case .booted:
            return event.server < servers.count
                && LogLocation.startsNextRun(time, after: servers[event.server].lastLocation.time)
        default: return false
        }
    }

    // MARK: What is known about the cluster

    /// Whether the log says who the voters are. If not, members may have left unnoticed.
    var logsMembership: Bool { size != nil || seen.contains(.members) }

    /// The number of known servers; there may be more.
    var serverCount: Int {
        size ?? servers.count { $0.state.term != nil || $0.starts > 0 || !$0.votes.isEmpty }
    }

    var majority: Int { serverCount / 2 + 1 }

    /// The largest possible cluster size, counting every server mentioned. It sets the majority.
    var maxServers: Int { max(size ?? 0, servers.count) }

    var largestMajority: Int { maxServers / 2 + 1 }

    /// Whether `agreed` is a majority in the view of `server`. Joint consensus needs a majority of
    /// the old configuration and of the new one. Nil if the log does not say who votes.
    func isMajority(_ agreed: Set<ServerID>, for server: ServerID) -> Bool? {
        let members = members(for: server)
        guard !members.isEmpty else {
            return membersChanged || seen.contains(.members) ? nil : agreed.count >= majority
        }
        return members.contains { groups in
            groups.allSatisfy { agreed.intersection($0).count > $0.count / 2 }
        }
    }

    /// Whether a majority is out of reach, because too many disagree.
    func isOutvoted(by others: Set<ServerID>, _ members: [[Set<ServerID>]]) -> Bool {
        guard !members.isEmpty else {
            return !membersChanged && isSizeKnown && others.count > maxServers - largestMajority
        }
        return members.allSatisfy { groups in
            groups.contains { 2 * others.intersection($0).count >= $0.count }
        }
    }

    /// A server's current and earlier configurations: the entry that it commits may be the
    /// membership change itself.
    /// - Returns: an empty list if its current configuration is not logged.
    func members(for server: ServerID) -> [[Set<ServerID>]] {
        guard let now = servers[server].state.members else { return [] }
        var known = [now]
        for state in servers[server].states(at: location).reversed() {
            if let members = state.members, !known.contains(members) { known.append(members) }
        }
        return known
    }

    /// Whether the log is sure to mention every server.
    private var isSizeKnown: Bool {
        if size != nil { return true }
        // A test that prints to one file includes the output of all its servers.
        return !isFreeText
            && (seen.contains(.requests)
                || !hasFilePerServer && servers.allSatisfy { $0.state.term != nil })
    }

    /// Resets a server that starts with an empty disk, possibly under another server's old name.
    mutating func replace(_ server: ServerID) {
        guard server < servers.count else { return }
        let starts = servers[server].starts
        servers[server] = ServerTracker()
        servers[server].starts = starts
        for other in servers.indices {
            servers[other].acknowledgments[server] = servers[other].acknowledgments[server].map {
                ServerTracker.Acknowledgment(former: max($0.former, $0.match))
            }
            servers[other].unanswered[server] = nil
            servers[other].replies = TermReplies()
            servers[other].votes = servers[other].votes.filter { $0.value != server }
        }
        leaders = leaders.filter { $0.value.server != server }
    }

    /// Whether two lines are so close that they may have been printed in the wrong order.
    func isSoon(_ location: LogLocation, after earlier: LogLocation) -> Bool {
        guard let time = location.time, let before = earlier.time else {
            return location.line - earlier.line <= 30
        }
        return time - before <= (shortestWait ?? 300) / 20
    }

    /// Whether two lines are so close that one can have overtaken the other in the logger.
    func isConcurrent(_ location: LogLocation, after earlier: LogLocation) -> Bool {
        guard let time = location.time, let before = earlier.time else {
            return location.line - earlier.line <= 10
        }
        return time - before <= (shortestWait ?? 300) / 60
    }

    /// Creates a gap at the current line.
    func gap(_ kind: LogGap.Kind) -> LogGap { LogGap(kind: kind, line: location.line) }

    // MARK: Findings

    /// - Parameters:
    ///   - location: where the log shows the violation; by default the current line.
    ///   - evidence: replaces the evidence that such a violation usually requires.
    mutating func addViolation(
        _ violation: LogViolation, _ server: ServerID?, at location: LogLocation? = nil,
        evidence: RequiredCompleteness? = nil, isSure: Bool = true
    ) {
        var finding = finding(violation, server, at: location ?? self.location)
        (finding.evidence, finding.isDoubtful) = (evidence ?? finding.evidence, !isSure)
        add(finding)
    }

    func finding(_ violation: LogViolation, _ server: ServerID?, at location: LogLocation)
        -> LogFinding
    {
        var finding = LogFinding(
            violation: violation, server: server, file: file, line: location.line,
            evidence: violation.evidence, guess: guess)
        if location.line == self.location.line { finding.text = text.prefix(500).string }
        return finding
    }

    /// Adds a finding, but only the first per invariant and server, and only one per line.
    mutating func add(_ finding: LogFinding) {
        let isKnown = findings.contains { known in
            known.isDoubtful == finding.isDoubtful && known.server == finding.server
                && (known.line == finding.line || known.violation.rule == finding.violation.rule)
        }
        guard !isKnown else { return }
        findings.append(finding)
    }

    /// Notes that a check is skipped, so that the verdict can't say that all is well.
    /// - Parameter line: by default the current line.
    mutating func noteLimit(_ kind: ExceededLimit.Kind, line: Int? = nil) {
        guard completeness.exceededLimit == nil else { return }
        completeness.exceededLimit = ExceededLimit(kind, file: file, line: line ?? location.line)
    }

    /// The line that is being read.
    var currentLine: RetainedLine { RetainedLine(location: location, file: file, text: text) }

    /// Whether enough time has passed for anything pending to have happened: twice the longest wait
    /// before an election. Only time in which the server was active counts.
    func isLong(since earlier: RetainedLine, for server: ServerID) -> Bool {
        guard let wait = electionWaits.longestWait, let time = location.time,
            let before = earlier.location.time
        else { return false }
        return time - max(before, servers[server].activeSince ?? before) > 2 * wait
    }

    func finding(_ violation: LogViolation, _ server: ServerID, seen logLine: RetainedLine)
        -> LogFinding
    {
        LogFinding(
            violation: violation, server: server, file: logLine.file, line: logLine.location.line,
            evidence: violation.evidence, text: logLine.text.prefix(500).string)
    }
}

extension LogLocation {
    /// Whether a time is so far before the previous one that the clock must have restarted.
    static func startsNextRun(_ time: Double, after last: Double?) -> Bool {
        time < (last ?? 0) / 2
    }
}

extension ObservedEvent.Kind {
    /// Whether the event is about the whole cluster rather than the server that it is filed under.
    fileprivate var isClusterWide: Bool {
        switch self {
        case .cluster, .limits: true
        default: false
        }
    }

    /// Whether the server did this itself, as opposed to having it done to it.
    fileprivate var isOwn: Bool {
        switch self {
        case .state, .sent, .applied: true
        default: false
        }
    }
}

/// Which kinds of lines a log has: a check needs those that it compares.
struct LoggedLineKinds: OptionSet, Sendable {
    let rawValue: Int

    static let states = LoggedLineKinds(rawValue: 1)
    static let voteReplies = LoggedLineKinds(rawValue: 1 << 1)
    static let appendReplies = LoggedLineKinds(rawValue: 1 << 2)
    static let requests = LoggedLineKinds(rawValue: 1 << 3)
    static let sentRequests = LoggedLineKinds(rawValue: 1 << 12)
    static let receivedRequests = LoggedLineKinds(rawValue: 1 << 13)
    static let applies = LoggedLineKinds(rawValue: 1 << 4)
    static let snapshots = LoggedLineKinds(rawValue: 1 << 5)
    static let preVotes = LoggedLineKinds(rawValue: 1 << 6)
    /// A leader was elected, or committed an entry, after the log showed the replies it needed.
    static let countedVotes = LoggedLineKinds(rawValue: 1 << 7)
    static let countedAppends = LoggedLineKinds(rawValue: 1 << 8)
    static let logs = LoggedLineKinds(rawValue: 1 << 9)
    /// A follower rejected an AppendEntries that did not match its log.
    static let rejections = LoggedLineKinds(rawValue: 1 << 10)
    /// Requests number entries the same way as the logged states do.
    static let sameIndexing = LoggedLineKinds(rawValue: 1 << 11)
    /// A follower's longer log is printed before the reply that acknowledges it.
    static let statesBeforeReplies = LoggedLineKinds(rawValue: 1 << 14)
    /// A state shows a vote for another server.
    static let votesInStates = LoggedLineKinds(rawValue: 1 << 15)
    static let starts = LoggedLineKinds(rawValue: 1 << 16)
    /// A server restarted without a line that says so.
    static let silentStarts = LoggedLineKinds(rawValue: 1 << 17)
    static let terms = LoggedLineKinds(rawValue: 1 << 18)
    static let candidates = LoggedLineKinds(rawValue: 1 << 19)
    static let sentVoteReplies = LoggedLineKinds(rawValue: 1 << 20)
    static let sentAppendReplies = LoggedLineKinds(rawValue: 1 << 21)
    static let receivedAppends = LoggedLineKinds(rawValue: 1 << 22)
    /// Free text mentions pre-votes, which look like votes.
    static let preVoteWords = LoggedLineKinds(rawValue: 1 << 23)
    /// A state lists the voters.
    static let members = LoggedLineKinds(rawValue: 1 << 24)
}

/// A line that is kept because later lines may reveal that it shows a violation.
struct RetainedLine: Sendable {
    var location: LogLocation
    var file: String?
    /// The line's text. It shares its bytes with the read buffer.
    var text: ArraySlice<UInt8>
}
