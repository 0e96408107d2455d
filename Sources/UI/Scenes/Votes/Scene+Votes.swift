import Narrators
import RaftSim
import TerminalUI

/// The vote table and the tallies.
extension Scene {
    /// The campaigns that the vote table has a column for, from left to right.
    ///
    /// Every live candidate has one. A failed campaign keeps its column only until there is a
    /// leader, and a won one until the leader has something else to count. With the cursor among
    /// the ballots, the table has every campaign that is known.
    package var tabledCampaigns: [Campaign] {
        guard !viewpoint.areLogsGiven else { return [] }
        guard cursor.ballot == nil else { return ballots?.campaigns.map { $0.campaign } ?? [] }
        guard viewpoint.hasBallots, viewpoint.shows(.ballots) else { return [] }
        // Other elections would only take the room that a finding's evidence needs.
        switch evidence {
        case .votes(_, let campaigns): return campaigns
        case .matchIndex: return []
        case nil: if cluster.world.isStoppedByBlockage { return [] }
        }
        // The news leaves out a candidate that can't win, but it is still a candidate.
        let live: [Campaign] = cluster.world.campaigns.all.filter { $0.outcome == .running }
        let over: [Campaign] = (ballots?.campaigns ?? []).filter { shown in
            let campaign: Campaign = shown.campaign
            let isSuperseded: Bool = live.contains { $0.candidate == campaign.candidate }
            return campaign.outcome != .running
                && (isTold(campaign) || !isSuperseded && lingers(shown))
        }.map { $0.campaign }
        return (live + over).sorted { ($0.candidate, $0.id) < ($1.candidate, $1.id) }
    }

    /// Whether the headline is about its votes. A lost message or a stale leader's end only names
    /// its candidate.
    private func isTold(_ campaign: Campaign) -> Bool {
        guard let subject = viewpoint.subject, subject.campaign == campaign.id else { return false }
        return subject.event.lostMessage == nil && subject.event.roleChange?.isStepDown != true
    }

    /// Whether a campaign that is over is still worth a column.
    private func lingers(_ shown: SceneCampaign) -> Bool {
        let campaign: Campaign = shown.campaign
        guard shown.isCurrent else { return false }
        // A page's caption may be about any of its ballots.
        if isFocused { return true }
        let isVictory: Bool = campaign.outcome == .won && !campaign.isPreVote
        guard isVictory, leaders.contains(campaign.candidate) else {
            // Without a rival, it would return whenever a leader crashes.
            let hasRival: Bool = nodes.contains { $0.leadsOrCampaigns }
            return leaders.isEmpty && (hasRival || !hasHadLeader)
        }
        let hasTwin: Bool = leaders.count { self[$0].status.term == campaign.term } > 1
        return hasTwin || !hasBegunCounting(campaign.candidate)
    }

    private var hasHadLeader: Bool {
        nodes.contains { node in
            let latest: Campaign? = cluster.world.campaigns.latest(of: node.id)
            return latest?.outcome == .won && latest?.isPreVote == false
        }
    }

    /// Whether a new leader's tally says more than that it has just appended an entry.
    private func hasBegunCounting(_ leader: NodeID) -> Bool {
        guard showsTally(ofLeader: leader), let tally = usualTally(of: self[leader].status) else {
            return false
        }
        let term: Term? = self[leader].status.term
        let hasCopy: Bool = nodes.contains { $0.id != leader && $0.status.last?.term == term }
        return hasCopy || tally.verdict != .counting || !tally.caveat.isEmpty
    }

    /// The candidate in whose column the cursor is.
    package var selectedCandidate: NodeID? {
        guard let id = cursor.ballot?.campaign else { return nil }
        return ballots?.campaigns.first { $0.campaign.id == id }?.campaign.candidate
    }

    package func formatter(of campaign: Campaign) -> BallotFormatter {
        BallotFormatter(campaign, in: cluster.world, l10n)
    }

    package func ballot(of voter: NodeID, in campaign: Campaign, _ format: BallotFormatter)
        -> SceneBallot
    {
        var comparesLogs = true
        if let (votersLast, candidatesLast) = campaign[voter].differingLogs {
            let isVoterSame: Bool = votersLast == self[voter].status.last ?? .zero
            let isCandidateSame: Bool =
                candidatesLast == self[campaign.candidate].status.last ?? .zero
            comparesLogs = isVoterSame && isCandidateSame
        }
        return SceneBallot(of: voter, in: campaign, format, comparesLogs: comparesLogs, glyphs)
    }

    package func tally(of campaign: Campaign) -> SceneTally {
        SceneTally(campaign, in: cluster.world)
    }

    /// Whether the timers' digits say who times out next. They don't while a refusal is about to
    /// make a candidate step down, which resets its timer.
    package var areCountdownsTelling: Bool { !cluster.world.isCandidateAboutToGiveUp }
}
