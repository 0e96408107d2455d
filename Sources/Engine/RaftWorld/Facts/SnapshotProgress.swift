import RaftCore
import RaftStore

/// A snapshot attempt together with its present circumstances.
package struct SnapshotProgress: Sendable {
    /// `lost` means that the chunk was sent, but is neither in flight nor at the receiver. A chunk
    /// that is going to be lost still counts as in flight.
    package enum Chunk: Sendable { case unsent, inFlight, lost, received }

    /// What keeps an attempt that has not failed from going on.
    package enum Stall: Hashable, Sendable {
        case down(NodeID)
        case frozen(NodeID)
        case diskFull(NodeID)
        case linkCut, held
        /// No chunk and no reply is in flight, so the sender waits for its timeout.
        case silence
    }

    package let attempt: SnapshotAttempt
    /// Empty unless it is sent in chunks. They are the facts, whatever the sender believes.
    package let chunks: [Chunk]
    package let stall: Stall?

    package var receivedChunks: Int { chunks.count { $0 == .received } }
    package var isInterrupted: Bool { stall != nil || attempt.failure != nil }

    package var isOnItsWay: Bool { attempt.stage == .sending && !isInterrupted }

    /// A former leader keeps its transfer until that times out, so two can overlap. The one that
    /// can make progress counts, or else the newer one.
    fileprivate var precedence: (Int, Term, Int) {
        let tests: [Bool] = [
            attempt.stage != .loaded, attempt.failure == nil, stall == nil,
            attempt.stage >= .received,
        ]
        return (tests.prefix { $0 }.count, attempt.term, attempt.lastEvent)
    }
}

extension Simulation {
    /// The attempts that are under way and the last results, oldest first.
    package var snapshotAttempts: [SnapshotProgress] {
        guard !stages.transfers.attempts.isEmpty else { return [] }
        let attempts: [SnapshotAttempt] = stages.transfers.attempts.filter { !isAbandoned($0) }
        let flights: [Flight] =
            attempts.contains { $0.stage == .sending }
            ? network.flights.filter { $0.message.kind == .snapshot } : []
        return attempts.map { attempt in
            let own: [Flight] = flights.filter { attempt.isCarried(by: $0) }
            return SnapshotProgress(
                attempt: attempt, chunks: chunks(of: attempt, own), stall: stall(of: attempt, own))
        }
    }

    /// The snapshot that each node is receiving or has just installed, or its last failure.
    package var incomingSnapshots: [NodeID: SnapshotProgress] {
        var foremost: [NodeID: SnapshotProgress] = [:]
        for snapshot in snapshotAttempts where concernsReceiver(snapshot.attempt) {
            let rival: SnapshotProgress? = foremost[snapshot.attempt.receiver]
            if let rival, rival.precedence > snapshot.precedence { continue }
            foremost[snapshot.attempt.receiver] = snapshot
        }
        return foremost
    }

    /// Whether the sender of a snapshot is still generating it, sending it or waiting for a reply.
    package func isBusy(with attempt: SnapshotAttempt) -> Bool {
        guard nodes[attempt.sender.arrayIndex].isUp, !attempt.isOver else { return false }
        guard case .transfer(let number) = attempt.carrier else { return attempt.stage <= .sending }
        return nodes[attempt.sender.arrayIndex].peer.transfer(number) != nil
    }

    /// The members that lack an entry that the current leader has compacted.
    package var nodesNeedingSnapshot: NodeSet {
        guard let leader = currentLeader, let base = state(of: leader).log?.base, base.index > 0
        else { return [] }
        let behind: [NodeID] = clusterConfiguration.members.filter {
            nodes.indices.contains($0.arrayIndex) && lacks(base, at: $0)
        }
        return NodeSet(
            behind.filter { !mayStillReceive(base.index, $0) && !hasInstalled(base.index, $0) })
    }

    /// Whether a node has a snapshot with the entry, even if it crashed halfway through installing.
    private func hasInstalled(_ index: LogIndex, _ id: NodeID) -> Bool {
        nodes[id.arrayIndex].peer.disk.keyValue.durable.apply.truncated.index >= index
    }

    /// Whether an AppendEntries from before the compaction may bring the entry.
    private func mayStillReceive(_ index: LogIndex, _ id: NodeID) -> Bool {
        guard nodes[id.arrayIndex].isUp else { return false }
        let queued: [Message] = nodes[id.arrayIndex].peer.queue.compactMap {
            if case .message(let message) = $0 { message } else { nil }
        }
        return (queued + network.flights.map { $0.message }).contains {
            $0.to == id && $0.kind == .append && $0.index < index
        }
    }

    private func isAbandoned(_ attempt: SnapshotAttempt) -> Bool {
        let sender: NodeState = state(of: attempt.sender)
        guard nodes.indices.contains(attempt.receiver.arrayIndex) else { return true }
        guard !attempt.isSent else { return !attempt.isOver && isRedundant(attempt) }
        let isLeading: Bool = sender.role == .leader && sender.term == attempt.term
        guard isLeading, sender.configuration.members.contains(attempt.receiver) else {
            return true
        }
        let next: LogIndex = indexes(of: attempt.receiver, at: attempt.sender)?.next ?? 0
        return attempt.stage < .chosen && next > sender.log?.base.index ?? 0
    }

    /// Attached code doesn't report that it ignores a snapshot that it doesn't need.
    private func isRedundant(_ attempt: SnapshotAttempt) -> Bool {
        isObserved && attempt.stage == .received && !concernsReceiver(attempt)
    }

    private func concernsReceiver(_ attempt: SnapshotAttempt) -> Bool {
        guard attempt.isSent else { return false }
        guard let position = attempt.position else {
            return attempt.stage == .sending && !attempt.isOver
        }
        let receiver: NodeState = state(of: attempt.receiver)
        guard attempt.hasReplacedLog else {
            let isMember: Bool = clusterConfiguration.members.contains(attempt.receiver)
            return receiver.commit ?? 0 < position.index && (isMember || !attempt.isOver)
        }
        let base: LogIndex = receiver.log?.base.index ?? 0
        // The log of a crashed or busy node may not show the snapshot yet.
        guard attempt.stage == .loaded else { return base <= position.index }
        // A loaded snapshot is news until the node appends an entry.
        return base == position.index && receiver.lastIndex == position.index
    }

    // MARK: Chunks

    /// For each chunk, whether the receiver has it.
    func heldChunks(of attempt: SnapshotAttempt) -> [Bool] {
        guard let count = attempt.chunkCount, let position = attempt.position else { return [] }
        let receiver: Node = nodes[attempt.receiver.arrayIndex]
        // With its last chunk, a snapshot becomes a file.
        if attempt.stage >= .received || receiver.peer.disk.file(at: position) != nil {
            return Array(repeating: true, count: count)
        }
        let incoming: IncomingSnapshot? = receiver.peer.incoming.first {
            $0.from == attempt.sender && $0.position == position
        }
        return (0..<count).map { receiver.isUp && incoming?.has($0) == true }
    }

    private func chunks(of attempt: SnapshotAttempt, _ flights: [Flight])
        -> [SnapshotProgress.Chunk]
    {
        var chunks: [SnapshotProgress.Chunk] = heldChunks(of: attempt).enumerated().map {
            $1 ? .received : $0 < attempt.sentChunks ? .lost : .unsent
        }
        for flight in flights {
            guard case .chunk(let chunk) = flight.cargo, chunks[chunk.number] != .received
            else { continue }
            chunks[chunk.number] = .inFlight
        }
        return chunks
    }

    private func stall(of attempt: SnapshotAttempt, _ flights: [Flight]) -> SnapshotProgress.Stall?
    {
        guard !attempt.isOver else { return nil }
        let worker: Node = nodes[(attempt.isSent ? attempt.receiver : attempt.sender).arrayIndex]
        if !worker.isUp { return .down(worker.id) }
        if worker.isFrozen { return .frozen(worker.id) }
        let needsRoom: Bool = ![.generated, .chosen, .installed].contains(attempt.stage)
        if worker.isDiskFull, needsRoom { return .diskFull(worker.id) }
        guard attempt.stage == .sending else { return nil }
        let isCut: Bool = network[attempt.sender, attempt.receiver].isCut
        if isCut { return .linkCut }
        if flights.contains(where: { !$0.isHeld && !$0.isWaiting && !$0.isBehind }) { return nil }
        if nodes[attempt.sender.arrayIndex].isFrozen { return .frozen(attempt.sender) }
        if network[attempt.receiver, attempt.sender].isCut { return .linkCut }
        if flights.contains(where: { $0.isHeld }) { return .held }
        return flights.isEmpty ? .silence : nil
    }
}

extension SnapshotAttempt {
    fileprivate func isCarried(by flight: Flight) -> Bool {
        switch flight.cargo {
        case .chunk(let chunk): carrier == .transfer(chunk.transfer)
        case .reply(let reply): carrier == .transfer(reply.transfer)
        case .message: carrier == .message(flight.number)
        }
    }
}
