import RaftSim

/// Finds the claims about elections and commits that are true of attached code. They say what the
/// paper's rules would allow in the reported state, and never what the code is going to do.
package struct AttachedOutlook {
    private let world: Simulation
    private let states: [NodeState]

    /// - Returns: nil unless the cluster is attached, and reports all that these claims rest on.
    package init?(_ world: Simulation) {
        (self.world, states) = (world, world.states)
        let appends = world.network.flights.filter { $0.message.kind == .append }
        guard world.source.isAttached, appends.allSatisfy({ $0.completeMessage != nil }),
            states.allSatisfy({
                $0.log != nil && $0.last != nil && $0.vote != nil && $0.commit != nil
            })
        else { return nil }
    }

    // MARK: Elections

    var whyNoLeader: [ElectionClaim] {
        let running = NodeSet(states.filter { $0.isUp }.map { $0.id })
        let isEnough = world.quorum.isReached(by: running)
        let isIdle = states.allSatisfy { !$0.isUp || $0.role == .follower }
        let summary: [ElectionClaim] =
            !isEnough ? [.tooFewRunning(running, world.quorum)] : isIdle ? [.noCandidate] : []
        return summary
            + states.compactMap { state in standing(of: state).map { .node(state.id, $0) } }
    }

    func whyNoVictory(of id: NodeID) -> [ElectionClaim] {
        let state = states[id.arrayIndex]
        guard state.isUp, let term = state.term else { return [.stopped(id, isFrozen: false)] }
        if state.role == .leader {
            let later = states.filter { $0.isUp && $0.term ?? 0 > term }.map { $0.id }
            return [.leads(id, term, later: NodeSet(later))]
        }
        let obstacles = obstacles(to: state)
        let open = world.quorum.voters.subtracting(NodeSet(obstacles.map { $0.voter }))
        return [.openVotes(id, open, world.quorum)] + obstacles.map { .obstacle(candidate: id, $0) }
    }

    private func standing(of state: NodeState) -> ElectionClaim.Standing? {
        guard state.isUp, let term = state.term else { return .down }
        if state.role == .follower { return .follows(term, timeout: nil) }
        if state.role == .leader { return .leads(term) }
        return CampaignProgress(of: state.id, in: world).map {
            .campaigns($0, obstacles(to: state))
        }
    }

    private func obstacles(to node: NodeState) -> [ElectionClaim.Obstacle] {
        let votes = node.role == .follower ? nil : world.votes(for: node.id)
        // A candidate asks in its own term; a node that starts an election now asks in the next.
        let term = (node.term ?? 0) + (node.role == .candidate ? 0 : 1)
        let coming = world.senders(of: .voteResponse, term, to: node.id)
        let settled = coming.union(votes?.granted ?? []).union([node.id])
        return states.filter { !settled.contains($0.id) }.compactMap { voter in
            var reason = veto(of: voter, against: node, in: term)
            if reason == nil, votes?.denied.contains(voter.id) == true { reason = .refused }
            return reason.map { ElectionClaim.Obstacle(voter: voter.id, reason: $0) }
        }
    }

    private func veto(of voter: NodeState, against node: NodeState, in term: Term)
        -> ElectionClaim.Reason?
    {
        guard voter.isUp else { return .down }
        if world.network[node.id, voter.id].isCut { return .requestCut }
        if world.network[voter.id, node.id].isCut { return .replyCut }
        if let own = node.last, let theirs = voter.last, !own.isUpToDate(with: theirs) {
            return .moreUpToDate(theirs, than: own)
        }
        if let later = voter.term, later > term { return .laterTerm(later, asked: term) }
        guard voter.term == term, let vote = voter.vote, ![.none, node.id].contains(vote)
        else { return nil }
        return .votedFor(vote)
    }

    // MARK: Commits

    /// Counts the copies of an entry in the leader's log.
    func count(_ entry: Position, at leader: NodeID) -> [CommitClaim] {
        let state = states[leader.arrayIndex]
        // Wrong code may have compacted an entry that is not committed.
        guard let log = state.log, let term = state.term, entry.index > log.base.index else {
            return [
                .holders(
                    entry.index,
                    NodeSet(states.filter { $0.lastIndex ?? 0 >= entry.index }.map { $0.id }))
            ]
        }
        func holders(_ entry: Position) -> NodeSet {
            NodeSet(states.map { $0.id }.filter { !world.lacks(entry, at: $0) })
        }
        // Without matchIndex, only the copies themselves can be counted.
        func known(_ entry: Position) -> NodeSet {
            world.acknowledgers(of: entry.index, at: leader) ?? holders(entry)
        }
        var claims: [CommitClaim] = [
            .copies(log[entry.index], holders: holders(entry), world.quorum)
        ]
        if let nodes = world.acknowledgers(of: entry.index, at: leader) {
            claims.append(.acknowledged(entry, leader: leader, by: nodes))
        }
        var target = entry
        if entry.term < term {
            let companion = CurrentTermEntry(leader, term, log) {
                known(Position(index: $0, term: term))
            }
            claims.append(.olderTerm(entry, companion))
            guard let own = companion.position else {
                return claims + [.needsOwnEntry(leader: leader, term)]
            }
            target = own
        }
        return claims
            + world.quorum.voters.subtracting(known(target)).map { voter in
                let blocker = CommitClaim.blocker(
                    of: target, at: world.nodes[voter.arrayIndex], world.nodes[leader.arrayIndex],
                    world)
                return .voter(voter, leader: leader, target, blocker)
            }
    }
}
