import Localization
import RaftSim

/// Says how an invariant was violated: which node did what, and with which values.
package struct ViolationNarrator: Localizing {
    package let l10n: Localizer
    private let violation: Violation
    private var node: NodeID { violation.node }
    private var other: NodeID { violation.other }
    private var position: Position { violation.position }
    private var place: String { l10n.entry(position) }

    package init(_ l10n: Localizer, violation: Violation) {
        (self.l10n, self.violation) = (l10n, violation)
    }

    private func details(_ breach: MemberBreach) -> String {
        switch breach {
        case .withoutOld(let voters, let old):
            say(
                "members.breach.withoutOld",
                "node" => node, "voters" => l10n.list(voters), "place" => place,
                "old" => l10n.list(old))
        case .others(let voters, let expected) where voters == expected:
            say(
                "members.breach.otherMembers",
                "node" => node, "voters" => l10n.list(voters), "place" => place)
        case .others(let voters, let expected):
            say(
                "members.breach.others",
                "node" => node, "voters" => l10n.list(voters), "place" => place,
                "expected" => l10n.list(expected))
        case .secondChange(let index):
            say("members.breach.secondChange", "node" => node, "place" => place, "index" => index)
        case .leadsWithoutVote:
            say("members.breach.leadsWithoutVote", "node" => node, "term" => position.term)
        case .orderedTooEarly(let last):
            say(
                "members.breach.orderedTooEarly",
                "node" => node, "next" => other, "last" => last, "place" => place)
        case .staleRead(let read, let index):
            say(
                "members.breach.staleRead",
                "node" => node, "read" => read, "index" => index, "floor" => position.index)
        case .destroyedAsMember: say("members.breach.destroyedAsMember", "node" => node)
        }
    }

    /// The invariant's name, and the action that violated it.
    package func summary() -> String {
        say("violation.broken", "invariant" => l10n.name(violation.invariant), "deed" => details())
    }

    /// Like `summary`, but with the invariant's name as scripts spell it.
    package func failureMessage() -> String {
        say("failure.broken", "invariant" => "\(violation.invariant)", "deed" => details())
    }

    /// The action that violated the invariant, with both values that were compared.
    package func details() -> String {
        switch violation.breach {
        case .term(let breach): details(breach)
        case .index(let breach): details(breach)
        case .log(let breach): details(breach)
        case .commit(let breach): details(breach)
        case .leading(let breach): details(breach)
        case .store(let breach): details(breach)
        case .answer(let breach): details(breach)
        case .members(let breach): details(breach)
        }
    }

    private func details(_ breach: TermBreach) -> String {
        let term = position.term
        return switch breach {
        case .votedTwice(let second):
            say(
                "breach.votedTwice",
                "node" => node, "term" => term, "first" => l10n.name(other, by: node),
                "second" => l10n.name(second, by: node))
        case .secondLeader:
            say("breach.secondLeader", "node" => node, "term" => term, "other" => other)
        case .wentBack(let from, let to, let isOnDisk):
            say(
                isOnDisk ? "breach.termOnDiskWentBack" : "breach.termWentBack",
                "node" => node, "from" => from, "to" => to)
        case .forgotten(let now):
            say("breach.termForgotten", "node" => node, "term" => term, "now" => now)
        case .ledByFew(let votes, let voters, let lack):
            say(
                lack == .oldVoters
                    ? "breach.ledByFewOld"
                    : lack == .newVoters ? "breach.ledByFewNew" : "breach.ledByFew",
                "node" => node, "term" => term, "votes" => l10n.list(votes), "voters" => voters)
        case .preVoteMovedTerm(let from):
            say(
                "breach.preVoteMovedTerm", "node" => node, "other" => other, "from" => from,
                "to" => term)
        case .preVoteMovedVote(let vote):
            say("breach.preVoteMovedVote", "node" => node, "other" => other, "vote" => vote)
        case .preVoteMovedTimer:
            say("breach.preVoteMovedTimer", "node" => node, "other" => other)
        }
    }

    private func details(_ breach: IndexBreach) -> String {
        let index = position.index
        return switch breach {
        case .commitWentBack(let to):
            say("breach.commitWentBack", "node" => node, "from" => index, "to" => to)
        case .appliedWentBack(let to):
            say("breach.appliedWentBack", "node" => node, "from" => index, "to" => to)
        case .matchWentBack(let to):
            say(
                "breach.matchWentBack", "node" => node, "other" => other, "from" => index,
                "to" => to)
        case .nextBehindMatch(let next, let match):
            say(
                "breach.nextBehindMatch",
                "node" => node, "other" => other, "next" => next, "match" => match)
        case .appliedBeyondCommit(let applied):
            say(
                "breach.appliedBeyondCommit", "node" => node, "applied" => applied,
                "commit" => index)
        case .commitBeyondLog(let last):
            say("breach.commitBeyondLog", "node" => node, "commit" => index, "last" => last)
        }
    }

    private func details(_ breach: LogBreach) -> String {
        switch breach {
        case .leaderRewrote(let last):
            say(
                "breach.leaderRewroteLog", "node" => node, "place" => place,
                "last" => l10n.entry(last))
        case .committedReplaced(let own, let isOnDisk):
            say(
                isOnDisk ? "breach.committedLost" : "breach.committedReplaced",
                "node" => node, "place" => place, "found" => found(own))
        case .differs where other == .none:
            say("breach.logDiffers", "node" => node, "place" => place)
        case .differs(let own, let theirs):
            say(
                "breach.logsDiffer",
                "node" => node, "other" => other, "place" => place, "own" => l10n.entry(own),
                "theirs" => entry(own.index, theirs))
        case .termAhead(let term):
            say("breach.termAhead", "node" => node, "place" => place, "term" => term)
        case .termsShrink(let before):
            say("breach.termsShrink", "node" => node, "place" => place, "before" => before)
        }
    }

    private func details(_ breach: CommitBreach) -> String {
        switch breach {
        case .ofAnother(let own):
            say("breach.committedOther", "node" => node, "place" => place, "found" => found(own))
        case .unseen: say("breach.committedUnseen", "node" => node, "index" => position.index)
        case .appliedAnother(0): say("breach.appliedUncommitted", "node" => node, "place" => place)
        case .appliedAnother(let term):
            say(
                "breach.appliedOther",
                "node" => node, "place" => place, "committed" => entry(position.index, term))
        case .missingAtLeader(let own, let term):
            say(
                "breach.leadsWithoutCommitted",
                "node" => node, "term" => term, "place" => place, "found" => found(own))
        case .missingAtElectable(let voters):
            say(
                "breach.electableWithoutCommitted",
                "node" => node, "place" => place, "voters" => l10n.list(voters))
        case .countedMissing(let theirs):
            say(
                "breach.countedMissing",
                "node" => node, "other" => other, "place" => place, "found" => found(theirs))
        case .heldByFew(let holders, let voters, let lack):
            say(
                lack == .oldVoters
                    ? "breach.heldByFewOld"
                    : lack == .newVoters ? "breach.heldByFewNew" : "breach.heldByFew",
                "node" => node, "place" => place, "holders" => l10n.list(holders),
                "voters" => voters)
        }
    }

    private func details(_ breach: LeadingBreach) -> String {
        switch breach {
        case .unheard(let ticks, let limit):
            say(
                "breach.unheard",
                "node" => node, "term" => position.term, "ticks" => ticks, "limit" => limit)
        case .windowExceeded(let unanswered, let window):
            say(
                "breach.windowExceeded",
                "node" => node, "other" => other, "unanswered" => unanswered, "window" => window)
        case .olderSnapshot(let chosen):
            say(
                "breach.olderSnapshot",
                "node" => node, "other" => other, "place" => place, "chosen" => chosen)
        case .inVain(let times):
            say(
                "breach.sentInVain", "node" => node, "other" => other, "place" => place,
                "times" => times)
        case .steppedDown(let heard):
            say(
                "breach.steppedDownHeard",
                "node" => node, "term" => position.term, "heard" => l10n.list(heard))
        }
    }

    private func entry(_ index: LogIndex, _ term: Term) -> String {
        l10n.entry(Position(index: index, term: term))
    }

    /// Says what a log has instead of the expected entry.
    private func found(_ own: Position) -> String {
        if own == .zero { return say("breach.logIsEmpty") }
        if own.index < position.index { return say("breach.logEnds", "last" => l10n.entry(own)) }
        return own == position
            ? say("breach.differsBefore") : say("breach.hasThere", "own" => l10n.entry(own))
    }

    private func details(_ breach: StoreBreach) -> String {
        switch breach {
        case .truncatedBeyondApplied(let applied):
            return say(
                "breach.truncatedBeyondApplied",
                "node" => node, "index" => position.index, "applied" => applied)
        case .dataDiffers(let isOnDisk):
            return isOnDisk
                ? say("breach.dataOnDiskDiffers", "node" => node, "index" => position.index)
                : say("breach.dataDiffers", "node" => node, "index" => position.index)
        case .deletedUntruncated(let truncated):
            let missing = (truncated + 1)...max(position.index, truncated + 1)
            return say(
                "breach.deletedUntruncated", count: missing.count,
                "node" => node, "index" => position.index, "truncated" => truncated,
                "missing" => list(missing))
        case .lastNotKept(let noted):
            return say(
                "breach.lastNotKept",
                "node" => node, "last" => place, "noted" => l10n.entry(noted))
        case .entriesLeftBehind(let through):
            return say(
                "breach.entriesLeftBehind",
                "node" => node, "last" => place, "through" => through)
        case .cannotStart(let error):
            return say(
                "breach.cannotStart", "node" => node, "error" => EventNarrator(l10n).reason(error))
        case .standsStill(let work): return stalled(work, of: node)
        }
    }

    private func stalled(_ work: StandingWork, of node: NodeID) -> String {
        switch work {
        case .readyLoop: say("breach.loopStandsStill", "node" => node)
        case .snapshots: say("breach.snapshotsStandStill", "node" => node)
        case .deletion: say("breach.deletionStandsStill", "node" => node)
        case .nextRound: say("breach.nextRoundStandsStill", "node" => node)
        case .writes: say("breach.writesStandStill", "node" => node)
        case .commit: say("breach.commitStandsStill", "node" => node)
        case .reads: say("breach.readsStandStill", "node" => node)
        case .transfer: say("breach.transferStandsStill", "node" => node)
        }
    }

    /// `5`, `5 and 6`, `5–8`.
    private func list(_ indexes: ClosedRange<LogIndex>) -> String {
        indexes.count == 2
            ? l10n.series(indexes.map { $0.description })
            : l10n.range(indexes.lowerBound, indexes.upperBound)
    }

    private func details(_ breach: AnswerBreach) -> String {
        switch breach {
        case .again(let request):
            say("breach.answeredAgain", "node" => node, "request" => request)
        case .never(let request):
            say("breach.neverAnswered", "node" => node, "request" => request, "place" => place)
        case .voided(let request):
            say("breach.voidedByLeader", "node" => node, "request" => request, "place" => place)
        case .uncommitted(let request):
            say(
                "breach.acknowledgedUncommitted",
                "node" => node, "request" => request, "place" => place)
        case .stale(let request, let index):
            say(
                "breach.readStale",
                "node" => node, "request" => request, "index" => index, "floor" => position.index)
        case .other(let request, let client):
            say("breach.readOther", "node" => node, "request" => request, "client" => client)
        case .unordered(let request, let client):
            say("breach.readUnordered", "node" => node, "request" => request, "client" => client)
        }
    }
}
