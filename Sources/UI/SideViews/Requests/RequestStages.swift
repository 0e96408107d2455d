import RaftSim

/// Where a request is in each of its stages. The stages follow its entry from leader to leader;
/// only the reply belongs to the node that was asked.
struct RequestStages {
    struct Stage {
        let kind: StageKind
        let node: NodeID
        let state: State
    }

    enum State {
        /// The time is nil if it was not recorded.
        case done(at: VirtualTime?)
        /// It has yet to finish.
        case open(isBlocked: Bool)
        /// The request has ended in this stage.
        case failed
        case skipped
    }

    private let record: RequestRecord
    @Shared private var world: Simulation

    init(of record: RequestRecord, in world: Simulation) {
        self.record = record
        self.world = world
    }

    var all: [Stage] {
        guard let entry = world.entry(of: record) else { return beforeAppending + [reply] }
        let propose = Stage(kind: .propose, node: entry.leader, state: .done(at: entry.proposedAt))
        let commit: Stage = commit(entry)
        return [propose, persist(entry), send(entry), commit, apply(entry, after: commit), reply]
    }

    private var beforeAppending: [Stage] {
        let kinds: [StageKind] = [.propose, .persist, .replicate, .commit, .apply]
        if let node = record.isOpen ? record.node : world.destination(ofForwarded: record) {
            return kinds.map { Stage(kind: $0, node: node, state: waiting(for: node)) }
        }
        return kinds.map { Stage(kind: $0, node: record.node, state: .skipped) }
    }

    private func persist(_ entry: RequestEntry) -> Stage {
        let isStored: Bool = world.copy(of: entry.position, at: entry.leader) == .stored
        let isDone: Bool = entry.persistedAt != nil || isStored
        return Stage(
            kind: .persist, node: entry.leader,
            state: isDone ? .done(at: entry.persistedAt) : leftToLeader(of: entry))
    }

    private func send(_ entry: RequestEntry) -> Stage {
        Stage(
            kind: .replicate, node: entry.leader,
            state: world.wasSent(entry) ? .done(at: entry.sentAt) : leftToLeader(of: entry))
    }

    /// The state of an unfinished stage of the leader that appended the entry. A commit can do
    /// without one: a leader that is the only voter sends nothing.
    private func leftToLeader(of entry: RequestEntry) -> State {
        let isUndecided: Bool = world.fate(of: entry.position) == .undecided
        guard isUndecided, world.has(entry.position, at: entry.leader) else { return .skipped }
        return waiting(forLeader: entry.leader)
    }

    private func commit(_ entry: RequestEntry) -> Stage {
        let fate: EntryFate = world.fate(of: entry.position)
        if fate.isCommitted {
            let node: NodeID = world.committer(of: entry.position) ?? entry.leader
            let time: VirtualTime? = node == entry.leader ? entry.committedAt : nil
            return Stage(kind: .commit, node: node, state: .done(at: time))
        }
        let hasVanished: Bool =
            !world.wasSent(entry) && world.lacks(entry.position, at: entry.leader)
        if fate.isSuperseded || hasVanished {
            return Stage(kind: .commit, node: entry.leader, state: .failed)
        }
        // A deposed leader can still commit, and then it is the one that replies.
        let awaited: NodeID? = record.isOpen && isWorking(record.node) ? record.node : nil
        guard let leader = world.leader(counting: entry.position, preferring: awaited)?.id else {
            return Stage(kind: .commit, node: entry.leader, state: .open(isBlocked: true))
        }
        return Stage(kind: .commit, node: leader, state: waiting(for: leader))
    }

    private func apply(_ entry: RequestEntry, after commit: Stage) -> Stage {
        switch commit.state {
        case .failed, .skipped: return Stage(kind: .apply, node: commit.node, state: .skipped)
        case .open: return Stage(kind: .apply, node: commit.node, state: commit.state)
        case .done: break
        }
        if let time = entry.appliedAt {
            return Stage(kind: .apply, node: entry.leader, state: .done(at: time))
        }
        // A leader that is about to reply has to apply the entry itself, even after its followers.
        if record.isOpen, entry.committedAt != nil, isWorking(entry.leader) {
            return Stage(kind: .apply, node: entry.leader, state: .open(isBlocked: false))
        }
        let appliers: NodeSet = world.nodesWithEffect(of: entry.position)
        if let node = appliers.contains(commit.node) ? commit.node : appliers.first {
            return Stage(kind: .apply, node: node, state: .done(at: nil))
        }
        let node: NodeID = world.leader(counting: entry.position)?.id ?? commit.node
        return Stage(kind: .apply, node: node, state: waiting(for: node))
    }

    private var reply: Stage {
        let isUnawareOfCommit: Bool = record.committedAt == nil
        let state: State =
            switch record.answer {
            case nil: .open(isBlocked: isUnawareOfCommit || !isWorking(record.node))
            case .connectionLost: .skipped
            default: .done(at: record.answeredAt)
            }
        return Stage(kind: .reply, node: record.node, state: state)
    }

    private func waiting(for node: NodeID) -> State { .open(isBlocked: !isWorking(node)) }

    private func waiting(forLeader node: NodeID) -> State {
        .open(isBlocked: !isWorking(node) || world.leadership(of: node) == nil)
    }

    private func isWorking(_ id: NodeID) -> Bool {
        world.node(id).map { $0.isRunning && !$0.lacksRoom } ?? false
    }
}
