import AttachCore
import RaftCore

/// Remembers the moments of a run at which a promise may not hold, and afterward tries the few
/// commands that would show the harm: the node restarts, and a rival asks for its vote.
struct FollowUps {
    /// A cluster, and the commands that have led to it.
    struct Attempt {
        private(set) var cluster: AttachedCluster
        private(set) var schedule: Schedule

        fileprivate mutating func run(_ command: ClusterCommand, isStillWaiting: Bool = false) {
            guard cluster.isRunning else { return }
            schedule.append(command, extendingLast: isStillWaiting)
            cluster.run(command)
        }
    }

    private let testsRestarts: Bool
    /// The first promise of each kind. Only a restart shows whether it was saved.
    private var promises: [(node: NodeID, moment: Attempt)] = []
    private var changedVotes: [(voter: NodeTerm, moment: Attempt)] = []

    /// How many changed votes of a run, and how many rivals for each, are tried. Each try repeats
    /// the run up to that moment.
    private static let (voteLimit, rivalLimit) = (2, 2)

    init(at stage: Stage) { testsRestarts = stage >= .persistence }

    /// Call this after each command.
    mutating func watch(_ cluster: AttachedCluster, after schedule: Schedule) {
        for (_, node) in cluster.checker.firstPromises.dropFirst(promises.count) where testsRestarts
        {
            promises.append((node, Attempt(cluster: cluster, schedule: schedule)))
        }
        for node in cluster.allNodes where changedVotes.count < Self.voteLimit {
            let voter = NodeTerm(node: node, term: cluster[node].state?.term ?? 0)
            guard !changedVotes.contains(where: { $0.voter == voter }),
                !rivals(at: node, in: cluster).isEmpty
            else { continue }
            changedVotes.append((voter, Attempt(cluster: cluster, schedule: schedule)))
        }
    }

    /// Runs the follow-ups, up to the first that fails.
    func attempts() -> [Attempt] {
        let voters = changedVotes.map { (node: $0.voter.node, moment: $0.moment) }
        let cases =
            voters.map { ($0, false) } + (testsRestarts ? voters + promises : []).map { ($0, true) }
        var attempts: [Attempt] = []
        for ((node, moment), restarts) in cases {
            var start: Attempt = moment
            if restarts { start.run(.restart(node)) }
            attempts.append(start)
            for rival in rivals(at: node, in: start.cluster)
            where attempts.last?.cluster.failure == nil {
                attempts.append(start.asking(node, forVoteFor: rival))
            }
            if attempts.last?.cluster.failure != nil { break }
        }
        return attempts
    }

    /// The nodes that could still get a second vote from one whose votedFor has changed.
    private func rivals(at voter: NodeID, in cluster: AttachedCluster) -> [NodeID] {
        guard cluster.checker.hasChangedVote(voter), cluster[voter].isUp,
            let own = cluster[voter].state
        else { return [] }
        let granted: NodeID? = cluster.checker.votes[NodeTerm(node: voter, term: own.term)]
        let all: [NodeID] = cluster.allNodes.filter { rival in
            guard rival != voter, rival != granted, cluster[rival].isUp,
                let state = cluster[rival].state,
                state.log?.lastIndex ?? .max >= own.log?.lastIndex ?? 0
            else { return false }
            let canCampaign: Bool =
                state.term == own.term - 1 && (state.role != .leader || testsRestarts)
            return canCampaign || cluster.isAsking(rival, voter, in: own.term)
        }
        // If votedFor names another node, that one has the best chance.
        return Array(
            (all.filter { $0 == own.vote } + all.filter { $0 != own.vote }).prefix(Self.rivalLimit))
    }
}

extension FollowUps.Attempt {
    /// Lets a rival campaign in the voter's term, and delivers its request.
    fileprivate func asking(_ voter: NodeID, forVoteFor rival: NodeID) -> Self {
        var attempt: Self = self
        let term: Int = cluster[voter].state?.term ?? 0
        if cluster.network.isCut(from: rival, to: voter) { attempt.run(.heal(nil)) }
        let mustCampaign: Bool = !cluster.isAsking(rival, voter, in: term)
        if mustCampaign, cluster[rival].state?.role == .leader { attempt.run(.restart(rival)) }
        let tick = ClusterCommand.run(milliseconds: cluster.greeting.tick, among: [rival])
        if mustCampaign, cluster.setup.allows(.clockDrift, cluster.greeting) {
            attempt.run(.timeout(rival))
        }
        for waited in 0..<PlanStep.longestWait {
            let hasLeftTerm: Bool = attempt.cluster[voter].state?.term != term
            if hasLeftTerm || attempt.cluster.isAsking(rival, voter, in: term) { break }
            attempt.run(tick, isStillWaiting: waited > 0)
        }
        for flight in attempt.cluster.network.messages(.from(rival)) where flight.to == voter {
            attempt.run(.message(.deliver, .one(from: rival, to: voter, position: 0)))
        }
        return attempt
    }
}

extension AttachedCluster {
    fileprivate func isAsking(_ candidate: NodeID, _ voter: NodeID, in term: Int) -> Bool {
        network.messages(.from(candidate)).contains {
            $0.to == voter && $0.message.kind == .vote && $0.message.term == term
        }
    }
}
