import RaftCore
import RaftStore

/// Who has an entry, in a log or in the part of it that is compacted.
package struct Copies: Hashable, Sendable {
    /// One node's copy. The log of a node that is down is the one on its disk. An entry that
    /// a running node has deleted is absent at once, even before the deletion reaches the disk.
    package enum Copy: Sendable {
        case absent, inMemory
        /// It is on the node's disk or, if nothing is known about that disk, in its reported log.
        case stored
        case unknown
    }

    package fileprivate(set) var stored: NodeSet = []
    package fileprivate(set) var onlyInMemory: NodeSet = []

    package var holders: NodeSet { stored.union(onlyInMemory) }
}

extension Simulation {
    package func copies(of entry: Position) -> Copies {
        var copies = Copies()
        for id in NodeSet(first: nodes.count) {
            switch copy(of: entry, at: id) {
            case .stored: copies.stored.insert(id)
            case .inMemory: copies.onlyInMemory.insert(id)
            case .absent, .unknown: break
            }
        }
        return copies
    }

    package func copy(of entry: Position, at id: NodeID) -> Copies.Copy {
        guard nodes.indices.contains(id.arrayIndex) else { return .absent }
        guard let log = state(of: id).log, let isHeld = includes(entry, log) else {
            return .unknown
        }
        guard isHeld else { return .absent }
        guard let disk = storedLog(of: id) else { return .stored }
        return includes(entry, disk) == true ? .stored : .inMemory
    }

    /// Whether a node is known to have an entry.
    package func has(_ entry: Position, at id: NodeID) -> Bool {
        [.stored, .inMemory].contains(copy(of: entry, at: id))
    }

    /// Whether a node is known not to have an entry.
    package func lacks(_ entry: Position, at id: NodeID) -> Bool {
        copy(of: entry, at: id) == .absent
    }

    /// The leader whose acknowledgments can commit an entry: the newest one that has it.
    /// - Parameter node: chosen instead if it is a leader that has the entry, even a deposed one.
    package func leader(counting entry: Position, preferring node: NodeID? = nil) -> Leader? {
        let holders = leaders.filter { has(entry, at: $0.id) }
        return holders.first { $0.id == node } ?? holders.first
    }

    /// The entries on the disk of a simulated node that is up. Raft's own `stable` index can be
    /// lower, because a node doesn't count a write that ends after its term has changed.
    func storedLog(of id: NodeID) -> EntryLog? {
        guard !isObserved, nodes[id.arrayIndex].isUp else { return nil }
        return nodes[id.arrayIndex].peer.disk.raft.durable.entries
    }

    /// Whether a log has an entry, or had it until it was compacted; nil if that is unknown.
    func includes(_ entry: Position, _ log: EntryLog) -> Bool? {
        guard entry.index <= log.lastIndex else { return false }
        if let term = log.knownTerm(at: entry.index) { return term == entry.term }
        guard entry.index <= log.base.index else { return nil }
        // A node compacts only committed entries.
        let fate = fate(of: entry)
        return fate == .unknown ? nil : fate.isCommitted
    }
}
