import RaftCore
import RaftStore

extension Simulation {
    /// The members among some nodes that lack an entry that the current leader has compacted.
    package func needingSnapshot(among candidates: NodeSet) -> NodeSet {
        guard let leader = currentLeader, let base = state(of: leader).log?.base, base.index > 0
        else { return [] }
        let behind: [NodeID] = candidates.intersection(clusterConfiguration.members).filter {
            !hasInstalled(base.index, $0) && lacks(base, at: $0)
        }
        guard !behind.isEmpty else { return [] }
        // An AppendEntries from before the compaction may still bring the entry.
        let pending: [Message] = network.flights.map { $0.message } + behind.flatMap(queuedMessages)
        let served = NodeSet(
            pending.filter { $0.kind == .append && $0.index < base.index }.map { $0.to })
        return NodeSet(behind.filter { !served.contains($0) || !nodes[$0.arrayIndex].isUp })
    }

    /// Whether a node has a snapshot with the entry, even if it crashed halfway through installing.
    private func hasInstalled(_ index: LogIndex, _ id: NodeID) -> Bool {
        nodes[id.arrayIndex].peer.disk.keyValue.durable.apply.truncated.index >= index
    }

    private func queuedMessages(at id: NodeID) -> [Message] {
        nodes[id.arrayIndex].peer.queue.compactMap {
            if case .message(let message) = $0 { message } else { nil }
        }
    }
}
