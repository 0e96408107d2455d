import Narrators
import RaftSim
import TerminalUI

/// A part of the ready loop, in the order in which they run; the workers come last.
enum LoopPhase: CaseIterable {
    case queue, step, ready, persist, send, apply, advance, logGC, region

    /// Those that the strip of boxes shows.
    static let strip: [LoopPhase] = [.queue, .step, .persist, .send, .apply, .advance]
}

/// The progress of something that takes time.
struct TaskProgress {
    let elapsed: Int
    let total: Int

    init(from start: VirtualTime, to end: VirtualTime, now: VirtualTime) {
        total = max(1, (end - start).microseconds)
        elapsed = min(total, max(0, (now - start).microseconds))
    }

    var left: Duration { Duration(microseconds: total - elapsed) }
}

/// What the ready loop of one node and the workers beside it do at this moment.
struct LoopViewModel: Localizing {
    enum State { case idle, waiting, running, done }

    let node: Node
    private let access: SimulatorAccess
    let l10n: Localizer
    let now: VirtualTime
    /// Whether no phase takes any time.
    let isInstant: Bool

    init?(_ node: Node, in world: Simulation, _ l10n: Localizer) {
        guard let access = world.access else { return nil }
        (self.node, self.access) = (node, access)
        self.l10n = l10n
        now = world.now
        let latency = node.diskFaults.latency ?? world.options.disk
        isInstant = world.setup.pace == .manual || latency.high == .zero
    }

    var peer: Peer { node.peer(access) }
    var phase: ReadyPhase { peer.phase }
    var ready: Ready { peer.ready }
    var batches: BatchSizes { peer.batches }
    /// The number of asynchronous writes in progress.
    var asyncWriteCount: Int { peer.writes.count }
    /// Whether neither the loop nor an asynchronous write is in progress.
    var isIdle: Bool { peer.isAtRest }

    var format: LoopFormatter { LoopFormatter(l10n) }

    /// The name of a part, after the kind of work that it has in this round.
    func name(of part: LoopPhase) -> String {
        if part == .persist, phase == .install { return format.name(ReadyPhase.install) }
        return part == .apply && format.usesLabNames && appliesCompaction
            ? "processAdminRequest" : format.name(part)
    }

    private var appliesCompaction: Bool {
        guard phase != .idle, let range = ready.committed else { return false }
        let log = peer.raft.log.entries
        return range.contains { index in
            guard index >= log.firstIndex, index <= log.lastIndex,
                case .compactLog = KeyValueCommand(payload: log[index].payload)?.operations.first
            else { return false }
            return true
        }
    }

    // MARK: Where each part is

    func state(of part: LoopPhase) -> State {
        switch part {
        case .queue: return peer.queue.isEmpty ? .idle : .waiting
        case .step, .ready: return phase == .idle ? .idle : .done
        case .persist: return persistState
        case .send: return sendState
        case .apply: return stateOfLast(.apply, after: [.install, .persist, .send])
        case .advance: return stateOfLast(.advance, after: [.install, .persist, .send, .apply])
        case .logGC: return peer.logGC.current == nil ? .idle : .running
        case .region: return peer.regionWorker.current == nil ? .idle : .running
        }
    }

    private var persistState: State {
        guard asyncWriteCount == 0 else { return .running }
        return switch phase {
        case .idle: .idle
        case .install, .persist: .running
        case .send: peer.raft.isWriting ? .waiting : .done
        case .apply, .advance: .done
        }
    }

    private var sendState: State {
        switch phase {
        case .idle: .idle
        case .install, .persist: hasSentBeforeDisk ? .done : .waiting
        case .send: .running
        case .apply, .advance: .done
        }
    }

    private func stateOfLast(_ own: ReadyPhase, after earlier: [ReadyPhase]) -> State {
        if phase == own { return .running }
        if phase == .idle { return .idle }
        return earlier.contains(phase) ? .waiting : .done
    }

    /// Whether messages were sent before the state they depend on was on disk, which Raft forbids.
    var hasSentBeforeDisk: Bool {
        (phase == .persist || phase == .install) && batches.sent > 0 && ready.messages.isEmpty
    }

    /// The progress of a phase or a worker's task; nil if it takes no time.
    func elapsed(of part: LoopPhase) -> TaskProgress? {
        switch part {
        case .logGC:
            guard peer.logGC.current != nil else { return nil }
            return TaskProgress(from: node.deletion.start, to: node.deletion.end, now: now)
        case .region:
            guard peer.regionWorker.current != nil else { return nil }
            return TaskProgress(from: node.regionTask.start, to: node.regionTask.end, now: now)
        case .persist where asyncWriteCount > 0:
            return node.write.end > now
                ? TaskProgress(from: node.write.start, to: node.write.end, now: now) : nil
        case .queue, .step, .ready, .persist, .send, .apply, .advance:
            guard state(of: part) == .running, peer.isWaitingForDisk else { return nil }
            return TaskProgress(from: node.phaseStartedAt, to: node.phaseEndsAt, now: now)
        }
    }

    // MARK: What each part holds

    /// What is being written: the full description first, then shorter forms.
    var writes: [String] {
        let snapshot = ready.snapshot.map { say("loop.snapshot", ["place": $0.position]) }
        if phase == .install, let snapshot { return [snapshot] }
        let parts = [snapshot, format.entries(ready.entries)].compactMap(\.self)
        let old = peer.disk.raft.durable.local.hardState
        let changes = format.changes(ready.hardState, from: old)
        let all = (parts + changes).joined(separator: ", ")
        guard let first = parts.first else { return changes.isEmpty ? nothing : [all] }
        return [all, parts.joined(separator: ", "), first]
    }

    /// What a part holds, from the longest form to the shortest.
    func contents(of part: LoopPhase) -> [String] {
        let isBusy = phase != .idle
        switch part {
        case .queue:
            let queue = peer.queue
            guard !queue.isEmpty else { return l10n.forms("loop.queue.empty") }
            let all = queue.map(format.inbound).joined(separator: ", ")
            return l10n.forms("loop.queue.waits", count: queue.count, ["all": all])
        case .step:
            guard isBusy else { return [""] }
            return l10n.forms("loop.stepped", count: batches.stepped)
        case .ready: return [isBusy ? handedOut : ""]
        case .persist where asyncWriteCount > 0:
            return l10n.forms("loop.beside", count: asyncWriteCount)
        case .persist:
            if state(of: .persist) == .running || state(of: .persist) == .waiting {
                return writes
            }
            if batches.persisted > 0 || ready.hardState == nil {
                return size(batches.persisted, say("loop.count.entries", count: batches.persisted))
            }
            return l10n.forms(ready.mustSync ? "loop.hardState" : "loop.commitOnly")
        case .send:
            guard isBusy, !ready.messages.isEmpty else {
                return size(batches.sent, say("loop.count.messages", count: batches.sent))
            }
            return l10n.forms(
                "loop.messages", count: ready.messages.count,
                ["messages": format.messages(ready.messages)])
        case .apply:
            guard isBusy else {
                return size(batches.applied, say("loop.count.entries", count: batches.applied))
            }
            guard let range = ready.committed else { return nothing }
            return [format.entries(range), format.indexes(range)]
        case .advance: return [""]
        case .logGC: return [format.task(peer.logGC)]
        case .region: return [format.task(peer.regionWorker)]
        }
    }

    /// A summary of what the Ready contained, including what has been handled already.
    private var handedOut: String {
        var parts: [String] = []
        if ready.snapshot != nil { parts.append(say("loop.aSnapshot")) }
        parts.append(say("loop.count.entries", count: batches.persisted))
        if ready.hardState != nil { parts.append(say("loop.hardState")) }
        parts.append(say("loop.count.messages", count: batches.sent))
        parts.append(say("loop.toApply", count: batches.applied))
        return parts.joined(separator: ", ")
    }

    /// The size of a finished batch; while the loop is idle, that of the last round.
    private func size(_ number: Int, _ text: String) -> [String] {
        if number == 0 { return phase == .idle ? [""] : nothing }
        return [text, "\(number)"]
    }

    private var nothing: [String] { l10n.forms("loop.nothing") }

    /// The state as one word for the lower row of a box.
    func word(_ part: LoopPhase, _ glyphs: Glyphs) -> String {
        switch state(of: part) {
        case .idle:
            guard [.persist, .send, .apply].contains(part) else { return "" }
            return contents(of: part).first == "" ? "" : say("loop.word.last")
        case .waiting:
            return part == .queue || contents(of: part) == nothing ? "" : say("loop.word.waits")
        case .running: return say(node.lacksRoom ? "loop.word.noRoom" : "loop.word.now")
        case .done:
            let isSilent = part == .step || part == .ready
            return isSilent || contents(of: part) == nothing
                ? "" : say("loop.word.done", ["check": glyphs.check])
        }
    }
}

/// What the loop does now and what waits for it, each in forms from long to short.
extension LoopViewModel {
    /// What the current phase does, for the row with its bar.
    var doing: [String] {
        switch phase {
        case .idle where asyncWriteCount > 0:
            return l10n.forms("loop.beside", count: asyncWriteCount)
        case .idle: return l10n.forms("loop.doing.rests")
        case .install:
            return l10n.forms("loop.doing.installs", ["snapshot": writes.first ?? ""])
        case .persist: return writes.map { say("loop.doing.writes", ["parts": $0]) }
        case .send:
            let messages = format.messages(ready.messages)
            return l10n.forms(
                "loop.doing.sends", count: ready.messages.count, ["messages": messages])
        case .apply: return contents(of: .apply).map { say("loop.doing.applies", ["entries": $0]) }
        case .advance: return l10n.forms("loop.doing.tells")
        }
    }

    /// Why the loop is blocked; nil if it is not.
    var blocker: [String]? {
        if node.isFrozen { return l10n.forms("loop.frozen", ["node": node.id]) }
        if node.holdsReady { return l10n.forms("loop.besideFull") }
        guard node.isStalled else { return nil }
        return l10n.forms("loop.diskFull", ["phase": format.name(phase)])
    }

    /// What waits, and for what.
    var waiting: [String] {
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
        if peer.raft.isWriting { return l10n.forms("loop.leaveBeforeDisk", count: number) }
        return l10n.forms(ready.mustSync ? "loop.leave" : "loop.leaveUnsynced", count: number)
    }

    private var waitingForDisk: [String] {
        if hasSentBeforeDisk { return l10n.forms("loop.leftBeforeDisk") }
        let next = ready.committed.map { say("loop.thenApply", ["indexes": format.indexes($0)]) }
        return ready.messages.isEmpty
            ? l10n.forms("loop.waitsForDisk.nobody", ["next": next ?? ""])
            : l10n.forms(
                "loop.waitsForDisk.messages", count: ready.messages.count, ["next": next ?? ""])
    }

    /// The sizes of the batches, in forms from long to short.
    var sizes: [String] {
        let (written, sent, applied) = (batches.persisted, batches.sent, batches.applied)
        guard phase != .idle else {
            return l10n.forms(
                "loop.lastRound", ["written": written, "sent": sent, "applied": applied])
        }
        return l10n.forms(
            "loop.thisRound",
            ["stepped": batches.stepped, "written": written, "sent": sent, "applied": applied])
    }
}
