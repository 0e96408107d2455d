/// ReadIndex (D §6.4): linearizable reads without a log entry. The leader records its commit index
/// and confirms that it is still the leader. The reader then waits until it has applied that index.
extension Raft {
    /// Requests the read index, which this node must apply before it serves a read. The result
    /// comes with a later `Ready`, or never, in which case you must ask again.
    public mutating func read(_ context: [UInt8]) { read(context, number: 0) }

    /// - Parameter number: tells apart the results of reads that have the same context.
    package mutating func read(_ context: [UInt8], number: Int) {
        var request = Message(.readIndex, from: id, to: id, entries: [Entry(payload: context)])
        request.read = number
        process(read: request)
    }

    mutating func process(read request: Message) {
        switch role {
        case .leader:
            let isEarly = !hasCommittedInTerm && !bugs.contains(.readBeforeOwnCommit)
            // A new leader may not know yet what earlier leaders committed.
            guard !isEarly else {
                recordFact(
                    .read(.postponed(reader: request.from, commit: log.committed, term: term)))
                return postponedReads.append(request)
            }
            consider(read: request)
        case .preCandidate, .candidate:
            recordFact(.read(.dropped(reader: request.from)))
        case .follower:
            guard leader != .none else {
                return recordFact(.read(.dropped(reader: request.from)))
            }
            var forwarded = request
            forwarded.to = leader
            recordDecision(.read(.forwarded(to: leader)))
            send(forwarded)
        }
    }

    @inline(__always)
    private var hasCommittedInTerm: Bool { log.entries.term(at: log.committed) == term }

    /// Handles the reads that waited for the first commit of this term.
    mutating func handlePostponedReads() {
        guard !postponedReads.isEmpty, hasCommittedInTerm else { return }
        let requests = postponedReads
        postponedReads.removeAll()
        for request in requests { preservingCause { $0.consider(read: request) } }
    }

    private mutating func consider(read request: Message) {
        var answer = AnsweredRead(
            index: log.committed, context: request.entries.first?.payload ?? [])
        answer.number = request.read
        guard options.reads == .quorum, !isOnlyVoter, !bugs.contains(.readConfirmedAlone) else {
            return self.answer(answer, to: request.from)
        }
        reads.add(answer, for: request.from)
        recordDecision(
            .read(.queued(reader: request.from, index: answer.index, number: reads.newest)))
        recordAck(of: reads.newest, by: id)
        broadcastHeartbeat()
        // In a joint configuration, this node may be the only old and the only new voter.
        if !options.mistakes.contains(.readsOutlastVoters) { answerConfirmedReads() }
    }

    /// Handles a heartbeat reply that echoes the number of a read.
    /// - Parameter number: the read's number; 0 if the heartbeat carried none.
    @inline(__always)
    mutating func handleReadAck(_ number: Int, by node: NodeID) {
        if number > 0, options.reads == .quorum { confirm(read: number, by: node) }
    }

    private mutating func confirm(read number: Int, by node: NodeID) {
        recordAck(of: number, by: node)
        answerConfirmedReads()
    }

    private mutating func recordAck(of number: Int, by node: NodeID) {
        reads.confirm(number, by: node, isAlone: options.mistakes.contains(.readsConfirmedApart))
    }

    /// Answers the reads that a quorum has confirmed, even if the voters have changed since.
    mutating func answerConfirmedReads() {
        for read in reads.takeConfirmed(by: quorum) {
            preservingCause { $0.answer(read.answer, to: read.reader) }
        }
    }

    private mutating func answer(_ read: AnsweredRead, to reader: NodeID) {
        recordDecision(.read(.answered(reader: reader, index: read.index, mode: options.reads)))
        guard reader != id else { return allow(read) }
        var response = Message(
            .readIndexResponse, from: id, to: reader, term: term, index: read.index,
            entries: [Entry(payload: read.context)])
        response.read = read.number
        send(response)
    }

    /// Handles the leader's reply to a read that this node requested.
    mutating func process(readAnswer answer: Message) {
        guard role == .follower, let entry = answer.entries.first else {
            return _ = ignore(answer, reason: .wrongRole)
        }
        recordDecision(
            .read(.learned(leader: answer.from, index: answer.index, applied: log.applied)))
        var read = AnsweredRead(index: answer.index, context: entry.payload)
        read.number = answer.read
        allow(read)
    }

    private mutating func allow(_ read: AnsweredRead) {
        answeredReads.append(read)
        answeredReads[answeredReads.endIndex - 1].cause = causes.present
    }
}
