import RaftCore

/// A stage of the user's request, of a compaction or of a snapshot that an event begins or ends.
/// Stepping stops at such an event, and playback rests there.
package enum Milestone: UInt8, Hashable, Sendable {
    case proposed, persisted, entrySent, copied, committed, replied, appliedByFollowers
    case compactionProposed, compactionCommitted, truncated, deleted, deletedEverywhere
    case generating, generated, snapshotSent, halfReceived, received, installed, loaded
    case snapshotFailed

    /// Whether History lists it at every level of detail. A write's inner stages would drown out
    /// the rest of the story.
    package var isStory: Bool {
        switch self {
        case .proposed, .persisted, .entrySent, .copied, .appliedByFollowers, .deletedEverywhere:
            false
        default: true
        }
    }

    package var isAboutCompaction: Bool {
        switch self {
        case .compactionProposed, .compactionCommitted, .truncated, .deleted, .deletedEverywhere:
            true
        default: false
        }
    }
}

/// What is remembered about requests, compactions and snapshots after the nodes have forgotten it.
/// It is part of the simulation's value, so stepping back restores it, but not of any digest.
struct StageRecords: Sendable {
    var requests = FollowedRequests()
    var compaction: Compaction?
    var transfers = TransferRecord()
}

extension Simulation {
    /// Updates the records with the event that has just been numbered, and marks it if it is a
    /// milestone. It is not inlined, so that `record` stays small.
    @inline(never)
    mutating func noteLastEvent(_ kind: Event.Kind, at node: NodeID, in trace: inout [Event]) {
        guard kind.mayBeStage, let milestone = noteStage(kind, at: node, number: eventCount) else {
            return
        }
        if recordsEvents { trace[trace.endIndex - 1].milestone = milestone }
    }

    private mutating func noteStage(_ kind: Event.Kind, at node: NodeID, number: Int) -> Milestone?
    {
        let transfer: Milestone? = noteTransfer(kind, at: node, number: number)
        // Attached code reports an installed snapshot as if it had compacted its log.
        let compaction: Milestone? = transfer == nil ? noteCompaction(kind, at: node) : nil
        let request: Milestone? = noteRequest(kind, at: node)
        return transfer ?? compaction ?? request
    }

    /// Updates the records with the last events of a trace, and marks the milestones among them.
    mutating func noteStages(in trace: inout [Event], from first: Int) {
        for index in first..<trace.endIndex where trace[index].kind.mayBeStage {
            let event: Event = trace[index]
            trace[index].milestone = noteStage(event.kind, at: event.node, number: event.number)
        }
    }
}

extension Event.Kind {
    /// A quick test that spares the records most events, such as heartbeats.
    @inline(__always)
    var mayBeStage: Bool {
        switch self {
        case .network(.sent(_, let kind, _)): kind == .append
        case .network(.delivered(_, let kind, _)), .network(.lost(_, let kind, _, _, _)):
            kind == .snapshot
        case .loop(.sending), .loop(.advanced), .store(.queued), .store(.stepped): false
        case .loop, .store, .transfer, .client, .cluster, .order, .observed: true
        case .fact(let fact): fact.mayBeStage
        case .network, .timer, .termLost, .violated: false
        }
    }
}

extension Fact {
    @inline(__always)
    var mayBeStage: Bool {
        switch self {
        case .snapshot, .messageIgnored, .leader(.commitAdvanced): true
        default: false
        }
    }
}
