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

    @inline(never)
    init(_ raft: borrowing Raft) {
        role = raft.role
        leader = raft.leader
        vote = raft.vote
        term = raft.term
        compacted = raft.log.entries.base.index
        last = raft.log.entries.last
        stable = raft.log.stable
        commit = raft.log.committed
        applied = raft.log.applied
    }
}

extension Simulation {
    /// Marks the last event if the node's outline has changed since its previous move.
    @inline(never)
    mutating func noteOutline(of server: Int, in trace: inout [Event]) {
        let outline = NodeOutline(nodes[server].peer.raft)
        while stages.outlines.count <= server { stages.outlines.append(nil) }
        guard stages.outlines[server] != outline else { return }
        stages.outlines[server] = outline
        guard recordsEvents, !trace.isEmpty, trace[trace.endIndex - 1].step == steps else { return }
        trace[trace.endIndex - 1].endsChange = true
    }
}
