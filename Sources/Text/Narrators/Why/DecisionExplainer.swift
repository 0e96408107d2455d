import Localization
import RaftSim

/// One numbered decision in the Why pane: what was compared, and the outcome.
package struct WhyStep: Hashable, Sendable {
    /// Such as `40 t4 ≥ 39 t4`; empty if nothing was compared.
    package let operands: String
    package let outcome: String

    package init(_ operands: String, _ outcome: String) {
        self.operands = operands
        self.outcome = outcome
    }

    package var text: String { operands.isEmpty ? outcome : "\(operands): \(outcome)" }
}

/// Explains one node's decision as a comparison and its outcome. `quorum` follows that node's own
/// configuration.
package struct DecisionExplainer: Localizing {
    package let l10n: Localizer
    private let node: NodeID
    private let quorum: Quorum
    private var needed: String { QuorumFormatter(l10n).needed(quorum) }

    package init(_ l10n: Localizer, node: NodeID, quorum: Quorum) {
        (self.l10n, self.node, self.quorum) = (l10n, node, quorum)
    }

    /// The two values that a decision compared, and its outcome.
    package func step(_ fact: Fact) -> WhyStep {
        switch fact {
        case .election(let fact): step(fact)
        case .follower(let fact): step(fact)
        case .leader(let fact): step(fact)
        case .snapshot(let fact): step(fact)
        case .messageIgnored(_, let from, let term, let ownTerm, .staleTerm):
            WhyStep(
                say("why.term2", "term" => term, "ownTerm" => ownTerm),
                say("why.ignoresWhatWroteThen", "node" => node, "from" => from))
        case .messageIgnored(_, let from, let term, let ownTerm, .staleLeaderTold):
            WhyStep(
                say("why.term2", "term" => term, "ownTerm" => ownTerm),
                say("why.repliesWithTerm", "from" => from, "ownTerm" => ownTerm))
        case .requestSkipped(_, let answered, let serial, let last, _, .repeated, _):
            WhyStep(comparison(serial, last), say("why.requestRepeated", "answered" => answered))
        case .requestSkipped(_, _, let serial, let last, let client, .outdated, _):
            WhyStep(comparison(serial, last), say("why.requestOutdated", "client" => "c\(client)"))
        case .requestSkipped(_, _, _, _, let client, .expired, _):
            WhyStep("", say("why.requestExpired", "node" => node, "client" => "c\(client)"))
        case .messageIgnored, .membership, .leadership, .read: plainStep(fact)
        }
    }

    /// A decision that compared nothing.
    private func plainStep(_ fact: Fact) -> WhyStep {
        WhyStep("", FactNarrator(l10n, node: node).sentence(fact))
    }

    /// How many voters agree, and how many must.
    private func tally(_ nodes: NodeSet) -> String {
        say(
            "why.ofNeeds", count: nodes.count, "voters" => quorum.voters.count, "ofVoters" => needed
        )
    }

    /// - Returns: nil if the voter has ignored the request.
    private func step(_ answer: VoteAnswer) -> WhyStep? {
        let (candidate, term) = (answer.candidate, answer.term)
        let (theirs, ours) = (answer.candidateLast, answer.voterLast)
        switch answer.verdict {
        case .granted:
            let act = answer.isPreVote ? say("why.wouldVote") : say("why.votes")
            // A node with a bug may vote for a log that is behind.
            let outcome = say(
                theirs == ours
                    ? "why.logIsAsUp"
                    : theirs.isUpToDate(with: ours) ? "why.logIsNewer" : "why.logIsBehindYet",
                "candidate" => candidate, "node" => node, "act" => act)
            return WhyStep(comparison(theirs, ours), outcome)
        case .refused(.logBehind):
            return WhyStep(
                comparison(theirs, ours),
                say("why.logIsBehindNo", "candidate" => candidate, "node" => node))
        case .refused(.alreadyVoted):
            return WhyStep(
                say("why.vote", "other" => answer.rival, "candidate" => candidate),
                say(
                    "why.votedAlready",
                    "node" => node, "vote" => l10n.name(answer.rival, by: node), "term" => term)
                    + ": " + say("why.oneVoteATerm"))
        case .refused(.knowsLeader):
            return WhyStep(
                say("why.leader", "other" => answer.rival),
                say("why.termHasItsLeader", "term" => term))
        case .refused(.staleTerm):
            return WhyStep(say("why.termIsOver", "term" => term), say("why.noVoteInAn"))
        case .ignored: return nil
        }
    }

    private func step(_ count: VoteCount) -> WhyStep {
        let noes =
            count.refusals.isEmpty ? "" : say("why.no", "refusals" => l10n.list(count.refusals))
        return WhyStep(
            tally(count.grants), say("why.yes", "grants" => l10n.list(count.grants), "noes" => noes)
        )
    }

    private func step(_ fact: ElectionFact) -> WhyStep {
        switch fact {
        case .roleChanged(let change): return step(change)
        case .voteGranted, .voteRefused, .voteCounted:
            return fact.voteAnswer.flatMap(step) ?? fact.voteCount.map(step)
                ?? plainStep(.election(fact))
        case .voteIgnored(let candidate, _, let leader, let ticksLeft, _):
            return WhyStep(
                say("why.leaseTicks", "ticksLeft" => ticksLeft),
                say(
                    "why.stillCountsOnAnd",
                    "node" => node, "leader" => leader, "candidate" => candidate))
        case .earlierRequestRejected(let voter, let term, let isCounted):
            return WhyStep(
                say("why.earlierRequest", "term" => term),
                isCounted
                    ? say("why.countsAsDenial", "node" => node, "term" => term)
                    : say("why.saysNothingOfVote", "voter" => voter, "term" => term))
        case .quorumChecked(let active, let isQuorum):
            let names = l10n.list(active)
            return WhyStep(
                say("why.heardNeeds", count: active.count, "voters" => needed),
                say(isQuorum ? "why.stillAMajority" : "why.noMajority", "active" => names))
        case .timerReset(_, let ticks):
            return WhyStep(
                say("why.timerTicks", "ticks" => ticks),
                FactNarrator(l10n, node: node).sentence(.election(fact)))
        case .campaignRefused: return plainStep(.election(fact))
        }
    }

    /// What decides between the ends of two logs: their last terms, or else their last indices.
    private func comparison(_ theirs: Position, _ ours: Position) -> String {
        guard theirs != ours else {
            // After a compaction, no entry in the picture has these numbers.
            return ours == .zero
                ? say("why.sameEnd")
                : say("why.sameEndAt", "index" => ours.index, "term" => ours.term)
        }
        let sign = theirs.isUpToDate(with: ours) ? ">" : "<"
        return theirs.term == ours.term
            ? say("why.lastIndices", "theirs" => theirs.index, "sign" => sign, "ours" => ours.index)
            : say("why.lastTerms", "theirs" => theirs.term, "sign" => sign, "ours" => ours.term)
    }

    private func step(_ change: RoleChange) -> WhyStep {
        let (term, own, leader) = (change.term, change.oldTerm, change.leader)
        switch change.reason {
        case .started:
            return WhyStep("", say("why.startsAsAFollower", "node" => node, "term" => term))
        case .electionTimeout, .campaignOrdered, .manualTimeout:
            let asked = change.to == .preCandidate ? term + 1 : term
            return WhyStep(
                change.reason == .electionTimeout ? say("why.timer") : "",
                say(
                    change.to == .preCandidate ? "why.asksWhetherIn" : "why.asksForVotesIn",
                    "node" => node, "asked" => asked))
        case .preVoteWon:
            return WhyStep(
                say("why.yes2", "needed" => needed),
                say("why.mayRaiseItsTerm", "node" => node, "own" => own, "term" => term))
        case .voteWon:
            return WhyStep(
                say("why.votes2", "needed" => needed),
                say("why.leadsTerm2", "node" => node, "term" => term))
        case .voteLost:
            return WhyStep(
                say("why.yesForGood", "needed" => needed),
                say("why.cannotWinAnyMore", "node" => node))
        case .higherTerm:
            let cause = change.cause
            let end = leader == .none ? "" : " " + say("why.andFollows", "leader" => leader)
            let outcome =
                if !change.isStepDown {
                    say("why.takesTermOver", "node" => node, "cause" => cause, "end" => end)
                } else if leader == .none {
                    say("why.leadsNoMore", "node" => node, "cause" => cause)
                } else {
                    say("why.followsInstead", "node" => node, "cause" => cause, "leader" => leader)
                }
            return WhyStep(say("why.termOwn", "term" => term, "own" => own), outcome)
        case .leaderInTerm where term < own:
            return WhyStep(
                say("why.term2", "term" => term, "ownTerm" => own),
                say("why.followsOlder", "node" => node, "leader" => leader))
        case .leaderInTerm:
            return WhyStep(
                say("why.term", "term" => term),
                say("why.follows", "node" => node, "leader" => leader))
        case .quorumInactive:
            return WhyStep(
                say("why.heard", "needed" => needed), say("why.stepsDown", "node" => node))
        case .transferred, .removed: return plainStep(.election(.roleChanged(change)))
        }
    }

    private func step(_ fact: FollowerFact) -> WhyStep {
        switch fact {
        case .appendAccepted(let previous, let last, _, let leader, false):
            return WhyStep(
                say("why.prevDiffers", "previous" => l10n.entry(previous)),
                say(
                    "why.takesAllTheSame", "node" => node, "leader" => leader, "last" => last.index)
            )
        case .appendAccepted(let previous, let last, let appended, let leader, _):
            let (kept, new) = (
                last.index - appended, l10n.entries(last.index - appended + 1, last.index)
            )
            return WhyStep(
                previous == .zero
                    ? say("why.prevIsTheStart")
                    : say("why.prevOwn", "previous" => l10n.entry(previous)),
                appended > 0
                    ? say(
                        "why.agreeUpToAppends", "first" => kept, "node" => node, "lastIndex" => new)
                    : say(
                        "why.logAgreesWithUp", "node" => node, "leader" => leader, "index" => kept))
        case .appendRejected(let previous, let ours, let hint, _):
            return WhyStep(
                ours.term == 0
                    ? say("why.prevLast", "index" => previous.index, "oursIndex" => ours.index)
                    : say(
                        "why.at",
                        "index" => previous.index, "term" => previous.term,
                        "oursTerm" => ours.term),
                hint == Position.noHint.index
                    ? say("why.logsDiffer", "node" => node)
                    : say("why.logsDifferWithHint", "hint" => hint))
        case .appendBelowCommit(_, let previous, let commit):
            return WhyStep(
                say("why.prevCommit", "index" => previous.index, "commit" => commit),
                say("why.hasAllThatFor", "node" => node))
        case .commitBeyondLog(_, let commit, let last):
            return WhyStep(
                say("why.commitBeyondLast", "commit" => commit, "last" => last),
                say("why.stopsWithoutLog", "node" => node, "commit" => commit, "last" => last))
        case .conflictTruncated(_, let from, let through, let newTerm):
            return WhyStep(
                say("why.at2", "index" => from.index, "term" => from.term, "newTerm" => newTerm),
                say(
                    "why.deletesNeverCommitted",
                    "node" => node, "index" => l10n.entries(from.index, through)))
        case .commitLearned(let from, let to, let leaderCommit, let lastNew, _, let kind):
            let operands =
                kind == .heartbeat
                ? say("why.commit", "to" => to, "from" => from)
                : to > lastNew
                    ? say("why.commitBeyond", "to" => to, "lastNew" => lastNew)
                    : say(
                        "why.commitMinimum",
                        "leaderCommit" => leaderCommit, "lastNew" => lastNew, "from" => from)
            return WhyStep(
                operands, say("why.mayApply", "node" => node, "from" => l10n.entries(from + 1, to)))
        }
    }

    private func step(_ fact: LeaderFact) -> WhyStep {
        switch fact {
        case .proposalAppended(let position, let count):
            let range = l10n.entries(position.index, position.index + count - 1)
            return WhyStep(
                say("why.last", "index" => position.index),
                say(
                    "why.appendsOfItsOwn", "node" => node, "index" => range, "term" => position.term
                ))
        case .proposalForwarded(let leader):
            return WhyStep(
                say("why.leader2", "leader" => leader, "node" => node),
                say("why.forwardsTheCommandTo", "node" => node, "leader" => leader))
        case .acknowledged(let peer, let from, let to):
            return WhyStep(
                to > from
                    ? say("why.match", "to" => to, "from" => from) : say("why.match2", "to" => to),
                peer == node
                    ? say("why.onOwnDisk", "node" => node)
                    : say("why.holdsEverythingUpTo", "peer" => peer, "to" => to))
        case .rejectionTaken(let peer, let rejected, .noHint, let next):
            return WhyStep(
                say("why.backByOne", "from" => rejected + 1, "next" => rejected),
                say("why.triesAgainFrom", "node" => node, "peer" => peer, "next" => next))
        case .rejectionTaken(let peer, let rejected, let hint, let next):
            return WhyStep(
                hint.term == 0 && hint.index > 0
                    ? say("why.noAtHintCompacted", "rejected" => rejected, "index" => hint.index)
                    : say("why.noAtHint", "rejected" => rejected, "hint" => hint),
                say("why.triesAgainFrom", "node" => node, "peer" => peer, "next" => next))
        case .rejectionIgnored(let peer, _, _, _, .snapshot):
            return WhyStep(
                say("why.snapshotIsPending"), say("why.refusalIsOldIgnored", "peer" => peer))
        case .rejectionIgnored(let peer, let rejected, let match, let next, let state):
            let operands: String =
                if state == .replicate, rejected <= match {
                    say("why.match3", "rejected" => rejected, "match" => match)
                } else if rejected != next - 1 {
                    say("why.noAnswerToProbe", "rejected" => rejected, "last" => next - 1)
                } else {
                    say("why.nextIndexIsLowest")
                }
            return WhyStep(operands, say("why.refusalIsOldIgnored", "peer" => peer))
        case .commitAdvanced(let from, let to, let term, let holders):
            return commitStep(from, to, term, holders)
        case .commitHeldBack(let position, let term, let holders):
            let (names, place) = (l10n.names(holders, most: 9), l10n.entry(position))
            let outcome = say(
                "why.holdButCountingCommits", count: holders.count,
                "holders" => names, "place" => place, "term" => term)
            return WhyStep("t\(position.term) ≠ t\(term)", outcome)
        case .progressChanged, .sendingPaused, .proposalDropped: return flowStep(fact)
        }
    }

    /// A decision about whether to send a follower more.
    private func flowStep(_ fact: LeaderFact) -> WhyStep {
        switch fact {
        case .progressChanged(let peer, let from, let to, _, let next, _) where from != .snapshot:
            return WhyStep(
                say(.member("\(to)", of: "why.sending")),
                to == .snapshot
                    ? say("why.waitsForSnapshot", "node" => node, "peer" => peer)
                    : say("why.nextIndexIs", "node" => node, "peer" => peer, "next" => next))
        case .sendingPaused(let peer, .snapshot, _):
            return WhyStep(
                say("why.snapshotIsPending"),
                say("why.sendsNoEntriesFor", "node" => node, "peer" => peer))
        case .sendingPaused(let peer, let state, let inflight):
            return WhyStep(
                state == .replicate
                    ? say("why.unanswered", "inflight" => inflight) : say("why.awaitsAnswer"),
                say("why.sendsNothingMoreFor", "node" => node, "peer" => peer))
        default: return plainStep(.leader(fact))
        }
    }

    private func commitStep(_ from: LogIndex, _ to: Position, _ term: Term, _ holders: NodeSet)
        -> WhyStep
    {
        let names = l10n.names(holders, most: 9)
        guard to.term == term else {
            // Only a leader with a bug commits an entry of an older term by counting copies.
            let outcome = say(
                "why.holdOfOldTerm", count: holders.count,
                "holders" => names, "to" => to.index, "entryTerm" => to.term, "term" => term,
                "from" => from)
            return WhyStep(tally(holders), outcome)
        }
        let outcome = say(
            "why.holdOfOwnTerm", count: holders.count,
            "holders" => names, "to" => to.index, "node" => node, "from" => from)
        return WhyStep(tally(holders), outcome)
    }

    private func step(_ fact: SnapshotFact) -> WhyStep {
        switch fact {
        case .snapshotChosen(let peer, let snapshot, let next, let truncated):
            return WhyStep(
                say("why.nextTruncated", "next" => next, "truncated" => truncated),
                say(
                    "why.thoseEntriesAreGone",
                    "node" => node, "peer" => peer, "snapshot" => l10n.entry(snapshot)))
        case .snapshotUnavailable(let peer, let next, let truncated):
            return WhyStep(
                say("why.nextTruncated", "next" => next, "truncated" => truncated),
                say("why.needsASnapshotFor", "node" => node, "peer" => peer))
        case .snapshotRestored(_, let snapshot, let last):
            return WhyStep(
                say("why.snapshotLast", "index" => snapshot.index, "lastIndex" => last.index),
                say("why.takesTheSnapshotIn", "node" => node, "snapshot" => l10n.entry(snapshot)))
        case .snapshotIgnored(_, let snapshot, let commit, let reason):
            guard reason == .notNewer else { return plainStep(.snapshot(fact)) }
            return WhyStep(
                say("why.commit2", "index" => snapshot.index, "commit" => commit),
                say("why.theSnapshotBringsNothing"))
        }
    }

    /// A skipped request's number against the client's last one.
    private func comparison<Serial: BinaryInteger>(_ serial: Serial, _ last: Serial) -> String {
        say("why.requests", "serial" => serial, "sign" => serial < last ? "<" : "=", "last" => last)
    }
}
