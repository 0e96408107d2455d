import RaftSim

extension History {
    /// An election of the largest cluster is decided within this many moves.
    private static let electionMoves = 1_000

    /// Whether a recent move grants a vote that its candidate wins without, because the replies to
    /// later votes arrive first. Playback tells only one vote, so that should be one that counts.
    func isVoteTooLate(in move: [Event]) -> Bool {
        guard world.access != nil, let vote = move.last(where: { $0.milestone == .voteGranted }),
            case .vote(let candidate, let term)? = vote.deed,
            let campaign = world.campaigns.latest(of: candidate), campaign.term == term,
            !campaign.votes.granted.contains(vote.node)
        else { return false }
        guard campaign.outcome == .running else { return campaign.outcome == .won }
        var winsWithout = false
        forecast(limit: Self.electionMoves) { later in
            for event in later where event.node == candidate {
                if event.voteCount?.voter == vote.node { return false }
                guard let change = event.roleChange else { continue }
                winsWithout = change.to == .leader
                return false
            }
            return true
        }
        return winsWithout
    }
}
