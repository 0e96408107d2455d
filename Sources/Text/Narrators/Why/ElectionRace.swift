import RaftSim

/// An election timer that has expired, and the rival timers that nothing resets either.
package struct ElectionRace {
    package struct Timer {
        package let node: NodeID
        /// When it expired, or will if nothing resets it.
        package let expiry: VirtualTime
        /// When it started, and its timeout; nil if that is not in the events.
        fileprivate var run: (start: VirtualTime, length: Duration)?
    }

    /// The timer that this race is about, then the others in the order in which they expire.
    package private(set) var timers: [Timer]
    /// The term that ended without a winner just before.
    package private(set) var lostTerm: Term?
    /// The candidates of that term.
    package private(set) var losers: [NodeID] = []

    /// How many events to search backward.
    private static let searchLimit = 8_192

    /// - Parameter world: the world right after the row.
    /// - Returns: nil if the row is not about an election timeout.
    package init?(_ row: EventRow, of events: Window<Event>, in world: Simulation) {
        let timeout = events[row.events.lowerBound]
        guard case .timer(.electionTimedOut(let term)) = timeout.kind,
            events.related(in: row).contains(row.events.lowerBound)
        else { return nil }
        let earlier = events[..<row.events.lowerBound].suffix(Self.searchLimit)
        timers = [Timer(node: timeout.node, expiry: timeout.time)]
        let leaders = world.leaders.filter { world.runningNodes.contains($0.id) }
        // The timers that expired while this one was running, unless for an earlier election.
        var expired: [NodeID: Event] = [:]
        for event in earlier.reversed() {
            if case .timer(.electionTimedOut(term...)) = event.kind,
                event.number > timeout.cause || world.state(of: event.node).role == .candidate
            {
                expired[event.node] = expired[event.node] ?? event
            }
            if case .termLost(term, let tally) = event.kind {
                (lostTerm, losers) = (term, tally.results.map { $0.candidate })
            }
        }
        let rivals = world.quorum(of: timeout.node).voters.intersection(
            world.reachable(from: timeout.node))
        for voter in rivals where voter != timeout.node {
            // The leader keeps resetting the timers of the nodes that hear it.
            let hearsLeader = leaders.contains { leader in
                let isIgnored = leader.isDeposed && leader.term != world.state(of: voter).term
                return !isIgnored && !world.network[leader.id, voter].isCut
            }
            if hearsLeader { continue }
            // A timer is paused while its node waits for a write, so its expiry is unknown.
            let isHeld = world.node(voter)?.isTimerHeld == true
            let timer = isHeld ? nil : world.timer(of: voter)
            let due = timer.flatMap { $0.kind == .election ? world.now + $0.left : nil }
            guard let expiry = expired[voter]?.time ?? due else { continue }
            timers.append(Timer(node: voter, expiry: expiry))
        }
        for index in timers.indices {
            let end = expired[timers[index].node]?.number ?? timeout.number
            timers[index].run = Self.run(of: timers[index].node, before: end, earlier, world)
        }
        timers = [timers[0]] + timers[1...].sorted { ($0.expiry, $0.node) < ($1.expiry, $1.node) }
    }

    private static func run(
        of node: NodeID, before end: Int, _ events: Slice<Window<Event>>, _ world: Simulation
    ) -> (start: VirtualTime, length: Duration)? {
        for event in events.reversed() where event.number < end {
            switch event.kind {
            case .fact(.election(.timerReset(_, let ticks))) where event.node == node:
                return (event.time, world.span(ofTicks: ticks, at: node))
            case .order(.timersAligned(let ticks)):
                return (event.time, world.span(ofTicks: ticks, at: node))
            case .order(.timersSpread): return nil
            case .timer(.electionTimedOut), .order(.frozen), .order(.ticked):
                if event.node == node { return nil }
            default: break
            }
        }
        return nil
    }

    /// The timeouts in the order of `timers`, if all started together and so their lengths decide.
    package var lengths: [Duration]? {
        let runs = timers.compactMap { $0.run }
        guard runs.count == timers.count else { return nil }
        let isComparable = zip(timers, runs).allSatisfy { timer, run in
            run.start == runs[0].start
                && timer.expiry + runs[0].length == timers[0].expiry + run.length
        }
        return isComparable ? runs.map { $0.length } : nil
    }
}
