import RaftCore

/// The names that the screen has for messages and fields, in the words of the paper and of TinyKV.
/// A condition accepts them besides its own.
extension MessageKind {
    /// The names of one word. A request's name followed by `reply` names its reply.
    var displayedNames: [String] {
        switch self {
        case .append: ["AppendEntries", "MsgAppend", "append"]
        case .appendResponse: ["AppendEntriesReply", "MsgAppendResponse"]
        case .vote: ["RequestVote", "MsgRequestVote"]
        case .voteResponse: ["RequestVoteReply", "MsgRequestVoteResponse", "vote"]
        case .preVote: ["PreVote", "MsgRequestPreVote"]
        case .preVoteResponse: ["PreVoteReply", "MsgRequestPreVoteResponse"]
        case .snapshot: ["InstallSnapshot", "MsgSnapshot", "snapshot"]
        case .heartbeat: ["Heartbeat"]
        case .heartbeatResponse: ["HeartbeatReply", "MsgHeartbeatResponse"]
        case .proposal: ["Proposal", "MsgPropose"]
        case .timeoutNow: ["TimeoutNow"]
        case .transferLeader: ["TransferLeader"]
        case .readIndex: ["ReadIndex"]
        case .readIndexResponse: ["ReadIndexReply"]
        }
    }

    /// The kind that answers this one; nil if there is none.
    var replyKind: MessageKind? {
        switch self {
        case .append: .appendResponse
        case .vote: .voteResponse
        case .preVote: .preVoteResponse
        case .heartbeat: .heartbeatResponse
        case .readIndex: .readIndexResponse
        case .appendResponse, .voteResponse, .preVoteResponse, .heartbeatResponse,
            .readIndexResponse, .snapshot, .proposal, .timeoutNow, .transferLeader:
            nil
        }
    }
}

extension FieldName {
    var displayedNames: [String] {
        switch self {
        case .role: ["State"]
        case .term: ["currentTerm"]
        case .commit: ["commitIndex", "committed"]
        case .applied: ["lastApplied", "AppliedIndex"]
        case .first: ["firstIndex"]
        case .last: ["lastIndex", "lastLogIndex"]
        case .truncated: ["TruncatedState", "TruncatedIndex", "compacted"]
        case .snapshot: ["lastIncludedIndex"]
        case .vote: ["votedFor", "voted"]
        case .lead: ["leader", "leaderId"]
        case .match: ["matchIndex"]
        case .next: ["nextIndex"]
        case .deleted, .alive: []
        }
    }
}

extension RoleWord {
    var displayedNames: [String] {
        switch self {
        case .follower: ["follower", "StateFollower"]
        case .precandidate: ["pre-cand.", "pre-cand", "pre-candidate", "StatePreCandidate"]
        case .candidate: ["candidate", "StateCandidate"]
        case .leader: ["leader", "StateLeader"]
        case .down: ["crashed"]
        }
    }
}

extension Substring {
    /// Whether it is one of the names. Case is ignored, because the screen varies it.
    func isAmong(_ names: [String]) -> Bool {
        func folded(_ byte: UInt8) -> UInt8 {
            let isUpper: Bool = (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(byte)
            return isUpper ? byte - UInt8(ascii: "A") + UInt8(ascii: "a") : byte
        }
        return names.contains { $0.utf8.elementsEqual(utf8) { folded($0) == folded($1) } }
    }
}
