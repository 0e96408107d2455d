import RaftCore

/// Finds the stages of a snapshot in what attached code reports about itself.
extension Simulation {
    mutating func noteReportedSnapshot(_ news: ObservedNews, at node: NodeID) -> Milestone? {
        switch news {
        case .lostSight(let message):
            stages.transfers.remove { $0.carrier == .message(message) }
            return nil
        case .logCompacted(let index):
            guard hasNewSnapshot(through: index, at: node) else { return nil }
            let isLoaded: Bool = hasLoadedSnapshot(through: index, at: node)
            _ = advanceAttempt(at: node, index, to: isLoaded ? .loaded : .installed)
            return isLoaded ? .loaded : .installed
        case .applied:
            let installed: SnapshotAttempt? = stages.transfers.attempts.last {
                $0.receiver == node && $0.stage == .installed
            }
            guard let index = installed?.position?.index,
                hasLoadedSnapshot(through: index, at: node)
            else { return nil }
            return advanceAttempt(at: node, index, to: .loaded) ? .loaded : nil
        default: return nil
        }
    }

    /// Whether a node has received a snapshot that ends in an entry that its log did not have.
    private func hasNewSnapshot(through index: LogIndex, at node: NodeID) -> Bool {
        stages.transfers.attempts.contains { attempt in
            guard attempt.receiver == node, attempt.stage >= .received,
                let position = attempt.position, let log = attempt.formerState?.log
            else { return false }
            return position.index == index && !log.matches(position)
        }
    }

    /// A store raises its applied index first, and reports the loading as a task of its own.
    private func hasLoadedSnapshot(through index: LogIndex, at node: NodeID) -> Bool {
        attachedStore == nil && state(of: node).applied ?? 0 >= index
    }

    /// Notes what a store's waiting tasks reveal.
    mutating func noteReportedTasks(_ tasks: [String], at node: NodeID) {
        if tasks.contains("generate") { noteReportedGeneration(at: node) }
        // A store schedules the loading while it installs, and usually reports no state until then.
        let received: SnapshotAttempt? = stages.transfers.attempts.last {
            $0.receiver == node && $0.stage == .received
        }
        guard tasks.contains("apply"), let index = received?.position?.index,
            hasNewSnapshot(through: index, at: node)
        else { return }
        _ = advanceAttempt(at: node, index, to: .installing)
    }

    /// Notes for whom a leader generates a snapshot.
    private mutating func noteReportedGeneration(at node: NodeID) {
        let leader: NodeState = state(of: node)
        guard let term = leader.term, let compacted = leader.log?.base.index else { return }
        for peer in NodeSet(first: nodes.count) {
            var attempt = stages.transfers.unsent(from: node, to: peer, term: term)
            guard attempt.stage != .generating, let next = indexes(of: peer, at: node)?.next,
                next <= compacted
            else { continue }
            attempt.neededIndex = next
            attempt.position = nil
            attempt.reach(.generating, at: now, event: eventCount)
            stages.transfers.prepare(attempt)
        }
    }
}
