import Narrators
import RaftSim

/// Builds the chart of a request at the node that it was sent to.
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
        let isUnusual: Bool =
            record.isOpen ? request.obstacle != nil || record.proposedAt == nil : !hasReply
        return StageChart(
            title: say("chart.request", ["title": request.title]), subtitle: request.route,
            stages: stages,
            status: request.statusSentence, needsStatus: isUnusual)
    }

    private var hasReply: Bool { record.answer != nil && record.answer != .connectionLost }

    private var stages: [StageChart.Stage] {
        let ends: [(kind: StageKind, time: VirtualTime?)] = [
            (.propose, record.proposedAt), (.persist, record.persistedAt),
            (.replicate, record.entrySentAt),
            (.commit, record.committedAt), (.apply, record.appliedAt),
            (.reply, hasReply ? record.answeredAt : nil),
        ]
        // A leader that is the only voter commits without sending the entry.
        let passedOver: [StageKind] = record.committedAt == nil ? [] : [.persist, .replicate]
        let next: StageKind? = ends.first { $0.time == nil && !passedOver.contains($0.kind) }?.kind
        var start: VirtualTime = record.sentAt
        return ends.map { kind, end in
            if let end {
                defer { start = max(start, end) }
                return StageChart.Stage(
                    kind: kind, node: record.node, progress: .passed,
                    span: StageChart.span(start, end), details: result(of: kind))
            }
            guard record.isOpen, !passedOver.contains(kind) else {
                return StageChart.Stage(kind: kind, node: record.node, progress: .skipped)
            }
            guard kind == next else {
                return StageChart.Stage(kind: kind, node: record.node, progress: .ahead)
            }
            return StageChart.Stage(
                kind: kind, node: record.node, progress: request.obstacle == nil ? .here : .blocked,
                span: StageChart.span(start, world.now), details: kind == .commit ? count : [])
        }
    }

    /// Whose copies the leader has counted so far.
    private var count: [String] {
        guard request.obstacle == nil, let entry = record.position,
            let nodes = world.acknowledgers(of: entry.index, at: record.node),
            case let missing = request.quorum.missing(from: nodes), missing > 0
        else { return [] }
        return forms("chart.counted", ["nodes": l10n.list(nodes), "missing": missing])
    }

    private func result(of kind: StageKind) -> [String] {
        switch kind {
        case .propose:
            return record.position.map { forms("chart.appended", ["index": $0.index]) } ?? []
        case .persist: return forms("chart.persisted")
        case .replicate:
            let others: NodeSet = request.holders.subtracting([record.node])
            return others.isEmpty || !record.isOpen
                ? forms("request.detail.sent")
                : forms("request.detail.copied", ["others": l10n.list(others)])
        case .apply:
            if let earlier = request.earlier {
                return forms("request.detail.repeated", ["place": earlier])
            }
            return forms(request.isDurable ? "request.detail.applied" : "request.detail.inMemory")
        case .reply: return [request.outcome]
        default: return []
        }
    }
}
