import RaftSim

/// What the headline can be about. Among the events of one moment, the topic listed first here
/// wins. A topic's texts are in the catalog under its name, except for `stage`'s and the second
/// line of `readWaits`.
package enum HeadlineTopic: Int, CaseIterable {
    case cannotStart, lacksCommitted, wiped, crashed, crashedWriting, restarted, frozen, thawed
    case partitioned, isolated, linkCut, rejoined, healed, linkMended
    case leads, unheard, lostVote, stepsDown, termLost, cannotWin, couldNotWin, followsAnother
    case givesUp
    case logBehind, votedAlready, knowsLeader, oldTerm, ignores
    case asksFirst, campaigns, startsNoElection
    /// See `StageClaim`.
    case stage
    case hasSnapshot, deletes, rejects, rejectsTerm, commits, heldBack
    case twoMajorities, newMembers, refusesChange, destroyed, added
    case handsOver, keepsLeading
    case readWaits, readTooEarly, readAnswered, readConfirmed, refusesCommand, pending
    case lost, held, bugPlanted, timersAligned, clientsBegin

    /// - Returns: nil for events that only a column, a lane or an explanation shows.
    init?(_ event: Event) {
        guard let topic = StageClaim.concerns(event) ? .stage : HeadlineTopic.of(event.kind) else {
            return nil
        }
        self = topic
    }

    private static func of(_ kind: Event.Kind) -> HeadlineTopic? {
        switch kind {
        case .order(.cannotStart): .cannotStart
        case .order(.crashed(let lostWrites)): lostWrites == 0 ? .crashed : .crashedWriting
        case .order(.restarted): .restarted
        case .order(.frozen): .frozen
        case .order(.thawed): .thawed
        case .order(.proposed): .pending
        case .order(.snapshotTaken): .hasSnapshot
        case .order(.broke): .bugPlanted
        case .order(.timersAligned): .timersAligned
        case .order(.workloadChanged(let clients)): clients == 0 ? nil : .clientsBegin
        // With all nodes on one side, no link is cut.
        case .network(.partitioned(_, let parts)): parts == 1 ? .healed : .partitioned
        case .network(.isolated): .isolated
        case .network(.rejoined): .rejoined
        case .network(.healed): .healed
        case .network(.linkChanged(_, _, let isCut)): isCut ? .linkCut : .linkMended
        case .network(.held): .held
        case .network(.lost(_, _, _, _, .dropped)), .network(.lost(_, _, _, _, .damaged)): .lost
        case .cluster(.wiped): .wiped
        case .cluster(.destroyed): .destroyed
        case .cluster(.added), .cluster(.succeeded): .added
        case .cluster(.changeProposed): .pending
        case .cluster(.transferOrdered): .handsOver
        case .cluster(.readAnswered): .readAnswered
        case .termLost: .termLost
        case .fact(let fact): of(fact)
        default: nil
        }
    }

    private static func of(_ fact: Fact) -> HeadlineTopic? {
        switch fact {
        case .election(let fact): of(fact)
        case .follower(.commitBeyondLog): .lacksCommitted
        case .follower(.conflictTruncated): .deletes
        case .follower(.appendRejected(_, let ours, _, _)):
            ours.term == 0 ? .rejects : .rejectsTerm
        case .leader(.commitAdvanced): .commits
        case .leader(.commitHeldBack): .heldBack
        case .leader(.proposalAppended): .pending
        case .leader(.proposalDropped): .refusesCommand
        case .membership(.configurationAdopted(_, let outgoing, _, _, _)):
            outgoing.isEmpty ? .newMembers : .twoMajorities
        case .membership(.changeRefused): .refusesChange
        case .leadership(.transferBegun): .handsOver
        case .leadership(.transferRefused): .keepsLeading
        case .leadership(.transferEnded(_, let reason)):
            reason == .leadershipOver ? nil : .keepsLeading
        case .read(.queued): .readWaits
        case .read(.postponed): .readTooEarly
        case .read(.answered): .readConfirmed
        default: nil
        }
    }

    private static func of(_ fact: ElectionFact) -> HeadlineTopic? {
        switch fact {
        case .roleChanged(let change): of(change)
        case .campaignRefused: .startsNoElection
        case .voteRefused(_, _, _, _, _, let reason, _):
            switch reason {
            case .staleTerm: .oldTerm
            case .alreadyVoted: .votedAlready
            case .knowsLeader: .knowsLeader
            case .logBehind: .logBehind
            }
        case .voteIgnored: .ignores
        case .voteGranted(_, _, _, _, let isPreVote), .voteCounted(_, _, _, _, _, let isPreVote):
            isPreVote ? .asksFirst : .campaigns
        default: nil
        }
    }

    private static func of(_ change: RoleChange) -> HeadlineTopic? {
        switch (change.from, change.to) {
        case (_, .leader): .leads
        case (_, .candidate): .campaigns
        case (_, .preCandidate): .asksFirst
        case (.leader, .follower):
            change.reason == .quorumInactive
                ? .unheard : change.reason == .removed ? .lostVote : .stepsDown
        case (.candidate, .follower) where change.reason == .voteLost: .cannotWin
        case (.preCandidate, .follower) where change.reason == .voteLost: .couldNotWin
        case (.candidate, .follower), (.preCandidate, .follower):
            change.leader == .none ? .givesUp : .followsAnother
        case (.follower, .follower): nil
        }
    }

    /// Whether it stays news for as long as it is true. All other news is brief.
    var isLasting: Bool { endsWithNews || self == .held }

    /// Whether it is about something in progress whose end is news in its own right.
    var endsWithNews: Bool {
        switch self {
        case .asksFirst, .campaigns, .pending, .handsOver, .readWaits: true
        default: false
        }
    }
}
