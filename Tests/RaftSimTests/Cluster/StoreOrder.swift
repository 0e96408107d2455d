import TestSupport
import Testing

@testable import RaftSim

/// What each node does after the mark "begin", in the format of `Scenarios/Orders/FORMAT.md`.
struct StoreOrder {
    private(set) var lines: [NodeID: [String]] = [:]

    init(_ script: Walkthrough) throws {
        var history = try #require(script.runner.history)
        let start = try #require(script.items.first { $0.narration == .mark("begin") }).place.moves
        history.switchBranch(to: history.current, moves: start)
        for node in history.world.nodes where history.world.steps == 0 {
            lines[node.id] = [node.peer.startLine]
        }
        while !history.isAtTip {
            let world = history.world
            _ = history.stepForward()
            let events: [Event] = history.lastMove.map { history.events[$0] }
            for (before, after) in zip(world.nodes, history.world.nodes) {
                let move = Move(
                    world: world, next: history.world, old: before.peer, new: after.peer)
                lines[before.id, default: []] += move.lines(events.filter { $0.node == before.id })
            }
        }
    }
}

/// One move at one node. No disk is instant, so it ends at most one phase.
private struct Move {
    let world: Simulation
    let next: Simulation
    let old: Peer
    let new: Peer

    func lines(_ events: [Event]) -> [String] {
        let wasIdle: Bool = old.phase == .idle || events.contains { $0.kind == .loop(.advanced) }
        let ready: [String] = wasIdle && new.phase != .idle ? [line(of: new.ready)] : []
        return events.flatMap(lines) + ready + events.compactMap(task)
    }

    private func lines(of event: Event) -> [String] {
        switch event.kind {
        case .order(.proposed) where old.phase == .idle: ["request id=\(next.requests.count)"]
        case .network(.delivered(let number, _, _)) where old.phase == .idle,
            .transfer(.chunkDelivered(let number, _, _, _)) where hasReceivedFile:
            world.network.flight(number).map { [line(of: .message($0.message))] } ?? []
        case .store(.stepped): old.queue.map(line)
        case .loop(.persisted): [raftWrite]
        case .store(.logDeleted(_, let index)): ["task gc through=\(index)", raftWrite]
        case .loop(.installed), .loop(.applied): keyValueWrites
        case .loop(.sending):
            old.ready.messages.sorted { $0.to < $1.to }.map {
                "send " + text(of: $0, "to=\($0.to)")
            }
        case .loop(.advanced): [advance]
        case .client(.answered(let number, let answer)): [reply(answer, to: number)]
        case .order(.crashed): ["crash"]
        case .order(.restarted): [new.startLine]
        default: []
        }
    }

    private var hasReceivedFile: Bool {
        new.disk.files.last?.position != old.disk.files.last?.position
    }

    private func task(_ event: Event) -> String? {
        switch event.kind {
        case .store(.generationStarted): "task generate"
        case .store(.takeoverStarted(let position)): "task load snapshot=\(position.text)"
        default: nil
        }
    }

    private var advance: String {
        "advance stabled=\(old.stabled)>\(new.stabled) "
            + "applied=\(old.raft.log.applied)>\(new.raft.log.applied)"
    }

    private func line(of input: Inbound) -> String {
        switch input {
        case .request(let request): "request id=\(request.number)"
        case .message(let message): "receive " + text(of: message, "from=\(message.from)")
        }
    }

    private func line(of ready: Ready) -> String {
        var line = "ready"
        if let state = ready.hardState { line += " \(state.text)" }
        line += text(of: ready.entries)
        if let range = ready.committed {
            line += " committed=\(range.lowerBound)..\(range.upperBound)"
        }
        if let snapshot = ready.snapshot { line += " snapshot=\(snapshot.position.text)" }
        if !ready.messages.isEmpty { line += " messages=\(ready.messages.count)" }
        return line
    }

    private func text(of entries: [Entry]) -> String {
        entries.last.map { " entries=\(entries[0].index)..\($0.index)" } ?? ""
    }

    private func text(of message: Message, _ peer: String) -> String {
        let head = "\(peer) term=\(message.term)" + (message.reject ? " reject" : "")
        let position = "\(message.index)/\(message.logTerm)"
        return switch message.kind {
        case .append:
            "MsgAppend \(head) prev=\(position) commit=\(message.commit)"
                + text(of: message.entries)
        case .appendResponse: "MsgAppendResponse \(head) index=\(message.index)"
        case .vote: "MsgRequestVote \(head) last=\(position)"
        case .voteResponse: "MsgRequestVoteResponse \(head)"
        case .heartbeat: "MsgHeartbeat \(head) commit=\(message.commit)"
        case .heartbeatResponse: "MsgHeartbeatResponse \(head)"
        case .snapshot: "MsgSnapshot \(head) snapshot=\(message.snapshot?.position.text ?? "")"
        default: "\(message.kind) \(head)"
        }
    }

    private var raftWrite: String {
        let (before, after) = (old.disk.raft.durable, new.disk.raft.durable)
        func term(_ index: LogIndex, in log: EntryLog) -> String {
            index >= log.firstIndex && index <= log.lastIndex ? "\(log[index].term)" : "-"
        }
        var line = "write raft"
        for index in 1...max(before.entries.lastIndex, after.entries.lastIndex)
        where term(index, in: before.entries) != term(index, in: after.entries) {
            line += " log:\(index)=\(term(index, in: after.entries))"
        }
        guard before.local != after.local else { return line }
        return line + " \(after.local.hardState.text) last=\(after.local.last.text)"
    }

    private var keyValueWrites: [String] {
        var records = old.disk.keyValue.durable
        return old.disk.keyValue.unsynced.map { batch in
            let former: KeyValueMap = old.phase == .install ? KeyValueMap() : records.data
            records.take(batch)
            var line = "write kv applied=\(records.apply.applied.index)"
            line += " truncated=\(records.apply.truncated.text)"
            if old.phase == .install { line += " region=\(records.region.status)" }
            for pair in records.data.pairs where former[pair.key] != pair.value {
                line += " data:\(string(pair.key))=\(string(pair.value))"
            }
            return line
        }
    }

    private func reply(_ answer: AnswerKind, to number: Int) -> String {
        switch (answer, next.requests.record(number)?.replies.first) {
        case (.result, .value(let value?)?): "reply ok id=\(number) value=\(string(value))"
        case (.result, _): "reply ok id=\(number)"
        case (.staleCommand, _): "reply stale-command id=\(number)"
        case (.notLeader(let hint), _): "reply not-leader id=\(number) leader=\(hint.rawValue)"
        default: "reply \(answer) id=\(number)"
        }
    }

    private func string(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }
}

extension Peer {
    fileprivate var startLine: String {
        "start \(raft.hardState.text) applied=\(raft.log.applied) stabled=\(stabled) "
            + "last=\(raft.log.entries.lastIndex)"
    }
}

extension HardState {
    fileprivate var text: String { "term=\(term) vote=\(vote.rawValue) commit=\(commit)" }
}

extension Position {
    fileprivate var text: String { "\(index)/\(term)" }
}
