import RaftSim
import RaftWorld

/// Something in a counterexample that makes its reader ask why it is there.
///
/// A search that only counts commands finds tricks: a slow disk stands in for a partition, and a
/// second election for a client's command. So each trick is priced higher than what it saves.
enum ReadabilityPenalty {
    /// There is an election after the first, which the reader has to follow too.
    case furtherElection
    /// A node campaigns against a reachable leader, or against a candidate that it knows of.
    case rivalry
    /// A command is given while the cluster is still busy with the previous one.
    case haste
    /// A client sends a request to a node that is not the leader.
    case strayRequest
    /// A command does several things at once.
    case batch
    /// A membership change leaves the configuration as it is.
    case idleChange
    /// A membership change involves a learner, or the very node that is asked to make it.
    case oddChange
    /// A joint configuration is used to change a single voter, which hides what it is for.
    case needlessJoint
    /// A log is compacted, which brings in snapshots.
    case truncation
    /// A log is compacted while no node is isolated, so it is unclear who would need a snapshot.
    case idleTruncation
    /// Links are cut, and the reader has to remember which.
    case cut
    /// The links change twice in one instant.
    case flicker
    /// A node crashes, and the reader has to know what it keeps.
    case crash
    /// A node freezes or its disk fills up, when a crash or a cut link would be more familiar.
    case standstill
    /// A command comes from a client, which picks a node and retries out of the reader's sight.
    case client
    /// One message is treated differently from the others.
    case singleMessage
    /// The speed of a disk, a link or a clock changes, or an option changes during the run.
    case tuning
    /// The cluster has a node that does not vote, or an option that has to be explained.
    case oddCluster
    /// With two voters, both are needed for everything, so the harm is hard to picture.
    case twoVoters
    /// With a single voter, nothing is left of what Raft is about.
    case oneVoter
    /// The entry that is in danger holds no command, so nobody would miss it.
    case nothingAtStake

    /// The size of the penalty. For comparison, a command costs about 100.
    var cost: Int {
        switch self {
        case .cut, .crash, .idleTruncation: 60
        case .furtherElection, .singleMessage, .oddChange, .truncation, .batch, .client: 110
        case .haste: 130
        case .strayRequest: 180
        case .oddCluster, .standstill: 250
        case .idleChange, .needlessJoint, .flicker, .tuning, .twoVoters: 350
        case .rivalry, .nothingAtStake: 500
        case .oneVoter: 900
        }
    }
}

extension ClusterSetup {
    var penalties: [ReadabilityPenalty] {
        let voters = configuration.voters.count
        // The reader does not need to know how long a write or a timeout takes.
        let goal = options.deterministic
        let odd = OptionRow.table.count {
            $0.read(options) != $0.read(goal) && !["disk", "election"].contains($0.name)
        }
        // Automatic compaction also adds entries of its own to the log.
        let truncations: [ReadabilityPenalty] =
            options.gcLimit == goal.gcLimit ? [] : [.tuning]
        return Array(repeating: .oddCluster, count: odd + nodeCount - voters) + truncations
            + (voters == 1 ? [.oneVoter] : voters == 2 ? [.twoVoters] : [])
    }
}

extension Simulation {
    /// The penalties for applying an input now.
    func penalties(about input: Input) -> [ReadabilityPenalty] {
        var penalties: [ReadabilityPenalty] = []
        switch input {
        case .campaign(let id):
            if nodes.contains(where: { $0.peer.raft.term > 0 }) {
                penalties.append(.furtherElection)
            }
            if nodes.contains(where: { isRival($0, of: id) }) { penalties.append(.rivalry) }
        case .propose(let id, _, _), .read(let id, _):
            if node(id)?.isLiveLeader != true { penalties.append(.strayRequest) }
        case .change(let id, let change, _): penalties = self.penalties(about: change, at: id)
        case .compact: penalties += hasCutLink ? [.truncation] : [.truncation, .idleTruncation]
        case .request(_, let command):
            penalties.append(.client)
            if !nodes.contains(where: { $0.isLiveLeader }) { penalties.append(.strayRequest) }
            if command.operations.count > 1 { penalties.append(.batch) }
        case .crash: penalties.append(.crash)
        case .freeze: penalties.append(.standstill)
        case .diskFaults(_, let faults) where faults.isFull == true: penalties.append(.standstill)
        case .message: penalties.append(.singleMessage)
        case .diskFaults(_, let faults) where faults.latency != nil: penalties.append(.tuning)
        case .links(.linkFaults), .setOptions, .tick, .clock: penalties.append(.tuning)
        case .links(.isolate), .links(.partition): penalties.append(.cut)
        case .links(.healAll): break
        case .links: penalties += [.cut, .cut]
        default: break
        }
        let isBusy =
            nodes.contains { $0.isUp && $0.peer.isWaitingForDisk }
            || network.flights.contains {
                !$0.message.isHeartbeat
            }
        return isBusy ? penalties + [.haste] : penalties
    }

    /// The penalties for the final state.
    var endingPenalties: [ReadabilityPenalty] {
        guard let violation, violation.invariant.guardsEntries else { return [] }
        let index = violation.contestedIndex
        // Of two entries that contradict each other, either may hold the command.
        let isEither = [.logMatching, .stateMachineSafety].contains(violation.invariant)
        let isCommand = nodes.contains { node in
            let log = node.peer.raft.log.entries
            guard index >= log.firstIndex, index <= log.lastIndex else { return false }
            return !log[index].payload.isEmpty
                && (isEither || [0, log[index].term].contains(violation.position.term))
        }
        return isCommand ? [] : [.nothingAtStake]
    }

    private func isRival(_ other: Node, of id: NodeID) -> Bool {
        guard other.isUp, other.id != id, !network[other.id, id].isCut else { return false }
        let (raft, own) = (other.peer.raft, node(id)?.peer.raft.term ?? 0)
        return raft.role == .leader && raft.term >= own
            || raft.role == .candidate && raft.term == own
    }

    private func penalties(about change: ConfigurationChange, at id: NodeID) -> [ReadabilityPenalty]
    {
        guard let asked = node(id) else { return [] }
        let old = asked.peer.raft.configuration
        let isIdle =
            (try? old.applying(change).configuration).map {
                !change.isLeave && $0.voters == old.voters && $0.learners == old.learners
            } ?? !old.isJoint
        let log = asked.peer.raft.log.entries
        let isRepeated = log.count > 0 && log[log.lastIndex].change == change
        let odd = change.steps.count { $0.node == id || $0 == .learner($0.node) }
        var penalties = [ReadabilityPenalty](repeating: .oddChange, count: odd)
        if !asked.isLiveLeader { penalties.append(.strayRequest) }
        if isIdle || isRepeated { penalties.append(.idleChange) }
        if change.steps.count == 1, change.transition != .auto { penalties.append(.needlessJoint) }
        return penalties
    }
}

extension Node {
    var isLiveLeader: Bool { isUp && peer.raft.role == .leader }
}

extension Invariant {
    /// Whether this invariant protects entries from being lost, replaced or overlooked.
    fileprivate var guardsEntries: Bool {
        switch self {
        case .appendOnly, .logMatching, .stateMachineSafety, .leaderCompleteness, .matchIsDurable,
            .electableIsComplete, .committedByMajority, .readIndexIsFresh, .transferIsCaughtUp:
            true
        default: false
        }
    }
}
