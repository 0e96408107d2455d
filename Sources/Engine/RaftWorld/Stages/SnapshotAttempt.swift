import RaftCore
import RaftStore

/// One attempt to bring a node up to date with a snapshot, from its generation to its loading.
package struct SnapshotAttempt: Sendable {
    package enum Stage: Comparable, Sendable {
        /// The sender has found that it needs a snapshot, and has none.
        case wanted
        case generating, generated
        /// The sender's Raft module has decided to send it, but no chunk has left yet.
        case chosen
        case sending, received
        /// It has replaced the log in the receiver's memory.
        case installing
        /// The key-value store has recorded it, so it survives a crash. The old log is on disk.
        case halfInstalled
        /// It is installed on the receiver's disk, but the data is still the old one.
        case installed
        /// It is both installed and loaded.
        case loaded
    }

    /// Why an attempt has ended without success.
    package enum Failure: Hashable, Sendable {
        case senderCrashed, receiverCrashed
        /// The sender got no reply for too long.
        case gaveUp
        /// The snapshot was a single message, which was lost.
        case lost
        case staleTerm
        case refused(SnapshotRefusal)

        /// Whether the receiver has seen the snapshot, and has decided against it.
        package var isIgnored: Bool {
            switch self {
            case .staleTerm, .refused: true
            case .senderCrashed, .receiverCrashed, .gaveUp, .lost: false
            }
        }
    }

    /// An earlier failure whose chunks are of no use to this attempt.
    package struct Setback: Hashable, Sendable {
        package let failure: Failure
        package let sender: NodeID
        /// The number of its event.
        package let event: Int
    }

    /// When its stages began and ended, as far as that has happened and is known.
    package struct Times: Sendable {
        package internal(set) var generationStarted: VirtualTime?
        package internal(set) var generated: VirtualTime?
        package internal(set) var firstSent: VirtualTime?
        package internal(set) var lastSent: VirtualTime?
        package internal(set) var firstReceived: VirtualTime?
        package internal(set) var received: VirtualTime?
        package internal(set) var installed: VirtualTime?
        package internal(set) var loaded: VirtualTime?
        package internal(set) var failed: VirtualTime?
    }

    /// How events refer to it once it is sent.
    enum Carrier: Hashable, Sendable {
        case transfer(Int)
        case message(Int)
    }

    package let sender: NodeID
    package let receiver: NodeID
    /// The sender's term.
    package let term: Term
    package internal(set) var stage = Stage.wanted
    package internal(set) var times = Times()
    /// The compacted entry that the sender would have had to send.
    package internal(set) var neededIndex: LogIndex?
    /// The last entry that it covers; nil while that is unknown.
    package internal(set) var position: Position?
    /// What it carries; nil if that is unknown.
    package internal(set) var data: KeyValueMap?
    /// Nil if it travels as one message.
    package internal(set) var chunkCount: Int?
    /// How many different chunks have been sent.
    package internal(set) var sentChunks = 0
    package internal(set) var failure: Failure?
    package internal(set) var setback: Setback?
    /// The receiver's log and data before it installed the snapshot.
    package internal(set) var formerState: NodeState?
    package internal(set) var formerData: KeyValueMap?
    /// The number of the event that it was last news for.
    package internal(set) var lastEvent = 0
    /// Whether the receiver loads the data with its first write, and so skips `installed`.
    package internal(set) var loadsFirst = false
    var carrier: Carrier?
    var isPastHalf = false

    package var isSent: Bool { stage >= .sending }
    package var hasReplacedLog: Bool { stage >= .installing }
    package var hasReplacedData: Bool { stage >= (loadsFirst ? .halfInstalled : .loaded) }
    package var isOver: Bool { failure != nil || stage == .loaded }

    /// Moves on to a stage. A chunk that arrives late can revive an attempt that had failed.
    mutating func reach(_ new: Stage, at time: VirtualTime, event: Int) {
        stage = new
        lastEvent = event
        failure = nil
        times.failed = nil
        if new == .generating { times.generationStarted = time }
        if new == .generated { times.generated = time }
        if new == .sending { times.firstSent = time }
        // Attached code may pass several stages in one step.
        if new >= .received { times.received = times.received ?? time }
        if new >= .installed { times.installed = times.installed ?? time }
        if hasReplacedData { times.loaded = times.loaded ?? time }
    }

    mutating func fail(_ reason: Failure, at time: VirtualTime, event: Int) {
        failure = reason
        lastEvent = event
        times.failed = time
    }
}
