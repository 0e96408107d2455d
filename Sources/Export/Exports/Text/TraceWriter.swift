import LogEvents
import RaftSim

/// Writes the last branch of a run as a log in the lab format, which `raftarium explain` reads.
///
/// A server's state is logged as its ready loop took it, and only once it is on disk. So nothing is
/// logged that a crash could undo, and no line mixes two rounds of the loop. A node is logged from
/// when it joins the cluster until the cluster destroys it. A node that starts in its place is a
/// different server with the same name.
package struct TraceWriter {
    private var history: History
    private let access: SimulatorAccess
    /// The world at the current step. Emptied while stepping, so that the world is not copied.
    private var current: [Simulation]
    var world: Simulation { _read { yield current[0] } }
    /// The last state that was logged for each node.
    private var states: [String] = []
    /// The states that each node is writing to its disk, oldest first; nil if the state had already
    /// moved on beyond that write.
    private var unwritten: [[String?]] = []
    /// The trace text of each message in flight, by message number.
    private var messages: [Int: String] = [:]
    /// The duplicate messages that the network made in the current step.
    private var copies: Set<Int> = []
    /// Entries that were skipped in the current step because they repeat an earlier command.
    private(set) var skipped: Set<LogIndex> = []
    /// Requests whose position in the Raft log has been written to the trace.
    var loggedRequests: Set<Int> = []
    /// The last index of the snapshot that a leader chose for each receiver: its newest one.
    private var chosen: [SnapshotRoute: LogIndex] = [:]

    private struct SnapshotRoute: Hashable {
        let from: NodeID
        let to: NodeID
    }
    /// The number of the latest peer seen at each node.
    private var peers: [Int] = []
    private var voters: NodeSet
    /// The number of the newest configuration that any node has adopted.
    private var newest = 0
    /// The nodes that have joined the cluster and have not been destroyed.
    private var members: NodeSet
    /// The nodes whose next start is as a new server with an empty disk.
    private var newcomers: NodeSet = []

    /// Calls `line` with each line of the trace of a history's current branch.
    package static func write(_ history: History, _ line: (String) -> Void) {
        var history = history
        history.switchBranch(to: history.current, moves: 0)
        if let access = history.world.access {
            var writer = TraceWriter(history, access)
            return writer.write(line)
        }
        // An observed cluster already has a log, so its lines are passed on.
        while !history.isAtTip, history.stepForward() {
            let world = history.world
            for part in world.logLine(ofStep: world.steps)?.text.split(separator: "\n") ?? [] {
                line("\(WorldReport.milliseconds(world.now)) \(part)")
            }
        }
    }

    private init(_ history: History, _ access: SimulatorAccess) {
        (self.history, self.access, current) = (history, access, [history.world])
        let configuration = history.world.setup.configuration
        voters = configuration.voters
        members = configuration.voters.union(configuration.learners)
        addNewNodes()
    }

    /// Makes room for the nodes that have been added to the cluster.
    private mutating func addNewNodes() {
        while states.count < world.nodes.count {
            states.append("")
            unwritten.append([])
            peers.append(RegionLocalState.firstPeer)
        }
    }

    private mutating func write(_ line: (String) -> Void) {
        line(time + " CLUSTER n=\(voters.count)")
        line(limits)
        for index in states.indices where isMember(index) {
            line("\(time) BOOT \(name(world.nodes[index].id))")
            writeState(state(of: world.nodes[index].peer(access)), of: index, line)
        }
        while stepForward() { writeStep(line) }
        // Log the final states: no crash can undo them now, though the disks may still be behind.
        for index in states.indices where isMember(index) && world.nodes[index].isUp {
            let node = world.nodes[index]
            line("\(time) STAT \(name(node.id)) \(state(of: node.peer(access)))")
        }
    }

    private mutating func writeStep(_ line: (String) -> Void) {
        addNewNodes()
        var events: [Event] = []
        var nodes: NodeSet = []
        for index in history.lastMove {
            let event = history.events[index]
            if hasSuccessor(event) { writeSuccessor(of: event.node, line) }
            guard event.node == .none || members.contains(event.node) else { continue }
            events.append(event)
            if event.node != .none { nodes.insert(event.node) }
        }
        if events.isEmpty { return }
        (copies, skipped) = ([], [])
        for event in events {
            switch event.kind {
            case .network(.duplicated(_, let copy)): copies.insert(copy)
            case .fact(.requestSkipped(let index, _, _, _, _, _, _)): skipped.insert(index)
            default: break
            }
        }
        // Log what came in, then the state that it led to, then what goes out.
        for event in events { writeCause(event, line) }
        // A destroyed peer has no state to log, unless a new peer has started on that node.
        let removed = events.filter(\.kind.isDestruction).map(\.node)
            .filter { world.nodes[$0.arrayIndex].peer(access).isDestroyed }
        for node in nodes where !removed.contains(node) {
            writeDurableState(of: node.arrayIndex, after: events, line)
        }
        for event in events { writeEffect(event, line) }
        // Log a removal last, because the node still sends its pending messages.
        for node in removed {
            line("\(time) KILL \(name(node))")
            newcomers.insert(node)
            members.remove(node)
        }
    }

    private mutating func stepForward() -> Bool {
        guard !history.isAtTip else { return false }
        current = []
        defer { current = [history.world] }
        return history.stepForward()
    }

    private func isMember(_ index: Int) -> Bool { members.contains(NodeID(index + 1)) }

    /// Logs the nodes that join, each under its name and with an empty disk.
    private mutating func writeJoins(_ nodes: NodeSet, _ line: (String) -> Void) {
        for node in nodes.subtracting(members) {
            members.insert(node)
            newcomers.insert(node)
            guard world.nodes[node.arrayIndex].isUp else { continue }
            writeBoot(of: node, line)
            writeState(
                state(of: world.nodes[node.arrayIndex].peer(access)), of: node.arrayIndex, line)
        }
    }

    /// Whether a delivered message starts a new peer in place of the one logged so far. If the old
    /// peer is still empty too, the two cannot be told apart and count as one.
    private mutating func hasSuccessor(_ event: Event) -> Bool {
        guard case .network(.delivered) = event.kind else { return false }
        let index = event.node.arrayIndex
        let number = world.nodes[index].peer(access).region.peer
        guard number > peers[index] else { return false }
        peers[index] = number
        return !isMember(index) || !states[index].contains(" term=0 ")
    }

    private mutating func writeSuccessor(of node: NodeID, _ line: (String) -> Void) {
        if members.contains(node) { line("\(time) KILL \(name(node))") }
        members.insert(node)
        newcomers.insert(node)
        writeBoot(of: node, line)
    }

    private mutating func writeBoot(of node: NodeID, _ line: (String) -> Void) {
        states[node.arrayIndex] = ""
        unwritten[node.arrayIndex] = []
        line("\(time) BOOT \(name(node))" + (newcomers.contains(node) ? " new=1" : ""))
        newcomers.remove(node)
    }

    var time: String { WorldReport.milliseconds(world.now) }

    func name(_ node: NodeID) -> String { "S\(node.arrayIndex + 1)" }

    private mutating func writeCause(_ event: Event, _ line: (String) -> Void) {
        switch event.kind {
        case .order(.crashed): line("\(time) KILL \(name(event.node))")
        case .cluster(.wiped) where !world.configuration.members.contains(event.node):
            // A node that comes back with a wiped disk after it left is a different server.
            newcomers.insert(event.node)
        case .order(.restarted): writeBoot(of: event.node, line)
        case .order(.cannotStart(.appliedBeyondCommit(let applied, let commit))):
            // Log the state that the node reads from disk before it gives up.
            let disk = world.nodes[event.node.arrayIndex].peer(access).disk.raft.durable
            line("\(time) BOOT \(name(event.node))")
            line(
                "\(time) STAT \(name(event.node)) role=F term=\(disk.local.hardState.term) "
                    + "log=\(text(of: disk.entries)) commit=\(commit) applied=\(applied)")
            line("\(time) BOOT \(name(event.node)) ok=0")
        case .network(.delivered(let number, _, _)):
            if let text = messages.removeValue(forKey: number) { line("\(time) RECV \(text)") }
        case .fact(
            .membership(.configurationAdopted(let new, let outgoing, let learners, _, let number))):
            // A lagging node still adopts old configurations, with members that have since left.
            guard number >= newest else { return }
            newest = number
            voters = new.union(outgoing)
            line("\(time) CLUSTER n=\(voters.count)")
            writeJoins(voters.union(learners), line)
        case .fact(.snapshot(.snapshotChosen(let peer, let snapshot, _, _))):
            chosen[SnapshotRoute(from: event.node, to: peer)] = snapshot.index
        case .order(.cannotStart): line("\(time) BOOT \(name(event.node)) ok=0")
        case .order(.optionsChanged): line(limits)
        case .network(.lost(let number, _, _, _, _)): messages[number] = nil
        case .network(.duplicated(let number, let copy)): messages[copy] = messages[number]
        default: break
        }
    }

    private mutating func writeEffect(_ event: Event, _ line: (String) -> Void) {
        switch event.kind {
        case .network(.sent(let number, let kind, let receiver)):
            let flight =
                world.network.flight(number)
                ?? world.network.droppedAtCut.first { $0.number == number }
            let message = flight?.message ?? Message(kind, from: event.node, to: receiver)
            guard let text = text(of: message) else { return }
            messages[number] = text
            if !copies.contains(number) { line("\(time) SEND \(text)") }
        case .loop(.applied(let from, let to)):
            let log = world.nodes[event.node.arrayIndex].peer(access).raft.log.entries
            for index in stride(from: from, through: to, by: 1) {
                // The entry may have been truncated in the same step.
                let term = log.term(at: index).map { " term=\($0)" } ?? ""
                line("\(time) APPLY \(name(event.node)) index=\(index)\(term)")
                writeChangedKeys(of: index, at: event.node, line)
                if let answer = answer(at: index, of: event.node) {
                    line("\(time) TELL \(name(event.node)) \(answer)")
                }
            }
        default: writeServiceEvent(event, line)
        }
    }

    /// Logs a node's state that reached the disk in this step, or that needed no write.
    private mutating func writeDurableState(
        of index: Int, after events: [Event], _ line: (String) -> Void
    ) {
        guard world.nodes[index].isUp else { return }
        let node = world.nodes[index].id
        let peer = world.nodes[index].peer(access)
        let isWriting = peer.raft.isWriting
        let count = isWriting ? max(1, peer.writes.count) : 0
        // Each finished write made one state durable.
        let ended =
            isWriting
            ? events.count { $0.node == node && $0.kind.endsWrite } : unwritten[index].count
        let written = unwritten[index].prefix(ended)
        unwritten[index].removeFirst(written.count)
        if let last = written.last { writeState(last, of: index, line) }
        // Whatever the Raft module processes during a write belongs to the next write.
        while unwritten[index].count < count {
            let isLast = unwritten[index].count == count - 1
            let isWhole = peer.writes.isEmpty || !peer.raft.hasReady
            unwritten[index].append(isLast && isWhole ? state(of: peer) : nil)
        }
        // The disk matches the log only when the node is idle.
        if !isWriting, !peer.raft.hasReady {
            writeState(state(of: peer) + disk(of: peer), of: index, line)
        }
    }

    private mutating func writeState(_ state: String?, of index: Int, _ line: (String) -> Void) {
        guard let state, state != states[index] else { return }
        states[index] = state
        line("\(time) STAT \(name(world.nodes[index].id)) \(state)")
    }

    private func state(of peer: Peer) -> String {
        let raft = peer.raft
        let role =
            switch raft.role {
            case .follower: "F"
            case .preCandidate: "P"
            case .candidate: "C"
            case .leader: "L"
            }
        // Omit a vote for a server outside the trace: nobody could check that it asked for one.
        let isKnown = raft.vote == .none || members.contains(raft.vote)
        let name = raft.vote == .none ? "-" : "\(raft.vote.arrayIndex + 1)"
        let vote = isKnown ? " vote=\(name)" : ""
        return "role=\(role) term=\(raft.term)\(vote) log=\(text(of: raft.log.entries)) "
            + "commit=\(raft.log.committed) applied=\(raft.log.applied)" + dataAndMembers(of: peer)
    }

    /// Formats a log as runs of terms, like `10:4,12:5..14`, followed by its snapshot.
    func text(of log: EntryLog) -> String {
        var runs: [String] = []
        var last: Term?
        for index in stride(from: log.firstIndex, through: log.lastIndex, by: 1) {
            guard let term = log.term(at: index), term != last else { continue }
            runs.append("\(index):\(term)")
            last = term
        }
        let snapshot = log.base.index > 0 ? " snap=\(log.base.index)/\(log.base.term)" : ""
        return runs.joined(separator: ",") + "..\(log.lastIndex)" + snapshot
    }

    /// A message as a lab would log it; nil for forwarded requests, which are not in the paper.
    private func text(of message: Message) -> String? {
        guard members.contains(message.from), members.contains(message.to) else { return nil }
        guard let word = ObservedMessage.Kind(message.kind)?.rawValue else { return nil }
        let start = "\(name(message.from))>\(name(message.to)) \(word)"
        // Without a term, only the message's kind, sender and receiver are known.
        guard message.term > 0 else { return start }
        let head = "\(start) term=\(message.term)"
        let position = "\(message.index)/\(message.logTerm)"
        let yes = message.reject ? 0 : 1
        let newest = chosen[SnapshotRoute(from: message.from, to: message.to)]
        return switch message.kind {
        case .append:
            head + " prev=\(position) n=\(message.entries.count) commit=\(message.commit)"
        case .appendResponse:
            // A response without an index only tells a stale leader about the new term.
            message.reject || message.index > 0
                ? head + " ok=\(yes)" + (message.reject ? "" : match(message)) : head
        case .vote, .preVote: head + " last=\(position)"
        case .voteResponse, .preVoteResponse: head + " ok=\(yes)"
        case .heartbeat: head + " commit=\(message.commit)"
        case .snapshot:
            message.snapshot.map { snapshot in
                head + " last=\(snapshot.position.index)/\(snapshot.position.term)"
                    + (newest.map { " newest=\($0)" } ?? "")
            }
        case .heartbeatResponse, .timeoutNow, .proposal, .transferLeader, .readIndex,
            .readIndexResponse:
            head
        }
    }
}

extension Event.Kind {
    fileprivate var isDestruction: Bool {
        if case .cluster(.destroyed) = self { true } else { false }
    }

    /// Whether this event completes a node's disk write.
    fileprivate var endsWrite: Bool {
        if case .loop(.persisted) = self { true } else { false }
    }
}

/// The parts of a trace beyond Raft itself: the disk, the data, membership, clients and limits.
extension TraceWriter {
    /// The offset added to a read's number, so that read IDs never collide with request IDs.
    private static let firstRead = 1_000_000_000

    /// The `CLUSTER` line: the time unit, how many appends a leader may have in flight, and how
    /// long it may lead without hearing from a majority.
    var limits: String {
        let options = world.options
        let timeout = (options.tick * options.election).microseconds / 1_000
        return "\(time) CLUSTER unit=ms window=\(options.inflight) members=applied"
            + (options.checkquorum ? " quorum=\(3 * timeout)" : "")
    }

    /// The `disk=` field: the entries on a peer's disk, plus any left behind by an injected bug.
    func disk(of peer: Peer) -> String {
        let records = peer.disk.raft.durable
        guard let last = records.orphans.last, last.index > records.entries.lastIndex else {
            let text = withoutSnapshot(text(of: records.entries))
            return " disk=\(text)/\(records.local.last.term)" + durableState(of: peer)
        }
        var entries = records.entries
        for entry in records.orphans where entry.index == entries.lastIndex + 1 {
            entries.append(entry)
        }
        return " disk=" + withoutSnapshot(text(of: entries))
    }

    /// The fields of an acknowledgment: its match index, and the entry on disk at that index.
    func match(_ message: Message) -> String {
        let peer = world.nodes[message.from.arrayIndex].peer(access)
        // A removed peer has no disk left.
        guard !peer.isDestroyed else { return " match=\(message.index)" }
        let log = peer.disk.raft.durable.entries
        let index = min(message.index, log.lastIndex)
        let written = log.term(at: index).map { " disk=\(index)/\($0)" } ?? ""
        return " match=\(message.index)" + written
    }

    /// The `kept=` field: the applied index and a hash of the data on disk, if the data is durable.
    private func durableState(of peer: Peer) -> String {
        guard peer.isDurable, !peer.raft.holdsApply else { return "" }
        let records = peer.disk.keyValue.durable
        let data = String(records.data.digest, radix: 16)
        return " kept=\(records.apply.applied.index)/\(data)"
    }

    /// The hashes of a command that clients may retry, and of the service's answer to it.
    func answer(at index: LogIndex, of node: NodeID) -> String? {
        let peer = world.nodes[node.arrayIndex].peer(access)
        let sessions = peer.machine.data.sessions.all
        guard let session = sessions.first(where: { $0.position.index == index }),
            !session.replies.isEmpty, peer.raft.log.entries.holds(index)
        else { return nil }
        let payload = peer.raft.log.entries[index].payload
        return "cmd=\(hash(of: payload)) value=\(hash(of: session.replies))"
    }

    private func hash(of payload: [UInt8]) -> String {
        var digest = Digest()
        digest.add(payload)
        return String(digest.bits, radix: 16)
    }

    private func hash(of replies: [StateMachine.Reply]) -> String {
        var digest = Digest()
        for reply in replies { digest.add(Array("\(reply)".utf8)) }
        return String(digest.bits, radix: 16)
    }

    private func withoutSnapshot(_ text: String) -> String { String(text.prefix { $0 != " " }) }

    /// The `data=` and `members=` fields: a hash of the applied data, and the voters.
    func dataAndMembers(of peer: Peer) -> String {
        // While a snapshot is being applied, the data matches neither the old index nor the new.
        let isConsistent =
            peer.machine.position.index == peer.raft.log.applied && !peer.raft.holdsApply
        let data = isConsistent ? " data=\(String(peer.machine.data.digest, radix: 16))" : ""
        let configuration = peer.raft.configuration
        guard !configuration.voters.isEmpty else { return data }
        let halves = [configuration.voters, configuration.outgoing].filter { !$0.isEmpty }
        let members = halves.map { half in
            half.map { "\($0.arrayIndex + 1)" }.joined(separator: ",")
        }
        return data + " members=" + members.joined(separator: "+")
    }

    mutating func writeServiceEvent(_ event: Event, _ line: (String) -> Void) {
        let server = name(event.node)
        func writeCall(_ number: Int, at position: Position) {
            line(
                "\(time) CALL \(server) id=\(number) index=\(position.index) term=\(position.term)")
        }
        switch event.kind {
        case .fact(.leader(.proposalAppended(let first, let count))):
            let log = world.nodes[event.node.arrayIndex].peer(access).raft.log.entries
            for index in first.index..<first.index + count
            where log.holds(index) && log[index].kind == .change {
                line("\(time) CHANGE \(server) index=\(index) term=\(first.term)")
            }
        case .fact(.leadership(.transferBegun(let next, _, _))):
            let term = world.nodes[event.node.arrayIndex].peer(access).raft.term
            line("\(time) HAND \(server) to=\(next.arrayIndex + 1) term=\(term)")
        case .fact(.leadership(.transferEnded)): line("\(time) HAND \(server) to=-")
        case .fact(.leader(.proposalDropped(.transferring, let term))):
            let next = world.nodes[event.node.arrayIndex].peer(access).raft.transferee
            guard next != .none else { return }
            line("\(time) HAND \(server) to=\(next.arrayIndex + 1) term=\(term) ok=0")
        case .order(.proposed):
            let request = world.requests.records.last { $0.client == nil && $0.node == event.node }
            guard let request else { return }
            line("\(time) CALL \(server) id=\(request.number)")
        case .client(.requestArrived(let number, _)):
            line("\(time) CALL \(server) id=\(number)" + command(of: number))
        case .client(.requestProposed(let number, let position)):
            loggedRequests.insert(number)
            writeCall(number, at: position)
        case .client(.answered(let number, let answer)):
            if case .result(let position) = answer, loggedRequests.remove(number) == nil,
                isWrite(number)
            {
                // The answer comes before the command is in the log.
                writeCall(number, at: position)
            }
            line("\(time) TELL \(server) id=\(number)" + text(of: answer, to: number))
        case .cluster(.readAsked(let read)):
            line("\(time) CALL \(server) id=\(TraceWriter.firstRead + read)")
        case .cluster(.readAnswered(let read, let index)):
            line("\(time) TELL \(server) id=\(TraceWriter.firstRead + read) ok=1 index=\(index)")
        default: break
        }
    }

    /// Writes a `WRITE` line for each key that an applied entry changes.
    func writeChangedKeys(of index: LogIndex, at node: NodeID, _ line: (String) -> Void) {
        let log = world.nodes[node.arrayIndex].peer(access).raft.log.entries
        // A region that has only some of the keys refuses the others.
        guard log.holds(index), !skipped.contains(index),
            world.options.region == .all,
            let command = KeyValueCommand(payload: log[index].payload)
        else { return }
        for operation in command.operations {
            let change: (key: [UInt8], value: [UInt8]?)
            switch operation {
            case .put(let key, let value): change = (key, value)
            case .delete(let key): change = (key, nil)
            case .get, .scan, .compactLog: continue
            }
            line(
                "\(time) WRITE \(name(node)) index=\(index) key=\(hash(of: change.key)) "
                    + "value=\(change.value.map(hash) ?? "-")")
        }
    }

    private func isWrite(_ number: Int) -> Bool {
        let payload = world.requests.record(number)?.payload
        return payload.flatMap { KeyValueCommand(payload: $0) }?.isRead == false
    }

    /// The `cmd=` field, which identifies retries of the same command. It is empty for a command
    /// without a stamp, and for a read, because a retried read is executed again.
    private func command(of number: Int) -> String {
        guard let request = world.requests.record(number),
            let command = KeyValueCommand(payload: request.payload), command.stamp != nil,
            !command.isRead
        else { return "" }
        return " cmd=\(hash(of: request.payload))"
    }

    private func text(of answer: AnswerKind, to number: Int) -> String {
        guard case .result = answer else { return " ok=0" }
        let request = world.requests.record(number)
        let replies = request?.replies ?? []
        if case .value(let value)? = replies.first, replies.count == 1,
            let command = request.flatMap({ KeyValueCommand(payload: $0.payload) }),
            case .get(let key)? = command.operations.first
        {
            return " ok=1 key=\(hash(of: key)) value=\(value.map(hash) ?? "-")"
        }
        return " ok=1" + (replies.isEmpty ? "" : " value=\(hash(of: replies))")
    }
}

extension EntryLog {
    /// Whether the log holds the entry itself, and not just a snapshot that covers it.
    fileprivate func holds(_ index: LogIndex) -> Bool { index > base.index && index <= lastIndex }
}
