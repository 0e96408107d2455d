import Debugger
import Localization
import Narrators
import RaftSim

/// Says in plain sentences how the outcomes of two branches differ.
package struct OutcomeFormatter: Localizing {
    private let sides: ComparisonViewModel
    package let l10n: Localizer
    private var claims: ComparisonClaims { sides.claims }

    package init(_ sides: ComparisonViewModel, _ l10n: Localizer) {
        (self.sides, self.l10n) = (sides, l10n)
    }

    /// Two sentences, the first about the changed branch.
    package var sentences: [String] {
        let (changed, original) = subjects
        guard claims.aspects.allSatisfy({ $0 == .nodes }) else {
            return [(changed, 0), (original, 1)].map {
                say("comparison.sentence", "subject" => $0, "result" => result(of: $1))
            }
        }
        guard let difference else {
            return [
                say("comparison.same", "subject" => changed, "result" => result(of: 0)), timing,
            ]
        }
        return [
            say("comparison.similar", "subject" => changed, "result" => result(of: 0)), difference,
        ]
    }

    /// What limits those sentences: a run that has not settled, and differences that may be chance.
    package var caveats: [String] {
        let open = sides.runs.filter { !$0.isSettled }
        let names = l10n.series(open.map { $0.name })
        var lines: [String] = []
        if !open.isEmpty, open.allSatisfy({ $0.end.pace == .manual }) {
            lines.append(say("pace.unsettled", count: open.count, "names" => names))
        } else if !open.isEmpty, open.allSatisfy({ $0.end.awaitsManualTimeout }) {
            lines.append(say("manual.unsettled", count: open.count, "names" => names))
        } else if let run = open.first {
            let isTen =
                run.end.access != nil && open.allSatisfy { $0.end.now >= $0.tip + $0.patience }
            let (count, time) = (open.count, l10n.time(run.end.now))
            let waited =
                isTen
                ? say("comparison.unsettled", count: count, "names" => names)
                : say("comparison.unsettledAt", count: count, "names" => names, "time" => time)
            lines.append(
                run.canGoOn ? waited : say("comparison.endsEarly", count: count, "names" => names))
        }
        guard let chance = claims.chance else { return lines + [say("comparison.chanceUnchecked")] }
        guard chance != claims.aspects || chance.contains(.violation) else {
            return lines + (chance.isEmpty ? [] : [say("comparison.chance")])
        }
        return lines
            + chance.map {
                switch $0 {
                case .violation: say("comparison.chanceViolation")
                case .writes: say("comparison.chanceWrite", "write" => name(claims.writes[0]))
                case .leader, .elections, .nodes: say("comparison.chanceLeader")
                }
            }
    }

    /// What a run's timeline marks: the changed action, and its first decision that differs.
    package func marks(of side: Int) -> [(time: VirtualTime, text: String, isAction: Bool)] {
        var marks: [(time: VirtualTime, text: String, isAction: Bool)] = []
        if let (time, actions) = sides.change {
            let lines = actions.map { $0.map { name(l10n.quoted($0.resolved)) } }
            marks.append(
                (
                    time,
                    lines[side] ?? say("whatIf.without", "old" => andMore(lines[1 - side] ?? "")),
                    true
                ))
        }
        if let (decision, found) = claims.departures[side] {
            marks.append((found.event.time, clause(decision), false))
        }
        return marks
    }

    private var subjects: (changed: String, original: String) {
        guard let edit = sides.edit else {
            return (
                say("comparison.on", "name" => sides.one.name),
                say("comparison.on", "name" => sides.other.name)
            )
        }
        var old = edit.old.map(noun) ?? ""
        if edit.count > 1 {
            old =
                edit.old?.isPropose == true
                ? say("comparison.proposals", "count" => edit.count) : andMore(old)
        }
        let new = edit.new.map(noun) ?? ""
        let changed: String =
            switch (edit.old, edit.new) {
            case _ where edit.shift?.direction == .earlier: say("whatIf.withEarlier", "old" => old)
            case _ where edit.shift?.direction == .later: say("whatIf.withLater", "old" => old)
            case (_, nil): say("whatIf.without", "old" => old)
            case (nil, _): say("whatIf.with", "new" => new)
            default: say("whatIf.with", "new" => say("whatIf.instead", "new" => new, "old" => old))
            }
        return (changed.capitalizedFirst, say("comparison.original"))
    }

    private func noun(_ command: ParsedLine) -> String {
        switch command.script {
        case .isolate(.node(let node)): say("comparison.isolation", "node" => node)
        case .crash(.node(let node), nil, false), .crash(.node(let node), 0, false):
            say("comparison.crash", "node" => node)
        case .partition where sides.edit?.new == nil: say("comparison.partition")
        default: "\"\(name(l10n.quoted(command)))\""
        }
    }

    private func name(_ text: String) -> String { text.count > 40 ? text.prefix(37) + "..." : text }

    /// Adds how many more actions the edit has removed, if any.
    private func andMore(_ first: String) -> String {
        let more = (sides.edit?.count ?? 1) - 1
        return more > 0 ? say("comparison.andMore", "first" => first, "more" => more) : first
    }

    // MARK: One run

    private func result(of side: Int) -> String {
        let (own, other) = side == 0 ? (claims.one, claims.other) : (claims.other, claims.one)
        let run = sides.runs[side]
        if let name = own.violation, run.end.verdict.isStopped {
            return say("comparison.stops", "name" => name)
        }
        var clauses: [String] = []
        if claims.aspects.contains(.violation) {
            clauses.append(
                own.violation.map { say("comparison.violated", "name" => $0) }
                    ?? say("comparison.safe"))
        }
        clauses += writes(of: run, own)
        if !claims.votes.isEmpty { clauses.append(clause(claims.votes[side])) }
        let term = own.leader.flatMap { run.end.state(of: $0).term } ?? 0
        let last = own.leader.map { RunSummary.Decision.wins($0, term) }
        // An earlier election matters if a vote decided it, or if the last ones are the same.
        var earlier = own.wins.first { own.leader == other.leader && !other.wins.contains($0) }
        if case .votes(_, let node, let term, true)? = claims.votes.dropFirst(side).first?.decision
        {
            earlier = .wins(node, term)
        }
        if let earlier, earlier != last { clauses.append(clause(earlier)) }
        var leader = say("comparison.leaderless")
        if let last, let node = own.leader {
            leader =
                own.wins.contains(last) ? clause(last) : say("comparison.stays", "node" => node)
            if !own.hasMajority { leader = say("comparison.noMajority", "clause" => leader) }
        }
        guard !clauses.isEmpty else { return leader }
        return say(
            "comparison.clauses", "first" => clauses.joined(separator: ", "), "last" => leader)
    }

    /// The differing writes, grouped by their fate in this run.
    private func writes(of run: ComparedRun, _ outcome: ComparisonClaims.Outcome) -> [String] {
        claims.writes.map(outcome.fate).uniqued().map { fate in
            let all = claims.writes.filter { outcome.fate(of: $0) == fate }
            let names =
                all.count > 3
                ? [name(all[0]), say("comparison.otherWrites", "count" => all.count - 1)]
                : all.map(name)
            let holders = Set(
                run.summary.writes.filter { $0.name == all[0] }.flatMap { $0.arrivals.keys })
            let (writes, nodes) = (l10n.series(names), run.end.nodes.count)
            let committed = say("comparison.isCommitted", count: all.count, "writes" => writes)
            return switch fate {
            case .committed(1): committed
            case .committed(let times):
                say("comparison.times", "clause" => committed, "times" => times)
            case .lost, .uncommitted:
                say(
                    fate == .lost ? "comparison.isLost" : "comparison.isUncommitted",
                    count: all.count,
                    "writes" => writes, "holders" => holders.count, "nodes" => nodes)
            case .absent: say("comparison.isAbsent", count: all.count, "writes" => writes)
            }
        }
    }

    /// A vote, with the reason for a refusal.
    private func clause(_ made: RunSummary.Made) -> String {
        guard let answer = made.found.event.voteAnswer, let reason = answer.refusal else {
            return clause(made.decision)
        }
        let voter = made.found.event.node
        let candidate = answer.candidate
        let choice = answer.rival == voter ? say("breach.itself") : l10n.name(answer.rival)
        return switch reason {
        case .logBehind: say("comparison.refusesLog", "voter" => voter, "node" => candidate)
        case .alreadyVoted:
            say("comparison.refusesVoted", "voter" => voter, "node" => candidate, "vote" => choice)
        case .staleTerm, .knowsLeader: clause(made.decision)
        }
    }

    private func clause(_ decision: RunSummary.Decision) -> String {
        switch decision {
        case .campaigns(let node, let term): Deed.campaign(term).clause(by: node, l10n)
        case .votes(let voter, let node, let term, isGranted: true):
            Deed.vote(for: node, term).clause(by: voter, l10n)
        case .votes(let voter, let node, _, isGranted: false):
            say("comparison.refuses", "voter" => voter, "node" => node)
        case .wins(let node, let term): say("comparison.wins", "node" => node, "term" => term)
        case .commits(let write): say("comparison.isCommitted", count: 1, "writes" => name(write))
        case .loses(let write): say("comparison.loses", "write" => name(write))
        case .stepsDown(let node, _): Deed.stepDown.clause(by: node, l10n)
        case .violates: say("comparison.violates")
        }
    }

    // MARK: Runs that end alike

    /// The main difference between the nodes at the outcome.
    private var difference: String? {
        if let run = sides.runs.first(where: { run in
            sides.runs.contains { $0.end.nodes.count < run.end.nodes.count }
        }) {
            return say(
                "comparison.onlyHas", "name" => run.name, "node" => NodeID(run.end.nodes.count))
        }
        let receivers: [NodeSet] = sides.runs.map { $0.summary.snapshotReceivers }
        for side in [0, 1] {
            guard let node = receivers[side].first(where: { !receivers[1 - side].contains($0) })
            else { continue }
            return say("comparison.butSnapshot", "node" => node, "name" => sides.runs[side].name)
        }
        let all = ComparisonViewModel.differences(sides.one.end, sides.other.end)
        let value = all.first {
            if case .value = $0.subject { $0.node == claims.one.leader } else { false }
        }
        guard let found = value ?? all.first(where: { $0.subject != .vote }) else {
            return compaction
        }
        let format = ComparisonFormatter(l10n)
        let (first, second) = (format.value(found.one), format.value(found.other))
        return switch found.subject {
        case .role:
            say("comparison.butRole", "node" => found.node, "first" => first, "second" => second)
        case .last, .logsPart: say("comparison.butLog", "node" => found.node)
        default:
            say(
                "comparison.butValue",
                "node" => found.node, "subject" => format.subject(found.subject), "first" => first,
                "second" => second)
        }
    }

    private var compaction: String? {
        ComparisonViewModel.compactions(sides.one.end, sides.other.end).first.map {
            say(
                "comparison.butCompacted",
                "node" => $0.node, "first" => $0.one + 1, "second" => $0.other + 1)
        }
    }

    /// The write whose arrival at a node has moved the most.
    private var timing: String {
        var (largest, sentence) = (
            sides.one.end.options.tick.microseconds, say("comparison.sameNodes")
        )
        for (new, old) in zip(sides.one.summary.writes, sides.other.summary.writes)
        where new.name == old.name {
            for (node, time) in new.arrivals.sorted(by: { $0.key < $1.key }) {
                let gain = (old.arrivals[node] ?? time).microseconds - time.microseconds
                guard abs(gain) > largest else { continue }
                largest = abs(gain)
                sentence = say(
                    gain > 0 ? "comparison.sooner" : "comparison.later",
                    "node" => node, "write" => name(new.name), "span" => largest / 1_000)
            }
        }
        return sentence
    }
}
