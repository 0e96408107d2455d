import RaftCore
import RaftStore

/// What is known about a node: from memory if it is up, from its disk if it is down, and from its
/// log output if it is observed.
public struct NodeStatus: Sendable {
    public let id: NodeID
    public internal(set) var isAlive: Bool
    /// nil while the node is down.
    public internal(set) var role: Role?
    public let term: Term
    public let vote: NodeID
    public let leader: NodeID
    public let commit: LogIndex
    public let applied: LogIndex
    public let log: EntryLog
    /// The last index that is on disk.
    public let stable: LogIndex
    public let configuration: Configuration
    /// The newest stored snapshot.
    public let snapshot: Position
    /// The last index whose entry has been deleted from disk.
    public let deleted: LogIndex
    /// Which of these fields are known; the others hold placeholders.
    public let known: KnownFields

    // Borrowed, not copied: a node is large, and this is called many times per frame.
    public init(_ node: borrowing Node) {
        guard let seen = node.observedStatus else {
            self.init(inside: node, node.peer.raft, node.peer.disk)
            return
        }
        self = seen.wrappedValue
        isAlive = node.isUp
        // A node that is down keeps the state that it last reported.
        if !node.isUp { role = nil }
    }

    private init(inside node: borrowing Node, _ raft: borrowing Raft, _ disk: borrowing Disk) {
        let hardState = node.isUp ? raft.hardState : disk.raft.durable.local.hardState
        known = .all
        id = node.id
        isAlive = node.isUp
        deleted = disk.raft.durable.entries.base.index
        role = node.isUp ? raft.role : nil
        term = hardState.term
        vote = hardState.vote
        leader = node.isUp ? raft.leader : .none
        log = node.isUp ? raft.log.entries : disk.log
        stable = node.isUp ? raft.log.stable : log.lastIndex
        applied = node.isUp ? raft.log.applied : disk.keyValue.durable.apply.applied.index
        // As a restart would find it: the stored commit index may lag behind what it committed.
        commit = max(hardState.commit, log.base.index, applied)
        configuration =
            node.isUp ? raft.configuration : disk.keyValue.durable.region.region.configuration
        snapshot = (node.isUp ? raft.storedSnapshot : disk.snapshot?.metadata)?.position ?? .zero
    }

    public func knows(_ field: KnownFields) -> Bool { known.contains(field) }

    /// Whether the node has this entry on disk, or had it until it was compacted.
    public func holds(_ place: Position) -> Bool {
        place.index <= max(stable, log.base.index) && log.matches(place)
    }
}

/// Which fields of a node's status are known: all of them for a simulated node, and only those that
/// its log output mentions for an observed node.
public struct KnownFields: OptionSet, Hashable, Sendable {
    public let rawValue: UInt8

    public init(rawValue: UInt8) { self.rawValue = rawValue }

    public static let role = KnownFields(rawValue: 1)
    public static let term = KnownFields(rawValue: 1 << 1)
    public static let vote = KnownFields(rawValue: 1 << 2)
    /// The term of each entry.
    public static let log = KnownFields(rawValue: 1 << 3)
    /// The last entry, which is all that some log output mentions.
    public static let last = KnownFields(rawValue: 1 << 4)
    public static let commit = KnownFields(rawValue: 1 << 5)
    public static let applied = KnownFields(rawValue: 1 << 6)
    /// Timers, disk, ready loop and what a leader knows of the others.
    public static let inside = KnownFields(rawValue: 1 << 7)

    public static let all = KnownFields(rawValue: .max)
}
