import RaftSim

/// What a headline asserts about one node's vote in a running campaign.
package struct VoteClaim: Sendable {
    package let voter: NodeID
    /// If not, the reply has yet to reach the candidate.
    package let isCounted: Bool
    package let campaign: CampaignProgress

    /// - Returns: nil unless the news is another node's vote, and is still the latest about it.
    init?(_ news: HeadlineEvent, in world: Simulation) {
        let record: Campaign? = world.campaigns.latest(of: news.subject)
        if let answer = news.event.voteAnswer, answer.isVote, record?.term == answer.term {
            (voter, isCounted) = (news.event.node, false)
        } else if let count = news.event.voteCount, count.isGranted, !count.isPreVote,
            !news.event.isRepeat, record?.votes.granted == count.grants
        {
            (voter, isCounted) = (count.voter, true)
        } else {
            return nil
        }
        guard voter != news.subject, let progress = CampaignProgress(of: news.subject, in: world),
            let ballot = record?[voter], ballot.answer == .yes,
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
