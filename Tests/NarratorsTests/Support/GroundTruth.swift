import RaftSim
import TestSupport

/// What is true of a run, recorded from its events without the code that makes claims.
struct GroundTruth {
    private(set) var world: Simulation
    private(set) var events = Window<Event>()
    /// The term of each committed entry, and the term of the leader that committed it first.
    private(set) var committed: [LogIndex: (term: Term, by: Term)] = [:]
    private(set) var leaders: [Term: NodeID] = [:]
    /// The members of each configuration that a node has adopted, by version.
    private(set) var members: [Int: NodeSet] = [:]
    /// The memory of each node just before its last crash.
    private(set) var memories: [NodeID: Raft] = [:]
    /// The log of each node just before it last deleted conflicting entries.
    private(set) var logsBeforeDeletion: [NodeID: EntryLog] = [:]
    /// Every message that was seen in flight, by number.
    private(set) var messages: [Int: Message] = [:]
    private(set) var ballots = BallotWitness()
    private var denials: Set<Denial> = []
    /// The commits that a leader decided alone before its write, which a crash may undo.
    private var unwritten: [(node: NodeID, entry: Position, term: Term)] = []
    /// The simulation before the last step or input.
    private(set) var before: Simulation

    private struct Denial: Hashable {
        let voter: NodeID
        let candidate: NodeID
        let term: Term
    }

    init(_ world: Simulation) { (self.world, before) = (world, world) }

    /// - Returns: false if nothing is due.
    mutating func step() -> Bool {
        var (next, trace) = (world, [Event]())
        guard next.step(into: &trace) else { return false }
        advance(to: next, by: trace)
        return true
    }

    mutating func apply(_ input: Input) {
        var (next, trace) = (world, [Event]())
        _ = next.apply(input, into: &trace)
        advance(to: next, by: trace)
    }

    mutating func advance(to next: Simulation, by trace: [Event]) {
        (before, world) = (world, next)
        ballots.observe(trace, in: next)
        for event in trace {
            events.append(event)
            switch event.kind {
            case .fact(.leader(.commitAdvanced(let from, let to, let term, let holders))):
                let logs = [world, before].map { $0.nodes[event.node.arrayIndex].peer.raft.log }
                for index in from + 1...to.index where committed[index] == nil {
                    let known = logs.compactMap { $0.entries.term(at: index) }.first
                    let entry = Position(index: index, term: known ?? term)
                    if holders == [event.node] {
                        unwritten.append((event.node, entry, term))
                    } else {
                        committed[index] = (entry.term, term)
                    }
                }
            case .fact(.election(.voteRefused(_, _, let term, let candidate, _, _, _))):
                denials.insert(Denial(voter: event.node, candidate: candidate, term: term))
            case .fact(.election(.roleChanged(let change))) where change.to == .leader:
                leaders[change.term] = event.node
            case .fact(
                .membership(.configurationAdopted(let new, let old, let learners, _, let version))):
                members[version] = new.union(old).union(learners)
            case .fact(.follower(.conflictTruncated)):
                logsBeforeDeletion[event.node] = before.node(event.node)?.peer.raft.log.entries
            case .order(.crashed): memories[event.node] = before.node(event.node)?.peer.raft
            default: break
            }
        }
        for flight in world.network.flights { messages[flight.number] = flight.message }
        settleUnwritten()
    }

    private mutating func settleUnwritten() {
        for (id, entry, term) in unwritten where isUp(id) && committed[entry.index] == nil {
            let disk = node(id).peer.disk.raft.durable.entries
            guard disk.matches(entry) || entry.index < disk.base.index else { continue }
            committed[entry.index] = (entry.term, term)
        }
        unwritten = unwritten.filter { committed[$0.entry.index] == nil }
    }

    /// Whether a voter has really denied a request for this term.
    func hasDenied(_ voter: NodeID, _ candidate: NodeID, in term: Term) -> Bool {
        denials.contains(Denial(voter: voter, candidate: candidate, term: term))
    }

    // MARK: Entries

    func isCommitted(_ entry: Position) -> Bool { committed[entry.index]?.term == entry.term }

    /// Whether `other` is committed, and no valid log can hold both entries.
    func excludes(_ other: Position, _ entry: Position) -> Bool {
        isCommitted(other)
            && (other.index == entry.index
                ? other.term != entry.term : other.index < entry.index && other.term > entry.term)
    }

    /// Whether an entry is not committed, but still could be.
    func isOpen(_ entry: Position) -> Bool {
        committed[entry.index] == nil && committed.values.allSatisfy { $0.term <= entry.term }
    }

    /// A node's log in memory or, if it is down, on its disk.
    func log(_ id: NodeID) -> EntryLog { isUp(id) ? raft(id).log.entries : node(id).peer.disk.log }

    func entry(_ index: LogIndex, at id: NodeID) -> Position {
        Position(index: index, term: log(id).term(at: index) ?? 0)
    }

    func has(_ id: NodeID, _ entry: Position) -> Bool {
        log(id).matches(entry) || entry.index < log(id).base.index && isCommitted(entry)
    }

    func hasOnDisk(_ id: NodeID, _ entry: Position) -> Bool {
        let log = node(id).peer.disk.raft.durable.entries
        return log.matches(entry) || entry.index < log.base.index && isCommitted(entry)
    }

    /// The voters that a leader's progress shows to have an index, unless it is still writing it.
    func matched(_ index: LogIndex, by leader: NodeID) -> NodeSet {
        let raft = raft(leader)
        return nodes {
            raft.quorum.voters.contains($0) && raft.progress(of: $0)?.match ?? 0 >= index
                && ($0 != leader || hasOnDisk(leader, entry(index, at: leader))
                    || index <= raft.log.stable)
        }
    }

    // MARK: Nodes and links

    func node(_ id: NodeID) -> Node { world.nodes[id.arrayIndex] }
    func raft(_ id: NodeID) -> Raft { world.nodes[id.arrayIndex].peer.raft }
    func isUp(_ id: NodeID) -> Bool { world.nodes[id.arrayIndex].isUp }
    func role(_ id: NodeID) -> Role? { isUp(id) ? raft(id).role : nil }
    func isCut(_ from: NodeID, _ to: NodeID) -> Bool { world.network[from, to].isCut }

    func hardState(_ id: NodeID) -> HardState {
        isUp(id) ? raft(id).hardState : node(id).peer.disk.raft.durable.local.hardState
    }

    func leads(_ id: NodeID, _ term: Term? = nil) -> Bool {
        role(id) == .leader && raft(id).term == term ?? raft(id).term
    }

    /// The cluster's configuration: the newest that any node has.
    var configuration: Configuration? {
        all.map { raft($0).configuration }.max { $0.version < $1.version }
    }

    /// Whether a voter has applied the removal of a node. If the node has been added again since,
    /// that counts only while the node itself is still in a configuration from before its removal.
    func knowsRemoval(of id: NodeID, _ voter: NodeID) -> Bool {
        let (own, known) = (raft(id).configuration, raft(voter).configuration)
        return !known.members.contains(id)
            || members.contains {
                own.version < $0.key && $0.key < known.version && !$0.value.contains(id)
            }
    }

    var all: NodeSet { NodeSet(first: world.nodes.count) }
    var hasLeader: Bool { currentLeader != nil }
    var currentLeader: NodeID? { all.first { leads($0) && !isDeposed($0) } }

    func isDeposed(_ id: NodeID) -> Bool {
        leads(id) && leaders.keys.contains { $0 > raft(id).term }
    }

    func isDeposed(_ id: NodeID, _ term: Term, by successor: ElectionWin) -> Bool {
        leads(id, term) && successor.term > term && leaders[successor.term] == successor.node
    }
    func nodes(where isWanted: (NodeID) -> Bool) -> NodeSet { NodeSet(all.filter(isWanted)) }

    func isInFlight(
        _ kind: MessageKind, from: NodeID, to: NodeID, where isWanted: (Message) -> Bool
    ) -> Bool {
        world.network.flights.map(\.message).contains {
            $0.kind == kind && $0.from == from && $0.to == to && isWanted($0)
        }
    }

    /// The nodes whose election timers expire first.
    var firstTimers: NodeSet {
        let left = all.map { id in
            world.timer(of: id).flatMap { $0.kind == .election ? $0.left : nil }
        }
        guard let least = left.compactMap(\.self).min() else { return [] }
        return nodes { left[$0.arrayIndex] == least }
    }
}
