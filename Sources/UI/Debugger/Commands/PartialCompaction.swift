import Localization
import Narrators
import RaftSim

/// A `compact` command that stopped before the index it asked for.
package struct PartialCompaction {
    private let node: NodeID
    private let requested: LogIndex
    private let reached: LogIndex
    /// The index of the stored snapshot or the applied index, whichever limits compaction.
    private let limit: LogIndex
    private let needsSnapshot: Bool

    /// - Parameter world: the simulation after the command.
    package init?(_ command: Command, in world: Simulation) {
        guard case .compact(let reference, let index) = command, let access = world.access,
            let found = world.resolve(reference).flatMap(world.node), found.isRunning
        else { return nil }
        let raft = found.peer(access).raft
        node = found.id
        requested = index
        reached = raft.log.entries.base.index
        needsSnapshot = !world.isTimed || !found.peer(access).isDurable
        limit = needsSnapshot ? raft.storedSnapshot?.position.index ?? 0 : raft.log.applied
        // The entry at the applied index is kept.
        let furthest = needsSnapshot ? limit : limit - 1
        guard (furthest..<max(furthest, requested)).contains(reached) else { return nil }
    }

    package func sentence(_ l10n: Localizer) -> String {
        l10n.say(
            needsSnapshot ? "notice.compactedToSnapshot" : "notice.compactedToApplied",
            "node" => node, "reached" => reached, "asked" => requested, "limit" => limit)
    }
}
