import Localization
import Narrators
import RaftSim

/// Builds the chart of a log compaction at the node that began it.
struct CompactionChart: Localizing {
    let compaction: Compaction
    @Shared var world: Simulation
    let l10n: Localizer

    private typealias Step = (kind: StageKind, end: VirtualTime?, result: [String])

    var chart: StageChart {
        var start: VirtualTime? = compaction.startedAt
        let stages: [StageChart.Stage] = steps.map { step in
            defer { start = step.end }
            return stage(step, from: start)
        }
        return StageChart(
            title: say("chart.compaction", "index" => compaction.index),
            subtitle: StageFormatter(l10n).reason(compaction.cause) ?? "", stages: stages)
    }

    private var steps: [Step] {
        var steps: [Step] = []
        if let entry = compaction.entry {
            steps.append(
                (
                    .proposeCompaction, compaction.startedAt,
                    forms("chart.appended", "index" => entry.index)
                ))
            steps.append((.commit, compaction.committedAt, forms("chart.likeAnyEntry")))
        }
        steps.append(
            (
                .truncate, compaction.truncatedAt,
                forms("chart.truncated", "index" => compaction.index)
            ))
        // A deletion may have to wait for the sync of another write, and a crash can lose it.
        let deletedAt: VirtualTime? = awaitsDeletion ? nil : compaction.deletedAt
        steps.append((.delete, deletedAt, forms("chart.deleted", "index" => compaction.index)))
        return steps
    }

    private var awaitsDeletion: Bool {
        world.undeletedEntries(at: compaction.node)?.contains(compaction.index) == true
    }

    /// Whether the node has stopped following it: the command is lost, or a snapshot got ahead.
    private var isAbandoned: Bool {
        if let entry = compaction.entry, world.fate(of: entry).isSuperseded { return true }
        let base: LogIndex = world.state(of: compaction.node).log?.base.index ?? 0
        return base >= compaction.index && (compaction.truncatedAt == nil || !awaitsDeletion)
    }

    private func stage(_ step: Step, from start: VirtualTime?) -> StageChart.Stage {
        let node: NodeID = compaction.node
        if let end = step.end {
            // A later leader may have committed the command.
            let committer: NodeID? =
                step.kind == .commit ? compaction.entry.flatMap(world.committer) : nil
            return StageChart.Stage(
                kind: step.kind, node: committer ?? node, progress: .passed,
                span: StageChart.span(start, end),
                details: step.result)
        }
        guard start != nil, !isAbandoned else {
            return StageChart.Stage(
                kind: step.kind, node: node, progress: isAbandoned ? .skipped : .ahead)
        }
        let isUp: Bool = world.state(of: node).isUp
        return StageChart.Stage(
            kind: step.kind, node: node, progress: isUp ? .here : .blocked,
            span: StageChart.span(start, world.now),
            details: isUp ? [] : forms("snapshot.reason.down", "node" => node))
    }
}
