import Narrators
import RaftSim
import TerminalUI

/// What is left of a node's election timer, or of a leader's heartbeat timer.
package struct SceneTimer {
    package let isElection: Bool
    package let left: Duration
    package let ticksLeft: Int
    /// The longest possible election timeout, which gives all such timers one scale.
    package let longest: Duration
    package let longestTicks: Int
    /// Whether no leader is reachable, and this timer expires before the others on its side.
    package let isFirst: Bool
    package let style: StyleRole

    /// - Returns: nil if the node has no running timer, or if that is unknown.
    init?(of id: NodeID, in cluster: ClusterOverview) {
        guard let timer = cluster.world.timer(of: id) else { return nil }
        let tick = cluster.world.options.tick
        isElection = timer.kind == .election
        left = timer.left
        ticksLeft = Int(clamping: (left.microseconds + tick.microseconds - 1) / tick.microseconds)
        longestTicks = 2 * cluster.world.options.election
        longest = tick * longestTicks
        let hasLeader = cluster.leader(near: id) != nil
        isFirst =
            isElection && !hasLeader && !cluster.timesOut(beside: id, within: timer.left)
            && !cluster.world.isCandidateAboutToGiveUp
        style =
            isFirst ? .timerHigh : hasLeader ? .timerLow : .term(cluster.status(of: id).term ?? 0)
    }
}
