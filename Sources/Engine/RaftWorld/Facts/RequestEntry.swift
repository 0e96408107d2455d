import RaftCore
import RaftStore

/// The entry that a request has become, and when it passed each stage at the leader that appended
/// it. A missing time proves nothing: the entry may have passed that stage under a later leader.
package struct RequestEntry: Sendable {
    let request: Int
    package let leader: NodeID
    package let position: Position
    package let proposedAt: VirtualTime
    package internal(set) var persistedAt: VirtualTime?
    package internal(set) var sentAt: VirtualTime?
    package internal(set) var committedAt: VirtualTime?
    package internal(set) var appliedAt: VirtualTime?
}

extension Simulation {
    /// Nil if no leader has appended the request.
    package func entry(of record: RequestRecord) -> RequestEntry? {
        guard let position = record.position, let proposedAt = record.proposedAt else {
            let entries: [RequestEntry] = stages.unawaited.entries(of: record.number)
            return entries.first { !fate(of: $0.position).isSuperseded } ?? entries.first
        }
        return RequestEntry(
            request: record.number, leader: record.node, position: position, proposedAt: proposedAt,
            persistedAt: record.persistedAt, sentAt: record.entrySentAt,
            committedAt: record.committedAt, appliedAt: record.appliedAt)
    }

    /// The entry of the user's request of which an event is a stage.
    package func entry(of event: Event) -> RequestEntry? {
        requests.record(event.request).flatMap { entry(of: $0) }
    }

    /// The node that a forwarded request is on its way to; nil once it is appended or lost.
    package func destination(ofForwarded record: RequestRecord) -> NodeID? {
        let waiting: [Message] = nodes.flatMap { $0.isUp ? $0.peer.waitingMessages : [] }
        return (network.flights.map { $0.message } + waiting).first {
            $0.kind == .proposal && stages.unawaited.requestOfEvent[$0.cause] == record.number
        }?.to
    }

    /// Whether an entry has left the leader that appended it.
    package func wasSent(_ entry: RequestEntry) -> Bool {
        let isCopied: Bool = !copies(of: entry.position).holders.subtracting([entry.leader]).isEmpty
        return entry.sentAt != nil || isCopied
            || network.flights.contains { $0.message.carries(entry.position) }
    }

    /// The leader that has committed an entry; nil if none is known to have.
    package func committer(of entry: Position) -> NodeID? {
        guard case .committed(let term) = fate(of: entry) else { return nil }
        // A leader can commit and step down in one step, so its term may be its successor's.
        if let record = checker.ledger.record(at: entry.index), record.entryTerm == entry.term {
            return record.committer
        }
        return checker.leaders.leader(of: term)
    }

    /// The simulated nodes whose data includes an entry: in memory, or on disk if they are down.
    package func nodesWithEffect(of entry: Position) -> NodeSet {
        NodeSet(
            copies(of: entry).holders.filter { id in
                let node: Node = nodes[id.arrayIndex]
                let applied: LogIndex? =
                    node.isUp
                    ? node.peer.machine.position.index
                    : data(of: id)?.staleIndex ?? state(of: id).applied
                return applied ?? 0 >= entry.index
            })
    }
}

extension Message {
    /// Whether this is an AppendEntries that carries the entry.
    package func carries(_ entry: Position) -> Bool {
        let offset: Int = entry.index - index - 1
        return kind == .append && entries.indices.contains(offset)
            && entries[offset].term == entry.term
    }
}
