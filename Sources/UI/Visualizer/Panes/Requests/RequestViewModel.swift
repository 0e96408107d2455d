import RaftSim
import Narrators

/// A stage in a request's life, in the order in which a write passes through them.
enum RequestStage: CaseIterable {
    case asked, queued, proposed, persisted, sent, copied, committed, applied, answered

    func name(_ l10n: Localizer) -> String {
        l10n.say(.member("\(self)", of: "request.stage"))
    }
}

/// One request followed through the cluster: where it is, how long each part took, and what it
/// waits for.
struct RequestViewModel: Localizing {
    enum Progress { case passed, here, ahead, skipped }

    let record: RequestRecord
    @Shared private var world: Simulation
    let l10n: Localizer

    init(_ record: RequestRecord, in world: Simulation, _ l10n: Localizer) {
        self.record = record
        self.world = world
        self.l10n = l10n
    }

    func time(of stage: RequestStage) -> VirtualTime? {
        switch stage {
        case .asked: record.sentAt
        case .queued: record.arrivedAt
        case .proposed: record.proposedAt
        case .persisted: record.persistedAt
        case .sent: record.entrySentAt
        case .copied: record.firstHeldAt
        case .committed: record.committedAt
        case .applied: record.appliedAt
        case .answered: record.answeredAt
        }
    }

    /// The first stage that the request has not reached; nil once it is answered.
    var next: RequestStage? {
        guard record.isOpen else { return nil }
        // A leader that is the only voter commits without sending the entry.
        if record.committedAt != nil { return record.appliedAt == nil ? .applied : .answered }
        return RequestStage.allCases.first { time(of: $0) == nil }
    }

    func progress(of stage: RequestStage) -> Progress {
        if time(of: stage) != nil { return .passed }
        if stage == next { return .here }
        return record.isOpen ? .ahead : .skipped
    }

    /// The time from the previous stage to this one, or to now if this one is next. Nil for the
    /// first stage and for any other that was not reached.
    func span(of stage: RequestStage) -> (from: VirtualTime, to: VirtualTime)? {
        let before = RequestStage.allCases.prefix { $0 != stage }.compactMap(time(of:)).max()
        guard let before else { return nil }
        if let reached = time(of: stage) { return (min(before, reached), reached) }
        return stage == next ? (before, max(before, world.now)) : nil
    }

    /// The time from sending the request to its answer, or to now.
    var whole: (from: VirtualTime, to: VirtualTime) {
        (record.sentAt, record.answeredAt ?? max(record.sentAt, world.now))
    }

    // MARK: Text

    /// `r12 put x 5`.
    var title: String { "r\(record.number) \(CommandFormatter(l10n).full(record.payload))" }

    /// The client, the node it asks, and the position in the log.
    var route: String {
        let sender = record.client?.description ?? say("request.you")
        guard let position = record.position else {
            return say("request.way", ["from": sender, "to": record.node])
        }
        return say("request.wayWithEntry", ["from": sender, "to": record.node, "entry": position])
    }

    /// The details shown next to a stage.
    func detail(of stage: RequestStage) -> String {
        if progress(of: stage) == .skipped { return "" }
        switch stage {
        case .asked:
            guard let client = record.client else { return say("request.byYou") }
            guard let serial = stamp?.serial else { return client.description }
            return say("request.detail.numbered", ["client": client, "serial": serial])
        case .queued: return say("request.detail.queued", ["node": record.node])
        case .proposed:
            guard let position = record.position else { return "" }
            return record.isOpen
                ? say("request.detail.waits", ["position": position])
                : say("request.detail.proposed", ["position": position])
        case .persisted: return say("request.detail.persisted", ["node": record.node])
        case .sent: return say("request.detail.sent")
        case .copied:
            let others = holders.subtracting([record.node])
            return others.isEmpty ? "" : say("request.detail.copied", ["others": l10n.list(others)])
        case .committed:
            let held = holders.intersection(quorum.voters).count
            return held == 0
                ? ""
                : say(
                    "request.held", count: held,
                    ["quorum": QuorumFormatter(l10n).needed(quorum)])
        case .applied:
            if let earlier { return say("request.detail.repeated", ["place": earlier]) }
            return say(isDurable ? "request.detail.applied" : "request.detail.inMemory")
        case .answered: return outcome
        }
    }

    /// The nodes whose disks hold the request's entry now, in the log or in a snapshot.
    var holders: NodeSet {
        record.position.map { world.copies(of: $0).stored } ?? record.holders
    }

    /// The quorum of the request's node while that node leads, and the cluster's after that.
    private var quorum: Quorum {
        world.leadership(of: record.node) == nil
            ? world.clusterQuorum : world.quorum(of: record.node)
    }

    private var isDurable: Bool { world.options.machine == .durable }

    /// The stamp with the serial number that the client gave the request.
    private var stamp: RequestStamp? { KeyValueCommand(payload: record.payload)?.stamp }

    /// The log position of an earlier copy of the request, if the answer came from the client
    /// session; nil if this request was executed itself.
    private var earlier: Position? {
        guard case .result(let position) = record.answer, let own = record.position, stamp != nil,
            position.index < own.index
        else { return nil }
        return position
    }

    /// The request's result; empty while it is open.
    var outcome: String {
        guard let kind = record.answer else { return "" }
        let values = record.replies.compactMap(CommandFormatter(l10n).result)
        guard case .result = kind, !values.isEmpty else {
            return CommandFormatter(l10n).answer(kind)
        }
        return values.joined(separator: "; ")
    }

    var isSuccess: Bool { record.answer?.isSuccess ?? true }

    /// A sentence that says where the request is and what it is waiting for.
    var statusSentence: String {
        let node = record.node
        if record.answer != nil {
            let span = l10n.milliseconds(whole.to - whole.from)
            guard let earlier else {
                return say("request.isAnswered", ["span": span, "answer": outcome])
            }
            return say(
                "request.isRepeated",
                ["span": span, "answer": outcome, "place": l10n.entry(earlier), "node": node])
        }
        guard let server = world.node(node), server.isUp else {
            return say("request.nodeIsDown", ["node": node])
        }
        if let entry = record.position {
            switch world.fate(of: entry) {
            case .superseded(let other):
                return CommitExplainer(l10n).line(.superseded(entry, by: other))
            case .committed where record.committedAt == nil:
                return CommitExplainer(l10n).line(.committed(entry, unaware: node))
            case .undecided where world.leadership(of: node)?.term != entry.term:
                // Counting its copies would suggest that a majority of them commits it.
                return say("request.termIsOver", ["node": node, "term": entry.term])
            case .committed, .undecided, .unknown: break
            }
        }
        if server.isFrozen { return say("request.nodeIsFrozen", ["node": node]) }
        if server.lacksRoom { return say("request.diskIsFull", ["node": node]) }
        return server.simulatedPeer.map(nextStep) ?? l10n.unknown
    }

    /// What the request waits for at a node that is working.
    private func nextStep(at peer: Peer) -> String {
        let node = record.node
        switch next {
        case .asked, .queued: return say("request.onItsWay", ["node": node])
        case .proposed:
            let count = peer.queue.count
            guard let phase = activity(peer.phase) else {
                return say("request.queued", count: count, ["node": node])
            }
            return say("request.queuedBehind", count: count, ["node": node, "phase": phase])
        case .persisted where record.entrySentAt == nil:
            return say(
                world.options.writes == 1 ? "request.writes" : "request.writesBeside",
                ["node": node])
        case .sent: return say("request.goesOut", ["node": node])
        case .persisted, .copied, .committed: return missing
        case .applied:
            return say(isDurable ? "request.applies" : "request.appliesInMemory", ["node": node])
        case .answered, nil: return say("request.answerOnItsWay")
        }
    }

    /// Which nodes have the entry, and which can still complete the quorum.
    private var missing: String {
        let voters = quorum.voters
        let held = holders.intersection(voters)
        let short = quorum.missing(from: held)
        guard short > 0 else {
            return say("request.enough", ["held": l10n.list(held), "node": record.node])
        }
        let rest = l10n.list(voters.subtracting(held))
        guard !held.isEmpty else {
            return say("request.missingAll", ["short": short, "rest": rest])
        }
        return say("request.missing", ["list": l10n.list(held), "short": short, "rest": rest])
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
