import RaftCore

extension Fact {
    /// The full description of this fact, with its operands.
    package var descriptor: EventDescriptor {
        descriptor(EventDescriptor.Builder(includesOperands: true))
    }

    /// The coarsest level of detail at which it is shown; nil if it appears only in explanations.
    package var level: Detail? {
        descriptor(EventDescriptor.Builder(includesOperands: false)).level
    }

    func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .election(let fact): fact.descriptor(row)
        case .follower(let fact): fact.descriptor(row)
        case .leader(let fact): fact.descriptor(row)
        case .snapshot(let fact): fact.descriptor(row)
        case .membership(let fact): fact.descriptor(row)
        case .leadership(let fact): fact.descriptor(row)
        case .read(let fact): fact.descriptor(row)
        case .requestSkipped(
            let index, let answered, let serial, let last, let client, let reason, let isAwaited):
            row(
                "requestSkipped", isAwaited ? .story : .messages, .clients, says: reason.messageKey,
                [
                    .number("index", index), .word("client", "c\(client)"),
                    .number("serial", serial), .reason(reason),
                    .number("last", last), .position("answered", answered),
                    .flag("awaited", isAwaited),
                ])
        case .messageIgnored(let kind, let from, let term, let ownTerm, let reason):
            row(
                "messageIgnored", .messages,
                says: reason == .staleLeaderTold ? "fact.staleLeaderTold" : nil,
                [
                    .kind("type", kind), .node("from", from), .number("term", term),
                    .number("ownTerm", ownTerm), .reason(reason),
                ])
        }
    }
}

extension SkipReason {
    fileprivate var messageKey: String {
        switch self {
        case .repeated: "fact.requestRepeated"
        case .outdated: "fact.requestOutdated"
        case .expired: "fact.requestExpired"
        }
    }
}

extension ElectionFact {
    fileprivate func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .roleChanged(let change):
            row(
                "roleChanged", .story, .votes,
                [
                    .word("to", change.to.word), .number("term", change.term),
                    .node("leader", change.leader), .reason(change.reason),
                    .node("cause", change.cause), .word("from", change.from.word),
                    .number("oldTerm", change.oldTerm),
                ])
        case .campaignRefused(let reason):
            row("campaignRefused", .story, .votes, [.reason(reason)])
        case .voteGranted(let theirs, let ours, let term, let candidate, let isPreVote):
            row(
                "voteGranted", .story, .votes,
                [
                    .node("candidate", candidate), .number("term", term),
                    .position("theirs", theirs), .position("ours", ours),
                    .flag("preVote", isPreVote),
                ])
        case .voteRefused(
            let theirs, let ours, let term, let candidate, let votedFor, let reason, let isPreVote):
            row(
                "voteRefused", .story, .votes,
                [
                    .node("candidate", candidate), .number("term", term), .reason(reason),
                    .position("theirs", theirs), .position("ours", ours),
                    .node("votedFor", votedFor), .flag("preVote", isPreVote),
                ])
        case .voteIgnored(let candidate, let term, let leader, let ticksLeft, let isPreVote):
            row(
                "voteIgnored", .story, .votes, says: "fact.voteIgnored", count: ticksLeft,
                [
                    .node("candidate", candidate), .number("term", term), .node("leader", leader),
                    .number("ticksLeft", ticksLeft), .flag("preVote", isPreVote),
                ])
        case .voteCounted(let voter, let granted, let term, let grants, let denied, let isPreVote):
            row(
                "voteCounted", .messages, .votes,
                [
                    .node("voter", voter), .flag("granted", granted), .number("term", term),
                    .nodes("grants", grants), .nodes("refusals", denied),
                    .flag("preVote", isPreVote),
                ])
        case .earlierRequestRejected(let voter, let term, let isCounted):
            row(
                "earlierRequestRejected", .messages, .votes, says: "fact.earlierRequestRejected",
                [.node("voter", voter), .number("term", term), .flag("counted", isCounted)])
        case .timerReset(let reason, let ticks):
            row(
                "timerReset", says: "fact.timerReset", count: ticks,
                [.one("reason", reason, of: "fact.timer"), .number("ticks", ticks)])
        case .quorumChecked(let active, let isQuorum):
            row(
                "quorumChecked", isQuorum ? nil : .story, .votes,
                says: isQuorum ? "fact.quorumHeard" : "fact.quorumMissed",
                [.nodes("active", active), .flag("quorum", isQuorum)])
        }
    }
}

extension FollowerFact {
    fileprivate func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .appendAccepted(let previous, let last, let appended, let leader, let isMatch):
            row(
                "appendAccepted", .messages, .appends,
                says: !isMatch
                    ? "fact.appendUnchecked"
                    : appended == 0
                        ? "fact.appendAcceptedEmpty"
                        : previous == .zero ? "fact.appendedFromStart" : "fact.appendAccepted",
                [
                    .node("leader", leader), .position("previous", previous),
                    .position("last", last), .number("appended", appended),
                    .flag("isMatch", isMatch),
                ])
        case .appendRejected(let previous, let ours, let hint, let leader):
            row(
                "appendRejected", .story, .appends,
                [
                    .node("leader", leader), .position("previous", previous),
                    .position("ours", ours),
                ] + (hint == Position.noHint.index ? [] : [.number("hint", hint)]))
        case .appendBelowCommit(let leader, let previous, let commit):
            row(
                "appendBelowCommit", nil, .appends, says: "fact.appendBelowCommit",
                [
                    .node("leader", leader), .position("previous", previous),
                    .number("commit", commit),
                ])
        case .commitBeyondLog(let leader, let commit, let last):
            row(
                "commitBeyondLog", .story, .faults, says: "fact.commitBeyondLog",
                [.node("leader", leader), .number("commit", commit), .number("last", last)])
        case .conflictTruncated(let leader, let from, let through, let newTerm):
            row(
                "conflictTruncated", .story, .appends,
                [
                    .node("leader", leader), .position("from", from), .number("through", through),
                    .number("newTerm", newTerm),
                ])
        case .commitLearned(let from, let to, let leaderCommit, let lastNew, let leader, let kind):
            row(
                "commitLearned", .messages, .commits, says: "fact.commitLearned", count: to - from,
                [
                    .node("leader", leader), .number("from", from), .number("to", to),
                    .kind("by", kind), .number("leaderCommit", leaderCommit),
                    .number("lastNew", lastNew),
                ])
        }
    }
}

extension LeaderFact {
    fileprivate func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .proposalAppended(let position, let count):
            row(
                "proposalAppended", nil, .clients, says: "fact.proposalAppended", count: count,
                [.entry("at", position), .number("count", count)])
        case .proposalForwarded(let leader):
            row(
                "proposalForwarded", .messages, .clients, says: "fact.proposalForwarded",
                [.node("to", leader, as: "leader")])
        case .proposalDropped(let reason, let term):
            row(
                "proposalDropped", .story, .clients, says: "fact.proposalDropped",
                [.one("reason", reason, of: "fact.dropped"), .number("term", term)])
        case .acknowledged(let peer, let from, let to):
            row(
                "acknowledged", nil, .appends,
                [.peer(peer), .number("from", from), .number("to", to)])
        case .rejectionTaken(let peer, let rejected, let hint, let next):
            row(
                "rejectionTaken", .messages, .appends,
                [.peer(peer), .number("rejected", rejected)]
                    + (hint == .noHint ? [] : [.position("hint", hint)]) + [.number("next", next)])
        case .rejectionIgnored(let peer, let rejected, let match, let next, let state):
            row(
                "rejectionIgnored", nil, .appends, says: "fact.rejectionIgnored",
                [
                    .peer(peer), .number("rejected", rejected), .number("match", match),
                    .number("next", next), .word("state", state.word),
                ])
        case .progressChanged(let peer, let from, let to, let match, let next, let reason):
            row(
                "progressChanged", nil, .appends,
                says: to == .snapshot ? "fact.progressWaits" : "fact.progressChanged",
                [
                    .peer(peer), .state("from", from), .state("to", to), .number("match", match),
                    .number("next", next), .reason(reason),
                ])
        case .sendingPaused(let peer, let state, let inflight):
            row(
                "sendingPaused", says: "fact.sendingPaused", count: inflight,
                [.peer(peer), .pause(state), .number("inflight", inflight)])
        case .commitAdvanced(let from, let to, let term, let holders):
            row(
                "commitAdvanced", .story, .commits,
                says: holders.count == 1 ? "fact.commitAdvancedAlone" : "fact.commitAdvanced",
                count: to.index - from,
                [
                    .number("from", from), .number("to", to.index), .nodes("holders", holders),
                    .number("entryTerm", to.term), .number("term", term),
                ])
        case .commitHeldBack(let position, let term, let holders):
            row(
                "commitHeldBack", .story, .commits, says: "fact.commitHeldBack",
                count: holders.count,
                [.entry("at", position), .number("term", term), .nodes("holders", holders)])
        }
    }
}

extension SnapshotFact {
    fileprivate func descriptor(_ row: EventDescriptor.Builder) -> EventDescriptor {
        switch self {
        case .snapshotChosen(let peer, let snapshot, let next, let truncated):
            row(
                "snapshotChosen", .story, .snapshots, says: "fact.snapshotChosen",
                [
                    .peer(peer), .position("snapshot", snapshot), .number("next", next),
                    .number("truncated", truncated),
                ])
        case .snapshotUnavailable(let peer, let next, let truncated):
            row(
                "snapshotUnavailable", nil, .snapshots, says: "fact.snapshotUnavailable",
                [.peer(peer), .number("next", next), .number("truncated", truncated)])
        case .snapshotRestored(let leader, let snapshot, let last):
            row(
                "snapshotRestored", .story, .snapshots, says: "fact.snapshotRestored",
                [.node("leader", leader), .position("snapshot", snapshot), .position("last", last)])
        case .snapshotIgnored(let leader, let snapshot, let commit, let reason):
            row(
                "snapshotIgnored", .messages, .snapshots, says: "fact.snapshotIgnored",
                [
                    .node("leader", leader), .position("snapshot", snapshot),
                    .number("commit", commit),
                    .one("reason", reason, of: "fact.snapshot", as: "why"),
                ])
        }
    }
}
