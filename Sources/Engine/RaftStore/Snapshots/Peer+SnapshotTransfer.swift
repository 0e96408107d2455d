import RaftCore

extension Peer {
    // MARK: Sending

    /// Starts sending the snapshot that a message names, replacing any older transfer to that peer.
    /// - Returns: false if the snapshot's file is gone.
    public mutating func beginTransfer(
        _ message: Message, number: Int, chunkSize: Int, now: Microseconds
    ) -> Bool {
        guard let position = message.snapshot?.position, let file = disk.file(at: position) else {
            return false
        }
        outgoing.removeAll { $0.to == message.to }
        outgoing.append(
            OutgoingSnapshot(
                number: number, message: message, file: file, chunkSize: chunkSize,
                startedAt: now))
        return true
    }

    /// The chunk that a transfer sends next; nil if it has to wait for a reply.
    public mutating func nextChunk(of transfer: Int) -> SnapshotChunk? {
        guard let offset = outgoing.firstIndex(where: { $0.number == transfer }) else { return nil }
        return outgoing[offset].takeNext()
    }

    /// Handles the receiver's reply to a chunk.
    /// - Returns: a chunk to be sent again at once, and whether the transfer is done.
    public mutating func take(_ reply: ChunkReply) -> (again: SnapshotChunk?, isDone: Bool) {
        guard let offset = outgoing.firstIndex(where: { $0.number == reply.transfer }) else {
            return (nil, false)
        }
        if reply.isDone {
            outgoing.remove(at: offset)
            return (nil, true)
        }
        return (outgoing[offset].take(reply), false)
    }

    /// Starts a new wait for a reply in a transfer.
    /// - Returns: the number of this wait; earlier waits no longer count.
    public mutating func rearm(_ transfer: Int) -> Int {
        guard let offset = outgoing.firstIndex(where: { $0.number == transfer }) else { return 0 }
        outgoing[offset].waitNumber += 1
        return outgoing[offset].waitNumber
    }

    /// Whether the wait with this number is still the transfer's current one.
    public func isWaiting(_ transfer: Int, number: Int) -> Bool {
        self.transfer(transfer)?.waitNumber == number
    }

    /// Handles a transfer's timeout: no reply came for a while.
    /// - Returns: whether the transfer continues. A failed transfer is removed.
    public mutating func transferWaitEnded(_ transfer: Int) -> Bool {
        guard let offset = outgoing.firstIndex(where: { $0.number == transfer }) else {
            return false
        }
        if outgoing[offset].handleTimeout() { return true }
        outgoing.remove(at: offset)
        return false
    }

    public func transfer(_ number: Int) -> OutgoingSnapshot? {
        outgoing.first { $0.number == number }
    }

    // MARK: Receiving

    /// The result of receiving a chunk.
    public struct ChunkOutcome: Sendable {
        /// The reply for the sender.
        public var reply: ChunkReply
        /// The position of the snapshot, if this chunk completed it.
        public var finished: Position?
        public var refusal: ChunkRefusal?
        /// Whether the snapshot's message went on to the Raft module.
        package var passesMessage = false
    }

    /// Receives a chunk. The last one completes the file; the snapshot's message is then handled
    /// like any other message.
    public mutating func receive(
        _ chunk: SnapshotChunk, now: Microseconds, isDiskFull: Bool
    ) -> ChunkOutcome {
        guard let position = chunk.message.snapshot?.position else {
            return missing(chunk, .unknownTransfer)
        }
        let hasFile = reusesFile(at: position)
        let isStale = position.index <= raft.log.committed
        let refusesAsStale = isStale && !receivesStaleSnapshots
        guard !hasFile, !refusesAsStale else {
            // The snapshot is already here, or is not newer than the commit index. Pass its message
            // on anyway, so that the leader learns how far this log goes.
            if chunk.number == 0 {
                receive(.message(chunk.message))
            } else if position.index > raft.log.committed,
                !raft.options.mistakes.contains(.fileCountsAsReceived)
            {
                // The file survived a crash, or its message is still in flight. The Raft module
                // needs that message, so ask for the first chunk again.
                return missing(chunk, .fileThere)
            }
            return ChunkOutcome(
                reply: done(chunk), refusal: hasFile ? .fileThere : .notNewer,
                passesMessage: chunk.number == 0)
        }
        guard let offset = indexOfIncoming(for: chunk) else {
            return missing(chunk, .unknownTransfer)
        }
        guard !isDiskFull else {
            return ChunkOutcome(reply: incoming[offset].reply, refusal: .diskFull)
        }
        let refusal = incoming[offset].take(chunk)
        guard incoming[offset].isComplete else {
            return ChunkOutcome(reply: incoming[offset].reply, refusal: refusal)
        }
        let whole = incoming[offset]
        guard let file = whole.assembled(madeAt: now) else {
            incoming.remove(at: offset)
            return missing(chunk, .wholeChecksum)
        }
        incoming.removeAll { $0.position == position }
        // A node whose state is in memory collects no files, so stale ones would pile up.
        if isDurable || !isStale { disk.files.append(file) }
        receive(.message(whole.message))
        return ChunkOutcome(reply: done(chunk), finished: position, passesMessage: true)
    }

    private var receivesStaleSnapshots: Bool {
        raft.options.switches.contains(.staleSnapshotsReceived)
    }

    /// Whether a file on disk makes the chunks of this snapshot unnecessary. TinyKV's transport
    /// looks only among the files that it has received.
    package func reusesFile(at position: Position) -> Bool {
        disk.files.contains {
            $0.position == position && ($0.kind == .received || !receivesStaleSnapshots)
        }
    }

    /// The index in `incoming` of the file that a chunk belongs to. A first chunk starts a new
    /// file, which replaces any other from the same sender.
    private mutating func indexOfIncoming(for chunk: SnapshotChunk) -> Int? {
        let from = chunk.message.from
        if let found = incoming.firstIndex(where: { $0.from == from }) {
            if incoming[found].fits(chunk) { return found }
            guard chunk.number == 0 else { return nil }
            incoming.remove(at: found)
        }
        guard chunk.number == 0, let new = IncomingSnapshot(chunk) else { return nil }
        incoming.append(new)
        return incoming.count - 1
    }

    /// Receives a snapshot message with all its data at once, as happens at the manual pace.
    public mutating func receive(
        _ message: Message, state: KeyValueMap, now: Microseconds
    ) -> Refusal? {
        if let metadata = message.snapshot, disk.file(at: metadata.position) == nil {
            disk.files.append(
                SnapshotFile(kind: .received, metadata: metadata, data: state, madeAt: now))
        }
        return receive(.message(message))
    }

    /// Drops partly received snapshots that the commit index has reached. Their sender may be gone,
    /// and the Raft module would ignore them anyway.
    mutating func dropStaleIncoming() {
        guard !incoming.isEmpty, !receivesStaleSnapshots else { return }
        incoming.removeAll { $0.position.index <= raft.log.committed }
    }

    /// Refuses a chunk and tells the sender to start again from the first one.
    private func missing(_ chunk: SnapshotChunk, _ refusal: ChunkRefusal) -> ChunkOutcome {
        ChunkOutcome(
            reply: ChunkReply(
                transfer: chunk.transfer, firstMissing: 0, hasGap: chunk.number > 0,
                isDone: false), refusal: refusal)
    }

    private func done(_ chunk: SnapshotChunk) -> ChunkReply {
        ChunkReply(transfer: chunk.transfer, firstMissing: chunk.count, hasGap: false, isDone: true)
    }
}
