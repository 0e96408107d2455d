import RaftSim

// Read-only queries about a cluster, shared by the claims and the views.

extension Simulation {
    /// The first entry of a node's log at whose index another entry is committed, even if every
    /// node has compacted that one.
    package func firstSuperseded(in state: NodeState) -> LogIndex? {
        guard let log = state.log else { return nil }
        let (first, end) = (
            max(log.base.index, state.commit ?? 0) + 1, min(log.lastIndex, lastCommitted.index) + 1
        )
        guard first < end else { return nil }
        let index = (first..<end).partitioningIndex {
            !fate(of: Position(index: $0, term: log.term(at: $0) ?? 0)).isCommitted
        }
        return index < end ? index : nil
    }

    /// The nodes whose positive replies to `node` in `term` are in flight.
    /// - Parameter index: the lowest index that an acknowledgment must reach to count.
    func senders(
        of kind: MessageKind, _ term: Term, to node: NodeID, from index: LogIndex = 0
    ) -> NodeSet {
        NodeSet(
            network.flights.compactMap(\.completeMessage).filter { message in
                message.kind == kind && message.to == node && message.term == term
                    && !message.reject && message.index >= index
            }.map(\.from))
    }

    /// The live members that are in a later term than this node.
    func members(beyondTermOf raft: Raft, _ access: SimulatorAccess) -> NodeSet {
        NodeSet(nodes.filter { $0.isUp && $0.peer(access).raft.term > raft.term }.map(\.id))
            .intersection(raft.configuration.members)
    }

    /// The nodes whose election timers expire next; several in case of a tie.
    package var nextTimeout: (nodes: [NodeID], left: Duration)? {
        let timers: [(node: NodeID, left: Duration)] = nodes.compactMap { node in
            guard let timer = timer(of: node.id), timer.kind == .election else { return nil }
            return (node.id, timer.left)
        }
        guard let least = timers.map(\.left).min() else { return nil }
        return (timers.filter { $0.left == least }.map(\.node), least)
    }

    /// Whether a majority is running.
    var hasRunningMajority: Bool {
        quorum.isReached(by: NodeSet(nodes.filter(\.isRunning).map(\.id)))
    }

    /// Whether a running node can exchange messages with a majority of the voters.
    package func reachesMajority(_ id: NodeID) -> Bool {
        node(id)?.isRunning == true && quorum(of: id).isReached(by: reachable(from: id))
    }

    /// The running nodes that a node can exchange messages with.
    package func reachable(from id: NodeID) -> NodeSet {
        let connected = NodeSet(first: nodes.count).filter {
            !network[id, $0].isCut && !network[$0, id].isCut
        }
        return NodeSet(connected.filter { nodes[$0.arrayIndex].isRunning })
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

    /// The nodes that hold an entry and could win an election with the logs as they are (§5.4.1).
    ///
    /// A leader with a different entry at this index replaces it only on the nodes that its
    /// AppendEntries reach. If one of these nodes is elected first, the entry survives (Figure 8).
    package func electableHolders(of position: Position) -> NodeSet {
        guard let statuses = statuses(knowing: .log) else { return [] }
        let quorum = Quorum(of: newestConfiguration)
        let electable = quorum.voters.filter { candidate in
            let log = statuses[candidate.arrayIndex].log
            let supporters = quorum.voters.filter {
                log.last.isUpToDate(with: statuses[$0.arrayIndex].log.last)
            }
            return log.matches(position) && quorum.isReached(by: NodeSet(supporters))
        }
        return NodeSet(electable)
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

    /// Whether a leader's message, or a denied vote, is about to reset a timer.
    package var hasMessageForTimers: Bool {
        network.flights.contains { flight in
            let message = flight.message
            let restarts =
                [.append, .heartbeat, .snapshot].contains(message.kind)
                || message.kind == .voteResponse && message.reject && !follows(.candidateStays)
            return restarts && !flight.isHeld
                && !flight.isWaiting && !flight.willBeLost
                && node(flight.message.to)?.isRunning == true
        }
    }

    /// Whether an election timer has just expired and its node has not campaigned yet.
    package var hasElectionTimeout: Bool {
        violation == nil
            && nodes.contains { node in
                guard let timer = timer(of: node.id) else { return false }
                return timer.kind == .election && timer.left == .zero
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

    /// Whether the entry is in its log, and is on the way to its disk.
    func isWriting(_ entry: Position) -> Bool {
        guard let peer = simulatedPeer, isRunning, !isDiskFull else { return false }
        return peer.raft.log.entries.matches(entry)
            && !peer.disk.raft.durable.entries.matches(entry)
    }

    /// Whether a message with this entry has arrived, and waits in the node's queue.
    func hasQueued(_ entry: Position) -> Bool {
        (simulatedPeer?.queue ?? []).contains { inbound in
            if case .message(let message) = inbound { message.carries(entry) } else { false }
        }
    }

    /// Whether this node is up, and a snapshot that is being sent to it would be news.
    package func awaits(_ transfer: OutgoingSnapshot) -> Bool {
        isUp && NodeState(self).commit ?? 0 < transfer.position.index
    }

    /// Whether this node has a chunk that is being sent to it, whatever the sender believes.
    package func holds(chunk number: Int, of transfer: OutgoingSnapshot) -> Bool {
        guard let peer = simulatedPeer else { return false }
        let incoming = peer.incoming.first {
            $0.from == transfer.message.from && $0.position == transfer.position
        }
        // With its last chunk the snapshot becomes a file, and later the state itself.
        guard let incoming else {
            return peer.disk.file(at: transfer.position) != nil
                || isUp && peer.raft.log.entries.base == transfer.position
        }
        return isUp && incoming.has(number)
    }

    /// How many chunks of a snapshot that is being sent to this node have arrived.
    package func received(of transfer: OutgoingSnapshot) -> Int {
        (0..<transfer.count).count { holds(chunk: $0, of: transfer) }
    }
}

extension Raft {
    /// The voters that have acknowledged `index`. The leader's own copy must be written.
    func voters(matching index: LogIndex) -> NodeSet {
        let voters = configuration.electors.filter { (progress(of: $0)?.match ?? 0) >= index }
        return NodeSet(voters).subtracting(countsUnwritten && log.stable < index ? [id] : [])
    }
}

extension Message {
    /// Whether this is an AppendEntries that carries the entry.
    func carries(_ entry: Position) -> Bool {
        let offset = entry.index - index - 1
        return kind == .append && entries.indices.contains(offset)
            && entries[offset].term == entry.term
    }
}
