import Localization
import RaftSim

/// Explains why an entry is not committed, or what a read is waiting for.
package struct CommitExplainer: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// - Parameters:
    ///   - id: the node whose entry is meant; nil for the leader's.
    package func whyNotCommitted(
        _ index: LogIndex, on id: NodeID? = nil, in world: Simulation
    ) -> TextPage {
        let claims = CommitClaim.whyNot(index, on: id, in: world)
        var page = TextPage(title: title(index, on: id, in: world), lines: [])
        for claim in claims {
            switch claim {
            case .needsOwnEntry, .needsMajority, .voter:
                page.add(line(claim), under: say("why.whatIsMissing"))
            default: page.lines += [line(claim)] + remarks(on: claim, in: world)
            }
        }
        if case .noLeader = claims.last {
            page.lines +=
                [""] + ElectionExplainer(l10n).whyNoLeader(in: world).lines
        }
        return page
    }

    /// Notes where the simulator does what a reader of the paper would not expect.
    private func remarks(on claim: CommitClaim, in world: Simulation) -> [String] {
        switch claim {
        case .copies(let entry, _, _) where entry.change != nil && world.options.rules == .paper:
            [say("why.changeNotInForce")]
        case .copies(let entry, _, _): anticipation(of: entry.position, in: world)
        case .acknowledged(_, let leader, let nodes)
        where world.node(leader)?.bugs.contains(.figure8) == true
            && world.quorum(of: leader).isReached(by: nodes):
            [say("why.countsLater", "node" => leader)]
        default: []
        }
    }

    /// Explains a commitIndex that has passed an uncommitted entry; empty if none has.
    func anticipation(of entry: Position, in world: Simulation) -> [String] {
        world.leader(anticipatingCommitOf: entry).map {
            [say("why.commitAwaitsWrite", "node" => $0)]
        } ?? []
    }

    /// Says that nobody has committed the index only if that is so.
    private func title(_ index: LogIndex, on id: NodeID?, in world: Simulation) -> String {
        if index > world.lastCommitted.index {
            return say("why.whyIsNotCommitted2", "index" => index)
        }
        let term = (id ?? world.currentLeader).flatMap { world.state(of: $0).log?.term(at: index) }
        guard let term, !world.fate(of: Position(index: index, term: term)).isCommitted else {
            return say("why.entryTitle", "index" => index)
        }
        return say("why.whyRivalIsNotCommitted", "index" => index, "term" => term)
    }

    package func line(_ claim: CommitClaim) -> String {
        switch claim {
        case .noEntry(let index, 0): say("why.thereIsNoEntry", "index" => index)
        case .noEntry(let index, let last):
            say("why.thereIsNoEntryThe", "index" => index, "last" => last)
        case .holders(let index, let nodes):
            say("why.atSomethingStandsOn", "index" => index, "holders" => l10n.list(nodes))
        case .noLeader: say("why.nobodyLeadsAndOnly")
        case .notAtLeader(_, let leader, let last):
            say("why.theLeaderDoesNot", "id" => leader, "last" => l10n.entry(last))
        case .committed(let entry, .none): say("why.isCommitted", "place" => l10n.entry(entry))
        case .committed(let entry, let node):
            say("why.isCommittedUnknown", "place" => l10n.entry(entry), "node" => node)
        case .deposed(let leader, let term, let successor):
            ElectionExplainer(l10n).line(.deposed(leader, term, by: successor))
        case .superseded(let entry, let rival): superseded(entry, by: rival)
        case .conflict(let entry, let holders, let leader, let rival):
            say(
                "why.heldOnlyBy",
                "place" => l10n.entry(entry), "holders" => l10n.names(holders, most: 9),
                "leader" => leader,
                "rival" => l10n.entry(rival))
        case .heirs(_, let nodes): survival(of: nodes)
        case .replacement(let flight, _):
            say(
                "why.isOnItsWayTo",
                "number" => flight.number, "kind" => l10n.name(flight.message.kind),
                "to" => flight.message.to)
        default: line(ofReplication: claim)
        }
    }

    private func superseded(_ entry: Position, by rival: CommittedRival) -> String {
        let (place, other) = (l10n.entry(entry), l10n.entry(rival.entry))
        guard rival.isFinal else {
            return say("why.conflictsWithCommitted", "place" => place, "rival" => other)
        }
        return say(
            entry.index == rival.entry.index ? "why.rivalIsCommitted" : "why.laterTermIsCommitted",
            "place" => place, "rival" => other)
    }

    private func line(ofReplication claim: CommitClaim) -> String {
        switch claim {
        case .copies(let entry, let holders, let quorum):
            say(
                "why.ofHoldItAre", count: holders.count,
                "place" => l10n.entry(entry.position),
                "command" => CommandFormatter(l10n).full(entry.displayPayload),
                "votersCount" => quorum.voters.count,
                "needed" => QuorumFormatter(l10n).areNeeded(quorum),
                "holders" => holders.isEmpty ? "" : " (\(l10n.list(holders)))")
        case .acknowledged(_, let leader, let nodes):
            nodes.isEmpty
                ? say("why.theLeaderKnowsOfNobody", "id" => leader)
                : say("why.theLeaderKnowsOf", "id" => leader) + " \(l10n.list(nodes))."
        case .frozenLeader(let leader): WhyExplainer(l10n).stopped(leader, isFrozen: true)
        case .olderTerm(let entry, let companion): olderTerm(for: companion, entry)
        case .needsOwnEntry(let leader, let term):
            say("why.noEntryOfOwnTerm", "id" => leader, "term" => term)
        case .needsMajority(let entry, let companion, let quorum) where quorum.outgoing != nil:
            say(
                "why.bothMajoritiesMustStore",
                "place" => l10n.entry(entry), "tally" => tally(companion.acknowledged, of: quorum))
        case .needsMajority(let entry, let companion, let quorum):
            say(
                "why.aMajorityMustHold", count: companion.acknowledged.count,
                "place" => l10n.entry(entry), "needed" => QuorumFormatter(l10n).areNeeded(quorum))
        case .notAdvanced(let entry, let leader, let isAcknowledged):
            say(
                isAcknowledged ? "live.notAdvanced" : "live.notAdvancedStored",
                "index" => entry.index, "node" => leader)
        case .voter(let node, let leader, let entry, let blocker):
            "\(l10n.name(node)) " + clause(blocker, leader: leader, index: entry.index)
        default: line(ofWaiting: claim)
        }
    }

    private func tally(_ acknowledged: NodeSet, of quorum: Quorum) -> String {
        QuorumFormatter(l10n).tally(.acknowledgments, from: acknowledged, of: quorum)
    }

    private func line(ofWaiting claim: CommitClaim) -> String {
        switch claim {
        case .staleEntry(let entry, let leader, let other):
            say(
                other.isFinal ? "why.staleEntry" : "why.staleEntryConflicts",
                "place" => l10n.entry(entry.position),
                "command" => CommandFormatter(l10n).full(entry.displayPayload),
                "leader" => leader,
                "rival" => l10n.entry(other.entry))
        case .neverTold(let leader, let nodes):
            say(
                "why.neverTold", count: nodes.count, "leader" => leader,
                "nodes" => l10n.names(nodes))
        case .joint(let wait):
            "\(say("headline.staysJoint")): \(HeadlineFormatter(l10n).reason(wait))."
        case .readNeedsQuorum(let leader, let nodes, let quorum):
            say("why.readAwaitsMajority", "leader" => leader, "tally" => tally(nodes, of: quorum))
        case .readVoter(let node, let leader, let blocker):
            "\(l10n.name(node)) " + clause(blocker, leader: leader, index: 0)
        case .readNeedsCommit(let leader, let term):
            say("why.readNeedsCommit", "leader" => leader, "term" => term)
        case .readNeedsApply(let node, let index):
            say("why.readNeedsApply", "node" => node, "index" => index)
        case .readUnanswered(let node): say("why.readUnanswered", "node" => node)
        default: ""
        }
    }

    private func clause(_ blocker: AcknowledgmentBlocker, leader: NodeID, index: LogIndex) -> String
    {
        func inFlight(_ flight: Flight) -> String {
            let kind = l10n.name(flight.message.kind)
            return ": " + say("why.isOnItsWay", "number" => flight.number, "kind" => kind)
        }
        switch blocker {
        case .down: return say("why.isDown2")
        case .frozen: return say("why.isFrozen")
        case .partitioned: return say("why.isPartitioned", "id" => leader)
        case .stalled: return say("why.isStalled")
        case .silent: return say("why.hasNotAcknowledged")
        case .laterTerm(let term, let own):
            return say("why.isInLaterTerm", "term" => term, "id" => leader, "leaderTerm" => own)
        case .writing(let isFull): return say(isFull ? "why.cannotWriteIt" : "why.isStillWritingIt")
        case .replyCut: return say("why.holdsItButIts", "id" => leader)
        case .uncounted: return say("live.notCounted", "id" => leader)
        case .unacknowledged(let reply):
            return say("why.holdsItHasNot", "id" => leader)
                + (reply.map(inFlight) ?? " " + say("why.yet"))
        case .lacks(let own, let route):
            let end =
                own.index == index
                ? say("why.hasTermAt", "value" => own.term, "index" => index)
                : own == .zero
                    ? say("why.hasEmptyLog") : say("why.endsAt", "last" => l10n.entry(own))
            return switch route {
            case .cut: say("why.andTheLinkFrom", "end" => end, "id" => leader)
            case .paused: end + say("why.andSendingIsPaused", "id" => leader)
            case .unsent: end + say("why.andItIsUnsent", "id" => leader)
            case .queued: end + say("why.andItIsQueued")
            case .snapshot(let position):
                end + say("why.getsSnapshotFirst", "snapshot" => l10n.entry(position))
            case .inFlight(let flight): end + inFlight(flight)
            case .idle: end + say("why.andNothingIsOn")
            }
        }
    }

    package func noEntry(_ index: LogIndex, in world: Simulation) -> String {
        let statuses = world.states
        let last = statuses.compactMap { $0.lastIndex }.max() ?? 0
        if index > last { return say("story.noLogHoldsAn", "index" => index, "last" => last) }
        let areLogsKnown = statuses.allSatisfy { $0.log != nil }
        return areLogsKnown
            ? say("story.inNoLog", "index" => index) : say(world.source.phrases.noAnswer)
    }

    /// Says that an entry which the leader would replace survives if one of `heirs` is elected
    /// first.
    func survival(of heirs: NodeSet) -> String {
        say("story.couldStillWin", count: heirs.count, "nodes" => l10n.list(heirs))
    }

    /// Says that a leader cannot commit an entry from an earlier term by counting its copies.
    func olderTerm(for companion: CurrentTermEntry, _ position: Position) -> String {
        say(
            "why.theEntryIsOf",
            "term" => position.term, "id" => companion.leader, "raftTerm" => companion.term,
            "source" => RuleFormatter(l10n).source(.commitOnlyOwnTerm))
    }
}
