import RaftCore

/// How long a node's goroutines have waited for locks since a check of progress began, and why.
struct BlockageRecord {
    private(set) var latest: Blockage?
    private(set) var ticks = 0
    /// The ticks since they last waited.
    private(set) var freeTicks = 0

    /// Whether they are still waiting.
    var isBlocked: Bool { latest != nil && freeTicks == 0 }

    /// - Parameter blockage: what the node has reported after a tick.
    mutating func add(_ blockage: Blockage?) {
        freeTicks = blockage == nil ? freeTicks + 1 : 0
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
    /// A node that was blocked for less than this share of a stall doesn't explain it. Nor does one
    /// that has been free again for longer than it was blocked.
    private static let tellingShare = 0.25

    mutating func forgetBlockages() {
        for index in nodes.indices { nodes[index].blockages = BlockageRecord() }
    }

    /// The node that was blocked longest during the last ticks, and then the node for whose reply
    /// it waits, if that was blocked at the same time. Empty if locks don't explain the stall.
    func blockedNodes(among group: NodeSet, during ticks: Int) -> [BlockedNode] {
        let blocked: [BlockedNode] = group.compactMap { node in
            let record: BlockageRecord = self[node].blockages
            let isLong: Bool = Double(record.ticks) >= Double(ticks) * Self.tellingShare
            guard isLong, record.freeTicks <= record.ticks else { return nil }
            return record.latest.map { BlockedNode(node: node, blockage: $0) }
        }
        let longest = blocked.max { self[$0.node].blockages.ticks < self[$1.node].blockages.ticks }
        guard let longest else { return [] }
        let callee = blocked.first { Int($0.node.rawValue) == longest.blockage.callee }
        guard let callee, callee.node != longest.node else { return [longest] }
        let records: [BlockageRecord] = [self[longest.node].blockages, self[callee.node].blockages]
        let haveOverlapped: Bool =
            records.allSatisfy(\.isBlocked) || records[0].ticks + records[1].ticks > ticks
        return haveOverlapped ? [longest, callee] : [longest]
    }
}
