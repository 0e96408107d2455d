/// What a node must persist before it replies: its term, vote and commit index. Figure 2 requires
/// only the first two; the commit index lets a restarted node apply entries without waiting.
public struct HardState: Hashable, Sendable {
    public var term: Term
    public var vote: NodeID
    public var commit: LogIndex

    public init(term: Term = 0, vote: NodeID = .none, commit: LogIndex = 0) {
        self.term = term
        self.vote = vote
        self.commit = commit
    }
}

/// The work that the caller must do, in this order: write `snapshot`, `entries` and `hardState` in
/// one atomic batch (and sync, if `mustSync`), send `messages`, apply `committed`; then report it
/// with `persisted()` and `applied(through:)`.
///
/// If the write is asynchronous (`isBeside`), only `answers` wait for it. The caller may report its
/// completion at any later time, and may take the next Ready before that.
///
/// - Invariant: `entries` have consecutive indexes. Each committed index is handed out once, in
///   order, unless a snapshot covers it. `answers` is empty unless `isBeside`.
/// - Complexity: Taking a Ready is at most linear in its entries and messages. Pass the same value
///   to `takeReady(into:)` each time to reuse its buffers.
public struct Ready: Sendable {
    /// The new hard state; nil unless the term, vote or commit index changed.
    public var hardState: HardState?
    /// Entries to write. They replace everything that is on disk from the first one's index on.
    public var entries: [Entry] = []
    /// A snapshot that replaces the log and the state machine.
    public var snapshot: Snapshot?
    /// Messages to send after the write, or at once if the write is asynchronous.
    public var messages: [Message] = []
    /// Messages to send after an asynchronous write.
    public var answers: [Message] = []
    /// Whether the write is asynchronous: the node keeps running while it is in progress.
    public var isBeside = false
    /// Whether the caller must call `persisted()`; always true for a synchronous write.
    public var isAwaited = true
    /// Indexes to be applied, in order, after the write.
    public var committed: ClosedRange<LogIndex>?
    /// The number of the event that committed them; see `Raft.attend`.
    public internal(set) var committedBy = 0
    /// The number of the event that caused this work: the write, or else what is sent or applied.
    public internal(set) var cause = 0
    /// Reads that may be served once their `index` is applied.
    public var reads: [AnsweredRead] = []
    /// Whether the write must be synced. False if only the commit index changed, because losing
    /// that in a crash is harmless.
    public var mustSync = false
    /// A peer needs compacted entries: take a snapshot and call `snapshotTaken`.
    public var wantsSnapshot = false

    public init() {}

    /// Whether there is anything to write.
    @inline(__always)
    public var hasWrite: Bool {
        // Read all fields before testing any of them: see `RaftTimers`.
        let (hasState, hasSnapshot) = (hardState != nil, snapshot != nil)
        return !entries.isEmpty || hasState || hasSnapshot
    }

    /// Requires a sync even if only the commit index has changed.
    package mutating func requireSyncOfCommit() {
        guard !mustSync, hardState != nil else { return }
        (mustSync, cause) = (true, committedBy)
    }
}

extension Raft {
    /// Whether `takeReady` has something to hand out.
    @inlinable @inline(__always)
    public var hasReady: Bool { !isQuiet && hasWork }

    /// Whether nothing has changed since the node last had no work. If this value is stored in an
    /// array, check this first, because `hasReady` would copy it.
    @inlinable @inline(__always)
    package var isKnownIdle: Bool { isQuiet }

    /// Checks every source of work. Each of them clears `isQuiet` when it changes.
    @usableFromInline @inline(__always)
    var hasWork: Bool {
        failure == nil
            && (!messages.isEmpty || !answers.isEmpty || !selfResponses.isEmpty
                || !answeredReads.isEmpty
                || term != reportedHardState.term || vote != reportedHardState.vote
                || log.committed != reportedHardState.commit || wantsSnapshot
                || log.hasEntriesToOffer || log.hasSnapshotToOffer || hasEntriesToApply)
    }

    /// Tests the condition that is nearly always false first, because this runs at every step.
    @inline(__always)
    private var hasEntriesToApply: Bool {
        log.applying < log.committed && !holdsApply
            && log.hasEntriesToApply(through: applyLimit)
    }

    /// Whether a write was handed out and `persisted()` was not called yet.
    @inlinable @inline(__always)
    public var isWriting: Bool { write != nil }

    /// Whether the next Ready may be taken, given the writes in progress. A snapshot replaces what
    /// they write, so it waits until they have finished.
    @inline(__always)
    public var mayTakeReady: Bool {
        write == nil || laterWrites.count + 1 < options.writes && mayWriteBeside
    }

    /// Whether the next write may be asynchronous. Entries that the leader counted while its writes
    /// were synchronous must be written before they are sent.
    @inline(__always)
    private var mayWriteBeside: Bool { !log.hasSnapshotToOffer && log.offered >= countedEarly }

    /// The highest index that may be applied. A synchronous write ends before its Ready is applied.
    /// With several writes, other nodes may commit an entry before it is on this node's disk.
    @inline(__always) private var applyLimit: LogIndex {
        options.writes == 1 ? log.committed : min(log.committed, log.stable)
    }

    /// Takes the next Ready if there is anything to do and the writes in progress allow it.
    @inlinable @inline(__always)
    public mutating func nextReady(into ready: inout Ready) -> Bool {
        !isQuiet && findReady(into: &ready)
    }

    @usableFromInline
    mutating func findReady(into ready: inout Ready) -> Bool {
        guard hasWork else {
            isQuiet = true
            return false
        }
        guard mayTakeReady else { return false }
        takeReady(into: &ready)
        return true
    }

    /// Hands out all pending work. It overwrites `ready` and reuses its storage.
    /// - Precondition: `mayTakeReady`.
    public mutating func takeReady(into ready: inout Ready) {
        precondition(mayTakeReady, "too many writes are under way: \(self)")
        if options.commitsWithWrite { commitAlone() }
        ready.messages.clear()
        ready.answers.clear()
        swap(&ready.messages, &messages)
        ready.isBeside = options.writes > 1 && mayWriteBeside
        if ready.isBeside {
            swap(&ready.answers, &answers)
        } else if ready.messages.isEmpty {
            swap(&ready.messages, &answers)
        } else if !answers.isEmpty {
            ready.messages.append(contentsOf: answers)
            answers.clear()
        }
        let now = hardState
        ready.mustSync = now.term != reportedHardState.term || now.vote != reportedHardState.vote
        ready.hardState = now == reportedHardState ? nil : now
        if follows(.volatileCommit) { omitCommit(from: &ready) }
        reportedHardState = now
        ready.snapshot = log.offerSnapshot()
        if log.hasEntriesToOffer || !ready.entries.isEmpty {
            log.offerEntries(into: &ready.entries)
        }
        ready.mustSync = ready.mustSync || !ready.entries.isEmpty || ready.snapshot != nil
        ready.committed = holdsApply ? nil : log.offerCommitted(through: applyLimit)
        ready.committedBy = causes.commit
        ready.wantsSnapshot = wantsSnapshot
        wantsSnapshot = false
        ready.reads.clear()
        swap(&ready.reads, &answeredReads)
        ready.cause = cause(of: ready)
        ready.isAwaited =
            !ready.isBeside || ready.hasWrite || !ready.answers.isEmpty || !selfResponses.isEmpty
        if ready.isAwaited {
            beginWrite(
                hasEntries: !ready.entries.isEmpty, snapshot: ready.snapshot?.position.index ?? 0)
        }
        // The Ready now holds all the work.
        assert(!hasWork)
        isQuiet = true
    }

    /// Leaves the commit index out of a Ready's write, unless a membership change was committed.
    /// That takes effect when it is applied, so a node that forgot it could win an election among
    /// the members of long ago.
    @inline(never)
    private mutating func omitCommit(from ready: inout Ready) {
        if let change = lastCommittedChange(after: reportedHardState.commit) {
            if !ready.mustSync { causes.write = causes.commit }
            (durableCommit, ready.mustSync) = (change, true)
        }
        ready.hardState =
            ready.mustSync ? HardState(term: term, vote: vote, commit: durableCommit) : nil
    }

    @inline(__always)
    private func cause(of ready: borrowing Ready) -> Int {
        if ready.mustSync { return causes.write }
        if let cause = ready.messages.first?.cause ?? ready.answers.first?.cause { return cause }
        if ready.hardState != nil || ready.committed != nil { return causes.commit }
        return ready.reads.first?.cause ?? causes.present
    }

    /// Counts the leader's own acknowledgment before the write, if it is the only voter.
    private mutating func commitAlone() {
        guard role == .leader, options.writes == 1, isOnlyVoter else { return }
        handOutOwnAnswers()
        takeWrittenAnswers(pendingSelfResponses.count)
    }

    /// Records a new write. It does not take the Ready as a parameter, because that would copy it.
    @inline(__always)
    private mutating func beginWrite(hasEntries: Bool, snapshot: LogIndex) {
        // A write queued after others also confirms, in this term, that their entries are on disk.
        let last = hasEntries || write != nil ? log.last : .zero
        let begun = Write(last: last, snapshot: snapshot, term: term, answers: selfResponses.count)
        if write == nil {
            write = begun
            handOutOwnAnswers()
        } else {
            laterWrites.append(begun)
            pendingSelfResponses.append(contentsOf: selfResponses)
            selfResponses.clear()
        }
    }

    /// Moves `selfResponses` to `pendingSelfResponses` for the first write. The two arrays are
    /// swapped, so that their storage is reused.
    @inline(__always)
    private mutating func handOutOwnAnswers() {
        var answers: [SelfResponse] = []
        swap(&answers, &selfResponses)
        swap(&answers, &pendingSelfResponses)
        swap(&answers, &selfResponses)
    }

    /// Reports that the oldest write is on disk: the node's own vote and acknowledgment now count.
    /// - Precondition: a write is in progress.
    public mutating func persisted() {
        guard let ended = write else { preconditionFailure("no write is under way: \(self)") }
        write = laterWrites.isEmpty ? nil : laterWrites.removeFirst()
        if ended.answers > 0 { takeWrittenAnswers(ended.answers) }
        // A later write may replace these entries, unless both writes are from the current term.
        if ended.last.index > 0, write == nil || ended.term == term {
            log.markStable(through: ended.last, ignoringTerm: bugs.contains(.stableIgnoresTerm))
        }
        if ended.snapshot > 0, let snapshot = log.pendingSnapshot,
            snapshot.position.index == ended.snapshot
        {
            storedSnapshot = snapshot
            log.snapshotStable(ended.snapshot)
            log.apply(through: ended.snapshot)
        }
    }

    private mutating func takeWrittenAnswers(_ count: Int) {
        // The array is moved out while its answers are handled, then back to reuse its storage.
        var written: [SelfResponse] = []
        swap(&written, &pendingSelfResponses)
        for offset in 0..<count { preservingCause { $0.handle($0.message(of: written[offset])) } }
        if count == written.count { written.clear() } else { written.removeFirst(count) }
        swap(&written, &pendingSelfResponses)
    }

    @inline(__always)
    func message(of answer: SelfResponse) -> Message {
        Message(answer.kind, from: id, to: id, term: answer.term, index: answer.index)
    }

    /// Reports that the state machine has applied every entry up to `index`.
    /// - Precondition: they are committed.
    public mutating func applied(through index: LogIndex) {
        precondition(index <= log.committed, "applied \(index) is beyond commit: \(self)")
        log.apply(through: index)
        leaveJointIfDue()
    }

    /// Reports a new snapshot of the applied state; it is sent to peers that lag too far behind.
    public mutating func snapshotTaken(_ snapshot: Snapshot) {
        precondition(
            snapshot.position.index <= log.committed,
            "snapshot \(snapshot.position) is beyond commit: \(self)")
        if snapshot.position.index > storedSnapshot?.position.index ?? 0 {
            storedSnapshot = snapshot
        }
    }

    /// Reports that snapshots were deleted; `newest` is the newest remaining one, if any.
    public mutating func snapshotsLeft(newest: Snapshot?) { storedSnapshot = newest }

    /// Reports that the store has compacted the log up to `index`.
    /// - Precondition: `index` is applied.
    public mutating func compacted(to index: LogIndex) {
        precondition(index <= log.applied, "compaction to \(index) is beyond applied: \(self)")
        log.compact(to: index)
    }
}

extension Array {
    /// Removes all elements and keeps the storage. It pops them one by one, because these arrays
    /// are short or empty: `removeAll` replaces a range, which costs more than a few pops.
    @inline(__always) mutating func clear() {
        while popLast() != nil {}
    }
}
