import RaftSim

// Read-only queries about a cluster, shared by the claims and the views. The facts about leaders,
// entries, quorums and snapshots are in `RaftWorld/Facts`.

extension Simulation {
    /// How many messages wait in the network because a node is frozen.
    package func messageCount(waitingFor id: NodeID) -> Int {
        network.flights.count { $0.isWaiting && $0.message.to == id }
    }

    /// The nodes whose positive replies to `node` in `term` are in flight.
    /// - Parameter index: the lowest index that an acknowledgment must reach to count.
    func senders(
        of kind: MessageKind, _ term: Term, to node: NodeID, from index: LogIndex = 0
    ) -> NodeSet {
        NodeSet(
            network.flights.compactMap { $0.completeMessage }.filter { message in
                message.kind == kind && message.to == node && message.term == term
                    && !message.reject && message.index >= index
            }.map { $0.from })
    }

    /// The nodes whose election timers expire next; several in case of a tie. Nil if timeouts are
    /// manual.
    package var nextTimeout: (nodes: [NodeID], left: Duration)? {
        guard options.timeouts == .auto else { return nil }
        let timers: [(node: NodeID, left: Duration)] = nodes.compactMap { node in
            guard let timer = timer(of: node.id), timer.kind == .election else { return nil }
            return (node.id, timer.left)
        }
        guard let least = timers.map({ $0.left }).min() else { return nil }
        return (timers.filter { $0.left == least }.map { $0.node }, least)
    }

    /// Whether no timer starts an election.
    package var electsOnlyByHand: Bool { options.timeouts == .manual || pace == .manual }

    /// Whether manual timeouts are all that keeps some voter from starting an election: no
    /// heartbeats reset its timer.
    package var awaitsManualTimeout: Bool {
        guard options.timeouts == .manual else { return false }
        let sender: NodeID? = currentLeader.flatMap { runningNodes.contains($0) ? $0 : nil }
        return runningNodes.contains { id in
            guard timer(of: id)?.isManual == true else { return false }
            guard let sender else { return true }
            let isAhead: Bool = state(of: id).term ?? 0 > state(of: sender).term ?? 0
            return network[sender, id].isCut || isAhead
        }
    }

    /// Whether a node may time out before those in `nextTimeout`. A voter shows no timer while it
    /// installs a snapshot, but that time counts toward its timeout.
    package var isNextTimeoutUncertain: Bool {
        guard nextTimeout != nil else { return false }
        return isCandidateAboutToGiveUp
            || runningNodes.contains { timer(of: $0) == nil && quorum(of: $0).voters.contains($0) }
    }

    /// A candidate that gives up draws a new timeout, so its present timer predicts nothing.
    package var isCandidateAboutToGiveUp: Bool {
        guard !follows(.candidateStays) else { return false }
        return campaigns.all.contains { campaign in
            cannotWin(campaign)
                && network.flights.contains { flight in
                    let message: Message = flight.message
                    let isRefusal: Bool = message.kind == .voteResponse && message.reject
                    return isRefusal && message.to == campaign.candidate && isArriving(flight)
                }
        }
    }

    private func isArriving(_ flight: Flight) -> Bool {
        !flight.isHeld && !flight.isWaiting && !flight.willBeLost
            && node(flight.message.to)?.isRunning == true
    }

    /// Whether attached code is still a candidate, although it has a majority of the votes.
    package func isUnpromoted(_ id: NodeID) -> Bool {
        guard source.isAttached, let campaign = CampaignProgress(of: id, in: self) else {
            return false
        }
        return !campaign.isPreVote && campaign.quorum.isReached(by: campaign.grants)
    }

    /// Whether enough is known about the nodes and their messages to answer "why not".
    package var isExplainable: Bool {
        guard source.isAttached else { return access != nil }
        return network.flights.allSatisfy {
            $0.message.kind != .append || $0.completeMessage != nil
        }
            && states.allSatisfy {
                $0.log != nil && $0.last != nil && $0.vote != nil && $0.commit != nil
            }
    }

    /// The leader whose heartbeats reset the election timers; nil if two or more voters are
    /// partitioned from it and could split the vote.
    package var leaderOfTimers: NodeID? {
        guard let leader, node(leader)?.isRunning == true else { return nil }
        let unreachable = quorum.voters.count { voter in
            voter != leader && node(voter)?.isRunning == true && network[leader, voter].isCut
        }
        return unreachable > 1 ? nil : leader
    }

    /// Whether a leader's ready loop is held up for so long that it misses a heartbeat.
    func missesHeartbeats(_ leader: NodeID) -> Bool {
        let node = nodes[leader.arrayIndex]
        let interval = options.tick * options.heartbeat
        let isInSlowPhase =
            node.phaseEndsAt > now && node.phaseEndsAt - node.phaseStartedAt > interval
        return node.lacksRoom || isInSlowPhase
    }

    /// Whether a leader's message, or a denied vote, is about to reset a timer.
    package var hasMessageForTimers: Bool {
        network.flights.contains { flight in
            let message = flight.message
            let restarts =
                [.append, .heartbeat, .snapshot].contains(message.kind)
                || message.kind == .voteResponse && message.reject && !follows(.candidateStays)
            return restarts && isArriving(flight)
        }
    }

    /// All invariant violations so far, oldest first.
    package var violations: [Violation] { overruled + (violation.map { [$0] } ?? []) }
}

extension Node {
    /// The messages that wait for the ready loop to send them, in this round or the next.
    var unsentMessages: [Message] {
        guard let peer = simulatedPeer else { return [] }
        // `Raft` exposes its messages only in a Ready, so take the next one from a copy.
        var (raft, next) = (peer.raft, Ready())
        let count = raft.unsentCount - raft.answers.count
        guard count > 0 else { return peer.ready.messages }
        while !raft.mayTakeReady { raft.persisted() }
        raft.takeReady(into: &next)
        return peer.ready.messages + next.messages.prefix(count)
    }

    /// Whether a message with this entry has arrived, and waits in the node's queue.
    func hasQueued(_ entry: Position) -> Bool {
        (simulatedPeer?.queue ?? []).contains { inbound in
            if case .message(let message) = inbound { message.carries(entry) } else { false }
        }
    }
}

extension Simulation {
    package var leaderReachesMajority: Bool { currentLeader.map(reachesMajority) == true }
}

extension Flight {
    package var isWholeMessage: Bool { if case .message = cargo { true } else { false } }
}
