import Localization
import RaftSim
import TerminalUI

/// The one short sentence of a moving picture. It reports an event and never a state, so the
/// picture can't contradict it. Under a workload it names no index, which would soon be an old one.
package struct CommentaryFormatter: Localizing {
    package let l10n: Localizer

    /// As many characters as can be read in `Stretch.readingTime`.
    private static let columns = 40

    package init(_ l10n: Localizer) {
        var plain: Localizer = l10n
        plain.namesLocalMessages = false
        self.l10n = plain
    }

    /// - Parameter usual: the headline of a paused cluster.
    package func headline(_ commentary: Commentary, in history: History, usual: () -> Headline)
        -> Headline
    {
        guard !history.world.verdict.isStopped else { return usual() }
        let world: Simulation = history.world
        var headline: Headline
        switch commentary {
        case .silence: return Headline(text: "")
        // For a log, the second line is all that says who leads.
        case .state where world.source == .log: return usual()
        case .state:
            headline = world.workload == nil ? usual() : Headline(text: leadership(in: world))
        case .noLeader:
            headline = Headline(
                text: say(world.isObserved ? "seen.nobodyLeads" : "live.nobodyLeads"))
        // A node that was frozen may announce its victory, and step down at the same instant.
        case .event(let main) where main.isUndoneVictory(in: world):
            headline = Headline(text: leadership(in: world))
        case .event(let main): return self.headline(of: main, in: history)
        }
        headline.more = Obstacle(in: world)?.sentence(l10n) ?? ""
        return headline
    }

    private func headline(of main: MainEvent, in history: History) -> Headline {
        let sentence: String = l10n.fitting(Self.columns, .unicode, tried: l10n.brevity) {
            let formatter = CommentaryFormatter($0)
            return formatter.sentenceWithoutIndex(main, in: history.world)
                ?? formatter.ownSentence(main, in: history.world)
                ?? formatter.row(of: main, in: history)
        }
        let remark: Remark? = main.remark?.holds(in: history.world) == true ? main.remark : nil
        return Headline(
            text: l10n.capitalized(sentence), more: remark?.sentence(l10n) ?? "",
            entry: entry(of: main, in: history.world))
    }

    /// Nil if the sentence leaves its entry out, as that of a rejection does.
    private func entry(of main: MainEvent, in world: Simulation) -> Position? {
        let namesNoEntry: Bool =
            main.event.rejectedAppend != nil || sentenceWithoutIndex(main, in: world) != nil
        return namesNoEntry ? nil : main.event.entry(in: world)
    }

    /// The state without the logs, which a workload changes in every frame.
    private func leadership(in world: Simulation) -> String {
        guard let leader = world.currentLeader, let term = world.currentTerm,
            HeadlineClaim.challengedLeadership(in: world) == nil
        else { return HeadlineFormatter(l10n).commentary(world) }
        return Deed.victory(term).sentence(by: [leader], l10n)
    }

    /// A sentence that stays true while the indexes grow; nil if the usual one does.
    private func sentenceWithoutIndex(_ main: MainEvent, in world: Simulation) -> String? {
        let event: Event = main.event
        if main.isOneOfManyCommits(in: world) {
            return say("playback.commits", "node" => event.node)
        }
        guard world.workload != nil else { return nil }
        if case .fact(.requestSkipped) = event.kind {
            return say("playback.skips", "node" => event.node)
        }
        if event.deletion != nil { return say("playback.deletesSome", "node" => event.node) }
        if event.news.topic == .heldBack { return say("playback.holdsBack", "node" => event.node) }
        if event.news.topic == .refusesChange {
            return say("playback.refusesChange", "node" => event.node)
        }
        if case .fact(.snapshot(.snapshotIgnored)) = event.kind {
            return say("playback.ignoresSnapshot", "node" => event.node)
        }
        if let leader = event.acceptedAppend?.leader {
            return say("playback.accepts", "node" => event.node, "leader" => leader)
        }
        guard event.milestone == .appliedByFollowers, let request = world.userRequest(of: event)
        else { return nil }
        let command: String = UserRequestFormatter(request, l10n).subject
        return say(
            "ending.followersApplied", count: main.nodes.count,
            "nodes" => l10n.names(main.nodes, most: 3), "command" => command)
    }

    /// Nil if History's sentence will do.
    private func ownSentence(_ main: MainEvent, in world: Simulation) -> String? {
        let node: NodeID = main.event.node
        // A leader's row says why it steps down.
        if let deed = main.event.deed, deed != .stepDown {
            return deed.sentence(by: main.nodes, l10n)
        }
        if let leader = main.event.rejectedAppend?.leader {
            return say(
                "playback.rejects",
                "node" => node, "leader" => leader, "kind" => l10n.name(MessageKind.append))
        }
        if let entries = main.event.deletion?.entries {
            return say(
                "playback.deletes", count: entries.count,
                "node" => node, "index" => entries.upperBound)
        }
        switch main.event.kind {
        // The rivals may have started too closely together to be told.
        case .termLost(let term, let tally) where tally.isFinal:
            return say(tally.isSplit ? "playback.splitVote" : "playback.termLost", "term" => term)
        case .order(.broke(let bug)) where main.nodes.count > 1:
            return say("playback.haveBug", "nodes" => l10n.names(main.nodes), "bug" => bug.name)
        case .order(.mended(let bug)) where main.nodes.count > 1:
            return say("playback.loseBug", "nodes" => l10n.names(main.nodes), "bug" => bug.name)
        case .client(.answered(_, .notLeader)): return say("playback.notLeader", "node" => node)
        case .loop(.applied) where main.event.milestone == .appliedByFollowers:
            return world.entry(of: main.event).map {
                say(
                    "playback.applied", count: main.nodes.count,
                    "nodes" => l10n.names(main.nodes, most: Deed.mostNames),
                    "index" => $0.position.index)
            }
        case .client(.answered(_, .forwarded(let leader))):
            return say("playback.forwards", "node" => node, "leader" => leader)
        case .client(.answered(_, .result)):
            guard let request = world.userRequest(of: main.event), !request.hasValue else {
                return nil
            }
            let command: String = UserRequestFormatter(request, l10n).subject
            return say("playback.confirmsWrite", "node" => node, "command" => command)
        case .order(.proposed), .cluster(.readAsked), .client(.clientSent), .fact(.read(.queued)):
            let requests: [UserRequest] = world.requests(sentWith: main.surroundings[0])
            return requests.isEmpty ? nil : UserRequestFormatter.sending(requests, l10n)
        default: return nil
        }
    }

    private func row(of main: MainEvent, in history: History) -> String {
        var events = Window<Event>()
        for event in main.surroundings { events.append(event) }
        var list = EventList()
        list.follow(events, of: history)
        guard let index = events.index(ofNumber: main.event.number),
            let row = list.rows.first(where: { $0.events.contains(index) })
        else { return EventNarrator(l10n).sentence(main.event) }
        return EventNarrator(l10n).sentence(of: row.about(index), in: events)
    }
}
