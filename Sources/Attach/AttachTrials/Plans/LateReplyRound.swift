import AttachCore
import RaftCore

/// A round among three nodes that provokes a reply, holds it across a change, and then delivers it.
struct LateReplyRound {
    typealias Steps = [PlanStep]

    private let reply: LateReply
    private let round: PlannedRound
    private let caller, callee: NodeID

    /// How many round trips may pass before the wanted reply is sent. A leader may need a heartbeat
    /// and a rejection, and may have to wait for its snapshot.
    static let maxRoundTrips = 6

    static func steps(_ reply: LateReply, in round: PlannedRound) -> Steps {
        let (leader, follower) = (round.leader, round.follower)
        let rest = round.all.subtracting([leader])
        func hold(from callee: NodeID, to caller: NodeID) -> Steps {
            LateReplyRound(reply: reply, round: round, caller: caller, callee: callee).steps
        }
        // A new leader starts at the end of its own log, where the node has no matching entry.
        func rejection(by node: NodeID) -> PlanStep {
            .then { cluster, _ in
                let voters = round.all.subtracting([cluster.leader ?? leader])
                guard let successor = voters.first(where: { $0 != node }) else { return [] }
                return [.run(.elect(among: voters))] + hold(from: node, to: successor)
            }
        }
        // The follower hears nothing, so it campaigns.
        let campaign = PlanStep.wait(among: round.all.subtracting([follower])) {
            $0.isAskingForVotes(follower)
        }
        switch reply.kind {
        case .accepted: return round.proposals(2) + hold(from: follower, to: leader)
        case .logTooShort: return round.fallBehind(follower) + [rejection(by: follower)]
        case .conflict:
            let deposal: Steps = [.message(.drop, .from(leader)), .run(.elect(among: rest))]
            return round.proposals(3) + deposal + round.fallBehind(leader) + [rejection(by: leader)]
        case .snapshot:
            return round.fallBehind(follower) + [.run(.compact(leader))]
                + hold(from: follower, to: leader)
        case .voteGranted: return [campaign] + hold(from: leader, to: follower)
        case .voteDenied:
            return round.fallBehind(follower) + [campaign] + hold(from: leader, to: follower)
        }
    }

    /// The caller and the third node, which are a majority.
    private var others: NodeSet { round.all.subtracting([callee]) }

    /// Whether later replies may overtake the held one. Otherwise, they arrive after it.
    private var reorders: Bool { round.allows(.reordering) }

    private var request: Steps {
        [.awaitMessage(from: caller, to: callee), .deliver(from: caller, to: callee)]
    }

    private var steps: Steps {
        let arrival: Steps = [.deliver(from: callee, to: caller), .replicate(rounds: 2)]
        return provoke(within: Self.maxRoundTrips) + change + arrival
    }

    /// Lets the two nodes talk until the reply is in flight, and holds it.
    private func provoke(within roundTrips: Int) -> Steps {
        let next = PlanStep.then { cluster, _ in
            let isSent = cluster.network.messages(.from(callee)).contains(where: reply.matches)
            if !isSent, roundTrips > 1 {
                return [.deliver(from: callee, to: caller)] + provoke(within: roundTrips - 1)
            }
            if reorders { return [.message(.hold, .from(callee))] }
            let isRejection = reply.kind == .logTooShort || reply.kind == .conflict
            let keepsTerm = reply.change != .newTerm && reply.change != .callerIsReelected
            guard isRejection, keepsTerm else { return [] }
            // One rejection has to arrive for the follower to catch up, so a second one is late.
            return round.proposals(1, at: caller) + request + [
                backUp(within: 2 * Self.maxRoundTrips)
            ]
        }
        return request + [next]
    }

    /// Delivers the replies one at a time, until the follower has accepted entries.
    private func backUp(within replies: Int) -> PlanStep {
        .then { cluster, _ in
            let queue: [NodeMessage] = cluster.network.messages(.from(callee)).map(\.message)
            let hasAccepted = queue.contains { $0.kind == .appendReply && $0.isSuccess == true }
            guard !hasAccepted, !queue.isEmpty, replies > 0 else { return [] }
            let oldest = MessageSelection.one(from: callee, to: caller, position: 0)
            return [
                .message(.deliver, oldest), .deliver(from: caller, to: callee),
                backUp(within: replies - 1),
            ]
        }
    }

    private var change: Steps {
        switch reply.change {
        case .catchUp: catchUp
        case .callerCompacts: catchUp + [.run(.compact(caller))]
        case .calleePassesSnapshot: catchUp + [.run(.compact(caller))] + catchUp
        case .calleeCompacts: catchUp + [.run(.compact(callee))]
        // The caller's snapshot is then older than the callee's.
        case .bothCompact: catchUp + [.run(.compact(caller))] + catchUp + [.run(.compact(callee))]
        case .newTerm: [nextTerm]
        // With the shorter log, the caller could not win.
        case .callerIsReelected: reply.kind == .voteDenied ? catchUp + reelection : reelection
        }
    }

    /// All nodes apply one more entry.
    private var catchUp: Steps {
        let group: NodeSet = reorders ? [] : others
        let election = PlanStep.then { cluster, _ in
            cluster.leader == nil ? [.run(.elect(among: group))] : []
        }
        // A candidate may still win its election without the held vote.
        let steps: Steps =
            [.run(.settle(among: others)), election] + round.proposals(1) + [
                .replicate(among: group)
            ]
        return reorders ? steps : steps + [.message(.deliver, .to(callee))]
    }

    /// A leader is replaced, and a candidate times out.
    private var nextTerm: PlanStep {
        .then { start, _ in
            let isLeader = start.leader == caller
            let wait = PlanStep.wait(among: isLeader ? others : [caller]) {
                $0[caller].state?.term != start[caller].state?.term
            }
            guard isLeader else { return [wait] }
            let rest = round.all.subtracting([caller])
            return [.message(.drop, .from(caller)), .run(.elect(among: rest))] + catchUp + [wait]
        }
    }

    /// The third node deposes the caller, but lacks its last entry and so cannot win.
    private var reelection: Steps {
        let third = others.first { $0 != caller } ?? caller
        let election: Steps = [
            .wait(among: [caller]) { $0.isAskingForVotes(third) },
            .message(.drop, .from(caller)), .run(.settle(among: others)),
            .run(.elect(among: others)),
        ]
        return round.proposals(1, at: caller) + election + round.proposals(1)
    }
}
