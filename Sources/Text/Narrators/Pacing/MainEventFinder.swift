import RaftSim

/// Reads consecutive moves, and picks the main events that playback tells.
struct MainEventFinder: Sendable {
    private(set) var latest: MainEvent?
    let heartbeatInterval: Duration
    let rules: RuleSet

    private var hasWorkload: Bool
    /// When each kind was last told, since the last action.
    private var toldAt: [MainEvent.Kind: VirtualTime] = [:]

    init(in world: Simulation) {
        heartbeatInterval = world.options.tick * world.options.heartbeat
        rules = world.options.rules
        hasWorkload = world.workload != nil
    }

    enum Finding { case nothing, moreOfLatest, new }

    mutating func read(_ move: [Event]) -> Finding {
        guard let found = MainEvent(in: move, hasWorkload: hasWorkload) else { return .nothing }
        if latest?.absorb(found) == true { return .moreOfLatest }
        if found.followsAction { toldAt = [:] }
        if case .order(.workloadChanged(let clients)) = found.event.kind {
            hasWorkload = clients > 0
        }
        guard !isRepetition(found) else { return .nothing }
        toldAt[found.kind] = found.event.time
        latest = found
        return .new
    }

    /// Adds to the latest event who has applied its entry, which only the cluster knows.
    mutating func nameAppliers(in world: Simulation) {
        guard let event = latest?.event, event.milestone == .appliedByFollowers,
            let entry = world.entry(of: event)
        else { return }
        latest?.nodes = world.appliers(of: entry.position).subtracting([entry.leader]).union([
            event.node
        ])
    }

    private func isRepetition(_ found: MainEvent) -> Bool {
        let changesLeader: Bool = found.kind == .victory || found.kind == .stepDown
        guard !changesLeader, let last = toldAt[found.kind] else { return false }
        return found.event.time < last + heartbeatInterval
    }
}
