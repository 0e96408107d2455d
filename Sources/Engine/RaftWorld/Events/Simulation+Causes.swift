import RaftCore
import RaftStore

/// Every event is recorded with its own number and the number of the event that caused it.
extension Simulation {
    /// Records an event.
    /// - Parameter cause: the number of the event that caused it; nil: the event being handled.
    mutating func record(
        _ kind: Event.Kind, at node: NodeID, because cause: Int? = nil, into trace: inout [Event]
    ) {
        eventCount += 1
        if recordsEvents {
            trace.append(
                Event(
                    step: steps, time: now, node: node, kind: kind, number: eventCount,
                    cause: cause ?? self.cause))
        }
        if campaigns.isListening {
            campaigns.note(kind, at: node, number: eventCount, cause: cause ?? self.cause)
        }
        if keepsRecords { noteLastEvent(kind, at: node, in: &trace) }
        if kind.isTrigger { self.cause = eventCount }
    }

    /// Tells a node which event it is handling, so that this becomes the cause of all it does.
    @inline(__always)
    mutating func attend(_ server: Int) {
        nodes[server].peer.attend(to: cause, after: eventCount)
    }

    /// Like `attend`, but for the next event, which is recorded once its outcome is known.
    @inline(__always)
    mutating func attendNext(_ server: Int) { nodes[server].peer.attend(to: eventCount + 1) }

    /// - Parameter cause: the number of the event that schedules it; nil: the event being handled.
    mutating func schedule(
        _ kind: ScheduledEvent.Kind, at time: VirtualTime, because cause: Int? = nil
    ) {
        sequence += 1
        queue.insert(
            ScheduledEvent(
                time: time, sequence: sequence, kind: kind, cause: cause ?? self.cause))
    }

    mutating func drainFacts(of server: Int, into trace: inout [Event]) {
        if keepsRecords, !nodes[server].peer.raft.facts.isEmpty {
            let id = nodes[server].id
            let step = steps
            let time = now
            let first = trace.endIndex
            var concernsVotes = false
            var concernsStages = false
            nodes[server].peer.drainFacts { fact, number, cause in
                if fact.concernsVotes { concernsVotes = true }
                if fact.mayBeStage { concernsStages = true }
                trace.append(
                    Event(
                        step: step, time: time, node: id, kind: .fact(fact), number: number,
                        cause: cause))
            }
            if concernsVotes { for event in trace[first...] { noteCampaign(event) } }
            if concernsStages { noteStages(in: &trace, from: first) }
            if !stages.unawaited.requestOfEvent.isEmpty {
                noteProposalDecisions(in: &trace, from: first)
            }
            if !recordsEvents { trace.removeLast(trace.endIndex - first) }
        }
        // Facts use up event numbers even if events are not recorded.
        eventCount = max(eventCount, nodes[server].peer.raft.causes.last)
    }

    /// Records that a node's timer fires, and makes that the event the node is handling.
    mutating func recordTimer(of server: Int, after count: Int, into trace: inout [Event]) {
        let isLeader = nodes[server].peer.raft.role == .leader
        let causes = nodes[server].peer.raft.causes
        record(
            nodes[server].peer.raft.timerKind(after: count), at: nodes[server].id,
            because: isLeader ? causes.role : causes.timer, into: &trace)
        attend(server)
    }

    /// Sets the cause of a failed quorum check to the event that silenced the followers. Like some
    /// other methods, it is mutating only to avoid copying the world.
    mutating func blameSilence(at server: Int, since first: Int, in trace: inout [Event]) {
        for index in first..<trace.endIndex {
            guard case .fact(.election(.quorumChecked(let active, false))) = trace[index].kind
            else { continue }
            let leader = nodes[server].id
            let causes = nodes[server].peer.raft.configuration.electors.subtracting(active)
                .compactMap { $0 == leader ? nil : disconnectionCause(between: leader, and: $0) }
            if let last = causes.max() { trace[index].cause = last }
        }
    }

    /// The number of the event that disconnected two nodes; nil if they are connected.
    private func disconnectionCause(between one: NodeID, and other: NodeID) -> Int? {
        let links = [network[one, other], network[other, one]]
        var ends = links.compactMap { $0.isCut ? $0.cutBy : nil }
        if node(other)?.isRunning == false { ends.append(nodes[other.arrayIndex].stoppedBy) }
        return ends.min()
    }
}

extension Fact {
    @inline(__always)
    fileprivate var concernsVotes: Bool {
        switch self {
        case .election(.timerReset): false
        case .election, .messageIgnored: true
        default: false
        }
    }
}

extension Raft {
    /// The timer that fires after `count` ticks. Inlined, or a `Raft` in an array would be
    /// copied.
    @inline(__always)
    fileprivate func timerKind(after count: Int) -> Event.Kind {
        let (role, term) = (role, term)
        let (elapsed, beat) = (heartbeatElapsed, options.heartbeatTicks)
        let isBeat = elapsed + count >= beat
        let isTimeout = electionElapsed + count >= electionTimeout && !options.holdsElectionTimer
        if role != .leader {
            return .timer(isTimeout ? .electionTimedOut(term: term) : .resendDue(term: term))
        }
        return isBeat ? .timer(.heartbeatDue(term: term)) : .timer(.quorumCheckDue(term: term))
    }
}
