import RaftCore
import RaftStore

/// Inputs for the cluster as a whole: adding and wiping nodes, membership changes, leadership
/// transfers and ReadIndex.
extension Simulation {
    mutating func change(
        _ change: ConfigurationChange, _ epoch: RegionEpoch?, at id: NodeID,
        into trace: inout [Event]
    ) -> InputRefusal? {
        guard change.steps.allSatisfy({ node($0.node) != nil }) else { return .noSuchNode }
        let named = NodeSet(change.steps.map { $0.node })
        guard named.count == change.steps.count || !setup.engine.rejectsRepeatedMember else {
            return .nodeTwice
        }
        namedNodes = namedNodes.union(named)
        var refusal: InputRefusal?
        return order(.changeProposed, at: id, into: &trace) { peer in
            if let epoch, epoch.conf != peer.region.region.epoch.conf {
                _ = peer.refuseOtherEpoch()
                refusal = .epochNotMatch
            } else {
                refusal = peer.propose(change).map(InputRefusal.init)
                let isHandingOver = peer.raft.transferee != .none
                if refusal == .dropped, isHandingOver { refusal = .handingOver }
            }
        } ?? refusal
    }

    mutating func transfer(
        from id: NodeID, to next: NodeID, into trace: inout [Event]
    ) -> InputRefusal? {
        namedNodes.insert(next)
        var isLeftUndone = false
        let refusal = order(.transferOrdered(to: next), at: id, into: &trace) {
            $0.transferLeadership(to: next)
            isLeftUndone =
                $0.raft.role == .leader && $0.raft.transferee != next && next != id
                && $0.raft.configuration.voters.contains(next)
        }
        if isLeftUndone, checker.checksLiveness, violation == nil {
            stop(violation(of: .transfer, at: id.arrayIndex), into: &trace)
        }
        return refusal
    }

    mutating func forgetLeader(_ id: NodeID, into trace: inout [Event]) -> InputRefusal? {
        order(.forgetOrdered, at: id, into: &trace) { $0.forgetLeader() }
    }

    mutating func read(
        _ context: [UInt8], at id: NodeID, into trace: inout [Event]
    ) -> InputRefusal? {
        if options.raft.redirects, let node = node(id), node.isRunning,
            node.peer.raft.role != .leader
        {
            return .notLeader
        }
        let number = reads.count + 1
        let floor = checker.ledger.lastIndex
        let isNumbered = engine.numbersReads
        namedNodes.insert(id)
        return order(.readAsked(read: number), at: id, into: &trace) { peer in
            peer.read(context, number: isNumbered ? number : 0)
        } prepare: { world in
            world.reads.append(ReadRecord(node: id, context: context, floor: floor))
            world.noteNewRead()
        }
    }

    /// Adds a server with an empty disk. It is not a member yet, and none of its links is cut.
    mutating func add(_ id: NodeID, into trace: inout [Event]) -> InputRefusal? {
        guard node(id) == nil else { return .wrongState }
        guard Int(id.rawValue) == nodes.count + 1 else { return .noSuchNode }
        let disk = Disk(store: id, region: Region(range: setup.options.region))
        var node = Node(id: id, peer: freshPeer(id, disk: disk), tickAnchor: lastTick)
        node.peer.drainFacts { _, _, _ in }
        nodes.append(node)
        network.addNode()
        checker.addNode(in: nodes)
        record(.cluster(.added), at: id, into: &trace)
        scheduleTimer(of: id.arrayIndex)
        return nil
    }

    /// Replaces the disk of a server that is down; the server keeps its name. The new disk is
    /// empty, or a backup that ends at `start`, from before anything was written.
    mutating func wipe(
        _ id: NodeID, from start: Position, into trace: inout [Event]
    ) -> InputRefusal? {
        guard let node = node(id) else { return .noSuchNode }
        let first = setup.options.start
        guard !node.isUp, start.index <= first.index, start.term <= first.term else {
            return .wrongState
        }
        let server = id.arrayIndex
        // If the cluster's log starts at the first entry, a wiped node knows the initial members.
        // So does a backup.
        let founders = start == .zero ? setup.founders : setup.configuration
        nodes[server].peer.replaceDisk(
            by: Disk(
                store: id, start: start,
                region: Region(
                    range: setup.options.region,
                    configuration: founders.members.contains(id) ? founders : Configuration())))
        forgetDiskBeforeCrash(of: id)
        record(.cluster(.wiped), at: id, into: &trace)
        checker.wiped(server, in: nodes)
        hasHadBugOrWipe = true
        namedNodes.insert(id)
        return nil
    }

    private mutating func order(
        _ kind: ClusterEvent, at id: NodeID, into trace: inout [Event],
        _ body: (inout Peer) -> Void, prepare: (inout Simulation) -> Void = { _ in }
    ) -> InputRefusal? {
        switch runningServer(id) {
        case .failure(let refusal): return refusal
        case .success(let server):
            catchUp(server)
            record(.cluster(kind), at: id, into: &trace)
            prepare(&self)
            attend(server)
            body(&nodes[server].peer)
            settle(server, into: &trace)
            return nil
        }
    }

    /// Records the read indexes that a node has been given.
    mutating func settleReads(of server: Int, into trace: inout [Event]) {
        let id = nodes[server].id
        for answer in nodes[server].peer.takeReads() {
            guard let found = offset(ofReadAnsweredBy: answer, at: id) else { continue }
            reads[found].index = answer.index
            stop(
                checker.answered(reads[found], number: found + 1, with: answer.index),
                into: &trace)
            record(
                .cluster(.readAnswered(read: found + 1, index: answer.index)), at: id,
                because: answer.cause, into: &trace)
        }
    }

    private func offset(ofReadAnsweredBy answer: AnsweredRead, at id: NodeID) -> Int? {
        if answer.number > 0 { return answer.number - 1 }
        // Earlier engines guess: two reads may have the same context, and a duplicated message
        // answers one again.
        let known = reads.indices.filter {
            reads[$0].node == id && reads[$0].context == answer.context
        }
        return known.first { reads[$0].index == nil } ?? known.last
    }
}

/// A read that was requested with the `read` command.
public struct ReadRecord: Hashable, Sendable {
    public let node: NodeID
    public let context: [UInt8]
    /// The highest index committed anywhere when the read was requested; it must see that much.
    public let floor: LogIndex
    /// The index that must be applied before the read is served; nil until it is answered.
    public internal(set) var index: LogIndex?
}
