import Narrators
import RaftSim

/// A `compact` command that stopped before the index it asked for.
package struct PartialCompaction {
    private let node: NodeStatus
    private let requested: LogIndex
    /// Whether the stored snapshot limits compaction. Otherwise the applied index does.
    private let needsSnapshot: Bool

    /// - Parameter world: the simulation after the command.
    package init?(_ command: Command, in world: Simulation) {
        guard case .compact(let reference, let index) = command, let access = world.access,
            let found = world.resolve(reference).flatMap(world.node), found.isRunning
        else { return nil }
        (node, requested) = (found.status(access), index)
        needsSnapshot = !world.isTimed || !found.peer(access).isDurable
        let limit = needsSnapshot ? node.snapshot.index : node.applied - 1
        guard (limit..<max(limit, requested)).contains(node.log.base.index) else { return nil }
    }

    package func sentence(_ l10n: Localizer) -> String {
        l10n.say(
            needsSnapshot ? "notice.compactedToSnapshot" : "notice.compactedToApplied",
            [
                "node": node.id, "reached": node.log.base.index, "asked": requested,
                "limit": needsSnapshot ? node.snapshot.index : node.applied,
            ])
    }
}
