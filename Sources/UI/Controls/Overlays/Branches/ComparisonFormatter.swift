import Debugger
import Localization
import Narrators
import Panes
import RaftSim

/// Formats the differences between two branches.
package struct ComparisonFormatter: Localizing {
    package let l10n: Localizer

    /// How many causes of each run are followed. Two longer chains would be too much for one page.
    private static let maxCauses = 12

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// Each difference with both values.
    package func details(_ sides: ComparisonViewModel) -> [String] {
        func line(_ node: NodeID, _ subject: String, _ first: String, _ second: String) -> String {
            say(
                "comparison.detail",
                "node" => node, "subject" => subject, "one" => sides.one.name, "first" => first,
                "other" => sides.other.name, "second" => second)
        }
        var lines = sides.differences.map {
            line($0.node, subject($0.subject), value($0.one), value($0.other))
        }
        for (node, one, other) in ComparisonViewModel.compactions(
            sides.one.world, sides.other.world)
        {
            lines.append(line(node, say("comparison.firstIndex"), "\(one + 1)", "\(other + 1)"))
        }
        return lines.isEmpty ? [say("comparison.everyNodeIsIn")] : lines
    }

    /// The latest event of a side, or that the side has ended.
    package func latest(_ run: ComparedRun, at time: VirtualTime) -> String {
        let end = run.history.branch.tip.time
        guard time <= end else { return say("comparison.endedBefore", "time" => l10n.time(end)) }
        return run.latest.map { sentence($0.event) } ?? say("comparison.nothingYet")
    }

    package func sentence(_ event: Event) -> String {
        "\(l10n.time(event.time)) \(EventNarrator(l10n).sentence(event))"
    }

    /// Answers `w` for both runs: the reasons for an event, and its causes. At the outcome,
    /// that event is the decision in which the run departs from the other; else, its latest one.
    package func explanation(_ sides: ComparisonViewModel) -> [String] {
        [1, 0].flatMap { side -> [String] in
            let (run, claims) = (sides.runs[side], sides.claims)
            let made = claims.votes.dropFirst(side).first ?? claims.departures[side]
            let isAsked = [sides.span.upperBound, made?.found.event.time].contains(sides.time)
            guard let found = (isAsked ? made?.found : nil) ?? run.latest,
                var chain = CauseChain(from: found, in: run.history, run.commands, l10n)
            else {
                return ["\(run.name): \(say("comparison.nothingYet"))."]
            }
            while chain.links.count <= Self.maxCauses, chain.extend() {}
            return ["\(run.name):"] + CauseChainFormatter(l10n: l10n).lines(of: chain)
        }
    }

    /// A role's name as it is used inside a sentence.
    func longName(_ role: Role) -> String {
        switch role {
        case .follower: say("linear.follower")
        case .preCandidate: say("linear.preCandidate")
        case .candidate: say("linear.candidate")
        case .leader: say("linear.leader")
        }
    }

    /// One node's value in a row of differences.
    package func value(_ value: BranchComparison.Value) -> String {
        switch value {
        case .role(let role): role.map(longName) ?? say("comparison.down")
        case .number(let number): "\(number)"
        case .node(.none): say("comparison.none")
        case .node(let node): l10n.name(node)
        case .place(let position): "\(position)"
        case .entry(let position, let payload):
            "\(position) \(CommandFormatter(l10n).full(payload))"
        case .truncated: say("comparison.truncated")
        case .data(nil): say("comparison.none")
        case .data(let bytes?):
            bytes.count > 64
                ? say("comparison.bytes", "count" => bytes.count)
                : l10n.text(bytes)
        }
    }

    package func subject(_ subject: BranchComparison.Subject) -> String {
        switch subject {
        case .role: say("comparison.role")
        case .term: say("comparison.term")
        case .vote: say("comparison.vote")
        case .commit: say("comparison.commit")
        case .applied: say("comparison.applied")
        case .last: say("comparison.lastEntry")
        case .logsPart(let index): say("comparison.logsPartBehind", "index" => index)
        case .value(let key): say("comparison.valueOf", "key" => l10n.text(Array(key.utf8)))
        }
    }
}
