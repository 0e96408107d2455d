import Narrators
import RaftSim

/// What is left of a node's election timer, or of a leader's heartbeat timer.
package struct SceneTimer {
    package let isElection: Bool
    package let left: Duration
    package let ticksLeft: Int
    /// The longest possible election timeout, which gives all such timers one scale.
    package let longest: Duration
    /// Whether no leader is reachable, and this timer expires before the others on its side.
    package let isFirst: Bool
    /// Whether it starts no election by itself, and whether it has run out and waits for the user.
    package let isManual: Bool
    package let isWaiting: Bool

    /// - Returns: nil if the node has no running timer, or if that is unknown.
    init?(of id: NodeID, in cluster: ClusterOverview) {
        guard let timer = cluster.world.timer(of: id) else { return nil }
        let tick = cluster.world.options.tick
        isElection = timer.kind == .election
        left = timer.left
        isManual = timer.isManual
        isWaiting = timer.isWaiting
        ticksLeft = Int(clamping: (left.microseconds + tick.microseconds - 1) / tick.microseconds)
        longest = tick * (2 * cluster.world.options.election)
        let hasLeader = cluster.leader(near: id) != nil
        isFirst =
            isElection && !isManual && !hasLeader
            && !cluster.timesOut(beside: id, within: timer.left)
            && !cluster.world.isCandidateAboutToGiveUp
    }

    /// Whether the node starts an election when it runs out.
    package var startsElection: Bool { isElection && !isManual }

    /// Whether a script has set it beyond the longest timeout, to keep the node out of elections.
    package var isOffScale: Bool { left > longest }

    /// What is left, in ticks under TinyKV's names.
    package func text(_ l10n: Localizer) -> String {
        guard l10n.wording != .tinykv else { return l10n.say("grid.ticksLeft", count: ticksLeft) }
        let milliseconds: Microseconds = (left.microseconds + 999) / 1000
        guard milliseconds >= 1000 else { return "\(milliseconds) ms" }
        return "\(milliseconds / 1000).\(milliseconds / 100 % 10) s"
    }

    /// How many of some columns stand for the time that is left; at least one.
    package func length(among columns: Int) -> Int {
        let scale: Microseconds = max(1, longest.microseconds)
        let length = (Microseconds(columns) * min(left.microseconds, scale) + scale / 2) / scale
        return max(1, Int(clamping: length))
    }
}
