import RaftCore

/// Every entry ever committed, by index: the one log that every state machine must follow.
struct CommitLedger: Sendable {
    /// One committed entry.
    struct Record: Sendable {
        /// The term in which a leader received the entry.
        var entryTerm: Term
        /// The first node that committed the entry.
        var committer: NodeID
        /// That node's term at the end of the step.
        var committedIn: Term
        /// The digest of the log up to the entry.
        var digest: UInt64
        /// The digest of the key-value state after the entry.
        var state: UInt64
    }

    /// The cluster's initial position: its first snapshot's, or before the first entry.
    let start: Position
    private var records = ChunkedArray<Record>()

    init(start: Position) { self.start = start }

    var lastIndex: LogIndex { start.index + records.count }

    /// The digest of the committed log at its end.
    var lastDigest: UInt64 { records.last?.digest ?? 0 }

    /// The term in which the newest entry was committed.
    var lastCommittedIn: Term { records.last?.committedIn ?? 0 }

    /// The record at an index after the start; nil if nothing is committed there yet.
    func record(at index: LogIndex) -> Record? {
        index > start.index && index <= lastIndex ? records[index - start.index - 1] : nil
    }

    /// The digest of the committed log up to `index`; nil before the start and after the end.
    func digest(at index: LogIndex) -> UInt64? {
        index == start.index ? 0 : record(at: index)?.digest
    }

    /// The position of the entry at `index`, for use in a violation.
    func position(at index: LogIndex) -> Position {
        Position(index: index, term: record(at: index)?.entryTerm ?? start.term)
    }

    /// The last index that was committed in a term before `term`.
    func lastIndex(committedBefore term: Term) -> LogIndex {
        var index = lastIndex
        while let found = record(at: index), found.committedIn >= term { index -= 1 }
        return index
    }

    mutating func append(_ record: Record) { records.append(record) }
}

/// The configurations in the committed log, each with the index of the entry that created it.
struct ConfigurationLedger: Sendable {
    private(set) var history: [(index: LogIndex, configuration: Configuration)]

    init(_ founders: Configuration) { history = [(0, founders)] }

    var newest: Configuration { history[history.count - 1].configuration }

    /// The configuration in effect once everything up to `index` was applied.
    func configuration(at index: LogIndex) -> Configuration {
        history[offset(at: index)].configuration
    }

    /// Every configuration that was in effect from `index` on.
    func configurations(since index: LogIndex) -> [Configuration] {
        history[offset(at: index)...].map({ $0.configuration })
    }

    /// Records a committed entry; an invalid membership change has no effect.
    mutating func apply(_ entry: Entry) {
        guard let change = entry.change, let next = try? newest.applying(change) else { return }
        history.append((entry.index, next.configuration))
    }

    private func offset(at index: LogIndex) -> Int {
        history.lastIndex { $0.index <= index } ?? 0
    }
}
