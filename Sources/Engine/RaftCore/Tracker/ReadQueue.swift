/// How a leader confirms its leadership before it answers a read.
public enum ReadMode: UInt8, Sendable, CaseIterable {
    /// A quorum confirms it with a round of heartbeats (D §6.4).
    case quorum
    /// The leader relies on its lease, which is safe if all clocks run at the same rate (D §6.4.1).
    case lease
}

/// A read that may be served once the state machine has applied `index`.
public struct AnsweredRead: Hashable, Sendable {
    public var index: LogIndex
    /// The bytes by which the reader identifies its request.
    public var context: [UInt8]
    /// The number of the event that allowed it; see `Raft.attend`.
    public package(set) var cause = 0
    /// The number that the reader gave its request; 0 if it gave none.
    package var number = 0

    public init(index: LogIndex, context: [UInt8]) {
        self.index = index
        self.context = context
    }
}

/// Reads that wait until a quorum has confirmed that this node still leads, oldest first.
///
/// Reads are numbered in order of arrival, and a heartbeat carries the latest number. A quorum that
/// acknowledges that number confirms all earlier reads too.
public struct ReadQueue: Hashable, Sendable {
    public struct Waiting: Hashable, Sendable {
        /// The node that requested the read.
        public var reader: NodeID
        public var answer: AnsweredRead
        /// The nodes that have acknowledged this read's heartbeat, or a later one.
        public var followers: NodeSet = []
    }

    public private(set) var waiting: [Waiting] = []
    /// How many reads were confirmed before the waiting ones.
    private(set) var confirmed = 0

    /// The number of the last read, for heartbeats; 0 if none is waiting.
    var newest: Int { waiting.isEmpty ? 0 : confirmed + waiting.count }

    mutating func add(_ answer: AnsweredRead, for reader: NodeID) {
        waiting.append(Waiting(reader: reader, answer: answer))
    }

    /// Records a node's acknowledgment of read `number` and of all earlier reads.
    /// - Parameter isAlone: whether only that read is confirmed, as in earlier engines.
    mutating func confirm(_ number: Int, by node: NodeID, isAlone: Bool = false) {
        // Ignore a late reply, or a number that was never assigned.
        let last = number - confirmed - 1
        guard waiting.indices.contains(last) else { return }
        for offset in (isAlone ? last : 0)...last { waiting[offset].followers.insert(node) }
    }

    /// Removes and returns the reads that a quorum has confirmed.
    mutating func takeConfirmed(by quorum: Quorum) -> [Waiting] {
        guard let last = waiting.lastIndex(where: { quorum.isReached(by: $0.followers) }) else {
            return []
        }
        let taken = Array(waiting[...last])
        waiting.removeFirst(taken.count)
        confirmed += taken.count
        return taken
    }
}
