import RaftCore
import RaftStore

/// The leader of each term, by ascending term.
struct LeadersByTerm: Sendable {
    private var leaderships = ChunkedArray<(term: Term, leader: NodeID)>()
    /// For each node, a digest of the terms that it has led.
    private(set) var digests = [UInt64](repeating: 0, count: Int(NodeID.max.rawValue))

    /// The highest term that has had a leader.
    var latest: ElectionWin? {
        leaderships.last.map { ElectionWin(node: $0.leader, term: $0.term) }
    }

    /// The leader of a term; nil if it has had none so far.
    func leader(of term: Term) -> NodeID? {
        var offset = leaderships.count
        while offset > 0, leaderships[offset - 1].term >= term {
            offset -= 1
            if leaderships[offset].term == term { return leaderships[offset].leader }
        }
        return nil
    }

    /// Remembers a leader.
    /// - Returns: the node that already led this term, or `leader` if none did.
    mutating func insert(_ leader: NodeID, in term: Term) -> NodeID {
        var offset = leaderships.count
        while offset > 0, leaderships[offset - 1].term >= term {
            if leaderships[offset - 1].term == term { return leaderships[offset - 1].leader }
            offset -= 1
        }
        digests[leader.arrayIndex] &+= Random.mix(UInt64(term))
        // A leader of an old term that wins late moves the few later ones up by one.
        leaderships.append((term, leader))
        var free = leaderships.count - 1
        while free > offset {
            leaderships[free] = leaderships[free - 1]
            free -= 1
        }
        leaderships[offset] = (term, leader)
        return leader
    }
}

/// The state that a pre-vote request must not change.
struct PreVoteGuardedState: Sendable {
    let term: Term
    let vote: NodeID
    let elapsed: Int
    let timeout: Int

    @inline(__always)
    init(_ raft: borrowing Raft) {
        term = raft.term
        vote = raft.vote
        elapsed = raft.electionElapsed
        timeout = raft.electionTimeout
    }
}

extension SafetyChecker {
    // MARK: Terms and votes

    /// Checks that a node which has just handled a pre-vote request is unchanged.
    func checkPreVote(
        by candidate: NodeID, _ server: Int, _ before: PreVoteGuardedState, _ raft: borrowing Raft
    ) -> Violation? {
        let breach: TermBreach
        if raft.term != before.term {
            breach = .preVoteMovedTerm(from: before.term)
        } else if raft.vote != before.vote {
            breach = .preVoteMovedVote(to: raft.vote)
        } else if raft.electionElapsed != before.elapsed || raft.electionTimeout != before.timeout {
            breach = .preVoteMovedTimer
        } else {
            return nil
        }
        return violation(
            .preVoteChangesNothing, server, Position(index: 0, term: raft.term), .term(breach),
            other: candidate)
    }

    /// Records a sent message: its term, and any vote that it grants, count as promises.
    mutating func sent(_ message: borrowing Message, in nodes: [Node]) -> Violation? {
        let server = message.from.arrayIndex
        switch message.kind {
        case .proposal, .preVote, .preVoteResponse, .readIndex: return nil
        // With several writes in progress, a heartbeat response need not wait until its term is on
        // disk: nothing depends on it.
        case .heartbeatResponse where nodes[server].peer.raft.options.writes > 1: return nil
        case .appendResponse, .vote, .heartbeat, .heartbeatResponse, .transferLeader,
            .readIndexResponse:
            return promise(server, term: message.term, vote: .none)
        case .timeoutNow:
            if checksLiveness, nodes[server].peer.raft.transferee == message.to {
                contacts.recordTimeoutNow(message.to, at: server)
            }
            return promise(server, term: message.term, vote: .none)
                ?? checkTimeoutNow(message, in: nodes)
        case .append, .snapshot:
            return promise(server, term: message.term, vote: .none)
                ?? checkSending(message, in: nodes)
        case .voteResponse:
            if !message.reject { cast(message, in: nodes) }
            let vote = message.reject ? .none : message.to
            return promise(server, term: message.term, vote: vote)
        }
    }

    /// Checks I2, and the part of I3 that must survive a crash, against what is on disk.
    mutating func checkPromises(
        _ server: Int, _ disk: DurableNodeState, from old: DurableNodeState
    ) -> Violation? {
        if disk.term < old.term {
            return violation(
                .monotonic, server, Position(index: 0, term: disk.term),
                .term(.wentBack(from: old.term, to: disk.term, isOnDisk: true)))
        }
        return promise(server, term: disk.term, vote: disk.vote)
    }

    /// Records a promise. A vote counts once on disk or sent; repeating the same vote is allowed.
    private mutating func promise(_ server: Int, term: Term, vote: NodeID) -> Violation? {
        let known = promises[server]
        if term > known.term {
            promises[server] = Promise(term: term, vote: vote)
        } else if term == known.term, vote != .none, vote != known.vote {
            guard known.vote == .none else {
                return votedTwice(server, for: vote, in: term, before: known.vote)
            }
            promises[server].vote = vote
        } else {
            return nil
        }
        guard vote != .none else { return nil }
        if wipedMembers.contains(NodeID(server + 1)),
            let former = votes[server].first(where: { $0.term == term && $0.vote != vote })
        {
            return votedTwice(server, for: vote, in: term, before: former.vote)
        }
        votes[server].append(Promise(term: term, vote: vote))
        return nil
    }

    private func votedTwice(
        _ server: Int, for vote: NodeID, in term: Term, before: NodeID
    ) -> Violation? {
        violation(
            .voteOnce, server, Position(index: 0, term: term), .term(.votedTwice(for: vote)),
            other: before)
    }

    /// I1: no other node has led the term of a new leader.
    mutating func checkOneLeader(_ server: Int) -> Violation? {
        let id = NodeID(server + 1)
        let term = states[server].term
        let leader = leaders.insert(id, in: term)
        guard leader != id else { return nil }
        return violation(
            .electionSafety, server, Position(index: 0, term: term), .term(.secondLeader),
            other: leader)
    }

    // MARK: Leader Completeness

    /// I9: a new leader holds every entry that was committed in an earlier term.
    func checkComplete(_ server: Int, in nodes: [Node]) -> Violation? {
        let end = ledger.lastIndex(committedBefore: states[server].term)
        guard !holds(nodes[server].peer.raft.log.entries, through: end) else { return nil }
        return leadsWithout(end, server, in: nodes)
    }

    private func leadsWithout(_ index: LogIndex, _ server: Int, in nodes: [Node]) -> Violation? {
        let own = nodes[server].peer.raft.log.entries.clampedPosition(atOrBefore: index)
        return violation(
            .leaderCompleteness, server, ledger.position(at: index),
            .commit(.missingAtLeader(own: own, term: states[server].term)))
    }

    /// I9 for nodes that already lead a later term than the one in which an entry was committed.
    func checkLeadersHold(in nodes: [Node]) -> Violation? {
        let term = ledger.lastCommittedIn
        for server in states.indices
        where states[server].isLeading && states[server].term > term {
            guard holds(nodes[server].peer.raft.log.entries, through: ledger.lastIndex) else {
                return leadsWithout(ledger.lastIndex, server, in: nodes)
            }
        }
        return nil
    }

    /// I15: any node that could win an election, if all nodes restarted from their disks now, holds
    /// the whole committed log. This detects a coming loss of entries before the election.
    func checkElectable(in nodes: [Node]) -> Violation? {
        let (end, digest) = (ledger.lastIndex, ledger.lastDigest)
        for server in nodes.indices {
            let disk = states[server].disk
            if disk.last.index == end, disk.digest == digest { continue }
            // The node would apply everything that it knows to be committed before it campaigns.
            let commit = nodes[server].peer.disk.raft.durable.local.hardState.commit
            let configuration = membership.configuration(at: max(disk.applied.index, commit))
            let voters = configuration.electors
            guard voters.contains(NodeID(server + 1)) else { continue }
            let last = disk.last
            guard
                last.index < end
                    || nodes[server].peer.disk.raft.durable.entries.digest(at: end) != digest
            else { continue }
            var supporters = NodeSet()
            for voter in voters
            where last.isUpToDate(with: states[voter.arrayIndex].disk.last)
                && configuration.version >= firstEpochs[voter.arrayIndex]
            {
                supporters.insert(voter)
            }
            if Quorum(of: configuration).isReached(by: supporters) {
                return violation(
                    .electableIsComplete, server, ledger.position(at: end),
                    .commit(.missingAtElectable(voters: supporters)))
            }
        }
        return nil
    }

    /// Whether a log holds the committed log up to `end`; what it compacted was compared before.
    private func holds(_ log: borrowing EntryLog, through end: LogIndex) -> Bool {
        guard end > log.base.index else { return true }
        guard end <= log.last.index else { return false }
        return log.digest(at: end) == ledger.digest(at: end)
    }
}
