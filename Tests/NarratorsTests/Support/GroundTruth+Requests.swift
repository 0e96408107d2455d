import RaftSim
import TestSupport

@testable import Controls
@testable import Panes
@testable import SideViews
@testable import UIState
@testable import Visualizer

/// What the request view says, checked against the disks, the network and the commits.
extension GroundTruth {
    /// - Returns: the first false statement about a request; nil if there is none.
    func fault(in view: RequestViewModel) -> String? {
        let record = view.record
        guard let entry = record.position else { return nil }
        let stored = nodes { hasOnDisk($0, entry) }
        let followers = stored.subtracting([record.node])
        func isOrdered(_ stages: VirtualTime?...) -> Bool {
            let times = stages.compactMap(\.self)
            return times == times.sorted()
        }
        let isSent = world.network.flights.contains {
            $0.message.from == record.node && $0.message.entries.contains { $0.position == entry }
        }
        // A follower that got the entry in a snapshot was never sent the entry itself.
        let isCopied = followers.contains {
            node($0).peer.disk.raft.durable.entries.base.index < entry.index
        }
        let isKnown = isCommitted(entry) && raft(record.node).log.committed >= entry.index
        let checks: KeyValuePairs<String, Bool> = [
            "holders": view.holders == stored.intersection(nodes { has($0, entry) }),
            "on disk": !record.isOpen
                || (record.persistedAt != nil) == stored.contains(record.node),
            "sent": !record.isOpen || !isSent || record.entrySentAt != nil,
            "replicated": !record.isOpen || !isCopied || record.firstHeldAt != nil,
            "committed": record.committedAt != nil
                ? isCommitted(entry) : !record.isOpen || !isKnown,
            "applied": record.appliedAt == nil || record.committedAt != nil,
            "order": isOrdered(
                record.sentAt, record.arrivedAt, record.proposedAt, record.entrySentAt,
                record.firstHeldAt)
                && isOrdered(
                    record.proposedAt, record.committedAt, record.appliedAt, record.answeredAt)
                ,
        ]
        return checks.first { !$0.value }.map { "\($0.key) of \(record)" }
    }
}
