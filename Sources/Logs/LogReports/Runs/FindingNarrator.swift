import Localization
import LogChecker
import Narrators

/// Describes each finding of the log checker in one sentence.
package struct FindingNarrator {
    let report: RunReport
    let l10n: Localizer

    package init(report: RunReport, l10n: Localizer) { (self.report, self.l10n) = (report, l10n) }

    /// The rule that a finding violates, with its source in the paper.
    func rule(of finding: LogFinding) -> String {
        RuleFormatter(l10n).statementWithSource(finding.violation.rule, toAuthors: true)
    }

    func sentence(_ finding: LogFinding) -> String {
        sentence(finding.violation, finding.server.map(report.name(of:)) ?? "")
    }

    package func sentence(_ violation: LogViolation, _ who: String) -> String {
        LogViolationFormatter(report: report, who: who, l10n: l10n).sentence(violation)
    }
}

/// Describes the violations of one server.
private struct LogViolationFormatter {
    let report: RunReport
    /// The name of the server at fault.
    let who: String
    let l10n: Localizer

    /// A message in which `{server}` stands for the server at fault.
    private func say(_ key: MessageKey, count: Int? = nil, _ values: MessageArgument...)
        -> String
    {
        let all: [MessageArgument] = values + ["server" => who]
        return l10n.catalog.say(key, count: count, brevity: l10n.brevity, all)
    }

    func sentence(_ violation: LogViolation) -> String {
        switch violation {
        case .vote(let violation): sentence(violation)
        case .term(let violation): sentence(violation)
        case .log(let violation): sentence(violation)
        case .commit(let violation): sentence(violation)
        case .service(let violation): sentence(violation)
        case .store(let violation): sentence(violation)
        case .sending(let violation): sentence(violation)
        case .omission(let omission): sentence(omission)
        case .tester: say("explain.says.tester", "message" => report.failure ?? "")
        }
    }

    private func name(of server: ServerID) -> String { report.name(of: server) }

    /// Spells out a log position: `5/1` is index 5 of term 1.
    private func entry(_ position: LoggedPosition) -> String {
        guard position.index > 0 else { return say("explain.says.emptyLog") }
        guard let term = position.term else {
            return say("explain.says.index", "index" => position.index)
        }
        return say("explain.says.entry", "index" => position.index, "term" => term)
    }

    private func sentence(_ violation: VoteViolation) -> String {
        switch violation {
        case .twice(let term, let first, let second) where name(of: first) == who:
            say("explain.says.votedBesideItself", "term" => term, "second" => name(of: second))
        case .twice(let term, let first, let second):
            say(
                "explain.says.votedTwice",
                "term" => term, "first" => name(of: first), "second" => name(of: second))
        case .forgotten(let term, let candidate, let isRestart):
            say(
                isRestart ? "explain.says.voteForgotten" : "explain.says.voteTakenBack",
                "term" => term, "candidate" => name(of: candidate))
        case .forOlderLog(let candidate, let term, let theirs, let own):
            say(
                "explain.says.votedForOlderLog",
                "term" => term, "candidate" => name(of: candidate), "theirs" => entry(theirs),
                "own" => entry(own))
        case .inOldTerm(let candidate, let asked, let own):
            say(
                "explain.says.votedInOldTerm",
                "candidate" => name(of: candidate), "asked" => asked, "own" => own)
        case .carriedOver(let candidate, let term):
            say("explain.says.voteKept", "candidate" => name(of: candidate), "term" => term)
        case .withoutLoggedMajority(let term, let votes, let servers):
            say(
                "explain.says.ledWithoutNotedMajority", count: votes,
                "term" => term, "servers" => servers)
        case .withoutMajority(let term, let share) where share.names.isEmpty:
            say(
                "explain.says.ledWithoutMajority", count: share.count,
                "term" => term, "servers" => share.voters)
        case .withoutMajority(let term, let share):
            say(
                "explain.says.ledWithoutVoters", count: share.count,
                "term" => term, "servers" => share.voters, "voters" => voters(of: share))
        case .countedStaleVote(let term, let voter, let old):
            say(
                "explain.says.countedOldVote", "term" => term, "voter" => name(of: voter),
                "old" => old)
        case .secondLeader(let term, let other):
            say("explain.says.secondLeader", "term" => term, "other" => name(of: other))
        case .notForItself(let term): say("explain.says.notForItself", "term" => term)
        case .misstatedLast(let claimed, let own):
            say("explain.says.misstatedLast", "said" => entry(claimed), "own" => entry(own))
        case .refused(let candidate, let term, let theirs, let own):
            say(
                "explain.says.refusedVote",
                "term" => term, "candidate" => name(of: candidate), "theirs" => entry(theirs),
                "own" => entry(own))
        }
    }

    private func sentence(_ violation: TermViolation) -> String {
        switch violation {
        case .decreased(let from, let to): say("explain.says.termFell", "from" => from, "to" => to)
        case .forgotten(let from, let to):
            say("explain.says.termForgotten", "from" => from, "to" => to)
        case .ledAcrossTerms(let from, let to):
            say("explain.says.ledOn", "from" => from, "to" => to)
        case .campaignedInOldTerm(let term): say("explain.says.stoodInOldTerm", "term" => term)
        case .stayedCandidate(let term, let leader):
            say("explain.says.stoodBesideLeader", "term" => term, "leader" => name(of: leader))
        case .ignoredHigher(let own, let seen, let from):
            say(
                "explain.says.ignoredHigher", "own" => own, "seen" => seen,
                "other" => name(of: from))
        case .campaignedDespiteLeader(let leader, let term):
            say("explain.says.stoodDespiteLeader", "leader" => name(of: leader), "term" => term)
        case .leaderWasSilent(let term, let follower):
            say("explain.says.leaderWasSilent", "term" => term, "follower" => name(of: follower))
        case .notAdopted(let own, let seen, let from):
            say("explain.says.notAdopted", "own" => own, "seen" => seen, "other" => name(of: from))
        case .identicalTimeouts(let servers, let terms):
            say("explain.says.timersTogether", count: servers, "terms" => terms)
        }
    }

    private func sentence(_ violation: CommitViolation) -> String {
        switch violation {
        case .decreased(let from, let to):
            say("explain.says.commitFell", "from" => from, "to" => to)
        case .beyondLog(let commit, let last):
            say("explain.says.commitBeyondLog", "commit" => commit, "last" => last)
        case .olderTerm(let index, let entry, let term):
            say(
                "explain.says.committedOlderTerm", "index" => index, "entry" => entry,
                "term" => term)
        case .withoutMajority(let index, let share) where share.names.isEmpty:
            say(
                "explain.says.committedWithoutMajority", count: share.count,
                "index" => index, "servers" => share.voters)
        case .withoutMajority(let index, let share):
            say(
                "explain.says.committedWithoutVoters", count: share.count,
                "index" => index, "servers" => share.voters, "voters" => voters(of: share))
        case .unchecked(let index, let own, let theirs, let end):
            say(
                "explain.says.committedUnchecked",
                "index" => index, "own" => own, "theirs" => theirs, "end" => end)
        case .beyondLeader(let commit, let leader):
            say("explain.says.committedBeyondLeader", "commit" => commit, "leader" => leader)
        case .differentEntry(let index, let own, let committed):
            say(
                "explain.says.committedAnother",
                "index" => index, "own" => own, "committed" => committed)
        case .unlikeLeader(let index, let own, let committed, let leader):
            say(
                "explain.says.committedUnlikeLeader",
                "index" => index, "own" => own, "committed" => committed,
                "leader" => name(of: leader))
        case .fromHeartbeat(let index, let own, let committed, let leader):
            say(
                "explain.says.committedOfHeartbeat",
                "index" => index, "own" => own, "committed" => committed,
                "leader" => name(of: leader))
        }
    }

    private func sentence(_ violation: ApplyViolation) -> String {
        switch violation {
        case .outOfOrder(let index, let expected):
            say("explain.says.appliedOutOfOrder", "index" => index, "expected" => expected)
        case .twice(let index): say("explain.says.appliedTwice", "index" => index)
        case .againAfterRestart(let index, let snapshot):
            say("explain.says.appliedAgain", "index" => index, "snapshot" => snapshot)
        case .differentCommand(let index, let other):
            say("explain.says.appliedAnother", "index" => index, "other" => name(of: other))
        case .uncommitted(let index, let commit):
            say("explain.says.appliedUncommitted", "index" => index, "commit" => commit)
        case .decreased(let from, let to):
            say("explain.says.appliedFell", "from" => from, "to" => to)
        }
    }

    private func sentence(_ violation: ReplicationViolation) -> String {
        switch violation {
        case .leaderRewrote(let term, let from, let to):
            say("explain.says.leaderRewrote", "term" => term, "from" => from, "to" => to)
        case .acceptedCommand(let index, _): say("explain.says.tookCommand", "index" => index)
        case .truncated(_, let from, let to, let leader?):
            say("explain.says.truncated", "from" => from, "to" => to, "leader" => name(of: leader))
        case .truncated(_, let from, let to, nil):
            say("explain.says.truncatedCommitted", "from" => from, "to" => to)
        case .replacedCommitted(let index, let old, let new):
            say("explain.says.replacedCommitted", "index" => index, "old" => old, "new" => new ?? 0)
        case .lostByRestart(let from, let to):
            say("explain.says.lostByRestart", "from" => from, "to" => to)
        case .differs(let index, let term, let other):
            say(
                "explain.says.logsDiffer", "other" => name(of: other), "index" => index,
                "term" => term)
        case .leadsWithoutCommitted(let index, let term):
            say("explain.says.leadsWithoutCommitted", "index" => index, "term" => term)
        case .compactedTooMuch(let base, let snapshot):
            say("explain.says.trimmedTooMuch", "base" => base, "snapshot" => snapshot)
        case .oldSnapshot(let index, let last):
            say("explain.says.oldSnapshot", "index" => index, "last" => last)
        case .keptConflict(let index, let own, let theirs, let leader):
            say(
                "explain.says.keptConflict",
                "index" => index, "own" => own, "theirs" => theirs, "leader" => name(of: leader))
        case .acceptedStaleAppend(let leader, let theirs, let own):
            say(
                "explain.says.tookFromOldLeader",
                "leader" => name(of: leader), "theirs" => theirs, "own" => own)
        case .acceptedMismatch(let leader, let previous, nil, _):
            say(
                "explain.says.tookIntoEmptyLog",
                "leader" => name(of: leader), "previous" => entry(previous))
        case .acceptedMismatch(let leader, let previous, let own?, _):
            say(
                "explain.says.tookUnmatched",
                "leader" => name(of: leader), "previous" => entry(previous), "own" => entry(own))
        case .rejectedValidAppend(let leader, let previous):
            say(
                "explain.says.refusedFitting",
                "leader" => name(of: leader), "index" => previous.index,
                "term" => previous.term ?? 0)
        case .acknowledgedTooMuch(let match, let end):
            say("explain.says.acknowledgedTooMuch", "match" => match, "end" => end)
        case .acknowledgedMissing(let match, let last):
            say("explain.says.acknowledgedUnheld", "match" => match, "last" => last)
        case .matchDecreased(let follower, let from, let to):
            say(
                "explain.says.matchFell", "follower" => name(of: follower), "from" => from,
                "to" => to)
        case .misstatedPrevious(let index, let claimed, let own):
            say("explain.says.misstatedPrevious", "index" => index, "said" => claimed, "own" => own)
        case .snapshotTermLost(let index, let claimed, let known):
            say(
                "explain.says.snapshotTermLost", "index" => index, "said" => claimed,
                "known" => known)
        }
    }

    // MARK: Storage and sending

    private func sentence(_ violation: StoreViolation) -> String {
        switch violation {
        case .dataDiffers(let index, let other) where name(of: other) == who:
            say("explain.says.dataChanged", "index" => index)
        case .dataDiffers(let index, let other):
            say("explain.says.dataDiffers", "index" => index, "other" => name(of: other))
        case .missingOnDisk(let index): say("explain.says.missingOnDisk", "index" => index)
        case .leftOnDisk(let last, let end):
            say("explain.says.leftOnDisk", "last" => last, "end" => end)
        case .neverDeleted(let first, let start):
            say("explain.says.neverDeleted", "first" => first, "start" => start)
        case .cannotStart: say("explain.says.cannotStart")
        case .acknowledgedEarly(let match, let last):
            say("explain.says.acknowledgedEarly", "match" => match, "last" => last)
        case .answeredEarly(let index, let applied):
            say("explain.says.answeredEarly", "index" => index, "applied" => applied)
        case .answeredForAnother(let index, let own, let applied):
            say(
                "explain.says.answeredForAnother", "index" => index, "own" => own,
                "applied" => applied)
        case .neverAnswered(let index, let term):
            say("explain.says.neverAnswered", "index" => index, "term" => term)
        case .answeredDifferently: say("explain.says.answeredAnew")
        case .staleRead(let seen, let committed):
            say("explain.says.staleRead", "seen" => seen, "committed" => committed)
        case .oldValue(let index, let written):
            say("explain.says.oldValue", "index" => index, "written" => written)
        case .membersEarly(let applied): say("explain.says.membersEarly", "applied" => applied)
        case .membersDiffer(let index, let other, _):
            say("explain.says.membersDiffer", "index" => index, "other" => name(of: other))
        case .changedTogether(let count): say("explain.says.changedTogether", count: count)
        case .secondChange(let index, let pending):
            say("explain.says.secondChange", "index" => index, "pending" => pending)
        case .nonVoterCampaigned(let term): say("explain.says.stoodOutside", "term" => term)
        }
    }

    private func sentence(_ violation: SendViolation) -> String {
        switch violation {
        case .transferredEarly(let next, let match, let last):
            say(
                "explain.says.handedOverEarly",
                "next" => name(of: next), "match" => match, "last" => last)
        case .transferNeverEnded(let next, let since, let term):
            say(
                "explain.says.handsOverStill",
                "next" => name(of: next), "since" => since, "term" => term)
        case .olderSnapshot(let index, let newest):
            say("explain.says.olderSnapshot", "index" => index, "newest" => newest)
        case .tooManyInFlight(let other, let count, let window):
            say(
                "explain.says.tooManyAhead", count: count,
                "other" => name(of: other), "window" => window)
        case .ledWithoutQuorum(let term, let heard, let servers):
            say("explain.says.ledInSilence", count: heard, "term" => term, "servers" => servers)
        case .steppedDownWithQuorum(let term, let heard, let servers):
            say("explain.says.gaveUpHeard", "term" => term, "heard" => heard, "servers" => servers)
        case .raisedByPreVote(let term, let other):
            say("explain.says.raisedByPreVote", "term" => term, "other" => name(of: other))
        case .neverSentSnapshot(let other, let last, let start):
            say(
                "explain.says.neverSentSnapshot",
                "other" => name(of: other), "last" => last, "start" => start)
        }
    }

    // MARK: Required actions that a server omitted

    private func sentence(_ omission: MissedAction) -> String {
        switch omission {
        case .leading(let term, let votes, let servers):
            say("explain.says.didNotLead", count: votes, "term" => term, "servers" => servers)
        case .committing(let index, let term, let holders, let servers):
            say(
                "explain.says.didNotCommit", count: holders,
                "index" => index, "term" => term, "servers" => servers)
        case .advancingCommit(let commit, let own, let leader):
            say(
                "explain.says.didNotLearn",
                "commit" => commit, "own" => own, "leader" => name(of: leader))
        case .recordingVote(let candidate, let term):
            say("explain.says.didNotNoteVote", "candidate" => name(of: candidate), "term" => term)
        case .loweringNextIndex(let follower, let previous, let next):
            say(
                "explain.says.didNotGoBack",
                "follower" => name(of: follower), "previous" => entry(previous), "next" => next)
        }
    }

    /// Lists the voters, and says whether they are one half of a joint configuration.
    private func voters(of share: VoteShare) -> String {
        let names = share.names.map(name(of:)).joined(separator: " ")
        return say(
            share.isJoint ? "explain.says.votersOfTwo" : "explain.says.voters", "voters" => names)
    }
}
