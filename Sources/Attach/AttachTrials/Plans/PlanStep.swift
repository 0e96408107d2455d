import AttachCore
import RaftCore

/// One step of a plan. Plans wait for events, because implementations differ tenfold in their
/// timing. The schedule gets a `run` of the length that the wait turned out to have.
enum PlanStep {
    case run(ClusterCommand)
    case random
    /// Lets a group run for at least one tick and at most `ticks`.
    case wait(among: NodeSet, ticks: Int, until: (AttachedCluster) -> Bool)
    /// Steps that depend on what has happened by then, such as who was elected.
    case then((AttachedCluster, inout Random) -> [PlanStep])

    /// More ticks than any sensible election timeout has.
    static let longestWait = AttachedCluster.patience / 4

    static func wait(among group: NodeSet, until isDone: @escaping (AttachedCluster) -> Bool)
        -> PlanStep
    {
        .wait(among: group, ticks: longestWait, until: isDone)
    }

    /// Waits until a group has applied its leader's entries. That may never happen, so it also
    /// ends once requests have arrived in as many ticks as `rounds`.
    static func replicate(among group: NodeSet = [], rounds: Int = 3) -> PlanStep {
        .then { start, _ in
            var (last, left) = (start.lastRequest?.number, rounds)
            let step = PlanStep.wait(among: group, ticks: rounds * longestWait / 4) { cluster in
                if cluster.lastRequest?.number != last { left -= 1 }
                last = cluster.lastRequest?.number
                return left == 0 || cluster.hasReplicated(among: group)
            }
            return [step]
        }
    }

    /// Delivers nothing, and waits until a node has a message in flight to another one.
    static func awaitMessage(from: NodeID, to: NodeID) -> PlanStep {
        func isSent(_ cluster: AttachedCluster) -> Bool {
            cluster.network.messages.contains { $0.from == from && $0.to == to }
        }
        return .then { cluster, _ in isSent(cluster) ? [] : [.wait(among: [from], until: isSent)] }
    }

    /// Delivers all that is in flight on one link.
    static func deliver(from: NodeID, to: NodeID) -> PlanStep {
        .then { cluster, _ in
            cluster.network.messages.filter { $0.from == from && $0.to == to }.map { _ in
                .message(.deliver, .one(from: from, to: to, position: 0))
            }
        }
    }

    static func message(_ action: MessageAction, _ selection: MessageSelection) -> PlanStep {
        .run(.message(action, selection))
    }
}

extension AttachedCluster {
    func isAskingForVotes(_ node: NodeID) -> Bool {
        network.messages(.from(node)).contains(where: \.message.kind.asksForVote)
    }

    /// Whether a group follows one leader, and has applied all that this leader can commit.
    /// - Parameter group: empty for all nodes.
    fileprivate func hasReplicated(among group: NodeSet) -> Bool {
        let group = group.isEmpty ? allNodes : group
        guard let leader, group.contains(leader), let state = self[leader].state else {
            return false
        }
        let own = self[leader].accepted.flatMap { $0.term == state.term ? $0.index : nil }
        let goal = max(own ?? 0, applied(at: leader))
        return group.allSatisfy {
            self[$0].state?.term == state.term && applied(at: $0) >= goal
                && self[$0].state?.log?.lastIndex ?? .max >= state.log?.lastIndex ?? 0
        }
    }
}
