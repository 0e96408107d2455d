import RaftSim

/// The commands that are lost for good because a follower has deleted their entries.
package struct LostCommands: Sendable {
    package let requests: [RequestRecord]
    /// If not, there may be more of them.
    package let isComplete: Bool

    init(_ deletion: Deletion, in event: Event, _ world: Simulation, _ access: SimulatorAccess) {
        // Another node may have had other entries at the same indexes.
        let known = Set(world.entries(deletedIn: event) ?? [deletion.first])
        requests = world.lostRequests(access, where: known.contains)
        let count: Int = deletion.entries.count
        let hasAllRecords: Bool = world.requests.records.count == world.requests.count
        isComplete = requests.count == count || known.count == count && hasAllRecords
    }
}

extension Simulation {
    /// The requests with such an entry that is not committed, and is in no log and no message any
    /// more. A request that its client has sent again does not count.
    func lostRequests(_ access: SimulatorAccess, where matches: (Position) -> Bool)
        -> [RequestRecord]
    {
        requests.records.filter { record in
            guard let entry = record.position, matches(entry), !fate(of: entry).isCommitted
            else { return false }
            let isRetried =
                record.client != nil
                && requests.records.contains {
                    $0.number > record.number && $0.payload == record.payload
                }
            guard !isRetried else { return false }
            return fate(of: entry).isSuperseded && isSafetyGuaranteed
                || !nodes.contains { $0.mayRecover(entry, access) }
                    && !network.flights.contains { $0.message.carries(entry) }
        }
    }
}

extension Node {
    /// Whether an entry is in its log, still on its disk, or in its queue.
    fileprivate func mayRecover(_ entry: Position, _ access: SimulatorAccess) -> Bool {
        NodeState(self).knownLog.matches(entry) || peer(access).disk.log.matches(entry)
            || hasQueued(entry)
    }
}
