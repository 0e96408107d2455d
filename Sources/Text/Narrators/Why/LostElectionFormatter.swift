import Localization
import RaftSim

/// Words a `LostElection` as a page: the result, then each missing vote, those in a race first.
package struct LostElectionFormatter: Localizing {
    package let l10n: Localizer
    private let lost: LostElection

    package init(_ lost: LostElection, _ l10n: Localizer) {
        self.lost = lost
        self.l10n = l10n
    }

    private var node: NodeID { lost.campaign.candidate }

    package var page: TextPage {
        let title: String = say(
            lost.campaign.isPreVote ? "defeat.preVoteTitle" : "defeat.title",
            "node" => node, "term" => lost.campaign.term)
        var page = TextPage(title: title, lines: [result.joined(separator: " ")] + voters)
        if !lost.outranking.isEmpty {
            page.lines.append(
                say(
                    "defeat.outranked", count: lost.outranking.count,
                    "voters" => l10n.series(lost.outranking), "node" => node))
        }
        if let slow = lost.slowVotes { page.lines.append(slow.explanation(l10n)) }
        page.keepsLogsInView = true
        page.loser = node
        guard lost.isDecidedByRace else { return page }
        page.lines.insert(say("defeat.offer", "node" => node), at: 1 + lost.races.count)
        page.offer = .race(lostBy: node)
        return page
    }

    private var result: [String] {
        let campaign: Campaign = lost.campaign
        let share: String = QuorumFormatter(l10n).share(
            campaign.isPreVote ? .preVotes : .votes, from: lost.votes,
            of: campaign.quorum)
        let needed: String = QuorumFormatter(l10n).needed(campaign.quorum)
        var sentences = [say("defeat.result", "node" => node, "share" => share, "needed" => needed)]
        if let winner = lost.winner {
            sentences.append(say("defeat.winner", "winner" => winner, "term" => campaign.term))
        } else if let ending = lost.ending, ending.reason == .higherTerm {
            sentences.append(
                say("defeat.higherTerm", "term" => ending.term, "from" => ending.cause))
        } else if lost.ending?.reason == .electionTimeout {
            sentences.append(say("defeat.timedOut"))
        }
        if lost.ending?.isOrdered == true {
            sentences.append(say("defeat.restarted", "node" => node))
        }
        if let wait = lost.ownWrite {
            sentences.append(say("defeat.ownWrite", "node" => node, "span" => wait.roundedDown))
        }
        if lost.isDecidedByRace {
            let raced: NodeSet = lost.racedVotes
            sentences.append(
                say("defeat.byRace", count: raced.count, "voters" => l10n.series(raced)))
        }
        return sentences
    }

    /// Voters with the same reason share a sentence.
    private var voters: [String] {
        let raced: [LostElection.Reason] = lost.races.map { .race($0.race) }
        return (raced + lost.reasons.map { $0.reason }).uniqued().map { reason in
            sentence(reason, of: NodeSet(lost.reasons.filter { $0.1 == reason }.map { $0.voter }))
        }
    }

    private func sentence(_ reason: LostElection.Reason, of voters: NodeSet) -> String {
        let names: String = l10n.series(voters)
        switch reason {
        case .race(let race): return sentence(race, at: names)
        case .votedFor(let rival):
            return say("defeat.votedFor", "voters" => names, "rival" => rival)
        case .ownVote: return say("defeat.ownVote", count: voters.count, "voters" => names)
        case .moreUpToDate(let theirs, let own):
            return say(
                "defeat.moreUpToDate", count: voters.count,
                "voters" => names, "theirs" => l10n.entry(theirs), "node" => node,
                "own" => own == .zero ? say("defeat.emptyLog") : l10n.entry(own))
        case .laterTerm: return say("defeat.laterTerm", count: voters.count, "voters" => names)
        case .follows(let leader):
            return say("defeat.follows", "voters" => names, "leader" => leader)
        case .leads: return say("defeat.leads", "voters" => names)
        case .ignored: return say("defeat.ignored", "voters" => names)
        case .refused: return say("defeat.refused", "voters" => names)
        case .interrupted: return say("defeat.interrupted", "voters" => names)
        case .unanswered: return say("defeat.unanswered", "voters" => names)
        case .requestLost(let loss):
            return say(.member("\(loss)", of: "defeat.requestLost"), "voters" => names)
        case .voteLost: return say("defeat.voteLost", count: voters.count, "voters" => names)
        case .voteUncounted:
            return say(
                "defeat.voteUncounted", count: voters.count, "voters" => names, "node" => node)
        }
    }

    private func sentence(_ race: LostElection.Race, at voter: String) -> String {
        let vote: String = say(
            "defeat.race",
            "voter" => voter, "rival" => race.rival, "time" => l10n.time(race.first.time)
        )
        guard let second = race.second else {
            return vote + " " + say("defeat.stillInFlight", "node" => node)
        }
        let gap: String = l10n.milliseconds(second.time - race.first.time)
        // The gap may be too short to show, and at the manual pace there is none.
        guard gap != l10n.milliseconds(Duration.zero) else {
            return vote + " " + say("defeat.arrivedNext", "node" => node)
        }
        let time: String = l10n.time(second.time)
        guard time != l10n.time(race.first.time) else {
            return vote + " " + say("defeat.arrivedJustLater", "node" => node, "gap" => gap)
        }
        return vote + " " + say("defeat.arrivedLater", "node" => node, "gap" => gap, "time" => time)
    }
}
