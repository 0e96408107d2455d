import RaftSim
import RaftWorld

/// Faults in the layers around the Raft module: full disks, nodes that need snapshots, and
/// disrupted snapshot transfers.
extension FuzzRun {
    /// Fills a node's disk for a while.
    mutating func fillDisk() {
        let id = anyNode()
        apply(.diskFaults(id, DiskFaults(isFull: true)))
        advance(random.pick([20, 100, 400, 1_200]))
        if random.chance(partsPerMillion: 300_000) { apply(.crash(id, keep: nil)) }
        apply(.diskFaults(id, DiskFaults(isFull: false)))
    }

    /// Isolates a node until the leader has compacted entries that the node lacks.
    mutating func lagBehind() {
        guard let leader = world.leader, world.nodes.count > 2 else { return }
        let follower = another(than: leader)
        apply(.links(.isolate(follower)))
        for _ in 0..<random.next(in: 4...10) { propose(at: leader) }
        advance(random.pick([50, 150, 400]))
        guard let now = world.leader, let node = world.node(now) else {
            return apply(.links(.healAll))
        }
        apply(.compact(now, to: max(0, node.peer.raft.log.applied - 1)))
        for _ in 0..<random.next(in: 0...2) { propose(at: now) }
        apply(.links(.healAll))
        advance(random.pick([0, 5, 20, 60]))
    }

    /// Waits for a snapshot transfer, then disrupts it, its sender or its receiver.
    mutating func breakTransfer() {
        lagBehind()
        advance(atMost: 600) { $0.snapshotSenderIndex != nil }
        guard let index = world.snapshotSenderIndex,
            let transfer = world.nodes[index].peer.outgoing.first
        else { return }
        let sender = NodeID(index + 1)
        advance(random.pick([0, 0, 2, 6, 15]))
        let chunks = world.network.flights.filter { $0.isChunk }
        switch random.next(below: 8) {
        case 0: apply(.crash(sender, keep: nil))
        case 1: apply(.crash(transfer.to, keep: nil))
        case 2: apply(.links(.cut(LinkChoice(from: sender, to: transfer.to, isOneWay: false))))
        case 3: apply(.links(.cut(LinkChoice(from: transfer.to, to: sender, isOneWay: true))))
        case 4: if let chunk = chunks.first { apply(.message(chunk.number, .drop)) }
        case 5:
            if let chunk = chunks.last { apply(.message(chunk.number, .duplicate)) }
            if let chunk = chunks.first {
                apply(.message(chunk.number, .delay(.milliseconds(120))))
            }
        case 6: apply(.campaign(another(than: sender)))
        default: apply(.diskFaults(transfer.to, DiskFaults(isFull: true)))
        }
        advance(random.pick([3, 20, 80, 300]))
        apply(.diskFaults(transfer.to, DiskFaults(isFull: false)))
    }
}

extension Flight {
    /// Whether it carries a snapshot chunk.
    package var isChunk: Bool { if case .chunk = cargo { true } else { false } }
}

extension Simulation {
    /// The index of the first node that is sending a snapshot.
    fileprivate var snapshotSenderIndex: Int? {
        nodes.indices.first { !nodes[$0].peer.outgoing.isEmpty }
    }
}
