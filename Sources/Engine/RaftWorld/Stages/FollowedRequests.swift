import RaftCore
import RaftStore

/// The user's own requests. A workload's requests are not followed.
struct FollowedRequests: Sendable {
    struct Request: Sendable {
        let number: Int
        let node: NodeID
        let client: ClientID?
        let burst: Int
    }

    /// How far a request has come.
    fileprivate struct Progress: Sendable {
        let request: Request
        /// Whether it stands for earlier requests to its node at its instant.
        let endsBurst: Bool
        /// Where the request has become an entry, if its own node has forwarded it.
        var forwarded: (leader: NodeID, entry: Position)?
        var passed: [Milestone] = []

        var leader: NodeID { forwarded?.leader ?? request.node }
    }

    /// Requests that are stuck would otherwise pile up, and slow down every event.
    private static let mostUnfinished = 8
    /// History needs a read's result when it makes the row, which is soon after the read.
    private static let mostAnsweredReads = 64

    /// The newest request at each node, oldest first.
    fileprivate(set) var latest: [Request] = []
    /// The requests that have stages left, oldest first. Of a burst, only the last one is here.
    fileprivate var unfinished: [Progress] = []
    /// The newest read that doesn't go through the log, until its node gets another request.
    fileprivate(set) var read: UserRequest?
    /// The term of the read's node when it was asked.
    fileprivate var readTerm: Term = 0
    /// The last such reads that have a result, with the events that answered them.
    fileprivate var answeredReads: [(event: Int, read: UserRequest)] = []

    fileprivate mutating func follow(_ request: Request) {
        latest.removeAll {
            $0.node == request.node || $0.client != nil && $0.client == request.client
        }
        latest.append(request)
        let burst: Int? = unfinished.lastIndex {
            $0.request.node == request.node && $0.request.burst == request.burst
        }
        if let burst { unfinished.remove(at: burst) }
        if unfinished.count == Self.mostUnfinished { unfinished.removeFirst() }
        unfinished.append(Progress(request: request, endsBurst: burst != nil))
        if read?.node == request.node { read = nil }
    }

    /// Follows a forwarded request to the leader that has appended it. A duplicate is left alone.
    mutating func follow(_ number: Int, to leader: NodeID, as entry: Position) -> StoryMark {
        guard let offset = unfinished.firstIndex(where: { $0.request.number == number }),
            unfinished[offset].forwarded == nil
        else { return .unmarked }
        unfinished[offset].forwarded = (leader, entry)
        return StoryMark(milestone: unfinished[offset].passed.pass(.proposed), request: number)
    }

    /// Of a burst, only the first loss is told. The request is still followed, because a copy of
    /// its message may arrive.
    mutating func noteLostForward(from node: NodeID) -> StoryMark {
        guard
            let offset = unfinished.firstIndex(where: {
                $0.request.node == node && $0.passed.isEmpty
            })
        else { return .unmarked }
        return StoryMark(milestone: unfinished[offset].passed.pass(.forwardLost))
    }

    fileprivate mutating func keepResultOfRead(answeredIn event: Int) {
        guard let read else { return }
        if answeredReads.count == Self.mostAnsweredReads { answeredReads.removeFirst() }
        answeredReads.append((event, read))
    }
}

/// Some of these methods are mutating only to avoid copying the world for every event.
extension Simulation {
    /// The user's newest request that went through the log, or was meant to.
    package var latestUserRequest: RequestRecord? {
        stages.requests.latest.last.flatMap { requests.record($0.number) }
    }

    /// The user's request of which an event is a stage; nil if there is none, or it is forgotten.
    package func userRequest(of event: Event) -> UserRequest? {
        if let answered = stages.requests.answeredReads.last(where: { $0.event == event.number }) {
            return answered.read
        }
        if let store = attachedStore {
            return store.requests.last { $0.number == event.request }.map { UserRequest($0) }
        }
        return requests.record(event.request).map { UserRequest($0, in: self) }
    }

    mutating func noteRequest(_ kind: Event.Kind, at node: NodeID, number event: Int) -> StoryMark {
        let burst: Int = requests.burst
        switch kind {
        case .order(.proposed):
            stages.requests.follow(
                .init(number: requests.count, node: node, client: nil, burst: burst))
        case .client(.clientSent(let client, let number, let target, _)):
            guard !clients[Int(client.rawValue) - 1].isWorking else { return .minor }
            stages.requests.follow(
                .init(number: number, node: target, client: client, burst: burst))
        case .client(.answered(let number, let answer)): return noteAnswer(answer, to: number)
        default: break
        }
        if stages.requests.read?.isWaiting == true {
            noteReadProgress(kind, at: node)
            if stages.requests.read?.isSuccess == true {
                stages.requests.keepResultOfRead(answeredIn: event)
                return .stage(.replied)
            }
        }
        return stages.requests.unfinished.isEmpty ? .unmarked : noteProgress(kind, at: node)
    }

    private mutating func noteAnswer(_ answer: AnswerKind, to number: Int) -> StoryMark {
        switch answer {
        case .result, .forwarded: break
        default: stages.requests.unfinished.removeAll { $0.request.number == number }
        }
        return isAwaitedByUser(number) ? StoryMark(milestone: .replied, request: number) : .unmarked
    }

    /// If several requests pass a stage in one event, the newest stands for them all.
    private mutating func noteProgress(_ kind: Event.Kind, at node: NodeID) -> StoryMark {
        var mark = StoryMark.unmarked
        var hasFinished = false
        for offset in stages.requests.unfinished.indices {
            let progress: FollowedRequests.Progress = stages.requests.unfinished[offset]
            guard let stage = milestone(after: progress, in: kind, at: node),
                stages.requests.unfinished[offset].passed.pass(stage) != nil
            else { continue }
            hasFinished = hasFinished || stage == .appliedByFollowers
            guard !isOldNews(stage, of: progress, in: kind) else { continue }
            mark = StoryMark(milestone: stage, request: progress.request.number)
        }
        if hasFinished {
            stages.requests.unfinished.removeAll { $0.passed.last == .appliedByFollowers }
        }
        return mark
    }

    /// The last follower may have got the entry in a snapshot, or may have left. That is noticed
    /// only when some node applies a later entry.
    private mutating func isOldNews(
        _ stage: Milestone, of progress: FollowedRequests.Progress, in kind: Event.Kind
    ) -> Bool {
        guard stage == .appliedByFollowers, case .loop(.applied(let first, _)) = kind,
            let entry = position(of: progress)
        else { return false }
        return entry.index < first
    }

    /// Whether a leader commits entries while the last write of a burst is still to come.
    mutating func isEarlyCommitOfBurst(_ kind: Event.Kind, at node: NodeID) -> Bool {
        guard case .fact(.leader(.commitAdvanced(_, let commit, let term, _))) = kind else {
            return false
        }
        for progress in stages.requests.unfinished
        where progress.endsBurst && progress.leader == node {
            guard let last = position(of: progress) else { continue }
            if last.term == term, last.index > commit.index { return true }
        }
        return false
    }

    private mutating func position(of progress: FollowedRequests.Progress) -> Position? {
        progress.forwarded?.entry ?? requests.position(of: progress.request.number)
    }

    /// Whether a request is the user's, and is not followed by more of the same burst.
    private mutating func isAwaitedByUser(_ number: Int) -> Bool {
        if isObserved { return attachedStore?.requests.last?.number == number }
        guard !stages.requests.latest.isEmpty else { return false }
        if stages.requests.latest.contains(where: { $0.number == number }) { return true }
        guard let record = requests.record(number), record.client == nil else { return false }
        return requests.record(number + 1)?.burst != record.burst
    }

    private mutating func milestone(
        after progress: FollowedRequests.Progress, in kind: Event.Kind, at node: NodeID
    ) -> Milestone? {
        guard let entry = position(of: progress) else { return nil }
        let request: FollowedRequests.Request = progress.request
        let isOwnNode: Bool = node == progress.leader
        switch kind {
        case .client(.requestProposed(request.number, _)): return .proposed
        case .loop(.persisted(_, let last, _, _)) where last >= entry.index:
            guard nodes[node.arrayIndex].peer.raft.log.entries.matches(entry) else { return nil }
            return isOwnNode ? .persisted : .copied
        case .loop(.persisted) where isOwnNode && follows(.commitSynced):
            return isSavedButUnapplied(entry, at: node) ? .commitSaved : nil
        case .network(.sent(_, .append, _)) where isOwnNode:
            // With asynchronous writes, the entry has left before it is on the disk.
            guard progress.passed.last == .persisted, let record = requests.record(request.number)
            else { return nil }
            return self.entry(of: record)?.sentAt == nil ? .entrySent : nil
        case .fact(.leader(.commitAdvanced(_, let commit, entry.term, _))):
            return commit.index >= entry.index ? .committed : nil
        case .fact(.follower(.commitLearned(let from, let to, _, _, _, _)))
        where from < entry.index && entry.index <= to:
            return nodes[node.arrayIndex].peer.raft.log.entries.matches(entry)
                ? .commitLearned : nil
        case .loop(.applied(_, let index)) where index >= entry.index && !isOwnNode:
            let followers = reachable(from: progress.leader).intersection(
                clusterConfiguration.members)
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
        stages.requests.read = UserRequest(read)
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
