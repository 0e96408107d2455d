import RaftSim

/// Finds the claims about elections and commits that are true of attached code. They say what the
/// paper's rules would allow in the reported state, and never what the code is going to do.
///
/// They name a fault only if it would stop correct code too, so that it never hides a bug.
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
        var summary: [ElectionClaim] =
            !isEnough ? [.tooFewRunning(running, world.quorum)] : isIdle ? [.noCandidate] : []
        if isEnough, !running.contains(where: world.reachesMajority) {
            summary = [.noConnectedMajority]
        }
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
        guard !world.isUnpromoted(node.id) else { return [] }
        // A candidate asks in its own term; a node that starts an election now asks in the next.
        let term = (node.term ?? 0) + (node.role == .candidate ? 0 : 1)
        let coming = world.senders(of: .voteResponse, term, to: node.id)
        let settled = coming.union(votes?.granted ?? []).union([node.id])
        return states.filter { !settled.contains($0.id) }.compactMap { voter in
            // A fault that came after a denial does not explain it.
            let veto = veto(of: voter, against: node, in: term)
            let reason =
                votes?.denied.contains(voter.id) == true
                ? veto ?? .refused : fault(between: node.id, and: voter.id) ?? veto
            return reason.map { ElectionClaim.Obstacle(voter: voter.id, reason: $0) }
        }
    }

    private func fault(between node: NodeID, and voter: NodeID) -> ElectionClaim.Reason? {
        guard states[voter.arrayIndex].isUp else { return .down }
        if world.network[node, voter].isCut { return .requestCut }
        return world.network[voter, node].isCut ? .replyCut : nil
    }

    private func veto(of voter: NodeState, against node: NodeState, in term: Term)
        -> ElectionClaim.Reason?
    {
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
            let stored = holders(entry)
            return stored.intersection(world.acknowledgers(of: entry.index, at: leader) ?? stored)
        }
        var claims: [CommitClaim] = [
            .copies(log[entry.index], holders: holders(entry), world.quorum)
        ]
        let hasIndexes = world.acknowledgers(of: entry.index, at: leader) != nil
        if hasIndexes { claims.append(.acknowledged(entry, leader: leader, by: known(entry))) }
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
        guard world.quorum.isReached(by: known(target)) else {
            return claims + blockers(of: target, at: leader, besides: known(target))
        }
        return claims + [.notAdvanced(target, leader: leader, isAcknowledged: hasIndexes)]
    }

    private func blockers(of entry: Position, at leader: NodeID, besides known: NodeSet)
        -> [CommitClaim]
    {
        let missing = world.quorum.voters.subtracting(known)
        let reachable = NodeSet(missing.filter { fault(between: leader, and: $0) == nil })
        return (world.quorum.isReached(by: known.union(reachable)) ? reachable : missing).map {
            var blocker = CommitClaim.blocker(
                of: entry, at: world.nodes[$0.arrayIndex], world.nodes[leader.arrayIndex], world)
            if case .unacknowledged(nil) = blocker { blocker = .uncounted }
            return .voter($0, leader: leader, entry, blocker)
        }
    }
}

extension Simulation {
    /// Whether a node is still a candidate, although it has received a majority of the votes.
    package func isUnpromoted(_ id: NodeID) -> Bool {
        CampaignProgress(of: id, in: self).map {
            !$0.isPreVote && $0.quorum.isReached(by: $0.grants)
        } == true
    }
}
