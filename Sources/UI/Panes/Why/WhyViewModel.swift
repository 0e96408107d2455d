import Debugger
import Localization
import Narrators
import RaftSim
import TerminalUI
import UIState

/// Everything the Why pane says about one row of the history: what happened, what caused it, the
/// decisions behind it with the values they compared, their rules, and the consequences.
package struct WhyViewModel: Sendable {
    /// The event that `sentence` describes.
    package let subject: Event
    package let sentence: String
    package let style: StyleRole
    package let cause: WhyCause
    /// What made it happen, in one sentence.
    package let causeSentence: String
    /// Whether that sentence gives a reason, which matters more than a mere trigger.
    let hasReason: Bool
    /// The decisions, in causal order.
    package let steps: [WhyStep]
    /// How many of the last steps point out a difference from the paper.
    let departureCount: Int
    /// Which nodes the leader knows to have the committed entry, and since when.
    package let holders: [String]
    /// The rules of the decisions, the deciding one first.
    package let rules: [Rule]
    /// The immediate consequence, and the first consequence at the story level.
    package let effects: [String]
    /// The bugs injected into the nodes involved, if an invariant was violated in this row.
    package let bugs: [Bug]
    /// A message that the row sent and that is still in flight.
    package let message: Int?

    /// - Parameter index: the row's index in the state's event list.
    package init(_ index: Int, in state: ScreenState) { self.init(state.explain(row: index)) }

    package init(_ explained: ExplainedRow) {
        let player = explained.player
        let around = explained.around
        let events = around.events
        let link = WhyLink(explained)
        let row = link.row.narrowedToLoss(in: events)
        let l10n = explained.l10n
        let viewModel = EventRowViewModel(row.withoutViolation(in: events), of: events, l10n)
        let world = explained.world
        let race = ElectionRace(row, of: events, in: world)
        subject = events[row.withoutViolation(in: events).headline]
        if subject.kind.changesSettings, let moves = link.action {
            sentence = "\(viewModel.sentence): \(player.history.quote(Array(moves), l10n))"
        } else if row.headline != around.row.headline {
            sentence = WhyViewModel.sentence(ofCause: subject, l10n)
        } else {
            sentence =
                WhyViewModel.crash(events[row.headline], in: world, l10n) ?? viewModel.sentence
        }
        (style, cause) = (viewModel.style, link.cause)
        let lost = LostTermExplainer(subject, in: world, player.history, l10n)
        let retried: String? = race?.lostTerm.map { l10n.say("why.afterLostTerm", "term" => $0) }
        let reasons = [retried, link.explanation].compactMap { $0 }
        hasReason = link.explanation != nil || lost != nil
        let trigger =
            cause.kind == .outside ? link.author : WhyExplainer(l10n).cause(cause, of: subject)
        let causes: [String] = reasons.isEmpty ? [trigger] : reasons
        causeSentence = ((lost.map { [$0.votes] } ?? []) + causes).joined(separator: " ")
        let facts = WhyViewModel.facts(of: row.withoutViolation(in: events), events)
        let decisions = facts.map {
            DecisionExplainer(
                l10n, node: $0.node,
                quorum: world.quorum(ofEventAt: $0.node)
            ).step($0.fact)
        }
        // Leave out a decision that only repeats the row's own sentence.
        let headline = sentence
        let timers: String? = lost?.rivalry ?? race.flatMap(ElectionExplainer(l10n).order)
        let order: [WhyStep] = timers.map { [WhyStep("", $0)] } ?? []
        let departures: [WhyStep] = Self.departures(in: row, events, world, l10n)
        let limit: [WhyStep] = Self.commitLimit(in: row, explained)
        steps =
            order + Self.delivery(in: row, explained)
            + decisions.filter { !$0.operands.isEmpty || $0.outcome != headline } + limit
            + departures
        departureCount = departures.count
        holders = WhyViewModel.holders(of: row, events, l10n)
        let firstRule: Rule? = limit.isEmpty ? viewModel.rule : .commitUpToLastNew
        let decided = WhyViewModel.rules(facts.map { $0.fact }, first: firstRule)
            .filter { $0 != .probeThenReplicate || !world.follows(.nextOnReply) }
        rules = race?.rules(at: events[row.events.lowerBound].node, besides: decided) ?? decided
        effects = Self.effects(of: row, in: explained).map(WhyExplainer(l10n).effect)
        bugs = WhyViewModel.bugs(behind: row, events, world)
        message = Self.messages(sentIn: row, events).first {
            player.world.network.flight($0) != nil
        }
    }

    private static func messages(sentIn row: EventRow, _ events: Window<Event>) -> [Int] {
        events[row.events].compactMap { event -> Int? in
            if case .network(.sent(let number, _, _)) = event.kind { number } else { nil }
        }
    }

    /// What no fact says about a delivery by hand: that the message was a duplicate, or why it
    /// changed nothing.
    private static func delivery(in row: EventRow, _ explained: ExplainedRow) -> [WhyStep] {
        let events: Window<Event> = explained.around.events
        guard let arrival = row.events.first(where: { events[$0].isByHand }) else { return [] }
        let world: Simulation = explained.world
        guard world.handDelivery?.arrival == events[arrival].number,
            let sentence = HeadlineFormatter(explained.l10n).reasonWithoutFact(in: world, events)
        else { return [] }
        return [WhyStep("", sentence)]
    }

    /// No fact says that a follower's commitIndex stays below leaderCommit.
    private static func commitLimit(in row: EventRow, _ explained: ExplainedRow) -> [WhyStep] {
        let events: Window<Event> = explained.around.events
        let related: [Event] = events.related(in: row).map { events[$0] }
        guard explained.findsReason, let append = related.last(where: { $0.acceptedAppend != nil }),
            let limit = CommitLimit(at: append, in: explained.world, explained.player.history)
        else { return [] }
        return [limit.step(at: append.node, explained.l10n)]
    }

    private static func departures(
        in row: EventRow, _ events: Window<Event>, _ world: Simulation, _ l10n: Localizer
    ) -> [WhyStep] {
        guard let explainer = DepartureExplainer(l10n, in: world) else { return [] }
        return explainer.notes(on: events.related(in: row).map { events[$0] }).map {
            WhyStep("", $0)
        }
    }

    /// Describes an event inside a row. It names no local message: a no-op is not proposed.
    private static func sentence(ofCause event: Event, _ l10n: Localizer) -> String {
        guard case .fact(let fact) = event.kind else {
            return EventNarrator(l10n).sentence(event)
        }
        return FactNarrator(l10n, node: event.node).sentence(fact)
    }

    /// Names what a crash has lost; nil for other events, and if it lost no entry, term or vote.
    private static func crash(_ event: Event, in world: Simulation, _ l10n: Localizer) -> String? {
        guard case .order(.crashed) = event.kind, let node = world.node(event.node), !node.isUp,
            let access = world.access
        else { return nil }
        let loss = CrashLoss(of: node, access)
        guard loss.count > 0 else { return nil }
        return l10n.say(
            "event.crashedLosing", count: loss.count,
            "node" => node.id, "what" => EventNarrator(l10n).lostState(loss))
    }

    /// The decisions that share the headline's cause. A timer reset counts only if it is alone.
    private static func facts(
        of row: EventRow, _ events: Window<Event>
    ) -> [(fact: Fact, node: NodeID)] {
        let facts = events.related(in: row).compactMap { index -> (fact: Fact, node: NodeID)? in
            guard case .fact(let fact) = events[index].kind else { return nil }
            return (fact, events[index].node)
        }
        let deciding = facts.filter {
            if case .election(.timerReset) = $0.fact { false } else { true }
        }
        return deciding.isEmpty ? facts : deciding
    }

    /// Each rule once: first the one that decided, then those that decided something, then the
    /// others.
    private static func rules(_ facts: [Fact], first: Rule?) -> [Rule] {
        let deciding = facts.filter { $0.level != nil }.map { $0.rule }
        return ([first].compactMap { $0 } + deciding + facts.map { $0.rule }).uniqued()
    }

    private static func bugs(
        behind row: EventRow, _ events: Window<Event>, _ world: Simulation
    ) -> [Bug] {
        let nodes = row.events.compactMap { index -> [NodeID]? in
            guard case .violated(let violation) = events[index].kind else { return nil }
            return [events[row.events.lowerBound].node, violation.node]
        }.joined()
        let bugs = Set(nodes.compactMap(world.node).flatMap { $0.bugs.members })
        return Bug.allCases.filter(bugs.contains)
    }

    /// For a commit: when each holder acknowledged the entry, if that event is still available.
    private static func holders(
        of row: EventRow, _ events: Window<Event>, _ l10n: Localizer
    ) -> [String] {
        guard let commit = events[row.headline].commitAdvance else { return [] }
        let to: Position = commit.last
        let leader = events[row.headline].node
        return commit.holders.compactMap { holder in
            let found = events[..<row.events.upperBound].last { event in
                guard event.node == leader else { return false }
                return switch event.kind {
                case .fact(.leader(.acknowledged(holder, let from, let known))):
                    from < to.index && known >= to.index
                // A leader that counts its own copy at once does not acknowledge it later.
                default: holder == leader && event.creates(to)
                }
            }
            return found.map {
                l10n.say(
                    "why.sinceStep", "node" => holder, "step" => $0.step,
                    "time" => l10n.time($0.time))
            }
        }
    }
}

extension ElectionRace {
    /// After a split vote, a node that tries again was waiting for votes, not for a leader.
    fileprivate func rules(at node: NodeID, besides decided: [Rule]) -> [Rule] {
        guard lostTerm != nil else { return decided }
        let retry: [Rule] = [
            losers.contains(node) ? .campaignAgain : .campaignAfterSilence,
            .electionTimeoutRandomised,
        ]
        return retry + decided.filter { $0 != .campaignAfterSilence && !retry.contains($0) }
    }
}

extension EventRow {
    /// If the headline is a lost message, narrows the row to that loss: the other messages sent
    /// with it have different consequences.
    fileprivate func narrowedToLoss(in events: Window<Event>) -> EventRow {
        guard case .network(.lost) = events[headline].kind else { return self }
        var row = self
        row.events = headline..<headline + 1
        return row
    }

    /// The same row, with the action that violated an invariant as its headline.
    fileprivate func withoutViolation(in events: Window<Event>) -> EventRow {
        guard case .violated = events[headline].kind else { return self }
        var row = self
        // Take the most important event, and the last one in a tie.
        let others = self.events.reversed().filter { !events[$0].kind.isViolation }
        let ranked = others.compactMap { index in events[index].level.map { (index, $0) } }
        row.headline = ranked.min { $0.1 < $1.1 }?.0 ?? self.events.lowerBound
        return row
    }
}

extension WhyViewModel {
    /// The maximum number of later rows to search for consequences.
    private static let limit = 120

    /// A row's first consequence, and its first at the story level, in the past or the forecast.
    private static func effects(of row: EventRow, in explained: ExplainedRow)
        -> [String]
    {
        let around = explained.around
        let playback = explained.player.playback
        let (index, rows, events) = (around.rowIndex, around.rows, around.events)
        var all = Window<Event>()
        all.restart(at: rows[index].events.lowerBound)
        var later = Array(rows[(index + 1)...].prefix(limit))
        let end = later.last?.events.upperBound ?? events.endIndex
        for event in events[rows[index].events.lowerBound..<end] { all.append(event) }
        if end == events.endIndex, around.reachesPresent, !playback.isPlaying,
            playback.isForecastShown,
            let forecast = playback.forecast
        {
            for event in forecast.events { all.append(event) }
            // Rows that the current level of detail hides can be links in the chain too.
            later += forecast.allRows.map { row in
                var row = row
                row.events = row.events.lowerBound + end..<row.events.upperBound + end
                row.headline += end
                return row
            }
        }
        return sentences(of: row, among: later, all, explained.l10n)
    }

    private static func sentences(
        of row: EventRow, among later: [EventRow], _ events: Window<Event>, _ l10n: Localizer
    ) -> [String] {
        let finder = CauseFinder(events: events)
        var chain = Set(events.related(in: row).map { events[$0].number })
        var found: [EventRow] = []
        for next in later {
            let cause = finder.cause(of: next, in: events)
            guard [cause.event, cause.sent].contains(where: { chain.contains($0?.number ?? -1) })
            else { continue }
            // A message that reset a timer did not make it expire: the silence after it did.
            if cause.kind == .timer, case .network(.delivered) = cause.event?.kind { continue }
            let related = events.related(in: next)
            chain.formUnion(related.map { events[$0].number })
            guard next.level <= .messages, related.contains(where: { events[$0].kind.isFact })
            else { continue }
            if found.isEmpty || next.level == .story { found.append(next) }
            if next.level == .story { break }
        }
        // Drop a first consequence on the same node if there is also one at the story level.
        let own = events[row.headline].node
        if found.count > 1, events[found[0].headline].node == own { found.removeFirst() }
        return found.map {
            EventNarrator(l10n).sentence(events[$0.headline].kind, at: events[$0.headline].node)
        }
    }
}
