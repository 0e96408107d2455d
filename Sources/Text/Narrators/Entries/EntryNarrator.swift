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
            (lifecycle.isHere ? say("story.on", ["entry": entry, "node": lifecycle.node]) : entry)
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
        if !lifecycle.isHere { parts.append(say("story.notOn", ["node": lifecycle.node])) }
        if let appended = lifecycle.appended {
            parts.append(
                say("story.appendedByAtStep", ["node": appended.node, "step": appended.step])
                    + clientClause(world))
        } else {
            parts.append(say("story.appendedBeforeStep", ["oldestStep": lifecycle.oldestStep]))
        }
        if let committed = lifecycle.committed {
            parts.append(
                say("story.committedByAt", ["node": committed.node, "step": committed.step]))
        } else if lifecycle.isCommitted {
            parts.append(say("story.committedBefore", ["oldestStep": lifecycle.oldestStep]))
        } else if let rival = lifecycle.rival {
            parts.append(say("story.theLeaderHasThere", ["term": rival.term]))
        } else if lifecycle.successor != nil {
            parts.append(say("story.neverCommitted"))
        } else {
            parts.append(
                say("story.notCommittedHeldBy", ["holders": l10n.list(lifecycle.holders)]) + " "
                    + l10n.list(lifecycle.acknowledged))
        }
        guard lifecycle.isHere, lifecycle.rival == nil else { return parts }
        if let applied = lifecycle.applied[lifecycle.node] {
            parts.append(say("story.appliedHereAt", ["step": applied.step]))
        } else if let learned = lifecycle.learned[lifecycle.node] {
            parts.append(say("story.knownCommittedHereSince", ["step": learned.step]))
        } else if lifecycle.committed != nil {
            parts.append(say("story.doesNotKnowThat", ["node": lifecycle.node]))
        }
        return parts
    }

    private func clientClause(_ world: Simulation) -> String {
        let client = lifecycle.request.flatMap(world.requests.record)?.client
        return client.map { " " + say("story.for", ["value": $0]) } ?? ""
    }

    // MARK: The page

    package func page(in world: Simulation) -> TextPage {
        let nodes = world.nodes.map(\.id)
        var lines = [
            say(
                "story.entryHolds",
                [
                    "place": l10n.entry(lifecycle.position),
                    "command": CommandFormatter(l10n).full(lifecycle.payload),
                ]), "",
        ]
        lines += commitSentences(isSafe: world.violations.isEmpty)
        if let appended = lifecycle.appended {
            lines.append(
                say("story.appendedByLeader", ["appended": moment(appended)]) + clientClause(world)
                    + ".")
        } else {
            lines.append(
                say("story.appendedBeforeStepWhere", ["oldestStep": lifecycle.oldestStep]))
        }
        if let replaced = lifecycle.replaced {
            lines.append(
                say(
                    "story.onSomethingElseStood",
                    [
                        "node": lifecycle.node, "step": replaced.moment.step,
                        "leader": replaced.leader, "newTerm": replaced.newTerm,
                        "source": source(.truncateOnlyConflict),
                    ]))
        }
        lines += ["", say("story.nodeByNode")]
        lines += nodes.map { fate(on: $0) }
        return TextPage(
            title: say("story.theStoryOfEntry", ["index": lifecycle.position.index]), lines: lines)
    }

    /// - Parameter isSafe: whether every invariant holds, so that a commit is permanent.
    private func commitSentences(isSafe: Bool) -> [String] {
        if let committed = lifecycle.committed.map(moment) {
            let source = source(.commitOnlyOwnTerm)
            if lifecycle.isCommittedAgainstRule {
                return [
                    say("story.committedAgainstRule", ["committed": committed, "source": source])
                ]
            }
            if isSafe, !lifecycle.lost.isEmpty, !lifecycle.isDurable {
                let nodes = l10n.list(NodeSet(lifecycle.lost.keys))
                return [say("story.committedButLost", ["committed": committed, "nodes": nodes])]
            }
            let direct = say(
                isSafe ? "story.committedByFromThen" : "story.committedByOnly",
                ["committed": committed])
            guard let last = lifecycle.committedWith else { return [direct] }
            let term = lifecycle.position.term
            return [
                direct,
                say(
                    "story.committedTogether",
                    ["term": term, "last": l10n.entry(last), "source": source]),
            ]
        }
        if lifecycle.isCommitted {
            return [say("story.committedBeforeStep", ["oldestStep": lifecycle.oldestStep])]
        }
        if let rival = lifecycle.rival {
            let conflict = say(
                "story.theLeaderHasIn",
                ["rival": l10n.entry(rival), "source": source(.truncateOnlyConflict)])
            guard !lifecycle.electableHolders.isEmpty else { return [conflict] }
            return [conflict, CommitExplainer(l10n).survival(of: lifecycle.electableHolders)]
        }
        if let successor = lifecycle.successor {
            return [CommitExplainer(l10n).line(.superseded(lifecycle.position, by: successor))]
        }
        let holding = lifecycle.holders.intersection(lifecycle.voters).count
        let copies =
            lifecycle.acknowledged.isEmpty
            ? say("story.notAcknowledged", count: lifecycle.voters.count, ["holding": holding])
            : say(
                "story.notCommittedOfHold", count: lifecycle.voters.count,
                [
                    "holding": holding,
                    "votersCount": QuorumFormatter(l10n).needed(lifecycle.quorum),
                    "acknowledged": l10n.names(lifecycle.acknowledged),
                ])
        guard let awaited = lifecycle.currentTermEntry else { return [copies] }
        return [CommitExplainer(l10n).olderTerm(for: awaited, lifecycle.position), copies]
    }

    private func source(_ rule: Rule) -> String { RuleFormatter(l10n).source(rule) }

    /// What happened to the entry on one node.
    private func fate(on node: NodeID) -> String {
        var parts: [String] = []
        if lifecycle.appended?.node == node {
            parts.append(say("story.appendedIt"))
        } else if let taken = lifecycle.received[node] {
            parts.append(say("story.tookItAtStep", ["step": taken.step]))
        } else if let restored = lifecycle.restored[node] {
            parts.append(say("story.gotItWithinA", ["step": restored.step]))
        } else if lifecycle.holders.contains(node) {
            parts.append(say("story.holdsIt"))
        } else {
            parts.append(say("story.doesNotHoldIt"))
        }
        if let learned = lifecycle.learned[node], lifecycle.committed?.node != node {
            parts.append(say("story.knewItCommittedAt", ["step": learned.step]))
        }
        if let applied = lifecycle.applied[node] {
            parts.append(
                say("story.appliedItAt", ["step": applied.step, "time": l10n.time(applied.time)]))
        }
        if let lost = lifecycle.lost[node] {
            parts.append(say("story.lostItWithItsDisk", ["step": lost.step]))
        }
        return l10n.name(node) + " " + parts.joined(separator: ", ")
    }

    private func moment(_ moment: EntryLifecycle.Moment) -> String {
        say(
            "story.atStep",
            ["node": moment.node, "step": moment.step, "time": l10n.time(moment.time)])
    }
}
