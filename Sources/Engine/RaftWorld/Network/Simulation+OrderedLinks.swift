import RaftCore

/// Links that keep their messages in order, like a TCP connection: a message never overtakes an
/// earlier one on the same link. A lost message does not hold up the others.
extension Simulation {
    /// While the clock is stopped, the user chooses the order.
    @inline(__always)
    package func keepsOrder(from: NodeID, to: NodeID) -> Bool {
        isOrdered(from: from, to: to) && !isClockStopped
    }

    @inline(__always)
    private func isOrdered(from: NodeID, to: NodeID) -> Bool {
        network[from, to].faults.ordered ?? options.ordered
    }

    /// The arrival time of a message sent now: `time`, or later if that would break the order.
    @inline(__always)
    func inOrder(_ time: VirtualTime, _ message: borrowing Message) -> VirtualTime {
        let (from, to) = (message.from, message.to)
        guard isOrdered(from: from, to: to) else { return time }
        return max(time, network.lastArrival(from: from, to: to))
    }

    /// Whether the message in a slot has to wait for an earlier one that is held or delayed.
    @inline(__always)
    func hasToWait(slot: Int) -> Bool { blockingSlot(of: slot) != nil }

    /// The slot of the oldest message that has to arrive before the one in this slot.
    @inline(__always)
    private func blockingSlot(of slot: Int) -> Int? {
        guard let own = network.routeOfFlight(in: slot), keepsOrder(from: own.from, to: own.to),
            let oldest = network.oldestSlot(from: own.from, to: own.to),
            let other = network.routeOfFlight(in: oldest)
        else { return nil }
        return other.number < own.number ? oldest : nil
    }

    /// Releases the next message on the link, now that the one it waited for is gone.
    mutating func releaseNext(from: NodeID, to: NodeID) {
        guard keepsOrder(from: from, to: to), let next = network.oldestSlot(from: from, to: to)
        else { return }
        if network.isBehind(slot: next) { release(slot: next) }
    }

    /// Releases all messages that no longer need to wait because their links changed.
    mutating func releaseUnblocked() {
        for slot in network.slotsInOrder where network.isBehind(slot: slot) {
            if !hasToWait(slot: slot) { release(slot: slot) }
        }
    }

    private mutating func release(slot: Int) {
        guard let flight = network.flight(inSlot: slot) else { return }
        reschedule(slot: slot, flight, at: now)
    }

    /// The messages that have to arrive before this one, oldest first.
    package func flights(aheadOf flight: Flight) -> [Flight] {
        let (from, to) = (flight.message.from, flight.message.to)
        guard keepsOrder(from: from, to: to) else { return [] }
        return network.flights.filter {
            $0.message.from == from && $0.message.to == to && $0.number < flight.number
                && !$0.willBeLost
        }
    }

    /// Delivers a message immediately at the user's request. On an ordered link, the earlier
    /// messages are delivered first.
    mutating func deliverInOrder(slot: Int, into trace: inout [Event]) -> InputRefusal? {
        while violation == nil, let earlier = blockingSlot(of: slot),
            let first = network.flight(inSlot: earlier)
        {
            // A frozen node accepts no messages.
            if deliver(first, slot: earlier, into: &trace) == .wrongState { return .wrongState }
        }
        // One of those deliveries may have violated an invariant.
        return violation == nil ? deliverByHand(slot: slot, into: &trace) : nil
    }
}
