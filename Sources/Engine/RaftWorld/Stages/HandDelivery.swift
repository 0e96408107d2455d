import RaftCore

/// A message that `deliver` has named, with what its receiver's facts don't tell.
package struct HandDelivery: Sendable {
    package let flight: Flight
    /// The number of the event of its arrival or loss.
    package let arrival: Int
    /// The receiver's vote in the message's term, before the message arrived.
    package let earlierVote: NodeID
    /// Whether the receiver, as a candidate, had the same answer from the sender already.
    package let hadAnswer: Bool
    /// The number of the input's last event; nil while the input is being applied.
    fileprivate var lastEvent: Int?
    fileprivate let time: VirtualTime

    /// Whether the receiver has had the same message before.
    package var isDuplicate: Bool { flight.isRepeat }
}

extension Simulation {
    /// The delivery that the last move has made; nil if that move was anything else.
    package var handDelivery: HandDelivery? {
        guard let last = stages.handDelivery else { return nil }
        return last.lastEvent == eventCount && last.time == now ? last : nil
    }

    mutating func deliverByHand(slot: Int, into trace: inout [Event]) -> InputRefusal? {
        guard let flight = network.flight(inSlot: slot) else { return .noSuchMessage }
        let record: HandDelivery? = keepsRecords ? beginRecord(of: flight) : nil
        let arrival: Int = trace.endIndex
        let refusal: InputRefusal? = deliver(flight, slot: slot, into: &trace)
        guard refusal?.changesNothing != true else { return refusal }
        if arrival < trace.endIndex { trace[arrival].isByHand = true }
        if let record { stages.handDelivery = record }
        // The delivery takes no time, but a request after it is a new one.
        requests.endBurst()
        return refusal
    }

    /// Makes the events so far part of the delivery that is being applied.
    mutating func endHandDelivery() {
        guard stages.handDelivery?.lastEvent == nil else { return }
        let count: Int = eventCount
        stages.handDelivery?.lastEvent = count
    }

    /// Marks the other copies of a message that has arrived.
    @inline(never)
    mutating func noteArrival(ofTwin flight: Flight) {
        for slot in network.slots(ofTwinsOf: flight) {
            network.update(slot: slot) { $0.isRepeat = true }
        }
    }

    private func beginRecord(of flight: Flight) -> HandDelivery {
        let message: Message = flight.message
        let raft: Raft = nodes[message.to.arrayIndex].peer.raft
        let answers: NodeSet = message.reject ? raft.grants.union(raft.denials) : raft.grants
        return HandDelivery(
            flight: flight, arrival: eventCount + 1,
            earlierVote: raft.term == message.term ? raft.vote : .none,
            hadAnswer: answers.contains(message.from), time: now)
    }
}
