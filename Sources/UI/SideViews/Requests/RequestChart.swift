import Localization
import Narrators
import RaftSim

/// Builds the chart of a request: its stages with their durations and details.
struct RequestChart: Localizing {
    let l10n: Localizer
    private let request: RequestViewModel
    @Shared private var world: Simulation

    init(_ record: RequestRecord, in world: Simulation, _ l10n: Localizer) {
        request = RequestViewModel(record, in: world, l10n)
        self.world = world
        self.l10n = l10n
    }

    private var record: RequestRecord { request.record }

    var chart: StageChart {
        let stages: [StageChart.Stage] = stages
        let isStopped: Bool = stages.contains { $0.progress == .blocked }
        let isUnusual: Bool =
            record.isOpen
            ? request.obstacle != nil || record.proposedAt == nil : record.answer == .connectionLost
        return StageChart(
            title: say("chart.request", "title" => request.title), subtitle: request.route,
            stages: stages, status: request.statusSentence, needsStatus: isStopped || isUnusual)
    }

    private var stages: [StageChart.Stage] {
        // After a stage whose end is unknown, so is the start of the next one.
        var start: VirtualTime? = record.sentAt
        var isAhead = false
        return RequestStages(of: record, in: world).all.map { stage in
            let (kind, node) = (stage.kind, stage.node)
            switch stage.state {
            case .done(let end):
                defer { start = end.map { max($0, start ?? $0) } }
                return StageChart.Stage(
                    kind: kind, node: node, progress: .passed, span: StageChart.span(start, end),
                    details: result(of: kind, at: node))
            case .skipped: return StageChart.Stage(kind: kind, node: node, progress: .skipped)
            case .failed:
                isAhead = true
                return StageChart.Stage(kind: kind, node: node, progress: .blocked)
            case .open where isAhead:
                return StageChart.Stage(kind: kind, node: node, progress: .ahead)
            case .open(let isBlocked):
                isAhead = true
                return StageChart.Stage(
                    kind: kind, node: node, progress: isBlocked ? .blocked : .here,
                    span: StageChart.span(start, world.now),
                    details: kind == .commit && !isBlocked ? count(at: node) : [])
            }
        }
    }

    /// Whose copies a leader has counted so far. It counts only for entries of its own term.
    private func count(at leader: NodeID) -> [String] {
        guard let entry = request.entry?.position, world.leadership(of: leader)?.term == entry.term,
            let nodes = world.acknowledgers(of: entry.index, at: leader),
            case let missing = world.quorum(of: leader).missing(from: nodes), missing > 0
        else { return [] }
        return forms("chart.counted", "nodes" => l10n.list(nodes), "missing" => missing)
    }

    private func result(of kind: StageKind, at node: NodeID) -> [String] {
        switch kind {
        case .propose:
            return request.entry.map { forms("chart.appended", "index" => $0.position.index) } ?? []
        case .persist: return forms("chart.persisted")
        case .replicate:
            let others: NodeSet = request.holders.subtracting([node])
            return others.isEmpty || request.hasResult
                ? forms("request.detail.sent")
                : forms("request.detail.copied", "others" => l10n.list(others))
        case .apply:
            if let earlier = request.earlier {
                return forms("request.detail.repeated", "place" => earlier)
            }
            // Another node may have skipped it as a duplicate, or have it from a snapshot.
            guard request.entry?.appliedAt != nil else { return [] }
            return forms(request.isDurable ? "request.detail.applied" : "request.detail.inMemory")
        case .reply: return [request.outcome]
        default: return []
        }
    }
}
