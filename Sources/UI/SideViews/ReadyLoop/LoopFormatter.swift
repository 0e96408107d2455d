import Localization
import Narrators
import RaftSim

/// Formats the state of the ready loop and of the background workers.
struct LoopFormatter: Localizing {
    typealias Envelope = (kind: MessageKind, to: NodeID)

    let l10n: Localizer

    init(_ l10n: Localizer) { self.l10n = l10n }

    /// Whether the phases are named after the functions of TinyKV's lab.
    var usesLabNames: Bool { l10n.wording == .tinykv }

    /// The names in TinyKV's source code, which are never translated. The lab leaves it to the
    /// student to name the code that applies entries.
    private static let labNames = [
        "queue": "raftCh", "step": "Step", "ready": "HasReady", "install": "ApplySnapshot",
        "persist": "SaveReadyState", "send": "Send", "advance": "Advance",
        "logGC": "raftLogGCWorker", "region": "regionWorker",
    ]

    /// The name of a phase of the ready loop.
    func name(_ phase: ReadyPhase) -> String { name(member: "\(phase)") }

    func name(_ part: LoopPhase) -> String { name(member: part.name) }

    private func name(member: String) -> String {
        (usesLabNames ? Self.labNames[member] : nil) ?? say(.member(member, of: "loop.name"))
    }

    /// An item in the Raft worker's queue, in two or three words.
    func inbound(_ inbound: Inbound) -> String {
        switch inbound {
        case .message(let message):
            say("loop.queue.message", "kind" => l10n.name(message.kind), "node" => message.from)
        case .request(let request): CommandFormatter(l10n).full(request.payload)
        }
    }

    /// A range of indexes: `7`, `7-9`.
    func indexes(_ range: ClosedRange<LogIndex>) -> String {
        range.count == 1 ? "\(range.lowerBound)" : "\(range.lowerBound)-\(range.upperBound)"
    }

    // MARK: What a Ready holds

    /// Entries by their indexes, as in `entries 7-9`; nil if there are none.
    func entries(_ entries: [Entry]) -> String? {
        guard let first = entries.first?.index, let last = entries.last?.index else { return nil }
        return self.entries(first...max(first, last))
    }

    /// A range of entries, as in `entry 7` or `entries 7-9`.
    func entries(_ range: ClosedRange<LogIndex>) -> String {
        say("loop.entries", count: range.count, "indexes" => indexes(range))
    }

    /// The changes to the hard state: `term 3`, `vote n1`, `commit 6`.
    func changes(_ new: HardState?, from old: HardState) -> [String] {
        guard let new else { return [] }
        var parts: [String] = []
        if new.term != old.term { parts.append(say("loop.term", "term" => new.term)) }
        if new.vote != old.vote, new.vote != .none {
            parts.append(say("loop.vote", "vote" => new.vote))
        }
        if new.commit != old.commit { parts.append(say("loop.commit", "commit" => new.commit)) }
        return parts
    }

    /// The messages of a Ready by kind and receivers: `AppendEntries to n2 n3, Vote to n1`.
    func messages(_ messages: [Envelope]) -> String {
        messages.map { $0.kind }.uniqued().map { kind in
            let receivers = NodeSet(messages.filter { $0.kind == kind }.map { $0.to })
            return say("loop.message", "kind" => l10n.name(kind), "nodes" => l10n.list(receivers))
        }.joined(separator: ", ")
    }

    /// Messages with their number and their receivers, and then with their number alone.
    func forms(of messages: [Envelope]) -> [String] {
        let groups = messages.map { $0.kind }.uniqued().map { kind in
            messages.filter { $0.kind == kind }
        }
        let long = groups.map { "\($0.count) \(self.messages($0))" }
        let short = groups.map { "\($0.count) \(l10n.name($0[0].kind))" }
        return [long, short].map { l10n.typeset($0.joined(separator: ", ")) }
    }

    /// An asynchronous write, with the number of replies that wait for it.
    func write(_ write: WriteBeside) -> String {
        let contents =
            if write.entries > 0 {
                entries((write.last - write.entries + 1)...write.last)
            } else if write.hardState != nil {
                l10n.name(say("loop.hardState"), lab: "HardState")
            } else {
                say("loop.nothing")
            }
        guard !write.answers.isEmpty else { return contents }
        return say("loop.writeWithReplies", count: write.answers.count, "contents" => contents)
    }

    // MARK: Phases

    /// What a phase of the loop is for, in one sentence.
    func purpose(_ part: LoopPhase) -> String {
        usesLabNames
            ? say(.member(part.name, of: "loop.labPurpose"))
            : say(.member(part.name, of: "loop.purpose"))
    }

    // MARK: The workers

    /// What the log compaction worker does; nil if it is idle.
    func task(_ worker: LogGCWorker) -> String? {
        if let task = worker.current { return say("loop.task.deletes", "through" => task.through) }
        if let next = worker.waiting.first {
            return say("loop.task.willDelete", "through" => next.through)
        }
        return nil
    }

    /// What the region worker does; nil if it is idle.
    func task(_ worker: RegionWorker) -> String? {
        switch worker.current {
        case .generate(let state):
            return worker.tries == 0
                ? say("loop.task.makes", "position" => state.position)
                : say(
                    "loop.task.makesAgain", "position" => state.position,
                    "tries" => worker.tries + 1)
        case .apply(let position): return say("loop.task.takesOver", "position" => position)
        case nil:
            if worker.isApplying { return say("loop.task.takesOverNext") }
            guard worker.isWanted else { return nil }
            return worker.tries == 0
                ? say("loop.task.makesNext") : say("loop.task.makesAgainNext", count: worker.tries)
        }
    }
}
