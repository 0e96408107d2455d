import Localization
import RaftSim

/// Explains why there is no leader, and why a node has not voted or won.
package struct ElectionExplainer: Localizing {
    package let l10n: Localizer
    /// Whether the sentences must not suggest that a timer starts an election.
    private var hasManualTimeouts = false

    package init(_ l10n: Localizer) { self.l10n = l10n }

    package func whyNoVote(of id: NodeID, in world: Simulation) -> TextPage {
        guard let node = world.node(id),
            let state = world.states(knowing: [.term, .vote])?[id.arrayIndex],
            let term = state.term, let vote = state.vote
        else { return TextPage(title: l10n.name(id), lines: []) }
        var lines = [say("why.hasDecidedAboutNo", "id" => id)]
        if !node.isRunning {
            lines.append(WhyExplainer(l10n).stopped(id, isFrozen: node.isFrozen))
        }
        lines.append(
            say("why.itsTermIsAnd", "term" => term) + " "
                + (vote == .none
                    ? say("why.itsVoteIsNot")
                    : say("why.itVotedFor", "vote" => l10n.name(vote, by: id)))
        )
        let asking = world.network.flights.filter {
            $0.message.to == id && ($0.message.kind == .vote || $0.message.kind == .preVote)
        }
        for flight in asking {
            let (kind, from) = (l10n.name(flight.message.kind), flight.message.from)
            lines.append(
                say("why.fromIsOnIts", "number" => flight.number, "kind" => kind, "from" => from))
        }
        if asking.isEmpty { lines.append(say("why.nobodyAsksItNo")) }
        let unreachable = world.nodes.map { $0.id }.filter {
            $0 != id && world.network[$0, id].isCut
        }
        if !unreachable.isEmpty {
            lines.append(say("why.itCannotHearThose", "deaf" => l10n.list(NodeSet(unreachable))))
        }
        return TextPage(title: say("why.whyHasNotVoted", "id" => id), lines: lines)
    }

    package func whyNoLeader(in world: Simulation) -> TextPage {
        if let page = world.nodes.compactMap({ unpromoted($0.id, in: world) }).first { return page }
        let next: [String] = nextLeaders(in: world)
        var page = page(say("why.whyNobodyLeads2"), ElectionOutlook(world)?.whyNoLeader, in: world)
        // Under such settings, naming who can win would raise false hopes.
        if let slow = SlowVotes(in: world) {
            page.lines.insert(slow.explanation(l10n), at: 0)
            return page
        }
        guard let conclusion = next.first else { return page }
        let details: [String] =
            next.count > 1 ? ["", say("chance.heading")] + next.dropFirst() : []
        page.lines = [conclusion] + page.lines + details
        page.keepsLogsInView = true
        return page
    }

    /// Who can be the next leader. Then with whose votes, and why each of the others can't.
    package func nextLeaders(in world: Simulation) -> [String] {
        let chances: [ElectionChance] = ElectionOutlook(world)?.chances ?? []
        guard !chances.isEmpty else { return [] }
        var winners = NodeSet()
        var wins: [String] = []
        var losses: [String] = []
        for chance in chances {
            let node: NodeID = chance.node
            switch chance.outcome {
            case .canWin(let voters):
                winners.insert(node)
                wins.append(
                    say(
                        "chance.canWin", count: voters.count,
                        "id" => node, "nodes" => l10n.series(voters)))
            case .barred(let standing): losses.append(line(.node(node, standing)) + ".")
            case .cannotCampaign(let refusal):
                let reason: String = line(.cannotCampaign(node, refusal))
                losses.append(reason.endsWithPeriod ? reason : reason + ".")
            case .lacksVotes(let obstacles):
                let reasons: String = summary(of: obstacles, to: node)
                losses.append(say("chance.lacksVotes", "id" => node, "reasons" => reasons))
            }
        }
        guard !winners.isEmpty else { return [say("chance.nobody")] + losses }
        let names: String = l10n.series(winners)
        // Attached code, or a node with a bug, may not vote as the rules say.
        guard world.nodesFollowRules else {
            return [say("chance.allowed", "nodes" => names)] + losses
        }
        return [say("chance.next", count: winners.count, "nodes" => names)] + wins + losses
    }

    /// Several more up-to-date logs share one clause.
    private func summary(of obstacles: [ElectionClaim.Obstacle], to candidate: NodeID) -> String {
        let ahead = NodeSet(obstacles.filter { $0.isNewerLog }.map { $0.voter })
        let isShared: Bool = ahead.count > 1
        let shared = isShared ? [say("chance.newerLogs", "nodes" => l10n.series(ahead))] : []
        let own = obstacles.filter { !isShared || !$0.isNewerLog }.map { clause($0, to: candidate) }
        return (shared + own).joined(separator: "; ")
    }

    package func whyNoVictory(of id: NodeID, in world: Simulation) -> TextPage {
        unpromoted(id, in: world)
            ?? page(
                say("why.whatNeedsToLead2", "id" => id),
                ElectionOutlook(world)?.whyNoVictory(of: id), in: world)
    }

    private func unpromoted(_ id: NodeID, in world: Simulation) -> TextPage? {
        guard world.isUnpromoted(id), let term = world.state(of: id).term else { return nil }
        let line = say("live.notPromoted", "node" => id, "term" => term)
        return TextPage(title: say("why.whatNeedsToLead2", "id" => id), lines: [line])
    }

    private func page(
        _ title: String, _ claims: [ElectionClaim]?, in world: Simulation
    ) -> TextPage {
        var explainer = self
        explainer.hasManualTimeouts = world.electsOnlyByHand
        var page = explainer.page(title, of: claims ?? [], in: world)
        if explainer.hasManualTimeouts {
            let advice: String = say(
                world.pace == .manual ? "pace.why" : "manual.why", "key" => l10n.key(.campaign))
            page.lines += ["", advice]
        }
        return page
    }

    private func page(_ title: String, of claims: [ElectionClaim], in world: Simulation) -> TextPage
    {
        var page = TextPage(title: title, lines: [])
        for claim in claims {
            switch claim {
            case .node: page.add(line(claim), under: say("why.nodeByNode"))
            case .obstacle:
                page.add(
                    line(claim),
                    under: say(
                        world.nodesFollowRules ? "why.whoStandsInIts" : "why.votesDeniedByRules"))
            case .winsTrial, .failsTrial, .notResent: page.lines += ["", line(claim)]
            case .cannotCampaign(_, let refusal):
                let rule = Fact.election(.campaignRefused(reason: refusal)).rule
                page.lines += [line(claim), "", RuleFormatter(l10n).statementWithSource(rule)]
            default: page.lines.append(line(claim))
            }
        }
        let bound: [NodeID] = claims.compactMap {
            guard case .obstacle(_, let obstacle) = $0, case .votedFor = obstacle.reason else {
                return nil
            }
            return obstacle.voter
        }
        if !bound.isEmpty {
            page.lines += ["", say("why.laterTry", "nodes" => l10n.series(NodeSet(bound)))]
        }
        return page
    }

    package func line(_ claim: ElectionClaim) -> String {
        switch claim {
        case .tooFewRunning(let nodes, let quorum):
            let needed = QuorumFormatter(l10n).needed(quorum)
            return say(
                "why.onlyOfRunAnd", count: nodes.count,
                "votersCount" => quorum.voters.count, "needed" => needed)
        case .nobodyElectable: return say("why.nobodyCanEverWin")
        case .noConnectedMajority: return say("why.noConnectedMajority")
        case .notResent: return say("why.notResent")
        case .noCandidate:
            return say(hasManualTimeouts ? "manual.noCandidate" : "why.nobodyAsksForVotes")
        case .outsiders(let nodes):
            return say("why.outsidersAsk", count: nodes.count, "nodes" => l10n.names(nodes))
        case .lostTerm(let term, let votes, let quorum):
            return lostTerm(votes, in: term, quorum) + nextElection
        case .canWin(let campaign):
            let votes = QuorumFormatter(l10n).votesNeeded(campaign.quorum)
            return say(
                "why.candidateCanWin",
                "node" => campaign.node, "term" => campaign.term, "votes" => votes)
        case .cannotWin(let campaign, let lost):
            let text = say(
                "why.candidateCannotWin", "node" => campaign.node, "term" => campaign.term)
            let votes = lost.map {
                say("why.voteFor", "voter" => $0.voter, "candidate" => $0.candidate)
            }.joined(separator: ", ")
            return lost.isEmpty ? text : text + " " + say("why.votesGivenAway", "votes" => votes)
        case .rivals(let rivals, let winners):
            let names = l10n.series(rivals.map { l10n.name($0.node) })
            guard let winners else { return say("why.areCandidates", "names" => names) }
            return winners.isEmpty
                ? say(
                    "why.noneCanGetVotes",
                    "names" => names, "votes" => QuorumFormatter(l10n).votesNeeded(rivals[0].quorum)
                )
                    + nextElection
                : say("why.someCanWin", "names" => names, "winners" => l10n.names(winners, most: 9))
        case .preCandidates(let all) where all.count > 1:
            return say("why.severalAskFirst", "names" => l10n.series(NodeSet(all.map { $0.node })))
        case .preCandidates(let all):
            return say("why.asksWhetherItCould", "id" => all[0].node, "term" => all[0].term)
        case .logSupport(let node, let voters, let quorum):
            return say(
                "why.logSupport",
                "id" => node, "nodes" => l10n.series(voters),
                "votes" => QuorumFormatter(l10n).votesNeeded(quorum))
        case .node(let node, let standing):
            return "\(l10n.name(node)) " + clause(standing, of: node)
        default: return line(aboutOneNode: claim)
        }
    }

    /// What follows a term that nobody wins.
    private var nextElection: String { hasManualTimeouts ? "" : " " + say("why.nextElection") }

    private func line(aboutOneNode claim: ElectionClaim) -> String {
        switch claim {
        case .stopped(let node, let isFrozen):
            return WhyExplainer(l10n).stopped(node, isFrozen: isFrozen)
        case .leads(let node, let term, let later):
            let leads = say("why.leadsTerm", "id" => node, "term" => term)
            let stale = say(
                "headline.isBehindMore", count: later.count, "nodes" => l10n.names(later))
            return later.isEmpty ? leads : "\(leads) \(stale)."
        case .deposed(let node, let term, let successor):
            return say(
                "why.isDeposed",
                "node" => node, "term" => term, "successor" => successor.node,
                "laterTerm" => successor.term)
        case .follows(_, let leader, let term, .frozen):
            return say("why.leaderIsFrozen", "leader" => leader, "term" => term)
        case .follows(let node, let leader, let term, .possible):
            return say("why.leaderHasLink", "id" => node, "leader" => leader, "term" => term)
        case .follows(let node, let leader, let term, let contact):
            return say(
                contact == .cut
                    ? "why.doesNotHear"
                    : contact == .resetsTimer ? "why.hearsFromWhichLeads" : "why.hearsAsLearner",
                "id" => node, "leader" => leader, "term" => term)
        case .timer(let node, .zero) where hasManualTimeouts:
            return say("manual.timerRanOut", "id" => node)
        case .timer(let node, let left):
            return say("why.itsTimerWouldRun", "id" => node, "left" => l10n.milliseconds(left))
        case .cannotCampaign(let node, .notVoter): return say("why.itIsNoVoter", "id" => node)
        case .cannotCampaign(let node, let refusal):
            return FactNarrator(l10n, node: node).sentence(
                Fact.election(.campaignRefused(reason: refusal)))
        case .openVotes(let node, let open, let quorum):
            return say(
                quorum.outgoing == nil ? "why.itNeedsOfVotes" : "why.itNeedsBothHalves",
                count: quorum.voters.count,
                "id" => node, "quorum" => QuorumFormatter(l10n).needed(quorum),
                "value" => open.count)
        case .obstacle(let candidate, let obstacle): return clause(obstacle, to: candidate)
        case .winsTrial(let node, let term):
            return say("why.winsTrial", "id" => node, "term" => term, "key" => l10n.key(.campaign))
        case .failsTrial(let node, let event):
            return say(
                "why.failsTrial",
                "id" => node, "event" => EventNarrator(l10n).sentence(event))
        default: return ""
        }
    }

    private func lostTerm(_ votes: [ElectionClaim.Vote], in term: Term, _ quorum: Quorum) -> String
    {
        let candidates = NodeSet(votes.map { $0.candidate })
        let counts = candidates.map { candidate in votes.count { $0.candidate == candidate } }
        let voters = quorum.voters.count
        if candidates.count > 1, Set(counts).count == 1 {
            let names = l10n.series(candidates.map(l10n.name))
            return say(
                "why.candidatesLostAlike",
                "term" => term, "names" => names, "votes" => counts[0], "voters" => voters)
        }
        let tally = zip(candidates, counts).map {
            say("why.candidateGot", "candidate" => $0, "votes" => $1)
        }.joined(separator: ", ")
        return say(
            "why.candidatesLost",
            "term" => term, "tally" => tally, "voters" => voters,
            "needed" => QuorumFormatter(l10n).needed(quorum))
    }

    private func clause(_ standing: ElectionClaim.Standing, of node: NodeID) -> String {
        switch standing {
        case .down: return say("why.isDown2")
        case .frozen: return say("why.isFrozen")
        case .notVoter: return say("why.isNoVoterAsItKnows")
        case .leads(let term): return say("why.leadsTerm3", "term" => term)
        case .deposed(let term): return say("why.isStaleLeader", "term" => term)
        case .follows(let term, let left?) where hasManualTimeouts:
            let timer: String = say("manual.timerLeft", "left" => l10n.milliseconds(left))
            return say("why.followsInTerm", "term" => term) + " "
                + (left == .zero ? say("manual.waits") : timer)
        case .follows(let term, let left):
            let timer = left.map { say("why.itsTimerRunsOut", "left" => l10n.milliseconds($0)) }
            return say("why.followsInTerm", "term" => term) + " "
                + (timer ?? say(l10n.source.phrases.noTimer))
        case .followsWithQueuedTicks(let term):
            return say("why.followsInTerm", "term" => term) + " " + say("linear.timerIsBehind")
        case .campaigns(let campaign, let obstacles):
            let asks = say(
                campaign.isPreVote ? "why.asksAboutTerm" : "why.asksInTermOf",
                count: campaign.grants.count,
                "term" => campaign.term, "needed" => QuorumFormatter(l10n).needed(campaign.quorum))
            return ([asks] + obstacles.map { clause($0, to: node) }).joined(separator: "; ")
        case .hopeless(let obstacles):
            return say("why.cannotWin") + (obstacles.isEmpty ? "" : ": ")
                + obstacles.map { clause($0, to: node) }.joined(separator: "; ")
        }
    }

    private func clause(_ obstacle: ElectionClaim.Obstacle, to candidate: NodeID) -> String {
        let reason =
            switch obstacle.reason {
            case .down: say("why.isDown2")
            case .frozen: say("why.isFrozen")
            case .requestCut: say("why.isCutOffFrom")
            case .replyCut: say("why.cannotAnswerTheLink")
            case .knowsRemoval: say("why.knowsItAsRemoved", "node" => candidate)
            case .destroyed: say("why.hasLeftTheCluster")
            case .refused: say("why.hasRefused")
            case .diskFull: say("why.cannotWriteVote")
            case .earlierRejection: say("why.rejectedEarlierRequest", "node" => candidate)
            case .stickyLeader: say("why.leadsSticky")
            case .moreUpToDate(let theirs, let own):
                say("why.hasANewerLog", "theirs" => l10n.entry(theirs), "own" => l10n.entry(own))
            case .laterTerm(let term, let asked):
                say("why.isInAHigherTerm", "term" => term, "asked" => asked)
            case .votedFor(let other):
                say("why.hasVotedFor", "vote" => l10n.name(other, by: obstacle.voter))
            case .followsLeader(let leader, let term):
                say("why.followsALeader", "leader" => leader, "term" => term)
            case .lease(obstacle.voter, let ticks): say("why.leadsWithLease", count: ticks)
            case .lease(let leader, let ticks):
                say("why.heardFromLeader", count: ticks, "leader" => leader)
            case .ignoredRequest(let leader): say("why.ignoredRequest", "leader" => leader)
            case .requestLost(let number): say("why.requestWasLost", "number" => number)
            case .replyLost(let number): say("why.replyWasLost", "number" => number)
            case .voteLost: say("why.voteIsLost")
            }
        return "\(l10n.name(obstacle.voter)) \(reason)"
    }

    /// Says whose timer expired first; nil if there was no other.
    package func order(of race: ElectionRace) -> String? {
        guard race.timers.count > 1 else { return nil }
        let (own, next, lengths) = (race.timers[0], race.timers[1], race.lengths)
        let isTie: Bool = race.timers.dropFirst().contains { $0.expiry == own.expiry }
        let listed = race.timers.enumerated().filter { !isTie || $0.element.expiry == own.expiry }
        let timers = listed.map { index, timer in
            lengths.map {
                say("why.timerOf", "node" => timer.node, "span" => l10n.milliseconds($0[index]))
            }
                ?? say("why.timerAt", "node" => timer.node, "time" => l10n.time(timer.expiry))
        }.joined(separator: ", ")
        if isTie { return say("why.timersTied", "timers" => timers) }
        if next.expiry < own.expiry {
            return say(
                "why.laterTimeout", "node" => own.node, "earlier" => next.node, "timers" => timers)
        }
        return say(
            lengths == nil ? "why.firstTimeout" : "why.shortestTimeout",
            "node" => own.node, "timers" => timers)
    }
}
