import RaftCore

/// A log write that runs concurrently with the ready loop.
public struct WriteBeside: Sendable {
    /// How many batches had been written to the Raft store, including this write's.
    let batches: Int
    /// Acknowledgments and votes that are sent once the write is on disk.
    public let answers: [Message]
    /// How many entries it writes, and the index of the last one.
    public let entries: Int
    public let last: LogIndex
    public let hardState: HardState?
    /// Whether the write must be synced. If not, a crash may lose it, and it takes no time.
    public let mustSync: Bool
    /// The number of the event that made it necessary.
    package let cause: Int
}

/// Concurrent writes: the loop hands a write to the disk and continues, as with etcd's asynchronous
/// storage. The disk completes the writes in order.
extension Peer {
    /// Whether neither a round of the ready loop nor a write is in progress.
    public var isAtRest: Bool { phase == .idle && writes.isEmpty }

    /// Hands the current Ready's write to the disk.
    mutating func beginAsyncWrite() {
        guard ready.isAwaited else { return }
        if ready.hasWrite { disk.raft.write(writeBatch()) }
        if raft.bugs.contains(.acknowledgeBeforeSync) {
            ready.messages.append(contentsOf: ready.answers)
            batches.sent = ready.messages.count
            ready.answers.removeAll()
        }
        writes.append(
            WriteBeside(
                batches: disk.raft.writtenCount, answers: ready.answers,
                entries: ready.entries.count, last: ready.entries.last?.index ?? 0,
                hardState: ready.hardState, mustSync: ready.mustSync,
                cause: ready.cause))
        ready.answers.removeAll()
        ready.entries.removeAll()
    }

    /// Completes the oldest write and sends the messages that were waiting for it.
    /// - Parameter outbox: the messages that leave are appended here.
    /// - Precondition: one is in progress.
    public mutating func finishWrite(outbox: inout [Message]) -> PhaseResult {
        let ended = writes.removeFirst()
        // After the last write, also sync any deletion that followed it: nothing waits for those.
        disk.raft.sync(through: writes.isEmpty ? disk.raft.writtenCount : ended.batches)
        raft.persisted()
        outbox.append(contentsOf: ended.answers)
        return .persisted(entries: ended.entries, last: ended.last, hardState: ended.hardState)
    }
}
