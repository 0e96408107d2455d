import Localization
import RaftSim

/// Decides whether an event advances a story, and which sentence reports it.
struct StoryActionBuilder: Localizing {
    let l10n: Localizer
    let context: StoryContext
    let access: SimulatorAccess
    private var phrases: StoryPhrases { StoryPhrases(l10n) }

    /// The history's own sentence for an event, if it is good enough for a story.
    private func plainAction(_ event: Event) -> StoryAction? {
        guard event.kind.reusesHistorySentence else { return nil }
        let text = EventNarrator(l10n).sentence(event)
        return StoryAction("plain", ["text" => text.capitalizedFirst])
    }

    /// - Parameter world: the world after the event's step.
    func action(of event: Event, in world: Simulation) -> StoryAction? {
        if let action = staleReplyAction(event, in: world) { return action }
        switch event.kind {
        case .fact(.leader(.proposalAppended(let position, let count))):
            return action(appending: count, from: position, at: event.node, in: world)
        case .fact(.election(let fact)): return action(of: fact, at: event.node)
        case .fact(.leader(.acknowledged(event.node, _, _))): return nil
        case .fact(.leader(let fact)): return action(of: fact) ?? plainAction(event)
        case .fact(.messageIgnored(let kind, let from, let term, let own, _))
        where term < own && kind.isFromLeader:
            return action(ignoring: from, in: own)
        case .client(.answered(let number, let answer)):
            return world.requests.record(number).flatMap {
                action(answering: $0, with: answer)
            }
        case .network(.lost(_, let kind, let from, let to, let reason)):
            let isNews = reason == .linkCut ? context.isCutting : reason != .dropped
            guard isNews, kind != .heartbeat, kind != .heartbeatResponse else { return nil }
            let isEmpty = kind == .append && context.append?.entries.isEmpty != false
            // An empty AppendEntries matters to a read, which depends on its node's commit index.
            let isMissed = context.isAboutReads && context.ending?.node == to
            let isIdle = reason == .receiverDown || isEmpty && !isMissed
            let message =
                context.append.map { phrases.message($0, context) } ?? phrases.message(kind)
            return StoryAction(
                "lost", ["message" => message, "other" => from], isAside: context.isStory && isIdle,
                gist: "\(kind) \(from)", claim: .loss)
        case .network(.delivered(let number, let kind, let from))
        where context.late.contains(number):
            let message =
                context.append.map { phrases.message($0, context) } ?? phrases.message(kind)
            return StoryAction("arrivesLate", ["message" => message, "other" => from])
        case .fact(.membership(.configurationAdopted(let voters, let old, _, _, _))):
            let isLeader = world.node(event.node)?.peer(access).raft.role == .leader
            return StoryAction(
                old.isEmpty ? "counts" : "countsBoth",
                [
                    "voters" => l10n.series(voters), "old" => l10n.series(old),
                    "clause" => phrases.clause(voters: voters),
                ],
                isAside: !isLeader && context.isInBackground(event.node))
        default: return action(keepingUp: event, in: world)
        }
    }

    /// What a node does to keep its log and its data up to date.
    private func action(keepingUp event: Event, in world: Simulation) -> StoryAction? {
        let isInBackground = context.isInBackground(event.node)
        let log = world.node(event.node)?.peer(access).raft.log.entries
        switch event.kind {
        case .fact(.follower(.appendAccepted(_, let last, let count, let leader, _))):
            let isBlamed = context.ending?.other == event.node
            guard count > 0 else {
                let isEmpty = context.append?.entries.isEmpty != false
                return StoryAction(
                    last.index == 0 ? "takesNothingAtAll" : isEmpty ? "takesNothing" : "takesKnown",
                    ["other" => leader, "index" => last.index],
                    isAside: !(isBlamed && context.isAbout(.matchIsDurable)))
            }
            let first = last.index - count + 1
            let entries = phrases.entries(first, to: last, context)
            let isBeside =
                context.isStory && context.isAboutAnswers
                && !context.decidesAnswer(first, last.index)
            let isSlow = world.node(event.node)?.diskFaults.latency ?? .zero != .zero
            let name =
                switch context.ending?.invariant {
                case .committedByMajority where isSlow: "takesSlowly"
                case .ordered: "takesAndConfirms"
                default: "takes"
                }
            return StoryAction(
                name, ["entries" => entries, "other" => leader],
                isAside: isBeside || isInBackground && !isBlamed && !context.isAboutLogs,
                claim: .copy(through: last))
        case .fact(.follower(.commitLearned(let from, let to, let leaderCommit, _, let leader, _)))
        where to > from:
            let entries = phrases.entries(from + 1, to, of: log, context)
            return StoryAction(
                "learns", ["entries" => entries, "other" => leader, "index" => leaderCommit],
                isAside: isInBackground
                    || !(context.isAbout(.stateMachineSafety)
                        || context.decidesAnswer(from + 1, to)),
                gist: entries)
        case .loop(.applied(let from, let to)):
            let peer = world.nodes[event.node.arrayIndex].peer(access)
            let entries = phrases.entries(from, to, of: log, context)
            let showsData =
                context.isStory && context.isAbout(.appliedWithData)
                && context.payloads.keys.contains { (from...to).contains($0.index) }
            let isStored = context.isStory && context.isAbout(.recoverable)
            return StoryAction(
                showsData ? "appliesData" : "applies",
                ["entries" => entries, "data" => phrases.contents(of: peer.machine.data)],
                isAside: isInBackground
                    || !(showsData || isStored || context.decidesAnswer(from, to)),
                gist: "\(from) \(to)")
        case .fact(.follower(let fact)): return action(of: fact)
        default: return action(storing: event, in: world)
        }
    }

    /// What a node does with its disk.
    private func action(storing event: Event, in world: Simulation) -> StoryAction? {
        guard let node = world.node(event.node) else { return action(of: event) }
        let isInBackground = context.isInBackground(event.node)
        let isSlow = node.diskFaults.latency ?? .zero != .zero
        switch event.kind {
        case .loop(.persisted(let count, let last, _, _)) where count > 0 && isSlow:
            let stored = node.peer(access).disk.raft.durable.entries
            return StoryAction(
                "hasWritten",
                ["entries" => phrases.entries(last - count + 1, last, of: stored, context)],
                isAside: context.isStory && !world.options.async && world.options.writes == 1)
        case .store(.stepped(let count)) where count > 1 && isSlow:
            return StoryAction("catchesUp", isAside: isInBackground, claim: .backlog)
        case .store(.truncated(let index)):
            let isFollower = node.peer(access).raft.role != .leader
            return StoryAction(
                "truncates", ["entries" => phrases.entries(upTo: index)],
                isAside: isFollower && isInBackground)
        case .store(.logDeleted(let from, let through)):
            let last = max(from, min(through, node.peer(access).raft.log.entries.lastIndex))
            return StoryAction(
                "deletes", ["entries" => phrases.entries(from, last)],
                isAside: isInBackground || !context.isAbout(.logIsWhole))
        case .order(.crashed) where node.peer(access).raft.failure != nil:
            return StoryAction("panics")
        case .order(.crashed(let lost)):
            let store = node.peer(access).disk.keyValue.durable
            guard store.region.status == .applying else { return action(crashing: node, lost) }
            let isLogMoved = node.peer(access).disk.raft.durable.entries.matches(
                store.apply.applied)
            return StoryAction(isLogMoved ? "crashesLoading" : "crashesInstalling")
        case .order(.ticked(let count)):
            let tick = world.options.tick
            return StoryAction(
                "ticks", ["span" => tick * count, "timeout" => tick * world.options.election])
        default: return action(of: event)
        }
    }

    /// Writes without an entry, a term or a vote matter only in a story about the disk itself.
    private func action(crashing node: Node, _ lostWrites: Int) -> StoryAction {
        let loss = CrashLoss(of: node, access)
        let isAboutDisk =
            context.isStory && context.isAbout(.appliedWithData, .recoverable, .logIsWhole)
        guard loss.count == 0 else {
            return StoryAction(
                "crashesLosing", ["what" => EventNarrator(l10n).lostState(loss)],
                claim: .crash(loss)
            )
        }
        guard isAboutDisk, lostWrites > 0 else {
            return StoryAction("crashes", claim: .crash(loss))
        }
        return lostWrites == 1
            ? StoryAction("crashesWriting", claim: .lostWrites(1))
            : StoryAction("losesWrites", ["writes" => lostWrites], claim: .lostWrites(lostWrites))
    }

    private func action(
        appending count: Int, from position: Position, at node: NodeID, in world: Simulation
    ) -> StoryAction {
        let gist = "\(position)"
        if context.isOpening {
            return StoryAction(
                "appendsEmpty", ["index" => position.index, "term" => position.term],
                isAside: context.isEnding && context.isAboutVotes, gist: gist,
                claim: .opening(phrases.entry(position, context)))
        }
        let log = world.nodes[node.arrayIndex].peer(access).raft.log.entries
        let entry =
            log.matches(position) && position.index >= log.firstIndex ? log[position.index] : nil
        let payload =
            context.requests[position].flatMap(world.requests.record)?.payload ?? entry?.payload
        if count == 1, let change = entry?.change {
            let name = change.isLeave ? "appendsLeave" : "appendsChange"
            return StoryAction(name, ["index" => position.index], gist: name + gist)
        }
        guard count == 1, let payload, !payload.isEmpty else {
            let entries = phrases.entries(position.index, position.index + count - 1)
            return StoryAction("appends", ["entries" => entries], gist: gist)
        }
        if case .compactLog(let through) = KeyValueCommand(payload: payload)?.operations.first {
            return StoryAction(
                "appendsGC", ["index" => position.index, "through" => through.index], gist: gist)
        }
        return StoryAction(
            context.isStory ? "getsRequest" : "appendsRequest",
            ["command" => phrases.quoted(payload), "entry" => phrases.entry(position, context)],
            gist: gist,
            claim: .request(phrases.quoted(payload), position))
    }

    /// Ignoring a stale leader matters if the node misses entries, or a commit that a read needs.
    private func action(ignoring leader: NodeID, in term: Term) -> StoryAction {
        let gist = "\(leader) \(term)"
        if let first = context.append?.entries.first, let last = context.append?.entries.last {
            let entries = phrases.entries(first.index, to: last.position, context)
            return StoryAction(
                "ignoresEntries", ["other" => leader, "term" => term, "entries" => entries],
                gist: gist,
                claim: .rejection(leader, last.position))
        }
        if let commit = context.append?.commit, commit > 0, context.isAboutReads {
            return StoryAction(
                "ignoresCommit", ["other" => leader, "term" => term, "index" => commit], gist: gist)
        }
        return StoryAction(
            "ignoresOld", ["other" => leader, "term" => term], isAside: context.isStory, gist: gist)
    }

    private func action(answering request: RequestRecord, with answer: AnswerKind) -> StoryAction? {
        let command = phrases.quoted(request.payload)
        if answer == .staleCommand {
            let matters = context.isAbout(.answeredOnce, .acknowledgedIsCommitted, .linearizable)
            return StoryAction("disappoints", ["command" => command], isAside: !matters)
        }
        guard case .result = answer else { return nil }
        let values: [String] = request.replies.compactMap { reply in
            switch reply {
            case .done: nil
            case .value(let value):
                value.map { say("tale.value", "value" => l10n.text($0)) } ?? say("tale.noValue")
            case .pairs(let pairs): phrases.contents(of: pairs)
            }
        }
        return values.isEmpty
            ? StoryAction(
                "answers", ["command" => command],
                isAside: !context.isAboutAnswers && !context.isAboutReads)
            : StoryAction("answersRead", ["command" => command, "value" => l10n.series(values)])
    }

    private func action(of event: Event) -> StoryAction? {
        switch event.kind {
        case .fact(.read(let fact)): action(of: fact) ?? plainAction(event)
        case .fact(.leadership(.transferBegun(let next, let match, let last))):
            StoryAction(
                match < last ? "handsOverLater" : "handsOver", ["other" => next, "index" => last])
        case .fact(.snapshot(.snapshotChosen(let peer, _, let next, _))):
            StoryAction(
                "sendsSnapshot", ["other" => peer, "index" => next], claim: .compacted(next))
        case .fact(.snapshot(.snapshotUnavailable(let peer, let next, _))):
            StoryAction(
                "needsSnapshot", ["other" => peer, "index" => next],
                isAside: !context.isStory || !context.isAbout(.workGoesOn))
        case .fact(.snapshot(.snapshotRestored(_, let position, _))):
            StoryAction("installs", ["entries" => phrases.entries(upTo: position.index)])
        case .order(.restarted(let term, _)): StoryAction("restarts", ["term" => term])
        case .order(.cannotStart): StoryAction("cannotStart")
        case .order(.compacted(let index)):
            StoryAction("truncates", ["entries" => phrases.entries(upTo: index)])
        case .order(.snapshotTaken(let position)):
            StoryAction("makesSnapshot", ["index" => position.index])
        case .store(.snapshotGenerated(let position, _)):
            StoryAction(
                "makesSnapshot", ["index" => position.index],
                isAside: context.isInBackground(event.node) || !context.isAbout(.snapshotIsChosen))
        case .store(.generationFailed): StoryAction("failsSnapshot")
        case .fact(.requestSkipped(let index, let first, _, _, _, .repeated, _)):
            StoryAction(
                "skips", ["index" => index, "first" => first.index],
                isAside: context.isInBackground(event.node))
        case .client(.clientTimedOut(let client, _, _)):
            StoryAction("asksAgain", ["client" => client])
        default: plainAction(event)
        }
    }

    private func action(of fact: LeaderFact) -> StoryAction? {
        switch fact {
        case .commitAdvanced(let from, let to, let term, let holders):
            let entries = phrases.entries(from + 1, to: to, context)
            let isIdle =
                context.isEnding && (context.isAboutVotes || context.isAbout(.readIndexIsFresh))
            let name = to.term < term ? "commitsOld" : holders.count > 1 ? "commitsOn" : "commits"
            return StoryAction(
                name, ["entries" => entries, "term" => term, "holders" => l10n.series(holders)],
                isAside: isIdle, gist: "\(from) \(to)",
                claim: to.term < term ? .other : .commit(from: from + 1, to: to, holders: holders))
        case .commitHeldBack(let position, _, _):
            return StoryAction(
                "holdsBack", ["index" => position.index], isAside: !context.isAboutReads,
                claim: .heldBack(position))
        case .acknowledged(let peer, _, let to) where to > 0:
            return StoryAction("hearsMatch", ["other" => peer, "index" => to], isAside: true)
        case .rejectionTaken(let peer, _, _, let next):
            return StoryAction("triesAgain", ["other" => peer, "index" => next], isAside: true)
        default: return nil
        }
    }

    private func action(of fact: ReadFact) -> StoryAction? {
        switch fact {
        case .postponed(_, _, let term): StoryAction("postponesRead", ["term" => term])
        case .queued(_, let index, _): StoryAction("confirmsRead", ["index" => index])
        case .answered(_, let index, _):
            StoryAction(index > 0 ? "allowsRead" : "allowsEmptyRead", ["index" => index])
        case .forwarded, .dropped, .learned: nil
        }
    }

    private func action(of fact: FollowerFact) -> StoryAction? {
        switch fact {
        case .appendRejected(let previous, let ours, _, let leader):
            StoryAction(
                ours.index < previous.index
                    ? "rejectsMissing"
                    : ours.term != previous.term && ours.term > 0 ? "rejectsOther" : "rejects",
                [
                    "other" => leader, "index" => previous.index, "ours" => ours.term,
                    "term" => previous.term,
                ],
                isAside: !context.isAbout(.sendingHasEffect, .stateMachineSafety))
        case .conflictTruncated(let leader, let from, let through, _):
            // Later entries may be of other terms.
            StoryAction(
                from.index == through ? "removes" : "removesSeveral",
                [
                    "entries" => phrases.entries(from.index, through), "term" => from.term,
                    "other" => leader,
                ],
                claim: .removal(from: from, through: through))
        case .commitBeyondLog(let leader, let commit, _):
            StoryAction("lacks", ["other" => leader, "index" => commit])
        case .appendBelowCommit(let leader, _, let commit):
            StoryAction("getsOld", ["other" => leader, "index" => commit])
        case .appendAccepted, .commitLearned: nil
        }
    }

    private var isPreVoteTold: Bool { context.isAbout(.preVoteChangesNothing) }

    private func action(of answer: VoteAnswer, at node: NodeID) -> StoryAction {
        let (candidate, term) = (answer.candidate, answer.term)
        switch answer.verdict {
        case .granted where answer.isPreVote:
            return StoryAction(
                "wouldVote", ["other" => candidate, "term" => term], isAside: !isPreVoteTold)
        case .granted where !answer.candidateLast.isUpToDate(with: answer.voterLast):
            return StoryAction(
                "votesForWorse",
                [
                    "other" => candidate, "theirs" => phrases.end(ofLog: answer.candidateLast),
                    "ours" => phrases.end(ofLog: answer.voterLast),
                ])
        case .granted:
            return StoryAction(
                "votes", ["other" => candidate, "term" => term], isAside: !context.isAboutVotes)
        case .refused(let reason):
            let chosen = l10n.name(answer.rival, by: node)
            let why = say(
                .member("\(reason)", of: "tale.because"), "other" => candidate, "vote" => chosen)
            return StoryAction(
                answer.isPreVote ? "wouldRefuse" : "refuses",
                ["other" => candidate, "term" => term, "reason" => why],
                claim: .refusal(candidate, term))
        case .ignored:
            let isLeader: Bool = answer.rival == node
            return StoryAction(
                isLeader ? "ignoresAsLeader" : "ignores", ["other" => candidate],
                claim: .lease(isOwn: isLeader))
        }
    }

    private func action(of fact: ElectionFact, at node: NodeID) -> StoryAction? {
        switch fact {
        case .roleChanged(let change) where change.to == .preCandidate:
            return StoryAction("asksFirst", ["term" => change.term + 1], isAside: !isPreVoteTold)
        case .roleChanged(let change): return action(of: change, at: node)
        case .voteGranted, .voteRefused, .voteIgnored:
            return fact.voteAnswer.map { action(of: $0, at: node) }
        case .quorumChecked(let active, let isQuorum):
            let others = active.subtracting([node])
            let counted =
                others.isEmpty
                ? say("tale.onlyItself")
                : l10n.series([say("breach.itself")] + others.map(l10n.name))
            return StoryAction(
                "checks", ["active" => counted],
                isAside: isQuorum && !context.isAbout(.leaderIsHeard, .leavingHasReason))
        case .campaignRefused, .voteCounted, .timerReset, .earlierRequestRejected: return nil
        }
    }

    private func action(of change: RoleChange, at node: NodeID) -> StoryAction? {
        let values: [MessageArgument] = ["term" => change.term, "other" => change.cause]
        switch change.to {
        case .preCandidate: return nil
        case .candidate:
            let name = context.isStory && context.isAboutVotes ? "standsAndVotes" : "campaigns"
            return StoryAction(name, values, claim: .campaign(change.term))
        case .leader:
            let voters = context.grants.subtracting([node])
            return StoryAction("wins", values, claim: .win(change.term, voters: voters))
        case .follower where change.term < change.oldTerm: return StoryAction("goesBack", values)
        case .follower where change.isStepDown && change.term > change.oldTerm:
            return StoryAction("deposed", values, claim: .deposed(by: change.term))
        case .follower where change.isStepDown: return StoryAction("stepsDown")
        case .follower:
            guard change.reason == .voteLost else { return nil }
            return change.from == .preCandidate
                ? StoryAction("losesPreVote", ["term" => change.term + 1])
                : StoryAction("loses", values, claim: .defeat(change.term))
        }
    }

    /// Says that a leader serves a client although another node is already in a later term.
    func staleLeaderNotice(before action: StoryAction, of id: NodeID, in world: Simulation)
        -> StoryAction?
    {
        guard context.isStory, ["getsRequest", "answersRead", "allowsRead"].contains(action.name),
            let raft = world.node(id)?.peer(access).raft, raft.role == .leader,
            let newest = world.states.compactMap({ $0.term }).max(), newest > raft.term
        else { return nil }
        return StoryAction("stillLeads", ["term" => newest], claim: .staleLeader(newest: newest))
    }

    /// A leader that gets a reply to an AppendEntries from its own earlier term resends entries
    /// that the follower has. Only then can an AppendEntries end before a conflict, so a story must
    /// mention it.
    private func staleReplyAction(_ event: Event, in world: Simulation) -> StoryAction? {
        guard let ending = context.ending, ending.invariant == .stateMachineSafety else {
            return nil
        }
        switch event.kind {
        case .fact(.messageIgnored(_, let from, let old, let term, .staleLeaderTold))
        where event.node == ending.node && world.node(from)?.peer(access).raft.term == term
            && world.node(from)?.peer(access).raft.role == .leader:
            return StoryAction("tellsOld", ["old" => old, "term" => term])
        case .fact(.leader(.acknowledged(ending.node, _, 0)))
        where world.node(event.node)?.peer(access).raft.log.committed ?? 0 > 0:
            let term = world.node(event.node)?.peer(access).raft.term ?? 0
            return StoryAction("startsOver", ["other" => ending.node, "term" => term])
        default: return nil
        }
    }
}

extension Event.Kind {
    /// Whether this event advances a story, and its sentence in the history can be reused.
    fileprivate var reusesHistorySentence: Bool {
        switch self {
        case .fact(.leadership(.leaderForgotten)): false
        case .fact(.leadership), .fact(.read), .fact(.membership), .fact(.requestSkipped),
            .fact(.leader(.proposalForwarded)), .fact(.leader(.proposalDropped)),
            .network(.rejoined), .order(.frozen), .order(.thawed), .order(.mended),
            .order(.timersAligned), .order(.timersSpread), .order(.unreachableReported),
            .order(.wentOn), .store(.deletionFailed), .cluster(.wiped),
            .cluster(.added), .cluster(.clockSet), .cluster(.destroyed):
            true
        default: false
        }
    }
}
