import Localization
import Narrators
import RaftSim

/// Builds the chart of a snapshot attempt.
struct SnapshotChart: Localizing {
    let progress: SnapshotProgress
    let now: VirtualTime
    let data: DataFormatter
    let l10n: Localizer

    private var attempt: SnapshotAttempt { progress.attempt }

    var chart: StageChart {
        let format = SnapshotFormatter(progress, l10n)
        let obstacle: String? = format.obstacle
        return StageChart(
            title: say(
                "chart.snapshot",
                "name" => format.name.capitalizedFirst, "sender" => attempt.sender,
                "receiver" => attempt.receiver),
            subtitle: attempt.neededIndex.map { say("chart.wasCompacted", "index" => $0) } ?? "",
            stages: stages(format), status: obstacle ?? format.restart, needsStatus: obstacle != nil
        )
    }

    private func stages(_ format: SnapshotFormatter) -> [StageChart.Stage] {
        let times: SnapshotAttempt.Times = attempt.times
        let contents: [String] = attempt.data.map(data.forms) ?? []
        // A sender that has gone back to an earlier chunk is no longer done.
        let sent: Int = progress.sentChunks
        let isAllSent: Bool =
            times.lastSent != nil && sent == progress.chunks.count || attempt.stage >= .received
        var generate = stage(
            .generate, from: .wanted, isDone: attempt.stage >= .generated, times.generationStarted,
            times.generated)
        generate.details = contents.map { say("chart.copied", "data" => $0) }
        var send = stage(
            .send, from: .generated, isDone: isAllSent, times.firstSent, times.lastSent)
        send.details =
            attempt.chunkCount.map {
                forms("chart.sentChunks", count: $0, "sent" => sent)
            } ?? []
        if send.progress == .here, !attempt.isSent { send.details = forms("chart.notStarted") }
        let arrival: VirtualTime? =
            attempt.chunkCount == nil ? times.firstSent : times.firstReceived
        var receive = stage(
            .receive, from: .sending, isDone: attempt.stage >= .received, arrival, times.received)
        // The chunks of a snapshot that wasn't needed may have come from another sender.
        let isCutShort = attempt.failure == .refused(.notNewer) && attempt.stage < .received
        if !isCutShort { receive.details = format.chunkCounts }
        return [generate, send, receive] + stagesOnDisk(contents)
    }

    /// Installing and loading, in the receiver's order.
    private func stagesOnDisk(_ contents: [String]) -> [StageChart.Stage] {
        let times: SnapshotAttempt.Times = attempt.times
        let loadsFirst: Bool = attempt.loadsFirst
        var install = stage(
            .install, from: loadsFirst ? .halfInstalled : .received,
            isDone: attempt.stage >= .installed, loadsFirst ? times.loaded : times.received,
            times.installed)
        if attempt.hasReplacedLog, install.progress != .ahead {
            install.details = forms("snapshot.label.inPlaceOfLog")
        }
        var load = stage(
            .load, from: loadsFirst ? .received : .installed, isDone: attempt.hasReplacedData,
            loadsFirst ? times.received : times.installed, times.loaded)
        if attempt.hasReplacedData {
            load.details = contents.map { say("chart.loaded", "data" => $0) }
        }
        var stages: [StageChart.Stage] = loadsFirst ? [load, install] : [install, load]
        if attempt.failure?.isIgnored == true {
            stages[0].details = forms("snapshot.label.ignored")
        }
        return stages
    }

    /// - Parameter first: the attempt's stage from which this one is under way.
    private func stage(
        _ kind: StageKind, from first: SnapshotAttempt.Stage, isDone: Bool, _ start: VirtualTime?,
        _ end: VirtualTime?
    ) -> StageChart.Stage {
        let node: NodeID = [.generate, .send].contains(kind) ? attempt.sender : attempt.receiver
        if isDone {
            return StageChart.Stage(
                kind: kind, node: node, progress: .passed, span: StageChart.span(start, end))
        }
        guard attempt.stage >= first else {
            return StageChart.Stage(
                kind: kind, node: node, progress: attempt.isOver ? .skipped : .ahead)
        }
        return StageChart.Stage(
            kind: kind, node: node, progress: progress.isInterrupted ? .blocked : .here,
            span: StageChart.span(start, attempt.times.failed ?? now))
    }
}
