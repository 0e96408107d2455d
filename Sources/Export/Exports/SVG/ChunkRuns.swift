import Narrators
import RaftSim

/// Groups the rows of a transfer's chunks by what became of them, so that a ladder diagram can draw
/// each group as one band.
struct ChunkRuns {
    enum Fate: Hashable {
        case received, lost
        case rejected(ChunkRefusal)
    }

    struct Run {
        let fate: Fate
        var rows: [EventRow] = []
    }

    private struct Key: Hashable {
        let from: NodeID
        let to: NodeID
        let fate: Fate
    }

    private var runs: [Run] = []
    /// The index of each row's run, by the row's first event.
    private var runOfEvent: [Int: Int] = [:]

    /// - Parameter breaks: the events before which every run ends, as at a mark.
    init(_ timeline: ScriptOutline, breaks: Set<Int>) {
        var open: [Key: Int] = [:]
        for row in timeline.eventList.rows {
            let events = timeline.events[row.events]
            if row.events.contains(where: breaks.contains) { open = [:] }
            if let key = ChunkRuns.key(of: events) {
                let index: Int = open[key] ?? runs.count
                if index == runs.count { runs.append(Run(fate: key.fate)) }
                runs[index].rows.append(row)
                runOfEvent[row.events.lowerBound] = index
                // A row that says more, such as that the snapshot is complete, must stay visible.
                open[key] = timeline.events[row.headline].kind.isFact ? nil : index
            }
            for event in events {
                switch event.kind {
                case .order(.crashed), .order(.restarted):
                    open = open.filter { $0.key.from != event.node && $0.key.to != event.node }
                case .transfer(.transferStarted(_, let receiver, _, _)):
                    open = open.filter { $0.key.to != receiver }
                case .store(.snapshotReceived): open = open.filter { $0.key.to != event.node }
                case .network(.linkChanged): open = [:]
                default: break
                }
            }
        }
    }

    func run(of row: EventRow) -> Run? { runOfEvent[row.events.lowerBound].map { runs[$0] } }

    private static func key(of events: Slice<Window<Event>>) -> Key? {
        guard let first = events.first else { return nil }
        switch first.kind {
        case .network(.lost(_, .snapshot, let from, let to, _)) where !first.isAboutSnapshotReply:
            return Key(from: from, to: to, fate: .lost)
        case .transfer(.chunkDelivered(_, _, _, let from)):
            for case .transfer(.chunkRefused(_, _, let reason)) in events.map(\.kind) {
                return Key(from: from, to: first.node, fate: .rejected(reason))
            }
            return Key(from: from, to: first.node, fate: .received)
        default: return nil
        }
    }
}
