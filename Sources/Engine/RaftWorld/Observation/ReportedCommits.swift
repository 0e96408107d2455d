import RaftCore

/// The terms of the entries that observed nodes have reported as committed. They stay known after
/// every node has compacted those entries.
struct ReportedCommits: Sendable {
    /// Consecutive entries of one term that were committed in one term.
    struct Run: Sendable {
        var lastIndex: LogIndex
        /// Nil if the node that committed them did not report them.
        let entryTerm: Term?
        let committedIn: Term
    }

    private var runs: [Run] = []

    /// The last committed entry. Its term is 0 if that is unknown.
    var last: Position {
        runs.last.map { Position(index: $0.lastIndex, term: $0.entryTerm ?? 0) } ?? .zero
    }

    /// - Returns: nil if no node has reported a commit at this index.
    func run(at index: LogIndex) -> Run? {
        let offset = runs.partitioningIndex { $0.lastIndex >= index }
        return offset < runs.count ? runs[offset] : nil
    }

    /// Records the entries that a node is the first to report as committed.
    /// - Parameter old: its previous report, which has the entries that it has just compacted.
    mutating func extend(with new: NodeState, after old: NodeState) {
        guard let commit = new.commit, commit > last.index else { return }
        let log: EntryLog = new.knownLog
        let term: Term = new.term ?? 0
        if old.knownLog.matches(log.base) {
            extend(through: min(commit, log.base.index), from: old.knownLog, in: term)
        }
        extend(through: commit, from: log, in: term)
    }

    private mutating func extend(through commit: LogIndex, from log: EntryLog, in term: Term) {
        append(through: min(commit, log.base.index - 1), entryTerm: nil, in: term)
        for index in stride(from: last.index + 1, through: min(commit, log.lastIndex), by: 1) {
            append(through: index, entryTerm: log.knownTerm(at: index), in: term)
        }
        append(through: commit, entryTerm: nil, in: term)
    }

    private mutating func append(through index: LogIndex, entryTerm: Term?, in term: Term) {
        guard index > last.index else { return }
        if let run = runs.last, run.entryTerm == entryTerm, run.committedIn == term {
            runs[runs.count - 1].lastIndex = index
        } else {
            runs.append(Run(lastIndex: index, entryTerm: entryTerm, committedIn: term))
        }
    }
}

extension EntryLog {
    /// Like `term(at:)`, but also nil for term 0, which stands for an unreported term.
    func knownTerm(at index: LogIndex) -> Term? { term(at: index).flatMap { $0 > 0 ? $0 : nil } }
}
