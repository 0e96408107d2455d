import RaftSim

/// What has begun and not ended yet. Without news, the headline tells that first.
extension HeadlineClaim {
    static func workUnderWay(in world: Simulation, _ access: SimulatorAccess) -> Self? {
        if let claim = election(in: world, hasJustStarted: false) { return claim }
        // A stale leader's work is of interest only if the user has given it that.
        let asked: [NodeID] = world.userRequests.values.filter { $0.isWaiting }.map { $0.node }
        let isUnchallenged: Bool = challengedLeadership(in: world) == nil
        for leader in world.leaders where world.nodes[leader.id.arrayIndex].isRunning {
            guard asked.contains(leader.id) || isUnchallenged || world.reachesMajority(leader.id)
            else { continue }
            let raft: Raft = world.nodes[leader.id.arrayIndex].peer(access).raft
            if let claim = transfer(at: raft, in: world) ?? waitingRead(at: raft) { return claim }
            if raft.log.entries.lastIndex > raft.settledCommit {
                return .backlog(UncommittedEntries(of: raft, in: world))
            }
        }
        let held: Message? = world.network.flights.filter { $0.isHeld }
            .max { $0.number < $1.number }?.message
        return held.map { .held(from: $0.from, to: $0.to) }
    }

    /// The campaigns for the highest term, unless that has a leader.
    /// - Parameter hasJustStarted: if not, a campaign that gets nowhere matters less than a leader.
    static func election(in world: Simulation, hasJustStarted: Bool) -> Self? {
        let running = world.nodes.compactMap { CampaignProgress(of: $0.id, in: world) }
        let campaigns: [CampaignProgress] = running.filter {
            hasJustStarted || world.currentLeader == nil || world.reachesMajority($0.node)
        }
        guard let term = campaigns.map({ $0.term }).max(), term > world.leaders.first?.term ?? 0
        else { return nil }
        let rivals: [CampaignProgress] = campaigns.filter { $0.term == term }
        let campaign: CampaignProgress = rivals.first { !$0.isPreVote } ?? rivals[0]
        return race(of: campaign, hasJustStarted ? .now : .earlier, in: world)
    }

    /// A campaign whose requests have just left. Others may have begun while it wrote its vote.
    static func start(of own: CampaignProgress, at begin: Event, in world: Simulation) -> Self {
        let newer: [Campaign] = world.campaigns.all.filter { $0.id > begin.number }
        // After a newer campaign's stop, this one's start is no longer news.
        if newer.contains(where: { $0.hasSentRequest }) { return .campaign(own, .earlier) }
        // A newer rival's stop is still to come, and names them all.
        let hasNewerRival: Bool = newer.contains {
            $0.outcome == .running && $0.term == own.term && $0.isPreVote == own.isPreVote
        }
        return hasNewerRival ? .campaign(own, .now) : race(of: own, .now, in: world)
    }

    /// A campaign, together with its rivals if it has any.
    static func race(of campaign: CampaignProgress, _ start: Start, in world: Simulation) -> Self {
        let role: Role = campaign.isPreVote ? .preCandidate : .candidate
        let rivals = CampaignProgress.all(role, in: world).filter { $0.term == campaign.term }
        guard rivals.count > 1 else { return .campaign(campaign, start) }
        guard !campaign.isPreVote, world.nobodyCanWin(campaign.term) else {
            return .contest(rivals)
        }
        // Their votes for themselves are the reason only if those leave no majority.
        let everyRival = NodeSet(rivals.map { $0.node })
        let areAlone: Bool = rivals.allSatisfy {
            let left: NodeSet = $0.quorum.voters.subtracting(everyRival).union([$0.node])
            return world.campaigns.latest(of: $0.node)?.supporters == [$0.node]
                && !$0.quorum.isReached(by: left)
        }
        return .lostContest(rivals, areAlone: areAlone)
    }

    static func transfer(at leader: Raft, in world: Simulation) -> Self? {
        let next: NodeID = leader.transferee
        guard next != .none else { return nil }
        guard world.reachable(from: leader.id).contains(next) else {
            return .stalledTransfer(from: leader.id, to: next)
        }
        let isCaughtUp: Bool = leader.progress(of: next)?.match == leader.log.entries.lastIndex
        return .transfer(from: leader.id, to: next, isCaughtUp: isCaughtUp)
    }

    static func waitingRead(at leader: Raft) -> Self? {
        leader.reads.waiting.first.map {
            .readWaits(leader.id, key: $0.answer.context, acknowledged: $0.followers, leader.quorum)
        }
    }
}
