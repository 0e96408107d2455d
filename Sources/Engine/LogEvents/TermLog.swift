/// A Raft log as a trace describes it: the entries' terms, run-length encoded.
///
/// Runs are sorted by `start`. Size and lookup cost depend on the number of runs, not of entries.
package struct TermLog: Hashable, Sendable {
    /// Entries from `start` on have this term, up to the next run.
    package struct Run: Hashable, Sendable {
        package var start: Int
        package var term: Int

        package init(start: Int, term: Int) {
            self.start = start
            self.term = term
        }
    }

    package var runs: [Run]
    /// The index of the last entry, or `base` if the log is empty.
    package var lastIndex: Int
    /// The term of the entry before the first, which a snapshot covers.
    package var baseTerm: Int?

    package init(runs: [Run], lastIndex: Int, baseTerm: Int? = nil) {
        self.runs = runs
        self.lastIndex = lastIndex
        self.baseTerm = baseTerm
    }

    /// The index before the first entry.
    @inlinable @inline(__always)
    package var base: Int { runs.first.map { $0.start - 1 } ?? lastIndex }

    package var last: LoggedPosition {
        LoggedPosition(index: lastIndex, term: runs.last?.term ?? termOfBase)
    }

    private var termOfBase: Int? { base == 0 ? 0 : baseTerm }

    /// The maximum number of entries shown: a log may claim to have any number.
    private static let maxShown = 50_000

    /// The log reduced to its last `maxShown` entries.
    package var trimmed: TermLog {
        let base = lastIndex - TermLog.maxShown
        guard base > self.base else { return self }
        var log = self
        log.baseTerm = term(at: base)
        log.runs = runs.filter { $0.start > base + 1 }
        if let term = term(at: base + 1) {
            log.runs.insert(Run(start: base + 1, term: term), at: 0)
        }
        return log
    }

    /// The term at an index; nil if it is unknown.
    package func term(at index: Int) -> Int? {
        if index == base { return termOfBase }
        guard index > base, index <= lastIndex else { return nil }
        return runs.last { $0.start <= index }?.term
    }

    /// The first index at which two logs hold entries of different terms.
    package func firstDifference(from other: TermLog) -> Int? {
        if runs == other.runs { return nil }
        let end = min(lastIndex, other.lastIndex)
        var index = max(base, other.base) + 1
        var own = runs.lastIndex { $0.start <= index } ?? 0
        var theirs = other.runs.lastIndex { $0.start <= index } ?? 0
        while index <= end {
            if runs[own].term != other.runs[theirs].term { return index }
            let ownEnd = own + 1 < runs.count ? runs[own + 1].start : lastIndex + 1
            let theirEnd =
                theirs + 1 < other.runs.count ? other.runs[theirs + 1].start : other.lastIndex + 1
            index = min(ownEnd, theirEnd)
            if ownEnd == index { own += 1 }
            if theirEnd == index { theirs += 1 }
        }
        return nil
    }

    /// Whether this log has no entry that the other one lacks.
    package func isPrefix(of other: TermLog) -> Bool {
        lastIndex <= other.lastIndex && firstDifference(from: other) == nil
    }
}

/// A position in a Raft log: an index, and its term if known.
package struct LoggedPosition: Hashable, Sendable {
    package var index: Int
    package var term: Int?

    package init(index: Int, term: Int?) {
        self.index = index
        self.term = term
    }
}
