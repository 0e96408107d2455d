import Localization
import RaftSim

/// Describes an event in one sentence. Most events name their message key in their descriptor; the
/// rest choose among several keys here.
package struct EventNarrator: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    package func sentence(_ kind: Event.Kind, at node: NodeID) -> String {
        naming(LocalMessage(kind), in: plainSentence(kind, at: node))
    }

    package func sentence(_ event: Event) -> String {
        naming(LocalMessage(event.kind), in: plainSentence(event))
    }

    /// An event as the subject of a stop, without the local message behind it.
    func plainSentence(ofStop event: Event) -> String {
        RepairFormatter(l10n).row(of: event) ?? plainSentence(event)
    }

    private func reason(for loss: LossReason) -> String {
        say(loss == .dropped ? l10n.source.phrases.dropped : .member("\(loss)", of: "loss"))
    }

    /// Describes a lost vote or command, or a vote that arrives twice; nil for any other event.
    private func mishap(_ event: Event) -> String? {
        if event.isRepeat, let voter = event.voteCount?.voter {
            return say("event.voteRepeated", "node" => event.node, "voter" => voter)
        }
        guard let lost = event.lostMessage else { return nil }
        let (from, to, why) = (lost.from, lost.to, reason(for: lost.reason))
        if event.milestone == .forwardLost {
            return say("event.forwardLost", "from" => from, "to" => to, "reason" => why)
        }
        guard event.milestone == .voteLost else { return nil }
        return say(
            lost.kind == .voteResponse ? "event.voteLost" : "event.preVoteLost",
            "from" => from, "to" => to, "reason" => why)
    }

    private func plainSentence(_ event: Event) -> String {
        if let mishap = mishap(event) { return mishap }
        if event.milestone == .installed, case .loop(.persisted) = event.kind {
            return say("event.logReplaced", "node" => event.node)
        }
        if event.keepsTermAndVote, case .loop(.persisted(let entries, let last, _, _)) = event.kind
        {
            return entries > 0
                ? persisted(event.node, entries, last, 0, .none)
                : say("event.commitSaved", "node" => event.node)
        }
        if case .observed(.logCompacted(let index)) = event.kind,
            [.installed, .loaded].contains(event.milestone)
        {
            return say("live.installs", "node" => event.node, "index" => index)
        }
        guard event.isAboutSnapshotReply else { return plainSentence(event.kind, at: event.node) }
        return sentence(
            event.kind.descriptor, at: event.node,
            ["kind" => MessageFormatter(l10n).name(.chunkReply)])
    }

    private func naming(_ message: @autoclosure () -> LocalMessage?, in sentence: String) -> String
    {
        guard l10n.wording == .tinykv, l10n.namesLocalMessages, let message = message() else {
            return sentence
        }
        return say("event.localMessage", "kind" => message.rawValue, "sentence" => sentence)
    }

    private func plainSentence(_ kind: Event.Kind, at node: NodeID) -> String {
        switch kind {
        case .fact(let fact): return FactNarrator(l10n, node: node).sentence(fact)
        case .violated(let violation):
            return ViolationNarrator(l10n, violation: violation).summary()
        case .observed(let news): return ObservedNarrator(l10n).sentence(news, at: node)
        case .order(.restarted(let term, node)):
            return say(
                "event.restartedWithVote",
                "node" => node, "term" => term, "vote" => l10n.name(node, by: node))
        case .timer(.resendDue):
            return l10n.renaming(.vote, in: sentence(kind.descriptor, at: node))
        case .termLost(let term, let tally): return splitVote(tally, in: term)
        case .loop(.persisted(let entries, let last, let term, let vote)):
            return persisted(node, entries, last, term, vote)
        case .client(.answered(let request, .connectionLost)):
            return say("client.connectionLost", "node" => node, "request" => request)
        // The event doesn't have the value that a read returns, so a result can't be quoted.
        case .client(.answered(let request, .result(let entry))):
            return say(
                "client.resultSent", "node" => node, "request" => request, "index" => entry.index)
        case .client(.clientAnswered(let client, let request, .result(let entry))):
            return say(
                "client.resultReceived",
                "client" => client, "request" => request, "index" => entry.index)
        case .client(.answered(let request, let answer)):
            let answer = CommandFormatter(l10n).answer(answer)
            return say(
                "client.answeredBy", "node" => node, "request" => request, "answer" => answer)
        case .client(.clientAnswered(let client, let request, let answer)):
            let answer = CommandFormatter(l10n).answer(answer)
            return say(
                "client.answered", "client" => client, "request" => request, "answer" => answer)
        case .network(.sent(_, .snapshot, let to)):
            return say("event.snapshotSent", "node" => node, "to" => to)
        case .order(.wentOn(let invariant)):
            return say("event.wentOn", "invariant" => l10n.name(invariant))
        default: return sentence(kind.descriptor, at: node)
        }
    }

    /// The descriptor's message, filled in with its operands.
    /// - Parameter overrides: values that take the place of operands.
    func sentence(
        _ descriptor: EventDescriptor, at node: NodeID, _ overrides: [MessageArgument] = []
    ) -> String {
        let values =
            overrides + ["node" => node] + values(of: descriptor.operands, count: descriptor.count)
        return say(
            MessageKey(stringLiteral: descriptor.messageKey ?? descriptor.name),
            count: descriptor.count, values)
    }

    /// The operands as values for a sentence. An operand that is a reason has its own message,
    /// which may refer to the other operands.
    func values(of operands: [EventOperand], count: Int?) -> [MessageArgument] {
        var values: [MessageArgument] = operands.map { $0.placeholder => text($0) }
        for (index, operand) in operands.enumerated() {
            guard case .one(_, let phrase) = operand.value else { continue }
            let key: MessageKey =
                phrase == "loss.dropped"
                ? l10n.source.phrases.dropped : MessageKey(stringLiteral: phrase)
            values[index] = (operand.placeholder => say(key, count: count, values))
        }
        return values
    }

    private func text(_ operand: EventOperand) -> String {
        if let value = operand.displayValue { return "\(value)" }
        return switch operand.value {
        case .number(let value): "\(value)"
        case .node(let id): l10n.name(id)
        case .nodes(let set): set.count > 9 ? l10n.list(set) : l10n.series(set)
        case .position(let position): l10n.entry(position)
        case .flag(let value): "\(value)"
        case .word(let value), .one(let value, _): value
        case .kind(let kind): l10n.name(kind)
        case .time(let time): l10n.time(time)
        case .bytes(let count): l10n.size(count)
        case .share(let share): l10n.share(share)
        }
    }

    /// Why a node cannot start from its disk.
    func reason(_ error: OpenError) -> String {
        values(of: error.operands, count: nil)[0].text
    }

    /// Describes a split vote: the term that nobody won, and the vote counts.
    private func splitVote(_ tally: VoteTally, in term: Term) -> String {
        let votes = tally.results.map { $0.votes }
        guard tally.isFinal else {
            return say(tally.isSplit ? "event.termSplit" : "event.termStalled", "term" => term)
        }
        guard tally.isComplete, !tally.hasLostMajority else {
            return say("playback.termLost", "term" => term)
        }
        return tally.count > 1 && Set(votes).count == 1
            ? say("event.termLostAlike", count: votes[0], "term" => term)
            : say("event.termLost", count: votes.first ?? 0, "term" => term)
    }

    private func persisted(
        _ node: NodeID, _ entries: Int, _ last: LogIndex, _ term: Term, _ vote: NodeID
    ) -> String {
        var parts: [String] = []
        if entries > 0 { parts.append(say("event.writtenEntries", count: entries, "last" => last)) }
        if term > 0 { parts.append(say("event.writtenTerm", "term" => term)) }
        if vote != .none { parts.append(say("event.writtenVote", "vote" => vote)) }
        // A snapshot was already reported, and an answer may be waiting only for earlier writes.
        guard !parts.isEmpty else { return say("event.nothingWritten", "node" => node) }
        return say("event.persisted", "node" => node, "parts" => l10n.series(parts))
    }

    /// Why a candidate's log is behind the voter's: the last term decides, then the length.
    func logComparison(of theirs: Position, at candidate: NodeID, with ours: Position) -> String {
        guard theirs != .zero else {
            return say("fact.refused.logEmpty", "candidate" => candidate)
        }
        return theirs.term == ours.term
            ? say(
                "fact.refused.logShorter",
                "candidate" => candidate, "theirs" => theirs.index, "ours" => ours.index)
            : say(
                "fact.refused.logOlder",
                "candidate" => candidate, "theirs" => theirs.term, "ours" => ours.term)
    }

    /// A row's sentence, which describes its main event or is a summary of its commands or changed
    /// links.
    package func sentence(of row: EventRow, in events: some EventCollection) -> String {
        let sentence: String = l10n.typeset(plainSentence(of: row, in: events))
        return naming(LocalMessage(row, of: events), in: sentence)
    }

    private func plainSentence(of row: EventRow, in events: some EventCollection) -> String {
        let headline = events[row.headline]
        if let stage = RepairFormatter(l10n).row(of: headline) { return stage }
        if let rejection = ObservedRejection(row, of: events) { return rejection.sentence(l10n) }
        let later = (row.headline..<row.events.upperBound).lazy.map { events[$0] }
        if let answer = StepDownAnswer(headline, followedBy: later) { return answer.sentence(l10n) }
        if headline.milestone == .replied, let read = row.read {
            return UserRequestFormatter(read, l10n).result
        }
        if row.commandCount > 1, case .order(.proposed) = headline.kind {
            return say(
                "event.commandsProposed", "count" => row.commandCount, "node" => headline.node)
        }
        if case .order(.diskFaultsChanged) = headline.kind,
            case .diskFaults(let node, let faults) = row.input
        {
            return faults.isFull.map {
                say($0 ? "event.diskFills" : "event.diskHasRoom", "node" => node)
            }
                ?? say("event.diskSpeed", "node" => node)
        }
        if case .order(.proposed) = headline.kind, case .propose(_, let payload, _) = row.input,
            let put = CommandFormatter(l10n).assignment(payload)
        {
            return say(
                "event.putProposed", "key" => put.key, "value" => put.value, "node" => headline.node
            )
        }
        let links = LinkRun(row, of: events)
        guard let links, links.directedCount > 1 else {
            return plainSentence(headline)
        }
        if let (one, other) = links.pair {
            return switch links.change {
            case .cut: say("event.bothWaysCut", "one" => one, "other" => other)
            case .mended: say("event.bothWaysMended", "one" => one, "other" => other)
            case .faults: say("event.bothWaysChanged", "one" => one, "other" => other)
            }
        }
        return switch links.change {
        case .cut: say("event.linksCut", count: links.count)
        case .mended: say("event.linksMended", count: links.count)
        case .faults: say("event.linksChanged", count: links.count)
        }
    }

    /// "entry 3, term 2 and its vote for n1".
    package func lostState(_ loss: CrashLoss) -> String {
        let parts = [
            loss.entries.map(l10n.entries),
            loss.term.map { say("event.writtenTerm", "term" => $0) },
            loss.vote.map { say("event.writtenVote", "vote" => $0) },
        ].compactMap { $0 }
        return l10n.series(parts)
    }

    /// What each marker in the history means, in one or two words.
    package var markerLegend: [(text: String, meaning: String)] {
        [
            (l10n.letter(.candidate), say("sign.campaigns")),
            (l10n.letter(.preCandidate), say("sign.asksFirst")),
            (l10n.letter(.leader), say("sign.leads")), ("^", say("sign.commits")),
            ("!", say("sign.refuses")), ("#", say("sign.repairsLog")),
            ("X", say("sign.crashes")), ("R", say("sign.restarts")),
        ]
    }
}

/// The links that one row changes in the same way.
private struct LinkRun {
    enum Change { case cut, mended, faults }

    let change: Change
    /// The number of links, counting each direction separately.
    private(set) var directedCount = 0
    /// The same, but both directions count as one if every link changes in both.
    private(set) var count = 0
    /// The two nodes, if only the link between them changes.
    private(set) var pair: (NodeID, NodeID)?

    /// - Returns: nil if the row's main event is not a link change.
    init?(_ row: EventRow, of events: some EventCollection) {
        guard let change = LinkRun.change(events[row.headline].kind)?.change else { return nil }
        self.change = change
        var links: Set<NodeSet> = []
        var directions: Set<[NodeID]> = []
        for index in row.events {
            guard let link = LinkRun.change(events[index].kind), link.change == change else {
                continue
            }
            directions.insert([link.from, link.to])
            links.insert([link.from, link.to])
        }
        directedCount = directions.count
        count = directedCount == 2 * links.count ? links.count : directedCount
        let nodes = Array(NodeSet(directions.joined()))
        if nodes.count == 2 { pair = (nodes[0], nodes[1]) }
    }

    private static func change(_ kind: Event.Kind) -> (change: Change, from: NodeID, to: NodeID)? {
        switch kind {
        case .network(.linkChanged(let from, let to, let isCut)): (isCut ? .cut : .mended, from, to)
        case .network(.linkFaultsChanged(let from, let to)): (.faults, from, to)
        default: nil
        }
    }
}
