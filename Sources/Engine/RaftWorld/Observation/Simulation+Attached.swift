import LogEvents
import RaftCore

/// One thing that happened during a step of an attached cluster.
package enum AttachedPart: Sendable {
    /// The step begins an action of the user, as it ran.
    case action(String, forces: ForcedEvent?)
    /// The step begins a command that only starts the cluster or moves it on, such as `tick`.
    case advance
    /// That action as the user gave it, such as `crash leader`.
    case intent(String)
    case event(ObservedEvent, command: String?)
    /// A change to the network, a timer that fired, or the end of a stop.
    case input(Input)
    case sent(AttachedMessage)
    case entry(Position, command: String)
    /// A leader's matchIndex and nextIndex for each node.
    case indexes(NodeID, [FollowerIndexes])
    case printed(NodeID, String)
    case paused(NodeID, place: String)
    case resumed(NodeID)
    case stale(NodeID, Bool)
    case store(NodeID, AttachedStore.Part)
    case finding(NodeID, name: String, says: String, isWarning: Bool)
}

/// An event that an action causes, but that can also happen by itself. The raw value is the
/// command's keyword in a recording.
package enum ForcedEvent: String, Sendable {
    case timeout, drop
}

/// A message that an attached node sends.
package struct AttachedMessage: Sendable {
    /// Its kind, its sender and receiver, and whether it rejects.
    let outline: Message
    let fields: MessageFields
    let line: String

    package init(_ outline: Message, _ fields: MessageFields, line: String) {
        (self.outline, self.fields, self.line) = (outline, fields, line)
    }
}

extension [AttachedMessage] {
    /// The reply to a request; nil if there are several, because they may answer earlier requests.
    func onlyReply(to request: Message) -> AttachedMessage? {
        let replies = filter {
            $0.outline.to == request.from && $0.outline.from == request.to
                && $0.outline.kind.isResponse
        }
        return replies.count == 1 && !request.kind.isResponse ? replies[0] : nil
    }
}

/// An attached cluster is an observed one whose nodes run the user's code on our network. Its log
/// is complete, and each branch has its own.
extension Simulation {
    /// The finding that has stopped an attached cluster, until the user continues.
    package var stoppingFinding: ObservedMisstep? { observation?.stoppingFinding }

    /// The messages of an attached cluster that arrived or were lost in the last step.
    package var endedFlights: [Flight] { observation?.ended ?? [] }

    /// Where an attached node's goroutines are held.
    package func pauses(of node: NodeID) -> [String] {
        observation?.pauses.filter { $0.node == node }.map { $0.place } ?? []
    }

    /// Whether an attached node was too busy to report its state, so that an earlier one is shown.
    package func isStale(_ node: NodeID) -> Bool { observation?.stale.contains(node) == true }

    /// The message that an attached cluster delivers next; nil if none is on its way.
    package var nextArrival: Int? {
        for case .input(.message(let number, .deliver)) in observation?.log.item(at: steps)?.parts
            ?? []
        {
            return number
        }
        guard source.isAttached else { return nil }
        return network.flights.filter { !$0.isHeld && $0.arrivesAt <= now }.map { $0.number }.min()
    }

    mutating func take(_ reported: [AttachedPart], into trace: inout [Event]) {
        let parts: [AttachedPart] = reported.filter { !isRetry($0, among: reported) }
        cause = 0
        observation?.ended = []
        let (before, indexes) = (states, observation?.indexes ?? [])
        // Findings and messages come last. By then, all that the node did is known.
        let end = parts.firstIndex { $0.followsChanges } ?? parts.endIndex
        var sent: [AttachedMessage] = []
        var (received, timedOut, actor): (Flight?, NodeID?, NodeID?) = (nil, nil, nil)
        for part in parts {
            switch part {
            case .sent(let message): sent.append(message)
            case .input(.message(let number, .deliver)): received = network.flight(number)
            case .input(.campaign(let id)): timedOut = id
            case .event(let event, _) where nodes.indices.contains(event.server):
                actor = NodeID(event.server + 1)
            default: break
            }
        }
        for part in parts[..<end] { take(part, answering: nil, into: &trace) }
        if let id = received?.message.to ?? timedOut ?? actor ?? sent.first?.outline.from {
            let old = before[id.arrayIndex]
            let facts = AttachedFacts(
                from: old, indexes[id.arrayIndex], in: self, receiving: received,
                timesOut: timedOut != nil, sending: sent)
            for fact in facts.facts { record(.fact(fact), at: id, into: &trace) }
        }
        for old in before { noteRole(after: old, timesOut: old.id == timedOut) }
        reviewRepair()
        let request = received.flatMap { sent.onlyReply(to: $0.message) == nil ? nil : $0 }
        for part in parts[end...] { take(part, answering: request, into: &trace) }
        for case .store(let node, .tasks(let tasks)) in parts { noteReportedTasks(tasks, at: node) }
    }

    /// A recording has `campaign` for every tick that asks for votes. If a candidate only asks
    /// again in the same term, nothing shows that its election timer has fired.
    private func isRetry(_ part: AttachedPart, among parts: [AttachedPart]) -> Bool {
        guard case .input(.campaign(let id)) = part, let running = campaigns.running(at: id) else {
            return false
        }
        let campaign: Campaign = campaigns[running]
        let asksInSameTerm: Bool = parts.contains {
            guard case .sent(let sent) = $0 else { return false }
            return sent.outline.kind == .vote && sent.fields.term == campaign.term
        }
        return asksInSameTerm && campaign.hasSentRequest && !campaign.isPreVote
    }

    private mutating func take(
        _ part: AttachedPart, answering request: Flight?, into trace: inout [Event]
    ) {
        switch part {
        case .action, .advance, .intent: break
        case .event(let event, let command):
            take(event, command, "", into: &trace)
            if case .state = event.kind {} else { observation?.store?.take(event, at: now) }
            if case .killed = event.kind {
                observation?.pauses.removeAll { $0.node.arrayIndex == event.server }
                observation?.stale.removeAll { $0.arrayIndex == event.server }
            }
        case .paused(let node, let place):
            record(.observed(.paused(at: place)), at: node, into: &trace)
            let event = eventCount
            observation?.pauses.append((node, place, event))
        case .resumed(let node):
            for pause in observation?.pauses ?? [] where pause.node == node {
                record(
                    .observed(.resumed(at: pause.place)), at: node, because: pause.event,
                    into: &trace)
                cause = eventCount
            }
            observation?.pauses.removeAll { $0.node == node }
        case .stale(let node, let isStale):
            observation?.stale.removeAll { $0 == node }
            if isStale { observation?.stale.append(node) }
        case .store(let node, let part): take(part, at: node, into: &trace)
        case .input(let input): take(input, into: &trace)
        case .sent(let sent):
            let isReply = sent.outline.kind.isResponse && sent.outline.to == request?.message.from
            var fields = sent.fields
            let message = fields.complete(
                sent.outline, from: state(of: sent.outline.from).log,
                answering: isReply ? request?.fields : nil)
            let number = send(message, LoggedMessage(sent.line, fields, sent.outline), into: &trace)
            if message.kind.isAboutVotes { noteBallot(message, fields, number: number) }
            noteRepairMessage(message, fields, number: number, in: &trace)
        case .entry(let position, let text): observation?.commands[position] = Array(text.utf8)
        case .indexes(let node, let all): observation?.indexes[node.arrayIndex] = all
        case .printed(let node, let text): record(.observed(.noted(text)), at: node, into: &trace)
        case .finding(let node, let name, let says, let isWarning):
            let finding = ObservedMisstep(
                line: 0, node: node, says: says, isDoubtful: isWarning,
                subject: Rule(named: name).map { .rule($0) } ?? .problem(name))
            observation?.violations.append(finding)
            if !isWarning { observation?.stoppingFinding = finding }
            record(.observed(.misstep(finding)), at: node, into: &trace)
        }
    }

    // MARK: The network

    private mutating func take(_ input: Input, into trace: inout [Event]) {
        switch input {
        case .goOn: observation?.stoppingFinding = nil
        case .links(let links): _ = change(links, into: &trace)
        case .campaign(let id):
            record(.electionTimedOut(term: seen(id.arrayIndex).term ?? 0), at: id, into: &trace)
        case .beat(let id):
            record(.heartbeatDue(term: seen(id.arrayIndex).term ?? 0), at: id, into: &trace)
        case .message(let number, let order):
            if let flight = network.flight(number) { take(order, on: flight, into: &trace) }
        default: break
        }
    }

    private mutating func take(_ order: MessageOrder, on flight: Flight, into trace: inout [Event])
    {
        let (number, from, to) = (flight.number, flight.message.from, flight.message.to)
        if order == .deliver || order == .drop { observation?.ended.append(flight) }
        switch order {
        case .deliver: receive(flight.message, number: number, into: &trace)
        case .drop:
            _ = network.slot(of: number).map { network.remove(slot: $0) }
            let reason: LossReason =
                network[from, to].isCut
                ? .linkCut : nodes[to.arrayIndex].isUp ? .dropped : .receiverDown
            lose(flight, reason: reason, into: &trace)
            markReply(flight.fields, in: &trace)
        case .duplicate:
            let copy = network.nextNumber()
            record(
                .duplicated(message: number, copy: copy), at: from, because: flight.event,
                into: &trace)
            _ = network.insert(
                Flight(
                    number: copy, message: flight.message, logged: flight.report, event: eventCount,
                    sentAt: now, copyOf: number))
        case .hold, .release, .delay: _ = execute(order, on: number, into: &trace)
        }
    }
}

extension AttachedPart {
    fileprivate var followsChanges: Bool {
        switch self {
        case .sent, .finding, .paused: true
        case .action, .advance, .intent, .event, .input, .entry, .indexes, .printed, .store,
            .resumed, .stale:
            false
        }
    }
}

extension Branch {
    /// What happened in a step of an attached cluster; empty for any other cluster.
    package func attachedParts(ofStep step: Int) -> [AttachedPart] {
        watchedLog.item(at: step - 1)?.parts ?? []
    }

    /// The steps of an attached cluster that begin an action of the user.
    package var actionSteps: [Int] { watchedLog.actionSteps }
}

extension History {
    /// Adds a step to the end of the current branch, and takes it.
    /// - Parameter name: the name of the user's code.
    package mutating func appendAttached(
        _ line: ObservedLine, _ parts: [AttachedPart], of name: String
    ) {
        go(toMove: tipMoves)
        branches[branchIndex].watchedLog.attachedName = name
        branches[branchIndex].watchedLog.append(line, parts: parts)
        catchUpWithLog()
        stepForward()
    }
}
