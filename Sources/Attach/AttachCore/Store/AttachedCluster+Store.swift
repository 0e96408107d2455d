import RaftCore

/// The behavior of TinyKV's raft worker and transport.
extension AttachedCluster {
    mutating func beginBatch(at node: NodeID, count: Int) {
        if setup.hasStore, self[node].isUp { nodes[node.arrayIndex].batchRoom = count }
    }

    /// Ends an unfinished batch with a tick, so that the node's state is up to date.
    mutating func endBatch(at node: NodeID) {
        guard self[node].batchRoom > 0 else { return }
        nodes[node.arrayIndex].batchRoom = 0
        if checker[node].isBusy { ask(node, .tick) }
    }

    /// The nodes for which a store's `Send` returns an error.
    func failingSends(from node: NodeID) -> NodeSet {
        guard setup.hasStore,
            setup.libraryOptions.contains(where: { $0.name == LibraryOption.sendErrors })
        else { return [] }
        return NodeSet(allNodes.filter { !self[$0].isUp || network.isCut(from: node, to: $0) })
    }
}

extension NodeRequest.Action {
    /// Whether it reaches a store through its raft worker's queue.
    var joinsBatch: Bool {
        switch self {
        case .tick, .deliver, .propose: true
        default: false
        }
    }
}
