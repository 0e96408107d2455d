import RaftCore
import RaftStore

/// What the safety checker last saw of one node. It is only a few integers, so comparing it is
/// cheap, and most checks need nothing more.
struct CheckedNodeState: Equatable, Sendable {
    var isUp: Bool
    var starts: Int
    var role: Role
    var vote: NodeID
    var term: Term
    var last: Position
    /// The digest of the whole log; two logs with equal digests are equal.
    var digest: UInt64
    var commit: LogIndex
    var applied: LogIndex
    /// The position up to which the state machine in memory has applied the log.
    var machine: Position
    /// How many membership changes it knows of.
    var members: Int
    var disk: DurableNodeState

    /// Reads field by field, because copying a node out of the array would cost more than the rest.
    /// If the array were not borrowed, the last read would consume it and copy that node.
    init(_ server: Int, of nodes: borrowing [Node]) {
        isUp = nodes[server].isUp
        starts = nodes[server].starts
        role = nodes[server].peer.raft.role
        vote = nodes[server].peer.raft.vote
        term = nodes[server].peer.raft.term
        last = nodes[server].peer.raft.log.entries.last
        digest = nodes[server].peer.raft.log.entries.lastDigest
        commit = nodes[server].peer.raft.settledCommit
        applied = nodes[server].peer.raft.log.applied
        machine = nodes[server].peer.machine.position
        members = nodes[server].peer.raft.configuration.version
        disk = DurableNodeState(server, of: nodes)
    }

    var isLeading: Bool { isUp && role == .leader }
}

/// What a node would know after a crash.
struct DurableNodeState: Equatable, Sendable {
    var vote: NodeID
    var term: Term
    var last: Position
    var digest: UInt64
    /// The log begins after `truncated`; the entries still on disk begin after `deleted`.
    var truncated: LogIndex
    var deleted: LogIndex
    /// How far the log is applied to the key-value state, with the digest of the log there.
    var applied: Position
    var appliedDigest: UInt64
    /// The digest of the key-value state; 0 while a snapshot is being loaded.
    var data: UInt64

    init(_ server: Int, of nodes: borrowing [Node]) {
        vote = nodes[server].peer.disk.raft.durable.local.hardState.vote
        term = nodes[server].peer.disk.raft.durable.local.hardState.term
        last = nodes[server].peer.disk.raft.durable.entries.last
        digest = nodes[server].peer.disk.raft.durable.entries.lastDigest
        deleted = nodes[server].peer.disk.raft.durable.entries.base.index
        truncated = nodes[server].peer.disk.keyValue.durable.apply.truncated.index
        applied = nodes[server].peer.disk.keyValue.durable.apply.applied
        appliedDigest = nodes[server].peer.disk.keyValue.durable.apply.digest
        let status = nodes[server].peer.disk.keyValue.durable.region.status
        let pairs = nodes[server].peer.disk.keyValue.durable.data.pairSum
        let writes = nodes[server].peer.disk.keyValue.durable.data.revision
        let clients = nodes[server].peer.disk.keyValue.durable.data.sessions.digest
        data =
            status == .normal
            ? KeyValueMap.digest(pairs: pairs, writes: writes, clients: clients) : 0
    }
}
