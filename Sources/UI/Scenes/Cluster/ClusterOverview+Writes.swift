import RaftSim

extension ClusterOverview {
    /// How far from the end of the leader's log a forwarded write is looked for.
    private static let recentEntries = 16

    /// The index of the user's latest write; nil if it was one of a batch, or no log has it.
    var latestSingleWrite: LogIndex? {
        // Attached code has no record of requests, but only the user writes to it.
        if case .attached = world.source { return logs.map(\.last).max() }
        guard let request = world.latestUserRequest,
            world.requests.record(request.number - 1)?.sentAt != request.sentAt
        else { return nil }
        if let position = request.position {
            let isHeld: Bool = statuses.contains { $0.term(at: position.index) == position.term }
            return isHeld ? position.index : nil
        }
        guard case .forwarded(let leader) = request.answer, let log = status(of: leader).log else {
            return nil
        }
        return (log.firstIndex..<log.lastIndex + 1).suffix(Self.recentEntries).last {
            log[$0].payload == request.payload
        }
    }
}
