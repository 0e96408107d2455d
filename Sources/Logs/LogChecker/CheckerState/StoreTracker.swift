/// What a log has shown so far about data, clients and members. It stays empty if the log does not
/// mention them.
struct StoreTracker: Sendable {
    /// A request that nobody has answered yet.
    struct Call: Sendable {
        var server: ServerID
        var position: LoggedPosition?
        /// The highest committed index when the request arrived.
        var commitAtArrival: Int
        var command: UInt64?
        /// The line in which another command took its index, and for how many more lines of its
        /// server we wait for the answer.
        var loss: (logLine: RetainedLine, patience: Int)?
    }

    /// The hash of the state machine's data after each entry, and the first server that logged it.
    var data: [Int: (hash: UInt64, server: ServerID)] = [:]
    var calls: [Int: Call] = [:]
    /// The ids of the calls that were dropped to make room.
    var forgottenCalls: Set<Int> = []
    /// The ids of the calls whose entries were overwritten.
    var lost: Set<Int> = []
    /// The answer to each command, both as hashes.
    var answers: [UInt64: UInt64] = [:]
    /// Whether servers tell clients when a command is lost.
    var reportsLostCommands = false
    /// The values of each key, with the indexes of the entries that wrote them.
    var writes: [UInt64: [(index: Int, value: UInt64)]] = [:]
    /// The last membership change that each leader accepted.
    var changes: [ServerID: LoggedPosition] = [:]
    /// The voters after each entry, according to the first server that applied it.
    var members: [Int: (sets: [Set<ServerID>], server: ServerID, isOfSnapshot: Bool)] = [:]
    /// Leaders that are transferring leadership.
    var transfers: [ServerID: (receiver: ServerID, term: Int?)] = [:]
    /// Disks that still hold entries that were compacted out of the log.
    var compactionLags: [ServerID: CompactionLag] = [:]
    /// Servers whose disks were compacted at least once.
    var compacted: Set<ServerID> = []

    struct CompactionLag: Sendable {
        /// The index before the disk's first entry, and since when the disk has lagged the log.
        var base: Int
        var since: Double
        /// The log's base index, and how often the log has been compacted since the lag began.
        var start: Int
        var compactions = 1
    }

    /// Each applied entry is compared with all unanswered calls.
    private static let maxCalls = 2_048

    /// Notes a new call. If too many are unanswered, it forgets the older half.
    mutating func open(_ call: Call, id: Int) {
        if calls.count >= StoreTracker.maxCalls {
            let byAge = calls.sorted {
                ($0.value.commitAtArrival, $0.key) < ($1.value.commitAtArrival, $1.key)
            }
            for (old, _) in byAge.prefix(StoreTracker.maxCalls / 2) {
                calls[old] = nil
                forgottenCalls.insert(old)
            }
        }
        calls[id] = call
        forgottenCalls.remove(id)
    }

    /// Notes the hash of a server's data after an entry.
    /// - Returns: the server that logged a different hash, if any.
    mutating func note(_ hash: UInt64, after index: Int, at server: ServerID) -> ServerID? {
        if let known = data[index] { return known.hash == hash ? nil : known.server }
        data[index] = (hash, server)
        return nil
    }

    /// Notes a write once, although every server logs it.
    mutating func note(_ value: UInt64, for key: UInt64, at index: Int) {
        guard index > writes[key]?.last?.index ?? 0 else { return }
        writes[key, default: []].append((index, value))
    }

    mutating func note(answer: UInt64, to command: UInt64) -> Bool {
        defer { answers[command] = answer }
        return answers[command] ?? answer == answer
    }
}
