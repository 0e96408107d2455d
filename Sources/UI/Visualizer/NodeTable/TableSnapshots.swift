import RaftSim

/// The snapshots that the table shows, looked up once per frame.
struct TableSnapshots {
    /// By receiver.
    let incoming: [NodeID: SnapshotProgress]
    /// Those that are being generated or sent, oldest first.
    let outgoing: [SnapshotProgress]
    /// The nodes that only a snapshot can bring up to date.
    let needed: NodeSet

    /// - Parameter revealsNeed: false while the class is meant to work that out.
    init(_ world: Simulation, revealsNeed: Bool) {
        incoming = world.incomingSnapshots
        outgoing = world.snapshotAttempts.filter {
            $0.attempt.stage >= .generating && world.isBusy(with: $0.attempt)
        }
        needed = revealsNeed ? world.needingSnapshot(among: NodeSet(first: world.nodes.count)) : []
    }

    var isEmpty: Bool { incoming.isEmpty && outgoing.isEmpty && needed.isEmpty }

    /// What the axis must show for these logs. A log that a snapshot has just replaced keeps its
    /// columns, so that the axis holds still from the first chunk to the last stage.
    func axisNeeds(for logs: [NodeLog]) -> LogAxis.Needs {
        var all: [NodeLog] = logs
        var ends: [LogIndex] = []
        var cardStarts: [LogIndex] = []
        for log in logs {
            let attempt: SnapshotAttempt? = incoming[log.status.id]?.attempt
            if let index = attempt?.position?.index { ends.append(index) }
            if let former = attempt?.formerState, attempt?.hasReplacedLog == true {
                all.append(NodeLog(former: former))
                cardStarts.append(former.lastIndex ?? 0)
            } else if attempt != nil || needed.contains(log.status.id) {
                cardStarts.append(log.last)
            }
        }
        return LogAxis.Needs(logs: all, snapshots: ends, cardStart: cardStarts.max())
    }
}
