import RaftSim
import RaftWorld

/// Crashes every node at every write of a scenario, in every way that a write can be interrupted,
/// and checks that the cluster recovers.
///
/// The scenario is run once. Whenever a node has an unsynced batch, the world is copied for each
/// state in which a crash can leave the write: nothing on disk, torn in the middle, or some or all
/// of its batches on disk. Each copy crashes the node, restarts it a little later, runs the rest of
/// the scenario and must converge.
package struct CrashSweep: Sendable {
    /// Every way to crash, in the order of the scenario.
    package let points: [Point]
    /// How many batches were written in the scenario.
    package let operations: Int
    private let journal: [JournalEntry]

    /// One crash to try.
    package struct Point: Sendable {
        package let node: NodeID
        package let step: Int
        package let time: VirtualTime
        /// How many unsynced batches of each store survive.
        package let keep: Int
        package let isTorn: Bool
        /// What the ready loop of the node was doing.
        package let phase: ReadyPhase
        let world: Simulation
        let nextInput: Int
        /// The inputs that were given before the crash.
        let plan: [JournalEntry]
    }

    /// How long a node stays down.
    static let downtime = Duration.milliseconds(300)
    /// How long the cluster may take to converge.
    static let convergenceTimeout = Duration.seconds(12)

    /// - Parameters:
    ///   - journal: The inputs of the scenario with their times, as its history has them.
    ///   - end: When the scenario ends.
    ///   - bugs: Bugs to inject into every node.
    package init(setup: ClusterSetup, journal: [JournalEntry], end: VirtualTime, bugs: [Bug] = []) {
        self.journal = journal
        var run = SweepRun(world: Simulation(setup, recordsEvents: false))
        for bug in bugs { run.apply(.breakRule(bug, NodeSet(first: setup.nodeCount))) }
        // The scenario may add nodes.
        var seen = Array(repeating: (raft: 0, keyValue: 0), count: Int(NodeID.max.rawValue))
        var points: [Point] = []
        var next = 0
        while run.world.violation == nil {
            while next < journal.count,
                journal[next].time <= run.world.now
                    || run.world.nextStepTime().map({ journal[next].time < $0 }) ?? true
            {
                run.apply(journal[next].input)
                next += 1
                CrashSweep.collect(run, next, &seen, into: &points)
            }
            guard let due = run.world.nextStepTime(), due <= end else { break }
            run.step()
            CrashSweep.collect(run, next, &seen, into: &points)
        }
        self.points = points
        operations = run.world.nodes.reduce(0) {
            $0 + $1.peer.disk.raft.writtenCount + $1.peer.disk.keyValue.writtenCount
        }
    }

    /// Adds the crash points for the batches written since the last call.
    private static func collect(
        _ run: SweepRun, _ next: Int, _ seen: inout [(raft: Int, keyValue: Int)],
        into points: inout [Point]
    ) {
        let world = run.world
        for index in world.nodes.indices where world.nodes[index].isUp {
            let raft = world.nodes[index].peer.disk.raft
            let keyValue = world.nodes[index].peer.disk.keyValue
            let hasWritten =
                raft.writtenCount != seen[index].raft
                || keyValue.writtenCount != seen[index].keyValue
            seen[index] = (raft.writtenCount, keyValue.writtenCount)
            let waiting = world.nodes[index].unsyncedWrites
            guard hasWritten, waiting > 0 else { continue }
            for keep in 0...waiting {
                for isTorn in keep < waiting ? [false, true] : [false] {
                    points.append(
                        Point(
                            node: world.nodes[index].id, step: world.steps, time: world.now,
                            keep: keep, isTorn: isTorn, phase: world.nodes[index].peer.phase,
                            world: world, nextInput: next, plan: run.plan))
                }
            }
        }
    }

    /// The result of one crash.
    package struct Outcome: Sendable {
        package let point: Point
        package let violation: Violation?
        /// What kept the cluster from converging; nil if it converged.
        package let livenessFailure: LivenessFailure?
        /// Requests that were answered with success.
        package let acknowledged: Int

        /// The failure, or nil if the run passed.
        package var failure: FuzzFailure? {
            violation.map { .broken($0) } ?? livenessFailure.map { .neverAtRest($0) }
        }

        package var hasFailed: Bool { failure != nil }
    }

    /// Tries one crash.
    package func run(_ point: Point) -> Outcome { play(point).outcome }

    /// A shrinker for the run with this crash; nil if the run does not fail.
    package func shrinker(for point: Point) -> Shrinker? {
        let (outcome, run) = play(point)
        let schedule = Schedule(run.world.setup, point.plan + run.plan, steps: run.world.steps)
        return outcome.failure.flatMap { Shrinker(schedule, failing: $0) }
    }

    private func play(_ point: Point) -> (outcome: Outcome, run: SweepRun) {
        var run = SweepRun(world: point.world)
        run.apply(.crash(point.node, keep: point.keep, isTorn: point.isTorn))
        let restart = point.time + CrashSweep.downtime
        var hasRestarted = false
        for entry in journal[point.nextInput...] {
            if !hasRestarted, entry.time >= restart {
                run.restart(point.node, at: restart)
                hasRestarted = true
            }
            run.go(to: entry.time)
            run.apply(entry.input)
        }
        if !hasRestarted { run.restart(point.node, at: restart) }
        let liveness = run.converge(within: CrashSweep.convergenceTimeout)
        let outcome = Outcome(
            point: point, violation: run.world.violation, livenessFailure: liveness,
            acknowledged: run.world.requests.records.count {
                if case .result = $0.answer { true } else { false }
            })
        return (outcome, run)
    }
}

/// A world that runs as part of a sweep, without recording events.
private struct SweepRun {
    var world: Simulation
    private(set) var plan: [JournalEntry] = []
    private var trace: [Event] = []

    init(world: Simulation) { self.world = world }

    mutating func step() { world.step(into: &trace) }

    mutating func apply(_ input: Input) {
        plan.append(JournalEntry(step: world.steps, time: world.now, input: input))
        _ = world.apply(input, into: &trace)
    }

    mutating func go(to time: VirtualTime) { world.advance(to: time, into: &trace) }

    mutating func restart(_ id: NodeID, at time: VirtualTime) {
        go(to: time)
        if world.node(id)?.isUp == false { apply(.restart(id)) }
    }

    /// Ends the scenario's remaining faults, writes once more and waits for convergence.
    /// - Returns: What keeps the cluster from converging, if anything.
    mutating func converge(within timeout: Duration) -> LivenessFailure? {
        apply(.links(.healAll))
        if world.workload != nil { apply(.workload(nil)) }
        for node in world.nodes {
            if node.isFrozen { apply(.thaw(node.id)) }
            if !node.isUp { apply(.restart(node.id)) }
            if node.isDiskFull { apply(.diskFaults(node.id, DiskFaults(isFull: false))) }
        }
        let end = world.now + timeout
        var writtenIn: Term?
        while world.violation == nil, world.now < end {
            go(to: world.now + .milliseconds(150))
            guard let leader = world.leader.flatMap(world.node) else { continue }
            if writtenIn != leader.peer.raft.term {
                writtenIn = leader.peer.raft.term
                let command = KeyValueCommand([.put(key: [0x7E], value: [0x21])])
                apply(.propose(leader.id, payload: command.payload))
            } else if world.livenessFailure == nil {
                return nil
            }
        }
        return world.violation == nil ? world.livenessFailure ?? .tooLate : nil
    }
}
