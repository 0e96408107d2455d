import RaftCore

/// A lack of progress among nodes that were up and connected, with what they did instead.
package struct Stall: Hashable, Sendable {
    /// What did not happen.
    package enum Goal: Hashable, Sendable {
        case election
        /// That every node applies a new command.
        case newCommand
        /// That the leader commits an entry of its term without a further proposal.
        case pendingEntry
        /// That every node applies what it has committed, without a further proposal.
        case applying
        /// That an idle cluster keeps one of its leaders.
        case stableLeader
        /// That the leader's heartbeats keep its followers from starting an election.
        case heartbeats
        /// That a follower catches up within the lab's deadline, although it is getting there.
        case catchUp
        /// That a command is applied within the lab's deadline, without a second try.
        case promptAgreement
    }

    /// An observation that helps to explain a stall.
    package enum Cause: Hashable, Sendable {
        /// The node's state could not be read, which usually means that its lock is held.
        case busy(NodeID)
        case neverCampaigned(NodeSet)
        /// The node keeps sending a leader's requests, but does not report that role.
        case leadsUnannounced(NodeID)
        case votesIgnored(candidate: NodeID, term: Int, voters: NodeSet)
        /// - Parameter blocker: a node outside the group to which its call was blocked.
        case neverAsked(candidate: NodeID, voter: NodeID, blocker: NodeID?)
        case refused(Refusal)
        /// In this many terms, several nodes campaigned and nobody won.
        case splitVotes(terms: Int)
        case leadersChanged(count: Int)
        /// None of the changing leaders sent a leader's request.
        case noHeartbeats(lastLeader: NodeID)
        case silent(leader: NodeID, follower: NodeID, milliseconds: Int, blocker: NodeID?)
        /// A follower campaigned this soon after a request from its leader.
        case impatient(follower: NodeID, leader: NodeID, milliseconds: Int)
        /// - Parameter reply: the last reply to it; nil if none is known.
        /// - Parameter unanswered: how many of the requests were sent after that reply.
        case repeated(MessageInFlight, times: Int, reply: NodeMessage?, unanswered: Int)
        /// The leader's requests moved through the log from one index to another.
        case crawled(leader: NodeID, follower: NodeID, from: Int, to: Int, requests: Int)
        /// The leader sends entries that follow an index within the follower's snapshot.
        case compacted(follower: NodeID, base: Int, previous: Int)
        /// - Parameter conflict: an index at which the two logs have entries of different terms.
        case behind(follower: NodeID, own: Int, conflict: Int?, last: Int, next: Int?)
        /// A majority has the entry, but the leader has not applied it. commitIndex is unknown.
        case storedButNotApplied(leader: NodeID, index: Int, holders: NodeSet)
        case notAppended(leader: NodeID)
        /// The leader's `Start` has accepted none of the new commands.
        case notAccepted(leader: NodeID)
        /// The node is a candidate in the leader's term.
        case stillCandidate(NodeID)
        case notCommitted(leader: NodeID, index: Int, holders: NodeSet, commit: Int, match: [Int])
        case commitNotLearned(follower: NodeID, commit: Int, leaderCommit: Int?, actual: Int)
        case notApplied(NodeID, commit: Int, applied: Int)
    }

    /// A vote that was not granted, with the values that the decision depends on.
    package struct Refusal: Hashable, Sendable {
        package let candidate: NodeID
        package let voter: NodeID
        package let request: NodeMessage
        /// The voter's state afterward.
        package let state: ReportedState?
        package let times: Int
    }

    package var goal: Goal
    /// The connected nodes; empty for the whole cluster.
    package var group: NodeSet
    /// The nodes that the goal is waiting for.
    package var behind: NodeSet
    /// For `pendingEntry`, its index.
    package var index = 0
    package var milliseconds: Int
    /// The node whose lock explains it, and then the one for which that waits. Only a run that
    /// records its events has any.
    package var blocked: [BlockedNode] = []
    /// Whether the wait was ended early, because calls were going in circles.
    package var isCircling = false
    /// If the nodes were only slow and still applying commands, the index that all had reached.
    package var slowlyReached: Int?
    /// The most telling first.
    package var causes: [Cause] = []
    /// The time that the causes describe, in milliseconds, if the run has continued since then.
    package var observedAt: Int?

    /// The test of MIT's lab whose deadline was missed; nil if Raft itself demands the goal.
    package var labTest: String? {
        switch goal {
        case .catchUp: "TestFigure8Unreliable"
        case .promptAgreement: group.isEmpty ? "TestBasicAgree" : "TestFailAgree"
        case .election, .newCommand, .pendingEntry, .applying, .stableLeader, .heartbeats: nil
        }
    }

    /// The rule that the first cause points to, if it points to one.
    var rule: Rule? {
        guard blocked.isEmpty else { return nil }
        return switch causes.first {
        case .neverCampaigned: .campaignAfterSilence
        case .votesIgnored: .majorityIsEnough
        case .splitVotes: .electionTimeoutRandomised
        case .silent, .noHeartbeats: .leaderHeartbeats
        case .crawled: .backUpByTerm
        case .repeated(let request, let times, let reply, _):
            times >= 10 && request.message.kind == .append && reply?.isSuccess == false
                ? .leaderGoesBack : nil
        case .notCommitted: .heldIsCommitted
        case .commitNotLearned: .commitIsLearned
        case .busy, .impatient, .leadsUnannounced, .neverAsked, .refused, .leadersChanged, .behind,
            .compacted, .notAccepted, .stillCandidate, .notAppended, .storedButNotApplied,
            .notApplied, nil:
            nil
        }
    }
}

/// A message that was sent while progress was being checked.
struct SentMessage {
    let flight: MessageInFlight
    /// Its sender's state afterward.
    let sender: ReportedState?

    var kind: NodeMessage.Kind { flight.message.kind }
    var isFromLeader: Bool { kind == .append || kind == .heartbeat || kind == .snapshot }
}
