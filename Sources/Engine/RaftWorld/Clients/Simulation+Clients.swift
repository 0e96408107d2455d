import RaftCore
import RaftStore

/// Clients, their requests to nodes, and the answers that come back.
extension Simulation {
    // MARK: Direct proposals

    mutating func propose(
        _ payload: [UInt8], _ header: RequestHeader, at id: NodeID, into trace: inout [Event]
    ) -> InputRefusal? {
        let server: Int
        switch runningServer(id) {
        case .failure(let refusal): return refusal
        case .success(let found): server = found
        }
        if isChecked { noteProposal(KeyValueCommand(payload: payload)) }
        let number = requests.begin(
            client: nil, node: id, payload: payload, header: header,
            floor: checker.acknowledged, at: now)
        catchUp(server)
        record(.proposed(count: payload.count), at: id, into: &trace)
        requests.recordArrival(number, at: now)
        attend(server)
        nodes[server].peer.receive(
            .request(
                Request(
                    number: number, payload: payload, header: header,
                    isForwardable: header == RequestHeader())))
        noteQueue(of: server, into: &trace)
        settle(server, into: &trace)
        return requests.answer(to: number)?.refusal
    }

    // MARK: Clients

    /// Gives a client a command to send.
    mutating func ask(
        _ command: KeyValueCommand, by id: ClientID, into trace: inout [Event]
    ) -> InputRefusal? {
        let clientIndex = indexOfClient(of: id)
        guard clients[clientIndex].state == .idle else { return .clientBusy }
        begin(command, at: clientIndex, into: &trace)
        return nil
    }

    mutating func indexOfClient(of id: ClientID) -> Int {
        while clients.count < Int(id.rawValue) {
            clients.append(
                Client(
                    id: ClientID(clients.count + 1), target: NodeID(1),
                    knownIndex: setup.options.start.index,
                    shunsSilentNodes: engine.mistakes.contains(.silentNodesShunned)))
        }
        return Int(id.rawValue) - 1
    }

    mutating func begin(
        _ command: KeyValueCommand, at clientIndex: Int, into trace: inout [Event]
    ) {
        clients[clientIndex].sequence += 1
        clients[clientIndex].command = command
        let stamp = clients[clientIndex].stamp
        let hasSession = options.sessions && engine.hasSessions
        clients[clientIndex].command?.stamp = hasSession ? stamp : nil
        if let command = clients[clientIndex].command {
            noteBegun(command, by: clients[clientIndex].id)
        }
        clients[clientIndex].attempts = 0
        clients[clientIndex].isUncertain = false
        clients[clientIndex].silent = []
        clients[clientIndex].startedAt = now
        clients[clientIndex].lastRefusal = nil
        clients[clientIndex].readFloor = checker.acknowledged
        sendAttempt(of: clientIndex, into: &trace)
    }

    private mutating func sendAttempt(of clientIndex: Int, into trace: inout [Event]) {
        guard let command = clients[clientIndex].command else { return }
        let id = clients[clientIndex].id
        let target = clients[clientIndex].target
        clients[clientIndex].attempts += 1
        let number = requests.begin(
            client: id, node: target, payload: command.payload, header: RequestHeader(),
            floor: clients[clientIndex].readFloor, at: now)
        clients[clientIndex].state = .waiting(request: number, node: target, since: now)
        record(
            .clientSent(id, request: number, to: target, attempt: clients[clientIndex].attempts),
            at: .none, because: clients[clientIndex].attempts == 1 ? 0 : nil, into: &trace)
        if !isTimed { return landRequest(number, into: &trace) }
        schedule(.request(number: number), at: now + draw(options.latency))
        scheduleClient(clientIndex, at: now + Client.attemptTimeout)
    }

    mutating func scheduleClient(_ clientIndex: Int, at time: VirtualTime) {
        clients[clientIndex].timerGeneration += 1
        guard isTimed else { return }
        schedule(
            .client(index: clientIndex, number: clients[clientIndex].timerGeneration), at: time)
    }

    // MARK: Requests and responses

    /// Delivers a request to its node.
    mutating func landRequest(_ number: Int, into trace: inout [Event]) {
        guard let request = requests.record(number), request.isOpen else { return }
        let server = request.node.arrayIndex
        guard nodes[server].isUp else {
            var answer = RequestAnswer(number, .connectionLost)
            answer.cause = nodes[server].stoppedBy
            return respond(answer, into: &trace)
        }
        guard !nodes[server].isFrozen else {
            return nodes[server].frozenRequests.append((number, cause))
        }
        catchUp(server)
        requests.recordArrival(number, at: now)
        if let client = request.client {
            record(.requestArrived(request: number, client: client), at: request.node, into: &trace)
        }
        attend(server)
        nodes[server].peer.receive(
            .request(Request(number: number, payload: request.payload, header: request.header)))
        noteQueue(of: server, into: &trace)
        settle(server, into: &trace)
    }

    /// Gives new requests their log positions ahead of `settleAnswers`. With an instant disk, their
    /// entries are written and sent before it runs.
    mutating func notePositions(at server: Int) {
        guard nodes[server].peer.hasNewProposals else { return }
        requests.recordProposed(nodes[server].peer.proposals.fresh, at: now)
    }

    /// Sends a node's answers, and checks what has become of its pending requests.
    mutating func settleAnswers(of server: Int, into trace: inout [Event]) {
        // Read field by field, because passing the peer would copy it.
        guard requests.openCount > 0 || nodes[server].peer.hasAnswers else { return }
        let id = nodes[server].id
        if nodes[server].peer.hasNewProposals {
            let proposals = nodes[server].peer.takeNewProposals()
            requests.recordProposed(proposals, at: now)
            for proposal in proposals {
                record(
                    .requestProposed(request: proposal.request, at: proposal.position), at: id,
                    because: proposal.cause, into: &trace)
            }
        }
        let commit = nodes[server].peer.raft.settledCommit
        if commit != nodes[server].notedCommit {
            nodes[server].notedCommit = commit
            let log = nodes[server].peer.raft.log.entries
            requests.recordCommitted(by: id, log, through: commit, at: now)
        }
        if nodes[server].peer.hasAnswers {
            for answer in nodes[server].peer.takeAnswers() { respond(answer, into: &trace) }
        }
        let applied = nodes[server].peer.machine.position.index
        guard applied != nodes[server].notedApplied, violation == nil, nodes[server].isUp else {
            return
        }
        nodes[server].notedApplied = applied
        guard let forgotten = requests.firstOverdue(by: id, applied: applied) else { return }
        stop(
            checker.violation(
                .answeredOnce, server, forgotten.position ?? .zero,
                .answer(.never(request: forgotten.number))), into: &trace)
    }

    private mutating func respond(_ answer: RequestAnswer, into trace: inout [Event]) {
        guard let request = requests.record(answer.request) else { return }
        record(
            .answered(request: answer.request, answer.kind), at: request.node,
            because: answer.cause, into: &trace)
        let event = eventCount
        let isFirst = requests.recordResponse(answer, at: now)
        if keepsRecords, request.position == nil { noteEarlyAnswer(answer, at: request.node) }
        if violation == nil, isChecked,
            let found = checker.answered(request, answer.kind, isFirst: isFirst)
                ?? checkStaleResponse(request, answer.kind)
        {
            stop(found, into: &trace)
        }
        guard request.client != nil else { return }
        guard isTimed else { return landAnswer(to: answer.request, into: &trace) }
        schedule(.answer(request: answer.request), at: now + draw(options.latency), because: event)
    }

    /// Delivers a response to its client, which may have given up on it.
    mutating func landAnswer(to number: Int, into trace: inout [Event]) {
        guard let request = requests.record(number), let id = request.client,
            let answer = request.answer
        else { return }
        let clientIndex = Int(id.rawValue) - 1
        guard case .waiting(number, _, _) = clients[clientIndex].state else { return }
        record(.clientAnswered(id, request: number, answer), at: .none, into: &trace)
        switch answer {
        case .result: finish(clientIndex, request, into: &trace)
        case .keyNotInRegion, .epochNotMatch:
            // A retry would get the same answer.
            clients[clientIndex].answeredCount += 1
            clients[clientIndex].lastRefusal = answer
            becomeIdle(clientIndex)
        case .notLeader(let hint):
            clients[clientIndex].follow(hint, of: request.node, among: nodes.count)
            retry(clientIndex, after: answer, into: &trace)
        case .dropped, .regionNotFound:
            clients[clientIndex].follow(.none, of: request.node, among: nodes.count)
            retry(clientIndex, after: answer, into: &trace)
        case .connectionLost, .forwarded:
            markUncertain(of: clientIndex)
            clients[clientIndex].follow(.none, of: request.node, among: nodes.count)
            retry(clientIndex, after: answer, into: &trace)
        case .staleCommand:
            markUncertain(of: clientIndex)
            retry(clientIndex, after: answer, into: &trace)
        case .sessionExpired(let index):
            clients[clientIndex].knownIndex = index
            // An earlier attempt may have taken effect, so a retry could be applied twice.
            guard !clients[clientIndex].isUncertain else {
                return giveUp(clientIndex, into: &trace)
            }
            let stamp = clients[clientIndex].stamp
            clients[clientIndex].command?.stamp = stamp
            retry(clientIndex, after: answer, into: &trace)
        case .outdated:
            // Another sender is using this client's number.
            giveUp(clientIndex, into: &trace)
        }
    }

    private mutating func finish(
        _ clientIndex: Int, _ request: RequestRecord, into trace: inout [Event]
    ) {
        clients[clientIndex].answeredCount += 1
        if case .result(let position) = request.answer {
            clients[clientIndex].knownIndex = max(clients[clientIndex].knownIndex, position.index)
        }
        checkAnswer(to: clientIndex, request, into: &trace)
        becomeIdle(clientIndex)
    }

    private mutating func retry(
        _ clientIndex: Int, after answer: AnswerKind?, into trace: inout [Event]
    ) {
        clients[clientIndex].lastRefusal = answer
        guard now < clients[clientIndex].startedAt + Client.commandTimeout else {
            return giveUp(clientIndex, into: &trace)
        }
        clients[clientIndex].retriedCount += 1
        let until = now + clients[clientIndex].backoff
        clients[clientIndex].state = .backingOff(until: until)
        guard isTimed, !isClockStopped else {
            // Without a clock, a client retries at most as many times as there are nodes.
            guard clients[clientIndex].attempts <= nodes.count else {
                return giveUp(clientIndex, into: &trace)
            }
            return sendAttempt(of: clientIndex, into: &trace)
        }
        scheduleClient(clientIndex, at: until)
    }

    private mutating func giveUp(_ clientIndex: Int, into trace: inout [Event]) {
        clients[clientIndex].gaveUpCount += 1
        for operation in clients[clientIndex].command?.operations ?? [] {
            clients[clientIndex].history.gaveUp(operation)
        }
        record(
            .clientGaveUp(clients[clientIndex].id, attempts: clients[clientIndex].attempts),
            at: .none,
            into: &trace)
        becomeIdle(clientIndex)
    }

    /// Ends the current command. A workload client sends its next one when that is due.
    private mutating func becomeIdle(_ clientIndex: Int) {
        checker.linearizability.gaveUp(clients[clientIndex].id)
        clients[clientIndex].state = .idle
        clients[clientIndex].command = nil
        clients[clientIndex].timerGeneration += 1
        if clients[clientIndex].isWorking {
            scheduleClient(clientIndex, at: max(now, clients[clientIndex].nextDue))
        }
    }

    /// Handles a client's timer: it starts its next command, retries, or times out.
    mutating func fireClientTimer(_ clientIndex: Int, into trace: inout [Event]) {
        switch clients[clientIndex].state {
        case .idle: work(clientIndex, into: &trace)
        case .backingOff: sendAttempt(of: clientIndex, into: &trace)
        case .waiting(let request, let node, _):
            clients[clientIndex].timedOutCount += 1
            markUncertain(of: clientIndex)
            record(
                .clientTimedOut(
                    clients[clientIndex].id, request: request,
                    attempt: clients[clientIndex].attempts),
                at: .none, into: &trace)
            clients[clientIndex].silent.insert(node)
            clients[clientIndex].targetNext(from: node, of: nodes.count)
            retry(clientIndex, after: nil, into: &trace)
        }
    }
}

extension AnswerKind {
    /// The refusal that a direct proposal at a node returns for this answer.
    var refusal: InputRefusal? {
        switch self {
        case .result, .forwarded, .keyNotInRegion, .connectionLost, .outdated, .sessionExpired:
            nil
        case .staleCommand: .staleCommand
        case .notLeader: .notLeader
        case .epochNotMatch: .epochNotMatch
        case .regionNotFound: .regionNotFound
        case .dropped: .dropped
        }
    }
}

/// Tells the checkers about clients: when a command begins, what answer it gets, and when its
/// outcome becomes unknown.
extension Simulation {
    /// Records a command that was proposed directly at a node, without a client.
    mutating func noteProposal(_ command: KeyValueCommand?) {
        checker.writers.note(command, by: nil)
        if let command, checksLinearizability { checker.linearizability.note(command) }
    }

    mutating func noteBegun(_ command: KeyValueCommand, by client: ClientID) {
        checker.writers.note(command, by: client)
        if checksLinearizability { checker.linearizability.begin(command, by: client) }
    }

    /// Records that an attempt's outcome is unknown: it may take effect even if the client retries.
    mutating func markUncertain(of clientIndex: Int) {
        clients[clientIndex].isUncertain = true
        checker.linearizability.repeated(by: clients[clientIndex].id)
    }

    private var checksLinearizability: Bool { checker.checks(at: .linearizable) }

    /// Checks what a client reads against its own writes, and against all clients' commands.
    mutating func checkAnswer(
        to clientIndex: Int, _ request: RequestRecord, into trace: inout [Event]
    ) {
        guard let command = clients[clientIndex].command else { return }
        let id = clients[clientIndex].id
        let (node, position) = (request.node.arrayIndex, request.position ?? .zero)
        // The first engine assumed that a client is the only writer of every key it reads.
        let ownsAll = !engine.allowsSharedKeys
        var found: Violation?
        for (operation, reply) in zip(command.operations, request.replies) {
            let isWrong = clients[clientIndex].history.contradicts(operation, reply) {
                ownsAll || checker.writers.isOnly(id, writing: $0)
            }
            if isWrong {
                found = checker.violation(
                    .clientHistory, node, position,
                    .answer(.other(request: request.number, client: id)))
            }
            clients[clientIndex].history.wrote(operation)
        }
        if !checker.linearizability.end(id, request.replies), found == nil {
            found = checker.violation(
                .linearizable, node, position,
                .answer(.unordered(request: request.number, client: id)))
        }
        if violation == nil, let found { stop(found, into: &trace) }
    }
}
