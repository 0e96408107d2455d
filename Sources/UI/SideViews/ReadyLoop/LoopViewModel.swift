import Localization
import Narrators
import RaftSim

/// A part of the ready loop, in the order in which they run; the workers come last.
enum LoopPhase: CaseIterable, Comparable {
    case queue, step, ready, persist, send, apply, advance, logGC, region

    /// The last part of its messages' keys.
    var name: String {
        switch self {
        case .queue: "queue"
        case .step: "step"
        case .ready: "ready"
        case .persist: "persist"
        case .send: "send"
        case .apply: "apply"
        case .advance: "advance"
        case .logGC: "logGC"
        case .region: "region"
        }
    }

    /// The calls that handle a Ready.
    static let calls: [LoopPhase] = [.persist, .send, .apply, .advance]
}

/// What the ready loop of one node does at this moment.
package struct LoopViewModel: Localizing {

    let node: Node
    private let access: SimulatorAccess
    package let l10n: Localizer
    let now: VirtualTime
    /// Whether no phase takes any time.
    let isInstant: Bool
    /// How many messages have not entered the queue, because the node is frozen.
    let unreadCount: Int

    package init?(_ node: Node, in world: Simulation, _ l10n: Localizer) {
        guard let access = world.access else { return nil }
        (self.node, self.access) = (node, access)
        self.l10n = l10n
        now = world.now
        unreadCount = node.isFrozen ? world.messageCount(waitingFor: node.id) : 0
        let latency = node.diskFaults.latency ?? world.options.disk
        isInstant = world.pace == .manual || latency.high == .zero
    }

    package var peer: Peer { node.peer(access) }
    var phase: ReadyPhase { peer.phase }
    var ready: Ready { peer.ready }
    var batches: BatchSizes { peer.batches }
    /// The number of asynchronous writes in progress.
    var asyncWriteCount: Int { peer.writes.count }
    /// Whether neither the loop nor an asynchronous write is in progress.
    package var isIdle: Bool { peer.isAtRest }

    var format: LoopFormatter { LoopFormatter(l10n) }

    /// The name of a part, after the kind of work that it has in this round.
    func name(of part: LoopPhase) -> String {
        part == .apply && format.usesLabNames && appliesCompaction
            ? "processAdminRequest" : format.name(part)
    }

    private var appliesCompaction: Bool {
        guard let range = ready.committed else { return false }
        let log = peer.raft.log.entries
        return range.contains { index in
            guard index >= log.firstIndex, index <= log.lastIndex,
                case .compactLog = KeyValueCommand(payload: log[index].payload)?.operations.first
            else { return false }
            return true
        }
    }

    // MARK: Where each call is

    var currentCall: LoopPhase? {
        switch phase {
        case .idle: nil
        case .install, .persist: .persist
        case .send: .send
        case .apply: .apply
        case .advance: .advance
        }
    }

    /// Whether there is a Ready to show. A node that has just started has none.
    var hasHadReady: Bool {
        let hasFields = [.persist, .send, .apply].contains(where: hasWork)
        return phase != .idle || hasFields || ready.cause > 0
    }

    /// Whether the Ready has, or had, anything for a call.
    func hasWork(for call: LoopPhase) -> Bool {
        switch call {
        case .persist: ready.hasWrite || batches.persisted > 0
        case .send: batches.sent > 0
        case .apply: ready.committed != nil
        case .advance: hasHadReady
        case .queue, .step, .ready, .logGC, .region: false
        }
    }

    /// Whether this round has yet to reach a call.
    func isAhead(_ call: LoopPhase) -> Bool {
        guard let currentCall else { return false }
        return call > currentCall || (call == .persist && isWriteUnfinished)
    }

    /// Whether messages leave before the state they depend on is on disk, which Raft forbids.
    var sendsBeforeSync: Bool {
        let haveLeft = batches.sent > 0 && ready.messages.isEmpty
        return isWriteUnfinished && ready.mustSync && (phase == .send || haveLeft)
    }

    /// Whether this round has a synchronous write that has not ended.
    private var isWriteUnfinished: Bool { peer.raft.isWriting && !ready.isBeside }

    /// The progress of a phase or a task; nil if it takes no time or stands still.
    func progress(from start: VirtualTime, to end: VirtualTime) -> TaskProgress? {
        guard end > start, !node.isFrozen else { return nil }
        return TaskProgress(from: start, to: end, now: now)
    }

    /// What is being written: the full description first, then shorter forms.
    private var writes: [String] {
        let snapshot = ready.snapshot.map { say("loop.snapshot", "place" => $0.position) }
        if phase == .install, let snapshot { return [snapshot] }
        let parts = [snapshot, format.entries(ready.entries)].compactMap { $0 }
        let old = peer.disk.raft.durable.local.hardState
        let changes = format.changes(ready.hardState, from: old)
        let all: String = l10n.typeset((parts + changes).joined(separator: ", "))
        guard let first = parts.first else { return changes.isEmpty ? nothing : [all] }
        return [all, l10n.typeset(parts.joined(separator: ", ")), first]
    }

    private var nothing: [String] { l10n.forms("loop.nothing") }
}

/// What the loop does now and what waits for it, each in forms from long to short.
extension LoopViewModel {
    /// What the current phase does.
    package var doing: [String] {
        switch phase {
        case .idle where asyncWriteCount > 0:
            return l10n.forms("loop.beside", count: asyncWriteCount)
        case .idle: return l10n.forms("loop.doing.rests")
        case .install:
            return l10n.forms("loop.doing.installs", "snapshot" => writes.first ?? "")
        case .persist: return writes.map { say("loop.doing.writes", "parts" => $0) }
        case .send:
            let messages = format.messages(ready.messages.map { ($0.kind, $0.to) })
            return l10n.forms(
                "loop.doing.sends", count: ready.messages.count, "messages" => messages)
        case .apply:
            let entries = ready.committed.map { [format.entries($0)] } ?? nothing
            return entries.map { say("loop.doing.applies", "entries" => $0) }
        case .advance: return l10n.forms("loop.doing.tells")
        }
    }

    /// Why the loop is blocked; nil if it is not.
    package var blocker: [String]? {
        if node.isFrozen { return l10n.forms("loop.frozen", "node" => node.id) }
        if node.holdsReady { return l10n.forms("loop.besideFull") }
        guard node.isStalled else { return nil }
        return l10n.forms("loop.diskFull", "phase" => format.name(phase))
    }

    /// What waits, and for what.
    package var waiting: [String] {
        switch phase {
        case .idle where asyncWriteCount > 0: waitingBeside
        case .idle: l10n.forms(isInstant ? "loop.instant" : "loop.rests")
        case .install: l10n.forms("loop.next.log")
        case .persist: waitingForDisk
        case .send: leaving
        case .apply: l10n.forms(peer.isDurable ? "loop.batch" : "loop.inMemory")
        case .advance: l10n.forms("loop.next.queue")
        }
    }

    private var waitingBeside: [String] {
        let count = peer.writes.reduce(0) { $0 + $1.answers.count }
        return count == 0
            ? l10n.forms("loop.besideAlone") : l10n.forms("loop.besideWaits", count: count)
    }

    private var leaving: [String] {
        let number = ready.messages.count
        if ready.isBeside { return waitingBeside }
        if sendsBeforeSync { return l10n.forms("loop.leaveBeforeDisk", count: number) }
        return l10n.forms(ready.mustSync ? "loop.leave" : "loop.leaveUnsynced", count: number)
    }

    private var waitingForDisk: [String] {
        if sendsBeforeSync { return l10n.forms("loop.leftBeforeDisk") }
        let next = ready.committed.map { say("loop.thenApply", "indexes" => format.indexes($0)) }
        return ready.messages.isEmpty
            ? l10n.forms("loop.waitsForDisk.nobody", "next" => next ?? "")
            : l10n.forms(
                "loop.waitsForDisk.messages", count: ready.messages.count, "next" => next ?? "")
    }
}
