import Localization
import Narrators
import RaftSim

/// Formats the differences between two branches.
package struct ComparisonFormatter: Localizing {
    package let l10n: Localizer

    package init(_ l10n: Localizer) { self.l10n = l10n }

    /// How the ends of the branches differ, in one sentence about the most important difference.
    package func outcome(_ sides: ComparisonViewModel) -> String {
        let (one, other) = (results(sides.one.end), results(sides.other.end))
        let names = (sides.one.name, sides.other.name)
        if let (first, second) = zip(one, other).first(where: !=) {
            return say(
                "comparison.outcome",
                ["one": names.0, "first": first, "other": names.1, "second": second])
        }
        let differences = ComparisonViewModel.differences(sides.one.end, sides.other.end)
        guard !differences.isEmpty else {
            return say("comparison.sameOutcome", ["leader": one[1], "entries": one[2]])
        }
        return say(
            "comparison.similarOutcome",
            ["leader": one[1], "entries": one[2], "differences": list(differences)])
    }

    /// What a branch has come to: its invariants, its leader, and its committed entries.
    private func results(_ world: Simulation) -> [String] {
        let statuses = world.states
        let broken: String? =
            switch world.verdict {
            case .violated(let found), .overruled(let found): l10n.name(found.invariant)
            case .found(let finding, _): finding.name
            case .clear, .suspicious: nil
            }
        return [
            broken.map { say("comparison.violation", ["name": $0]) }
                ?? say("comparison.noViolation"),
            world.leader.map {
                say(
                    "comparison.leader",
                    ["node": $0, "term": statuses[$0.arrayIndex].term.map { "\($0)" } ?? "?"])
            } ?? say("comparison.noLeader"),
            say(
                "comparison.committed",
                count: statuses.reduce(world.lastCommitted.index) { max($0, $1.commit ?? 0) }),
        ]
    }

    /// The time, and what differs then.
    package func summary(_ sides: ComparisonViewModel) -> String {
        let (time, differences) = (l10n.time(sides.time), sides.differences)
        return differences.isEmpty
            ? say("comparison.sameAt", ["time": time])
            : say("comparison.differsAt", ["time": time, "differences": list(differences)])
    }

    /// `n2, n4: votedFor; n3: role, term`.
    private func list(_ differences: [BranchComparison.Difference]) -> String {
        let nodes = NodeSet(differences.map(\.node))
        func subjects(of node: NodeID) -> String {
            differences.filter { $0.node == node }.map { subject($0.subject) }.joined(
                separator: ", ")
        }
        return nodes.map(subjects).uniqued().map { text in
            "\(l10n.list(NodeSet(nodes.filter { subjects(of: $0) == text }))) (\(text))"
        }.joined(separator: ", ")
    }

    /// Each difference with both values.
    func details(_ sides: ComparisonViewModel) -> [String] {
        let lines = sides.differences.map {
            say(
                "comparison.detail",
                [
                    "node": $0.node, "subject": subject($0.subject), "one": sides.one.name,
                    "first": value($0.one), "other": sides.other.name, "second": value($0.other),
                ])
        }
        return lines.isEmpty ? [say("comparison.everyNodeIsIn")] : lines
    }

    /// The latest event of a side, or that the side has ended.
    package func latest(_ side: ComparisonViewModel.Side, at time: VirtualTime) -> String {
        let end = side.history.branch.tip.time
        guard time <= end else { return say("comparison.endedBefore", ["time": l10n.time(end)]) }
        return side.latest.map {
            "\(l10n.time($0.time)) \(EventNarrator(l10n).sentence($0.kind, at: $0.node))"
        } ?? ""
    }

    /// A role's name as it is used inside a sentence.
    private func longName(_ role: Role) -> String {
        switch role {
        case .follower: say("linear.follower")
        case .preCandidate: say("linear.preCandidate")
        case .candidate: say("linear.candidate")
        case .leader: say("linear.leader")
        }
    }

    /// Why there is no other branch to compare with.
    func whyNoComparison(than name: String?, in history: History) -> String {
        let names = history.branches.map(\.name)
        guard names.count > 1 || name != nil else { return say("linear.thereIsOneBranch") }
        guard let name else {
            return say("linear.chooseAnotherBranch", ["list": names.joined(separator: ", ")])
        }
        if let branch = history.branch(named: name) {
            return branch.id == history.current
                ? say("comparison.isThePresentBranch", ["name": name])
                : say("comparison.namedTwice", ["name": name])
        }
        return say("comparison.thereIsNoBranch", ["name": name])
            + (SpellingSuggester.nearest(to: name, among: names).map {
                say("comparison.didYouMean", ["value": $0])
            } ?? say("comparison.listsThem", ["key": l10n.key(.branchTree)]))
    }

    /// One node's value in a row of differences.
    func value(_ value: BranchComparison.Value) -> String {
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
                ? say("comparison.bytes", ["count": bytes.count])
                : String(decoding: bytes, as: UTF8.self)
        }
    }

    func subject(_ subject: BranchComparison.Subject) -> String {
        switch subject {
        case .role: say("comparison.role")
        case .term: say("comparison.term")
        case .vote: say("comparison.vote")
        case .commit: say("comparison.commit")
        case .applied: say("comparison.applied")
        case .last: say("comparison.lastEntry")
        case .logsPart(let index): say("comparison.logsPartBehind", ["index": index])
        case .value(let key): say("comparison.valueOf", ["key": key])
        }
    }
}
