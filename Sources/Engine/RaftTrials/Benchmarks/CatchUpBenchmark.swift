import RaftSim
import RaftWorld

/// Three nodes with log compaction, one of which is isolated while the others commit. Measures the
/// cost of catching it up with a snapshot, and how short the logs stay in the meantime.
package struct CatchUpBenchmark {
    /// How many keys are written again and again, so that the state stays small.
    package static let keys = 64
    /// If compaction works, every log stays within this length, however far behind a node is.
    package static let logLimit = 8 * gcLimit

    private static let gcLimit = 1_024
    /// How many proposals may be waiting to commit at once.
    private static let batch = 128
    /// How long the node may take to catch up, in virtual time.
    private static let timeout = Duration.seconds(60)
    private static let laggingNode = NodeID(3)

    private var world: Simulation
    private var trace: [Event] = []
    private var proposals = 0
    /// The last index in the third node's log when it was isolated.
    private let lastBefore: LogIndex
    /// The most entries that a running node's log held at any step.
    package private(set) var longestLog = 0
    /// The most entries that any disk held, including compacted and unsynced ones.
    package private(set) var longestDiskLog = 0
    /// The most unsynced entries that any disk held.
    package private(set) var longestUnsynced = 0

    /// Elects the first node, waits until all nodes have caught up, and isolates the third.
    package init() {
        var options = Options()
        options.gcLimit = CatchUpBenchmark.gcLimit
        // The node that returns must not force a new election.
        options.prevote = true
        world = Simulation(
            ClusterSetup(nodeCount: 3, seed: 7, options: options), recordsEvents: false)
        _ = world.apply(.campaign(NodeID(1)), into: &trace)
        while world.leader == nil || world.livenessFailure != nil, world.step(into: &trace) {}
        _ = world.apply(.links(.isolate(CatchUpBenchmark.laggingNode)), into: &trace)
        lastBefore = world.nodes[2].peer.raft.log.entries.lastIndex
    }

    /// Commits entries without the third node.
    /// - Returns: How many entries of the leader's log it lacks.
    package mutating func fallBehind(by count: Int) -> Int {
        while lag < count || world.requests.openCount > 0 {
            while lag + world.requests.openCount < count,
                world.requests.openCount < CatchUpBenchmark.batch
            { propose() }
            guard step() else { break }
        }
        return lag
    }

    /// Restores the links and runs the world until the third node has caught up.
    /// - Returns: How long that took in virtual time.
    package mutating func catchUp() -> Duration {
        let start = world.now
        _ = world.apply(.links(.healAll), into: &trace)
        while world.livenessFailure != nil, world.now - start < CatchUpBenchmark.timeout, step() {}
        return world.now - start
    }

    /// Whether all states are equal, no invariant was violated, the node caught up from a snapshot,
    /// and no log exceeded the limit.
    package var isSound: Bool {
        world.violation == nil && world.livenessFailure == nil && snapshots > 0
            && world.nodes[2].peer.raft.log.entries.base.index > lastBefore
            && max(longestLog, longestDiskLog) <= CatchUpBenchmark.logLimit
    }

    /// Snapshots that were sent.
    package var snapshots: Int { world.transferCount }
    /// Bytes of the state that the third node was sent.
    package var snapshotBytes: Int { world.nodes[2].peer.disk.snapshot?.bytes.count ?? 0 }

    /// Committed entries that the third node lacks.
    private var lag: Int { world.nodes[0].peer.raft.log.committed - lastBefore }

    private mutating func propose() {
        proposals += 1
        let key = Array("key \(proposals % CatchUpBenchmark.keys)".utf8)
        let command = KeyValueCommand([.put(key: key, value: Array("value \(proposals)".utf8))])
        _ = world.apply(.propose(NodeID(1), payload: command.payload), into: &trace)
    }

    /// - Returns: false if the world has no step to take.
    private mutating func step() -> Bool {
        guard world.step(into: &trace) else { return false }
        for index in world.nodes.indices {
            longestLog = max(longestLog, world.nodes[index].peer.raft.log.entries.count)
            var unsynced = 0
            for batch in world.nodes[index].peer.disk.raft.unsynced {
                unsynced += batch.entryCount
            }
            longestUnsynced = max(longestUnsynced, unsynced)
            longestDiskLog = max(
                longestDiskLog, unsynced + world.nodes[index].peer.disk.raft.durable.entries.count)
        }
        return true
    }
}
