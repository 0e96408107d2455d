import RaftCore

extension Simulation {
    /// A campaign's stages are the first vote that another node grants, and the first such vote
    /// that the candidate counts. Its first message as the leader is noted with the repairs.
    mutating func noteVote(_ fact: Fact, at node: NodeID) -> Milestone? {
        switch fact {
        case .election(.voteGranted(_, _, let term, let candidate, let isPreVote)):
            guard let index = campaigns.index(of: candidate, term, isPreVote: isPreVote) else {
                // The campaign has left the record, so this vote is late enough to be news.
                return .voteGranted
            }
            return campaigns[index].passed.pass(.voteGranted)
        case .election(.voteCounted(let voter, true, let term, let grants, _, let isPreVote)):
            // The deciding vote is told as the victory.
            guard voter != node, let index = campaigns.index(of: node, term, isPreVote: isPreVote),
                !campaigns[index].quorum.isReached(by: grants)
            else { return nil }
            return campaigns[index].passed.pass(.voteCounted)
        default: return nil
        }
    }
}
