import AttachCore
import RaftCore

/// What it takes to see a failure.
package enum Circumstances: Equatable, Sendable {
    /// It has shown in a run without any fault.
    case noFault
    /// Its run has only the default faults.
    case usualFaults
    /// It needs a paused goroutine; a plain delay or loss doesn't reproduce it.
    case pause
    case harshFaults(Set<HarshFault>)

    /// Both labs' tests compact after this many entries.
    private static let labSnapshotInterval = 10

    /// Finds out by running variants of the schedule.
    /// - Parameters:
    ///   - events: what has happened in the failing run.
    ///   - stage: the last one that is tested.
    package init(
        of failure: FailingSchedule, events: [ClusterEvent], at stage: Stage, on tree: AnswerTree
    ) {
        let schedule = failure.schedule
        // In MIT's lab, a tick loses the requests that are still in flight.
        let hasLoss = events.contains { if case .lost = $0.kind { true } else { false } }
        let hasDelay = schedule.setup.replyDelay > 0 || !failure.harshFaults.isEmpty
        let isCalm = schedule.commands.allSatisfy(\.isCalm) && !hasLoss && !hasDelay
        if isCalm || Circumstances.showsInCalmRun(failure, at: stage, on: tree) {
            self = .noFault
        } else if !failure.harshFaults.isEmpty {
            self = .harshFaults(failure.harshFaults)
        } else if schedule.hasPause, failure.withoutPauses(on: tree) == nil {
            self = .pause
        } else {
            self = .usualFaults
        }
    }

    private static func showsInCalmRun(
        _ failure: FailingSchedule, at stage: Stage, on tree: AnswerTree
    ) -> Bool {
        var schedule = calmSchedule(like: failure.schedule.setup, at: stage)
        if failure.harshFaults.contains(.clockOffsets) { schedule.setup.sharesClock = true }
        guard let calm = failure.trying(schedule, on: tree)?.finding else { return false }
        // Most stalls are alike for the shrinker, but here they need the same cause too.
        return calm.rule == failure.finding.rule && calm.premises == failure.finding.premises
    }

    /// An election, and enough commands for a snapshot.
    private static func calmSchedule(like original: AttachSetup, at stage: Stage) -> Schedule {
        var setup = original
        setup.replyDelay = 0
        setup.snapshotEvery = stage == .snapshots ? labSnapshotInterval : 0
        let check = ClusterCommand.stabilize([], commits: stage >= .replication)
        let load: [ClusterCommand] = [.burst(nil, count: labSnapshotInterval), check]
        return Schedule(setup, commands: [check] + (stage >= .replication ? load : []))
    }
}

extension ClusterCommand {
    /// Whether it keeps all nodes running and delivers every message in time.
    fileprivate var isCalm: Bool {
        switch self {
        case .run(_, let group), .elect(let group), .settle(let group), .stabilize(let group, _):
            group.isEmpty
        case .step, .idle, .recover, .propose, .burst, .task: true
        default: false
        }
    }
}
