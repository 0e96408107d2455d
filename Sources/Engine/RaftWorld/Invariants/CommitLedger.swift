import RaftCore

/// Every entry ever committed, by index: the one log that every state machine must follow.
struct CommitLedger: Sendable {
    /// One committed entry.
    struct Record: Sendable {
        /// The term in which a leader received the entry.
        var entryTerm: Term
        /// The term of the first node that committed the entry.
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

/// Whether an entry is committed, regardless of what any node knows.
package enum EntryFate: Hashable, Sendable {
    /// The leader of this term committed it.
    case committed(in: Term)
    case undecided
    /// It can never be committed, because no log can hold both it and this committed entry.
    case superseded(by: Position)

    package var isCommitted: Bool { if case .committed = self { true } else { false } }
}

extension Simulation {
    /// The last entry that any leader has committed, even if no node remembers that.
    /// In an observed cluster, the last one that any node has reported as committed.
    package var lastCommitted: Position {
        guard let seen = observation?.furthestCommit else {
            return isObserved ? .zero : checker.ledger.position(at: checker.ledger.lastIndex)
        }
        return Position(index: seen.commit, term: seen.log.term(at: seen.commit) ?? 0)
    }

    package func fate(of entry: Position) -> EntryFate {
        if let seen = observation?.furthestCommit, entry.index <= seen.commit {
            let term = seen.log.term(at: entry.index) ?? 0
            return term == entry.term || term == 0 || entry.term == 0
                ? .committed(in: seen.term)
                : .superseded(by: Position(index: entry.index, term: term))
        }
        guard entry.index > checker.ledger.start.index else { return .committed(in: entry.term) }
        guard let record = checker.ledger.record(at: entry.index) else {
            // Terms never decrease along a log, so it cannot follow an entry of a later term.
            return entry.term < lastCommitted.term ? .superseded(by: lastCommitted) : .undecided
        }
        return record.entryTerm == entry.term
            ? .committed(in: record.committedIn)
            : .superseded(by: Position(index: entry.index, term: record.entryTerm))
    }
}
