import RaftCore
import RaftStore

/// What is known about a node: from memory if it is up, from its disk if it is down, and from its
/// reports if it is observed. A nil field is unknown.
package struct NodeState: Sendable {
    package let id: NodeID
    package internal(set) var isUp: Bool
    /// Also nil while the node is down.
    package internal(set) var role: Role?
    package let term: Term?
    /// `NodeID.none` if it has not voted.
    package let vote: NodeID?
    /// The leader that it follows; `NodeID.none` if it knows of none.
    package let leader: NodeID?
    package let commit: LogIndex?
    package let applied: LogIndex?
    /// As much of the log as is known. If only its last entry is, that looks like a compacted log,
    /// and if nothing is, like an empty one.
    package let knownLog: EntryLog
    /// The last index that is on disk, and the last one that has been deleted from it.
    package let stable: LogIndex?
    package let deleted: LogIndex?
    /// The newest stored snapshot.
    package let snapshot: Position?
    package let configuration: Configuration
    package let known: KnownFields

    /// The term of its base is 0 if the term of the last compacted entry is unknown.
    package var log: EntryLog? { known.contains(.log) ? knownLog : nil }

    package var lastIndex: LogIndex? { known.contains(.last) ? knownLog.lastIndex : nil }

    /// The last entry, which is all that some log output mentions.
    package var last: Position? {
        let end: Position = knownLog.last
        let lacksTerm: Bool = end.index > 0 && end.term == 0
        return known.contains(.last) && !lacksTerm ? end : nil
    }

    /// Whether everything about it is known, including its commands, timers and disk.
    package var isSimulated: Bool { stable != nil }

    /// The term of an entry; nil if the node lacks the entry, or its term is unknown.
    package func term(at index: LogIndex) -> Term? {
        log?.term(at: index) ?? (last?.index == index ? last?.term : nil)
    }
}

extension NodeState {
    // Borrowed, not copied: a node is large, and this is called many times per frame.
    package init(_ node: borrowing Node) {
        guard let reported = node.reportedState else {
            self.init(inside: node, node.peer.raft, node.peer.disk)
            return
        }
        self = reported.wrappedValue
        isUp = node.isUp
        // A node that is down keeps the state that it last reported.
        if !node.isUp { role = nil }
    }

    private init(inside node: borrowing Node, _ raft: borrowing Raft, _ disk: borrowing Disk) {
        let hardState = node.isUp ? raft.hardState : disk.raft.durable.local.hardState
        let applied = node.isUp ? raft.log.applied : disk.keyValue.durable.apply.applied.index
        known = .all
        id = node.id
        isUp = node.isUp
        deleted = disk.raft.durable.entries.base.index
        role = node.isUp ? raft.role : nil
        term = hardState.term
        vote = hardState.vote
        leader = node.isUp ? raft.leader : NodeID.none
        knownLog = node.isUp ? raft.log.entries : disk.log
        stable = node.isUp ? raft.log.stable : knownLog.lastIndex
        self.applied = applied
        // As a restart would find it: the stored commit index may lag behind what it committed.
        commit = max(hardState.commit, knownLog.base.index, applied)
        configuration =
            node.isUp ? raft.configuration : disk.keyValue.durable.region.region.configuration
        snapshot = (node.isUp ? raft.storedSnapshot : disk.snapshot?.metadata)?.position ?? .zero
    }
}

/// The replies that a candidate or pre-candidate has received. Its own vote is among `granted`.
package struct ReceivedVotes: Hashable, Sendable {
    package var granted: NodeSet
    package var denied: NodeSet

    package init(granted: NodeSet, denied: NodeSet = []) {
        (self.granted, self.denied) = (granted, denied)
    }
}

/// A leader's matchIndex and nextIndex for one node.
package struct FollowerIndexes: Hashable, Sendable {
    package let match: LogIndex
    package let next: LogIndex
    /// Whether the leader sends it no entries until a snapshot has arrived.
    package fileprivate(set) var awaitsSnapshot = false

    package init(match: LogIndex, next: LogIndex) { (self.match, self.next) = (match, next) }
}

extension Node {
    /// Everything inside a simulated node: its Raft module, ready loop and disk. Nil for a node
    /// that is attached or read from a log, whose `peer` is blank.
    package var simulatedPeer: Peer? { reportedState == nil ? peer : nil }

    // These are read for every step of an export, where a copy of the peer would cost too much.

    /// Whether its timer is known to stand still while it waits for a write.
    package var isTimerHeld: Bool { peer.holdsTicks }

    /// Whether the node has no work under way that takes time.
    package var isAtRest: Bool { peer.isAtRest }
    /// The snapshots that it is known to be sending in chunks.
    package var outgoingSnapshots: [OutgoingSnapshot] { isUp ? peer.outgoing : [] }
    /// How far its ready loop has applied and compacted, if Raft hears of that in the next step.
    package var pendingAdvance: (applied: LogIndex, compacted: LogIndex)? {
        let hasLoaded: Bool =
            peer.phase == .persist && peer.installsWithData && peer.ready.snapshot != nil
        guard isUp, peer.phase == .advance || hasLoaded else { return nil }
        return (peer.machine.position.index, peer.disk.keyValue.durable.apply.truncated.index)
    }
}

extension Simulation {
    package var states: [NodeState] { nodes.map(NodeState.init) }

    /// - Returns: nil unless every node reports these fields.
    package func states(knowing fields: KnownFields) -> [NodeState]? {
        nodes.allSatisfy { $0.known.contains(fields) } ? states : nil
    }

    /// - Precondition: The node exists.
    package func state(of id: NodeID) -> NodeState { NodeState(nodes[id.arrayIndex]) }

    /// The replies in a node's current or victorious election; nil if they are unknown.
    package func votes(for id: NodeID) -> ReceivedVotes? {
        campaigns.latest(of: id).flatMap { $0.isComplete ? $0.votes : nil }
    }

    /// What a leader has recorded about a node's log; nil if that is unknown.
    package func indexes(of id: NodeID, at leader: NodeID) -> FollowerIndexes? {
        guard !isObserved else {
            // An adapter reports no meaningful numbers for the leader itself.
            let all = id == leader ? nil : observation?.indexes[leader.arrayIndex]
            return all?.dropFirst(id.arrayIndex).first
        }
        return nodes[leader.arrayIndex].peer.raft.progress(of: id).map { progress in
            var indexes = FollowerIndexes(match: progress.match, next: progress.next)
            indexes.awaitsSnapshot = progress.state == .snapshot
            return indexes
        }
    }

    /// The fields that some node of an observed cluster reports at some step of this branch.
    package var reportedFields: KnownFields { observation?.log.reported ?? .all }
}
