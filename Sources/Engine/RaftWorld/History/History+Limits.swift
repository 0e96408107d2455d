import RaftCore
import RaftStore

/// How much one session may hold. Recording and reading use the same limits, so a recording can
/// always be opened again.
public enum SessionLimits {
    /// The maximum size in bytes of a script, and of one of its lines.
    public static let textBytes = 64 << 20
    public static let lineBytes = 1 << 20
    /// The maximum number of commands in a script.
    public static let commands = 200_000
    /// The maximum bytes of filler (`@64KiB`) in a script, times the nodes that store it.
    public static let filler = 1 << 30
    /// The maximum number of branches in a history.
    public static let branches = 10_000
    /// The maximum number of inputs on all branches. A branch also counts those before its fork.
    public static let inputs = 2_000_000
    /// The maximum number of steps in a recording, on all branches and including the steps replayed
    /// to switch branches.
    public static let recordedSteps = 20_000_000
    /// The maximum memory in bytes for a recorded cluster and its history.
    public static let recordedBytes = Int(clamping: 2 << 30 as Int64)
    /// The maximum number of steps in any other unattended script. This many take under a minute.
    public static let steps = 4_000_000
}

/// Which limit a recording has reached.
public enum FullRecording: Hashable, Sendable {
    case steps, commands, bytes, filler
}

/// Limits on a history that a script drives unattended.
public struct HistoryLimits: Hashable, Sendable {
    /// The maximum number of moves, both new and replayed.
    public var moves: Int
    /// The maximum memory, in bytes.
    public var bytes: Int
    /// Measures the memory. Without it, the memory is estimated.
    package var gauge: MemoryGauge?

    public init(moves: Int, bytes: Int = HistoryLimits.usualBytes) {
        self.moves = moves
        self.bytes = bytes
    }

    public static let usualBytes = 512 << 20

    /// The limits for a script that is not a recording.
    public static let ofText = HistoryLimits(moves: SessionLimits.steps)
    /// The limits for a recording, high enough to replay hours of a person's work. Its digests and
    /// branch switches take somewhat more steps than were counted while it was recorded.
    public static let ofRecording = HistoryLimits(
        moves: SessionLimits.recordedSteps + SessionLimits.recordedSteps / 8,
        bytes: SessionLimits.recordedBytes)
}

/// Reads how many bytes the process uses. The engine makes no system calls, so its caller does.
package final class MemoryGauge: Hashable, Sendable {
    let read: @Sendable () -> Int

    package init(_ read: @escaping @Sendable () -> Int) { self.read = read }

    package static func == (one: MemoryGauge, other: MemoryGauge) -> Bool { one === other }
    package func hash(into hasher: inout Hasher) {}
}

extension History {
    /// Which limit was reached.
    package enum ExceededLimit: Hashable, Sendable {
        case moves(limit: Int)
        case bytes(limit: Int)
    }

    /// Whether one more move is allowed; if the move limit is reached, sets `excess`.
    mutating func mayMove() -> Bool {
        if let mayProceed, !mayProceed(world.now) { return false }
        guard let limits else { return true }
        if movesMade >= limits.moves { exceededLimit = .moves(limit: limits.moves) }
        return exceededLimit == nil
    }

    /// Counts work that did not move the cursor, such as replaying elsewhere or copying a branch.
    package mutating func charge(_ moves: Int) {
        movesMade += moves
        if let limits, movesMade > limits.moves { exceededLimit = .moves(limit: limits.moves) }
    }

    /// Whether the recording has no room for another new move.
    public var isFull: Bool { remainingMoves.map { $0 <= 0 } ?? false }

    /// Subtracts from `room` what this jump to another branch will cost when it is replayed.
    package mutating func chargeJump(toMove moves: Int, on branch: Branch, isFork: Bool = false) {
        let replayed = min(
            moves, (History.movesPerCheckpoint + History.windowMoves) * checkpointSpacing)
        let copied = branch.journal.count / 16 + branch.checkpoints.count + 64
        remainingMoves = remainingMoves.map { $0 - (isFork ? 2 * replayed + copied : replayed) }
    }

    /// Checks the memory against the limits.
    mutating func checkMemoryLimit() {
        if remainingMoves != nil, size > SessionLimits.recordedBytes / 8 * 7 { remainingMoves = 0 }
        guard let limits, exceededLimit == nil else { return }
        if limits.gauge != nil { return checkMeasuredMemory() }
        if size > limits.bytes { exceededLimit = .bytes(limit: limits.bytes) }
    }

    /// Checks the measured memory, if there is a gauge. This is cheap enough for every input.
    mutating func checkMeasuredMemory() {
        guard let limits, let gauge = limits.gauge, exceededLimit == nil else { return }
        // An array that is about to grow needs room for a copy of itself.
        let isFull = events.count > events.storage.capacity / 8 * 7
        let growth = isFull ? events.count * MemoryLayout<Event>.stride : 0
        if gauge.read() + growth > limits.bytes { exceededLimit = .bytes(limit: limits.bytes) }
    }

    /// The approximate size in bytes of the world, its checkpoints, its branches and its events.
    private var size: Int {
        let branchBytes = branches.reduce(0) { sum, branch in
            sum + branch.journal.count * MemoryLayout<JournalEntry>.stride
                + branch.checkpoints.count * MemoryLayout<Checkpoint>.stride
        }
        // A growing array takes up to twice the size of its contents.
        let eventBytes = 2 * events.count * MemoryLayout<Event>.stride
        // Copies near the cursor share the keys and values that were not written since.
        let values = world.valueSize
        return branchBytes + eventBytes + checkpointBytes + (recentCount + 1) * world.copySize
            - recentCount * world.keySize
            + min((recentCount + 1) * values, values + writtenBytes) + world.logSize
    }

    /// How many moves must be replayed from a checkpoint to reach `place`.
    package func distance(to place: Place) -> Int {
        guard let branch = branch(place.branch) else { return 0 }
        let copy = branch.checkpoints.last { $0.moves <= place.moves }
        return max(0, place.moves - (copy?.moves ?? 0))
    }
}

extension Simulation {
    /// About how many bytes the logs take, which copies share.
    fileprivate var logSize: Int {
        let entries = nodes.reduce(0) {
            $0 + ($1.reportedState?.wrappedValue.knownLog.count ?? $1.peer.raft.log.entries.count)
        }
        return 2 * entries * MemoryLayout<Entry>.stride
    }
}
