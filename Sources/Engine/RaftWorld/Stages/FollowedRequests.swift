import RaftCore
import RaftStore

/// The user's own requests. A workload's requests are not followed.
struct FollowedRequests: Sendable {
    struct Request: Sendable {
        let number: Int
        let node: NodeID
        let client: ClientID?
    }

    /// The newest request at each node, oldest first.
    fileprivate(set) var latest: [Request] = []
    /// The request whose stages are milestones, until it has passed them all. It is the newest one,
    /// so a burst stops only for its last write.
    fileprivate var current: Request?
    fileprivate var passed: [Milestone] = []
    /// The newest read that doesn't go through the log, until its node gets another request.
    fileprivate(set) var read: UserRequest?
    /// The term of the read's node when it was asked.
    fileprivate var readTerm: Term = 0

    fileprivate mutating func follow(_ request: Request) {
        latest.removeAll {
            $0.node == request.node || $0.client != nil && $0.client == request.client
        }
        latest.append(request)
        current = request
        passed = []
        if read?.node == request.node { read = nil }
    }
}

/// Some of these methods are mutating only to avoid copying the world for every event.
extension Simulation {
    /// The user's newest request that went through the log, or was meant to.
    package var latestUserRequest: RequestRecord? {
        stages.requests.latest.last.flatMap { requests.record($0.number) }
    }

    mutating func noteRequest(_ kind: Event.Kind, at node: NodeID) -> Milestone? {
        switch kind {
        case .order(.proposed):
            stages.requests.follow(.init(number: requests.count, node: node, client: nil))
        case .client(.clientSent(let client, let number, let target, _))
        where !clients[Int(client.rawValue) - 1].isWorking:
            stages.requests.follow(.init(number: number, node: target, client: client))
        case .client(.answered(let number, let answer)):
            if !answer.isResult, stages.requests.current?.number == number {
                stages.requests.current = nil
            }
            return isAwaitedByUser(number) ? .replied : nil
        default: break
        }
        if stages.requests.read?.isWaiting == true {
            noteReadProgress(kind, at: node)
            if stages.requests.read?.isSuccess == true { return .replied }
        }
        guard let request = stages.requests.current,
            let milestone = milestone(of: request, in: kind, at: node),
            stages.requests.passed.pass(milestone) != nil
        else { return nil }
        if milestone == .appliedByFollowers { stages.requests.current = nil }
        return milestone
    }

    /// Whether a request is the user's, and is not followed by more of the same burst.
    private mutating func isAwaitedByUser(_ number: Int) -> Bool {
        if isObserved { return attachedStore?.requests.last?.number == number }
        guard !stages.requests.latest.isEmpty else { return false }
        if stages.requests.latest.contains(where: { $0.number == number }) { return true }
        guard let record = requests.record(number), record.client == nil else { return false }
        return requests.record(number + 1)?.sentAt != record.sentAt
    }

    private mutating func milestone(
        of request: FollowedRequests.Request, in kind: Event.Kind, at node: NodeID
    ) -> Milestone? {
        guard let entry = requests.position(of: request.number) else { return nil }
        let isOwnNode: Bool = node == request.node
        switch kind {
        case .client(.requestProposed(request.number, _)): return .proposed
        case .loop(.persisted(_, let last, _, _)) where last >= entry.index:
            guard nodes[node.arrayIndex].peer.raft.log.entries.matches(entry) else { return nil }
            return isOwnNode ? .persisted : .copied
        case .loop(.persisted) where isOwnNode && follows(.commitSynced):
            return isSavedButUnapplied(entry, at: node) ? .commitSaved : nil
        case .network(.sent(_, .append, _)) where isOwnNode:
            // With asynchronous writes, the entry has left before it is on the disk.
            guard stages.requests.passed.last == .persisted else { return nil }
            return requests.record(request.number)?.entrySentAt == nil ? .entrySent : nil
        case .fact(.leader(.commitAdvanced(_, let commit, entry.term, _))):
            return commit.index >= entry.index ? .committed : nil
        case .fact(.follower(.commitLearned(let from, let to, _, _, _, _)))
        where from < entry.index && entry.index <= to:
            return nodes[node.arrayIndex].peer.raft.log.entries.matches(entry)
                ? .commitLearned : nil
        case .loop(.applied(_, let index)) where index >= entry.index && !isOwnNode:
            let followers = reachable(from: request.node).intersection(clusterConfiguration.members)
            return followers.subtracting(appliers(of: entry)).isEmpty ? .appliedByFollowers : nil
        default: return nil
        }
    }

    /// Whether a running node has yet to apply an entry whose commit is on its disk.
    package func isSavedButUnapplied(_ entry: Position, at node: NodeID) -> Bool {
        let server: Int = node.arrayIndex
        return nodes[server].isUp && nodes[server].peer.raft.log.entries.matches(entry)
            && nodes[server].peer.disk.raft.durable.local.hardState.commit >= entry.index
            && nodes[server].peer.machine.position.index < entry.index
    }

    /// The running nodes whose data includes an entry.
    package func appliers(of entry: Position) -> NodeSet {
        NodeSet(
            runningNodes.filter {
                nodes[$0.arrayIndex].peer.machine.position.index >= entry.index
                    && has(entry, at: $0)
            })
    }

    // MARK: Reads that bypass the log

    /// Notes the last element of `reads`.
    mutating func noteNewRead() {
        guard keepsRecords, let read = reads.last else { return }
        stages.requests.latest.removeAll { $0.node == read.node }
        stages.requests.readTerm = nodes[read.node.arrayIndex].peer.raft.term
        stages.requests.read = UserRequest(
            node: read.node, command: .payload(KeyValueCommand([.get(key: read.context)]).payload))
    }

    private mutating func noteReadProgress(_ kind: Event.Kind, at node: NodeID) {
        guard let read = reads.last, read.node == node else { return }
        let time: VirtualTime = now
        // A node forgets its unconfirmed reads when its term changes.
        var isLost: Bool =
            read.index == nil && nodes[node.arrayIndex].peer.raft.term != stages.requests.readTerm
        if case .order(.crashed) = kind { isLost = true }
        guard !isLost else {
            stages.requests.read?.end(.unknown, at: time)
            return
        }
        let machine: StateMachine = nodes[node.arrayIndex].peer.machine
        guard let index = read.index, machine.position.index >= index else { return }
        stages.requests.read?.end(.success([.value(machine.data[read.context])]), at: time)
    }
}
