import Localization
import Narrators
import RaftSim
import RaftTrials

/// Says whether entries are safe, open or doomed.
package struct VerdictFormatter: Localizing {
    package let l10n: Localizer
    /// The nodes that `W` says can't be the next leader.
    private let outsiders: NodeSet

    package init(_ l10n: Localizer, in world: Simulation) {
        self.l10n = l10n
        let losers: [ElectionChance] = (ElectionOutlook(world)?.chances ?? []).filter {
            if case .canWin = $0.outcome { false } else { true }
        }
        outsiders = NodeSet(losers.map { $0.node })
    }

    /// The safe entries, and then each run of the others.
    package func lines(_ outlook: EntryOutlook) -> [String] {
        let safe: LogIndex = outlook.lastSafeIndex
        let first: [String] = safe > 0 ? [sentence(.safe, on: 1...safe, term: 0)] : []
        let others: [EntryOutlook.Run] = outlook.runs.filter { $0.verdict != .safe }
        return first + others.map { sentence($0.verdict, on: $0.indexes, term: $0.term) }
    }

    package func sentence(_ verdict: EntryVerdict, on indexes: ClosedRange<LogIndex>, term: Term)
        -> String
    {
        let count: Int = indexes.count
        let entries: String = l10n.capitalized(l10n.entries(indexes))
        return switch verdict {
        case .safe: l10n.say("verdicts.safe", count: count, "entries" => entries)
        case .open(let rival):
            l10n.say(
                outsiders.contains(rival) ? "verdicts.openLater" : "verdicts.open", count: count,
                "entries" => entries, "term" => term, "node" => rival)
        case .doomed:
            l10n.say("verdicts.doomed", count: count, "entries" => entries, "term" => term)
        }
    }

    package func offer(toLose entry: Position) -> String {
        say("verdicts.offer", "index" => entry.index, "term" => entry.term)
    }

    /// The caption after one term of a loss.
    func caption(of led: LedTerm, overwriting overwritten: NodeSet) -> String {
        let voters: String = l10n.series(led.voters)
        guard !overwritten.isEmpty else {
            return say(
                "verdicts.wins", "node" => led.leader, "term" => led.term, "voters" => voters)
        }
        return l10n.say(
            "verdicts.overwrites", count: overwritten.count,
            "node" => led.leader, "term" => led.term, "voters" => voters,
            "nodes" => l10n.series(overwritten))
    }
}
