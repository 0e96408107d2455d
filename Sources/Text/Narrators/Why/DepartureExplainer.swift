import Localization
import RaftSim

/// Points out where a node that follows the running rules does something other than the paper says.
package struct DepartureExplainer: Localizing {
    package let l10n: Localizer
    private let world: Simulation
    private let access: SimulatorAccess

    /// - Returns: nil for a cluster that follows rules of its own.
    package init?(_ l10n: Localizer, in world: Simulation) {
        guard let access = world.access else { return nil }
        (self.l10n, self.world, self.access) = (l10n, world, access)
    }

    /// One sentence for each way in which the events of one decision depart from the paper.
    package func notes(on events: [Event]) -> [String] {
        // A granted vote or a leader's message resets the timer in the paper too.
        let isTimerDue = events.contains {
            switch $0.kind {
            case .fact(.election(.voteGranted)), .fact(.election(.timerReset(.leaderMessage, _))):
                true
            default: false
            }
        }
        return events.compactMap { note(on: $0, isTimerDue: isTimerDue) }.uniqued()
    }

    private var rules: RuleSet { world.options.rules }

    /// Whose behavior it is, if TinyKV has it too. The default rules are etcd's, and so are the
    /// options that the paper's rules lack.
    private var author: String { rules == .tinykv ? "TinyKV" : "etcd" }

    private func note(on event: Event, isTimerDue: Bool) -> String? {
        switch event.kind {
        case .fact(.election(.roleChanged(let change))): note(on: change, isTimerDue: isTimerDue)
        case .fact(.membership(.configurationAdopted)): noteOnChange(at: event.node)
        case .fact(let fact):
            world.node(event.node).flatMap { note(on: fact, at: $0.peer(access).raft) }
                ?? note(on: fact)
        case .network(.lost) where [.vote, .voteResponse].contains(event.lostMessage?.kind):
            rules == .paper && !world.options.resend ? say("departure.noRetry") : nil
        case .timer(.heartbeatDue) where !world.follows(.emptyAppendHeartbeats),
            .network(.delivered(_, .heartbeat, _)):
            say("departure.heartbeat", "author" => author)
        case .order(.restarted) where !world.follows(.volatileCommit):
            say("departure.durableCommit", "author" => author)
        case .store(.compactionProposed), .store(.truncated): say("departure.compaction")
        default: nil
        }
    }

    private func note(on change: RoleChange, isTimerDue: Bool) -> String? {
        switch change.reason {
        case .higherTerm where !change.isStepDown && !isTimerDue && !world.follows(.fewTimerResets):
            say("why.timerResetByTerm", "author" => author)
        case .voteLost where change.from == .candidate: say("departure.givesUp", "author" => author)
        case .electionTimeout, .campaignOrdered, .manualTimeout:
            change.to == .candidate && !world.follows(.ownVoteAtOnce)
                ? say("departure.ownVote") : nil
        case .voteWon where world.options.noop: say("departure.noOp", "author" => author)
        default: nil
        }
    }

    private func note(on fact: Fact) -> String? {
        if let answer = fact.voteAnswer, answer.refusal == .knowsLeader, !answer.isPreVote {
            return say("departure.knowsLeader")
        }
        return switch fact {
        case .election(.campaignRefused(.snapshotPending)),
            .election(.campaignRefused(.changePending)):
            say("departure.electionWaits")
        case .messageIgnored(let kind, _, _, _, .staleTerm)
        where kind == .vote || kind.isFromLeader:
            say("departure.staleIgnored")
        case .follower(.appendRejected) where !world.follows(.backByOne),
            .leader(.rejectionTaken) where !world.follows(.backByOne):
            say("departure.hint")
        case .follower(.appendBelowCommit) where !world.follows(.everyAppendChecked):
            say("departure.belowCommit", "author" => author)
        case .leader(.progressChanged(_, _, .replicate, _, _, _)): say("departure.pipelines")
        case .read where rules == .tinykv: say("departure.noReadIndex")
        case .leader(.proposalForwarded), .read(.forwarded):
            say("departure.forwards", "author" => author)
        case .snapshot(.snapshotChosen) where rules == .paper:
            say(world.follows(.chunksResetTimer) ? "departure.oneSnapshot" : "departure.chunks")
        case .snapshot(.snapshotIgnored(_, _, _, .logHasIt)),
            .snapshot(.snapshotIgnored(_, _, _, .notNewer)):
            say("departure.snapshotNotSaved")
        case .read(.queued) where rules == .paper: say("departure.readIndex")
        default: nil
        }
    }

    /// The notes that depend on the state of the node after its decision.
    private func note(on fact: Fact, at raft: Raft) -> String? {
        if let answer = fact.voteAnswer {
            let comparesLogs: Bool = answer.verdict == .granted || answer.refusal == .logBehind
            let members: NodeSet = raft.configuration.members
            let isOutsider: Bool = !members.isEmpty && !members.contains(answer.candidate)
            guard comparesLogs, !answer.isPreVote, isOutsider else { return nil }
            return raft.options.protectsLeader ? nil : say("departure.notSticky")
        }
        return switch fact {
        case .leader(.proposalAppended) where raft.countsUnwritten: say("departure.ownMatch")
        case .membership(.changeRefused(_, .pending, let pending, let applied))
        where pending <= raft.log.entries.lastIndex
            && raft.lastChange(after: applied, through: pending) == nil:
            say("departure.firstChange")
        default: nil
        }
    }

    private func noteOnChange(at id: NodeID) -> String {
        if let raft = world.node(id)?.peer(access).raft, raft.role == .leader,
            !raft.configuration.electors.contains(id)
        {
            return say("departure.keepsLeading")
        }
        return rules == .paper
            ? say("departure.changeStopsShort") : say("departure.change", "author" => author)
    }
}
