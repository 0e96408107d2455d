import RaftCore
import RaftStore

/// Snapshot transfers: sending chunks, replying to them, and timing out when no reply comes.
extension Simulation {
    /// Starts sending a snapshot. If its file is gone, the failure is reported to the leader at
    /// once.
    mutating func startTransfer(_ message: Message, into trace: inout [Event]) {
        noteSent(message, into: &trace)
        transferCount += 1
        let number = transferCount
        let server = message.from.arrayIndex
        let hasFile = nodes[server].peer.beginTransfer(
            message, number: number, chunkSize: options.chunk, now: now.microseconds)
        guard hasFile, let transfer = nodes[server].peer.transfer(number) else {
            record(
                .transferFailed(transfer: number, to: message.to, isFileGone: true),
                at: message.from, because: message.cause, into: &trace)
            return reports.append(
                SnapshotReport(
                    leader: message.from, peer: message.to, ok: false, cause: eventCount))
        }
        record(
            .transferStarted(
                transfer: number, to: message.to, snapshot: transfer.position,
                chunks: transfer.count), at: message.from, because: message.cause, into: &trace)
        noteSnapshotSent(
            message, transfer.position, as: .transfer(number), chunks: transfer.count, in: &trace)
        sendChunks(of: number, at: server, because: message.cause, into: &trace)
    }

    /// Sends as many chunks as the window allows, and waits for a reply.
    /// - Parameter cause: the number of the event that caused them; nil for the current event.
    private mutating func sendChunks(
        of transfer: Int, at server: Int, because cause: Int? = nil, into trace: inout [Event]
    ) {
        // If no reply comes, the timeout is attributed to the last chunk sent.
        var last: Int?
        while let chunk = nodes[server].peer.nextChunk(of: transfer) {
            last = launch(chunk, because: cause, into: &trace)
        }
        guard let sending = nodes[server].peer.transfer(transfer) else { return }
        let number = nodes[server].peer.rearm(transfer)
        schedule(
            .transferWait(node: server, transfer: transfer, number: number),
            at: now + replyTimeout(of: sending, from: nodes[server].id), because: last)
    }

    /// - Returns: the number of the event that records the sending.
    @discardableResult
    private mutating func launch(
        _ chunk: SnapshotChunk, because cause: Int? = nil, into trace: inout [Event]
    ) -> Int {
        let message = chunk.message
        let number = chunk.number == 0 ? network.nextNumber(sending: message) : network.nextNumber()
        if chunk.number == 0 {
            record(
                .sent(message: number, kind: message.kind, to: message.to), at: message.from,
                because: cause, into: &trace)
        } else {
            record(
                .chunkSent(
                    message: number, transfer: chunk.transfer, chunk: chunk.number,
                    to: message.to), at: message.from, because: cause, into: &trace)
        }
        let event = eventCount
        let flight = Flight(
            number: number, message: message, cargo: .chunk(chunk), event: event,
            sentAt: now, arrivesAt: now)
        send(flight, into: &trace)
        return event
    }

    /// The sender's reply timeout: twice the round trip and a window's sending time, plus 20 ms.
    private func replyTimeout(of transfer: OutgoingSnapshot, from id: NodeID) -> Duration {
        let there = network[id, transfer.to].faults
        let back = network[transfer.to, id].faults
        let roundTrip =
            (there.latency ?? options.latency).high.microseconds
            + (back.latency ?? options.latency).high.microseconds
        var wait = 2 * roundTrip + 20_000
        let bandwidth = there.bandwidth ?? options.bandwidth
        if bandwidth > 0 {
            let window = OutgoingSnapshot.window * (transfer.bytesPerChunk + Flight.header)
            wait += 2 * Simulation.span(window, at: bandwidth).microseconds
        }
        return Duration(microseconds: wait)
    }

    // MARK: Arrivals

    mutating func deliver(
        _ chunk: SnapshotChunk, _ flight: borrowing Flight, into trace: inout [Event]
    ) {
        let id = chunk.message.to
        let server = id.arrayIndex
        record(
            .chunkDelivered(
                message: flight.number, transfer: chunk.transfer, chunk: chunk.number,
                from: chunk.message.from), at: id, because: flight.event, into: &trace)
        // The `snapshotReceived` event is numbered before the facts that the snapshot causes.
        nodes[server].peer.attend(to: cause, after: eventCount + 1)
        let taken = nodes[server].peer.receive(
            chunk, now: now.microseconds, isDiskFull: nodes[server].isDiskFull)
        if let position = taken.finished {
            record(.snapshotReceived(position, from: chunk.message.from), at: id, into: &trace)
        }
        if keepsRecords, taken.passesMessage, taken.refusal != .notNewer {
            noteWholeSnapshot(chunk.message)
        }
        drainFacts(of: server, into: &trace)
        if let reason = taken.refusal {
            record(
                .chunkRefused(transfer: chunk.transfer, chunk: chunk.number, reason: reason),
                at: id, into: &trace)
        }
        if follows(.chunksResetTimer), !taken.passesMessage { hearLeader(in: chunk, into: &trace) }
        answer(taken.reply, from: id, to: chunk.message.from, into: &trace)
        noteQueue(of: server, into: &trace)
        settle(server, into: &trace)
    }

    /// Lets the Raft module check a chunk's term and take it as a sign of life (§7, Figure 13).
    private mutating func hearLeader(in chunk: SnapshotChunk, into trace: inout [Event]) {
        let (whole, server) = (chunk.message, chunk.message.to.arrayIndex)
        var message = Message(.snapshot, from: whole.from, to: whole.to, term: whole.term)
        message.isBeat = true
        attend(server)
        nodes[server].peer.receive(.message(message))
        drainFacts(of: server, into: &trace)
    }

    private mutating func answer(
        _ reply: ChunkReply, from: NodeID, to: NodeID, into trace: inout [Event]
    ) {
        let number = network.nextNumber()
        record(
            .replySent(
                message: number, transfer: reply.transfer,
                firstMissing: reply.firstMissing, to: to), at: from, into: &trace)
        let envelope = Message(.snapshot, from: from, to: to, term: 0)
        send(
            Flight(
                number: number, message: envelope, cargo: .reply(reply), event: eventCount,
                sentAt: now, arrivesAt: now), into: &trace)
    }

    mutating func deliver(
        _ reply: ChunkReply, _ flight: borrowing Flight, into trace: inout [Event]
    ) {
        let id = flight.message.to
        let server = id.arrayIndex
        let peer = flight.message.from
        record(
            .replyDelivered(
                message: flight.number, transfer: reply.transfer,
                firstMissing: reply.firstMissing, from: peer), at: id, because: flight.event,
            into: &trace)
        guard nodes[server].peer.transfer(reply.transfer) != nil else { return }
        let taken = nodes[server].peer.take(reply)
        if taken.isDone {
            record(.transferDone(transfer: reply.transfer, to: peer), at: id, into: &trace)
            reports.append(SnapshotReport(leader: id, peer: peer, ok: true, cause: eventCount))
            return
        }
        if let chunk = taken.again { launch(chunk, into: &trace) }
        sendChunks(of: reply.transfer, at: server, into: &trace)
    }

    /// Handles a reply timeout: resends the chunks, or gives up on the transfer.
    mutating func endTransferWait(of transfer: Int, at server: Int, into trace: inout [Event]) {
        guard let before = nodes[server].peer.transfer(transfer) else { return }
        let id = nodes[server].id
        if nodes[server].peer.transferWaitEnded(transfer) {
            record(
                .transferResent(
                    transfer: transfer, to: before.to, from: before.acknowledged,
                    waits: before.silentWaits + 1), at: id, into: &trace)
            return sendChunks(of: transfer, at: server, into: &trace)
        }
        record(
            .transferFailed(transfer: transfer, to: before.to, isFileGone: false), at: id,
            into: &trace)
        reports.append(SnapshotReport(leader: id, peer: before.to, ok: false, cause: eventCount))
    }
}
