import Localization
import Narrators
import RaftSim
import TerminalUI

/// The Snapshots pane: a chart for each snapshot, and one for the latest compaction.
struct SnapshotsView: View {
    let context: SideContext

    /// A title, the current stage, and the one before it or the reason for a stall.
    private static let minChartRows = 3

    /// What is under way comes first, and then the newest result, because a small pane has room
    /// for only one chart.
    var charts: [StageChart] {
        let world: Simulation = context.world
        let data = DataFormatter(l10n, naming: world.tellingKeys)
        let attempts: [SnapshotProgress] = world.snapshotAttempts.sorted {
            let (one, other) = ($0.attempt, $1.attempt)
            guard one.isOver == other.isOver else { return other.isOver }
            return one.isOver ? one.lastEvent > other.lastEvent : one.receiver < other.receiver
        }
        let snapshots: [StageChart] = attempts.map {
            SnapshotChart(progress: $0, now: world.now, data: data, l10n: l10n).chart
        }
        guard let compaction = world.latestCompaction else { return snapshots }
        let chart: StageChart = CompactionChart(compaction: compaction, world: world, l10n: l10n)
            .chart
        let isNewest: Bool = attempts.allSatisfy {
            ($0.attempt.times.loaded ?? $0.attempt.times.failed ?? world.now) < compaction.startedAt
        }
        return isNewest ? [chart] + snapshots : snapshots + [chart]
    }

    /// The background tasks that wait at the nodes of an attached store.
    private var tasks: [String] {
        let texts: [String: String] = [
            "generate": say("snapshots.toGenerate"), "apply": say("snapshots.toApply"),
            "clear": say("snapshots.toClear"), "gc": say("snapshots.toCollect"),
        ]
        return zip(context.world.states, context.world.attachedStore?.nodes ?? []).flatMap {
            state, node in
            state.isUp ? node.tasks.map { "\(l10n.name(state.id)) \(texts[$0] ?? $0)" } : []
        }
    }

    /// It scrolls by whole charts.
    func lastOffset(in rect: Rect) -> Int { max(0, charts.count - 1) }

    func render(in rect: Rect, on buffer: inout ScreenBuffer) {
        let (charts, tasks) = (charts, tasks)
        guard !charts.isEmpty || !tasks.isEmpty else {
            let hint: String = say("chart.noSnapshot", "key" => l10n.key(.proposeTen))
            return ParagraphView(hint, .textDim).render(in: rect, on: &buffer)
        }
        // A page is about the current stage of the newest chart.
        let isPage: Bool = context.page?.fields.contains(.snapshots) == true && !context.isZoomed
        let shown = charts.dropFirst(min(context.offset, max(0, charts.count - 1)))
            .prefix(isPage || !context.chrome.hasRemarks && !context.isZoomed ? 1 : charts.count)
        // The charts that are under way share the rows.
        let share: Int = max(
            Self.minChartRows, rect.height / max(1, shown.count { $0.isUnderWay }))
        var rest: Rect = rect
        for chart in shown where rest.height >= min(rect.height, Self.minChartRows) {
            let view = StageChartView(chart: chart, l10n: l10n, marksCurrentStage: isPage)
            // The blank row after a chart can take the end of a long status.
            let rows: Int = min(share, view.height + 1)
            view.render(in: rest.prefix(rows: rows), on: &buffer)
            rest = rest.dropFirst(rows: rows)
        }
        buffer.write(tasks.map { StyledLine(" \($0)", .textDim) }, in: rest)
    }

}

extension SnapshotsView: SidePane {

    var note: String {
        context.l10n.say(
            "screen.underWay", count: context.world.snapshotAttempts.count { !$0.attempt.isOver })
    }

    var spoken: [String] {
        let isIdle: Bool = context.world.snapshotAttempts.allSatisfy { $0.attempt.isOver }
        let idle: String = LinearFormatter(context.l10n).line(
            .now, context.l10n.say("linear.noSnapshotIsUnder"))
        return (isIdle ? [idle] : []) + charts.flatMap { $0.spoken(context.l10n) } + tasks
    }
}
