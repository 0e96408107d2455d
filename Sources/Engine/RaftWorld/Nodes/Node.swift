import RaftCore
import RaftStore

/// One server of the simulated cluster: a peer with its power switch and its clock.
public struct Node: Sendable {
    public let id: NodeID
    /// While the node is down, only the peer's disk is meaningful.
    @Shared public internal(set) var peer: Peer
    public internal(set) var isUp = true
    /// Whether the node is paused: messages wait, and ticks do not count.
    public internal(set) var isFrozen = false
    /// The injected bugs, which persist across restarts.
    public internal(set) var bugs = BugSet()
    /// The status of an observed node, from its log output. `peer` is unused in that case.
    var reportedState: Shared<NodeState>?
    /// How often it was started.
    public internal(set) var starts = 1

    /// The numbers of the last events that stopped the node, compacted its log and applied entries.
    var stoppedBy = 0
    var truncatedBy = 0
    var appliedBy = 0

    /// How fast its clock runs, in parts per million of the true speed.
    public internal(set) var clockRate = Node.trueClock

    /// When the last counted tick was.
    var tickAnchor: VirtualTime
    /// When its next timer is scheduled. This may be earlier than the timer is due, never later.
    var timerScheduledAt: VirtualTime?
    /// The generations of the node's timer and of its current phase; see `ScheduledEvent`.
    var timerGeneration = 0
    var phaseGeneration = 0
    /// Whether a phase ended while the node was frozen.
    var isPhaseOverdue = false
    /// Whether a phase waits until the disk has room.
    public internal(set) var isStalled = false
    var workerEvents = ScheduledWorkerEvents()
    /// Its commit and applied index when the pending requests were last updated.
    var notedCommit = 0
    var notedApplied = 0
    /// Requests that wait at a frozen node, with the numbers of the events that sent them.
    var frozenRequests: [(number: Int, cause: Int)] = []
    /// The faults that affect writes to its disk.
    public internal(set) var diskFaults = DiskFaults()
    /// When the current phase of the ready loop began and will end.
    public internal(set) var phaseStartedAt = VirtualTime.start
    public internal(set) var phaseEndsAt = VirtualTime.start

    /// When the workers' current tasks began and will end.
    public internal(set) var regionTask = TaskSpan()
    public internal(set) var deletion = TaskSpan()
    /// When the write that runs alongside the ready loop began and will end.
    public internal(set) var write = TaskSpan()
    /// Whether the next round of the ready loop waits until the disk has room for its write.
    public internal(set) var holdsReady = false

    /// Whether both nodes still share one peer: neither has changed it since the copy.
    @inline(__always)
    func sharesPeer(with other: borrowing Node) -> Bool { _peer.storage === other._peer.storage }

    /// Cancels all tasks of the workers.
    mutating func stopWorkers() {
        workerEvents.region += 1
        workerEvents.deletion += 1
        workerEvents.gcTick += 1
        workerEvents.files += 1
        workerEvents.write += 1
        workerEvents.isWriteScheduled = false
        holdsReady = false
        workerEvents.isGCTickScheduled = false
        workerEvents.isGCTickDue = false
        workerEvents.filesAt = nil
    }

    /// The rate of a clock that neither gains nor loses time.
    public static let trueClock = 1_000_000

    /// Whether a write is waiting for room on the node's disk.
    public var lacksRoom: Bool { isStalled || holdsReady }

    /// Which fields of its status are known: all of them, unless the node is only observed.
    public var known: KnownFields { reportedState?.wrappedValue.known ?? .all }

    public var isRunning: Bool { isUp && !isFrozen }
    public var isDiskFull: Bool { diskFaults.isFull ?? false }
}

/// The time span in which a worker is busy.
public struct TaskSpan: Hashable, Sendable {
    public internal(set) var start = VirtualTime.start
    public internal(set) var end = VirtualTime.start
    /// The number of the event that started the task.
    var event = 0
}

/// The generation of each worker's scheduled event; see `ScheduledEvent`.
struct ScheduledWorkerEvents: Hashable, Sendable {
    var region = 0
    var deletion = 0
    var gcTick = 0
    var files = 0
    var write = 0
    /// Whether the disk is working on the oldest of the writes that run alongside the ready loop.
    var isWriteScheduled = false
    var isGCTickScheduled = false
    /// Whether the log GC tick has fired and waits for the ready loop to finish its round.
    var isGCTickDue = false
    /// When the snapshot files are checked next.
    var filesAt: VirtualTime?
}

/// The faults of one disk. A nil field means the world's default or, in an update, no change.
public struct DiskFaults: Hashable, Sendable {
    public var latency: DurationRange?
    /// Whether the disk is full: writes that need space fail until there is some again.
    public var isFull: Bool?

    public init(latency: DurationRange? = nil, isFull: Bool? = nil) {
        self.latency = latency
        self.isFull = isFull
    }
}
