import Localization
import Narrators
import RaftSim

/// One request followed through the cluster: where it is, and what it waits for.
package struct RequestViewModel: Localizing {

    let record: RequestRecord
    let entry: RequestEntry?
    @Shared private var world: Simulation
    package let l10n: Localizer

    package init(_ record: RequestRecord, in world: Simulation, _ l10n: Localizer) {
        self.record = record
        entry = world.entry(of: record)
        self.world = world
        self.l10n = l10n
    }

    /// `r12 put x 5`.
    package var title: String { "r\(record.number) \(CommandFormatter(l10n).full(record.payload))" }

    /// The client, the node it asks, and the position in the log.
    var route: String {
        var sender = record.client?.description ?? say("request.you")
        if let client = record.client, let serial = stamp?.serial {
            sender = say("request.detail.numbered", "client" => client, "serial" => serial)
        }
        guard let position = entry?.position else {
            return say("request.way", "from" => sender, "to" => record.node)
        }
        return say(
            "request.wayWithEntry", "from" => sender, "to" => record.node, "entry" => position)
    }

    /// The nodes whose disks hold the request's entry now, in the log or in a snapshot.
    var holders: NodeSet {
        entry.map { world.copies(of: $0.position).stored } ?? []
    }

    /// The quorum of the request's node while that node leads, and the cluster's after that.
    private var quorum: Quorum {
        world.leadership(of: record.node) == nil
            ? world.clusterQuorum : world.quorum(of: record.node)
    }

    var isDurable: Bool { world.options.machine == .durable }

    /// The stamp with the serial number that the client gave the request.
    private var stamp: RequestStamp? { KeyValueCommand(payload: record.payload)?.stamp }

    /// The log position of an earlier copy of the request, if the answer came from the client
    /// session; nil if this request was executed itself.
    var earlier: Position? {
        guard case .result(let position) = record.answer, let own = record.position, stamp != nil,
            position.index < own.index
        else { return nil }
        return position
    }

    /// The request's result; empty while it is open.
    package var outcome: String {
        guard let kind = record.answer else { return "" }
        let values = record.replies.compactMap(CommandFormatter(l10n).result)
        guard case .result = kind, !values.isEmpty else {
            return CommandFormatter(l10n).answer(kind)
        }
        return values.joined(separator: "; ")
    }

    package var isSuccess: Bool { record.answer?.isSuccess ?? true }

    /// Whether its answer is the result of its command.
    var hasResult: Bool { if case .result = record.answer { true } else { false } }

    /// Where the request is and what it is waiting for, or how it has ended.
    package var statusSentence: String {
        guard let end = record.answeredAt else {
            return obstacle ?? world.node(record.node)?.simulatedPeer.map(nextStep) ?? l10n.unknown
        }
        return [ending(at: end), unreportedFate].compactMap { $0 }.joined(separator: " ")
    }

    private func ending(at end: VirtualTime) -> String {
        let node = record.node
        if record.answer == .connectionLost { return say("request.outcomeUnknown", "node" => node) }
        let span = l10n.milliseconds(end - record.sentAt)
        guard let earlier else {
            return say("request.isAnswered", "span" => span, "answer" => outcome)
        }
        return say(
            "request.isRepeated",
            "span" => span, "answer" => outcome, "place" => l10n.entry(earlier), "node" => node)
    }

    /// What has become of the entry; nil if the answer says that already.
    private var unreportedFate: String? {
        guard let position = entry?.position else {
            guard case .forwarded = record.answer else { return nil }
            return say("request.notAppended")
        }
        return switch world.fate(of: position) {
        case .committed: hasResult ? nil : say("request.isCommitted")
        case .superseded(let other): CommitExplainer(l10n).line(.superseded(position, by: other))
        case .undecided: say("request.isUncommitted")
        case .unknown: nil
        }
    }

    /// Why an open request is not simply on its way.
    var obstacle: String? {
        let node = record.node
        guard let server = world.node(node), server.isUp else {
            return say("request.nodeIsDown", "node" => node)
        }
        if let entry = record.position {
            switch world.fate(of: entry) {
            case .superseded(let other):
                return CommitExplainer(l10n).line(.superseded(entry, by: other))
            case .committed where record.committedAt == nil:
                return CommitExplainer(l10n).line(.committed(entry, unaware: node))
            case .undecided where world.leadership(of: node)?.term != entry.term:
                // Counting its copies would suggest that a majority of them commits it.
                return say("request.termIsOver", "node" => node, "term" => entry.term)
            case .committed, .undecided, .unknown: break
            }
        }
        if server.isFrozen { return say("request.nodeIsFrozen", "node" => node) }
        if server.lacksRoom { return say("request.diskIsFull", "node" => node) }
        return nil
    }

    /// What the request waits for at a node that is working.
    private func nextStep(at peer: Peer) -> String {
        let node = record.node
        if record.appliedAt != nil { return say("request.answerOnItsWay") }
        if record.committedAt != nil {
            return say(isDurable ? "request.applies" : "request.appliesInMemory", "node" => node)
        }
        if record.entrySentAt != nil { return missing }
        if record.persistedAt != nil { return say("request.goesOut", "node" => node) }
        if record.proposedAt != nil {
            return say(
                world.options.writes == 1 ? "request.writes" : "request.writesBeside",
                "node" => node)
        }
        guard record.arrivedAt != nil else { return say("request.onItsWay", "node" => node) }
        let count = peer.queue.count
        guard let phase = activity(peer.phase) else {
            return say("request.queued", count: count, "node" => node)
        }
        return say("request.queuedBehind", count: count, "node" => node, "phase" => phase)
    }

    /// Which nodes have the entry, and which can still complete the quorum.
    private var missing: String {
        let voters = quorum.voters
        let held = holders.intersection(voters)
        let short = quorum.missing(from: held)
        guard short > 0 else {
            return say("request.enough", "held" => l10n.list(held), "node" => record.node)
        }
        let rest = l10n.list(voters.subtracting(held))
        guard !held.isEmpty else {
            return say("request.missingAll", "short" => short, "rest" => rest)
        }
        return say("request.missing", "list" => l10n.list(held), "short" => short, "rest" => rest)
    }

    /// What a node's ready loop is doing; nil when it is idle, sending or advancing.
    private func activity(_ phase: ReadyPhase) -> String? {
        switch phase {
        case .idle, .send, .advance: nil
        case .install: say("node.installing")
        case .persist: say("node.writing")
        case .apply: say("node.applying")
        }
    }
}
