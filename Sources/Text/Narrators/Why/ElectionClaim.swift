import RaftSim

/// One line of the answer to "why does nobody lead?", or to "why does this node not lead?".
package enum ElectionClaim: Sendable {
    case tooFewRunning(NodeSet, Quorum)
    case nobodyElectable
    case noConnectedMajority
    case noCandidate
    /// They campaign, but are not voters in the newest configuration.
    case outsiders(NodeSet)
    /// No candidate has a majority of these votes.
    case lostTerm(Term, [Vote], Quorum)
    case canWin(CampaignProgress)
    /// Attached code has received a majority of the votes, and is still a candidate.
    case notPromoted(NodeID, Term)
    /// With the votes that went to other candidates.
    case cannotWin(CampaignProgress, [Vote])
    /// The candidates of one term.
    case rivals([CampaignProgress], canWin: NodeSet)
    case preCandidates([CampaignProgress])
    case node(NodeID, Standing)

    // About one node.
    case stopped(NodeID, isFrozen: Bool)
    /// `later` are the members that are in a later term.
    case leads(NodeID, Term, later: NodeSet)
    case follows(NodeID, leader: NodeID, Term, Contact)
    case timer(NodeID, left: Duration)
    case cannotCampaign(NodeID, CampaignRefusal)
    /// The voters whose votes it has, or could get.
    case openVotes(NodeID, NodeSet, Quorum)
    case obstacle(candidate: NodeID, Obstacle)
    /// A heartbeat of `unless` may end its pre-vote first.
    case wouldWin(NodeID, unless: NodeID?)
    /// These messages may change a log or a vote first; if there are none, pending writes may.
    case mayChange([Flight])
    /// The paper's candidate would send a lost request again.
    case notResent

    package struct Vote: Sendable {
        package let voter: NodeID
        package let candidate: NodeID
    }

    package enum Standing: Sendable {
        case down, frozen, notVoter
        case leads(Term)
        case follows(Term, timeout: Duration?)
        case campaigns(CampaignProgress, [Obstacle])
        /// It would lose every election.
        case hopeless([Obstacle])
    }

    /// Whether a follower gets its leader's heartbeats.
    package enum Contact: Sendable { case cut, frozen, resetsTimer, withoutTimer }

    /// Why a voter does not vote for a candidate.
    package struct Obstacle: Sendable {
        package let voter: NodeID
        package let reason: Reason

        fileprivate var isLoss: Bool {
            switch reason {
            case .requestLost, .replyLost, .voteLost: true
            default: false
            }
        }
    }

    package enum Reason: Sendable {
        case down, frozen, diskFull, requestCut, replyCut, knowsRemoval, destroyed, refused
        /// Its rejection of an earlier request counts, because only a voter's first reply does.
        case earlierRejection
        /// It is the leader, and its lease never ends.
        case stickyLeader
        case moreUpToDate(Position, than: Position)
        case laterTerm(Term, asked: Term)
        case votedFor(NodeID)
        case followsLeader(NodeID, Term)
        case lease(leader: NodeID, ticks: Int)
        case ignoredRequest(leader: NodeID)
        case requestLost(Int)
        case replyLost(Int)
        case voteLost
    }
}

/// Finds the claims about elections that are true of a world.
package struct ElectionOutlook {
    private let world: Simulation
    private let access: SimulatorAccess

    package init?(_ world: Simulation) {
        guard let access = world.access else { return nil }
        (self.world, self.access) = (world, access)
    }

    package var whyNoLeader: [ElectionClaim] {
        let quorum = world.quorum
        let running = NodeSet(world.nodes.filter(\.isRunning).map(\.id)).intersection(quorum.voters)
        let isEnough = quorum.isReached(by: running)
        let isUnwinnable = isEnough && world.electable == nil
        var claims: [ElectionClaim] = isEnough ? [] : [.tooFewRunning(running, quorum)]
        if isUnwinnable { claims.append(.nobodyElectable) }
        if claims.isEmpty, !world.nodes.contains(where: { world.reachesMajority($0.id) }) {
            claims.append(.noConnectedMajority)
        }
        func campaigns(_ role: Role) -> [CampaignProgress] {
            CampaignProgress.all(role, in: world).filter { running.contains($0.node) }
        }
        let (candidates, early) = (campaigns(.candidate), campaigns(.preCandidate))
        if candidates.count == 1 {
            claims.append(chances(of: candidates[0]))
        } else if Set(candidates.map(\.term)).count == 1 {
            let winners = world.contenders.intersection(NodeSet(candidates.map(\.node)))
            claims.append(.rivals(candidates, canWin: winners))
        }
        if early.count > 1 { claims.append(.preCandidates(early)) }
        if candidates.isEmpty, early.isEmpty, isEnough, !isUnwinnable { claims.append(idleClaim) }
        claims += world.nodes.compactMap { node in
            standing(of: node, isVain: isUnwinnable).map { .node(node.id, $0) }
        }
        return claims + noteOnRetries(by: candidates.map(\.node))
    }

    private func noteOnRetries(by candidates: [NodeID]) -> [ElectionClaim] {
        guard world.options.rules == .paper, !world.options.resend else { return [] }
        let rafts = candidates.compactMap { world.node($0)?.peer(access).raft }
        return rafts.flatMap(obstacles).contains(where: \.isLoss) ? [.notResent] : []
    }

    private func chances(of campaign: CampaignProgress) -> ElectionClaim {
        guard !world.contenders.contains(campaign.node) else { return .canWin(campaign) }
        let votes = votes(in: campaign.term, among: campaign.quorum.voters)
        return .cannotWin(campaign, votes.filter { $0.candidate != campaign.node })
    }

    /// The claim that applies while no running voter campaigns.
    private var idleClaim: ElectionClaim {
        let outsiders = world.nodes.filter {
            $0.isRunning && $0.peer(access).raft.role != .follower
        }
        guard outsiders.isEmpty else { return .outsiders(NodeSet(outsiders.map(\.id))) }
        let term = world.nodes.map { $0.status(access).term }.max() ?? 0
        let votes = votes(in: term, among: world.quorum.voters)
        let isWon = votes.contains { vote in
            world.quorum.isReached(
                by: NodeSet(votes.filter { $0.candidate == vote.candidate }.map(\.voter)))
        }
        return votes.isEmpty || isWon || world.hasHadLeader(term)
            ? .noCandidate : .lostTerm(term, votes, world.quorum)
    }

    /// The votes of one term, as recorded in the nodes' memory or on their disks.
    private func votes(in term: Term, among voters: NodeSet) -> [ElectionClaim.Vote] {
        world.statuses(access).filter {
            $0.term == term && $0.vote != .none && voters.contains($0.id)
        }.map { ElectionClaim.Vote(voter: $0.id, candidate: $0.vote) }
    }

    private func standing(of node: Node, isVain: Bool) -> ElectionClaim.Standing? {
        guard node.isRunning else { return node.isUp ? .frozen : .down }
        let raft = node.peer(access).raft
        return switch raft.role {
        case .leader: .leads(raft.term)
        case .follower where isVain:
            raft.campaignRefusal == .notVoter ? .notVoter : .hopeless(obstacles(to: raft))
        case .follower: .follows(raft.term, timeout: world.timer(of: node.id)?.left)
        case .candidate, .preCandidate:
            CampaignProgress(of: raft.id, in: world).map { .campaigns($0, obstacles(to: raft)) }
        }
    }

    // MARK: Missing votes

    private func obstacles(to raft: Raft) -> [ElectionClaim.Obstacle] {
        raft.configuration.electors.subtracting(raft.grants.union([raft.id]))
            .compactMap(world.node).compactMap { voter in
                reason(of: voter, against: raft).map {
                    ElectionClaim.Obstacle(voter: voter.id, reason: $0)
                }
            }
    }

    private func reason(of voter: Node, against raft: Raft) -> ElectionClaim.Reason? {
        let other = voter.peer(access).raft
        // A candidate asks in its own term; a node that starts an election now asks in the next.
        let isCandidate = raft.role == .candidate
        let term = isCandidate ? raft.term : raft.term + 1
        let stored = voter.peer(access).disk.raft.durable.local.hardState
        let lacksRoom = voter.isDiskFull && (stored.term < term || stored.vote == .none)
        if isCandidate, !raft.denials.contains(voter.id), !lacksRoom || stored.term > term,
            world.isGrantInFlight(from: voter.id, to: raft), !world.network[voter.id, raft.id].isCut
        {
            return nil
        }
        guard voter.isRunning else { return voter.isUp ? .frozen : .down }
        if world.network[raft.id, voter.id].isCut { return .requestCut }
        if world.network[voter.id, raft.id].isCut { return .replyCut }
        if world.ignoresRemoved(raft.id, at: voter.id) { return .knowsRemoval }
        if !world.hears(raft.id, at: voter.id) { return .destroyed }
        let (own, theirs) = (raft.log.entries.last, other.log.entries.last)
        if !own.isUpToDate(with: theirs) { return .moreUpToDate(theirs, than: own) }
        if isCandidate, world.prospect(of: voter.id, for: raft.id) == .lost,
            let campaign = world.campaigns.latest(of: raft.id),
            !world.openVoters(in: campaign).contains(voter.id)
        {
            return lostVote(campaign[voter.id])
        }
        if let veto = veto(of: voter, in: term, to: raft.id) { return veto }
        if raft.denials.contains(voter.id) { return .refused }
        if raft.refusals.contains(voter.id), !world.follows(.staleRequestsRejected) {
            return .earlierRejection
        }
        return lacksRoom ? .diskFull : nil
    }

    /// What became of a vote that was asked for and never counted.
    private func lostVote(_ ballot: Ballot) -> ElectionClaim.Reason {
        switch (ballot.answer, ballot.stage, (ballot.reply ?? ballot.request)?.number) {
        case (.ignored(.hasLeader(let leader)), _, _): .ignoredRequest(leader: leader)
        case (.no, _, _): .refused
        case (_, .request(.lost), let number?): .requestLost(number)
        case (_, .reply(.lost), let number?): .replyLost(number)
        default: .voteLost
        }
    }

    /// Why a node grants no vote in a term, whatever log the candidate has.
    private func veto(of voter: Node, in term: Term, to candidate: NodeID) -> ElectionClaim.Reason?
    {
        let raft = voter.peer(access).raft
        if raft.term > term { return .laterTerm(raft.term, asked: term) }
        if raft.options.isSticky, !raft.options.checkQuorum, raft.role == .leader {
            return .stickyLeader
        }
        if raft.term < term || raft.options.isSticky {
            let ticks = raft.options.electionTicks - world.ticksCounted(by: voter)
            let hasLease = raft.options.protectsLeader && raft.leader != .none && ticks > 0
            if hasLease { return .lease(leader: raft.leader, ticks: ticks) }
        }
        if raft.term < term { return nil }
        guard raft.vote == .none else { return raft.vote == candidate ? nil : .votedFor(raft.vote) }
        let isFree = raft.leader == .none || world.follows(.votesDespiteLeader)
        return isFree ? nil : .followsLeader(raft.leader, term)
    }

    // MARK: One node

    package func whyNoVictory(of id: NodeID) -> [ElectionClaim] {
        guard let node = world.node(id) else { return [] }
        guard node.isRunning else { return [.stopped(id, isFrozen: node.isFrozen)] }
        let raft = node.peer(access).raft
        guard raft.role != .leader else {
            return [.leads(id, raft.term, later: world.members(beyondTermOf: raft, access))]
        }
        var claims: [ElectionClaim] = []
        let contact = world.leader.flatMap(world.node).flatMap { self.contact(of: raft, with: $0) }
        if let contact { claims.append(.follows(id, leader: raft.leader, raft.term, contact)) }
        if let timer = world.timer(of: id), raft.role == .follower {
            claims.append(.timer(id, left: timer.left))
        }
        if let refusal = raft.campaignRefusal { return claims + [.cannotCampaign(id, refusal)] }
        let obstacles = obstacles(to: raft)
        let voters = raft.configuration.electors
        let open = voters.subtracting(NodeSet(obstacles.map(\.voter)))
        claims.append(.openVotes(id, open, raft.quorum))
        claims += obstacles.map { .obstacle(candidate: id, $0) }
        guard raft.quorum.isReached(by: open), raft.role == .follower else {
            return claims + noteOnRetries(by: [id])
        }
        // With PreVote it keeps its term at first, so the leader's heartbeat still counts.
        let rival = world.leader.flatMap {
            raft.options.preVote && !world.network[$0, id].isCut
                && world.node($0)?.isRunning == true ? $0 : nil
        }
        claims.append(.wouldWin(id, unless: rival))
        let flights = world.network.flights.filter {
            voters.contains($0.message.to)
                && ([.vote, .snapshot, .timeoutNow].contains($0.message.kind)
                    || !$0.message.entries.isEmpty)
        }
        let isWriting = world.nodes.contains { $0.isRunning && !$0.peer(access).isAtRest }
        return claims + (flights.isEmpty && !isWriting ? [] : [.mayChange(flights)])
    }

    /// - Returns: nil unless the node follows this leader in its term, and is one of its members.
    private func contact(of raft: Raft, with leader: Node) -> ElectionClaim.Contact? {
        guard raft.leader == leader.id, raft.term == leader.peer(access).raft.term,
            leader.peer(access).raft.configuration.members.contains(raft.id)
        else { return nil }
        if world.network[leader.id, raft.id].isCut { return .cut }
        return leader.isFrozen ? .frozen : raft.isPromotable ? .resetsTimer : .withoutTimer
    }
}
