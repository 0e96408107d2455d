import RaftCore
import RaftStore

/// The latest log compaction, at the node that began it.
package struct Compaction: Sendable {
    package enum Cause: Hashable, Sendable {
        /// The log had this many applied entries, which is over the limit.
        case length(applied: Int, limit: Int)
        case user
        /// Attached code doesn't say why it compacts.
        case unknown
    }

    package let node: NodeID
    /// The last index that it removes from the log.
    package let index: LogIndex
    package let cause: Cause
    package let startedAt: VirtualTime
    /// The entry with the command; nil if the node compacts by itself, or the entry is unknown.
    package fileprivate(set) var entry: Position?
    package fileprivate(set) var committedAt: VirtualTime?
    package fileprivate(set) var truncatedAt: VirtualTime?
    package fileprivate(set) var deletedAt: VirtualTime?
}

extension Simulation {
    package var latestCompaction: Compaction? { stages.compaction }

    /// The entries that a node has compacted, and that are known to be still on its disk.
    package func undeletedEntries(at id: NodeID) -> ClosedRange<LogIndex>? {
        if let store = attachedStore { return store.nodes[id.arrayIndex].undeletedEntries }
        guard !isObserved else { return nil }
        let truncated = nodes[id.arrayIndex].peer.disk.keyValue.durable.apply.truncated
        let stored: EntryLog = nodes[id.arrayIndex].peer.disk.raft.durable.entries
        guard stored.base.index < truncated.index, stored.matches(truncated) else { return nil }
        return stored.firstIndex...truncated.index
    }

    package func hasUndeletedEntries(at id: NodeID) -> Bool { undeletedEntries(at: id) != nil }

    mutating func noteCompaction(_ kind: Event.Kind, at node: NodeID) -> Milestone? {
        let time: VirtualTime = now
        switch kind {
        case .store(.compactionProposed(let target)):
            stages.compaction = Compaction(
                node: node, index: target.index, cause: excessLength(at: node), startedAt: now,
                entry: nodes[node.arrayIndex].peer.raft.log.entries.last)
            return .compactionProposed
        case .fact(.leader(.commitAdvanced(_, let commit, _, _))):
            guard let compaction = stages.compaction, compaction.committedAt == nil,
                let entry = compaction.entry, commit.index >= entry.index, has(entry, at: node)
            else { return nil }
            stages.compaction?.committedAt = time
            return .compactionCommitted
        case .store(.truncated(let index)): return noteTruncation(at: node, through: index)
        case .order(.compacted(let index)):
            // A node that compacts by itself has already begun, with its own cause.
            let isOrderedByUser: Bool = cause == 0 && index > 0
            if isOrderedByUser { beginCompaction(at: node, through: index, because: .user) }
            return noteTruncation(at: node, through: index)
        case .observed(.logCompacted(let index)) where source.isAttached:
            beginCompaction(at: node, through: index, because: .unknown)
            _ = noteTruncation(at: node, through: index)
            return .truncated
        case .store(.logDeleted(_, let index)):
            guard let compaction = stages.compaction, index >= compaction.index else { return nil }
            guard compaction.node == node, compaction.deletedAt == nil else {
                return isFinishedEverywhere(compaction, seenFrom: node) ? .deletedEverywhere : nil
            }
            stages.compaction?.deletedAt = time
            return .deleted
        case .order(.crashed):
            // The write that truncates the log may survive a crash without an event of its own.
            if let range = undeletedEntries(at: node) {
                _ = noteTruncation(at: node, through: range.upperBound)
            }
            return nil
        default: return nil
        }
    }

    /// Whether no node has entries left to delete, or is about to apply the compaction command.
    private func isFinishedEverywhere(_ compaction: Compaction, seenFrom node: NodeID) -> Bool {
        guard !runningNodes.contains(where: { hasUndeletedEntries(at: $0) }) else { return false }
        guard let command = compaction.entry else { return true }
        let holders: NodeSet = reachable(from: node).intersection(copies(of: command).holders)
        return holders.subtracting(appliers(of: command)).isEmpty
    }

    /// Whether a node only does by itself what the node of the latest compaction has done before.
    mutating func repeatsCompaction(_ kind: Event.Kind, at node: NodeID) -> Bool {
        let index: LogIndex
        switch kind {
        case .store(.truncated(let end)): index = end
        case .order(.compacted(let end)): index = end
        case .order(.snapshotTaken(let position)): index = position.index
        default: return false
        }
        guard let latest = stages.compaction, latest.truncatedAt != nil else { return false }
        return latest.node != node && index <= latest.index
    }

    func excessLength(at node: NodeID) -> Compaction.Cause {
        let log = nodes[node.arrayIndex].peer.raft.log
        return .length(applied: log.applied - log.entries.base.index, limit: options.gcLimit)
    }

    /// Starts a new record, unless it would only repeat or interrupt the present one.
    mutating func beginCompaction(
        at node: NodeID, through index: LogIndex, because cause: Compaction.Cause
    ) {
        if let known = stages.compaction, known.index >= index {
            let isOnlyProposed: Bool = known.entry != nil && known.truncatedAt == nil
            guard cause == .user, !isOnlyProposed else { return }
        }
        stages.compaction = Compaction(node: node, index: index, cause: cause, startedAt: now)
    }

    private mutating func noteTruncation(at node: NodeID, through index: LogIndex) -> Milestone? {
        guard let compaction = stages.compaction, compaction.node == node,
            compaction.truncatedAt == nil, index >= compaction.index
        else { return nil }
        let time: VirtualTime = now
        stages.compaction?.truncatedAt = time
        return .truncated
    }
}
