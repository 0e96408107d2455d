import AttachCore
import AttachTrials

/// The result of fuzzing an attached implementation, or of replaying a schedule on it.
package struct AttachReport {
    /// A failure or a warning, ready to be shown.
    package struct Case: Sendable {
        package let failing: FailingSchedule
        /// What happened when it ran for the last time.
        let events: [ClusterEvent]
        /// Nil for a warning.
        let circumstances: Circumstances?
        /// For a warning, a sentence about the line that wrote the field.
        var write: String?
        /// The evidence in the user's code, or why there is none.
        var source: [SourceLine] = []
        var sourceProblem: String?
        /// Where the goroutines of a stuck node wait, and who holds a lock.
        var goroutines: [String] = []
        /// The part of a store that is responsible. Nil unless a trace shows it.
        var function: LabFunction?
        /// The branch of a replayed recording on which it happened.
        package var branch: String?

        /// Runs the schedule once more to learn what each command did, and why a deadlock arose.
        package init(_ found: FailingSchedule, at stage: Stage, on tree: AnswerTree) {
            var failing: FailingSchedule = found
            var cluster = AttachedCluster(
                failing.schedule.setup, on: tree, ignoring: failing.ignoredRules,
                recordsEvents: true)
            cluster.run(failing.schedule.commands)
            events = cluster.takeEvents()
            if failing.finding.isWarning {
                circumstances = nil
            } else {
                if failing.needsClockOffsets(on: tree) { failing.harshFaults.insert(.clockOffsets) }
                circumstances = Circumstances(of: failing, events: events, at: stage, on: tree)
            }
            if let explained = cluster.failure, explained.isBlockage,
                explained.isLike(failing.finding)
            {
                failing.finding = explained
            }
            self.failing = failing
        }
    }

    /// How much was tried.
    package struct Effort {
        let tally: FuzzTally
        /// Of the driver and the adapters together, without building and shrinking.
        let cpuSeconds: Double
        let usesAllFaults: Bool
        let keepsGoing: Bool
        let wasInterrupted: Bool

        package init(
            _ tally: FuzzTally, cpuSeconds: Double, usesAllFaults: Bool, keepsGoing: Bool,
            wasInterrupted: Bool
        ) {
            (self.tally, self.cpuSeconds, self.usesAllFaults) = (tally, cpuSeconds, usesAllFaults)
            (self.keepsGoing, self.wasInterrupted) = (keepsGoing, wasInterrupted)
        }

        var stepsPerSecond: Int { Int(Double(tally.stepCount) / max(cpuSeconds, 0.001)) }
    }

    /// What came of replaying a list of commands, or one branch of a recording.
    package struct Replay {
        /// Nil for a list of commands.
        let branch: String?
        /// The number of the first command whose answers differ from the recorded ones.
        package var departure: Int?
        /// Whether the recorded branch has a failure of a rule that is still checked.
        package var hadRecordedFailure = false
        /// A sentence for each command that did nothing.
        package var idleCommands: [String] = []
        /// The first command that could not be run to its end.
        package var unfinishedCommand: String?
        package var hasFailed = false

        package init(branch: String?) { self.branch = branch }

        var verdict: Verdict {
            if hasFailed { return .broken }
            return unfinishedCommand == nil ? .none : .unfinished
        }
    }

    package enum Verdict: String {
        case none, broken
        /// Nothing was found, but a layer was not built, too few runs came to their end, a crash
        /// did not repeat, or a replay could not be completed.
        case unfinished
    }

    /// What came of going on from a raft package to its raftstore.
    package indirect enum StoreOutcome {
        case tested(AttachReport)
        case notBuilt(reason: String)
    }

    let greeting: Greeting
    package let probe: StageProbe
    /// What is tested and what is not.
    package var notes: [String]
    /// The rules that the user has chosen not to check.
    let ignoredRules: Set<String>
    /// Whether the adapter is the user's own, so that it may be at fault too.
    let hasOwnAdapter: Bool
    /// Nil for a replay.
    package var effort: Effort?
    /// Those that need no other failure before them come first.
    package var failures: [Case] = []
    package var warnings: [Case] = []
    /// Beginning with the branch on which the recorded session ended; empty for a search.
    package var replays: [Replay] = []
    package var store: StoreOutcome?
    /// Why TinyKV's raftstore is not tested along with this layer.
    package var storeNote: String?
    /// The seconds of the whole command, on the clock and of CPU time.
    package var duration: (real: Double, cpu: Double)?

    package init(
        greeting: Greeting, probe: StageProbe, notes: [String], ignoring rules: Set<String>,
        hasOwnAdapter: Bool
    ) {
        (self.greeting, self.probe, self.notes) = (greeting, probe, notes)
        (ignoredRules, self.hasOwnAdapter) = (rules, hasOwnAdapter)
    }

    package var verdict: Verdict { failures.isEmpty ? ownVerdict : .broken }

    /// The replay that says most about the verdict.
    var decidingReplay: Replay? {
        let candidates: [Replay?] = [
            replays.first(where: \.hasFailed), replays.first { $0.verdict == .unfinished },
            replays.first(where: \.hadRecordedFailure), replays.first,
        ]
        return candidates.compactMap(\.self).first
    }

    /// Whether a failure is reported with a store only because no run without one has shown it.
    func belongsToRaftPackage(_ item: Case) -> Bool {
        effort?.tally.firstAbandoned != nil && item.failing.finding.isInRaftPackage
    }

    /// The verdict on the code of this layer itself.
    var ownVerdict: Verdict {
        guard failures.allSatisfy(belongsToRaftPackage) else { return .broken }
        guard let tally = effort?.tally else { return decidingReplay?.verdict ?? .none }
        return tally.isConclusive && probe.limit != .cutShort ? .none : .unfinished
    }

    /// The verdict on all layers together.
    package var overallVerdict: Verdict {
        var verdicts: [Verdict] = layers.map(\.verdict)
        if case .notBuilt = store { verdicts.append(.unfinished) }
        return [.broken, .unfinished].first(where: verdicts.contains) ?? .none
    }

    /// This report, and then the raftstore's if there is one.
    package var layers: [AttachReport] {
        if case .tested(let next) = store { [self, next] } else { [self] }
    }

    /// The failures of all layers that need no other failure before them.
    package var ownFailures: [(layer: Int, item: Case)] {
        layers.enumerated().flatMap { number, layer in
            layer.failures.filter { layer.rules(before: $0).isEmpty }.map { (number, $0) }
        }
    }

    /// The rules that are violated earlier in a failure's run.
    package func rules(before item: Case) -> [String] {
        item.failing.ignoredRules.subtracting(ignoredRules).sorted()
    }
}
