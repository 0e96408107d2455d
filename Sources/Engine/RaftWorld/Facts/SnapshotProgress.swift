import RaftCore
import RaftStore

/// A snapshot attempt together with its present circumstances.
package struct SnapshotProgress: Sendable {
    /// `lost` means that the chunk was sent, but is neither in flight nor at the receiver. A chunk
    /// that is going to be lost still counts as in flight.
    package enum Chunk: Sendable { case unsent, inFlight, lost, received }

    /// What keeps an attempt that has not failed from continuing.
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
    /// Whether the sender has crashed, but every missing chunk is already in flight.
    package let outlivesSender: Bool

    /// A chunk that the sender has to send again doesn't count.
    package var sentChunks: Int { min(attempt.sentChunks, chunks.count { $0 != .unsent }) }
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
            return progress(of: attempt, own)
        }
    }

    private func progress(of recorded: SnapshotAttempt, _ flights: [Flight]) -> SnapshotProgress {
        var attempt: SnapshotAttempt = recorded
        let chunks: [SnapshotProgress.Chunk] = chunks(of: attempt, flights)
        let outlivesSender: Bool =
            attempt.failure == .senderCrashed && chunks.contains(.inFlight)
            && chunks.allSatisfy { $0 == .inFlight || $0 == .received }
        if outlivesSender {
            attempt.failure = nil
            attempt.times.failed = nil
        }
        return SnapshotProgress(
            attempt: attempt, chunks: chunks, stall: stall(of: attempt, flights),
            outlivesSender: outlivesSender)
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
        return attempt.chunkCount == nil ? attempt.stage <= .sending : outgoing(attempt) != nil
    }

    private func outgoing(_ attempt: SnapshotAttempt) -> OutgoingSnapshot? {
        nodes[attempt.sender.arrayIndex].outgoingSnapshots.first {
            attempt.carrier == .transfer($0.number)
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

    /// Whether an attempt still says something about its receiver's present state.
    func concernsReceiver(_ attempt: SnapshotAttempt) -> Bool {
        guard attempt.isSent else { return false }
        guard let position = attempt.position else {
            return attempt.stage == .sending && !attempt.isOver
        }
        let receiver: NodeState = state(of: attempt.receiver)
        let isMember: Bool = clusterConfiguration.members.contains(attempt.receiver)
        guard isMember || receiver.isUp && !attempt.isOver else { return false }
        guard attempt.hasReplacedLog else { return (receiver.commit ?? 0) < position.index }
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
        if attempt.stage >= .received || receiver.peer.reusesFile(at: position) {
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
        // A sender that has gone back to an earlier chunk has yet to send the later ones again.
        let sent: Int = outgoing(attempt)?.next ?? attempt.sentChunks
        var chunks: [SnapshotProgress.Chunk] = heldChunks(of: attempt).enumerated().map {
            $1 ? .received : $0 < sent ? .lost : .unsent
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
        // A leader sends its generated snapshot when it next hears from the receiver.
        let needsReceiver: Bool = attempt.isSent || attempt.stage == .generated
        let worker: Node = nodes[(needsReceiver ? attempt.receiver : attempt.sender).arrayIndex]
        if !worker.isUp { return .down(worker.id) }
        if worker.isFrozen { return .frozen(worker.id) }
        let needsRoom: Bool = ![.generated, .chosen, .installed].contains(attempt.stage)
        if worker.isDiskFull, needsRoom { return .diskFull(worker.id) }
        guard attempt.stage == .sending || attempt.stage == .generated else { return nil }
        if network[attempt.sender, attempt.receiver].isCut { return .linkCut }
        if flights.contains(where: { !$0.isHeld && !$0.isWaiting && !$0.isBehind }) { return nil }
        if nodes[attempt.sender.arrayIndex].isFrozen { return .frozen(attempt.sender) }
        if network[attempt.receiver, attempt.sender].isCut { return .linkCut }
        if flights.contains(where: { $0.isHeld }) { return .held }
        return flights.isEmpty && attempt.isSent ? .silence : nil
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
