import RaftCore
import RaftStore

/// The state of a node that stays the same while a cluster is idle. Comparing it finds the changes
/// that have no event of their own, such as a follower learning who leads.
struct NodeOutline: Equatable, Sendable {
    private let role: Role
    private let leader: NodeID
    private let vote: NodeID
    private let term: Term
    private let compacted: LogIndex
    private let last: Position
    private let stable: LogIndex
    private let commit: LogIndex
    private let applied: LogIndex

    /// The fields are read one by one, because passing the Raft module would copy it.
    @inline(__always)
    init(of server: Int, in nodes: [Node]) {
        role = nodes[server].peer.raft.role
        leader = nodes[server].peer.raft.leader
        vote = nodes[server].peer.raft.vote
        term = nodes[server].peer.raft.term
        compacted = nodes[server].peer.raft.log.entries.base.index
        last = nodes[server].peer.raft.log.entries.last
        stable = nodes[server].peer.raft.log.stable
        commit = nodes[server].peer.raft.log.committed
        applied = nodes[server].peer.raft.log.applied
    }
}

extension Simulation {
    /// Marks the last event if the node's outline has changed since its previous move.
    @inline(never)
    mutating func noteOutline(of server: Int, in trace: inout [Event]) {
        let outline = NodeOutline(of: server, in: nodes)
        if server < stages.outlines.count, let old = stages.outlines[server], old == outline {
            return
        }
        while stages.outlines.count <= server { stages.outlines.append(nil) }
        stages.outlines[server] = outline
        guard recordsEvents, !trace.isEmpty, trace[trace.endIndex - 1].step == steps else { return }
        trace[trace.endIndex - 1].endsChange = true
    }
}
