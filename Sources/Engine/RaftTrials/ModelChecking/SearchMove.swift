import RaftSim
import RaftWorld

/// One thing that can happen next in a world without time. Kept small: every state stores one.
enum SearchMove: Hashable, Sendable {
    case deliver(UInt32, to: NodeID)
    case drop(UInt32, to: NodeID)
    /// A timer fires: a follower's election timer, a leader's heartbeat timer, or the leader's
    /// timer for CheckQuorum and for aborting a leadership transfer.
    case campaign(NodeID)
    case beat(NodeID)
    case longTimer(NodeID)
    /// A follower has not heard from its leader for so long that it listens to candidates again.
    case endLease(NodeID)
    /// `keep`: how many unsynced writes survive; nil where there are none.
    case crash(NodeID, keep: UInt16?)
    case restart(NodeID)
    /// A disk write completes.
    case sync(NodeID)
    case propose(NodeID, value: UInt8)

    /// The node at which it happens.
    var node: NodeID {
        switch self {
        case .deliver(_, let id), .drop(_, let id), .campaign(let id), .beat(let id),
            .longTimer(let id), .endLease(let id), .crash(let id, _), .restart(let id),
            .sync(let id), .propose(let id, _):
            id
        }
    }
}

extension Simulation {
    /// Everything that can happen next.
    /// - Parameter losesAll: Whether any message may be lost. If false, only one that blocks others
    ///   may be: no node can tell a lost message from one that is never delivered.
    func choices(after spent: SearchUsage, within bounds: SearchBounds, losesAll: Bool)
        -> [SearchMove]
    {
        guard violation == nil else { return [] }
        var choices: [SearchMove] = []
        choices.reserveCapacity(32)
        for (number, from, to) in network.routesInFlight {
            let isOrdered = keepsOrder(from: from, to: to)
            let isNext = !isOrdered || network.count(before: number, from: from, to: to) == 0
            if isNext, nodes[to.arrayIndex].isRunning {
                choices.append(.deliver(UInt32(number), to: to))
            }
            if losesAll
                || isOrdered && isNext && network.count(before: .max, from: from, to: to) > 1
            {
                choices.append(.drop(UInt32(number), to: to))
            }
        }
        for node in nodes { node.offer(&choices, after: spent, within: bounds) }
        return choices
    }

    /// Applies a move, and everything that follows from it without time passing.
    /// - Parameter note: Called with each command that was applied.
    mutating func take(_ choice: SearchMove, note: ((Command) -> Void)? = nil) {
        applyInput(input(for: choice), note)
        while hasPhaseDue, stepWithoutDeliveries(note) {}
    }

    private func input(for choice: SearchMove) -> Input {
        switch choice {
        case .deliver(let number, _): return .message(Int(number), .deliver)
        case .drop(let number, _): return .message(Int(number), .drop)
        case .campaign(let id): return .campaign(id)
        case .beat(let id): return .beat(id)
        case .longTimer(let id):
            let elapsed = nodes[id.arrayIndex].peer.raft.electionElapsed
            return .tick(id, count: max(1, options.election - elapsed))
        case .endLease(let id): return .forgetLeader(id)
        case .crash(let id, let keep): return .crash(id, keep: keep.map { Int($0) })
        case .restart(let id): return .restart(id)
        case .sync(let id): return .sync(id)
        case .propose(let id, let value):
            return .propose(id, payload: KeyValueCommand(putting: Int(value)).payload)
        }
    }

    /// Removes time and randomness from the world, using ordinary commands: new writes take no
    /// time, and links no longer lose or duplicate messages at random.
    /// - Returns: These commands.
    mutating func removeTime() -> [Command] {
        guard violation == nil else { return [] }
        var commands: [Command] = []
        let note: (Command) -> Void = { commands.append($0) }
        var timeless = options
        // A follower cannot be told to end its lease while reads depend on that lease.
        if timeless.raft.protectsLeader { timeless.reads = .quorum }
        if isTimed {
            (timeless.disk, timeless.loss, timeless.duplicate, timeless.corrupt) = (.zero, 0, 0, 0)
        }
        if timeless != options { applyInput(.setOptions(timeless), note) }
        guard isTimed else { return commands }
        for node in nodes {
            if node.diskFaults.latency ?? .zero != .zero {
                applyInput(.diskFaults(node.id, DiskFaults(latency: .zero)), note)
            }
            for other in nodes where network[node.id, other.id].faults.isLossy {
                let link = LinkChoice(from: node.id, to: other.id, isOneWay: true)
                applyInput(
                    .links(.linkFaults(link, LinkFaults(loss: 0, duplicate: 0, corrupt: 0))), note)
            }
        }
        while hasPhaseDue || nodes.contains(where: { $0.hasBusyWorker }),
            stepWithoutDeliveries(note)
        {}
        return commands
    }

    /// Takes the next step, and holds back the messages that would arrive with it.
    private mutating func stepWithoutDeliveries(_ note: ((Command) -> Void)?) -> Bool {
        while let due = nextStepTime(), let number = network.firstDue(by: due) {
            applyInput(.message(number, .hold), note)
        }
        var trace: [Event] = []
        guard step(into: &trace) else { return false }
        note?(.step(count: 1, .event))
        return true
    }

    private mutating func applyInput(_ input: Input, _ note: ((Command) -> Void)?) {
        note?(Command(input, after: options))
        var trace: [Event] = []
        _ = apply(input, into: &trace)
    }
}

extension Node {
    fileprivate func offer(
        _ choices: inout [SearchMove], after spent: SearchUsage, within bounds: SearchBounds
    ) {
        guard isUp else { return choices.append(.restart(id)) }
        if isRunning {
            let isLeader = peer.raft.role == .leader
            let hasLease = !isLeader && peer.raft.isInLease
            if peer.isWaitingForDisk && !isDiskFull || !peer.writes.isEmpty {
                choices.append(.sync(id))
            }
            if spent.timeouts < bounds.timeouts, !peer.holdsTicks {
                choices.append(isLeader ? .beat(id) : .campaign(id))
                if isLeader, peer.raft.hasLongTimer { choices.append(.longTimer(id)) }
            }
            if hasLease, !peer.holdsTicks { choices.append(.endLease(id)) }
            if isLeader, spent.proposals < bounds.proposals {
                choices.append(.propose(id, value: spent.proposals + 1))
            }
        }
        guard spent.crashes < bounds.crashes else { return }
        let unsynced = UInt16(clamping: unsyncedWrites)
        for keep in (0...unsynced).reversed() {
            choices.append(.crash(id, keep: unsynced == 0 ? nil : keep))
        }
    }

    /// How many writes a crash may lose, in whichever store has more unsynced writes.
    var unsyncedWrites: Int {
        max(peer.disk.raft.unsynced.count, peer.disk.keyValue.unsynced.count)
    }

    fileprivate var hasBusyWorker: Bool {
        isRunning && !isDiskFull && (peer.regionWorker.current != nil || peer.logGC.current != nil)
    }
}

extension LinkFaults {
    /// Whether the link loses, duplicates or corrupts messages at random.
    var isLossy: Bool { loss ?? 0 > 0 || duplicate ?? 0 > 0 || corrupt ?? 0 > 0 }
}

extension KeyValueCommand {
    /// `put x NUMBER`.
    init(putting number: Int) {
        self.init([.put(key: Array("x".utf8), value: Array("\(number)".utf8))])
    }
}

extension Command {
    /// Creates the command that applies `input` to a world whose options are `old`.
    init(_ input: Input, after old: Options) {
        guard case .setOptions(let new) = input else {
            self.init(input)
            return
        }
        let rows = OptionRow.tableWithPace.filter { $0.read(old) != $0.read(new) }
        self = .set(rows.map { OptionSetting(named: $0.name, $0.read(new)) })
    }
}
