import RaftCore
import RaftStore

/// A term that has candidates but no winner yet.
struct OpenElection: Sendable {
    let term: Term
    /// Whether it is certain that the term had no candidates before these.
    let isComplete: Bool
    /// The votes that reached each candidate.
    var votes: [(candidate: NodeID, from: NodeSet)] = []
    /// Whether the split vote was reported.
    var isReported = false
}

/// The expected outcome of a candidate's vote request to one node.
public enum VoteProspect: Hashable, Sendable {
    case given, refused
    /// The request or its reply is still in flight.
    case underWay
    /// The vote will never arrive: a message was lost, or the voter is down.
    case lost
}

extension Simulation {
    // MARK: Split votes

    /// Records that a node is campaigning, or has won its election.
    mutating func recordElection(_ server: Int) {
        let term = nodes[server].peer.raft.term
        switch nodes[server].peer.raft.role {
        case .leader: openElections.removeAll { $0.term == term }
        case .candidate:
            let id = NodeID(server + 1)
            let grants = nodes[server].peer.raft.grants
            guard let election = openElections.firstIndex(where: { $0.term == term }) else {
                guard term != lostTerm, checker.leaders.leader(of: term) == nil else { return }
                return openElections.append(
                    OpenElection(term: term, isComplete: term > closedTerm, votes: [(id, grants)]))
            }
            if let known = openElections[election].votes.firstIndex(where: { $0.candidate == id }) {
                openElections[election].votes[known].from = grants
            } else {
                openElections[election].votes.append((id, grants))
            }
        case .follower, .preCandidate: break
        }
    }

    /// Reports a split vote as soon as no candidate can win the term any more.
    mutating func reportSplitVotes(into trace: inout [Event]) {
        for offset in openElections.indices {
            let election = openElections[offset]
            guard !election.isReported, election.votes.count > 1, isLost(election.term) else {
                continue
            }
            openElections[offset].isReported = true
            lostTerm = election.term
            var tally = VoteTally(
                election.votes.map { candidate, from in
                    let cast = from.union(votersOf(candidate, in: election.term))
                    // If a majority has voted for a loser, some of the votes will never count.
                    return (
                        candidate,
                        quorum(of: candidate).isReached(by: cast) ? from.count : cast.count
                    )
                })
            tally.isFinal = isSafetyGuaranteed
            tally.isComplete = election.isComplete
            let voters: NodeSet = election.votes.reduce([]) {
                $0.union($1.from).union(votersOf($1.candidate, in: election.term))
            }
            let cast = tally.results.map { $0.votes }.reduce(0, +)
            let majority: Quorum = quorum(of: election.votes[0].candidate)
            let hasLostMajority: Bool = election.votes.contains { candidate, from in
                majority.isReached(by: from.union(votersOf(candidate, in: election.term)))
            }
            tally.isSplit =
                majority.isReached(by: voters) && cast >= majority.needed && !hasLostMajority
            tally.hasLostMajority = hasLostMajority
            record(.termLost(election.term, tally), at: .none, into: &trace)
        }
        for offset in openElections.indices.reversed() {
            let term = openElections[offset].term
            let isAsking = nodes.indices.contains { isCandidate($0, in: term) }
            guard !isAsking else { continue }
            openElections.remove(at: offset)
            closedTerm = max(closedTerm, term)
        }
    }

    /// The nodes that have voted for a candidate, even if their response has not reached it.
    private func votersOf(_ candidate: NodeID, in term: Term) -> NodeSet {
        var voters = NodeSet()
        for server in nodes.indices {
            let state = hardState(of: server)
            if state.term == term, state.vote == candidate { voters.insert(NodeID(server + 1)) }
        }
        return voters
    }

    private func isCandidate(_ server: Int, in term: Term) -> Bool {
        nodes[server].isUp && nodes[server].peer.raft.role == .candidate
            && nodes[server].peer.raft.term == term
    }

    /// Whether neither a current candidate nor a node that has yet to campaign can win a term.
    private func isLost(_ term: Term) -> Bool {
        let quorum = nodes[bestInformed].peer.raft.quorum
        var free = NodeSet()
        for voter in quorum.voters {
            let state = hardState(of: voter.arrayIndex)
            if state.term < term || (state.term == term && state.vote == .none) {
                free.insert(voter)
            }
        }
        guard !quorum.isReached(by: free) else { return false }
        let inFlight = network.votesInFlight(in: term)
        return !nodes.indices.contains { server in
            isCandidate(server, in: term)
                && quorum.isReached(by: openVotes(of: server, inFlight))
        }
    }

    /// A node's hard state; if the node is down, the one that a restart will find on disk.
    func hardState(of server: Int) -> HardState {
        nodes[server].isUp
            ? nodes[server].peer.raft.hardState
            : nodes[server].peer.disk.raft.durable.local.hardState
    }

    /// The votes that a candidate has, and those that may still reach it.
    private func openVotes(of server: Int, _ inFlight: [NodeSet]) -> NodeSet {
        let raft = nodes[server].peer.raft
        // Its requests leave once its own vote is on disk.
        if isWriting(server) {
            return raft.configuration.electors.subtracting(raft.denials)
        }
        var open = raft.grants.union(inFlight[server])
        for voter in raft.configuration.electors
        where isAnswering(voter.arrayIndex, raft) || raft.willResend && mayStillVote(voter, raft) {
            open.insert(voter)
        }
        return open.subtracting(raft.denials)
    }

    /// Whether a resent request could still get this vote, if only after a restart or a heal.
    private func mayStillVote(_ voter: NodeID, _ candidate: Raft) -> Bool {
        let (id, state) = (candidate.id, hardState(of: voter.arrayIndex))
        return state.term < candidate.term
            || state.term == candidate.term && [.none, id].contains(state.vote)
    }

    /// Whether a node still has this candidate's request in its queue, or has not sent its reply.
    private func isAnswering(_ server: Int, _ candidate: Raft) -> Bool {
        guard nodes[server].isUp, server != candidate.id.arrayIndex else { return false }
        let hasRequest = nodes[server].peer.queue.contains { inbound in
            guard case .message(let message) = inbound else { return false }
            return message.kind == .vote && message.from == candidate.id
        }
        let isVoting =
            isWriting(server) && nodes[server].peer.raft.term == candidate.term
            && nodes[server].peer.raft.vote == candidate.id
        return hasRequest || isVoting
    }

    /// Whether messages may still be waiting for a write. Read field by field to avoid a copy.
    private func isWriting(_ server: Int) -> Bool {
        nodes[server].peer.phase != .idle || !nodes[server].peer.writes.isEmpty
    }

    // MARK: Queries for explanations

    /// Whether any node has ever led this term.
    package func hasHadLeader(_ term: Term) -> Bool { checker.leaders.leader(of: term) != nil }

    /// The highest term that has had a leader.
    package var latestLedTerm: Term? { checker.leaders.latest?.term }

    /// The node that leads a term, or is known to have led it.
    package func winner(of term: Term) -> NodeID? {
        checker.leaders.leader(of: term) ?? leaders.first { $0.term == term }?.id
    }

    /// The expected outcome of a candidate's request to a voter, if no input intervenes.
    public func prospect(of voter: NodeID, for candidate: NodeID) -> VoteProspect {
        let raft = nodes[candidate.arrayIndex].peer.raft
        if raft.grants.contains(voter) { return .given }
        if raft.denials.contains(voter) { return .refused }
        if isGrantInFlight(from: voter, to: raft) { return .underWay }
        guard nodes[voter.arrayIndex].isUp else { return .lost }
        let other = nodes[voter.arrayIndex].peer.raft
        let isGone = other.term == raft.term && other.vote != .none && other.vote != candidate
        if other.term > raft.term || isGone { return .refused }
        let isGiven = other.term == raft.term && other.vote == candidate
        if !isGiven, !raft.log.entries.last.isUpToDate(with: other.log.entries.last) {
            return .refused
        }
        let inFlight = network.votesInFlight(in: raft.term)
        return openVotes(of: candidate.arrayIndex, inFlight).contains(voter) ? .underWay : .lost
    }

    /// Whether a granted vote waits for a write, is in flight or is queued. It counts even if the
    /// voter has moved on to a later term.
    package func isGrantInFlight(from voter: NodeID, to candidate: Raft) -> Bool {
        let peer = nodes[voter.arrayIndex].peer
        var messages = network.flights.map { $0.message } + peer.writes.flatMap { $0.answers }
        if peer.phase != .idle { messages += peer.ready.messages + peer.raft.answers }
        for case .message(let queued) in nodes[candidate.id.arrayIndex].peer.queue {
            messages.append(queued)
        }
        return messages.contains {
            $0.kind == .voteResponse && !$0.reject && $0.term == candidate.term
                && $0.from == voter && $0.to == candidate.id
        }
    }

    /// The members that are in a later term than a leader and will never tell it: under etcd's
    /// rules they ignore its messages, and they would not ask for its vote.
    package func silentPeers(of id: NodeID) -> NodeSet {
        guard follows(.staleLeaderUntold), !options.prevote, !options.raft.protectsLeader,
            let leader = node(id), leader.isUp, leader.peer.raft.role == .leader
        else { return [] }
        let silent = nodes.filter {
            let electors = $0.peer.raft.configuration.electors
            return $0.isUp && $0.peer.raft.term > leader.peer.raft.term
                && !(electors.contains($0.id) && electors.contains(id))
        }
        return leader.peer.raft.configuration.members.intersection(NodeSet(silent.map { $0.id }))
    }

    /// A node that the live nodes would elect if its requests reached them all; nil if no node can
    /// win an election until more nodes are up.
    package var electable: NodeID? {
        let up = nodes.filter { $0.isUp }
        return up.first { candidate in
            let raft = candidate.peer.raft
            let last = raft.log.entries.last
            let supporters = up.filter {
                last.isUpToDate(with: $0.peer.raft.log.entries.last)
                    && hears(candidate.id, at: $0.id)
            }
            return raft.configuration.electors.contains(raft.id)
                && raft.quorum.isReached(by: NodeSet(supporters.map { $0.id }))
        }?.id
    }
}

/// How many votes each candidate of a term got: a trivial value, so that events stay small.
public struct VoteTally: Hashable, Sendable {
    /// How many candidates there were. Only the first eight are stored.
    public var count: Int { Int(candidateCount) }
    private var nodes = SIMD8<UInt8>()
    private var votes = SIMD8<UInt8>()
    private let candidateCount: Int32
    /// Whether the tally proves that nobody can win the term. A faulty node may vote again.
    package internal(set) var isFinal = true
    /// If not, a candidate may be missing that had left the term before these entered it.
    package internal(set) var isComplete = true
    /// Whether the candidates' votes would have been a majority for one of them. If not, the term
    /// is lost for another reason, such as refusals or lost messages.
    package internal(set) var isSplit = true
    /// Whether a majority has voted for a loser. Its number is then only of the votes that arrived.
    package internal(set) var hasLostMajority = false

    /// Sorts the candidates by votes, most first; ties go to the lowest node number.
    public init(_ results: [(candidate: NodeID, votes: Int)]) {
        let sorted = results.sorted { ($1.votes, $0.candidate) < ($0.votes, $1.candidate) }
        candidateCount = Int32(sorted.count)
        for (offset, result) in sorted.prefix(nodes.scalarCount).enumerated() {
            nodes[offset] = result.candidate.rawValue
            votes[offset] = UInt8(result.votes)
        }
    }

    /// The stored candidates with their votes.
    public var results: [(candidate: NodeID, votes: Int)] {
        (0..<min(count, nodes.scalarCount)).map {
            (NodeID(rawValue: nodes[$0]), Int(votes[$0]))
        }
    }
}
