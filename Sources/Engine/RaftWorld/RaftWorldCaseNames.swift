// The names of cases, for reports and message keys. A browser has no reflection to find them.

extension Invariant: CustomStringConvertible {
    public var description: String {
        switch self {
        case .electionSafety: "electionSafety"
        case .voteOnce: "voteOnce"
        case .monotonic: "monotonic"
        case .ordered: "ordered"
        case .appendOnly: "appendOnly"
        case .logMatching: "logMatching"
        case .logTerms: "logTerms"
        case .stateMachineSafety: "stateMachineSafety"
        case .leaderCompleteness: "leaderCompleteness"
        case .matchIsDurable: "matchIsDurable"
        case .electableIsComplete: "electableIsComplete"
        case .appliedWithData: "appliedWithData"
        case .logIsWhole: "logIsWhole"
        case .recoverable: "recoverable"
        case .answeredOnce: "answeredOnce"
        case .acknowledgedIsCommitted: "acknowledgedIsCommitted"
        case .readIsFresh: "readIsFresh"
        case .clientHistory: "clientHistory"
        case .electedByMajority: "electedByMajority"
        case .committedByMajority: "committedByMajority"
        case .preVoteChangesNothing: "preVoteChangesNothing"
        case .leaderIsHeard: "leaderIsHeard"
        case .windowIsKept: "windowIsKept"
        case .snapshotIsChosen: "snapshotIsChosen"
        case .sendingHasEffect: "sendingHasEffect"
        case .workGoesOn: "workGoesOn"
        case .linearizable: "linearizable"
        case .membersFollowLog: "membersFollowLog"
        case .oneChange: "oneChange"
        case .onlyVotersLead: "onlyVotersLead"
        case .transferIsCaughtUp: "transferIsCaughtUp"
        case .readIndexIsFresh: "readIndexIsFresh"
        case .leavingHasReason: "leavingHasReason"
        }
    }
}

extension StandingWork: CustomStringConvertible {
    public var description: String {
        switch self {
        case .readyLoop: "readyLoop"
        case .snapshots: "snapshots"
        case .deletion: "deletion"
        case .nextRound: "nextRound"
        case .writes: "writes"
        case .commit: "commit"
        case .reads: "reads"
        case .transfer: "transfer"
        }
    }
}

extension LossReason: CustomStringConvertible {
    public var description: String {
        switch self {
        case .linkCut: "linkCut"
        case .chance: "chance"
        case .receiverDown: "receiverDown"
        case .dropped: "dropped"
        case .damaged: "damaged"
        }
    }
}

extension InputRefusal: CustomStringConvertible {
    public var description: String {
        switch self {
        case .dropped: "dropped"
        case .unknownPeer: "unknownPeer"
        case .receiverIsDown: "receiverIsDown"
        case .noSuchMessage: "noSuchMessage"
        case .noSuchNode: "noSuchNode"
        case .wrongState: "wrongState"
        case .notLeader: "notLeader"
        case .staleCommand: "staleCommand"
        case .epochNotMatch: "epochNotMatch"
        case .regionNotFound: "regionNotFound"
        case .clientBusy: "clientBusy"
        case .cannotStart: "cannotStart"
        case .handingOver: "handingOver"
        case .noLeader: "noLeader"
        case .invariantBroken: "invariantBroken"
        case .nothingBroken: "nothingBroken"
        case .onlyWatched: "onlyWatched"
        case .nodeTwice: "nodeTwice"
        }
    }
}

extension MajorityLack: CustomStringConvertible {
    public var description: String {
        switch self {
        case .voters: "voters"
        case .oldVoters: "oldVoters"
        case .newVoters: "newVoters"
        case .disk: "disk"
        }
    }
}
