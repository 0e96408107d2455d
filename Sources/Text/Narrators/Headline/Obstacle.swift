import Localization
import RaftSim

/// What keeps the cluster, or a part of it, from electing a leader or committing an entry.
package enum Obstacle: Equatable, Sendable {
    case tooFewRunning(NodeSet, Quorum)
    /// These leaders and candidates can't reach a majority. Followers don't need one.
    case cutOff(NodeSet)
    case slowVotes(SlowVotes)

    /// - Returns: nil if there is none. A log doesn't tell which nodes and links work.
    package init?(in world: Simulation) {
        guard world.source != .log else { return nil }
        let running: NodeSet = world.runningNodes
        // During a membership change, some nodes may need fewer voters than others.
        if !world.hasRunningMajority, !running.contains(where: world.reachesMajority) {
            let quorum: Quorum = world.clusterQuorum
            self = .tooFewRunning(running.intersection(quorum.voters), quorum)
            return
        }
        let stuck: [NodeID] = running.filter { Self.isStuck($0, in: world) }
        // A node that can reach a rival in a later term is about to be a follower.
        let lasting: [NodeID] = stuck.filter { node in
            let later: NodeSet = world.members(beyondTermOf: node)
            return later.intersection(NodeSet(stuck)).intersection(world.reachable(from: node))
                .isEmpty
        }
        if !lasting.isEmpty {
            self = .cutOff(NodeSet(lasting))
            return
        }
        guard world.currentLeader == nil, let slow = SlowVotes(in: world) else { return nil }
        self = .slowVotes(slow)
    }

    private static func isStuck(_ node: NodeID, in world: Simulation) -> Bool {
        let role: Role? = world.state(of: node).role
        return role != nil && role != .follower && !world.reachesMajority(node)
    }

    /// Whether its sentence is still true, although other nodes may be cut off too by now.
    func holds(in world: Simulation) -> Bool {
        guard case .cutOff(let nodes) = self else { return self == Obstacle(in: world) }
        return nodes.allSatisfy { Self.isStuck($0, in: world) }
    }

    /// Whether it is in the way of all of some nodes. No nodes stand for the whole cluster.
    func blocks(_ nodes: NodeSet) -> Bool {
        switch self {
        case .tooFewRunning, .slowVotes: true
        case .cutOff(let side): !nodes.isEmpty && nodes.subtracting(side).isEmpty
        }
    }

    package func sentence(_ l10n: Localizer) -> String {
        switch self {
        case .cutOff(let side): return l10n.say("obstacle.cutOff", "nodes" => l10n.names(side))
        case .slowVotes(let slow): return slow.remark(l10n)
        case .tooFewRunning(let running, let quorum):
            guard !running.isEmpty else { return l10n.say("obstacle.noneRunning") }
            guard quorum.outgoing == nil else { return l10n.say("obstacle.tooFewForBoth") }
            return l10n.say(
                "obstacle.tooFewRunning", count: running.count,
                "voters" => quorum.voters.count, "needed" => quorum.needed)
        }
    }
}

extension HeadlineClaim {
    /// The one candidate whose campaign it reports a start or a vote of.
    var candidate: NodeID? {
        switch self {
        case .campaign(let campaign, _): campaign.node
        case .vote(let vote): vote.campaign.node
        case .stepDown(let vote): vote.isGranted ? vote.candidate : nil
        case .happened(let event): event.milestone == .voteLost ? event.candidate : nil
        default: nil
        }
    }

    /// The nodes that its second line is about, if that has only a routine detail or is blank.
    /// It is empty for a detail about the whole cluster, and nil for a reason.
    var routineSubject: NodeSet? {
        switch self {
        case .campaign(let campaign, _): campaign.routineSubject
        case .vote(let vote): vote.isCounted ? vote.campaign.routineSubject : [vote.campaign.node]
        case .contest(let rivals), .lostContest(let rivals, _): NodeSet(rivals.map { $0.node })
        case .backlog(let backlog): backlog.isRoutine ? [backlog.leader] : nil
        case .write(let write): write.backlog.flatMap { $0.isRoutine ? [$0.leader] : nil }
        case .happened(let event): event.node == .none ? [] : [event.node]
        case .requests(let requests): [requests[0].node]
        case .leader(let leader, _, _): [leader]
        case .crash(_, let loss): loss.count == 0 ? [] : nil
        case .event(let news): [.restarted, .frozen, .termLost].contains(news.topic) ? [] : nil
        case .nextTimeout, .leaderless, .manualTimeouts, .manualPace: []
        default: nil
        }
    }
}

extension CampaignProgress {
    fileprivate var routineSubject: NodeSet? {
        switch rest {
        case .ownVote, .silence, .inFlight: [node]
        // This says that it is cut off, but not that the others are down.
        case .noMajority: []
        case .isolated, .lost, .refused: nil
        }
    }
}

extension UncommittedEntries {
    /// Whether its first entry merely waits for the leader's disk.
    fileprivate var isRoutine: Bool {
        if case .acknowledgments(_, _, .ownWrite)? = open?.wait { committed == nil } else { false }
    }
}
