import RaftSim

/// One point in which the paper, TinyKV and etcd's raft differ, and what Raftarium does.
///
/// The texts are in the catalog, under names like `difference.firstEntry.paper`. A side without a
/// text has nothing to say on that point.
package enum ImplementationDifference: String, CaseIterable {
    // Elections
    case firstEntry, newLeader, timerResets, refusedVotes, ownVote, knownLeader, voteRequests
    case lostVote, liveLeader, oldTerm, preVote, electionWithSnapshot
    // Replication
    case heartbeat, refusedAppend, belowCommit, slowFollower, newCommit, messageOrder, sizeLimits
    case leaderWrite, ownMatch, snapshotOnWire, snapshotToSilent, nextDuringSnapshot
    // Storage
    case duringRound, ticks, takeover, snapshotCrash, logGC, repeatedCompaction
    case commitWrite, commitAfterCrash, stateAfterCrash
    // Members
    case changeCounts, firstChange, severalChanges, removedLeader, removedNode, emptyDisk
    // Requests
    case atFollower, read, readBehindWrite, repeatedRequest, sessions, lostPlace, emptyValue

    package enum Side: String, CaseIterable {
        case paper, tinykv, etcd, here
    }

    /// The switches that change what Raftarium does on this point.
    package var switches: [RuleSwitch] { RuleSwitch.allCases.filter { $0.point == self } }
}

extension RuleSwitch {
    /// The rule sets in which it is on.
    package var ruleSets: [RuleSet] { RuleSet.allCases.filter { $0.switches.contains(self) } }

    fileprivate var point: ImplementationDifference {
        switch self {
        case .startsInSnapshotTerm: .firstEntry
        case .fewTimerResets: .timerResets
        case .candidateStays: .refusedVotes
        case .ownVoteAtOnce: .ownVote
        case .votesDespiteLeader: .knownLeader
        case .staleRequestsRejected, .staleLeaderUntold: .oldTerm
        case .emptyAppendHeartbeats: .heartbeat
        case .backByOne: .refusedAppend
        case .everyAppendChecked: .belowCommit
        case .nextOnReply: .slowFollower
        case .commitUnannounced: .newCommit
        case .localCompaction: .logGC
        case .volatileCommit: .commitAfterCrash
        case .redirects: .atFollower
        case .ownMatchAtOnce: .ownMatch
        case .snapshotsToSilent: .snapshotToSilent
        case .nextAfterSnapshot: .nextDuringSnapshot
        case .chunksResetTimer, .staleSnapshotsReceived: .snapshotOnWire
        case .firstChangeAtOnce: .firstChange
        case .commitSynced: .commitWrite
        case .answersAtApply: .lostPlace
        case .loopAwaitsLoad: .takeover
        }
    }
}
