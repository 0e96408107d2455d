import RaftCore

/// One command to an attached cluster. Its description is the text that `ScheduleParser` reads.
///
/// An empty group stands for all nodes.
package enum ClusterCommand: Hashable, Sendable {
    /// Delivers the next message, or lets time pass until something happens.
    case step
    /// Advances one node's clock, or all clocks for nil.
    case tick(NodeID?, count: Int)
    /// Advances all clocks until a node sends something.
    case tickUntilSent
    /// Advances one node's clock until its timer fires: an election, or a leader's heartbeat.
    case timeout(NodeID)
    /// Advances all clocks, and delivers only the messages within the group.
    case run(milliseconds: Int, among: NodeSet)
    /// Like `run`, until a new leader is elected. Its first messages stay in flight.
    case elect(among: NodeSet)
    /// Delivers the messages within the group until none is left. No time passes.
    case settle(among: NodeSet)
    /// Removes all faults, and fails unless the cluster elects a leader and, if `commits`, applies
    /// a new command on every node.
    case recover(commits: Bool)
    /// Removes all faults within a majority, cuts off the other nodes, and fails unless that
    /// majority makes progress. It demands more than `recover`, which older recordings contain.
    case stabilize(NodeSet, commits: Bool)
    /// Removes all faults and proposes nothing. It fails unless a leader is elected and stays.
    case idle
    /// Makes the next goroutine of a node that reaches a point wait there.
    case pause(NodeID, point: String)
    /// Ends the pauses of one node, or of all nodes for nil.
    case resume(NodeID?)
    /// Proposes many commands at a node, or at the leader for nil.
    case burst(NodeID?, count: Int)
    /// Proposes a new command at a node, or at the leader for nil.
    case propose(NodeID?, text: String?)
    case message(MessageAction, MessageSelection)
    case crash(NodeID)
    /// Makes a store crash before one of its next writes, counted from 1.
    case crashBeforeWrite(NodeID, count: Int)
    /// Runs a store's next background task, which would otherwise wait for its next tick.
    case task(NodeID)
    /// Makes a store handle its next messages, ticks and requests before one Ready.
    case batch(NodeID, count: Int)
    /// Crashes the node first if it is up.
    case restart(NodeID)
    case compact(NodeID)
    /// Cuts the links between the groups and restores all others. Unlisted nodes form a group too.
    case partition([NodeSet])
    case isolate(NodeID)
    /// Cuts or restores one direction of a link.
    case link(from: NodeID, to: NodeID, isCut: Bool)
    /// Restores one node's links, or all links for nil.
    case heal(NodeID?)
    /// The beginning of a command that the user interrupted on the screen. Its start, each request
    /// to a node and each lost message count as one step.
    indirect case partial(ClusterCommand, steps: Int)
}

package enum MessageAction: Hashable, Sendable {
    /// Several messages to one node arrive as a batch, before that node saves or sends anything.
    case deliver
    case drop, duplicate, hold, release
    case delay(milliseconds: Int)
}

/// Which messages in flight a command applies to.
package enum MessageSelection: Hashable, Sendable {
    /// - Parameter position: 0 for the oldest message on the link.
    case one(from: NodeID, to: NodeID, position: Int)
    case to(NodeID)
    case from(NodeID)
}

extension ClusterCommand {
    /// The nodes that the command names.
    package var nodes: NodeSet {
        switch self {
        case .step, .tickUntilSent, .recover, .idle: []
        case .tick(let node, _), .propose(let node, _), .heal(let node), .resume(let node),
            .burst(let node, _):
            node.map { [$0] } ?? []
        case .timeout(let node), .crash(let node), .restart(let node), .compact(let node),
            .isolate(let node), .pause(let node, _), .message(_, .to(let node)),
            .message(_, .from(let node)), .crashBeforeWrite(let node, _), .task(let node),
            .batch(let node, _):
            [node]
        case .run(_, let group), .elect(let group), .settle(let group), .stabilize(let group, _):
            group
        case .message(_, .one(let from, let to, _)), .link(let from, let to, _): [from, to]
        case .partition(let groups): groups.reduce([]) { $0.union($1) }
        case .partial(let command, _): command.nodes
        }
    }

    /// The command for a cluster of only the nodes in `kept`, numbered from 1 in their order.
    /// - Returns: nil if the command needs another node.
    package func renumbered(keeping kept: NodeSet) -> ClusterCommand? {
        func new(_ node: NodeID) -> NodeID { NodeID(kept.count { $0 <= node }) }
        func new(_ group: NodeSet) -> NodeSet { NodeSet(group.intersection(kept).map(new)) }
        guard nodes.isEmpty || !nodes.intersection(kept).isEmpty else { return nil }
        return switch self {
        case .step, .tickUntilSent, .recover, .idle: self
        case .tick(let node, let count): .tick(node.map(new), count: count)
        case .timeout(let node): .timeout(new(node))
        case .run(let milliseconds, let group): .run(milliseconds: milliseconds, among: new(group))
        case .elect(let group): .elect(among: new(group))
        case .settle(let group): .settle(among: new(group))
        case .propose(let node, let text): .propose(node.map(new), text: text)
        case .stabilize(let group, let commits): .stabilize(new(group), commits: commits)
        case .pause(let node, let point): .pause(new(node), point: point)
        case .resume(let node): .resume(node.map(new))
        case .burst(let node, let count): .burst(node.map(new), count: count)
        case .crash(let node): .crash(new(node))
        case .crashBeforeWrite(let node, let count): .crashBeforeWrite(new(node), count: count)
        case .task(let node): .task(new(node))
        case .batch(let node, let count): .batch(new(node), count: count)
        case .restart(let node): .restart(new(node))
        case .compact(let node): .compact(new(node))
        case .partition(let groups): .partition(groups.map(new).filter { !$0.isEmpty })
        case .isolate(let node): .isolate(new(node))
        case .heal(let node): .heal(node.map(new))
        case .message(let action, .to(let node)): .message(action, .to(new(node)))
        case .message(let action, .from(let node)): .message(action, .from(new(node)))
        case .partial(let command, let steps):
            command.renumbered(keeping: kept).map { .partial($0, steps: steps) }
        case _ where !nodes.subtracting(kept).isEmpty: nil
        case .message(let action, .one(let from, let to, let position)):
            .message(action, .one(from: new(from), to: new(to), position: position))
        case .link(let from, let to, let isCut): .link(from: new(from), to: new(to), isCut: isCut)
        }
    }
}

extension ClusterCommand: CustomStringConvertible {
    package var description: String {
        func names(_ group: NodeSet) -> String { group.map { " \($0)" }.joined() }
        return switch self {
        case .step: "step"
        case .idle: "idle"
        case .tick(_, let count): "tick" + names(nodes) + (count == 1 ? "" : " \(count)")
        case .tickUntilSent: "tick until sent"
        case .timeout(let node): "timeout \(node)"
        case .run(let milliseconds, let group): "run \(milliseconds)ms" + names(group)
        case .elect(let group): "elect" + names(group)
        case .settle(let group): "settle" + names(group)
        case .recover(let commits): commits ? "recover" : "recover leader"
        case .stabilize(let group, let commits):
            (commits ? "stabilize" : "stabilize leader") + names(group)
        case .pause(let node, let point): "pause \(node) \(point)"
        case .resume: "resume" + names(nodes)
        case .burst(let node, let count): "burst \(node?.description ?? "leader") \(count)"
        case .propose(let node, let text):
            "propose \(node?.description ?? "leader")" + (text.map { " " + $0 } ?? "")
        case .message(.delay(let milliseconds), let selection):
            "delay \(selection) \(milliseconds)ms"
        case .message(let action, let selection): "\(action) \(selection)"
        case .crash(let node): "crash \(node)"
        case .crashBeforeWrite(let node, let count): "crash \(node) before write \(count)"
        case .task(let node): "task \(node)"
        case .batch(let node, let count): "batch \(node) \(count)"
        case .restart(let node): "restart \(node)"
        case .compact(let node): "compact \(node)"
        case .partition(let groups): "partition" + groups.map(names).joined(separator: " |")
        case .isolate(let node): "isolate \(node)"
        case .link(let from, let to, let isCut): "\(isCut ? "cut" : "heal") \(from) -> \(to)"
        case .heal: "heal" + names(nodes)
        case .partial(let command, let steps): "first \(steps) of \(command)"
        }
    }
}

extension MessageSelection: CustomStringConvertible {
    package var description: String {
        switch self {
        case .one(let from, let to, 0): "\(from) -> \(to)"
        case .one(let from, let to, let position): "\(from) -> \(to) \(position + 1)"
        case .to(let node): "to \(node)"
        case .from(let node): "from \(node)"
        }
    }
}
