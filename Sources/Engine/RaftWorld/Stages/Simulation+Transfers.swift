import RaftCore
import RaftStore

/// Keeps the `TransferRecord` up to date.
extension Simulation {
    /// - Parameter number: the number of the event.
    mutating func noteTransfer(_ kind: Event.Kind, at node: NodeID, number: Int) -> Milestone? {
        switch kind {
        case .fact(.snapshot(let fact)): return noteDecision(fact, at: node, number: number)
        case .transfer(let event): return noteChunks(event, at: node)
        case _ where stages.transfers.attempts.isEmpty: return nil
        case .fact(.messageIgnored(.snapshot, let sender, let term, let ownTerm, _))
        where term < ownTerm:
            return failAttempt(.staleTerm, number: number) {
                $0.receiver == node && $0.sender == sender && $0.term == term
                    && $0.stage == .received
            }
        case .store(let event): return noteWorker(event, at: node)
        case .loop(.installed(let position)):
            _ = advanceAttempt(at: node, position.index, to: .halfInstalled)
        case .loop(.persisted): return noteReplacedLog(at: node) ? .installed : nil
        case .order(.restarted) where follows(.loopAwaitsLoad):
            // No load follows the repair of an installation that already had its data.
            _ = noteReplacedLog(at: node)
        case .network(.delivered(let message, .snapshot, _)):
            return noteArrival(ofMessage: message, at: node)
        case .network(.lost(let message, .snapshot, _, _, _)):
            return noteLoss(ofMessage: message)
        case .order(.crashed), .observed(.killed):
            noteSurvivingInstallation(at: node)
            stages.transfers.noteCrash(of: node, at: now, event: number)
        case .cluster(.wiped), .cluster(.destroyed):
            stages.transfers.remove { $0.receiver == node && $0.stage >= .received }
        case .observed(let news): return noteReportedSnapshot(news, at: node)
        default: break
        }
        return nil
    }

    private mutating func noteDecision(_ fact: SnapshotFact, at node: NodeID, number: Int)
        -> Milestone?
    {
        switch fact {
        case .snapshotUnavailable(let peer, let next, _):
            wantSnapshot(at: node, for: peer, next: next)
            return nil
        case .snapshotChosen(let peer, let position, let next, let compacted):
            var attempt = attempt(from: node, to: peer, term: state(of: node).term, position)
            attempt.neededIndex = next <= compacted ? next : nil
            attempt.reach(.chosen, at: now, event: number)
            stages.transfers.prepare(attempt)
            return nil
        case .snapshotRestored(let leader, let position, _):
            let isNew: Bool = stages.transfers.advance(
                node, index: position.index, from: leader, to: .installing, at: now, event: number)
            // The options may have changed while the snapshot was on its way.
            let isLoadedFirst: Bool = loadsFirst(node)
            stages.transfers.update(where: { $0.receiver == node && $0.stage == .installing }) {
                $0.loadsFirst = isLoadedFirst
            }
            return isNew ? .received : nil
        case .snapshotIgnored(let leader, let position, _, let reason):
            return failAttempt(.refused(reason), number: number) {
                $0.receiver == node && $0.sender == leader && $0.position == position
            }
        }
    }

    // MARK: Generating

    private mutating func wantSnapshot(at sender: NodeID, for receiver: NodeID, next: LogIndex) {
        var attempt = SnapshotAttempt(
            sender: sender, receiver: receiver, term: state(of: sender).term ?? 0)
        let known = stages.transfers.unsent(from: sender, to: receiver, term: attempt.term)
        guard known.stage != .generating else { return }
        attempt.neededIndex = next
        attempt.loadsFirst = loadsFirst(receiver)
        // The snapshot that is being generated for another follower serves this one too.
        let node: Node = nodes[sender.arrayIndex]
        if case .generate(let machine) = node.peer.regionWorker.current {
            attempt.position = machine.position
            attempt.reach(.generating, at: node.regionTask.start, event: node.regionTask.event)
        }
        stages.transfers.prepare(attempt)
    }

    private mutating func noteWorker(_ event: StoreEvent, at node: NodeID) -> Milestone? {
        let time: VirtualTime = now
        let number: Int = eventCount
        let awaitsGeneration: (SnapshotAttempt) -> Bool = {
            $0.sender == node && $0.stage <= .generating
        }
        switch event {
        case .generationStarted(let position, let count):
            let isWanted: Bool = stages.transfers.update(where: awaitsGeneration) {
                $0.position = position
                $0.reach(.generating, at: time, event: number)
            }
            return isWanted && count == 1 ? .generating : nil
        case .generationFailed:
            stages.transfers.update(where: awaitsGeneration) {
                $0.position = nil
                $0.reach(.wanted, at: time, event: number)
            }
            return nil
        case .snapshotGenerated(let position, _):
            let data: KeyValueMap? = nodes[node.arrayIndex].peer.disk.file(at: position)?.data
            let isWanted: Bool = stages.transfers.update(where: awaitsGeneration) {
                $0.position = position
                $0.data = data
                $0.reach(.generated, at: time, event: number)
            }
            return isWanted ? .generated : nil
        case .snapshotReceived: return .received
        case .takeoverStarted(let position)
        where nodes[node.arrayIndex].peer.awaitedLoad == position:
            return nil
        case .takeoverStarted(let position):
            // After a crash, this is the first sign that the installation has survived.
            return advanceAttempt(at: node, position.index, to: .installed) ? .installed : nil
        case .snapshotApplied(let position, _):
            let stage: SnapshotAttempt.Stage =
                loadsFirst(node, position.index) ? .halfInstalled : .loaded
            return advanceAttempt(at: node, position.index, to: stage) ? .loaded : nil
        default: return nil
        }
    }

    // MARK: Sending

    /// The attempt that was prepared for this snapshot, or else a new one.
    private func attempt(
        from sender: NodeID, to receiver: NodeID, term: Term?, _ position: Position?
    )
        -> SnapshotAttempt
    {
        var attempt = stages.transfers.unsent(from: sender, to: receiver, term: term ?? 0)
        if attempt.position != position { attempt.times = SnapshotAttempt.Times() }
        attempt.position = position
        attempt.loadsFirst = loadsFirst(receiver)
        attempt.data = position.flatMap { nodes[sender.arrayIndex].peer.disk.file(at: $0)?.data }
        return attempt
    }

    /// Notes that the last event has sent a snapshot, or has started to.
    mutating func noteSnapshotSent(
        _ message: Message, _ position: Position?, as carrier: SnapshotAttempt.Carrier,
        chunks: Int? = nil, in trace: inout [Event]
    ) {
        guard keepsRecords, nodes.indices.contains(message.to.arrayIndex) else { return }
        var attempt = attempt(from: message.from, to: message.to, term: message.term, position)
        attempt.carrier = carrier
        attempt.chunkCount = chunks
        attempt.sentChunks = 1
        attempt.times.lastSent = (chunks ?? 1) == 1 ? now : nil
        attempt.formerState = state(of: message.to)
        attempt.formerData = data(of: message.to)?.map
        attempt.reach(.sending, at: now, event: eventCount)
        let resumes: Bool = chunks != nil && heldChunks(of: attempt).contains(true)
        stages.transfers.send(attempt, resumes: resumes)
        if recordsEvents { trace[trace.endIndex - 1].milestone = .snapshotSent }
    }

    private mutating func noteChunks(_ event: TransferEvent, at node: NodeID) -> Milestone? {
        let time: VirtualTime = now
        switch event {
        case .chunkSent(_, let transfer, let chunk, _):
            stages.transfers.update(where: { $0.carrier == .transfer(transfer) }) {
                $0.sentChunks = max($0.sentChunks, chunk + 1)
                if $0.sentChunks == $0.chunkCount { $0.times.lastSent = $0.times.lastSent ?? time }
            }
            return nil
        case .chunkDelivered(_, let transfer, let chunk, _):
            return noteDelivery(ofChunk: chunk, by: .transfer(transfer), at: node)
        case .chunkRefused(let transfer, _, .notNewer):
            return failAttempt(.refused(.notNewer), number: eventCount) {
                $0.carrier == .transfer(transfer)
            }
        case .chunkRefused(let transfer, _, .fileThere):
            // Another sender was faster with the same snapshot.
            let commit: LogIndex = state(of: node).commit ?? 0
            return failAttempt(.refused(.notNewer), number: eventCount) {
                $0.carrier == .transfer(transfer) && $0.stage == .sending
                    && ($0.position?.index ?? 0) <= commit
            }
        case .transferFailed(_, let receiver, isFileGone: true):
            stages.transfers.remove { $0.sender == node && $0.receiver == receiver && !$0.isSent }
            return nil
        case .transferFailed(let transfer, _, _):
            return failAttempt(.gaveUp, number: eventCount) {
                $0.carrier == .transfer(transfer) && $0.stage == .sending
            }
        default: return nil
        }
    }

    private mutating func noteLoss(ofMessage message: Int) -> Milestone? {
        failAttempt(.lost, number: eventCount) {
            $0.carrier == .message(message) && $0.stage == .sending
        }
    }

    // MARK: Receiving

    /// With fewer chunks, the middle of a transfer is too close to its ends to be worth a stop.
    private static let minChunksWithMiddle = 4

    /// - Precondition: The receiver has not handled the chunk yet.
    private mutating func noteDelivery(
        ofChunk chunk: Int, by carrier: SnapshotAttempt.Carrier, at node: NodeID
    ) -> Milestone? {
        let time: VirtualTime = now
        let number: Int = eventCount
        let state: NodeState = state(of: node)
        let data: KeyValueMap? = data(of: node)?.map
        var isMiddle = false
        stages.transfers.update(where: { $0.carrier == carrier && !$0.hasReplacedLog }) {
            $0.formerState = state
            $0.formerData = data
            $0.times.firstReceived = $0.times.firstReceived ?? time
            let count: Int = $0.chunkCount ?? 1
            guard count >= Simulation.minChunksWithMiddle, !$0.isPastHalf, !$0.isOver else {
                return
            }
            isMiddle = chunk + 1 == count / 2
            $0.isPastHalf = isMiddle
            if isMiddle { $0.lastEvent = number }
        }
        return isMiddle ? .halfReceived : nil
    }

    /// Notes that a node has a whole snapshot, which its Raft module is given next.
    mutating func noteWholeSnapshot(_ message: Message) {
        let time: VirtualTime = now
        let number: Int = eventCount
        stages.transfers.update(where: {
            $0.sender == message.from && $0.receiver == message.to && $0.stage == .sending
                && $0.position == message.snapshot?.position
        }) { $0.reach(.received, at: time, event: number) }
    }

    private mutating func noteArrival(ofMessage message: Int, at node: NodeID) -> Milestone? {
        let time: VirtualTime = now
        let number: Int = eventCount
        let isCarried: (SnapshotAttempt) -> Bool = {
            $0.carrier == .message(message) && $0.stage == .sending
        }
        // Log output rarely shows what becomes of a snapshot.
        if source == .log { stages.transfers.remove(where: isCarried) }
        _ = noteDelivery(ofChunk: 0, by: .message(message), at: node)
        let isKnown: Bool = stages.transfers.update(where: isCarried) {
            $0.reach(.received, at: time, event: number)
        }
        guard isKnown else { return nil }
        // Attached code may drop a stale message without a word. If it installs the snapshot after
        // all, that revives the attempt.
        guard isObserved, let term = state(of: node).term else { return .received }
        let failure: Milestone? = failAttempt(.staleTerm, number: number) {
            $0.carrier == .message(message) && (1..<max(1, term)).contains($0.term)
        }
        return failure ?? .received
    }

    /// The writes that install a snapshot may survive a crash without events of their own.
    private mutating func noteSurvivingInstallation(at node: NodeID) {
        let records = nodes[node.arrayIndex].peer.disk.keyValue.durable
        let applied: LogIndex = records.apply.applied.index
        guard records.region.status == .applying || loadsFirst(node, applied) else { return }
        _ = advanceAttempt(at: node, applied, to: .halfInstalled)
        _ = noteReplacedLog(at: node)
    }

    /// - Returns: whether a write to the Raft store has just completed an installation.
    private mutating func noteReplacedLog(at node: NodeID) -> Bool {
        let base: LogIndex = nodes[node.arrayIndex].peer.disk.raft.durable.entries.base.index
        let isReplaced: Bool = stages.transfers.attempts.contains {
            $0.receiver == node && $0.stage == .halfInstalled && $0.position?.index == base
        }
        return isReplaced
            && advanceAttempt(at: node, base, to: loadsFirst(node, base) ? .loaded : .installed)
    }

    /// Whether a node would load a snapshot's data with its first write.
    private func loadsFirst(_ node: NodeID) -> Bool {
        follows(.loopAwaitsLoad) && self.node(node)?.simulatedPeer?.waitsForData == true
    }

    private func loadsFirst(_ node: NodeID, _ index: LogIndex) -> Bool {
        stages.transfers.attempts.contains {
            $0.receiver == node && $0.position?.index == index && $0.hasReplacedLog && $0.loadsFirst
        }
    }

    mutating func advanceAttempt(
        at node: NodeID, _ index: LogIndex, to stage: SnapshotAttempt.Stage
    ) -> Bool {
        stages.transfers.advance(node, index: index, to: stage, at: now, event: eventCount)
    }

    /// Ends the matching attempts that are sent but not installed.
    private mutating func failAttempt(
        _ failure: SnapshotAttempt.Failure, number: Int, where matches: (SnapshotAttempt) -> Bool
    ) -> Milestone? {
        let time: VirtualTime = now
        let hasFailed: Bool = stages.transfers.update(where: {
            $0.isSent && !$0.hasReplacedLog && $0.failure?.isIgnored != true && matches($0)
        }) { $0.fail(failure, at: time, event: number) }
        return hasFailed ? .snapshotFailed : nil
    }
}
