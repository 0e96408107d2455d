import RaftCore

/// What a look ahead must know before it may call a cluster idle.
extension Simulation {
    /// The time by which every timer, message and write that is under way has had its turn.
    package var lastScheduledTime: VirtualTime { max(now, queue.lastTime ?? now) }

    /// Whether bad luck can make a follower time out, however long all has gone well.
    package var mayTimeOutByChance: Bool {
        // With manual timeouts, only a leader's quorum check is left to fail.
        guard options.timeouts == .auto || options.checkquorum else { return false }
        return hasUnreliableLink || nodes.contains { $0.clockRate != Node.trueClock }
    }

    private var hasUnreliableLink: Bool {
        let slack = options.tick * (options.election - options.heartbeat)
        let all = NodeSet(first: nodes.count)
        return all.contains { from in
            all.subtracting([from]).contains { to in
                let faults = network[from, to].faults
                let latency = faults.latency ?? options.latency
                return faults.loss ?? options.loss > 0 || faults.corrupt ?? options.corrupt > 0
                    || latency.high.microseconds - latency.low.microseconds >= slack.microseconds
            }
        }
    }
}
