import RaftCore

/// How long a node's goroutines have waited for locks since a check of progress began, and why.
struct BlockageRecord {
    private(set) var latest: Blockage?
    private(set) var ticks = 0
    /// Whether they are still waiting.
    private(set) var isBlocked = false

    /// - Parameter blockage: what the node has reported after a tick.
    mutating func add(_ blockage: Blockage?) {
        isBlocked = blockage != nil
        guard let blockage else { return }
        latest = blockage
        ticks += 1
    }
}

/// A node whose lock explains a stall.
package struct BlockedNode: Hashable, Sendable {
    package let node: NodeID
    package let blockage: Blockage
}

extension AttachedCluster {
    /// A node that was blocked for less than this share of a stall doesn't explain it.
    private static let tellingShare = 0.25

    mutating func forgetBlockages() {
        for index in nodes.indices { nodes[index].blockages = BlockageRecord() }
    }

    /// The node that was blocked longest during the last ticks, and then the node for whose reply
    /// it waits, if that is blocked too. Empty if locks don't explain a stall of that length.
    func blockedNodes(among group: NodeSet, during ticks: Int) -> [BlockedNode] {
        let blocked: [BlockedNode] = group.compactMap { node in
            let record: BlockageRecord = self[node].blockages
            guard Double(record.ticks) >= Double(ticks) * Self.tellingShare else { return nil }
            return record.latest.map { BlockedNode(node: node, blockage: $0) }
        }
        let longest = blocked.max { self[$0.node].blockages.ticks < self[$1.node].blockages.ticks }
        guard let longest else { return [] }
        let callee = blocked.first { Int($0.node.rawValue) == longest.blockage.callee }
        return [longest, callee].compactMap(\.self)
    }
}
