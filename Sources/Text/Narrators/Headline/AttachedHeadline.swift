import Localization
import RaftSim

/// The headline for attached code. It makes the same claims as for a simulation, but only those
/// that the nodes' reports support.
struct AttachedHeadline: Localizing {
    let world: Simulation
    let l10n: Localizer

    /// - Parameter subject: the news of the stop that the cursor is at.
    func headline(after events: Window<Event>, about subject: Event?) -> Headline {
        let format = HeadlineFormatter(l10n)
        // Earlier news may no longer be true.
        let step = events.reversed().prefix { $0.step == events.last?.step }.reversed()
        if let news = subject ?? MoveNews(in: Array(step)).subject(),
            let claim = claim(about: news, events)
        {
            var headline = format.headline(claim, in: world)
            // Nothing is known about the nodes' disks.
            if case .commit(_, let entries, let holders) = claim {
                headline.more = say(
                    "live.storedOn", count: entries.count, "holders" => l10n.names(holders))
            }
            return headline
        }
        var state =
            stateClaim(isTimeout: step.contains { $0.kind.isElectionTimeout }).map(
                headline(ofState:))
            ?? Headline(text: ObservedNarrator(l10n).leadership(world))
        if state.more.isEmpty, let obstacle = Obstacle(in: world) {
            state.more = obstacle.sentence(l10n)
        }
        guard let change = step.last(where: { $0.kind.isPlainNews }) else { return state }
        return Headline(
            text: EventNarrator(l10n).sentence(change), more: state.text)
    }

    private func claim(about subject: Event, _ events: Window<Event>) -> HeadlineClaim? {
        if let answer = StepDownAnswer(subject, in: events) { return .stepDown(answer) }
        if let news = HeadlineEvent(about: subject, in: world, events) { return claim(news) }
        let plainStages: [Milestone?] = [.voteGranted, .voteLost, .staleLeaderRefused]
        return plainStages.contains(subject.milestone) ? .happened(subject) : nil
    }

    /// If the rules allow the next step, says that only the code has yet to take it.
    private func headline(ofState claim: HeadlineClaim) -> Headline {
        var headline = HeadlineFormatter(l10n).headline(claim, in: world)
        if case .campaign(let campaign, _) = claim, world.isUnpromoted(campaign.node) {
            headline.more = say("live.notPromotedShort")
        }
        if case .backlog(let backlog) = claim, let first = backlog.open?.first.position,
            case .notAdvanced(let entry, _, _)? =
                CommitClaim.whyNot(first.index, on: backlog.leader, in: world).last
        {
            headline.more = say("live.notAdvancedShort", "index" => entry.index)
        }
        return headline
    }

    private func claim(_ news: HeadlineEvent) -> HeadlineClaim? {
        let node = news.event.node
        switch news.topic {
        case .leads where !world.isDeposed(node):
            return world.votes(for: node).map { .victory(news, voters: $0.granted) }
        case .partitioned: return .partition(news, world.clusterQuorum)
        case .rejoined, .healed, .linkMended:
            if let found = Disagreement(in: world) { return .confrontation(news, found) }
            guard let leader = world.currentLeader else { return .reconnection(news, nil) }
            return lag(behind: leader).map { .reconnection(news, $0) }
        case .commits:
            guard let commit = news.event.commitAdvance, let entries = commit.entries else {
                return nil
            }
            return .commit(node, entries, holders: commit.holders)
        case .isolated, .linkCut, .stepsDown, .followsAnother, .givesUp, .logBehind, .votedAlready,
            .oldTerm, .deletes, .rejects, .rejectsTerm:
            return .event(news)
        case .campaigns: return VoteClaim(news, in: world).map { .vote($0) }
        case .stage: return StageClaim(news.event, in: world).map { .stage($0) }
        default: return nil
        }
    }

    private func stateClaim(isTimeout: Bool) -> HeadlineClaim? {
        let leaders = world.leaders
        if let claim = HeadlineClaim.election(in: world, hasJustStarted: isTimeout) { return claim }
        if let claim = HeadlineClaim.challengedLeadership(in: world) { return claim }
        guard leaders.count == 1 else { return nil }
        let leader = world.state(of: leaders[0].id)
        if let backlog = UncommittedEntries(of: leader, in: world), backlog.open != nil {
            return .backlog(backlog)
        }
        if let stage = StageClaim(ofPendingSnapshotIn: world) { return .stage(stage) }
        if let claim = UnsettledLeader(in: world) { return .unsettledLeader(claim) }
        return lag(behind: leader.id).map { .leader(leader.id, $0, reachesAll: false) }
    }

    private func lag(behind leader: NodeID) -> FollowerLag? {
        world.states.allSatisfy { $0.log != nil && $0.last != nil }
            ? FollowerLag(behind: leader, in: world) : nil
    }
}

extension Event.Kind {
    /// Whether this is news for which no headline topic applies.
    fileprivate var isPlainNews: Bool {
        switch self {
        case .observed(.killed), .observed(.started), .observed(.logCut), .observed(.logReplaced),
            .observed(.logCompacted), .observed(.misstep):
            true
        default: false
        }
    }
}
