import Narrators
import RaftSim

/// Chooses the rows of a ladder diagram: the rows at its level of detail, and any others that
/// keep it from being misleading.
struct LadderRows {
    private let detail: Detail
    /// The indexes of the events whose rows are shown at any level.
    private var needed: Set<Int> = []

    init(_ timeline: ScriptOutline, detail: Detail) {
        self.detail = detail
        addWorkOnDisk(timeline.events)
        guard detail != .phases else { return }
        let rows = timeline.eventList.rows
        for row in rows {
            guard let reply = timeline.arrivals[row.events.lowerBound] else { continue }
            let isRequestHidden: Bool =
                detail == .story || reply.kind == .message(.heartbeatResponse)
            guard isRequestHidden, row.level <= detail || reply.isRefusal,
                let request = Self.request(of: reply, in: timeline)
            else { continue }
            // A reply needs its request, and a refused request needs its reply.
            let requestRow: Int = rows.partitioningIndex { $0.events.upperBound > request }
            if min(row.level, rows[requestRow].level) <= detail {
                needed.formUnion([request, row.events.lowerBound])
            }
        }
    }

    func shows(_ row: EventRow) -> Bool {
        row.level <= detail || row.events.contains(where: needed.contains)
    }

    /// The apply that a row is shown for, if its sentence is about something else.
    func unmentionedApply(in row: EventRow, _ events: Window<Event>) -> Event? {
        row.events.filter { $0 != row.headline && needed.contains($0) }.map { events[$0] }.first {
            if case .loop(.applied) = $0.kind { true } else { false }
        }
    }

    /// Adds each deletion of compacted entries, and what a node applies right before a crash and
    /// first after a restart.
    private mutating func addWorkOnDisk(_ events: Window<Event>) {
        var lastApply: [NodeID: Int] = [:]
        var restarted: NodeSet = []
        for (index, event) in zip(events.indices, events) {
            switch event.kind {
            case .store(.logDeleted): needed.insert(index)
            case .loop(.applied):
                lastApply[event.node] = index
                if restarted.contains(event.node) { needed.insert(index) }
                restarted.remove(event.node)
            case .order(.crashed): if let apply = lastApply[event.node] { needed.insert(apply) }
            case .order(.restarted): restarted.insert(event.node)
            default: break
            }
        }
    }

    /// The index of the event that delivered the request which a message answers.
    private static func request(of reply: ScriptOutline.SentMessage, in timeline: ScriptOutline)
        -> Int?
    {
        guard case .message(let kind) = reply.kind, kind.isResponse,
            case .event(let sent) = reply.departure
        else { return nil }
        var cause: Int = timeline.events[sent].cause
        for index in (0..<sent).reversed() {
            let event: Event = timeline.events[index]
            guard cause > 0, event.number >= cause else { break }
            guard event.number == cause else { continue }
            if case .network(.delivered) = event.kind { return index }
            cause = event.cause
        }
        return nil
    }
}
