import Localization
import RaftSim

/// Settings under which even the best placed candidate needs about an election timeout, or more,
/// to collect its votes. §5.6 requires far less.
package struct SlowVotes: Hashable, Sendable {
    /// The average time in the network, and in disk writes, of the vote that makes a majority.
    package let network: Duration
    package let disk: Duration
    package let timeouts: DurationRange

    /// - Returns: nil if votes are faster, or if no timer of known length starts an election.
    package init?(in world: Simulation) {
        let hasTrueClocks: Bool = world.nodes.allSatisfy { $0.clockRate == Node.trueClock }
        guard !world.isObserved, !world.electsOnlyByHand, hasTrueClocks else { return nil }
        let shortest: Duration = world.options.tick * world.options.election
        var best: Delay?
        for candidate in world.runningNodes.intersection(world.clusterQuorum.voters) {
            guard let delay = world.delayOfMajority(for: candidate) else { continue }
            guard delay.total >= shortest else { return nil }
            if let best, best.total < delay.total { continue }
            best = delay
        }
        guard let best else { return nil }
        network = best.network
        disk = best.disk
        timeouts = DurationRange(low: shortest, high: shortest * 2)
    }

    /// For the second line of a headline.
    func remark(_ l10n: Localizer) -> String {
        l10n.say("slow.remark", "span" => span, "low" => timeouts.low, "high" => timeouts.high)
    }

    package func explanation(_ l10n: Localizer) -> String {
        l10n.say(
            disk > network ? "slow.disks" : "slow.network",
            "span" => span, "low" => timeouts.low, "high" => timeouts.high)
    }

    private var span: Duration { (network + disk).roundedDown }
}

private struct Delay {
    let network: Duration
    let disk: Duration

    var total: Duration { network + disk }
}

extension Simulation {
    /// Nil if the candidate can't reach a majority.
    fileprivate func delayOfMajority(for candidate: NodeID) -> Delay? {
        func write(at id: NodeID) -> Duration {
            (nodes[id.arrayIndex].diskFaults.latency ?? options.disk).middle
        }
        func trip(_ from: NodeID, _ to: NodeID) -> Duration {
            (network[from, to].faults.latency ?? options.latency).middle
        }
        // Only an asynchronous node sends its requests while it writes its own vote.
        let ownWrite: Duration = options.async ? .zero : write(at: candidate)
        let delays: [(voter: NodeID, delay: Delay)] = reachable(from: candidate).map { voter in
            if voter == candidate { return (voter, Delay(network: .zero, disk: .zero)) }
            let roundTrip: Duration = trip(candidate, voter) + trip(voter, candidate)
            return (voter, Delay(network: roundTrip, disk: ownWrite + write(at: voter)))
        }
        let majority: Quorum = quorum(of: candidate)
        var voters = NodeSet()
        for (voter, delay) in delays.sorted(by: { $0.delay.total < $1.delay.total }) {
            voters.insert(voter)
            if majority.isReached(by: voters) { return delay }
        }
        return nil
    }
}

extension DurationRange {
    fileprivate var middle: Duration {
        Duration(microseconds: (low.microseconds + high.microseconds) / 2)
    }
}
