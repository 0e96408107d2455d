import RaftSim

/// What can go wrong in a fuzz run.
package enum FuzzFailure: Hashable, Sendable {
    case broken(Violation)
    /// The cluster never converged. The value is the reason, if known.
    case neverAtRest(LivenessFailure?)
}

/// How a run ended.
package struct FuzzOutcome: Sendable {
    package let seed: UInt64
    package let steps: Int
    /// Every input, with the step and the time at which it was given.
    package let plan: [JournalEntry]
    package let setup: ClusterSetup
    package let violation: Violation?
    /// Whether the cluster converged after the faults ended.
    package let hasConverged: Bool
    /// What kept it from converging.
    let livenessFailure: LivenessFailure?
    /// The world at the end.
    package let world: Simulation
    /// The most recent events, as many as were requested.
    package let lastEvents: [Event]

    package var hasFailed: Bool { failure != nil }

    /// Whether no node can be elected anymore although all invariants held.
    package var isLeaderless: Bool { violation == nil && livenessFailure == .noneElectable }

    /// Whether a stale leader waits forever, as it can in etcd, although all invariants held.
    package var hasStaleLeader: Bool {
        if case .staleLeader = livenessFailure { violation == nil } else { false }
    }

    /// The failure, or nil if the run passed.
    package var failure: FuzzFailure? {
        if let violation { return .broken(violation) }
        return hasConverged || isLeaderless || hasStaleLeader ? nil : .neverAtRest(livenessFailure)
    }
}

extension FuzzOutcome {
    /// The run as a script for `raftarium run`.
    package var script: String {
        var lines = ["\(Command.header)", "cluster \(ClusterPlan(setup))"]
        var options = setup.options
        for planned in plan {
            let command = Command(planned.input, after: options)
            if case .setOptions(let new) = planned.input { options = new }
            lines.append("@\(planned.step) \(command)  # \(planned.time)")
        }
        lines.append("@\(steps) expect no violation")
        return lines.joined(separator: "\n") + "\n"
    }

    /// A shrinker for this run; nil if it passed, or if its schedule does not fail the same way.
    package func shrinker(seed: UInt64 = 1) -> Shrinker? {
        failure.flatMap { Shrinker(Schedule(setup, plan, steps: steps), failing: $0, seed: seed) }
    }
}
