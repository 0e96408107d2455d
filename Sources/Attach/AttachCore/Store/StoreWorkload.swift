import RaftCore

/// What a random run adds for a store: its clients' requests, and its raft worker's batches.
package struct StoreWorkload {
    private let keys: [String]
    private let hasBatches: Bool
    private var valueCount = 0

    package init(_ setup: AttachSetup) {
        // Few keys make requests meet. A snapshot's data is the skeleton's work, so column families
        // would add nothing to a run that compacts.
        let hasFamilies = setup.snapshotEvery == 0 && setup.seed % 3 != 1
        keys = hasFamilies ? ["x", "lock:x", "lock:x", "write:x"] : ["x", "x", "y", "z"]
        hasBatches = setup.seed % 2 == 0
    }

    /// Each value is new. Like the lab's clients, ours send one request in each command.
    package mutating func request(_ random: inout Random) -> ClientOperation {
        let key = random.pick(keys)
        valueCount += 1
        let put = ClientOperation.put(key, value: "\(valueCount)")
        return random.pick([put, put, put, put, .get(key), .get(key), .delete(key), .scan])
    }

    /// A command to put between two of the run's own; usually nil.
    package func interruption(of cluster: AttachedCluster, _ random: inout Random)
        -> ClusterCommand?
    {
        let down = cluster.allNodes.first { !cluster[$0].isUp && !cluster[$0].hasFailed }
        if let down, random.next(below: 3) == 0 { return .restart(down) }
        guard hasBatches, random.next(below: 6) == 0 else { return nil }
        let node = random.pick(cluster.leaders + cluster.allNodes)
        return cluster[node].batchRoom > 0 ? nil : .batch(node, count: random.next(in: 2...6))
    }
}
