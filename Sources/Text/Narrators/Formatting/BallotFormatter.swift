import Localization
import RaftSim
import TerminalUI

/// Words one campaign for the ballot grid, linear mode and exported pages. Every list of forms
/// starts with the longest.
package struct BallotFormatter: Localizing {
    package let l10n: Localizer
    private let campaign: Campaign
    let cannotWin: Bool
    /// Whether it is known that an unsent vote waits for a write.
    private let knowsDisks: Bool
    /// The end of a former candidate's log, which may have changed since it asked.
    private let last: Position?

    package init(_ campaign: Campaign, in world: Simulation, _ l10n: Localizer) {
        (self.campaign, self.l10n, cannotWin) = (campaign, l10n, world.cannotWin(campaign))
        knowsDisks = world.nodes[campaign.candidate.arrayIndex].known.contains(.inside)
        last = campaign.outcome == .running ? nil : world.state(of: campaign.candidate).last
    }

    private var node: NodeID { campaign.candidate }

    func isOutdated(at voter: NodeID) -> Bool {
        last != nil && last != campaign[voter].candidateLast
    }

    // MARK: The campaign

    package var question: [String] {
        forms(campaign.isPreVote ? "ballot.wouldVoteFor" : "ballot.voteFor", "node" => node)
    }

    package func term(_ glyphs: Glyphs) -> [String] {
        let (term, count) = (campaign.term, campaign.rounds)
        guard count > 1 else {
            return forms(campaign.isPreVote ? "ballot.preVote" : "ballot.term", "term" => term)
        }
        return campaign.isPreVote
            ? forms("ballot.preVotes", "term" => term, "rounds" => count)
            : forms("ballot.terms", "range" => "\(campaign.terms.lowerBound)\(glyphs.dash)\(term)")
    }

    /// The votes that the candidate has counted, among all voters.
    package var votes: [String] {
        let shares: [String] = counter.shares
        guard campaign.isComplete else {
            return forms("tally.atLeast", "share" => shares[0])
                + forms("tally.atLeast", "share" => shares[shares.count - 1]).suffix(1)
        }
        let hasHalves: Bool = campaign.quorum.outgoing != nil
        let named: String = say(
            campaign.isPreVote ? "tally.preVotes" : "tally.votes", "share" => shares[0])
        return hasHalves ? shares : [named] + shares
    }

    /// What those votes amount to.
    package var verdict: [String] {
        let hasMajority: Bool = campaign.quorum.isReached(by: campaign.votes.granted)
        let needs: [String] = campaign.isComplete ? counter.needs(unit) : counter.needsInAll
        switch campaign.outcome {
        case .won where hasMajority || !campaign.isComplete:
            return forms(campaign.isPreVote ? "tally.passed" : "tally.won")
        case .won: return forms("tally.wonShort")
        case .ended: return forms("tally.ended")
        case .running where cannotWin:
            return needs.last.map { forms("tally.cannotWin", "needs" => $0) }
                ?? forms("tally.hopeless")
        case .running: return hasMajority ? forms("tally.majority") : needs
        }
    }

    /// The votes and their verdict in one line.
    package var tally: String {
        say("tally.line", "counted" => votes[0], "verdict" => verdict[verdict.count - 1])
    }

    private var unit: QuorumFormatter.Unit { campaign.isPreVote ? .preVotes : .votes }

    private var counter: TallyFormatter {
        TallyFormatter(campaign.votes.granted, of: campaign.quorum, l10n)
    }

    /// The term, the question and the tally in one line.
    package var summary: String {
        say(
            "ballot.summary",
            "term" => term(.unicode)[0], "question" => question[0], "tally" => tally)
    }

    // MARK: One cell

    /// What a node answered, or else what became of the request.
    package func label(of voter: NodeID) -> [String] {
        let ballot = campaign[voter]
        if voter == node {
            guard ballot.answer == .yes else { return forms("ballot.noOwnVote") }
            return forms(campaign.isPreVote ? "ballot.itself" : "ballot.ownVote")
        }
        let yes = say(campaign.isPreVote ? "ballot.would" : "rows.yes")
        if campaign.votes.granted.contains(voter) {
            // As in etcd, a pre-candidate also counts a late yes to one of its earlier pre-votes.
            let isFromEarlierRound =
                campaign.isPreVote && campaign.isComplete && ballot.answer != .yes
            return isFromEarlierRound ? forms("ballot.earlierYes") : [yes]
        }
        switch (ballot.answer, ballot.stage) {
        case (.yes, .reply(.lost)): return forms("ballot.yesLost", "yes" => yes)
        case (.yes, .reply(.delivered)):
            return forms(
                campaign.outcome == .running ? "ballot.yesUncounted" : "ballot.yesLate",
                "yes" => yes)
        case (.yes, _): return [yes]
        case (.no(let reason), _):
            return reasons(reason, of: voter).map { say("ballot.no", "reason" => $0) } + [
                say("rows.no")
            ]
        case (.ignored(let reason), _):
            return reasons(reason, of: voter).map { say("ballot.ignoredFor", "reason" => $0) }
                + forms("ballot.ignored")
        case (.interrupted, _): return forms("ballot.interrupted")
        case (.unknown, _): return forms("ballot.unknown")
        case (nil, .request(.inFlight)):
            return [l10n.name(campaign.isPreVote ? MessageKind.preVote : .vote)]
                + forms("ballot.asks", "node" => node)
        case (nil, .request(.lost(let reason))):
            return forms(reason == .receiverDown ? "ballot.wasDown" : "ballot.requestLost")
        case (nil, _) where !campaign.isComplete: return forms("ballot.unknown")
        case (nil, .request): return forms("ballot.unanswered")
        case (nil, _):
            guard campaign.quorum.voters.contains(voter) else { return forms("ballot.notVoter") }
            return forms(campaign.outcome == .running ? "ballot.notAskedYet" : "ballot.notAsked")
        }
    }

    /// Why a node refused or ignored the request; empty if it did neither, or that is unknown.
    package func reason(of voter: NodeID) -> [String] {
        switch campaign[voter].answer {
        case .no(let reason), .ignored(let reason): reasons(reason, of: voter)
        default: []
        }
    }

    private func reasons(_ reason: Ballot.Reason?, of voter: NodeID) -> [String] {
        switch reason {
        case .votedFor(let other): forms("ballot.voted", "node" => other)
        case .hasLeader(voter): forms("ballot.isLeader")
        case .hasLeader(let leader): forms("ballot.hasLeader", "node" => leader)
        case .laterTerm: forms("ballot.laterTerm")
        case .logBehind:
            forms(
                isOutdated(at: voter) ? "ballot.logWasBehind" : "ballot.logBehind", "node" => node)
        case nil: []
        }
    }

    /// The comparison of the last entries, if they differ and the answer rests on it (§5.4.1).
    package func comparison(at voter: NodeID) -> [String] {
        guard let (own, theirs) = campaign[voter].differingLogs else { return [] }
        if theirs == .zero {
            return isOutdated(at: voter) ? [] : forms("ballot.emptyLog", "node" => node)
        }
        let isByTerm = own.term != theirs.term && own != .zero
        let (one, other) = isByTerm ? (own.term, theirs.term) : (own.index, theirs.index)
        return forms(
            isByTerm ? "ballot.lastTerms" : "ballot.lastIndexes",
            "own" => one, "sign" => one > other ? ">" : "<", "theirs" => other, "node" => node)
    }

    /// Where the request or the reply is.
    package func progress(of voter: NodeID) -> [String] {
        let ballot = campaign[voter]
        if campaign.votes.granted.contains(voter) { return forms("ballot.counted") }
        switch (ballot.answer, ballot.stage) {
        case (.yes, _) where voter == node:
            return forms(
                campaign.outcome == .running ? "ballot.notCountedYet" : "ballot.notCounted")
        case (_, .request(.inFlight)):
            return forms("ballot.inFlight", "from" => node, "to" => voter)
        case (_, .reply(.inFlight)): return forms("ballot.inFlight", "from" => voter, "to" => node)
        case (_, .request(.delivered)): return forms("ballot.requestArrived")
        case (_, .reply(.delivered)): return forms("ballot.replyArrived", "node" => node)
        case (_, .request(.lost(.receiverDown))): return forms("ballot.requestLost")
        case (_, .request(.lost(.linkCut))), (.yes, .reply(.lost(.linkCut))):
            return forms("ballot.linkCut")
        case (.yes, .reply(.lost(.receiverDown))): return forms("ballot.nodeDown", "node" => node)
        case (_, .request(.lost(.dropped))), (.yes, .reply(.lost(.dropped))):
            return forms(l10n.source.phrases.droppedBallot)
        case (_, .request(.lost(.damaged))), (.yes, .reply(.lost(.damaged))):
            return forms("ballot.damaged")
        case (_, .request(.lost)), (.yes, .reply(.lost)): return forms("ballot.dropped")
        case (_, .reply(.lost)): return forms("ballot.replyLost")
        // A store that ignores a removed peer's request may still tell it of its removal.
        case (.ignored(nil), _): return []
        case (.ignored, _), (.interrupted, _): return forms("ballot.noReply")
        case (_, .decided) where campaign.isComplete:
            let isWriting = knowsDisks && !campaign.isPreVote && ballot.answer == .yes
            return forms(isWriting ? "ballot.writing" : "ballot.unsent")
        case (_, .decided), (_, .reply(.unknown)): return forms("ballot.arrivalUnknown")
        case (_, .unasked), (_, .request(.unknown)): return []
        }
    }

    /// All that a cell says, in one line.
    package func line(of voter: NodeID) -> String {
        let parts = [label(of: voter), comparison(at: voter), progress(of: voter)]
        return say(
            "ballot.line",
            "node" => voter, "text" => parts.compactMap { $0.first }.joined(separator: "; "))
    }
}

extension Ballot {
    /// The two last entries, if they differ and the answer rests on their comparison.
    package var differingLogs: (voter: Position, candidate: Position)? {
        guard answer == .yes || answer == .no(.logBehind), let voterLast, let candidateLast,
            voterLast != candidateLast
        else { return nil }
        return (voterLast, candidateLast)
    }
}

extension Simulation {
    /// The campaigns that still matter: those that can win, those of the newest term, those that
    /// a leader owes its term to, and the rivals of all these.
    package var currentCampaigns: [Campaign] {
        let newest = campaigns.all.map { $0.rank }.max()
        let ranks = campaigns.all.filter { campaign in
            guard campaign.outcome == .won, !campaign.isPreVote else {
                return campaign.outcome == .running && !cannotWin(campaign)
            }
            return leadership(of: campaign.candidate)?.term == campaign.term
        }.map { $0.rank }
        return campaigns.all.filter {
            ($0.rank == newest || ranks.contains($0.rank))
                && (!$0.isPreVote || campaigns.latest(of: $0.candidate)?.id == $0.id)
        }
    }
}

extension Campaign {
    /// Orders campaigns by term, with a term's pre-votes before its elections.
    package var rank: Int64 { 2 * Int64(term) + (isPreVote ? 0 : 1) }
}
