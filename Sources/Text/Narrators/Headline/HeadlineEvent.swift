import RaftSim

/// An event that the headline can report, because all that its topic's texts say is still true.
package struct HeadlineEvent: Sendable {
    package let topic: HeadlineTopic
    package let event: Event

    /// The node that it is about: the candidate if the event is a granted vote, otherwise the
    /// event's node.
    package var subject: NodeID {
        guard let answer = event.voteAnswer, answer.verdict == .granted else { return event.node }
        return answer.candidate
    }

    /// Whether the topic's texts describe the present. Nodes are read field by field here, because
    /// this runs for every frame and a copy of a node is large.
    func holds(in world: Simulation, _ access: SimulatorAccess) -> Bool {
        if topic == .stage { return StageClaim(event, in: world) != nil }
        switch event.kind {
        case .network(let change): return holds(change, in: world)
        case .termLost(let term, _):
            // The event assumes that no link is restored before a request is resent.
            let candidates =
                world.contenders
                ?? NodeSet(CampaignProgress.all(.candidate, in: world).map { $0.node })
            let isOpen = candidates.contains { world.campaigns.latest(of: $0)?.term == term }
            return !isOpen && !world.hasHadLeader(term)
                && world.leaders.allSatisfy { $0.term ?? 0 < term }
        case .order(.timersAligned):
            let running = world.nodes.count { world.timer(of: $0.id)?.kind == .election }
            return world.steps == event.step && running == world.nextTimeout?.nodes.count ?? 0
        case .order(.broke(let bug)): return world.nodes.contains { $0.bugs.contains(bug) }
        default: break
        }
        let index = subject.arrayIndex
        guard world.nodes.indices.contains(index) else { return false }
        let role = world.nodes[index].isUp ? world.nodes[index].peer(access).raft.role : nil
        switch topic {
        case .cannotStart, .lacksCommitted, .crashed, .crashedWriting: return role == nil
        case .wiped:
            let state = world.state(of: subject)
            return state.knownLog.isEmpty && state.term ?? 0 <= state.knownLog.base.term
        case .added: return world.state(of: subject).lastIndex == 0
        case .destroyed: return world.nodes[index].peer(access).isDestroyed
        case .frozen: return world.nodes[index].isFrozen
        case .thawed: return world.nodes[index].isRunning
        case .asksFirst: return role == .preCandidate
        case .campaigns: return role == .candidate
        case .handsOver:
            return role == .leader && world.nodes[index].peer(access).raft.transferee != .none
        case .readWaits:
            return role == .leader && !world.nodes[index].peer(access).raft.reads.waiting.isEmpty
        case .pending:
            return role == .leader
                && world.nodes[index].peer(access).raft.log.entries.lastIndex
                    > world.nodes[index].peer(access).raft.log.committed
        default:
            return role != nil && holds(at: world.nodes[index].peer(access).raft, in: world, access)
        }
    }

    private func holds(_ change: NetworkEvent, in world: Simulation) -> Bool {
        let all = NodeSet(first: world.nodes.count)
        func links(of id: NodeID) -> [Bool] {
            all.subtracting([id]).flatMap {
                [world.network[id, $0].isCut, world.network[$0, id].isCut]
            }
        }
        switch change {
        case .partitioned(_, let parts) where parts > 1:
            let sides = Set(all.map { id in NodeSet(all.filter { !world.network[id, $0].isCut }) })
            return sides.count == parts && sides.reduce(0) { $0 + $1.count } == all.count
        case .partitioned, .healed: return !all.contains { links(of: $0).contains(true) }
        case .isolated: return !links(of: event.node).contains(false)
        case .rejoined: return !links(of: event.node).contains(true)
        case .linkChanged(let from, let to, let isCut):
            return world.network[from, to].isCut == isCut
                && [from, to].contains { world.nodes[$0.arrayIndex].isUp }
        case .held(let message): return world.network.flight(message)?.isHeld == true
        default: return true
        }
    }

    /// - Parameter raft: the state of the event's node, which is up.
    private func holds(at raft: Raft, in world: Simulation, _ access: SimulatorAccess) -> Bool {
        if let answer = event.voteAnswer { return holds(answer, at: raft, in: world) }
        if let rejection = event.rejectedAppend { return holds(rejection, at: raft, in: world) }
        if let deletion = event.deletion {
            return world.leads(deletion.leader, in: raft.term)
                && world.lacks(deletion.first, at: raft.id)
        }
        if let commit = event.commitAdvance {
            return world.fate(of: commit.last) == .committed(in: commit.term)
        }
        return switch event.kind {
        case .order(.restarted(let term, _)): raft.term == term
        case .fact(.election(.roleChanged(let change))):
            raft.role == change.to && raft.term == change.term && !world.isDeposed(raft.id)
                && (topic != .followsAnother || world.leads(change.leader, in: change.term))
        case .fact(.election(.campaignRefused(let reason))): raft.campaignRefusal == reason
        case .fact(.leader(.commitHeldBack(let entry, let term, let holders))):
            world.leads(raft.id, in: term) && raft.log.committed < entry.index
                && (world.fate(of: entry) != .undecided
                    || !holders.contains { world.lacks(entry, at: $0) })
        case .fact(.leader(.proposalDropped(let reason, let term))):
            raft.term == term && stillApplies(reason, to: raft)
        case .fact(.membership(.configurationAdopted(_, _, _, _, let version))):
            version == world.newestConfiguration.version
        case .fact(.membership(.changeRefused(_, let reason, let pending, _))):
            (reason != .pending || raft.log.applied < pending)
                && (reason != .joint || raft.configuration.isJoint)
        case .fact(.leadership(.transferRefused(let next, let reason))):
            raft.transferee != next && (reason != .noLeader || raft.leader == .none)
        case .fact(.leadership(.transferEnded(let next, _))):
            raft.role == .leader && raft.transferee != next
        case .fact(.read(.postponed(_, _, let term))):
            world.leads(raft.id, in: term) && !raft.postponedReads.isEmpty
        default: true
        }
    }

    private func stillApplies(_ refusal: ProposalRefusal, to raft: Raft) -> Bool {
        switch refusal {
        case .transferring: raft.transferee != .none
        case .noLeader: raft.leader == .none
        case .campaigning: raft.role == .candidate || raft.role == .preCandidate
        case .notForwarding, .notMember, .empty, .compaction, .removesItself, .otherEpoch: true
        }
    }

    private func holds(_ answer: VoteAnswer, at raft: Raft, in world: Simulation) -> Bool {
        switch answer.verdict {
        case .granted, .refused(.staleTerm): true
        case .ignored: raft.leader == answer.rival
        case .refused(.alreadyVoted): raft.term == answer.term
        case .refused(.knowsLeader): world.leads(answer.rival, in: raft.term)
        case .refused(.logBehind):
            raft.log.entries.last == answer.voterLast
                && world.state(of: answer.candidate).last == answer.candidateLast
        }
    }

    private func holds(_ rejection: RejectedAppend, at raft: Raft, in world: Simulation) -> Bool {
        let previous: Position = rejection.previous
        return world.leads(rejection.leader, in: raft.term) && world.lacks(previous, at: raft.id)
            && raft.log.entries.lastIndex == rejection.ownLastIndex
            && raft.log.entries.term(at: previous.index) ?? 0 == rejection.ownTerm ?? 0
            // A node rejects each empty AppendEntries until its snapshot has arrived.
            && (event.milestone != nil || !world.awaitsSnapshot(raft.id))
    }
}

extension HeadlineEvent {
    /// - Returns: nil if no topic's texts would tell this very event.
    init?(about subject: Event, in world: Simulation, _ events: Window<Event>) {
        guard let topic = subject.news.topic, subject.milestone != .voteLost else { return nil }
        // A node that works through its queue may commit several times in one step.
        let sameMove = events.reversed().drop { $0.number >= subject.number }.prefix {
            $0.step == subject.step && !$0.news.beginsMove
        }
        var merged: Event = subject
        for earlier in sameMove { merged.kind = earlier.merged(with: merged)?.kind ?? merged.kind }
        self.init(topic: topic, event: merged)
        // A vote that can no longer count would be told as the state of the campaign.
        if subject.milestone == .voteGranted, VoteClaim(self, in: world) == nil { return nil }
    }

    /// How many events to search backward.
    static let searchLimit = 512

    /// The news of the last stop, if it still holds. It lasts for two heartbeat intervals at most.
    static func lastStop(in events: Window<Event>, _ world: Simulation, _ access: SimulatorAccess)
        -> HeadlineEvent?
    {
        let span: Duration = world.options.tick * (2 * world.options.heartbeat)
        let oldest: Int = max(events.startIndex, events.endIndex - Self.searchLimit)
        var end: Int = events.endIndex
        for start in (oldest..<end).reversed() {
            guard world.now - events[start].time <= span else { break }
            let beginsMove: Bool =
                start == oldest || events[start].step != events[start - 1].step
                || events[start].news.beginsMove
            guard beginsMove else { continue }
            defer { end = start }
            guard let subject = MoveNews(in: Array(events[start..<end])).subject() else { continue }
            guard !events[end...].contains(where: { $0.outdates(subject) }) else { return nil }
            let news = HeadlineEvent(about: subject, in: world, events)
            return news?.holds(in: world, access) == true ? news : nil
        }
        return nil
    }

    /// A restart with an empty disk is told as the loss of that disk.
    func wipe(in events: Window<Event>) -> HeadlineEvent? {
        guard topic == .restarted else { return nil }
        let wipe: Event? = events.reversed().prefix { $0.time == event.time }.first {
            $0.node == event.node && $0.kind == .cluster(.wiped)
        }
        return wipe.map { HeadlineEvent(topic: .wiped, event: $0) }
    }
}

extension Event {
    /// Whether this is a later vote or commit that History lists, but that `s` passes.
    fileprivate func outdates(_ earlier: Event) -> Bool {
        guard isMinor, level == .story else { return false }
        return voteAnswer != nil && earlier.voteAnswer != nil
            || commitAdvance != nil && earlier.commitAdvance != nil
    }

    /// Merges this commit with a later one by the same node at the same moment.
    /// - Returns: nil for any other two events.
    fileprivate func merged(with later: Event) -> Event? {
        guard node == later.node, let first = commitAdvance, let last = later.commitAdvance else {
            return nil
        }
        let both = LeaderFact.commitAdvanced(
            from: first.oldIndex, to: last.last, term: last.term, holders: last.holders)
        var event = self
        event.kind = .fact(.leader(both))
        return event
    }
}

extension Simulation {
    fileprivate func awaitsSnapshot(_ id: NodeID) -> Bool {
        snapshotAttempts.contains { $0.attempt.receiver == id && !$0.attempt.isOver }
    }

    func leads(_ id: NodeID, in term: Term) -> Bool {
        leaders.contains { $0.id == id && $0.term == term }
    }
}
