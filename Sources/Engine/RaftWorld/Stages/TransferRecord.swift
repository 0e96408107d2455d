import RaftCore

/// The snapshot attempts that are under way, and the last result for each receiver.
struct TransferRecord: Sendable {
    /// Oldest first.
    private(set) var attempts: [SnapshotAttempt] = []

    /// Changes the attempts that pass a test.
    /// - Returns: whether there were any.
    @discardableResult
    mutating func update(
        where matches: (SnapshotAttempt) -> Bool, _ change: (inout SnapshotAttempt) -> Void
    ) -> Bool {
        let offsets: [Int] = attempts.indices.filter { matches(attempts[$0]) }
        for offset in offsets { change(&attempts[offset]) }
        return !offsets.isEmpty
    }

    mutating func remove(where matches: (SnapshotAttempt) -> Bool) {
        attempts.removeAll(where: matches)
    }

    /// The attempt that a leader is preparing for a node, or else a new one.
    func unsent(from sender: NodeID, to receiver: NodeID, term: Term) -> SnapshotAttempt {
        attempts.last {
            !$0.isSent && $0.sender == sender && $0.receiver == receiver && $0.term == term
        } ?? SnapshotAttempt(sender: sender, receiver: receiver, term: term)
    }

    /// Stores an attempt that is not sent yet. Earlier failures stay until it is.
    mutating func prepare(_ attempt: SnapshotAttempt) {
        remove { !$0.isSent && $0.sender == attempt.sender && $0.receiver == attempt.receiver }
        attempts.append(attempt)
    }

    /// Stores an attempt that has just been sent, in place of those that it supersedes.
    /// - Parameter resumes: whether the receiver still has chunks of the same snapshot.
    mutating func send(_ attempt: SnapshotAttempt, resumes: Bool) {
        var attempt = attempt
        // A failure from before the receiver last caught up has nothing to do with this attempt.
        let failed: SnapshotAttempt? = attempts.last {
            $0.receiver == attempt.receiver && $0.failure != nil
                && ($0.position?.index ?? 0) > (attempt.formerState?.commit ?? 0)
        }
        if !resumes, let failed, let failure = failed.failure {
            attempt.setback = SnapshotAttempt.Setback(
                failure: failure, sender: failed.sender, event: failed.lastEvent)
        }
        remove { old in
            let isReplaced: Bool = old.sender == attempt.sender && !old.hasReplacedLog
            return old.receiver == attempt.receiver && (old.failure != nil || isReplaced)
        }
        attempts.append(attempt)
    }

    /// Notes that a snapshot has taken the place of a node's log, and so of any earlier snapshot.
    /// - Returns: whether an attempt has thereby reached a new stage.
    mutating func advance(
        _ receiver: NodeID, index: LogIndex, from sender: NodeID? = nil,
        to stage: SnapshotAttempt.Stage, at time: VirtualTime, event: Int
    ) -> Bool {
        let matching: [Int] = attempts.indices.filter {
            attempts[$0].receiver == receiver && attempts[$0].position?.index == index
                && attempts[$0].isSent && attempts[$0].sender == sender ?? attempts[$0].sender
        }
        guard let offset = matching.max(by: { attempts[$0].stage < attempts[$1].stage }),
            attempts[offset].stage < stage
        else { return false }
        var attempt: SnapshotAttempt = attempts.remove(at: offset)
        attempt.reach(stage, at: time, event: event)
        remove { $0.receiver == receiver && $0.hasReplacedLog }
        attempts.append(attempt)
        return true
    }

    mutating func noteCrash(of node: NodeID, at time: VirtualTime, event: Int) {
        remove { $0.sender == node && !$0.isSent }
        // A snapshot that travels as one message no longer depends on its sender.
        update(where: {
            $0.sender == node && $0.stage == .sending && $0.chunkCount != nil && !$0.isOver
        }) { $0.fail(.senderCrashed, at: time, event: event) }
        update(where: { $0.receiver == node && !$0.isOver }) { attempt in
            switch attempt.stage {
            case .sending where attempt.times.firstReceived != nil:
                // The sender continues, but the chunks were only in the receiver's memory.
                attempt.setback = SnapshotAttempt.Setback(
                    failure: .receiverCrashed, sender: attempt.sender, event: event)
                attempt.times.firstReceived = nil
                attempt.isPastHalf = false
            case .received, .installing:
                attempt.stage = .received
                attempt.fail(.receiverCrashed, at: time, event: event)
            default: break
            }
        }
    }
}
