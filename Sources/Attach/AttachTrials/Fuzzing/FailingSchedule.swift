import AttachCore
import RaftCore

/// A schedule, and what went wrong when it ran.
package struct FailingSchedule: Sendable {
    package var schedule: Schedule
    package var finding: AttachFinding
    package var ignoredRules: Set<String>
    /// The faults in it that the implementation's own tests never inject.
    package var harshFaults: Set<HarshFault>
    /// A violation of the protocol in the same run, which may be the real cause.
    package var adapterFault: AdapterFault?
    /// The ignored rules that were violated earlier in the run.
    package var skippedRules: Set<String>
    /// Whether a store's Raft had violated one of its own rules before.
    let followsRaftViolation: Bool
    /// False if shrinking could not make it fail again in a new process.
    package var isRepeatable = true
    /// Whether shrinking was interrupted, so that the failure may not need what the schedule has.
    var wasInterrupted = false

    package init(_ schedule: Schedule, _ finding: AttachFinding, in cluster: AttachedCluster) {
        (self.schedule, self.finding) = (schedule, finding)
        (ignoredRules, harshFaults) = (cluster.ignoredRules, cluster.harshFaults)
        adapterFault = cluster.adapterFault
        (skippedRules, followsRaftViolation) = (cluster.skippedRules, cluster.hasRaftViolation)
    }

    /// Runs a schedule up to its first failure.
    /// - Returns: nil if it has none.
    package init?(running schedule: Schedule, on adapter: any Adapter, ignoring rules: Set<String>)
    {
        var cluster = AttachedCluster(schedule.setup, on: AnswerTree(adapter), ignoring: rules)
        cluster.budget = AttachFuzzer.runBudget
        let commands = schedule.commands.prefix(cluster.run(schedule.commands))
        guard let failure = cluster.failure else { return nil }
        self.init(Schedule(schedule.setup, commands: Array(commands)), failure, in: cluster)
    }

    /// Runs another schedule, up to the command that shows the same bug.
    /// - Returns: nil if it does not show that bug.
    func trying(_ other: Schedule, on tree: AnswerTree, deadline: Int = AttachedCluster.patience)
        -> FailingSchedule?
    {
        var cluster = AttachedCluster(other.setup, on: tree, ignoring: ignoredRules)
        (cluster.budget, cluster.deadline) = (AttachFuzzer.runBudget, deadline)
        for count in 0...other.commands.count {
            if count > 0 { cluster.run(other.commands[count - 1]) }
            let found = finding.isWarning ? cluster.warnings : cluster.failure.map { [$0] } ?? []
            if let same = found.first(where: finding.isLike) {
                let commands = Array(other.commands.prefix(count))
                return FailingSchedule(Schedule(other.setup, commands: commands), same, in: cluster)
            }
            if !cluster.isRunning { break }
        }
        return nil
    }

    /// Whether the nodes' clocks differ, and the failure doesn't show if they share one.
    package func needsClockOffsets(on tree: AnswerTree) -> Bool {
        guard tree.adapter.greeting.isMITLab, !schedule.setup.sharesClock, isRepeatable else {
            return false
        }
        var shared = schedule
        shared.setup.sharesClock = true
        return trying(shared, on: tree) == nil
    }

    /// The same failure with a plain delay or loss of messages in place of its pauses.
    /// - Returns: nil if it has no pause, or needs one.
    func withoutPauses(on tree: AnswerTree) -> FailingSchedule? {
        guard schedule.hasPause else { return nil }
        let faults: [(begin: (NodeID) -> ClusterCommand?, end: (NodeID) -> ClusterCommand?)] = [
            ({ _ in nil }, { _ in nil }),
            ({ .message(.hold, .to($0)) }, { .message(.release, .to($0)) }),
            ({ .message(.hold, .from($0)) }, { .message(.release, .from($0)) }),
            ({ .message(.drop, .to($0)) }, { _ in nil }),
            ({ .isolate($0) }, { .heal($0) }),
        ]
        for (begin, end) in faults {
            var paused = NodeSet()
            let commands = schedule.commands.flatMap { command -> [ClusterCommand] in
                switch command {
                case .pause(let node, _):
                    paused.insert(node)
                    return [node].compactMap(begin)
                case .resume(let node): return paused.filter { $0 == node ?? $0 }.compactMap(end)
                default: return [command]
                }
            }
            if let plain = trying(Schedule(schedule.setup, commands: commands), on: tree),
                plain.harshFaults.isSubset(of: harshFaults)
            {
                return plain
            }
        }
        return nil
    }

    /// Runs the schedule again in a new process.
    /// - Returns: nil if the bug does not show this time.
    func repeated(on adapter: any Adapter) -> FailingSchedule? {
        adapter.stop()
        return trying(schedule, on: AnswerTree(adapter))
    }
}
