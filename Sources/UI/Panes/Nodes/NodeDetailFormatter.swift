import Localization
import Narrators
import RaftSim
import Scenes
import SideViews

/// Formats the details that a node's page adds to its row; `NodeField` lists all the fields.
package struct NodeDetailFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// Lists a node's unlogged fields, for the end of its row; nil if all are known.
    func unloggedFields(_ status: NodeState) -> String? {
        let fields: [(isKnown: Bool, name: String)] = [
            (status.role != nil || !status.isUp, say("seen.role")),
            (status.term != nil, say("nodes.term")), (status.vote != nil, say("nodes.vote")),
            (status.log != nil, say("seen.log")), (status.commit != nil, say("nodes.commit")),
            (status.applied != nil, say("nodes.applied")),
        ]
        let missing = fields.filter { !$0.isKnown }.map { $0.name }
        guard !missing.isEmpty else { return nil }
        guard missing.count < fields.count - (status.isUp ? 0 : 1) else { return l10n.unknown }
        let list = missing.joined(separator: ", ")
        return say(l10n.source.phrases.unknownFields, "fields" => list)
    }

    /// - Parameters:
    ///   - fields: the fields to show; empty ones are left out.
    ///   - isCompact: whether to join the lines of a field.
    package func page(
        of facts: NodeFacts, telling fields: [NodeField] = NodeField.pageFields,
        isCompact: Bool = false
    ) -> TextPage {
        TextPage(
            title: say("nodePage.title", "node" => facts.status.id),
            lines: fields.flatMap { field -> [String] in
                let (title, lines) = (field.label(l10n), facts.details(of: field))
                guard lines.count > 1 else { return lines.map { "\(title): \($0)" } }
                return isCompact
                    ? ["\(title): \(lines.joined(separator: "; "))"] : ["\(title):"] + lines
            })
    }

    // MARK: Its log

    /// Notes on a log: entries not yet on disk, compaction, and differences from the leader's log.
    package func log(of status: NodeState, in world: Simulation) -> [String] {
        guard let standing = world.standing(of: status.id) else { return [] }
        // After a crash during an installation, the disk may still have the log that was replaced.
        let snapshot: SnapshotAttempt? =
            status.isUp ? nil : world.incomingSnapshots[status.id]?.attempt
        if [.halfInstalled, .installed].contains(snapshot?.stage) { return [] }
        var lines: [String] = []
        if let unwritten = standing.unwritten {
            let entries = l10n.entries(unwritten)
            lines.append(say("nodePage.notOnDisk", "entries" => entries))
        }
        let compacted: LogIndex = NodeLog(status, world.nodes[status.id.arrayIndex], standing)
            .compacted
        if compacted > 0 { lines.append(say("nodePage.truncated", "index" => compacted)) }
        if world.hasUndeletedEntries(at: status.id) { lines.append(say("nodePage.undeleted")) }
        if !world.needingSnapshot(among: [status.id]).isEmpty {
            lines.append(say("nodePage.needsSnapshot"))
        }
        return lines
            + [standing.conflict.map(conflict), standing.missing.map(gap)].compactMap { $0 }
    }

    package func data(of id: NodeID, in world: Simulation) -> [String] {
        guard let map = world.data(of: id)?.map, !map.isEmpty else { return [] }
        return [DataFormatter(l10n, naming: world.tellingKeys).list(map)]
    }

    private func conflict(_ difference: LogStanding.Difference) -> String {
        let entries = l10n.entries(difference.entries)
        return switch difference.reference {
        case .leader(let leader):
            say("nodePage.conflictsWithLeader", "entries" => entries, "leader" => leader)
        case .committed: say("nodePage.conflictsWithCommitted", "entries" => entries)
        }
    }

    private func gap(_ difference: LogStanding.Difference) -> String {
        let entries = l10n.entries(difference.entries)
        return switch difference.reference {
        case .leader(let leader): say("nodePage.lacks", "entries" => entries, "leader" => leader)
        case .committed: say("nodePage.lacksCommitted", "entries" => entries)
        }
    }

    // MARK: What a leader knows

    /// A leader's nextIndex[] and matchIndex[], or the elements that it keeps for another node.
    func leaderState(of node: Node, in cluster: ClusterOverview) -> String {
        let status = cluster.status(of: node.id)
        let unknown = say("nodePage.indexesUnknown", "unknown" => l10n.unknown)
        guard status.role == .leader else {
            guard let (leader, known) = cluster.progress(of: node.id) else {
                let isHidden =
                    switch cluster.world.source {
                    case .simulated: false
                    case .attached: !cluster.leaders.isEmpty
                    case .log: true
                    }
                return isHidden ? unknown : say("nodePage.noIndexes")
            }
            return say(
                "nodePage.indexesAtLeader",
                "leader" => leader.id, "peer" => node.id, "match" => known.match,
                "next" => known.next)
        }
        let others = status.configuration.members.filter { $0 != node.id }
        let peers = others.compactMap { id in
            cluster.world.indexes(of: id, at: node.id).map { (id: id, progress: $0) }
        }
        if peers.isEmpty, !others.isEmpty { return unknown }
        // Peers with the same value are listed together, which keeps a large cluster short.
        func array(_ value: (FollowerIndexes) -> LogIndex) -> String {
            let groups = Set(peers.map { value($0.progress) }).sorted(by: >).map { index in
                let nodes = peers.filter { value($0.progress) == index }.map { $0.id }
                let isAll = nodes.count == peers.count && nodes.count > 2
                return "\(index) (\(isAll ? say("nodePage.allPeers") : l10n.list(NodeSet(nodes))))"
            }
            return groups.isEmpty ? say("linear.none") : groups.joined(separator: ", ")
        }
        return say("nodePage.indexes", "next" => array { $0.next }, "match" => array { $0.match })
    }

    private func peers(of leader: Node) -> [(id: NodeID, progress: Progress)] {
        guard let raft = leader.simulatedPeer?.raft else { return [] }
        return raft.configuration.members.filter { $0 != leader.id }.compactMap { id in
            raft.progress(of: id).map { (id, $0) }
        }
    }

    /// Why replication is paused: to any peer if `node` is a leader, otherwise to `node`.
    package func replication(of node: Node, in world: Simulation) -> [String] {
        let isLeader = world.leadership(of: node.id) != nil
        let outgoing: [SnapshotProgress] = world.snapshotAttempts.filter {
            $0.attempt.sender == node.id && world.isBusy(with: $0.attempt)
        }
        let incoming: [SnapshotProgress] = world.incomingSnapshots[node.id].map { [$0] } ?? []
        var lines: [String] = (incoming + outgoing).flatMap { snapshot -> [String] in
            let format = SnapshotFormatter(snapshot, l10n)
            return [format.status, format.obstacle].compactMap { $0 }
        }
        guard let leader = isLeader ? node : world.currentLeader.flatMap(world.node) else {
            return lines
        }
        let peers = peers(of: leader).filter { isLeader || $0.id == node.id }
        let paused = peers.filter { $0.progress.state != .snapshot && $0.progress.isFlowPaused }
        if !paused.isEmpty {
            let nodes = l10n.names(paused.map { $0.id })
            lines.append(say("nodePage.awaitsReply", "leader" => leader.id, "nodes" => nodes))
        }
        return lines
    }

    // MARK: Current activity

    func work(of node: Node, in world: Simulation) -> [String] {
        guard node.isUp, let loop = LoopViewModel(node, in: world, l10n) else { return [] }
        let (peer, isIdle) = (loop.peer, loop.isIdle)
        let forms = [loop.blocker, isIdle ? nil : loop.doing, isIdle ? nil : loop.waiting]
        var lines = forms.compactMap { $0?.first }.filter { !$0.isEmpty }
        if !peer.queue.isEmpty {
            lines.append(say("nodePage.queue", count: peer.queue.count))
        }
        return lines
    }

    package func links(of id: NodeID, in world: Simulation) -> [String] {
        let network = world.network
        let others = network.peers(of: id) { $0.isCut || $1.isCut || $0.faults != LinkFaults() }
        func isCut(_ from: NodeID, _ to: NodeID) -> Bool { network[from, to].isCut }
        let apart = others.filter { isCut(id, $0) && isCut($0, id) }
        var lines: [String] = []
        if !apart.isEmpty {
            lines.append(
                apart.count == world.nodes.count - 1
                    ? say("nodePage.cutFromAll")
                    : say("nodePage.cut", "nodes" => l10n.names(apart)))
        }
        for other in others where isCut(id, other) != isCut(other, id) {
            lines.append(
                say(isCut(id, other) ? "nodePage.cutTo" : "nodePage.cutFrom", "other" => other))
        }
        for other in others where network[id, other].faults != LinkFaults() {
            let faults = network[id, other].faults
            lines.append(say("nodePage.faults", "other" => other, "faults" => faults))
        }
        return lines
    }

    /// A node's messages in flight other than heartbeats, in full words.
    package func messages(of node: NodeID, in flights: [Flight]) -> [String] {
        flights.filter { $0.ends.peer == node && (!$0.isHeartbeat || $0.isHeld) }.map { flight in
            let text = MessageFormatter(l10n).contents(flight)
            return say(
                flight.isOutbound ? "rows.messageFrom" : "rows.messageTo",
                "number" => flight.number, "node" => flight.ends.hub,
                "message" => flight.isHeld ? say("wire.held", "message" => text) : text)
        }
    }
}
