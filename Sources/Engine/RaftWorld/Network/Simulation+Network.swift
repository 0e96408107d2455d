import RaftCore
import RaftStore

extension Simulation {
    /// Sends the messages in the outbox: numbers each one and draws its latency and faults at
    /// random. A snapshot is sent in chunks.
    mutating func sendOutbox(into trace: inout [Event]) {
        guard !outbox.isEmpty else { return }
        for message in outbox {
            if message.kind == .snapshot {
                startTransfer(message, into: &trace)
            } else {
                send(message, into: &trace)
            }
        }
        outbox.removeAll(keepingCapacity: true)
    }

    private mutating func send(_ message: Message, into trace: inout [Event]) {
        let (number, event) = assignNumber(message, into: &trace)
        if requests.openCount > 0 { requests.recordSent(message, at: now) }
        let stamp = stamp(for: message)
        let hasLeft = launch(
            Flight(
                number: number, message: message, stamp: stamp, event: event, sentAt: now,
                arrivesAt: now), into: &trace)
        guard hasLeft else { return }
        let link = network[message.from, message.to]
        if random.chance(partsPerMillion: link.faults.duplicate ?? options.duplicate) {
            noteCopy(of: number, message)
            let copy = assignNumber(message, into: &trace).number
            record(
                .duplicated(message: number, copy: copy), at: message.from, because: event,
                into: &trace)
            _ = launch(
                Flight(
                    number: copy, message: message, stamp: stamp, event: eventCount, sentAt: now,
                    arrivesAt: now, copyOf: number),
                into: &trace)
        }
    }

    /// Sends a chunk of a snapshot or the reply to one; like any message, it may be duplicated.
    mutating func send(_ flight: Flight, into trace: inout [Event]) {
        guard launch(flight, into: &trace) else { return }
        let link = network[flight.message.from, flight.message.to]
        guard random.chance(partsPerMillion: link.faults.duplicate ?? options.duplicate) else {
            return
        }
        noteCopy(of: flight.number, flight.message)
        let copy = network.nextNumber()
        record(
            .duplicated(message: flight.number, copy: copy), at: flight.message.from,
            because: flight.event, into: &trace)
        launch(
            Flight(
                number: copy, message: flight.message, cargo: flight.cargo, event: eventCount,
                sentAt: now, arrivesAt: now, copyOf: flight.number), into: &trace)
    }

    /// - Returns: the number given to the message, and the number of its `sent` event.
    mutating func assignNumber(_ message: Message, into trace: inout [Event]) -> (
        number: Int, event: Int
    ) {
        let number = network.nextNumber(sending: message)
        record(
            .sent(message: number, kind: message.kind, to: message.to), at: message.from,
            because: message.cause, into: &trace)
        let event = eventCount
        if keepsRecords, message.kind.isAboutVotes {
            noteBallot(message, number: number)
            noteFirstRequest(message, in: &trace)
        }
        if keepsRecords, stages.repair.isWatchingMessages {
            noteRepairMessage(message, number: number, in: &trace)
        }
        if keepsRecords, !stages.unawaited.pending.isEmpty { noteUnawaitedEntries(sentIn: message) }
        if message.kind == .snapshot {
            noteSnapshotSent(message, message.snapshot?.position, as: .message(number), in: &trace)
        }
        noteSent(message, into: &trace)
        return (number, event)
    }

    /// Reports an outgoing message to the checker. Later engines do this even while an invariant is
    /// violated, because the user may let the world continue.
    mutating func noteSent(_ message: Message, into trace: inout [Event]) {
        guard isChecked, violation == nil || checker.checks(at: .electedByMajority) else { return }
        let found = checker.sent(message, in: nodes)
        if violation == nil { stop(found, into: &trace) }
    }

    /// Puts a flight into the network, after whatever its link still has to transmit.
    /// - Returns: false if the link is cut.
    @discardableResult
    mutating func launch(_ flight: consuming Flight, into trace: inout [Event]) -> Bool {
        let from = flight.message.from
        let to = flight.message.to
        let link = network[from, to]
        guard !link.isCut else {
            lose(flight, reason: .linkCut, into: &trace)
            network.droppedAtCut.append(flight)
            return false
        }
        var latency = draw(link.faults.latency ?? options.latency)
        flight.willBeLost = random.chance(partsPerMillion: link.faults.loss ?? options.loss)
        let corrupt = link.faults.corrupt ?? options.corrupt
        flight.isDamaged = corrupt > 0 && random.chance(partsPerMillion: corrupt)
        // A lost message vanishes halfway, where the user can see it.
        if flight.willBeLost { latency = Duration(microseconds: latency.microseconds / 2) }
        var departure = now
        let bandwidth = link.faults.bandwidth ?? options.bandwidth
        if bandwidth > 0 {
            departure = max(now, link.freeAt) + Simulation.span(flight.size, at: bandwidth)
            network[from, to].freeAt = departure
        }
        flight.arrivesAt = departure + latency
        if !flight.willBeLost { flight.arrivesAt = inOrder(flight.arrivesAt, flight.message) }
        let (number, arrival) = (flight.number, flight.arrivesAt)
        let slot = network.insert(flight)
        schedule(.flight(slot: slot, message: number, number: 0), at: arrival)
        return true
    }

    /// The time to transmit `bytes` at `bandwidth` bytes a second; at least a microsecond.
    static func span(_ bytes: Int, at bandwidth: ByteCount) -> Duration {
        Duration(microseconds: max(1, Microseconds(bytes) * 1_000_000 / bandwidth))
    }

    /// Numbers the messages of one command at the manual pace: by receiver, then in sending order.
    mutating func numberOutbox(into trace: inout [Event]) {
        let sorted = outbox.enumerated().sorted {
            ($0.element.to, $0.offset) < ($1.element.to, $1.offset)
        }
        outbox.removeAll(keepingCapacity: true)
        for (_, message) in sorted {
            let (number, event) = assignNumber(message, into: &trace)
            _ = network.insert(
                Flight(
                    number: number, message: message, data: snapshotData(for: message),
                    stamp: stamp(for: message), event: event, sentAt: now, arrivesAt: now))
        }
    }

    private func snapshotData(for message: Message) -> KeyValueMap? {
        guard message.kind == .snapshot, let position = message.snapshot?.position else {
            return nil
        }
        return nodes[message.from.arrayIndex].peer.disk.file(at: position)?.data
    }

    // MARK: Delivery

    /// Handles a message that reaches its receiver, or the point where it gets lost. The message is
    /// moved out of the network, not copied. If it has to wait, it stays in its slot.
    mutating func land(slot: Int, into trace: inout [Event]) {
        guard let receiver = network.routeOfFlight(in: slot)?.to else { return }
        if network.willBeLost(slot: slot) {
            guard let flight = network.removeArrived(slot: slot) else { return }
            lose(flight, reason: .chance, into: &trace)
        } else if nodes[receiver.arrayIndex].isFrozen {
            network.update(slot: slot) { $0.isWaiting = true }
        } else if hasToWait(slot: slot) {
            network.update(slot: slot) { $0.isBehind = true }
        } else if let flight = network.removeArrived(slot: slot) {
            _ = receive(flight, into: &trace)
        }
    }

    /// Hands a message to its receiver, unless that is frozen.
    mutating func deliver(_ flight: Flight, slot: Int, into trace: inout [Event]) -> InputRefusal? {
        let server = flight.message.to.arrayIndex
        guard !nodes[server].isUp || !nodes[server].isFrozen else { return .wrongState }
        network.remove(slot: slot)
        return receive(flight, into: &trace)
    }

    /// Gives the receiver a flight that has already been removed from the network.
    private mutating func receive(
        _ flight: borrowing Flight, into trace: inout [Event]
    ) -> InputRefusal? {
        let server = flight.message.to.arrayIndex
        releaseNext(from: flight.message.from, to: flight.message.to)
        guard nodes[server].isUp else {
            lose(flight, reason: .receiverDown, into: &trace)
            return .receiverIsDown
        }
        if flight.isDamaged, case .chunk = flight.cargo {
            // The checksum of the chunk is for the receiver to check.
        } else if flight.isDamaged {
            lose(flight, reason: .damaged, into: &trace)
            return nil
        }
        if destroysPeers, flight.stamp == nil, nodes[server].peer.isDestroyed {
            // The peer is destroyed, so nothing can assemble the chunks of a snapshot.
            lose(flight, reason: .receiverDown, into: &trace)
            return nil
        }
        network.countDelivered(flight)
        if flight.hasTwin, keepsRecords { noteArrival(ofTwin: copy flight) }
        catchUp(server)
        guard !flight.isPlain else { return deliverMessage(flight, to: server, into: &trace) }
        switch flight.cargo {
        case .message: return deliverMessage(flight, to: server, into: &trace)
        case .chunk(let chunk):
            deliver(flight.isDamaged ? chunk.damaged : chunk, flight, into: &trace)
        case .reply(let reply): deliver(reply, flight, into: &trace)
        }
        return nil
    }

    private mutating func deliverMessage(
        _ flight: borrowing Flight, to server: Int, into trace: inout [Event]
    ) -> InputRefusal? {
        let message = flight.message
        record(
            .delivered(message: flight.number, kind: message.kind, from: message.from),
            at: message.to, because: flight.event, into: &trace)
        if let stamp = flight.stamp, filterByEpoch(message, stamp, to: server, into: &trace) {
            return nil
        }
        if !campaigns.isEmpty { noteFollower(message) }
        if message.kind == .proposal { noteDelivery(ofProposal: message) }
        checker.delivered(message, sentAt: flight.sentAt, now: now)
        let before = PreVoteGuardedState(nodes[server].peer.raft)
        let refusal: Refusal?
        attend(server)
        if let data = flight.data {
            refusal = nodes[server].peer.receive(message, state: data, now: now.microseconds)
        } else {
            refusal = nodes[server].peer.receive(.message(message))
        }
        if message.kind == .preVote, violation == nil {
            let found = checker.checkPreVote(
                by: message.from, server, before, nodes[server].peer.raft)
            if found != nil { drainFacts(of: server, into: &trace) }
            stop(found, into: &trace)
        }
        noteQueue(of: server, into: &trace)
        settle(server, into: &trace)
        return refusal.map(InputRefusal.init)
    }

    /// Records that the node's queue is waiting for the next round of its ready loop.
    mutating func noteQueue(of server: Int, into trace: inout [Event]) {
        let waiting = nodes[server].peer.queue.count
        guard waiting > 0 else { return }
        record(.queued(waiting: waiting), at: nodes[server].id, into: &trace)
    }

    mutating func lose(_ flight: borrowing Flight, reason: LossReason, into trace: inout [Event]) {
        network.countLost(flight)
        let (from, to) = (flight.message.from, flight.message.to)
        let cause =
            switch reason {
            case .linkCut: network[from, to].cutBy
            case .receiverDown where !nodes[to.arrayIndex].isUp: nodes[to.arrayIndex].stoppedBy
            case .chance, .receiverDown, .dropped, .damaged: flight.event
            }
        if !flight.message.entries.isEmpty { stages.repair.missedEntries.insert(to) }
        record(
            .lost(
                message: flight.number, kind: flight.message.kind, from: from, to: to,
                reason: reason), at: .none, because: cause, into: &trace)
        if recordsEvents, case .reply = flight.cargo {
            trace[trace.endIndex - 1].isAboutSnapshotReply = true
        }
    }

    /// Drops the messages in flight on a link that was cut.
    mutating func loseFlights(in slots: [Int], into trace: inout [Event]) {
        for slot in slots {
            guard let flight = network.remove(slot: slot) else { continue }
            lose(flight, reason: .linkCut, into: &trace)
        }
    }

    // MARK: Reports from the transport

    /// Tells the leaders how their snapshot transfers ended. At the manual pace the user does that.
    mutating func settleReports(into trace: inout [Event]) {
        while !reports.isEmpty {
            let report = reports.removeFirst()
            let server = report.leader.arrayIndex
            guard nodes[server].isRunning else { continue }
            catchUp(server)
            record(
                .snapshotReported(peer: report.peer, ok: report.ok), at: report.leader,
                because: report.cause, into: &trace)
            attend(server)
            nodes[server].peer.reportSnapshot(report.peer, ok: report.ok)
            settle(server, into: &trace)
        }
    }
}

/// The outcome of a snapshot that a leader sent.
struct SnapshotReport: Sendable {
    let leader: NodeID
    let peer: NodeID
    let ok: Bool
    /// The number of the event that decided it.
    let cause: Int
}

extension InputRefusal {
    init(_ refusal: Refusal) {
        switch refusal {
        case .dropped: self = .dropped
        case .unknownPeer: self = .unknownPeer
        }
    }
}
