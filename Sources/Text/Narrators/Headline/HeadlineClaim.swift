import RaftSim

/// What the headline asserts about the present, as values. `HeadlineFormatter` turns a claim into
/// text without looking at the world, so a test that checks the claim has checked the sentence.
package enum HeadlineClaim: Sendable {
    /// News that needs nothing but its event.
    case event(HeadlineEvent)
    /// At a stop whose event has no headline of its own: that it has happened, in History's words.
    case happened(Event)
    /// The last move is a delivery by hand. `news` is nil unless that is the delivery's outcome.
    indirect case delivery(DeliveryClaim, news: HeadlineClaim?)
    /// The requests that the user has just sent to one node; at least one.
    case requests([UserRequest])
    /// A node has won a term that a later leader has already left behind.
    case staleVictory(Event, Term)
    case crash(NodeID, CrashLoss)
    /// The node crashed with the only copy of this request's entry.
    case commandLost(NodeID, RequestRecord)
    /// The node has restarted without its commitIndex, and has only reached this one so far.
    case volatileRestart(HeadlineEvent, commit: LogIndex)
    case lostDisk(HeadlineEvent, Remedy)
    case partition(HeadlineEvent, Quorum)
    case cut(from: NodeID, to: NodeID, isOneWay: Bool)
    /// Links are restored. The lag is nil if there is no current leader.
    case reconnection(HeadlineEvent, FollowerLag?)
    /// Links are restored between nodes that disagree.
    case confrontation(HeadlineEvent, Disagreement)
    case held(from: NodeID, to: NodeID)
    case victory(HeadlineEvent, voters: NodeSet)
    case campaign(CampaignProgress, Start)
    case vote(VoteClaim)
    case stepDown(StepDownAnswer)
    /// Several candidates or several pre-candidates for one term.
    case contest([CampaignProgress])
    /// None of the candidates of one term can win it.
    /// - Parameter areAlone: whether no other node has voted for any of them.
    case lostContest([CampaignProgress], areAlone: Bool)
    /// The leader is the first to commit these entries.
    case commit(NodeID, ClosedRange<LogIndex>, holders: NodeSet)
    /// The leader, and every member that it reaches, have applied the entry that it committed.
    case applied(LogIndex, by: NodeSet)
    case backlog(UncommittedEntries)
    case write(WriteClaim)
    /// A follower deletes entries.
    /// - Parameter hasCaughtUp: whether it has since acknowledged the leader's whole log.
    case deletion(HeadlineEvent, lost: LostCommands, hasCaughtUp: Bool)
    case stage(StageClaim)
    /// The fault that the first claim reports has interrupted a snapshot.
    indirect case interruption(HeadlineClaim, SnapshotProgress)
    case configuration(HeadlineEvent, voters: NodeSet, learners: NodeSet, nonvotingLeader: NodeID?)
    case transfer(from: NodeID, to: NodeID, isCaughtUp: Bool)
    /// The target is not running, or a link to or from it is cut.
    case stalledTransfer(from: NodeID, to: NodeID)
    case readWaits(NodeID, key: [UInt8], acknowledged: NodeSet, Quorum)
    case readResult(NodeID, key: [UInt8], value: [UInt8]?)
    case readWaitsForApply(NodeID, LogIndex)

    // When there is no news.
    case leader(NodeID, FollowerLag, reachesAll: Bool)
    case unsettledLeader(UnsettledLeader)
    case twoLeaders(NodeID, stale: NodeID, staleTerm: Term)
    /// No current leader is up, but this deposed one is.
    case deposedLeader(NodeID, Term, by: ElectionWin)
    /// The leader is current, but these members have moved on to a later term.
    case leaderBehind(NodeID, Term, later: NodeSet)
    case frozenLeader(NodeID)
    case nonvotingLeader(NodeID)
    case joint(JointWait)
    case nobodyElectable
    /// There is no leader, and these election timers expire first. Empty if none is running.
    case nextTimeout([NodeID])
    /// There is no leader, and it is unknown whose election timer expires first.
    case leaderless
    /// There is no leader, and no election starts until the user says so.
    case manualTimeouts
    /// There is no leader, and the timers stand still.
    case manualPace
    /// The settings have just changed, and the pace is manual.
    case manualSettings

    /// When a campaign has started. A pre-candidate that starts again asks about the same term.
    package enum Start: Sendable { case now, again, earlier }

    /// What can be done about a node that lacks entries which it had acknowledged.
    package enum Remedy: Sendable { case notMember, replace, noMajority, unknown }

    /// - Parameter subject: the stop that the cursor is at.
    package init(
        of world: Simulation, _ access: SimulatorAccess, _ events: Window<Event>,
        at subject: StopSubject? = nil
    ) {
        if let delivery = DeliveryClaim(in: world, events) {
            self = .delivery(delivery, news: Self.news(of: delivery, world, access, events))
            return
        }
        if let news = subject?.news {
            self = HeadlineClaim(about: news, world, access, events)
            return
        }
        if let news = HeadlineEvent.lastStop(in: events, world, access) {
            let claim = HeadlineClaim(news, world, access, events)
            // At the last change before a lull, an earlier step's news would pass for this step's.
            let isOldNews: Bool = subject.map { $0.event.step != news.event.step } ?? false
            if !isOldNews || claim.tellsOutcome {
                self = claim
                return
            }
        }
        self = Self.workUnderWay(in: world, access) ?? Self.state(of: world, access)
    }

    private static func news(
        of delivery: DeliveryClaim, _ world: Simulation, _ access: SimulatorAccess,
        _ events: Window<Event>
    ) -> Self? {
        guard case .news = delivery.outcome else { return nil }
        // The headlines about answers are worded for real votes.
        let event: Event = delivery.event
        let isPreVote: Bool = event.voteAnswer?.isPreVote ?? event.voteCount?.isPreVote ?? false
        let hasOwnWords: Bool = event.voteAnswer?.verdict == .ignored
        if isPreVote, !hasOwnWords { return .happened(event) }
        let claim = HeadlineClaim(about: event, world, access, events)
        // A claim about the cluster's state would not say what the receiver did.
        if case .backlog = claim { return .happened(event) }
        if case .readResult = claim { return claim }
        return claim.tellsOutcome ? .happened(event) : claim
    }

    /// Whether it says what has come of its news, rather than what the news was.
    private var tellsOutcome: Bool {
        switch self {
        case .applied, .deletion(_, _, hasCaughtUp: true), .readResult: true
        case .stage(.announcement(let announcement)): !announcement.followers.isEmpty
        default: false
        }
    }

    private init(
        about subject: Event, _ world: Simulation, _ access: SimulatorAccess,
        _ events: Window<Event>
    ) {
        if subject.kind == .order(.optionsChanged), world.pace == .manual {
            self = .manualSettings
        } else if let write = WriteClaim(subject, in: world, access) {
            self = .write(write)
        } else if let requests = Self.queuedRequests(sentWith: subject, in: world) {
            self = .requests(requests)
        } else if let news = HeadlineEvent(about: subject, in: world, events),
            news.holds(in: world, access)
        {
            self.init(news, world, access, events)
        } else if let change = subject.roleChange, world.leads(subject.node, in: change.term),
            change.to == .leader,
            world.isDeposed(subject.node)
        {
            self = .staleVictory(subject, change.term)
        } else {
            self = .happened(subject)
        }
    }

    private init(
        _ news: HeadlineEvent, _ world: Simulation, _ access: SimulatorAccess,
        _ events: Window<Event>
    ) {
        if let answer = StepDownAnswer(news.event, in: events) {
            self = .stepDown(answer.withCurrentReason(in: world))
            return
        }
        let wipe: HeadlineEvent? = news.wipe(in: events)
        let news: HeadlineEvent = wipe.flatMap { $0.holds(in: world, access) ? $0 : nil } ?? news
        let claim: Self = Self.claim(news, world, access).onlyNewCommits(events)
        self =
            Self.snapshot(interruptedBy: news, in: world).map { .interruption(claim, $0) } ?? claim
    }

    /// Nil for a single request that is in the log already, which is told as the leader's backlog.
    private static func queuedRequests(sentWith event: Event, in world: Simulation)
        -> [UserRequest]?
    {
        let requests: [UserRequest] = world.requests(sentWith: event)
        let isAppended: Bool =
            requests.count == 1 && event.kind.isProposal && world.latestUserRequest?.position != nil
        return requests.isEmpty || isAppended ? nil : requests
    }

    private static func snapshot(interruptedBy news: HeadlineEvent, in world: Simulation)
        -> SnapshotProgress?
    {
        let node: NodeID = news.event.node
        let interrupted: [SnapshotProgress] = world.incomingSnapshots.values.filter {
            switch news.topic {
            case .crashed, .crashedWriting:
                $0.attempt.lastEvent == news.event.number && !$0.outlivesSender
                    || $0.stall == .down(node)
            case .frozen: $0.stall == .frozen(node)
            case .isolated, .partitioned, .linkCut: $0.stall == .linkCut
            default: false
            }
        }
        return interrupted.min { $0.attempt.receiver < $1.attempt.receiver }
    }

    /// Leaves out entries that a stale leader committed in the step in which it stepped down. The
    /// world attributes those to the term that the node had after that step.
    private func onlyNewCommits(_ events: Window<Event>) -> Self {
        guard case .commit(let leader, let range, let holders) = self, range.count > 1
        else { return self }
        let earlier = events.suffix(HeadlineEvent.searchLimit).compactMap { event -> LogIndex? in
            guard event.node != leader, let index = event.commitAdvance?.last.index else {
                return nil
            }
            return index < range.upperBound ? index : nil
        }
        let first = max(range.lowerBound, (earlier.max() ?? 0) + 1)
        return .commit(leader, first...range.upperBound, holders: holders)
    }

    /// The news together with the present state of what it reports.
    private static func claim(_ news: HeadlineEvent, _ world: Simulation, _ access: SimulatorAccess)
        -> Self
    {
        if news.topic == .stage, let stage = StageClaim(news.event, in: world) {
            return .stage(stage)
        }
        if let vote = VoteClaim(news, in: world) { return .vote(vote) }
        switch news.event.kind {
        case .network(.held(let number)):
            let message = world.network.flight(number)?.message
            return .held(from: message?.from ?? .none, to: message?.to ?? .none)
        case .network(.linkChanged(let from, let to, true)):
            return .cut(from: from, to: to, isOneWay: !world.network[to, from].isCut)
        case .network where news.topic == .partitioned: return .partition(news, world.clusterQuorum)
        case .network where news.topic.isReconnection:
            if let found = Disagreement(in: world) { return .confrontation(news, found) }
            let lag: FollowerLag? = world.currentLeader.map {
                FollowerLag(behind: $0, in: world, preferring: world.reachable(from: $0))
            }
            return .reconnection(news, lag)
        default:
            return world.node(news.subject).flatMap { claim(news, at: $0, world, access) }
                ?? .event(news)
        }
    }

    private static func claim(
        _ news: HeadlineEvent, at node: Node, _ world: Simulation, _ access: SimulatorAccess
    ) -> Self? {
        let raft = node.peer(access).raft
        switch news.topic {
        case .crashed, .crashedWriting:
            let loss = CrashLoss(of: node, access)
            let lost = world.lostRequests(access) { loss.includes($0, of: raft) }.filter {
                world.fate(of: $0.position ?? .zero) == .undecided
            }
            let losesQueuedRequest: Bool = world.requests.records.contains {
                $0.node == node.id && $0.position == nil && $0.answer == .connectionLost
                    && $0.answeredAt == news.event.time
            }
            let losesOneCommand: Bool = lost.count == 1 && !losesQueuedRequest
            return losesOneCommand ? .commandLost(node.id, lost[0]) : .crash(node.id, loss)
        case .restarted where world.follows(.volatileCommit):
            return raft.log.committed < raft.log.entries.lastIndex
                ? .volatileRestart(news, commit: raft.log.committed) : nil
        case .wiped: return .lostDisk(news, remedy(for: node.id, world))
        case .lacksCommitted:
            let hasForgotten = world.hasForgotten(node.id)
            return .lostDisk(news, hasForgotten ? remedy(for: node.id, world) : .unknown)
        case .leads:
            return .victory(news, voters: world.votes(for: node.id)?.granted ?? raft.grants)
        case .asksFirst, .campaigns:
            guard let own = CampaignProgress(of: node.id, in: world) else { return nil }
            guard let change = news.event.roleChange else {
                return race(of: own, .earlier, in: world)
            }
            // Another try leaves the list of pre-candidates as it was, so the node is named.
            let isRetry: Bool = change.from == .preCandidate && change.to == .preCandidate
            if isRetry { return .campaign(own, .again) }
            return start(of: own, at: news.event, in: world)
        case .pending: return .backlog(UncommittedEntries(of: raft, in: world))
        case .handsOver: return transfer(at: raft, in: world)
        case .readWaits: return waitingRead(at: raft)
        default: return claim(aboutEntries: news, at: node, world, access)
        }
    }

    private static func claim(
        aboutEntries news: HeadlineEvent, at node: Node, _ world: Simulation,
        _ access: SimulatorAccess
    )
        -> Self?
    {
        if let commit = news.event.commitAdvance {
            return claim(about: commit, at: node, since: news.event.time, world, access)
        }
        if let deletion = news.event.deletion {
            let lost = LostCommands(deletion, in: news.event, world, access)
            let match = world.indexes(of: node.id, at: deletion.leader)?.match
            return .deletion(
                news, lost: lost, hasCaughtUp: match == world.state(of: deletion.leader).lastIndex)
        }
        switch news.event.kind {
        case .fact(.leader(.commitHeldBack(let entry, _, _)))
        where world.fate(of: entry) != .undecided:
            return .backlog(UncommittedEntries(of: node.peer(access).raft, in: world))
        case .fact(.membership(.configurationAdopted(let voters, let old, let learners, _, _))):
            let outsider = world.currentLeader.flatMap { voters.union(old).contains($0) ? nil : $0 }
            return .configuration(
                news, voters: voters, learners: learners, nonvotingLeader: outsider)
        case .cluster(.readAnswered(let number, let index)):
            let (key, machine) = (world.reads[number - 1].context, node.peer(access).machine)
            return machine.position.index < index
                ? .readWaitsForApply(node.id, index)
                : .readResult(node.id, key: key, value: machine.data[key])
        default: return nil
        }
    }

    private static func claim(
        about commit: CommitAdvance, at node: Node, since time: VirtualTime, _ world: Simulation,
        _ access: SimulatorAccess
    ) -> Self {
        let last: LogIndex = commit.last.index
        let members = world.clusterConfiguration.members
        let appliers = world.appliers(of: commit.last)
        let awaited = world.reachable(from: node.id).intersection(members).subtracting(appliers)
        if awaited.isEmpty, appliers.count > 1, world.now > time {
            return .applied(last, by: appliers)
        }
        // A new leader's commitIndex also passes entries that were committed before.
        let log = node.peer(access).raft.log.entries
        let first = commit.entries?.first { index in
            let entry = Position(index: index, term: log.term(at: index) ?? commit.term)
            return world.fate(of: entry) == .committed(in: commit.term)
        }
        return .commit(node.id, (first ?? last)...last, holders: commit.holders)
    }

    private static func remedy(for node: NodeID, _ world: Simulation) -> Remedy {
        guard world.clusterConfiguration.members.contains(node) else { return .notMember }
        let rest = NodeSet(world.nodes.lazy.map { $0.id }.filter { !world.hasForgotten($0) })
        return world.clusterQuorum.isReached(by: rest) ? .replace : .noMajority
    }

    // MARK: When there is no news

    static func state(of world: Simulation, _ access: SimulatorAccess) -> Self {
        if let claim = challengedLeadership(in: world) { return claim }
        guard let node = world.currentLeader.flatMap(world.node) else {
            return withoutLeader(in: world)
        }
        let leader = NodeState(node)
        if node.isFrozen { return .frozenLeader(leader.id) }
        if !leader.configuration.electors.contains(leader.id) { return .nonvotingLeader(leader.id) }
        if let wait = JointWait(at: node.peer(access).raft) { return .joint(wait) }
        if let stage = StageClaim(ofPendingSnapshotIn: world) { return .stage(stage) }
        if let claim = UnsettledLeader(in: world) { return .unsettledLeader(claim) }
        let reachesAll = world.nodes.allSatisfy { other in
            other.isRunning && !other.lacksRoom && other.peer(access).raft.leader == leader.id
                && leader.configuration.members.contains(other.id)
                && !world.network[leader.id, other.id].isCut
        }
        return .leader(
            leader.id, FollowerLag(behind: leader.id, in: world),
            reachesAll: reachesAll && leader.configuration.electors.count > 1
                && !world.missesHeartbeats(leader.id) && world.pace == .auto)
    }

    /// - Returns: nil unless a leader is deposed, or has members in a later term.
    static func challengedLeadership(in world: Simulation) -> Self? {
        let leaders = world.leaders
        guard let newest = leaders.first, let term = newest.term else { return nil }
        if let successor = newest.successor {
            return .deposedLeader(newest.id, term, by: successor)
        }
        if let stale = leaders.first(where: { $0.isDeposed }), let staleTerm = stale.term {
            return .twoLeaders(newest.id, stale: stale.id, staleTerm: staleTerm)
        }
        let later = world.members(beyondTermOf: newest.id)
        return later.isEmpty ? nil : .leaderBehind(newest.id, term, later: later)
    }

    static func withoutLeader(in world: Simulation) -> Self {
        if let claim = election(in: world, hasJustStarted: false) { return claim }
        if world.hasRunningMajority, world.isNobodyElectable { return .nobodyElectable }
        if world.pace == .manual { return .manualPace }
        if world.awaitsManualTimeout { return .manualTimeouts }
        if world.isNextTimeoutUncertain { return .leaderless }
        return .nextTimeout(world.nextTimeout?.nodes ?? [])
    }
}
