import Narrators
import RaftSim
import TerminalUI

/// What is true of a cluster, looked up once for a picture. A `Scene` chooses what to show of it.
package struct ClusterOverview {
    @Shared package var world: Simulation
    private(set) var statuses: [NodeState]
    package private(set) var logs: [NodeLog]
    /// The messages in flight.
    package let flights: [Flight]
    /// The nodes that believe that they lead, the highest term first.
    package let leaders: [NodeID]
    package let currentLeader: NodeID?
    /// The sides of a partition; one group if there is none.
    package let groups: [NodeSet]
    /// The same, however many there are.
    let connectedGroups: [NodeSet]
    package let members: Configuration
    package let quorum: Quorum
    package let term: Term
    package let changes: StepChanges?
    /// The highest committed index. A leader may have crashed before it told anyone.
    package let committed: LogIndex
    let evidence: FindingEvidence?

    /// - Parameter changes: what the last step changed.
    package init(_ world: Simulation, since changes: StepChanges? = nil) {
        self.world = world
        let statuses = world.states
        self.statuses = statuses
        leaders = world.leaders.map { $0.id }
        currentLeader = world.currentLeader
        committed = world.committedIndex
        logs = zip(statuses, world.standings).map { NodeLog($0, world.nodes[$0.id.arrayIndex], $1) }
        flights = world.network.flights
        connectedGroups = world.connectedGroups
        groups = world.walled(connectedGroups)
        members = world.clusterConfiguration
        quorum = world.clusterQuorum
        term = statuses.compactMap { $0.term }.max() ?? 0
        self.changes = changes
        evidence = FindingEvidence(in: world)
    }

    /// Moves on to a later world in which only `nodes` have changed. The overview is then valid for
    /// the columns of their rows.
    /// - Returns: false if the change can affect other rows. The overview must then be made anew.
    package mutating func update(_ nodes: NodeSet, to world: Simulation) -> Bool {
        guard world.clusterConfiguration == members, world.currentLeader == currentLeader else {
            return false
        }
        _world = Shared(wrappedValue: world)
        for id in nodes {
            let (old, new) = (status(of: id), NodeState(world.nodes[id.arrayIndex]))
            let isSameLog =
                new.log?.lastDigest == old.log?.lastDigest && new.log?.base == old.log?.base
            guard new.role == old.role, new.role != .leader || isSameLog && new.term == old.term
            else { return false }
            statuses[id.arrayIndex] = new
            logs[id.arrayIndex] = NodeLog(new, world.nodes[id.arrayIndex], world.standing(of: id))
        }
        return true
    }

    /// Swaps its world for that of an older overview until the next `update`. While one holds the
    /// latest world, a step has to copy every node.
    package mutating func releaseWorld(for older: ClusterOverview) { _world = older._world }

    package func status(of node: NodeID) -> NodeState { statuses[node.arrayIndex] }

    package var standings: [LogStanding?] { logs.map { $0.standing } }

    package func standing(of node: NodeID) -> LogStanding? { logs[node.arrayIndex].standing }

    /// Whether "the leader" would be ambiguous, because a node other than the current one leads.
    var hasOtherLeader: Bool { leaders.contains { $0 != currentLeader } }

    /// The last entry that a node has compacted.
    package func compacted(at node: NodeID) -> Position {
        let log = logs[node.arrayIndex]
        return Position(index: log.compacted, term: log.term(at: log.compacted))
    }

    package func leader(ofTerm term: Term?) -> NodeID? {
        leaders.first { status(of: $0).term == term }
    }

    /// What a leader knows of a node's log: the leader of the node's own term if there is one,
    /// otherwise the current one. Nil for that leader itself, and if it is unknown.
    package func progress(of node: NodeID) -> (leader: NodeState, progress: FollowerIndexes)? {
        guard let id = leader(ofTerm: status(of: node).term) ?? currentLeader,
            id != node, !world.isBlocked(id), let progress = world.indexes(of: node, at: id)
        else { return nil }
        return (status(of: id), progress)
    }

    /// The same at the current leader, which is the one that repairs logs.
    func repairProgress(of node: NodeID) -> (leader: NodeState, progress: FollowerIndexes)? {
        guard let id = currentLeader, id != node, !world.isBlocked(id),
            let progress = world.indexes(of: node, at: id)
        else { return nil }
        return (status(of: id), progress)
    }

    /// Whether a node is up, and its matchIndex and nextIndex say more than the end of its log.
    package func isCatchingUp(_ node: NodeID) -> Bool {
        guard status(of: node).isUp, let (leader, known) = progress(of: node) else { return false }
        return known.match != leader.lastIndex || known.next != known.match + 1
            || logs[node.arrayIndex].last != known.match
    }

    /// The nodes on its own side of a partition that a node cannot send to.
    package func unreachable(from node: NodeID) -> NodeSet {
        let side = groups.first { $0.contains(node) } ?? []
        return side.intersection(world.network.peers(of: node) { outbound, _ in outbound.isCut })
    }

    /// The leader that a node can hear, other than itself.
    package func leader(near node: NodeID) -> NodeID? {
        let group = groups.first { $0.contains(node) } ?? []
        return leaders.first { $0 != node && group.contains($0) }
    }

    /// Whether an election timer on `node`'s side of a partition runs out in less than `time`.
    func timesOut(beside node: NodeID, within time: Duration) -> Bool {
        let group = groups.first { $0.contains(node) } ?? []
        return group.contains { node in
            world.timer(of: node).map { $0.kind == .election && $0.left < time } ?? false
        }
    }
}

extension Simulation {
    /// The most partition walls that are drawn. With more, each node's row shows its own cut links.
    private static let maxWalls = 3

    /// The groups of nodes between which no message can pass in either direction. All nodes form
    /// one group if there is no partition, or if it would need too many walls.
    package var partitionGroups: [NodeSet] { walled(connectedGroups) }

    fileprivate func walled(_ groups: [NodeSet]) -> [NodeSet] {
        groups.count - 1 <= Simulation.maxWalls ? groups : [NodeSet(first: nodes.count)]
    }
}
