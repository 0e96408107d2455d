import RaftCore
import RaftStore

/// A deletion's event has only the first entry's term, and the others may be from later terms.
extension Simulation {
    /// The entries that a simulated node has deleted in an event; nil if they aren't all known.
    package func entries(deletedIn event: Event) -> [Position]? {
        guard let latest = stages.deletions[event.node], latest.event == event.number else {
            return nil
        }
        return latest.entries
    }

    /// Reads the deleted entries from what the node has written, which has them until its next
    /// write.
    @inline(never)
    mutating func noteDeletion(
        from first: Position, through last: LogIndex, at node: NodeID, event: Int
    ) {
        guard !isObserved else { return }
        let stored: EntryLog = nodes[node.arrayIndex].peer.disk.raft.written.entries
        guard stored.lastIndex == last, first.index > stored.base.index, stored.matches(first)
        else { return }
        stages.deletions[node] = (event, (first.index...last).map { stored[$0].position })
    }
}
