import RaftCore
import RaftStore

/// A snapshot that is being sent to a node.
package struct SnapshotProgress: Hashable, Sendable {
    package struct Chunks: Hashable, Sendable {
        /// How many the receiver has, whatever the sender believes.
        package let received: Int
        package let count: Int
    }

    package let sender: NodeID
    package let receiver: NodeID
    /// The term in which it was sent.
    package let term: Term
    /// The last entry that it covers.
    package let position: Position
    /// Nil if it travels as one message.
    package let chunks: Chunks?
}

extension Simulation {
    /// Every snapshot that is being sent and whose last entry is known, even to a crashed node.
    package var snapshotsInTransit: [SnapshotProgress] {
        setup.pace == .auto ? chunkedSnapshots : wholeSnapshots
    }

    /// The snapshot that each node is receiving.
    package var incomingSnapshots: [NodeID: SnapshotProgress] {
        var foremost: [NodeID: SnapshotProgress] = [:]
        for snapshot in snapshotsInTransit {
            if let rival = foremost[snapshot.receiver], !outranks(snapshot, rival) { continue }
            foremost[snapshot.receiver] = snapshot
        }
        return foremost.filter { isAwaited($0.value) }
    }

    private func isAwaited(_ snapshot: SnapshotProgress) -> Bool {
        let receiver = state(of: snapshot.receiver)
        let isNews = receiver.commit ?? 0 < snapshot.position.index
        // A stalled transfer may resume, but is of no use once the receiver has left its term.
        let isDead = !canProceed(snapshot) && snapshot.term < receiver.term ?? 0
        return receiver.isUp && isNews && !isDead
    }

    private func canProceed(_ snapshot: SnapshotProgress) -> Bool {
        nodes[snapshot.sender.arrayIndex].isRunning
            && !network[snapshot.sender, snapshot.receiver].isCut
    }

    /// A former leader keeps its transfer until that times out, so two can overlap. The one that
    /// can make progress counts, or else the newer one.
    private func outranks(_ one: SnapshotProgress, _ other: SnapshotProgress) -> Bool {
        guard canProceed(one) == canProceed(other) else { return canProceed(one) }
        return (one.term, one.position.index) > (other.term, other.position.index)
    }

    private var chunkedSnapshots: [SnapshotProgress] {
        var snapshots: [SnapshotProgress] = []
        for server in nodes.indices {
            for transfer in nodes[server].outgoingSnapshots {
                guard let receiver = node(transfer.to) else { continue }
                let received = (0..<transfer.count).count {
                    receiver.holds(chunk: $0, of: transfer)
                }
                snapshots.append(
                    SnapshotProgress(
                        sender: transfer.message.from, receiver: transfer.to,
                        term: transfer.message.term, position: transfer.position,
                        chunks: SnapshotProgress.Chunks(received: received, count: transfer.count)))
            }
        }
        return snapshots
    }

    private var wholeSnapshots: [SnapshotProgress] {
        network.flights.compactMap { flight in
            let message = flight.message
            guard message.kind == .snapshot, nodes.indices.contains(message.to.arrayIndex),
                let position = message.snapshot?.position ?? flight.fields?.position
            else { return nil }
            return SnapshotProgress(
                sender: message.from, receiver: message.to, term: message.term, position: position,
                chunks: nil)
        }
    }
}

extension Node {
    /// Whether this node has a chunk that is being sent to it, whatever the sender believes.
    package func holds(chunk number: Int, of transfer: OutgoingSnapshot) -> Bool {
        let incoming = peer.incoming.first {
            $0.from == transfer.message.from && $0.position == transfer.position
        }
        // With its last chunk the snapshot becomes a file, and later the state itself.
        guard let incoming else {
            return peer.disk.file(at: transfer.position) != nil
                || isUp && peer.raft.log.entries.base == transfer.position
        }
        return isUp && incoming.has(number)
    }
}
