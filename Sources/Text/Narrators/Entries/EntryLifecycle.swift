import RaftSim

/// The lifecycle of one entry: which leader appended it, which nodes hold it, and when it was
/// committed, applied or replaced. Building one scans the events once, in O(events).
package struct EntryLifecycle: Sendable {
    /// When something happened at a node.
    package struct Moment: Hashable, Sendable {
        package let node: NodeID
        package let step: Int
        package let time: VirtualTime

        fileprivate init(_ event: Event) {
            node = event.node
            step = event.step
            time = event.time
        }
    }

    /// The moment when a leader's conflicting entry replaced this one.
    package struct Replacement: Hashable, Sendable {
        package let moment: Moment
        package let leader: NodeID
        package let newTerm: Term
    }

    /// The node whose log is examined.
    package let node: NodeID
    package let position: Position
    package let payload: [UInt8]
    /// Whether the node's own log holds the entry. If not, the entry comes from another node's log.
    package let isHere: Bool
    /// The current leader's entry at this index, if it is a different one.
    package let rival: Position?
    /// The committed entry that rules this one out.
    let successor: CommittedRival?
    /// The nodes that have it and could be elected before the leader replaces it.
    package let electableHolders: NodeSet
    package let copies: Copies
    /// The nodes whose commitIndex has reached its index.
    let aware: NodeSet
    /// The voters whose acknowledgments the leader that counts the entry has.
    package let acknowledged: NodeSet
    /// That leader, if it is deposed.
    let staleLeader: NodeID?
    /// The voters, and how many of them must have it.
    package let quorum: Quorum
    package var voters: NodeSet { quorum.voters }
    /// The entry of the leader's term that this one waits for; nil if counting copies is enough.
    package let currentTermEntry: CurrentTermEntry?
    package let isCommitted: Bool
    /// The step of the oldest event that was searched.
    package let oldestStep: Int

    package private(set) var appended: Moment?
    package private(set) var request: Int?
    package private(set) var committed: Moment?
    /// The last entry that was committed together with this one, if it has a later term.
    package private(set) var committedWith: Position?
    /// Whether a leader counted copies of an entry from an older term, which §5.4.2 forbids.
    package private(set) var isCommittedAgainstRule = false
    /// When each node received the entry, learned that it is committed, and applied it.
    package private(set) var received: [NodeID: Moment] = [:]
    package private(set) var learned: [NodeID: Moment] = [:]
    package private(set) var applied: [NodeID: Moment] = [:]
    /// Nodes that received it in a snapshot.
    package private(set) var restored: [NodeID: Moment] = [:]
    /// Nodes whose disk was replaced while it held the entry, and that have not received it again.
    package private(set) var lost: [NodeID: Moment] = [:]
    /// Whether enough voters have the entry that nobody can be elected without it.
    package let isDurable: Bool
    /// The last time that the node deleted its entry at this index because of a conflict.
    package private(set) var replaced: Replacement?
    /// Each node's term at the index according to the events so far; `states` is the final state.
    private var terms: [NodeID: Term] = [:]
    private let states: [NodeState]

    /// - Parameters:
    ///   - node: whose log to look at. If it has no entry at `index`, the leader's entry is used,
    ///     or else any node's entry at that index.
    ///   - events: the events to search; nil for those that the history still holds.
    /// - Returns: nil if no log holds an entry there, or the cluster is not simulated.
    package init?(
        _ index: LogIndex, on node: NodeID, in history: History, events: Window<Event>? = nil
    ) {
        let world = history.world
        guard world.access != nil else { return nil }
        let states = world.states
        guard states.indices.contains(node.arrayIndex) else { return nil }
        let own = states[node.arrayIndex]
        let leader = world.currentLeader.map { states[$0.arrayIndex] }
        let committed = world.committedEntry(at: index).map { world.copies(of: $0).holders } ?? []
        let preferred =
            [own] + [leader].compactMap { $0 } + states.filter { committed.contains($0.id) }
        let source = (preferred + states).first {
            $0.knownLog.firstIndex <= index && index <= $0.knownLog.lastIndex
        }
        guard let source else { return nil }
        let entry = source.knownLog[index]
        let position = Position(index: index, term: entry.term)
        self.node = node
        self.position = position
        payload = entry.displayPayload
        isHere = source.id == node
        self.states = states
        let fate = world.fate(of: position)
        isCommitted = fate.isCommitted
        successor = if case .superseded(let other) = fate { other } else { nil }
        rival = world.leadersRival(to: position)?.entry
        electableHolders =
            rival != nil && fate == .undecided ? world.electableHolders(of: position) : []
        copies = world.copies(of: position)
        aware = world.nodesAware(ofCommitAt: index)
        let counter = world.leader(counting: position, preferring: node)?.id
        staleLeader = counter.flatMap { world.isDeposed($0) ? $0 : nil }
        quorum = counter.map(world.quorum(of:)) ?? world.clusterQuorum
        acknowledged = counter.flatMap { world.acknowledgers(of: index, at: $0) } ?? []
        currentTermEntry = counter.flatMap { CurrentTermEntry(of: position, at: $0, in: world) }
        isDurable = world.clusterQuorum.isReached(by: copies.stored)
        let searched = events ?? history.events
        oldestStep = searched.first?.step ?? 0
        for event in searched { record(event, index) }
    }

    /// A node's term at the index: according to the last event about it, or else its current log.
    private func term(on node: NodeID) -> Term? {
        if let known = terms[node] { return known }
        guard states.indices.contains(node.arrayIndex) else { return nil }
        let log = states[node.arrayIndex].knownLog
        return log.term(at: position.index)
            ?? (log.base.index > position.index && isCommitted ? position.term : nil)
    }

    /// Whether a node held this very entry when the event happened.
    private func heldEntry(_ event: Event) -> Bool { term(on: event.node) == position.term }

    private mutating func record(_ event: Event, _ index: LogIndex) {
        switch event.kind {
        case .fact(let fact): record(fact, event, index)
        case .loop(.applied(let from, let to))
        where from <= index && index <= to && heldEntry(event):
            applied[event.node] = applied[event.node] ?? Moment(event)
        case .client(.requestProposed(let request, position)): self.request = request
        case .cluster(.wiped):
            if heldEntry(event) { lost[event.node] = Moment(event) }
            terms[event.node] = 0
        default: break
        }
    }

    private mutating func record(_ fact: Fact, _ event: Event, _ index: LogIndex) {
        let node = event.node
        switch fact {
        case .leader(.proposalAppended(let entry, let count)):
            guard entry.index <= index, index < entry.index + count else { return }
            terms[node] = entry.term
            if heldEntry(event) { appended = Moment(event) }
        case .follower(.appendAccepted(_, let last, let count, let leader, _)):
            guard index <= last.index else { return }
            // Up to the last entry that the leader sent, the two logs are identical.
            terms[node] = index == last.index ? last.term : term(on: leader)
            if last.index - count < index, heldEntry(event) {
                forgetLoss(at: node)
                received[node] = Moment(event)
            }
        case .follower(.conflictTruncated(let leader, let from, let through, let newTerm)):
            guard from.index <= index, index <= through else { return }
            received[node] = nil
            terms[node] = 0
            guard node == self.node else { return }
            replaced = Replacement(moment: Moment(event), leader: leader, newTerm: newTerm)
        case .leader(.commitAdvanced(let from, let to, let term, _))
        where from < index && index <= to.index && heldEntry(event):
            // A leader that is the only voter decides before its write, which a crash may undo.
            guard isCommitted else { return }
            if committed == nil {
                committed = Moment(event)
                committedWith = to.term > position.term ? to : nil
                isCommittedAgainstRule = to.term != term
            }
            learned[node] = learned[node] ?? Moment(event)
        case .follower(.commitLearned)
        where event.learnedCommit?.entries?.contains(index) == true && heldEntry(event):
            learned[node] = learned[node] ?? Moment(event)
        case .snapshot(.snapshotRestored(let leader, let snapshot, _))
        where index <= snapshot.index:
            terms[node] = index == snapshot.index ? snapshot.term : term(on: leader)
            if heldEntry(event) {
                forgetLoss(at: node)
                restored[node] = Moment(event)
            }
        default: break
        }
    }

    /// Resets the record of a node that lost the entry with its disk and has now received it again.
    private mutating func forgetLoss(at node: NodeID) {
        guard lost.removeValue(forKey: node) != nil else { return }
        (learned[node], applied[node], restored[node]) = (nil, nil, nil)
    }
}

/// What an entry of an earlier term waits for: one of the leader's own term, which a majority must
/// hold before both are committed (§5.4.2).
package struct CurrentTermEntry: Hashable, Sendable {
    package let leader: NodeID
    package let term: Term
    /// The leader's first entry of its own term after the waiting one; nil if it has none.
    package let position: Position?
    /// The voters that the leader knows to hold that entry.
    package let acknowledged: NodeSet

    /// - Returns: nil if the leader may count copies of the entry itself.
    init?(of position: Position, at leader: NodeID, in world: Simulation) {
        guard let raft = world.node(leader)?.simulatedPeer?.raft, position.term < raft.term,
            !raft.bugs.contains(.figure8)
        else { return nil }
        self.init(leader, raft.term, raft.log.entries) {
            world.acknowledgers(of: $0, at: leader) ?? []
        }
    }

    init(_ leader: NodeID, _ term: Term, _ log: EntryLog, _ acknowledgers: (LogIndex) -> NodeSet) {
        (self.leader, self.term) = (leader, term)
        var first = log.lastIndex + 1
        while first > log.firstIndex, log.term(at: first - 1) == term { first -= 1 }
        position = first > log.lastIndex ? nil : Position(index: first, term: term)
        acknowledged = acknowledgers(first)
    }
}
