import RaftCore
import RaftStore

/// Each node's clock, which may run faster or slower than true time.
extension Simulation {
    /// Makes a node's clock run faster or slower than true time from now on.
    /// - Parameter rate: in parts per million.
    mutating func setClock(of id: NodeID, rate: Int, into trace: inout [Event]) -> InputRefusal? {
        guard node(id) != nil else { return .noSuchNode }
        guard isTimed else { return .wrongState }
        let server = id.arrayIndex
        catchUp(server)
        nodes[server].clockRate = rate
        record(.cluster(.clockSet(rate: rate)), at: id, into: &trace)
        scheduleTimer(of: server)
        return nil
    }

    /// The length of one tick on a node's clock, in microseconds.
    @inline(__always)
    func tickLength(of server: Int) -> Microseconds {
        let tick = options.tick.microseconds
        let rate = nodes[server].clockRate
        return rate == Node.trueClock ? tick : max(1, tick * Int64(Node.trueClock) / Int64(rate))
    }

    /// How long `count` ticks take on a node's clock.
    public func span(ofTicks count: Int, at id: NodeID) -> Duration {
        Duration(microseconds: Int64(count) * tickLength(of: id.arrayIndex))
    }
}

/// The current state of a node's timer, to the microsecond.
public struct TimerReading: Hashable, Sendable {
    public enum Kind: Hashable, Sendable { case election, heartbeat }

    public let kind: Kind
    public let elapsed: Duration
    public let total: Duration
    /// Whether it is an election timer that starts no election when it runs out.
    public let isManual: Bool

    /// Whether it has run out, and waits for the user.
    public var isWaiting: Bool { isManual && elapsed >= total }

    public var left: Duration {
        Duration(microseconds: max(0, total.microseconds - elapsed.microseconds))
    }
}

extension Simulation {
    /// Ticks since a node's election timer started or, on a leader, since its last quorum check.
    /// This includes the ticks that have passed since the node was last updated.
    public func ticksCounted(by node: Node) -> Int {
        let counted = node.peer.raft.electionElapsed
        guard isTimed, node.isRunning, !node.peer.holdsTicks else { return counted }
        let since = max(0, now.microseconds - node.tickAnchor.microseconds)
        return counted + Int(clamping: since / tickLength(of: node.id.arrayIndex))
    }

    /// A running node's election timer or, on a leader, its heartbeat timer. It is nil if the node
    /// is down, frozen or not a voter, and at the manual pace.
    public func timer(of id: NodeID) -> TimerReading? {
        guard pace == .auto, (1...nodes.count).contains(Int(id.rawValue)) else { return nil }
        return timer(of: nodes[id.arrayIndex])
    }

    /// Whether ticks wait in a node's queue. Its timer has not counted them, and shows too much.
    package func isTimerBehind(at id: NodeID) -> Bool {
        let server = id.arrayIndex
        guard nodes[server].peer.holdsTicks else { return false }
        let sinceLastTick = now.microseconds - nodes[server].tickAnchor.microseconds
        return nodes[server].peer.ticksBehind > 0 || sinceLastTick >= tickLength(of: server)
    }

    // Borrowed, because copying a node takes far longer than reading its timer.
    private func timer(of node: borrowing Node) -> TimerReading? {
        guard node.isRunning, let (isHeartbeat, counted, total) = node.peer.raft.timerTicks
        else { return nil }
        let tick = tickLength(of: node.id.arrayIndex)
        var since = max(0, now.microseconds - node.tickAnchor.microseconds)
        // The timer is paused while the node holds back its ticks until a write ends.
        if node.peer.holdsTicks { since %= tick }
        return TimerReading(
            kind: isHeartbeat ? .heartbeat : .election,
            elapsed: Duration(
                microseconds: min(Int64(counted) * tick + since, Int64(total) * tick)),
            total: Duration(microseconds: Int64(total) * tick),
            isManual: !isHeartbeat && options.timeouts == .manual)
    }
}

extension Raft {
    /// How many ticks the running timer has counted, and how many it takes; nil if none runs.
    fileprivate var timerTicks: (isHeartbeat: Bool, counted: Int, total: Int)? {
        if role == .leader { return (true, heartbeatElapsed, options.heartbeatTicks) }
        guard isPromotable else { return nil }
        // A timer that has run out while it could not fire does so at the next tick.
        let limit = options.holdsElectionTimer ? electionTimeout : electionTimeout - 1
        return (false, min(electionElapsed, limit), electionTimeout)
    }
}
