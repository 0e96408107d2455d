import Localization
import RaftSim

/// Why a snapshot's chunks are sent again. Their triggers lead back to the start of the transfer,
/// and so to the fault that made the snapshot necessary, not to the one that interrupted it.
extension ReasonExplainer {
    /// Why a snapshot ends where it does, or why its transfer starts over.
    func origin(ofSnapshotIn event: Event) -> Reason? {
        switch event.kind {
        case .store(.snapshotGenerated(let position, _)) where !history.world.isObserved:
            return Reason(
                sentence: say(
                    "why.reason.snapshotIsCopy", "node" => event.node, "index" => position.index),
                event: history.event(numbered: event.cause)?.event)
        case _ where event.milestone == .snapshotSent:
            let snapshot: SnapshotProgress? = world(after: move(of: event)).snapshotAttempts.first {
                $0.attempt.lastEvent == event.number
            }
            guard let snapshot, let setback = snapshot.attempt.setback,
                let sentence = SnapshotFormatter(snapshot, l10n).restart
            else { return nil }
            return Reason(
                sentence: l10n.capitalized(sentence) + ".",
                event: history.event(numbered: setback.event)?.event)
        default: return nil
        }
    }

    /// - Returns: nil unless the event resends a chunk, or is a transfer's timeout.
    func resend(_ event: Event) -> Reason? {
        switch event.kind {
        case .transfer(.transferResent(_, let receiver, _, _)),
            .transfer(.transferFailed(_, let receiver, false)):
            return interruption(ofTransferTo: receiver, before: event).map {
                Reason(
                    sentence: say("why.reason.transferInterrupted", "node" => receiver), event: $0)
            }
        case .transfer(.replyDelivered):
            // The reply and the chunks that it asks for share a row, which is about the reply.
            let next = history.event(numbered: event.number + 1)?.event
            return next.flatMap { $0.cause == event.number ? repeatedChunk($0) : nil }
        default: return repeatedChunk(event)
        }
    }

    func startOfTransfer(from sender: NodeID, to receiver: NodeID, upTo end: Int) -> Event? {
        history.lastEvent(upTo: end) { event in
            guard case .transfer(.transferStarted(_, receiver, _, _)) = event.kind else {
                return false
            }
            return event.node == sender
        }?.event
    }

    /// What kept the replies from a sender whose wait ends in this event.
    private func interruption(ofTransferTo receiver: NodeID, before timeout: Event) -> Event? {
        let sender = timeout.node
        let end = move(of: timeout) - 1
        guard let start = startOfTransfer(from: sender, to: receiver, upTo: end) else { return nil }
        let world = world(after: end)
        guard world.runningNodes.contains(receiver) else { return stop(of: receiver, upTo: end) }
        let ends: NodeSet = [sender, receiver]
        let inFlight: [Int?] = world.network.flights.filter {
            $0.message.kind == .snapshot && [$0.message.from, $0.message.to] == ends
        }.map { $0.number }
        return last(after: start, end) { event in
            if let lost = event.lostMessage, lost.kind == .snapshot {
                return [lost.from, lost.to] == ends
            }
            return inFlight.contains(event.postpones)
        }
    }

    /// Leads from a chunk that is sent again to the loss of its previous copy.
    private func repeatedChunk(_ event: Event) -> Reason? {
        guard let chunk = event.sentChunk else { return nil }
        let end = move(of: event)
        guard let start = startOfTransfer(from: event.node, to: chunk.receiver, upTo: end) else {
            return nil
        }
        let previous = last(after: start, end - 1) {
            $0.node == event.node && $0.sentChunk?.receiver == chunk.receiver
                && $0.sentChunk?.offset == chunk.offset
        }
        guard let previous, let message = previous.sentChunk?.message else { return nil }
        let loss = last(after: previous, end) { later in
            if later.lostMessage?.number == message { return true }
            // A receiver keeps the chunks only in its memory.
            return later.node == chunk.receiver && later.mayLoseState
        }
        return loss.map {
            Reason(
                sentence: say(
                    "why.reason.sentBefore", "node" => event.node, "step" => l10n.step(of: previous)
                ),
                event: $0
            )
        }
    }
}

extension Event {
    /// The first chunk of a transfer is recorded as the sending of the snapshot message.
    fileprivate var sentChunk: (message: Int, offset: Int, receiver: NodeID)? {
        switch kind {
        case .network(.sent(let message, .snapshot, let to)): (message, 0, to)
        case .transfer(.chunkSent(let message, _, let offset, let to)): (message, offset, to)
        default: nil
        }
    }
}
