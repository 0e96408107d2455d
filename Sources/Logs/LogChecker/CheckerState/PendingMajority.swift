/// A majority that a server claimed but the log does not show yet. Only a server's own lines show
/// how it answered: a server that logs nothing may have agreed.
struct PendingMajority: Sendable {
    enum Question: Sendable {
        case vote(for: ServerID, in: Int)
        /// - Parameter leader: the term in which the entry was committed.
        case entry(index: Int, term: Int, leader: Int)
        // Only one server can answer each of the following questions.
        case candidacy(of: ServerID, in: Int)
        /// Whether the server has the entry in its log.
        case holding(index: Int, by: ServerID, in: Int)
        /// Whether the server has applied the entry to its state machine.
        case applying(index: Int, by: ServerID)

        /// The only server that can answer, if there is just one.
        var witness: ServerID? {
            switch self {
            case .vote, .entry: nil
            case .candidacy(let server, _), .holding(_, let server, _), .applying(_, let server):
                server
            }
        }
    }

    var finding: LogFinding
    var question: Question
    var location: LogLocation
    /// The configurations that may apply; a majority in any of them is enough.
    var members: [[Set<ServerID>]]
    var answers: [ServerID: Bool] = [:]
    /// Whether an answer depends on the order of the lines.
    var dependsOnOrder = false
    /// Servers that granted their vote, although no line shows that it arrived.
    var inFlight: Set<ServerID> = []
}

extension TraceChecker {
    /// - Parameter violation: what to report, unless the answer turns out to be yes.
    mutating func ask(
        _ question: PendingMajority.Question, _ server: ServerID, or violation: LogViolation
    ) {
        // Each state is compared with all of them, and a partial log never decides most.
        defer {
            if pendingMajorities.count > 64 { skippedMajority = pendingMajorities.removeLast() }
        }
        let finding = finding(violation, server, at: location)
        var pending = PendingMajority(
            finding: finding, question: question, location: location, members: members(for: server))
        guard question.witness == nil else { return pendingMajorities.append(pending) }
        pending.answers[server] = true
        for other in servers.indices where other != server {
            switch question {
            case .vote(let candidate, let term):
                guard let vote = servers[other].vote(in: term) else { continue }
                let isCounted = servers[candidate].tally.voters.contains(other)
                if vote.candidate == candidate, hasReplies(to: question), !isCounted {
                    pending.inFlight.insert(other)
                } else {
                    pending.answers[other] = vote.candidate == candidate
                }
            case .entry(let index, let term, _):
                guard let log = servers[other].state.log else { continue }
                if index <= log.base || log.term(at: index) == term {
                    pending.answers[other] = true
                }
            default: continue
            }
        }
        pendingMajorities.append(pending)
        resolve(pendingMajorities.count - 1)
    }

    /// Updates the pending majorities from a server's current state.
    mutating func answer(by server: ServerID) {
        if let skipped = skippedMajority, skipped.answers[server] == nil,
            answer(to: skipped, by: server) != nil
        {
            noteLimit(.undecided)
            skippedMajority = nil
        }
        guard !pendingMajorities.isEmpty else { return }
        for index in pendingMajorities.indices.reversed() {
            let pending = pendingMajorities[index]
            guard pending.answers[server] == nil, !pending.inFlight.contains(server),
                location.line > pending.location.line, let answer = answer(to: pending, by: server)
            else { continue }
            pendingMajorities[index].answers[server] = answer
            resolve(index)
        }
    }

    /// Handles a vote that arrives late: a candidate that already leads did not wait for it.
    mutating func answer(byLateVoteOf voter: ServerID, for candidate: ServerID, in term: Int) {
        for index in pendingMajorities.indices.reversed() {
            guard case .vote(candidate, term) = pendingMajorities[index].question,
                pendingMajorities[index].inFlight.remove(voter) != nil
            else { continue }
            // If both lines have the same time, they may simply have been swapped.
            let isLater = location.time ?? 0 > pendingMajorities[index].location.time ?? 0
            pendingMajorities[index].answers[voter] = !isLater
            pendingMajorities[index].dependsOnOrder = true
            resolve(index)
        }
    }

    /// Handles an entry being applied: a server that relied on it earlier acted too early.
    mutating func answer(byApplying index: Int, _ server: ServerID) {
        for pending in pendingMajorities where pending.question.witness == server {
            guard case .applying(index, _) = pending.question else { continue }
            pendingMajorities.removeAll {
                $0.location.line == pending.location.line && $0.question.witness == server
            }
            return add(pending.finding)
        }
    }

    private func answer(to pending: PendingMajority, by server: ServerID) -> Bool? {
        let state = servers[server].state
        // If replies are logged, a later agreement does not count: it came too late.
        let yes: Bool? = hasReplies(to: pending.question) ? nil : true
        // With a clock for each file, a line that follows this soon may not really be later.
        let isLater = !hasFilePerServer || !isSoon(location, after: pending.location)
        switch pending.question {
        case .vote(let candidate, let term):
            if let vote = servers[server].vote(in: term) {
                return vote.candidate == candidate ? yes : false
            }
            guard isLater, let own = state.term else { return nil }
            return own < term || own == term && state.vote == .nobody ? false : nil
        case .entry(let index, let term, let leader):
            guard let log = state.log else { return nil }
            if index <= log.base || log.term(at: index) == term { return yes }
            return isLater || state.term ?? 0 > leader ? false : nil
        case .candidacy(let candidate, let term):
            guard server == candidate, let own = state.term else { return nil }
            if servers[server].last(asCandidateIn: term) != nil { return true }
            if own == term, let vote = state.vote { return vote == .server(server) }
            return own < term && !isSoon(location, after: pending.location) ? false : nil
        case .holding(let index, let holder, let term):
            guard server == holder, let last = state.last?.index, state.term == term else {
                return nil
            }
            return last >= index
        case .applying(let index, let owner):
            return server == owner ? state.applied.map { $0 >= index } : nil
        }
    }

    private func hasReplies(to question: PendingMajority.Question) -> Bool {
        switch question {
        case .vote: seen.contains(.voteReplies)
        case .entry: seen.contains(.appendReplies)
        default: false
        }
    }

    /// Removes a pending majority once its answers decide it.
    private mutating func resolve(_ index: Int) {
        let question = pendingMajorities[index].question
        if question.witness != nil {
            guard let answer = pendingMajorities[index].answers.values.first else { return }
            var finding = pendingMajorities.remove(at: index).finding
            if case .candidacy = question { finding.evidence = .lines }
            if !answer { add(finding) }
            return
        }
        guard let server = pendingMajorities[index].finding.server else { return }
        let answers = pendingMajorities[index].answers
        let agreed = Set(answers.filter(\.value).keys)
        if isMajority(agreed, for: server) ?? true {
            pendingMajorities.remove(at: index)
        } else if isOutvoted(
            by: Set(answers.keys).subtracting(agreed), pendingMajorities[index].members)
        {
            let pending = pendingMajorities.remove(at: index)
            var finding = pending.finding
            finding.evidence = pending.dependsOnOrder ? .sequence : .lines
            add(finding)
        }
    }

    /// Resolves the pending majorities when no more answers can come.
    mutating func resolvePendingMajorities() {
        for pending in pendingMajorities {
            switch pending.question {
            case .applying, .holding: continue
            // Servers that logged nothing more may have agreed, unless replies are logged.
            case .vote, .entry:
                guard hasReplies(to: pending.question), let server = pending.finding.server else {
                    continue
                }
                let agreed = Set(pending.answers.filter(\.value).keys).union(pending.inFlight)
                if isMajority(agreed, for: server) ?? true { continue }
            case .candidacy: break
            }
            var finding = pending.finding
            if case .candidacy(let candidate, _) = pending.question {
                // The candidate's request may be missing, or it may have restarted since.
                finding.isDoubtful =
                    !seen.contains(.requests)
                    || candidate == finding.server && !seen.contains(.starts)
            }
            add(finding)
        }
        pendingMajorities = []
        for server in servers.indices {
            guard let applyGap = servers[server].applyGap else { continue }
            if applyGap.isConfirmedByStates || applyGap.isFilled {
                add(applyGap.finding)
            } else {
                completeness.note(LogGap(kind: .untold, line: applyGap.finding.line))
            }
        }
    }
}
