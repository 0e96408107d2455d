import RaftSim

/// What a headline asserts about a stage of a log repair. Rejections and deletions also happen
/// outside of repairs, so they are topics of their own.
package enum RepairClaim: Sendable {
    /// The probe is in flight.
    /// - Parameter startsAtNextIndex: whether it is known to follow the leader's present nextIndex.
    case probe(RepairProbe, startsAtNextIndex: Bool)
    case appended(NodeID, ClosedRange<LogIndex>, leader: NodeID)

    /// - Returns: nil if the event's stage is over.
    init?(_ event: Event, in world: Simulation) {
        if let append = event.acceptedAppend, append.isMatch {
            let (last, leader) = (append.last, append.leader)
            let isAcknowledged = world.indexes(of: event.node, at: leader)?.match ?? 0 >= last.index
            guard let entries = append.appended, !isAcknowledged || world.now == event.time,
                world.state(of: event.node).isUp,
                world.has(last, at: event.node), world.has(last, at: leader)
            else { return nil }
            self = .appended(event.node, entries, leader: leader)
            return
        }
        guard let probe = world.latestProbe, probe.event == event.number,
            world.network.flight(probe.message) != nil
        else { return nil }
        let next = world.indexes(of: probe.follower, at: probe.leader)?.next
        self = .probe(probe, startsAtNextIndex: next == probe.previous.index + 1)
    }
}
