import RaftSim
import TerminalUI

/// The one short sentence of a moving picture. It reports an event and never a state, so the
/// picture can't contradict it. The second line has only what stands in the way.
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
        let text: String
        switch commentary {
        case .silence: return Headline(text: "")
        // For a log, the second line is all that says who leads.
        case .state where history.world.source == .log: return usual()
        case .state: text = usual().text
        case .noLeader:
            text = say(history.world.isObserved ? "seen.nobodyLeads" : "live.nobodyLeads")
        case .event(let main):
            let sentence: String =
                l10n.fitting(Self.columns, .unicode, tried: l10n.brevity) {
                    let formatter = CommentaryFormatter($0)
                    return formatter.ownSentence(main, in: history.world)
                        ?? formatter.row(of: main, in: history)
                }
            text = l10n.capitalized(sentence)
        }
        return Headline(text: text, more: Obstacle(in: history.world)?.sentence(l10n) ?? "")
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
                ["node": node, "leader": leader, "kind": l10n.name(MessageKind.append)])
        }
        if let entries = main.event.deletion?.entries {
            return say(
                "playback.deletes", count: entries.count,
                ["node": node, "index": entries.upperBound])
        }
        switch main.event.kind {
        // The rivals may have started too closely together to be told.
        case .termLost(let term, let tally) where tally.isFinal:
            return say(tally.isSplit ? "playback.splitVote" : "playback.termLost", ["term": term])
        case .client(.answered(_, .notLeader)): return say("playback.notLeader", ["node": node])
        case .loop(.applied) where main.event.milestone == .appliedByFollowers:
            return world.entry(of: main.event).map {
                say(
                    "playback.applied", count: main.nodes.count,
                    [
                        "nodes": l10n.names(main.nodes, most: Deed.mostNames),
                        "index": $0.position.index,
                    ])
            }
        case .client(.answered(_, .forwarded(let leader))):
            return say("playback.forwards", ["node": node, "leader": leader])
        case .client(.answered(_, .result)):
            guard let request = world.userRequest(of: main.event), !request.hasValue else {
                return nil
            }
            let command: String = UserRequestFormatter(request, l10n).subject
            return say("playback.confirmsWrite", ["node": node, "command": command])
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
