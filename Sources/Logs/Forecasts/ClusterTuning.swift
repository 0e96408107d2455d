import RaftSim

/// The settings of a real cluster that decide how it copes with outages. The defaults
/// match etcd 3.5.
package struct ClusterTuning: Hashable, Sendable {
    package var heartbeat = Duration.milliseconds(100)
    package var election = Duration.seconds(1)
    package var preVote = true
    package var checkQuorum = true
    package var voters = 3
    package var learners = 0
    /// The maximum one-way delay of a message. The minimum is half of it.
    package var latency = Duration.milliseconds(1)

    /// Why the settings cannot be used together.
    package enum Conflict: Error, Hashable, Sendable {
        case timeouts(heartbeat: Duration, election: Duration)
        case slowLinks(latency: Duration, election: Duration)
        /// An outage affects a voter that the cluster does not have.
        case fewVoters(needed: Int)
    }

    /// The allowed length of an election timeout, in heartbeats. With fewer, no leader lasts; more
    /// would take too long to simulate.
    static let heartbeatsInTimeout: ClosedRange<Int> = 2...500
    /// How many messages, one after the other, must fit into an election timeout.
    static let tripsInTimeout = 4

    package init() {}

    func check() throws(Conflict) {
        guard
            ClusterTuning.heartbeatsInTimeout.contains(
                Int(election.microseconds / heartbeat.microseconds))
        else { throw .timeouts(heartbeat: heartbeat, election: election) }
        guard latency * ClusterTuning.tripsInTimeout <= election else {
            throw .slowLinks(latency: latency, election: election)
        }
    }

    /// The setup for a simulation. Voters are numbered first, then learners.
    func setup(seed: UInt64) -> ClusterSetup {
        var options = Options.ofNewSession
        // etcd counts time in whole heartbeats.
        (options.heartbeat, options.tick) = (1, heartbeat)
        options.election = Int(election.microseconds / options.tick.microseconds)
        options.latency = DurationRange(low: .microseconds(latency.microseconds / 2), high: latency)
        (options.prevote, options.checkquorum) = (preVote, checkQuorum)
        options.gcTick = .zero
        let voting = NodeSet(first: voters)
        let members = Configuration(
            voters: voting, learners: NodeSet(first: voters + learners).subtracting(voting))
        return ClusterSetup(
            nodeCount: voters + learners, configuration: members, seed: seed, options: options)
    }
}

extension Duration {
    /// Rounds to milliseconds, and clamps to the valid range of a duration.
    init(seconds: Double) {
        let clamped = Swift.min(Swift.max(0, seconds), Duration.max.seconds)
        self = .milliseconds(Int(clamped * 1_000 + 0.5))
    }

    package var seconds: Double { Double(microseconds) / 1_000_000 }
}
