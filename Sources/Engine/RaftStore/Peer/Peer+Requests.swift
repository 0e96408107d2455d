import RaftCore

extension Peer {
    // MARK: Proposing

    /// Checks a request as TinyKV does, proposes it, and keeps it until its entry is applied.
    mutating func propose(_ request: Request) -> Refusal? {
        if let rejection = refusal(of: request) {
            respond(RequestAnswer(request.number, rejection))
            return rejection == .dropped ? .dropped : nil
        }
        if !raft.options.mistakes.contains(.clientsCompact),
            KeyValueCommand.asksToCompact(request.payload)
        {
            respond(RequestAnswer(request.number, .dropped))
            return raft.drop(.compaction)
        }
        if raft.bugs.contains(.localReadWithoutLog),
            let command = KeyValueCommand(payload: request.payload), command.isRead
        {
            let replies = command.operations.map { machine.read($0) }
            respond(RequestAnswer(request.number, .result(at: machine.position), replies: replies))
            return nil
        }
        let isLeader = raft.role == .leader
        if let refusal = raft.propose(request.payload) {
            respond(RequestAnswer(request.number, .dropped))
            return refusal
        }
        guard isLeader else {
            respond(RequestAnswer(request.number, .forwarded(to: raft.leader)))
            return nil
        }
        if raft.bugs.contains(.acknowledgeAtPropose) {
            respond(
                RequestAnswer(request.number, .result(at: raft.log.entries.last), replies: [.done]))
            return nil
        }
        proposals.add(request.number, at: raft.log.entries.last, because: raft.causes.present)
        return nil
    }

    /// Why a request is rejected, checked in TinyKV's order: store, region, leader, term, epoch.
    private mutating func refusal(of request: Request) -> AnswerKind? {
        let (region, own) = (
            disk.keyValue.durable.region.region.id, disk.keyValue.durable.region.region.epoch
        )
        if let requested = request.header.region, requested != region { return .regionNotFound }
        if raft.role != .leader, !request.isForwardable || raft.options.redirects {
            return .notLeader(hint: raft.leader)
        }
        if let term = request.header.term, term > 0, raft.term > term + 1 { return .staleCommand }
        if let epoch = request.header.epoch, epoch.version != own.version {
            return .epochNotMatch(own)
        }
        return nil
    }

    // MARK: Responding

    /// Records an answer with the event that caused it; nil means the event being handled.
    mutating func respond(_ answer: RequestAnswer, because cause: Int? = nil) {
        answers.append(answer)
        answers[answers.endIndex - 1].cause = cause ?? raft.causes.present
    }

    /// Answers "stale command" to proposals without learning their outcome: a leader that steps
    /// down does not wait for the next leader's log, and a snapshot does not list its entries.
    /// - Parameter cause: the number of the event that caused this.
    mutating func answerStale(
        after index: LogIndex, through last: LogIndex = .max, because cause: Int
    ) {
        guard !proposals.isEmpty,
            !raft.bugs.contains(.overriddenProposalsNeverAnswered)
        else { return }
        for request in proposals.takeAll(after: index, through: last) {
            respond(RequestAnswer(request, .staleCommand), because: cause)
        }
    }

    /// Answers the uncommitted proposals if this peer no longer leads, or leads in a later term.
    public mutating func answerIfDeposed() {
        guard !proposals.isEmpty, !loopFollows(.answersAtApply),
            let newest = proposals.waiting.last,
            raft.role != .leader || newest.position.term != raft.term
        else { return }
        answerStale(after: raft.log.committed, because: raft.causes.role)
    }

    /// Answers the applied entry's own request, and the requests whose entries were replaced.
    mutating func answer(
        appliedAt position: Position, _ outcome: Result<[StateMachine.Reply], KeyNotInRegion>?
    ) {
        guard !proposals.isEmpty else { return }
        let taken = proposals.take(
            appliedAt: position, ignoringTerm: raft.bugs.contains(.proposalMatchedByIndexOnly))
        if !raft.bugs.contains(.overriddenProposalsNeverAnswered) {
            for request in taken.overridden {
                respond(RequestAnswer(request, .staleCommand))
            }
        }
        guard let request = taken.answered else { return }
        if let skipped = pendingApply.skipped.first(where: { $0.index == position.index }) {
            let replies = (try? outcome?.get()) ?? []
            return respond(RequestAnswer(request, skipped.answer, replies: replies))
        }
        switch outcome {
        case .success(let replies):
            respond(RequestAnswer(request, .result(at: position), replies: replies))
        case nil: respond(RequestAnswer(request, .result(at: position)))
        case .failure: respond(RequestAnswer(request, .keyNotInRegion))
        }
    }
}
