import RaftCore
import RaftStore

/// The initial settings of a world. Everything else follows from them and from the inputs.
public struct ClusterSetup: Hashable, Sendable {
    /// Servers, 1…63.
    public var nodeCount: Int
    /// The voters and the learners; all other nodes are empty followers.
    public var configuration: Configuration
    public var seed: UInt64
    public var pace: Pace
    public var options: Options
    /// The servers' names, if the cluster is an observed one.
    public var names: [String] = []
    /// Whether a script's expectations and digests are held against an observed cluster in full.
    /// Recordings without this may contain ones that were wrongly accepted, and must still open.
    package var isStrict = false

    /// Chosen so that the first election is easy to follow: one timer fires well before the others.
    public static let defaultSeed: UInt64 = 30

    public init(
        nodeCount: Int = 5, configuration: Configuration? = nil, seed: UInt64 = defaultSeed,
        pace: Pace = .auto, options: Options = Options()
    ) {
        self.nodeCount = nodeCount
        self.configuration = configuration ?? Configuration(voters: NodeSet(first: nodeCount))
        self.seed = seed
        self.pace = pace
        self.options = options
        self.options.engine = options.actualEngine
        self.options.pace = nil
    }

    public var engine: Engine { options.actualEngine }

    /// Whether the newest engine would run this cluster differently.
    package var isOnEarlierEngine: Bool { engine.isOutdated(under: options.rules) }

    /// Whether the members begin in the term of the first snapshot. At the manual pace, they begin
    /// in term 0 as in etcd's tests, unless a leader of term 1 could not extend that snapshot.
    var startsInSnapshotTerm: Bool {
        pace == .auto || options.raft.switches.contains(.startsInSnapshotTerm)
            || pace == .manual && options.start.term > 1 && engine.startsManualPaceInSnapshotTerm
    }

    /// The initial members, as known to a node that receives its log from the first entry on. Other
    /// nodes learn the members from a snapshot.
    var founders: Configuration { options.start == .zero ? configuration : Configuration() }
}

/// Whether the simulation advances by itself or only on input.
public enum Pace: String, Hashable, Sendable, CaseIterable {
    case auto, manual
    /// The cluster runs elsewhere, and its log output says what it did.
    case observed
}

/// The whole world as one value: nodes, disks, messages, timers and the single random generator.
///
/// A copy is a checkpoint. `step` handles the earliest scheduled event, and `apply` handles an
/// input. Both append the resulting events to a trace, which you may keep or discard.
///
/// Throughout this module, `server` is a node's index in `nodes`: its `NodeID.arrayIndex`.
///
/// - Invariant: The state depends only on `setup` and on the inputs with their steps and times, not
///   on whether events are recorded. `now` never decreases. While `violation` is set, no step is
///   taken.
/// - Complexity: Copying is O(1), because all storage is copy-on-write; a later step duplicates
///   only the peers that it touches. A step costs O(log *q*) for each event that it schedules or
///   removes, with *q* events in the queue, plus the work of the affected `Peer`, the `Network` and
///   the `SafetyChecker`.
public struct Simulation: Sendable {
    public let setup: ClusterSetup
    /// The setup's engine, cached because every step needs it.
    let engine: Engine
    public internal(set) var options: Options
    /// Whether messages, writes and timers are scheduled; see `Simulation+Pace.swift`.
    package internal(set) var isTimed: Bool
    /// The virtual time of the last step, or later if the clock was advanced since.
    public internal(set) var now = VirtualTime.start
    /// When the last step happened.
    public internal(set) var lastStepAt = VirtualTime.start {
        didSet { simultaneousSteps = lastStepAt == oldValue ? simultaneousSteps + 1 : 1 }
    }
    /// How many steps were taken at `lastStepAt`.
    package private(set) var simultaneousSteps = 0
    /// How many steps were taken.
    public internal(set) var steps = 0
    public internal(set) var nodes: [Node] = []
    /// At most one for each node. They are not in `nodes`, whose elements are copied more often.
    var interruptedDisks: [InterruptedDisk] = []
    public internal(set) var network: Network
    /// The violation that stopped the simulation. No step is taken until the user continues.
    public internal(set) var violation: Violation?
    /// The violations after which the user continued, oldest first.
    public internal(set) var overruled: [Violation] = []
    /// Whether events and facts are recorded. If not, the world still moves but leaves no trace.
    public internal(set) var recordsEvents: Bool

    /// Whether `campaigns` and `stages` are kept. A replay keeps them even if it skips the events.
    private(set) var keepsRecords: Bool
    package internal(set) var campaigns = CampaignRecord()
    @Shared var stages = StageRecords()

    /// Whether invariants are checked. Only benchmarks turn this off, before their first step.
    package var isChecked = true
    /// The number of the last event, whether or not events are recorded.
    package internal(set) var eventCount = 0
    /// The number of the event that is being handled; 0 for an external input.
    var cause = 0
    var queue = EventQueue()
    /// Whether the first scheduled event in the queue is known to be valid, because nothing has
    /// happened since it was checked.
    var isNextKnown = false
    var sequence = 0
    var random: Random
    var checker: SafetyChecker
    /// Terms without a winner so far, and the last one that was reported as a split vote.
    var openElections: [OpenElection] = []
    var lostTerm: Term = 0
    /// The highest term that all of its candidates have left without a winner.
    var closedTerm: Term = 0
    /// The messages sent during the current step or input.
    var outbox: [Message] = []
    /// A cache of the results of applying entries, shared by all nodes.
    var results = AppliedResults()
    /// The outcomes of snapshot transfers that are still to be reported to their senders.
    var reports: [SnapshotReport] = []
    /// How many snapshot transfers were begun; the last one's number.
    public internal(set) var transferCount = 0
    /// The open requests and the most recently answered ones.
    public internal(set) var requests = RequestLog()
    /// The clients that have sent a command, by number.
    public internal(set) var clients: [Client] = []
    public internal(set) var workload: Workload?
    /// The members' peer numbers, used when removed peers are destroyed.
    var peerNumbers: PeerNumbers
    /// What is known about an observed cluster; nil if the cluster is simulated.
    var observation: ObservedClusterState?
    /// The reads that were asked for with `read`, by number.
    public internal(set) var reads: [ReadRecord] = []
    /// The nodes that a membership change, leadership transfer, read or wipe has named. Entries,
    /// messages and the checker remember their numbers, so a search cannot rename them.
    var namedNodes = NodeSet()
    /// Whether a bug was ever injected or a disk wiped. Raft's proofs assume that neither happens.
    var hasHadBugOrWipe = false

    public init(_ setup: ClusterSetup, recordsEvents: Bool = true) {
        precondition((1...63).contains(setup.nodeCount), "a cluster has 1…63 nodes")
        self.setup = setup
        engine = setup.engine
        (self.recordsEvents, keepsRecords) = (recordsEvents, recordsEvents)
        options = setup.options
        isTimed = setup.pace == .auto
        peerNumbers = PeerNumbers(setup.configuration)
        network = Network(nodeCount: setup.nodeCount)
        random = Random(seed: setup.seed)
        checker = SafetyChecker(setup)
        for number in 1...setup.nodeCount {
            let id = NodeID(number)
            let isMember = setup.configuration.members.contains(id)
            let disk = Disk(
                store: id, start: isMember ? setup.options.start : .zero,
                hasHardState: isMember && setup.startsInSnapshotTerm,
                region: Region(
                    range: setup.options.region,
                    configuration: isMember ? setup.configuration : Configuration()))
            nodes.append(Node(id: id, peer: freshPeer(id, disk: disk), tickAnchor: .start))
        }
        for server in nodes.indices {
            nodes[server].peer.drainFacts { _, _, _ in }
            scheduleTimer(of: server)
        }
        checker.begin(with: nodes)
        if setup.pace == .observed {
            observation = ObservedClusterState(setup)
            for server in nodes.indices { forget(server) }
        }
    }

    /// Starts a peer on a new disk, which cannot fail to open.
    mutating func freshPeer(_ id: NodeID, disk: Disk, bugs: BugSet = BugSet()) -> Peer {
        do {
            return try makePeer(id, disk: disk, bugs: bugs, event: cause)
        } catch {
            preconditionFailure("a fresh disk does not open: \(error)")
        }
    }

    /// Starts a peer from its disk, with the current options.
    /// - Parameter event: the number of the event that starts it.
    mutating func makePeer(
        _ id: NodeID, disk: Disk, bugs: BugSet, event: Int
    ) throws(OpenError) -> Peer {
        var peer = try Peer(
            id: id, disk: disk, options: options.raft(isTimed: isTimed),
            isDurable: setup.options.machine == .durable, founders: setup.founders,
            bugs: bugs, recordsFacts: keepsRecords, seed: random.next(), event: event)
        peer.stepsWhileBusy = options.stepsWhileBusy
        peer.endsWithMembership = destroysPeers
        peer.sessionLifetime = setup.options.remember
        return peer
    }

    /// Turns the recording of events and facts on or off. This does not affect the simulation.
    package mutating func setRecording(_ isOn: Bool) {
        (recordsEvents, keepsRecords) = (isOn, isOn)
        if !isOn {
            campaigns = CampaignRecord()
            stages = StageRecords()
        }
        for server in nodes.indices { nodes[server].peer.recordsFacts = isOn }
    }

    /// About how many bytes a copy takes once nearly all of this world has changed; only logs and
    /// values stay shared.
    var copySize: Int {
        let perNode =
            MemoryLayout<Node>.stride + MemoryLayout<Peer>.stride + nodes.count
            * MemoryLayout<Progress>.stride + 2_048
        let backlog = nodes.reduce(0) { $0 + $1.peer.backlog } * MemoryLayout<Inbound>.stride
        return nodes.count * perNode + backlog + network.inFlightCount * 512
            + queue.count * MemoryLayout<ScheduledEvent>.stride + requests.records.count * 400
            + keySize + campaigns.all.count * nodes.count * 256
    }

    /// About how many bytes the key-value maps take, apart from their contents.
    var keySize: Int { nodes.reduce(0) { $0 + $1.peer.machine.data.count * 200 } }

    /// Clears the shared cache of apply results. A long-lived copy of the world would otherwise
    /// retain a version of the data for each recent entry.
    mutating func forgetResults() { results = AppliedResults() }

    /// Whether a switch of the rule set is on.
    @inline(__always)
    package func follows(_ rule: RuleSwitch) -> Bool { options.raft.switches.contains(rule) }

    public func node(_ id: NodeID) -> Node? {
        (1...nodes.count).contains(Int(id.rawValue)) ? nodes[id.arrayIndex] : nil
    }

    /// The quorum as the leader sees it or, without a leader, as the best-informed node does.
    public var quorum: Quorum { nodes[leader?.arrayIndex ?? bestInformed].peer.raft.quorum }

    /// The members as the leader sees them or, without a leader, as the best-informed node does.
    public var configuration: Configuration {
        nodes[leader?.arrayIndex ?? bestInformed].peer.raft.configuration
    }

    /// What the leader knows of a node's log; nil without a leader or in an observed cluster.
    package func progress(of id: NodeID) -> Progress? {
        guard !isObserved, let leader else { return nil }
        return nodes[leader.arrayIndex].peer.raft.progress(of: id)
    }

    /// The array index of the first node with the newest configuration.
    public var bestInformed: Int {
        var best = 0
        for server in nodes.indices
        where nodes[server].peer.raft.configuration.version
            > nodes[best].peer.raft.configuration.version
        {
            best = server
        }
        return best
    }

    /// Whether every node that could win an election holds the whole committed log, both now and
    /// when a node with an empty disk replays the log and passes through earlier configurations.
    package var preservesCommitted: Bool {
        checker.checkElectable(in: nodes) == nil && checker.outlastsFormerMembers(in: nodes)
    }

    /// The highest index that any node has ever committed, even if no live node knows that now.
    package var highestCommitted: LogIndex {
        nodes.indices.reduce(checker.ledger.lastIndex) { max($0, committed(at: $1)) }
    }

    /// The live leader with the highest term. On a tie (a violation), the lowest number wins.
    public var leader: NodeID? {
        if isObserved { return observedLeader }
        // Access by index and field: copying a node out of the array costs more than comparing.
        var found: Int?
        for server in nodes.indices
        where nodes[server].isUp && nodes[server].peer.raft.role == .leader {
            guard let best = found else {
                found = server
                continue
            }
            if nodes[server].peer.raft.term > nodes[best].peer.raft.term { found = server }
        }
        return found.map { NodeID($0 + 1) }
    }
}
