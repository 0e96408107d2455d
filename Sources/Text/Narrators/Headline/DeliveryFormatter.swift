import Localization
import RaftSim

/// Words a `DeliveryClaim`: what the receiver did in the first line, and why in the second.
struct DeliveryFormatter: Localizing {
    let claim: DeliveryClaim
    let l10n: Localizer

    private var message: Message { claim.message }

    /// - Parameter news: the claim about the decision, if that has a headline of its own.
    func headline(news: HeadlineClaim?) -> Headline {
        var headline: Headline = news.map(headline(ofNews:)) ?? Headline(text: action, more: reason)
        guard claim.losesTerm, !saysThatTermIsLost(news) else { return headline }
        headline.more =
            headline.more.isEmpty
            ? say("received.losesTerm", "term" => message.term)
            : say("received.andLosesTerm", "more" => headline.more, "term" => message.term)
        return headline
    }

    private func saysThatTermIsLost(_ news: HeadlineClaim?) -> Bool {
        if case .voted(inVain: true) = claim.outcome { return true }
        if case .lostContest? = news { return true }
        return false
    }

    private func headline(ofNews news: HeadlineClaim) -> Headline {
        var headline: Headline = HeadlineFormatter(l10n).headline(news)
        guard claim.isDuplicate else { return headline }
        headline.more =
            headline.more.isEmpty
            ? say("received.isDuplicate") : say("received.isDuplicateAnd", "more" => headline.more)
        return headline
    }

    /// The message's name, such as "duplicate AppendEntries reply".
    private var name: String {
        let name: String = l10n.name(message.kind)
        return claim.isDuplicate ? say("received.duplicate", "name" => name) : name
    }

    private var action: String {
        let (node, from, term) = (message.to, message.from, message.term)
        return switch claim.outcome {
        case .news: EventNarrator(l10n).sentence(claim.event)
        case .queued: say("received.queues", "node" => node, "from" => from, "message" => name)
        case .lost: say("received.isLost", "from" => from, "message" => name, "node" => node)
        case .ignored(.staleLeaderTold, _):
            say("received.rejects", "node" => node, "from" => from, "message" => name)
        case .ignored: say("received.ignores", "node" => node, "from" => from, "message" => name)
        case .voted: Deed.vote(for: from, term).sentence(by: [node], l10n)
        case .votedAgain:
            say("received.grantsAgain", "node" => node, "from" => from, "message" => name)
        case .counted where message.reject:
            say("received.learnsOfDenial", "node" => node, "from" => from)
        case .counted: say("headline.countsVote", "voter" => from, "node" => node, "term" => term)
        case .notCounted:
            say("received.doesNotCount", "node" => node, "from" => from, "message" => name)
        case .earlierRequestRejected(_, isCounted: true):
            say("received.countsRejection", "node" => node, "from" => from)
        case .earlierRequestRejected where claim.isDuplicate,
            .rejectionIgnored where claim.isDuplicate:
            say("received.ignores", "node" => node, "from" => from, "message" => name)
        case .earlierRequestRejected, .rejectionIgnored:
            say("received.ignoresRejection", "node" => node, "from" => from)
        case .acknowledged(_, let index):
            say("fact.acknowledged", "node" => node, "peer" => from, "to" => index)
        case .alreadyAcknowledged:
            say("received.learnsNothing", "node" => node, "from" => from, "message" => name)
        case .signOfLife: say("received.notes", "node" => node, "from" => from, "message" => name)
        case .repairSent:
            say("received.repairs", "node" => node, "from" => from, "message" => l10n.name(.append))
        case .rejectionTaken(let next):
            say("received.setsNext", "node" => node, "from" => from, "next" => next)
        case .appended(let entries):
            say(
                "received.appends", "node" => node, "entries" => l10n.entries(entries),
                "from" => from)
        case .alreadyStored, .belowCommit:
            say("received.appendsNothing", "node" => node, "from" => from, "message" => name)
        case .commitLearned(let index):
            say("received.learnsCommit", "node" => node, "index" => index)
        case .commitLimited(let limit):
            say("received.keepsCommit", "node" => node, "commit" => limit.commit)
        case .timerReset: say("received.resetsTimer", "node" => node)
        }
    }

    private var reason: String {
        let (node, from) = (message.to, message.from)
        return switch claim.outcome {
        case .news: ""
        case .queued: say("received.isBusy", "node" => node)
        case .lost(let reason): MessageFormatter(l10n).lossReason(reason)
        case .ignored(let reason, let ownTerm): explanation(of: reason, ownTerm: ownTerm)
        case .voted(inVain: true): say("received.votesInVain", "term" => message.term)
        case .voted: say("received.hadNotVoted", "from" => from)
        case .votedAgain: say("received.hadVoted", "from" => from, "term" => message.term)
        case .counted(let campaign): HeadlineFormatter(l10n).votes(of: campaign)
        case .notCounted: say("received.hasAnswer", "from" => from)
        case .earlierRequestRejected: say("received.answersEarlierTerm", "from" => from)
        // A node that rejects a stale leader names no index.
        case .rejectionIgnored where message.index == 0:
            say("received.answersEarlierTerm", "from" => from)
        case .rejectionIgnored(let match, _) where match >= message.index:
            say("received.matchIsPast", "from" => from, "index" => message.index, "match" => match)
        case .rejectionIgnored(_, let next):
            say("received.nextHasMoved", "from" => from, "index" => message.index, "next" => next)
        case .acknowledged(let old, let new):
            say("received.matchRises", "from" => from, "old" => old, "new" => new)
        case .alreadyAcknowledged(let match):
            say("received.matchIs", "from" => from, "match" => match)
        case .signOfLife: say("received.isAlive", "from" => from)
        case .repairSent(let match, let last):
            say(
                "received.mayLack", "from" => from, "match" => match, "node" => node, "last" => last
            )
        case .rejectionTaken: say("received.hasRejected", "from" => from, "index" => message.index)
        case .appended where message.index == 0: say("received.startsLog")
        case .appended: say("received.matches", "from" => from, "index" => message.index)
        case .alreadyStored(let entries):
            say("received.hasEntries", "entries" => l10n.entries(entries))
        case .belowCommit(let commit):
            say("received.isBelowCommit", "index" => message.index, "commit" => commit)
        case .commitLearned(let index) where index < message.commit:
            say("received.coversLess", "leaderCommit" => message.commit, "index" => index)
        case .commitLimited(let limit):
            say(
                "received.coversLess", "leaderCommit" => limit.leaderCommit,
                "index" => limit.lastNew)
        case .commitLearned:
            say("received.hasCommit", "from" => from, "message" => name, "commit" => message.commit)
        case .timerReset: say("received.hasNoEntries", "from" => from, "message" => name)
        }
    }

    private func explanation(of reason: IgnoreReason, ownTerm: Term) -> String {
        let (node, term) = (message.to, message.term)
        switch (reason, message.kind.awaitedAs) {
        case (.staleTerm, _), (.staleLeaderTold, _):
            return say(
                "received.isStale",
                "from" => message.from, "node" => node, "term" => term, "ownTerm" => ownTerm)
        case (.wrongRole, _?):
            return say("received.isLate", "reason" => l10n.roleExcuse(message.kind, in: ownTerm))
        case (.wrongRole, nil): return l10n.roleExcuse(message.kind, in: ownTerm)
        default:
            return say(
                .member("\(reason)", of: "fact.ignored"),
                "node" => node, "from" => message.from, "term" => term, "ownTerm" => ownTerm)
        }
    }
}

extension HeadlineFormatter {
    /// What a delivery by hand has done and why, in one sentence; nil if its facts say that.
    package func reasonWithoutFact(in world: Simulation, _ events: Window<Event>) -> String? {
        guard let claim = DeliveryClaim(in: world, events) else { return nil }
        if case .news = claim.outcome {
            return claim.isDuplicate ? say("received.isDuplicate") : nil
        }
        guard claim.isDuplicate || !claim.event.kind.isFact else { return nil }
        let headline: Headline = DeliveryFormatter(claim: claim, l10n: l10n).headline(news: nil)
        return say("received.because", "action" => headline.text, "reason" => headline.more)
    }
}
