import RaftSim
import RaftWorld

/// A kind of action to try while shrinking. Raft must tolerate all of them except `again`, so a
/// counterexample never gains a cause of failure that the original run did not have.
enum ActionKind: Hashable, Sendable {
    case wait, step, campaign, elect, propose, ask, isolate, split, heal, crash, restart, reboot
    case disturb, compact
    /// A follower misses entries that the leader then compacts, so that it needs a snapshot.
    case lag
    /// A node crashes in the middle of one of the next writes.
    case interrupt
    /// A leader is isolated with an entry that no other node gets, and another one is elected.
    case depose
    /// A command is proposed and given time to commit.
    case commit
    /// A leader is isolated, and another one is elected.
    case replace
    case slowDisk
    /// A leader is replaced while its slow disk writes an entry, and so is its successor.
    case overtake
    /// An action of the original run is repeated on other nodes.
    indirect case again(Schedule.Action)

    /// The default kinds. One that is listed twice is tried twice as often.
    static let defaults: [ActionKind] = [
        .wait, .wait, .wait, .step, .campaign, .elect, .elect, .propose, .propose, .propose, .ask,
        .ask, .isolate, .split, .split, .heal, .crash, .restart, .reboot, .disturb, .compact,
        .lag, .interrupt, .depose, .commit, .commit, .replace, .slowDisk, .overtake,
    ]

    func actions(in world: Simulation, _ random: inout Random) -> [Schedule.Action] {
        let all = NodeSet(first: world.nodes.count)
        let down = NodeSet(world.nodes.lazy.filter { !$0.isUp }.map { $0.id })
        let leaders = NodeSet(world.nodes.lazy.filter { $0.isLiveLeader }.map { $0.id })
        func one(of nodes: NodeSet) -> NodeID { random.pick(Array(nodes.isEmpty ? all : nodes)) }
        let (any, leader) = (one(of: all), one(of: leaders))
        let other = one(of: all.subtracting(leaders).subtracting(down))
        let hop = max(.milliseconds(1), world.options.latency.high + world.options.disk.high)
        let write = KeyValueCommand(putting: world.requests.count + 1)
        let erase = KeyValueCommand([.delete(key: Array("x".utf8))])
        switch self {
        case .wait: return [.run(hop * random.pick([1, 1, 2, 2, 3, 4, 6, 10, 20, 40]))]
        case .step: return [.step(random.next(in: 1...6))]
        case .campaign: return [.input(.campaign(other))]
        case .elect: return [.input(.campaign(other)), .run(hop * random.pick([2, 2, 3, 4, 6]))]
        case .propose: return [.input(.propose(leader, payload: write.payload))]
        case .commit:
            let command = random.pick([write, write, erase])
            return [.input(.propose(leader, payload: command.payload)), .run(hop * 4)]
        case .replace:
            return [
                .input(.links(.isolate(leader))), .input(.campaign(other)),
                .run(hop * random.pick([2, 4])),
            ]
        case .ask: return [asking(write, &random)]
        case .isolate: return [.input(.links(.isolate(random.pick([any, leader]))))]
        case .split:
            return [.input(.links(.partition([[random.pick([any, leader]), one(of: all)]])))]
        case .heal: return [.input(.links(.healAll))]
        case .crash: return [.input(.crash(any, keep: random.next(below: 2)))]
        case .restart: return [.input(.restart(one(of: down)))]
        case .reboot:
            return [.input(.crash(any, keep: random.next(below: 2))), .input(.restart(any))]
        case .disturb:
            guard !world.network.isEmpty else { return [] }
            let order: MessageOrder = random.pick([
                .drop, .drop, .deliver, .duplicate, .delay(hop * 2), .delay(hop * 6),
            ])
            return Schedule.Action.actions(
                for: .message(random.pick(world.network.numbersInFlight), order), in: world)
        case .compact:
            let applied = world.nodes[leader.arrayIndex].peer.raft.log.applied
            return applied > 1 ? [.input(.compact(leader, to: applied - 1))] : []
        case .lag, .depose:
            let command = random.pick([write, write, erase])
            return episode(with: command, in: world, leader: leader, other: other, hop: hop)
        case .slowDisk: return [.slowing(any, to: hop * 10)]
        case .overtake:
            return overtaking(leader, by: other, with: write.payload, hop: hop, seed: random.next())
        case .interrupt: return world.interruption(&random)
        case .again(let action):
            return action.given(to: random.pick([any, leader, leader]), among: all, &random).map {
                [$0]
            } ?? []
        }
    }

    /// A client reads, writes, or does both.
    private func asking(_ write: KeyValueCommand, _ random: inout Random) -> Schedule.Action {
        let read = KeyValueCommand([.get(key: Array("x".utf8))])
        let command = random.pick([
            read, write, KeyValueCommand(read.operations + write.operations),
        ])
        return .input(.request(ClientID(random.next(in: 1...2)), command))
    }

    private func overtaking(
        _ leader: NodeID, by other: NodeID, with payload: [UInt8], hop: Duration, seed: UInt64
    ) -> [Schedule.Action] {
        [
            .slowing(leader, to: hop * 10), .input(.campaign(other)),
            .input(.propose(leader, payload: payload)), .run(hop * 4),
            .input(.links(.isolate(other))), .run(hop * 20), .improvise(.elect, seed: seed),
        ]
    }

    private func episode(
        with command: KeyValueCommand, in world: Simulation, leader: NodeID, other: NodeID,
        hop: Duration
    ) -> [Schedule.Action] {
        let proposal = Schedule.Action.input(.propose(leader, payload: command.payload))
        let last = world.nodes[leader.arrayIndex].peer.raft.log.entries.lastIndex
        let actions: [Schedule.Action] =
            self == .lag
            ? [
                .input(.links(.isolate(other))), proposal, proposal, .run(hop * 8),
                .input(.compact(leader, to: last + 1)),
            ]
            : [.input(.links(.isolate(leader))), proposal, .input(.campaign(other)), .run(hop * 6)]
        return actions + [.input(.links(.healAll))]
    }
}

extension Schedule.Action {
    fileprivate static func slowing(_ id: NodeID, to latency: Duration) -> Self {
        .input(.diskFaults(id, DiskFaults(latency: DurationRange(latency))))
    }

    /// This action with its first node replaced by `first`, and its other nodes by random ones.
    fileprivate func given(to first: NodeID, among all: NodeSet, _ random: inout Random) -> Self? {
        var names: [NodeID: NodeID] = [:]
        var free = all
        return renamed { old in
            if names[old] == nil, !free.isEmpty {
                let new = free == all ? first : random.pick(Array(free))
                free.remove(new)
                names[old] = new
            }
            return names[old]
        }
    }
}

extension Simulation {
    /// Actions that crash and restart a node during an upcoming write, preferably of a snapshot.
    fileprivate func interruption(_ random: inout Random) -> [Schedule.Action] {
        guard options.disk != .zero else { return [] }
        var (ahead, trace) = (self, [Event]())
        var writes: [(time: VirtualTime, node: NodeID, isSnapshot: Bool)] = []
        while ahead.steps < steps + 60, ahead.step(into: &trace) {
            for node in ahead.nodes
            where node.phaseStartedAt == ahead.now && node.peer.isWaitingForDisk {
                writes.append((ahead.now, node.id, node.peer.ready.snapshot != nil))
            }
        }
        if writes.contains(where: { $0.isSnapshot }) { writes.removeAll { !$0.isSnapshot } }
        guard !writes.isEmpty else { return [] }
        let (time, node, _) = random.pick(writes)
        return [
            .run(time - now), .input(.crash(node, keep: random.next(below: 2))),
            .input(.restart(node)),
        ]
    }
}
