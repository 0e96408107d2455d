import AttachCore
import RaftCore

/// Rounds among three nodes in which a new leader meets a snapshot that it has not sent.
extension PlannedRound {
    /// A deposed leader has a snapshot that is followed by conflicting entries, and a leader that
    /// has compacted nothing repairs its log. The snapshot is first its own, and then another's.
    var conflictAfterSnapshot: Steps {
        conflictAfterOwnSnapshot + [.run(.stabilize([], commits: true))]
            + Self.steps(at: stage) { round, _ in round.conflictAfterInstalledSnapshot }
    }

    private var followers: NodeSet { all.subtracting([leader]) }

    /// The leader keeps more entries of its own than its successor commits in their place.
    private var strandEntries: Steps {
        let deposal: Steps = [.message(.drop, .from(leader)), .run(.elect(among: followers))]
        return proposals(6, at: leader) + deposal + fallBehind(leader)
    }

    private var conflictAfterOwnSnapshot: Steps {
        let compaction: Steps = proposals(2) + [.replicate(), .run(.compact(leader))]
        // Only a third leader starts beyond the first conflict, and so has to back up.
        let election: Steps =
            followers.map { .run(.restart($0)) } + [
                .run(.elect(among: followers))
            ]
        return compaction + strandEntries + election
    }

    private var conflictAfterInstalledSnapshot: Steps {
        let repair = PlanStep.then { cluster, _ in
            let successor: NodeID = cluster.leader ?? follower
            let installation: Steps = [.run(.compact(successor)), .replicate()]
            return installation + fallBehind(leader) + [
                .run(.stabilize(all.subtracting([successor]), commits: true))
            ]
        }
        return strandEntries + [repair]
    }

    /// One Ready has both a snapshot and the entry after it. Most leaders send nothing until their
    /// snapshot is acknowledged, so the entry is the next leader's no-op.
    var snapshotWithEntries: Steps {
        let third: NodeID = others.first { $0 != leader } ?? leader
        let absence = PlanStep.then { start, _ in
            let end: Int = start[follower].state?.log?.lastIndex ?? 0
            // A store compacts only by itself, at some later tick.
            let compaction: Steps = [
                .replicate(among: others), .run(.compact(leader)),
                .wait(among: others) { $0[leader].state?.log?.base ?? .max > end },
            ]
            return [.run(.crash(follower))] + proposals(8) + compaction
        }
        return [
            absence, .message(.drop, .to(follower)), .run(.restart(follower)),
            provokeSnapshot(within: LateReplyRound.maxRoundTrips), .run(.timeout(third)),
            .run(.settle(among: others)), .message(.deliver, .to(follower)),
        ]
    }
}
