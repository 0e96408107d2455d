import Localization
import RaftSim
import TerminalUI

/// Describes the lifecycle of one log entry, in a line or on a page.
package struct EntryNarrator: Localizing {
    package let l10n: Localizer
    private let lifecycle: EntryLifecycle

    package init(_ l10n: Localizer, story lifecycle: EntryLifecycle) {
        (self.l10n, self.lifecycle) = (l10n, lifecycle)
    }

    /// The story in one line, with as many of its parts as fit, in order.
    package func line(in world: Simulation, columns: Int, _ glyphs: Glyphs) -> String {
        let entry = "\(lifecycle.position) \(CommandFormatter(l10n).full(lifecycle.payload))"
        let head =
            (lifecycle.isHere ? say("story.on", "entry" => entry, "node" => lifecycle.node) : entry)
            + ": "
        var line = head
        for part in parts(in: world) {
            let longer = line == head ? line + part : "\(line); \(part)"
            guard line == head || TextMetrics.width(longer, glyphs: glyphs) <= columns else {
                break
            }
            line = longer
        }
        return TextMetrics.truncated(line, columns: columns, glyphs: glyphs)
    }

    private func parts(in world: Simulation) -> [String] {
        var parts: [String] = []
        if !lifecycle.isHere { parts.append(say("story.notOn", "node" => lifecycle.node)) }
        if let appended = lifecycle.appended {
            parts.append(
                say("story.appendedByAtStep", "node" => appended.node, "step" => appended.step)
                    + clientClause(world))
        } else {
            parts.append(say("story.appendedBeforeStep", "oldestStep" => lifecycle.oldestStep))
        }
        if let committed = lifecycle.committed {
            parts.append(
                say("story.committedByAt", "node" => committed.node, "step" => committed.step))
        } else if lifecycle.isCommitted {
            parts.append(say("story.committedBefore", "oldestStep" => lifecycle.oldestStep))
        } else if let rival = lifecycle.rival {
            parts.append(say("story.theLeaderHasThere", "term" => rival.term))
        } else if let successor = lifecycle.successor {
            parts.append(
                say(successor.isFinal ? "story.neverCommitted" : "rows.contradictsCommitted"))
        } else {
            parts.append(
                say("story.notCommittedHeldBy", "holders" => l10n.list(lifecycle.copies.stored))
                    + " "
                    + l10n.list(lifecycle.acknowledged))
        }
        guard lifecycle.isHere, lifecycle.rival == nil else { return parts }
        if lifecycle.isCommitted, !lifecycle.aware.contains(lifecycle.node) {
            parts.append(say("story.doesNotKnowThat", "node" => lifecycle.node))
        } else if let applied = lifecycle.applied[lifecycle.node] {
            parts.append(say("story.appliedHereAt", "step" => applied.step))
        } else if let learned = lifecycle.learned[lifecycle.node] {
            parts.append(say("story.knownCommittedHereSince", "step" => learned.step))
        }
        return parts
    }

    private func clientClause(_ world: Simulation) -> String {
        let client = lifecycle.request.flatMap(world.requests.record)?.client
        return client.map { " " + say("story.for", "value" => $0) } ?? ""
    }

    // MARK: The page

    package func page(in world: Simulation) -> TextPage {
        let nodes = world.nodes.map { $0.id }
        var lines = [
            say(
                "story.entryHolds",
                "place" => l10n.entry(lifecycle.position),
                "command" => CommandFormatter(l10n).full(lifecycle.payload)), "",
        ]
        lines += lifecycle.isCommitted ? commitSentences(in: world) : uncommittedSentences
        lines += CommitExplainer(l10n).anticipation(of: lifecycle.position, in: world)
        if let appended = lifecycle.appended {
            lines.append(
                say("story.appendedByLeader", "appended" => moment(appended)) + clientClause(world)
                    + ".")
        } else {
            lines.append(
                say("story.appendedBeforeStepWhere", "oldestStep" => lifecycle.oldestStep))
        }
        if let replaced = lifecycle.replaced {
            lines.append(
                say(
                    "story.onSomethingElseStood",
                    "node" => lifecycle.node, "step" => replaced.moment.step,
                    "leader" => replaced.leader, "newTerm" => replaced.newTerm,
                    "source" => source(.truncateOnlyConflict)))
        }
        lines += ["", say("story.nodeByNode")]
        lines += nodes.map { fate(on: $0) }
        return TextPage(
            title: say("story.theStoryOfEntry", "index" => lifecycle.position.index), lines: lines)
    }

    private func commitSentences(in world: Simulation) -> [String] {
        guard let committed = lifecycle.committed.map(moment) else {
            return [say("story.committedBeforeStep", "oldestStep" => lifecycle.oldestStep)]
        }
        let source = source(.commitOnlyOwnTerm)
        if lifecycle.isCommittedAgainstRule {
            return [say("story.committedAgainstRule", "committed" => committed, "source" => source)]
        }
        let together = lifecycle.committedWith.map {
            say(
                "story.committedTogether",
                "term" => lifecycle.position.term, "last" => l10n.entry($0), "source" => source)
        }
        return [permanence(of: committed, in: world), together].compactMap { $0 }
    }

    /// Says who committed the entry, and whether that is known to last.
    private func permanence(of committed: String, in world: Simulation) -> String {
        if world.isSafetyGuaranteed {
            return say("story.committedByFromThen", "committed" => committed)
        }
        if !world.violations.isEmpty {
            return say("story.committedByOnly", "committed" => committed)
        }
        if lifecycle.lost.isEmpty || lifecycle.isDurable {
            return say("story.committedBy", "committed" => committed)
        }
        let nodes = l10n.list(NodeSet(lifecycle.lost.keys))
        return say("story.committedButLost", "committed" => committed, "nodes" => nodes)
    }

    private var uncommittedSentences: [String] {
        if let successor = lifecycle.successor {
            return [CommitExplainer(l10n).line(.superseded(lifecycle.position, by: successor))]
        }
        if let rival = lifecycle.rival {
            let conflict = say("story.leaderHasRival", "rival" => l10n.entry(rival))
            guard !lifecycle.electableHolders.isEmpty else { return [conflict] }
            return [conflict, CommitExplainer(l10n).survival(of: lifecycle.electableHolders)]
        }
        guard let awaited = lifecycle.currentTermEntry else { return [copyCount] }
        return [CommitExplainer(l10n).olderTerm(for: awaited, lifecycle.position), copyCount]
    }

    private var copyCount: String {
        let voters = lifecycle.voters.count
        let holding = lifecycle.copies.stored.intersection(lifecycle.voters).count
        guard !lifecycle.acknowledged.isEmpty else {
            return say("story.notAcknowledged", count: voters, "holding" => holding)
        }
        let needed = QuorumFormatter(l10n).needed(lifecycle.quorum)
        let acknowledged = l10n.names(lifecycle.acknowledged)
        if let leader = lifecycle.staleLeader {
            return say(
                "story.notCommittedByStale", count: voters,
                "holding" => holding, "leader" => leader, "needed" => needed,
                "acknowledged" => acknowledged)
        }
        return say(
            "story.notCommittedOfHold", count: voters,
            "holding" => holding, "votersCount" => needed, "acknowledged" => acknowledged)
    }

    private func source(_ rule: Rule) -> String { RuleFormatter(l10n).source(rule) }

    /// What happened to the entry on one node.
    private func fate(on node: NodeID) -> String {
        var parts: [String] = []
        if lifecycle.appended?.node == node {
            parts.append(say("story.appendedIt"))
        } else if let taken = lifecycle.received[node] {
            parts.append(say("story.tookItAtStep", "step" => taken.step))
        } else if let restored = lifecycle.restored[node] {
            parts.append(say("story.gotItWithinA", "step" => restored.step))
        } else if lifecycle.copies.holders.contains(node) {
            parts.append(say("story.holdsIt"))
        } else {
            parts.append(say("story.doesNotHoldIt"))
        }
        let hadIt =
            lifecycle.appended?.node == node || lifecycle.received[node] != nil
            || lifecycle.restored[node] != nil
        if let learned = lifecycle.learned[node], lifecycle.committed?.node != node {
            parts.append(say("story.knewItCommittedAt", "step" => learned.step))
        }
        if let applied = lifecycle.applied[node] {
            parts.append(
                say("story.appliedItAt", "step" => applied.step, "time" => l10n.time(applied.time)))
        }
        if let lost = lifecycle.lost[node] {
            parts.append(say("story.lostItWithItsDisk", "step" => lost.step))
        } else if lifecycle.copies.onlyInMemory.contains(node) {
            parts.append(say("story.notWritten"))
        } else if hadIt, !lifecycle.copies.holders.contains(node) {
            parts.append(say("story.noLongerHasIt"))
        }
        return l10n.name(node) + " " + parts.joined(separator: ", ")
    }

    private func moment(_ moment: EntryLifecycle.Moment) -> String {
        say(
            "story.atStep",
            "node" => moment.node, "step" => moment.step, "time" => l10n.time(moment.time))
    }
}
