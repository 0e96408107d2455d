import AttachCore
import Narrators
import RaftSim

/// The current branch of a recorded attached session: its commands, and the nodes' answers.
package struct AttachRecording {
    /// Why a script cannot be replayed.
    package enum Failure: Error {
        case notAttached
        case invalidCommand(step: Int)
    }

    /// The commands, without those that continued after a finding.
    package let schedule: Schedule
    /// The rules that were not checked from the start.
    package let ignoredRules: Set<String>
    private let branch: RecordedBranch

    package init(_ history: History?) throws(Failure) {
        guard let history, history.world.source.isAttached else { throw .notAttached }
        branch = RecordedBranch(history.branch, in: history)
        guard branch.invalidStep == nil,
            case .start(let setup, let rules) = branch.entries.first?.command
        else { throw .invalidCommand(step: branch.invalidStep ?? 1) }
        schedule = Schedule(setup, commands: branch.entries.compactMap(\.command.clusterCommand))
        ignoredRules = rules
    }

    /// Whether it shows a failure, apart from those of some rules.
    package func hasFailure(ignoring rules: Set<String>) -> Bool {
        branch.findings.contains { !$0.isDoubtful && !rules.contains($0.name) }
    }

    /// Runs the commands up to the first finding, and compares the answers with the recorded ones.
    /// - Returns: how many commands of `schedule` had begun when an answer first differed, which is
    ///   0 if the nodes start differently; nil if none differed.
    package func departure(on adapter: any Adapter, ignoring rules: Set<String>) -> Int? {
        let driver = ClusterDriver(
            AttachedCode(adapter), schedule.setup, ignoring: rules, Localizer())
        guard var runner = try? driver.newSession() else { return nil }
        try? driver.run(branch.entries.dropFirst().map(\.command), in: &runner)
        guard let history = runner.history,
            let found = RecordedBranch(history.branch, in: history).departure(from: branch)
        else { return nil }
        return branch.entries[...found.entry].count { $0.command.clusterCommand != nil }
    }

    /// Runs a schedule, and returns its recording. The last finding gets a mark and a caption.
    package static func text(
        of schedule: Schedule, on adapter: any Adapter, ignoring rules: Set<String>,
        source: SourceRecorder? = nil, _ l10n: Localizer
    ) -> String? {
        let driver = ClusterDriver(AttachedCode(adapter), schedule.setup, ignoring: rules, l10n)
        driver.sourceRecorder = source
        guard var runner = try? driver.newSession(after: schedule.commands) else { return nil }
        if let history = runner.history, let finding = history.world.missteps.last,
            let move = history.moment(where: { $0.missteps.last == finding })
        {
            let rule = finding.violatedRule.map {
                " " + RuleFormatter(l10n).statementWithSource($0)
            }
            let mark = l10n.say(finding.isDoubtful ? "explain.doubtfulMark" : "explain.mark")
            for narration in [Narration.mark(mark), .say(finding.says + (rule ?? ""))] {
                _ = runner.run(SessionLine(moment: .step(move), .narration(narration)))
            }
        }
        runner.noteProgress(now: true)
        return runner.takeRecord().map { $0 + "\n" }.joined()
    }
}
