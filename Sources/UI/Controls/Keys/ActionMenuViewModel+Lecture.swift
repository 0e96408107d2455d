import Localization
import Narrators
import RaftSim

/// The items for a lecture on Raft in production. Each runs ordinary script commands.
extension ActionMenuViewModel {
    package static let lectureKeys = "rswoRLS"

    /// Bytes per second: slow enough for a class to watch a snapshot's chunks arrive one by one.
    private static let slowBandwidth: ByteCount = 60_000
    /// The same for small chunks.
    private static let slowestBandwidth: ByteCount = 10_000

    /// A read, a slow link, a wiped disk.
    func lectureItems(_ node: NodeID, _ down: String?) -> [MenuItem] {
        let reference = NodeReference.node(node)
        let wiping: [Command] =
            (down == nil ? [.crash(reference, keep: 0)] : [])
            + [.wipe(reference), .restart(reference)]
        let isSlow = others(than: node).contains {
            world.network[$0, node].faults.bandwidth ?? 0 > 0
        }
        let title = say(
            world.options.reads == .lease ? "screen.readWithLease" : "screen.readAt",
            "node" => node, "key" => newestKey)
        let speed = say(isSlow ? "screen.fastLink" : "screen.slowLink", "node" => node)
        return [
            item("r", title, .command(read(at: node)), down),
            item("s", speed, .commands(limitLinks(to: node, isSlow ? 0 : Self.slowBandwidth))),
            item("w", say("screen.emptyDisk", "node" => node), .commands(wiping)),
        ]
    }

    /// The items that set up a whole situation. Those about the leader ignore the selection.
    func demonstrations(at node: NodeID) -> [MenuItem] {
        guard let leader = world.leader else { return [] }
        var items: [MenuItem] = []
        if !world.options.stepdown, world.configuration.voters.contains(leader) {
            let removal = Command.change(.node(leader), ConfigurationChange([.removal(leader)]))
            let commands = [.set([OptionSetting(named: "stepdown", .flag(true))]), removal]
            items.append(
                item("o", say("screen.removeLeader", "node" => leader), .commands(commands)))
        }
        let title = say("screen.readIsolated", "node" => leader, "key" => newestKey)
        // At one instant, the headline would report the isolation instead of the read.
        let commands = [.isolate(.node(leader)), .run(.milliseconds(1)), read(at: leader)]
        items.append(item("R", title, .commands(commands)))
        items.append(leaseItem(leader))
        return items + (node == leader ? [] : [slowSnapshotItem(node, from: leader)])
    }

    /// First stops the clock of a leader that holds a lease, and then lets that leader answer.
    private func leaseItem(_ leader: NodeID) -> MenuItem {
        let frozen = world.nodes.first { $0.isFrozen && NodeState($0).role == .leader }?.id
        if let frozen, world.options.reads == .lease {
            let title = say("screen.readOnLease", "node" => frozen, "key" => newestKey)
            return item("L", title, .commands([.thaw(.node(frozen)), read(at: frozen)]))
        }
        let lease = Command.set([
            OptionSetting(named: "checkquorum", .flag(true)),
            OptionSetting(named: "reads", .reads(.lease)),
        ])
        let commands = [lease, .isolate(.node(leader)), .freeze(.node(leader))]
        // A leader serves no read before it has committed an entry of its term.
        let state = world.state(of: leader)
        let canRead = state.commit.flatMap(state.term(at:)) == state.term
        return item(
            "L", say("screen.freezeOnLease", "node" => leader), .commands(commands),
            canRead ? nil : say("screen.noLeaseYet", "propose" => l10n.key(.propose)))
    }

    /// Compacts the entries that a node lacks, and brings it back over slow links.
    private func slowSnapshotItem(_ node: NodeID, from leader: NodeID) -> MenuItem {
        // Each value of a batch fills a chunk. Heartbeats queue behind the chunks in flight, so
        // larger ones would let the follower time out.
        let chunk: Int = state.batchValueSize
        let isSmall: Bool = chunk < Options.ofTerminalSession.chunk
        var commands = [Command.set([OptionSetting(named: "chunk", .size(ByteCount(chunk)))])]
        commands += limitLinks(to: node, isSmall ? Self.slowestBandwidth : Self.slowBandwidth)
        // Every log is compacted, because the returning node may cause an election.
        for id in others(than: node) where world.nodes[id.arrayIndex].isRunning {
            let state = world.state(of: id)
            guard let applied = state.applied, let log = state.log else { continue }
            if world.options.machine == .volatile, state.snapshot?.index ?? 0 < applied {
                commands.append(.snapshot(.node(id)))
            }
            if log.base.index < applied - 1 {
                commands.append(.compact(.node(id), applied - 1))
            }
        }
        if world.isIsolated(node) { commands.append(.rejoin(.node(node))) }
        if world.node(node)?.isUp == false { commands.append(.restart(.node(node))) }
        let isBehind =
            (world.state(of: node).lastIndex ?? 0) < (world.state(of: leader).applied ?? 0) - 1
        let keys = (l10n.key(.fault), l10n.key(.proposeTen))
        return item(
            "S", say("screen.slowSnapshot", "node" => node), .commands(commands),
            isBehind ? nil : say("screen.notBehind", "crash" => keys.0, "propose" => keys.1))
    }

    /// Limits the links from all nodes: after the next election, another node is the sender.
    private func limitLinks(to node: NodeID, _ bandwidth: ByteCount) -> [Command] {
        var faults = LinkFaults()
        faults.bandwidth = bandwidth
        return others(than: node).map {
            .link(LinkReference(from: .node($0), to: .node(node), isOneWay: true), faults)
        }
    }

    private func others(than node: NodeID) -> [NodeID] {
        world.nodes.map { $0.id }.filter { $0 != node }
    }

    private func read(at node: NodeID) -> Command { .read(.node(node), Array(newestKey.utf8)) }

    /// The key of the most recent put request, or `x` if there was none.
    private var newestKey: String {
        let puts = world.requests.records.reversed().lazy.compactMap { record in
            KeyValueCommand(payload: record.payload)?.operations.lazy.compactMap { operation in
                if case .put(let key, _) = operation { key } else { nil }
            }.last
        }
        return puts.first.map { String(decoding: $0, as: UTF8.self) } ?? "x"
    }
}
