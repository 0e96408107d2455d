import RaftCore
import RaftStore

/// The membership information attached to a message when removed peers are destroyed.
public struct EpochStamp: Hashable, Sendable {
    /// How many membership changes the sender knows of.
    public let epoch: Int
    /// The peer numbers of sender and receiver, as the sender knows them; 0 if unknown.
    let sender: Int
    let receiver: Int
    /// Whether the message tells the receiver that it has been removed.
    public var tellsRemoval = false
}

/// Destroying removed peers: which peers are notified of their removal, and which messages are
/// still accepted. The cases follow TinyKV's `checkMessage`.
extension Simulation {
    /// Whether removed peers are destroyed. This requires a durable state machine.
    var destroysPeers: Bool { options.destroy && setup.options.machine == .durable }

    /// The epoch stamp for an outgoing message; nil unless removed peers are destroyed.
    @inline(__always)
    func stamp(for message: borrowing Message) -> EpochStamp? {
        guard destroysPeers else { return nil }
        let local = nodes[message.from.arrayIndex].peer.region
        let epoch = local.region.epoch.conf
        // A response goes to whichever peer asked, so it names no receiver. A peer knows at least
        // the epoch in which it joined, even if it has yet to apply the earlier changes.
        return EpochStamp(
            epoch: max(epoch, local.peer), sender: local.peer,
            receiver: message.kind.isResponse ? 0 : peerNumbers.number(of: message.to, in: epoch))
    }

    /// Records the configurations that a node has applied, and destroys its peer if it was removed.
    mutating func settleMembership(of server: Int, into trace: inout [Event]) {
        for configuration in nodes[server].peer.adopted { peerNumbers.record(configuration) }
        guard nodes[server].peer.isRemoved, nodes[server].peer.isAtRest else { return }
        let epoch = nodes[server].peer.region.region.epoch.conf
        destroyPeer(at: server, in: epoch, into: &trace)
    }

    /// Destroys the peer of a node that is no longer a member.
    /// - Parameters:
    ///   - teller: the node that reported the removal; `.none` if the peer applied it itself.
    ///   - epoch: the epoch in which the peer is known to be removed.
    mutating func destroyPeer(
        at server: Int, toldBy teller: NodeID = .none, in epoch: Int, into trace: inout [Event]
    ) {
        record(
            .cluster(.destroyed(teller: teller)), at: nodes[server].id,
            because: teller == .none ? nodes[server].peer.raft.causes.members : nil, into: &trace)
        // On an instant disk its last entries may be committed and applied in this very step.
        if checker.checksLiveness { check(server, into: &trace) }
        let joined = nodes[server].peer.region.peer
        if violation == nil, !peerNumbers.isRemoved(nodes[server].id, joinedWith: joined) {
            stop(
                checker.violation(
                    .leavingHasReason, server, nodes[server].peer.raft.log.entries.last,
                    .members(.destroyedAsMember), other: teller), into: &trace)
        }
        rejectPending(server, into: &trace)
        replacePeer(at: server, by: nodes[server].peer.disk, heardFrom: epoch + 1)
    }

    /// Finishes destroying a peer that crashed after writing its tombstone but before deleting its
    /// log and data. The restart has deleted them.
    mutating func finishDestroying(at server: Int, into trace: inout [Event]) {
        record(.cluster(.destroyed(teller: .none)), at: nodes[server].id, into: &trace)
        let epoch = nodes[server].peer.region.region.epoch.conf
        checker.replaced(server, heardFrom: epoch + 1, in: nodes)
    }

    /// Answers all requests that are waiting at a peer that is being destroyed.
    private mutating func rejectPending(_ server: Int, into trace: inout [Event]) {
        attend(server)
        nodes[server].peer.bury()
        settleAnswers(of: server, into: &trace)
        checkNobodyWaits(at: server, into: &trace)
    }

    /// Creates an empty peer because a message is addressed to it.
    private mutating func beginPeer(_ number: Int, at server: Int) {
        replacePeer(
            at: server,
            by: Disk(
                store: nodes[server].id, region: Region(range: setup.options.region), peer: number),
            heardFrom: number)
    }

    private mutating func replacePeer(at server: Int, by disk: Disk, heardFrom epoch: Int) {
        nodes[server].phaseGeneration += 1
        nodes[server].timerGeneration += 1
        nodes[server].timerScheduledAt = nil
        nodes[server].isStalled = false
        nodes[server].stopWorkers()
        nodes[server].notedCommit = 0
        nodes[server].notedApplied = 0
        nodes[server].starts += 1
        nodes[server].peer = freshPeer(nodes[server].id, disk: disk, bugs: nodes[server].bugs)
        nodes[server].peer.drainFacts { _, _, _ in }
        checker.replaced(server, heardFrom: epoch, in: nodes)
    }

    /// Checks that a message is meant for the node's current peer and comes from a member.
    /// - Returns: true if the message must not reach the Raft module.
    mutating func filterByEpoch(
        _ message: Message, _ stamp: EpochStamp, to server: Int, into trace: inout [Event]
    ) -> Bool {
        guard destroysPeers else { return stamp.tellsRemoval }
        let local = nodes[server].peer.region
        let isDestroyed = local.status == .tombstone
        if stamp.tellsRemoval {
            guard !isDestroyed, stamp.receiver == local.peer else {
                return ignore(message, as: .destroyedPeer, into: &trace)
            }
            destroyPeer(at: server, toldBy: message.from, in: stamp.epoch, into: &trace)
            return true
        }
        if wasRemoved(message.from, stamp, at: server) {
            let epoch = local.region.epoch.conf
            if message.asksForVotes, peerNumbers.number(of: message.from, in: epoch) == 0 {
                reportRemoval(to: message, stamp, at: server, into: &trace)
            }
            return ignore(message, as: .removedPeer, into: &trace)
        }
        guard stamp.receiver > local.peer else {
            // A message for a destroyed or earlier peer of this node has no receiver.
            let isForThis = stamp.receiver == 0 || stamp.receiver == local.peer
            return isDestroyed || !isForThis
                ? ignore(message, as: .destroyedPeer, into: &trace) : false
        }
        // The sender knows of a newer peer on this node, so the current one missed its own removal.
        let isBlank = nodes[server].peer.raft.log.entries.last == .zero
        if !isDestroyed, !isBlank {
            destroyPeer(at: server, toldBy: message.from, in: stamp.epoch, into: &trace)
        }
        // Only these create a peer: a leader that sends them knows nothing of the peer's log yet.
        let isInitial =
            message.asksForVotes || message.kind == .heartbeat && message.commit == 0
            || message.kind == .append && message.isBeat
        guard isInitial || !isDestroyed && isBlank else {
            return ignore(message, as: .destroyedPeer, into: &trace)
        }
        if isDestroyed || !isBlank {
            record(.cluster(.succeeded(teller: message.from)), at: message.to, into: &trace)
        }
        if !engine.mistakes.contains(.queuesGetLost) { rejectPending(server, into: &trace) }
        beginPeer(stamp.receiver, at: server)
        return false
    }

    /// Whether a node has applied the removal of a message's sender.
    private func wasRemoved(_ sender: NodeID, _ stamp: EpochStamp, at server: Int) -> Bool {
        let region = nodes[server].peer.region.region
        guard !region.configuration.members.isEmpty else { return false }
        let known = peerNumbers.number(of: sender, in: region.epoch.conf)
        return known == 0 ? stamp.epoch < region.epoch.conf : stamp.sender < known
    }

    /// Whether `voter` would ignore a vote request from `candidate` now, because the candidate was
    /// removed and does not know it.
    package func ignoresRemoved(_ candidate: NodeID, at voter: NodeID) -> Bool {
        stamp(for: Message(.vote, from: candidate, to: voter)).map {
            wasRemoved(candidate, $0, at: voter.arrayIndex)
        } ?? false
    }

    /// Whether `voter` would consider a vote request from `candidate`. If the voter's peer was
    /// destroyed, it does so only if the candidate knows of a newer peer on that node.
    package func hears(_ candidate: NodeID, at voter: NodeID) -> Bool {
        guard candidate != voter, let stamp = stamp(for: Message(.vote, from: candidate, to: voter))
        else { return true }
        let peer = nodes[voter.arrayIndex].peer
        return !ignoresRemoved(candidate, at: voter)
            && (!peer.isDestroyed || stamp.receiver > peer.region.peer)
    }

    private mutating func ignore(
        _ message: Message, as reason: IgnoreReason, into trace: inout [Event]
    ) -> Bool {
        record(
            .fact(
                .messageIgnored(
                    kind: message.kind, from: message.from, term: message.term,
                    ownTerm: nodes[message.to.arrayIndex].peer.raft.term, reason: reason)),
            at: message.to, into: &trace)
        return true
    }

    /// Denies a removed peer's vote request and tells it that it was removed.
    private mutating func reportRemoval(
        to message: Message, _ stamp: EpochStamp, at server: Int, into trace: inout [Event]
    ) {
        // The store answers immediately, so it must not report a term that is not on disk yet.
        let term =
            setup.engine.reportsDurableTerm
            ? nodes[server].peer.disk.raft.durable.local.hardState.term
            : nodes[server].peer.raft.term
        var answer = Message(
            message.kind == .vote ? .voteResponse : .preVoteResponse, from: message.to,
            to: message.from, term: term, reject: true)
        answer.cause = cause
        let local = nodes[server].peer.region
        let (number, event) = assignNumber(answer, into: &trace)
        let flight = Flight(
            number: number, message: answer,
            stamp: EpochStamp(
                epoch: local.region.epoch.conf, sender: local.peer, receiver: stamp.sender,
                tellsRemoval: true),
            event: event, sentAt: now, arrivesAt: now)
        if !isTimed {
            _ = network.insert(flight)
        } else {
            launch(flight, into: &trace)
        }
    }
}

extension Message {
    fileprivate var asksForVotes: Bool { kind == .vote || kind == .preVote }
}

/// Tells a node's peers apart when one may have been destroyed and replaced. TinyKV's scheduler
/// gives each peer a number; here it is the configuration version in which the peer joined.
struct PeerNumbers: Sendable {
    /// The members by version, from the first one that is known.
    private var members: [NodeSet]
    private let first: Int

    init(_ configuration: Configuration) {
        members = [configuration.members]
        first = configuration.version
    }

    /// Records a configuration that a node has applied.
    mutating func record(_ configuration: Configuration) {
        guard configuration.version == first + members.count else { return }
        members.append(configuration.members)
    }

    /// The number of a node's peer in a configuration version; 0 if the node is not a member.
    func number(of node: NodeID, in version: Int) -> Int {
        var offset = min(max(version - first, 0), members.count - 1)
        guard members[offset].contains(node) else { return 0 }
        while offset > 0, members[offset - 1].contains(node) { offset -= 1 }
        return offset == 0 ? RegionLocalState.firstPeer : first + offset
    }

    /// Whether the node was left out of some version after the one in which this peer joined.
    func isRemoved(_ node: NodeID, joinedWith number: Int) -> Bool {
        members.indices.contains { first + $0 > number && !members[$0].contains(node) }
    }
}
