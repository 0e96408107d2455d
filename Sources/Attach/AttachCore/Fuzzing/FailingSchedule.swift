/// A schedule, and what went wrong when it ran.
package struct FailingSchedule: Sendable {
    package var schedule: Schedule
    package var finding: AttachFinding
    package var ignoredRules: Set<String>
    /// The faults in it that the implementation's own tests never inject.
    package var harshFaults: Set<HarshFault>
    /// A violation of the protocol in the same run, which may be the real cause.
    package var adapterFault: AdapterFault?

    package init(_ schedule: Schedule, _ finding: AttachFinding, in cluster: AttachedCluster) {
        (self.schedule, self.finding) = (schedule, finding)
        (ignoredRules, harshFaults) = (cluster.ignoredRules, cluster.harshFaults)
        adapterFault = cluster.adapterFault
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
    func trying(_ other: Schedule, on tree: AnswerTree) -> FailingSchedule? {
        var cluster = AttachedCluster(other.setup, on: tree, ignoring: ignoredRules)
        cluster.budget = AttachFuzzer.runBudget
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

    /// Runs the schedule again in a new process.
    /// - Returns: nil if the bug does not show this time.
    package func repeated(on adapter: any Adapter) -> FailingSchedule? {
        adapter.stop()
        return trying(schedule, on: AnswerTree(adapter))
    }
}
