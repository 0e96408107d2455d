import RaftSim
import RaftWorld

/// The result of shrinking: a cluster and the commands that make it fail.
package struct Counterexample: Sendable {
    package let cluster: ClusterPlan
    package let commands: [Command]
    package let steps: Int
    /// The cost that the search minimizes: about 100 per command, plus readability penalties.
    package let cost: Int
    package let failure: FuzzFailure
    /// A condition that holds at the end, but would not in a healthy cluster.
    package let ending: Condition

    /// Whether the counterexample runs the same way with every seed.
    package var isDeterministic: Bool { cluster.seed == nil }

    init(_ candidate: ShrinkCandidate, failing target: FuzzFailure) {
        var runner = ScheduleRunner(candidate.schedule.setup, stepLimit: .max)
        runner.commands = []
        _ = runner.ends(like: target, after: candidate.schedule.actions)
        let world = runner.world
        var commands = runner.commands ?? []
        if world.violation != nil, case .run(let span) = commands.last {
            commands[commands.count - 1] = .runUntil(
                .violation, within: max(span, Command.patience))
        }
        self.commands = commands.map { command in
            guard world.nodes.count == 1, case .breakRule(let bug, _) = command else {
                return command
            }
            return .breakRule(bug, nil)
        }
        var cluster = ClusterPlan(candidate.schedule.setup)
        if candidate.randomnessCount == 0 { cluster.seed = nil }
        self.cluster = cluster
        (steps, cost) = (world.steps, candidate.cost)
        failure = world.violation.map { .broken($0) } ?? .neverAtRest(world.livenessFailure)
        ending = world.violation == nil ? world.livenessCondition : .violation
    }
}

extension Simulation {
    fileprivate var livenessCondition: Condition {
        switch livenessFailure {
        case .leaders(let count): return .leaders(.equal, count)
        case .openRequests, .clientsAsk: return .count(.waiting, .greater, 0)
        case .logDiffers(let id, let other): return .not(.logsEqual(.node(id), .node(other)))
        case .notDeleted(let id):
            let truncated = nodes[id.arrayIndex].peer.disk.keyValue.durable.apply.truncated.index
            return .number(.node(id), .deleted, .less, truncated)
        case .notApplied(let id):
            let last = nodes[id.arrayIndex].peer.raft.log.entries.lastIndex
            return .number(.node(id), .applied, .less, last)
        default: return .not(.violation)
        }
    }
}
