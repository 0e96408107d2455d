import RaftCore

/// A voter's answer to a RequestVote or a PreVote.
package struct VoteAnswer: Sendable {
    package enum Verdict: Equatable, Sendable {
        case granted
        case refused(VoteRefusal)
        /// The voter sends no reply, because it has heard from its leader.
        case ignored
    }

    package let verdict: Verdict
    package let candidate: NodeID
    /// The term that the candidate wants to lead.
    package let term: Term
    package let isPreVote: Bool
    /// The node that the voter has voted for or follows, if that is why it doesn't grant its vote.
    package fileprivate(set) var rival = NodeID.none
    /// The last entries of the two logs (§5.4.1). An ignored request compares none.
    package fileprivate(set) var candidateLast = Position.zero
    package fileprivate(set) var voterLast = Position.zero

    /// Whether the voter has given its one vote of the term.
    package var isVote: Bool { verdict == .granted && !isPreVote }

    package var refusal: VoteRefusal? {
        if case .refused(let reason) = verdict { reason } else { nil }
    }
}

/// An answer that a candidate has counted, and its tally after that.
package struct VoteCount: Sendable {
    package let voter: NodeID
    package let isGranted: Bool
    package let term: Term
    package let grants: NodeSet
    package let refusals: NodeSet
    package let isPreVote: Bool
}

extension ElectionFact {
    package var voteAnswer: VoteAnswer? {
        switch self {
        case .voteGranted(let theirs, let ours, let term, let candidate, let isPreVote):
            VoteAnswer(
                verdict: .granted, candidate: candidate, term: term, isPreVote: isPreVote,
                candidateLast: theirs, voterLast: ours)
        case .voteRefused(
            let theirs, let ours, let term, let candidate, let votedFor, let reason, let isPreVote):
            VoteAnswer(
                verdict: .refused(reason), candidate: candidate, term: term, isPreVote: isPreVote,
                rival: votedFor, candidateLast: theirs, voterLast: ours)
        case .voteIgnored(let candidate, let term, let leader, _, let isPreVote):
            VoteAnswer(
                verdict: .ignored, candidate: candidate, term: term, isPreVote: isPreVote,
                rival: leader)
        default: nil
        }
    }

    package var voteCount: VoteCount? {
        switch self {
        case .voteCounted(let voter, let granted, let term, let grants, let refusals, let isPre):
            VoteCount(
                voter: voter, isGranted: granted, term: term, grants: grants, refusals: refusals,
                isPreVote: isPre)
        default: nil
        }
    }
}

extension Fact {
    package var voteAnswer: VoteAnswer? {
        if case .election(let fact) = self { fact.voteAnswer } else { nil }
    }
}

extension Event {
    package var roleChange: RoleChange? {
        if case .fact(.election(.roleChanged(let change))) = kind { change } else { nil }
    }

    package var voteAnswer: VoteAnswer? {
        if case .fact(.election(let fact)) = kind { fact.voteAnswer } else { nil }
    }

    package var voteCount: VoteCount? {
        if case .fact(.election(let fact)) = kind { fact.voteCount } else { nil }
    }
}
