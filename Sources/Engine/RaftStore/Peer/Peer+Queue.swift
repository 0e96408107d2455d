import RaftCore

/// Ticks that arrived while the ready loop was busy, grouped by their position in the queue.
@usableFromInline struct QueuedTicks: Sendable {
    /// The number of ticks before each item in the queue.
    var before: [Int] = []
    /// The number of ticks after the last item.
    @usableFromInline var newest = 0
    /// How many items of the queue were stepped already.
    var stepped = 0

    /// Discards the waiting ticks: the timer was set since, so they no longer count.
    mutating func forget() {
        newest = 0
        for offset in before.indices { before[offset] = 0 }
    }

    /// Takes up to `count` of the ticks that come next.
    mutating func take(_ count: Int) {
        if stepped < before.count { before[stepped] -= count } else { newest -= count }
    }

    var next: Int { stepped < before.count ? before[stepped] : newest }
}

/// Decides what must wait. It holds plain values, so that a peer in an array is not copied.
@usableFromInline struct QueueingPolicy: Sendable {
    @usableFromInline let phase: ReadyPhase
    @usableFromInline let stepsWhileBusy: Bool
    @usableFromInline let queued: Int
    @usableFromInline let role: Role
    @usableFromInline let options: RaftOptions

    @inlinable init(
        phase: ReadyPhase, stepsWhileBusy: Bool, queued: Int, role: Role, options: RaftOptions
    ) {
        self.phase = phase
        self.stepsWhileBusy = stepsWhileBusy
        self.queued = queued
        self.role = role
        self.options = options
    }

    @usableFromInline var isQueueing: Bool {
        phase != .idle
            && (!stepsWhileBusy || queued > 0 && !options.mistakes.contains(.ticksPassTheQueue))
    }

    @usableFromInline var holdsTicks: Bool {
        isQueueing && (role != .leader || options.checkQuorum)
            && !options.mistakes.contains(.ticksPassTheQueue)
    }
}

/// The Raft worker's queue. As in TinyKV, messages, requests and ticks are stepped in order of
/// arrival, so that a node never times out on a heartbeat that it has already received.
extension Peer {
    /// Whether new input must wait, for the end of the round or for the items already queued.
    @inlinable @inline(__always) var isQueueing: Bool { queueingPolicy.isQueueing }

    /// Whether ticks must wait too. A node starts an election or steps down because of silence only
    /// after it has stepped everything that arrived earlier. A leader's heartbeats still fall due:
    /// they are sent in the next round.
    @inlinable @inline(__always) public var holdsTicks: Bool { queueingPolicy.holdsTicks }

    @inlinable @inline(__always) var queueingPolicy: QueueingPolicy {
        QueueingPolicy(
            phase: phase, stepsWhileBusy: stepsWhileBusy, queued: queue.count, role: raft.role,
            options: raft.options)
    }

    @inlinable public var hasWaitingTicks: Bool { queuedTicks.newest > 0 }

    /// How far the peer's clock is behind: the number of waiting ticks.
    @usableFromInline
    package var ticksBehind: Int { queuedTicks.before.reduce(queuedTicks.newest, +) }

    /// How many more ticks may wait at the end of the queue. As in etcd, a node that is blocked for
    /// long misses ticks; otherwise it would hold thousands of elections when it continues.
    @inline(__always) @usableFromInline
    package var roomForTicks: Int { max(0, 64 * raft.options.electionTicks - queuedTicks.newest) }

    /// How many messages and requests wait for the ready loop. Only a stalled peer has many.
    package var backlog: Int { queue.count + raft.unsentCount }

    /// The messages that this peer has yet to step or to send.
    package var waitingMessages: [Message] {
        let queued: [Message] = queue.compactMap {
            if case .message(let message) = $0 { message } else { nil }
        }
        return queued + raft.unsentMessages + ready.messages
    }

    /// Steps a message or request at once if the ready loop is idle, or else after this round.
    /// - Returns: why the Raft module rejected it, if it was stepped at once.
    @discardableResult
    @inline(__always)
    public mutating func receive(_ inbound: consuming Inbound) -> Refusal? {
        guard !isQueueing else {
            queue.append(inbound.withCause(with: raft.causes.present))
            queuedTicks.before.append(queuedTicks.newest)
            queuedTicks.newest = 0
            return nil
        }
        return step(inbound)
    }

    private mutating func step(_ inbound: Inbound) -> Refusal? {
        batches.stepped += 1
        switch inbound {
        case .message(let message):
            if endsWithMembership, message.kind == .proposal,
                let change = message.entries.lazy.compactMap({ $0.change }).first,
                let refusal = transferBeforeRemoval(before: change)
            {
                return refusal
            }
            return raft.step(message)
        case .request(let request): return propose(request)
        }
    }

    /// Steps the queued input before the next Ready, stopping at a tick that would fire a timer.
    /// - Returns: false if it stopped at such a tick; `ringTimer` then delivers that tick.
    public mutating func drainQueue() -> Bool {
        guard !queue.isEmpty || queuedTicks.newest > 0 else { return true }
        while raft.failure == nil {
            let ticks = queuedTicks.next
            let quiet = min(ticks, raft.ticksUntilAction - 1)
            if quiet != 0 {
                raft.tick(quiet)
                queuedTicks.take(quiet)
            }
            guard ticks == quiet else { return false }
            guard queuedTicks.stepped < queue.count else { break }
            let next = queue[queuedTicks.stepped]
            raft.attend(to: next.cause, after: raft.causes.last)
            _ = step(next)
            queuedTicks.stepped += 1
        }
        // If the Raft module failed, the rest stays queued, so that those requests still get an
        // answer.
        queue.removeFirst(queuedTicks.stepped)
        queuedTicks.before.removeFirst(queuedTicks.stepped)
        queuedTicks.stepped = 0
        return true
    }

    /// Delivers the tick at which `drainQueue` stopped.
    public mutating func ringTimer() {
        queuedTicks.take(1)
        raft.tick(1)
    }
}
