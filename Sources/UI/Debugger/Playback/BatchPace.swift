import RaftSim

/// Plays a batch of proposals in about three seconds. A batch is meant to fill the log, and a
/// single write shows the stages better.
enum BatchPace {
    /// Real seconds per virtual second while a batch replicates.
    static let divisor = 30

    /// The proposals at one instant that make a batch, as many as its key sends.
    private static let size = 10
    /// A batch that takes longer is stuck, and what happens meanwhile is worth the usual pace.
    private static let span = Duration.milliseconds(80)

    /// Whether the user's newest request ends a batch that has just been proposed.
    static func applies(to world: Simulation) -> Bool {
        guard world.requests.count >= size, let last = world.latestUserRequest,
            world.now < last.sentAt + span
        else { return false }
        return world.requests.record(last.number - size + 1)?.sentAt == last.sentAt
    }
}
