import RaftCore
import RaftStore

/// The JSON report of the simulation's state after a command.
public enum WorldReport {
    /// Returns the report for one command as a line of JSON.
    /// - Parameters:
    ///   - command: The command as it was written.
    ///   - error: Why the command changed nothing, or nil.
    ///   - events: The events that occurred during the command.
    ///   - hasDisks: Whether to include each node's disk and memory, record by record.
    public static func line(
        command: String, error: String?, world: Simulation?,
        events: Slice<Window<Event>> = Window()[...], hasDisks: Bool = false
    ) -> String {
        JSONText.object { json in
            json.field("step", world?.steps ?? 0)
            json.field("time_ms", raw: milliseconds(world?.now ?? .start))
            json.field("command", command)
            if let error { json.field("error", error) }
            guard let world else { return }
            if world.options.rules != .default { json.field("rules", world.options.rules.rawValue) }
            let reads = answeredReads(of: world, in: events)
            json.objects("nodes", of: world.nodes) { json, node in
                write(node, of: world, to: &json)
                json.objects("reads", of: reads.filter { $0.node == node.id }) { json, answer in
                    json.field("index", answer.index)
                    json.field("ctx", String(decoding: answer.context, as: UTF8.self))
                }
                if hasDisks { DiskReport.write(node, to: &json) }
            }
            json.objects("messages", of: world.network.flights) { write($1, to: &$0) }
            json.array("events", of: events) { json, event in event.write(to: &json) }
        }
    }

    /// Formats a time in milliseconds with three decimal places.
    public static func milliseconds(_ time: VirtualTime) -> String {
        "\(time.microseconds / 1000)." + (time.microseconds % 1000).zeroPadded(to: 3)
    }

    /// An entry's payload as text: the command, or else the raw bytes.
    static func text(of payload: [UInt8]) -> String {
        func string(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
        guard let command = KeyValueCommand(payload: payload) else { return string(payload) }
        return command.operations.map { operation in
            switch operation {
            case .put(let key, let value): "put \(string(key)) \(string(value))"
            case .get(let key): "get \(string(key))"
            case .delete(let key): "delete \(string(key))"
            case .scan(let range): "scan \(string(range.start)) \(string(range.end))"
            case .compactLog(let position): "compact-log \(position)"
            }
        }.joined(separator: " ; ")
    }

    private static func write(_ node: Node, of world: Simulation, to json: inout JSONText) {
        let (state, raft) = (NodeState(node), node.simulatedPeer?.raft)
        json.field("id", state.id)
        json.field("alive", state.isUp)
        json.text("role", state.isUp ? state.role?.word : RoleWord.down.rawValue)
        json.field("term", ifKnown: state.term)
        json.field("vote", ifKnown: state.vote.map { Int($0.rawValue) })
        json.field("lead", ifKnown: state.leader.map { Int($0.rawValue) })
        json.field("commit", ifKnown: state.commit)
        json.field("applied", ifKnown: state.applied)
        json.field("firstIndex", ifKnown: state.log?.firstIndex)
        json.field("lastIndex", ifKnown: state.lastIndex)
        json.field("snapIndex", ifKnown: state.snapshot?.index)
        json.field("snapTerm", ifKnown: state.snapshot?.term)
        json.object("conf") { write(state.configuration, to: &$0) }
        json.field("transferee", node.isUp ? Int(raft?.transferee.rawValue ?? 0) : 0)
        if let log = state.log {
            json.array("log", of: log.entries(from: log.firstIndex)) { write($1, to: &$0) }
        } else {
            json.field("log", raw: "null")
        }
        json.array("progress") { json in
            guard state.role == .leader else { return }
            for member in raft?.configuration.members ?? world.configuration.members {
                guard let known = world.indexes(of: member, at: node.id) else { continue }
                write(member, known, raft?.progress(of: member), to: &json)
            }
        }
    }

    /// The reads that were answered during `events`, each with its node.
    private static func answeredReads(
        of world: Simulation, in events: Slice<Window<Event>>
    ) -> [(node: NodeID, index: LogIndex, context: [UInt8])] {
        guard !world.reads.isEmpty else { return [] }
        return events.compactMap { event in
            guard case .cluster(.readAnswered(let read, let index)) = event.kind,
                world.reads.indices.contains(read - 1)
            else { return nil }
            return (event.node, index, world.reads[read - 1].context)
        }
    }

    private static func write(_ configuration: Configuration, to json: inout JSONText) {
        json.field("voters", configuration.voters)
        json.field("outgoing", configuration.outgoing)
        json.field("learners", configuration.learners)
        json.field("next", configuration.nextLearners)
        json.field("autoleave", configuration.leavesItself)
    }

    private static func write(_ entry: Entry, to json: inout JSONText) {
        json.array { json in
            json.value(entry.index)
            json.value(entry.term)
            json.value(entry.kind == .normal ? text(of: entry.payload) : "")
            if let change = entry.change { json.value("\(change)") }
        }
    }

    private static func write(
        _ id: NodeID, _ indexes: FollowerIndexes, _ progress: Progress?, to json: inout JSONText
    ) {
        json.object { json in
            json.field("id", id)
            json.field("match", indexes.match)
            json.field("next", indexes.next)
            guard let progress else { return }
            json.field("state", progress.state.word)
            json.field("paused", progress.isFlowPaused)
            json.field("pendingSnapshot", progress.pendingSnapshot)
            json.field("recentActive", progress.isRecentlyActive)
            json.field("inflight", progress.inflight.count)
            json.field("learner", progress.isLearner)
        }
    }

    private static func write(_ flight: Flight, to json: inout JSONText) {
        let message = flight.message
        json.field("m", flight.number)
        json.field("type", message.kind.word)
        // As in etcd, a transfer request comes from the node that is to become leader.
        let from = message.kind == .transferLeader ? message.transferee : message.from
        json.field("from", from)
        json.field("to", message.to)
        if let fields = flight.fields, let logged = flight.logged {
            json.field("term", ifKnown: fields.term)
            json.field("logTerm", ifKnown: fields.logTerm)
            json.field("index", ifKnown: fields.index)
            json.field("commit", ifKnown: fields.commit)
            json.field("reject", raw: fields.isSuccess.map { $0 ? "false" : "true" } ?? "null")
            for key in ["rejectHint", "context", "entries", "snapshot"] {
                json.field(key, raw: "null")
            }
            return json.field("logged", logged)
        }
        json.field("term", message.term)
        json.field("logTerm", message.logTerm)
        json.field("index", message.index)
        json.field("commit", message.commit)
        json.field("reject", message.reject)
        json.field("rejectHint", message.rejectHint)
        json.field("context", message.context)
        json.array("entries", of: message.entries) { write($1, to: &$0) }
        guard let snapshot = message.snapshot else {
            return json.field("snapshot", raw: "null")
        }
        json.object("snapshot") { json in
            json.field("index", snapshot.position.index)
            json.field("term", snapshot.position.term)
            json.object("conf") { write(snapshot.configuration, to: &$0) }
        }
    }
}

extension Role {
    /// The word that machine-readable output and conditions use.
    public var word: String {
        switch self {
        case .follower: "follower"
        case .preCandidate: "precandidate"
        case .candidate: "candidate"
        case .leader: "leader"
        }
    }
}

extension ProgressState {
    /// The name of the state in etcd.
    public var word: String {
        switch self {
        case .probe: "probe"
        case .replicate: "replicate"
        case .snapshot: "snapshot"
        }
    }
}

extension Message {
    /// etcd's context field: it marks a transfer election, or the last read a heartbeat covers.
    fileprivate var context: String {
        isTransfer ? "CampaignTransfer" : read > 0 ? "\(read)" : ""
    }
}
