import RaftSim

/// Finds the claims about elections that are true of a world. For attached code, they say what the
/// paper's rules would allow in the reported state, and never what the code is going to do.
package struct ElectionOutlook {
    private let world: Simulation
    private let states: [NodeState]

    package init?(_ world: Simulation) {
        guard world.isExplainable else { return nil }
        (self.world, states) = (world, world.states)
    }

    private func raft(of id: NodeID) -> Raft? { world.node(id)?.simulatedPeer?.raft }

    package var whyNoLeader: [ElectionClaim] {
        world.leaders.filter { $0.isDeposed }.map { leadership(of: $0.id) } + whyNobodyIsElected
    }

    private var whyNobodyIsElected: [ElectionClaim] {
        let quorum = world.clusterQuorum
        let running = world.runningNodes.intersection(quorum.voters)
        let isEnough = quorum.isReached(by: running)
        let isUnwinnable = isEnough && world.isNobodyElectable
        var claims: [ElectionClaim] = isEnough ? [] : [.tooFewRunning(running, quorum)]
        if isUnwinnable { claims.append(.nobodyElectable) }
        if claims.isEmpty, !world.nodes.contains(where: { world.reachesMajority($0.id) }) {
            claims.append(.noConnectedMajority)
        }
        let standings: [ElectionClaim] = states.compactMap { state in
            standing(of: state, isVain: isUnwinnable).map { .node(state.id, $0) }
        }
        guard world.access != nil else {
            return (claims.isEmpty && campaigning.isEmpty ? [.noCandidate] : claims) + standings
        }
        func campaigns(_ role: Role) -> [CampaignProgress] {
            CampaignProgress.all(role, in: world).filter { running.contains($0.node) }
        }
        let (candidates, early) = (campaigns(.candidate), campaigns(.preCandidate))
        let winners = world.contenders?.intersection(NodeSet(candidates.map { $0.node }))
        // It would mislead to say that a candidate has not lost while it can't reach a majority.
        let isTelling = (winners ?? NodeSet(candidates.map { $0.node })).allSatisfy(
            world.reachesMajority)
        if isTelling, candidates.count == 1 {
            claims.append(chances(of: candidates[0]))
        } else if isTelling, Set(candidates.map { $0.term }).count == 1 {
            claims.append(.rivals(candidates, canWin: winners))
        }
        if early.count > 1 { claims.append(.preCandidates(early)) }
        if candidates.isEmpty, early.isEmpty, isEnough, !isUnwinnable { claims.append(idleClaim) }
        return claims + standings + noteOnRetries(by: candidates.map { $0.node })
    }

    private func noteOnRetries(by candidates: [NodeID]) -> [ElectionClaim] {
        guard world.options.rules == .paper, !world.options.resend else { return [] }
        return candidates.flatMap(obstacles).contains { $0.isLoss } ? [.notResent] : []
    }

    private func chances(of campaign: CampaignProgress) -> ElectionClaim {
        guard world.contenders?.contains(campaign.node) == false else { return .canWin(campaign) }
        let votes = votes(in: campaign.term, among: campaign.quorum.voters)
        return .cannotWin(campaign, votes.filter { $0.candidate != campaign.node })
    }

    private var campaigning: NodeSet {
        let candidates = states.filter { $0.role == .candidate || $0.role == .preCandidate }
        return NodeSet(candidates.map { $0.id }).intersection(world.runningNodes)
    }

    /// The claim that applies while no running voter campaigns.
    private var idleClaim: ElectionClaim {
        guard campaigning.isEmpty else { return .outsiders(campaigning) }
        let term = states.compactMap { $0.term }.max() ?? 0
        let votes = votes(in: term, among: world.clusterQuorum.voters)
        let isWon = votes.contains { vote in
            world.clusterQuorum.isReached(
                by: NodeSet(votes.filter { $0.candidate == vote.candidate }.map { $0.voter }))
        }
        return votes.isEmpty || isWon || world.hasHadLeader(term)
            ? .noCandidate : .lostTerm(term, votes, world.clusterQuorum)
    }

    /// The votes of one term, as recorded in the nodes' memory or on their disks.
    private func votes(in term: Term, among voters: NodeSet) -> [ElectionClaim.Vote] {
        states.filter { $0.term == term && $0.vote != NodeID.none && voters.contains($0.id) }
            .map { ElectionClaim.Vote(voter: $0.id, candidate: $0.vote ?? .none) }
    }

    private func standing(of state: NodeState, isVain: Bool) -> ElectionClaim.Standing? {
        let (id, term) = (state.id, state.term ?? 0)
        guard world.node(id)?.isRunning == true else { return state.isUp ? .frozen : .down }
        return switch state.role {
        case .leader: world.isDeposed(id) ? .deposed(term) : .leads(term)
        case .follower where isVain:
            raft(of: id)?.campaignRefusal == .notVoter ? .notVoter : .hopeless(obstacles(to: id))
        case .follower where world.isTimerBehind(at: id): .followsWithQueuedTicks(term)
        case .follower: .follows(term, timeout: state.isSimulated ? world.timer(of: id)?.left : nil)
        default: CampaignProgress(of: id, in: world).map { .campaigns($0, obstacles(to: id)) }
        }
    }

    // MARK: Missing votes

    private func obstacles(to id: NodeID) -> [ElectionClaim.Obstacle] {
        let (state, raft) = (states[id.arrayIndex], raft(of: id))
        // A candidate asks in its own term; a node that starts an election now asks in the next.
        let term = (state.term ?? 0) + (state.role == .candidate ? 0 : 1)
        return world.quorum(of: id).voters.subtracting([id]).compactMap(world.node).compactMap {
            voter in
            let found =
                if let raft { reason(of: voter, against: raft, in: term) } else {
                    reportedReason(of: voter, against: id, in: term)
                }
            return found.map { ElectionClaim.Obstacle(voter: voter.id, reason: $0) }
        }
    }

    private func reportedReason(of voter: Node, against id: NodeID, in term: Term) -> ElectionClaim
        .Reason?
    {
        let veto = newerLog(at: voter.id, than: id) ?? veto(of: voter, in: term, to: id)
        let campaign = world.campaigns.latest(of: id)
        let ballot = campaign?.outcome == .running ? campaign?[voter.id] : nil
        switch (ballot?.answer, ballot?.stage) {
        case (.yes, .reply(.inFlight)), (.yes, .reply(.delivered)): return nil
        // A fault that came after a denial does not explain it.
        case (.no, _): return veto ?? .refused
        case (_, .request(.lost)), (_, .reply(.lost)):
            return fault(between: id, and: voter) ?? veto ?? ballot.map(lostVote)
        default: return fault(between: id, and: voter) ?? veto
        }
    }

    private func fault(between id: NodeID, and voter: Node) -> ElectionClaim.Reason? {
        guard voter.isRunning else { return voter.isUp ? .frozen : .down }
        if world.network[id, voter.id].isCut { return .requestCut }
        return world.network[voter.id, id].isCut ? .replyCut : nil
    }

    private func newerLog(at voter: NodeID, than id: NodeID) -> ElectionClaim.Reason? {
        guard let own = states[id.arrayIndex].last, let theirs = states[voter.arrayIndex].last
        else { return nil }
        return own.isUpToDate(with: theirs) ? nil : .moreUpToDate(theirs, than: own)
    }

    private func reason(of voter: Node, against raft: Raft, in term: Term) -> ElectionClaim.Reason?
    {
        guard !raft.grants.contains(voter.id), let peer = voter.simulatedPeer else { return nil }
        let (isCandidate, stored) = (
            raft.role == .candidate, peer.disk.raft.durable.local.hardState
        )
        let lacksRoom = voter.isDiskFull && (stored.term < term || stored.vote == .none)
        if isCandidate, !raft.denials.contains(voter.id), !lacksRoom || stored.term > term,
            world.isGrantInFlight(from: voter.id, to: raft), !world.network[voter.id, raft.id].isCut
        {
            return nil
        }
        if let fault = fault(between: raft.id, and: voter) { return fault }
        if world.ignoresRemoved(raft.id, at: voter.id) { return .knowsRemoval }
        if !world.hears(raft.id, at: voter.id) { return .destroyed }
        if let log = newerLog(at: voter.id, than: raft.id) { return log }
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
        guard let own = states[voter.id.arrayIndex].term,
            let vote = states[voter.id.arrayIndex].vote
        else { return nil }
        if own > term { return .laterTerm(own, asked: term) }
        let isTaken = own == term && vote != .none && vote != candidate
        guard let raft = raft(of: voter.id) else { return isTaken ? .votedFor(vote) : nil }
        if raft.options.isSticky, !raft.options.checkQuorum, raft.role == .leader {
            return .stickyLeader
        }
        if raft.term < term || raft.options.isSticky {
            let ticks = raft.options.electionTicks - world.ticksCounted(by: voter)
            let hasLease = raft.options.protectsLeader && raft.leader != .none && ticks > 0
            if hasLease { return .lease(leader: raft.leader, ticks: ticks) }
        }
        guard own == term, vote == .none else { return isTaken ? .votedFor(vote) : nil }
        let isFree = raft.leader == .none || world.follows(.votesDespiteLeader)
        return isFree ? nil : .followsLeader(raft.leader, term)
    }

    // MARK: A new election

    /// Whether each node can be the next leader. Empty if no log is good enough to
    /// win, which `whyNoLeader` explains.
    package var chances: [ElectionChance] {
        guard !world.hasRunningMajority || !world.isNobodyElectable else { return [] }
        return states.map { ElectionChance(node: $0.id, outcome: chance(of: $0)) }
    }

    private func chance(of state: NodeState) -> ElectionChance.Outcome {
        let (id, quorum) = (state.id, world.quorum(of: state.id))
        guard world.runningNodes.contains(id) else { return .barred(state.isUp ? .frozen : .down) }
        if state.role != .leader, let refusal = raft(of: id)?.campaignRefusal {
            return .cannotCampaign(refusal)
        }
        // In Figure 8, the node that overwrites the entry wins only at its second attempt.
        let obstacles = obstaclesInNextTerm(to: id).filter { !$0.endsInLaterTerm }
        let open = quorum.voters.subtracting(NodeSet(obstacles.map { $0.voter }))
        return quorum.isReached(by: open) ? .canWin(open) : .lacksVotes(obstacles)
    }

    /// What has become of a candidate's present requests doesn't matter in its next term.
    private func obstaclesInNextTerm(to id: NodeID) -> [ElectionClaim.Obstacle] {
        guard states[id.arrayIndex].role != .follower else { return obstacles(to: id) }
        let term: Term = (states[id.arrayIndex].term ?? 0) + 1
        let voters: [Node] = world.quorum(of: id).voters.subtracting([id]).compactMap(world.node)
        return voters.compactMap { voter in
            let reason: ElectionClaim.Reason? =
                fault(between: id, and: voter) ?? newerLog(at: voter.id, than: id)
                ?? veto(of: voter, in: term, to: id)
            return reason.map { ElectionClaim.Obstacle(voter: voter.id, reason: $0) }
        }
    }

    // MARK: One node

    package func whyNoVictory(of id: NodeID) -> [ElectionClaim] {
        guard let node = world.node(id) else { return [] }
        guard node.isRunning else {
            return [.stopped(id, isFrozen: node.isFrozen)] + logSupport(of: id)
        }
        guard states[id.arrayIndex].role != .leader else { return [leadership(of: id)] }
        let (raft, quorum) = (raft(of: id), world.quorum(of: id))
        var claims = leadershipAround(id)
        if raft?.role == .follower, !world.isTimerBehind(at: id), let timer = world.timer(of: id) {
            claims.append(.timer(id, left: timer.left))
        }
        if let refusal = raft?.campaignRefusal { return claims + [.cannotCampaign(id, refusal)] }
        let trial =
            raft?.role == .follower
            ? world.access.map { ElectionTrial(of: id, in: world, $0) } : nil
        // A lease can expire before the request arrives, and a bug can grant what the rules deny.
        let obstacles = obstacles(to: id).filter { trial?.voters.contains($0.voter) != true }
        let open = quorum.voters.subtracting(NodeSet(obstacles.map { $0.voter }))
        claims += [.openVotes(id, open, quorum)] + obstacles.map { .obstacle(candidate: id, $0) }
        switch trial?.outcome {
        case .wins(let term): return claims + [.winsTrial(id, term)]
        // With too few votes, the obstacles are the whole answer.
        case .fails(let event) where quorum.isReached(by: open):
            return claims + [.failsTrial(id, event)]
        case .fails, .unknown, nil: return claims + noteOnRetries(by: [id])
        }
    }

    /// What the logs alone say about a node's chances; empty unless all of them are known.
    private func logSupport(of id: NodeID) -> [ElectionClaim] {
        let (quorum, lasts): (Quorum, [Position]) = (
            world.quorum(of: id), states.compactMap { $0.last }
        )
        guard !world.isObserved, lasts.count == states.count, quorum.voters.contains(id) else {
            return []
        }
        let voters = quorum.voters.filter {
            $0.arrayIndex < lasts.count
                && lasts[id.arrayIndex].isUpToDate(with: lasts[$0.arrayIndex])
        }
        return [.logSupport(id, NodeSet(voters), quorum)]
    }

    /// Who leads instead of a node, and whether the node hears from the leader that it follows.
    private func leadershipAround(_ id: NodeID) -> [ElectionClaim] {
        guard let newest = world.leaders.first else { return [] }
        guard let contact = contact(of: id, with: newest.id) else {
            return [leadership(of: newest.id)]
        }
        return newest.isDeposed ? [leadership(of: newest.id), contact] : [contact]
    }

    /// - Returns: nil unless the node follows this leader in its term, and is one of its members.
    private func contact(of id: NodeID, with leader: NodeID) -> ElectionClaim? {
        let (own, other) = (states[id.arrayIndex], states[leader.arrayIndex])
        guard let term = own.term, term == other.term, own.leader ?? leader == leader,
            other.configuration.members.contains(id)
        else { return nil }
        var contact: ElectionClaim.Contact =
            raft(of: id).map { $0.isPromotable ? .resetsTimer : .withoutTimer } ?? .possible
        if world.missesHeartbeats(leader) { contact = .possible }
        if world.node(leader)?.isFrozen == true { contact = .frozen }
        return .follows(id, leader: leader, term, world.network[leader, id].isCut ? .cut : contact)
    }

    private func leadership(of id: NodeID) -> ElectionClaim {
        let term = states[id.arrayIndex].term ?? 0
        if let successor = world.leadership(of: id)?.successor {
            return .deposed(id, term, by: successor)
        }
        return .leads(id, term, later: world.members(beyondTermOf: id))
    }
}
