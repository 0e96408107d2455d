import AttachCore
import Narrators
import RaftSim

/// One branch of a recorded attached session: its commands, and the nodes' answers.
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
    /// What its author has written on this branch.
    let narration: [ScheduledNarration]
    /// How many captions are only on other branches.
    package let otherCaptionCount: Int
    private let branch: RecordedBranch

    package var branchName: String { branch.name }

    /// All branches of a session, beginning with the one on which it ended.
    package static func branches(of history: History?, narration items: [Narrated] = [])
        throws(Failure) -> [AttachRecording]
    {
        guard let history, history.world.source.isAttached else { throw .notAttached }
        var recordings = [try AttachRecording(history.branch, in: history, narration: items)]
        // A branch that was started before the nodes has nothing to replay.
        for other in history.branches where other.id != history.current && other.tip.steps > 0 {
            recordings.append(try AttachRecording(other, in: history, narration: items))
        }
        return recordings
    }

    private init(_ original: Branch, in history: History, narration items: [Narrated])
        throws(Failure)
    {
        let branch = RecordedBranch(original, in: history)
        self.branch = branch
        guard branch.invalidStep == nil,
            case .start(let setup, let rules) = branch.entries.first?.command
        else { throw .invalidCommand(step: branch.invalidStep ?? 1) }
        schedule = Schedule(setup, commands: branch.entries.compactMap(\.command.clusterCommand))
        ignoredRules = rules
        let onPath = history.itemsOnPath(items, on: original)
        narration = Self.withoutFindings(onPath, of: branch)
            .filter(\.narration.survivesReplay).map { ScheduledNarration($0, in: branch) }
        otherCaptionCount =
            items.count(where: \.narration.isCaption) - onPath.count(where: \.narration.isCaption)
    }

    /// Leaves out the caption that `text` gives a finding, and the mark before it. They would be
    /// repeated, or be false once the code is fixed.
    private static func withoutFindings(_ items: [Narrated], of branch: RecordedBranch)
        -> [Narrated]
    {
        var kept: [Narrated] = []
        for item in items {
            guard case .say(let text) = item.narration,
                branch.findings.contains(where: { text.hasPrefix($0.says) }),
                case .mark? = kept.last?.narration, kept.last?.step == item.step
            else {
                kept.append(item)
                continue
            }
            kept.removeLast()
        }
        return kept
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
        narration: [ScheduledNarration] = [], source: SourceRecorder? = nil, _ l10n: Localizer
    ) -> String? {
        let driver = ClusterDriver(AttachedCode(adapter), schedule.setup, ignoring: rules, l10n)
        driver.sourceRecorder = source
        guard var runner = try? driver.newSession(after: schedule.commands) else { return nil }
        if let history = runner.history, !narration.isEmpty {
            let run = RecordedBranch(history.branch, in: history)
            for item in narration {
                var line = item.line
                line.moment = .step(item.step(in: run))
                _ = runner.run(line)
            }
        }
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
