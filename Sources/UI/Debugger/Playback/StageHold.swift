import RaftSim

/// Lets playback rest at the milestones that are often less than a frame apart.
struct StageHold: Sendable {
    /// Real microseconds: long enough to read a headline.
    static let duration = 1_000_000
    /// A batch passes these without a rest, and rests only at its reply.
    private static let innerStagesOfWrite: [Milestone] = [
        .proposed, .persisted, .entrySent, .copied, .committed, .appliedByFollowers,
    ]

    private var remaining = 0
    private var last: Milestone?

    /// Spends real microseconds on the rest, if there is one.
    /// - Returns: whether playback may continue.
    mutating func wait(_ budget: inout Int) -> Bool {
        let spent: Int = min(remaining, max(0, budget))
        remaining -= spent
        budget -= spent
        return remaining == 0
    }

    /// Begins a rest if a new event is a milestone. Nodes that pass a stage in a row share one.
    mutating func note(since first: Int, in history: History) {
        let new: Range<Int> = history.events.indices.suffix(max(0, history.events.endIndex - first))
        let milestones = new.compactMap { history.events[$0].milestone }
        guard let milestone = milestones.last(where: { !$0.replacesEarlierNews }) else { return }
        // A workload fills the log again and again.
        if milestone.isAboutCompaction, history.world.workload != nil { return }
        if Self.innerStagesOfWrite.contains(milestone), BatchPace.applies(to: history.world) {
            return
        }
        guard milestone != last || milestone == .replied else { return }
        last = milestone
        remaining = Self.duration
    }
}
