import LogEvents
import RaftCore
import RaftStore

/// Observing a real cluster: each step is the next line of its log output.
extension Simulation {
    /// Whether the cluster is observed through its log output instead of simulated.
    public var isObserved: Bool { observation != nil }

    /// Why the cluster accepts no commands; nil if it does.
    package var commandRefusal: InputRefusal? { isObserved ? .onlyWatched : nil }

    /// The line of the log that a step came from, without its time.
    public func logLine(ofStep step: Int) -> (number: Int, text: String)? {
        guard step > 0, let item = observation?.log.item(at: step - 1) else { return nil }
        return (item.line.number, item.line.text)
    }

    /// The text of a line that was read before `step`; nil if that was too many steps ago.
    public func logText(ofLine number: Int, before step: Int) -> String? {
        for earlier in stride(from: step - 1, to: max(0, step - 1_000), by: -1) {
            if let line = logLine(ofStep: earlier), line.number == number { return line.text }
        }
        return nil
    }

    /// The violations found so far, oldest first.
    public var missteps: [ObservedMisstep] { observation?.violations ?? [] }

    /// When the next line was written; nil after the last one.
    var nextObservation: VirtualTime? { observation?.log.item(at: steps).map { max(now, $0.time) } }

    /// Processes the next line.
    /// - Returns: false if no line is left.
    mutating func observe(into trace: inout [Event]) -> Bool {
        guard let item = observation?.log.item(at: steps) else { return false }
        now = max(now, item.time)
        lastStepAt = now
        steps += 1
        switch item.line.meaning {
        case .note where source.isAttached: take(item.parts, into: &trace)
        case .note: record(.observed(.noted(item.line.text)), at: .none, into: &trace)
        case .breach(let breach):
            let violation = ObservedMisstep(
                line: item.line.number, node: breach.server.map { NodeID($0 + 1) } ?? .none,
                says: breach.message, isDoubtful: breach.isDoubtful, subject: .rule(breach.rule))
            observation?.violations.append(violation)
            record(.observed(.misstep(violation)), at: violation.node, into: &trace)
        case .event(let event, let command):
            take(event, command, item.line.text, into: &trace)
        }
        return true
    }

    mutating func take(
        _ event: ObservedEvent, _ command: String?, _ text: String, into trace: inout [Event]
    ) {
        let server = event.server
        guard nodes.indices.contains(server) else { return }
        let id = NodeID(server + 1)
        switch event.kind {
        // The first lines of a log may say how many servers there are, and how they are set up.
        case .cluster, .limits: break
        case .store: record(.observed(.noted(text)), at: .none, into: &trace)
        case .state(let state): show(state, of: server, into: &trace)
        case .sent(let message): send(message, text, into: &trace)
        case .received(let message): receive(message, into: &trace)
        case .started(let entry, _):
            learn(command, at: entry)
            record(.observed(.tookCommand(entry.index, command: command)), at: id, into: &trace)
        case .applied(let entry, _):
            learn(command, at: entry)
            record(.observed(.applied(entry.index, command: command)), at: id, into: &trace)
        case .snapshot(let entry):
            record(.observed(.tookSnapshot(through: entry.index)), at: id, into: &trace)
        case .killed:
            nodes[server].isUp = false
            observation?.indexes[server] = []
            record(.observed(.killed), at: id, into: &trace)
        case .booted:
            nodes[server].isUp = true
            nodes[server].starts += 1
            if source == .log { forget(server) }
            record(.observed(.started), at: id, into: &trace)
        }
    }

    /// Remembers the command of an entry, so that logs that get the entry later can show it.
    private mutating func learn(_ command: String?, at entry: LoggedPosition) {
        guard let command, let term = entry.term else { return }
        let position = Position(index: entry.index, term: term)
        if observation?.commands[position] == nil {
            observation?.commands[position] = Array(command.utf8)
        }
    }

    // MARK: States

    private mutating func show(_ state: ServerState, of server: Int, into trace: inout [Event]) {
        let id = nodes[server].id
        let (old, before) = (seen(server), observation?.logs[server])
        var log = EntryLog()
        let reported = state.log?.trimmed
        if let reported {
            log = observation?.log(reported, after: before?.derived ?? log, before?.reported) ?? log
        } else if let end = state.lastEntry, let term = end.term {
            log = EntryLog(base: Position(index: end.index, term: term))
        }
        observation?.logs[server] = reported.map { ($0, log) }
        let logs = (old: before?.derived ?? old.knownLog, new: log)
        // A snapshot from the leader may end in another entry than the log had at that index.
        if let reported, let term = reported.baseTerm, term != log.base.term {
            log = observation?.log(reported, after: log, nil) ?? log
        }
        let new = NodeState(id, saying: state, log: log, in: setup.configuration)
        nodes[server].reportedState = Shared(wrappedValue: new)
        let term: Term = new.term ?? 0
        if new.role != .leader || term != old.term ?? 0 { observation?.indexes[server] = [] }
        observation?.commits.extend(with: new, after: old)
        if new.role == .leader, term > observation?.latestWin?.term ?? 0 {
            observation?.latestWin = ElectionWin(node: id, term: term)
        }
        for news in ObservedChange(from: old, to: new, logs: logs).news {
            record(.observed(news), at: id, into: &trace)
        }
        guard source == .log else { return }
        noteRole(after: old)
        // The log may not show the replies to a leader, but a commit proves them.
        if old.role == .leader, new.role == .leader, new.commit ?? 0 > old.commit ?? 0 {
            campaigns.follow(id, in: term, by: quorum.voters, quorum)
        }
    }

    /// The state that a server last reported, even if it is down now.
    func seen(_ server: Int) -> NodeState {
        nodes[server].reportedState?.wrappedValue ?? NodeState(nodes[server])
    }

    /// Resets what is known about a server that has just started.
    mutating func forget(_ server: Int) {
        nodes[server].reportedState = Shared(
            wrappedValue: NodeState(
                nodes[server].id, saying: ServerState(), log: EntryLog(), in: setup.configuration))
        observation?.logs[server] = nil
    }

    /// The live leader with the highest term, according to the logs.
    var observedLeader: NodeID? {
        states.filter { $0.role == .leader }
            .max { ($0.term ?? 0, $1.id) < ($1.term ?? 0, $0.id) }?.id
    }

    // MARK: Messages

    private mutating func send(
        _ message: ObservedMessage, _ text: String, into trace: inout [Event]
    ) {
        expireFlights(into: &trace)
        guard nodes.indices.contains(message.to) else { return }
        let outline = message.counterpart
        var fields = MessageFields(message)
        if message.kind == .snapshotReply { fields.name = ObservedClusterState.snapshotReply }
        // The sender's last logged state may be older than the message.
        let drawn = fields.complete(outline, from: nil, answering: nil)
        let isFollowed = observation?.log.arriving.contains(drawn.kind) == true
        let logged = isFollowed ? LoggedMessage(text, fields, outline) : nil
        let number = send(drawn, logged, into: &trace)
        if drawn.kind.isAboutVotes {
            noteBallot(drawn, fields, number: number, fate: isFollowed ? .inFlight : .unknown)
        }
        guard isFollowed else { return }
        observation?.open.append(
            ObservedClusterState.Open(number: number, message: message, sentAt: now))
    }

    /// Numbers a message, and puts it in flight unless `logged` is nil.
    mutating func send(_ message: Message, _ logged: LoggedMessage?, into trace: inout [Event])
        -> Int
    {
        let number = network.nextNumber(sending: message)
        record(
            .sent(message: number, kind: message.kind, to: message.to), at: message.from,
            into: &trace)
        guard let logged else { return number }
        markReply(logged.fields, in: &trace)
        if message.kind == .snapshot {
            noteSnapshotSent(message, logged.fields.position, as: .message(number), in: &trace)
        }
        _ = network.insert(
            Flight(number: number, message: message, logged: logged, event: eventCount, sentAt: now)
        )
        return number
    }

    private mutating func receive(_ message: ObservedMessage, into trace: inout [Event]) {
        guard nodes.indices.contains(message.from) else { return }
        let offset = observation?.open.firstIndex { $0.message.isSame(as: message) }
        let open = offset.flatMap { observation?.open.remove(at: $0) }
        let number = open?.number ?? network.nextNumber()
        var fields = MessageFields(message)
        let drawn = fields.complete(message.counterpart, from: nil, answering: nil)
        receive(drawn, number: number, unsent: open == nil ? fields : nil, into: &trace)
    }

    /// - Parameter unsent: the message's fields, if no line has shown that it was sent.
    mutating func receive(
        _ message: Message, number: Int, unsent: MessageFields? = nil, into trace: inout [Event]
    ) {
        let flight = network.slot(of: number).flatMap { network.remove(slot: $0) }
        if let flight { network.countDelivered(flight) }
        record(
            .delivered(message: number, kind: message.kind, from: message.from), at: message.to,
            because: flight?.event ?? 0, into: &trace)
        markReply(flight?.fields, in: &trace)
        guard nodes.indices.contains(message.to.arrayIndex) else { return }
        guard message.kind.isAboutVotes else { return noteFollower(message) }
        if let unsent { noteBallot(message, unsent, number: number, fate: .delivered) }
        if message.kind.isResponse { countObservedReply(message, number: number) }
    }

    /// Notes in the last event what its message, which has these fields, answers.
    func markReply(_ fields: MessageFields?, in trace: inout [Event]) {
        guard recordsEvents, let fields else { return }
        let last: Int = trace.endIndex - 1
        trace[last].isAboutSnapshotReply = fields.name == ObservedClusterState.snapshotReply
        trace[last].isAboutRejection = fields.isSuccess == false
    }

    /// Treats messages that were sent long ago as no longer in flight.
    private mutating func expireFlights(into trace: inout [Event]) {
        while let oldest = observation?.open.first, oldest.sentAt + Simulation.flightTimeout < now {
            observation?.open.removeFirst()
            if let slot = network.slot(of: oldest.number), let flight = network.remove(slot: slot) {
                network.countLost(flight)
            }
            record(
                .observed(.lostSight(message: oldest.number)),
                at: NodeID(oldest.message.from + 1), into: &trace)
        }
    }

    /// Longer than any message takes, except those that a lab's network delays on purpose.
    private static let flightTimeout = Duration.milliseconds(500)
}

extension ObservedMessage {
    fileprivate var counterpart: Message {
        Message(kind.counterpart, from: NodeID(from + 1), to: NodeID(to + 1))
    }

    /// Whether two lines describe the sending and the arrival of the same message.
    fileprivate func isSame(as other: ObservedMessage) -> Bool {
        guard from == other.from, to == other.to, kind == other.kind else { return false }
        if let id, let own = other.id { return id == own }
        return term == other.term && position == other.position && count == other.count
    }
}
