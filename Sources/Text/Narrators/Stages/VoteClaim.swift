import RaftSim

/// What a headline asserts about one node's vote in a running campaign.
package struct VoteClaim: Sendable {
    package let voter: NodeID
    /// If not, the reply has yet to reach the candidate.
    package let isCounted: Bool
    package let campaign: CampaignProgress

    /// - Returns: nil unless the news is another node's vote, and is still the latest about it.
    init?(_ news: HeadlineEvent, in world: Simulation) {
        switch news.event.kind {
        case .fact(.election(.voteGranted(_, _, let term, let candidate, false)))
        where world.campaigns.latest(of: candidate)?.term == term:
            (voter, isCounted) = (news.event.node, false)
        case .fact(.election(.voteCounted(let node, true, _, let grants, _, false)))
        where !news.event.isRepeat
            && world.campaigns.latest(of: news.subject)?.votes.granted == grants:
            (voter, isCounted) = (node, true)
        default: return nil
        }
        guard voter != news.subject, let progress = CampaignProgress(of: news.subject, in: world),
            let ballot = world.campaigns.latest(of: news.subject)?[voter], ballot.answer == .yes,
            progress.grants.contains(voter) == isCounted,
            isCounted || ballot.stage == .decided || ballot.stage == .reply(.inFlight)
        else { return nil }
        // Between the stages, the race among several candidates says more than one vote.
        let hasRival = CampaignProgress.all(.candidate, in: world).contains {
            $0.term == progress.term && $0.node != progress.node
        }
        guard news.event.milestone != nil || !hasRival else { return nil }
        campaign = progress
    }
}
