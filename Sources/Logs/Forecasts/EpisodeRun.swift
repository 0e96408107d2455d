import RaftSim
import RaftWorld

/// One simulated run of an episode, with its own random seed.
///
/// The cluster is sampled fifty times per election timeout. It can write while a running leader
/// reaches a majority that is in its term.
package struct EpisodeRun {
    /// An input or an observation, recorded so that the run can be narrated.
    package enum HistoryEntry {
        case input(Input)
        /// The cluster is healthy, and the first outage is about to begin.
        case ready
        case leaves(Outage)
        case returns(Outage)
        case leads(NodeID, Term)
        case stepsDown(NodeID)
        /// A stretch of time that is counted but not simulated, because nothing would change.
        case skipped(Duration)
    }

    /// How often a leader was lost.
    package private(set) var losses = 0
    /// Seconds in which nothing could be written; infinite if writes never resume.
    package private(set) var withoutWrites = 0.0
    package private(set) var history: [(time: VirtualTime, entry: HistoryEntry)] = []
    package private(set) var world: Simulation

    private let tuning: ClusterTuning
    private var away: [Outage] = []
    /// The newest leader, until it is down, steps down or is replaced.
    private var tenure: (node: NodeID, term: Term)?
    private var newestTerm: Term = 0
    private var canWrite = false
    private var writes = 0
    private var unusedTrace: [Event] = []

    /// After this many election timeouts with no outage starting or ending, an isolated node has
    /// passed the others' term, and more time changes nothing.
    private static let settlingTimeouts = 10

    package init(_ episode: FailureEpisode, seed: UInt64) {
        tuning = episode.tuning
        world = Simulation(tuning.setup(seed: seed), recordsEvents: false)
        var random = Random(seed: Random.mix(seed))
        apply(.campaign(NodeID(1)))
        shiftClocks(&random)
        let preparations = history.count
        // The episode starts at a random point between heartbeats and between quorum checks.
        let phase = Duration.milliseconds(
            random.next(below: Int(tuning.election.microseconds / 1_000)))
        world.advance(to: world.now + tuning.election + phase, into: &unusedTrace)
        sample()
        history.removeSubrange(preparations...)
        record(.ready)
        play(episode.outages)
        settle()
    }

    /// Makes each follower's first tick up to twice as long, as real clocks do not tick together.
    /// One follower may then time out while another still trusts the leader and ignores its
    /// request.
    private mutating func shiftClocks(_ random: inout Random) {
        let followers = (1..<tuning.voters).map { NodeID($0 + 1) }
        for node in followers {
            let permille = 1_000_000 / (1_001 + random.next(below: 999))
            apply(.clock(node, rate: Node.trueClock / 1_000 * permille))
        }
        world.advance(to: world.now + tuning.heartbeat * 2, into: &unusedTrace)
        for node in followers { apply(.clock(node, rate: Node.trueClock)) }
    }

    private mutating func play(_ outages: [Outage]) {
        var transitions: [(time: Duration, outage: Outage, isEnd: Bool)] = []
        for outage in outages {
            transitions.append((outage.start, outage, false))
            if let length = outage.length {
                transitions.append((outage.start + length, outage, true))
            }
        }
        var now = Duration.zero
        for transition in transitions.sorted(by: { $0.time < $1.time }) {
            advance(.microseconds(transition.time.microseconds - now.microseconds))
            now = transition.time
            if transition.isEnd { end(transition.outage) } else { begin(transition.outage) }
            sample()
        }
    }

    private mutating func begin(_ outage: Outage) {
        away.append(outage)
        switch outage.kind {
        case .down: apply(.crash(outage.node, keep: nil))
        case .frozen: apply(.freeze(outage.node))
        case .cutOff, .silent: apply(.links(.isolate(outage.node)))
        }
        record(.leaves(outage))
        // A real cluster is never idle: an absent node misses an entry, and cannot win without it.
        guard let leader = tenure?.node, !away.contains(where: { $0.node == leader }) else {
            return
        }
        writes += 1
        apply(.propose(leader, payload: EpisodeRun.payload(writes)))
    }

    private static func payload(_ number: Int) -> [UInt8] {
        KeyValueCommand([.put(key: Array("x".utf8), value: Array(String(number).utf8))]).payload
    }

    private mutating func end(_ outage: Outage) {
        away.removeAll { $0 == outage }
        switch outage.kind {
        case .down:
            apply(.restart(outage.node))
            let ticks = world.options.election - 2
            if ticks > 0 { apply(.tick(outage.node, count: ticks)) }
        case .frozen: apply(.thaw(outage.node))
        case .cutOff, .silent:
            apply(.links(.rejoin(outage.node)))
            for other in away where other.kind.cutsLinks { apply(.links(.isolate(other.node))) }
        }
        record(.returns(outage))
    }

    /// Lets the cluster settle. A returning node deposes the leader within two timeouts, or never.
    private mutating func settle() {
        advance(tuning.election * 3)
        for _ in 0..<5 * EpisodeRun.settlingTimeouts where awaitsLeader { advance(tuning.election) }
        if !canWrite { withoutWrites = .infinity }
    }

    /// Whether an election can still end the time without writes.
    private var awaitsLeader: Bool { !canWrite && 2 * Set(away.map(\.voter)).count < tuning.voters }

    private mutating func advance(_ span: Duration) {
        let start = world.now
        let end = start + span
        let stride = Duration.microseconds(tuning.election.microseconds / 50)
        let calm = start + tuning.election * EpisodeRun.settlingTimeouts
        let limit = start + tuning.election * (5 * EpisodeRun.settlingTimeouts)
        while world.now < min(end, limit), world.now < calm || awaitsLeader {
            let next = min(end, world.now + stride)
            if !canWrite { withoutWrites += (next - world.now).seconds }
            let steps = world.steps
            let isSound = world.advance(to: next, into: &unusedTrace)
            precondition(isSound, "outages alone broke a rule with seed \(world.setup.seed)")
            if world.steps > steps { sample() }
        }
        guard world.now < end else { return }
        if !canWrite { withoutWrites += (end - world.now).seconds }
        record(.skipped(end - world.now))
    }

    private mutating func sample() {
        let leader = world.leader
        let term: Term = leader.map { self.term(of: $0) } ?? 0
        if let old = tenure, old.term != term {
            losses += 1
            tenure = nil
            if term < old.term, world.nodes[old.node.arrayIndex].isUp {
                record(.stepsDown(old.node))
            }
        }
        // A leader may come and go between two samples, but its first entry stays in the log.
        if leader == nil, let written = world.nodes.map(\.peer.raft.log.entries.last.term).max(),
            written > newestTerm
        {
            (losses, newestTerm) = (losses + 1, written)
        }
        if let leader, term > newestTerm {
            (tenure, newestTerm) = ((leader, term), term)
            record(.leads(leader, term))
        }
        canWrite = tenure.map { reachesMajority($0.node, in: $0.term) } ?? false
    }

    private func reachesMajority(_ leader: NodeID, in term: Term) -> Bool {
        if tuning.voters == 1 { return away.allSatisfy { $0.kind.cutsLinks } }
        var present = NodeSet(first: tuning.voters)
        for outage in away { present.remove(outage.node) }
        return present.contains(leader)
            && 2 * present.count { self.term(of: $0) == term } > tuning.voters
    }

    private func term(of node: NodeID) -> Term { world.nodes[node.arrayIndex].peer.raft.term }

    /// Applies an input. A refusal is harmless: a frozen node that crashed needs no thawing.
    private mutating func apply(_ input: Input) {
        if world.apply(input, into: &unusedTrace) == nil { record(.input(input)) }
    }

    private mutating func record(_ entry: HistoryEntry) { history.append((world.now, entry)) }
}

extension Outage { package var node: NodeID { NodeID(voter + 1) } }
