import RaftCore
import RaftStore

/// Checks the invariants after every step, against records that it keeps itself.
///
/// A step touches one node; the checker reads a few integers from it and stops if none of them
/// changed. Logs are compared by their chained digests, never entry by entry. The checker is part
/// of the world and is copied with it, so whatever grows in it is chunked and shared.
///
/// - Invariant: `ledger` only grows, and holds every entry that a checked node has committed. Every
///   record that is kept by node has one element for each node of the world.
/// - Complexity: For *n* nodes, checking an unchanged follower is O(1), and an unchanged leader
///   O(*n*), or O(*n* log *n*) with CheckQuorum. Each entry is recorded once when it is first seen,
///   and applied to `reference` once when it is committed. A new commit or a change to a durable
///   log costs O(*n*²) at worst, to find the nodes that could be elected.
public struct SafetyChecker: Sendable {
    /// The state of each node at its last check.
    var states: [CheckedNodeState] = []
    /// The term and vote that each node has sent or persisted, which it must never take back.
    var promises: [Promise]
    /// By leader and peer: the highest match index that the leader has had in its term.
    var matches: [LogIndex]
    /// The longest log known to be both committed and on disk, by node.
    var held: [LogIndex]
    @Shared var leaders = LeadersByTerm()
    @Shared var ledger: CommitLedger
    var membership: ConfigurationLedger
    @Shared var seen: FirstSeenLogs
    /// The state that the committed log produces.
    @Shared var reference: ReferenceState
    /// The clients that have written each key, or tried to.
    @Shared var writers = KeyWriters()
    /// Checks that the responses to clients are linearizable.
    @Shared var linearizability = Linearizability()
    /// The highest index whose request was acknowledged to a client.
    var acknowledged: LogIndex
    /// Violated invariants that no longer stop the simulation, because the user chose to continue.
    var overruled: [Invariant] = []
    /// The engine version, which decides which invariants are checked.
    let engine: Engine
    /// The first epoch whose messages each node accepts. If a peer was destroyed there, its
    /// replacement grants no vote to a candidate that addresses the old one.
    var firstEpochs: [Int]
    /// The persisted votes sent to each node since it last started an election.
    var durableVotes: [DurableVotes]
    /// By leader: the peers whose disks were replaced since it began to lead them.
    var replacedDisks: [NodeSet]
    @Shared var contacts: LeaderContacts
    /// By leader and peer: the appends in flight, which may exceed a window that was just reduced.
    var windows: [[Int]]
    var probes: [[OutstandingProbe]]

    /// Every vote that each node has cast, oldest first.
    var votes: [[Promise]]
    /// Members whose disk was replaced: the others may still count on their votes.
    var wipedMembers = NodeSet()

    /// The highest term that a node has sent or persisted, and its vote in that term.
    struct Promise: Sendable {
        var term: Term = 0
        var vote = NodeID.none
    }

    init(_ setup: ClusterSetup) {
        let count = setup.nodeCount
        let start = setup.options.start
        promises = Array(repeating: Promise(), count: count)
        votes = Array(repeating: [], count: count)
        matches = Array(repeating: 0, count: count * count)
        held = Array(repeating: start.index, count: count)
        ledger = CommitLedger(start: start)
        membership = ConfigurationLedger(setup.configuration)
        seen = FirstSeenLogs(start: start.index)
        reference = ReferenceState(region: setup.options.region, memory: setup.options.remember)
        acknowledged = start.index
        engine = setup.engine
        firstEpochs = Array(repeating: 0, count: count)
        durableVotes = Array(repeating: DurableVotes(), count: count)
        replacedDisks = Array(repeating: NodeSet(), count: count)
        contacts = LeaderContacts(nodeCount: count)
        windows = Array(repeating: Array(repeating: 0, count: count), count: count)
        probes = Array(
            repeating: Array(repeating: OutstandingProbe(), count: count), count: count)
    }

    /// Whether this engine checks an invariant.
    func checks(at invariant: Invariant) -> Bool { engine.checks(invariant) }

    /// Accepts the initial state of the nodes unchecked.
    mutating func begin(with nodes: [Node]) {
        states = nodes.indices.map { CheckedNodeState($0, of: nodes) }
    }

    /// Checks the node that the last step touched.
    mutating func check(_ server: Int, in nodes: [Node]) -> Violation? {
        let new = CheckedNodeState(server, of: nodes)
        if new == states[server] {
            guard new.isLeading else { return nil }
            return checkMatches(server, in: nodes) ?? checkLeading(server, in: nodes)
        }
        let old = states[server]
        states[server] = new
        let ledgerEnd = ledger.lastIndex
        if new.disk != old.disk, let found = checkPromises(server, new.disk, from: old.disk) {
            return found
        }
        if new.isUp, let found = checkMemory(server, from: old, in: nodes) { return found }
        if new.disk != old.disk {
            if let found = checkDisk(server, from: old, in: nodes) { return found }
            if let found = checkStores(server, from: old.disk, in: nodes) { return found }
        }
        if new.machine != old.machine, let found = checkMachine(server, in: nodes) { return found }
        if ledger.lastIndex > ledgerEnd, let found = checkLeadersHold(in: nodes) { return found }
        let didLogChange = new.disk.last != old.disk.last || new.disk.digest != old.disk.digest
        return ledger.lastIndex > ledgerEnd || didLogChange ? checkElectable(in: nodes) : nil
    }

    /// Checks the in-memory state of a running node.
    private mutating func checkMemory(
        _ server: Int, from old: CheckedNodeState, in nodes: [Node]
    ) -> Violation? {
        let new = states[server]
        let isRestart = new.starts != old.starts
        if let found = checkMonotonic(server, from: old, isRestart: isRestart) {
            return found
        }
        let isNewLeader =
            new.role == .leader && (old.role != .leader || old.term != new.term || isRestart)
        if isNewLeader {
            for peer in nodes.indices { matches[server * nodes.count + peer] = 0 }
            beginLeading(server)
            if let found = checkOneLeader(server)
                ?? checkVoterLeads(server, from: old, in: nodes)
                ?? checkElected(server, from: old, in: nodes)
            {
                return found
            }
        }
        if isRestart || new.last != old.last || new.digest != old.digest {
            if let found = checkLog(server, from: old, isRestart: isRestart, in: nodes) {
                return found
            }
        }
        if isRestart || new.commit != old.commit {
            if let found = checkCommit(server, in: nodes) { return found }
        }
        if new.members != old.members {
            if let found = checkMembers(server, from: old, in: nodes) { return found }
        } else if new.last.index > old.last.index, engine.checksMembersOfSnapshot,
            nodes[server].peer.raft.log.entries.base.index > old.last.index,
            let found = compareMembers(server, in: nodes)
        {
            return found
        }
        guard new.role == .leader else { return nil }
        if new.last.index > old.last.index,
            let found = checkOneChange(server, from: old, in: nodes)
        {
            return found
        }
        if isNewLeader, let found = checkComplete(server, in: nodes) { return found }
        if new.commit > old.commit, let found = checkHolders(server, from: old, in: nodes) {
            return found
        }
        return checkMatches(server, in: nodes) ?? checkLeading(server, in: nodes)
    }

    /// Checks I3 and I4: terms and indexes never decrease, and applied ≤ commit ≤ last.
    func checkMonotonic(
        _ server: Int, from old: CheckedNodeState, isRestart: Bool
    ) -> Violation? {
        let new = states[server]
        // A crash may lower the commit or applied index, but never a term that others have seen.
        let term = isRestart ? promises[server].term : old.term
        if new.term < term {
            let breach: Breach =
                isRestart
                ? .term(.forgotten(now: new.term))
                : .term(.wentBack(from: term, to: new.term, isOnDisk: false))
            return violation(.monotonic, server, Position(index: 0, term: term), breach)
        }
        if !isRestart {
            if new.commit < old.commit {
                return violation(
                    .monotonic, server, ledger.position(at: old.commit),
                    .index(.commitWentBack(to: new.commit)))
            }
            if new.applied < old.applied {
                return violation(
                    .monotonic, server, ledger.position(at: old.applied),
                    .index(.appliedWentBack(to: new.applied)))
            }
        }
        guard new.applied <= new.commit, new.commit <= new.last.index else {
            return violation(
                .ordered, server, Position(index: new.commit, term: new.term),
                new.applied > new.commit
                    ? .index(.appliedBeyondCommit(applied: new.applied))
                    : .index(.commitBeyondLog(last: new.last.index)))
        }
        return nil
    }

    /// Creates a violation; nil if the user overruled the invariant or this engine ignores it.
    func violation(
        _ invariant: Invariant, _ server: Int, _ position: Position, _ breach: Breach,
        other: NodeID = .none
    ) -> Violation? {
        guard !overruled.contains(invariant), checks(at: invariant) else { return nil }
        return Violation(
            invariant: invariant, node: NodeID(server + 1), other: other, position: position,
            breach: breach)
    }
}
