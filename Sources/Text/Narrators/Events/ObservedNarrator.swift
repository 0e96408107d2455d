import Localization
import RaftSim
import TerminalUI

/// Describes a cluster that is known only from its log output or from its adapter's reports.
package struct ObservedNarrator: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    func sentence(_ news: ObservedNews, at node: NodeID) -> String {
        switch news {
        case .became(let role, let term): return roleChange(role, in: term, at: node)
        case .termRose(let term): return say("seen.termRose", "node" => node, "term" => term)
        case .voted(let candidate, let term?):
            return Deed.vote(for: candidate, term).sentence(by: [node], l10n)
        case .voted(let candidate, nil):
            return say("seen.votedSomeTerm", "node" => node, "candidate" => candidate)
        case .committed(let index): return say("seen.committed", "node" => node, "index" => index)
        case .applied(let index, let command):
            return command.map {
                say("seen.appliedCommand", "node" => node, "index" => index, "command" => $0)
            } ?? say("seen.applied", "node" => node, "index" => index)
        case .tookCommand(let index, let command):
            return command.map {
                say("seen.tookCommandNamed", "node" => node, "index" => index, "command" => $0)
            } ?? say("seen.tookCommand", "node" => node, "index" => index)
        case .started: return say(l10n.source.phrases.nodeStarts, "node" => node)
        case .killed: return say(l10n.source.phrases.nodeStops, "node" => node)
        case .paused(let place): return say("live.paused", "node" => node, "place" => place)
        case .resumed(let place): return say("live.resumed", "node" => node, "place" => place)
        case .lostSight(let message): return say("seen.lostSight", "message" => message)
        case .noted(let text):
            return node == .none ? text : say("seen.printed", "node" => node, "text" => text)
        case .misstep(let finding): return finding.says
        // Only a snapshot moves the end of a log without adding an entry.
        case .logGrew(let end, 0):
            return say("seen.endsInSnapshot", "node" => node, "index" => end.index)
        case .logGrew(let end, let count):
            return say("seen.logGrew", count: count, "node" => node, "end" => l10n.entry(end))
        case .logCut(let from, let through):
            return say(
                "seen.logCut", count: through - from + 1,
                "node" => node, "entries" => l10n.range(from, through))
        case .logReplaced(let index, let old, let new):
            return say(
                "seen.logReplaced", "node" => node, "index" => index, "old" => old, "new" => new)
        case .logCompacted(let index):
            return say("seen.logCompacted", "node" => node, "index" => index)
        case .tookSnapshot(let index):
            return say("seen.tookSnapshot", "node" => node, "index" => index)
        }
    }

    private func roleChange(_ role: Role, in term: Term?, at node: NodeID) -> String {
        guard let term else {
            return say("seen.becameSomeTerm", "node" => node, "role" => l10n.name(role))
        }
        return Deed(taking: role, in: term)?.sentence(by: [node], l10n)
            ?? say("seen.follows", "node" => node, "term" => term)
    }

    /// Says that an attached node has paused goroutines, or that its state is stale.
    package func caveats(on node: NodeID, in world: Simulation) -> [String] {
        let pauses: [String] = world.pauses(of: node).map {
            say("live.isPaused", "node" => node, "place" => $0)
        }
        guard world.isStale(node), !world.isBlocked(node) else { return pauses }
        return pauses + [
            say(
                world.awaitsSnapshotTask(node) ? "live.isInstalling" : "live.isStale",
                "node" => node)
        ]
    }

    /// Who leads, as far as that is known.
    func leadership(_ world: Simulation) -> String {
        guard let leader = world.currentLeader else {
            if let stale = world.leaders.first, let term = stale.term {
                return say("headline.onlyStale", "node" => stale.id, "term" => term)
            }
            return say(world.source.phrases.nobodyLeads)
        }
        return roleChange(.leader, in: world.state(of: leader).term, at: leader)
    }

    /// Who holds what at an index, and who counts it as committed.
    package func entries(_ index: LogIndex, in world: Simulation) -> [String] {
        let holders = world.states.compactMap { state in
            state.log.flatMap {
                index > $0.base.index && index <= $0.lastIndex ? (state.id, $0[index]) : nil
            }
        }
        guard !holders.isEmpty else { return [] }
        let texts = holders.map { _, entry in
            "\(entry.position) \(CommandFormatter(l10n).full(entry.payload))"
        }
        let committed = world.nodesAware(ofCommitAt: index)
        return texts.uniqued().map { text in
            let nodes = NodeSet(zip(holders, texts).filter { $0.1 == text }.map { $0.0.0 })
            return say("seen.entryAt", "entry" => text, "nodes" => l10n.list(nodes))
        } + [say("seen.committedAt", "nodes" => l10n.list(committed))]
    }
}

extension ObservedNews {
    package var style: StyleRole {
        switch self {
        case .became(let role, _) where role != .follower: role.style
        case .committed: .logCommitted
        case .logCut, .logReplaced: .messageReplyNo
        case .killed, .lostSight: .messageLost
        case .misstep(let finding): finding.isDoubtful ? .messageReplyNo : .invariantBroken
        case .paused, .resumed: .messageDelayed
        case .noted: .textDim
        default: .event
        }
    }
}

extension EventRowViewModel.Marker {
    /// The marker that an event of an observed cluster gets on its lane.
    package init?(_ news: ObservedNews, _ l10n: Localizer) {
        switch news {
        case .became(let role, _) where role != .follower:
            self.init(
                text: l10n.letter(role), style: role == .leader ? .roleLeader : .roleCandidate)
        case .killed: self.init(text: "X", style: .roleDown)
        case .started: self.init(text: "R", style: .roleFollower)
        case .committed: self.init(text: "^", style: .logCommitted)
        case .logCut, .logReplaced: self.init(text: "#", style: .logConflict)
        case .misstep: self.init(text: "!", style: .invariantBroken)
        default: return nil
        }
    }
}

extension Event.Kind {
    /// Whether this fact about an attached node says all that a plain change of its state does.
    package func restates(_ other: Event.Kind) -> Bool {
        guard case .fact(let fact) = self, case .observed(let news) = other else { return false }
        switch (fact, news) {
        case (.election(.roleChanged), .became), (.election(.roleChanged), .termRose),
            (.election(.voteGranted), .voted), (.follower(.appendAccepted), .logGrew),
            (.follower(.conflictTruncated), .logReplaced), (.follower(.commitLearned), .committed),
            (.leader(.commitAdvanced), .committed), (.snapshot(.snapshotRestored), .logCompacted),
            (.snapshot(.snapshotRestored), .logGrew):
            return true
        default: return false
        }
    }

    /// The finding that this event reports, if any.
    package var finding: ObservedMisstep? {
        if case .observed(.misstep(let finding)) = self { finding } else { nil }
    }
}

extension Simulation {
    /// Whether an attached store's region worker has yet to apply a snapshot.
    package func awaitsSnapshotTask(_ node: NodeID) -> Bool {
        attachedStore?.nodes[node.arrayIndex].tasks.contains("apply") == true
    }
}
