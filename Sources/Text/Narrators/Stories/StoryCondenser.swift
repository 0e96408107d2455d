import Localization
import RaftSim

/// Shortens a story. An uninterrupted election, request or commit becomes one sentence, and events
/// without consequences are left out.
struct StoryCondenser: Localizing {
    private var parts: [StoryMoment.Part]
    /// The parts about entries being replicated, including those that are left out.
    private let copies: [StoryMoment.Part]
    private let context: StoryContext
    let l10n: Localizer

    /// A wait of at least this length is mentioned to the reader.
    private static let longWait = Duration.milliseconds(100)

    static func condensed(_ parts: [StoryMoment.Part], _ context: StoryContext, in l10n: Localizer)
        -> [StoryMoment.Part]
    {
        var condenser = StoryCondenser(
            parts: parts.filter { !$0.isAside },
            copies: parts.filter { if case .copy = $0.claim { true } else { false } },
            context: context, l10n: l10n)
        for index in condenser.parts.indices { condenser.prune(at: index) }
        for index in condenser.parts.indices where !condenser.parts[index].isAside {
            condenser.merge(at: index)
        }
        return condenser.parts
    }

    private func narrated(before index: Int) -> Int? { parts[..<index].lastIndex { !$0.isAside } }

    private mutating func prune(at index: Int) {
        let part = parts[index]
        if index > 0, parts[index - 1].text == part.text, part.claim == .other,
            part.nodes.count == 1, parts[index - 1].time < part.time
        {
            parts[index].text = say("tale.again", "node" => l10n.series(part.nodes))
        }
        let hasWaited = index > 0 && part.time - parts[index - 1].time >= StoryCondenser.longWait
        if part.isRemark, hasWaited, parts[index].text == part.text {
            parts[index].text = say("tale.wait") + " " + part.text
        }
        switch part.claim {
        case .refusal(let candidate, let term):
            // A denied vote matters only if it leaves the cluster leaderless or lets a rival win.
            parts[index].isAside = parts.indices.contains { other in
                guard case .win(let won, _) = parts[other].claim else { return false }
                return won > term
                    || won == term && (other < index || parts[other].nodes == [candidate])
            }
        case .heldBack, .staleLeader:
            parts[index].isAside = parts[..<index].contains { $0.text == part.text }
        case .loss:
            guard let last = parts[..<index].last, last.claim == .loss else { return }
            parts[index].isAside = last.nodes == part.nodes && last.time == part.time
        case .rejection(let leader, let entry):
            parts[index].isAside = parts[..<index].contains { other in
                guard case .removal(let from, _) = other.claim else {
                    return other.claim == part.claim && other.time < part.time
                }
                return other.nodes.contains(leader) && from.term == entry.term
            }
        case .request(let command, let entry):
            let order = parts[..<index].firstIndex { !$0.isAside && $0.claim == .order(command) }
            if let order { parts[order].isAside = true }
            guard order == nil, requests(before: index).values.contains(command) else { return }
            parts[index].text = say(
                "tale.retry",
                "node" => l10n.series(part.nodes), "command" => command,
                "entry" => StoryPhrases(l10n).entry(entry, context))
            parts[index].claim = .other
        case .backlog:
            let next = parts[(index + 1)...].prefix { $0.time == part.time }
            parts[index].isAside = !next.contains { other in
                if case .deposed = other.claim { other.nodes == part.nodes } else { false }
            }
        case .removal(let from, let through):
            let lost = requests(before: index).filter {
                $0.key.term == from.term && (from.index...through).contains($0.key.index)
            }
            guard !lost.isEmpty else { return }
            parts[index].text +=
                " "
                + say(
                    "tale.goneWithIt", count: lost.count,
                    "commands" => l10n.series(lost.values.sorted()))
        default: break
        }
    }

    private func requests(before index: Int) -> [Position: String] {
        parts[..<index].reduce(into: [:]) { found, part in
            if case .request(let command, let entry) = part.claim { found[entry] = command }
        }
    }

    /// Merges the preceding sentences into this one if they are about the same thing.
    private mutating func merge(at offset: Int) {
        switch parts[offset].claim {
        case .win(let term, let voters): merge(win: term, by: voters, at: offset)
        case .opening(let entry):
            let isFirst = !parts[..<offset].contains {
                if case .opening = $0.claim { true } else { false }
            }
            parts[offset].text = say(
                isFirst ? "tale.opensFirst" : "tale.opens",
                "node" => l10n.series(parts[offset].nodes), "entry" => entry)
        case .request(let command, let entry):
            guard let last = narrated(before: offset), parts[last].nodes == parts[offset].nodes,
                case .request(let earlier, let first) = parts[last].claim,
                first == Position(index: entry.index - 1, term: entry.term),
                context.contested.isDisjoint(with: [first.index, entry.index])
            else { return }
            parts[last].isAside = true
            parts[offset].claim = .other
            let commands =
                earlier == command
                ? say("tale.twice", "command" => command) : l10n.series([earlier, command])
            parts[offset].text = say(
                "tale.twoRequests",
                "node" => l10n.series(parts[offset].nodes), "commands" => commands,
                "entries" => StoryPhrases(l10n).entries(first.index, entry.index))
        case .commit(let from, let to, let holders):
            merge(commitFrom: from, to: to, holders, at: offset)
        default: break
        }
    }

    private func runsLater(_ nodes: NodeSet, than index: Int) -> Bool {
        parts[index...].contains {
            if case .campaign = $0.claim { $0.nodes == nodes } else { false }
        }
    }

    private mutating func merge(win term: Term, by voters: NodeSet, at index: Int) {
        if let last = narrated(before: index), parts[last].claim == .deposed(by: term),
            !runsLater(parts[last].nodes, than: index)
        {
            parts[last].isAside = true
            if let wait = narrated(before: last), parts[wait].claim == .backlog {
                parts[wait].isAside = true
            }
        }
        var election = say("tale.wins", "node" => subject(at: index, in: term), "term" => term)
        if let last = narrated(before: index), parts[last].claim == .campaign(term),
            parts[last].nodes == parts[index].nodes
        {
            parts[last].isAside = true
            election = say(
                "tale.runsAndWins", "node" => l10n.series(parts[index].nodes), "term" => term)
        }
        parts[index].text =
            term == 1 || voters.isEmpty || context.isAboutVotes
            ? say("tale.deed.plain", "text" => election)
            : say(
                "tale.withVotes", count: voters.count,
                "election" => election, "voters" => l10n.series(voters))
    }

    private mutating func merge(
        commitFrom from: LogIndex, to: Position, _ holders: NodeSet, at index: Int
    ) {
        var from = from
        let counted = holders.subtracting(parts[index].nodes)
        let others = copies.filter {
            $0.claim == .copy(through: to) && $0.step <= parts[index].step
        }
        .reduce(counted) { $0.union($1.nodes.subtracting(losers(of: to, before: index))) }
        while let last = narrated(before: index) {
            if case .copy(let through) = parts[last].claim, through.index <= to.index,
                parts[last].nodes.allSatisfy(others.contains)
            {
            } else if case .commit(let first, _, _) = parts[last].claim,
                parts[last].nodes == parts[index].nodes, !context.contested.contains(first)
            {
                from = first
            } else {
                break
            }
            parts[last].isAside = true
        }
        parts[index].claim = .commit(from: from, to: to, holders: holders)
        let node = subject(at: index, in: to.term)
        let entries = StoryPhrases(l10n).entries(from, to: to, context)
        let isCopied = parts[..<index].contains {
            !$0.isAside && $0.claim == .copy(through: to)
                && $0.nodes.contains(where: counted.contains)
        }
        guard !counted.isEmpty else {
            parts[index].text = say("tale.commitsAlone", "node" => node, "entries" => entries)
            return
        }
        let isConfirmed = isCopied || isBehind(at: index, in: to.term)
        let named = isConfirmed ? counted : others
        parts[index].claim = .commit(from: from, to: to, holders: holders.union(named))
        let who = l10n.series(named)
        parts[index].text = say(
            isBehind(at: index, in: to.term)
                ? "tale.commitsLate" : isCopied ? "tale.commitsConfirmed" : "tale.copiesAndCommits",
            count: to.index - from + 1, "node" => node, "entries" => entries, "others" => who)
    }

    /// The nodes that have lost an entry at this one's index in a crash.
    private func losers(of entry: Position, before index: Int) -> NodeSet {
        parts[..<index].reduce([]) { nodes, part in
            guard case .crash(let loss) = part.claim else { return nodes }
            return loss.entries?.contains(entry.index) == true ? nodes.union(part.nodes) : nodes
        }
    }

    /// The sentence's node, with a note on why it still acts in a term that others have left.
    private func subject(at index: Int, in term: Term) -> String {
        let node = l10n.series(parts[index].nodes)
        return isBehind(at: index, in: term) ? say("tale.unaware", "node" => node) : node
    }

    private func isBehind(at index: Int, in term: Term) -> Bool {
        parts[..<index].contains { part in
            if case .campaign(let other) = part.claim { other > term } else { false }
        }
    }
}
