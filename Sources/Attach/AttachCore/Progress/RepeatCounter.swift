import RaftCore

/// Counts how often the same request arrives while no time passes and both nodes are in the same
/// states as before. An exchange that does this again and again is going in circles.
struct RepeatCounter {
    private struct Arrival: Hashable {
        let from: NodeID
        var message: NodeMessage
        let sender, receiver: ReportedState?
    }

    private var counts: [Arrival: Int] = [:]

    /// Requests that take turns share the deliveries of one tick, so each arrives less often.
    private static let turnsInCycle = 8

    /// Whether several requests on one link keep taking turns.
    var isAlternating: Bool {
        let links: [[NodeID]] = counts.filter { $0.value >= Self.turnsInCycle }.keys.map {
            [$0.from, $0.message.to]
        }
        return Set(links).count < links.count
    }

    /// - Returns: how often it has arrived like this, including now.
    mutating func add(_ flight: MessageInFlight, in cluster: borrowing AttachedCluster) -> Int {
        var arrival = Arrival(
            from: flight.from, message: flight.message, sender: cluster[flight.from].state,
            receiver: cluster[flight.to].state)
        arrival.message.call = nil
        // Some calls carry a serial number or the time, for the log.
        if flight.message.call != nil, flight.message.kind == .append,
            flight.message.index != nil
        {
            arrival.message.data = []
        }
        let count = counts[arrival, default: 0] + 1
        counts[arrival] = count
        return count
    }
}
