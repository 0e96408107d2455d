import AttachCore
import AttachReports
import Localization
import Narrators
import RaftSim

/// Says why a command does nothing. The prompt refuses such a command, and a replay reports it.
struct CommandCheck: Localizing {
    let l10n: Localizer

    /// What a command has not achieved, although it ran.
    func shortfall(
        of command: ClusterCommand, from before: AttachedCluster, to after: AttachedCluster
    )
        -> String?
    {
        guard after.failure == nil else { return nil }
        let hasSent = after.network.sentCount > before.network.sentCount
        switch command {
        case .partition, .isolate, .link, .message(.hold, _), .message(.release, _):
            return after.network.isLike(before.network) ? say("live.alreadySo") : nil
        case .propose, .burst:
            return hasSent || after.acceptedCount > before.acceptedCount
                ? nil : say("live.notAccepted")
        case .elect: return after.electedCount > before.electedCount ? nil : say("live.notElected")
        case .timeout(let node):
            return hasSent || after[node].state != before[node].state
                ? nil : say("live.noTimeout", "node" => node)
        default: return nil
        }
    }

    /// Why a command would do nothing; nil if it applies.
    func refusal(of command: ClusterCommand, in cluster: AttachedCluster) -> String? {
        func message(_ refusal: InputRefusal) -> String { ErrorFormatter(l10n).message(refusal) }
        guard command.nodes.subtracting(cluster.allNodes).isEmpty else {
            return message(.noSuchNode)
        }
        switch command {
        case .partition([]): return message(.noSuchNode)
        case .link(let from, let to, _) where from == to: return message(.wrongState)
        case .propose(nil, _) where cluster.leader == nil,
            .burst(nil, _) where cluster.leader == nil:
            return message(.noLeader)
        case .message(_, let selection) where cluster.network.messages(selection).isEmpty:
            return message(.noSuchMessage)
        case .propose(_, let text?) where cluster.setup.hasStore && ClientOperation(text) == nil:
            return say("live.badRequest")
        case .task where !cluster.setup.hasStore, .crashBeforeWrite where !cluster.setup.hasStore,
            .batch where !cluster.setup.hasStore:
            return say("live.needsStore")
        case .task(let node):
            return cluster.tasks(of: node).isEmpty ? say("live.noTask", "node" => node) : nil
        case .compact where cluster.setup.hasStore: return say("live.storeCompacts")
        case .compact where cluster.greeting.stage < .snapshots:
            return say("live.notYet", "command" => "compact")
        case .settle(let group) where !cluster.hasDueMessage(among: group):
            return say("live.nothingDue")
        case .heal(let node):
            let all = cluster.allNodes
            let isCut = all.contains { from in
                all.contains {
                    cluster.network.isCut(from: from, to: $0) && [nil, from, $0].contains(node)
                }
            }
            return isCut ? nil : say("live.nothingCut")
        case .resume(let node):
            let nodes = node.map { [$0] } ?? cluster.allNodes
            return nodes.contains { cluster[$0].hasPause || cluster[$0].batchRoom > 0 }
                ? nil : say("live.nothingPaused")
        case .pause(_, let point) where cluster.greeting.point(point) == nil:
            return AttachNarrator(l10n).message(unknownPoint: point, cluster.greeting)
        case .stabilize(let group, _)
        where !group.isEmpty && 2 * group.count <= cluster.allNodes.count:
            return say("attach.noMajority", "nodes" => l10n.series(group))
        case .restart(let node) where cluster[node].hasFailed:
            return say("live.hasFailed", "node" => node, "key" => l10n.key(.rebuild))
        case .propose(let node?, _), .timeout(let node), .tick(let node?, _), .crash(let node),
            .compact(let node), .pause(let node, _), .burst(let node?, _),
            .crashBeforeWrite(let node, _), .batch(let node, _):
            return cluster[node].isUp ? nil : say("screen.isDown", "node" => node)
        default: return nil
        }
    }
}
