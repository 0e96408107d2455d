import RaftCore

/// The manual pace, at which no message arrives and no timer fires until an input says so.
///
/// `set pace=manual` stops the clock. Messages and timers are still scheduled as usual, but no step
/// is taken, so `set pace=auto` finds them as they were. What a node can do without the network,
/// such as a disk write, ends within the input that has started it.
///
/// `cluster pace=manual` is the harness of etcd's tests instead. It schedules nothing, ignores cut
/// links, and leaves asynchronous writes and snapshots to commands. It lasts until `set` chooses a
/// pace, and `isTimed` is false for that long.
extension Simulation {
    /// Whether the cluster advances by itself now.
    public var pace: Pace { options.pace ?? setup.pace }

    @inline(__always)
    var isClockStopped: Bool { options.pace == .manual }

    /// Ends all writes and tasks, and passes the requests and answers between clients and nodes.
    @inline(never)
    mutating func finishLocalWork(into trace: inout [Event]) {
        while violation == nil {
            // A task on a full disk would be retried forever.
            let fullDisks = NodeSet(nodes.filter { $0.isDiskFull }.map { $0.id })
            guard let next = queue.removeFirst(where: { $0.isLocalWork(unlessAt: fullDisks) })
            else { break }
            if isValid(next) { handle(next, into: &trace) }
        }
        isNextKnown = false
    }

    /// Starts the clocks of a cluster that has had none, and schedules what is under way.
    mutating func beginTiming(into trace: inout [Event]) {
        isTimed = true
        for server in nodes.indices { nodes[server].tickAnchor = lastTick }
        for slot in network.slotsInOrder {
            guard let flight = network.flight(inSlot: slot) else { continue }
            if network[flight.message.from, flight.message.to].isCut {
                loseFlights(in: [slot], into: &trace)
            } else {
                let arrival: VirtualTime = max(flight.arrivesAt, now + draw(options.latency))
                reschedule(slot: slot, flight, at: inOrder(arrival, flight.message))
            }
        }
        for index in clients.indices {
            if clients[index].state != .idle {
                scheduleClient(index, at: now + Client.attemptTimeout)
            } else if clients[index].isWorking {
                scheduleClient(index, at: now)
            }
        }
    }
}

extension ScheduledEvent {
    fileprivate func isLocalWork(unlessAt fullDisks: NodeSet) -> Bool {
        switch kind {
        case .phase, .write, .request, .answer: true
        case .regionTask(let server, _), .deletion(let server, _):
            !fullDisks.contains(NodeID(server + 1))
        case .timer, .flight, .gcTick, .files, .transferWait, .client: false
        }
    }
}
