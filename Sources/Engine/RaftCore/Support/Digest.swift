/// Combines numbers into 64 bits. The same numbers in the same order give the same digest, in every
/// process.
public struct Digest: Sendable {
    public private(set) var bits: UInt64 = 0
    /// In a search, the only node that the digest can tell from the others. It then records where
    /// this node occurs, but no node's number, so that renaming the nodes does not change it.
    package var focus = NodeID.none
    /// Whether it leaves out clocks, counters and randomness, so that two paths to the same state
    /// give the same digest.
    package var isTimeless: Bool { focus != .none }

    public init() {}

    @inline(__always)
    public mutating func add(_ number: UInt64) {
        bits = Random.mix(bits ^ number) &+ 0x9E37_79B9_7F4A_7C15
    }

    public mutating func add(_ number: Int) { add(UInt64(bitPattern: Int64(number))) }
    package mutating func add(_ number: Int64) { add(UInt64(bitPattern: number)) }
    public mutating func add(_ flag: Bool) { add(flag ? 1 : 0 as UInt64) }
    public mutating func add(_ node: NodeID) {
        if isTimeless { add(node == focus) } else { add(UInt64(node.rawValue)) }
    }

    public mutating func add(_ nodes: NodeSet) {
        if isTimeless { add(nodes.contains(focus)) } else { add(nodes.mask) }
    }

    public mutating func add(_ position: Position) {
        add(position.index)
        add(position.term)
    }

    public mutating func add(_ bytes: [UInt8]) {
        add(bytes.count)
        var word: UInt64 = 0
        for (offset, byte) in bytes.enumerated() {
            word = word << 8 | UInt64(byte)
            if offset % 8 == 7 { add(word) }
        }
        add(word)
    }

    /// Adds a log, using its own rolling digest in place of its entries.
    public mutating func add(_ log: EntryLog) {
        add(log.base)
        add(log.last)
        add(log.lastDigest)
    }

    public mutating func add(_ configuration: Configuration) {
        add(configuration.voters)
        add(configuration.learners)
        // A configuration that was never changed has nothing more to add.
        guard configuration.version > 1 else { return }
        add(configuration.outgoing)
        add(configuration.nextLearners)
        add(configuration.leavesItself)
        add(configuration.version)
    }

    public mutating func add(_ snapshot: Snapshot?) {
        guard let snapshot else { return add(-1) }
        add(snapshot.position)
        add(snapshot.configuration)
        add(snapshot.digest)
    }

    public mutating func add(_ entry: Entry) {
        add(entry.position)
        add(entry.payload)
        if entry.kind != .normal { add(UInt64(entry.kind.rawValue)) }
    }

    public mutating func add(_ message: Message) {
        add(UInt64(message.kind.rawValue))
        add(message.from)
        add(message.to)
        add(message.term)
        add(message.position)
        add(message.commit)
        add(message.reject)
        add(message.rejectHint)
        add(message.entries.count)
        for entry in message.entries { add(entry) }
        add(message.snapshot)
        if message.read > 0 { add(message.read) }
        if message.isTransfer || message.isBeat { add(true) }
        if message.transferee != .none { add(message.transferee) }
    }
}

extension Raft {
    /// Adds this node's state: what it stores, what it knows about its peers and what it will send.
    public func add(to digest: inout Digest) {
        digest.add(term)
        digest.add(vote)
        digest.add(log.entries)
        digest.add(log.stable)
        digest.add(log.committed)
        digest.add(log.applied)
        digest.add(log.offered)
        digest.add(log.applying)
        digest.add(log.pendingSnapshot)
        digest.add(UInt64(role.rawValue))
        digest.add(leader)
        digest.add(configuration)
        if !digest.isTimeless {
            for count in [electionElapsed, electionTimeout, heartbeatElapsed] { digest.add(count) }
        }
        digest.add(grants)
        digest.add(refusals)
        if role == .leader {
            for node in configuration.members where !digest.isTimeless || node == digest.focus {
                addProgress(progress[node.arrayIndex], to: &digest)
            }
        }
        digest.add(messages.count)
        for message in messages { digest.add(message) }
        digest.add(answers.count)
        for answer in answers { digest.add(answer) }
        digest.add(selfResponses.count)
        for answer in selfResponses { digest.add(message(of: answer)) }
        digest.add(wantsSnapshot)
        digest.add(isWriting)
        digest.add(storedSnapshot)
        digest.add(holdsApply)
        if digest.isTimeless {
            addRemainingState(to: &digest)
        } else {
            for bug in bugs.members { digest.add(UInt64(bug.rawValue)) }
            digest.add(random.state)
        }
        addOptionalFeatures(to: &digest)
    }

    /// Adds the remaining state that affects this node's next steps. Recordings do not need it: a
    /// difference shows up in the steps themselves.
    private func addRemainingState(to digest: inout Digest) {
        for answer in pendingSelfResponses { digest.add(message(of: answer)) }
        if follows(.volatileCommit) { digest.add(durableCommit) }
        guard role == .leader else { return digest.add(isInLease) }
        digest.add(pendingChange)
        if hasLongTimer {
            digest.add(electionElapsed)
            digest.add(heartbeatElapsed)
        }
        for slot in progress.indices where slot == digest.focus.arrayIndex {
            digest.add(progress[slot].sentCommit)
            inflightEnds[slot].add(progress[slot].inflight, to: &digest)
        }
    }

    /// Whether the node ignores candidates because it has recently heard from its leader.
    @inline(__always) package var isInLease: Bool {
        options.protectsLeader && leader != .none && electionElapsed < options.electionTicks
    }

    /// Whether a leader has a timer besides its heartbeat: for CheckQuorum, or to abort a
    /// leadership transfer.
    @inline(__always) package var hasLongTimer: Bool { options.checkQuorum || transferee != .none }

    /// Adds the state of membership changes, leadership transfers, reads that bypass the log and
    /// concurrent writes. A cluster that uses none of these keeps the digest that it had before
    /// they were implemented.
    private func addOptionalFeatures(to digest: inout Digest) {
        if transferee != .none { digest.add(transferee) }
        if configuration.version > 1 { digest.add(pendingChange) }
        if reads.newest > 0 { digest.add(reads.newest) }
        for read in reads.waiting {
            digest.add(read.reader)
            digest.add(read.followers)
            digest.add(read.answer.index)
            digest.add(read.answer.context)
        }
        for request in postponedReads { digest.add(request) }
        for write in laterWrites { digest.add(write.last) }
        for read in answeredReads {
            digest.add(read.index)
            digest.add(read.context)
        }
    }

    private func addProgress(_ progress: Progress, to digest: inout Digest) {
        digest.add(progress.match)
        digest.add(progress.next)
        digest.add(UInt64(progress.state.rawValue))
        digest.add(progress.pendingSnapshot)
        digest.add(progress.isRecentlyActive)
        digest.add(progress.isFlowPaused)
        digest.add(progress.inflight.count)
    }
}
