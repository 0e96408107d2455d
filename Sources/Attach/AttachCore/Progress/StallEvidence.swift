import RaftCore

/// Reads the messages of a stalled group for what its nodes did instead of making progress.
struct StallEvidence {
    private let cluster: AttachedCluster
    private let group: NodeSet
    private let leader: NodeID?
    /// The messages that the group's nodes sent, oldest first.
    private let traffic: [SentMessage]

    /// More causes than this would bury the first.
    private static let causeLimit = 3
    /// The milliseconds in which a leader has missed two heartbeats, at the lab's ten a second.
    private static let longSilence = 250
    /// The milliseconds between two heartbeats at that rate.
    private static let labHeartbeatInterval = 100
    /// A request that was sent this few ticks before a timeout may have come too late.
    private static let crossingTicks = 2
    /// No sensible election timeout is this many times as long as another.
    private static let widestTimeoutRange = 4
    /// A healthy group may replace its leader once after the faults end, which makes two terms.
    private static let maxHealthyTerms = 2
    /// Random timeouts tie now and then, but not this often and in this share of all elections.
    private static let suspiciousTies = (count: 3, share: 0.75)
    /// Our own proposals move prevLogIndex too, but at most four times before the deadline.
    private static let minCrawlIndexes = 5
    /// A leader that has backed up through more indexes may now go forward through the same ones.
    private static let longCrawlIndexes = 50

    /// How many of the last ticks each question looks at. The messages at the start of a wait are
    /// still a reaction to the faults, so only its end shows where the nodes are stuck.
    private enum Lookback {
        /// Short, because a node that sent AppendEntries earlier may have stepped down since.
        static let actingLeader = AttachedCluster.patience / 20
        /// Short enough that the request's leaderCommit is up to date.
        static let leaderCommit = AttachedCluster.patience / 8
        /// Long enough for several round trips between the leader and a follower.
        static let exchange = AttachedCluster.patience / 5
        /// The end of that exchange. Without a request in it, the leader has stopped trying.
        static let lastRequests = exchange * 3 / 4
    }

    init(_ cluster: AttachedCluster, group: NodeSet, leader: NodeID?) {
        (self.cluster, self.group, self.leader) = (cluster, group, leader)
        traffic = (cluster.traffic ?? []).filter { group.contains($0.flight.from) }
    }

    func causes(of stall: Stall, firstCommand: Int) -> [Stall.Cause] {
        var causes = group.filter { cluster.checker[$0].isBusy }.prefix(1).map(Stall.Cause.busy)
        let ticks = stall.milliseconds / cluster.greeting.tick
        let requests = recent(ticks).filter(\.isFromLeader)
        let terms = Set(requests.compactMap(\.flight.message.term)).union(termsWon(in: ticks))
        let isDeposed = stall.goal == .promptAgreement && !termsWon(in: ticks).isEmpty
        if let unannouncedLeader {
            causes.append(.leadsUnannounced(unannouncedLeader))
        } else if stall.goal == .applying, let node = stall.behind.first {
            causes.append(
                .notApplied(
                    node, commit: cluster[node].state?.commit ?? 0,
                    applied: cluster.applied(at: node)))
        } else if isDeposed, let timeoutCause {
            causes.append(timeoutCause)
        } else if terms.count > Self.maxHealthyTerms {
            causes.append(.leadersChanged(count: terms.count))
            // Messages of unknown kinds may have been heartbeats.
            let sentNoHeartbeats = requests.isEmpty && !traffic.contains(where: \.isOfUnknownKind)
            if let timeoutCause {
                causes.append(timeoutCause)
            } else if sentNoHeartbeats,
                let last = terms.max().flatMap({ cluster.checker.leaders[$0] })
            {
                causes.append(.noHeartbeats(lastLeader: last))
            }
        } else if let leader {
            causes += replicationCauses(of: leader, in: stall, firstCommand)
        } else {
            causes += electionCauses
        }
        return Array(causes.prefix(StallEvidence.causeLimit))
    }

    /// A node that sends a leader's requests, although none has ever reported that it leads.
    private var unannouncedLeader: NodeID? {
        guard leader == nil, cluster.checker.leaders.isEmpty else { return nil }
        return recent(Lookback.actingLeader).last(where: \.isFromLeader)?.flight.from
    }

    private func recent(_ ticks: Int) -> ArraySlice<SentMessage> {
        traffic.drop { $0.flight.sentAtTick < cluster.ticks - ticks }
    }

    private func blocker(of node: NodeID) -> NodeID? {
        cluster.network.blocker(of: node, at: cluster.ticks)
    }

    // MARK: Elections

    /// Whether some node has started an election, or tried to, within the last ticks.
    func hasNewTerms(in ticks: Int) -> Bool {
        recent(ticks).contains(where: \.kind.asksForVote)
    }

    /// The terms whose leaders were elected within the last ticks.
    func termsWon(in ticks: Int) -> [Int] {
        cluster.electionTicks.filter { $0.value > cluster.ticks - ticks }.map(\.key)
    }

    private var electionCauses: [Stall.Cause] {
        let requests = traffic.filter(\.kind.asksForVote)
        let inFlight = Set(cluster.network.messages.map(\.number))
        let replies = traffic.filter {
            ($0.kind == .voteReply || $0.kind == .preVoteReply) && group.contains($0.flight.to)
                && !inFlight.contains($0.flight.number)
        }
        if let ignored = ignoredVotes(in: replies) { return [ignored] }
        // Messages of unknown kinds may have been requests for votes.
        let unknown = traffic.filter(\.isOfUnknownKind)
        let idle = group.subtracting(NodeSet((requests + unknown).map(\.flight.from)))
        var causes: [Stall.Cause] = idle.isEmpty ? [] : [.neverCampaigned(idle)]
        // The node with the most up-to-date log is one that everybody may vote for.
        let candidates = group.subtracting(idle).sorted { lastEntry(of: $0) > lastEntry(of: $1) }
        guard let candidate = candidates.first, unknown.isEmpty else { return causes }
        let own = requests.filter { $0.flight.from == candidate }
        let asked = NodeSet(own.filter(\.isOfSendersTerm).map(\.flight.to))
        if let voter = group.subtracting(asked).subtracting([candidate]).first {
            causes.append(
                .neverAsked(candidate: candidate, voter: voter, blocker: blocker(of: candidate)))
        }
        let refusals = replies.filter {
            $0.flight.to == candidate && $0.flight.message.isSuccess == false
        }
        if let last = refusals.last, let request = last.flight.request {
            let ties = Set(refusals.filter(\.isFromRival).compactMap(\.flight.requestTerm)).count {
                cluster.checker.leaders[$0] == nil
            }
            let elections = Set(own.map(\.flight.message.term)).count
            let areMostTied = Double(ties) >= Self.suspiciousTies.share * Double(elections)
            if ties >= Self.suspiciousTies.count, areMostTied {
                causes.append(.splitVotes(terms: ties))
            }
            let times = refusals.count { $0.flight.from == last.flight.from }
            let refusal = Stall.Refusal(
                candidate: candidate, voter: last.flight.from, request: request, state: last.sender,
                times: times)
            causes.append(.refused(refusal))
        }
        return causes
    }

    private func lastEntry(of node: NodeID) -> (term: Int, index: Int) {
        let log = cluster[node].state?.log
        let baseTerm = log.flatMap { $0.baseTerm ?? cluster.checker.committed.term(at: $0.base) }
        return (log?.terms.last ?? baseTerm ?? 0, log?.lastIndex ?? 0)
    }

    /// The last election in which a majority voted for a candidate that did not become leader.
    private func ignoredVotes(in replies: [SentMessage]) -> Stall.Cause? {
        var voters: [NodeTerm: NodeSet] = [:]
        var found: Stall.Cause?
        for reply in replies
        where reply.kind == .voteReply && reply.flight.message.isSuccess == true {
            guard let term = reply.flight.voteTerm else { continue }
            let (candidate, key) = (reply.flight.to, NodeTerm(node: reply.flight.to, term: term))
            voters[key, default: [candidate]].insert(reply.flight.from)
            guard let all = voters[key], all.count >= cluster.checker.majority,
                cluster.checker.leaders[term] == nil
            else { continue }
            found = .votesIgnored(candidate: candidate, term: term, voters: all)
        }
        // A candidate may have moved on to the next term now and then, but not every time.
        return voters.count > 1 ? found : nil
    }

    // MARK: Heartbeats

    /// Why followers campaigned under a leader: it was silent, or they did not wait for it.
    var timeoutCause: Stall.Cause? {
        var lastHeard: [NodeID: MessageInFlight] = [:]
        var timeouts: [(ticks: Int, last: MessageInFlight)] = []
        // The longest time between two requests of one leader to one follower.
        var interval = 0
        for message in traffic {
            let flight = message.flight
            if message.isFromLeader, group.contains(flight.to),
                let last = lastHeard.updateValue(flight, forKey: flight.to),
                last.message.term == flight.message.term
            {
                interval = max(interval, flight.sentAtTick - last.sentAtTick)
            }
            // A request of another term is no reason to wait.
            if message.kind == .vote, let last = lastHeard.removeValue(forKey: flight.from),
                !flight.message.term.differs(from: last.message.term.map { $0 + 1 })
            {
                timeouts.append((flight.sentAtTick - last.sentAtTick, last))
            }
        }
        timeouts.sort { $0.ticks < $1.ticks }
        guard let longest = timeouts.last else { return nil }
        let (ticks, last) = timeouts[timeouts.count / 2]
        let tick: Int = cluster.greeting.tick
        // With no second request to compare with, only the lab's rate of heartbeats can tell.
        let isWithinLabRate = cluster.greeting.isMITLab && ticks * tick <= Self.labHeartbeatInterval
        let isPunctual = interval > 0 ? ticks <= interval : isWithinLabRate
        // A timer that requests reset can't expire at just any time after one.
        let soonest = timeouts.first { $0.ticks > Self.crossingTicks } ?? longest
        let isUnrelated: Bool = soonest.ticks * Self.widestTimeoutRange < longest.ticks
        // Under a slow leader, a short timeout is no sign of impatience.
        let isMedianTelling: Bool = ticks > Self.crossingTicks && interval * tick < Self.longSilence
        let isEarly: Bool =
            (isMedianTelling ? ticks : longest.ticks) * tick < Self.longSilence
        if isPunctual, isEarly || isUnrelated {
            let (ticks, last) = isEarly ? (ticks, last) : soonest
            return .impatient(
                follower: last.to, leader: last.from, milliseconds: (ticks + 1) * tick)
        }
        return .silent(
            leader: longest.last.from, follower: longest.last.to,
            milliseconds: longest.ticks * tick, blocker: blocker(of: longest.last.from))
    }

    /// That the leader has sent a follower nothing for as long as any election timeout, and is
    /// waiting for a node that is cut off; nil if that is not so.
    func blockedSilence(toward follower: NodeID, since start: Int) -> Stall.Cause? {
        leader.flatMap(blocker) == nil ? nil : silence(toward: follower, since: start)
    }

    /// That the leader has neglected a follower for long. The time before its election is left out.
    private func silence(toward follower: NodeID, since start: Int) -> Stall.Cause? {
        guard let leader, leader != follower else { return nil }
        let last = traffic.last {
            $0.flight.from == leader && $0.flight.to == follower
                && ($0.isFromLeader || $0.isOfUnknownKind)
        }
        let elected = cluster[leader].state.flatMap { cluster.electionTicks[$0.term] }
        let since = max(last?.flight.sentAtTick ?? start, elected ?? 0)
        let milliseconds = (cluster.ticks - since) * cluster.greeting.tick
        guard milliseconds >= StallEvidence.longSilence else { return nil }
        return .silent(
            leader: leader, follower: follower, milliseconds: milliseconds,
            blocker: blocker(of: leader))
    }

    // MARK: Replication

    private func requests(to follower: NodeID, in messages: some Sequence<SentMessage>)
        -> [MessageInFlight]
    {
        messages.filter { $0.isFromLeader && $0.flight.from == leader && $0.flight.to == follower }
            .map(\.flight)
    }

    /// Whether the leader is still working its way through the log of one of these followers.
    func isCatchingUp(_ followers: NodeSet, in ticks: Int) -> Bool {
        followers.contains { crawl(toward: $0, in: ticks) != nil }
    }

    /// That the leader is moving through a follower's log in small steps, rather than in circles.
    private func crawl(toward follower: NodeID, in ticks: Int) -> Stall.Cause? {
        let latest = requests(to: follower, in: recent(ticks)).compactMap(\.message.index)
        let sent = requests(to: follower, in: traffic).map(\.message).filter { $0.index != nil }
        let all = sent.compactMap(\.index)
        let inTerm = sent.filter { $0.term == sent.last?.term }.compactMap(\.signed.index)
        let earlier = Set(all.dropLast(latest.count))
        let isMoving = Set(latest).count >= Self.minCrawlIndexes
        let reachesNewIndexes = !Set(latest).isSubset(of: earlier)
        let mayBeGoingForwardAgain = Set(all).count > Self.longCrawlIndexes
        guard isMoving, reachesNewIndexes || mayBeGoingForwardAgain else { return nil }
        guard let leader, let first = inTerm.first, let last = inTerm.last else { return nil }
        return .crawled(
            leader: leader, follower: follower, from: first, to: last, requests: inTerm.count)
    }

    private func replicationCauses(of leader: NodeID, in stall: Stall, _ firstCommand: Int)
        -> [Stall.Cause]
    {
        guard let state = cluster[leader].state?.signed else { return [] }
        let behind = stall.behind
        let waiting = behind.subtracting([leader])
        if acceptsNothing(leader, since: firstCommand), behind.contains(leader) {
            return [.notAccepted(leader: leader)]
        }
        // The last state that a busy node reported may be out of date.
        guard let log = state.log, !group.contains(where: cluster.isBusy) else {
            return (waiting.first.map(exchange) ?? []).filter { !$0.isHealthyHeartbeat }
        }
        func common(_ node: NodeID) -> Int? { cluster[node].state?.log?.lastCommonIndex(with: log) }
        let holders = NodeSet(group.filter { common($0) == log.lastIndex })
        // If only followers without the entries are late, the newest entry is simply under way.
        let awaitsCommit = stall.goal == .pendingEntry || !behind.intersection(holders).isEmpty
        let isCommittable =
            awaitsCommit && log.terms.last == state.term
            && holders.count >= cluster.checker.majority
        if isCommittable, let commit = state.commit, commit < log.lastIndex {
            let cause = Stall.Cause.notCommitted(
                leader: leader, index: log.lastIndex, holders: holders, commit: commit,
                match: state.matchIndexes)
            return [cause] + (holders.subtracting([leader]).first.map(exchange) ?? [])
        }
        if isCommittable, state.commit == nil, cluster.applied(at: leader) < log.lastIndex {
            return [.storedButNotApplied(leader: leader, index: log.lastIndex, holders: holders)]
        }
        if let follower = waiting.subtracting(holders).first {
            let position: Stall.Cause? = logCause(of: follower, leader: state)
            let own = cluster[follower].state
            let isCandidate = own?.role == .candidate && own?.term == state.term
            let role: Stall.Cause? = isCandidate ? .stillCandidate(follower) : nil
            return exchange(with: follower) + [role, position].compactMap(\.self)
        }
        let wasProposed = cluster.proposals.count >= firstCommand
        let areCommandsKnown = !log.commands.isEmpty || log.lastIndex == 0
        let isAppended = log.commands.contains { $0 >= firstCommand }
        if wasProposed, areCommandsKnown, !isAppended, behind.contains(leader) {
            return [.notAppended(leader: leader)]
        }
        return Array(behind.compactMap { applyCause(of: $0, leader: state) }.prefix(1))
    }

    /// Whether a leader was given new commands, and shows no sign of having taken one. Only the
    /// adapter for MIT's lab is known to report each accepted command.
    private func acceptsNothing(_ leader: NodeID, since firstCommand: Int) -> Bool {
        guard cluster.greeting.isMITLab, cluster.proposals.count >= firstCommand,
            !cluster.isBusy(leader)
        else { return false }
        let newest: [Int?] = cluster.nodes.flatMap {
            [$0.accepted?.command, $0.state?.log?.commands.max()]
        }
        let sendsEntries = recent(Lookback.exchange).contains { $0.flight.message.count ?? 0 > 0 }
        return !sendsEntries && newest.allSatisfy { $0 ?? 0 < firstCommand }
    }

    /// How the log of a follower that lacks entries relates to the leader's; nil if it is unknown.
    private func logCause(of follower: NodeID, leader: ReportedState) -> Stall.Cause? {
        guard let log = leader.log, let own = cluster[follower].state?.log else { return nil }
        // An earlier request may have arrived before the follower took its snapshot.
        let append: NodeMessage? = requests(to: follower, in: recent(Lookback.exchange))
            .last { $0.message.kind == .append }?.message
        if let append, let previous = append.index {
            let isCompactedOnlyOnFollower = previous < own.base && previous >= log.base
            if isCompactedOnlyOnFollower {
                return .compacted(
                    follower: follower, base: own.base, previous: append.signed.index ?? previous)
            }
        }
        let shared = own.lastCommonIndex(with: log)
        let hasConflict = shared < min(own.lastIndex, log.lastIndex)
        return .behind(
            follower: follower, own: own.lastIndex, conflict: hasConflict ? shared + 1 : nil,
            last: log.lastIndex, next: leader.nextIndex(of: follower))
    }

    /// Why a node that has all entries has not applied them.
    private func applyCause(of node: NodeID, leader: ReportedState) -> Stall.Cause? {
        guard let commit = cluster[node].state?.commit else { return exchange(with: node).first }
        if cluster.applied(at: node) < commit {
            return .notApplied(node, commit: commit, applied: cluster.applied(at: node))
        }
        guard let actual = leader.commit, commit < actual else { return nil }
        guard let last = requests(to: node, in: recent(Lookback.leaderCommit)).last else {
            return exchange(with: node).first
        }
        return .commitNotLearned(
            follower: node, commit: cluster[node].state?.signed.commit ?? commit,
            leaderCommit: last.message.signed.commit, actual: actual)
    }

    /// What has lately gone on between the leader and a follower.
    private func exchange(with follower: NodeID) -> [Stall.Cause] {
        guard let leader, leader != follower else { return [] }
        if let crawl = crawl(toward: follower, in: Lookback.exchange) { return [crawl] }
        let all = requests(to: follower, in: traffic)
        let latest = requests(to: follower, in: recent(Lookback.lastRequests))
        guard let request = latest.last(where: { $0.message.kind != .heartbeat }) ?? latest.last
        else {
            let start = traffic.first?.flight.sentAtTick ?? cluster.ticks - Lookback.exchange
            return [silence(toward: follower, since: start)].compactMap(\.self)
        }
        // A snapshot and an AppendEntries can take turns, and the bug can be in handling either.
        let turns: [MessageInFlight] = [.snapshot, .append].compactMap { (kind: NodeMessage.Kind) in
            let ofKind = latest.filter { $0.message.kind == kind }
            return ofKind.count > 1 ? ofKind.last : nil
        }
        return (turns.count > 1 ? turns : [request]).map { repetition(of: $0, among: all) }
    }

    private func repetition(of request: MessageInFlight, among all: [MessageInFlight])
        -> Stall.Cause
    {
        func isSame(_ other: NodeMessage?) -> Bool {
            other?.kind == request.message.kind && other?.index == request.message.index
        }
        let replies = traffic.map(\.flight).filter {
            $0.from == request.to && $0.to == request.from
        }
        let reply = replies.last { isSame($0.request) }
        // A reply that leaves in a later step is not linked to its request.
        let latest = replies.last { $0.message.kind == reply?.message.kind }?.number ?? .max
        let similar = all.filter { isSame($0.message) }
        return .repeated(
            request, times: similar.count, reply: reply?.message,
            unanswered: similar.count { $0.number > latest })
    }
}

extension Stall.Cause {
    /// Such an exchange explains nothing, unless the follower is known to lack entries.
    fileprivate var isHealthyHeartbeat: Bool {
        guard case .repeated(let request, _, let reply, _) = self else { return false }
        return request.message.kind != .snapshot && request.message.count ?? 0 == 0
            && reply?.isSuccess == true
    }
}

extension SentMessage {
    fileprivate var isOfUnknownKind: Bool { if case .other = kind { true } else { false } }

    /// Whether a request for votes is for the election that its sender is still in.
    fileprivate var isOfSendersTerm: Bool { flight.message.term ?? .max >= sender?.term ?? 0 }

    /// Whether a refusal comes from a candidate of the same term.
    fileprivate var isFromRival: Bool {
        sender?.role == .candidate && sender?.term == flight.requestTerm
    }
}
