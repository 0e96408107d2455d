import AttachCore
import RaftCore

/// Replacing commands whose effect depends on the nodes' random timeouts.
extension FailingSchedule {
    /// Whether a command does the same whatever the timeouts are.
    func isExplicit(_ command: ClusterCommand) -> Bool {
        switch command {
        case .step, .tick, .tickUntilSent, .run, .elect: false
        // A lack of progress shows only there.
        case .recover, .stabilize, .idle: finding.stall != nil
        default: true
        }
    }

    /// The same failure with a command for each timeout and each message that time has caused.
    /// - Returns: nil if the bug does not show that way.
    func withExplicitTimeouts(on tree: AnswerTree) -> FailingSchedule? {
        var cluster = AttachedCluster(
            schedule.setup, on: tree, ignoring: ignoredRules, recordsEvents: true)
        var commands: [ClusterCommand] = []
        for command in schedule.commands {
            _ = cluster.takeEvents()
            cluster.run(command)
            commands +=
                isExplicit(command) ? [command] : cluster.takeEvents().flatMap(\.explicitCommands)
        }
        return trying(Schedule(schedule.setup, commands: commands), on: tree)
    }
}

extension ClusterEvent {
    /// The commands that repeat this part of a longer command.
    fileprivate var explicitCommands: [ClusterCommand] {
        switch kind {
        case .command(.recover), .command(.idle): return [.heal(nil)]
        case .command(.stabilize(let group, _)):
            return [group.isEmpty ? .heal(nil) : .partition([group])]
        case .command, .lost, .finding: return []
        case .step(let step, _):
            return switch step.request.action {
            case .tick where !step.sent.isEmpty || step.answer.isFatal: [.timeout(step.node)]
            case .deliver(let from, _, _):
                [.message(.deliver, .one(from: from, to: step.node, position: 0))]
            case .propose(_, let operation): [.propose(step.node, text: operation?.description)]
            case .task: [.task(step.node)]
            case .restart: [.restart(step.node)]
            default: []
            }
        }
    }
}
