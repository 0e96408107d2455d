import RaftSim
import RaftWorld

/// Membership changes, leadership transfers and ReadIndex requests.
extension FuzzRun {
    mutating func inject(amongMembers fault: FuzzFault) {
        switch fault {
        case .change: propose(anyChange(steps: 1))
        case .changeMany: propose(anyChange(steps: random.next(in: 2...3)))
        case .changeTwice:
            propose(anyChange(steps: 1))
            advance(random.pick([0, 0, 2, 10]))
            propose(anyChange(steps: random.next(in: 1...2)))
        case .leave: propose(.leave)
        case .transfer:
            guard let leader = world.leader else { return }
            if random.chance(partsPerMillion: 500_000) { propose(at: leader) }
            apply(.transfer(leader, to: anyNode()))
        case .read: read(at: random.chance(partsPerMillion: 500_000) ? anyNode() : nil)
        case .readAlone: readAlone()
        case .forget: apply(.forgetLeader(anyNode()))
        case .wipe: wipe()
        default: break
        }
    }

    private mutating func propose(_ change: ConfigurationChange) {
        guard let leader = world.leader else { return }
        apply(.change(leader, change))
    }

    /// A random change in which nodes join, leave or become learners. At least one voter remains.
    /// With two voters the leader stays, since the other could not be elected without its vote.
    private mutating func anyChange(steps count: Int) -> ConfigurationChange {
        var voters = world.configuration.voters
        var steps: [ConfigurationChange.Step] = []
        for _ in 0..<count {
            let node = anyNode()
            guard !steps.contains(where: { $0.node == node }) else { continue }
            if !voters.contains(node) {
                let learns = random.chance(partsPerMillion: 200_000)
                steps.append(learns ? .learner(node) : .voter(node))
                if !learns { voters.insert(node) }
            } else if voters.count > 1, world.quorum.voters.count > 2 || node != world.leader {
                steps.append(
                    random.chance(partsPerMillion: 300_000) ? .learner(node) : .removal(node))
                voters.remove(node)
            }
        }
        guard !steps.isEmpty else { return .leave }
        return ConfigurationChange(
            steps, transition: random.pick([.auto, .auto, .implicit, .explicit]))
    }

    private mutating func read(at node: NodeID?) {
        guard let node = node ?? world.leader else { return }
        apply(.read(node, Array("r\(world.reads.count + 1)".utf8)))
    }

    /// Reads at an isolated leader that may already be stale, or at a new leader right after its
    /// election, before anything is committed.
    private mutating func readAlone() {
        guard let leader = world.leader else { return }
        propose(at: leader)
        if random.chance(partsPerMillion: 500_000) {
            apply(.links(.isolate(leader)))
            advance(random.pick([100, 300, 600]))
            if let next = world.leader, next != leader { propose(at: next) }
            advance(random.pick([20, 80]))
            read(at: leader)
            advance(random.pick([0, 20]))
            apply(.links(.healAll))
        } else {
            let next = another(than: leader)
            advance(random.pick([5, 20, 40]))
            apply(.campaign(next))
            advance(atMost: 200) { $0.leader == next }
            read(at: next)
        }
    }

    /// Wipes the disk of a node that is not a member, if that is safe for the others.
    private mutating func wipe() {
        let members = world.configuration.members
        let others = world.nodes.filter { !members.contains($0.id) }
        guard !others.isEmpty, let leader = world.leader.flatMap(world.node) else { return }
        let node = random.pick(others)
        guard node.peer.disk.raft.durable.local.hardState.term <= leader.peer.raft.term,
            isForgotten(node, under: leader.id)
        else { return }
        // Nodes that lag behind may still need a vote or an entry on its disk.
        var trial = world
        var trace: [Event] = []
        _ = trial.apply(.crash(node.id, keep: nil), into: &trace)
        _ = trial.apply(.wipe(node.id), into: &trace)
        guard trial.preservesCommitted,
            isKnownToAll(world.configuration)
        else { return }
        apply(.crash(node.id, keep: nil))
        apply(.wipe(node.id))
        apply(.restart(node.id))
    }

    /// Whether no node relies on what `node` sent or may request the same vote again: its messages
    /// have arrived, the others are followers or down, and no voter's term is below its own.
    private func isForgotten(_ node: Node, under leader: NodeID) -> Bool {
        let term = node.peer.disk.raft.durable.local.hardState.term
        return !world.network.flights.contains { $0.message.from == node.id }
            && world.nodes.allSatisfy { other in
                guard other.id != node.id, other.id != leader else { return true }
                if other.isUp, other.peer.raft.role != .follower { return false }
                return other.peer.disk.raft.durable.local.hardState.term >= term
                    || !other.peer.raft.configuration.electors.contains(other.id)
            }
    }

    /// Whether every member has applied the last change, so that none relies on a removed node.
    private func isKnownToAll(_ configuration: Configuration) -> Bool {
        configuration.members.allSatisfy { member in
            world.node(member)?.peer.disk.keyValue.durable.region.region.configuration
                == configuration
        }
    }

    /// Makes the node that can win campaign until its term is the highest. A node that missed
    /// membership changes may keep losing elections, several terms ahead. As in etcd, vote requests
    /// from an earlier term are ignored, so catching up unaided could take minutes.
    mutating func helpElection() {
        guard world.leader == nil, let winner = world.electable else { return }
        let latest = world.nodes.filter { $0.isUp }.map { $0.peer.raft.term }.max() ?? 0
        while !isOver, let own = world.node(winner)?.peer.raft.term, own <= latest {
            apply(.campaign(winner))
            advance(10)
            guard let now = world.node(winner)?.peer.raft.term, now > own else { return }
        }
    }

    /// Shuts down removed nodes, as an operator would, since they would keep asking for votes (§6).
    /// Also leaves a joint configuration that is not left automatically.
    mutating func settleMembers() {
        let configuration = world.configuration
        guard let leader = world.leader.flatMap(world.node) else {
            for node in world.nodes where !node.isUp { apply(.restart(node.id)) }
            return
        }
        for node in world.nodes where configuration.members.contains(node.id) != node.isUp {
            apply(node.isUp ? .crash(node.id, keep: nil) : .restart(node.id))
        }
        // As in etcd, a leader that became a learner rechecks commitIndex only when a new reply
        // arrives. An operator would transfer its leadership.
        if configuration.learners.contains(leader.id), let next = configuration.voters.first {
            apply(.transfer(leader.id, to: next))
        }
        if configuration.isJoint, !configuration.leavesItself,
            leader.peer.raft.pendingChange <= leader.peer.raft.log.applied
        {
            apply(.change(leader.id, .leave))
        }
    }
}
