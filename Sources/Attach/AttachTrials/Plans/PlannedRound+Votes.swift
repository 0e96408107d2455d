import AttachCore
import RaftCore

/// Rounds in which something happens to a node that has just voted. Where that changes its
/// votedFor, `FollowUps` lets a rival ask.
extension PlannedRound {
    /// Nothing is delivered but the first two candidates' requests to the old leader.
    var askTwice: Steps {
        ask(leader) + (stage >= .persistence ? [.run(.restart(leader))] : []) + ask(leader)
    }

    /// The old leader learns of the next term from a candidate whose log is too short, and is then
    /// asked twice. Neither of the two may start another term, so one restarts and one crashes.
    var askTwiceInKnownTerm: Steps {
        let denial: Steps = [
            .wait(among: others) { $0.isAskingForVotes(follower) }, .run(.restart(leader)),
            .deliver(from: follower, to: leader), .message(.drop, .from(follower)),
            .run(.crash(follower)),
        ]
        return fallBehind(follower) + denial + askTwice + [.run(.restart(follower))]
    }

    /// The follower votes for a third node, and nobody else learns of that election.
    var vote: Steps {
        let candidate: NodeID = others.first { $0 != leader } ?? leader
        if allows(.clockDrift) {
            return [.run(.timeout(candidate)), .deliver(from: candidate, to: follower)]
        }
        // A restart resets the follower's own timer, which must not fire first.
        return (stage >= .persistence ? [.run(.restart(follower))] : []) + ask(follower)
    }

    /// The leader's next request to the follower is a snapshot.
    var needSnapshot: Steps {
        fallBehind(follower) + [
            .run(.compact(leader)), provokeSnapshot(within: LateReplyRound.maxRoundTrips),
        ]
    }

    var hearFromLeader: Steps { hear(from: leader) }

    /// The winner's no-op is lost, because it would make the follower's log longer than a rival's.
    var hearFromWinner: Steps {
        let heartbeat = PlanStep.then { cluster, _ in
            cluster.leader.map { [.message(.drop, .from($0))] + hear(from: $0) } ?? []
        }
        return [.message(.deliver, .from(follower)), heartbeat]
    }

    private func hear(from sender: NodeID) -> Steps {
        [.awaitMessage(from: sender, to: follower), .deliver(from: sender, to: follower)]
    }

    /// Lets the leader and the follower talk until a snapshot is in flight.
    func provokeSnapshot(within roundTrips: Int) -> PlanStep {
        .then { cluster, _ in
            let isSent: Bool = cluster.network.messages(.to(follower)).contains {
                $0.message.kind == .snapshot
            }
            guard !isSent, roundTrips > 0 else { return [] }
            return [
                .deliver(from: leader, to: follower), .deliver(from: follower, to: leader),
                .awaitMessage(from: leader, to: follower), provokeSnapshot(within: roundTrips - 1),
            ]
        }
    }

    /// Nothing is delivered but the next candidate's request to a voter.
    private func ask(_ voter: NodeID) -> Steps {
        func candidate(in cluster: AttachedCluster) -> NodeID? {
            cluster.network.messages.first { $0.message.kind == .vote && $0.to == voter }?.from
        }
        return [
            .wait(among: [voter]) { candidate(in: $0) != nil },
            .then { cluster, _ in
                candidate(in: cluster).map { [.deliver(from: $0, to: voter)] } ?? []
            },
        ]
    }
}
