import TestSupport
import RaftSim

@testable import RaftCore
@testable import Narrators

/// What each line of a `why not` answer says, checked against the ground truth.
extension GroundTruth {
    func confirms(_ claim: CommitClaim) -> Bool {
        switch claim {
        case .noEntry(let index, let longest):
            return index > longest && all.map { log($0).lastIndex }.max() == longest
        case .holders(let index, let holders):
            return holders == nodes { log($0).lastIndex >= index } && committed[index] == nil
        case .noLeader: return !hasLeader
        case .notAtLeader(let index, let leader, let last):
            return leads(leader) && log(leader).last == last && last.index < index
        case .committed(let entry, let id):
            return isCommitted(entry) && (id == .none || hardState(id).commit < entry.index)
        case .superseded(let entry, let other): return excludes(other.entry, entry)
        case .conflict(let entry, let holders, let leader, let rival):
            return holders == nodes { log($0).matches(entry) } && !isCommitted(entry)
                && leader == currentLeader && has(leader, rival) && rival.term != entry.term
        case .deposed(let id, let term, let successor): return isDeposed(id, term, by: successor)
        case .heirs(let entry, let heirs):
            return isOpen(entry) && heirs.allSatisfy { has($0, entry) }
        case .replacement(let flight, let rival):
            return world.network.flight(flight.number) != nil
                && (flight.message.snapshot != nil
                    || flight.message.entries.contains { $0.position == rival })
        case .copies(let entry, let holders, let quorum):
            return isOpen(entry.position)
                && all.contains {
                    leads($0) && has($0, entry.position) && raft($0).quorum == quorum
                }
                && holders
                    == nodes {
                        quorum.voters.contains($0) && hasOnDisk($0, entry.position)
                            && has($0, entry.position)
                    }
        case .acknowledged(let entry, let leader, let voters):
            return leads(leader) && voters == matched(entry.index, by: leader)
        case .notAdvanced: return false
        case .frozenLeader(let id): return leads(id) && node(id).isFrozen
        case .olderTerm(let entry, let companion):
            return leads(companion.leader, companion.term) && entry.term < companion.term
        case .needsOwnEntry(let id, let term): return leads(id, term) && log(id).last.term < term
        case .needsMajority(let entry, let companion, let quorum):
            return isOpen(entry) && leads(companion.leader, entry.term)
                && quorum == raft(companion.leader).quorum
                && companion.acknowledged == matched(entry.index, by: companion.leader)
        case .voter(let id, let leader, let entry, let blocker):
            return !matched(entry.index, by: leader).contains(id)
                && confirms(blocker, at: id, leader, entry)
        case .staleEntry(let entry, let leader, let other):
            return isDeposed(leader) && has(leader, entry.position)
                && excludes(other.entry, entry.position)
        case .joint(let wait): return confirms(wait)
        case .readNeedsQuorum(let id, let nodes, let quorum):
            return readWaits(at: id, nodes, quorum)
        case .readVoter(let id, let leader, let blocker):
            return raft(leader).reads.waiting.first?.followers.contains(id) == false
                && confirms(blocker, at: id, leader, .zero)
        case .readNeedsCommit(let id, let term):
            return leads(id, term) && !committed.values.contains { $0.by == term }
        case .neverTold(let id, let nodes):
            return leads(id) && world.options.rules == .etcd
                && nodes.allSatisfy { raft($0).term > raft(id).term }
        case .readNeedsApply(let id, let index): return node(id).peer.machine.position.index < index
        case .readUnanswered(let id):
            return world.reads.last?.node == id && world.reads.last?.index == nil
                && !all.contains { leads($0) && !raft($0).reads.waiting.isEmpty }
        }
    }

    private func confirms(
        _ blocker: AcknowledgmentBlocker, at id: NodeID, _ leader: NodeID, _ entry: Position
    ) -> Bool {
        // A later term blocks progress regardless of anything else, so it must be mentioned.
        let isInTerm = isUp(id) && raft(id).term <= raft(leader).term
        switch blocker {
        case .down: return !isUp(id)
        case .laterTerm(let term, let own):
            return isUp(id) && raft(id).term == term && leads(leader, own) && own < term
        case .frozen: return isInTerm && node(id).isFrozen
        case .partitioned: return isInTerm && (isCut(id, leader) || isCut(leader, id))
        case .uncounted: return false
        case .stalled: return isInTerm && node(id).isDiskFull
        case .silent:
            return isInTerm && node(id).isRunning && !isCut(leader, id) && !node(id).lacksRoom
        case .writing(let isFull):
            return isInTerm && has(id, entry) && !hasOnDisk(id, entry)
                && (!isFull || node(id).isDiskFull)
        case .replyCut: return isInTerm && hasOnDisk(id, entry) && isCut(id, leader)
        case .unacknowledged(let reply):
            return hasOnDisk(id, entry) && id != leader
                && reply.map { $0.message.from == id && $0.message.index >= entry.index }
                    ?? isInTerm
        case .lacks(let own, let route):
            guard isInTerm, !has(id, entry), !node(id).lacksRoom,
                own.index == entry.index ? has(id, own) : log(id).last == own
            else { return false }
            let isSent = isInFlight(.append, from: leader, to: id) {
                $0.term == raft(leader).term && $0.entries.contains { $0.position == entry }
            }
            let isUnsent = (node(leader).peer.ready.messages + raft(leader).messages).contains {
                $0.to == id && $0.term == raft(leader).term
                    && $0.entries.contains { $0.position == entry }
            }
            return switch route {
            case .cut: isCut(leader, id)
            case .unsent: isUnsent && !isSent
            case .queued: !node(id).peer.queue.isEmpty
            case .idle: !isSent && !isUnsent
            case .paused: !isSent && !isUnsent && raft(leader).progress(of: id)?.isPaused == true
            case .inFlight(let flight): isSent && flight.message.to == id
            case .snapshot(let place):
                node(leader).peer.outgoing.contains { $0.to == id && $0.position == place }
            }
        }
    }

    func confirms(_ claim: ElectionClaim) -> Bool {
        switch claim {
        case .tooFewRunning(let running, let quorum):
            return running == nodes { node($0).isRunning && quorum.voters.contains($0) }
                && !quorum.isReached(by: running)
        case .noConnectedMajority:
            let running = all.filter { node($0).isRunning }
            return running.allSatisfy { id in
                let reached = running.filter { !isCut(id, $0) && !isCut($0, id) }
                return !world.quorum(of: id).isReached(by: NodeSet(reached))
            }
        case .nobodyElectable: return nobodyIsElectable
        case .noCandidate:
            return all.allSatisfy { !node($0).isRunning || role($0) == .follower || isDeposed($0) }
        case .outsiders(let nodes):
            return nodes.allSatisfy {
                role($0) != .follower && !world.clusterQuorum.voters.contains($0)
            }
        case .lostTerm(let term, let votes, _): return leaders[term] == nil && confirms(votes, term)
        case .canWin(let campaign):
            return confirms(campaign) && campaign.quorum.isReached(by: possibleVotes(campaign))
        case .cannotWin(let campaign, let votes):
            return confirms(campaign) && confirms(votes, campaign.term)
        case .rivals(let rivals, let winners):
            return Set(rivals.map(\.term)).count == 1
                && rivals.allSatisfy {
                    confirms($0)
                        && (winners?.contains($0.node) == false
                            || $0.quorum.isReached(by: possibleVotes($0)))
                }
        case .preCandidates(let campaigns): return campaigns.allSatisfy(confirms)
        case .node(let id, let standing): return confirms(standing, of: id)
        case .stopped(let id, let isFrozen): return isFrozen ? node(id).isFrozen : !isUp(id)
        case .leads(let id, let term, let later):
            let members = raft(id).configuration.members
            return leads(id, term) && !isDeposed(id)
                && later == nodes { isUp($0) && members.contains($0) && raft($0).term > term }
        case .follows(let id, let leader, let term, let contact):
            return leads(leader, term) && raft(id).term == term
                && isCut(leader, id) == (contact == .cut)
                && (contact == .cut || node(leader).isFrozen == (contact == .frozen))
        case .timer(let id, let left): return world.timer(of: id)?.left == left
        case .cannotCampaign(let id, _):
            var (copy, trace) = (world, [Event]())
            _ = copy.apply(.campaign(id), into: &trace)
            return trace.contains {
                if case .fact(.election(.campaignRefused)) = $0.kind { true } else { false }
            }
        case .openVotes(let id, let open, let quorum):
            return quorum == raft(id).quorum && open.isDisjoint(raft(id).denials)
                && (role(id) != .follower || open.allSatisfy { mayVote($0, for: id) })
        case .obstacle(let candidate, let obstacle): return confirms(obstacle, to: candidate)
        case .deposed(let id, let term, let successor): return isDeposed(id, term, by: successor)
        case .winsTrial(let id, let term): return afterCampaign(of: id).leads(id, term)
        case .failsTrial(let id, _): return !afterCampaign(of: id).leads(id)
        case .logSupport(let id, let voters, let quorum):
            let lasts: [(Term, LogIndex)] = world.nodes.map { NodeState($0).knownLog.last }.map {
                ($0.term, $0.index)
            }
            return voters
                == nodes {
                    quorum.voters.contains($0) && lasts[$0.arrayIndex] <= lasts[id.arrayIndex]
                }
        case .notResent: return world.options.rules == .paper && !world.options.resend
        }
    }

    /// Holds the election, until the candidate wins, gives up or times out.
    private func afterCampaign(of id: NodeID) -> GroundTruth {
        var future = GroundTruth(world)
        future.apply(.campaign(id))
        while future.role(id) == .candidate || future.role(id) == .preCandidate {
            let first = future.events.endIndex
            guard future.step() else { break }
            if future.events[first...].contains(where: {
                $0.node == id && $0.kind.isElectionTimeout
            }) {
                break
            }
        }
        return future
    }

    private func mayVote(_ voter: NodeID, for id: NodeID) -> Bool {
        guard node(voter).isRunning else { return false }
        // The voter's log may change before the request arrives.
        return log(id).last.isUpToDate(with: log(voter).last)
            || afterCampaign(of: id).raft(voter).vote == id
    }

    private func confirms(_ votes: [ElectionClaim.Vote], _ term: Term) -> Bool {
        votes.allSatisfy {
            hardState($0.voter).term == term && hardState($0.voter).vote == $0.candidate
        }
    }

    /// The voters that have not turned to another candidate or term, or have granted their vote.
    private func possibleVotes(_ campaign: CampaignProgress) -> NodeSet {
        campaign.grants.union(
            nodes { voter in
                let state = hardState(voter)
                return state.term < campaign.term
                    || state.term == campaign.term && [.none, campaign.node].contains(state.vote)
                    || events.reversed().contains { event in
                        guard
                            case .fact(.election(.voteGranted(_, _, let term, let node, false))) =
                                event.kind
                        else { return false }
                        return event.node == voter && term == campaign.term && node == campaign.node
                    }
            })
    }

    private func confirms(_ standing: ElectionClaim.Standing, of id: NodeID) -> Bool {
        switch standing {
        case .down: !isUp(id)
        case .frozen: node(id).isFrozen
        case .notVoter: !raft(id).quorum.voters.contains(id)
        case .leads(let term): leads(id, term) && !isDeposed(id)
        case .deposed(let term): leads(id, term) && isDeposed(id)
        case .follows(let term, let left):
            role(id) == .follower && raft(id).term == term && world.timer(of: id)?.left == left
        case .followsWithQueuedTicks(let term):
            role(id) == .follower && raft(id).term == term && node(id).peer.phase != .idle
        case .campaigns(let campaign, let obstacles):
            confirms(campaign) && obstacles.allSatisfy { confirms($0, to: id) }
        case .hopeless(let obstacles):
            nobodyIsElectable && obstacles.allSatisfy { confirms($0, to: id) }
        }
    }

    private func confirms(_ obstacle: ElectionClaim.Obstacle, to id: NodeID) -> Bool {
        let (voter, state) = (obstacle.voter, hardState(obstacle.voter))
        let term = raft(id).term + (role(id) == .candidate ? 0 : 1)
        func wasLost(_ number: Int, _ kind: MessageKind, _ from: NodeID, _ to: NodeID) -> Bool {
            events.reversed().contains {
                if case .network(.lost(number, kind, from, to, _)) = $0.kind { true } else { false }
            }
        }
        guard !raft(id).grants.contains(voter) else { return false }
        return switch obstacle.reason {
        case .down: !isUp(voter)
        case .frozen: node(voter).isFrozen
        case .requestCut: isCut(id, voter)
        case .replyCut: isCut(voter, id)
        case .knowsRemoval: knowsRemoval(of: id, voter)
        case .destroyed: node(voter).peer.isDestroyed
        case .refused: hasDenied(voter, id, in: term)
        case .earlierRejection: role(id) == .preCandidate && raft(id).refusals.contains(voter)
        case .diskFull: node(voter).isDiskFull
        case .stickyLeader: leads(voter) && world.options.sticky
        case .moreUpToDate(let theirs, let own):
            log(voter).last == theirs && log(id).last == own
                && (theirs.term, theirs.index) > (own.term, own.index)
        case .laterTerm(let theirs, let asked):
            state.term == theirs && asked == term && term < theirs
        case .votedFor(let other): state.term == term && state.vote == other && other != id
        case .followsLeader(let leader, let own): state.term == own && leaders[own] == leader
        case .lease(let leader, let ticks):
            raft(voter).leader == leader && ticks > 0
                && (world.options.checkquorum || world.options.sticky)
        case .ignoredRequest: state.term != term || state.vote != id
        case .requestLost(let number):
            wasLost(number, .vote, id, voter) && (state.term != term || state.vote != id)
        case .replyLost(let number): wasLost(number, .voteResponse, voter, id)
        case .voteLost:
            !isInFlight(.voteResponse, from: voter, to: id) { $0.term == term && !$0.reject }
                && !isInFlight(.vote, from: id, to: voter) { $0.term == term }
        }
    }
}

extension NodeSet {
    fileprivate func isDisjoint(_ other: NodeSet) -> Bool { intersection(other).isEmpty }
}
